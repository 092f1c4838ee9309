//! Tests of what a diagram shows, and that it fits.

use super::*;

const fn ms(millis: u64) -> Micros {
    Micros::from_millis(millis)
}

/// Returns a run in which each lane in turn sends a message to the next, which takes 10 ms.
fn relay(lanes: usize, messages: usize, interval_ms: u64) -> Diagram {
    let lane = |index| Lane::new(format!("Inventory reconciliation service {index}"), Tone::Ink);
    let mut diagram = Diagram {
        legend: Diagram::MESSAGE_LEGEND,
        lanes: (0..lanes).map(lane).collect(),
        end: ms(messages as u64 * interval_ms + 5_000),
        ..Diagram::default()
    };

    for index in 0..messages {
        let from = Position { lane: index % lanes, at: ms(index as u64 * interval_ms) };
        let to = Position { lane: (index + 1) % lanes, at: from.at.plus(ms(10)) };
        diagram.arrows.push(Arrow { from, to, ending: Ending::Delivered, is_reply: false });
        diagram.events.push(Event::new(to, Marker::Receipt, format!("order {index}")));
    }
    diagram
}

#[test]
fn any_diagram_fits_in_few_parts() {
    for (lanes, messages) in [(0, 0), (1, 1), (3, 40), (14, 3_000), (40, 200)] {
        let mut diagram = relay(lanes, messages, 2);
        diagram.start_outage(OutageKind::Partition, ms(1));
        diagram.start_outage(OutageKind::Down(0), ms(1));

        for canvas in Canvas::ALL {
            for zoom in [Zoom::Messages, Zoom::WholeRun, Zoom::Times(64)] {
                let scene = diagram.draw(diagram.end, zoom, canvas);
                assert_eq!(scene.layout_problems(), [""; 0], "{lanes} lanes at {zoom:?}");
                assert!(scene.into_elements().count() < 400);
            }
        }
    }
}

#[test]
fn the_window_stays_on_the_latest_message() {
    let diagram = relay(2, 5, 1_000);
    for (at, sent) in [(ms(5), 0), (ms(2_005), 2_000), (ms(2_900), 2_000), (diagram.end, 4_000)] {
        let window = Zoom::Messages.window(&Timing::of(&diagram), at, Canvas::Narrow);
        assert!(window.contains(&ms(sent)) && window.contains(&ms(sent + 10)), "{window:?}");
        assert_eq!(window.end().minus(*window.start()), ms(120));
    }
}

#[test]
fn a_message_is_labeled_once_it_arrives() {
    let diagram = relay(2, 2, 20);
    let label = |at| diagram.draw(at, Zoom::Messages, Canvas::Narrow).text_of("page 0 event 1");
    assert_eq!(label(ms(29)), None);
    assert_eq!(label(ms(30)).unwrap(), "order 1");
}

#[test]
fn nothing_after_the_playhead_is_drawn() {
    let short = relay(3, 1, 500);
    let mut long = Diagram { end: short.end, ..relay(3, 4, 500) };
    long.start_outage(OutageKind::Down(1), ms(600));

    let draw = |diagram: &Diagram, at| diagram.draw(at, Zoom::WholeRun, Canvas::Wide);
    assert_eq!(draw(&short, ms(5)), draw(&long, ms(5)));
    assert_ne!(draw(&short, ms(505)), draw(&long, ms(505)));
}

#[test]
fn equal_messages_that_arrive_together_share_a_label() {
    for (interval_ms, expected) in [(0, 1), (20, 3)] {
        let mut diagram = relay(3, 3, interval_ms);
        for event in &mut diagram.events {
            event.label = "vote".to_owned();
        }

        let parts = diagram.draw(diagram.end, Zoom::Messages, Canvas::Wide).into_elements();
        assert_eq!(parts.filter(|(key, _)| key.contains("event")).count(), expected);
    }
}
