//! Validates `fencing` against the 2016 exchange between Kleppmann and Sanfilippo, and by model
//! checking two clients.

use hb_labs::fencing::{C1, C2, Fencing, LAB, Note, Params};
use hb_sim::model_check::{CheckStatus, DynModelChecker as _, Limits, ModelChecker};
use hb_sim::prose::format_thousands;
use hb_sim::protocol::{Cluster, NodeId};
use hb_sim::{Config, History, Micros};

use super::ratio;

references! { LAB: paused_client, redlock_clock_jump, redlock_pause, redlock_validity, late_writes }

type Trace = History<Cluster<Fencing>>;

hb_test_support::lab_helpers!(Cluster<Fencing>);

/// The time at which `property` was first violated, if it was.
fn violated_at(trace: &Trace, property: &str) -> Option<Micros> {
    let verdict = trace.verdicts().iter().find(|verdict| verdict.id == property);
    verdict.unwrap().violation.as_ref().map(|(at, _)| *at)
}

/// Client 1 pauses while holding token 33, and client 2 writes with token 34.
fn paused_client() -> String {
    let run = parse_run("scenario=paused-holder");
    let violations = (LAB.engine.violations)(&run);
    let violated: Vec<_> = violations.iter().map(|(id, _)| *id).collect();
    expect_eq!(violated, ["trusting-late", "trusting-lost"]);
    let metrics = LAB.engine.metrics(&run, &["lost", "unfenced", "fenced"]);
    let [Some(lost), Some(unfenced), Some(fenced)] = metrics[..] else {
        panic!("missing metric: {metrics:?}");
    };
    let lost_with_tokens = unfenced + lost - fenced;
    expect_eq!(lost_with_tokens, 0);
    format!("${lost} is lost without tokens, and ${lost_with_tokens} with them")
}

fn redlock_clock_jump() -> String {
    let no_jump = simulate("scenario=redlock-clock;do=0ms:cut:n1-n7,0ms:cut:n1-n8,1s:heal");
    assert_eq!(violated_at(&no_jump, "one-holder"), None);
    let at = violated_at(&simulate("scenario=redlock-clock"), "one-holder");
    expect_true!(at.is_some(), "only one client holds the lock");
    format!("both hold the lock, starting at {:.1} s", ratio(at.unwrap().0, 1_000_000))
}

fn redlock_pause() -> String {
    // The first two clients to acquire the lock, each with the time in seconds.
    let holders = |trace: &Trace| -> Vec<(NodeId, u64)> {
        trace
            .entries()
            .iter()
            .filter(|entry| matches!(entry.event.note, Some(Note::RedlockAcquired { .. })))
            .map(|entry| (entry.event.node, entry.at.0 / 1_000_000))
            .take(2)
            .collect()
    };

    let checked = simulate("scenario=redlock-pause");
    let unchecked = simulate("scenario=redlock-pause;recheck=off");
    assert_eq!(violated_at(&checked, "one-holder"), None);
    assert!(violated_at(&unchecked, "one-holder").is_some());

    let checked = holders(&checked);
    let unchecked = holders(&unchecked);
    expect_eq!(checked[0], (C2, 10));
    expect_eq!(unchecked, [(C2, 10), (C1, 11)]);
    let [only, first, second] = [checked[0], unchecked[0], unchecked[1]]
        .map(|(client, _)| (LAB.node_name)(&Config::defaults(LAB.parameters), client));
    format!("{only} holds the lock; without the recheck, {first} and {second} do")
}

/// `redlock-rb` subtracts the elapsed time and a drift allowance of 1% + 2 ms from the TTL.
fn redlock_validity() -> String {
    let mut config = Config::defaults(LAB.parameters);
    config.set_text("lock", "redlock").unwrap();
    let [validity, _] = [("10s", 65, 9_833), ("5s", 45, 4_903)].map(|(ttl, elapsed, expected)| {
        config.set_text("ttl", ttl).unwrap();
        let validity = Params::new(&config).lock_validity().minus(Micros::from_millis(elapsed));
        assert_eq!(validity, Micros::from_millis(expected));
        validity
    });
    format!("{} ms", validity.0 / 1_000)
}

/// Model checks `property`, starting after both clients have requested the lock.
fn search(settings: &str, property: &str, limits: Limits) -> ModelChecker<Fencing> {
    let run = parse_run(&format!("jitter=0%;c2-start=0ms;{settings};at=1ms"));
    let mut search = ModelChecker::new(&run, Some(property), limits);
    while search.status() == CheckStatus::Searching {
        search.advance(10_000);
    }
    search
}

/// Expects `property` to hold in every state, and returns the finished search.
fn check_holds(property: &str) -> ModelChecker<Fencing> {
    let search = search("fence-on-read=on", property, Limits::EXHAUSTIVE);
    expect_eq!(search.status(), CheckStatus::Holds);
    assert_eq!(search.states(), 60_616);
    search
}

/// Checks and returns the length of the shortest counterexample to `property`.
fn check_counterexample(settings: &str, property: &str, steps: usize) -> usize {
    let search = search(settings, property, Limits::EXHAUSTIVE);
    assert!(matches!(search.status(), CheckStatus::Violated(_)), "{property}");
    assert_eq!(search.depth(), steps, "{settings}: {property}");
    search.depth()
}

fn late_writes() -> String {
    let fenced = check_holds("fenced-late");
    let violations = u8::from(fenced.status() != CheckStatus::Holds);
    let states = format_thousands(fenced.states().try_into().unwrap());
    let steps = check_counterexample("fence-on-read=on", "trusting-late", 11);
    format!("{violations} in {states} states; without tokens, one after {steps} steps")
}

#[test]
fn tokens_and_versions_prevent_lost_updates() {
    check_holds("fenced-lost");
    check_holds("comparing-lost");
}

/// A delayed duplicate changes nothing. The search must reach 14 steps for one to arrive.
#[test]
fn a_duplicate_is_not_a_late_write() {
    let limits = Limits { duplicates: 1, states: 120_000, ..Limits::EXHAUSTIVE };
    let search = search("fence-on-read=on", "fenced-late", limits);
    assert_eq!(search.status(), CheckStatus::Inconclusive);
    assert!(search.depth() > 14, "{}", search.depth());
}

#[test]
fn missing_or_weakened_fencing_has_counterexamples() {
    check_counterexample("fence-on-read=on", "trusting-lost", 14);
    check_counterexample("fence-on-read=off", "fenced-lost", 14);
    check_counterexample("tokens=unique", "fenced-late", 11);
}
