//! What the lab shows.

use hb_lab_views::{View, Views};

use super::{Payments, scene};

/// Returns the scene and the space-time diagram.
pub fn views() -> Views {
    Views::for_protocol::<Payments>([View::scene("Payment", scene::draw, scene::stats)])
}
