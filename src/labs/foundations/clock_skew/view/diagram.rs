//! Builds the space-time diagram of a run.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::clock_skew::analysis::ErrorCurve;
use crate::clock_skew::names::{clock_time, letter, price, server};
use crate::clock_skew::{ClockSkew, LogEntry, Operation, analysis};
use hb_components::diagrams::space_time::{Arrow, Diagram, Lane, Mark};
use hb_components::draw::scale::{Numeric, Scale, nice_step};
use hb_sim::{History, Micros};
use hb_theory::clocks::Reading;
use hb_theory::time::span;

/// The approximate number of ticks per clock over a whole run.
const TARGET_TICKS: f64 = 6.0;

/// Builds the diagram for the whole run.
pub fn build(history: &History<ClockSkew>) -> Diagram {
    let log = history.last().log();
    let lost = lost_writes(history);

    let mut diagram = Diagram {
        lanes: lanes(history),
        marks: log.iter().map(|entry| mark(entry, lost.contains(&entry.id))).collect(),
        arrows: replication_arrows(log),
        ..Diagram::default()
    };
    add_time_server(&mut diagram, history);
    diagram
}

/// Returns the diagram's accessible description.
pub fn describe(history: &History<ClockSkew>) -> String {
    let world = history.last();
    let servers = world.machines().len();
    let lost = lost_writes(history);

    let writes = world.log().iter().filter(|entry| entry.operation.is_write());
    let titles: Vec<_> = writes.map(|write| mark(write, lost.contains(&write.id)).title).collect();
    format!("Space-time diagram of {servers} servers. {}", titles.join(". "))
}

/// Returns the IDs of the writes that the run loses.
fn lost_writes(history: &History<ClockSkew>) -> BTreeSet<u32> {
    let world = history.last();
    let lost_updates = analysis::lost_updates(world.log(), world.order());
    lost_updates.iter().map(|update| update.write).collect()
}

/// Returns a lane for each machine, with ticks that show its own clock's readings.
fn lanes(history: &History<ClockSkew>) -> Vec<Lane> {
    let step = nice_step(history.end().to_f64() / TARGET_TICKS);
    let lane = |curve: &ErrorCurve| {
        let points = curve.points.iter();
        let readings: Vec<(Micros, i64)> =
            points.map(|point| (point.at, point.at.signed() + point.error)).collect();
        Lane {
            name: letter(curve.machine).to_string(),
            color: super::lane_color(curve.machine),
            ticks: ticks(&readings, step),
            ..Lane::default()
        }
    };
    analysis::clock_error(history).iter().map(lane).collect()
}

/// Returns the times at which a clock reads a multiple of `step`, interpolating linearly between
/// readings. A value can repeat if the clock was set back.
fn ticks(readings: &[(Micros, i64)], step: i64) -> Vec<(Micros, String)> {
    let mut ticks = Vec::new();
    for pair in readings.windows(2) {
        let [(start, from), (end, to)] = pair else {
            continue;
        };
        if to <= from || end == start {
            continue;
        }

        let true_time = Scale::linear((*from, *to), (start.to_f64(), end.to_f64()));
        for value in true_time.ticks_every(step) {
            let at = Micros::from_f64(true_time.map(value));
            ticks.push((at, span(value)));
        }
    }
    ticks
}

/// Returns the mark for a log entry. Only a write has a label and a note.
fn mark(entry: &Arc<LogEntry>, lost: bool) -> Mark {
    let true_time = clock_time(Reading::perfect(entry.started_at));
    let suffix = if lost { "; this update is lost" } else { "" };
    let mut mark = Mark {
        lane: lane_index(entry.machine),
        at: entry.started_at,
        until: entry.committed_at,
        lost,
        title: format!("{entry}, true time {true_time}{suffix}"),
        ..Mark::default()
    };

    if entry.operation.is_write() {
        let value = entry.operation.value();
        mark.label = value.to_string();
        mark.note = format!("{} at {}", price(value), entry.timestamp);
    }
    mark
}

/// Returns an arrow from each write to each of its receipts.
fn replication_arrows(log: &[Arc<LogEntry>]) -> Vec<Arrow> {
    let writes: BTreeMap<u32, &Arc<LogEntry>> = log.iter().map(|entry| (entry.id, entry)).collect();
    let arrow = |entry: &Arc<LogEntry>| {
        let Operation::Apply { write, .. } = entry.operation else {
            return None;
        };
        let write = writes.get(&write)?;
        Some(Arrow::new(
            (lane_index(write.machine), write.committed_at),
            (lane_index(entry.machine), entry.started_at),
        ))
    };
    log.iter().filter_map(arrow).collect()
}

/// Adds a lane for the time server if any machine polled it.
fn add_time_server(diagram: &mut Diagram, history: &History<ClockSkew>) {
    let exchanges = analysis::exchanges(history);
    if exchanges.is_empty() {
        return;
    }

    let time_server = diagram.lanes.len();
    diagram.lanes.push(Lane { name: "NTP".to_owned(), ..Lane::default() });

    for response in exchanges {
        let machine = lane_index(response.machine);
        diagram.arrows.extend([
            Arrow::new((machine, response.sent_at), (time_server, response.server_received_at)),
            Arrow::new((time_server, response.server_replied_at), (machine, response.received_at)),
        ]);
        diagram.marks.push(Mark {
            lane: machine,
            at: response.received_at,
            until: response.received_at,
            title: format!(
                "{} estimates its offset at {}",
                server(response.machine),
                span(response.exchange.offset())
            ),
            ..Mark::default()
        });
    }
}

/// Converts a 1-based machine number to the index of its lane.
fn lane_index(machine: u8) -> usize {
    usize::from(machine.saturating_sub(1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fast_clock_ticks_early() {
        let fast = [(Micros(0), 50), (Micros(1_000), 1_050)];
        let at: Vec<u64> = ticks(&fast, 100).into_iter().map(|(at, _)| at.0).collect();
        assert_eq!(at.first(), Some(&50));
        assert_eq!(at.len(), 10);
    }

    #[test]
    fn backward_step_repeats_tick() {
        let stepped = [(Micros(0), 0), (Micros(150), 150), (Micros(150), 50), (Micros(250), 150)];
        assert_eq!(ticks(&stepped, 100).len(), 3);
    }
}
