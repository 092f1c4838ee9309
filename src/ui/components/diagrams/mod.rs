//! Complete diagrams that several labs share.

pub mod scene;
pub mod space_time;
pub mod svg_figure;
