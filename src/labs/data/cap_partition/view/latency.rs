//! A timeline with one bar per request, sized by its latency. A band behind the bars marks the
//! period in which the first payment hasn't reached every replica, when a local response may be
//! wrong.

use leptos::prelude::*;

use crate::cap_partition::account::format_dollars;
use crate::cap_partition::narration::describe_state;
use crate::cap_partition::{Bank, ClientRequest, Reply};
use hb_components::diagrams::svg_figure::SvgFigure;
use hb_components::draw::axis::time_axis;
use hb_components::draw::drawing::{label, path, rectangle};
use hb_components::draw::frame::{Bounds, Frame};
use hb_components::draw::scale::{Numeric, Scale, TimeScale};
use hb_components::player::playback::Player;
use hb_components::player::snapshot::current_snapshot;
use hb_sim::{Micros, World};

/// The top of the first row.
const TOP: f64 = 22.0;
/// The left end of the time axis.
const LEFT: f64 = 6.0;
/// The minimum axis length with scripted requests, so that fast and slow runs share a scale.
const MIN_SCRIPTED_DURATION: Micros = Micros::from_millis(300);
/// The minimum axis length when the user sends every request.
const MIN_MANUAL_DURATION: Micros = Micros::from_millis(100);
/// The number of recent requests shown once the user adds their own.
const MAX_ROWS: usize = 7;
/// The maximum width of a label.
const MAX_LABEL_WIDTH: f64 = 232.0;

/// Renders the latency timeline.
pub(super) fn view(player: Player<Bank>) -> AnyView {
    let frame = Frame::new(234.0);
    let snapshot = current_snapshot(player);
    let end = move || player.history.with(|history| history.end());
    let description = move || snapshot.with(|snapshot| describe_state(&snapshot.world));

    view! {
        <SvgFigure class="cap-partition" frame label=description>
            {move || snapshot.with(|snapshot| draw(frame.get(), &snapshot.world, end()))}
        </SvgFigure>
    }
    .into_any()
}

fn draw(bounds: Bounds, bank: &Bank, end: Micros) -> Vec<AnyView> {
    let bottom = bounds.height - 22.0;
    let min_duration =
        if bank.params.is_scripted { MIN_SCRIPTED_DURATION } else { MIN_MANUAL_DURATION };
    let scale = Scale::linear((Micros::ZERO, end.max(min_duration)), (LEFT, bounds.width - 22.0));

    let rows = if bank.follows_script { bank.params.script().len() } else { MAX_ROWS };
    let row_height = (bottom - TOP) / rows.to_f64();
    let bar_height = (row_height - 20.0).min(20.0);
    let first_shown = bank.requests.len().saturating_sub(rows);

    let mut elements = Vec::from(propagation_band(bank, &scale, bottom));
    let mut y = TOP + (row_height - bar_height - 18.0) / 2.0 + 13.0;
    for index in first_shown..bank.requests.len() {
        elements.extend(request_bar(bank, index, &scale, y, bar_height));
        y += row_height;
    }
    elements.push(time_axis(&scale, bottom, 70.0));
    elements
}

/// Draws the request at `index` as a label with its baseline at `y`, above a bar.
fn request_bar(bank: &Bank, index: usize, scale: &TimeScale, y: f64, height: f64) -> [AnyView; 2] {
    let request = &bank.requests[index];
    let response = ResponseLabel::new(bank, index, request);
    let (until, latency) = match request.response {
        Some((latency, _)) => (request.started_at.plus(latency), format!(", {latency}")),
        None => (bank.queue().now(), String::new()),
    };
    let text = format!("{}{latency}: {}", request_label(request), response.one_line());

    let left = scale.map(request.started_at);
    let width = (scale.map(until) - left).max(3.0);
    let bar = rectangle((left, y + 4.0), (left + width, y + 4.0 + height));

    // The label extends toward whichever side has room.
    let (x, anchor) = if left > scale.end() - MAX_LABEL_WIDTH {
        ((left + width).max(MAX_LABEL_WIDTH), "end")
    } else {
        (left, "start")
    };
    [label("cap-partition-strong", (x, y), anchor, text), path(response.class, bar)]
}

/// Draws the period from when the first replica has the payment until the last one does.
fn propagation_band(bank: &Bank, scale: &TimeScale, bottom: f64) -> [AnyView; 2] {
    let band = |area: String, left: f64, text: &str| {
        let x = left.min(scale.end() - MAX_LABEL_WIDTH);
        let status = label("cap-partition-status", (x, TOP - 9.0), "start", text);
        [path("cap-partition-band", area), status]
    };
    let Some(propagation) = bank.propagation else {
        return band(String::new(), LEFT, "");
    };

    let is_over = bank.queue().next_at().is_none();
    let (until, text) = match propagation.completed_at {
        None if is_over => (scale.max(), "payment never reaches all replicas"),
        until => (until.unwrap_or(bank.queue().now()), "payment is replicating"),
    };
    let left = scale.map(propagation.started_at);
    band(rectangle((left, TOP - 4.0), (scale.map(until), bottom)), left, text)
}

/// A response, as its bar shows it.
struct ResponseLabel {
    /// The response in one word.
    text: String,
    /// The verdict on the response, with its symbol.
    verdict: &'static str,
    /// The CSS class of its bar.
    class: &'static str,
}

impl ResponseLabel {
    /// Builds the label for the request at index `index` in the run.
    fn new(bank: &Bank, index: usize, request: &ClientRequest) -> Self {
        let text = match request.response {
            None => "waiting…".to_owned(),
            Some((_, Reply::Balance)) => format_dollars(request.observed_balance),
            Some((_, Reply::Paid)) => "paid".to_owned(),
            Some((_, Reply::Declined)) => "declined".to_owned(),
            Some((_, Reply::Error)) if request.is_in_doubt() => "in doubt".to_owned(),
            Some((_, Reply::Error)) => "error".to_owned(),
        };

        let (verdict, class) = match request.response {
            None => ("", "cap-partition-pending"),
            Some((_, Reply::Error)) => ("", "cap-partition-error"),
            Some(_) if !request.is_wrong() => ("✓", "cap-partition-correct"),
            Some(_) if bank.first_after_heal.is_none_or(|first| index < first) => {
                ("✗ stale", "cap-partition-wrong")
            }
            // The merge may have lost a payment permanently.
            Some(_) => ("✗ wrong", "cap-partition-wrong"),
        };
        Self { text, verdict, class }
    }

    fn one_line(&self) -> String {
        format!("{} {}", self.text, self.verdict)
    }
}

/// Returns a short label for a request, such as `West pays`.
fn request_label(request: &ClientRequest) -> String {
    format!("{} {}", request.site.name(), if request.is_payment { "pays" } else { "reads" })
}
