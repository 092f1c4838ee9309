//! Names the reader's writing after what it was written for.

use crate::shared::library::{Library, LoadState};
use crate::shared::notebook_entry;
use hb_book::PageCard;
use hb_components::site::study_store;
use hb_route::Route;
use hb_study::saved::Writing;

/// How much of a passage names a note on it, in characters.
const QUOTED_CHARS: usize = 40;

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
        Writing::Note(id) => {
            let (page, _) = id.rsplit_once('/')?;
            let page = notebook_entry::page_title(library, Route::parse(page)?);
            let passage = study_store::with(|doc| doc.entry(id)?.passage().cloned());
            let words = passage.map(|own| own.quote.map_or(own.heading, |quote| quote.text));
            let start: String = words.unwrap_or_default().chars().take(QUOTED_CHARS).collect();
            Some(if start.is_empty() { page } else { format!("{page}, at “{start}”") })
        }
        Writing::Group(id) => study_store::with(|doc| Some(doc.group_plan(id)?.name())),
    }
}
