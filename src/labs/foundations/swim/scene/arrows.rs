//! The messages that mattered, as labeled arrows.

use hb_diagram::scene::{Align, Canvas, Label, Link, Point, Scene, Tone};
use hb_sim::protocol::Status;

use super::layout::{Layout, Place};
use super::moment::Moment;
use super::story::Hop;
use super::{ACK, GOSSIP, PING};
use crate::swim::membership::{Entry, Health};

/// How far along its route a lost message gets.
const LOSS_POINT: f64 = 0.5;

/// Adds the arrows of one moment to a scene.
pub(super) struct Arrows<'a> {
    pub scene: &'a mut Scene,
    pub layout: &'a Layout,
    pub moment: &'a Moment,
}

impl Arrows<'_> {
    /// Draws the probe and its result, until the target's recovery replaces them.
    pub fn draw(mut self) {
        if let Some(claim) = self.moment.comeback() {
            return self.comeback(claim);
        }

        self.direct_probe();
        if self.moment.helpers().is_empty() {
            self.gossip();
        } else {
            self.indirect_probe();
        }
    }

    fn direct_probe(&mut self) {
        let moment = self.moment;
        let route = self.layout.route(Place::Prober, Place::Target);
        let above = route.point_at(0.5).offset(0.0, -self.layout.canvas.pick(17.0, 22.0));
        let below = route.point_at(0.5).offset(0.0, self.layout.canvas.pick(17.0, 22.0));

        let pings = self.hops(Place::Prober, Place::Target);
        let acks = self.hops(Place::Target, Place::Prober);

        // An ack from before a crash would look like an answer from the crashed member.
        let is_outdated = moment.world.status(moment.target) == Status::Crashed
            && !acks.is_empty()
            && !moment.story.has_doubt();
        if pings.is_empty() || is_outdated {
            if moment.world.blocked_links().contains(&(moment.prober, moment.target)) {
                self.scene.add("link", Link::cut(route));
                self.label("ping", "bad link", above, Align::Middle, Tone::Red);
            } else {
                self.scene.add("link", Link::idle(route));
            }
            return;
        }

        let number = if moment.story.has_doubt() { "1. " } else { "" };
        self.leg(Place::Prober, Place::Target, PING);
        self.label("ping", &format!("{number}Ping: “Are you alive?”"), above, Align::Middle, PING);

        let is_lost = pings.iter().any(|ping| ping.is_lost);
        let (text, tone) = match acks.first() {
            Some(ack) if ack.is_lost => ("ack lost", Tone::Red),
            Some(_) => ("Ack: “Yes”", ACK),
            None if is_lost && moment.world.status(moment.target) != Status::Crashed => {
                ("lost on the way", Tone::Red)
            }
            None if moment.story.has_doubt() => ("no answer", Tone::Red),
            None => return,
        };
        self.leg(Place::Target, Place::Prober, ACK);
        self.label("ack", text, below, Align::Middle, tone);
    }

    /// Draws the way through the helpers and back.
    fn indirect_probe(&mut self) {
        let request = format!("2. “Ask n{} for me”", self.moment.target);
        let question = self.layout.canvas.pick("3. “Alive?”", "3. “Are you alive?”");
        let sides = [
            (Place::Prober, Place::Others, &request[..], "5. “It’s alive”"),
            (Place::Others, Place::Target, question, "4. “Yes”"),
        ];

        for (from, to, question, answer) in sides {
            let side = if from == Place::Others { to } else { from };
            if self.leg(from, to, PING) {
                let (anchor, align) = self.layout.beside(side, 0.0);
                self.label(&format!("question/{side:?}"), question, anchor, align, PING);
            }
            if self.leg(to, from, ACK) {
                let (anchor, align) = self.layout.beside(side, 1.0);
                self.label(&format!("answer/{side:?}"), answer, anchor, align, ACK);
            }
        }
    }

    /// Draws the prober's verdict reaching the others, and then the target.
    fn gossip(&mut self) {
        let moment = self.moment;
        let Some(verdict) = moment.gossiped_verdict() else { return };
        let state = if verdict == Health::Dead { "is dead" } else { "may be dead" };
        let text =
            format!("2. {}“n{} {state}”", self.layout.canvas.pick("", "Gossip: "), moment.target);
        self.news(Place::Prober, Place::Others, &text);

        if moment.was_evicted_by_others() {
            self.news(Place::Others, Place::Target, "3. “You’re out”");
        }
    }

    fn comeback(&mut self, claim: Entry) {
        let text = match claim.incarnation {
            number @ 1.. if self.layout.canvas == Canvas::Wide => {
                format!("“I’m alive, incarnation {number}”")
            }
            _ => "“I’m alive”".to_owned(),
        };

        let moment = self.moment;
        let has_heard = |member| {
            moment.story.change(member).filter(|change| change.entry.health == Health::Alive)
        };
        if moment.others().filter_map(has_heard).next().is_some() {
            self.news(Place::Target, Place::Others, &text);
        }
        let Some(change) = has_heard(moment.prober) else { return };
        if change.source == Some(moment.target) {
            let route = self.layout.route(Place::Target, Place::Prober);
            self.scene.add("comeback/arrow", Link::arrow(route, GOSSIP));
            let anchor = route.point_at(0.5).offset(0.0, -14.0);
            self.label("comeback", &text, anchor, Align::Middle, GOSSIP);
        } else {
            self.news(Place::Others, Place::Prober, &format!("“n{} is alive”", moment.target));
        }
    }

    /// Draws gossip to or from the row, with its label toward the middle of the canvas.
    fn news(&mut self, from: Place, to: Place, text: &str) {
        let key = format!("news/{from:?}/{to:?}");
        let route = self.layout.route(from, to);
        self.scene.add(format!("{key}/arrow"), Link::arrow(route, GOSSIP));

        let (anchor, align) =
            self.layout.beside(if from == Place::Others { to } else { from }, 0.0);
        self.label(&key, text, anchor, align, GOSSIP);
    }

    /// Draws the probe's messages from one place to another as one arrow, and returns whether there
    /// are any.
    fn leg(&mut self, from: Place, to: Place, tone: Tone) -> bool {
        let hops = self.hops(from, to);
        if hops.is_empty() {
            return false;
        }

        // A question and its answer each get a lane. Through the helpers, the question's is outside.
        let lane = if self.hops(to, from).is_empty() {
            0.0
        } else if [from, to].contains(&Place::Others) {
            -self.layout.canvas.pick(6.5, 9.0)
        } else {
            self.layout.canvas.pick(4.5, 6.0)
        };
        let route = self.layout.route(from, to).in_lane(lane);

        let link = if hops.iter().all(|hop| hop.is_lost) {
            Link::lost(route.until(LOSS_POINT))
        } else if hops.iter().all(|hop| hop.is_lost || self.moment.is_in_flight(hop)) {
            Link::dashed_arrow(route, tone)
        } else {
            Link::arrow(route, tone)
        };
        self.scene.add(format!("leg/{from:?}/{to:?}"), link);
        true
    }

    /// Returns the probe's messages from one place to another.
    fn hops(&self, from: Place, to: Place) -> Vec<Hop> {
        let place = |member| match member {
            _ if member == self.moment.prober => Place::Prober,
            _ if member == self.moment.target => Place::Target,
            _ => Place::Others,
        };
        let hops = self.moment.story.hops().iter().copied();
        hops.filter(|hop| place(hop.from) == from && place(hop.to) == to).collect()
    }

    fn label(&mut self, key: &str, text: &str, anchor: Point, align: Align, tone: Tone) {
        let label = Label::new(text, anchor, tone).align(align);
        self.scene.add_first_that_fits(key, [label.size(self.layout.canvas.pick(13.0, 15.0))]);
    }
}
