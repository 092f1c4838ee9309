//! Complete diagrams that several labs share.

pub mod scene;
