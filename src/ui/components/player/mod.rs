//! Playback of a run: the cursor, speed, undo, and the player bar.

pub mod announcer;
pub mod autoplay;
pub(crate) mod cursor;
pub mod figure_config;
pub mod history_handle;
pub(crate) mod open;
mod pacing;
pub(crate) mod pending;
pub mod playback;
pub mod playback_driver;
pub mod player_bar;
pub mod saved_run;
pub mod shortcuts;
pub(crate) mod simulation;
pub mod speed;
pub mod start;
pub(crate) mod timeline;
pub(crate) mod undo;
