//! The lab `consistency-checker` as data: scenarios, probes, and what it is checked against.

use super::setting::PARAMETERS;
use super::tasks::{CHALLENGES, PREDICTIONS};
use super::world::Checker;
use crate::sim::{CloseUp, Lab, MS, Probe, Reference, Scenario, Symptom};

/// The lab.
pub static LAB: Lab = Lab {
    question: "Three clients got these answers. Could a single copy of the data have given them?",
    parameters: PARAMETERS,
    knobs: &["model"],
    close_ups: &[CloseUp::new(
        "cleo1-at",
        "Cleo calls R(y) at",
        (40 * MS, 98 * MS),
    )],
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    ..Lab::of::<Checker>(
        "consistency-checker",
        "Linearizable: is there an order?",
        "Reads and writes of a few clients are bars on a line of time. Pull them, and press a read to change its answer: four models say whether they allow it, with the order that proves it or the circle that rules it out.",
    )
};

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("stale-read", "A read that comes too late")
        .try_first("Ben’s write has returned, and Cleo still reads y = 0: pull her bar to the left until it reaches his, or press her answer."),
    Scenario::new("one-copy", "As if there were one copy")
        .run("ann2=y1;cleo1=y1")
        .try_first("Every bar has its instant: press the answers, and find the only one that may also return 0."),
    Scenario::new("no-clock", "An order against the clock")
        .run("cleo2=x0;model=sequential")
        .try_first("Cleo sees nothing of two finished writes, and sequential consistency does not mind: look where her points are."),
    Scenario::new("two-orders", "Each has an order of her own")
        .run("ben1=x0;cleo1=y1;cleo2=x0;model=causal")
        .try_first("For Cleo y was written first, for Ann x: press their names, and then ask for one order with “sequential”."),
    Scenario::new("reply-first", "A reply without its question")
        .run("ann2=y1;cleo1=y1;cleo2=x0;model=causal")
        .try_first("A chain leads from Ann’s write to the read that misses it: break the chain by changing what Ben read."),
    Scenario::new("quorum", "Quorums overlap, and it is not enough")
        .run("ann1-at=20ms;ann1-takes=58ms;ann2=none;ben2=none;cleo1=x0;cleo1-at=56ms;cleo2=x1")
        .try_first("No read misses a finished write, which is all that W + R > N promises, and yet there is no order: pull Ben’s read to the right."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("A test says that the history is not linearizable")
        .run("scenario=stale-read")
        .seen("Two operations are enough: a write that has returned, and a later read that misses it."),
    Symptom::new("Not causal: a history in which the reply comes before its message")
        .run("scenario=reply-first")
        .seen("Each writer’s own order is kept, and a chain through a second client is not."),
];

const PROBES: &[Probe] = &[
    Probe::new("models", "Models that allow it")
        .help("4 if it is linearizable, 3 if sequential, 2 if causal, 1 if no more than PRAM."),
    Probe::new("blamed", "Operations that cannot be ordered").help(
        "The fewest that the chosen model refuses, each read with its write; 0 if it allows all.",
    ),
];

const REFERENCES: &[Reference] = &[
    Reference::new("Two writes of x and two readers: they agree on the order; they disagree; they disagree, and the second writer had read the first")
        .source("Tanenbaum and van Steen, Distributed Systems, the examples of sequential and causal consistency; Tanenbaum, Distributed Operating Systems, that of PRAM")
        .published("sequential; causal and not sequential; PRAM and not causal"),
    Reference::new("Verdicts on 4,802 histories of four operations and 200 of six")
        .source("The definitions (Lamport 1979; Lipton and Sandberg 1988; Herlihy and Wing 1990; Ahamad and others 1995), by trying every permutation")
        .published("four verdicts for each"),
];
