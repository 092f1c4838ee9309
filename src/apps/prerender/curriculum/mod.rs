//! Collects what the study plan and the mock interviews need.

mod activities;
mod topics;

use hb_book::{
    Book, Chapter, Difficulty, Heading, LessonCard, Level, MockInterview, QuestionKind,
    SectionCard, Segment, Topic, WorkedDesign, WorkedDesignCard, reading_time,
};
use hb_sim::lesson::Script;

/// Fills in the book's curriculum, its mock interviews, and what a study group can assign.
/// `lessons` are those of every lab.
pub fn add(book: &mut Book, lessons: &[Script]) {
    book.interviews = book.worked_designs.iter().map(interview).collect();
    book.curriculum.worked_designs = book.worked_designs.iter().map(problem).collect();
    book.curriculum.topics = book.chapters.iter().map(|chapter| topic(chapter, lessons)).collect();
    book.curriculum.catalog = topics::catalog(book);
    book.curriculum.check = topics::check_topics(book);
    for set in hb_book::problem_sets(book) {
        let mut topics = book.curriculum.topics.iter_mut();
        if let Some(topic) = topics.find(|topic| topic.chapter == set.chapter) {
            topic.problems = set.problems.into_iter().map(|problem| problem.key).collect();
        }
    }
    book.courses.activities = activities::all(book, lessons);
    book.curriculum.activities = activities::for_study_plan(&book.courses.activities);
    book.courses.scenarios = activities::scenarios();
}

fn problem(worked_design: &WorkedDesign) -> WorkedDesignCard {
    WorkedDesignCard {
        slug: worked_design.page.card.slug.clone(),
        name: worked_design.name.clone(),
        minutes: worked_design.minutes,
        sections: sections(&worked_design.page.outline, &worked_design.segments, &[]),
        is_hard: worked_design.difficulty == Difficulty::Hard,
        needs: worked_design.prerequisites.iter().map(|need| need.slug.clone()).collect(),
        challenge: worked_design.challenge.clone(),
        data: String::new(),
    }
}

/// Returns a page's top-level sections. A section's lesson is the one of `lessons` that it's the
/// first to be named after, or else the one whose lab its figures use.
fn sections(outline: &[Heading], segments: &[Segment], lessons: &[LessonCard]) -> Vec<SectionCard> {
    // Rounding each section's own time up would add several minutes to a page.
    let minutes_left = reading_time::minutes_left(segments);
    let minutes_from = |index: usize| minutes_left.get(index).copied().unwrap_or(0);
    let home = |lesson: &LessonCard| {
        let term = lesson.title.split(':').next()?.trim_start_matches("The ").trim_end_matches('s');
        let is_named = |heading: &&Heading| {
            heading.is_section() && heading.text.to_lowercase().contains(&term.to_lowercase())
        };
        outline.iter().find(is_named)
    };

    let starts: Vec<_> =
        (0..segments.len()).filter(|&index| segments[index].starts_section()).collect();
    let ends = starts.iter().skip(1).copied().chain([segments.len()]);
    let headings = outline.chunk_by(|_, next| !next.is_section());

    let section = |(headings, (&start, end)): (&[Heading], (&usize, usize))| {
        let (heading, subsections) = headings.split_first()?;
        let shown = segments[start..end].iter().find_map(|segment| match segment {
            Segment::Live(figure) => lessons.iter().find(|lesson| lesson.slug == figure.lab),
            _ => None,
        });
        let namesake = lessons.iter().find(|lesson| home(lesson) == Some(heading));
        Some(SectionCard {
            id: heading.id.clone(),
            title: heading.text.clone(),
            minutes: minutes_from(start) - minutes_from(end),
            subsections: subsections.iter().map(|heading| heading.id.clone()).collect(),
            lesson: namesake.or(shown).map(|lesson| lesson.slug.clone()),
            is_named_after_lesson: namesake.is_some(),
        })
    };
    headings.zip(starts.iter().zip(ends)).filter_map(section).collect()
}

fn interview(worked_design: &WorkedDesign) -> MockInterview {
    let reasoning = worked_design
        .page
        .outline
        .iter()
        .filter(|heading| heading.id.starts_with("step-") || heading.id.starts_with("deep-dive-"))
        .map(|heading| (heading.clone(), worked_design.section(&heading.id)));

    MockInterview {
        script: worked_design.interview.clone(),
        requirements: worked_design.section("requirements"),
        estimates: worked_design.section("estimates"),
        api: worked_design.section("api"),
        design: worked_design.section("whiteboard"),
        reasoning: reasoning.collect(),
    }
}

fn topic(chapter: &Chapter, lessons: &[Script]) -> Topic {
    let lesson = |lab: &str| {
        let Script { slug, lesson, .. } = lessons.iter().find(|script| script.slug == lab)?;
        Some(LessonCard {
            slug: slug.clone(),
            title: lesson.title.clone(),
            description: lesson.description.clone(),
            minutes: hb_sim::cast(lesson.minutes()),
        })
    };
    let ids = |level| {
        let general =
            chapter.questions.iter().filter(|question| question.kind != QuestionKind::Specialist);
        let questions = general.filter(|question| question.level == level);
        questions.map(|question| question.id.clone()).collect()
    };

    let lessons: Vec<_> = chapter.labs().into_iter().filter_map(lesson).collect();
    Topic {
        chapter: chapter.card.slug.clone(),
        sections: sections(&chapter.outline, &chapter.segments, &lessons),
        lessons,
        questions: Level::ALL.map(ids),
        problems: Vec::new(),
    }
}
