//! What the scene says about each member, and about the moment.

use hb_diagram::scene::{Canvas, Tone};
use hb_sim::protocol::{NodeId, Status};

use super::{Moment, SUSPICION};
use crate::swim::membership::Health;
use crate::swim::observer::seconds;
use crate::swim::protocol::{MessageKind, Node};

/// The callout while no probe has gone wrong.
const ROUTINE: &str = "Like n1, each member pings one peer a second.";

/// Returns what is really true of a member, if that matters more than what it believes.
pub(super) fn condition(moment: &Moment, node: &Node) -> Option<(&'static str, Tone)> {
    let member = node.own_entry().member;
    match moment.world.status(member) {
        Status::Crashed => Some(("Crashed", Tone::Gray)),
        Status::Paused => Some(("Paused", Tone::Gray)),
        Status::Up if node.has_left() => Some(("✗ Evicted", Tone::Red)),
        Status::Up if moment.story.subject == Some(member) => Some(("Running", Tone::Blue)),
        Status::Up => None,
    }
}

/// Returns what a member believes about the subject, unless it has never had a doubt.
pub(super) fn belief(moment: &Moment, node: &Node, canvas: Canvas) -> Option<(String, Tone)> {
    let subject = moment.story.subject?;
    let member = node.own_entry().member;
    let says = |state| {
        canvas.pick(format!("“n{subject} {state}”"), format!("thinks n{subject} is {state}"))
    };
    let has_crashed = moment.world.status(subject) == Status::Crashed;
    let entry = node.list.get(subject);
    let is_right = has_crashed || moment.has_restarted_since(entry);

    Some(match entry.health {
        Health::Suspect => (format!("suspects n{subject}"), SUSPICION),
        Health::Dead if is_right => (says("dead"), Tone::Green),
        Health::Dead => (says("dead"), Tone::Red),
        Health::Alive => {
            let is_prober = moment.story.probe().is_some_and(|probe| probe.origin == member);
            let was_helped = is_prober && moment.helper().is_some();
            if !was_helped && moment.story.change(member).is_none() {
                return None;
            }
            (says("alive"), Tone::Green)
        }
    })
}

/// Returns the sentence that explains the moment.
pub(super) fn callout(moment: &Moment) -> String {
    let evicted: Vec<NodeId> = moment.evicted().collect();
    match (moment.story.subject, &evicted[..]) {
        (None, _) => ROUTINE.to_owned(),
        (Some(subject), []) => about_subject(moment, subject),
        (Some(subject), _) if evicted.contains(&subject) && moment.story.has_failed() => {
            let cause = match moment.story.hops().iter().find(|hop| hop.is_lost) {
                Some(hop) if hop.kind == MessageKind::Ack => "A lost ack",
                Some(_) => "A lost ping",
                None => return format!("✗ n{subject} was only slow, but it’s declared dead."),
            };
            format!("✗ {cause} got n{subject} declared dead, but it’s alive.")
        }
        (_, [member]) => format!("✗ n{member} never crashed, but was declared dead."),
        _ => format!("✗ {} live members were declared dead.", evicted.len()),
    }
}

/// Says how far the group has come in deciding about the subject, if it has made no mistake.
fn about_subject(moment: &Moment, subject: NodeId) -> String {
    let story = &moment.story;
    let has_crashed = moment.world.status(subject) == Status::Crashed;
    let suspecting = moment.count(Health::Suspect);
    let is_unanimous = moment.count(Health::Alive) + suspecting == 0;

    if has_crashed && is_unanimous {
        let delay = seconds(moment.story.settled_after());
        return format!("After {delay:.1} s, everyone knows that n{subject} is dead.");
    }
    if let Some(entry) = moment.comeback() {
        return match entry.incarnation {
            0 => format!("✓ n{subject} has restarted and rejoins the group."),
            _ => format!("✓ n{subject} refutes the suspicion in time, and stays."),
        };
    }
    if moment.count(Health::Dead) > 0 {
        return format!("n{subject} is declared dead, and the news spreads.");
    }
    if suspecting > 0 {
        return format!("n{subject} must speak up before a timer runs out.");
    }

    let Some(probe) = story.probe().filter(|_| story.has_doubt()) else {
        return ROUTINE.to_owned();
    };
    let has_helpers = story.hops().iter().any(|hop| hop.kind == MessageKind::PingReq);
    let prober = probe.origin;
    match moment.helper() {
        Some(helper) => format!("✓ n{helper} can still reach n{subject}, so n{subject} stays."),
        None if has_helpers => format!("No ack, so n{prober} asks others to ping n{subject}."),
        None => format!("n{prober} is still waiting for n{subject}’s ack."),
    }
}

pub(super) fn description(moment: &Moment) -> String {
    let mut text = format!("The group has {} members.", moment.world.members().len());
    if let Some(probe) = moment.story.probe() {
        text += &format!(" n{} has pinged n{}.", probe.origin, probe.target);
    }
    if let Some(subject) = moment.story.subject {
        let truth = match moment.world.status(subject) {
            Status::Up => "is running",
            Status::Paused => "is paused",
            Status::Crashed => "has crashed",
        };
        text += &format!(
            " n{subject} {truth}. It’s listed as alive by {}, as suspect by {}, and as dead by {}.",
            moment.count(Health::Alive),
            moment.count(Health::Suspect),
            moment.count(Health::Dead)
        );
    }
    format!("{text} {}", callout(moment).trim_start_matches(['✓', '✗', ' ']))
}
