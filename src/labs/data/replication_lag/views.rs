//! The lab's only view, which is its scene.

use hb_lab_views::Views;

use super::scene;
use crate::follower_scene;

/// Returns the lab's views.
pub fn views() -> Views {
    Views::new([follower_scene::view(scene::draw, scene::stats)])
}
