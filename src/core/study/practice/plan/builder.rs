//! Lists the tasks that a plan could have, in the order to do them.
//!
//! The list must not change during a day, so it depends only on the answers that the day was
//! planned with, and on what was finished before it.

use std::collections::BTreeMap;

use super::advanced::HARD_MOCKS;
use super::teaching::{Teachings, lesson_task};
use super::{CORE, Design, SECOND_MS, Task, is_before_today, questions, reading};
use crate::interviews::{FULL_MINUTES, SHORT_MINUTES, interview_url};
use crate::practice::Priority::{self, Final, Optional, Required};
use crate::practice::{Goal, ProblemStatus, Standing, drill_url, selection_url};
use crate::time::LocalTime;
use crate::{Answers, Document};
use hb_book::{
    ChapterCard, Contents, Curriculum, EXERCISE_PREFIX, Level, METHOD_CHAPTER, Topic,
    WorkedDesignCard, question_key,
};
use hb_route::{Activity, ActivityKind};

/// The problems for mock interviews. They are commonly asked, and the chapter on the method doesn't
/// give their answers away. The last one that the reader hasn't seen ends the plan.
pub(super) const MOCKS: [&str; 6] =
    ["file-sync", "rate-limiter", "video-streaming", "ride-hailing", "payments", "notifications"];

/// The number of topics with misses whose problems and drill move to the start.
const WEAK_TOPICS: usize = 2;
/// The number of core topics that keep their drill and problems even when time is short.
const PRACTICED_TOPICS: usize = 2;

/// A reader starts with the basics after missing this many topics in the check, and this many for
/// each that they passed.
const BEGINNER_MISSED_TOPICS: usize = 8;
const BEGINNER_MISSES_PER_PASS: usize = 3;
/// The number of chapters at the start of the book that the others assume.
const BASIC_CHAPTERS: usize = 2;

const DRILL_QUESTIONS: usize = 3;
const DRILL_MINUTES: u16 = 9;
const PROBLEM_COUNT: usize = 2;
const PROBLEM_MINUTES: u16 = 10;
const RETRY_MINUTES: u16 = 6;
const DEBRIEF_MINUTES: u16 = 10;
const CHEAT_SHEET_MINUTES: u16 = 10;

/// A task that is on the plan if the schedule has a day for it.
pub(super) struct Candidate {
    pub task: Task,
    /// The worked design, if it's one or the first part of one.
    pub design: Option<Design>,
    pub priority: Priority,
    /// What to do first. Only those that are listed earlier count.
    pub needs: Vec<Activity>,
    /// See [`crate::practice::Schedulable`] for this and the next two.
    pub stands_alone: bool,
    pub is_late: bool,
    pub due_on: Option<i64>,
}

impl Candidate {
    fn new(task: Task, priority: Priority) -> Self {
        Self {
            task,
            design: None,
            priority,
            needs: Vec::new(),
            stands_alone: false,
            is_late: false,
            due_on: None,
        }
    }
}

/// Lists a plan's candidates.
pub(super) struct Builder<'a> {
    pub contents: &'a Contents,
    pub curriculum: &'a Curriculum,
    doc: &'a Document,
    pub time: LocalTime,
    pub goal: &'a Goal,
    pub level: Level,
    /// The chapters that a check has reached, each with whether the reader passed it.
    pub checked: Vec<(&'a str, bool)>,
    /// The answers that today was planned with.
    answers: Document,
    /// When each topic that gets more practice was last missed, in milliseconds since the Unix
    /// epoch. Only practice since then counts.
    missed_at: BTreeMap<String, u64>,
    /// The worked design in the place of each of the curriculum's problems.
    designs: Vec<&'a str>,
    candidates: Vec<Candidate>,
}

impl<'a> Builder<'a> {
    pub fn new(
        contents: &'a Contents,
        curriculum: &'a Curriculum,
        doc: &'a Document,
        time: LocalTime,
        goal: &'a Goal,
        level: Level,
    ) -> Self {
        let places: Vec<_> =
            curriculum.worked_designs.iter().map(|place| place.slug.as_str()).collect();
        let designs = doc.swapped_designs(&places);
        let answers = doc.answers_when_planned(time);
        Self {
            contents,
            curriculum,
            doc,
            time,
            goal,
            level,
            checked: doc.checked_topics(&curriculum.check, &answers),
            answers,
            missed_at: BTreeMap::new(),
            designs,
            candidates: vec![],
        }
    }

    /// Returns the candidates of a plan whose goal was set on `first_day`.
    pub fn build(mut self, first_day: i64) -> Vec<Candidate> {
        // A few sections of “Going deeper” are longer than the shortest day.
        let mut teachings = Teachings::new(self.contents, self.curriculum, self.doc, self.time);
        for list in [&mut teachings.planned, &mut teachings.late] {
            list.retain(|teaching| teaching.task.minutes <= self.goal.minutes);
        }

        let has_time_to_review = self.goal.has_time_to_review(first_day);

        let mut mocks = self.unseen_mocks();
        let final_mock = if has_time_to_review { mocks.pop() } else { None };

        // A mid-level reader meets the hardest problems last.
        let mut problems: Vec<_> = self.curriculum.worked_designs.iter().collect();
        problems.retain(|&problem| Some(problem) != final_mock);
        problems.sort_by_key(|problem| problem.is_hard && self.level == Level::Mid);

        self.add_basics();
        self.add_misses(&teachings);
        if self.is_advanced() {
            self.add_advanced(problems, &mocks, first_day);
        } else {
            self.add_course(problems, &mocks);
        }

        if let Some(problem) = final_mock {
            self.add_mock(problem, Final);
        }
        if has_time_to_review {
            self.add_final_drill();
        }
        self.add_cheat_sheets();

        // A lesson that is listed already stays where it is until tomorrow.
        let late = teachings.late.into_iter().filter(|late| !self.is_listed(&late.task.activity));
        let late =
            late.map(|late| Candidate { is_late: true, ..Candidate::new(late.task, Required) });
        let mut candidates: Vec<_> = late.collect();
        candidates.append(&mut self.candidates);
        candidates
    }

    /// Adds everything between the misses and the end, for a reader who has the topics to learn.
    fn add_course(&mut self, problems: Vec<&'a WorkedDesignCard>, mocks: &[&'a WorkedDesignCard]) {
        if let Some(first) = problems.first() {
            self.add_opening(first);
        }
        for (index, chapter) in CORE.into_iter().enumerate() {
            let reading = if self.has_shown(chapter) { Optional } else { Required };
            let practice = if index < PRACTICED_TOPICS { reading } else { Optional };
            self.add_topic(chapter, reading, practice);
        }
        self.add_reading(METHOD_CHAPTER, Required);

        // A short plan should have the designs that it has prepared for before it reads any more.
        for &problem in &problems {
            let needs_only_core = problem.needs.iter().all(|need| CORE.contains(&need.as_str()));
            if needs_only_core && !mocks.contains(&problem) {
                self.add_design(problem, Optional);
            }
        }

        for problem in problems {
            for chapter in &problem.needs {
                self.add_topic(chapter, Optional, Optional);
            }
            if mocks.contains(&problem) {
                self.add_mock(problem, Optional);
            }
            self.add_design(problem, Optional);
            self.add_challenge(problem);
        }

        // Each level's reading list adds to those of the levels below it.
        for chapter in self.contents.interview.iter().take(self.level as usize + 1).flatten() {
            self.add_topic(chapter, Optional, Optional);
        }
    }

    /// Adds the book's first chapters, if the reader has missed nearly every topic of the check.
    /// What teaches any one of those misses would assume what they explain.
    fn add_basics(&mut self) {
        let passed = self.checked.iter().filter(|(_, has_passed)| *has_passed).count();
        let missed = self.checked.len() - passed;
        if missed < BEGINNER_MISSED_TOPICS || missed < BEGINNER_MISSES_PER_PASS * passed {
            return;
        }

        for chapter in self.contents.chapters.iter().take(BASIC_CHAPTERS) {
            self.add_reading(&chapter.slug, Required);
        }
    }

    /// Adds what teaches the reader's misses, and then more practice on the weakest topics.
    fn add_misses(&mut self, teachings: &Teachings) {
        for teaching in &teachings.planned {
            self.add(Candidate::new(teaching.task.clone(), Required));
        }

        self.add_retry();

        let misses = self.answers.misses(&self.curriculum.catalog, self.time);
        let taught = |chapter: &str| {
            let mut specific = teachings.planned.iter().filter(|teaching| !teaching.is_summary);
            specific.find(|teaching| teaching.chapter == chapter)
        };

        // A topic stays after its lesson, until new answers show that it has recovered.
        let mut chapters = self.answers.weak_topics(&self.curriculum.catalog, self.time);
        chapters.retain(|chapter| self.standing(chapter) == Standing::WorkOn);
        for teaching in teachings.planned.iter().filter(|teaching| !teaching.is_summary) {
            if !chapters.contains(&teaching.chapter) {
                chapters.push(teaching.chapter.clone());
            }
        }
        chapters.truncate(WEAK_TOPICS);

        for chapter in &chapters {
            let on_topic = misses.iter().filter(|miss| miss.section.chapter == *chapter);
            let missed_at = on_topic.map(|miss| miss.at * SECOND_MS).max();
            self.missed_at.extend(missed_at.map(|at| (chapter.clone(), at)));

            let needs =
                Vec::from_iter(taught(chapter).map(|teaching| teaching.task.activity.clone()));
            self.add_problems(chapter, &needs, Optional);
            self.add_drill(chapter, &needs, Required);
        }
        for chapter in &chapters {
            if self.standing(chapter) == Standing::WorkOn {
                self.add_reading(chapter, Optional);
                self.add_retest(chapter);
            }
        }
    }

    /// Drills a topic again today, if the reader has finished everything else on it.
    fn add_retest(&mut self, chapter: &str) {
        let tasks = self.candidates.iter().map(|candidate| &candidate.task);
        let mut on_topic = tasks.filter(|task| task.activity.id == chapter);
        let Some(drill) = on_topic.clone().find(|task| task.activity.kind == ActivityKind::Drill)
        else {
            return;
        };
        let Some((_, topic)) = self.topic(chapter) else { return };
        if !on_topic.all(|task| is_before_today(task.finished_at(), self.time)) {
            return;
        }

        let answered_today = |id: &String| {
            let answer = self.doc.given_answers(&question_key(id)).next_back()?;
            Some(answer.at * SECOND_MS).filter(|&at| !is_before_today(Some(at), self.time))
        };
        let times: Vec<_> = questions(topic, self.level).filter_map(answered_today).collect();

        let retest =
            Activity { part: Some(self.time.today().to_string()), ..drill.activity.clone() };
        let task = Task {
            title: drill.title.clone(),
            reason: "This is still a topic to work on. New answers can change that.".to_owned(),
            url: drill.url.clone(),
            minutes: DRILL_MINUTES,
            done_at: times.iter().copied().max().filter(|_| times.len() >= DRILL_QUESTIONS),
            ..Task::new(retest, self.doc)
        };
        let due_on = Some(self.time.today());
        self.add(Candidate { due_on, ..Candidate::new(task, Required) });
    }

    /// Asks again about the written exercise that was last missed on an earlier day. The flashcards
    /// do that for every other miss.
    fn add_retry(&mut self) {
        let mut misses = self.answers.misses(&self.curriculum.catalog, self.time);
        misses.retain(|miss| {
            miss.card.key.starts_with(EXERCISE_PREFIX)
                && is_before_today(Some(miss.at * SECOND_MS), self.time)
        });
        let Some(miss) = misses.into_iter().max_by_key(|miss| miss.at) else { return };
        let Some((card, _)) = self.topic(&miss.section.chapter) else { return };

        let retry = Activity {
            part: Some(miss.at.to_string()),
            ..Activity::new(ActivityKind::Retry, &card.slug)
        };
        let answers = self.doc.review_history(&miss.card.key).into_iter().flat_map(Answers::iter);
        let task = Task {
            title: format!("{}, another try", card.title),
            reason: "You missed this problem on an earlier day.".to_owned(),
            url: selection_url(&card.slug, std::slice::from_ref(&miss.card.key)),
            minutes: RETRY_MINUTES,
            done_at: answers
                .map(|answer| answer.at)
                .find(|&at| at > miss.at)
                .map(|at| at * SECOND_MS),
            ..Task::new(retry, self.doc)
        };
        self.add(Candidate::new(task, Required));
    }

    /// Adds something to do, the first worked design, and a drill, before any chapter. The design
    /// shows what the topics are for.
    fn add_opening(&mut self, problem: &WorkedDesignCard) {
        let [chapter, next_chapter, ..] = CORE;
        let has_missed = !self.answers.misses(&self.curriculum.catalog, self.time).is_empty();
        let has_answered = CORE.iter().any(|chapter| self.standing(chapter) != Standing::NotTried);

        if has_answered && !has_missed {
            self.add_problems(chapter, &[], Required);
            self.add_design(problem, Required);
            self.add_challenge(problem);
            self.add_problems(next_chapter, &[], Optional);
        } else {
            self.add_lesson(chapter, Required);
            self.add_design(problem, Required);
        }
        self.add_drill(chapter, &[], Required);
    }

    /// Adds a candidate. If it's already listed, it keeps its place and the higher priority.
    pub fn add(&mut self, candidate: Candidate) {
        match self
            .candidates
            .iter_mut()
            .find(|listed| listed.task.activity == candidate.task.activity)
        {
            Some(listed) => listed.priority = listed.priority.min(candidate.priority),
            None => self.candidates.push(candidate),
        }
    }

    /// Adds a reading's parts, each after the one before it. `first` describes the first part.
    fn add_parts(&mut self, first: Candidate, rest: impl Iterator<Item = Task>) {
        let priority = first.priority;
        let mut previous = first.task.activity.clone();
        self.add(first);

        for task in rest {
            let needs = vec![std::mem::replace(&mut previous, task.activity.clone())];
            self.add(Candidate { needs, ..Candidate::new(task, priority) });
        }
    }

    /// Adds a chapter's lesson, its main text with the priority `reading`, and its drill and
    /// problems with the priority `practice`.
    fn add_topic(&mut self, chapter: &str, reading: Priority, practice: Priority) {
        if !self.has_shown(chapter) {
            self.add_lesson(chapter, Optional);
        }
        let is_begun =
            self.reading(chapter).iter().any(|part| is_before_today(part.finished_at(), self.time));
        if !self.has_shown(chapter) || self.level == Level::Mid || is_begun {
            self.add_reading(chapter, reading);
        }

        let needs = self.reading_parts(chapter);
        self.add_drill(chapter, &needs, practice);
        self.add_problems(chapter, &needs, practice);
    }

    pub fn add_reading(&mut self, chapter: &str, priority: Priority) {
        let mut parts = self.reading(chapter).into_iter();
        let Some(first) = parts.next() else { return };

        let needs = if priority == Optional { self.previous_reading() } else { Vec::new() };
        self.add_parts(Candidate { needs, ..Candidate::new(first, priority) }, parts);
    }

    fn add_lesson(&mut self, chapter: &str, priority: Priority) {
        let Some(lesson) = self.topic(chapter).and_then(|(_, topic)| topic.lessons.first()) else {
            return;
        };

        let task = lesson_task(lesson, self.doc);
        self.add(Candidate { needs: self.previous_reading(), ..Candidate::new(task, priority) });
    }

    /// Returns the last chapter listed so far, if any. A short task waits for it, or else
    /// it would fill a gap weeks before the rest of its topic.
    fn previous_reading(&self) -> Vec<Activity> {
        let reading = self
            .candidates
            .iter()
            .rfind(|listed| listed.task.activity.kind == ActivityKind::Chapter);
        Vec::from_iter(reading.map(|listed| listed.task.activity.clone()))
    }

    /// Adds a drill, which is done once the reader has answered that many of the topic's questions
    /// anywhere.
    pub fn add_drill(&mut self, chapter: &str, needs: &[Activity], priority: Priority) {
        let Some((card, topic)) = self.topic(chapter) else { return };
        let cards: Vec<_> = questions(topic, self.level).map(|id| question_key(id)).collect();

        let task = Task {
            title: card.title.clone(),
            reason: format!(
                "Three questions, as a {} candidate would get them.",
                self.level.label()
            ),
            url: drill_url(chapter, self.level, Some(DRILL_QUESTIONS)),
            minutes: DRILL_MINUTES,
            ..Task::new(Activity::new(ActivityKind::Drill, chapter), self.doc)
        };
        let task = self.with_progress(task, chapter, &cards, DRILL_QUESTIONS);
        self.add(Candidate { needs: needs.to_vec(), ..Candidate::new(task, priority) });
    }

    /// Adds a chapter's problems, which are done once the reader has answered enough of them.
    pub fn add_problems(&mut self, chapter: &str, needs: &[Activity], priority: Priority) {
        let Some((card, topic)) = self.topic(chapter) else { return };
        if topic.problems.len() < PROBLEM_COUNT {
            return;
        }

        let mut unsolved_first = topic.problems.clone();
        unsolved_first.sort_by_key(|key| self.answers.problem_status(key) == ProblemStatus::Right);

        let task = Task {
            title: card.title.clone(),
            reason: "Two problems to work out before you see the solution.".to_owned(),
            url: selection_url(chapter, &unsolved_first[..PROBLEM_COUNT]),
            minutes: PROBLEM_MINUTES,
            ..Task::new(Activity::new(ActivityKind::Problems, chapter), self.doc)
        };
        let task = self.with_progress(task, chapter, &topic.problems, PROBLEM_COUNT);
        self.add(Candidate { needs: needs.to_vec(), ..Candidate::new(task, priority) });
    }

    /// Adds the worked design in a problem's place. A design that was swapped in takes over the
    /// place's time and needs, so that the rest of the plan stays as it is.
    pub fn add_design(&mut self, place: &WorkedDesignCard, priority: Priority) {
        let problem = self.design_in(place);
        let mut parts = self.design_parts(place).into_iter();
        let Some(first) = parts.next() else { return };

        let design = Design {
            slug: problem.slug.clone(),
            name: problem.name.clone(),
            place: place.slug.clone(),
        };
        let first = Candidate {
            design: Some(design),
            needs: self.needs(place),
            // Filling a gap must not put the answer before its mock interview.
            stands_alone: parts.len() == 0 && !self.is_listed(&mock(problem)),
            ..Candidate::new(first, priority)
        };
        self.add_parts(first, parts);
    }

    pub fn add_challenge(&mut self, problem: &WorkedDesignCard) {
        let Some(id) = &problem.challenge else { return };
        let Some(task) = self.task(Activity::new(ActivityKind::DesignChallenge, id)) else {
            return;
        };

        let task = Task {
            title: problem.name.clone(),
            reason: "Build the design, and test it under load.".to_owned(),
            ..task
        };
        let needs = self.design_parts(problem).into_iter().map(|part| part.activity).collect();
        self.add(Candidate { needs, ..Candidate::new(task, Optional) });
    }

    fn add_mock(&mut self, problem: &WorkedDesignCard, priority: Priority) {
        self.add(self.mock_candidate(problem, priority));
    }

    pub fn mock_candidate(&self, problem: &WorkedDesignCard, priority: Priority) -> Candidate {
        let length = if self.goal.minutes < FULL_MINUTES + DEBRIEF_MINUTES {
            SHORT_MINUTES
        } else {
            FULL_MINUTES
        };
        let minutes = length + DEBRIEF_MINUTES;
        let reason = if minutes > self.goal.minutes {
            format!("Longer than your {} minutes, because it takes one sitting.", self.goal.minutes)
        } else {
            format!("{length} minutes on a design you haven’t read, and then a debrief.")
        };

        let task = Task {
            title: problem.name.clone(),
            reason,
            url: interview_url(&problem.slug, length),
            minutes,
            ..Task::new(mock(problem), self.doc)
        };
        Candidate { needs: self.needs(problem), ..Candidate::new(task, priority) }
    }

    /// Returns when the reader finished a problem's mock interview, or checked it off.
    pub fn mock_done_at(&self, problem: &WorkedDesignCard) -> Option<u64> {
        self.doc.done_at(&mock(problem), &[])
    }

    fn add_final_drill(&mut self) {
        let task = Task {
            title: "Review of all topics".to_owned(),
            reason: "Three questions from across the book.".to_owned(),
            url: drill_url("", self.level, Some(DRILL_QUESTIONS)),
            minutes: DRILL_MINUTES,
            ..Task::new(self.final_activity(ActivityKind::FinalDrill), self.doc)
        };
        self.add(Candidate::new(task, Final));
    }

    fn add_cheat_sheets(&mut self) {
        let task = Task {
            title: "The key trade-offs".to_owned(),
            reason: "A last review, with nothing new to learn.".to_owned(),
            minutes: CHEAT_SHEET_MINUTES,
            ..Task::new(self.final_activity(ActivityKind::CheatSheets), self.doc)
        };
        self.add(Candidate::new(task, Final));
    }

    /// Returns an activity that returns for each interview. A goal without a date uses day 0.
    fn final_activity(&self, kind: ActivityKind) -> Activity {
        Activity::new(kind, &self.goal.day.unwrap_or(0).to_string())
    }

    /// Returns the problems for mock interviews that the reader had neither tried nor read before today, and hasn't
    /// swapped.
    fn unseen_mocks(&self) -> Vec<&'a WorkedDesignCard> {
        let is_unseen = |problem: &&WorkedDesignCard| {
            let times = [self.mock_done_at(problem), reading::design_begun_at(problem, self.doc)];
            let is_swapped = self.design_in(problem).slug != problem.slug;
            !is_swapped && !times.into_iter().any(|at| is_before_today(at, self.time))
        };
        let slugs = if self.is_advanced() { HARD_MOCKS } else { MOCKS };
        slugs.into_iter().filter_map(|slug| self.problem(slug)).filter(is_unseen).collect()
    }

    /// Returns a problem's chapters and mock interview.
    fn needs(&self, problem: &WorkedDesignCard) -> Vec<Activity> {
        let chapters = problem.needs.iter().flat_map(|chapter| self.reading_parts(chapter));
        chapters.chain([mock(problem)]).collect()
    }

    fn reading(&self, chapter: &str) -> Vec<Task> {
        let Some((card, topic)) = self.topic(chapter) else { return Vec::new() };
        reading::chapter(card, topic, reading::sitting_minutes(self.goal), self.doc)
    }

    /// Returns whether the reader had finished a chapter's main text before today.
    pub fn has_read(&self, chapter: &str) -> bool {
        self.reading(chapter).iter().all(|part| is_before_today(part.finished_at(), self.time))
    }

    fn reading_parts(&self, chapter: &str) -> Vec<Activity> {
        self.reading(chapter).into_iter().map(|part| part.activity).collect()
    }

    fn design_parts(&self, place: &WorkedDesignCard) -> Vec<Task> {
        let limit = reading::sitting_minutes(self.goal);
        reading::design(self.design_in(place), place.minutes, limit, self.doc)
    }

    /// Returns the problem whose worked design is in this one's place.
    fn design_in<'b>(&self, place: &'b WorkedDesignCard) -> &'b WorkedDesignCard
    where
        'a: 'b,
    {
        let mut designs = self.curriculum.worked_designs.iter().zip(&self.designs);
        let design = designs.find(|(other, _)| other.slug == place.slug);
        design.and_then(|(_, slug)| self.problem(slug)).unwrap_or(place)
    }

    /// Returns a chapter's practice task, which is done once the reader has answered `count` of
    /// these cards.
    fn with_progress(&self, task: Task, chapter: &str, cards: &[String], count: usize) -> Task {
        let missed_at = self.missed_at.get(chapter).copied();
        let is_since_miss = |at: &u64| Some(*at) > missed_at;
        let first_answered_at = |card: &String| {
            self.doc.given_answers(card).map(|answer| answer.at * SECOND_MS).find(is_since_miss)
        };

        let mut times: Vec<_> = cards.iter().filter_map(first_answered_at).collect();
        times.sort_unstable();
        let done_at = times.get(count - 1).copied();
        Task { done_at, checked_at: task.checked_at.filter(is_since_miss), ..task }
    }

    /// Returns a task with the title and the minutes of one of [`Curriculum::activities`].
    fn task(&self, activity: Activity) -> Option<Task> {
        let card = self.curriculum.activities.iter().find(|card| card.activity == activity)?;
        Some(Task {
            title: card.title.clone(),
            minutes: card.minutes,
            ..Task::with_steps(activity, &card.steps, self.doc)
        })
    }

    /// Returns whether the reader has shown that they know a topic. Above mid-level, passing it in a
    /// check is enough.
    fn has_shown(&self, chapter: &str) -> bool {
        match self.standing(chapter) {
            Standing::GoingWell => true,
            Standing::RightSoFar => {
                self.level > Level::Mid && self.checked.contains(&(chapter, true))
            }
            Standing::WorkOn | Standing::FellShortOnce | Standing::NotTried => false,
        }
    }

    fn standing(&self, chapter: &str) -> Standing {
        self.answers.topic_tally(&self.curriculum.catalog, chapter, self.time).standing()
    }

    fn is_listed(&self, activity: &Activity) -> bool {
        self.candidates.iter().any(|listed| listed.task.activity == *activity)
    }

    fn topic(&self, chapter: &str) -> Option<(&'a ChapterCard, &'a Topic)> {
        let card = self.contents.chapters.iter().find(|card| card.slug == chapter);
        card.zip(self.curriculum.topics.iter().find(|topic| topic.chapter == chapter))
    }

    fn problem(&self, slug: &str) -> Option<&'a WorkedDesignCard> {
        self.curriculum.worked_designs.iter().find(|problem| problem.slug == slug)
    }
}

fn mock(problem: &WorkedDesignCard) -> Activity {
    Activity::new(ActivityKind::MockInterview, &problem.slug)
}
