//! Compares state counts and depths with TLC's results for published specifications. TLC counts the
//! initial state as depth 1, whereas the built-in checker counts steps.

use hb_sim::model_check::{CheckStatus, DynModelChecker as _, Limits};
use hb_sim::specs::{ChangRoberts, Mutex, SPECS, TCommit, TwoPhase};
use hb_sim::{History, Lab, Micros, World as _, link};

use super::{assert_matches_stateright, run, search};

fn spec(id: &str) -> &'static Lab {
    SPECS.iter().find(|lab| lab.id == id).unwrap()
}

/// `TwoPhase` models the network as a set, so delivered messages stay in it.
const RETAIN_MESSAGES: Limits = Limits { redelivery: true, ..Limits::EXHAUSTIVE };

#[test]
fn two_phase_commit_matches_tlc() {
    let checker = search::<TwoPhase>(&run(spec("two-phase"), &[]), RETAIN_MESSAGES);
    assert_eq!(checker.status(), CheckStatus::Holds);
    assert_eq!((checker.states(), checker.depth() + 1), (288, 11));
}

#[test]
fn transaction_commit_matches_tlc() {
    let checker = search::<TCommit>(&run(spec("t-commit"), &[]), Limits::EXHAUSTIVE);
    assert_eq!(checker.status(), CheckStatus::Holds);
    assert_eq!((checker.states(), checker.depth() + 1), (34, 7));
}

/// The specification allows any set of initiators, and each set has its own states.
#[test]
fn ring_election_matches_tlc() {
    let mut states = 0;
    let mut depth = 0;
    for initiators in 0..8 {
        let run = run(spec("chang-roberts"), &[("initiators", initiators)]);
        let checker = search::<ChangRoberts>(&run, Limits::EXHAUSTIVE);
        assert_eq!(checker.status(), CheckStatus::Holds);
        states += checker.states();
        depth = depth.max(checker.depth() + 1);
    }
    assert_eq!((states, depth), (137, 10));
}

#[test]
fn state_counts_match_stateright() {
    assert_matches_stateright::<TwoPhase>(&run(spec("two-phase"), &[]), RETAIN_MESSAGES);
    assert_matches_stateright::<TCommit>(&run(spec("t-commit"), &[]), Limits::EXHAUSTIVE);
    assert_matches_stateright::<ChangRoberts>(&run(spec("chang-roberts"), &[]), Limits::EXHAUSTIVE);
    // With clocks bounded at 6, the published 724,274 states take minutes in a debug build.
    // `lab explore lamport-mutex` finds them in seconds.
    assert_matches_stateright::<Mutex>(
        &run(spec("lamport-mutex"), &[("clock", 3)]),
        Limits::EXHAUSTIVE,
    );
}

#[test]
fn fault_exploration_matches_stateright() {
    let limits = Limits { drops: 1, crashes: 1, duplicates: 1, ..Limits::EXHAUSTIVE };
    assert_matches_stateright::<TwoPhase>(&run(spec("two-phase"), &[("managers", 2)]), limits);
}

#[test]
fn finds_shortest_replayable_counterexample() {
    let checker = search::<Mutex>(&run(spec("lamport-mutex"), &[("wait", 0)]), Limits::EXHAUSTIVE);
    let CheckStatus::Violated(violation) = checker.status() else {
        panic!("{:?}", checker.status());
    };
    // Two requests and two entries into the critical section.
    assert_eq!((violation.property, violation.steps), ("mutual-exclusion", 4));
    let decoded = link::decode(spec("lamport-mutex"), &link::encode(&violation.run));
    assert_eq!(decoded.notices, []);
    let history = History::<hb_sim::protocol::Cluster<Mutex>>::simulate(&decoded.run);
    let verdict = &history.verdicts()[0];
    assert!(verdict.violation.is_some(), "{}", history.transcript());
    assert!(!history.last().members().is_empty());
    assert_eq!(history.last().queue().next_at(), None, "no events should be scheduled");
}

#[test]
fn finds_violation_in_initial_state() {
    let checker = search::<Mutex>(&run(spec("lamport-mutex"), &[("wait", 0)]), Limits::EXHAUSTIVE);
    let CheckStatus::Violated(mut first) = checker.status() else {
        panic!("{:?}", checker.status());
    };

    // Search again from the end of the counterexample, where two processes hold the lock.
    first.run.cursor = Micros::END;
    let checker = search::<Mutex>(&first.run, Limits::EXHAUSTIVE);

    let CheckStatus::Violated(second) = checker.status() else {
        panic!("{:?}", checker.status());
    };
    assert_eq!((second.property, second.steps, checker.states()), ("mutual-exclusion", 0, 1));
}

#[test]
fn gives_up_at_state_limit() {
    let limits = Limits { states: 100, ..Limits::EXHAUSTIVE };
    let checker = search::<Mutex>(&run(spec("lamport-mutex"), &[]), limits);
    assert_eq!((checker.status(), checker.states()), (CheckStatus::Inconclusive, 100));
    // The search was exhaustive up to the depth it reports as covered.
    let covered_limits = Limits { depth: checker.coverage().depth, ..Limits::EXHAUSTIVE };
    let shallow = search::<Mutex>(&run(spec("lamport-mutex"), &[]), covered_limits);
    assert_eq!(shallow.status(), CheckStatus::Holds);
    assert!((2..=100).contains(&shallow.states()), "{}", shallow.states());
}
