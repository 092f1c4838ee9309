//! Names the reader's writing after what it was written for.

use crate::shared::library::{Library, LoadState};
use hb_book::PageCard;
use hb_components::site::study_store;
use hb_study::saved::Writing;

/// Returns a title such as `Mock interview: Design a ticket sale`, fetching the list that has it if
/// needed. Until then, or if the book has no such thing, the title is made from the ID.
pub fn title(library: &Library, writing: &Writing) -> String {
    subject(library, writing).map_or_else(|| writing.title(), |name| writing.title_with(&name))
}

fn subject(library: &Library, writing: &Writing) -> Option<String> {
    let contents = &library.contents;
    let page_title = |cards: &[PageCard], slug: &str| {
        cards.iter().find(|card| card.slug == slug).map(|card| card.title.clone())
    };

    match writing {
        Writing::Code(key) => {
            let (exercise, stage) = key.split_once('/')?;
            let title = page_title(&contents.exercises, exercise)?;
            Some(format!(
                "{} ({})",
                title.trim_start_matches("Exercise: "),
                stage.replace('-', " ")
            ))
        }
        Writing::Design(challenge) => page_title(&contents.designs, challenge),
        Writing::Interview(attempt) => page_title(&contents.worked_designs, &attempt.problem),
        Writing::Answer(id) => {
            let LoadState::Ready(list) = library.question_list() else { return None };
            list.questions.iter().find(|card| card.id == *id).map(|card| card.title.clone())
        }
        Writing::Exercise(key) => {
            let LoadState::Ready(sets) = library.problems() else { return None };
            let mut problems = sets.iter().flat_map(|set| &set.problems);
            problems.find(|problem| problem.key == *key).map(|problem| problem.title.clone())
        }
        Writing::Group(id) => study_store::with(|doc| Some(doc.group_plan(id)?.name())),
    }
}
