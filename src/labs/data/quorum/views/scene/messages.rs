//! The messages in flight.

use hb_diagram::scene::{
    self, Align, Canvas, Dot, Edge, Label, Link, Pill, Point, Rect, Route, Target, Tone,
};
use hb_sim::protocol::NodeId;
use hb_sim::{ActionTarget, Micros};

use super::{Painter, READ, WRITE, WRITER, fitting};
use crate::quorum::explanation::narration::message_label;
use crate::quorum::model::nodes::CLIENTS;
use crate::quorum::model::operations::{Progress, reads};
use crate::quorum::model::{Message, price};

/// The radius of a message that is drawn without its label.
const DOT_RADIUS: f64 = 4.0;
/// The size of the area that selects such a message.
const DOT_TARGET_SIZE: f64 = 24.0;
/// The share of a route at each end that a message skips, to stay clear of the actors.
const END_MARGIN: f64 = 0.15;

/// A message, where it is at this moment.
struct Flight {
    id: u32,
    center: Point,
    text: String,
    tone: Tone,
    is_reply: bool,
    is_digest: bool,
    /// Whether another label already says what it carries.
    is_explained: bool,
}

impl Flight {
    /// Returns the area that its label needs.
    fn area(&self) -> Rect {
        const GAP: f64 = 2.0;
        Pill::new(&self.text, self.center, self.tone).bounds().expanded(GAP)
    }
}

impl Painter<'_> {
    /// Says once that a saved write hasn't reached some replicas. Returns those that it's about.
    pub(super) fn label_late_writes(&mut self) -> Vec<NodeId> {
        const GAP: f64 = 8.0;

        let Some(write) = self.focus.write.filter(|write| write.has_returned()) else {
            return Vec::new();
        };
        let saved = write.version;
        let is_outside_quorum = |node| {
            !self.replicas.iter().any(|replica| replica.id == node && replica.in_write_quorum)
        };
        let mut waiting: Vec<NodeId> = (self.world.in_flight())
            .filter(|(_, envelope)| envelope.lost.is_none())
            .filter(|(_, envelope)| {
                matches!(envelope.message, Message::Write { version, .. } if version == saved)
            })
            .map(|(_, envelope)| envelope.to)
            .filter(|node| is_outside_quorum(*node))
            .collect();
        waiting.sort_unstable();

        // The label goes to the right of a link, unless the quorum's box is there.
        let value = price(saved);
        let texts = [format!("{value} on its way"), "Delayed".to_owned()];
        let layout = self.layout;
        let labels =
            waiting.iter().filter(|node| is_outside_quorum(**node + 1)).filter_map(|node| {
                let area = layout.beside_link(*node);
                let anchor = area.left_center().offset(GAP, 0.0);
                let labels = texts.iter().map(|text| Label::note(text, anchor).align(Align::Start));
                fitting(area.width() - GAP, labels)
            });
        if self.scene.add_first_that_fits("late-writes", labels) { waiting } else { Vec::new() }
    }

    /// Draws the messages in flight. On a phone, a label explains the writes to `labeled`.
    pub(super) fn messages(&mut self, at: Micros, labeled: &[NodeId]) {
        let flights = self.flights(at, labeled);
        let areas: Vec<Rect> = flights.iter().map(Flight::area).collect();

        for (flight, area) in flights.into_iter().zip(&areas) {
            let key = format!("message/{}", flight.id);
            // Messages that are close together all shrink, so that no label covers a dot.
            let is_crowded = areas.iter().filter(|other| other.overlaps(*area)).count() > 1;
            let is_in_the_way =
                self.covers_cross(*area) || (flight.is_digest && self.covers_arrowhead(*area));
            if is_crowded || is_in_the_way || flight.is_explained {
                let dot = Dot::new(flight.center, DOT_RADIUS, flight.tone).moving();
                self.scene.add(key, if flight.is_reply { dot.hollow() } else { dot });

                let name = format!("Message {}", flight.text);
                let bounds = Rect::around(flight.center, DOT_TARGET_SIZE, DOT_TARGET_SIZE);
                self.scene.add_target(Target::area(ActionTarget::Message(flight.id), name, bounds));
            } else {
                let in_place = Route::straight(flight.center, flight.center);
                let pill = scene::Message::new(flight.text, in_place, 0.0, flight.tone)
                    .selectable(flight.id);
                self.scene.add_message(key, if flight.is_reply { pill.reply() } else { pill });
            }
        }
    }

    /// Returns whether a label in `area` would cover the head of one of the writer's arrows.
    fn covers_arrowhead(&self, area: Rect) -> bool {
        self.replicas.iter().any(|replica| {
            replica.in_write_quorum && self.layout.writer_arrowhead(replica.id).overlaps(area)
        })
    }

    /// Returns whether a label in `area` would cover the cross on a client's cut link.
    fn covers_cross(&self, area: Rect) -> bool {
        std::iter::once(WRITER).chain(self.reader()).any(|client| {
            self.replicas.iter().any(|replica| {
                let cross = Link::cross_bounds(self.layout.link(client, replica.id));
                !self.is_connected(client, replica.id) && cross.overlaps(area)
            })
        })
    }

    /// Lifts a message to `replica` out of the row of titles, if even its dot would cover text.
    fn clear_of_title(&self, point: Point, replica: NodeId) -> Point {
        if self.scene.has_room_for(Rect::around(point, 2.0 * DOT_RADIUS, 2.0 * DOT_RADIUS)) {
            return point;
        }
        let top = self.layout.quorum(replica, replica, Edge::Top).top;
        Point::new(point.x, point.y.min(top))
    }

    /// Returns the messages to draw, oldest first.
    fn flights(&self, at: Micros, labeled: &[NodeId]) -> Vec<Flight> {
        let is_narrow = self.layout.canvas == Canvas::Narrow;
        let is_awaited = |reader, op| {
            reads(self.world).any(|read| {
                read.client == reader && read.number == op && read.progress == Progress::Pending
            })
        };
        let mut in_flight: Vec<_> = self.world.in_flight().collect();
        in_flight.sort_by_key(|(_, envelope)| envelope.id);

        let mut flights = Vec::new();
        for (arrives_at, envelope) in in_flight {
            let Some(route) = self.layout.route(envelope.from, envelope.to) else { continue };
            let elapsed = at.progress(envelope.sent, arrives_at);
            // The links meet at a client, so its messages leave quickly for where they have room.
            let progress =
                if envelope.from <= CLIENTS { 1.0 - (1.0 - elapsed).powi(4) } else { elapsed };

            let label = message_label(&envelope.message);
            let (text, tone) = match envelope.message {
                // The read has returned, and ignores the remaining responses.
                Message::ReadResponse { op, .. } if !is_awaited(envelope.to, op) => continue,
                // Its links are gone too, so a late request would float in empty space.
                Message::Read { op } if !is_awaited(envelope.from, op) => continue,
                Message::ReadResponse { version, .. } | Message::Write { version, .. } => {
                    (price(version), self.tone_of(version))
                }
                Message::Read { .. } | Message::FallbackRead { .. } => ("read".to_owned(), READ),
                _ => (label.text, WRITE),
            };
            let is_write = matches!(envelope.message, Message::Write { .. });
            let is_between_replicas = envelope.from > CLIENTS && envelope.to > CLIENTS;
            let point = route.point_at(END_MARGIN + progress * (1.0 - 2.0 * END_MARGIN));
            flights.push(Flight {
                id: envelope.id,
                center: if is_between_replicas {
                    self.clear_of_title(point, envelope.to)
                } else {
                    point
                },
                text,
                tone,
                is_reply: label.reply,
                is_digest: matches!(envelope.message, Message::Digest { .. }),
                is_explained: is_narrow && is_write && labeled.contains(&envelope.to),
            });
        }
        flights
    }
}
