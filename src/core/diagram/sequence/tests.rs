//! Tests that sequence diagrams stay legible at the limits of their format.

use super::{
    Event, Message, Participant, Sequence, Step, Tone,
    layout::{ARROW_RADIUS, ICON_SIZE, Layout},
};
use crate::{
    Kind,
    scene::{Canvas, Rect},
};

const NAME: &str = "Warehouse Processor";
const LABEL: &str = "commit version 12, if still 11";
const NOTE: &str = "Both workers now own the same seat: 12 A";
const REQUEST: Message = Message { from: 0, to: 1, is_reply: false, is_lost: false };

fn participants(count: usize, name: &str) -> Vec<Participant> {
    vec![Participant { name: name.to_owned(), kind: Kind::Service }; count]
}

/// Returns diagrams that have every possible message and note, with each tone.
fn crowded(name: &str, label: &str, note: &str) -> Vec<Sequence> {
    let mut sequences = Vec::new();
    for count in 2..=4 {
        for tone in [None, Some(Tone::Bad)] {
            let step = |event, text: &str| Step { event, text: text.to_owned(), tone };
            let mut steps = Vec::new();
            for from in 0..count {
                steps.push(step(Event::Note(from), note));
                for to in (0..count).filter(|&to| to != from) {
                    let messages =
                        [false, true].map(|is_lost| Message { from, to, is_lost, ..REQUEST });
                    steps.extend(messages.map(|message| step(Event::Message(message), label)));
                }
            }
            sequences.push(Sequence { participants: participants(count, name), steps });
        }
    }
    sequences
}

fn single(message: Message, tone: Option<Tone>) -> Sequence {
    let step = Step { event: Event::Message(message), text: "<buy>".to_owned(), tone };
    Sequence { participants: participants(3, "Ana"), steps: vec![step] }
}

fn footprints(layout: &Layout<'_>) -> Vec<Rect> {
    let mut areas = Vec::new();
    for column in &layout.columns {
        areas.extend([Rect::around(column.icon, ICON_SIZE, ICON_SIZE), column.name.bounds]);
    }
    for row in &layout.rows {
        areas.push(row.label.bounds);
        areas.extend(row.arrow.map(|[start, end]| {
            Rect::around(start.toward(end, 0.5), start.distance_to(end), 2.0 * ARROW_RADIUS)
        }));
    }
    areas
}

#[test]
fn nothing_overlaps_leaves_the_frame_or_is_cut() {
    let widest = crowded("WWWWWWWWW WWWWWWWWW", &"W".repeat(30), &"W".repeat(40));
    for sequence in [crowded(NAME, LABEL, NOTE), crowded("A", "ok", "1"), widest].concat() {
        for canvas in Canvas::ALL {
            let layout = Layout::new(&sequence, canvas);
            let areas = footprints(&layout);
            for (index, &area) in areas.iter().enumerate() {
                assert!(layout.frame.contains(area), "{area:?} leaves {:?}", layout.frame);
                assert!(!areas[..index].iter().any(|other| other.overlaps(area)), "{area:?}");
            }

            for column in &layout.columns {
                assert_eq!(column.name.lines.join(" "), column.participant.name);
                for [top, bottom] in layout.lifeline(column) {
                    let part = Rect::new(column.icon.x, top, 0.0, bottom - top);
                    assert!(!layout.rows.iter().any(|row| row.label.bounds.overlaps(part)));
                }
            }
            for row in &layout.rows {
                assert_eq!(row.label.lines.join(" "), row.step.text);
            }
        }
    }
}

#[test]
fn text_is_at_least_12_pixels_on_a_phone() {
    /// The width of a phone's column of text, in pixels.
    const PHONE_COLUMN: f64 = 328.0;
    /// The size of a diagram's text before it's scaled to that column.
    const FONT_SIZE: f64 = 13.0;

    for sequence in crowded(NAME, LABEL, NOTE) {
        let width = Layout::new(&sequence, Canvas::Narrow).frame.width();
        assert!(FONT_SIZE * PHONE_COLUMN / width >= 12.0, "{width}");
    }
}

#[test]
fn a_note_covers_only_its_owners_lifeline() {
    for sequence in crowded(NAME, LABEL, NOTE) {
        for canvas in Canvas::ALL {
            let layout = Layout::new(&sequence, canvas);
            for row in &layout.rows {
                let Event::Note(owner) = row.step.event else { continue };
                let covered = row.label.bounds.left..row.label.bounds.right;
                for (index, column) in layout.columns.iter().enumerate() {
                    assert_eq!(covered.contains(&column.icon.x), index == owner);
                }
            }
        }
    }
}

#[test]
fn a_label_wraps_after_punctuation() {
    let mut sequence = single(REQUEST, None);
    sequence.steps[0].text = "poll every 15 s: get ride 71".to_owned();
    let layout = Layout::new(&sequence, Canvas::Narrow);
    assert_eq!(layout.rows[0].label.lines, ["poll every 15 s:", "get ride 71"]);
}

#[test]
fn a_lost_message_ends_in_the_gap_before_its_receiver() {
    let sequence = single(Message { from: 2, to: 0, is_lost: true, ..REQUEST }, None);
    let layout = Layout::new(&sequence, Canvas::Narrow);
    let [_, end] = layout.rows[0].arrow.unwrap();
    assert!(layout.columns[0].icon.x + 2.0 * ARROW_RADIUS < end.x);
    assert!(end.x < layout.columns[1].icon.x);
}

#[test]
fn steps_differ_in_more_than_color() {
    let variants = [
        single(REQUEST, None),
        single(REQUEST, Some(Tone::Bad)),
        single(REQUEST, Some(Tone::Good)),
        single(Message { is_reply: true, ..REQUEST }, None),
    ];
    let drawings = variants
        .map(|sequence| sequence.draw(Canvas::Narrow).to_string().replace("--success", "--error"));
    for (index, drawing) in drawings.iter().enumerate() {
        assert!(!drawings[..index].contains(drawing), "variant {index}");
        assert!(drawing.contains("&lt;buy&gt;"));
    }
}
