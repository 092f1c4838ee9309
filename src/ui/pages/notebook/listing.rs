//! Puts the notebook's entries in the book's order, and says where each is from.

use std::collections::BTreeMap;

use crate::shared::library::{Library, LoadState};
use crate::shared::notebook_entry::page_title;
use hb_book::PageCard;
use hb_components::site::clock;
use hb_route::Route;
use hb_study::notebook::Entry;
use hb_study::time::format_datetime;

/// The entries from one page. An answer's are with those of its chapter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    pub title: String,
    /// The entries' IDs, oldest first.
    pub ids: Vec<String>,
}

/// Groups entries, which come with their IDs. It subscribes to the list of questions if it needs it.
pub fn groups<'a>(
    library: &Library,
    entries: impl Iterator<Item = (&'a str, &'a Entry)>,
) -> Vec<Group> {
    let mut entries = Vec::from_iter(entries);
    entries.sort_by_key(|(_, entry)| entry.added_at);

    let mut by_page = BTreeMap::<String, Vec<String>>::new();
    for (id, entry) in entries {
        by_page.entry(listed_under(library, entry.page())).or_default().push(id.to_owned());
    }

    let mut pages = Vec::from_iter(by_page);
    pages.sort_by_cached_key(|(url, _)| Route::parse(url).map(|page| position(library, page)));

    // A lab can have its chapter's title, and then shares its group.
    let mut groups = Vec::<Group>::new();
    for (url, ids) in pages {
        let title = page_title(library, Route::parse(&url).unwrap_or(Route::Home));
        match groups.iter_mut().find(|group| group.title == title) {
            Some(group) => group.ids.extend(ids),
            None => groups.push(Group { title, ids }),
        }
    }
    groups
}

/// Returns the URL of the page under whose title an entry from `page` is listed.
fn listed_under(library: &Library, page: Route<'_>) -> String {
    if let Route::Question(id) = page
        && let LoadState::Ready(list) = library.question_list()
        && let Some(card) = list.questions.iter().find(|card| card.id == id)
    {
        return Route::Chapter(&card.chapter).url();
    }
    page.url()
}

/// Returns what orders a page: chapters, then worked designs, labs, and design challenges.
fn position(library: &Library, page: Route<'_>) -> (usize, Option<usize>) {
    let contents = &library.contents;
    let among = |cards: &[PageCard]| cards.iter().position(|card| Some(&*card.slug) == page.slug());
    match page {
        Route::Chapter(slug) => (0, library.card(slug).map(|card| card.number.into())),
        Route::WorkedDesign(_) => (1, among(&contents.worked_designs)),
        Route::Lab(_) => (2, among(&contents.labs)),
        _ => (3, among(&contents.designs)),
    }
}

/// Says where and when an entry was made, as in `Leases · January 5, 2027, 14:07`.
pub fn origin(library: &Library, entry: &Entry) -> String {
    let place = match entry.page() {
        page @ Route::Question(_) => page_title(library, page),
        _ => entry.passage().map(|passage| passage.heading.clone()).unwrap_or_default(),
    };
    let time = local_datetime(entry.added_at);
    if place.is_empty() { time } else { format!("{place} · {time}") }
}

/// Formats a time, in milliseconds since the Unix epoch, for the reader's time zone.
pub fn local_datetime(at: u64) -> String {
    format_datetime(at, clock::local_time_untracked().utc_offset)
}
