//! The lab's views: its scene, and the four pages side by side.

use hb_lab_views::{View, Views};

use super::scene::{self, overview};
use crate::follower_scene;

/// Returns the lab's views.
pub fn views() -> Views {
    let pages = View::picture("guarantees", "Four pages", |frame, canvas| {
        overview::draw(frame.history, frame.at, canvas)
    });
    Views::new([
        follower_scene::view(scene::draw, scene::stats),
        pages.with_stats(|frame| scene::stats(frame.history, frame.at)),
    ])
}
