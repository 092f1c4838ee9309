//! Event descriptions, node labels, and the run's summary.

use super::Swim;
use super::membership::{Entry, Health};
use super::observer::{self, Detection, seconds};
use super::protocol::{MessageKind, Node, Step};
use hb_sim::protocol::{Cluster, NodeId};
use hb_sim::{History, Micros, join_names};

impl Health {
    /// Returns the lowercase name.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Alive => "alive",
            Self::Suspect => "suspect",
            Self::Dead => "dead",
        }
    }

    /// Returns the symbol used in diagrams.
    pub const fn symbol(self) -> char {
        match self {
            Self::Alive => '✓',
            Self::Suspect => '?',
            Self::Dead => '✗',
        }
    }
}

/// Describes what a member did in one event, as a verb phrase.
pub(super) fn describe(steps: &[Step]) -> String {
    // Only a timer notes no steps, when the member has left or lists every peer as dead.
    if steps.is_empty() {
        return "has no group left to probe".to_owned();
    }
    steps.iter().map(describe_step).collect::<Vec<_>>().join("; ")
}

fn describe_step(step: &Step) -> String {
    match step {
        Step::Pinged(target) => format!("pings n{target}"),
        Step::AskedForHelp(target, helpers) if helpers.is_empty() => {
            format!("has no ack from n{target} yet")
        }
        Step::AskedForHelp(target, helpers) => {
            format!("has no ack from n{target} yet, so it asks {} to ping it", names(helpers))
        }
        Step::Relayed(MessageKind::Ack, probe) => format!("relays it to n{}", probe.origin),
        Step::Relayed(MessageKind::Ping | MessageKind::PingReq, probe) => {
            format!("pings n{} for n{}", probe.target, probe.origin)
        }
        Step::ReachedIndirectly(target) => format!("the indirect probe reached n{target}"),
        Step::ProbeFailed(Entry { member, health, .. }) => format!(
            "ends the period with no ack from n{member}, so it lists it as {}",
            health.name()
        ),
        Step::SuspicionExpired(member) => {
            format!("declares n{member} dead, because no refutation arrived in time")
        }
        Step::Learned(Entry { member, health, incarnation, .. }) => match (health, incarnation) {
            (Health::Dead, _) => format!("learns that n{member} was declared dead"),
            (Health::Alive, 0) => format!("learns that n{member} has rejoined"),
            _ => format!("learns that n{member} is {} (incarnation {incarnation})", health.name()),
        },
        Step::Refuted(incarnation) => {
            format!("learns that it’s suspected, and refutes that with incarnation {incarnation}")
        }
        Step::Left => "learns that it was declared dead, and leaves the group".to_owned(),
    }
}

/// Lists the members that a node considers suspect or dead.
pub(super) fn state_label(node: &Node) -> String {
    if node.has_left() {
        return "left".to_owned();
    }

    let unhealthy: Vec<_> =
        node.list.entries().filter(|entry| entry.health != Health::Alive).collect();
    match unhealthy[..] {
        [Entry { member, health, .. }] => format!("n{member} {}", health.name()),
        _ => unhealthy
            .iter()
            .map(|entry| format!("n{}{}", entry.member, entry.health.symbol()))
            .collect::<Vec<_>>()
            .join(" "),
    }
}

/// Summarizes the run as of `at`, by describing the most serious thing that is wrong.
pub(super) fn outcome(history: &History<Cluster<Swim>>, at: Micros) -> String {
    let cluster = history.world_at(at);

    if let Some((first, second)) = observer::split(&cluster) {
        return format!(
            "The group has split: n{first} and n{second} list each other as dead. SWIM never \
             pings the dead, so healing the network can’t merge it. Real systems retry dead \
             members."
        );
    }

    if let Some(sentence) = describe_false_deaths(&cluster) {
        return sentence;
    }

    if let Some(detection) = Detection::at(history, at) {
        return describe_detection(&cluster, detection);
    }

    let unhealthy = cluster
        .states()
        .flat_map(|node| node.list.entries())
        .find(|entry| entry.health != Health::Alive);
    if let Some(Entry { member, health, .. }) = unhealthy {
        return format!(
            "n{member} is alive, but it’s listed as {} by {} of the other {} members.",
            health.name(),
            observer::count(&cluster, member, health),
            cluster.members().len() - 1
        );
    }

    format!("Every member is listed as alive. {}.", describe_recoveries(history, at))
}

/// Names the live members that were declared dead, if there are any.
fn describe_false_deaths(cluster: &Cluster<Swim>) -> Option<String> {
    let falsely_dead: Vec<_> = observer::falsely_dead(cluster).collect();
    match falsely_dead[..] {
        [] => None,
        [member] => {
            Some(format!("n{member} didn’t crash, but it was declared dead after a failed probe."))
        }
        _ => Some(format!(
            "{} didn’t crash, but they were declared dead after failed probes.",
            names(&falsely_dead)
        )),
    }
}

/// Says which safeguard has kept every member listed as alive, if one was needed.
fn describe_recoveries(history: &History<Cluster<Swim>>, at: Micros) -> String {
    let tally = |matches: fn(&Step) -> bool| {
        observer::steps(history, at).filter(|(_, step)| matches(step)).count()
    };
    let refutations = tally(|step| matches!(step, Step::Refuted(_)));
    let indirect_acks = tally(|step| matches!(step, Step::ReachedIndirectly(_)));

    match (refutations, indirect_acks) {
        (0, 0) => "Each one pings one peer per second".to_owned(),
        (0, 1) => "One direct ping failed, but an indirect probe got through".to_owned(),
        (0, count) => format!("{count} direct pings failed, but indirect probes got through"),
        (1, _) => "One suspicion was refuted in time".to_owned(),
        (count, _) => format!("{count} suspicions were refuted in time"),
    }
}

/// Says how far the group has come in detecting a crash and removing the member.
fn describe_detection(cluster: &Cluster<Swim>, detection: Detection) -> String {
    let member = detection.member;
    if let Some(detected) = detection.detected_after
        && let Some(removed) = detection.removed_after
    {
        return format!(
            "n{member}’s crash was detected after {:.1} s, and every member had declared it dead \
             after {:.1} s.",
            seconds(detected),
            seconds(removed)
        );
    }

    let suspect = observer::count(cluster, member, Health::Suspect);
    let dead = observer::count(cluster, member, Health::Dead);
    if suspect == 0 && dead == 0 {
        return format!("n{member} has crashed, but no member suspects it yet.");
    }

    format!(
        "n{member} has crashed. It’s suspected by {suspect} and declared dead by {dead} of {} \
         members.",
        observer::survivors(cluster).count()
    )
}

/// Lists members by name, such as `n2 and n5`.
fn names(members: &[NodeId]) -> String {
    join_names(&members.iter().map(|member| format!("n{member}")).collect::<Vec<_>>())
}
