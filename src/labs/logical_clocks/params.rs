//! The lab's parameters.

use hb_sim::{Choice, MS, Parameter, Unit, inherit_groups};

/// The minimum and maximum message latency, in microseconds.
pub(super) const LATENCY_RANGE: (i64, i64) = (MS, 2_000 * MS);

/// All parameters, in display order.
pub(super) const PARAMETERS: &[Parameter] = &inherit_groups([
    Parameter::count("processes", "Processes", (2, 6), 3)
        .help("Number of processes, one per line in the diagram.")
        .group("Processes"),
    Parameter::time("skew", "Clock skew", (-100, 100), 20, 1)
        .help("How far ahead n2’s physical clock is. n3’s is the same amount behind; n4’s and n5’s are off by half as much. Affects only hybrid timestamps.")
        .zero_label("none"),
    Parameter::choice("stamp", "Timestamps", CLOCK_KINDS, 0)
        .help("The kind of timestamp shown on each event.")
        .group("Timestamps"),
    Parameter::count("random", "Random events", (0, 40), 0)
        .help("Number of events and messages generated from the seed, in addition to the ones you draw.")
        .group("Random events")
        .zero_label("none"),
    Parameter::number("messages", "Message fraction", Unit::Percent, (0, 100), 50, 1)
        .help("The percentage of random events that are messages."),
    Parameter::choice("event", "Selected event", EVENTS, 0)
        .help("The event whose causal past and future are described, and highlighted in the “Past and future” view.")
        .group("Past and future"),
]);

const CLOCK_KINDS: &[Choice] = &[
    Choice::new("lamport", "Lamport").help("One counter per process, carried on every message."),
    Choice::new("lamport-process", "Lamport + process ID")
        .help("Breaks ties by process ID, which gives a total order."),
    Choice::new("vector", "vector")
        .help("One counter for each process: how many of its events are known."),
    Choice::new("hlc", "hybrid (HLC)")
        .help("Physical time in ms plus a counter, never behind any timestamp received."),
];

/// The selectable events.
const EVENTS: &[Choice] = &choices_from_names([
    "last", "a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l", "m", "n", "o", "p", "q",
    "r", "s", "t", "u", "v", "w", "x", "y", "z",
]);

/// Builds choices whose ID and label are the same.
const fn choices_from_names<const N: usize>(names: [&'static str; N]) -> [Choice; N] {
    let mut choices = [Choice::new("", ""); N];
    let mut i = 0;
    while i < N {
        choices[i] = Choice::new(names[i], names[i]);
        i += 1;
    }
    choices
}
