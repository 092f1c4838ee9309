//! The links between proposers and acceptors, and the messages on them.

use hb_diagram::scene::{self, Canvas, Label, Link, Pill, Route, Tone};
use hb_sim::Micros;
use hb_sim::protocol::NodeId;

use super::story::Exchange;
use super::{Painter, wording};
use crate::paxos::protocol::Message;

/// A pipelined log can have many more messages in flight than anyone can follow.
const MAX_FLIGHTS: usize = 24;
/// How far along its link a lost message is drawn.
const LOSS_PROGRESS: f64 = 0.55;
/// The widest fan of links that one label can cover.
const LABEL_SPAN: f64 = 45.0;

impl Painter<'_> {
    /// Draws a proposer's links. Each shows its last message, unless another is on its way.
    pub(super) fn links(&mut self, proposer: NodeId) {
        let mut delivered = Vec::new();
        for acceptor in self.layout.params.acceptor_ids() {
            if !self.is_connected(proposer, acceptor) {
                continue;
            }

            let route = self.layout.route(proposer, acceptor);
            let is_busy = self.world.in_flight().any(|(_, envelope)| {
                let ends = [envelope.from, envelope.to];
                ends.contains(&proposer) && ends.contains(&acceptor)
            });
            let link = match self.story.exchanges.get(&(proposer, acceptor)) {
                _ if is_busy => Link::wire(route),
                None => Link::idle(route),
                Some(Exchange { message, is_lost: true }) => {
                    let lost = directed(route, message).until(LOSS_PROGRESS);
                    self.label_loss(proposer, acceptor, lost);
                    Link::lost(lost)
                }
                Some(Exchange { message, is_lost: false }) => {
                    let (texts, tone) = wording::message(self.layout.params, message);
                    delivered.push((texts, tone, route));
                    let arrow = if is_reply(message) { Link::dashed_arrow } else { Link::arrow };
                    arrow(directed(route, message), tone)
                }
            };
            self.scene.add(format!("link/{proposer}/{acceptor}"), link);
        }

        // On a phone, the logs leave too little room between the rows for labels.
        if self.layout.has_logs() && self.layout.canvas == Canvas::Narrow {
            return;
        }

        // Neighboring links that carried the same message share a label, where they are close.
        for (index, links) in delivered.chunk_by(|left, right| left.0 == right.0).enumerate() {
            let Some(((texts, tone, first), (.., last))) = links.first().zip(links.last()) else {
                continue;
            };
            let spread = first.point_at(1.0).distance_to(last.point_at(1.0));
            let narrow_part = (LABEL_SPAN / spread).clamp(0.28, 0.45);
            let center = |progress| first.point_at(progress).toward(last.point_at(progress), 0.5);
            let pills = texts.iter().flat_map(|text| {
                [narrow_part, 0.7].map(|progress| Pill::new(text, center(progress), *tone))
            });
            self.scene.add_first_that_fits(format!("link/{proposer}/label/{index}"), pills);
        }
    }

    fn label_loss(&mut self, proposer: NodeId, acceptor: NodeId, lost: Route) {
        let anchor = lost.point_at(1.0).offset(0.0, 15.0);
        let label = Label::new("lost", anchor, Tone::Red);
        self.scene.add_first_that_fits(format!("link/{proposer}/{acceptor}/lost"), [label]);
    }

    /// Draws the messages in flight between proposers and acceptors.
    pub(super) fn flights(&mut self, at: Micros) {
        let params = self.layout.params;
        let mut flights: Vec<_> = self.world.in_flight().collect();
        flights.sort_by_key(|(_, envelope)| envelope.id);

        for (arrives_at, envelope) in flights.into_iter().take(MAX_FLIGHTS) {
            let proposer = envelope.from.min(envelope.to);
            let acceptor = envelope.from.max(envelope.to);
            if proposer > params.proposers || !self.is_connected(proposer, acceptor) {
                continue;
            }

            let ([long, short], tone) = wording::message(params, &envelope.message);
            let route = directed(self.layout.route(proposer, acceptor), &envelope.message);
            let progress = at.progress(envelope.sent, arrives_at);
            let mut message =
                scene::Message::new(self.layout.canvas.pick(short, long), route, progress, tone);
            if is_reply(&envelope.message) {
                message = message.reply();
            }
            self.scene.add_message(format!("message/{}", envelope.id), message);
        }
    }

    /// Returns whether a proposer's requests can reach an acceptor.
    pub(super) fn is_connected(&self, proposer: NodeId, acceptor: NodeId) -> bool {
        self.world.network().can_reach(proposer, acceptor)
    }
}

fn is_reply(message: &Message) -> bool {
    !matches!(message, Message::Prepare(_) | Message::Accept(..))
}

/// Turns a route from a proposer to an acceptor in the direction that `message` travels.
fn directed(route: Route, message: &Message) -> Route {
    if is_reply(message) { route.reversed() } else { route }
}
