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

const TOP: f64 = 22.0;
const LEFT: f64 = 6.0;
/// The minimum axis length with scripted requests, so that fast and slow runs share a scale.
const MIN_DURATION: Micros = Micros::from_millis(300);
/// The number of recent requests shown once the user adds their own.
const MAX_ROWS: usize = 7;
/// The maximum width of a label.
const MAX_LABEL_WIDTH: f64 = 232.0;

/// Renders the latency timeline.
pub(super) fn view(player: Player<Bank>) -> AnyView {
    let frame = Frame::new(234.0);
    let snapshot = current_snapshot(player);
    let end = move || player.history.with(|history| history.end());
    view! {
        <SvgFigure class="cap-partition" frame label=move || snapshot.with(|snapshot| describe_state(&snapshot.world))>
            {move || snapshot.with(|snapshot| draw(frame.get(), &snapshot.world, end()))}
        </SvgFigure>
    }
    .into_any()
}

fn draw(bounds: Bounds, bank: &Bank, end: Micros) -> Vec<AnyView> {
    let bottom = bounds.height - 22.0;
    let min_duration =
        if bank.params.is_scripted { MIN_DURATION } else { Micros(MIN_DURATION.0 / 3) };
    let scale = Scale::linear((Micros::ZERO, end.max(min_duration)), (LEFT, bounds.width - 22.0));
    let mut elements = Vec::from(propagation_band(bank, &scale, bottom));
    let rows = if bank.follows_script { bank.params.script().len() } else { MAX_ROWS };
    let row_height = (bottom - TOP) / rows.to_f64();
    let bar_height = (row_height - 20.0).min(20.0);
    let mut y = TOP + (row_height - bar_height - 18.0) / 2.0 + 13.0;
    for (index, req) in
        bank.requests.iter().enumerate().skip(bank.requests.len().saturating_sub(rows))
    {
        let response = ResponseLabel::new(bank, index, req);
        let (to, latency) = match req.response {
            Some((latency, _)) => (req.started_at.plus(latency), format!(", {latency}")),
            None => (bank.queue().now(), String::new()),
        };
        let left = scale.map(req.started_at);
        let width = (scale.map(to) - left).max(3.0);
        let text = format!("{}{latency}: {}", request_label(req), response.one_line());
        // The label sits above its bar and extends toward whichever side has room.
        let (x, anchor) = match left > scale.end() - MAX_LABEL_WIDTH {
            true => ((left + width).max(MAX_LABEL_WIDTH), "end"),
            false => (left, "start"),
        };
        elements.push(label("cap-partition-strong", (x, y), anchor, text));
        elements.push(path(
            response.class,
            rectangle((left, y + 4.0), (left + width, y + 4.0 + bar_height)),
        ));
        y += row_height;
    }
    elements.push(time_axis(&scale, bottom, 70.0));
    elements
}

/// Draws the period from when the first replica has the payment until the last one does.
fn propagation_band(bank: &Bank, scale: &TimeScale, bottom: f64) -> [AnyView; 2] {
    let (area, text, left) = bank.propagation.map_or((String::new(), "", LEFT), |propagation| {
        let is_over = bank.queue().next_at().is_none();
        let (until, text) = match propagation.completed_at {
            None if is_over => (scale.max(), "payment never reaches all replicas"),
            until => (until.unwrap_or(bank.queue().now()), "payment is replicating"),
        };
        let left = scale.map(propagation.started_at);
        (rectangle((left, TOP - 4.0), (scale.map(until), bottom)), text, left)
    });
    [
        path("cap-partition-band", area),
        label(
            "cap-partition-status",
            (left.min(scale.end() - MAX_LABEL_WIDTH), TOP - 9.0),
            "start",
            text,
        ),
    ]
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
    fn new(bank: &Bank, index: usize, req: &ClientRequest) -> Self {
        let text = match req.response {
            None => "waiting…".to_owned(),
            Some((_, Reply::Balance)) => format_dollars(req.observed_balance),
            Some((_, Reply::Paid)) => "paid".to_owned(),
            Some((_, Reply::Declined)) => "declined".to_owned(),
            Some(_) if req.is_in_doubt() => "in doubt".to_owned(),
            Some((_, Reply::Error)) => "error".to_owned(),
        };
        let (verdict, class) = match req.response {
            None => ("", "cap-partition-pending"),
            Some((_, Reply::Error)) => ("", "cap-partition-error"),
            Some(_) if !req.is_wrong() => ("✓", "cap-partition-correct"),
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
fn request_label(req: &ClientRequest) -> String {
    format!("{} {}", req.site.name(), if req.is_payment { "pays" } else { "reads" })
}
