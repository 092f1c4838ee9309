//! The lab's views.

use hb_lab_views::{View, Views};

use super::{Fencing, scene};

/// Returns the scene and the space-time diagram.
pub fn views() -> Views {
    Views::for_protocol::<Fencing>([View::scene("Deposits", scene::draw, scene::stats)])
}
