//! The lab's views.

use hb_lab_views::{View, Views, service};

use super::{RetryStorm, charts, scene};

/// Returns the scene, the charts, and the trace.
pub fn views() -> Views {
    Views::for_service::<RetryStorm>([
        View::scene("Retries", scene::draw, scene::stats),
        service::charts::<RetryStorm>("load", "Charts", charts::OVER_TIME),
        service::trace(),
    ])
}
