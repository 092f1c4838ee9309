//! The lab `fencing` as data, and what it is checked against.

use super::protocol::Fencing;
use super::{parameters, scenarios, tasks};
use crate::sim::search::Limits;
use crate::sim::{CloseUp, Lab, Probe, Reference};

/// The lab.
pub static LAB: Lab = Lab {
    question: "You hold the lock, and then you write. What can go wrong in between?",
    parameters: parameters::ALL,
    overruled: parameters::overruled,
    slowed: 1,
    knobs: &["pause", "ttl"],
    close_ups: &[
        // As long as the picture is in the first run.
        CloseUp::new("pause", "c1 stands still for", (0, 18_000_000)),
    ],
    scenarios: scenarios::ALL,
    symptoms: scenarios::SYMPTOMS,
    challenges: tasks::CHALLENGES,
    predictions: tasks::PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    at_stake: Some(&["trusting-lost", "fenced-lost", "comparing-lost"]),
    // Timers that run out at any moment are trouble enough.
    limits: Limits {
        drops: 0,
        crashes: 0,
        requests: 0,
        ..Limits::USUAL
    },
    ..Lab::of_protocol::<Fencing>(
        "fencing",
        "Fencing: the write that comes too late",
        "Two clients change one balance under a lock that expires. One of them is paused, and goes on as if the lock were still its own. Three accounts get the same writes: one trusts everybody, one compares fencing tokens, one compares versions.",
    )
};

const PROBES: &[Probe] = &[
    Probe::new("trusting", "Trusting account (€)")
        .help("What the account that trusts everybody holds at the end, in euros."),
    Probe::new("fenced", "Fenced account (€)")
        .help("What the account that compares tokens holds at the end, in euros."),
    Probe::new("comparing", "Comparing account (€)")
        .help("What the account that compares versions holds at the end, in euros."),
    Probe::new("lost", "Lost money (€)")
        .help("What the trusting account has taken and does not hold, in euros."),
    Probe::new("after-expiry", "Writes after expiry")
        .help("Writes that some account took after their writer’s lock had run out."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("A client is paused for longer than its lock lives, and then writes")
        .source("Kleppmann 2016, “Making the lock safe with fencing”")
        .published("the write is taken; with tokens, 33 is refused after 34")
        .reached("the same: 30 € are lost, and with tokens nothing is"),
    Reference::new("Redlock on A to E: c1 has A, B and C, and the clock of C jumps")
        .source("Kleppmann 2016, “Breaking Redlock with bad timings”")
        .published("both clients believe that they have the lock")
        .reached("the same, from 2.1 s on"),
    Reference::new("Redlock: a client is paused while the answers are on their way to it")
        .source("Sanfilippo 2016, “Is Redlock safe?”")
        .published("its second look at the clock has it refuse the lock")
        .reached("the same; without that look both clients have it"),
    Reference::new("For how long a Redlock of 10 s is good that took 65 ms to get")
        .source("redlock-rb, lock")
        .published("9833 ms")
        .reached("9833 ms"),
    Reference::new(
        "Two clients that ask for the lock three times at most, in every order of events",
    )
    .source("Kleppmann 2016: a storage that checks tokens takes no late write")
    .published("no late write")
    .reached("none in 60,616 states; without tokens one after 11 steps")
    .tolerance("no exception"),
];
