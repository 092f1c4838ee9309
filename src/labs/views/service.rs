//! The views that service labs share.
