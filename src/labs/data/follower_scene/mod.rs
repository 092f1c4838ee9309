//! The picture that the `replication-lag` and `session-guarantees` labs share: someone posts to the
//! leader, the leader copies the post to two followers, and a phone loads the page from one of them.

mod layout;
mod moment;
mod phone;

use hb_diagram::Kind;
use hb_diagram::scene::{
    Actor, Align, Canvas, Cell, Fault, Icon, Label, Link, Message, Partition, Pill, Scene, Tone,
};
use hb_sim::leader_follower::{NAMES, Node, Page, Scheduled, Stage, Write};

use self::layout::Layout;
pub use self::moment::{FIRST_LEADER, FOLLOWERS, Holding, Moment, followers_with};
pub use self::phone::{add_phone, tone_of};

/// What a lab says about a moment.
#[derive(Debug)]
pub struct Captions {
    /// The scene's text equivalent.
    pub description: String,
    /// What the author does, such as "Ann posts".
    pub author: String,
    /// What the reader does, under the phone.
    pub reader: String,
    /// A few words under each server's posts.
    pub notes: [Option<String>; 3],
    /// What the reader's session carries, at the bottom of the screen.
    pub token: Option<(String, Tone)>,
    /// Whether the page is right.
    pub verdict: Option<(String, Tone)>,
    /// Why, and the server that is the reason.
    pub callout: Option<(String, Node)>,
}

/// Draws a moment with a lab's captions. Each server lists only the newest `max_posts` posts.
pub fn draw(moment: &Moment, captions: Captions, max_posts: usize, canvas: Canvas) -> Scene {
    let hidden = moment.writes().count().saturating_sub(max_posts);
    let mut painter = Painter {
        scene: Scene::new(canvas, &captions.description),
        layout: Layout { canvas },
        moment,
        captions,
        listed: moment.writes().skip(hidden).collect(),
    };

    painter.author();
    for (node, name) in NAMES.into_iter().enumerate() {
        painter.server(node, name);
        painter.posts(node, name);
    }
    painter.replication();
    painter.reader();
    painter.reads();
    painter.callout();
    painter.messages();
    painter.scene
}

/// Adds the parts of one moment to a scene.
struct Painter<'a> {
    scene: Scene,
    layout: Layout,
    moment: &'a Moment,
    captions: Captions,
    /// The writes that each server lists, and their log indices.
    listed: Vec<(usize, &'a Write)>,
}

impl Painter<'_> {
    /// Draws the author, and whether the leader has acknowledged their latest write.
    fn author(&mut self) {
        let bounds = self.layout.author();
        let tone = self.moment.author().map_or(Tone::Gray, tone_of);
        self.scene.add("author", Actor::new(Icon::Person, bounds, tone));
        self.scene.add("author/name", Label::name(&self.captions.author, bounds));

        let route = self.layout.write_route();
        let Some(write) = self.moment.last_write() else {
            return self.scene.add("write", Link::idle(route));
        };
        self.scene.add("write", Link::arrow(route, tone));

        let anchor = route.point_at(0.5).offset(-2.0, -14.0);
        let status = match write.acked_at {
            Some(_) => Pill::new("✓ Saved", anchor, Tone::Green),
            None if self.moment.store.is_partitioned => Pill::new("✗ Stuck", anchor, Tone::Red),
            None => Pill::new("Saving…", anchor, Tone::Gray),
        };
        self.scene.add("write/status", status);
    }

    fn server(&mut self, node: Node, name: &str) {
        let bounds = self.layout.server(node);
        let is_down = self.moment.is_down(node);
        let is_leader = node == self.moment.store.new_leader().unwrap_or(FIRST_LEADER);
        let tone = if is_leader { Tone::Navy } else { Tone::Gray };
        let actor = Actor::new(Icon::Component(Kind::Database), bounds, tone).value(name);
        self.scene.add(name, actor.fault(is_down.then_some(Fault::Crashed)));

        let role = match node {
            _ if is_down => "Crashed",
            FIRST_LEADER => "Leader",
            _ if is_leader => "New leader",
            _ => "Follower",
        };
        self.scene.add(format!("{name}/role"), Label::name(role, bounds));

        if let Some(Some(note)) = self.captions.notes.get(node) {
            let anchor = self.layout.note(node, self.listed.len());
            self.scene.add(format!("{name}/note"), Label::note(note, anchor));
        }
    }

    /// Lists a server's posts, with a gap for each one that a read there wouldn't show.
    fn posts(&mut self, node: Node, name: &str) {
        let moment = self.moment;
        let served = moment.page().filter(|page| page.from == node);
        let missed = served.map(Page::missing).unwrap_or_default();

        for (row, &(index, write)) in self.listed.iter().enumerate() {
            let area = self.layout.post(node, row);
            let gap_tone = if missed.contains(index) { Tone::Red } else { Tone::Gray };
            let post = |tone| Cell::new(write.post.text, area, tone);
            let cell = match moment.holding(node, index) {
                Holding::Visible if moment.is_down(node) => post(Tone::Gray),
                Holding::Visible => post(tone_of(write.post.author)),
                Holding::NotApplied => Cell::new("not applied", area, gap_tone).dashed(),
                Holding::NotReceived => Cell::new("not received", area, gap_tone).dashed(),
                Holding::Erased => post(Tone::Gray).struck(),
                Holding::Lost => Cell::new("✗ lost", area, Tone::Red).dashed(),
            };
            self.scene.add(format!("{name}/post/{index}"), cell);
        }
    }

    /// Connects the leader to its followers.
    fn replication(&mut self) {
        let store = &self.moment.store;
        let is_stopped = store.is_partitioned || self.moment.is_down(FIRST_LEADER);
        for follower in FOLLOWERS {
            let route = self.layout.replication_route(follower);
            let link =
                if is_stopped { Link::idle(route) } else { Link::dashed_arrow(route, Tone::Gray) };
            self.scene.add(format!("replication/{follower}"), link);

            if store.is_partitioned {
                let center = route.point_at(0.5);
                let reach = self.layout.canvas.pick(14.0, 22.0);
                let partition =
                    Partition { from: center.offset(0.0, -reach), to: center.offset(0.0, reach) };
                self.scene.add(format!("partition/{follower}"), partition);
            }
        }

        let anchor = self.layout.replication_route(1).point_at(0.5).offset(-9.0, -12.0);
        let is_quiet = self.moment.pending.iter().all(|(_, event)| in_flight(*event).is_none());
        if store.is_partitioned {
            let label = Label::new("Partition", anchor, Tone::Red);
            self.scene.add("partition", label.align(Align::End));
        } else if is_quiet && !is_stopped {
            self.scene.add("replication", Label::note("copies", anchor).align(Align::End));
        }
    }

    fn reader(&mut self) {
        let bounds = self.layout.phone();
        add_phone(&mut self.scene, "phone", bounds, &self.moment.store, self.moment.page());
        self.scene.add("phone/name", Label::name(&self.captions.reader, bounds));

        if self.moment.page().is_none() {
            let text = if self.moment.blocked_read.is_some() { "Loading…" } else { "Not loaded" };
            self.scene.add("phone/status", Label::note(text, bounds.center().offset(0.0, -8.0)));
        }
        if let Some((text, tone)) = &self.captions.token {
            self.scene.add(
                "token",
                Label::new(text, bounds.below(-self.layout.canvas.pick(24.0, 32.0)), *tone),
            );
        }
        if let Some((text, tone)) = &self.captions.verdict {
            self.scene.add("verdict", Pill::status(text, bounds, *tone).filled());
        }
    }

    /// Draws the current read, and the reader's previous one if another server answered it.
    fn reads(&mut self) {
        let moment = self.moment;
        let mut current_server = None;
        if let Some(request) = moment.blocked_read {
            let route = self.layout.page_route(request.routed_to).reversed();
            self.scene.add("read", Link::dashed_arrow(route, Tone::Ink));
            self.label_read("read", "waits", request.routed_to, Tone::Ink);
            current_server = Some(request.routed_to);
        } else if let Some(page) = moment.page() {
            let tone = if page.missing().is_empty() { Tone::Green } else { Tone::Red };
            self.scene.add("read", Link::arrow(self.layout.page_route(page.from), tone));
            let text = if moment.earlier_page().is_some() { "now" } else { "read" };
            self.label_read("read", text, page.from, tone);
            current_server = Some(page.from);
        }

        if let Some(page) = moment.earlier_page().filter(|page| Some(page.from) != current_server) {
            let route = self.layout.page_route(page.from);
            self.scene.add("earlier-read", Link::arrow(route, Tone::Gray));
            self.label_read("earlier-read", "before", page.from, Tone::Gray);
        }
    }

    fn label_read(&mut self, key: &str, text: &str, node: Node, tone: Tone) {
        let route = self.layout.page_route(node);
        let label = match node {
            FIRST_LEADER => Label::new(text, route.point_at(1.0).offset(22.0, -5.0), tone),
            _ => Label::new(text, route.point_at(0.5).offset(0.0, -13.0), tone),
        };
        self.scene.add_first_that_fits(format!("{key}/label"), [label]);
    }

    /// Adds the callout. It points at a follower, but would have to cross the phone to the leader.
    fn callout(&mut self) {
        let Some((text, node)) = &self.captions.callout else { return };
        let mut callout = self.layout.callout(text, *node);

        if *node != FIRST_LEADER {
            let rows = self.listed.len();
            let has_note = matches!(self.captions.notes.get(*node), Some(Some(_)));
            let last_row = if has_note { rows } else { rows.saturating_sub(1) };
            let tip = self.layout.post(*node, last_row).below(2.0);
            if tip.y < callout.bounds().top {
                callout = callout.pointing_at(tip);
            }
        }
        self.scene.add("callout", callout);
    }

    /// Draws the posts that are on their way to a follower, and the confirmations coming back.
    fn messages(&mut self) {
        let moment = self.moment;
        if moment.store.is_partitioned {
            return;
        }

        // The newest post comes first, so that it gets a label if only one has room.
        for &(due, event) in moment.pending.iter().rev() {
            let Some((index, node)) = in_flight(event) else { continue };
            let delays = node.checked_sub(1).and_then(|slot| moment.store.plan.followers.get(slot));
            let listed = self.listed.iter().find(|(other, _)| *other == index);
            let Some((delays, &(_, write))) = delays.zip(listed) else { continue };

            let progress = moment.at.progress(due.minus(delays.ship), due);
            let route = self.layout.replication_route(node);

            if matches!(event, Scheduled::Reach(..)) {
                let tone = tone_of(write.post.author);
                let message = Message::new(write.post.text, route, progress, tone);
                self.scene.add_message(format!("copy/{node}/{index}"), message);
            } else if write.acked_at.is_none() {
                let message = Message::new("Got it", route.reversed(), progress, Tone::Green);
                self.scene.add_message(format!("ack/{node}/{index}"), message.reply());
            }
        }
    }
}

/// Returns the write and the server that an event is about, if it's the arrival of a message.
const fn in_flight(event: Scheduled) -> Option<(usize, Node)> {
    match event {
        Scheduled::Reach(index, node, Stage::Memory) | Scheduled::Ack(index, node) => {
            Some((index, node))
        }
        _ => None,
    }
}
