//! The lab's scene: proposers ask a row of acceptors for promises and votes.

mod layout;
mod messages;
mod story;
#[cfg(test)]
mod tests;
mod wording;

use hb_diagram::Kind;
use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Cell, Group, Icon, Label, Pill, Rect, Scene, Stat, Target, Tone,
};
use hb_sim::protocol::{Cluster, NodeId};
use hb_sim::{History, Micros};

use self::layout::Layout;
use self::story::{Choice, Story};
use super::acceptor::Acceptor;
use super::learner::Learner;
use super::proposer::Proposer;
use super::protocol::Node;
use super::report::{chosen_values, node_name};
use super::{Note, Paxos, Value};

/// Draws the proposers, the acceptors, and what is chosen as of `at`.
pub fn draw(history: &History<Cluster<Paxos>>, at: Micros, canvas: Canvas) -> Scene {
    let at = at.min(history.end());
    let world = history.world_at(at);
    let past = history.entries().get(..history.count_until(at)).unwrap_or_default();
    let story = Story::read(&world, past);

    let layout = Layout { canvas, params: world.protocol().params() };
    let callout = wording::callout(&world, &story).filter(|_| !layout.has_logs());
    let scene = Scene::new(canvas, wording::description(&world, callout.as_deref()));
    let mut painter = Painter { scene, layout, world: &world, story: &story };

    for (node, state) in (1..).zip(world.states()) {
        match state {
            Node::Proposer(proposer) => painter.proposer(node, proposer),
            Node::Acceptor(acceptor) => painter.acceptor(node, acceptor),
            Node::Learner(learner) => painter.learner(node, learner),
        }
    }
    if let Some(text) = callout {
        painter.callout(&text);
    }
    if layout.has_logs() {
        painter.logs();
    } else {
        painter.choices();
    }
    for proposer in 1..=layout.params.proposers {
        painter.unreachable(proposer);
        painter.links(proposer);
    }
    painter.flights(at);
    painter.scene
}

/// Returns what is chosen as of `at`, and how many ballots and messages that took.
pub fn stats(history: &History<Cluster<Paxos>>, at: Micros) -> Vec<Stat> {
    let world = history.world_at(at);
    let params = world.protocol().params();
    let past = history.entries().iter().take(history.count_until(at));
    let ballots = past.filter(|entry| matches!(entry.event.note, Some(Note::BallotStarted(..))));

    let chosen: Vec<_> = (1..=params.slots).map(|slot| chosen_values(&world, slot)).collect();
    let tone = if chosen.iter().any(|values| values.len() > 1) { Tone::Red } else { Tone::Ink };
    let result = match &chosen[..] {
        [values] => Stat::new("Values chosen", values.len().to_string(), tone),
        slots => {
            let decided = slots.iter().filter(|values| !values.is_empty()).count();
            Stat::new("Slots decided", format!("{decided} of {}", slots.len()), tone)
        }
    };

    vec![
        result,
        Stat::new("Ballots", ballots.count().to_string(), Tone::Ink),
        Stat::new("Messages", world.messages_sent().to_string(), Tone::Ink),
    ]
}

/// Returns the color of a proposer, which is also the name of its value.
const fn proposer_tone(proposer: NodeId) -> Tone {
    match proposer {
        1 => Tone::Gold,
        2 => Tone::Blue,
        _ => Tone::Purple,
    }
}

fn value_tone(value: Value) -> Tone {
    value.proposer().map_or(Tone::Gray, proposer_tone)
}

/// Adds the parts of one moment to a scene.
struct Painter<'a> {
    scene: Scene,
    layout: Layout<'a>,
    world: &'a Cluster<Paxos>,
    story: &'a Story,
}

impl Painter<'_> {
    /// Draws a node with a target over it, and returns its name.
    fn node(&mut self, node: NodeId, actor: Actor, bounds: Rect) -> String {
        const TARGET_MARGIN: f64 = 6.0;

        let name = node_name(self.layout.params, node);
        self.scene.add(&name, actor.fault(self.world.status(node).fault()));

        let action = format!("Select {name}");
        let target = Target { node, action, bounds: bounds.expanded(TARGET_MARGIN) };
        self.scene.add(format!("{name}/target"), target);
        name
    }

    /// Adds the first of `labels` that fits in a node's column.
    fn label(&mut self, key: String, node: NodeId, labels: impl IntoIterator<Item = Label>) {
        const MARGIN: f64 = 6.0;

        let width = self.layout.column(node).width() - MARGIN;
        let fitting = labels.into_iter().filter(|label| label.bounds().width() <= width);
        self.scene.add_first_that_fits(key, fitting);
    }

    fn proposer(&mut self, node: NodeId, proposer: &Proposer) {
        let Layout { canvas, params } = self.layout;
        let bounds = self.layout.proposer(node);
        let name = self.node(node, Actor::new(Icon::Server, bounds, proposer_tone(node)), bounds);

        let wish = format!("{name} wants {}", params.value_name(Value::Proposer(node)));
        let anchor = bounds.above(canvas.pick(34.0, 40.0));
        let labels = [format!("Proposer {wish}"), wish, name.clone()];
        let is_crowded = canvas == Canvas::Narrow && params.proposers > 1;
        let labels = labels
            .into_iter()
            .skip(is_crowded.into())
            .map(|text| Label::new(text, anchor, Tone::Ink));
        self.label(format!("{name}/name"), node, labels);

        let (state, tone) =
            wording::proposer_state(params, node, proposer, self.world.status(node));
        let pill = Pill::new(state, bounds.above(canvas.pick(14.0, 17.0)), tone);
        self.scene.add_first_that_fits(format!("{name}/state"), [pill]);
    }

    /// Names the acceptors that a proposer has no link to, on the side of it where they are.
    fn unreachable(&mut self, proposer: NodeId) {
        const GAP: f64 = 10.0;

        let params = self.layout.params;

        let cut_off: Vec<NodeId> =
            params.acceptor_ids().filter(|node| !self.is_connected(proposer, *node)).collect();
        let Some(first) = cut_off.first().filter(|_| self.is_latest(proposer)) else { return };

        let names: Vec<String> = cut_off.iter().map(|node| node_name(params, *node)).collect();
        let text = format!("can’t reach {}", names.join(", "));
        let bounds = self.layout.proposer(proposer);
        let mut labels = [
            Label::note(&text, bounds.right_center().offset(GAP, 0.0)).align(Align::Start),
            Label::note(&text, bounds.left_center().offset(-GAP, 0.0)).align(Align::End),
        ];
        if self.layout.column(*first).center().x < bounds.center().x {
            labels.reverse();
        }
        self.scene.add_first_that_fits(format!("unreachable/{proposer}"), labels);
    }

    fn acceptor(&mut self, node: NodeId, acceptor: &Acceptor) {
        let Layout { canvas, params } = self.layout;
        let bounds = self.layout.acceptor(node);
        let vote = acceptor.accepted.get(&1).filter(|_| !self.layout.has_logs());
        let tone = vote.map_or(Tone::Gray, |vote| value_tone(vote.value));
        let value = vote.map_or("", |vote| params.value_name(vote.value));
        let actor = Actor::new(Icon::Component(Kind::Database), bounds, tone).value(value);
        let name = self.node(node, actor, bounds);

        let labels = [format!("Acceptor {name}"), name.clone()];
        self.label(format!("{name}/name"), node, labels.map(|text| Label::name(text, bounds)));

        // On a phone, a chosen value's title takes the place of these notes.
        let line_count = match canvas {
            _ if self.layout.has_logs() => 0,
            Canvas::Narrow => usize::from(self.story.choices.is_empty()),
            Canvas::Wide => 2,
        };
        for (row, texts) in
            wording::acceptor_state(acceptor).into_iter().take(line_count).enumerate()
        {
            let anchor = bounds.below(canvas.pick(27.0, 29.0) + 17.0 * row as f64);
            let notes = texts.map(|text| Label::note(text, anchor));
            self.label(format!("{name}/state/{row}"), node, notes);
        }
    }

    /// Draws a learner beside the acceptors, with what it has learned from their votes.
    fn learner(&mut self, node: NodeId, learner: &Learner) {
        if !self.layout.has_learners() {
            return;
        }

        let params = self.layout.params;
        let index = params.learner_ids().take_while(|other| *other < node).count();
        let bounds = self.layout.learner(index);
        let (state, tone) = wording::knowledge(params, &learner.learned);
        let name = self.node(node, Actor::new(Icon::Server, bounds, tone), bounds);
        self.scene.add(format!("{name}/name"), Label::name(format!("Learner {name}"), bounds));
        self.scene.add(format!("{name}/state"), Pill::status(state, bounds, tone));
    }

    /// Draws a box around the majority that chose each value.
    fn choices(&mut self) {
        let Layout { canvas, params } = self.layout;
        let is_conflict = self.story.choices.len() > 1;
        let (sign, verdict_tone) =
            if is_conflict { ('✗', Tone::Red) } else { ('✓', Tone::Green) };

        for (rank, Choice { proposal, voters }) in self.story.choices.iter().enumerate() {
            let mut anchors = Vec::new();
            for neighbors in voters.chunk_by(|left, right| left + 1 == *right) {
                let Some((&first, &last)) = neighbors.first().zip(neighbors.last()) else {
                    continue;
                };
                let bounds = self.layout.majority(first, last, rank);
                let group = Group { bounds, tone: value_tone(proposal.value) };
                self.scene.add(format!("choice/{rank}/{first}"), group);
                anchors.push(bounds.bottom_center());
            }

            // Overlapping boxes are titled under an acceptor that is in only one, if possible.
            let is_shared = |node: &NodeId| {
                self.story.choices.iter().filter(|other| other.voters.contains(node)).count() > 1
            };
            if is_conflict {
                let (shared, own): (Vec<NodeId>, Vec<NodeId>) =
                    voters.iter().partition(|node| is_shared(node));
                let under = |node| self.layout.majority(node, node, rank).bottom_center();
                anchors = own.into_iter().chain(shared).map(under).collect();
            }

            let title = format!("{sign} {} chosen", params.value_name(proposal.value));
            let title =
                canvas.pick(title.clone(), format!("{title} in ballot {}", proposal.ballot));
            let pills =
                anchors.into_iter().map(|anchor| Pill::new(&title, anchor, verdict_tone).filled());
            self.scene.add_first_that_fits(format!("choice/{rank}"), pills);
        }
    }

    /// Draws each acceptor's log under it, with the entries that aren't chosen yet dashed.
    fn logs(&mut self) {
        let params = self.layout.params;
        for slot in 1..=params.slots {
            let chosen = chosen_values(self.world, slot);
            let (sign, tone) = match chosen.len() {
                0 => ("", Tone::Gray),
                1 => ("✓ ", Tone::Green),
                _ => ("✗ ", Tone::Red),
            };
            let anchor =
                self.layout.entry(params.proposers + 1, slot).left_center().offset(-4.0, 0.0);
            let label = Label::new(format!("{sign}slot {slot}"), anchor, tone).align(Align::End);
            self.scene.add(format!("slot/{slot}"), label);

            for (node, state) in (1..).zip(self.world.states()) {
                let Node::Acceptor(acceptor) = state else { continue };
                let bounds = self.layout.entry(node, slot);
                let cell = match acceptor.accepted.get(&slot) {
                    None => Cell::new("", bounds, Tone::Gray).dashed(),
                    Some(vote) => {
                        let name = params.value_name(vote.value);
                        let fits =
                            Label::note(name, bounds.center()).bounds().width() <= bounds.width();
                        let cell = Cell::new(
                            if fits { name } else { "…" },
                            bounds,
                            value_tone(vote.value),
                        );
                        if chosen.contains(&vote.value) { cell } else { cell.dashed() }
                    }
                };
                self.scene.add(format!("{}/slot/{slot}", node_name(params, node)), cell);
            }
        }
    }

    /// Returns whether the last ballot that started is this proposer's.
    fn is_latest(&self, proposer: NodeId) -> bool {
        self.story.attempt.is_some_and(|last| self.layout.params.owner(last.ballot) == proposer)
    }

    fn callout(&mut self, text: &str) {
        let callout = Callout::new(text, self.layout.callout(), self.layout.stage().width());
        self.scene.add("callout", callout);
    }
}
