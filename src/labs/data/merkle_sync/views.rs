//! The lab's views.

use hb_lab_views::{View, Views};

use super::{charts, scene};

/// Returns the scene, and the cost by number of differences.
pub fn views() -> Views {
    Views::new([
        View::scene("Trees", scene::draw, scene::stats)
            .with_hint("Select a replica or the tree to change it."),
        View::picture("curve", "Cost curve", charts::cost_curve),
    ])
}
