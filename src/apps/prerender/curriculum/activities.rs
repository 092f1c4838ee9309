//! Lists everything that a study group can assign or a plan can schedule, with its title and minutes.

use hb_book::{ActivityCard, Book, Chapter, ScenarioCard, SectionCard};
use hb_route::{Activity, ActivityKind};
use hb_sim::lesson::Script;
use hb_sim::link;

/// The time to write an answer and compare it with the book's.
const QUESTION_MINUTES: u16 = 3;
/// The time for a challenge's first stage.
const CHALLENGE_MINUTES: u16 = 15;

/// Returns the activities of each kind in book order. `lessons` are those of every lab.
pub fn all(book: &Book, lessons: &[Script]) -> Vec<ActivityCard> {
    ActivityKind::ALL.iter().flat_map(|&kind| of_kind(kind, book, lessons)).collect()
}

/// Returns the cards that the curriculum doesn't already describe in more detail.
pub fn for_study_plan(cards: &[ActivityCard]) -> Vec<ActivityCard> {
    use ActivityKind::{Chapter, CodingExercise, Lesson, Question, Section, WorkedDesign};

    let described = [Chapter, Section, Lesson, Question, WorkedDesign, CodingExercise];
    cards.iter().filter(|card| !described.contains(&card.activity.kind)).cloned().collect()
}

fn of_kind(kind: ActivityKind, book: &Book, lessons: &[Script]) -> Vec<ActivityCard> {
    let card = |id: &str, title: &str, minutes| new_card(Activity::new(kind, id), title, minutes);
    let curriculum = &book.curriculum;

    match kind {
        ActivityKind::Chapter => (book.chapters.iter().zip(&curriculum.topics))
            .map(|(Chapter { card: chapter, .. }, topic)| ActivityCard {
                steps: SectionCard::ids(topic.main_text()),
                ..card(&chapter.slug, &chapter.title, chapter.reading_minutes)
            })
            .collect(),
        ActivityKind::Section => book.chapters.iter().flat_map(sections).collect(),
        ActivityKind::Lesson => (lessons.iter())
            .map(|Script { slug, lesson, .. }| {
                card(slug, &lesson.title, hb_sim::cast(lesson.minutes()))
            })
            .collect(),
        ActivityKind::Question => (book.question_list.questions.iter())
            .map(|question| ActivityCard {
                chapter: chapter_title(book, &question.chapter),
                ..card(&question.id, &question.title, QUESTION_MINUTES)
            })
            .collect(),
        ActivityKind::WorkedDesign => (curriculum.worked_designs.iter())
            .map(|design| ActivityCard {
                steps: SectionCard::ids(&design.sections),
                ..card(&design.slug, &design.name, design.minutes)
            })
            .collect(),
        ActivityKind::DesignChallenge => (book.designs.iter())
            .map(|page| card(&page.card.slug, &page.card.title, CHALLENGE_MINUTES))
            .collect(),
        ActivityKind::CodingExercise => (curriculum.exercises.iter())
            .map(|exercise| ActivityCard {
                steps: Vec::from_iter(exercise.last_stage.clone()),
                ..card(&exercise.slug, &exercise.title, exercise.minutes)
            })
            .collect(),
        // These aren't assignable.
        ActivityKind::MockInterview
        | ActivityKind::Drill
        | ActivityKind::Problems
        | ActivityKind::Retry
        | ActivityKind::Rereading
        | ActivityKind::FinalDrill
        | ActivityKind::CheatSheets
        | ActivityKind::Flashcards
        | ActivityKind::Installation => Vec::new(),
    }
}

/// Returns every lab's scenarios, except those that have nothing to watch until someone acts.
pub fn scenarios() -> Vec<ScenarioCard> {
    let mut cards = Vec::new();
    for lab in hb_labs::LABS {
        for scenario in lab.scenarios.iter().filter(|scenario| !scenario.is_hands_on) {
            let run = format!("{};scenario={};at=0ms", lab.id, scenario.id);
            let run = link::with_field(&run, "view", scenario.visualization);
            cards.push(ScenarioCard { name: scenario.name.to_owned(), run });
        }
    }
    cards
}

fn sections(chapter: &Chapter) -> impl Iterator<Item = ActivityCard> {
    chapter.outline.iter().filter(|heading| heading.is_section()).map(move |heading| {
        let section = Activity::section(&chapter.card.slug, &heading.id);
        let minutes = hb_book::section_minutes(chapter, &heading.id);
        ActivityCard {
            chapter: Some(chapter.card.title.clone()),
            ..new_card(section, &heading.text, minutes)
        }
    })
}

fn chapter_title(book: &Book, slug: &str) -> Option<String> {
    let chapter = book.chapters.iter().find(|chapter| chapter.card.slug == slug)?;
    Some(chapter.card.title.clone())
}

fn new_card(activity: Activity, title: &str, minutes: u16) -> ActivityCard {
    ActivityCard { activity, title: title.to_owned(), minutes, chapter: None, steps: Vec::new() }
}
