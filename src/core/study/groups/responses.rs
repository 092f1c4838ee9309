//! Study group participants' progress ahead of a meeting.
//!
//! A response is a record like all other progress, so it's shared as a document that has nothing
//! else. That can be sent as a file or a link, and merged in any order, any number of times.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::saved_plans::{PLANS, SavedPlan};
use super::{GroupPlan, Meeting};
use crate::document::limits::{is_note, is_url_text};
use crate::document::{CURRENT, Table, child_key, hash, split_key};
use crate::notebook::Entry;
use crate::{Document, Grade};
use hb_book::Courses;
use hb_route::Activity;

/// What each participant has sent, by `<meeting>/<participant>`. See [`Meeting::key`].
pub(crate) const RESPONSES: Table<Participant> = Table::limited("responses", Participant::is_valid);
/// What tells the reader from other members, whatever their names.
pub(crate) const MY_ID: Table<String> = Table::of_url_text("my-member-id");
/// The reader's own name.
pub(crate) const MY_NAME: Table<String> = Table::of_notes("my-name");
/// The reader's own written answer to each question.
pub(crate) const MY_ANSWERS: Table<String> = Table::of_notes("my-answers");

/// The maximum length of a written answer, in characters.
pub const MAX_RESPONSE_CHARS: usize = 300;
/// The maximum length of a participant's name, in characters.
pub const MAX_NAME_CHARS: usize = 40;

/// A participant's progress for a meeting.
#[derive(Serialize, Deserialize, Clone, Debug, Default, PartialEq, Eq)]
#[serde(default)]
pub struct Participant {
    /// Their [ID](Document::ensure_member_id), which is the end of the record's key.
    #[serde(skip)]
    pub id: String,
    /// The ID of a response of format 1, which came from the name, if they had sent one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub former_id: Option<String>,
    /// The name they chose.
    pub name: String,
    /// The assignments that they have done.
    pub done: Vec<Activity>,
    /// Their responses, keyed by question ID.
    pub answers: BTreeMap<String, QuestionResponse>,
    /// Their encoded designs, keyed by challenge ID.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub designs: BTreeMap<String, String>,
    /// The notes and runs that they chose to send.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub notebook: Vec<Entry>,
}

/// A participant's response to a question.
#[derive(Serialize, Deserialize, Clone, Debug, Default, PartialEq, Eq)]
pub struct QuestionResponse {
    /// The self-assigned grade, or `None` if they haven't checked the answer.
    pub grade: Option<Grade>,
    /// The written answer.
    pub text: String,
}

/// What became of one response that was imported.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Receipt {
    /// Who sent it.
    pub name: String,
    /// The [`Meeting::key`] of the meeting that it's for.
    pub meeting: String,
    /// Whether it was left out, because a later one from the same member is saved.
    pub is_outdated: bool,
}

impl Document {
    /// Returns a delta that gives the reader an ID as a member, from `random`, unless they have one.
    #[must_use]
    pub fn ensure_member_id(&self, random: u64, now: u64) -> Self {
        MY_ID.set_once(self, CURRENT, &format!("{random:x}"), now)
    }

    /// Returns a delta that sets the reader's name. An empty name clears it.
    #[must_use]
    pub fn set_my_name(&self, name: &str, now: u64) -> Self {
        MY_NAME.set(self, CURRENT, &name.trim().chars().take(MAX_NAME_CHARS).collect(), now)
    }

    /// Returns the reader's name, or an empty string if it isn't set.
    #[must_use]
    pub fn my_name(&self) -> String {
        MY_NAME.text(self, CURRENT).to_owned()
    }

    /// Returns a delta that sets the reader's written answer to a question.
    #[must_use]
    pub fn set_my_answer(&self, question: &str, text: &str, now: u64) -> Self {
        MY_ANSWERS.set(self, question, &text.chars().take(MAX_RESPONSE_CHARS).collect(), now)
    }

    /// Returns the reader's written answer to a question.
    #[must_use]
    pub fn my_answer(&self, question: &str) -> String {
        MY_ANSWERS.text(self, question).to_owned()
    }

    /// Returns the IDs of the questions to which the reader has written an answer.
    #[must_use]
    pub fn my_answered_questions(&self) -> Vec<String> {
        let written = MY_ANSWERS.iter(self).filter(|(_, answer)| !answer.value.is_empty());
        written.map(|(question, _)| question.to_owned()).collect()
    }

    /// Returns the reader's progress for a meeting as a standalone document to share with the
    /// group. It is empty if the reader has no name or no [ID](Self::ensure_member_id).
    #[must_use]
    pub fn export_responses(&self, meeting: &Meeting, courses: &Courses, now: u64) -> Self {
        let Some(id) = MY_ID.get(self, CURRENT).filter(|_| !self.my_name().is_empty()) else {
            return Self::default();
        };
        let response = self.my_response(meeting, courses);
        let response = RESPONSES.set(self, &child_key(&meeting.key, id), &response, now);

        // A meeting that isn't part of a course goes with its responses.
        let single = self.group_plan(&meeting.key);
        response.merged(&single.map(|plan| fallback_plan(&plan)).unwrap_or_default())
    }

    fn my_response(&self, meeting: &Meeting, courses: &Courses) -> Participant {
        let steps =
            |assignment: &Activity| courses.card(assignment).map_or(&[][..], |card| &card.steps);
        let mut done = meeting.preparation();
        done.retain(|assignment| self.is_done(assignment, steps(assignment)));

        let answer = |question: &String| {
            let (grade, text) = (self.question_grade(question), self.my_answer(question));
            let is_answered = grade.is_some() || !text.is_empty();
            is_answered.then(|| (question.clone(), QuestionResponse { grade, text }))
        };
        let design =
            |challenge: &String| Some((challenge.clone(), self.design(challenge)?.to_owned()));

        let chosen = self.entries_for(&meeting.key).filter(|(_, is_sent)| *is_sent);

        let sent = |id: &String| RESPONSES.get(self, &child_key(&meeting.key, id));
        let known = MY_ID.get(self, CURRENT).and_then(sent).and_then(|last| last.former_id.clone());
        let from_name = Some(id_from_name(&self.my_name())).filter(|id| sent(id).is_some());

        Participant {
            id: String::new(),
            former_id: known.or(from_name),
            name: self.my_name(),
            done,
            answers: meeting.questions.iter().filter_map(answer).collect(),
            designs: meeting.challenge.iter().filter_map(design).collect(),
            notebook: chosen.map(|(entry, _)| entry.clone()).collect(),
        }
    }

    /// Reduces someone else's document to its meetings and responses, so that nothing in it can
    /// change the reader's own progress or meetings.
    #[must_use]
    pub fn only_responses(&self) -> Self {
        let responses = self
            .filter(|key, response| split_key(key).0 == RESPONSES.name && !response.is_deleted());
        let answered = responses.answered_meetings().into_iter();
        let singles: Self =
            answered.filter_map(|key| Some(fallback_plan(&self.group_plan(key)?))).collect();
        singles.merged(&responses)
    }

    /// Returns a delta that saves the [responses](Self::only_responses) that members sent, even
    /// one that the reader had removed, and a receipt for each.
    #[must_use]
    pub fn import_responses(&self, sent: &Self) -> (Self, Vec<Receipt>) {
        let mut delta = sent.clone();
        let mut receipts = Vec::new();
        for (id, response) in RESPONSES.iter(sent) {
            let saved = RESPONSES.saved(self, id);
            if saved.is_none() {
                delta.merge(&RESPONSES.set(self, id, response.value, response.at));
            }

            receipts.push(Receipt {
                name: response.value.name.clone(),
                meeting: split_key(id).0.to_owned(),
                is_outdated: saved
                    .is_some_and(|saved| saved.at > response.at && saved.value != response.value),
            });
        }
        (delta, receipts)
    }

    /// Returns a delta that removes a participant's response, and a document from which
    /// [`Self::import_responses`] puts it back.
    #[must_use]
    pub fn remove_response(&self, meeting: &str, participant: &Participant) -> (Self, Self) {
        let ids = [&participant.id].into_iter().chain(&participant.former_id);
        let ids = Vec::from_iter(ids.map(|id| child_key(meeting, id)));

        // Dated just after the response, so that whatever the member sends next is later.
        let delta = ids.iter().map(|id| RESPONSES.remove(self, id, 0)).collect();
        (delta, ids.iter().map(|id| self.only(&child_key(RESPONSES.name, id))).collect())
    }

    /// Returns whether a participant is the reader.
    #[must_use]
    pub fn is_me(&self, participant: &Participant) -> bool {
        MY_ID.get(self, CURRENT) == Some(&participant.id)
            || participant.id == id_from_name(&self.my_name())
    }

    /// Returns the [`Meeting::key`] of every meeting that has responses.
    #[must_use]
    pub fn answered_meetings(&self) -> BTreeSet<&str> {
        RESPONSES.iter(self).map(|(id, _)| split_key(id).0).collect()
    }

    /// Returns the participants with responses for the meeting with this [`Meeting::key`], sorted
    /// by name. Those who share a name are numbered, as in `Ben (2)`.
    #[must_use]
    pub fn participants(&self, meeting: &str) -> Vec<Participant> {
        let responses = RESPONSES.children(self, meeting);
        let all: Vec<_> = responses
            .map(|(id, saved)| Participant { id: id.to_owned(), ..saved.value.clone() })
            .collect();
        let is_replaced =
            |old: &Participant| all.iter().any(|new| new.former_id.as_ref() == Some(&old.id));

        let mut participants: Vec<_> =
            all.iter().filter(|old| !is_replaced(old)).cloned().collect();
        participants.sort_by_key(|participant| participant.name.to_lowercase());
        let namesakes = participants
            .chunk_by_mut(|first, second| first.name.to_lowercase() == second.name.to_lowercase());
        for group in namesakes.filter(|group| group.len() > 1) {
            for (number, participant) in (1_usize..).zip(group) {
                participant.name += &format!(" ({number})");
            }
        }
        participants
    }
}

/// Returns a delta that saves a plan with timestamp 0, so that the recipient's own copy wins.
fn fallback_plan(plan: &GroupPlan) -> Document {
    PLANS.dated(&plan.id, &SavedPlan::new(plan), 0).unwrap_or_default()
}

impl Meeting {
    /// Adds the questions that it no longer assigns, but that a participant has answered.
    #[must_use]
    pub fn with_answered_questions(mut self, participants: &[Participant]) -> Self {
        for question in participants.iter().flat_map(|participant| participant.answers.keys()) {
            if !self.questions.contains(question) {
                self.questions.push(question.clone());
            }
        }
        self
    }
}

impl Participant {
    fn is_valid(&self) -> bool {
        let texts = self.answers.values().map(|answer| &answer.text);
        !self.name.is_empty()
            && texts.chain([&self.name]).all(|text| is_note(text))
            && self.designs.values().all(|design| is_url_text(design))
            && self.notebook.iter().all(Entry::is_valid)
    }

    /// Returns their grade for a question.
    #[must_use]
    pub fn grade(&self, question: &str) -> Option<Grade> {
        self.answers.get(question)?.grade
    }
}

/// Returns the 32-bit hash of a name, which identifies a participant in format 1. It ignores case
/// and extra spaces.
fn id_from_name(name: &str) -> String {
    let words: Vec<&str> = name.split_whitespace().collect();
    format!("{:08x}", hash(words.join("+").to_lowercase().as_bytes()) >> 32)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::groups::format_assignment;
    use crate::groups::link_text::url_decode;
    use crate::groups::testing::{edited_by, plan};
    use crate::parse_document;

    const NOW: u64 = 1_799_000_000_000;
    const KEY: &str = "77aa01";

    fn single() -> GroupPlan {
        plan("meeting=2/77aa01/2027-01-14/read=replication,caching,raft/answer=late,lost/end")
    }

    fn apply(doc: &Document, change: impl Fn(&Document) -> Document) -> Document {
        doc.merged(&change(doc))
    }

    /// Creates the progress of a member who has read one chapter, started another, and answered
    /// one question.
    fn member(id: u64, name: &str, text: &str) -> Document {
        let empty = Document::default();
        Document::from_iter([
            empty.adopt_link(&single(), NOW),
            empty.ensure_member_id(id, NOW),
            empty.set_my_name(name, NOW),
            empty.mark_chapter("replication", true, NOW),
            empty.mark_section_read("raft", "terms", NOW),
            empty.record_review("question/late", Grade::Hard, NOW),
            empty.set_my_answer("late", text, NOW),
        ])
    }

    /// Returns a member's responses as their leader receives them.
    fn send(member: &Document, now: u64) -> Document {
        let responses = member.export_responses(&single().meetings()[0], &Courses::default(), now);
        let parsed = parse_document(&responses.to_text());
        assert_eq!(parsed.corruption, None);
        parsed.document.only_responses()
    }

    fn import(leader: &Document, sent: &Document) -> Document {
        leader.merged(&leader.import_responses(sent).0)
    }

    /// Lists each row's name and its answer to the first question.
    fn rows(leader: &Document) -> Vec<String> {
        let row = |row: Participant| {
            format!("{}: {}", row.name, row.answers.get("late").map_or("", |answer| &answer.text))
        };
        leader.participants(KEY).into_iter().map(row).collect()
    }

    #[test]
    fn a_response_has_the_progress_and_the_meeting() {
        let text = "Überall: <b>1/2</b> & 50 %+\n“später”";
        let leader = import(&Document::default(), &send(&member(1, "Ada", text), NOW));

        let ada = &leader.participants(KEY)[0];
        let done: Vec<_> = ada.done.iter().map(format_assignment).collect();
        assert_eq!(done, ["replication", "question:late"]);
        assert_eq!((ada.grade("late"), ada.grade("lost")), (Some(Grade::Hard), None));
        assert_eq!(ada.answers["late"].text, text);
        assert_eq!(leader.group_plan(KEY), Some(single()));
    }

    #[test]
    fn two_members_with_one_name_stay_apart() {
        let leader =
            send(&member(1, "Ben", "yes"), NOW).merged(&send(&member(2, "ben", "no"), NOW));
        assert_eq!(rows(&leader), ["Ben (1): yes", "ben (2): no"]);
    }

    #[test]
    fn sending_again_replaces_the_name_and_every_answer_in_any_order() {
        let before = member(1, "Ben", "first");
        let after = apply(&before, |doc| {
            doc.set_my_name("Ben L.", NOW + 1).merged(&doc.set_my_answer("late", "", NOW + 1))
        });
        let [first, second] = [send(&before, NOW), send(&after, NOW + 9)];

        assert_eq!(rows(&import(&first, &second)), ["Ben L.: "]);
        assert_eq!(rows(&import(&second, &first)), ["Ben L.: "]);
        assert!(second.import_responses(&first).1[0].is_outdated);
        assert!(!second.import_responses(&second).1[0].is_outdated);
    }

    #[test]
    fn a_removed_row_stays_away_until_it_is_imported_again() {
        let sent = send(&member(1, "Ben", "first"), NOW);
        let (delta, removed) = sent.remove_response(KEY, &sent.participants(KEY)[0]);
        let leader = sent.merged(&delta);
        assert_eq!(rows(&leader.merged(&sent)), [""; 0], "an older backup doesn’t bring it back");

        let restored = import(&leader, &removed);
        assert_eq!(rows(&restored), ["Ben: first"]);
        assert_eq!(
            rows(&import(&restored, &send(&member(1, "Ben", "new"), NOW + 9))),
            ["Ben: new"]
        );
    }

    #[test]
    fn a_response_replaces_the_one_that_its_member_sent_in_format_1() {
        let old = Participant { name: "Ben".to_owned(), ..Participant::default() };
        let old = RESPONSES.dated(&child_key(KEY, &id_from_name("Ben")), &old, 1).unwrap();

        let another_ben = send(&member(2, "Ben", "other"), NOW);
        assert_eq!(rows(&import(&old, &another_ben)).len(), 2);
        let ben = apply(&member(1, "Ben", "new").merged(&old), |ben| send(ben, NOW));
        assert_eq!(rows(&import(&old, &send(&ben, NOW + 1))), ["Ben: new"]);

        let renamed = apply(&ben, |ben| ben.set_my_name("Ben K", NOW + 2));
        assert_eq!(rows(&import(&old, &send(&renamed, NOW + 3))), ["Ben K: new"]);
    }

    #[test]
    fn responses_follow_a_week_that_moves_and_save_no_course() {
        let course = |fields| plan(&format!("course=2/basics/5f3a9c/2027-01-14{fields}/end"));
        let sent = member(1, "Ada", "").export_responses(
            &course("").meetings()[0],
            &Courses::default(),
            1,
        );
        assert!(!sent.has_group());

        let weeks = course("/order=b,a").meetings();
        let counts = Vec::from_iter(weeks.iter().map(|week| sent.participants(&week.key).len()));
        assert_eq!(counts, [0, 1, 0, 0]);
    }

    #[test]
    fn responses_do_not_overwrite_the_leaders_meeting() {
        let newer = edited_by(&single(), "a");
        let leader = Document::default().save_group_plan(&newer, 1);
        assert_eq!(import(&leader, &send(&member(1, "Ada", ""), NOW)).group_plan(KEY), Some(newer));
    }

    #[test]
    fn a_percent_escape_needs_two_hex_digits() {
        assert_eq!(url_decode("%2b%2B"), "++");
        assert_eq!(url_decode("%+5"), "% 5");
        assert_eq!(url_decode("%-5%5"), "%-5%5");
    }

    #[test]
    fn exports_nothing_without_a_name() {
        assert!(send(&member(1, " ", "x"), NOW).is_empty());
    }

    #[test]
    fn a_whole_export_gives_only_its_responses() {
        let ada = member(1, "Ada", "x");
        let other_group = ada.adopt_link(&plan("meeting=2/other/2027-01-14/end"), NOW);
        let everything = ada.merged(&send(&ada, NOW)).merged(&other_group);
        assert_eq!(everything.only_responses(), send(&ada, NOW));
    }

    #[test]
    fn stores_answers_in_any_script() {
        for character in ["a", "я", "語", "🙂", "%"] {
            let text = character.repeat(MAX_RESPONSE_CHARS);
            let doc = Document::default().set_my_answer("late", &text, NOW);
            assert_eq!(doc.my_answer("late"), text);
        }
    }

    #[test]
    fn an_answer_outlives_its_assignment() {
        let participants = send(&member(1, "Ada", "It depends."), NOW).participants(KEY);
        let revised = plan("meeting=2/77aa01/2027-01-14/answer=added/end").meetings().remove(0);
        assert_eq!(revised.with_answered_questions(&participants).questions, ["added", "late"]);
    }
}
