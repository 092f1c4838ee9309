//! What the lab shows.

use hb_lab_views::{View, Views};

use super::{Saga, offers, scene};

/// Returns the scene and the space-time diagram.
pub fn views() -> Views {
    let scene = View::scene("Saga", scene::draw, scene::stats)
        .with_shortcut("Fail or restore", offers::shortcut);
    Views { has_brief_figures: true, ..Views::for_protocol::<Saga>([scene]) }
}
