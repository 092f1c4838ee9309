//! The Questions page: the core questions and the scenarios, by topic, with answers that open in
//! place.

mod controls;
mod list;

use std::sync::Arc;

use leptos::prelude::*;
use leptos_router::hooks::use_query_map;

use crate::shared::filter_url;
use crate::shared::head::{QUESTIONS_TITLE, page_title};
use crate::shared::library::{Library, LoadState, PageContent};
use crate::shared::question_filter::{Filter, List};
use hb_book::{QuestionCard, QuestionList};
use hb_components::site::navigation::notify_when_ready;
use hb_components::site::study_store;

/// Returns the URL of a chapter's core questions, relative to the site root.
#[must_use]
pub fn topic_url(chapter: &str) -> String {
    Filter { topic: Some(chapter.to_owned()), ..Filter::default() }.url()
}

/// Returns the URL of a chapter's scenarios, relative to the site root.
#[must_use]
pub fn scenarios_url(chapter: &str) -> String {
    Filter { list: Some(List::Scenarios), topic: Some(chapter.to_owned()), ..Filter::default() }
        .url()
}

/// The page at `/questions/`.
#[component]
pub fn QuestionListPage() -> impl IntoView {
    let library = expect_context::<Library>();
    let embedded = library.take_embedded(|content| match content {
        PageContent::Questions(question_list) => Some(Arc::new(question_list.clone())),
        _ => None,
    });
    let question_list = Memo::new(move |_| {
        embedded.clone().map_or_else(|| library.question_list(), LoadState::Ready)
    });
    notify_when_ready(move || {
        matches!(question_list.get(), LoadState::Ready(_)).then(|| page_title(QUESTIONS_TITLE))
    });

    view! {
        <div class="list-page bank">
            <h1 tabindex="-1">{QUESTIONS_TITLE}</h1>
            <p class="list-lead">"What interviewers ask, with answers."</p>
            {move || question_list.get().view(|question_list| Selection::new(question_list).view())}
        </div>
    }
}

/// The question list, and the part of it that the reader has selected.
#[derive(Clone, Copy)]
struct Selection {
    question_list: StoredValue<Arc<QuestionList>>,
    filter: RwSignal<Filter>,
    /// The questions that match the filter, in book order.
    matches: Memo<Vec<QuestionCard>>,
}

impl Selection {
    fn new(question_list: Arc<QuestionList>) -> Self {
        let question_list = StoredValue::new(question_list);
        let filter = RwSignal::new(Filter::default());
        let matches = Memo::new(move |_| matching(&question_list.read_value(), &filter.read()));

        let library = expect_context::<Library>();
        let query = use_query_map();
        // The prerendered page has no query, so this has to wait for hydration.
        Effect::new(move |_| {
            study_store::open();
            filter.set(Filter::from_query(&query.read(), |slug| library.card(slug).is_some()));
        });

        Self { question_list, filter, matches }
    }

    /// Returns a callback that changes the filter, and then the URL.
    fn editor(self) -> Callback<Filter> {
        let write_url = filter_url::writer(move || self.filter.read_untracked().url());
        Callback::new(move |mut filter: Filter| {
            // A new filter must not look empty because its matches are in the other list.
            let is_same_list = filter.list == self.filter.read_untracked().list;
            if is_same_list && matching(&self.question_list.read_value(), &filter).is_empty() {
                filter.list = None;
            }
            self.filter.set(filter);
            write_url.run(());
        })
    }

    fn view(self) -> AnyView {
        view! {
            <div class="bank-columns">
                {controls::topics(self)} <div>{controls::toolbar(self)} {list::view(self)}</div>
            </div>
        }
        .into_any()
    }
}

fn matching(question_list: &QuestionList, filter: &Filter) -> Vec<QuestionCard> {
    question_list.questions.iter().filter(|card| filter.matches(card)).cloned().collect()
}
