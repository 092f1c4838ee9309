//! Combines a study group's plan with the book's courses into an agenda and slides per meeting.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    Addition, BookTitles, ChosenItem, Demo, GroupPlan, Meeting, Participant, Refusal, agenda,
    rank_by_weakness,
};
use hb_book::{Courses, ItemKind, Markup, Round, Week, WeekItem};
use hb_route::{Activity, ActivityKind};

/// One meeting of a group, together with the content of its template.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FullMeeting {
    /// Its date and everything that it assigns, including the template's preparation.
    pub meeting: Meeting,
    /// Its [`Meeting::template`].
    pub week: Option<Week>,
}

/// An item on a [`FullMeeting`]'s agenda.
#[derive(Clone, Debug, PartialEq)]
pub struct AgendaItem {
    /// Its ID in links.
    pub id: String,
    /// How long it takes.
    pub minutes: u16,
    /// What it's about.
    pub subject: Subject,
}

/// Where an [`AgendaItem`] comes from.
#[derive(Clone, Debug, PartialEq)]
pub enum Subject {
    /// The course's file.
    Written(Box<WeekItem>),
    /// Something that the leader chose.
    Chosen(ChosenItem),
}

impl Subject {
    /// Returns what the group does.
    pub fn kind(&self) -> ItemKind {
        match self {
            Self::Written(item) => item.kind,
            Self::Chosen(ChosenItem::Demo(_)) => ItemKind::Demo,
            Self::Chosen(
                ChosenItem::Question(_) | ChosenItem::Discussion | ChosenItem::Designs,
            ) => ItemKind::Discussion,
            Self::Chosen(ChosenItem::Mock) => ItemKind::GroupExercise,
        }
    }
}

/// One screen of a presented meeting.
#[derive(Clone, Debug, PartialEq)]
pub enum Slide {
    /// The title and the agenda.
    Title,
    /// An item's question, or its instructions.
    Ask(Prompt),
    /// An item's answer.
    Answer(Prompt),
    /// The question about a change, beside its setup.
    Vote(AgendaItem, Round),
    /// One of the changes that follow a demo's answer.
    Change(AgendaItem, Round),
    /// What to prepare for the next meeting.
    Closing,
}

impl Slide {
    /// Returns an ID for each slide, which stays the same when items or questions are reordered.
    pub fn ids(slides: &[Self]) -> Vec<String> {
        let mut counts = BTreeMap::new();
        let ids = slides.iter().map(|slide| {
            let item = slide.item().map_or("", |item| &item.id);
            let question = match slide {
                Self::Ask(prompt) | Self::Answer(prompt) => prompt.question.as_deref(),
                _ => None,
            };

            let count = counts.entry((item, question)).or_insert(0_usize);
            *count += 1;
            format!("{item}/{}/{count}", question.unwrap_or_default())
        });
        ids.collect()
    }

    /// Returns the agenda item that it's part of.
    pub fn item(&self) -> Option<&AgendaItem> {
        match self {
            Self::Ask(prompt) | Self::Answer(prompt) => Some(&prompt.item),
            Self::Vote(item, ..) | Self::Change(item, _) => Some(item),
            Self::Title | Self::Closing => None,
        }
    }

    /// Returns whether the room works on an exercise while it's shown.
    pub fn sets_exercise(&self) -> bool {
        matches!(self, Self::Ask(prompt) if prompt.item.subject.kind() == ItemKind::GroupExercise)
    }
}

/// What a [`Slide`] asks or answers.
#[derive(Clone, Debug, PartialEq)]
pub struct Prompt {
    /// The agenda item that it's part of.
    pub item: AgendaItem,
    /// The ID of the interview question, in a discussion of the meeting's questions.
    pub question: Option<String>,
}

/// Software that members install before a meeting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Installation {
    /// What to do, as in `Install Redis`.
    pub title: String,
    /// How to do it (block).
    pub instructions: Markup,
    /// What the reader checks off.
    pub activity: Activity,
}

impl FullMeeting {
    /// Returns the course's summary of the week, unless it describes an item that was removed.
    pub fn about(&self) -> Option<String> {
        let week = self.week.as_ref()?;
        let is_whole = week.items.iter().all(|item| !self.meeting.agenda.is_removed(&item.id));
        is_whole.then(|| week.about.clone())
    }

    /// Returns what to read outside this book, or an empty string.
    pub fn reading(&self) -> &str {
        self.meeting.reading.as_deref().unwrap_or_default()
    }

    /// Returns what members must install, if anything.
    pub fn installation(&self) -> Option<Installation> {
        let week = self.week.as_ref()?;
        let (course, _) = self.meeting.template.as_ref()?;
        Some(Installation {
            title: format!("Install {}", week.needs.as_ref()?),
            instructions: week.install.clone()?,
            activity: Activity::new(ActivityKind::Installation, &format!("{course}.{}", week.id)),
        })
    }

    /// Returns the agenda before the leader reorders it, removes items, or changes their minutes.
    pub fn original_agenda(&self) -> Vec<AgendaItem> {
        let written = self.week.iter().flat_map(|week| &week.items).map(|item| AgendaItem {
            id: item.id.clone(),
            minutes: item.minutes,
            subject: Subject::Written(Box::new(item.clone())),
        });

        let chosen = agenda(&self.meeting).into_iter().map(|(minutes, item)| AgendaItem {
            id: item.id(),
            minutes,
            subject: Subject::Chosen(item),
        });
        written.chain(chosen).collect()
    }

    /// Returns the IDs of [`Self::original_agenda`].
    pub fn item_ids(&self) -> Vec<String> {
        self.original_agenda().into_iter().map(|item| item.id).collect()
    }

    /// Returns an agenda item with the leader's minutes, even if it has been removed.
    pub fn item(&self, id: &str) -> Option<AgendaItem> {
        let item = self.original_agenda().into_iter().find(|item| item.id == id)?;
        let minutes = self.meeting.minutes.get(id).copied().unwrap_or(item.minutes);
        Some(AgendaItem { minutes, ..item })
    }

    /// Lists the leader's edits to items that the week no longer has, if there are any.
    pub fn describe_outdated_edits(&self) -> Option<String> {
        let week = self.week.as_ref()?;
        let Meeting { agenda, minutes, .. } = &self.meeting;
        let current = self.item_ids();
        let edited = agenda.ids().chain(minutes.keys());
        let outdated: BTreeSet<_> = edited.filter(|id| !current.contains(id)).collect();

        let describe = |id: &String| match minutes.get(id) {
            _ if agenda.is_removed(id) => format!("removing “{id}”"),
            Some(minutes) => format!("{minutes} min for “{id}”"),
            None => format!("the position of “{id}”"),
        };
        let edits: Vec<_> = outdated.into_iter().map(describe).collect();
        (!edits.is_empty()).then(|| format!("{}: {}", week.title, edits.join("; ")))
    }

    /// Returns the agenda with the leader's changes.
    pub fn agenda(&self) -> Vec<AgendaItem> {
        let ids = self.meeting.agenda.kept(&self.item_ids());
        ids.iter().filter_map(|id| self.item(id)).collect()
    }

    /// Adds a demo to `changes`, which are the leader's changes to this meeting. It takes the place
    /// and the minutes of the item `replaced`, or else comes last.
    ///
    /// # Errors
    /// Fails as [`Meeting::add`] does.
    pub fn add_demo(
        &self,
        changes: &mut Meeting,
        demo: Demo,
        replaced: Option<&str>,
    ) -> Result<(), Refusal> {
        let id = ChosenItem::Demo(changes.demos.len()).id();
        changes.add(Addition::Demo(demo))?;

        let mut with_demo = self.clone();
        with_demo.meeting.demos.clone_from(&changes.demos);
        changes.agenda.place(&id, replaced, &with_demo.item_ids());
        changes
            .minutes
            .extend(replaced.and_then(|old| self.item(old)).map(|old| (id, old.minutes)));
        Ok(())
    }

    /// Returns the slides for the whole meeting. Its questions come weakest first.
    pub fn slides(&self, participants: &[Participant]) -> Vec<Slide> {
        let ask_and_answer = |prompt: Prompt| [Slide::Ask(prompt.clone()), Slide::Answer(prompt)];
        let mut slides = vec![Slide::Title];

        for item in self.agenda() {
            let prompt = |question| Prompt { item: item.clone(), question };
            match &item.subject {
                Subject::Chosen(ChosenItem::Discussion) if !self.meeting.questions.is_empty() => {
                    for (index, _) in rank_by_weakness(&self.meeting, participants) {
                        let question = self.meeting.questions.get(index).cloned();
                        slides.extend(ask_and_answer(prompt(question)));
                    }
                }
                Subject::Written(written) => {
                    slides.extend(ask_and_answer(prompt(None)));

                    for change in &written.script.changes {
                        if change.ask.is_some() {
                            slides.push(Slide::Vote(item.clone(), change.clone()));
                        }
                        slides.push(Slide::Change(item.clone(), change.clone()));
                    }
                }
                Subject::Chosen(ChosenItem::Demo(_)) => {
                    slides.extend(ask_and_answer(prompt(None)));
                }
                Subject::Chosen(_) => slides.push(Slide::Ask(prompt(None))),
            }
        }

        slides.push(Slide::Closing);
        slides
    }
}

impl GroupPlan {
    /// Returns it with its course's weeks and titles as this book has them, since a link leaves
    /// them out.
    #[must_use]
    pub fn completed(mut self, courses: &Courses) -> Self {
        if let Some(schedule) = self.schedule_mut() {
            let course = courses.course(&schedule.course);
            schedule.course_weeks = course.map(|course| course.week_ids()).unwrap_or_default();
        }

        self.titles = BookTitles::default();
        let meetings = self.meetings().into_iter().chain(self.skipped_meetings());
        for template in meetings.filter_map(|meeting| meeting.template) {
            if let Some((course, week)) =
                courses.course(&template.0).zip(find_week(courses, &template))
            {
                self.titles.course.clone_from(&course.short_title);
                self.titles.weeks.insert(week.id.clone(), week.title.clone());
            }
        }
        self
    }

    /// Returns a warning for each week that it names and this book lacks.
    ///
    /// # Errors
    /// Returns a message for the reader if the book lacks the whole course, or a single meeting's
    /// template.
    pub fn check(&self, courses: &Courses) -> Result<Vec<String>, String> {
        let Some(schedule) = self.schedule() else {
            let mut templates = self.meetings().into_iter().filter_map(|meeting| meeting.template);
            return match templates.find(|template| find_week(courses, template).is_none()) {
                Some((_, week)) => Err(describe_missing("meeting", &week)),
                None => Ok(Vec::new()),
            };
        };
        let course = courses.course(&schedule.course);
        let course = course.ok_or_else(|| describe_missing("course", &schedule.course))?;

        let named = schedule.weeks.ids().chain(schedule.changes.keys());
        let unknown = named.filter(|id| course.week(id).is_none());
        Ok(unknown.map(|id| describe_missing("week", id)).collect())
    }

    /// Returns the meetings of a [completed](Self::completed) plan, in order.
    pub fn full_meetings(&self, courses: &Courses) -> Vec<FullMeeting> {
        let fill_in = |meeting: Meeting| {
            let week = meeting.template.as_ref().and_then(|template| find_week(courses, template));
            match week {
                Some(week) => apply_template(week, meeting),
                None => FullMeeting { meeting, week: None },
            }
        };
        self.meetings().into_iter().map(fill_in).collect()
    }

    /// Removes the edits that [`FullMeeting::describe_outdated_edits`] lists.
    pub fn drop_outdated_edits(&mut self, courses: &Courses) {
        for full_meeting in self.full_meetings(courses) {
            let current = full_meeting.item_ids();
            if let Some(meeting) = self.meeting_mut(&full_meeting.meeting.key) {
                meeting.agenda.retain(&current);
                meeting.minutes.retain(|id, _| current.contains(id));
            }
        }
    }
}

/// Returns the week that a [`Meeting::template`] names.
fn find_week<'a>(courses: &'a Courses, (course, week): &(String, String)) -> Option<&'a Week> {
    courses.course(course)?.week(week)
}

/// Fills in what the leader hasn't changed, and puts the week's preparation ahead of their own.
fn apply_template(week: &Week, changes: Meeting) -> FullMeeting {
    let kept = week.prepare.iter().filter(|assignment| !changes.dropped.contains(assignment));
    let assignments: Vec<_> = kept.cloned().chain(changes.assigned()).collect();
    let mut meeting =
        Meeting { chapters: Vec::new(), questions: Vec::new(), assignments: Vec::new(), ..changes };

    for assignment in assignments {
        meeting.assign(assignment);
    }
    if meeting.title.is_empty() {
        meeting.title.clone_from(&week.title);
    }
    meeting.reading.get_or_insert_with(|| week.reading.clone());
    FullMeeting { meeting, week: Some(week.clone()) }
}

/// Tells the reader that a link names something that this release lacks. A newer one may have it.
pub fn describe_missing(kind: &str, id: &str) -> String {
    let causes = "The link may be truncated, mistyped, or from a newer version.";
    format!("This version of the book has no {kind} “{id}”. {causes}")
}
