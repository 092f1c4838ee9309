//! Drawing primitives: SVG shapes, scales, axes, charts, and animation.

pub mod axis;
pub mod chart;
pub mod drawing;
pub mod frame;
pub mod hatching;
pub mod scale;
pub mod shape;
