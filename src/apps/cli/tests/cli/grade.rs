//! Tests for `lab grade`.

use crate::helpers::{run_json, run_lab, stderr_text, temp_file};

const TICKET_SALE: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../../../content/design-challenges/ticket-sale.toml");

#[test]
fn grades_the_reference_solutions_by_default() {
    let outcomes = run_json(&["grade", TICKET_SALE, "--stage=rush", "--seeds=7", "--json"]);

    assert_eq!(outcomes.as_array().unwrap().len(), 2);
    assert_eq!(outcomes[1]["design"], "Read replicas");
    assert_eq!(outcomes[1]["seed"], 7);
    assert_eq!(outcomes[1]["passed"], true);
}

#[test]
fn a_failing_design_exits_with_1_and_an_explanation() {
    let output = run_lab(&["grade", TICKET_SALE, TICKET_SALE, "--stage=rush"]);

    assert_eq!(output.status.code(), Some(1));
    let text = String::from_utf8(output.stdout).unwrap();
    assert_eq!(text.matches("seats database was overloaded").count(), 1, "{text}");
    assert!(text.contains("What to try: Put a cache in front of the seats database."), "{text}");
}

#[test]
fn invalid_input_says_what_to_do() {
    let file = temp_file("grade-empty.toml", "[design]");

    for (argument, advice) in [
        ("--stage=9", "choose from: rush, race, failover"),
        (file.to_str().unwrap(), "restore them from the starting design"),
    ] {
        let output = run_lab(&["grade", TICKET_SALE, argument]);
        assert_eq!(output.status.code(), Some(2));
        assert!(stderr_text(&output).contains(advice), "{output:?}");
    }
}

#[test]
fn warns_about_overridden_values() {
    let text = std::fs::read_to_string(TICKET_SALE).unwrap();
    let file = temp_file("grade-fast.toml", &text.replace("connections = ", "connections = 9"));

    let output = run_lab(&["grade", TICKET_SALE, file.to_str().unwrap(), "--stage=rush"]);

    assert_eq!(output.status.code(), Some(1));
    assert!(stderr_text(&output).contains("seats.connections"), "{output:?}");
}
