//! Tests of `hb_components` that need a real lab, which that crate can't depend on.

mod action_text;
mod compare;
mod context_actions;
mod node_picker;
mod playback;
mod print;
mod speed;
mod workbench;
