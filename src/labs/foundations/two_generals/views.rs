//! The lab’s views.
