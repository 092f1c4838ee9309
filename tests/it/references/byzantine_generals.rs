//! Validates `byzantine-generals` against the theorems of Lamport, Shostak and Pease (1982).

use hb_labs::byzantine_generals::params::{Strategy, strategy_key};
use hb_labs::byzantine_generals::{Execution, LAB, Params};
use hb_sim::{Run, link};

references! { LAB: three_generals, four_generals, signed_messages, messages_per_round }

/// One run for each combination of truth, lie, and silence on the traitors' outgoing links.
fn all_strategies(run: Run) -> Vec<Run> {
    let params = Params::from_config(&run.config);
    let mut runs = vec![run];
    for &from in &params.traitors {
        for to in params.lieutenants().filter(|to| *to != from) {
            let channel = strategy_key(from, to).unwrap();
            let variants = |run: &Run| Strategy::ALL.map(|strategy| run.with(channel, strategy));
            runs = runs.iter().flat_map(variants).collect();
        }
    }
    runs
}

/// Returns the number of runs that violate a property and the total, over both orders.
fn wins(rules: &str, traitors: [&str; 2]) -> (usize, usize) {
    let mut runs = Vec::new();
    for traitor_set in traitors {
        for order in ["attack", "retreat"] {
            let text = format!("{rules};traitors={traitor_set};order={order}");
            runs.extend(all_strategies(link::decode_strict(&LAB, &text).unwrap()));
        }
    }
    let has_violation = |run: &&Run| !(LAB.engine.violations)(run).is_empty();
    (runs.iter().filter(has_violation).count(), runs.len())
}

const TIEBREAKERS: [&str; 3] =
    ["tiebreaker=retreat", "tiebreaker=attack", "tiebreaker=trust-commander"];

fn three_generals() -> String {
    let results = TIEBREAKERS.map(|rule| wins(rule, ["p", "b"]));
    expect_eq!(results, [(2, 24), (1, 24), (8, 24)]);
    let [retreat, attack, trust] = results.map(|(won, _)| won);
    format!(
        "the traitor wins {retreat} runs against “retreat,” {attack} against “attack,” and {trust} against “trust P”"
    )
}

fn four_generals() -> String {
    let (won, runs) = wins("generals=4", ["p", "b"]);
    expect_eq!((won, runs), (0, 72));
    format!("the traitor wins {won} of {runs} runs")
}

fn signed_messages() -> String {
    let results =
        [("signed=on", ["p", "b"]), ("signed=on;generals=4;rounds=3", ["p-and-b", "b-and-c"])].map(
            |(rules, traitors)| TIEBREAKERS.map(|rule| wins(&format!("{rules};{rule}"), traitors)),
        );
    expect_eq!(results, [[(0, 24); 3], [(0, 648); 3]]);
    let [three, four] = results.map(|[(won, runs), ..]| format!("{won} of {runs}"));
    format!(
        "the traitors win {three} and {four} runs, using one strategy per recipient across all rounds"
    )
}

fn messages_per_round() -> String {
    let run = Run::scenario(&LAB, "seven").unwrap();
    let execution = Execution::simulate(Params::from_config(&run.config));
    let sent = [1, 2, 3].map(|round| execution.messages_in_round(round));
    assert_eq!(sent, [6, 30, 120]);
    sent.map(|count| count.to_string()).join(", ")
}
