//! The result of a mock interview, from the points that the reader checked off.

use crate::{Grade, Points};

use hb_book::{Assessed, Estimate, Heading, Interview, Level, Markup, RubricPoint, ScriptQuestion};

/// The number of things that a debrief says to fix first.
const FIX_COUNT: usize = 3;

/// What a reader covered in a mock interview.
#[derive(Clone, Debug)]
pub struct Debrief<'a> {
    /// The interviewer's script.
    pub script: &'a Interview,
    /// The number of levels in the rubric, from mid-level up to the reader's.
    pub level_count: usize,
    /// The questions that followed the design.
    pub asked: &'a [ScriptQuestion],
    /// The [marks](RubricPoint::mark) of the points and the [IDs](Assessed::id) of the answers that
    /// the reader checked off.
    pub checked: &'a [String],
    /// The ID of each estimate that the reader made, and whether it was close enough.
    pub estimates: &'a [(String, bool)],
}

/// Something to work on after an interview.
#[derive(Clone, Debug, PartialEq)]
pub struct Fix {
    /// The part of the interview that it's from.
    pub part: Assessed,
    /// What a stronger answer does, or the question (inline).
    pub text: Markup,
    /// The section of the worked design that explains a rubric point.
    pub section: Option<Heading>,
}

impl Debrief<'_> {
    /// Returns the score at each level. A point that didn't come up counts only if it's checked.
    pub fn levels(&self) -> Vec<Points> {
        let score = |points: &Vec<RubricPoint>| {
            let covered = points.iter().filter(|point| self.is_checked(&point.mark())).count();
            let missed = points.iter().filter(|point| self.is_missed(point)).count();
            Points { covered, total: covered + missed }
        };
        self.rubric().iter().map(score).collect()
    }

    /// Returns the index of the highest level reached. That takes most of a level's points, and
    /// most of each lower level's.
    pub fn level_reached(&self) -> Option<usize> {
        self.levels().into_iter().take_while(|points| is_most(*points)).count().checked_sub(1)
    }

    /// Returns the headline of the result: the level reached, and each level of which no point
    /// came up.
    pub fn verdict(&self) -> String {
        let reached = match self.level_reached().and_then(|index| Level::ALL.get(index)) {
            None => "Not at mid-level yet",
            Some(Level::Mid) => "A mid-level answer",
            Some(Level::Senior) => "A senior answer",
            Some(Level::Staff) => "A staff answer",
        };

        let levels = Level::ALL.into_iter().zip(self.levels());
        let unassessed = levels.filter(|(_, points)| points.total == 0);
        let names: Vec<_> = unassessed.map(|(level, _)| level.label()).collect();
        if names.is_empty() {
            return reached.to_owned();
        }
        format!("{reached}, with {} not assessed", names.join(" and "))
    }

    /// Returns how many of the interviewer's questions the reader answered with the main idea.
    pub fn questions(&self) -> Points {
        let covered = self.exchanges().filter(|(part, _)| self.is_checked(&part.id())).count();
        Points { covered, total: self.exchanges().count() }
    }

    /// Returns how many of the script's estimates were close enough.
    pub fn close_estimates(&self) -> Points {
        let total = self.script.estimates.len();
        Points { covered: total - self.other_estimates().count(), total }
    }

    /// Iterates over the estimates that were skipped, unreadable, or too far off.
    pub fn other_estimates(&self) -> impl Iterator<Item = &Estimate> {
        let is_close = |estimate: &Estimate| self.estimates.contains(&(estimate.id.clone(), true));
        self.script.estimates.iter().filter(move |estimate| !is_close(estimate))
    }

    /// Returns the first things to work on: rubric points from the lowest level up, then the other
    /// questions, and then the estimates.
    pub fn fixes(&self) -> Vec<Fix> {
        let mut fixes = Vec::new();
        let mut listed_questions = Vec::new();
        for (level, points) in self.rubric().iter().enumerate() {
            for point in points.iter().filter(|point| self.is_missed(point)) {
                listed_questions.extend(point.raised_by.as_deref().map(question_part));
                let section = Some(point.section.clone());
                fixes.push(Fix { part: Assessed::Level(level), text: as_advice(point), section });
            }
        }

        for (part, prompt) in self.exchanges() {
            if !self.is_checked(&part.id()) && !listed_questions.contains(&part) {
                fixes.push(Fix { part, text: prompt.clone(), section: None });
            }
        }

        for estimate in self.other_estimates() {
            let part = Assessed::Estimate(estimate.id.clone());
            fixes.push(Fix { part, text: estimate.prompt.clone(), section: None });
        }

        fixes.truncate(FIX_COUNT);
        fixes
    }

    /// Returns the grade for the flashcard of each part that came up, with a level's points.
    pub fn grades(&self) -> Vec<(Assessed, Grade, Option<Points>)> {
        let mut grades = Vec::new();
        for (level, points) in self.levels().into_iter().enumerate() {
            let grade = match points {
                Points { total: 0, .. } => continue,
                Points { covered, total } if covered == total => Grade::Known,
                Points { covered, total } if covered * 2 >= total => Grade::Hard,
                _ => Grade::Missed,
            };
            grades.push((Assessed::Level(level), grade, Some(points)));
        }

        let grade = |is_right| if is_right { Grade::Known } else { Grade::Missed };
        for (part, _) in self.exchanges() {
            let is_right = self.is_checked(&part.id());
            grades.push((part, grade(is_right), None));
        }
        for (id, is_close) in self.estimates {
            grades.push((Assessed::Estimate(id.clone()), grade(*is_close), None));
        }
        grades
    }

    fn rubric(&self) -> &[Vec<RubricPoint>] {
        self.script.levels.get(..self.level_count).unwrap_or(&self.script.levels)
    }

    /// Iterates over the questions that were asked, and then the changed requirement.
    fn exchanges(&self) -> impl Iterator<Item = (Assessed, &Markup)> {
        let asked = self.asked.iter();
        asked
            .map(|question| (question_part(&question.id), &question.exchange.prompt))
            .chain([(Assessed::Change, &self.script.change.prompt)])
    }

    fn is_checked(&self, mark: &str) -> bool {
        self.checked.iter().any(|checked| checked == mark)
    }

    fn is_missed(&self, point: &RubricPoint) -> bool {
        point.is_raised(self.asked) && !self.is_checked(&point.mark())
    }
}

/// Gives a rubric point a subject. Alone, “Adds a waiting room” reads as praise.
fn as_advice(point: &RubricPoint) -> Markup {
    let mut predicate = point.text.as_str().to_owned();
    if let Some(initial) = predicate.get_mut(..1) {
        initial.make_ascii_lowercase();
    }
    Markup(Some(format!("A stronger answer {predicate}")))
}

fn question_part(id: &str) -> Assessed {
    if id == RubricPoint::CHANGE { Assessed::Change } else { Assessed::FollowUp(id.to_owned()) }
}

const fn is_most(points: Points) -> bool {
    points.covered * 2 > points.total
}

#[cfg(test)]
mod tests {
    use super::*;
    use hb_book::{FollowUp, Measure};

    fn text(text: &str) -> Markup {
        Markup(Some(text.to_owned()))
    }

    fn point(id: &str, raised_by: Option<&str>) -> RubricPoint {
        RubricPoint {
            id: id.to_owned(),
            text: text(id),
            section: Heading::section("api".to_owned(), String::new()),
            raised_by: raised_by.map(str::to_owned),
        }
    }

    fn estimate(id: &str) -> Estimate {
        Estimate {
            id: id.to_owned(),
            prompt: text(id),
            value: 1.0,
            measure: Measure::Rate,
            working: text(""),
        }
    }

    /// Passes `test` a senior interview that asked `race` but not `crash`. Of its three estimates,
    /// the first is wrong and the others were skipped.
    fn with_debrief<T>(checked: &str, test: impl Fn(Debrief<'_>) -> T) -> T {
        let exchange = |prompt| FollowUp { prompt: text(prompt), answer: text("") };
        let script = Interview {
            prompt: text(""),
            clarifications: Vec::new(),
            estimates: ["rate", "size", "count"].map(estimate).to_vec(),
            levels: [
                vec![point("a", None), point("b", None), point("c", None)],
                vec![point("d", None), point("e", Some("race")), point("f", Some("crash"))],
                vec![point("g", None)],
            ],
            design_questions: Vec::new(),
            follow_ups: Vec::new(),
            change: exchange("change"),
        };
        let asked = [ScriptQuestion { id: "race".to_owned(), exchange: exchange("race") }];
        let estimates = [("rate".to_owned(), false)];
        test(Debrief {
            script: &script,
            level_count: 2,
            asked: &asked,
            checked: &Vec::from_iter(checked.split(' ').map(str::to_owned)),
            estimates: &estimates,
        })
    }

    #[test]
    fn a_level_takes_most_of_its_points_and_of_those_below() {
        for (checked, expected) in [
            ("", None),
            ("level-a level-d level-e", None),
            ("level-a level-b level-d", Some(0)),
            ("level-a level-b level-d level-f", Some(1)),
            ("level-a level-b level-d level-e level-g", Some(1)),
        ] {
            assert_eq!(
                with_debrief(checked, |debrief| debrief.level_reached()),
                expected,
                "{checked}"
            );
        }
    }

    #[test]
    fn a_level_that_did_not_come_up_is_not_assessed() {
        let script = crate::interviews::interviewer::tests::script();
        let checked = ["level-api", "level-sizes"].map(str::to_owned);

        for (question, level_count, expected) in [
            ("race", 2, "A senior answer"),
            ("race", 3, "A senior answer, with staff not assessed"),
            ("cost", 3, "A senior answer"),
        ] {
            let asked = &script.questions_by_id(&[question]);
            let debrief =
                Debrief { script: &script, level_count, asked, checked: &checked, estimates: &[] };
            assert_eq!(debrief.verdict(), expected);
        }
    }

    #[test]
    fn fixes_start_at_the_lowest_level_and_repeat_nothing() {
        let fixes = |checked| -> Vec<_> {
            let fixes = with_debrief(checked, |debrief| debrief.fixes());
            fixes.iter().map(|fix| fix.text.as_str().to_owned()).collect()
        };

        let advice = |point| format!("A stronger answer {point}");
        assert_eq!(fixes("level-b"), ["a", "c", "d"].map(advice));
        assert_eq!(fixes("level-a level-b level-c level-d"), [&advice("e"), "change", "rate"]);
    }

    #[test]
    fn a_missed_point_reads_as_advice() {
        let advice = as_advice(&point("Adds a CDN.", None));
        assert_eq!(advice.as_str(), "A stronger answer adds a CDN.");
    }

    #[test]
    fn skipped_estimates_count_and_are_named() {
        with_debrief("", |debrief| {
            let estimates = [("size".to_owned(), true)];
            let debrief = Debrief { estimates: &estimates, ..debrief };
            let others: Vec<_> = debrief.other_estimates().map(|other| other.id.as_str()).collect();

            assert_eq!(debrief.close_estimates(), Points { covered: 1, total: 3 });
            assert_eq!(others, ["rate", "count"]);
        });
    }

    #[test]
    fn half_of_a_level_is_a_partial_answer() {
        let grades = with_debrief("level-d", |debrief| debrief.grades());
        let points = Points { covered: 1, total: 2 };
        assert_eq!(grades[1], (Assessed::Level(1), Grade::Hard, Some(points)));
    }

    #[test]
    fn every_part_that_came_up_grades_its_flashcard() {
        let grades = with_debrief("level-a level-b follow-up-race", |debrief| debrief.grades());

        let expected = [
            (Assessed::Level(0), Grade::Hard, Some(Points { covered: 2, total: 3 })),
            (Assessed::Level(1), Grade::Missed, Some(Points { covered: 0, total: 2 })),
            (Assessed::FollowUp("race".to_owned()), Grade::Known, None),
            (Assessed::Change, Grade::Missed, None),
            (Assessed::Estimate("rate".to_owned()), Grade::Missed, None),
        ];
        assert_eq!(grades, expected);
    }
}
