//! Converts a cluster's trace into a space-time diagram.

use super::descriptions::truncate;
use super::node::color_index;
use crate::diagrams::space_time::{Arrow, Band, Diagram, Lane, Mark, Span, SpanKind};
use hb_sim::protocol::{DropReason, MessageInfo, NodeId, Step, StepKind, Trace};
use hb_sim::{Micros, cast};

/// The maximum length of the note below a mark, in characters.
const MAX_NOTE_CHARS: usize = 16;
/// The fraction of its path drawn for a message that reaches a crashed node.
const PROGRESS_TO_CRASHED_NODE: f64 = 0.86;
/// The fraction of its path drawn for a message that is lost on the way.
const PROGRESS_UNTIL_DROPPED: f64 = 0.5;

/// Builds the diagram for a whole run.
pub fn diagram(trace: &Trace) -> Diagram {
    let mut diagram = Diagram { lanes: lanes(trace), ..Diagram::default() };
    for (index, step) in trace.steps.iter().enumerate() {
        if let Some(arrow) = arrow(step) {
            diagram.arrows.push(arrow);
        }
        if let Some(mark) = mark(index, step) {
            diagram.marks.push(mark);
        }
    }

    // Messages still in flight are cut off at the end of the run.
    let unfinished = trace.in_flight.iter();
    diagram.arrows.extend(unfinished.map(|message| Arrow {
        reply: message.label.reply,
        duplicate: message.is_duplicate,
        progress: super::layout::progress(message, trace.end),
        ..Arrow::new(
            (lane(message.from), message.sent),
            (lane(message.to), trace.end.min(message.arrives_at)),
        )
    }));

    diagram.bands = bands(trace);
    diagram
}

/// Summarizes the diagram for screen readers. The event log has the details.
pub fn describe(trace: &Trace) -> String {
    let count = |predicate: fn(&StepKind) -> bool| {
        let steps = trace.steps.iter();
        steps.filter(|step| predicate(&step.kind)).count()
    };
    let arrived = count(|kind| matches!(kind, StepKind::Received(_)));
    let lost = count(|kind| matches!(kind, StepKind::Lost(..)));
    let arrive = if arrived == 1 { "message arrives" } else { "messages arrive" };
    let are = if lost == 1 { "is" } else { "are" };
    let mut sentences = vec![format!(
        "Space-time diagram of {}: {arrived} {arrive}, {lost} {are} lost",
        trace.names.join(", ")
    )];

    for (name, lane) in trace.names.iter().zip(lanes(trace)) {
        sentences.extend(lane.spans.iter().map(|span| {
            let status = match span.kind {
                SpanKind::Down => "is down",
                SpanKind::Paused => "is paused",
                SpanKind::Isolated => "is cut off",
            };
            format!("{name} {status} from {} to {}", span.from, span.to)
        }));
    }
    for band in bands(trace) {
        sentences.push(format!("The network is partitioned from {} to {}", band.from, band.to));
    }

    sentences.join(". ") + "."
}

/// Returns the zero-based index of a node's lane.
fn lane(node: NodeId) -> usize {
    usize::from(node.saturating_sub(1))
}

/// Returns one lane per node, with the intervals in which it was down or paused.
fn lanes(trace: &Trace) -> Vec<Lane> {
    let mut lanes: Vec<Lane> = (1..)
        .zip(&trace.names)
        .map(|(node, name)| Lane {
            name: name.clone(),
            color: cast::<u8>(color_index(node)),
            ..Lane::default()
        })
        .collect();

    for step in &trace.steps {
        let new_span = match step.kind {
            StepKind::Crashed => Some(SpanKind::Down),
            StepKind::Paused => Some(SpanKind::Paused),
            StepKind::Restarted | StepKind::Resumed => None,
            _ => continue,
        };
        let Some(lane) = lanes.get_mut(lane(step.node)) else {
            continue;
        };

        if let Some(open) = lane.spans.last_mut().filter(|span| span.to == Micros::END) {
            open.to = step.at;
        }
        lane.spans.extend(new_span.map(|kind| Span { from: step.at, to: Micros::END, kind }));
    }

    // Spans that are still open end with the run.
    for span in lanes.iter_mut().flat_map(|lane| &mut lane.spans) {
        span.to = span.to.min(trace.end);
    }
    lanes
}

/// Returns the intervals in which the network was partitioned.
fn bands(trace: &Trace) -> Vec<Band> {
    let mut bands = Vec::new();
    let mut since = None;
    for step in &trace.steps {
        match (&step.kind, since) {
            (StepKind::Partitioned, None) => since = Some(step.at),
            (StepKind::Healed, Some(from)) => {
                bands.push((from, step.at));
                since = None;
            }
            _ => {}
        }
    }

    bands.extend(since.map(|from| (from, trace.end)));
    let band = |(from, to)| Band { from, to, label: "partition" };
    bands.into_iter().map(band).collect()
}

/// Returns the arrow for a step's message, if it has one.
fn arrow(step: &Step) -> Option<Arrow> {
    let (message, lost) = match &step.kind {
        StepKind::Received(message) => (message, None),
        StepKind::Lost(message, reason) => (message, Some(*reason)),
        _ => return None,
    };

    Some(Arrow {
        reply: message.label.reply,
        duplicate: message.is_duplicate,
        lost: lost.is_some(),
        progress: match lost {
            None => 1.0,
            Some(DropReason::Down) => PROGRESS_TO_CRASHED_NODE,
            Some(DropReason::Network | DropReason::Injected | DropReason::Partition) => {
                PROGRESS_UNTIL_DROPPED
            }
        },
        ..Arrow::new((lane(message.from), message.sent), (lane(step.node), step.at))
    })
}

/// Returns the mark for a step on its node's lane, if it has one.
fn mark(index: usize, step: &Step) -> Option<Mark> {
    let label = match &step.kind {
        StepKind::Received(_) | StepKind::Acted => "",
        StepKind::Crashed => "✕",
        StepKind::Restarted => "↑",
        StepKind::Paused => "‖",
        StepKind::Resumed => "▸",
        StepKind::Lost(..) | StepKind::Partitioned | StepKind::Healed | StepKind::Other => {
            return None;
        }
    };
    let received = match &step.kind {
        StepKind::Received(message) => Some(message),
        _ => None,
    };

    Some(Mark {
        lane: lane(step.node),
        at: step.at,
        until: step.at,
        label: label.to_owned(),
        note: received.map(message_note).unwrap_or_default(),
        is_local: received.is_none(),
        event_index: Some(index),
        ..Mark::default()
    })
}

fn message_note(message: &MessageInfo) -> String {
    match message.label.attempt {
        0 | 1 => truncate(&message.label.text, MAX_NOTE_CHARS),
        attempt => truncate(&format!("↻{attempt} {}", message.label.text), MAX_NOTE_CHARS),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use hb_sim::protocol::{Label, MessageView};

    fn step(at: u64, node: NodeId, kind: StepKind) -> Step {
        Step { at: Micros::from_millis(at), node, kind }
    }

    fn message(from: NodeId, sent: u64, label: Label) -> MessageInfo {
        MessageInfo { from, sent: Micros::from_millis(sent), is_duplicate: false, label }
    }

    fn trace() -> Trace {
        let ping = |sent| message(1, sent, Label::request("ping"));
        Trace {
            names: vec!["n1".to_owned(), "n2".to_owned()],
            steps: vec![
                step(0, 1, StepKind::Acted),
                step(10, 2, StepKind::Received(ping(0))),
                step(
                    15,
                    1,
                    StepKind::Lost(message(2, 10, Label::reply("pong")), DropReason::Network),
                ),
                step(20, 2, StepKind::Crashed),
                step(30, 0, StepKind::Partitioned),
                step(40, 2, StepKind::Lost(ping(30), DropReason::Down)),
                step(50, 0, StepKind::Healed),
                step(60, 2, StepKind::Restarted),
                step(70, 1, StepKind::Paused),
            ],
            in_flight: vec![MessageView {
                id: 9,
                from: 2,
                to: 1,
                label: Label::reply("pong"),
                is_duplicate: true,
                sent: Micros::from_millis(75),
                arrives_at: Micros::from_millis(85),
                lost: false,
            }],
            end: Micros::from_millis(80),
        }
    }

    #[test]
    fn draws_an_arrow_per_message() {
        let arrows = diagram(&trace()).arrows;

        let lanes: Vec<_> = arrows.iter().map(|arrow| (arrow.from.lane, arrow.to.lane)).collect();
        assert_eq!(lanes, [(0, 1), (1, 0), (0, 1), (1, 0)]);
        let times: Vec<_> = arrows.iter().map(|arrow| arrow.from.at.0..arrow.to.at.0).collect();
        assert_eq!(times, [0..10_000, 10_000..15_000, 30_000..40_000, 75_000..80_000]);
        let progress: Vec<f64> = arrows.iter().map(|arrow| arrow.progress).collect();
        assert_eq!(progress, [1.0, PROGRESS_UNTIL_DROPPED, PROGRESS_TO_CRASHED_NODE, 0.5]);

        let is_reply: Vec<bool> = arrows.iter().map(|arrow| arrow.reply).collect();
        assert_eq!(is_reply, [false, true, false, true]);
        let is_lost: Vec<bool> = arrows.iter().map(|arrow| arrow.lost).collect();
        assert_eq!(is_lost, [false, true, true, false]);
        assert!(arrows[3].duplicate);
    }

    #[test]
    fn downtime_spans_last_until_recovery_or_end() {
        let lanes = diagram(&trace()).lanes;
        let spans = |lane: usize| -> Vec<(u64, u64, SpanKind)> {
            let spans = lanes[lane].spans.iter();
            spans.map(|span| (span.from.0, span.to.0, span.kind)).collect()
        };
        assert_eq!(spans(0), [(70_000, 80_000, SpanKind::Paused)]);
        assert_eq!(spans(1), [(20_000, 60_000, SpanKind::Down)]);
    }

    #[test]
    fn marks_carry_log_index() {
        let marks = diagram(&trace()).marks;
        let indices: Vec<_> = marks.iter().map(|mark| mark.event_index).collect();
        assert_eq!(indices, [Some(0), Some(1), Some(3), Some(7), Some(8)]);
        assert_eq!(marks[1].note, "ping");
    }

    #[test]
    fn describes_diagram() {
        assert_eq!(
            describe(&trace()),
            "Space-time diagram of n1, n2: 1 message arrives, 2 are lost. \
             n1 is paused from 70 ms to 80 ms. \
             n2 is down from 20 ms to 60 ms. \
             The network is partitioned from 30 ms to 50 ms."
        );
    }
}
