//! The lab's views: one algorithm at work, and all five compared.

use hb_lab_views::{View, Views};

use super::{RateLimiter, charts, scene};

/// Returns the lab's views.
pub fn views() -> Views {
    Views::for_service::<RateLimiter>([
        View::scene("Limiter", scene::draw, scene::stats)
            .with_hint("Select the client or a limiter to change what it does."),
        View::picture("algorithms", "All algorithms", charts::algorithms),
    ])
}
