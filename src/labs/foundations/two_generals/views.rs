//! The lab's views: its scene, and the timeline.

use hb_lab_views::{View, Views};

use super::{Generals, scene};

/// Returns the lab's views.
pub fn views() -> Views {
    Views::for_protocol::<Generals>([View::scene("Generals", scene::draw, scene::stats)])
}
