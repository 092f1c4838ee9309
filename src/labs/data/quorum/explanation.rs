//! The headline and the callout for each [`Outcome`]. A callout fits one line on a phone.

use std::collections::BTreeSet;

use hb_sim::protocol::NodeId;
use hb_sim::{Explanation, join_names};

use super::invariants::{FRESH_READS, MONOTONIC_READS};
use super::operations::Progress;
use super::outcome::{Cause, Causes, Goal, Miss, Outcome, ReadResult};
use super::{Params, Quorum, price};

impl Quorum {
    /// Words an outcome.
    pub(super) fn explanation(&self, outcome: &Outcome) -> Explanation {
        let Params { n, w, r, .. } = self.params;
        match outcome {
            Outcome::Idle => Explanation::new(format!(
                "No writes yet. A write goes to all N = {n} replicas and waits for W = {w} acks. A \
                 read queries all of them and uses the first R = {r} responses."
            )),
            Outcome::Unfinished { client, goal, count, progress, causes } => {
                self.explain_unfinished(*client, *goal, *count, *progress, causes)
            }
            Outcome::Saved { version, lagging, causes } => {
                self.explain_saved(*version, *lagging, causes)
            }
            Outcome::Read { reader, version, result } => {
                self.explain_read(*reader, *version, result)
            }
        }
    }

    fn explain_unfinished(
        &self,
        client: NodeId,
        goal: Goal,
        count: u8,
        progress: Progress,
        causes: &Causes,
    ) -> Explanation {
        let Params { w, r, .. } = self.params;
        let name = self.short_name(client);
        let verb = match progress {
            Progress::Pending | Progress::Returned(_) => "has",
            Progress::TimedOut | Progress::Abandoned => "gave up with",
            Progress::Crashed => "crashed with",
        };
        let needed = match goal {
            Goal::Read => format!("R = {r} responses"),
            Goal::WriteBack(version) => format!("W = {w} acks for writing back {}", price(version)),
            Goal::Write(version) if progress == Progress::Pending => {
                format!("W = {w} acks for {}", price(version))
            }
            Goal::Write(version) => {
                format!("W = {w} acks, but {} may still take effect", price(version))
            }
        };

        let explanation = self.with_causes(format!("{name} {verb} {count} of {needed}."), causes);
        if progress != Progress::TimedOut {
            return explanation;
        }
        let size = if goal == Goal::Read { r } else { w };
        explanation
            .with_callout(format!("Too few replicas: {name} needed {size}, and got {count}."))
    }

    fn explain_saved(&self, version: u32, lagging: Option<NodeId>, causes: &Causes) -> Explanation {
        let value = price(version);
        let explanation =
            self.with_causes(format!("{value} is acknowledged but hasn’t been read yet."), causes);
        let Some(replica) = lagging else { return explanation };

        let name = self.short_name(replica);
        explanation.with_callout(match causes.get(&replica) {
            None => format!("Saved, although {name} doesn’t have {value} yet."),
            Some(cause) if cause.follows_storing() => {
                format!("Saved, but {name} has lost {value}.")
            }
            Some(_) => format!("Saved, although {name} missed {value}."),
        })
    }

    fn explain_read(&self, reader: NodeId, version: u32, result: &ReadResult) -> Explanation {
        const NO_GUARANTEE: &str = "Fresh this time, but that isn’t guaranteed.";

        let reader = self.short_name(reader);
        let value = price(version);
        match result {
            ReadResult::Unwritten => Explanation::new(format!(
                "{reader} got {value}. No write was acknowledged before the read started, so it \
                 couldn’t be stale."
            )),
            ReadResult::Stale(miss) => self.explain_stale(&reader, miss),
            ReadResult::NonMonotonic(miss, earlier) => {
                let missed = price(miss.version);
                let headline = format!(
                    "Non-monotonic read: {reader} got {value} after {} read {missed}. That write \
                     wasn’t acknowledged yet, and none of {reader}’s quorum had it.",
                    self.short_name(*earlier)
                );
                self.with_causes(headline, &miss.causes)
                    .with_callout(format!("An earlier read had already returned {missed}."))
                    .violating(&[MONOTONIC_READS])
            }
            ReadResult::Monotonic(earlier) => Explanation::new(format!(
                "Fresh and monotonic: {reader} got {value}, as {} did earlier.",
                self.short_name(*earlier)
            ))
            .with_callout(format!("Both reads returned {value}.")),
            ReadResult::Concurrent(written) => {
                let written = price(*written);
                Explanation::new(format!(
                    "Old or new, either is valid: {written} wasn’t acknowledged when the read \
                     started. {reader} got {value}."
                ))
                .with_callout(format!("Valid: {written} wasn’t saved when the read began."))
            }
            ReadResult::Overlap { shared, is_guaranteed: true } => self.explain_guarantee(shared),
            ReadResult::Overlap { shared, is_guaranteed: false } => Explanation::new(format!(
                "Fresh this time: {} {} in both quorums, so {reader} got {value}.",
                self.list(shared),
                if shared.len() == 1 { "is" } else { "are" }
            ))
            .with_callout(NO_GUARANTEE),
            ReadResult::NoOverlap { source, was_repaired } => {
                let outsider = format!("{} isn’t in the write quorum", self.short_name(*source));
                Explanation::new(if *was_repaired {
                    format!("Fresh anyway: {outsider}, but a repair brought it {value} in time.")
                } else {
                    format!("Fresh by luck: {outsider}, but {value} reached it in time.")
                })
                .with_callout(NO_GUARANTEE)
            }
        }
    }

    fn explain_stale(&self, reader: &str, miss: &Miss) -> Explanation {
        let value = price(miss.version);
        let headline = if miss.unreached.is_empty() {
            format!("Stale: {value} was acknowledged, but {reader} missed it.")
        } else {
            let unreached = self.list(&miss.unreached);
            format!("Stale: {value} was acknowledged but didn’t reach {unreached} in time.")
        };

        let callout = match (miss.first_loss(), miss.caught_up) {
            (Some((node, cause)), _) => self.describe_cause(cause, &[node], &value),
            (None, Some(node)) => {
                format!("{} got {value} only after it had answered.", self.short_name(node))
            }
            (None, None) => "No replica is in both groups.".to_owned(),
        };
        self.with_causes(headline, &miss.causes).with_callout(callout).violating(&[FRESH_READS])
    }

    fn explain_guarantee(&self, shared: &[NodeId]) -> Explanation {
        let Params { n, w, r, .. } = self.params;
        Explanation::new(format!(
            "Fresh, because {w} + {r} > {n}: every read reaches a replica with the latest write, in \
             this case {}.",
            self.list(shared)
        ))
        .with_callout(match shared.first() {
            Some(node) if n == 1 || w < n => {
                format!("{} is in both groups. The newest version wins.", self.short_name(*node))
            }
            _ => "Every replica has it, because Ana waited for all.".to_owned(),
        })
    }

    /// Follows a result with a sentence for each kind of cause.
    fn with_causes(&self, result: String, causes: &Causes) -> Explanation {
        let mut sentences = vec![result];
        for cause in BTreeSet::from_iter(causes.values()) {
            let affected = causes.iter().filter(|(_, other)| *other == cause);
            let nodes = Vec::from_iter(affected.map(|(node, _)| *node));
            sentences.push(self.describe_cause(*cause, &nodes, "it"));
        }
        Explanation::new(sentences.join(" "))
    }

    /// Says what happened to `nodes`, or to their copies of `value`.
    fn describe_cause(&self, cause: Cause, nodes: &[NodeId], value: &str) -> String {
        let names = self.list(nodes);
        let (plural, was) = if nodes.len() == 1 { ("", "was") } else { ("s", "were") };
        match cause {
            Cause::Wiped => format!("{names} lost {value} in a crash."),
            Cause::Overwritten => format!("{names} overwrote {value} with an older write."),
            Cause::HandedOff => format!("{names} had already handed {value} off."),
            Cause::Down => format!("{names} {was} down."),
            Cause::Blocked => format!("The link{plural} with {names} {was} blocked."),
            Cause::Dropped => format!("A message was dropped on the link{plural} with {names}."),
        }
    }

    fn list(&self, nodes: &[NodeId]) -> String {
        join_names(&Vec::from_iter(nodes.iter().map(|node| self.short_name(*node))))
    }
}
