//! The links between proposers and acceptors, each showing its latest message.

use hb_diagram::scene::{Label, Link, Pill, Route, Tone};
use hb_sim::protocol::NodeId;

use super::layout::extending;
use super::story::{Exchange, Transit};
use super::{Painter, value_tone, wording};
use crate::paxos::protocol::Message;

/// The label of a link.
struct Caption {
    text: String,
    tone: Tone,
    route: Route,
}

impl Painter<'_> {
    /// Draws a proposer's links to the acceptors that it can reach. Unless it `has_news`, they
    /// show no messages.
    pub(super) fn links(&mut self, proposer: NodeId, has_news: bool) {
        let params = self.layout.params;
        let network = self.world.network();
        let mut labels = Vec::new();

        for acceptor in params.acceptor_ids().filter(|node| network.can_reach(proposer, *node)) {
            let key = format!("link/{proposer}/{acceptor}");
            let route = self.layout.route(proposer, acceptor);
            match self.story.exchanges.get(&(proposer, acceptor)) {
                None => self.scene.add(key, Link::idle(route)),
                Some(_) if !has_news => self.scene.add(key, Link::wire(route)),
                Some(exchange) => {
                    let (text, tone) = wording::exchange(params, exchange);
                    self.arrow(&key, route, exchange, tone);
                    labels.push(Caption { text, tone, route });
                }
            }
        }

        // A fan of links has room for a label on each side, unless it's between two others.
        if proposer > 1 && proposer < params.proposers {
            return;
        }
        let inward = self.layout.inward(proposer);
        if inward < 0.0 {
            labels.reverse();
        }
        let Some((outer, inner)) = labels.first().zip(labels.last()) else { return };
        self.caption(format!("link/{proposer}/outer"), outer, -inward);
        if inner.text != outer.text {
            self.caption(format!("link/{proposer}/inner"), inner, inward);
        }
    }

    /// Draws how far a message has come. Each direction has its own key, so that an arrow doesn't
    /// flip over.
    fn arrow(&mut self, key: &str, route: Route, exchange: &Exchange, tone: Tone) {
        let is_request = matches!(exchange.message, Message::Prepare(_) | Message::Accept(..));
        let direction = if is_request { "request" } else { "reply" };
        let path = if is_request { route } else { route.reversed() };
        let style = if is_request { Link::arrow } else { Link::dashed_arrow };

        let link = match exchange.transit {
            Transit::Arrived => style(path, tone),
            Transit::Lost => Link::lost(path.until(0.85)),
            Transit::InFlight(progress) => {
                self.scene.add(key, Link::wire(route));
                style(path.until(0.2 + 0.75 * progress), tone)
            }
        };
        self.scene.add(format!("{key}/{direction}"), link);
    }

    /// Writes a label on the left of its link if `side` is −1, or on the right if `side` is 1.
    fn caption(&mut self, key: String, Caption { text, tone, route }: &Caption, side: f64) {
        const GAP: f64 = 14.0;

        // The label goes above a link that slants toward it, and under one that slants away.
        let is_above = (route.point_at(1.0).x - route.point_at(0.0).x) * side > 0.0;
        let (shares, drop) = if is_above { ([0.45, 0.3], -7.0) } else { ([0.65, 0.85], 2.0) };
        let labels = shares.map(|share| {
            let anchor = route.point_at(share).offset(side * GAP, drop);
            Label::new(text, anchor, *tone).size(self.layout.text_size()).align(extending(side))
        });
        if !self.scene.add_first_that_fits(&key, labels) {
            self.scene.add_first_that_fits(key, [Pill::new(text, route.point_at(0.5), *tone)]);
        }
    }

    /// Keeps the reported vote that a proposer adopted or ignored on screen, beside their link.
    pub(super) fn report(&mut self) {
        let params = self.layout.params;
        let Some(attempt) = self.story.attempt else { return };
        let Some(report) = attempt.report else { return };

        let proposer = params.owner(attempt.ballot);
        let inward = self.layout.inward(proposer);
        let route = self.layout.report(proposer, report.acceptor);
        let tone = value_tone(report.value);
        self.scene.add("report/arrow", Link::dashed_arrow(route, tone));

        let text = format!("“I voted {}”", params.value_name(report.value));
        let anchor = route.point_at(0.45).offset(inward * 16.0, -7.0);
        let label = Label::new(text, anchor, tone).size(self.layout.text_size());
        self.scene.add_first_that_fits("report", [label.align(extending(inward))]);
    }
}
