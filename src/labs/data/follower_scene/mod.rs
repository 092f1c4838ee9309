//! The picture that the `replication-lag` and `session-guarantees` labs share: someone posts to the
//! leader, the leader copies the post to its followers, and a phone loads the page from a server.

mod layout;
mod moment;
mod phone;
pub mod selection;
mod servers;
#[cfg(test)]
pub mod test_support;

use hb_diagram::scene::{
    Actor, Align, Canvas, Icon, Label, Link, Pill, Route, Scene, Stat, Timer, Tone,
};
use hb_lab_views::View;
use hb_sim::leader_follower::{Node, Write};
use hb_sim::{History, Micros, World};

use self::layout::Layout;
pub use self::moment::{FIRST_LEADER, FOLLOWERS, Holding, Moment, followers_with};
pub use self::phone::{add_phone, tone_of};

/// The key of each server in the scene.
pub const SERVER_KEYS: [&str; 3] = ["leader", "follower-a", "follower-b"];
/// The distance between the two lines of an arrow's label.
const LINE_HEIGHT: f64 = 16.0;

/// What a lab says about a moment.
#[derive(Debug, Default)]
pub struct Captions {
    /// The scene's text equivalent.
    pub description: String,
    /// What the author writes, such as "post".
    pub noun: &'static str,
    /// What to say in place of "saved".
    pub saved: Option<String>,
    /// A second line for the read's label.
    pub read_note: Option<String>,
    /// What each server says in place of a post that is still in its backlog.
    pub backlogs: [Option<String>; 3],
    /// Whether the page is right. Only the wide canvas has room for it.
    pub verdict: Option<(String, Tone)>,
    /// The reason for the verdict.
    pub callout: Option<String>,
}

/// Creates the view of a lab's scene.
pub fn view<W: World>(
    draw: fn(&History<W>, Micros, Canvas) -> Scene,
    stats: fn(&History<W>, Micros) -> Vec<Stat>,
) -> View {
    View::scene("Replicas", draw, stats)
        .with_hint("Select a server or the phone to replay the run with a change.")
}

/// Draws a moment with a lab's captions. Each server lists only the newest `max_posts` posts.
pub fn draw(moment: &Moment, captions: &Captions, max_posts: usize, canvas: Canvas) -> Scene {
    let hidden = moment.writes().count().saturating_sub(max_posts);
    let mut painter = Painter {
        scene: Scene::new(canvas, &captions.description),
        layout: Layout { canvas, only_follower: moment.only_follower, post_rows: max_posts },
        moment,
        captions,
        listed: moment.writes().skip(hidden).collect(),
    };

    if let Some(text) = &captions.callout {
        painter.scene.add("callout", painter.layout.callout(text));
    }
    painter.recap();
    painter.phone();
    painter.servers();
    painter.write();
    painter.reads();
    painter.replication();
    painter.scene
}

/// Adds the parts of one moment to a scene.
struct Painter<'a> {
    scene: Scene,
    layout: Layout,
    moment: &'a Moment,
    captions: &'a Captions,
    /// The writes that each server lists, and their log indices.
    listed: Vec<(usize, &'a Write)>,
}

impl Painter<'_> {
    /// Says which moment is drawn, if it isn't the one on the clock.
    fn recap(&mut self) {
        if self.moment.is_recap {
            let text = format!("As the page loaded ({})", self.moment.at.rounded());
            self.scene.add("recap", Label::note(text, self.layout.recap()).align(Align::Start));
        }
    }

    fn phone(&mut self) {
        let moment = self.moment;
        let bounds = self.layout.phone();
        add_phone(&mut self.scene, "phone", bounds, &moment.store, moment.reader(), moment.page());

        if let Some(user) = moment.reader() {
            let device = if user.device > 0 { "2nd device" } else { "phone" };
            let name = format!("{}’s {device}", user.name);
            self.scene.add("phone/name", Label::new(name, bounds.above(13.0), Tone::Ink));
        }
        if let (Canvas::Wide, Some((text, tone))) = (self.layout.canvas, &self.captions.verdict) {
            self.scene.add("verdict", Pill::new(text, bounds.below(20.0), *tone).filled());
        }
    }

    /// Draws the latest write, which comes from the phone if the reader is its author.
    fn write(&mut self) {
        let moment = self.moment;
        let Some(author) = moment.author() else { return };
        let write = moment.last_write();
        let tone = tone_of(author);
        let link =
            |route| if write.is_some() { Link::arrow(route, tone) } else { Link::wire(route) };

        if !moment.is_reader_the_author() {
            let bounds = self.layout.author();
            let is_reply = write.is_some_and(|write| !write.prior_reads.is_empty());
            let name = format!("{} {}", author.name, if is_reply { "replies" } else { "posts" });
            self.scene.add("author", Actor::new(Icon::Person, bounds, tone));
            self.scene.add("author/name", Label::name(name, bounds));
            self.scene.add("write", link(Route::between(bounds, self.layout.server(FIRST_LEADER))));
            return;
        }

        let route = self.layout.write_route();
        self.scene.add("write", link(route));

        let Some(write) = write else { return };
        let state = match (write.acked_at, &self.captions.saved) {
            (Some(_), Some(text)) => text,
            (Some(_), None) => "saved",
            (None, _) if moment.store.is_partitioned && moment.store.awaits_follower() => {
                "stuck saving"
            }
            (None, _) => "saving…",
        };
        let anchor = route.point_at(0.5).offset(0.0, -14.0);
        let step = format!("1. {}", self.captions.noun);
        self.scene.add("write/label", Label::new(step, anchor.offset(0.0, -LINE_HEIGHT), tone));
        self.scene.add("write/note", Label::note(state, anchor));
    }

    /// Draws the current read, and the reader's first one if another server answered it.
    fn reads(&mut self) {
        let moment = self.moment;
        let (server, tone) = match (moment.blocked_read, moment.page()) {
            (Some(request), _) => (request.routed_to, Tone::Ink),
            (None, Some(page)) if page.missing().is_empty() => (page.from, Tone::Green),
            (None, Some(page)) => (page.from, Tone::Red),
            (None, None) => return,
        };

        let route = self.layout.page_route(server);
        let link = match moment.blocked_read {
            Some(_) => Link::dashed_arrow(route.reversed(), tone),
            None => Link::arrow(route, tone),
        };
        self.scene.add("read", link);
        if moment.page().is_none_or(|page| page.waited() > Micros::ZERO) {
            let center = route.point_at(0.5).offset(0.0, -15.0);
            self.scene.add("wait", Timer { center, radius: 9.0, remaining: 0.3, tone });
        }

        let text = match moment.earlier_page() {
            _ if moment.is_reader_the_author() => "2. reload",
            Some(_) => "second read",
            None => "read",
        };
        self.label_read("read", server, text, self.captions.read_note.as_deref(), tone);

        if let Some(page) = moment.earlier_page().filter(|page| page.from != server) {
            let route = self.layout.page_route(page.from);
            self.scene.add("earlier-read", Link::arrow(route, Tone::Gray));
            self.label_read("earlier-read", page.from, "first read", None, Tone::Gray);
        }
    }

    fn label_read(&mut self, key: &str, server: Node, text: &str, note: Option<&str>, tone: Tone) {
        let route = self.layout.page_route(server);
        let Route([start, .., end]) = route;
        let middle = route.point_at(0.5);
        let anchor = middle.offset(0.0, start.y.max(end.y) - middle.y + 13.0);

        let note = note.map(|note| Label::note(note, anchor.offset(0.0, LINE_HEIGHT)));
        if let Some(note) = note.filter(|note| self.scene.has_room_for(note.bounds().expanded(3.0)))
        {
            self.scene.add(format!("{key}/note"), note);
        }
        self.scene.add(format!("{key}/label"), Label::new(text, anchor, tone));
    }
}
