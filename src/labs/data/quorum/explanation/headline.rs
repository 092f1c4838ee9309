//! The headline and the callout for each [`Outcome`]. A callout fits one line on a phone.

use std::collections::BTreeSet;

use hb_sim::prose::count_of;
use hb_sim::protocol::NodeId;
use hb_sim::{Explanation, join_names};

use super::levels;
use super::outcome::{Cause, Causes, Goal, Miss, Outcome, ReadResult, Risk, Spread};
use crate::quorum::model::invariants::{FRESH_READS, MONOTONIC_READS};
use crate::quorum::model::operations::Progress;
use crate::quorum::model::{Params, Quorum, price};

impl Outcome {
    /// Puts it into words.
    pub(crate) fn explain(&self, protocol: &Quorum) -> Explanation {
        if let Some(explanation) = levels::explain(self, protocol) {
            return explanation;
        }

        let Params { n, w, r, .. } = protocol.params;
        match self {
            Self::Idle => Explanation::new(format!(
                "No writes yet. A write goes to N = {} and waits for W = {}. A \
                 read queries every replica and uses the first R = {}.",
                count_of(n.into(), "replica"),
                count_of(w.into(), "ack"),
                count_of(r.into(), "response")
            )),
            Self::Unfinished { client, goal, count, progress, causes } => {
                explain_unfinished(protocol, *client, *goal, *count, *progress, causes)
            }
            Self::Saved { version, lagging, causes } => {
                explain_saved(protocol, *version, *lagging, causes)
            }
            Self::Read { reader, version, result } => {
                explain_read(protocol, *reader, *version, result)
            }
        }
    }
}

fn explain_unfinished(
    protocol: &Quorum,
    client: NodeId,
    goal: Goal,
    count: u8,
    progress: Progress,
    causes: &Causes,
) -> Explanation {
    let Params { w, r, timeout, .. } = protocol.params;
    let name = protocol.short_name(client);
    let verb = match progress {
        Progress::Pending | Progress::Returned(_) => "has",
        Progress::TimedOut | Progress::Abandoned => "gave up with",
        Progress::Crashed => "crashed with",
    };
    let acks = count_of(w.into(), "ack");
    let needed = match goal {
        Goal::Read => format!("R = {}", count_of(r.into(), "response")),
        Goal::WriteBack(version) => format!("W = {acks} for writing back {}", price(version)),
        Goal::Write(version) if progress == Progress::Pending => {
            format!("W = {acks} for {}", price(version))
        }
        Goal::Write(version) => {
            format!("W = {acks}, but {} may still take effect", price(version))
        }
    };

    let explanation = with_causes(protocol, format!("{name} {verb} {count} of {needed}."), causes);
    if progress != Progress::TimedOut {
        return explanation;
    }
    let size = if goal == Goal::Read { r } else { w };
    explanation.with_callout(match timeout {
        Some(timeout) if causes.is_empty() => {
            format!("Too few replies in {timeout}: {name} got {count} of {size}.")
        }
        _ => format!("Too few replies in time: {name} got {count} of {size}."),
    })
}

fn explain_saved(
    protocol: &Quorum,
    version: u32,
    lagging: Option<NodeId>,
    causes: &Causes,
) -> Explanation {
    let value = price(version);
    let explanation =
        with_causes(protocol, format!("{value} is acknowledged but hasn’t been read yet."), causes);
    let Some(replica) = lagging else { return explanation };

    let name = protocol.short_name(replica);
    explanation.with_callout(match causes.get(&replica) {
        None | Some(Cause::Delayed) => format!("Saved, although {name} doesn’t have {value} yet."),
        Some(cause) if cause.follows_storing() => {
            format!("Saved, but {name} has lost {value}.")
        }
        Some(cause) => match causes.values().filter(|other| *other == cause).count() {
            1 => format!("Saved, although {name} missed {value}."),
            count => format!("Saved, although {count} replicas missed {value}."),
        },
    })
}

fn explain_read(
    protocol: &Quorum,
    reader: NodeId,
    version: u32,
    result: &ReadResult,
) -> Explanation {
    let reader = protocol.short_name(reader);
    let value = price(version);
    match result {
        ReadResult::Unwritten => Explanation::new(format!(
            "{reader} got {value}. No write was acknowledged before the read started, so it \
             couldn’t be stale."
        )),
        ReadResult::Stale(miss) => explain_stale(protocol, &reader, miss),
        ReadResult::NonMonotonic(miss, earlier) => {
            let missed = price(miss.version);
            let headline = format!(
                "Non-monotonic read: {reader} got {value} after {} read {missed}, which wasn’t \
                 acknowledged yet.",
                protocol.short_name(*earlier)
            );
            with_causes(protocol, headline, &miss.causes)
                .with_callout(format!("An earlier read had already returned {missed}."))
                .violating(&[MONOTONIC_READS])
        }
        ReadResult::Monotonic(earlier, spread) => {
            explain_monotonic(protocol, &reader, *earlier, &value, *spread)
        }
        ReadResult::Concurrent(written) => {
            let written = price(*written);
            Explanation::new(format!(
                "Old or new, either is valid: {written} wasn’t acknowledged when the read \
                 started. {reader} got {value}."
            ))
            .with_callout(format!("Valid: {written} wasn’t saved when the read began."))
        }
        ReadResult::Overlap { shared, risk: None, acks } => {
            explain_guarantee(protocol, shared, *acks)
        }
        ReadResult::Overlap { shared, risk: Some(risk), .. } => {
            explain_risk(protocol, &reader, &value, shared, *risk)
        }
        ReadResult::Covered { lagging, cause, source } => {
            let lack = describe_lack(protocol, *lagging, *cause, &value);
            let source = protocol.short_name(*source);
            Explanation::new(format!(
                "Fresh: {lack}, but {source} had it, and {reader} keeps the newest version."
            ))
            .with_callout(match cause {
                Some(Cause::Overwritten) => format!("{lack}."),
                _ => format!("{lack}, but {source} had it."),
            })
        }
        ReadResult::NoOverlap { source, was_repaired, losses } => {
            let source = protocol.short_name(*source);
            let outsider = format!("{source} isn’t in the write quorum");
            let headline = if *was_repaired {
                format!(
                    "Fresh anyway for {reader}: {outsider}, but a repair brought it {value} in time."
                )
            } else {
                format!("Fresh by luck for {reader}: {outsider}, but {value} reached it in time.")
            };
            with_causes(protocol, headline, losses)
                .with_callout(format!("Fresh this time: {value} had reached {source}."))
        }
    }
}

/// Explains a read that was fresh, although it might not have been.
fn explain_risk(
    protocol: &Quorum,
    reader: &str,
    value: &str,
    shared: &[NodeId],
    risk: Risk,
) -> Explanation {
    let verb = if shared.len() == 1 { "is" } else { "are" };
    let overlap = format!("{} {verb} in both quorums", list(protocol, shared));

    let callout = match risk {
        Risk::StaleReader(other) => {
            let other = protocol.short_name(other);
            return Explanation::new(format!(
                "{other}’s read was stale, but {reader}’s is fresh: {overlap}."
            ))
            .with_callout(format!("Fresh for {reader}, but {other}’s read was stale."));
        }
        Risk::NonMonotonicRead => {
            return Explanation::new(format!(
                "Another read was non-monotonic, but {reader} got {value}, which is fresh: \
                 {overlap}."
            ))
            .with_callout("Fresh, but another read was non-monotonic.");
        }
        Risk::ReplicaReturns { replicas_up } => {
            let Params { n, w, r, .. } = protocol.params;
            return Explanation::new(format!(
                "Fresh for now: with only {} up, the quorums must overlap, because \
                 {w} + {r} > {replicas_up}.",
                count_of(replicas_up.into(), "replica")
            ))
            .with_callout(format!("With all {n} up, a read could be stale."));
        }
        Risk::DisjointQuorums => "Fresh this time, but that isn’t guaranteed.",
        Risk::LostData => "Fresh, although a replica lost a saved write.",
        Risk::Overwrite => "Fresh, but replicas don’t compare versions.",
        Risk::StaleRead => "Fresh, although another read was stale.",
    };
    Explanation::new(format!("Fresh this time: {overlap}, so {reader} got {value}."))
        .with_callout(callout)
}

fn explain_monotonic(
    protocol: &Quorum,
    reader: &str,
    earlier: NodeId,
    value: &str,
    spread: Spread,
) -> Explanation {
    let earlier = protocol.short_name(earlier);
    match spread {
        Spread::WriteBack => Explanation::new(format!(
            "Fresh and monotonic: {earlier} returned {value} only once W = {} had it, so \
             {reader}’s read couldn’t miss it.",
            count_of(protocol.params.w.into(), "replica")
        ))
        .with_callout(format!("Both reads returned {value}.")),
        Spread::Repair(source) => Explanation::new(format!(
            "Monotonic by luck: a background repair brought {value} to {} before {reader} read it. \
             Reads don’t wait for that repair.",
            protocol.short_name(source)
        ))
        .with_callout("The repair won the race, but that isn’t guaranteed."),
        Spread::Luck => Explanation::new(format!(
            "Monotonic this time: {reader} got {value}, as {earlier} did earlier, but nothing \
             guaranteed that."
        ))
        .with_callout(format!("Both got {value}, but that isn’t guaranteed.")),
    }
}

fn explain_stale(protocol: &Quorum, reader: &str, miss: &Miss) -> Explanation {
    let value = price(miss.version);
    let headline = if miss.unreached.is_empty() {
        format!("Stale: {value} was acknowledged, but {reader} missed it.")
    } else {
        let unreached = list(protocol, &miss.unreached);
        format!("Stale: {value} was acknowledged but didn’t reach {unreached} in time.")
    };

    let callout = match (miss.main_cause(), miss.caught_up) {
        (Some((node, cause)), _) => {
            format!("{}.", describe_lack(protocol, node, Some(cause), &value))
        }
        (None, Some(node)) => {
            format!("{} got {value} only after it had answered.", protocol.short_name(node))
        }
        (None, None) if miss.is_disjoint => match miss.replicas_up {
            Some(count) => format!("No overlap, which is rarer with only {count} up."),
            None => "No replica is in both groups.".to_owned(),
        },
        (None, None) => format!("{reader} missed {value}."),
    };
    with_causes(protocol, headline, &miss.causes).with_callout(callout).violating(&[FRESH_READS])
}

fn explain_guarantee(protocol: &Quorum, shared: &[NodeId], acks: u8) -> Explanation {
    let Params { n, w, r, .. } = protocol.params;
    Explanation::new(format!(
        "Fresh, because {w} + {r} > {n}: every read reaches a replica with the last acknowledged \
         write, in this case {}.",
        list(protocol, shared)
    ))
    .with_callout(if n > 1 && acks == n {
        "Every replica has it, because Ana waited for all.".to_owned()
    } else {
        describe_overlap(protocol, shared)
    })
}

/// Says, briefly enough for a callout, which replicas are in both quorums.
pub(super) fn describe_overlap(protocol: &Quorum, shared: &[NodeId]) -> String {
    match shared {
        [_] => format!("{} is in both groups. The newest version wins.", list(protocol, shared)),
        _ => format!("{} replicas are in both groups. The newest wins.", shared.len()),
    }
}

/// Follows a result with its most serious causes.
pub(super) fn with_causes(protocol: &Quorum, result: String, causes: &Causes) -> Explanation {
    const MAX_CAUSES: usize = 2;

    let mut sentences = vec![result];
    for cause in BTreeSet::from_iter(causes.values()).into_iter().take(MAX_CAUSES) {
        let affected = causes.iter().filter(|(_, other)| *other == cause);
        let nodes = Vec::from_iter(affected.map(|(node, _)| *node));
        sentences.push(describe_cause(protocol, *cause, &nodes));
    }
    Explanation::new(sentences.join(" "))
}

/// Says in a clause why a node answered without `value`.
fn describe_lack(protocol: &Quorum, node: NodeId, cause: Option<Cause>, value: &str) -> String {
    let name = protocol.short_name(node);
    match cause {
        Some(Cause::Wiped) => format!("{name} lost {value} in a crash"),
        Some(Cause::Overwritten) => format!("{name} overwrote {value} with an older write"),
        Some(Cause::HandedOff) => format!("{name} had already handed {value} off"),
        Some(Cause::Down) => format!("{name} was down and missed {value}"),
        Some(Cause::Blocked | Cause::Dropped) => format!("{value} was lost on its way to {name}"),
        Some(Cause::Delayed) => format!("{value} was delayed on its way to {name}"),
        Some(Cause::Paused) | None => format!("{name} didn’t have {value} yet"),
    }
}

/// Says what happened to `nodes`, or to their copies of a write.
fn describe_cause(protocol: &Quorum, cause: Cause, nodes: &[NodeId]) -> String {
    let (names, is_plural) = locate(protocol, nodes);
    let (plural, was) = if is_plural { ("s", "were") } else { ("", "was") };
    match cause {
        Cause::Wiped => format!("{names} lost it in a crash."),
        Cause::Overwritten => format!("{names} overwrote it with an older write."),
        Cause::HandedOff => format!("{names} had already handed it off."),
        Cause::Down => format!("{names} {was} down."),
        Cause::Paused => format!("{names} {was} paused."),
        Cause::Blocked => format!("The link{plural} with {names} {was} blocked."),
        Cause::Delayed => format!("A message was delayed on the link{plural} with {names}."),
        Cause::Dropped => format!("A message was dropped on the link{plural} with {names}."),
    }
}

/// Names nodes by region, such as “North” or “G and H in North,” and says whether that is plural.
pub(super) fn locate(protocol: &Quorum, nodes: &[NodeId]) -> (String, bool) {
    let are_replicas = nodes.iter().all(|node| protocol.replica_number(*node).is_some());
    let Some(regions) = protocol.params.regions.filter(|_| are_replicas) else {
        return (list(protocol, nodes), nodes.len() != 1);
    };

    let mut names = Vec::new();
    let mut subjects = 0;
    for region in regions.all() {
        let is_inside = |node: &NodeId| protocol.region_of(*node) == Some(region);
        let inside = Vec::from_iter(nodes.iter().copied().filter(is_inside));
        if inside.len() == usize::from(regions.size) {
            names.push(region.label().to_owned());
            subjects += 1;
        } else if !inside.is_empty() {
            names.push(format!("{} in {}", list(protocol, &inside), region.label()));
            subjects += inside.len();
        }
    }
    (join_names(&names), subjects != 1)
}

pub(super) fn list(protocol: &Quorum, nodes: &[NodeId]) -> String {
    join_names(&Vec::from_iter(nodes.iter().map(|node| protocol.short_name(*node))))
}
