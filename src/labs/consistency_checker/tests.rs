//! Tests of the checker's verdicts and the validity of its explanations.

#![cfg(test)]

use proptest::prelude::*;

use super::conflict::Conflict;
use super::params::{END_MS, PARAMETERS};
use super::{Checker, LAB, Model, OpSet, Operation};
use hb_sim::{Config, History, World, link};

fn check(run: &str, expected: &str) {
    let history = History::<Checker>::simulate(&link::decode_strict(&LAB, run).unwrap());
    assert_eq!(history.last().outcome().unwrap(), expected);
}

#[test]
fn rejects_stale_read_unless_concurrent() {
    check(
        "scenario=stale-read",
        "Not linearizable: Cleo’s R(y) = 0 must precede Ben’s W(y,1), but starts 10 ms after the latter completes.",
    );
    check(
        "cleo1-at=70ms",
        "Linearizable: every operation has a linearization point inside its bar, and that order explains every read.",
    );
}

#[test]
fn rejects_read_from_future_write() {
    check(
        "scenario=one-copy;ann2-at=22ms;ann2-duration=10ms",
        "Not linearizable: Ben’s W(y,1) must precede Ann’s R(y) = 1, but starts 18 ms after the latter completes.",
    );
}

#[test]
fn rejects_reply_before_question() {
    check(
        "scenario=reply-first",
        "Not causal: Cleo’s R(x) = 0 must precede Ann’s W(x,1), but a chain of 4 dependencies orders it later.",
    );
}

#[test]
fn causal_allows_different_orders() {
    let prefix = "Causal: each client has an order that explains its reads.";
    check(
        "scenario=two-orders",
        &format!("{prefix} Cleo’s is W(y,1), R(y) = 1, R(x) = 0, W(x,1)."),
    );
    check(
        "scenario=two-orders;client=ann",
        &format!("{prefix} Ann’s is W(x,1), R(y) = 0, W(y,1)."),
    );
}

#[test]
fn rejects_unwritten_value() {
    check(
        "model=pram;ben1=x2",
        "Not PRAM: Ben’s R(x) = 2 returns a value that was never written.",
    );
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn every_history_has_order_or_conflict(
        numbers in prop::collection::vec(0..1_000_000_i64, PARAMETERS.len()),
    ) {
        let mut config = Config::defaults(PARAMETERS);
        for (parameter, number) in PARAMETERS.iter().zip(numbers) {
            let (min, max) = parameter.range();
            config.set(parameter.id, min + number % (max - min + 1)).unwrap();
        }
        let ops = Operation::from_config(&config);
        prop_assert!(ops.iter().all(|op| 0 <= op.start && op.end <= END_MS));
        prop_assert!(ops.windows(2).all(|pair| !pair[0].precedes_in_program_order(&pair[1]) || pair[0].end < pair[1].start));
        // Exclude reads of unwritten values, which would otherwise be the conflict in almost every
        // case.
        let subset = OpSet::matching(&ops, |op| op.is_write || op.value == 0 || ops.iter().any(|write| write.is_read_by(op)));
        for model in Model::ALL {
            let conflict = Conflict::find(model, &ops, subset);
            prop_assert_eq!(conflict.is_none(), model.find_order(&ops, subset, 0).is_some());
            let cycle = conflict.map(|conflict| conflict.cycle).unwrap_or_default();
            let mut pairs = cycle.iter().zip(cycle.iter().cycle().skip(1));
            prop_assert!(pairs.all(|(edge, next)| edge.to == next.from));
        }
    }
}
