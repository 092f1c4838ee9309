//! Eight replicated counters. The G-counter and PN-counter are from Shapiro, Preguiça, Baquero, and
//! Zawirski 2011 (INRIA RR-7506, section 3.1). The rest are naive first attempts.

use serde::Serialize;

use super::params::CounterKind;
use super::state::{MAX_PHONES, Value, format_vector};

/// The fixed-point scale. Values are stored in hundredths so that fractional averages are visible.
pub const SCALE: i64 = 100;
/// The saturation limit. Summed counts double with every exchange.
const MAX_VALUE: i64 = 99_999 * SCALE;

/// One integer per phone.
type Entries = [i64; MAX_PHONES];

/// One replica's counter state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Counter {
    /// A single value, in hundredths, and its merge rule.
    Plain(i64, MergeRule),
    /// A last-write-wins register: the value in hundredths and the timestamp of its last edit.
    Stamped(i64, u32),
    /// A G-counter. It doesn't support decrements, so a phone just lowers its own entry.
    Growing(Entries),
    /// A PN-counter: each phone's increments and decrements.
    UpAndDown(Entries, Entries),
}

/// A rule for merging two plain values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum MergeRule {
    /// Takes the maximum. Satisfies all three merge laws but loses updates.
    Larger,
    /// Takes the sum. Not idempotent.
    Add,
    /// Takes the incoming value. Not commutative.
    Incoming,
    /// Takes the average. Not associative.
    Average,
    /// Messages carry the sender's increments since its last message instead of its state, and the
    /// receiver adds them.
    Increments,
}

impl Counter {
    /// Creates a counter of type `name`, as if each phone had counted its share of `entries` and
    /// all phones had synced.
    pub fn new(kind: CounterKind, entries: Entries) -> Self {
        let sum = entries.iter().sum::<i64>() * SCALE;
        match kind {
            CounterKind::Lww => Self::Stamped(sum, 0),
            CounterKind::Max => Self::Plain(sum, MergeRule::Larger),
            CounterKind::Sum => Self::Plain(sum, MergeRule::Add),
            CounterKind::Overwrite => Self::Plain(sum, MergeRule::Incoming),
            CounterKind::Average => Self::Plain(sum, MergeRule::Average),
            CounterKind::Increments => Self::Plain(sum, MergeRule::Increments),
            CounterKind::GCounter => Self::Growing(entries),
            CounterKind::PnCounter => Self::UpAndDown(entries, [0; MAX_PHONES]),
        }
    }

    /// Returns the count in hundredths.
    pub fn value(&self) -> i64 {
        let sum = |entries: &Entries| entries.iter().sum::<i64>() * SCALE;
        match self {
            Self::Plain(number, _) | Self::Stamped(number, _) => *number,
            Self::Growing(entries) => sum(entries),
            Self::UpAndDown(up, down) => sum(up) - sum(down),
        }
    }

    /// Adds `delta`, which may be negative, on phone `replica`.
    pub fn increment(&mut self, delta: i64, replica: usize, timestamp: u32) {
        match self {
            Self::Plain(number, _) => *number += delta * SCALE,
            Self::Stamped(number, last) => (*number, *last) = (*number + delta * SCALE, timestamp),
            Self::UpAndDown(_, down) if delta < 0 => down[replica] -= delta,
            Self::Growing(up) | Self::UpAndDown(up, _) => up[replica] += delta,
        }
    }

    /// Merges a counter of the same type.
    pub fn merge(&mut self, other: &Self) {
        match (self, *other) {
            (Self::Plain(ours, rule), Self::Plain(other, _)) => {
                *ours = match rule {
                    MergeRule::Larger => other.max(*ours),
                    MergeRule::Add | MergeRule::Increments => {
                        (*ours + other).clamp(-MAX_VALUE, MAX_VALUE)
                    }
                    MergeRule::Incoming => other,
                    MergeRule::Average => ours.midpoint(other),
                };
            }
            (Self::Stamped(ours, last), Self::Stamped(other, timestamp)) if timestamp > *last => {
                (*ours, *last) = (other, timestamp);
            }
            (Self::Growing(ours), Self::Growing(other)) => merge_max(ours, other),
            (Self::UpAndDown(up, down), Self::UpAndDown(other_up, other_down)) => {
                merge_max(up, other_up);
                merge_max(down, other_down);
            }
            _ => {}
        }
    }

    /// Describes the merge as a verb phrase that follows a phone's name.
    pub fn merge_description(&self) -> &'static str {
        match self {
            Self::Plain(_, MergeRule::Larger) => "takes the max",
            Self::Plain(_, MergeRule::Add | MergeRule::Increments) => "adds them",
            Self::Plain(_, MergeRule::Incoming) => "takes the incoming value",
            Self::Plain(_, MergeRule::Average) => "takes the average",
            Self::Stamped(..) => "keeps the latest write",
            Self::Growing(_) | Self::UpAndDown(..) => "takes the max of each entry",
        }
    }

    /// Formats the full state as short lines.
    pub fn state_lines(&self, phones: usize) -> Vec<String> {
        let number = Value::Number(self.value()).to_text();
        match self {
            Self::Plain(..) => vec![number],
            Self::Stamped(_, timestamp) => vec![format!("{number} (timestamp {timestamp})")],
            Self::Growing(entries) => vec![format_vector(entries, phones)],
            Self::UpAndDown(up, down) => vec![
                format!("P = {}", format_vector(up, phones)),
                format!("N = {}", format_vector(down, phones)),
            ],
        }
    }
}

fn merge_max(ours: &mut Entries, other: Entries) {
    for (ours, other) in ours.iter_mut().zip(other) {
        *ours = other.max(*ours);
    }
}
