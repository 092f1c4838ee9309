//! The reader's mock interviews. Every attempt is kept.
//!
//! Each field is a record of its own under the attempt's ID, so two tabs that edit different fields
//! keep both, and typing saves only one note.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::Document;
use crate::document::Table;

/// The settings of each attempt, by its [`AttemptId`].
pub(crate) const ATTEMPTS: Table<Settings> = Table::new("attempts");
/// The index of the phase on screen, by attempt.
pub(crate) const PHASES: Table<usize> = Table::new("attempt-phases");
/// By `<attempt>/<note>`.
pub(crate) const NOTES: Table<String> = Table::of_notes("attempt-notes");
/// By `<attempt>/<flag>`.
pub(crate) const FLAGS: Table<bool> = Table::new("attempt-flags");
/// By `<attempt>/<list>`.
pub(crate) const LISTS: Table<Vec<String>> = Table::new("attempt-lists");
/// An encoded design that was built during an attempt, by attempt.
pub(crate) const BUILT_DESIGNS: Table<String> = Table::of_url_text("attempt-designs");

/// Identifies one mock interview. It displays as `<problem>/<start>`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct AttemptId {
    /// The slug of its worked design.
    pub problem: String,
    /// When it began, in milliseconds since the Unix epoch.
    pub started_at: u64,
}

impl AttemptId {
    /// Reads the start of a record's ID, and returns the rest.
    pub(crate) fn parse(id: &str) -> Option<(Self, Option<&str>)> {
        let mut parts = id.splitn(3, '/');
        let problem = parts.next()?.to_owned();
        Some((Self { problem, started_at: parts.next()?.parse().ok()? }, parts.next()))
    }
}

impl fmt::Display for AttemptId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}/{}", self.problem, self.started_at)
    }
}

/// What the reader chose before a mock interview.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// The label of the level.
    pub level: String,
    /// The planned length.
    pub minutes: u16,
}

/// Something that the reader enters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// The reader's own clarifying questions.
    Questions,
    /// The requirements.
    Requirements,
    /// Notes on the estimates.
    Estimates,
    /// The number that was typed for the key estimate with this ID.
    Amount(String),
    /// The ID of its unit.
    Unit(String),
    /// The API and the data model.
    Api,
    /// Notes on the design.
    Design,
    /// The response to the changed requirement.
    Change,
    /// The answer to the follow-up with this ID.
    FollowUp(String),
}

impl Note {
    fn name(&self) -> String {
        match self {
            Self::Questions => "questions".to_owned(),
            Self::Requirements => "requirements".to_owned(),
            Self::Estimates => "estimates".to_owned(),
            Self::Amount(id) => format!("amount-{id}"),
            Self::Unit(id) => format!("unit-{id}"),
            Self::Api => "api".to_owned(),
            Self::Design => "design".to_owned(),
            Self::Change => "change".to_owned(),
            Self::FollowUp(id) => format!("follow-up-{id}"),
        }
    }
}

/// A state that an interview is in or isn't.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flag {
    /// The clock is paused.
    Paused,
    /// The interviewer has answered the clarifying questions.
    Answered,
    /// The interview has ended.
    Finished,
    /// The reader has checked off their points, and hasn't changed them since.
    Graded,
    /// A partner is the interviewer, so the page reveals no facts and judges no estimates.
    Partner,
}

impl Flag {
    const fn name(self) -> &'static str {
        match self {
            Self::Paused => "paused",
            Self::Answered => "answered",
            Self::Finished => "finished",
            Self::Graded => "graded",
            Self::Partner => "partner",
        }
    }
}

/// A list of IDs from an interview's script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum List {
    /// The clarifying questions that the reader asked.
    Asked,
    /// The key estimates that were submitted.
    Submitted,
    /// Those that the interviewer challenged, even if they were corrected afterward.
    Challenged,
    /// The follow-ups that the interviewer has asked, in order.
    FollowUps,
    /// The marks of the points that the reader says they covered.
    Covered,
}

impl List {
    const fn name(self) -> &'static str {
        match self {
            Self::Asked => "asked",
            Self::Submitted => "submitted",
            Self::Challenged => "challenged",
            Self::FollowUps => "follow-ups",
            Self::Covered => "covered",
        }
    }
}

/// One mock interview in a document. Its methods that take `now` return deltas.
#[derive(Clone, Debug)]
pub struct Attempt<'a> {
    /// Which one it is.
    pub id: AttemptId,
    pub(super) doc: &'a Document,
}

impl Document {
    /// Returns a delta that starts an interview. It's the latest on its problem, even if the clock
    /// was set back.
    #[must_use]
    pub fn start_interview(&self, problem: &str, level: &str, minutes: u16, now: u64) -> Self {
        let id = self.next_attempt_id(problem, now);
        ATTEMPTS.set(self, &id.to_string(), &Settings { level: level.to_owned(), minutes }, now)
    }

    /// Like [`start_interview`](Self::start_interview), but a partner is the interviewer.
    #[must_use]
    pub fn start_with_partner(&self, problem: &str, level: &str, minutes: u16, now: u64) -> Self {
        let attempt = self.attempt(&self.next_attempt_id(problem, now));
        let started = self.start_interview(problem, level, minutes, now);
        started.merged(&attempt.set_flag(Flag::Partner, true, now))
    }

    fn next_attempt_id(&self, problem: &str, now: u64) -> AttemptId {
        let after_latest = self.latest_attempt(problem).map_or(0, |last| last.id.started_at + 1);
        AttemptId { problem: problem.to_owned(), started_at: now.max(after_latest) }
    }

    /// Returns the interview with this ID. If there is none, its fields are blank.
    #[must_use]
    pub fn attempt(&self, id: &AttemptId) -> Attempt<'_> {
        Attempt { id: id.clone(), doc: self }
    }

    /// Returns the reader's interviews on a problem, latest first.
    #[must_use]
    pub fn attempts(&self, problem: &str) -> Vec<Attempt<'_>> {
        let starts = ATTEMPTS.children(self, problem).filter_map(|(start, _)| start.parse().ok());
        let mut starts: Vec<u64> = starts.filter(|start| *start <= crate::MAX_TIMESTAMP).collect();
        starts.sort_unstable();

        let id = |started_at| AttemptId { problem: problem.to_owned(), started_at };
        starts.into_iter().rev().map(|start| Attempt { id: id(start), doc: self }).collect()
    }

    /// Returns the reader's latest interview on a problem.
    #[must_use]
    pub fn latest_attempt(&self, problem: &str) -> Option<Attempt<'_>> {
        self.attempts(problem).into_iter().next()
    }

    /// Returns when the reader last finished an interview on a problem, in milliseconds since the
    /// Unix epoch.
    #[must_use]
    pub fn interview_finished_at(&self, problem: &str) -> Option<u64> {
        let finished_at =
            |attempt: &Attempt<'_>| FLAGS.set_at(self, &attempt.field(Flag::Finished.name()));
        self.attempts(problem).iter().filter_map(finished_at).max()
    }
}

impl<'a> Attempt<'a> {
    /// Returns its settings, unless it has never started.
    #[must_use]
    pub fn settings(&self) -> Option<&'a Settings> {
        ATTEMPTS.get(self.doc, &self.id.to_string())
    }

    /// Returns the index of the phase on screen.
    #[must_use]
    pub fn phase(&self) -> usize {
        PHASES.get(self.doc, &self.id.to_string()).copied().unwrap_or(0)
    }

    /// Moves to a phase.
    #[must_use]
    pub fn set_phase(&self, index: usize, now: u64) -> Document {
        PHASES.set(self.doc, &self.id.to_string(), &index, now)
    }

    /// Returns a note, or an empty string.
    #[must_use]
    pub fn note(&self, note: &Note) -> &'a str {
        NOTES.text(self.doc, &self.field(&note.name()))
    }

    /// Saves a note, unless it's longer than [`MAX_NOTE_LEN`](crate::MAX_NOTE_LEN).
    #[must_use]
    pub fn set_note(&self, note: &Note, text: &str, now: u64) -> Document {
        NOTES.set(self.doc, &self.field(&note.name()), &text.to_owned(), now)
    }

    /// Iterates over what the reader typed, by the name of its field. A unit is only chosen.
    pub fn typed_notes(&self) -> impl Iterator<Item = (&'a str, &'a str)> + use<'a> {
        let notes = NOTES.children(self.doc, &self.id.to_string());
        let typed =
            notes.filter(|(name, note)| !name.starts_with("unit-") && !note.value.is_empty());
        typed.map(|(name, note)| (name, note.value.as_str()))
    }

    /// Returns whether a flag is set.
    #[must_use]
    pub fn is(&self, flag: Flag) -> bool {
        FLAGS.is_set(self.doc, &self.field(flag.name()))
    }

    /// Sets or clears a flag.
    #[must_use]
    pub fn set_flag(&self, flag: Flag, is_set: bool, now: u64) -> Document {
        FLAGS.set(self.doc, &self.field(flag.name()), &is_set, now)
    }

    /// Returns a list's items.
    #[must_use]
    pub fn list(&self, list: List) -> &'a [String] {
        LISTS.get(self.doc, &self.field(list.name())).map_or(&[], Vec::as_slice)
    }

    /// Adds an item to the end of a list, or removes it.
    #[must_use]
    pub fn set_listed(&self, list: List, item: &str, is_listed: bool, now: u64) -> Document {
        let mut items = self.list(list).to_vec();
        items.retain(|other| other != item);
        items.extend(is_listed.then(|| item.to_owned()));
        LISTS.set(self.doc, &self.field(list.name()), &items, now)
    }

    /// Returns the encoded design that goes with it, if there is one.
    #[must_use]
    pub fn built_design(&self) -> Option<&'a str> {
        Some(BUILT_DESIGNS.text(self.doc, &self.id.to_string())).filter(|text| !text.is_empty())
    }

    /// Returns the ID of one of its fields.
    pub(super) fn field(&self, name: &str) -> String {
        format!("{}/{name}", self.id)
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;

    pub fn started() -> Document {
        Document::default().start_interview("chat", "senior", 45, 1_000)
    }

    pub fn latest(doc: &Document) -> Attempt<'_> {
        doc.latest_attempt("chat").unwrap()
    }

    pub fn apply(doc: &Document, change: impl Fn(Attempt<'_>) -> Document) -> Document {
        doc.merged(&change(latest(doc)))
    }

    #[test]
    fn two_tabs_keep_each_others_fields() {
        let follow_up = Note::FollowUp("1".into());
        let text = "POST /messages <b>\n“é”";
        let first = apply(&started(), |attempt| attempt.set_note(&Note::Api, text, 2_000));
        let second = apply(&started(), |attempt| attempt.set_note(&follow_up, "Shard it.", 2_000));

        let doc = crate::parse_document(&first.merged(&second).to_text()).document;
        assert_eq!(latest(&doc).note(&Note::Api), text);
        assert_eq!(latest(&doc).note(&follow_up), "Shard it.");
    }

    #[test]
    fn a_new_attempt_is_blank_and_keeps_the_earlier_one_even_if_the_clock_was_set_back() {
        let doc = apply(&started(), |attempt| attempt.set_note(&Note::Api, "old", 9_000));
        let doc = apply(&doc, |attempt| attempt.set_flag(Flag::Finished, true, 9_000));
        let doc = doc.merged(&doc.start_interview("chat", "staff", 20, 500));

        let notes = Vec::from_iter(doc.attempts("chat").iter().map(|each| each.note(&Note::Api)));
        assert_eq!(notes, ["", "old"]);
        assert!(!latest(&doc).is(Flag::Finished));
        assert_eq!(doc.interview_finished_at("chat"), Some(9_000));
    }

    #[test]
    fn only_the_attempt_that_began_with_a_partner_has_one() {
        let doc = started().merged(&started().start_with_partner("chat", "staff", 20, 500));
        let doc = doc.merged(&doc.start_interview("chat", "staff", 20, 500));

        let flags = Vec::from_iter(doc.attempts("chat").iter().map(|each| each.is(Flag::Partner)));
        assert_eq!(flags, [false, true, false]);
    }

    #[test]
    fn an_old_attempt_on_another_device_leaves_the_new_one_alone() {
        let new = started().merged(&started().start_interview("chat", "staff", 20, 5_000));
        let new = apply(&new, |attempt| attempt.set_note(&Note::Api, "new", 6_000));
        let old = apply(&started(), |attempt| attempt.set_note(&Note::Api, "old", 7_000));

        assert_eq!(latest(&new.merged(&old)).note(&Note::Api), "new");
    }
}
