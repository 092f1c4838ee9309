//! The lab's views: a single trace, and the investigation.

use hb_lab_views::{Editor, View, Views};

use super::{Investigation, explanation, progress, scene};

const LEGEND: &[&str] = &[
    "A blue bar is a service’s span, which is pale while the service waits for its own calls.",
    "A dashed gap is time in a queue, a pause, or the network.",
    "Each kind of evidence costs minutes the first time you open it.",
];

/// Returns the lab's views.
pub fn views() -> Views {
    Views::for_service::<Investigation>([
        View::scene("Single trace", scene::draw, scene::stats)
            .with_hint("Select a service to name it in your diagnosis.")
            .with_summary(|frame| explanation::slowest_call(frame.history.last())),
        View::editor("investigation", "Investigation", Editor::Investigation).with_legend(LEGEND),
    ])
    .with_adjustment(progress::adjust)
}
