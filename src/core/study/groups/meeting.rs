//! A study group meeting, whether it stands alone or is a week of a course. It has a date, the
//! course's meeting that it starts from, and what the leader has added and changed.

use std::collections::BTreeMap;

use super::link_text::{Fields, MAX_LISTED, append, escape, parse_id, store, unescape};
use super::schedule::{DAYS_PER_WEEK, Interval};
use super::{Arrangement, Demo, ReaderClock, Start, format_assignment, parse_assignment};
use hb_book::ITEM_MINUTES;
use hb_route::{Activity, ActivityKind};

/// The maximum number of chapters, of questions, and of demos in a meeting.
pub const MAX_ITEMS: usize = 12;

/// How a link says that the leader has cleared the outside reading. Escaped text has no hyphens.
const NO_READING: &str = "-";
/// The default weekday, as a day number modulo 7. The Unix epoch was a Thursday.
const THURSDAY: i64 = 0;
/// The fewest days before a new meeting, which leaves time to read.
const MIN_LEAD_DAYS: i64 = 2;

/// A meeting and what to prepare for it. Its plan fills in the first four fields.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Meeting {
    /// What identifies it in responses and calendars: its plan's ID, and in a course its week's,
    /// as in `5f3a9c.sagas`.
    pub key: String,
    /// When it starts, unless it's only a preview.
    pub start: Option<Start>,
    /// How often its course meets, if it's part of one.
    pub interval: Option<Interval>,
    /// The leader's note, such as where to meet, or empty.
    pub note: String,
    /// The IDs of the course and the week whose preparation and agenda it starts from.
    pub template: Option<(String, String)>,
    /// The leader's title, or empty.
    pub title: String,
    /// What to read outside this book, in place of the template's outside reading.
    pub reading: Option<String>,
    /// The template's assignments that the leader has removed.
    pub dropped: Vec<Activity>,
    /// The leader's own questions for the room, as plain text.
    pub own_questions: Vec<String>,
    /// The slugs of the chapters to read.
    pub chapters: Vec<String>,
    /// The IDs of the questions to answer.
    pub questions: Vec<String>,
    /// The leader's own demos.
    pub demos: Vec<Demo>,
    /// The ID of the design challenge to attempt.
    pub challenge: Option<String>,
    /// The slug of the worked design for mock interviews in pairs.
    pub mock: Option<String>,
    /// The names of the members to pair.
    pub members: Vec<String>,
    /// The other things to prepare. Questions are always in [`Self::questions`].
    pub assignments: Vec<Activity>,
    /// The order of the agenda, and the items that are left out.
    pub agenda: Arrangement,
    /// The minutes for each agenda item whose length has been changed, by its ID.
    pub minutes: BTreeMap<String, u16>,
}

/// Something of the leader's own for a meeting's agenda.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Addition {
    /// A demo.
    Demo(Demo),
    /// A question for the room, as plain text.
    Question(String),
}

/// Why a meeting didn't take an [`Addition`]. It displays as a sentence for the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Refusal {
    /// It has the same one.
    #[error("That’s already on the agenda.")]
    Duplicate,
    /// It has as many demos as it can.
    #[error("A meeting can have {MAX_ITEMS} demos of your own. Remove one first.")]
    TooManyDemos,
    /// Its group's link can't hold any more.
    #[error("That’s too much for the group’s link. Remove something first.")]
    LinkTooLong,
}

impl Meeting {
    /// Returns the ID of the week that it starts from.
    #[must_use]
    pub fn week(&self) -> Option<&str> {
        self.template.as_ref().map(|(_, week)| week.as_str())
    }

    /// Returns whether it has a date, and that is [over](Start::is_over).
    #[must_use]
    pub fn is_over(&self, clock: &ReaderClock) -> bool {
        self.start.as_ref().is_some_and(|start| start.is_over(clock))
    }

    /// Returns its [wall time](Start::wall_time) for the reader, which orders any group's meetings.
    pub(super) fn reader_time(&self, clock: &ReaderClock) -> Option<i64> {
        Some(self.start.as_ref()?.for_reader(clock).wall_time())
    }

    /// Returns it without what its plan filled in.
    pub(super) fn unscheduled(self) -> Self {
        Self { key: String::new(), start: None, interval: None, note: String::new(), ..self }
    }

    /// Returns the members in groups of two, except that the last has three if one is left over.
    /// The groups, and the order within them, change from one meeting to the next.
    #[must_use]
    pub fn pairs(&self) -> Vec<Vec<&str>> {
        let mut names: Vec<&str> = self.members.iter().map(String::as_str).collect();

        // Without a date, the names aren't rotated.
        let days_apart = DAYS_PER_WEEK * self.interval.unwrap_or_default().weeks();
        let round = self.start.as_ref().map(|start| start.day / days_apart);
        let round = round.and_then(|round| usize::try_from(round).ok()).unwrap_or(0);

        // As in a round-robin tournament, the first stays in place and the others rotate.
        if let Some(others) = names.get_mut(1..).filter(|others| !others.is_empty()) {
            others.rotate_left(round % others.len());
        }

        // Pair the names from both ends inward, which leaves the middle one if the count is odd.
        let count = names.len();
        let mut pairs: Vec<Vec<&str>> =
            (0..count / 2).map(|index| vec![names[index], names[count - 1 - index]]).collect();
        if let Some(last) = pairs.last_mut().filter(|_| count % 2 == 1) {
            last.push(names[count / 2]);
        }

        for pair in &mut pairs {
            let turn = round % pair.len();
            pair.rotate_left(turn);
        }
        pairs
    }

    /// Returns what has been assigned directly, which [`Self::unassign`] can remove.
    #[must_use]
    pub fn assigned(&self) -> Vec<Activity> {
        let chapters = self.chapters.iter().map(|id| Activity::new(ActivityKind::Chapter, id));
        let questions = self.questions.iter().map(|id| Activity::new(ActivityKind::Question, id));
        chapters.chain(self.assignments.iter().cloned()).chain(questions).collect()
    }

    /// Returns everything to prepare, in the order to do it.
    #[must_use]
    pub fn preparation(&self) -> Vec<Activity> {
        let lessons = self.demos.iter().filter(|demo| demo.is_lesson());
        let lessons = lessons.map(|demo| Activity::new(ActivityKind::Lesson, demo.lab()));
        let challenge =
            self.challenge.iter().map(|id| Activity::new(ActivityKind::DesignChallenge, id));

        let mut all = self.assigned();
        append(&mut all, lessons.chain(challenge).map(Some), usize::MAX);

        // The questions test what comes before them, and a coding exercise can take hours.
        all.sort_by_key(|assignment| match assignment.kind {
            ActivityKind::CodingExercise => 2,
            ActivityKind::Question => 1,
            _ => 0,
        });
        all
    }

    /// Adds something to prepare, or restores it if it was dropped from the template.
    pub fn assign(&mut self, assignment: Activity) {
        if self.dropped.contains(&assignment) {
            self.dropped.retain(|other| *other != assignment);
            return;
        }
        if self.assigned().contains(&assignment) {
            return;
        }

        match assignment.kind {
            ActivityKind::Question => self.questions.push(assignment.id),
            _ => self.assignments.push(assignment),
        }
    }

    /// Removes something that the leader assigned, or else drops it from the template.
    pub fn unassign(&mut self, assignment: &Activity) {
        if !self.assigned().contains(assignment) {
            self.dropped.push(assignment.clone());
        }

        self.assignments.retain(|other| other != assignment);
        match assignment.kind {
            ActivityKind::Chapter => self.chapters.retain(|id| *id != assignment.id),
            ActivityKind::Question => self.questions.retain(|id| *id != assignment.id),
            _ => {}
        }
    }

    /// Adds one of the leader's own items to the agenda.
    ///
    /// # Errors
    /// Fails if it has that item already, or has no room.
    pub fn add(&mut self, addition: Addition) -> Result<(), Refusal> {
        match addition {
            Addition::Demo(demo) => {
                // One run can serve two questions, but losing its note doesn't make it a new demo.
                let is_same = |other: &Demo| {
                    other.run() == demo.run()
                        && (demo.question.is_empty() || other.question == demo.question)
                };
                if self.demos.iter().any(is_same) {
                    return Err(Refusal::Duplicate);
                }
                if self.demos.len() >= MAX_ITEMS {
                    return Err(Refusal::TooManyDemos);
                }
                self.demos.push(demo);
            }
            Addition::Question(question) if self.own_questions.contains(&question) => {
                return Err(Refusal::Duplicate);
            }
            Addition::Question(question) => self.own_questions.push(question),
        }
        Ok(())
    }

    /// Adds what the leader has chosen to a link. A demo (`try`) is followed by its own fields.
    pub(super) fn write(&self, fields: &mut Fields) {
        let template = self.template.iter().map(|(course, week)| format!("{course}:{week}"));
        fields.add_list("from", template);
        fields.add("title", &escape(&self.title));

        if let Some(reading) = self.reading.as_deref().map(escape) {
            fields.add("reading", if reading.is_empty() { NO_READING } else { &reading });
        }
        fields.add_list("drop", self.dropped.iter().map(format_assignment));
        fields.add_list("read", &self.chapters);
        fields.add_list("answer", &self.questions);
        fields.add_list("assign", self.assignments.iter().map(format_assignment));
        fields.add_list("members", self.members.iter().map(|name| escape(name)));
        fields.add_list("ask", self.own_questions.iter().map(|question| escape(question)));
        for demo in &self.demos {
            demo.write(fields);
        }
        fields.add_list("design", &self.challenge);
        fields.add_list("mock", &self.mock);

        self.agenda.write(fields);
        let minutes = self.minutes.iter().map(|(id, minutes)| format!("{id}:{minutes}"));
        fields.add_list("minutes", minutes);
    }

    /// Reads one field of a link. Returns `false` if any of it is invalid.
    pub(super) fn read(&mut self, name: &str, value: &str) -> bool {
        let items = value.split(',');
        match name {
            "from" => store(&mut self.template, parse_template(value).map(Some)),
            "title" => store(&mut self.title, unescape(value)),
            "reading" if value == NO_READING => store(&mut self.reading, Some(Some(String::new()))),
            "reading" => store(&mut self.reading, unescape(value).map(Some)),
            "drop" => append(&mut self.dropped, items.map(parse_assignment), MAX_LISTED),
            "ask" => store(&mut self.own_questions, items.map(unescape).collect()),
            "read" => append(&mut self.chapters, items.map(parse_id), MAX_ITEMS),
            "answer" => append(&mut self.questions, items.map(parse_id), MAX_ITEMS),
            "assign" => {
                append(&mut self.assignments, items.map(parse_other_assignment), MAX_LISTED)
            }
            "members" => store(&mut self.members, items.map(unescape).collect()),
            "try" => {
                let demo = Demo::from_run(value).filter(|_| self.demos.len() < MAX_ITEMS);
                demo.map(|demo| self.demos.push(demo)).is_some()
            }
            _ if name.starts_with("try-") => {
                self.demos.last_mut().is_some_and(|demo| demo.read(name, value))
            }
            "design" => store(&mut self.challenge, parse_id(value).map(Some)),
            "mock" => store(&mut self.mock, parse_id(value).map(Some)),
            "minutes" => store(&mut self.minutes, items.map(parse_minutes).collect()),
            _ => self.agenda.read(name, value),
        }
    }
}

/// Parses a course's ID and a week's, as in `eight-weeks:sagas`.
fn parse_template(text: &str) -> Option<(String, String)> {
    let (course, week) = text.split_once(':')?;
    parse_id(course).zip(parse_id(week))
}

/// Parses an entry of [`Meeting::assignments`].
fn parse_other_assignment(text: &str) -> Option<Activity> {
    parse_assignment(text).filter(|assignment| assignment.kind != ActivityKind::Question)
}

/// Parses an agenda item's ID and length, as in `demo.1:15`.
fn parse_minutes(text: &str) -> Option<(String, u16)> {
    let (id, minutes) = text.split_once(':')?;
    let minutes = minutes.parse().ok().filter(|minutes| ITEM_MINUTES.contains(minutes))?;
    Some((parse_id(id)?, minutes))
}

/// Returns the first Thursday that leaves time to read. Both are in days since the Unix epoch.
#[must_use]
pub const fn next_thursday(today: i64) -> i64 {
    let earliest = today + MIN_LEAD_DAYS;
    earliest + (THURSDAY - earliest).rem_euclid(DAYS_PER_WEEK)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::groups::testing::{day, plan, start};

    fn demo(run: &str) -> Addition {
        Addition::Demo(Demo::from_run(run).unwrap())
    }

    #[test]
    fn default_date_is_thursday_with_lead_time() {
        // January 11, 2027 is a Monday.
        for (today, thursday) in [(11, 14), (12, 14), (13, 21), (14, 21)] {
            let [today, thursday] = [today, thursday].map(|date| day(&format!("2027-01-{date}")));
            assert_eq!(next_thursday(today), thursday);
        }
    }

    #[test]
    fn refuses_an_item_that_it_has() {
        for addition in [demo("saga;note=Why;at=1ms"), Addition::Question("Why?".to_owned())] {
            let mut meeting = Meeting::default();
            assert_eq!(meeting.add(addition.clone()), Ok(()));
            assert_eq!(meeting.add(addition), Err(Refusal::Duplicate));
        }
    }

    #[test]
    fn refuses_a_demo_once_it_is_full() {
        let mut meeting = Meeting::default();
        let mut results =
            (0..=MAX_ITEMS).map(|seed| meeting.add(demo(&format!("saga;seed={seed}"))));
        assert_eq!(
            results.position(|result| result == Err(Refusal::TooManyDemos)),
            Some(MAX_ITEMS)
        );
    }

    #[test]
    fn prepares_a_lesson_but_not_a_run_and_ends_with_code() {
        let link = "meeting=1/2027-01-14/read=replication,caching/answer=gone-comment\
                    /try=quorum;at=end/try=saga/end";
        let mut meeting = plan(link).meetings().remove(0);
        for text in ["code:echo", "replication", "crdts.sets", "lesson:saga"] {
            meeting.assign(parse_assignment(text).unwrap());
        }
        meeting.unassign(&Activity::new(ActivityKind::Chapter, "caching"));

        let all: Vec<_> = meeting.preparation().iter().map(format_assignment).collect();
        let expected =
            ["replication", "crdts.sets", "lesson:saga", "question:gone-comment", "code:echo"];
        assert_eq!(all, expected);
    }

    #[test]
    fn four_members_meet_everyone_in_three_weeks() {
        let pairs = |date: &str, names: &str| {
            let members = names.chars().map(String::from).collect();
            let meeting = Meeting { start: Some(start(date, "")), members, ..Meeting::default() };
            meeting.pairs().iter().map(|pair| pair.concat()).collect::<Vec<_>>()
        };

        let mut first =
            ["2027-01-07", "2027-01-14", "2027-01-21"].map(|day| pairs(day, "abcd").remove(0));
        assert!(first.iter().any(|pair| pair.ends_with('a')), "{first:?}");

        first.iter_mut().for_each(|pair| pair.retain(|name| name != 'a'));
        first.sort();
        assert_eq!(first, ["b", "c", "d"]);

        let sizes: Vec<_> = pairs("2027-01-07", "abcde").iter().map(String::len).collect();
        assert_eq!(sizes, [2, 3]);
        assert!(pairs("2027-01-07", "a").is_empty());
    }

    #[test]
    fn partners_swap_roles_at_any_interval() {
        for field in ["", "/every=2", "/every=4"] {
            let fields = format!("{field}/week=a/members=x,y/week=b/members=x,y");
            let meetings = plan(&format!("course=1/basics/a/2027-03-01{fields}/end")).meetings();
            assert_ne!(meetings[0].pairs(), meetings[1].pairs(), "{field}");
        }
    }
}
