//! A register that stays available as long as a majority is.

use std::collections::BTreeSet;

use hb_theory::Micros;
use hb_theory::histories::{self, History, Kv, OperationResult, SearchLimits, Verdict, kv};
use serde_json::{Value, json};

use crate::failure::Result;
use crate::recording::millis;
use crate::run::{Execution, Operation};
use crate::{Check, Failure};

/// How long a node that can reach a majority may take to reply.
const TIMEOUT: Micros = Micros::from_secs(1);
const WRITE_BACK_RULE: &str =
    "A read has to make sure that a majority has its value before it returns.";
const ORDER_RULE: &str = "All nodes have to put concurrent writes in the same order.";

/// An operation as a call to a store of strings, which is what the linearizability checker models.
pub struct StoreCall {
    pub input: kv::Input,
    /// What it returned. This is ignored if the operation got no reply.
    pub output: Option<kv::Output>,
}

/// Reads from every node, and checks that the register is regular, or linearizable if `is_atomic`.
///
/// # Errors
/// Returns a failure if it isn't, or if a node that could reach a majority didn't reply.
pub fn check(run: &mut Execution<'_>, is_atomic: bool) -> Result {
    expect_majority_replies(run)?;

    // A write that a fault cut short has left the nodes different, which reading from one after
    // another can show.
    for node in run.nodes().chain([1]) {
        // Operations that touch would count as concurrent.
        run.run_for(Micros::from_millis(1), |_| false)?;
        run.request(node, json!({ "type": "read" }));
        expect_majority_replies(run)?;
    }

    let mut calls = Vec::new();
    for operation in &run.operations {
        calls.push(check_operation(run, operation)?);
    }
    if is_atomic { check_linearizability(run, calls) } else { Ok(()) }
}

/// Checks that every node replied in time, unless it or half of the nodes had an outage.
fn expect_majority_replies(run: &mut Execution<'_>) -> Result {
    let lacks_majority = |run: &Execution<'_>, operation: &Operation| {
        let affected: BTreeSet<_> =
            run.outages_during(operation, TIMEOUT).flat_map(|outage| &outage.nodes).collect();
        affected.contains(&operation.node) || 2 * affected.len() >= run.plan.nodes
    };
    let advice = "It could reach a majority the whole time. Go on as soon as a majority has \
        replied, without waiting for the rest.";
    run.expect_replies(TIMEOUT, lacks_majority, advice)
}

/// Checks an operation's reply on its own, and translates it for the linearizability checker.
fn check_operation(run: &Execution<'_>, operation: &Operation) -> Result<StoreCall> {
    if let Some(written) = operation.body["value"].as_u64() {
        let input = kv::Input::Put(written.to_string());
        return Ok(StoreCall { input, output: Some(kv::Output::Done) });
    }
    if operation.reply.is_none() {
        return Ok(StoreCall { input: kv::Input::Get, output: None });
    }

    let value: Option<u64> =
        run.field(operation, "value", "a number, or null before the first write")?;
    check_fresh(run, operation, value)?;

    // In the checker's store, a key that has never been written is the empty string.
    let text = value.map_or_else(String::new, |value| value.to_string());
    Ok(StoreCall { input: kv::Input::Get, output: Some(kv::Output::Text(text)) })
}

fn check_linearizability(run: &Execution<'_>, calls: Vec<StoreCall>) -> Result {
    let Some((read, expected)) = find_violation(run, calls)? else { return Ok(()) };

    let value = run.reply(read).and_then(|(reply, _)| reply["value"].as_u64());
    let headline = format!(
        "A read at n{} returned {}, which no order of the operations explains.",
        read.node,
        json!(value)
    );
    // Only the empty string, which stands for null, isn't a number.
    let expected = expected.parse().ok();
    let detail = explain_order(run, read, value, expected);
    Err(read.failure(Check::Linearizability, headline, &detail))
}

/// Explains a read that returned `value` where the operations before it call for `expected`.
fn explain_order(
    run: &Execution<'_>,
    read: &Operation,
    value: Option<u64>,
    expected: Option<u64>,
) -> String {
    let write_of =
        |value| run.operations_of("write").find(|write| write.body["value"].as_u64() == value);
    let reads_of = |value: Option<u64>| {
        let has_value = move |(reply, _): (&Value, _)| reply["value"].as_u64() == value;
        run.operations_of("read").filter(move |other| run.reply(other).is_some_and(has_value))
    };

    // An older value after a newer one needs no disagreement about their order.
    if let Some(newer) = write_of(expected)
        && newer.finished() > read.sent
        && write_of(value).is_none_or(|older| older.finished() < newer.sent)
        && let Some(earlier) = reads_of(expected).find(|other| other.finished() < read.sent)
    {
        return format!(
            "An earlier read at n{} had returned the newer value {}, while that write was \
             unfinished. {WRITE_BACK_RULE}",
            earlier.node,
            json!(expected)
        );
    }

    let fact =
        format!("The replies before it show that the value was already {}.", json!(expected));
    let writes: Vec<_> = [value, expected].into_iter().filter_map(write_of).collect();
    let was_cut_short = |write: &&&Operation| {
        write.reply.is_none() && run.crashed_between(write.node, write.sent, read.sent)
    };
    if let Some(write) = writes.iter().find(was_cut_short) {
        return format!(
            "{fact} n{} crashed before it finished writing {}, so check that it can’t use \
             that write’s version again.",
            write.node, write.body["value"]
        );
    }

    // Only a read that overlaps a write needs its write-back.
    let overlaps_write =
        |other: &Operation| writes.iter().any(|write| write.finished() > other.sent);
    if reads_of(value).chain(reads_of(expected)).any(overlaps_write) {
        format!("{fact} Check two rules. {WRITE_BACK_RULE} {ORDER_RULE}")
    } else {
        format!("{fact} Both writes had finished before either value was read. {ORDER_RULE}")
    }
}

/// Checks that no write came wholly between a read and the write that it returned (Lamport's
/// regular register).
fn check_fresh(run: &Execution<'_>, read: &Operation, value: Option<u64>) -> Result {
    let node = read.node;
    let shown = json!(value);

    let source = run.operations_of("write").find(|write| write.body["value"].as_u64() == value);
    if value.is_some() && source.is_none_or(|write| write.sent > read.finished()) {
        let headline = format!("A read at n{node} returned {shown}, which nobody had written.");
        return Err(read.failure(Check::Freshness, headline, ""));
    }

    let is_between = |write: &&Operation| {
        write.finished() < read.sent && source.is_none_or(|source| source.finished() < write.sent)
    };
    let Some(newer) = run.operations_of("write").find(is_between) else { return Ok(()) };

    let has_crashed =
        run.outages.iter().any(|outage| outage.is_crash && outage.from < read.finished());
    let advice = if has_crashed {
        "A node crashed, so check that it has both the value and its version on disk before it \
         replies."
    } else {
        "The write and the read each need a majority, a later write needs a higher version, and a \
         node must never replace a version with a lower one."
    };
    let headline = format!("A read at n{node} returned {shown}, which is stale.");
    let detail = format!(
        "n{} finished writing {} at {} ms, and the read began at {} ms. {advice}",
        newer.node,
        newer.body["value"],
        millis(newer.finished()),
        millis(read.sent)
    );
    Err(read.failure(Check::Freshness, headline, &detail))
}

/// Checks the linearizability of the run's operations, given one call for each. Returns the first
/// that can't be ordered, and the value that its key had.
///
/// # Errors
///
/// Fails if the history can't be checked, so that such a run never counts as a pass.
pub fn find_violation<'a>(
    run: &'a Execution<'_>,
    calls: Vec<StoreCall>,
) -> Result<Option<(&'a Operation, String)>> {
    // Each operation is its own process, whose number leads back to it.
    let numbered = (0..).zip(&run.operations).zip(calls);
    let operations = numbered.map(|((process, operation), StoreCall { input, output })| {
        let returned =
            operation.reply.zip(output).map(|((_, at), output)| OperationResult { at, output });
        let key = operation.body["command"]["key"].as_str().map(str::to_owned);
        histories::Operation { process, key, call: operation.sent, input, returned }
    });
    let unchecked = |detail: String| {
        Failure::new(Check::Linearizability, "This run could not be checked.", detail)
    };
    let history =
        History::new(operations.collect()).map_err(|error| unchecked(error.to_string()))?;

    let found = match histories::check(&Kv, &history, SearchLimits::default()).verdict {
        Verdict::Linearizable(_) => return Ok(None),
        Verdict::NotLinearizable(found) => found,
        Verdict::Unknown(_) => {
            let advice = "Too many requests were unanswered at once. Reply to each one sooner.";
            return Err(unchecked(advice.to_owned()));
        }
    };

    let culprit = &run.operations[history.operations()[found.operation].process as usize];
    let Some(attempt) = found.attempts.into_iter().next() else {
        return Err(unchecked("The checker found a violation, but no evidence for it.".to_owned()));
    };
    Ok(Some((culprit, attempt.state)))
}
