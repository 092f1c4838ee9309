//! Plays the mock interview of every worked design, at each level.

use std::time::Duration;

use hb_book::{Interview, Level, RubricPoint, ScriptQuestion};
use hb_study::Document;
use hb_study::interviews::{Debrief, FULL_MINUTES, SHORT_MINUTES, Tick, next_question};

use crate::plan::BOOK;

const VERDICTS: [&str; 3] = ["A mid-level answer", "A senior answer", "A staff answer"];
/// How long the candidate takes over each answer.
const ANSWER_TIME: Duration = Duration::from_secs(180);

/// Returns the questions that a candidate gets, if `time_left` remains after the design.
fn play(script: &Interview, level: Level, mut time_left: Option<Duration>) -> Vec<ScriptQuestion> {
    let mut asked = Vec::new();
    while let Some(question) = next_question(script, level, &asked, time_left) {
        asked.push(question.clone());
        time_left = time_left.map(|left| left.saturating_sub(ANSWER_TIME));
    }
    asked
}

/// Returns the marks of the points that came up.
fn raised_marks(script: &Interview, asked: &[ScriptQuestion]) -> Vec<String> {
    let points = script.levels.iter().flatten();
    points.filter(|point| point.is_raised(asked)).map(RubricPoint::mark).collect()
}

#[test]
fn covering_what_came_up_reaches_the_chosen_level_however_little_time_is_left() {
    for design in &BOOK.worked_designs {
        let script = &design.interview;
        for (index, level) in Level::ALL.into_iter().enumerate() {
            for minutes in [SHORT_MINUTES, FULL_MINUTES].into_iter().flat_map(|length| 0..=length) {
                let asked = play(script, level, Some(Duration::from_secs(u64::from(minutes) * 60)));
                let debrief = Debrief {
                    script,
                    level_count: index + 1,
                    asked: &asked,
                    checked: &raised_marks(script, &asked),
                    estimates: &[],
                };
                assert_eq!(debrief.verdict(), VERDICTS[index], "{}, {minutes} left", design.name);
            }
        }
    }
}

#[test]
fn a_partner_asks_the_candidate_s_questions_and_can_give_the_chosen_level() {
    for design in &BOOK.worked_designs {
        let script = &design.interview;
        let slug = &design.page.card.slug;
        for (level, expected) in Level::ALL.into_iter().zip(VERDICTS) {
            let shown = play(script, level, None);
            assert_eq!(Vec::from_iter(&shown), script.question_order(level), "{slug}");

            let mut doc = Document::default();
            for mark in raised_marks(script, &shown[..1]) {
                doc.merge(&doc.scorecard(slug, level).set(&Tick::Covered(mark), true, 1));
            }
            let card = doc.scorecard(slug, level);
            assert_eq!(card.with_debrief(script, |debrief| debrief.verdict()), expected, "{slug}");
        }
    }
}
