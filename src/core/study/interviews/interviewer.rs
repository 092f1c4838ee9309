//! Which question a mock interviewer asks next, after the design.

use std::time::Duration;

use hb_book::{Interview, Level, ScriptQuestion};

/// The least time that a candidate needs for an answer.
const ANSWER_TIME: Duration = Duration::from_secs(60);

/// Returns the question to ask next at `level`, if there is one and time to answer it. The first is
/// asked even if the time is up. `time_left` is `None` if a partner decides when to stop.
pub fn next_question<'a>(
    script: &'a Interview,
    level: Level,
    asked: &[ScriptQuestion],
    time_left: Option<Duration>,
) -> Option<&'a ScriptQuestion> {
    let has_time = asked.is_empty() || time_left.is_none_or(|left| left >= ANSWER_TIME);
    let mut questions = script.question_order(level).into_iter();
    questions.find(|question| !asked.contains(question)).filter(|_| has_time)
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use hb_book::{FollowUp, Heading, Markup, RubricPoint};

    fn question(id: &str) -> ScriptQuestion {
        let exchange = FollowUp { prompt: Markup(None), answer: Markup(None) };
        ScriptQuestion { id: id.to_owned(), exchange }
    }

    fn point(id: &str, section: &str, raised_by: Option<&str>) -> RubricPoint {
        RubricPoint {
            id: id.to_owned(),
            text: Markup(None),
            section: Heading::section(section.to_owned(), String::new()),
            raised_by: raised_by.map(str::to_owned),
        }
    }

    /// Returns a script whose only staff point comes up with its last question.
    pub fn script() -> Interview {
        Interview {
            prompt: Markup(None),
            clarifications: Vec::new(),
            estimates: Vec::new(),
            levels: [
                vec![point("api", "api", None)],
                vec![point("sizes", "estimates", None), point("replays", "api", Some("crash"))],
                vec![point("prices", "follow-ups", Some("cost"))],
            ],
            design_questions: vec![question("race"), question("crash")],
            follow_ups: vec![question("cost")],
            change: question("change").exchange,
        }
    }

    #[test]
    fn the_level_decides_the_order() {
        let script = script();
        for (level, expected) in [
            (Level::Mid, ["race", "crash", "cost"]),
            (Level::Senior, ["race", "crash", "cost"]),
            (Level::Staff, ["cost", "crash", "race"]),
        ] {
            let order = script.question_order(level);
            assert_eq!(Vec::from_iter(order.iter().map(|question| &question.id)), expected);
        }
    }

    #[test]
    fn questions_continue_until_they_or_the_time_run_out() {
        let script = script();
        for (asked, seconds, expected) in [
            ("", 0, Some("race")),
            ("race", 60, Some("crash")),
            ("race", 59, None),
            ("race crash", 600, Some("cost")),
            ("cost removed", 600, Some("race")),
            ("race crash cost", 600, None),
        ] {
            let questions = script.questions_by_id(&Vec::from_iter(asked.split_whitespace()));
            let time_left = Some(Duration::from_secs(seconds));
            let next = next_question(&script, Level::Mid, &questions, time_left);
            assert_eq!(next.map(|next| next.id.as_str()), expected, "{asked}");
        }
    }

    #[test]
    fn a_deep_dive_comes_up_only_through_its_question() {
        for (section, raised_by, expected) in [
            ("api", None, true),
            ("deep-dive-holds", None, false),
            ("deep-dive-holds", Some("race"), true),
            ("deep-dive-holds", Some("crash"), false),
            ("follow-ups", Some("change"), true),
        ] {
            let point = point("point", section, raised_by);
            assert_eq!(point.is_raised(&[question("race")]), expected, "{point:?}");
        }
    }
}
