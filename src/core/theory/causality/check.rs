//! Grades timestamps entered by the user.

use super::computation::Computation;
use super::event::EventId;
use super::rules::{ClockRule, TimestampInput, timestamps};

/// The grade of a user's timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Grade {
    /// No answer was given.
    Missing,
    /// The answer is the event's timestamp.
    Correct,
    /// The rule was applied correctly, but to an earlier incorrect answer.
    CarriedError,
    /// The answer is incorrect.
    Incorrect,
}

/// The result of grading the user's timestamp for one event.
#[derive(Clone, Debug, PartialEq)]
pub struct GradedTimestamp<S> {
    /// The graded event.
    pub event: EventId,
    /// The grade of the answer.
    pub grade: Grade,
    /// The correct timestamp.
    pub expected: S,
    /// A one-sentence explanation. Does not reveal the solution if the answer is missing.
    pub explanation: String,
}

/// Grades the user's timestamps against a clock rule.
///
/// `answers` is indexed by event. Absent or `None` entries count as unanswered, and extra entries
/// are ignored.
pub fn check<R: ClockRule>(
    computation: &Computation,
    rule: &R,
    answers: &[Option<R::Timestamp>],
) -> Vec<GradedTimestamp<R::Timestamp>> {
    let expected_timestamps = timestamps(computation, rule);
    let answer = |id: EventId| answers.get(id.0).cloned().flatten();
    let expected_for = |id: EventId| expected_timestamps.get(id.0).cloned();

    let grade_event = |(event, expected): (EventId, &R::Timestamp)| {
        let input = TimestampInput::new(computation, event, expected_for);
        // Detect carried errors by starting from the user's own timestamps, falling back to the
        // correct ones where there is no answer.
        let user_input =
            TimestampInput::new(computation, event, |id| answer(id).or_else(|| expected_for(id)));

        let (grade, explanation) = match answer(event) {
            None => (Grade::Missing, "No timestamp yet.".to_owned()),
            Some(given) if given == *expected => {
                (Grade::Correct, format!("Correct: {}.", rule.explain(&input)))
            }
            Some(given) if given == rule.timestamp(&user_input) => {
                let explanation = format!(
                    "You applied the rule correctly, but an earlier timestamp is wrong: {}; \
                     the correct value is {}.",
                    rule.explain(&user_input),
                    rule.format_timestamp(expected)
                );
                (Grade::CarriedError, explanation)
            }
            Some(given) => {
                let given = rule.format_timestamp(&given);
                (Grade::Incorrect, format!("Not {given}: {}.", rule.explain(&input)))
            }
        };
        GradedTimestamp { event, grade, expected: expected.clone(), explanation }
    };

    computation.ids().zip(&expected_timestamps).map(grade_event).collect()
}
