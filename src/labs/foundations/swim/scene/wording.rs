//! What the scene says about each member, and about the moment.

use hb_diagram::scene::Tone;
use hb_sim::Micros;
use hb_sim::protocol::{NodeId, Status};

use crate::swim::moment::Moment;
use super::{PING, SUSPICION};
use crate::swim::membership::Health;
use crate::swim::observer::seconds;
use crate::swim::protocol::MessageKind;

/// The callout while no probe has gone wrong.
const ROUTINE: &str = "Every second, each server checks on one other.";

/// Returns what is really true of a member, line by line, if that's worth saying.
pub(super) fn condition(
    moment: &Moment,
    member: NodeId,
) -> Option<(&'static [&'static str], Tone)> {
    let is_target = member == moment.target;
    match (moment.world.status(member), moment.has_left(member)) {
        (Status::Crashed, _) => Some((&["Crashed"], Tone::Gray)),
        (Status::Paused, _) => Some((&["Paused"], Tone::Gray)),
        (Status::Up, true) if is_target => Some((&["✗ Alive,", "but evicted"], Tone::Red)),
        (Status::Up, true) => Some((&["✗ Evicted"], Tone::Red)),
        (Status::Up, false) => is_target.then_some((&["✓ Alive"], Tone::Green)),
    }
}

/// Returns what the members are doing, or what they believe about the target.
pub(super) fn caption(moment: &Moment) -> (String, Tone) {
    match moment.helpers().len() {
        0 => {}
        1 => return (format!("n{} asks a helper to ping for it", moment.prober), PING),
        count => return (format!("n{} asks {count} helpers to ping for it", moment.prober), PING),
    }

    let target = moment.target;
    let others = || moment.members().filter(|member| *member != target);
    let beliefs: Vec<Health> = others().filter_map(|other| moment.belief(other)).collect();
    let says = |health, state| {
        let who = match beliefs.iter().filter(|belief| **belief == health).count() {
            1 => "One member thinks".to_owned(),
            count if count == others().count() => "Now they all think".to_owned(),
            count => format!("{count} members think"),
        };
        format!("{who} n{target} {state}")
    };

    if moment.comeback().is_some() && beliefs.contains(&Health::Alive) {
        (says(Health::Alive, "is alive"), Tone::Green)
    } else if beliefs.contains(&Health::Dead) {
        let is_wrong = moment.evicted().any(|member| member == target);
        (says(Health::Dead, "is dead"), if is_wrong { Tone::Red } else { Tone::Green })
    } else if beliefs.contains(&Health::Suspect) {
        (says(Health::Suspect, "may be dead"), SUSPICION)
    } else if moment.story.subject.is_none() {
        ("The other servers do the same".to_owned(), Tone::Gray)
    } else {
        ("The group".to_owned(), Tone::Gray)
    }
}

/// Returns the sentence that explains the moment.
pub(super) fn callout(moment: &Moment) -> String {
    let evicted: Vec<NodeId> = moment.evicted().collect();
    match (moment.story.subject, &evicted[..]) {
        (None, _) => ROUTINE.to_owned(),
        (Some(subject), []) => about_subject(moment, subject),
        (Some(subject), _) if evicted.contains(&subject) && moment.story.has_failed() => {
            let cause = match moment.story.hops().iter().find(|hop| hop.is_lost) {
                Some(hop) if hop.kind == MessageKind::Ack => "One lost ack",
                Some(_) => "One lost ping",
                None => return format!("✗ n{subject} was only slow, but it’s declared dead."),
            };
            format!("{cause}, and healthy n{subject} is declared dead.")
        }
        (_, [member]) => format!("✗ n{member} never crashed, but was declared dead."),
        _ => format!("✗ {} live members were declared dead.", evicted.len()),
    }
}

/// Says how far the group has come in deciding about the subject, if it has made no mistake.
fn about_subject(moment: &Moment, subject: NodeId) -> String {
    let story = &moment.story;
    let has_crashed = moment.world.status(subject) == Status::Crashed;
    let suspecting = moment.count(subject, Health::Suspect);
    let is_unanimous = moment.count(subject, Health::Alive) + suspecting == 0;

    if has_crashed && is_unanimous {
        // With no verdict since the crash, everyone had already declared the subject dead.
        let delay = seconds(story.settled_after().unwrap_or(Micros::ZERO));
        return format!("After {delay:.1} s, everyone knows that n{subject} is dead.");
    }
    if let Some(entry) = moment.comeback() {
        return match entry.incarnation {
            0 => format!("✓ n{subject} has restarted and rejoins the group."),
            _ => format!("✓ n{subject} refutes the suspicion in time, and stays."),
        };
    }
    if moment.count(subject, Health::Dead) > 0 {
        return format!("n{subject} is declared dead, and the news spreads.");
    }
    if suspecting > 0 {
        return format!("n{subject} must speak up before a timer runs out.");
    }

    if !story.has_doubt() {
        return ROUTINE.to_owned();
    }
    let has_helpers = !moment.helpers().is_empty();
    let prober = moment.prober;
    match moment.successful_helper() {
        Some(helper) => {
            format!("✓ n{helper} can still reach n{subject}, so n{subject} stays in the group.")
        }
        None if has_helpers => format!("No ack, so n{prober} asks others to ping n{subject}."),
        None => format!("n{prober} is still waiting for n{subject}’s ack."),
    }
}

/// Returns the scene's text equivalent.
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
            moment.count(subject, Health::Alive),
            moment.count(subject, Health::Suspect),
            moment.count(subject, Health::Dead)
        );
    }
    format!("{text} {}", callout(moment).trim_start_matches(['✓', '✗', ' ']))
}
