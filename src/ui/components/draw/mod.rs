//! Drawing primitives: SVG shapes, scales, and plot areas.

pub mod chart;
pub mod drawing;
pub mod scale;
pub mod shape;
