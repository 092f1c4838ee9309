//! The scene's sentences.

use std::cmp::Ordering;

use hb_diagram::scene::{Canvas, Tone};
use hb_sim::join_names;

use super::focus::Focus;
use super::rivals::Rivals;
use crate::logical_clocks::event::event_name;
use crate::logical_clocks::timestamps::format_reading;
use crate::logical_clocks::{ClockKind, LogicalClocks, ProcessEvent};

/// Says what the numbers are.
pub(super) fn heading(world: &LogicalClocks) -> &'static str {
    match world.clock_kind() {
        ClockKind::Lamport => "Lamport clocks: servers count events",
        ClockKind::Total => "Timestamps: (Lamport clock, server)",
        ClockKind::Vector => "Vector clocks: events seen per server",
        ClockKind::Hybrid => "Hybrid clocks: (time in ms, counter)",
    }
}

/// Returns an event's timestamp as the event log writes it.
pub(super) fn timestamp(world: &LogicalClocks, event: usize) -> String {
    world.events()[event].timestamps.display(world.clock_kind(), world.names())
}

/// Returns the text in an event's box, which says what the number is if there is room.
pub(super) fn event_text(world: &LogicalClocks, canvas: Canvas, event: usize) -> String {
    let text = timestamp(world, event);
    let has_room = canvas == Canvas::Wide && world.names().len() == 2;
    if has_room && world.clock_kind() == ClockKind::Lamport {
        format!("clock {text}")
    } else {
        text
    }
}

/// Returns whether the timestamps are vectors that are short enough to name each counter.
pub(super) fn names_counters(world: &LogicalClocks) -> bool {
    world.clock_kind() == ClockKind::Vector && world.names().len() == 2
}

/// Labels one process's counter in a vector.
pub(super) fn counter(world: &LogicalClocks, process: usize, count: u32) -> String {
    if names_counters(world) {
        format!("{}: {count}", world.names()[process])
    } else {
        count.to_string()
    }
}

/// Says what an event does. A write stands for any local event.
pub(super) fn action(event: &ProcessEvent) -> &'static str {
    if !event.receives.is_empty() {
        return "receive";
    }

    match event.sends {
        Some(_) => "send",
        None => "write",
    }
}

/// Names an event, with what it does.
pub(super) fn described_name(index: usize, event: &ProcessEvent) -> String {
    format!("{}: {}", event_name(index), action(event))
}

/// What their timestamps suggest about two concurrent events.
enum Appearance {
    /// Neither timestamp is lower, so they rightly look concurrent.
    Incomparable,
    /// The timestamps are equal.
    Tied,
    /// The event that is later in real time has the lower timestamp.
    Inverted,
    /// One timestamp is lower, which suggests an order that doesn't exist.
    Ordered,
}

impl Appearance {
    fn of(world: &LogicalClocks, earlier: usize, later: usize) -> Self {
        let earlier = &world.events()[earlier];
        let later = &world.events()[later];
        match later.timestamps.compare(&earlier.timestamps, world.clock_kind()) {
            None => Self::Incomparable,
            Some(Ordering::Equal) => Self::Tied,
            Some(Ordering::Less) if earlier.at < later.at => Self::Inverted,
            Some(_) => Self::Ordered,
        }
    }
}

/// Judges what the timestamps say about two concurrent events.
pub(super) fn verdict(
    world: &LogicalClocks,
    canvas: Canvas,
    earlier: usize,
    later: usize,
) -> (&'static str, Tone) {
    match Appearance::of(world, earlier, later) {
        Appearance::Incomparable => {
            (canvas.pick("✓ Concurrent", "✓ Detected as concurrent"), Tone::Green)
        }
        Appearance::Tied => ("Concurrent", Tone::Gray),
        Appearance::Inverted => {
            (canvas.pick("✗ Later, yet lower", "✗ Later, yet a lower number"), Tone::Red)
        }
        Appearance::Ordered => ("✗ Looks ordered", Tone::Red),
    }
}

/// Explains what is in focus.
pub(super) fn callout(world: &LogicalClocks, focus: Focus) -> String {
    match focus {
        Focus::Start => "Every counter starts at 0.".to_owned(),
        Focus::Latest(event) => rule(world, &world.events()[event]),
        Focus::Ordered(event) => {
            format!("Timestamps rise along every path through {}.", event_name(event))
        }
        Focus::Concurrent { earlier, later } => comparison(world, earlier, later),
    }
}

/// Explains how an event got its timestamp.
fn rule(world: &LogicalClocks, event: &ProcessEvent) -> String {
    let process = &world.names()[event.process];
    let timestamps = &event.timestamps;
    let counter_of = |index: usize| world.events()[index].timestamps.lamport.0;
    let senders = event.receives.iter().filter_map(|message| world.sender(*message));
    let received = senders.map(counter_of).max();
    let own = event.previous.map_or(0, counter_of);
    let result = timestamps.lamport.0;

    match (world.clock_kind(), received) {
        (ClockKind::Lamport | ClockKind::Total, None) => {
            format!("Each event adds 1, so {process} counts from {own} to {result}.")
        }
        (ClockKind::Lamport | ClockKind::Total, Some(received)) if received >= own => format!(
            "The message carries {received}, so {process}’s counter\n\
             jumps past it, from {own} to {result}."
        ),
        (ClockKind::Lamport | ClockKind::Total, Some(received)) => {
            format!("{process} is already past {received}, so it just adds 1.")
        }
        (ClockKind::Vector, None) => format!("{process} adds 1 to its own counter."),
        (ClockKind::Vector, Some(_)) => {
            format!("{process} keeps the larger of each counter,\nthen adds 1 to its own.")
        }
        (ClockKind::Hybrid, _) => {
            let reading = format_reading(timestamps.reading);
            if timestamps.hybrid.l == timestamps.reading {
                return format!("{process} uses its own clock, which reads {reading} ms.");
            }
            let time = format_reading(timestamps.hybrid.l);
            format!("{process}’s clock reads only {reading} ms,\nso it keeps {time} and counts up.")
        }
    }
}

/// Compares the timestamps of two concurrent events.
fn comparison(world: &LogicalClocks, earlier: usize, later: usize) -> String {
    let events = world.events();
    let first = event_name(earlier);
    let second = event_name(later);

    // An event always knows more of its own process than a concurrent one does.
    let lead = |event: usize, other: usize| {
        let process = events[event].process;
        let [more, fewer] = [event, other].map(|index| events[index].timestamps.vector.0[process]);
        format!("{} ({more} > {fewer})", world.names()[process])
    };

    let are_rivals = Rivals::of(world).is_some();
    match Appearance::of(world, earlier, later) {
        Appearance::Incomparable if are_rivals => {
            "Each write saw an event that the other missed.".to_owned()
        }
        Appearance::Inverted if are_rivals => {
            format!(
                "{} missed the first write, so its clock is behind.",
                world.names()[events[later].process]
            )
        }
        Appearance::Incomparable => format!(
            "{first} is ahead on {}, and {second} on {},\nso neither knew of the other.",
            lead(earlier, later),
            lead(later, earlier),
        ),
        Appearance::Tied => format!("{first} and {second} tie, and neither knew of the other."),
        Appearance::Inverted => format!(
            "Server {} hadn’t heard about {first}, so sorting\n\
             by number puts the later event, {second}, first.",
            world.names()[events[later].process],
        ),
        Appearance::Ordered => {
            format!(
                "The numbers put {first} and {second} in order,\nbut neither knew of the other."
            )
        }
    }
}

/// Returns the scene's text equivalent.
pub(super) fn description(world: &LogicalClocks, focus: Focus) -> String {
    let mut sentences = vec![format!("{} each have a timeline.", join_names(world.names()))];
    for (index, event) in world.events().iter().enumerate() {
        let actions: Vec<String> =
            event.parts.iter().map(|part| part.kind.describe(world.names())).collect();
        sentences.push(format!(
            "At {}, {} {}, with timestamp {}.",
            event_name(index),
            world.names()[event.process],
            join_names(&actions),
            timestamp(world, index),
        ));
    }

    sentences.push(callout(world, focus).replace('\n', " "));
    sentences.join(" ")
}
