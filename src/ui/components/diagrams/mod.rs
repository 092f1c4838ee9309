//! Complete diagrams that several labs share.

pub mod scene;
pub mod svg_figure;
