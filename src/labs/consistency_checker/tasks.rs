//! Challenges and predictions.

use super::Metric;
use super::params::{OperationKind, SLOTS};
use hb_sim::{Challenge, Outcome, Param, Prediction, Run};

pub(super) const CHALLENGES: &[Challenge] = &[
    Challenge::new("only-the-clock", "Sequential, not linearizable")
        .task("This history is linearizable. Move the bars so that it’s only sequentially consistent, without changing any operation or result.")
        .start("scenario=one-copy")
        .hint("Can a read return a value before the write of that value starts?")
        .solution("scenario=one-copy;cleo1-at=30ms")
        .lesson("Moving bars never affects sequential consistency. It ignores real time, so it even allows a read from the future.")
        .follow_up("no-clock")
        .check(check_only_sequential),
    Challenge::new("no-common-order", "Causal, not sequential")
        .task("Change the read results so that each client has a valid order but no single order works for all of them.")
        .start("scenario=one-copy")
        .hint("Have Ann and Cleo disagree about which write came first. That’s allowed only if Ben’s write doesn’t depend on Ann’s.")
        .solution("scenario=two-orders")
        .lesson("Writes that aren’t causally related can be seen in either order. A single read by the second writer creates the dependency.")
        .follow_up("reply-first")
        .check(check_only_causal),
];

pub(super) const PREDICTIONS: &[Prediction] = &[Prediction::new("during-the-write", Metric::Models.id())
    .question("Ann starts a slow write of x = 1. While it’s in flight, Ben reads 1. After that, but before Ann’s write completes, Cleo reads 0; later she reads 1. What is the strongest model that allows this history?")
    .run("scenario=quorum;at=0ms")
    .answers(&[
        (4, "Linearizable: a read during a write can return either value"),
        (3, "Sequential"),
        (2, "Causal"),
    ])
    .explanation("Ben read 1, so the write took effect before his read returned, and Cleo’s read starts after that. If you ignore real time, her first read can be ordered before everything else.")];

fn check_only_sequential(run: &Outcome<'_>) -> Result<(), String> {
    let initial = Run::scenario(run.run.lab, "one-copy");
    let is_unchanged = |key: Param<OperationKind>| {
        initial
            .as_ref()
            .is_some_and(|initial| initial.config.get(key) == run.value(key))
    };
    if !SLOTS.iter().all(|slot| is_unchanged(slot.kind)) {
        return Err("Don’t change the operations or their results.".to_owned());
    }
    match run.metric(Metric::Models)? {
        3 => Ok(()),
        _ => Err("The history is still linearizable.".to_owned()),
    }
}

fn check_only_causal(run: &Outcome<'_>) -> Result<(), String> {
    match run.metric(Metric::Models)? {
        2 => Ok(()),
        3.. => Err("A single order still works for every client.".to_owned()),
        _ => Err("Now the history isn’t even causally consistent.".to_owned()),
    }
}
