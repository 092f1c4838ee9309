use hb_components::panels::compare::*;
use hb_sim::*;

use hb_labs::clock_skew::{LAB, params};

#[test]
fn change_selects_scenario_or_overrides_parameter() {
    let run = Run::scenario(&LAB, "fast-clock").unwrap();
    let other = apply_variation(&run, Variation::Scenario("drift"));
    assert_eq!(other.scenario_id(), Some("drift"));
    let other = apply_variation(&run, Variation::Parameter("offset", 0));
    assert_eq!(other.config.get(params::OFFSET), 0);
    assert_eq!(other.actions, run.actions);
}

#[test]
fn change_round_trips_and_rejects_invalid_text() {
    for change in [Variation::Scenario("drift"), Variation::Parameter("offset", 10_000)] {
        assert_eq!(Variation::decode(&LAB, &change.encode()), Some(change));
    }
    for invalid in ["", "scenario:none", "parameter:offset", "parameter:offset:999999999999"] {
        assert_eq!(Variation::decode(&LAB, invalid), None, "{invalid}");
    }
}

#[test]
fn table_shows_results_of_both_runs() {
    let run = Run::scenario(&LAB, "fast-clock").unwrap();
    let other = apply_variation(&run, Variation::Parameter("offset", 0));
    let rows = result_rows(&run, &other);
    assert!(rows.contains(&("Final value", "1".to_owned(), "2".to_owned())), "{rows:?}");
    let history = |run: &Run| (LAB.engine.history)(run);
    let rows = verdict_rows(history(&run).verdicts(), history(&other).verdicts());
    assert!(
        rows.iter().any(|(name, first, second)| *name == "No lost updates"
            && first.starts_with("✗ violated at")
            && second == "✓ holds"),
        "{rows:?}"
    );
}
