//! Challenges and predictions.

use super::operation;
use super::{Metric, Model, OpSet};
use hb_sim::{Challenge, Outcome, Prediction, Run};

pub(super) const CHALLENGES: &[Challenge] = &[
    Challenge::new("only-the-clock", "Sequential, not linearizable")
        .task("This history is linearizable. Move the bars so that it’s only sequentially consistent, without changing any operation or result.")
        .start("scenario=linearizable;view=bars")
        .hint("Can a read return a value before the write of that value starts?")
        .solution("input=a:wx1:0-20,a:ry1:60-90,b:rx1:30-40,b:wy1:50-70,c:ry1:30-40,c:rx1:100-110")
        .lesson("Moving bars never affects sequential consistency. It ignores real time, so it even allows a read from the future.")
        .follow_up("sequential")
        .check(check_only_sequential),
    Challenge::new("no-common-order", "Causal, not sequential")
        .task("Change the read results so that each client has a valid order but no single order works for all of them.")
        .start("scenario=linearizable")
        .hint("Have Ann and Cleo disagree about which write came first. That’s allowed only if Ben’s write doesn’t depend on Ann’s.")
        .solution("scenario=two-orders")
        .lesson("Writes that aren’t causally related can be seen in either order. A single read by the second writer creates the dependency.")
        .follow_up("reply-first")
        .check(check_only_causal),
    Challenge::new("writes-out-of-order", "Break monotonic writes")
        .task("Add operations and change results until monotonic writes is the only session guarantee that fails.")
        .start("scenario=build;model=monotonic-writes")
        .hint("Have Ann write y after x. What could Cleo read that shows the second write arrived without the first?")
        .solution("input=a:wx1:0-16,b:rx1:24-36,a:wy1:42-52,c:ry1:58-68,c:rx0:74-84;model=monotonic-writes")
        .lesson("The writer sees nothing wrong. Monotonic writes protects other clients, so it depends on the order in which replicas apply writes.")
        .check(check_only_monotonic_writes),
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

/// Returns the strongest model in the hierarchy that allows the history.
fn strongest_model(run: &Outcome<'_>) -> Result<Option<Model>, String> {
    let ops = operation::parse(run.run.config.input())?;
    let all = OpSet::matching(&ops, |_| true);
    Ok(Model::HIERARCHY.into_iter().find(|model| model.allows(&ops, all)))
}

fn check_only_sequential(run: &Outcome<'_>) -> Result<(), String> {
    let results = |run: &Run| -> Vec<String> {
        operation::parse(run.config.input())
            .iter()
            .flatten()
            .map(operation::Operation::name)
            .collect()
    };
    if Run::scenario(run.run.lab, "linearizable")
        .is_none_or(|initial| results(&initial) != results(run.run))
    {
        return Err("Don’t change the operations or their results.".to_owned());
    }
    match strongest_model(run)? {
        Some(Model::Sequential) => Ok(()),
        Some(Model::Linearizable) => Err("The history is still linearizable.".to_owned()),
        _ => Err("Now it isn’t sequential either. Restore each client’s program order.".to_owned()),
    }
}

fn check_only_causal(run: &Outcome<'_>) -> Result<(), String> {
    match strongest_model(run)? {
        Some(Model::Causal) => Ok(()),
        Some(Model::Linearizable | Model::Sequential) => {
            Err("A single order still works for every client.".to_owned())
        }
        _ => Err("Now the history isn’t even causally consistent.".to_owned()),
    }
}

fn check_only_monotonic_writes(run: &Outcome<'_>) -> Result<(), String> {
    let ops = operation::parse(run.run.config.input())?;
    let fails = |model: &Model| !model.allows(&ops, OpSet::matching(&ops, |_| true));
    if !fails(&Model::MonotonicWrites) {
        return Err("No client sees another’s writes out of order yet.".to_owned());
    }
    let others = [Model::ReadYourWrites, Model::MonotonicReads, Model::WritesFollowReads];
    others
        .into_iter()
        .find(fails)
        .map_or(Ok(()), |other| Err(format!("The history also violates {}.", other.name())))
}
