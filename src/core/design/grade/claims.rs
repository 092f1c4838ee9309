//! Checks requests that compete for a key, such as the buyers of one seat.

use std::collections::BTreeMap;

use hb_service_sim::{Audit, Failure};
use hb_theory::Micros;

use super::{
    diagnosis::{Cause, Inquiry, Problem},
    run::FinishedRun,
    table::{TableId, durable_writes, reads, writes},
};
use crate::Topic;

/// What a request that competes for a key was told in the end.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Claim {
    Confirmed,
    Refused,
    /// It failed, or it was accepted as pending and no consumer has decided.
    Unknown,
}

impl Claim {
    pub fn of(request: &Audit, table: TableId) -> Self {
        let is_pending =
            request.deferred && writes(request, table).all(|write| Some(write.at) > request.end);

        if request.stopped || request.failure.is_some_and(Failure::is_refusal) {
            Self::Refused
        } else if !request.succeeded() {
            Self::Unknown
        } else if is_pending && request.refused_by.is_some() {
            Self::Refused
        } else if is_pending && writes(request, table).next().is_none() {
            Self::Unknown
        } else {
            Self::Confirmed
        }
    }
}

impl<'a> FinishedRun<'a> {
    /// Finds requests that were told that their key was taken when it was free, or was theirs.
    pub(super) fn false_refusals(
        &self,
        requests: &[&'a Audit],
        table: TableId,
    ) -> Vec<Problem<'a>> {
        by_key(requests)
            .into_iter()
            .filter_map(|(key, rivals)| self.false_refusal(key, &rivals, table))
            .map(|problem| problem.with_outcome("wrongly refused"))
            .collect()
    }

    /// Finds a false refusal among the requests for one key.
    fn false_refusal(&self, key: u64, rivals: &[&'a Audit], table: TableId) -> Option<Problem<'a>> {
        let key = self.scene.key(key);
        let refusals =
            rivals.iter().copied().filter(|request| Claim::of(request, table) == Claim::Refused);

        // A free key has the value 0, so the write that takes it stores 1.
        let took_key =
            |request: &&Audit| durable_writes(request, table).any(|write| write.value == 1);
        if let Some(owner) = refusals.clone().find(took_key) {
            let clause =
                format!("this request took {key}, but was then told that it was already taken");
            let cause = Cause::new(Topic::Races, None, clause);
            return Some(Problem::new(&[owner], cause).then(Inquiry::Disowned));
        }

        // A consumer decides a pending request at some later time.
        let decided_at =
            |request: &Audit| request.end.filter(|_| !request.deferred).unwrap_or(Micros::END);
        let refused = refusals.min_by_key(|request| decided_at(request))?;
        let first_taker = rivals.iter().find(|request| writes(request, table).next().is_some());
        if first_taker.is_some_and(|taker| taker.start <= decided_at(refused)) {
            return None;
        }

        let clause = format!(
            "this request was told that {key} was taken, but no request had stored a claim to it"
        );
        let cause = Cause::new(Topic::Races, None, clause);
        Some(Problem::new(&[refused], cause).then(Inquiry::Refused))
    }

    /// Finds keys that were confirmed to more than one request.
    pub(super) fn double_claims(&self, requests: &[&'a Audit], table: TableId) -> Vec<Problem<'a>> {
        let mut problems = Vec::new();
        for mut rivals in by_key(requests).into_values() {
            rivals.retain(|request| Claim::of(request, table) == Claim::Confirmed);
            rivals.sort_by_key(|request| request.end);

            if let [first, second, ..] = rivals[..] {
                problems.push(self.double_claim(first, second, table));
            }
        }
        problems
    }

    /// Describes two requests that got the same key, in the order in which they were confirmed.
    fn double_claim(&self, first: &'a Audit, second: &'a Audit, table: TableId) -> Problem<'a> {
        let key = self.scene.key(first.key);

        if let Some(lost) = writes(first, table).next().filter(|write| write.lost.is_some()) {
            let prefix = format!("requests A and B both got {key}, because ");
            return Problem::new(&[first, second], self.scene.loss(lost).introduced_by(&prefix));
        }

        let cause = if first.degraded || second.degraded {
            let clause = format!(
                "requests A and B both got {key}, because a fallback turned a failure into a \
                 confirmation"
            );
            Cause::new(Topic::Fallbacks, None, clause)
        } else {
            Cause::new(Topic::Races, None, self.describe_race(first, second, table))
        };
        Problem::new(&[first, second], cause).then(Inquiry::Writer)
    }

    /// Says why nothing stopped `second` from taking the key that `first` had taken.
    fn describe_race(&self, first: &Audit, second: &Audit, table: TableId) -> String {
        let key = self.scene.key(first.key);
        let Some(first_write) = writes(first, table).next() else {
            return format!("request A got {key}, but nothing recorded that, so B got it too");
        };

        let second_read = reads(second, table).find(|read| read.key == second.key);
        let read_as_free = second_read.filter(|read| read.value == 0);
        let wrote_elsewhere =
            |request: &Audit| request.writes.iter().any(|write| TableId::of_write(write) != table);
        let held_one_after_another =
            wrote_elsewhere(first) && wrote_elsewhere(second) && first.end < Some(second.start);

        match read_as_free {
            Some(read) if first_write.at < second.start => {
                let source = if read.via == read.store {
                    "a lagging replica".to_owned()
                } else {
                    self.scene.name(read.via)
                };
                format!(
                    "request A had taken {key}, but B read it as free from {source}, and B’s \
                     write didn’t check again"
                )
            }
            Some(_) => {
                let lock_ttl = second.writes.iter().find_map(|write| self.scene.table(write)?.ttl);
                let note = lock_ttl.map_or_else(String::new, |ttl| {
                    format!(
                        ". A lock that expires after {ttl} can’t stop that, because its holder \
                         may still be working"
                    )
                });
                format!(
                    "requests A and B both saw {key} as free (value 0), and nothing checked again \
                     before both were confirmed{note}"
                )
            }
            None if held_one_after_another => format!(
                "request A got {key}, but its hold in another table was gone by the time B took \
                 one, and no step checked whether the {} itself was taken",
                self.scene.key
            ),
            None => format!("request A got {key}, and no step stopped B from getting it too"),
        }
    }
}

/// Groups requests by their key, and keeps the order within each group.
fn by_key<'a>(requests: &[&'a Audit]) -> BTreeMap<u64, Vec<&'a Audit>> {
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for &request in requests {
        groups.entry(request.key).or_default().push(request);
    }
    groups
}
