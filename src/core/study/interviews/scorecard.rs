//! What a reader who plays the interviewer checks off on the script.
//!
//! It's about someone else's answers, so it isn't one of the reader's attempts, and it grades none
//! of their flashcards.

use serde::{Deserialize, Serialize};

use super::Debrief;
use crate::Document;
use crate::document::Table;
use hb_book::{Assessed, Interview, Level, ScriptQuestion};

/// By `<problem>/<level>`.
pub(crate) const SCORECARDS: Table<Marks> = Table::new("scorecards");

/// The [marks](Tick::mark) of one scorecard.
#[derive(Serialize, Deserialize, Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Marks {
    checked: Vec<String>,
    /// Those that were last cleared.
    cleared: Vec<String>,
}

/// Something that an interviewer can check off.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Tick {
    /// The candidate covered the rubric point with this [mark](hb_book::RubricPoint::mark).
    Covered(String),
    /// The interviewer asked the question with this ID.
    Asked(String),
    /// The candidate's answer had the main idea, or their estimate was close enough.
    Right(Assessed),
}

impl Tick {
    /// Returns what is saved for it. [`Debrief::checked`] reads the same marks.
    fn mark(&self) -> String {
        match self {
            Self::Covered(mark) => mark.clone(),
            Self::Asked(id) => format!("asked-{id}"),
            Self::Right(part) => part.id(),
        }
    }
}

/// The interviewer's ticks on one problem at one level. Its methods that take `now` return deltas.
#[derive(Clone, Debug)]
pub struct Scorecard<'a> {
    doc: &'a Document,
    id: String,
    level: Level,
    marks: Marks,
}

impl Document {
    /// Returns the scorecard of a problem's script at a level. It's blank at first.
    #[must_use]
    pub fn scorecard(&self, problem: &str, level: Level) -> Scorecard<'_> {
        let id = format!("{problem}/{}", level.label());
        let marks = SCORECARDS.get(self, &id).cloned().unwrap_or_default();
        Scorecard { doc: self, id, level, marks }
    }
}

impl Scorecard<'_> {
    /// Returns whether nothing is checked.
    #[must_use]
    pub const fn is_blank(&self) -> bool {
        self.marks.checked.is_empty()
    }

    /// Returns whether something is checked.
    #[must_use]
    pub fn has(&self, tick: &Tick) -> bool {
        self.marks.checked.contains(&tick.mark())
    }

    /// Checks or unchecks something. A question that was answered was asked, so the two change
    /// together where they would otherwise disagree.
    #[must_use]
    pub fn set(&self, tick: &Tick, is_checked: bool, now: u64) -> Document {
        let implied = match (tick, is_checked) {
            (Tick::Right(Assessed::FollowUp(id)), true) => Some(Tick::Asked(id.clone())),
            (Tick::Asked(id), false) => Some(Tick::Right(Assessed::FollowUp(id.clone()))),
            _ => None,
        };

        let mut marks = self.marks.clone();
        for mark in implied.iter().chain([tick]).map(Tick::mark) {
            marks.checked.retain(|other| *other != mark);
            marks.checked.extend(is_checked.then_some(mark));
        }
        SCORECARDS.set(self.doc, &self.id, &marks, now)
    }

    /// Returns whether it's blank, and has cleared ticks to bring back.
    #[must_use]
    pub const fn can_undo(&self) -> bool {
        self.is_blank() && !self.marks.cleared.is_empty()
    }

    /// Clears it for the next candidate, or brings back what was cleared if it's blank.
    #[must_use]
    pub fn clear_or_undo(&self, now: u64) -> Document {
        let checked = if self.can_undo() { self.marks.cleared.clone() } else { Vec::new() };
        let marks = Marks { checked, cleared: self.marks.checked.clone() };
        SCORECARDS.set(self.doc, &self.id, &marks, now)
    }

    /// Calls `read` with the candidate's result. The script's first question always counts as
    /// asked.
    pub fn with_debrief<T>(&self, script: &Interview, read: impl FnOnce(&Debrief<'_>) -> T) -> T {
        let is_asked = |(index, question): &(usize, &ScriptQuestion)| {
            *index == 0 || self.has(&Tick::Asked(question.id.clone()))
        };
        let questions = script.question_order(self.level).into_iter().enumerate();
        let asked: Vec<_> =
            questions.filter(is_asked).map(|(_, question)| question.clone()).collect();

        let outcome = |id: &String| {
            let is_close = self.has(&Tick::Right(Assessed::Estimate(id.clone())));
            (id.clone(), is_close)
        };
        let estimates: Vec<_> =
            script.estimates.iter().map(|estimate| outcome(&estimate.id)).collect();

        read(&Debrief {
            script,
            level_count: script.rubric(self.level).count(),
            asked: &asked,
            checked: &self.marks.checked,
            estimates: &estimates,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Points;
    use crate::interviews::interviewer::tests::script;

    fn card(doc: &Document) -> Scorecard<'_> {
        doc.scorecard("chat", Level::Staff)
    }

    fn set(doc: &Document, tick: &Tick, is_checked: bool) -> Document {
        doc.merged(&card(doc).set(tick, is_checked, 1_000))
    }

    fn all_covered() -> Document {
        let ticks = ["api", "sizes", "prices"].map(|id| Tick::Covered(format!("level-{id}")));
        ticks.iter().fold(Document::default(), |doc, tick| set(&doc, tick, true))
    }

    #[test]
    fn saved_ticks_give_a_result_from_the_questions_that_were_asked() {
        let verdict =
            |doc: &Document| card(doc).with_debrief(&script(), |debrief| debrief.verdict());

        let doc = crate::parse_document(&all_covered().to_text()).document;
        assert_eq!(verdict(&doc), "A staff answer");
        assert_eq!(verdict(&set(&doc, &Tick::Asked("crash".into()), true)), "A mid-level answer");

        assert!(doc.scorecard("chat", Level::Senior).is_blank());
        assert!(doc.attempts("chat").is_empty());
    }

    #[test]
    fn an_answered_question_was_asked() {
        let score =
            |doc: &Document| card(doc).with_debrief(&script(), |debrief| debrief.questions());
        let answered = Tick::Right(Assessed::FollowUp("crash".into()));

        let doc = set(&Document::default(), &answered, true);
        assert_eq!(score(&doc), Points { covered: 1, total: 3 });

        let doc = set(&doc, &Tick::Asked("crash".into()), false);
        assert_eq!(score(&doc), Points { covered: 0, total: 2 });
        assert!(card(&doc).is_blank());
    }

    #[test]
    fn clearing_can_be_undone_each_time() {
        let mut doc = all_covered();
        for _ in 0..2 {
            doc.merge(&card(&doc).clear_or_undo(2_000));
            assert!(card(&doc).can_undo());

            doc.merge(&card(&doc).clear_or_undo(2_000));
            assert_eq!(card(&doc).marks, card(&all_covered()).marks);
        }
    }
}
