//! The scene's sentences.

use std::cmp::Ordering;

use hb_diagram::scene::Tone;
use hb_sim::join_names;
use hb_theory::causality::Relation;

use super::focus::Focus;
use crate::logical_clocks::event::event_name;
use crate::logical_clocks::timestamps::format_reading;
use crate::logical_clocks::{ClockKind, LogicalClocks, ProcessEvent};

/// Says what the numbers are.
pub(super) fn heading(world: &LogicalClocks) -> &'static str {
    match world.clock_kind() {
        ClockKind::Lamport => "Events and their Lamport timestamps",
        ClockKind::Total => "Events: (Lamport timestamp, process)",
        ClockKind::Vector => "Vector timestamps: a counter per process",
        ClockKind::Hybrid => "Hybrid timestamps: (time in ms, counter)",
    }
}

/// Returns an event's timestamp as the event log writes it.
pub(super) fn timestamp(world: &LogicalClocks, event: usize) -> String {
    world.events()[event].stamps.display(world.clock_kind(), world.names())
}

/// Names an event, with what it does.
pub(super) fn described_name(index: usize, event: &ProcessEvent) -> String {
    let name = event_name(index);
    match event.sends {
        _ if !event.receives.is_empty() => format!("{name}: receive"),
        Some(_) => format!("{name}: send"),
        None => format!("{name}: local event"),
    }
}

/// Names an event, with its relation to the selected one.
pub(super) fn related_name(event: usize, relation: Relation, selected: usize) -> String {
    let name = event_name(event);
    match relation {
        Relation::Before => format!("{name}: before {}", event_name(selected)),
        Relation::After => format!("{name}: after {}", event_name(selected)),
        Relation::Concurrent => format!("{name}: concurrent"),
        Relation::Same => format!("{name}: selected"),
    }
}

/// Judges what the timestamps say about two concurrent events.
pub(super) fn verdict(world: &LogicalClocks, first: usize, second: usize) -> (&'static str, Tone) {
    match compare(world, first, second) {
        None => ("✓ Concurrent", Tone::Green),
        Some(Ordering::Equal) => ("Concurrent", Tone::Gray),
        Some(_) => ("✗ Looks ordered", Tone::Red),
    }
}

fn compare(world: &LogicalClocks, first: usize, second: usize) -> Option<Ordering> {
    let events = world.events();
    events[first].stamps.compare(&events[second].stamps, world.clock_kind())
}

/// Explains what is in focus.
pub(super) fn callout(world: &LogicalClocks, focus: Focus) -> String {
    match focus {
        Focus::Start => "Every counter starts at 0.".to_owned(),
        Focus::Latest(event) => rule(world, &world.events()[event]),
        Focus::Ordered(event) => {
            format!("Timestamps rise along every path through {}.", event_name(event))
        }
        Focus::Concurrent { selected, other } => comparison(world, selected, other),
    }
}

/// Explains how an event got its timestamp.
fn rule(world: &LogicalClocks, event: &ProcessEvent) -> String {
    let process = &world.names()[event.process];
    let stamps = &event.stamps;
    let counter_of = |index: usize| world.events()[index].stamps.lamport.0;
    let senders = event.receives.iter().filter_map(|message| world.sender(*message));
    let received = senders.map(counter_of).max();
    let own = event.previous.map_or(0, counter_of);
    let result = stamps.lamport.0;

    match (world.clock_kind(), received) {
        (ClockKind::Lamport | ClockKind::Total, None) => {
            format!("Each event adds 1, so {process} counts from {own} to {result}.")
        }
        (ClockKind::Lamport | ClockKind::Total, Some(received)) => {
            format!(
                "{process} had {own} and received {received}.\nThe larger, plus 1, is {result}."
            )
        }
        (ClockKind::Vector, None) => format!("{process} adds 1 to its own counter."),
        (ClockKind::Vector, Some(_)) => {
            format!("{process} keeps the larger of each counter,\nthen adds 1 to its own.")
        }
        (ClockKind::Hybrid, _) => {
            let reading = format_reading(stamps.reading);
            if stamps.hybrid.l == stamps.reading {
                return format!("{process} uses its own clock, which reads {reading} ms.");
            }
            let time = format_reading(stamps.hybrid.l);
            format!("{process}’s clock reads only {reading} ms,\nso it keeps {time} and counts up.")
        }
    }
}

/// Compares the timestamps of two concurrent events.
fn comparison(world: &LogicalClocks, selected: usize, other: usize) -> String {
    let misleading = |lower: usize, higher: usize| {
        format!(
            "Timestamps put {} before {},\nbut neither knew of the other.",
            event_name(lower),
            event_name(higher),
        )
    };
    // An event always knows more of its own process than a concurrent one does.
    let process_of = |event: usize| &world.names()[world.events()[event].process];
    let [first, second] = [selected, other].map(event_name);

    match compare(world, selected, other) {
        Some(Ordering::Less) => misleading(selected, other),
        Some(Ordering::Greater) => misleading(other, selected),
        Some(Ordering::Equal) => format!("{first} and {second} tie, and no path connects them."),
        None => format!(
            "{first} is higher for {}, and {second} for {},\nso neither knew of the other.",
            process_of(selected),
            process_of(other),
        ),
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
