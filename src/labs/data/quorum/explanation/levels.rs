//! The sentences that name regions and consistency levels, in place of those about N, W, and R.

use hb_sim::Explanation;
use hb_sim::prose::count_of;
use hb_sim::protocol::NodeId;

use super::headline::{describe_overlap, list, with_causes};
use super::narration::abandoned_prefix;
use super::outcome::{Causes, Goal, Miss, Outcome, ReadResult};
use crate::quorum::model::invariants::FRESH_READS;
use crate::quorum::model::operations::Progress;
use crate::quorum::model::regions::{Level, Regions};
use crate::quorum::model::threshold::{Scope, Threshold};
use crate::quorum::model::{Note, Quorum, READER, WRITER, price};

/// Explains an outcome, unless there are no regions or they make no difference to its wording.
pub(super) fn explain(outcome: &Outcome, protocol: &Quorum) -> Option<Explanation> {
    let regions = protocol.params().regions?;
    let level = |client| regions.client(client).level.label();

    Some(match outcome {
        Outcome::Idle => Explanation::new(format!(
            "No writes yet. At {}, Ana waits for {}. At {}, Ben waits for {}.",
            level(WRITER),
            replies(regions.threshold(WRITER), "ack"),
            level(READER),
            replies(regions.threshold(READER), "response"),
        )),
        Outcome::Unfinished { client, goal, count, progress, causes } => {
            explain_unfinished(protocol, regions, *client, *goal, *count, *progress, causes)
        }
        Outcome::Read { reader, result: ReadResult::Stale(miss), .. }
            if miss.is_disjoint && miss.causes.is_empty() =>
        {
            explain_stale(protocol, regions, *reader, miss)
        }
        Outcome::Read {
            reader, result: ReadResult::Overlap { shared, risk: None, .. }, ..
        } => Explanation::new(format!(
            "Fresh: Ana’s {} write and {}’s {} read always share a replica.",
            level(WRITER),
            protocol.short_name(*reader),
            level(*reader),
        ))
        .with_callout(describe_overlap(protocol, shared)),
        _ => return None,
    })
}

fn explain_unfinished(
    protocol: &Quorum,
    regions: Regions,
    client: NodeId,
    goal: Goal,
    count: u8,
    progress: Progress,
    causes: &Causes,
) -> Explanation {
    let name = protocol.short_name(client);
    let (owner, noun, operation) = match goal {
        Goal::Read => (client, "response", "read".to_owned()),
        Goal::Write(version) => (WRITER, "ack", format!("write of {}", price(version))),
        Goal::WriteBack(version) => (WRITER, "ack", format!("write-back of {}", price(version))),
    };
    let is_blocked =
        progress == Progress::Pending && goal.is_out_of_reach(protocol, client, causes);
    let (verdict, verb) = match progress {
        _ if is_blocked => ("Blocked: ", "has"),
        Progress::Pending | Progress::Returned(_) => ("", "has"),
        Progress::TimedOut | Progress::Abandoned => ("", "gave up with"),
        Progress::Crashed => ("", "crashed with"),
    };

    let level = regions.client(owner).level.label();
    let threshold = goal.threshold(protocol.params(), client);
    let headline = format!(
        "{verdict}{name}’s {level} {operation} needs {}, and {verb} {count} of {}.",
        replies(threshold, noun),
        threshold.size()
    );
    let explanation = with_causes(protocol, headline, causes);
    match (progress, goal) {
        _ if is_blocked => explanation.with_callout(format!("Too few replicas for {level}.")),
        (Progress::TimedOut, Goal::Write(version)) => explanation
            .with_callout(format!("Timed out, but {} may still take effect.", price(version))),
        _ => explanation,
    }
}

/// Explains a read whose quorum shared no replica with the write's, although nothing failed.
fn explain_stale(protocol: &Quorum, regions: Regions, reader: NodeId, miss: &Miss) -> Explanation {
    let [write, read] = [WRITER, reader].map(|client| regions.client(client).level);
    let headline = if write == Level::LocalQuorum && read == Level::LocalQuorum {
        "Stale: both quorums were local, so no replica was in both.".to_owned()
    } else {
        format!(
            "Stale: no replica was in both Ana’s {} write and {}’s {} read.",
            write.label(),
            protocol.short_name(reader),
            read.label()
        )
    };

    // The replicas that answered are named by their region, if that tells them from Ana's.
    let place = regions.client(reader).region;
    let is_elsewhere = write == Level::LocalQuorum
        && read == Level::LocalQuorum
        && place != regions.client(WRITER).region;
    let mut behind = list(protocol, &miss.unreached);
    if is_elsewhere {
        behind = format!("{behind} in {}", place.label());
    }

    let callout = format!("{} hadn’t reached {behind} yet.", price(miss.version));
    Explanation::new(headline).with_callout(callout).violating(&[FRESH_READS])
}

/// Describes a note, unless there are no regions or they make no difference to its wording.
///
/// A note doesn't say which client read, and each has its own level, so reads name no number.
pub(super) fn describe(note: &Note, protocol: &Quorum) -> Option<String> {
    let regions = protocol.params().regions?;
    Some(match note {
        Note::WriteStarted(version, abandoned) => format!(
            "{}writes {} to all {} replicas at {}, and waits for {}",
            abandoned_prefix(*abandoned),
            price(*version),
            regions.replica_count(),
            regions.client(WRITER).level.label(),
            replies(regions.threshold(WRITER), "ack")
        ),
        Note::ReadStarted(abandoned) => {
            format!(
                "{}reads, and waits for a quorum at that client’s level",
                abandoned_prefix(*abandoned)
            )
        }
        Note::ReadFromStarted(replica, abandoned) => format!(
            "{}reads, and waits for a quorum that includes {}",
            abandoned_prefix(*abandoned),
            protocol.replica_letter(*replica)
        ),
        Note::ResponseCounted(count) => format!("{} so far", count_of((*count).into(), "response")),
        Note::WriteBackStarted(version, _) => format!(
            "quorum reached; {} isn’t confirmed on a write quorum, so the read writes it back \
             before returning",
            price(*version)
        ),
        _ => return None,
    })
}

/// Says what a threshold waits for, such as “2 acks from each region.”
fn replies(threshold: Threshold, noun: &str) -> String {
    let count = count_of(threshold.places.into(), noun);
    match threshold.scope {
        Scope::Anywhere => count,
        Scope::Only(region, _) => format!("{count} from {}", region.label()),
        Scope::EachRegion(_) => format!("{count} from each region"),
    }
}
