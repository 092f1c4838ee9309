//! Logical clocks as rules that derive each event's timestamp from those of its direct causes.

use std::cmp::Ordering;
use std::fmt;

use serde::Serialize;

use super::computation::Computation;
use super::event::EventId;
use crate::clocks::{Hybrid, Lamport, Reading, vector};

/// A logical clock: computes, explains, and formats timestamps.
pub trait ClockRule {
    /// The clock's timestamp type.
    type Timestamp: Clone + fmt::Debug + PartialEq;

    /// Computes the timestamp of an event.
    fn timestamp(&self, input: &TimestampInput<'_, Self::Timestamp>) -> Self::Timestamp;

    /// Explains how the event's timestamp is computed, as a clause without a final period.
    fn explain(&self, input: &TimestampInput<'_, Self::Timestamp>) -> String;

    /// Formats a timestamp for display.
    fn format_timestamp(&self, timestamp: &Self::Timestamp) -> String;
}

/// The information available to a process when it timestamps an event.
#[derive(Clone, Debug)]
pub struct TimestampInput<'a, S> {
    /// The event to timestamp.
    pub event: EventId,
    /// The zero-based index of its process.
    pub process: usize,
    /// The process names.
    pub names: &'a [String],
    /// The timestamp of the preceding event on the same process, if any.
    pub previous: Option<S>,
    /// The timestamps of the received messages.
    pub messages: Vec<S>,
}

impl<'a, S: Clone> TimestampInput<'a, S> {
    /// Collects the timestamps of the direct causes of `event`, which must be in `computation`.
    pub(super) fn new(
        computation: &'a Computation,
        event: EventId,
        timestamp: impl Fn(EventId) -> Option<S>,
    ) -> Self {
        let sources = computation.sources(event);
        Self {
            event,
            process: computation.events()[event.0].process,
            names: computation.names(),
            previous: computation.previous(event).and_then(&timestamp),
            messages: sources.filter_map(|(_, from)| timestamp(from)).collect(),
        }
    }
}

/// Computes the timestamps of all events under `rule`, in list order.
pub fn timestamps<R: ClockRule>(computation: &Computation, rule: &R) -> Vec<R::Timestamp> {
    let mut timestamps: Vec<R::Timestamp> = Vec::new();
    for id in computation.ids() {
        let input = TimestampInput::new(computation, id, |cause| timestamps.get(cause.0).cloned());
        timestamps.push(rule.timestamp(&input));
    }
    timestamps
}

/// The rule for [`Lamport`] clocks.
#[derive(Clone, Copy, Debug)]
pub struct LamportRule;

impl ClockRule for LamportRule {
    type Timestamp = Lamport;

    fn timestamp(&self, input: &TimestampInput<'_, Lamport>) -> Lamport {
        let mut clock = input.previous.unwrap_or_default();
        match input.messages.iter().max() {
            None => clock.local(),
            Some(latest) => clock.receive(*latest),
        }
    }

    fn explain(&self, input: &TimestampInput<'_, Lamport>) -> String {
        let previous = input.previous.unwrap_or_default();
        let timestamp = self.timestamp(input).0;

        if input.messages.is_empty() {
            let rule_text = if input.previous.is_some() {
                "a local or send event increments the process's counter"
            } else {
                "a process's first event gets 1 unless it is a receive"
            };
            return format!("{rule_text}: {} + 1 = {timestamp}", previous.0);
        }

        let received = comma_separated(&input.messages, |message| message.0.to_string());
        format!(
            "a receive takes the max of the local and message timestamps, plus one: \
             max({}, {received}) + 1 = {timestamp}",
            previous.0
        )
    }

    fn format_timestamp(&self, timestamp: &Lamport) -> String {
        timestamp.0.to_string()
    }
}

/// A vector timestamp: the number of known events of each process, including the event itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct VectorTimestamp(pub Vec<u32>);

impl PartialOrd for VectorTimestamp {
    /// `Less` means happened before. `None` means concurrent or of different lengths.
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        (self.0.len() == other.0.len()).then(|| vector::compare(&self.0, &other.0)).flatten()
    }
}

/// The rule for vector clocks, with one entry per process in the computation.
#[derive(Clone, Copy, Debug)]
pub struct VectorRule;

impl VectorRule {
    /// Merges the previous and received timestamps without counting the event itself. Tolerates
    /// timestamps of the wrong length, which a user may enter.
    fn merged(input: &TimestampInput<'_, VectorTimestamp>) -> Vec<u32> {
        let mut counts = vec![0; input.names.len()];
        for clock in input.previous.iter().chain(&input.messages) {
            vector::merge(&mut counts, &clock.0);
        }
        counts
    }
}

impl ClockRule for VectorRule {
    type Timestamp = VectorTimestamp;

    fn timestamp(&self, input: &TimestampInput<'_, VectorTimestamp>) -> VectorTimestamp {
        let mut counts = Self::merged(input);
        vector::tick(&mut counts, input.process);
        VectorTimestamp(counts)
    }

    fn explain(&self, input: &TimestampInput<'_, VectorTimestamp>) -> String {
        let zero = VectorTimestamp(vec![0; input.names.len()]);
        let previous = self.format_timestamp(input.previous.as_ref().unwrap_or(&zero));
        let name = input.names.get(input.process).map_or("", String::as_str);
        let timestamp = self.format_timestamp(&self.timestamp(input));

        if input.messages.is_empty() {
            return format!(
                "a local or send event increments the process's own entry ({name}): \
                 {previous} becomes {timestamp}"
            );
        }

        let received = comma_separated(&input.messages, |message| self.format_timestamp(message));
        let merged = self.format_timestamp(&VectorTimestamp(Self::merged(input)));
        format!(
            "a receive takes the element-wise max of the local and message vectors, then \
             increments its own entry ({name}): {previous} and {received} give {merged}, \
             then {timestamp}"
        )
    }

    fn format_timestamp(&self, timestamp: &VectorTimestamp) -> String {
        let entries = comma_separated(&timestamp.0, u32::to_string);
        format!("[{entries}]")
    }
}

/// The rule for [`Hybrid`] logical clocks.
#[derive(Clone, Copy, Debug)]
pub struct HybridRule<'a> {
    /// The physical clock reading at each event. Missing entries default to `Reading(0)`.
    pub readings: &'a [Reading],
    /// Formats a reading for display, as a time of day or a small number.
    pub format_reading: fn(Reading) -> String,
}

impl HybridRule<'_> {
    fn reading(&self, event: EventId) -> Reading {
        self.readings.get(event.0).copied().unwrap_or_default()
    }
}

impl ClockRule for HybridRule<'_> {
    type Timestamp = Hybrid;

    fn timestamp(&self, input: &TimestampInput<'_, Hybrid>) -> Hybrid {
        let mut clock = input.previous.unwrap_or_default();
        let physical = self.reading(input.event);
        // Only the latest message matters: the largest l, then the largest c.
        match input.messages.iter().max() {
            None => clock.local(physical),
            Some(latest) => clock.receive(*latest, physical),
        }
    }

    fn explain(&self, input: &TimestampInput<'_, Hybrid>) -> String {
        let previous = input.previous.unwrap_or_default();
        let physical = self.reading(input.event);
        let timestamp = self.timestamp(input);
        let latest = input.messages.iter().max();

        // The counter continues from whichever timestamps already have the new l.
        let tied_counters: Vec<String> = [Some(&previous), latest]
            .into_iter()
            .flatten()
            .filter(|clock| clock.l == timestamp.l)
            .map(|clock| clock.c.to_string())
            .collect();
        let counter_text = match tied_counters.as_slice() {
            [] => "only the physical clock has that value, so c resets to 0".to_owned(),
            [c] => format!("c increments from {c}: {c} + 1 = {}", timestamp.c),
            counters => format!(
                "the local and message values tie, so c = max({}) + 1 = {}",
                counters.join(", "),
                timestamp.c
            ),
        };

        let received = latest.map_or(String::new(), |message| {
            format!(", message {}", (self.format_reading)(message.l))
        });
        format!(
            "l = max(local {}{received}, physical {}) = {}; {counter_text}",
            (self.format_reading)(previous.l),
            (self.format_reading)(physical),
            (self.format_reading)(timestamp.l)
        )
    }

    fn format_timestamp(&self, timestamp: &Hybrid) -> String {
        format!("({}, {})", (self.format_reading)(timestamp.l), timestamp.c)
    }
}

/// Formats items as `3, 5, 7`.
fn comma_separated<T>(items: &[T], format_item: impl Fn(&T) -> String) -> String {
    items.iter().map(format_item).collect::<Vec<_>>().join(", ")
}
