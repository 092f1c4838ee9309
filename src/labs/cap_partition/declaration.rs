//! The lab `cap-partition` as data: scenarios, probes, and what it is checked against.

use super::bank::Bank;
use super::setting::PARAMETERS;
use super::tasks::{CHALLENGES, PREDICTIONS};
use crate::sim::{Lab, Probe, Reference, Scenario, Symptom};

/// The lab.
pub static LAB: Lab = Lab {
    question: "A site is cut off, and somebody there asks for the balance. Answer, or refuse?",
    parameters: PARAMETERS,
    slowed: 60,
    knobs: &["writes", "reads"],
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    ..Lab::of::<Bank>(
        "cap-partition",
        "Three phones and a pair of scissors",
        "One account has a copy in each of three sites. Cut the links between them, and choose whom a payment and a read of the balance wait for: somebody gets an old answer, or none.",
    )
};

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("answer", "Everybody is answered")
        .try_first("West has paid, and East is shown money that is gone: look for a setting in which all three are answered, and rightly."),
    Scenario::new("refuse", "The small side refuses")
        .run("writes=majority;reads=majority")
        .try_first("Nobody is told anything wrong, and East is told nothing: cut the last link too, and then mend them one by one."),
    Scenario::new("half", "A majority, and still stale")
        .run("writes=majority")
        .try_first("Two of three sites have confirmed the payment, and East shows the old balance all the same: see whom a read waits for."),
    Scenario::new("one-link", "One link of three")
        .run("writes=majority;reads=majority;north-east=whole")
        .try_first("West and East cannot talk, and each has a majority with North: let North–East pass messages one way only."),
    Scenario::new("twice", "Paid on both sides")
        .run("second=on;heals=on")
        .try_first("$400 were paid out of $300, and after the cut all copies agree on $100: have the merge keep every payment."),
    Scenario::new("whole", "No cut, and still a price")
        .run("writes=majority;reads=majority;north-east=whole;west-east=whole;pause=10ms")
        .picture("waits")
        .try_first("Nothing is cut, and every request waits for another site: let both need their own site only, and see who is too early."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("One region gets errors during a network partition although its servers run")
        .run("scenario=refuse")
        .seen("The site that reaches no majority refuses, and the two others go on."),
    Symptom::new("Old data in one region although writes go to a majority")
        .run("scenario=half")
        .seen("A read of the own copy does not meet the majority that has the write."),
    Symptom::new("Balance is wrong after a split brain has healed")
        .run("scenario=twice")
        .seen(
            "Both sides paid, and the merge keeps the newer balance and forgets the other payment.",
        ),
];

const PROBES: &[Probe] = &[
    Probe::new("wrong", "Wrong answers").help("Answers that a single copy would not have given."),
    Probe::new("errors", "Errors").help("Requests for which too few sites replied in time."),
    Probe::new("shown", "Balances shown").help("Reads that were answered, rightly or not."),
    Probe::new("payments", "Payments made").help("The account covers one."),
    Probe::new("longest", "Longest wait (ms)").help("From a request to its answer or error."),
    Probe::new("east", "East’s copy at the end ($)").help("The balance that is stored there."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("Runs in which everybody is answered and the history is linearizable, though no message can get from West to East: all 16 pairs of rules in all 24 such networks")
        .source("Gilbert and Lynch 2002, theorem 1")
        .published("none")
        .reached("none of 384"),
    Reference::new("Runs without a cut in which a read right after a payment is right, though both together take less than one message: all 16 pairs of rules, at round trips from 2 to 100 ms")
        .source("Lipton and Sandberg 1988; Golab 2018, “Proving PACELC”")
        .published("none")
        .reached("none of 800"),
    Reference::new("A payment and a read that need a majority, with a round trip of 60 ms and 2 ms of work")
        .source("Closed form: the work and two round trips, the work and one")
        .published("122 ms; 62 ms"),
];
