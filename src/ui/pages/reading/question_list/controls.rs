//! The controls that choose which questions to list.

use leptos::prelude::*;

use super::{Selection, matching};
use crate::shared::form;
use crate::shared::library::Library;
use crate::shared::question_filter::{Filter, List};
use hb_book::Level;
use hb_components::site::study_store;
use hb_sim::capitalize;
use hb_study::Grade;
use hb_theory::prose;

const ALL_TOPICS: &str = "All topics";

/// Renders the list of topics beside the questions. A narrow screen has a menu in the toolbar
/// instead.
pub(super) fn topics(selection: Selection) -> AnyView {
    let Selection { question_list, filter, .. } = selection;
    let in_any_topic = Memo::new(move |_| {
        matching(&question_list.read_value(), &Filter { topic: None, ..filter.get() })
    });

    let item = move |topic: Option<String>, title: String| {
        let topic = StoredValue::new(topic);
        let url = move || Filter { topic: topic.get_value(), ..filter.get() }.url();
        let is_current = move || (filter.read().topic == topic.get_value()).then_some("true");
        let count = move || match topic.get_value() {
            Some(slug) => in_any_topic.read().iter().filter(|card| card.chapter == slug).count(),
            None => in_any_topic.read().len(),
        };
        view! {
            <a href=url aria-current=is_current>
                {title}
                " "
                <small>{count}</small>
            </a>
        }
    };

    let contents = expect_context::<Library>().contents;
    let chapters = contents.chapters.iter();
    let chapters = chapters.map(|card| item(Some(card.slug.clone()), card.title.clone()));
    view! {
        <nav class="bank-topics nav-links note needs-wasm" aria-label="Topics">
            {item(None, ALL_TOPICS.to_owned())}
            {chapters.collect_view()}
        </nav>
    }
    .into_any()
}

/// Renders the filters above the questions, the reader's progress, and the link to the drill.
pub(super) fn toolbar(selection: Selection) -> AnyView {
    let filter = selection.filter;
    let edit = selection.editor();

    let set_text =
        move |event| edit.run(Filter { text: event_target_value(&event), ..filter.get() });
    let drill_url = move || filter.read().drill_url();

    view! {
        <div class="bank-toolbar needs-wasm">
            <div class="bank-lists segmented" role="radiogroup" aria-label="Kind of question">
                {list_choice(selection, edit, List::Core, "Core")}
                {list_choice(selection, edit, List::Scenarios, "Scenarios")}
                {list_choice(selection, edit, List::Both, "All")}
            </div>
            <label class="field bank-text">
                <span>"Filter"</span>
                <input
                    type="search"
                    placeholder="Filter, such as Paxos vs. Raft"
                    autocomplete="off"
                    prop:value=move || filter.read().text.clone()
                    on:input=set_text
                />
            </label>
            <div class="bank-topic-menu">{topic_menu(filter, edit)}</div>
            <div>{level_menu(filter, edit)}</div>
        </div>
        <div class="bank-summary">
            <p role="status" class="note">
                {move || progress(selection)}
            </p>
            <a
                class="button needs-wasm"
                data-command="practice"
                href=drill_url
                hidden=move || selection.matches.read().is_empty()
            >
                "Practice in the drill"
            </a>
        </div>
    }
    .into_any()
}

/// Renders the radio button that switches to a list, with the number of matches in that list.
fn list_choice(
    Selection { question_list, filter, .. }: Selection,
    edit: Callback<Filter>,
    list: List,
    label: &'static str,
) -> impl IntoView {
    let switched = move || Filter { list: Some(list), ..filter.get() };
    let is_selected = move || filter.read().shown_list() == list;
    view! {
        <label>
            <input
                type="radio"
                name="list"
                checked=untrack(is_selected)
                prop:checked=is_selected
                on:change=move |_| edit.run(switched())
            />
            {label}
            " "
            <small>{move || matching(&question_list.read_value(), &switched()).len()}</small>
        </label>
    }
}

fn topic_menu(filter: RwSignal<Filter>, edit: Callback<Filter>) -> AnyView {
    let contents = expect_context::<Library>().contents;
    let mut options = vec![(String::new(), ALL_TOPICS.to_owned())];
    options.extend(contents.chapters.iter().map(|card| (card.slug.clone(), card.title.clone())));

    let selected = Signal::derive(move || filter.get().topic.unwrap_or_default());
    let select = move |slug: String| {
        edit.run(Filter { topic: (!slug.is_empty()).then_some(slug), ..filter.get() });
    };
    form::select("Topic", options, selected, Callback::new(select))
}

fn level_menu(filter: RwSignal<Filter>, edit: Callback<Filter>) -> AnyView {
    let mut options = vec![(String::new(), "Any level".to_owned())];
    options.extend(Level::ALL.map(Level::label).map(|label| (label.to_owned(), capitalize(label))));

    let selected = Signal::derive(move || filter.read().level.map_or("", Level::label).to_owned());
    let select =
        move |label: String| edit.run(Filter { level: Level::from_label(&label), ..filter.get() });
    form::select("Level", options, selected, Callback::new(select))
}

/// Says how many questions are listed, and how many of those the reader knows.
fn progress(selection: Selection) -> String {
    let cards = selection.matches.read();
    if cards.is_empty() {
        return "No questions match. Try fewer words, or another list or level.".to_owned();
    }

    let known = study_store::with(|doc| {
        cards.iter().filter(|card| doc.question_grade(&card.id) == Some(Grade::Known)).count()
    });
    format!("{} · {known} known", prose::count(cards.len(), "question"))
}
