//! Checks that every lab has a lesson, and that the build's checker catches a wrong one.

use hb_book::Files;
use hb_diagram::scene::Canvas;
use hb_labs::{LABS, discovery, quorum};
use hb_sim::lesson::Lesson;
use hb_sim::{History, link};

const QUORUM: &str = include_str!("../../content/lessons/quorum.toml");

fn problems(text: &str) -> Vec<String> {
    hb_service_sim::parse_toml::<Lesson>(text, |_| Ok(())).unwrap().check(&quorum::LAB)
}

#[test]
fn every_lab_has_a_first_lesson() {
    let files = Files::read(&hb_tests::repo_root().join("content")).unwrap();
    let has_lesson = |id: &str| files.0.contains_key(&format!("lessons/{id}.toml"));
    let missing: Vec<_> = LABS.iter().map(|lab| lab.id).filter(|id| !has_lesson(id)).collect();
    assert!(missing.is_empty(), "{missing:?}");
}

#[test]
fn checker_catches_planted_mistakes() {
    assert_eq!(problems(QUORUM), [""; 0]);
    for (right, wrong, expected) in [
        ("stale-reads = 1", "stale-reads = 0", "step 1: `stale-reads = 0` doesn't hold"),
        ("stale-reads = 1", "stale-reeds = 1", "no such value"),
        (
            "right_if = \"stale-reads = 1",
            "right_if = \"last-read varies",
            "step 2: `last-read varies`",
        ),
        (
            "five replicas\",",
            "five replicas\", right_if = \"stale-reads = 1\",",
            "exactly one answer",
        ),
        ("at = \"end\"", "at = \"96ms\"", "step 2: the pause at 96ms must have a `shows`"),
        ("at = \"end\"", "at = \"1ms\"", "must come after the start"),
        ("solution = \"w=2;r=4\"", "solution = \"w=2\"", "step 4: with the solution"),
        ("solution = \"w=2;r=4\"", "solution = \"w=2;n=2\"", "which the step has no control for"),
        ("acknowledged-writes = 0", "acknowledged-writes >= 0", "the goal is met before"),
        ("timeout=200ms", "timeout=200ms;do=0ms:crash-keep:n4", "must keep the step's own actions"),
        ("on_select = \"crash-keep\"", "", "has no button for"),
        ("on_select = \"crash-keep", "on_select = \"crash-kept", "`crash-kept` isn't an action"),
        ("\"fresh-reads = 1\", \"write-latency", "\"write-latency", "`w=2` meets the goal"),
        ("setting = \"w=1..2\"", "setting = \"w=2..1\"", "is an empty range"),
        ("setting = \"w=1..2\"", "setting = \"n=1\"", "needs one of the step's controls"),
        ("= 1\"], say", "= 2\"], say", "with `w=1`, `stale-reads = 2` doesn't hold"),
        ("timeout=200ms", "timeuot=200ms", "is invalid"),
        ("[\"n\", \"w\", \"r\"]", "[\"n\", \"q\"]", "`q` isn't a parameter"),
        ("there are five", "there are {stale-runs}", "`{stale-runs}` has no value"),
    ] {
        assert!(QUORUM.contains(right), "the lesson no longer has `{right}`");

        let found = problems(&QUORUM.replacen(right, wrong, 1));
        assert!(found.iter().any(|problem| problem.contains(expected)), "{wrong}: {found:?}");
    }
}

#[test]
fn every_wrong_option_of_a_menu_needs_a_hint() {
    let text = include_str!("../../content/lessons/discovery.toml");
    let mut lesson: Lesson = hb_service_sim::parse_toml(text, |_| Ok(())).unwrap();
    lesson.steps[4].goal.as_mut().unwrap().hints.clear();
    let found = lesson.check(&discovery::LAB);
    assert_eq!(found, ["step 5: `retries=all` misses the goal; say why in `hints`"]);
}

#[test]
fn quoted_numbers_come_from_the_run() {
    let text = QUORUM.replace("Again there are five replicas.", "It has {stale-reads} stale read.");
    let mut lesson: Lesson = hb_service_sim::parse_toml(&text, |_| Ok(())).unwrap();
    lesson.check(&quorum::LAB);
    assert!(lesson.steps[1].text.starts_with("It has 1 stale read."));
}

#[test]
fn the_first_quorum_step_shows_a_stale_read_exactly_when_the_quorums_can_miss() {
    let lesson: Lesson = hb_service_sim::parse_toml(QUORUM, |_| Ok(())).unwrap();
    let settings = (1..=7).flat_map(|n| (1..=n).flat_map(move |w| (1..=n).map(move |r| (n, w, r))));

    for (n, w, r) in settings {
        let link = lesson.steps[0].link_with(&format!("n={n};w={w};r={r}"));
        let run = link::decode_strict(&quorum::LAB, &link).unwrap();
        let history = History::simulate(&run);
        let expected = if w + r <= n { "✗ $20, stale" } else { "✓ $25, fresh" };

        for canvas in Canvas::ALL {
            let scene = quorum::scene::draw(&history, run.cursor.min(history.end()), canvas);
            assert_eq!(scene.text_of("Ben/result").unwrap(), expected, "{link}");
            assert_eq!(scene.layout_problems(), [""; 0], "{link}");
        }
    }
}
