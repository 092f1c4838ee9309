//! Tests of the format. `tests/it/lessons.rs` tests the checker.

use super::*;

#[test]
fn conditions_survive_formatting() {
    for text in [
        "stale-reads >= 1.5",
        "vector is [2, 1, 3] or leader is not none",
        "last-read varies",
        "shows Commit or abort",
        "setting n != 3 or actions crash,pause = 0 or keeps one-leader",
    ] {
        assert_eq!(Condition::try_from(text.to_owned()).unwrap().to_string(), text);
    }

    for text in ["", "shows", "lost == 0", "actions > many", "lost>0", "lost = 0 or", "keeps a b"] {
        assert!(Condition::try_from(text.to_owned()).is_err(), "{text}");
    }
}

#[test]
fn a_solution_replaces_only_its_own_fields() {
    let step = Step { run: "scenario=a;w=1;r=1;at=end".to_owned(), ..Step::default() };
    assert_eq!(step.link_with("w=2;n=3"), "scenario=a;r=1;at=end;w=2;n=3");
}
