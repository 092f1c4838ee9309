//! Publishes what comes next, for the link that ends every activity: what teaches a point that the
//! reader just missed, or else the next task of their plan or course.
//!
//! `hb_study::next::Next` chooses the task, and `hb_components::site::next_activity` shows it.

use leptos::prelude::*;
use leptos_router::hooks::use_location;

use crate::shared::library::{Library, LoadState};
use hb_components::dom::{address, events, query, root_flags};
use hb_components::site::next_activity::{self, LINK_SELECTOR, NextActivity};
use hb_components::site::{clock, study_store};
use hb_route::Route;
use hb_study::Document;
use hb_study::next::{Next, Source, Suggestion};
use hb_study::practice::Upcoming;

/// The attribute on the root element while the reader's task ends before the page does.
const STOPS_EARLY_ATTR: &str = "data-stops-early";

/// Keeps the published activity up to date, and acts when the reader follows the link to it. Call
/// it from an effect inside the router. It stops when that effect is cleaned up.
pub(crate) fn publish() {
    let library = StoredValue::new(expect_context::<Library>());
    let upcoming = Memo::new(move |_| library.with_value(current_upcoming));
    let course = Memo::new(move |_| library.with_value(next_preparation));

    let location = use_location();
    let next = Memo::new(move |_| {
        let page =
            page_url(&address::site_path(), &location.pathname.get(), &location.search.get());
        let url = format!("{page}#{}", location.hash.get().trim_start_matches('#'));
        upcoming.read().next(&url, &course.read())
    });

    Effect::new(move |_| {
        if !next_activity::is_paused() {
            announce(next.read().as_ref());
        }
    });
    on_cleanup(|| announce(None));

    // The capture phase comes before the router, which changes what is next.
    events::on_capture("click", move |event| {
        let link = events::target(event).and_then(|target| query::closest(&target, LINK_SELECTOR));
        if let Some(next) = link.and_then(|_| next.get_untracked()) {
            move_on(&next);
        }
    });
}

/// Tells the links and the stylesheet what is next.
fn announce(next: Option<&Next>) {
    let link = next.map(describe);
    next_activity::publish(link.as_ref());
    root_flags::set(STOPS_EARLY_ATTR, link.is_some_and(|link| link.after_section.is_some()));
}

/// Returns what the reader's practice has coming up once the curriculum has loaded, and subscribes to it.
fn current_upcoming(library: &Library) -> Upcoming {
    // A reader who only follows a course doesn't need the curriculum.
    if !crate::practice::has_upcoming() {
        return Upcoming::default();
    }
    let LoadState::Ready(curriculum) = library.curriculum() else { return Upcoming::default() };

    study_store::with(|doc| Upcoming::new(&library.contents, &curriculum, doc, clock::local_time()))
}

/// Returns a page's path and query, relative to the site root.
fn page_url(site_path: &str, path: &str, query: &str) -> String {
    let path = path.strip_prefix(site_path).unwrap_or(path).trim_start_matches('/');
    if query.is_empty() { path.to_owned() } else { format!("{path}?{query}") }
}

/// Marks the page's own activity as done, and prepares the page of the next one.
fn move_on(next: &Next) {
    for completion in &next.completions {
        study_store::update(|doc, now| doc.complete(completion, now));
    }
}

/// Returns the preparation for the reader's next meeting once the courses have loaded, and
/// subscribes to it.
fn next_preparation(library: &Library) -> Vec<Suggestion> {
    // Only a reader who is in a group downloads the courses.
    if !study_store::with(Document::has_group) {
        return Vec::new();
    }
    let LoadState::Ready(courses) = library.courses() else { return Vec::new() };

    study_store::with(|doc| doc.next_preparation(&courses, &clock::reader_clock()))
}

/// Returns the link's text and its URL.
#[must_use]
pub fn describe(next: &Next) -> NextActivity {
    let mut link = match (&next.suggestion, next.source) {
        (Some(Suggestion { title, url, is_ahead: true, .. }), Source::Plan) => {
            NextActivity::new("That’s all for today. Next in your plan", title, url)
        }
        (Some(Suggestion { title, url, missed: Some(missed), .. }), _) => {
            NextActivity::new(&format!("Next, because you {missed}"), title, url)
        }
        (Some(Suggestion { title, url, .. }), Source::Plan | Source::Misses) => {
            NextActivity::new("Next in your plan", title, url)
        }
        (Some(Suggestion { title, url, .. }), Source::Course) => {
            NextActivity::new("Next for your meeting", title, url)
        }
        (None, Source::Plan) => {
            NextActivity::new("That’s all in your plan", "Back to Practice", &Route::Practice.url())
        }
        (None, Source::Misses) => NextActivity::new(
            "That covers what you just missed",
            "Back to Practice",
            &Route::Practice.url(),
        ),
        (None, Source::Course) => NextActivity::new(
            "That’s all for the next meeting",
            "Back to your study group",
            &Route::Group.url(),
        ),
    };

    if !next.completions.is_empty() {
        link.label.push_str(" (marks this as done)");
    }
    link.after_section.clone_from(&next.last_section);
    link.reason.clone_from(&next.reason);

    let leads_on_in_practice = next.suggestion.is_some() && next.source != Source::Course;
    if next.last_section.is_some() && leads_on_in_practice {
        link.practice_url = Some(Route::Practice.url());
    }
    link
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_is_named_without_the_site_path() {
        assert_eq!(page_url("", "/chapter/caching/", ""), "chapter/caching/");
        assert_eq!(page_url("/a/b", "/a/b/drill/", "count=3"), "drill/?count=3");
    }
}
