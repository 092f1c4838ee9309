//! Turns the reader's misses into the lessons and sections that teach them.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::slice;

use super::{MissedPoint, SECOND_MS, Task, is_before_today, reading};
use crate::Document;
use crate::next::Excerpt;
use crate::practice::Miss;
use crate::time::LocalTime;
use hb_book::{Chapter, Contents, Curriculum, LessonCard, SectionCard, Topic};
use hb_route::{Activity, ActivityKind, Route};

/// The most tasks that misses add at a time, so that the rest of the plan still advances.
const MAX_TASKS: usize = 6;
/// Tells a visit for a missed point from an ordinary reading that starts at the same section.
const QUERY: &str = "?from=practice";

const DAY_SECS: u64 = 86_400;

/// A task that teaches a missed point.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Teaching {
    /// The task.
    pub task: Task,
    /// The slug of the point's chapter.
    pub chapter: String,
    /// Whether the task is only a summary, because no one section teaches the point.
    pub is_summary: bool,
}

/// What the reader's misses call for. It leaves out what they did before today.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Teachings {
    /// For the misses that today was planned with. The chapters take turns, weakest first.
    pub planned: Vec<Teaching>,
    /// For the misses since then. Among similar tasks, the latest miss is first.
    pub late: Vec<Teaching>,
}

impl Teachings {
    /// Chooses the tasks from the reader's progress.
    #[must_use]
    pub fn new(
        contents: &Contents,
        curriculum: &Curriculum,
        doc: &Document,
        time: LocalTime,
    ) -> Self {
        let pending = |misses: &[Miss<'_>]| {
            let mut teachings = teach_all(contents, curriculum, doc, misses, time);
            teachings.retain(|teaching| !is_before_today(teaching.task.finished_at(), time));
            teachings
        };

        let earlier_misses = doc.answers_when_planned(time).misses(&curriculum.catalog, time);
        let mut planned = pending(&earlier_misses);
        take_turns(&mut planned);
        keep_distinct(&mut planned, &[]);

        let mut misses = doc.misses(&curriculum.catalog, time);
        misses.retain(|miss| !earlier_misses.contains(miss));
        misses.sort_by_key(|miss| Reverse(miss.at));
        let mut late = pending(&misses);
        keep_distinct(&mut late, &planned);

        Self { planned, late }
    }
}

/// Orders the tasks so that each chapter has one before any has two. In each round, lessons come
/// first, and then the chapters with the most misses.
fn take_turns(teachings: &mut Vec<Teaching>) {
    let rank = |(index, teaching): (usize, &Teaching)| {
        let count = |others: &[Teaching]| {
            others.iter().filter(|other| other.chapter == teaching.chapter).count()
        };
        let round = count(&teachings[..index]);
        let is_reading = teaching.task.activity.kind != ActivityKind::Lesson;
        (teaching.is_summary, round, is_reading, Reverse(count(teachings)))
    };
    let ranks: Vec<_> = teachings.iter().enumerate().map(rank).collect();

    let mut ranked: Vec<_> = ranks.into_iter().zip(teachings.drain(..)).collect();
    ranked.sort_by_key(|(rank, _)| *rank);
    teachings.extend(ranked.into_iter().map(|(_, teaching)| teaching));
}

/// Keeps the first few tasks that lead to different places, and not to those of `listed`.
fn keep_distinct(teachings: &mut Vec<Teaching>, listed: &[Teaching]) {
    let mut urls: BTreeSet<_> = listed.iter().map(|teaching| teaching.task.url.clone()).collect();
    teachings.retain(|teaching| urls.insert(teaching.task.url.clone()));
    teachings.truncate(MAX_TASKS);
}

/// Returns the task that teaches each miss: the lessons, then the sections, and then the summaries.
#[must_use]
pub fn teach_all(
    contents: &Contents,
    curriculum: &Curriculum,
    doc: &Document,
    misses: &[Miss<'_>],
    time: LocalTime,
) -> Vec<Teaching> {
    let mut teachings: Vec<_> =
        misses.iter().filter_map(|miss| teach(contents, curriculum, doc, miss, time)).collect();
    teachings.sort_by_key(|teaching| {
        (teaching.is_summary, teaching.task.activity.kind != ActivityKind::Lesson)
    });
    teachings
}

/// Returns the task that teaches a missed point: the lesson of its lab or its section, if the
/// reader hadn't done that, or else the section. A point without a section gets a summary.
fn teach(
    contents: &Contents,
    curriculum: &Curriculum,
    doc: &Document,
    miss: &Miss<'_>,
    time: LocalTime,
) -> Option<Teaching> {
    let anchor = miss.section.anchor.as_str();
    let chapter = contents.chapters.iter().find(|card| card.slug == miss.section.chapter)?;

    let (task, is_summary) = if let Some(slug) = &miss.section.worked_design {
        let problem = curriculum.worked_designs.iter().find(|problem| problem.slug == *slug)?;
        let section = find(&problem.sections, anchor).or(problem.sections.first())?;
        let task = section_task(Route::WorkedDesign(slug), section, miss, doc);
        (Task { title: format!("{}, in {}", section.title, problem.name), ..task }, true)
    } else {
        let topic = curriculum.topics.iter().find(|topic| topic.chapter == miss.section.chapter)?;
        match find(&topic.sections, anchor).filter(|_| anchor != Chapter::EXERCISES_ID) {
            Some(section) => (lesson_or_section(topic, section, miss, doc), false),
            None => {
                let summary = find(&topic.sections, Chapter::SUMMARY_ID)?;
                let title = format!("{}, at a glance", chapter.title);
                (Task { title, ..chapter_section(topic, summary, miss, doc) }, true)
            }
        }
    };

    let description = match miss.covered {
        Some(points) => format!("covered {points} key points on {}", miss.card.description),
        None => format!("missed {}", miss.card.description),
    };
    let reason = format!("You {description}.");

    // The reader lands in the middle of the chapter, where its title is out of view.
    let reason_with_topic = if description.contains(&chapter.title) {
        reason.clone()
    } else {
        format!("{}: you {description}.", chapter.title)
    };
    let excerpt =
        task.excerpt.map(|excerpt| Excerpt { reason: Some(reason_with_topic), ..excerpt });

    let missed = MissedPoint { description, at: miss.at * SECOND_MS };
    let done_at = task.done_at.or_else(|| corrected_at(curriculum, doc, miss, time));
    Some(Teaching {
        task: Task { reason, missed: Some(missed), done_at, excerpt, ..task },
        chapter: miss.section.chapter.clone(),
        is_summary,
    })
}

/// Returns when the reader answered a missed card correctly, if its section now has no misses.
fn corrected_at(
    curriculum: &Curriculum,
    doc: &Document,
    miss: &Miss<'_>,
    time: LocalTime,
) -> Option<u64> {
    let latest = doc.counted_answer(&miss.card.key, time).filter(|answer| answer.at > miss.at)?;
    let misses = doc.misses(&curriculum.catalog, time);
    misses.iter().all(|other| other.section != miss.section).then_some(latest.at * SECOND_MS)
}

fn find<'a>(sections: &'a [SectionCard], anchor: &str) -> Option<&'a SectionCard> {
    sections.iter().find(|section| section.id == anchor)
}

fn lesson_or_section(
    topic: &Topic,
    section: &SectionCard,
    miss: &Miss<'_>,
    doc: &Document,
) -> Task {
    let mut key_parts = miss.card.key.split('/');
    let lab = match key_parts.next() {
        Some("run") => key_parts.next(),
        // A lesson may never use the term that its section defines.
        Some("term") => None,
        _ => section.lesson.as_deref().filter(|_| section.is_named_after_lesson),
    };
    let lesson = topic.lessons.iter().find(|lesson| Some(lesson.slug.as_str()) == lab);
    let is_new = |lesson: &Task| lesson.finished_at().is_none_or(|at| at >= miss.at * SECOND_MS);

    let lesson = lesson.map(|lesson| lesson_task(lesson, doc)).filter(is_new);
    lesson.unwrap_or_else(|| chapter_section(topic, section, miss, doc))
}

/// Returns the task for a lesson.
pub(super) fn lesson_task(lesson: &LessonCard, doc: &Document) -> Task {
    Task {
        title: lesson.title.clone(),
        reason: lesson.description.clone(),
        minutes: lesson.minutes,
        ..Task::new(Activity::new(ActivityKind::Lesson, &lesson.slug), doc)
    }
}

fn chapter_section(topic: &Topic, section: &SectionCard, miss: &Miss<'_>, doc: &Document) -> Task {
    let chapter = topic.chapter.as_str();
    let mut task = section_task(Route::Chapter(chapter), section, miss, doc);

    task.done_at =
        doc.section_read_at(chapter, &section.id).filter(|&at| at >= miss.at * SECOND_MS);
    task.completions.push(Activity::section(chapter, &section.id));
    task
}

/// Returns the task for a section of a chapter or a worked design.
fn section_task(page: Route<'_>, section: &SectionCard, miss: &Miss<'_>, doc: &Document) -> Task {
    // Misses on one day share a key, so that one visit covers all of those before it.
    let rereading = Activity {
        part: Some(format!("{}/{}", section.id, miss.at / DAY_SECS)),
        ..Activity::new(ActivityKind::Rereading, page.slug().unwrap_or_default())
    };
    let checked_at = doc.checked_at(&rereading).filter(|&at| at >= miss.at * SECOND_MS);

    Task {
        title: section.title.clone(),
        url: format!("{page}{QUERY}#{}", section.id),
        minutes: reading::total_minutes(slice::from_ref(section)),
        excerpt: reading::excerpt(slice::from_ref(section)),
        checked_at,
        ..Task::new(rereading, doc)
    }
}
