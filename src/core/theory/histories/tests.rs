//! Tests against published histories with known verdicts, and property tests.

#![cfg(test)]

mod generated;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use super::cas_register::{Input, Output};
use super::linearizability::LinearizationPoint;
use super::witness::{self, ReadsFrom, Role};
use super::{
    CasRegister, History, Kv, Operation, OperationResult, Register, SearchLimits, Specification,
    Verdict, check, kv, parse, write,
};
use crate::time::Micros;

/// Returns whether a history is linearizable. Panics if the verdict is unknown.
fn is_linearizable<S: Specification>(
    specification: &S,
    history: &History<S::Input, S::Output>,
) -> bool {
    match check(specification, history, SearchLimits::default()).verdict {
        Verdict::Linearizable(points) => {
            replay(specification, history, &points);
            true
        }
        Verdict::NotLinearizable(_) => false,
        Verdict::Unknown(_) => panic!("the bound was reached"),
    }
}

/// Validates a linearization against the definition: every completed operation appears exactly
/// once, within its interval and in time order, and produces the output that the specification
/// requires.
fn replay<S: Specification>(
    specification: &S,
    history: &History<S::Input, S::Output>,
    points: &[LinearizationPoint],
) {
    let operations = history.operations();
    let mut states = BTreeMap::new();
    let mut linearized = vec![false; operations.len()];
    assert!(points.is_sorted_by_key(|point| point.at));

    for LinearizationPoint { operation, at } in points {
        assert!(!linearized[*operation]);
        linearized[*operation] = true;

        let Operation { key, call, input, returned, .. } = &operations[*operation];
        assert!(call <= at && returned.as_ref().is_none_or(|returned| *at <= returned.at));

        let state = states.entry(key).or_insert_with(|| specification.init());
        let output = returned.as_ref().map(|returned| &returned.output);
        *state = specification.step(state, input, output).unwrap();
    }

    for (operation, linearized) in operations.iter().zip(linearized) {
        assert!(linearized || operation.returned.is_none());
    }
}

fn is_cas_linearizable(history: &History<Input, Output>) -> bool {
    is_linearizable(&CasRegister::default(), history)
}

#[test]
#[ignore = "needs the reference corpus; run `make corpus CORPUS=<dir>`"]
fn corpus_etcd_histories_match_published_verdicts() {
    let dir = crate::corpus::path("histories");
    let dir = dir.join("etcd");
    let expected = fs::read_to_string(dir.join("expected.txt")).unwrap();

    let mut actual = String::new();
    for line in expected.lines() {
        let number: u32 = line.split(' ').next().unwrap().parse().unwrap();
        let text = fs::read_to_string(dir.join(format!("etcd_{number:03}.log"))).unwrap();
        let verdict = is_cas_linearizable(&parse::jepsen::<CasRegister>(&text).unwrap());
        actual += &format!("{number} {verdict}\n");
    }

    assert_eq!(actual.lines().count(), 68);
    assert_eq!(actual, expected);
}

/// Lists the files in a directory.
fn files(dir: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(dir).unwrap();
    entries.map(|entry| entry.unwrap().path()).collect()
}

#[test]
#[ignore = "needs the reference corpus; run `make corpus CORPUS=<dir>`"]
fn corpus_kv_histories_match_verdict_in_file_name() {
    let dir = crate::corpus::path("histories");
    let files = files(&dir.join("kv"));
    assert_eq!(files.len(), 2);

    for file in files {
        let history = parse::porcupine_kv(&fs::read_to_string(&file).unwrap()).unwrap();
        let expected = file.to_string_lossy().ends_with("ok.txt");
        assert_eq!(is_linearizable(&Kv, &history), expected, "{}", file.display());
    }
}

#[test]
#[ignore = "needs the reference corpus; run `make corpus CORPUS=<dir>`"]
fn corpus_published_cas_histories_are_linearizable() {
    let dir = crate::corpus::path("histories");
    let files = files(&dir.join("cas-register"));
    assert_eq!(files.len(), 40);

    for file in files {
        let history = parse::edn::<CasRegister>(&fs::read_to_string(&file).unwrap()).unwrap();
        assert!(is_cas_linearizable(&history), "{}", file.display());

        let written = write::edn::<CasRegister>(&history);
        let parsed = parse::edn::<CasRegister>(&written);
        assert_eq!(parsed, Ok(history), "{}", file.display());
    }
}

fn input() -> impl Strategy<Value = Input> {
    prop_oneof![
        Just(Input::Read),
        (0..3_i64).prop_map(Input::Write),
        (0..3_i64, 0..3_i64).prop_map(|(old, new)| Input::Cas(Some(old), new)),
    ]
}

/// Generates an input with an output of the matching kind.
fn input_and_output() -> impl Strategy<Value = (Input, Output)> {
    let value = prop::option::of(0..3_i64);
    (input(), value, any::<bool>()).prop_map(|(input, value, matched)| {
        let output = match input {
            Input::Read => Output::Value(value),
            Input::Cas(..) if !matched => Output::Mismatch,
            Input::Write(_) | Input::Cas(..) => Output::Written,
        };
        (input, output)
    })
}

/// Applies an input to a register sequentially, returning the output and the next state.
fn apply(state: Option<i64>, input: Input) -> (Output, Option<i64>) {
    match input {
        Input::Read => (Output::Value(state), state),
        Input::Write(value) => (Output::Written, Some(value)),
        Input::Cas(old, new) if state == old => (Output::Written, Some(new)),
        Input::Cas(..) => (Output::Mismatch, state),
    }
}

/// Generates operations on two keys that take effect sequentially, 10 µs apart. Calls and returns
/// are up to 40 µs before and after the effect. On average, `pending_tenths` out of ten operations
/// never return.
fn linearizable_history(pending_tenths: i32) -> impl Strategy<Value = History<Input, Output>> {
    let step = (input(), select(vec!["a", "b"]), 0..40_u64, 1..40_u64, 0..10);
    vec(step, 0..40).prop_map(move |steps| {
        let mut states = BTreeMap::new();
        let mut operations = Vec::new();
        for (process, (input, key, before, after, roll)) in (0..).zip(steps) {
            let at = 50 + 10 * u64::from(process);
            let state = states.entry(key).or_insert(None);
            let (output, next) = apply(*state, input);
            *state = next;

            operations.push(Operation {
                process,
                key: Some(key.to_owned()),
                call: Micros(at - before),
                input,
                returned: (roll >= pending_tenths)
                    .then_some(OperationResult { at: Micros(at + after), output }),
            });
        }
        History::new(operations).unwrap()
    })
}

/// Generates up to seven operations with arbitrary times and outputs.
fn arbitrary_history() -> impl Strategy<Value = History<Input, Output>> {
    let duration = prop::option::weighted(0.8, 0..8_u64);
    vec((input_and_output(), 0..12_u64, duration), 0..8).prop_map(|specs| {
        let operations =
            (0..).zip(specs).map(|(process, ((input, output), call, duration))| Operation {
                process,
                key: None,
                call: Micros(call),
                input,
                returned: duration
                    .map(|duration| OperationResult { at: Micros(call + duration), output }),
            });
        History::new(operations.collect()).unwrap()
    })
}

/// Checks by brute force, straight from the definition, whether the remaining operations can be
/// linearized.
fn brute_force(remaining: &[&Operation<Input, Output>], state: Option<i64>) -> bool {
    let returns = remaining.iter().filter_map(|operation| operation.returned.as_ref());
    let Some(deadline) = returns.map(|returned| returned.at).min() else {
        return true;
    };
    remaining.iter().enumerate().any(|(index, next)| {
        let output = next.returned.as_ref().map(|returned| &returned.output);
        let after = CasRegister::default().step(&state, &next.input, output);
        let mut rest = remaining.to_vec();
        rest.remove(index);
        next.call <= deadline && after.is_some_and(|after| brute_force(&rest, after))
    })
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 500,
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn sequential_execution_is_linearizable(history in linearizable_history(1)) {
        prop_assert!(is_cas_linearizable(&history));
    }

    #[test]
    fn search_agrees_with_brute_force(history in arbitrary_history()) {
        let all: Vec<_> = history.operations().iter().collect();
        prop_assert_eq!(is_cas_linearizable(&history), brute_force(&all, None));
    }

    /// The witness must fail on its own, and also in the whole history with every other result
    /// ignored, which rules out a violation that was created by deleting a write.
    #[test]
    fn witness_is_sound(history in arbitrary_history()) {
        let register = CasRegister::default();
        let verdict = check(&register, &history, SearchLimits::default()).verdict;
        let Verdict::NotLinearizable(counterexample) = verdict else {
            return Ok(());
        };

        let witness = witness::find(&register, &history, counterexample.operation).unwrap();
        prop_assert!(witness.is_minimal);

        for keeps_other_writes in [false, true] {
            let relax = |(index, op): (usize, &Operation<Input, Output>)| {
                let output = op.returned.as_ref().map(|returned| &returned.output);
                let input = match witness.operations.get(&index) {
                    Some(Role::Result) => op.input,
                    None if !keeps_other_writes => return None,
                    _ => CasRegister::effect(&op.input, output)?,
                };
                Some(Operation { input, ..op.clone() })
            };
            let relaxed: Vec<_> =
                history.operations().iter().enumerate().filter_map(relax).collect();
            prop_assert!(!brute_force(&relaxed.iter().collect::<Vec<_>>(), None));
        }
    }

    #[test]
    fn stale_read_is_never_linearizable(
        history in linearizable_history(0),
        stale in prop::option::of(0..3_i64),
    ) {
        let mut operations = history.operations().to_vec();
        let operation = |process, call, input, output| Operation {
            process,
            key: Some("a".to_owned()),
            call: Micros(call),
            input,
            returned: Some(OperationResult { at: Micros(call + 10), output }),
        };
        operations.push(operation(100, 1_000, Input::Write(3), Output::Written));
        operations.push(operation(101, 1_020, Input::Read, Output::Value(stale)));
        let index = operations.len() - 1;
        let history = History::new(operations).unwrap();

        let verdict = check(&CasRegister::default(), &history, SearchLimits::default()).verdict;

        let Verdict::NotLinearizable(counterexample) = verdict else {
            return Err(TestCaseError::fail("the stale read was not found"));
        };
        prop_assert_eq!(counterexample.operation, index);
        let states: Vec<_> = counterexample.attempts.iter().map(|attempt| attempt.state).collect();
        prop_assert_eq!(states, [Some(3)]);
    }

    #[test]
    fn round_trip_preserves_verdict(history in arbitrary_history()) {
        let written = write::edn::<CasRegister>(&history);
        let parsed = parse::edn::<CasRegister>(&written).unwrap();
        prop_assert_eq!(is_cas_linearizable(&parsed), is_cas_linearizable(&history));
    }

    #[test]
    fn parsers_never_panic_on_arbitrary_text(text in any::<String>()) {
        run_all_parsers(&text);
    }

    #[test]
    fn parsers_never_panic_on_history_fragments(fragments in vec(select(FRAGMENTS), 0..60)) {
        run_all_parsers(&fragments.concat());
    }

    #[test]
    fn kv_strings_round_trip(texts in vec((any::<String>(), any::<String>()), 0..10)) {
        let operations = (0..).zip(texts).map(|(process, (key, text))| Operation {
            process,
            key: Some(key),
            call: Micros(u64::from(process)),
            input: kv::Input::Append(text),
            returned: None,
        });
        let history = History::new(operations.collect()).unwrap();
        let written = write::edn::<Kv>(&history);
        prop_assert_eq!(parse::porcupine_kv(&written), Ok(history));
    }
}

/// Pieces of valid syntax. Random sequences of them get further into the parsers than random text.
const FRAGMENTS: &[&str] = &[
    "INFO  jepsen.util - ",
    "1",
    "-2",
    "99999999999999999999",
    "\t",
    " ",
    "\n",
    ":invoke",
    ":ok",
    ":fail",
    ":info",
    ":read",
    ":write",
    ":cas",
    ":get",
    ":append",
    "nil",
    "[1 2]",
    "{",
    "}",
    "[",
    "]",
    "(",
    ")",
    "#",
    "#{",
    "#_",
    "\"",
    "\\",
    "\"x\"",
    ";",
    ",",
    ":process ",
    ":type ",
    ":f ",
    ":value ",
    ":key ",
    ":time ",
    ":",
    "é",
    "{:process 1, :type :invoke, :f :read, :value nil, :key \"a\"}",
    "{:process 1, :type :ok, :f :read, :value 1, :key \"a\"}",
];

fn run_all_parsers(text: &str) {
    let _register = parse::jepsen::<Register>(text);
    let _cas = parse::jepsen::<CasRegister>(text);
    let _register = parse::edn::<Register>(text);
    let _cas = parse::edn::<CasRegister>(text);
    let _kv = parse::edn::<Kv>(text);
    let _kv = parse::porcupine_kv(text);
}

/// Builds a register operation without a key.
pub(super) fn register_operation<I, O>(
    process: u32,
    call: u64,
    input: I,
    returned: Option<(u64, O)>,
) -> Operation<I, O> {
    Operation {
        process,
        key: None,
        call: Micros(call),
        input,
        returned: returned.map(|(at, output)| OperationResult { at: Micros(at), output }),
    }
}
