//! The lab's views: its scene, three charts of a run, and its exact timestamps.

use hb_lab_views::space_time::{self, Zoom};
use hb_lab_views::{View, Views};

use super::charts::{clock_error, log_order, true_time};
use super::{scene, tables};

/// Returns the lab's views.
pub fn views() -> Views {
    Views::new([
        View::scene("Last write wins", scene::draw, scene::stats)
            .with_hint("Drag a clock to change the skew, or select a server to act on it.")
            .with_handles(scene::handles),
        space_time::view("true-time", "All writes", Zoom::WholeRun, true_time::diagram)
            .with_legend(&[
                "An arrow copies a write to another server, or is part of an NTP poll.",
                "A thick bar is a commit wait.",
            ]),
        View::picture("log", "Log order", log_order::draw),
        View::picture("clock-error", "Clock error", clock_error::draw)
            .with_summary(clock_error::summary),
        View::tables("timestamps", "Timestamps", tables::timestamps),
        View::tables("ntp", "NTP", tables::ntp_exchanges),
    ])
}
