//! The lab's scene: a ring of members, one probe, and what each member concludes from it.

mod arrows;
mod layout;
mod story;
#[cfg(test)]
mod tests;
mod wording;

use hb_diagram::scene::{
    Actor, Callout, Canvas, Icon, Label, Pill, Scene, Stat, Target, Timer, Tone,
};
use hb_sim::protocol::{Cluster, NodeId, Status};
use hb_sim::{History, Micros};

use self::layout::Layout;
use self::story::{Hop, Story};
use super::membership::{Entry, Health};
use super::protocol::Node;
use super::{Swim, observer};

/// The color of pings and of requests for them.
const PING: Tone = Tone::Blue;
const ACK: Tone = Tone::Green;
const GOSSIP: Tone = Tone::Purple;
const SUSPICION: Tone = Tone::Gold;

/// Draws the group as of `at`.
pub fn draw(history: &History<Cluster<Swim>>, at: Micros, canvas: Canvas) -> Scene {
    let moment = Moment::new(history, at);
    let mut painter = Painter {
        scene: Scene::new(canvas, wording::description(&moment)),
        layout: Layout { canvas, members: moment.world.members().len() },
        moment: &moment,
    };

    for node in moment.world.states() {
        painter.member(node);
    }
    let text = wording::callout(&moment);
    let callout = Callout::new(&text, painter.layout.callout(), canvas.bounds().width());
    painter.scene.add("callout", callout);

    arrows::add(&mut painter.scene, &moment, painter.layout);
    painter.scene
}

/// Returns how many members doubt the one that the scene follows, and how many mistakes they made.
pub fn stats(history: &History<Cluster<Swim>>, at: Micros) -> Vec<Stat> {
    let moment = Moment::new(history, at);
    let share = |health| match moment.story.subject {
        Some(_) => format!("{} of {}", moment.count(health), moment.judges().count()),
        None => "–".to_owned(),
    };
    let evicted = moment.evicted().count();
    let evicted_tone = if evicted == 0 { Tone::Ink } else { Tone::Red };

    vec![
        Stat::new("Suspected by", share(Health::Suspect), Tone::Ink),
        Stat::new("Declared dead by", share(Health::Dead), Tone::Ink),
        Stat::new("Wrongly evicted", evicted.to_string(), evicted_tone),
    ]
}

/// A run, as of one time.
struct Moment {
    now: Micros,
    world: Cluster<Swim>,
    story: Story,
}

impl Moment {
    fn new(history: &History<Cluster<Swim>>, at: Micros) -> Self {
        let now = at.min(history.end());
        Self { now, world: history.world_at(now), story: Story::read(history, now) }
    }

    /// Iterates over the members that are still in the group, other than the subject.
    fn judges(&self) -> impl Iterator<Item = &Node> {
        observer::survivors(&self.world)
            .filter(|node| !node.has_left() && Some(node.own_entry().member) != self.story.subject)
    }

    /// Returns how many of them list the subject with this health.
    fn count(&self, health: Health) -> usize {
        let Some(subject) = self.story.subject else { return 0 };
        self.judges().filter(|node| node.list.get(subject).health == health).count()
    }

    /// Iterates over the live members that are declared dead by a member that the group listens to.
    fn evicted(&self) -> impl Iterator<Item = NodeId> {
        observer::survivors(&self.world).filter_map(|node| {
            let own = node.own_entry();
            let mut entries = self.judges().map(|judge| judge.list.get(own.member));
            let is_listed = entries
                .any(|entry| entry.health == Health::Dead && entry.generation == own.generation);
            (is_listed || node.has_left()).then_some(own.member)
        })
    }

    /// Returns whether a message of the probe is still on its way.
    fn is_in_flight(&self, hop: &Hop) -> bool {
        self.world.in_flight().any(|(_, envelope)| {
            let is_of_probe = Some(envelope.message.probe) == self.story.probe();
            is_of_probe && envelope.from == hop.from && envelope.to == hop.to
        })
    }

    /// Returns the helper whose relayed ack has answered the probe, if any.
    fn helper(&self) -> Option<NodeId> {
        let probe = self.story.probe().filter(|_| !self.story.has_failed())?;
        let mut answers = self.story.hops().iter().filter(|hop| hop.to == probe.origin);
        let relayed =
            answers.find(|hop| hop.from != probe.target && !hop.is_lost && !self.is_in_flight(hop));
        relayed.map(|hop| hop.from)
    }

    /// Returns whether `entry` is about a member as it was before a crash.
    fn has_restarted_since(&self, entry: Entry) -> bool {
        let mut current = self.world.states().map(Node::own_entry);
        current.any(|own| own.member == entry.member && own.generation > entry.generation)
    }

    /// Returns the subject's claim to be alive, if that is the newest thing anyone has heard.
    fn comeback(&self) -> Option<Entry> {
        let subject = self.story.subject?;
        let changes = self.judges().filter_map(|node| self.story.change(node.own_entry().member));
        let newest = changes
            .map(|change| change.entry)
            .reduce(|newest, entry| if entry.overrides(newest) { entry } else { newest })?;
        (newest.health == Health::Alive && self.world.status(subject) == Status::Up)
            .then_some(newest)
    }

    /// Returns who told whom the latest news about the subject.
    fn gossip(&self) -> Vec<(NodeId, NodeId)> {
        let is_good_news = self.comeback().is_some();
        let told = self.judges().filter_map(|node| {
            let member = node.own_entry().member;
            let change = self.story.change(member)?;
            let is_latest = (change.entry.health == Health::Alive) == is_good_news;
            Some((change.source?, member)).filter(|_| is_latest)
        });
        told.collect()
    }
}

/// Adds the parts of one moment to a scene.
struct Painter<'a> {
    scene: Scene,
    layout: Layout,
    moment: &'a Moment,
}

impl Painter<'_> {
    fn member(&mut self, node: &Node) {
        let member = node.own_entry().member;
        let name = format!("n{member}");
        let bounds = self.layout.server(member);
        let condition = wording::condition(self.moment, node);
        let belief = wording::belief(self.moment, node, self.layout.canvas);
        let status = condition.map(|(text, tone)| (text.to_owned(), tone)).or(belief);

        // In a large group, the server's color stands in for the status that has no room.
        let tone = match &status {
            Some((_, tone)) if node.has_left() || !self.layout.is_detailed() => *tone,
            _ => Tone::Blue,
        };
        let fault = self.moment.world.status(member).fault();
        self.scene.add(&name, Actor::new(Icon::Server, bounds, tone).fault(fault));
        self.scene
            .add(format!("{name}/name"), Label::new(&name, self.layout.name(member), Tone::Ink));

        let action = format!("Select {name}");
        let target = Target { node: member, action, bounds: bounds.expanded(5.0) };
        self.scene.add(format!("{name}/target"), target);

        let Some((text, tone)) = status.filter(|_| self.layout.is_detailed()) else { return };
        let key = format!("{name}/status");
        let width = Label::new(&text, bounds.center(), tone).bounds().width();
        if condition.is_some() {
            self.scene
                .add(key, Pill::new(text, self.layout.condition(member, width), tone).filled());
        } else {
            self.scene.add(key, Label::new(text, self.layout.belief(member, width), tone));
            self.suspicion_timer(node);
        }
    }

    /// Draws the time that a member still gives the subject, if it suspects it.
    fn suspicion_timer(&mut self, node: &Node) {
        let member = node.own_entry().member;
        let Some(change) = self.moment.story.change(member) else { return };
        if node.list.get(change.entry.member).health != Health::Suspect {
            return;
        }

        let deadline = change.at.plus(self.moment.world.protocol().suspicion_timeout());
        let remaining = 1.0 - self.moment.now.progress(change.at, deadline);
        let timer = Timer {
            center: self.layout.timer(member),
            radius: self.layout.canvas.pick(7.0, 10.0),
            remaining,
            tone: SUSPICION,
        };
        self.scene.add(format!("n{member}/timer"), timer);
    }
}
