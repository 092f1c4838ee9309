//! What the reader has written, and how an import avoids discarding it.
//!
//! A merge keeps the later of two versions, and timestamps can't tell whether that one was made
//! from the other. So an import lists its [`Conflict`]s first. It then leaves out each version that
//! the reader rejected, and writes the chosen one again if that isn't the latest.

use std::collections::BTreeSet;

use serde_json::Value;

use super::tables::{attempt_of, is_drawing};
use crate::Document;
use crate::document::{Table, child_key, split_key};
use crate::groups::Relation;
use crate::groups::responses::MY_ANSWERS;
use crate::groups::saved_plans::PLANS;
use crate::interviews::AttemptId;
use crate::interviews::attempt::{BUILT_DESIGNS, NOTES};
use crate::notebook::ENTRIES;
use crate::practice::problems::WRITTEN_ANSWERS;
use crate::reading::code::CODE;
use crate::reading::designs::DESIGNS;
use hb_book::{Courses, EXERCISE_PREFIX};
use hb_theory::prose;

/// A piece of writing, about which the reader makes one choice.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Writing {
    /// The code for this `<exercise>/<stage>`.
    Code(String),
    /// The design for this challenge, or for the sandbox.
    Design(String),
    /// The notes and the drawing of this mock interview.
    Interview(AttemptId),
    /// The written answer to this question.
    Answer(String),
    /// The answer to the written exercise with this key.
    Exercise(String),
    /// The course or the single meeting with this ID, with the leader's edits.
    Group(String),
    /// The note or the title of the notebook's entry with this ID.
    Note(String),
}

/// One nonempty part of a piece of writing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Passage {
    /// Code or prose.
    Text(String),
    /// A design, encoded as in a link.
    Design(String),
    /// A drawing, as the whiteboard saved it.
    Drawing(String),
}

/// One side of a [`Conflict`].
#[derive(Clone, Debug, PartialEq)]
pub struct Version {
    /// What was written. It's empty if this version is blank.
    pub passages: Vec<Passage>,
    /// A document with nothing but this version, which can be imported later.
    pub document: Document,
}

/// A piece of writing with two versions, which a merge couldn't both keep.
#[derive(Clone, Debug, PartialEq)]
pub struct Conflict {
    /// What the versions are of.
    pub writing: Writing,
    /// The version that the reader has here.
    pub own: Version,
    /// The version in the import.
    pub imported: Version,
}

impl Document {
    /// Lists the writing that merging `imported` would discard, from either document.
    #[must_use]
    pub fn conflicts(&self, imported: &Self) -> Vec<Conflict> {
        let merged = self.merged(imported);
        let conflict = |writing: Writing| {
            if let Writing::Group(id) = &writing
                && let Some(relation) = self.relation_in(imported, id)
            {
                return self.plan_conflict(imported, id).filter(|_| relation == Relation::Diverged);
            }

            let own = writing.version_in(self);
            let imported = writing.version_in(imported);

            let kept = writing.version_in(&merged).passages;
            let mut passages = own.passages.iter().chain(&imported.passages);
            let loses_writing = passages.any(|passage| !kept.contains(passage));
            loses_writing.then_some(Conflict { writing, own, imported })
        };

        let differs = |key: &&str| self.get(key).is_some_and(|own| Some(own) != imported.get(key));
        let writings: BTreeSet<_> =
            imported.keys().filter(differs).filter_map(writing_of).collect();
        writings.into_iter().filter_map(conflict).collect()
    }

    /// Returns both versions of a group's plan, each described by how it differs from the other.
    fn plan_conflict(&self, imported: &Self, id: &str) -> Option<Conflict> {
        let version = |doc: &Self, other: &Self| {
            let (plan, other) = doc.group_plan(id).zip(other.group_plan(id))?;
            let differences = plan.differences_from(&other, &Courses::default());
            let passages = differences.into_iter().map(Passage::Text).collect();
            Some(Version { passages, document: doc.copy_group_plan(id) })
        };
        Some(Conflict {
            writing: Writing::Group(id.to_owned()),
            own: version(self, imported)?,
            imported: version(imported, self)?,
        })
    }

    /// Returns a delta that merges `imported`. Each of the [`Self::conflicts`] ends with the
    /// imported version if it's in `accepted`, and otherwise with the reader's own.
    #[must_use]
    pub fn import(&self, imported: &Self, accepted: &[Conflict], now: u64) -> Self {
        let conflicts = self.conflicts(imported);
        let rejected = conflicts.iter().filter(|conflict| !accepted.contains(conflict));
        let left_out: BTreeSet<_> =
            rejected.flat_map(|conflict| conflict.imported.document.keys()).collect();
        let mut delta = imported.filter(|key, _| !left_out.contains(key));

        // A plan's lineage says which version is the later one, whichever was saved last.
        let plans = PLANS.iter(imported);
        let relations =
            Vec::from_iter(plans.filter_map(|(id, _)| Some((id, self.relation_in(imported, id)?))));
        for &(id, relation) in &relations {
            let is_chosen = |conflict: &Conflict| {
                conflict.writing == Writing::Group(id.to_owned()) && accepted.contains(conflict)
            };
            let key = child_key(PLANS.name, id);
            delta = delta.filter(|other, _| other != key);

            let is_saved = PLANS.get(self, id) == PLANS.get(imported, id);
            if !is_saved && (relation == Relation::Current || conflicts.iter().any(is_chosen)) {
                delta.merge(&self.overwrite(&imported.only(&key), now));
            }
        }

        let merged = self.merged(&delta);
        let is_merged = |writing: &Writing| {
            relations.iter().any(|(id, _)| *writing == Writing::Group((*id).to_owned()))
        };
        for conflict in conflicts.iter().filter(|conflict| !is_merged(&conflict.writing)) {
            let is_accepted = accepted.contains(conflict);
            let chosen = if is_accepted { &conflict.imported } else { &conflict.own };
            if conflict.writing.version_in(&merged).passages != chosen.passages {
                // An interview's clock depends on its timestamp, so that isn't written again.
                let is_rewritten =
                    |key: &str| attempt_of(key).is_none() || writing_of(key).is_some();
                delta.merge(
                    &merged.overwrite(&chosen.document.filter(|key, _| is_rewritten(key)), now),
                );
            }
        }
        delta
    }
}

/// Returns the piece of writing whose text a record has, if it has any.
fn writing_of(key: &str) -> Option<Writing> {
    let (table, id) = split_key(key);
    if is_drawing(key) || [NOTES.name, BUILT_DESIGNS.name].contains(&table) {
        return attempt_of(key).map(Writing::Interview);
    }

    type FromId = fn(String) -> Writing;
    let kinds: [(_, FromId); 6] = [
        (CODE.name, Writing::Code),
        (DESIGNS.name, Writing::Design),
        (MY_ANSWERS.name, Writing::Answer),
        (WRITTEN_ANSWERS.name, Writing::Exercise),
        (PLANS.name, Writing::Group),
        (ENTRIES.name, Writing::Note),
    ];
    kinds.into_iter().find(|(name, _)| *name == table).map(|(_, writing)| writing(id.to_owned()))
}

impl Writing {
    /// Returns its name for the reader as its ID suggests it, such as `Code: raft, election`.
    #[must_use]
    pub fn title(&self) -> String {
        let words = |id: &str| id.replace('-', " ").replace('/', ", ");
        match self {
            Self::Code(id) | Self::Design(id) | Self::Answer(id) => self.title_with(&words(id)),
            Self::Interview(attempt) => self.title_with(&words(&attempt.problem)),
            Self::Exercise(key) => self.title_with(&words(key.trim_start_matches(EXERCISE_PREFIX))),
            Self::Group(id) => self.title_with(id),
            Self::Note(id) => self.title_with(&words(id.split('/').nth(1).unwrap_or(id))),
        }
    }

    /// Returns its name for the reader, given the title of what it was written for.
    #[must_use]
    pub fn title_with(&self, subject: &str) -> String {
        let kind = match self {
            Self::Code(_) => "Code",
            Self::Design(_) => "Design",
            Self::Interview(_) => "Mock interview",
            Self::Answer(_) => "Answer",
            Self::Exercise(_) => "Problem",
            Self::Group(_) => "Study group",
            Self::Note(_) => "Notebook",
        };
        format!("{kind}: {subject}")
    }

    /// Returns the version that a document has, which may be blank.
    #[must_use]
    pub fn version_in(&self, source: &Document) -> Version {
        let one = |table: &Table<String>, id: &str, passage: fn(String) -> Passage| {
            let text = table.text(source, id).to_owned();
            (source.only(&child_key(table.name, id)), vec![passage(text)])
        };

        let (document, mut passages) = match self {
            Self::Code(stage) => one(&CODE, stage, Passage::Text),
            Self::Design(challenge) => one(&DESIGNS, challenge, Passage::Design),
            Self::Answer(question) => one(&MY_ANSWERS, question, Passage::Text),
            Self::Exercise(key) => one(&WRITTEN_ANSWERS, key, Passage::Text),
            Self::Note(id) => {
                let text = source.entry(id).map(|entry| Passage::Text(entry.text.clone()));
                (source.only(&child_key(ENTRIES.name, id)), Vec::from_iter(text))
            }
            Self::Interview(id) => {
                let records = source.filter(|key, _| attempt_of(key).as_ref() == Some(id));
                (records, interview_passages(source, id))
            }
            Self::Group(id) => {
                let outline = source.group_plan(id).map(|plan| plan.outline(&Courses::default()));
                let lines = outline.into_iter().flatten().map(Passage::Text);
                (source.copy_group_plan(id), lines.collect())
            }
        };
        passages.retain(Passage::has_content);
        Version { passages, document }
    }
}

fn interview_passages(source: &Document, id: &AttemptId) -> Vec<Passage> {
    let attempt = source.attempt(id);
    let note =
        |(name, text): (&str, &str)| Passage::Text(format!("{}: {text}", name.replace('-', " ")));
    let drawings = [attempt.drawing(), attempt.damaged_drawing()];

    let mut passages = Vec::from_iter(attempt.typed_notes().map(note));
    passages.extend(drawings.map(|drawing| Passage::Drawing(drawing.to_owned())));
    passages.extend(attempt.built_design().map(|design| Passage::Design(design.to_owned())));
    passages
}

impl Passage {
    fn has_content(&self) -> bool {
        let (Self::Text(text) | Self::Design(text) | Self::Drawing(text)) = self;
        !text.is_empty()
    }
}

impl Version {
    /// Returns when it was last saved, in milliseconds since the Unix epoch, if that is known.
    #[must_use]
    pub fn saved_at(&self) -> Option<u64> {
        let times = self.document.records().map(|(_, record)| record.at);
        times.max().filter(|&time| time > 0)
    }
}

/// Describes a saved drawing by its size and its labels, as in `A drawing of 2 shapes: API, Queue`.
#[must_use]
pub fn describe_drawing(drawing: &str) -> String {
    let drawing: Value = serde_json::from_str(drawing).unwrap_or_default();
    let Some(elements) = drawing["elements"].as_array() else {
        return "A damaged drawing".to_owned();
    };

    let labels: Vec<_> = elements.iter().filter_map(|element| element["text"].as_str()).collect();
    let shapes = prose::count(elements.len() - labels.len(), "shape");
    if labels.is_empty() {
        format!("A drawing of {shapes}")
    } else {
        format!("A drawing of {shapes}: {}", labels.join(", "))
    }
}
