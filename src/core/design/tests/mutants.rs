//! Removes one safeguard at a time from each reference solution, and expects the grader to notice.

use std::{collections::BTreeSet, fs};

use hb_service_sim::{Call, Design, Invalidation, Replication, Step};
use serde::Deserialize;

use super::{challenges, fixture, grade};
use crate::walk;

/// The designs that each lack one of the original's safeguards.
struct Mutants<'a> {
    original: &'a Design,
    /// The name of each safeguard, and the design without it.
    found: Vec<(String, Design)>,
}

impl Mutants<'_> {
    /// Adds the design without a safeguard, unless the original doesn't have it.
    fn add(&mut self, safeguard: String, remove: impl FnOnce(&mut Design)) {
        let mut mutant = self.original.clone();
        remove(&mut mutant);
        if mutant != *self.original {
            self.found.push((safeguard, mutant));
        }
    }

    fn weaken_calls(&mut self) {
        let mut copy = self.original.clone();
        let callees: Vec<_> =
            walk::all_calls_mut(&mut copy).map(|(call, _)| call.to.clone()).collect();

        for (index, to) in callees.iter().enumerate() {
            let mut on_call = |name: &str, remove: fn(&mut Call)| {
                self.add(format!("{name} to {to}"), |design| {
                    let (call, _) = walk::all_calls_mut(design).nth(index).unwrap();
                    remove(call);
                });
            };
            on_call("idempotency key", |call| call.idempotency_key = false);
            on_call("retries", |call| call.retry = None);
            on_call("bulkhead", |call| call.bulkhead = None);
        }
    }

    fn weaken_services(&mut self) {
        for (index, service) in self.original.services.iter().enumerate() {
            let name = &service.name;
            self.add(format!("an instance of {name}"), |design| {
                design.services[index].instances = 1.max(service.instances - 1);
            });
            self.add(format!("rate limit of {name}"), |design| {
                design.services[index].rate_limit = None;
            });
            self.add(format!("conditional writes in {name}"), |design| {
                let service = &mut design.services[index];
                let programs = walk::programs_mut(&mut service.steps, &mut service.endpoints);
                for step in programs.flatten() {
                    if let Step::ConditionalWrite(call) = step {
                        *step = Step::Write(call.clone());
                    }
                }
            });
        }
    }

    fn weaken_caches(&mut self) {
        for (index, cache) in self.original.caches.iter().enumerate() {
            let name = &cache.name;
            self.add(format!("an instance of {name}"), |design| {
                design.caches[index].instances = 1.max(cache.instances - 1);
            });
            self.add(format!("TTL of {name}"), |design| design.caches[index].ttl = None);
            self.add(format!("coalescing of {name}"), |design| {
                design.caches[index].coalesce = false;
            });
            self.add(format!("failing open of {name}"), |design| {
                design.caches[index].fail_open = false;
            });
            self.add(format!("leases of {name}"), |design| {
                design.caches[index].invalidation = Invalidation::Delete;
            });
        }
    }

    fn weaken_databases(&mut self) {
        for (index, database) in self.original.databases.iter().enumerate() {
            let name = &database.name;
            self.add(format!("a replica of {name}"), |design| {
                let database = &mut design.databases[index];
                database.replicas = database.replicas.saturating_sub(1);
                if database.replicas == 0 {
                    database.replication = Replication::Async;
                }
            });
            self.add(format!("a shard of {name}"), |design| {
                design.databases[index].shards = 1.max(database.shards - 1);
            });
            self.add(format!("synchronous replication of {name}"), |design| {
                design.databases[index].replication = Replication::Async;
            });
            self.add(format!("failover of {name}"), |design| {
                design.databases[index].failover = None;
            });
        }
    }

    fn weaken_brokers(&mut self) {
        for (index, broker) in self.original.brokers.iter().enumerate() {
            self.add(format!("redelivery delay of {}", broker.name), |design| {
                design.brokers[index].groups[0].redelivery_delay = None;
            });
        }
    }
}

/// Lists the designs that lack one of `design`'s safeguards, each with the name of that safeguard.
fn mutants(design: &Design) -> Vec<(String, Design)> {
    let mut mutants = Mutants { original: design, found: Vec::new() };
    mutants.weaken_calls();
    mutants.weaken_services();
    mutants.weaken_caches();
    mutants.weaken_databases();
    mutants.weaken_brokers();
    mutants.found
}

#[derive(Deserialize)]
struct Harmless {
    harmless: Vec<Excuse>,
}

/// Why some solutions still pass without some of their safeguards.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Excuse {
    challenge: String,
    solutions: Vec<String>,
    safeguards: Vec<String>,
    reason: String,
}

/// Returns the names of the mutants that are expected to pass.
fn listed_as_harmless() -> BTreeSet<String> {
    let text = fs::read_to_string(fixture("harmless-mutants.toml")).unwrap();
    let excuses = toml::from_str::<Harmless>(&text).unwrap().harmless;

    let mut listed = BTreeSet::new();
    for Excuse { challenge, solutions, safeguards, reason } in excuses {
        assert!(!reason.is_empty());
        for solution in &solutions {
            for safeguard in &safeguards {
                listed.insert(format!("{challenge}, {solution}: {safeguard}"));
            }
        }
    }
    listed
}

#[test]
#[ignore = "slow: make ci"]
fn every_mutant_fails_or_is_listed_as_harmless() {
    let listed = listed_as_harmless();

    let mut survivors = BTreeSet::new();
    let mut total = 0;
    for challenge in challenges() {
        for (index, stage) in challenge.stages.iter().enumerate() {
            for solution in &stage.solutions {
                for (safeguard, mutant) in mutants(&solution.design) {
                    // The rules undo a change to anything that isn't the reader's.
                    if challenge.prepare(&mutant).unwrap() == solution.design {
                        continue;
                    }

                    total += 1;
                    if grade(&challenge, index, &mutant).passed() {
                        let name = format!("{}, {}: {safeguard}", challenge.id, solution.name);
                        survivors.insert(name);
                    }
                }
            }
        }
    }

    let unlisted: Vec<_> = survivors.difference(&listed).collect();
    let outdated: Vec<_> = listed.difference(&survivors).collect();
    assert!(unlisted.is_empty(), "of {total} mutants, these pass but aren't listed: {unlisted:#?}");
    assert!(outdated.is_empty(), "these are listed but don't pass: {outdated:#?}");
}
