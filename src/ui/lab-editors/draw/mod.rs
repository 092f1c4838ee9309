//! Drawing helpers for the editors whose pictures aren't scenes.

pub mod axis;
pub mod frame;
pub mod hatching;
pub mod svg_figure;
