//! Visualizations for the `windows` lab: its scene, and an editable chart of the scores by event
//! time and processing time.

mod handles;
mod labels;
mod scatter;

use leptos::prelude::*;

use super::{Pane, Timing, Windows, scene};
use hb_components::diagrams::scene::visualization;
use hb_components::draw::drawing::{label, path, rectangle};
use hb_components::layout::shell::Shell;
use hb_components::player::playback::Player;
use hb_components::player::snapshot::current_snapshot;
use hb_components::widgets::visualizations::Visualization;
use scatter::ScatterFigure;

/// The height of a pane's box.
const CHIP_HEIGHT: f64 = 17.0;
/// The distance from the middle of a line of text down to its baseline.
const BASELINE_OFFSET: f64 = 4.7;

/// Renders the lab with the given run.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<Windows>::open(run);
    let playback = player.playback;
    let snapshot = current_snapshot(player);

    let visualizations = vec![
        visualization(player, "Windows", scene::draw, scene::stats)
            .with_hint("Select the phone, the watermark, the windows, or the dashboard."),
        Visualization::new("times", "Event vs. arrival time", move || {
            view! { <ScatterFigure playback snapshot /> }.into_any()
        })
        .with_hint("Drag a score, or focus it and use the arrow keys.")
        .with_legend(scatter_legend)
        .with_companion("scene"),
    ];
    view! { <Shell playback caption visualizations /> }.into_any()
}

fn scatter_legend() -> AnyView {
    view! {
        <ul>
            <li>
                "Each circle is a score. The farther it is above the diagonal, the longer it was \
                 delayed."
            </li>
            <li>
                "The stepped line is the watermark. A window closes when the watermark passes its \
                 end."
            </li>
            <li>
                "A bar with a number is a result emitted by a window. Dashed bars are early \
                 results."
            </li>
            <li>
                "Tinted: closed, but retained for corrections. Hatched: expired, so late scores \
                 are dropped."
            </li>
        </ul>
    }
    .into_any()
}

/// Renders text vertically centered on `y`.
fn text(class: &'static str, (x, y): (f64, f64), anchor: &'static str, content: String) -> AnyView {
    label(class, (x, y + BASELINE_OFFSET), anchor, content)
}

/// Renders a pane as a number in a box of the given width, centered on `(x, y)`.
fn chip(pane: &Pane, (x, y): (f64, f64), width: f64, content: String) -> Vec<AnyView> {
    let left = x - width / 2.0;
    let right = x + width / 2.0;
    let (box_class, text_class) = match (pane.is_retracted, pane.timing) {
        (true, _) => ("windows-void", "windows-plain"),
        (_, Timing::Early) => ("windows-early", "windows-plain"),
        (_, Timing::OnTime) => ("windows-pane", "windows-number"),
        (_, Timing::Late) => ("windows-correction", "windows-number"),
    };

    let mut parts = vec![
        path(box_class, rectangle((left, y - CHIP_HEIGHT / 2.0), (right, y + CHIP_HEIGHT / 2.0))),
        text(text_class, (x, y), "middle", content),
    ];
    if pane.is_retracted {
        parts.push(path(
            "windows-strike",
            format!("M{left:.1} {:.1}L{right:.1} {:.1}", y + 6.0, y - 6.0),
        ));
    }
    parts
}
