//! The scene's text: each node's state, the fate of a write, the callout, and the description.

use hb_diagram::scene::{Canvas, Tone};
use hb_sim::Micros;
use hb_sim::protocol::{Member, NodeId, Protocol as _, Status};

use crate::election::invariants::{follower_count, leader_eventually_elected};
use crate::election::moment::Moment;
use crate::election::protocol::{Role, Timer};
use crate::election::timeline::AcceptedWrite;
use crate::election::{Algorithm, Election};

/// Returns a node's name and title, from the longest form to the shortest.
pub(super) fn names(
    moment: &Moment,
    node: NodeId,
    member: &Member<Election>,
    canvas: Canvas,
) -> Vec<String> {
    let protocol = moment.protocol();
    let name = protocol.name(node);
    let mut names = Vec::new();

    if moment.holds_office(node, member) {
        // An epoch means nothing until there is another to compare it with.
        let has_epoch = protocol.algorithm == Algorithm::Majority && moment.has_changed_leader;
        if has_epoch {
            let title = canvas.pick("", "Leader ");
            names.push(format!("{title}{name}, epoch {}", member.state.epoch));
        }
        names.push(format!("Leader {name}"));
    }
    names.extend([name, node.to_string()]);
    names
}

/// Returns a node's state and its color.
pub(super) fn state(moment: &Moment, node: NodeId, member: &Member<Election>) -> (String, Tone) {
    let (text, tone) = match (member.status, member.state.role) {
        (Status::Crashed, _) => ("crashed", Tone::Red),
        (Status::Paused, _) => ("paused", Tone::Gray),
        (_, Role::Leader) => return leader_state(moment, node, member),
        (_, Role::Candidate) => ("candidate", Tone::Gray),
        (_, Role::Waiting) if moment.expired_leader == Some(node) => ("lease over", Tone::Gray),
        (_, Role::Waiting) => ("waiting", Tone::Gray),
        (_, Role::Follower(leader)) => {
            return (format!("follows {}", moment.protocol().name(leader)), Tone::Gray);
        }
    };
    (text.to_owned(), tone)
}

fn leader_state(moment: &Moment, node: NodeId, member: &Member<Election>) -> (String, Tone) {
    let protocol = moment.protocol();
    let is_active = moment.active.contains(&node);
    if is_active && moment.active.len() > 1 {
        return (format!("✗ one of {} leaders", moment.active.len()), Tone::Red);
    }

    if let Some(left) = moment.time_left(member, |timer| matches!(timer, Timer::Lease(_))) {
        let tone = if is_active { Tone::Green } else { Tone::Gray };
        return (format!("lease: {} left", countdown(left)), tone);
    }

    if protocol.algorithm != Algorithm::Majority || protocol.quorum == 1 {
        return ("takes writes".to_owned(), Tone::Gray);
    }

    let count = follower_count(&moment.world, node, &member.state);
    let share = format!("{count} of {} nodes", protocol.node_count());
    if is_active {
        (format!("✓ has {share}"), Tone::Green)
    } else {
        (format!("only {share}"), Tone::Gray)
    }
}

/// Formats the time left on a timer.
pub(super) fn countdown(left: Micros) -> String {
    /// The shortest time, in milliseconds, that shows in seconds with one decimal place.
    const TENTH_OF_A_SECOND: u64 = 100;

    match left.0 / 1_000 {
        millis @ ..TENTH_OF_A_SECOND => format!("{millis} ms"),
        millis => format!("{:.1} s", millis as f64 / 1_000.0),
    }
}

/// Returns what became of a client's write, and its color.
pub(super) fn write_result(moment: &Moment, write: AcceptedWrite) -> (String, Tone) {
    let value = write.value;
    if moment.lost_write() == Some((write.node, value)) {
        (format!("✗ x = {value} lost"), Tone::Red)
    } else if write.is_acked {
        (format!("✓ x = {value} saved"), Tone::Green)
    } else {
        (format!("x = {value} not saved"), Tone::Gray)
    }
}

/// Explains what matters most, in one line on a phone.
pub(super) fn callout(moment: &Moment) -> String {
    let protocol = moment.protocol();
    let name = |node| protocol.name(node);
    let inactive = moment.leaders.iter().find(|leader| !moment.active.contains(leader));
    let unheard = moment.followers().find(|(node, leader)| !moment.hears(*node, *leader));

    if let [first, second, ..] = moment.active[..] {
        return explain_split_brain(moment, first, second);
    }
    if let (Some((writer, value)), [leader]) = (moment.lost_write(), &moment.active[..]) {
        return format!(
            "{} saved x = {value}, but {} never received it.",
            name(writer),
            name(*leader)
        );
    }
    if let Some(leader) = inactive {
        return if moment.writes.iter().any(|write| write.node == *leader && !write.is_acked) {
            format!("A write needs {} nodes, so {} can’t save any.", protocol.quorum, name(*leader))
        } else {
            format!("{} has no quorum, but still thinks it leads.", name(*leader))
        };
    }

    let has_successor = moment.has_changed_leader && !moment.active.is_empty();
    if !has_successor && lacks_quorum(moment) {
        return format!("No leader: no candidate can get {} votes.", protocol.quorum);
    }

    match (unheard, moment.active.first()) {
        (Some((_, leader)), _) if !has_successor && protocol.leader_timeout.is_some() => {
            format!("With no heartbeat from {}, the timers run down.", name(leader))
        }
        (_, Some(leader)) => explain_leader(moment, *leader),
        _ if leader_eventually_elected(&moment.world).is_err() => {
            "The election has stalled, so there is no leader.".to_owned()
        }
        _ if protocol.algorithm == Algorithm::Ring && moment.world.in_flight().next().is_some() => {
            "Each node forwards only IDs higher than its own.".to_owned()
        }
        _ if moment.members().any(|(_, member)| member.state.role == Role::Candidate) => {
            "There is no leader until a candidate wins.".to_owned()
        }
        (Some((_, leader)), None) => {
            format!("Some nodes don’t know that {} is gone.", name(leader))
        }
        (None, None) => "There is no leader to take writes.".to_owned(),
    }
}

/// Says what is wrong with two active leaders.
fn explain_split_brain(moment: &Moment, first: NodeId, second: NodeId) -> String {
    let last_saved = |leader| {
        let write = moment.writes.iter().rfind(|write| write.node == leader && write.is_acked);
        write.map(|write| write.value)
    };

    match (last_saved(first), last_saved(second)) {
        (Some(one), Some(other)) if one != other => {
            format!("✗ Two leaders disagree: x = {one} or x = {other}?")
        }
        _ if moment.hears(first, second) || moment.hears(second, first) => {
            let first = moment.protocol().name(first);
            let second = moment.protocol().name(second);
            format!("Split brain: {first} and {second} both act as leader.")
        }
        _ => "Split brain: neither leader can hear the other.".to_owned(),
    }
}

/// Returns whether a vote can't be won, because no side has enough running nodes.
fn lacks_quorum(moment: &Moment) -> bool {
    let protocol = moment.protocol();
    let is_too_small = |side: &Vec<NodeId>| {
        let running = side.iter().filter(|node| moment.world.status(**node) == Status::Up);
        running.count() < protocol.quorum
    };
    protocol.algorithm == Algorithm::Majority && moment.sides().iter().all(is_too_small)
}

/// Says why the only leader is the leader.
fn explain_leader(moment: &Moment, leader: NodeId) -> String {
    let protocol = moment.protocol();
    let name = protocol.name(leader);
    if !moment.has_changed_leader {
        let is_unanimous = moment.followers().count() + 1 == usize::from(protocol.node_count());
        return if is_unanimous && protocol.leader_timeout.is_some() {
            format!("Heartbeats tell the followers that {name} is alive.")
        } else {
            format!("{name} is the only leader.")
        };
    }

    match (protocol.algorithm, moment.expired_leader.filter(|old| *old != leader)) {
        (_, Some(old)) => format!("{}’s lease ran out, so only {name} leads.", protocol.name(old)),
        (Algorithm::Bully, _) => format!("{name} leads because no higher ID answers."),
        (Algorithm::Ring, _) => format!("{name} leads because its ID went all the way around."),
        _ if protocol.quorum == 1 => {
            format!("{name} was the first to stop waiting, and took over.")
        }
        _ => format!(
            "{name} leads because it won {} of {} votes.",
            protocol.quorum,
            protocol.node_count()
        ),
    }
}

/// Describes the partition, every node, and the clients' writes, and then the callout.
pub(super) fn description(moment: &Moment, callout: &str) -> String {
    let protocol = moment.protocol();
    let mut sentences = Vec::new();

    if let [near, _] = &moment.sides()[..] {
        let names: Vec<String> = near.iter().map(|node| protocol.name(*node)).collect();
        sentences.push(format!("A partition separates {} from the rest.", names.join(", ")));
    }

    for (node, member) in moment.members() {
        let state = match (member.status, member.state.role) {
            (Status::Crashed, _) => "is down".to_owned(),
            (Status::Paused, _) => "is paused".to_owned(),
            (_, Role::Leader) => "thinks it leads".to_owned(),
            (_, Role::Follower(leader)) => format!("follows {}", protocol.name(leader)),
            (_, Role::Candidate) => "is a candidate".to_owned(),
            (_, Role::Waiting) => "is waiting for a leader".to_owned(),
        };
        sentences.push(format!("{} {state}.", protocol.name(node)));
    }

    for write in &moment.writes {
        let verb = if write.is_acked { "acknowledged" } else { "hasn’t acknowledged" };
        sentences.push(format!("{} {verb} x = {}.", protocol.name(write.node), write.value));
    }

    sentences.push(callout.to_owned());
    sentences.join(" ")
}
