//! The drill: rapid, self-graded interview questions. The misses go to the flashcards.

mod question;
mod record;
mod saved;
mod session;

use leptos::prelude::*;
use leptos_router::hooks::{use_location, use_query_map};
use serde::{Deserialize, Serialize};

use self::saved::{Opening, SavedDrill};
use self::session::Session;
use crate::shared::head::{DRILL_TITLE, page_title};
use crate::shared::library::{Library, LoadState};
use crate::shared::practice_nav::PracticeNav;
use crate::shared::question_filter::Filter;
use crate::shared::{form, level};
use hb_book::{Curriculum, Level, QuestionCard, QuestionList};
use hb_components::dom::tab;
use hb_components::site::navigation::notify_when_ready;
use hb_components::site::{clock, study_store};
use hb_route::Route;
use hb_study::practice::Drilled;
use hb_study::{Document, Grade};

/// The number of questions in a drill that has no other limit.
const DEFAULT_COUNT: usize = 5;
/// The choices of time limit, in minutes, with their labels.
const DURATIONS: [(Option<u16>, &str); 3] =
    [(None, "5 questions"), (Some(10), "10 min"), (Some(25), "25 min")];
/// The choice that stands for the chapters that the reader has read.
const READ: &str = "read";
/// The choice that stands for the list that the reader came from.
const LISTED: &str = "listed";
/// The name under which a visit keeps its [`Setup`].
const SETUP: &str = "drill-setup";

/// The questions that a drill draws on.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Scope {
    AllChapters,
    ReadChapters,
    /// The chapter with this slug.
    Chapter(String),
    /// What the Questions page lists with this filter, at any level.
    Listed(Filter),
}

impl Scope {
    /// Reads the menu's value, which is a chapter's slug, [`READ`], [`LISTED`] for `listed`, or
    /// empty for all chapters.
    fn from_choice(choice: &str, listed: Option<Filter>) -> Self {
        match choice {
            "" => Self::AllChapters,
            READ => Self::ReadChapters,
            LISTED => listed.map_or(Self::AllChapters, Self::Listed),
            slug => Self::Chapter(slug.to_owned()),
        }
    }
}

/// Which questions to ask.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Request {
    level: Level,
    topic: Scope,
    only_missed: bool,
    count: Option<usize>,
    minutes: Option<u16>,
}

impl Request {
    fn new(setup: &Setup, listed: Option<Filter>) -> Self {
        Self {
            level: setup.level,
            topic: Scope::from_choice(&setup.topic, listed),
            only_missed: false,
            count: None,
            minutes: setup.minutes,
        }
    }

    /// Chooses the questions of a new drill. Without the curriculum, no topic counts as weak.
    fn start(
        &self,
        question_list: &QuestionList,
        curriculum: Option<&Curriculum>,
        origin: String,
    ) -> SavedDrill {
        let time = clock::local_time_untracked();
        let mut order = study_store::with_untracked(|doc| {
            let questions = question_list.questions.iter().enumerate();
            let matching: Vec<_> = questions.filter(|(_, card)| self.matches(card, doc)).collect();
            let weak = curriculum.map(|curriculum| doc.weak_topics(&curriculum.catalog, time));

            // The order holds for a day, so that a drill that was given up starts as it did before.
            let reader = Drilled { level: self.level, weak_topics: &weak.unwrap_or_default(), doc };
            reader.question_order(&matching, time.today().unsigned_abs())
        });

        order.truncate(self.limit());
        SavedDrill { origin, order, minutes: self.minutes, ..SavedDrill::default() }
    }

    /// Returns the most questions to ask.
    fn limit(&self) -> usize {
        let has_other_limit = self.only_missed || self.minutes.is_some();
        self.count.unwrap_or(if has_other_limit { usize::MAX } else { DEFAULT_COUNT })
    }

    fn matches(&self, card: &QuestionCard, doc: &Document) -> bool {
        let is_on_topic = match &self.topic {
            Scope::AllChapters => true,
            Scope::ReadChapters => doc.is_read(&card.chapter),
            Scope::Chapter(slug) => *slug == card.chapter,
            Scope::Listed(filter) => return filter.matches(card),
        };
        let was_missed = doc.question_grade(&card.id).is_some_and(|grade| grade != Grade::Known);
        card.suits(self.level) && is_on_topic && (was_missed || !self.only_missed)
    }
}

/// What is chosen in the form.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
struct Setup {
    /// A value that [`Scope::from_choice`] reads.
    topic: String,
    level: Level,
    minutes: Option<u16>,
}

/// The drill to show.
#[derive(Clone, Debug)]
enum Shown {
    New(Request),
    /// The tab's drill.
    Saved,
}

/// The page at `/drill/`.
#[component]
pub fn QuestionDrillPage() -> impl IntoView {
    notify_when_ready(|| Some(page_title(DRILL_TITLE)));
    let library = expect_context::<Library>();
    let setup = RwSignal::new(Setup { level: Level::ASSUMED, ..Setup::default() });
    let shown = RwSignal::new(None::<Shown>);
    let is_asking = RwSignal::new(false);
    let listed = RwSignal::new(None::<Filter>);

    let query = use_query_map();
    let list_version = StoredValue::new(library.contents.questions.clone());
    let origin = move || list_version.get_value() + &query.read_untracked().to_query_string();

    // The URL fills in the form. If it names a level or a list, the drill starts at once.
    let known = library.clone();
    let path = use_location().pathname;
    Effect::new(move |_| {
        study_store::open();
        let query = query.get();
        // The next page's query arrives before that page does, and must not replace the drill.
        if !Route::Drill.is_end_of(&path.read_untracked()) {
            return;
        }

        let asked_level = query.get_str("level").and_then(Level::from_label);
        let is_topic = |slug: &str| known.card(slug).is_some();
        let filter = Filter::from_drill_query(&query, is_topic);
        let topic = query.get("chapter").filter(|slug| is_topic(slug));
        let topic = filter.as_ref().map(|_| LISTED.to_owned()).or(topic);
        let starts = asked_level.is_some() || filter.is_some();
        listed.set(filter.clone());

        let asked = Setup {
            topic: topic.unwrap_or_default(),
            level: asked_level.or(untrack(level::get)).unwrap_or(Level::ASSUMED),
            minutes: None,
        };

        let saved = SavedDrill::load(&origin());
        shown.set(match Opening::new(saved.as_ref(), starts, &tab::visit()) {
            Opening::Form => None,
            Opening::SavedDrill => Some(Shown::Saved),
            Opening::NewDrill => Some(Shown::New(Request {
                only_missed: query.get_str("only") == Some("missed"),
                count: query.get_str("count").and_then(|count| count.parse().ok()),
                ..Request::new(&asked, filter)
            })),
        });
        setup.set(tab::load(&tab::visit_key(SETUP)).unwrap_or(asked));
    });

    let start = move |event: leptos::ev::SubmitEvent| {
        event.prevent_default();
        level::set(setup.read().level);
        shown.set(Some(Shown::New(Request::new(&setup.read(), listed.get()))));
    };
    let has_list = Memo::new(move |_| listed.read().is_some());
    let chapters = library.clone();
    let fields = move || {
        let has_list = has_list.get();
        untrack(|| setup_fields(&chapters, setup, has_list))
    };

    let has_results = RwSignal::new(false);
    Effect::new(move |_| {
        shown.track();
        has_results.set(SavedDrill::load(&origin()).is_some_and(|saved| !saved.records.is_empty()));
    });

    // Only a reader who has answered something can have weak topics, which the curriculum places.
    let source = library.clone();
    let curriculum = Memo::new(move |_| {
        let is_new = matches!(*shown.read(), Some(Shown::New(_)));
        (is_new && study_store::with_untracked(Document::has_answered)).then(|| source.curriculum())
    });
    let question_list = Memo::new(move |_| shown.read().is_some().then(|| library.question_list()));
    let session = move || {
        let drill = shown.get()?;
        let question_list = question_list.get()?;
        let curriculum = match curriculum.get() {
            Some(loading @ LoadState::Loading) => return Some(loading.view(|_| ().into_any())),
            Some(LoadState::Ready(curriculum)) => Some(curriculum),
            Some(LoadState::Failed(_)) | None => None,
        };

        Some(question_list.view(|question_list| {
            let drill = match drill {
                Shown::New(request) => {
                    request.start(&question_list, curriculum.as_deref(), origin())
                }
                Shown::Saved => SavedDrill::load(&origin()).unwrap_or_default(),
            };
            Session::new(question_list, drill).view(is_asking, move || shown.set(None))
        }))
    };

    let heading = || {
        view! {
            <h1 tabindex="-1">{DRILL_TITLE}</h1>
            <PracticeNav current=Route::Drill />
        }
    };

    view! {
        <div
            class="page practice"
            class:answer-screen=move || is_asking.get()
            class:drill=move || is_asking.get()
        >
            {move || (!is_asking.get()).then(heading)}
            <p class="wasm-fallback">
                "The drill requires JavaScript and WebAssembly. \
                 Without them, pick any question from the "
                <a href=Route::Questions.url()>"list of questions"</a>
                ", answer out loud, and expand it to check."
            </p>
            {session}
            <div hidden=move || shown.read().is_some()>
                <p class="lead">
                    "One question at a time, at your level, with easier ones on your weak topics. \
                     Answer it, and then check your answer against the key points."
                </p>
                <form class="card setup needs-wasm" autocomplete="off" on:submit=start>
                    {fields}
                    <button type="submit" class="primary" data-command="begin">
                        "Start"
                    </button>
                </form>
                <p hidden=move || !has_results.get()>
                    <button
                        type="button"
                        class="link-button"
                        data-command="last-results"
                        on:click=move |_| shown.set(Some(Shown::Saved))
                    >
                        "See your last drill’s results"
                    </button>
                </p>
            </div>
        </div>
    }
}

/// Renders the form's fields. The visit keeps what the reader chooses in them.
fn setup_fields(library: &Library, setup: RwSignal<Setup>, has_list: bool) -> AnyView {
    let mut topics = vec![
        (String::new(), "All chapters".to_owned()),
        (READ.to_owned(), "The chapters I’ve read".to_owned()),
    ];
    topics.extend(has_list.then(|| (LISTED.to_owned(), "My list from Questions".to_owned())));
    for card in &library.contents.chapters {
        topics.push((card.slug.clone(), card.title.clone()));
    }

    let choose = move |chosen: Setup| {
        tab::save(&tab::visit_key(SETUP), &chosen);
        setup.set(chosen);
    };
    let topic = form::select(
        "Topic",
        topics,
        Signal::derive(move || setup.get().topic),
        Callback::new(move |topic| choose(Setup { topic, ..setup.get() })),
    );
    let level = level::choices_with(
        Signal::derive(move || setup.get().level),
        Callback::new(move |level| choose(Setup { level, ..setup.get() })),
    );
    let length = form::choices_with(
        "Length",
        DURATIONS,
        Signal::derive(move || setup.get().minutes),
        Callback::new(move |minutes| choose(Setup { minutes, ..setup.get() })),
    );
    (topic, level, length).into_any()
}
