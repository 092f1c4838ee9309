//! What the lab can be set to, and the settings as the rules use them.

use super::scores::{OFFLINE, Span};
use crate::sim::{Choice, Config, Parameter, in_groups};

/// A second, in the microseconds of a parameter.
pub const SECOND: i64 = 1_000_000;
/// The largest allowance, in seconds.
pub const MOST_ALLOWANCE: i64 = 300;

/// How event time is cut into windows (Akidau et al., *The Dataflow Model*, 2015, section 1.2).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kind {
    /// One after the other.
    #[default]
    Tumbling,
    /// Twice as long, so that each score is in two.
    Sliding,
    /// From a score until a gap.
    Session,
}

/// What the watermark goes by, before the allowance is taken off.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Watermark {
    /// The latest event time seen.
    #[default]
    Latest,
    /// The steps of the book’s heuristic watermark.
    Guessed,
    /// The oldest score that is still on its way.
    Perfect,
}

/// What a window gives out (the same paper, section 2.3).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Gives {
    /// All that it has: accumulating.
    #[default]
    Sum,
    /// What has come since the last time: discarding.
    Difference,
    /// All that it has, after taking back what it said before: accumulating and retracting.
    Retraction,
}

/// The settings of a run; times are seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setting {
    /// How far the watermark stays behind what it goes by.
    pub allowance: i64,
    /// What it goes by.
    pub watermark: Watermark,
    /// How long the 9 is on its way.
    pub offline: i64,
    /// How time is cut.
    pub kind: Kind,
    /// From one window to the next, or the gap that ends a session; above 0.
    pub size: i64,
    /// How far the watermark may pass a window’s end before the window is forgotten.
    pub lateness: i64,
    /// Whether an open window gives out something a minute after it has got a new score.
    pub is_early: bool,
    /// What it gives out.
    pub gives: Gives,
    /// Whether the dashboard adds what it gets for a window to what it has, and does not overwrite it.
    pub adds: bool,
}

impl Setting {
    /// The settings of a run.
    pub fn of(config: &Config) -> Self {
        let seconds = |id| config.get(id) / SECOND;
        let watermarks = [Watermark::Latest, Watermark::Guessed, Watermark::Perfect];
        Self {
            allowance: seconds("allowance"),
            watermark: config.pick("watermark", &watermarks),
            offline: seconds("offline"),
            kind: config.pick("kind", &[Kind::Tumbling, Kind::Sliding, Kind::Session]),
            size: seconds("size").max(1),
            lateness: seconds("lateness"),
            is_early: config.is_on("early"),
            gives: config.pick("gives", &[Gives::Sum, Gives::Difference, Gives::Retraction]),
            adds: config.choice("dashboard") == "adds",
        }
    }

    /// The windows of a score that happened then, before any are merged.
    pub fn spans(&self, happened: i64) -> Vec<Span> {
        let span = |from, length| Span {
            from,
            to: from + length,
        };
        let (size, from) = (self.size, happened - happened % self.size);
        match self.kind {
            Kind::Tumbling => vec![span(from, size)],
            Kind::Sliding => vec![span(from - size, 2 * size), span(from, 2 * size)],
            Kind::Session => vec![span(happened, size)],
        }
    }

    /// Whether two windows are one.
    pub fn joins(&self, one: Span, other: Span) -> bool {
        one == other || (self.kind == Kind::Session && one.touches(other))
    }
}

/// All parameters, in the order of the page.
pub(super) const PARAMETERS: &[Parameter] = &in_groups([
    Parameter::time("allowance", "Allowance", (0, MOST_ALLOWANCE * 1_000), 20_000, 5_000)
        .zero("none")
        .growing_left()
        .group("Watermark")
        .help("How far the watermark stays behind. A window closes when the watermark passes its end."),
    Parameter::choice("watermark", "It goes by", WATERMARKS, 0)
        .help("What the allowance is taken off."),
    Parameter::time("offline", "The 9 is offline for", (220_000, 480_000), OFFLINE * 1_000, 1_000)
        .help("From 12:01:26, when it happens, until it arrives."),
    Parameter::choice("kind", "Windows", KINDS, 0)
        .group("Windows")
        .help("Which scores are summed up together."),
    Parameter::time("size", "Step or gap", (60_000, 240_000), 120_000, 60_000)
        .help("From one window to the next; for sessions, the gap that ends one."),
    Parameter::time("lateness", "Allowed lateness", (0, 480_000), 0, 20_000)
        .zero("none")
        .group("Corrections")
        .help("A closed window is kept, and corrects its sum, until the watermark is so far past its end."),
    Parameter::switch("early", "Early sums", false)
        .help("An open window gives out what it has, a minute after it got something new."),
    Parameter::choice("gives", "A window gives out", GIVES, 0)
        .help("What it says when it has said something before."),
    Parameter::choice("dashboard", "The dashboard", DASHBOARDS, 0)
        .help("What it does with a second number for the same window."),
]);

const WATERMARKS: &[Choice] = &[
    Choice::new("latest", "the latest score").help("The latest event time that was seen."),
    Choice::new("guessed", "a guess")
        .help("The heuristic watermark of the book Streaming Systems."),
    Choice::new("perfect", "what is to come")
        .help("The oldest score that is still on its way. Of phones nobody knows that."),
];

const KINDS: &[Choice] = &[
    Choice::new("tumbling", "tumbling").help("One step long: each score counts once."),
    Choice::new("sliding", "sliding").help("Two steps long: each score counts twice."),
    Choice::new("session", "sessions")
        .help("A window goes on until there is a gap without a score."),
];

const GIVES: &[Choice] = &[
    Choice::new("sum", "the sum").help("All that it has."),
    Choice::new("difference", "the difference").help("What has come since the last time."),
    Choice::new("retraction", "retraction and sum")
        .help("It takes back what it said before, and gives out all that it has."),
];

const DASHBOARDS: &[Choice] = &[
    Choice::new("overwrites", "overwrites").help("The last number for a window counts."),
    Choice::new("adds", "adds up").help("All numbers for a window are added."),
];
