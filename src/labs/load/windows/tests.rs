//! Tests the runs from the queues chapter, and properties of every run.

use super::params::{AccumulationMode, WatermarkSource, WindowKind};
use super::{LAB, Windows, params, scores};
use hb_sim::{History, Random, Run, World, link};

fn check(run: &str, expected: &str) {
    let history = History::<Windows>::simulate(&link::decode_strict(&LAB, run).unwrap());
    let outcome = history.last().outcome().unwrap();
    assert!(outcome.contains(expected), "{run}: {outcome}");
}

#[test]
fn no_watermark_delay_is_both_early_and_correct() {
    check(
        "watermark-delay=0s",
        "The 8 and the 9 arrived too late: the dashboard shows 5, 10, 4, 12 instead",
    );
    check("watermark-delay=20s", "5, 18, 4, 12 instead of 14, 18, 4, 12. First sum at 12:05:39.");
    check("watermark-delay=275s", "The 9 arrived too late");
    check(
        "watermark-delay=280s",
        "14, 18, 4, 12, which is correct. Waiting for the 9 delays the first sum until 12:08:39.",
    );
    check("scenario=later-event", "The 9 arrived too late");
}

#[test]
fn added_and_moved_scores_change_the_sums() {
    check("scenario=fast-event", "shows 5, 10, 12 instead of 14, 18, 10, 12");
    check("input=10:6:320:430", "shows 5, 18, 10, 12 instead");
    check("input=7:9:86:330", "14, 18, 4, 12, which is correct");
    // A perfect watermark has to wait for both copies of the 9.
    check("input=10:9:86:499;watermark=perfect", "23, 18, 4, 12, which is correct");
}

#[test]
fn impossible_scores_are_rejected() {
    for edit in ["x", "0:1:0:300", "11:1:0:300", "1:0:0:300", "1:1:301:300", "1:1:0:570"] {
        let error = Run::new(&LAB).with_input(&format!("1:1:0:300\n{edit}")).unwrap_err();
        assert!(error.starts_with("Line 2: "), "{error}");
    }
}

/// Adds or moves a random score.
fn edit_randomly(run: &Run, random: &mut Random) -> Run {
    let mut candidates = params::scores(&run.config);
    candidates.extend(scores::extra(candidates.len()));
    let score = candidates[usize::try_from(random.below(candidates.len() as u64)).unwrap()];
    let moved = score.moved_to(random.between(-50, 650), random.between(200, 650));
    run.with_input(&scores::with_edit(run.config.input(), moved)).unwrap()
}

#[test]
fn lateness_is_relative_to_watermark() {
    check("lateness=259s", "The 9 arrived too late");
    check("lateness=260s", "which is correct. First sum at 12:05:39.");
}

#[test]
fn accumulation_mode_must_match_dashboard_mode() {
    check("scenario=double-count", "shows 19, 18");
    check("scenario=double-count;accumulation=discarding", "which is correct");
    check("scenario=corrected;accumulation=discarding", "shows 9, 18");
    check("scenario=sessions", "shows 5, 36, 7, 22, 12 instead of 36, 12");
    check("scenario=sessions;accumulation=retracting", "36, 12, which is correct");
}

#[test]
fn sliding_and_session_sums_match_chapter() {
    check("kind=sliding;watermark-delay=280s", "14, 32, 22, 16, 12, which is correct");
    check("kind=session;watermark-delay=280s", "36, 12, which is correct");
}

#[test]
fn retractions_are_correct_unless_window_expires() {
    let mut random = Random::from_seed(1);
    for _ in 0..1_000 {
        let mut run = Run::new(&LAB);
        for parameter in LAB.parameters {
            let (min, max) = parameter.range();
            run.config.set(parameter.id, random.between(min, max)).unwrap();
        }
        for _ in 0..random.below(6) {
            run = edit_randomly(&run, &mut random);
        }
        let history = History::<Windows>::simulate(&run);
        let (world, params) = (history.last(), history.last().params());
        let none_dropped = world.dropped().is_empty();
        assert!(world.has_ended(), "{params:?}");
        assert!(none_dropped || params.watermark_source != WatermarkSource::Perfect, "{params:?}");
        // A score may start a new session next to an expired one that it should have joined.
        if params.accumulation == AccumulationMode::Retracting && params.kind != WindowKind::Session
        {
            assert_eq!(world.is_correct(), none_dropped, "{params:?}");
        }
        if params.accumulation == AccumulationMode::Retracting && params.kind == WindowKind::Session
        {
            let shown: i64 = world.rows().iter().filter_map(|row| row.shown).sum();
            let dropped: i64 = world.dropped().iter().map(|score| score.points).sum();
            let total: i64 = world.scores().iter().map(|score| score.points).sum();
            assert_eq!(shown + dropped, total, "{params:?}");
        }
    }
}
