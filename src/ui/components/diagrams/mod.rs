//! Complete diagrams that several labs share.

pub mod cluster;
pub mod line_chart;
pub mod scene;
pub mod space_time;
pub mod svg_figure;
