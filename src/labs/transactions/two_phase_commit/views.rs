//! What the lab shows.

use hb_lab_views::{View, Views};

use super::{TwoPhaseCommit, scene};

/// Returns the scene and the space-time diagram.
pub fn views() -> Views {
    Views::for_protocol::<TwoPhaseCommit>([View::scene("Order", scene::draw, scene::stats)])
}
