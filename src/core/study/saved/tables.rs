//! Every table, and what the reader calls its records.

use std::sync::Arc;

use super::format_1::UNKNOWN;
use crate::Document;
use crate::activity::CHECK_MARKS;
use crate::cards::KNOWN_AT_SIGHT;
use crate::document::record::Record;
use crate::document::table::AnyTable;
use crate::document::{CARDS, CURRENT, split_key};
use crate::groups::responses::{MY_ANSWERS, MY_ID, MY_NAME, RESPONSES};
use crate::groups::saved_plans::{LEADS, PLANS, SHARED};
use crate::interviews::AttemptId;
use crate::interviews::attempt::{ATTEMPTS, BUILT_DESIGNS, FLAGS, LISTS, NOTES, PHASES};
use crate::interviews::clock::{ABSENCES, CLOCKS};
use crate::interviews::drawing::DRAWINGS;
use crate::interviews::grades::RECORDED;
use crate::interviews::scorecard::SCORECARDS;
use crate::notebook::{ENTRIES, TO_SEND};
use crate::practice::check::{CHECK_CARDS, CHECKED_CARD};
use crate::practice::goal::{CALENDAR_DAYS, GOAL, PRACTICE_LEVEL, SWAPS};
use crate::practice::problems::WRITTEN_ANSWERS;
use crate::reading::code::{CODE, PASSED_CODE};
use crate::reading::designs::{DESIGNS, PASSED_STAGES, SELF_CHECKS, SPARE_DESIGNS};
use crate::reading::labs::{LAST_RUNS, LESSONS, PREDICTIONS, SOLVED};
use crate::reading::marks::{CHAPTERS, POSITIONS, SECTIONS};
use crate::time::LocalTime;
use hb_theory::prose;

/// Tables that are counted together.
pub(super) struct Kind {
    /// What the reader calls one.
    pub noun: &'static str,
    pub tables: &'static [&'static dyn AnyTable],
    /// Whether a merge that replaces one says so only by a count. It asks about writing, and names
    /// each setting.
    pub is_minor: bool,
}

const fn minor(noun: &'static str, tables: &'static [&'static dyn AnyTable]) -> Kind {
    Kind { noun, tables, is_minor: true }
}

const fn major(noun: &'static str, tables: &'static [&'static dyn AnyTable]) -> Kind {
    Kind { noun, tables, is_minor: false }
}

/// The tables of a mock interview other than its drawings. Their IDs start with the attempt's.
const ATTEMPT_TABLES: &[&dyn AnyTable] =
    &[&ATTEMPTS, &PHASES, &NOTES, &FLAGS, &LISTS, &CLOCKS, &ABSENCES, &RECORDED, &BUILT_DESIGNS];

pub(super) const KINDS: &[Kind] = &[
    minor("reading position", &[&POSITIONS]),
    minor("section mark", &[&SECTIONS]),
    minor("chapter mark", &[&CHAPTERS]),
    minor("lab run", &[&LAST_RUNS]),
    major("notebook item", &[&ENTRIES]),
    minor("meeting attachment", &[&TO_SEND]),
    major("design", &[&DESIGNS, &SPARE_DESIGNS]),
    minor("finished task", &[&CHECK_MARKS, &LESSONS, &SOLVED, &PASSED_STAGES, &PASSED_CODE]),
    minor("answer", &[&PREDICTIONS, &SELF_CHECKS, &KNOWN_AT_SIGHT]),
    major("flashcard", &[&CARDS]),
    major("plan setting", &[&GOAL, &PRACTICE_LEVEL, &CALENDAR_DAYS, &CHECK_CARDS, &CHECKED_CARD]),
    minor("swapped design", &[&SWAPS]),
    major("study group", &[&PLANS]),
    major("study group note", &[&MY_ID, &MY_NAME, &MY_ANSWERS, &LEADS, &SHARED]),
    minor("study group response", &[&RESPONSES]),
    major("mock interview note", ATTEMPT_TABLES),
    minor("interviewer’s scorecard", &[&SCORECARDS]),
    major("drawing", &[&DRAWINGS]),
    major("program", &[&CODE]),
    major("written answer", &[&WRITTEN_ANSWERS]),
    major("other record", &[&UNKNOWN]),
];

/// Returns the table with this name, unless it's from a newer release.
pub(super) fn find(name: &str) -> Option<&'static dyn AnyTable> {
    KINDS.iter().flat_map(|kind| kind.tables).copied().find(|table| table.name() == name)
}

/// Returns the attempt that a record is part of, if it's part of one.
pub(super) fn attempt_of(key: &str) -> Option<AttemptId> {
    let (name, id) = split_key(key);
    let is_part = is_drawing(key) || ATTEMPT_TABLES.iter().any(|table| table.name() == name);
    Some(AttemptId::parse(id).filter(|_| is_part)?.0)
}

pub(super) fn is_drawing(key: &str) -> bool {
    split_key(key).0 == DRAWINGS.name
}

impl Kind {
    /// Describes the number of its records that satisfy `predicate`, unless there are none.
    pub fn count(
        &self,
        doc: &Document,
        predicate: impl Fn(&str, &Record) -> bool,
    ) -> Option<String> {
        let is_counted = |(key, record): &(&str, &Arc<Record>)| {
            self.tables.iter().any(|table| table.name() == split_key(key).0)
                && predicate(key, record)
        };
        let count = doc.records().filter(is_counted).count();
        (count > 0).then(|| prose::count(count, self.noun))
    }
}

impl Document {
    /// Describes how many records of each kind differ from `base`, such as `3 reading positions`
    /// and `12 section marks`.
    #[must_use]
    pub fn summarize_changes(&self, base: &Self) -> Vec<String> {
        let is_changed = |key: &str, record: &Record| match base.get(key) {
            Some(old) => **old != *record,
            None => !record.is_deleted(),
        };
        let changed = self.filter(is_changed);

        let mut summary: Vec<_> =
            KINDS.iter().filter_map(|kind| kind.count(&changed, |_, _| true)).collect();
        if changed.keys().any(|key| find(split_key(key).0).is_none()) {
            summary.push("data from a newer version".to_owned());
        }
        summary
    }

    /// Returns whether the reader has done more than browse, choose settings, and take one check.
    #[must_use]
    pub fn is_worth_keeping(&self) -> bool {
        let browsing = [POSITIONS.name, SECTIONS.name, LAST_RUNS.name, PREDICTIONS.name];
        let settings = [
            GOAL.name,
            PRACTICE_LEVEL.name,
            CHECK_CARDS.name,
            CHECKED_CARD.name,
            KNOWN_AT_SIGHT.name,
        ];
        let checked = CHECK_CARDS.get(self, CURRENT).map_or(&[][..], Vec::as_slice);

        self.keys().map(split_key).any(|(table, id)| {
            let is_from_check = table == CARDS.name && checked.iter().any(|card| card == id);
            !browsing.contains(&table) && !settings.contains(&table) && !is_from_check
        })
    }

    /// Returns the records written on or after the review day `day`, in days since the Unix epoch.
    /// The result merges like any other document.
    #[must_use]
    pub fn since(&self, day: i64, time: LocalTime) -> Self {
        let recent = self.filter(|_, record| time.review_day_of(record.at / 1_000) >= day);

        // A part of an interview is of no use without the rest.
        let attempts: Vec<_> = recent.keys().filter_map(attempt_of).collect();
        let is_in_attempt = |key: &str| attempt_of(key).is_some_and(|id| attempts.contains(&id));
        recent.merged(&self.filter(|key, _| is_in_attempt(key) && !is_drawing(key)))
    }

    /// Returns it without its drawings, which are too large for some uses.
    #[must_use]
    pub fn without_drawings(&self) -> Self {
        self.filter(|key, _| !is_drawing(key))
    }

    /// Returns whether `other` has a drawing for one of this document's interviews.
    #[must_use]
    pub fn shares_a_whiteboard_with(&self, other: &Self) -> bool {
        let mut drawn = other.keys().filter(|key| is_drawing(key)).filter_map(attempt_of);
        drawn.any(|id| self.attempt(&id).settings().is_some())
    }

    /// Returns whether it has a drawing that isn't blank.
    #[must_use]
    pub fn has_drawings(&self) -> bool {
        DRAWINGS.iter(self).any(|(_, drawing)| !drawing.value.is_empty())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn a_first_check_and_a_goal_are_not_yet_worth_a_warning() {
        let topic =
            hb_book::CheckTopic { chapter: "a".to_owned(), cards: vec!["quiz/a".to_owned()] };
        let doc = Document::default().start_check(&[topic], 1);
        let doc = doc.merged(&doc.answer_check("quiz/a", crate::Grade::Known, 1));
        let doc = doc.merged(&doc.set_goal("", "staff", 30, 1));

        assert!(!doc.is_worth_keeping());
        assert!(doc.merged(&doc.finish_lesson("raft", 2)).is_worth_keeping());
    }

    #[test]
    fn every_table_has_its_own_name() {
        let names =
            Vec::from_iter(KINDS.iter().flat_map(|kind| kind.tables).map(|table| table.name()));
        assert_eq!(BTreeSet::from_iter(&names).len(), names.len());
    }
}
