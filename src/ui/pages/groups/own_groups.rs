//! The links to each of the reader's courses and single meetings.

use leptos::prelude::*;

use super::state::{Group, Screen, Source};
use crate::shared::library::LoadState;
use hb_components::site::{clock, study_store};

/// What the page says about one group.
#[derive(Clone, PartialEq)]
struct Entry {
    id: String,
    name: String,
    url: String,
    /// When it next meets, unless it has ended.
    next: Option<String>,
}

/// Returns the reader's groups, with the one that meets soonest first.
fn entries(group: Group) -> Memo<Vec<Entry>> {
    Memo::new(move |_| {
        if !group.is_hydrated.get() {
            return Vec::new();
        }
        let LoadState::Ready(courses) = group.courses.get() else { return Vec::new() };
        let clock = clock::reader_clock();

        let plans = study_store::with(|doc| doc.group_plans(&clock)).into_iter();
        let entries = plans.map(|plan| plan.completed(&courses)).map(|plan| {
            let next = plan.current_meeting(&clock).and_then(|meeting| meeting.start);
            let next = next.map(|start| start.describe_briefly(&clock));
            Entry { name: plan.name(), url: plan.url(), next, id: plan.id }
        });
        entries.collect()
    })
}

fn is_shown(group: Group, entry: &Entry) -> bool {
    matches!(&*group.screen.read(), Screen::Plan(Source::Saved(id)) if *id == entry.id)
}

/// Renders a tab for the group on screen and each that still meets, if there are several.
pub fn tabs(group: Group) -> AnyView {
    let entries = entries(group);
    let content = move || {
        let mut entries = entries.get();
        entries.retain(|entry| entry.next.is_some() || is_shown(group, entry));
        if entries.len() < 2 {
            return None;
        }

        let tabs = entries.into_iter().map(|entry| {
            let current = is_shown(group, &entry).then_some("true");
            view! {
                <a href=entry.url aria-current=current>
                    <span>{entry.name}</span>
                </a>
            }
        });
        let tabs = tabs.collect_view();
        Some(view! {
            <nav class="tabs group-tabs" aria-label="Your groups">
                {tabs}
            </nav>
        })
    };
    content.into_any()
}

/// Renders a card for every group, unless the only one is on screen.
pub fn cards(group: Group) -> AnyView {
    let entries = entries(group);
    let content = move || {
        let entries = entries.get();
        if entries.iter().all(|entry| is_shown(group, entry)) {
            return None;
        }

        let cards = entries.into_iter().map(|Entry { name, url, next, .. }| {
            let when = next.map_or_else(|| "Ended".to_owned(), |next| format!("Next: {next}"));
            view! {
                <li>
                    <a href=url>
                        <div class="card-text">
                            <strong>{name}</strong>
                            <p>{when}</p>
                        </div>
                    </a>
                </li>
            }
        });
        let cards = cards.collect_view();
        Some(view! {
            <section class="group-own">
                <h2>"Your groups"</h2>
                <ul class="card-grid" role="list">
                    {cards}
                </ul>
            </section>
        })
    };
    content.into_any()
}
