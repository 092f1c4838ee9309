//! The questions of the last phase, which the interviewer asks one at a time.

use std::time::Duration;

use leptos::prelude::*;

use super::Mock;
use hb_book::ScriptQuestion;
use hb_components::site::clock;
use hb_study::interviews::{Flag, List, next_question};

/// Returns the questions so far, in an interview that has reached the phase.
pub fn asked(mock: Mock) -> Vec<ScriptQuestion> {
    let content = mock.content.read_value();
    mock.with(|attempt| content.script.questions_by_id(attempt.list(List::FollowUps)))
}

/// Asks the first question, unless the reader has been in the phase before.
pub fn begin(mock: Mock) {
    if asked(mock).is_empty()
        && let Some(id) = next(mock, &[])
    {
        ask(mock, &id);
    }
}

/// Returns the ID of the question that follows `asked`, if there is one and time for it.
pub fn next(mock: Mock, asked: &[ScriptQuestion]) -> Option<String> {
    let spent = mock.with(|attempt| attempt.elapsed(clock::now()));
    let length = Duration::from_secs(u64::from(mock.minutes) * 60);
    let time_left = length.saturating_sub(Duration::from_millis(spent));
    // A partner keeps their own time, and may ask more than this clock allows.
    let time_left = (!mock.is(Flag::Partner)).then_some(time_left);

    let content = mock.content.read_value();
    next_question(&content.script, mock.level, asked, time_left).map(|question| question.id.clone())
}

/// Asks one more question.
pub fn ask(mock: Mock, id: &str) {
    mock.toggle(List::FollowUps, id, true);
}
