//! The network between the servers: partitions, arches, and the messages on them.

use std::cmp::Reverse;

use hb_diagram::scene::{
    self, Canvas, Dot, Label, Link, Mark, Partition, Pill, Point, Rect, Route, Scene, Target, Tone,
};
use hb_sim::ActionTarget;
use hb_sim::protocol::{Envelope, NodeId, Status};

use super::layout::Layout;
use super::{CANDIDATE, FOLLOWER, LEADER, clients, wording};
use crate::raft::explanation::labels;
use crate::raft::explanation::moment::{Moment, Replica};
use crate::raft::model::log::{Command, Entry};
use crate::raft::model::roster::{describe_command, node_name};
use crate::raft::model::server::Votes;
use crate::raft::model::{Message, Raft};

/// The most messages to draw at once.
const MAX_MESSAGES: usize = 30;
/// The radius of a message that has no label.
const DOT_RADIUS: f64 = 4.5;
/// The width and the height of the target over such a message.
const DOT_TARGET_SIZE: f64 = 24.0;
/// How far along its arch a distant server's vote rests, to stay clear of a nearer server's.
const DISTANT_VOTE_POSITION: f64 = 0.38;

/// Adds the network to the scene.
pub fn draw(scene: &mut Scene, layout: &Layout, moment: &Moment<'_>) {
    for pair in moment.replicas.windows(2) {
        if let [left, right] = pair
            && left.side != right.side
        {
            partition(scene, layout, right.column);
        }
    }

    let candidates = moment.candidates();
    let contenders = moment.leaders().chain(candidates.iter().map(|(candidate, _)| *candidate));
    for contender in contenders {
        // On a phone, the partition's label needs this place.
        if layout.canvas == Canvas::Wide {
            dead_end(scene, layout, moment, contender);
        }
        for peer in peers(moment, contender) {
            arch(scene, layout, moment, contender, peer);
        }
    }

    // While only heartbeats are moving, labels that hold still say what the arrows were for.
    let has_news = messages(scene, layout, moment);
    let has_only_own_votes = candidates.iter().all(|(_, votes)| votes.yes.count() == 1);
    if let [(candidate, votes)] = candidates.as_slice() {
        label_votes(scene, layout, moment, candidate, *votes);
    } else if moment.is_split_vote() && has_only_own_votes && !has_news {
        for (candidate, _) in candidates {
            own_vote(scene, layout, moment, candidate);
        }
    }
    if let Some(leader) = moment.leader().filter(|_| !has_news) {
        label_arrows(scene, layout, moment, leader);
    }
    if let Some(leader) = moment.missing_leader() {
        silence(scene, layout, moment, leader);
    }
}

/// Returns a key that stays with a message for its whole flight.
pub fn message_key(id: u32) -> String {
    format!("message/{id}")
}

/// Returns the target for the link between two nodes.
pub fn link_target(from: NodeId, to: NodeId, route: Route) -> Target {
    Target::link(from, to, format!("Link between {} and {}", node_name(from), node_name(to)), route)
}

/// Returns the target for a message that has no label.
pub fn dot_target(id: u32, name: impl Into<String>, center: Point) -> Target {
    let bounds = Rect::around(center, DOT_TARGET_SIZE, DOT_TARGET_SIZE);
    Target::area(ActionTarget::Message(id), name, bounds)
}

/// Returns the other members on a server's side of any partition.
fn peers<'a>(
    moment: &'a Moment<'a>,
    replica: &'a Replica<'a>,
) -> impl Iterator<Item = &'a Replica<'a>> {
    let nodes = replica.side.intersection(replica.server.members.all());
    moment
        .replicas
        .iter()
        .filter(move |peer| nodes.contains(peer.node) && peer.node != replica.node)
}

fn partition(scene: &mut Scene, layout: &Layout, column: usize) {
    const GAP: f64 = 4.0;

    let [top, bottom] = layout.partition(column);
    let under_clients = Point::new(top.x, layout.under_clients());
    let places = [("network partition", top), ("partition", top), ("partition", under_clients)];
    let label = (places.into_iter())
        .map(|(text, anchor)| Pill::new(text, anchor, Tone::Red))
        .find(|label| scene.has_room_for(label.bounds().expanded(GAP)));

    let from = label.as_ref().map_or(top, |label| label.bounds().center());
    scene.add(format!("partition/{column}"), Partition { from, to: bottom });
    scene.add_first_that_fits(format!("partition/{column}/label"), label);
}

/// Shows a server's messages ending at the nearest partition, if there is one.
fn dead_end(scene: &mut Scene, layout: &Layout, moment: &Moment<'_>, replica: &Replica<'_>) {
    let beyond = moment.replicas.iter().filter(|other| other.side != replica.side);
    let is_adjacent = |other: &&Replica<'_>| other.column.abs_diff(replica.column) == 1;
    for other in beyond.filter(is_adjacent) {
        let route = layout.arch(replica.column, other.column).until(0.42);
        scene.add(format!("{}/dead-end/{}", replica.name(), other.name()), Link::lost(route));
    }
}

/// Connects a leader or a candidate to another server.
fn arch(
    scene: &mut Scene,
    layout: &Layout,
    moment: &Moment<'_>,
    contender: &Replica<'_>,
    peer: &Replica<'_>,
) {
    if !peer.is_up() {
        return;
    }

    let route = layout.arch(contender.column, peer.column);
    let link = match contender.votes() {
        _ if !moment.can_reach(contender.node, peer.node) => Link::cut(route),
        Some(votes) if votes.yes.contains(peer.node) => Link::arrow(route.reversed(), Tone::Green),
        // Every rival refuses every other, and those arrows would be a tangle.
        Some(votes) if votes.no.contains(peer.node) && moment.candidates().len() > 1 => return,
        Some(votes) if votes.no.contains(peer.node) => Link::arrow(route.reversed(), Tone::Red),
        None if moment.overwrite_on(peer).is_some() => Link::arrow(route, LEADER),
        // On a phone, other arrows would crowd the one that overwrote an entry.
        None if layout.canvas == Canvas::Narrow && !moment.overwrites.is_empty() => return,
        None if moment.is_in_step(peer, contender) => Link::arrow(route, LEADER),
        _ => Link::wire(route),
    };
    let key = format!("{}/arch/{}", contender.name(), peer.name());
    scene.add(&key, link);
    // The arches of rival candidates cross too often to pick one out.
    if contender.is_leader() || moment.candidates().len() == 1 {
        scene.add_target(link_target(contender.node, peer.node, route));
    }

    let is_heard = contender.is_leader()
        && contender.status == Status::Up
        && moment.can_reach(contender.node, peer.node);
    if is_heard && !moment.contents.has_logs {
        let heart = Mark::hearts([route.point_at(0.5)], layout.canvas.pick(7.0, 10.0), LEADER);
        scene.add(format!("{key}/heart"), heart.filled());
    }
}

/// Shows a candidate's vote for itself.
fn own_vote(scene: &mut Scene, layout: &Layout, moment: &Moment<'_>, candidate: &Replica<'_>) {
    let key = format!("{}/own-vote", candidate.name());
    let route = layout.self_loop(candidate.column);
    scene.add(&key, Link::arrow(route, CANDIDATE));

    let anchor = route.point_at(0.5).offset(0.0, -13.0);
    let text = ["voted for itself", "own vote"].into_iter().find(|text| layout.fits(text));
    if clients::is_host(moment, candidate) {
        // The client's arrow would strike through plain text.
        let pill = text.map(|text| Pill::new(text, anchor, CANDIDATE));
        scene.add_first_that_fits(format!("{key}/pill"), pill);
    } else {
        let label = text.map(|text| Label::new(text, anchor, CANDIDATE));
        scene.add_first_that_fits(format!("{key}/label"), label);
    }
}

/// Leaves each response that a candidate has received on its arrow.
fn label_votes(
    scene: &mut Scene,
    layout: &Layout,
    moment: &Moment<'_>,
    candidate: &Replica<'_>,
    votes: Votes,
) {
    let responded = votes.yes.union(votes.no);
    for voter in peers(moment, candidate) {
        if voter.is_up() && responded.contains(voter.node) {
            let (text, tone) = vote(votes.yes.contains(voter.node));
            let is_neighbor = voter.column.abs_diff(candidate.column) == 1;
            let position = if is_neighbor { 0.5 } else { DISTANT_VOTE_POSITION };
            let anchor = layout.arch(voter.column, candidate.column).point_at(position);
            let key = format!("{}/vote/{}", candidate.name(), voter.name());
            scene.add_first_that_fits(key, [Pill::new(text, anchor, tone)]);
        }
    }
}

const fn vote(is_granted: bool) -> (&'static str, Tone) {
    if is_granted { ("yes", Tone::Green) } else { ("no", Tone::Red) }
}

/// Says what a leader last sent, over the arrow of an overwrite or else its highest one.
fn label_arrows(scene: &mut Scene, layout: &Layout, moment: &Moment<'_>, leader: &Replica<'_>) {
    let subject = peers(moment, leader).filter(|peer| peer.is_up()).max_by_key(|peer| {
        (moment.overwrite_on(peer).is_some(), peer.column.abs_diff(leader.column))
    });
    let has_arrow = |peer: &&Replica<'_>| {
        moment.can_reach(leader.node, peer.node) && moment.is_in_step(peer, leader)
    };
    let Some(peer) = subject.filter(has_arrow) else { return };

    let text = match leader.commands().next() {
        _ if moment.overwrite_on(peer).is_some() => "“copy my log”".to_owned(),
        Some((_, Entry { term, command: write @ Command::Write(_) })) if leader.led(term) => {
            format!("copied {}", describe_command(&write))
        }
        Some(_) => "copied its log".to_owned(),
        None if leader.status == Status::Paused => return,
        None => "heartbeats".to_owned(),
    };
    let label = Label::new(text, layout.above_arch(leader.column, peer.column), LEADER);

    // A label that is wider than its arch would run into a client's arrow.
    let span = peer.column.abs_diff(leader.column) as f64 * layout.pitch();
    if label.bounds().width() < span {
        scene.add_first_that_fits("arrows", [label]);
    }
}

/// Shows the links that a crashed leader's heartbeats used to follow.
fn silence(scene: &mut Scene, layout: &Layout, moment: &Moment<'_>, leader: &Replica<'_>) {
    for peer in peers(moment, leader) {
        let route = layout.arch(leader.column, peer.column);
        scene.add(format!("{}/arch/{}", leader.name(), peer.name()), Link::idle(route));
        scene.add_target(link_target(leader.node, peer.node, route));
    }

    let farthest = peers(moment, leader).max_by_key(|peer| peer.column.abs_diff(leader.column));
    let anchor = farthest.map(|peer| layout.above_arch(leader.column, peer.column));
    scene.add_first_that_fits("arrows", anchor.map(|anchor| Label::note("no heartbeats", anchor)));
}

/// Draws the messages between servers. Returns whether any is more than a heartbeat.
fn messages(scene: &mut Scene, layout: &Layout, moment: &Moment<'_>) -> bool {
    let mut flights: Vec<Flight> = (moment.world.in_flight())
        .filter_map(|(arrival, envelope)| {
            Flight::new(layout, moment, envelope, moment.at.progress(envelope.sent, arrival))
        })
        .take(MAX_MESSAGES)
        .collect();
    // The longest arches are the farthest from everything else, so they get the labels.
    flights.sort_by_key(|flight| Reverse(flight.span));

    let has_news = flights.iter().any(|flight| flight.text.is_some());
    for Flight { id, route, progress, text, tone, is_reply, .. } in flights {
        let key = message_key(id);
        if let Some(text) = text {
            let message = scene::Message::new(text, route, progress, tone).selectable(id);
            scene.add_message(key, if is_reply { message.reply() } else { message });
        } else if !is_reply && !moment.contents.has_logs {
            scene.add(key, Dot::new(route.point_at(progress), DOT_RADIUS, tone).moving());
            scene.add_target(dot_target(id, "Heartbeat", route.point_at(progress)));
        }
    }
    has_news
}

/// A message between two servers.
struct Flight {
    id: u32,
    route: Route,
    /// How many columns it crosses.
    span: usize,
    progress: f64,
    /// What it says. A heartbeat says nothing, and is drawn only in a run about elections.
    text: Option<String>,
    tone: Tone,
    is_reply: bool,
}

impl Flight {
    /// Returns `None` for a client's message, or one that has no way to its recipient.
    fn new(
        layout: &Layout,
        moment: &Moment<'_>,
        envelope: &Envelope<Raft>,
        progress: f64,
    ) -> Option<Self> {
        let from = moment.replica(envelope.from)?;
        let to = moment.replica(envelope.to)?;
        if !to.is_up() || !moment.can_reach(from.node, to.node) {
            return None;
        }

        let (text, tone) = match &envelope.message {
            Message::RequestVote { is_pre_vote: true, .. } => (Some("pre-vote?".into()), CANDIDATE),
            Message::RequestVote { .. } => (Some("vote?".into()), CANDIDATE),
            Message::VoteResponse { granted, .. } => {
                let (text, tone) = vote(*granted);
                (Some(text.into()), tone)
            }
            Message::AppendEntries { entries, .. } => (wording::entries(entries), LEADER),
            Message::AppendAccepted { match_index, .. } => {
                let awaited = to.server.commit_index + 1..=*match_index;
                let is_awaited = to.commands().any(|(index, _)| awaited.contains(&index));
                (is_awaited.then(|| "stored".into()), FOLLOWER)
            }
            Message::AppendRejected { .. } => (Some("rejected".into()), Tone::Red),
            Message::InstallSnapshot { .. } => (Some("snapshot".into()), LEADER),
            Message::TimeoutNow { .. } => (Some("take over".into()), LEADER),
            Message::Request { .. } | Message::Reply { .. } => return None,
        };
        Some(Self {
            id: envelope.id,
            route: layout.arch(from.column, to.column),
            span: from.column.abs_diff(to.column),
            progress,
            text,
            tone,
            is_reply: labels::label(&envelope.message).reply,
        })
    }
}
