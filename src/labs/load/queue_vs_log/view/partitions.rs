//! Which worker owns each of the log's partitions over time.

use hb_components::diagrams::svg_figure::SvgFigure;
use hb_components::draw::axis::{DENSE_SPACING, time_axis};
use hb_components::draw::drawing::{label, path, rectangle};
use hb_components::draw::frame::{Bounds, Frame};
use hb_components::player::playback::Player;
use hb_sim::Micros;
use hb_sim::prose::machine_letter;
use leptos::prelude::*;

use super::{AXIS_HEIGHT, color, time_scale};
use crate::queue_vs_log::deliveries::assignments;
use crate::queue_vs_log::names;
use crate::queue_vs_log::{Model, Params, QueueVsLog};

const NO_LOG: &str = "Only a log has partitions.";
const CAPTION: &str = "The owner of each log partition (t0p1 is topic 0, partition 1). A dashed \
                       partition gets no messages.";

/// The least height of a row, in SVG units.
const ROW_HEIGHT: f64 = 22.0;
/// The chart is always tall enough for this many rows.
const MIN_ROWS: usize = 8;
/// The greatest height of a box, in SVG units.
const MAX_BOX_HEIGHT: f64 = 40.0;
/// A box must be wider than this to hold a worker's name.
const NAME_WIDTH: f64 = 34.0;
/// The distance from the middle of a row down to the baseline of its text.
const BASELINE_OFFSET: f64 = 4.5;

/// The history of one partition.
struct Row {
    name: String,
    has_messages: bool,
    /// Each time that it was assigned, with the index of its new owner.
    owners: Vec<(Micros, usize)>,
}

/// Returns the history of each partition up to `now`.
fn rows(world: &QueueVsLog, now: Micros) -> Vec<Row> {
    let params = &world.params;
    let row = |index: usize| {
        let topic = index / params.partitions;
        let partition = index % params.partitions;
        let mut owners = assignments(world, (topic, partition));
        owners.retain(|&(at, _)| at <= now);

        Row {
            name: format!("t{topic}p{partition}"),
            has_messages: (0..params.orders).any(|order| params.partition_of(order) == index),
            owners,
        }
    };
    (0..params.topics * params.partitions).map(row).collect()
}

/// Renders a timeline with a row for each partition, and a box for each of its owners.
pub(super) fn partitions(player: Player<QueueVsLog>, now: Memo<Micros>) -> AnyView {
    let history = player.history;
    let frame = Frame::new(Signal::derive(move || {
        let Params { topics, partitions, .. } = history.get().last().params;
        AXIS_HEIGHT + ROW_HEIGHT * (topics * partitions).max(MIN_ROWS) as f64
    }));
    let description = move || describe(history.get().last(), now.get());

    view! {
        <SvgFigure frame class="queue-vs-log" label=description caption=CAPTION>
            {move || draw(history.get().last(), now.get(), frame.get())}
        </SvgFigure>
    }
    .into_any()
}

fn draw(world: &QueueVsLog, now: Micros, bounds: Bounds) -> Vec<AnyView> {
    if !world.params.models.contains(&Model::Log) {
        return vec![label("", (bounds.width / 2.0, bounds.height / 2.0), "middle", NO_LOG)];
    }

    let x = time_scale(bounds);
    let bottom = bounds.height - AXIS_HEIGHT;
    let rows = rows(world, now);
    let pitch = bottom / rows.len() as f64;
    let half_height = (pitch * 0.4).min(MAX_BOX_HEIGHT / 2.0);

    let mut parts = vec![time_axis(&x, bottom, DENSE_SPACING)];
    for (index, row) in rows.into_iter().enumerate() {
        let y = pitch * (index as f64 + 0.5);
        let baseline = y + BASELINE_OFFSET;
        parts.push(label("queue-vs-log-note", (0.0, baseline), "start", row.name));

        // Each worker owns the partition until the next assignment.
        let ends = row.owners.iter().skip(1).map(|&(at, _)| at).chain([now]);
        for (&(start, worker), end) in row.owners.iter().zip(ends) {
            let left = x.map(start);
            let right = x.map(end);
            let class = if row.has_messages { color(worker) } else { "queue-vs-log-open" };
            parts.push(path(class, rectangle((left, y - half_height), (right, y + half_height))));

            if right - left > NAME_WIDTH {
                parts.push(label("", (left + 4.0, baseline), "start", machine_letter(worker)));
            }
        }
    }
    parts
}

/// Returns the timeline's text equivalent.
fn describe(world: &QueueVsLog, now: Micros) -> String {
    if !world.params.models.contains(&Model::Log) {
        return NO_LOG.to_owned();
    }

    let sentences = rows(world, now).into_iter().map(|row| {
        let owners: Vec<_> = row
            .owners
            .iter()
            .map(|&(at, worker)| format!("{} from {at}", names::worker(worker)))
            .collect();
        format!("{}: {}.", row.name, owners.join(", "))
    });
    sentences.collect::<Vec<_>>().join(" ")
}
