//! Space-time diagrams: a lane for each node, time from left to right, and an arrow for each message.
//!
//! A [`Diagram`] holds a whole run. `zoom` picks the period to show, and `painter` draws that period
//! up to the playhead.

mod painter;
#[cfg(test)]
mod tests;
mod zoom;

use hb_diagram::scene::{Canvas, Scene, Tone};
use hb_sim::prose::{count_of, join_names};
use hb_sim::{History, Micros, World};

use self::zoom::Timing;
pub use self::zoom::Zoom;
use crate::{Frame, View};

/// Creates a view of the diagram that `build` returns, with a zoom menu that starts at `zoom`.
pub fn view<W: World>(
    id: &'static str,
    name: &'static str,
    zoom: Zoom,
    build: impl Fn(&History<W>) -> Diagram + Copy + Send + Sync + 'static,
) -> View {
    let draw = move |frame: &Frame<'_, W>, canvas| {
        let diagram = frame.derived(build);
        let timing = frame.derived_for_view(id, |_| Timing::of(&diagram));
        let window = zoom.menu_item(frame.option).window(&timing, frame.at, canvas);
        painter::draw(&diagram, frame.at, window, canvas)
    };
    View::picture(id, name, draw).with_options("Zoom", move |_: &Frame<'_, W>| zoom.menu_labels())
}

/// Everything that happens in a run.
#[derive(Clone, Debug, Default)]
pub struct Diagram {
    /// How to read it, in a line or two.
    pub legend: &'static str,
    /// The lanes, from top to bottom.
    pub lanes: Vec<Lane>,
    /// The events. Where labels compete for room, the first one gets it.
    pub events: Vec<Event>,
    /// The messages.
    pub arrows: Vec<Arrow>,
    /// The faults, in the order that they started.
    pub outages: Vec<Outage>,
    /// When the run ends.
    pub end: Micros,
}

/// A node's line.
#[derive(Clone, Debug)]
pub struct Lane {
    /// The node's name.
    pub name: String,
    /// The color of its name, its events, and the messages that it sends.
    pub tone: Tone,
    /// True times, and what the node's own clock reads at each.
    pub ticks: Vec<(Micros, String)>,
}

impl Lane {
    /// Creates a lane with no ticks.
    pub fn new(name: impl Into<String>, tone: Tone) -> Self {
        Self { name: name.into(), tone, ticks: Vec::new() }
    }
}

/// A time on a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    /// The lane's index.
    pub lane: usize,
    /// The true time.
    pub at: Micros,
}

/// Something that happens on one lane.
#[derive(Clone, Debug)]
pub struct Event {
    /// Where and when it starts.
    pub start: Position,
    /// When it ends. One that takes time is drawn as a bar.
    pub until: Micros,
    /// How it's drawn.
    pub marker: Marker,
    /// A few words, which are shown where they have room, or nothing.
    pub label: String,
}

impl Event {
    /// Creates an event that takes no time.
    pub fn new(start: Position, marker: Marker, label: impl Into<String>) -> Self {
        Self { start, until: start.at, marker, label: label.into() }
    }

    fn is_lost_by(&self, at: Micros) -> bool {
        self.marker == Marker::LostAction && self.until <= at
    }
}

/// How an event is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Marker {
    /// A message arrives, which its arrowhead already shows.
    Receipt,
    /// The node acts by itself, which is a dot.
    Action,
    /// An action whose effect is lost, which is a cross once it has ended.
    LostAction,
}

/// A message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrow {
    /// Its sender, and when it was sent.
    pub from: Position,
    /// Its recipient, and when it arrives or is lost.
    pub to: Position,
    /// What happens at that time.
    pub ending: Ending,
    /// Whether it's a reply, which is dashed.
    pub is_reply: bool,
}

/// Where a message ends up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// It reaches its recipient.
    Delivered,
    /// It's lost about halfway.
    Dropped,
    /// It's lost just short of a recipient that can't be reached.
    Refused,
}

/// A period in which a fault is in effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    /// What is wrong.
    pub kind: OutageKind,
    /// When it starts.
    pub from: Micros,
    /// When it ends, or [`Micros::END`] if it never does.
    pub until: Micros,
}

/// A fault, with the index of its lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OutageKind {
    /// The node has crashed.
    Down(usize),
    /// The node is paused.
    Paused(usize),
    /// The node is running, but nothing reaches it.
    CutOff(usize),
    /// Some of the network's links are blocked.
    Partition,
}

impl OutageKind {
    const fn lane(self) -> Option<usize> {
        match self {
            Self::Down(lane) | Self::Paused(lane) | Self::CutOff(lane) => Some(lane),
            Self::Partition => None,
        }
    }

    const fn adjective(self) -> &'static str {
        match self {
            Self::Down(_) => "down",
            Self::Paused(_) => "paused",
            Self::CutOff(_) => "cut off",
            Self::Partition => "partitioned",
        }
    }
}

impl Diagram {
    /// The legend of a diagram of requests and replies.
    pub const MESSAGE_LEGEND: &'static str = "Replies are dashed. A cross is a lost message.";
    /// The most actions that the text equivalent lists, which are the latest.
    const MAX_DESCRIBED: usize = 12;

    /// Starts an outage, unless it's already in effect.
    pub fn start_outage(&mut self, kind: OutageKind, at: Micros) {
        if self.open_outage(kind).is_none() {
            self.outages.push(Outage { kind, from: at, until: Micros::END });
        }
    }

    /// Ends an outage, if it's in effect.
    pub fn end_outage(&mut self, kind: OutageKind, at: Micros) {
        if let Some(outage) = self.open_outage(kind) {
            outage.until = at;
        }
    }

    fn open_outage(&mut self, kind: OutageKind) -> Option<&mut Outage> {
        self.outages.iter_mut().find(|outage| outage.kind == kind && outage.until == Micros::END)
    }

    /// Draws the period around the last thing that has happened by `at`.
    pub fn draw(&self, at: Micros, zoom: Zoom, canvas: Canvas) -> Scene {
        painter::draw(self, at, zoom.window(&Timing::of(self), at, canvas), canvas)
    }

    /// Returns the text equivalent of the run up to `at`. The event log has the details.
    fn describe(&self, at: Micros) -> String {
        let names = Vec::from_iter(self.lanes.iter().map(|lane| lane.name.as_str()));
        let ended = self.arrows.iter().filter(|arrow| arrow.to.at <= at);
        let delivered = ended.clone().filter(|arrow| arrow.ending == Ending::Delivered).count();
        let mut sentences = vec![format!(
            "Space-time diagram of {}, with {} delivered and {} lost.",
            join_names(&names),
            count_of(delivered as u64, "message"),
            ended.count() - delivered
        )];

        for Outage { kind, from, until } in self.outages.iter().filter(|outage| outage.from <= at) {
            let subject = kind.lane().and_then(|lane| names.get(lane)).unwrap_or(&"The network");
            let state = kind.adjective();
            sentences.push(if *until <= at {
                format!("{subject} was {state} from {from} to {until}.")
            } else {
                format!("{subject} has been {state} since {from}.")
            });
        }

        let actions = Vec::from_iter(self.events.iter().filter(|event| {
            event.start.at <= at && event.marker != Marker::Receipt && !event.label.is_empty()
        }));
        let latest = actions.iter().skip(actions.len().saturating_sub(Self::MAX_DESCRIBED));
        sentences.extend(latest.filter_map(|event| {
            let name = names.get(event.start.lane)?;
            let suffix = if event.is_lost_by(at) { ", which is lost" } else { "" };
            Some(format!("{name}, after {}: {}{suffix}.", event.start.at.rounded(), event.label))
        }));
        sentences.join(" ")
    }
}
