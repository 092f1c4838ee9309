//! The pages for practice and study groups. Their code is more than half of the app's, and reading
//! needs none of it, so each is a chunk that loads when it is opened. See `src/apps/web/page.rs`.

use std::pin::Pin;
use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;

use crate::groups::GroupPage;
use crate::interviews::InterviewPage;
use crate::notebook::NotebookPage;
use crate::notebook::highlights::{self, Demand};
use crate::practice::check::CheckPage;
use crate::practice::drill::QuestionDrillPage;
use crate::practice::flashcards::FlashcardsPage;
use crate::practice::problems::ProblemsPage;
use crate::practice::{self, PlanPage, PracticePage};
use crate::reading::question_list::QuestionListPage;
use crate::saved::YourDataPage;
use crate::saved::migration::{self, Occasion};
use crate::shared::library::{FailedLoad, LoadState};
use hb_components::site::navigation::Navigation;
use hb_components::site::study_store;
use hb_route::Route;
use hb_study::Document;
use hb_study::saved::{DOCUMENT_KEY, Store};

/// A page that has its own chunk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StudyRoute {
    /// Today's tasks.
    Practice,
    /// The short check.
    Check,
    /// The whole plan.
    Plan,
    /// The question drill.
    QuestionDrill,
    /// The question list.
    Questions,
    /// The problems.
    Problems,
    /// The flashcards.
    Flashcards,
    /// The mock interview.
    Interview,
    /// Study group meetings.
    Group,
    /// The notebook.
    Notebook,
    /// Export and import.
    YourData,
}

impl StudyRoute {
    /// Every such page.
    pub const ALL: [Self; 11] = [
        Self::Practice,
        Self::Check,
        Self::Plan,
        Self::QuestionDrill,
        Self::Questions,
        Self::Problems,
        Self::Flashcards,
        Self::Interview,
        Self::Group,
        Self::Notebook,
        Self::YourData,
    ];

    /// Returns the page's route. Its chunk is named after the route's segment.
    #[must_use]
    pub const fn route(self) -> Route<'static> {
        match self {
            Self::Practice => Route::Practice,
            Self::Check => Route::Check,
            Self::Plan => Route::Plan,
            Self::QuestionDrill => Route::Drill,
            Self::Questions => Route::Questions,
            Self::Problems => Route::Problems,
            Self::Flashcards => Route::Flashcards,
            Self::Interview => Route::Interview,
            Self::Group => Route::Group,
            Self::Notebook => Route::Notebook,
            Self::YourData => Route::YourData,
        }
    }

    /// Returns the page at a path from the site root.
    #[must_use]
    pub fn at(path: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|page| Some(page.route()) == Route::parse(path))
    }

    /// Returns the entry point of the page's chunk. A call at run time links every page, so the
    /// browser's code calls this only in constants.
    #[must_use]
    pub const fn renderer(self) -> Renderer {
        match self {
            Self::Practice => || PracticePage().into_any(),
            Self::Check => || CheckPage().into_any(),
            Self::Plan => || PlanPage().into_any(),
            Self::QuestionDrill => || QuestionDrillPage().into_any(),
            Self::Questions => || QuestionListPage().into_any(),
            Self::Problems => || ProblemsPage().into_any(),
            Self::Flashcards => || FlashcardsPage().into_any(),
            Self::Interview => || InterviewPage().into_any(),
            Self::Group => || GroupPage().into_any(),
            Self::Notebook => || NotebookPage().into_any(),
            Self::YourData => || YourDataPage().into_any(),
        }
    }
}

/// Renders a page.
pub type Renderer = fn() -> AnyView;
/// Keeps the next task of the reader's plan or course published.
pub type Publisher = fn();
/// Migrates the progress that an earlier release saved.
pub type Migrator = fn(Occasion) -> Pin<Box<dyn Future<Output = ()>>>;

/// The entry point of the chunk that loads for a reader who has such progress.
pub const MIGRATE: Migrator = migration::start;

/// The entry point of the chunk that every page loads for a reader who has a plan or a group.
pub const PUBLISH_NEXT_TASK: Publisher = crate::frame::next_task::publish;

/// The entry point of the chunk that shows and edits highlights.
pub const HIGHLIGHTS: Renderer = highlights::view;

/// Resolves to a chunk's entry point, or to `None` if the chunk fails to load.
pub type Loading<T> = Pin<Box<dyn Future<Output = Option<T>>>>;

/// Functions that load a chunk, unless it is loaded already.
#[derive(Clone, Copy, Debug)]
pub struct Loaders {
    /// Loads a page.
    pub page: fn(StudyRoute) -> Loading<Renderer>,
    /// Loads [`PUBLISH_NEXT_TASK`].
    pub next_task: fn() -> Loading<Publisher>,
    /// Loads [`HIGHLIGHTS`].
    pub highlights: fn() -> Loading<Renderer>,
    /// Loads [`MIGRATE`].
    pub migration: fn() -> Loading<Migrator>,
}

impl Loaders {
    /// Migrates any old progress now, and again whenever a tab of the old release saves.
    pub async fn keep_migrated(self) {
        window_event_listener(leptos::ev::storage, move |event| {
            if event.key().as_deref() == Some(DOCUMENT_KEY) && event.new_value().is_some() {
                spawn_local(self.migrate(Occasion::OldTabSaved));
            }
        });

        if study_store::inspect(Store::needs_migration) {
            self.migrate(Occasion::PageLoad).await;
        }
        study_store::announce_migration();
    }

    async fn migrate(self, occasion: Occasion) {
        match (self.migration)().await {
            Some(migrate) => migrate(occasion).await,
            None => study_store::modify(Store::stall_migration),
        }
    }
}

/// The app's access to the chunks, provided as context.
#[derive(Clone, Copy, Debug)]
pub struct StudyPages {
    /// The page that was loaded before the app started, if any.
    pub initial: Option<(StudyRoute, Renderer)>,
    /// Loads the other chunks.
    pub load: Loaders,
}

impl StudyPages {
    /// The pages of a native build, which isn't split.
    pub const LINKED: Self = Self {
        initial: None,
        load: Loaders {
            page: |route| Box::pin(async move { Some(route.renderer()) }),
            next_task: || Box::pin(async { Some(PUBLISH_NEXT_TASK) }),
            highlights: || Box::pin(async { Some(HIGHLIGHTS) }),
            migration: || Box::pin(async { Some(MIGRATE) }),
        },
    };

    /// Returns a page's renderer, if it is available without waiting.
    fn loaded(self, route: StudyRoute) -> Option<Renderer> {
        let initial = self.initial.filter(|(initial, _)| *initial == route);
        #[cfg(not(feature = "hydrate"))]
        let initial = initial.or(Some((route, route.renderer())));
        initial.map(|(_, render)| render)
    }
}

/// Renders a page once its chunk has loaded.
pub(crate) fn view(route: StudyRoute) -> impl IntoView {
    let pages = expect_context::<StudyPages>();
    let loaded = pages.loaded(route);
    let ready = |render: Renderer| LoadState::Ready(Arc::new(render));
    let state = RwSignal::new(loaded.map_or(LoadState::Loading, ready));
    if loaded.is_none() {
        load_page(pages.load, route, state);
    }

    move || match state.get() {
        LoadState::Ready(render) => render(),
        LoadState::Failed(error) => error.page(),
        state @ LoadState::Loading => {
            view! { <div class="page">{state.view(|_| ().into_any())}</div> }.into_any()
        }
    }
}

/// Loads a page's chunk into `state`.
fn load_page(load: Loaders, route: StudyRoute, state: RwSignal<LoadState<Renderer>>) {
    let retry = move || {
        state.set(LoadState::Loading);
        load_page(load, route, state);
    };
    spawn_local(async move {
        let result = match (load.page)(route).await {
            Some(render) => LoadState::Ready(Arc::new(render)),
            None => LoadState::Failed(FailedLoad::diagnose(Arc::new(retry)).await),
        };
        // The reader may have left the page by now.
        state.try_set(result);
    });
}

/// Offers the next task on every page, once the reader has a plan, a miss, or a group. Call it inside the
/// router.
pub(crate) fn offer_next_task() {
    let load = expect_context::<StudyPages>().load.next_task;
    let navigation = expect_context::<Navigation>();
    let publisher = RwSignal::new(None::<Publisher>);
    let has_tasks =
        Memo::new(|_| practice::has_upcoming() || study_store::with(Document::has_group));

    Effect::new(move |_| {
        if !has_tasks.get() {
            return;
        }
        if let Some(publish) = publisher.get() {
            return untrack(publish);
        }

        // After a failure, links keep their fallbacks, and the next page retries.
        navigation.page_count.track();
        spawn_local(async move {
            if let Some(loaded) = load().await {
                publisher.try_set(Some(loaded));
            }
        });
    });
}

/// Renders the highlights and their controls, once the reader has a use for them.
pub(crate) fn offer_highlights() -> impl IntoView {
    let load = expect_context::<StudyPages>().load.highlights;
    let demand = Demand::watch();
    let renderer = RwSignal::new(None::<Renderer>);

    // After a failure, the next selection retries.
    Effect::new(move |_| {
        if demand.is_needed.get() && renderer.read_untracked().is_none() {
            spawn_local(async move {
                let loaded = load().await;
                if loaded.is_some() && renderer.try_with_untracked(Option::is_none) == Some(true) {
                    renderer.set(loaded);
                }
            });
        }
    });

    move || {
        provide_context(demand);
        renderer.get().map(untrack)
    }
}
