//! Draws gateway D's clients on their way through the login queue to the other gateways.

mod layout;
mod state;

use std::ops::Range;

use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Fault, Group, Icon, Label, Link, Pill, Point, Rect, Route,
    Scene, Sign, Stat, Symbol, Timer, Tone,
};
use hb_sim::prose::format_thousands;
use hb_sim::{History, Micros, cast};

use self::layout::{Layout, PHONES};
use self::state::Storm;
use super::{CLIENT, GATEWAY, seconds};
use crate::presence::Presence;
use crate::presence::reconnect::CLIENTS_PER_GATEWAY;

const CLIENTS_PER_PHONE: u64 = CLIENTS_PER_GATEWAY / PHONES as u64;
const CONTACTS: Tone = Tone::Gold;
/// The space between a server and an arrow.
const ARROW_GAP: f64 = 4.0;
/// The width of a check mark or a cross, as a share of its phone's.
const SIGN_SCALE: f64 = 0.55;

pub(super) fn draw(history: &History<Presence>, at: Micros, canvas: Canvas) -> Scene {
    let storm = Storm::new(history, at);
    let layout = Layout::new(canvas, storm.params.login_timeout.is_some());
    let mut scene = Scene::new(canvas, storm.description());
    let mut painter = Painter { scene: &mut scene, layout, storm: &storm };

    // A phone is in the queue from its first client's attempt until its last client is back.
    let online: usize = cast(storm.counts.reconnected / CLIENTS_PER_PHONE);
    let started: usize = cast(storm.counts.first_attempts.div_ceil(CLIENTS_PER_PHONE));

    painter.gateways();
    match canvas {
        Canvas::Narrow => painter.winding_flow(),
        Canvas::Wide => painter.straight_flow(),
    }
    painter.online(0..online);
    if started < PHONES {
        painter.delayed(started..PHONES);
    } else if storm.abandoned() == 0 && storm.params.grace_period > Micros::ZERO {
        painter.contacts();
    }
    painter.queue(online..started);

    scene.add("reason", Callout::new(&storm.reason(), layout.callout, canvas.pick(260.0, 620.0)));
    scene
}

pub(super) fn stats(history: &History<Presence>, at: Micros) -> Vec<Stat> {
    let storm = Storm::new(history, at);
    let percent = 100 * storm.counts.reconnected / CLIENTS_PER_GATEWAY;
    vec![
        Stat::new("Since the crash", seconds(storm.at), Tone::Ink),
        Stat::new("Clients back online", format!("{percent}%"), Tone::Ink),
    ]
}

/// Adds the parts of one moment to a scene. A phone keeps its key, so it glides from row to row.
struct Painter<'a> {
    scene: &'a mut Scene,
    layout: Layout,
    storm: &'a Storm,
}

impl Painter<'_> {
    fn gateways(&mut self) {
        let Layout { crashed, survivors, .. } = self.layout;
        self.scene.add("D", Actor::new(Icon::Server, crashed, GATEWAY).fault(Some(Fault::Crashed)));
        self.scene.add("survivors", Actor::new(Icon::Server, survivors, GATEWAY));
    }

    /// Names the gateways, which are in line with the queue, and connects them to it.
    fn straight_flow(&mut self) {
        let Layout { crashed, queue, survivors, .. } = self.layout;
        self.scene.add("D/name", self.label("Gateway D", self.above(crashed), Tone::Ink));
        self.scene.add("D/state", self.label("crashed, so", self.below(crashed), Tone::Gray));
        for (line, text) in (1..).zip(["its clients", "log in again"]) {
            let anchor = self.below(crashed).offset(0.0, f64::from(line) * Pill::HEIGHT);
            self.scene.add(format!("D/state/{line}"), self.label(text, anchor, Tone::Gray));
        }
        let name = self.label("Other gateways", self.above(survivors), Tone::Ink);
        self.scene.add("survivors/name", name);

        let is_wasted = self.storm.abandoned() > 0;
        let tone = if is_wasted { Tone::Red } else { CLIENT };
        self.scene.add("queue/entrance", Link::arrow(Route::between(crashed, queue), CLIENT));
        self.scene.add("queue/exit", Link::arrow(Route::between(queue, survivors), tone));
        if is_wasted {
            let pill = Pill::new("✗ wasted work", self.below(survivors), tone);
            self.scene.add("survivors/wasted", pill.filled());
        }
    }

    /// Names the gateways, which are above and below the queue, and connects them to it.
    fn winding_flow(&mut self) {
        let Layout { crashed, queue, survivors, .. } = self.layout;
        let anchor = Point::new(crashed.left, self.above(crashed).y);
        let name = self.label("Gateway D crashed", anchor, Tone::Ink);
        self.scene.add("D/name", name.align(Align::Start));

        let anchor = Point::new(survivors.right, self.below(survivors).y);
        let name = self.label("Other gateways", anchor, Tone::Ink);
        self.scene.add("survivors/name", name.align(Align::End));

        let corner = Point::new(crashed.center().x, queue.center().y);
        let entrance = Route([crashed.below(ARROW_GAP), corner, corner, queue.left_center()]);
        self.scene.add("queue/entrance", Link::arrow(entrance, CLIENT));

        let corner = Point::new(survivors.center().x, queue.center().y);
        let exit = Route([queue.right_center(), corner, corner, survivors.above(ARROW_GAP)]);
        let tone = if self.storm.abandoned() > 0 { Tone::Red } else { CLIENT };
        self.scene.add("queue/exit", Link::arrow(exit, tone));
    }

    /// Draws the clients that are waiting out their jitter.
    fn delayed(&mut self, phones: Range<usize>) {
        let row = self.layout.delayed;
        let first = self.layout.delayed_phone(phones.start);
        for index in phones {
            self.phone(index, self.layout.delayed_phone(index), CLIENT);
        }

        let jitter = self.storm.params.jitter;
        if jitter == Micros::ZERO {
            return;
        }
        let text = format!("Random delay, up to {}", seconds(jitter));
        self.scene.add("delayed", self.label(text, self.above(row), CLIENT));

        let radius = 0.3 * row.height();
        let remaining = 1.0 - self.storm.at.progress(Micros::ZERO, jitter);
        let timer = Timer {
            center: first.left_center().offset(-2.0 * radius, 0.0),
            radius,
            remaining,
            tone: CLIENT,
        };
        self.scene.add("delayed/timer", timer);

        // The retries' arrow needs this space once there are any.
        if self.storm.abandoned() == 0 {
            let start = timer.center.offset(-1.5 * radius, 0.0);
            let tail = self.layout.queued_phone(self.layout.slots - 1).center().x;
            let corner = Point::new(tail, start.y);
            let end = Point::new(tail, self.layout.queue.top - 3.0);
            self.scene.add(
                "delayed/link",
                Link::dashed_arrow(Route([start, corner, corner, end]), CLIENT),
            );
        }
    }

    fn queue(&mut self, phones: Range<usize>) {
        let bounds = self.layout.queue;
        self.scene.add("queue", Group { bounds, tone: Tone::Gray });
        self.scene.add("queue/name", self.label("Login queue", self.above(bounds), Tone::Ink));

        if self.storm.recovered_at.is_some() {
            let text = format!("Empty. It peaked at {}.", format_thousands(self.storm.peak_queue));
            let note = Label::note(text, bounds.center()).size(self.layout.text_size());
            return self.scene.add("queue/peak", note);
        }

        // The abandoned logins are the oldest. They get the slots that the phones leave free.
        let abandoned: usize = cast(self.storm.abandoned().div_ceil(CLIENTS_PER_PHONE));
        let abandoned = abandoned.min(self.layout.slots - phones.len());
        for (position, index) in (abandoned..).zip(phones) {
            self.phone(index, self.layout.queued_phone(position), CLIENT);
        }

        let text = format!("{} waiting", format_thousands(self.storm.waiting()));
        let y = self.below(bounds).y;
        if abandoned == 0 {
            let label = self.label(text, Point::new(self.layout.queued_phone(0).right, y), CLIENT);
            return self.scene.add("queue/waiting", label.align(Align::End));
        }

        let label = self.label(text, Point::new(bounds.left, y), CLIENT);
        self.scene.add("queue/waiting", label.align(Align::Start));
        self.abandoned(abandoned);
        self.retries();
    }

    /// Draws the logins that clients left at the head of the queue when they gave up.
    fn abandoned(&mut self, count: usize) {
        for position in 0..count {
            let bounds = self.layout.queued_phone(position);
            let size = SIGN_SCALE * bounds.width();
            let cross =
                Symbol { sign: Sign::Cross, center: bounds.center(), size, tone: Tone::Red };
            self.scene
                .add(format!("abandoned/{position}"), Actor::new(Icon::Phone, bounds, Tone::Red));
            self.scene.add(format!("abandoned/{position}/cross"), cross);
        }

        let queue = self.layout.queue;
        let text = format!("{} abandoned", format_thousands(self.storm.abandoned()));
        let label = self.label(text, Point::new(queue.right, self.below(queue).y), Tone::Red);
        self.scene.add("queue/abandoned", label.align(Align::End));
    }

    /// Draws the jump from the head of the queue to its tail.
    fn retries(&mut self) {
        let Layout { canvas, queue, .. } = self.layout;
        let above =
            |position| Point::new(self.layout.queued_phone(position).center().x, queue.top - 3.0);
        let route = Route::arch(above(1), above(self.layout.slots - 2), canvas.pick(26.0, 42.0));
        self.scene.add("retries", Link::dashed_arrow(route, Tone::Red));

        let timeout = self.storm.params.login_timeout.unwrap_or_default();
        let text = format!("Clients give up after {timeout}, and retry");
        let anchor = route.point_at(0.5).offset(0.0, -self.layout.text_size());
        self.scene.add_first_that_fits("retries/name", [self.label(text, anchor, Tone::Red)]);
    }

    fn online(&mut self, phones: Range<usize>) {
        let Layout { canvas, online, survivors, .. } = self.layout;
        let reconnected = self.storm.counts.reconnected;
        if reconnected == 0 {
            return;
        }

        for index in phones {
            let bounds = self.layout.online_phone(index);
            let size = SIGN_SCALE * bounds.width();
            let check =
                Symbol { sign: Sign::Check, center: bounds.center(), size, tone: Tone::Green };
            self.phone(index, bounds, Tone::Green);
            self.scene.add(format!("phone/{index}/check"), check);
        }

        let end = online.right_center();
        let route = match canvas {
            Canvas::Narrow => Route::straight(survivors.left_center().offset(-ARROW_GAP, 0.0), end),
            Canvas::Wide => {
                let status =
                    if self.storm.abandoned() > 0 { Pill::HEIGHT + 2.0 * ARROW_GAP } else { 0.0 };
                let start = survivors.below(status + ARROW_GAP);
                let corner = Point::new(start.x, end.y);
                Route([start, corner, corner, end])
            }
        };
        self.scene.add("online/link", Link::arrow(route, Tone::Green));

        let text = format!("{} back online", format_thousands(reconnected));
        let anchor = Point::new(online.right, self.below(online).y);
        self.scene.add("online", self.label(text, anchor, Tone::Green).align(Align::End));
    }

    /// Draws what the crash looks like to the clients' contacts.
    fn contacts(&mut self) {
        let row = self.layout.delayed;
        let bounds = Rect::around(row.left_center(), row.height(), row.height());
        self.scene.add("contacts", Actor::new(Icon::Person, bounds, CONTACTS));
        self.scene
            .add("contacts/name", self.label("Their contacts get", self.above(row), Tone::Ink));

        let (text, tone) = match (self.storm.presence_updates, self.storm.recovered_at) {
            (0, Some(_)) => ("✓ no updates".to_owned(), Tone::Green),
            (0, None) => ("no updates yet".to_owned(), CONTACTS),
            (updates, _) => (format!("{} updates", format_thousands(updates)), Tone::Red),
        };
        let pill = Pill::new(text, bounds.right_center().offset(4.0, 0.0), tone);
        self.scene.add("contacts/updates", pill.filled().align(Align::Start));
    }

    fn phone(&mut self, index: usize, bounds: Rect, tone: Tone) {
        self.scene.add(format!("phone/{index}"), Actor::new(Icon::Phone, bounds, tone));
    }

    fn label(&self, text: impl Into<String>, anchor: Point, tone: Tone) -> Label {
        Label::new(text, anchor, tone).size(self.layout.text_size())
    }

    fn above(&self, bounds: Rect) -> Point {
        bounds.above(self.layout.text_size())
    }

    fn below(&self, bounds: Rect) -> Point {
        bounds.below(self.layout.text_size())
    }
}
