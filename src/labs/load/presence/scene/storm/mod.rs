//! Draws gateway D's clients on their way through the login queue to the other gateways.

mod layout;
mod state;

use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Dot, Fault, Group, Icon, Label, Link, Pill, Point, Route, Scene,
    Sign, Stat, Symbol, Timer, Tone,
};
use hb_sim::prose::format_thousands;
use hb_sim::{History, Micros, cast};

use self::layout::{Layout, PHONES, SLOTS, SURVIVORS};
use self::state::Storm;
use super::{CLIENT, GATEWAY, seconds};
use crate::presence::Presence;
use crate::presence::reconnect::CLIENTS_PER_GATEWAY;

const CLIENTS_PER_PHONE: u64 = CLIENTS_PER_GATEWAY / PHONES as u64;
/// The number of logins that one mark in the queue stands for.
const LOGINS_PER_MARK: u64 = 2_000;
const CONTACTS: Tone = Tone::Gold;
/// The space between an arrow and what it connects.
const ARROW_GAP: f64 = 3.0;
/// The width of a check mark, as a share of its phone's.
const SIGN_SCALE: f64 = 0.55;

pub(super) fn draw(history: &History<Presence>, at: Micros, canvas: Canvas) -> Scene {
    let storm = Storm::new(history, at);
    let layout = Layout::new(canvas);
    let mut scene = Scene::new(canvas, storm.description());
    let mut painter = Painter { scene: &mut scene, layout, storm: &storm };

    painter.crashed_gateway();
    painter.clients();
    painter.queue();
    painter.survivors();
    if storm.abandoned() > 0 {
        painter.retries();
    } else if storm.params.grace_period > Micros::ZERO {
        painter.contacts();
    }

    scene.add("reason", Callout::new(&storm.reason(), layout.callout, canvas.pick(290.0, 620.0)));
    scene
}

pub(super) fn stats(history: &History<Presence>, at: Micros) -> Vec<Stat> {
    let storm = Storm::new(history, at);
    let offline = CLIENTS_PER_GATEWAY - storm.counts.reconnected;
    vec![
        Stat::new("Since the crash", seconds(storm.at), Tone::Ink),
        Stat::new("Clients still offline", format_thousands(offline), Tone::Ink),
    ]
}

/// Adds the parts of one moment to a scene.
struct Painter<'a> {
    scene: &'a mut Scene,
    layout: Layout,
    storm: &'a Storm,
}

impl Painter<'_> {
    fn crashed_gateway(&mut self) {
        let bounds = self.layout.crashed;
        self.scene.add("D", Actor::new(Icon::Server, bounds, GATEWAY).fault(Some(Fault::Crashed)));

        let name = bounds.below(self.layout.text_size());
        self.scene.add("D/name", self.label("Gateway D", name, Tone::Ink));
        self.scene.add("D/state", self.label("crashed", self.next_line(name), Tone::Red));

        let link = Route::between(bounds, self.layout.phone(PHONES - 1));
        self.scene.add("D/link", Link::idle(link));
    }

    /// Draws each phone as back online, logging in, or waiting out its jitter.
    fn clients(&mut self) {
        // A phone is logging in from its first client's attempt until its last client is back.
        let counts = &self.storm.counts;
        let online: usize = cast(counts.reconnected / CLIENTS_PER_PHONE);
        let started: usize = cast(counts.first_attempts.div_ceil(CLIENTS_PER_PHONE));

        let text = format!(
            "{} of D’s {} clients got back in",
            format_thousands(counts.reconnected),
            format_thousands(CLIENTS_PER_GATEWAY)
        );
        let anchor = self.layout.clients.above(self.layout.text_size());
        self.scene.add("online", self.label(text, anchor, Tone::Ink));

        for index in 0..PHONES {
            let key = format!("phone/{index}");
            let bounds = self.layout.phone(index);
            let tone = if index < online { Tone::Green } else { CLIENT };
            self.scene.add(&key, Actor::new(Icon::Phone, bounds, tone));

            if index < online {
                let size = SIGN_SCALE * bounds.width();
                let check = Symbol { sign: Sign::Check, center: bounds.center(), size, tone };
                self.scene.add(format!("{key}/check"), check);
            } else if index < started {
                let entrance = self.layout.entrance(index).offset(0.0, -ARROW_GAP);
                let route = Route::vertical(bounds.below(ARROW_GAP), entrance);
                self.scene.add(format!("{key}/login"), Link::arrow(route, tone));
            } else if self.storm.params.jitter > Micros::ZERO {
                let delay = Micros(self.storm.params.jitter.0 * (index as u64 + 1) / PHONES as u64);
                let remaining = 1.0 - self.storm.at.progress(Micros::ZERO, delay);
                let radius = bounds.height() / 5.0;
                let timer = Timer { center: bounds.below(2.0 * radius), radius, remaining, tone };
                self.scene.add(format!("{key}/delay"), timer);
            }
        }
    }

    /// Draws a cross for the abandoned logins, which are the oldest, and a dot for the others.
    fn queue(&mut self) {
        let Layout { canvas, queue, .. } = self.layout;
        self.scene.add("queue", Group { bounds: queue, tone: Tone::Gray });
        self.left_label("queue/name", "Login queue", queue.left_center());

        let has_abandoned = self.storm.abandoned() > 0;
        let anchor = if has_abandoned { queue.row(0, 2) } else { queue }.right_center();
        if self.storm.recovered_at.is_some() {
            let text = format!("peaked at {}", format_thousands(self.storm.peak_queue));
            self.scene.add("queue/empty", self.label("empty", queue.center(), Tone::Gray));
            return self.right_label("queue/peak", text, anchor, Tone::Gray);
        }
        let text = format!("{} waiting", format_thousands(self.storm.waiting()));
        self.right_label("queue/waiting", text, anchor, CLIENT);

        let marks = |logins: u64| cast::<usize>(logins.div_ceil(LOGINS_PER_MARK));
        let waiting = marks(self.storm.waiting());
        let abandoned = marks(self.storm.abandoned()).min(SLOTS - waiting);
        let radius = canvas.pick(5.0, 8.0);
        for position in 0..abandoned + waiting {
            let center = self.layout.slot(position);
            if position < abandoned {
                let cross =
                    Symbol { sign: Sign::Cross, center, size: 2.2 * radius, tone: Tone::Red };
                self.scene.add(format!("abandoned/{position}"), cross);
            } else {
                self.scene.add(format!("login/{position}"), Dot::new(center, radius, CLIENT));
            }
        }
    }

    fn survivors(&mut self) {
        let Layout { queue, survivors, .. } = self.layout;
        self.left_label("survivors/name", "Other gateways", survivors.left_center());

        let tone = if self.storm.abandoned() > 0 { Tone::Red } else { CLIENT };
        for index in 0..SURVIVORS {
            let key = format!("survivor/{index}");
            let bounds = self.layout.survivor(index);
            let exit = queue.column(index, SURVIVORS).bottom_center();
            let route = Route::straight(exit, bounds.above(ARROW_GAP));
            self.scene.add(format!("{key}/logins"), Link::arrow(route, tone));
            self.scene.add(key, Actor::new(Icon::Server, bounds, GATEWAY));
        }
    }

    /// Names the abandoned logins, and what they cost.
    fn retries(&mut self) {
        let Layout { queue, survivors, .. } = self.layout;
        let text = format!("{} abandoned", format_thousands(self.storm.abandoned()));
        self.right_label("queue/abandoned", text, queue.row(1, 2).right_center(), Tone::Red);

        let anchor = survivors.right_center().offset(self.layout.text_gap(), 0.0);
        let pill = Pill::new("✗ wasted work", anchor, Tone::Red).filled();
        self.scene.add("survivors/wasted", pill.align(Align::Start));
    }

    /// Draws what the crash looks like to the clients' contacts.
    fn contacts(&mut self) {
        let (text, tone) = match (self.storm.presence_updates, self.storm.recovered_at) {
            (0, Some(_)) => ("✓ no updates".to_owned(), Tone::Green),
            (0, None) => return,
            (updates, _) => (format!("{} updates", format_thousands(updates)), Tone::Red),
        };
        let anchor = self.layout.survivors.row(0, 2).right_center();
        self.right_label("contacts/name", "Contacts get", anchor, CONTACTS);
        self.right_label("contacts/updates", text, self.next_line(anchor), tone);
    }

    fn left_label(&mut self, key: &str, text: &str, edge: Point) {
        let label = self.label(text, edge.offset(-self.layout.text_gap(), 0.0), Tone::Ink);
        self.scene.add(key, label.align(Align::End));
    }

    fn right_label(&mut self, key: &str, text: impl Into<String>, edge: Point, tone: Tone) {
        let label = self.label(text, edge.offset(self.layout.text_gap(), 0.0), tone);
        self.scene.add(key, label.align(Align::Start));
    }

    fn label(&self, text: impl Into<String>, anchor: Point, tone: Tone) -> Label {
        Label::new(text, anchor, tone).size(self.layout.text_size())
    }

    fn next_line(&self, anchor: Point) -> Point {
        anchor.offset(0.0, 1.25 * self.layout.text_size())
    }
}
