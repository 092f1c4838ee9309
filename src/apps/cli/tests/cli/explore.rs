//! Tests for `lab explore`.

use crate::helpers::{assert_rejected, run_json, run_stdout};

#[test]
fn matches_published_state_counts() {
    for (spec, states, depth) in [("two-phase", 288, 11), ("t-commit", 34, 7)] {
        let report = run_json(&["explore", spec, "--json"]);

        assert_eq!(report["states"], states, "{spec}");
        assert_eq!(report["depth"], depth, "{spec}");
        assert_eq!(report["outcome"], "holds", "{spec}");
    }
}

#[test]
fn is_inconclusive_at_the_state_limit() {
    let report = run_json(&["explore", "lamport-mutex", "--states", "1000", "--json"]);

    assert_eq!(report["states"], 1_000);
    assert!(report["depth"].is_u64());
    assert_eq!(report["outcome"], "inconclusive");
    assert_eq!(report["gap"], "state-limit");
}

#[test]
fn names_what_it_tested_and_the_bounds_that_it_reached() {
    let text = run_stdout(&["explore", "lamport-mutex", "--set", "clock=3"]);

    assert!(text.contains("\nTested: mutual-exclusion.\n"), "{text}");
    assert!(text.ends_with("requests ≤ 0, clock ≤ 3, each link delivers in order.\n"), "{text}");
}

#[test]
fn violation_link_can_be_traced() {
    let report = run_json(&["explore", "lamport-mutex", "--set", "wait=off", "--json"]);
    assert_eq!(report["violation"]["steps"], 4);

    let link = report["violation"]["link"].as_str().unwrap();
    let trace = run_stdout(&["trace", "--link", link]);
    assert!(trace.contains("violated (mutual-exclusion)"), "{trace}");
}

#[test]
fn rejects_non_protocols_and_unknown_invariants() {
    assert_rejected(
        &["explore", "clock-skew"],
        "clock-skew has no model checker and cannot be explored; see: lab help explore",
    );
    assert_rejected(
        &["explore", "t-commit", "--property", "peace"],
        "unknown invariant “peace”; choose from: consistent",
    );
}
