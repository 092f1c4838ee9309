//! The pages for practice and study groups. Their code is more than half of the app's, and reading
//! needs none of it, so it is a chunk that loads with the first of them, or for a reader who has a
//! plan or a course. See `src/apps/web/page.rs`.

use std::pin::Pin;
use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;

use crate::flashcards::FlashcardsPage;
use crate::group::GroupPage;
use crate::interview::InterviewPage;
use crate::library::LoadState;
use crate::practice::{self, PlanPage, PracticePage};
use crate::question_drill::QuestionDrillPage;
use crate::question_list::QuestionListPage;
use crate::your_data::YourDataPage;
use hb_components::site::navigation::Navigation;
use hb_components::site::release::diagnose_failure;
use hb_components::site::study_store;
use hb_study::Document;

/// A page in the chunk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StudyRoute {
    /// Today's tasks.
    Practice,
    /// The whole plan.
    Plan,
    /// The question drill.
    QuestionDrill,
    /// The question list.
    Questions,
    /// The flashcards.
    Flashcards,
    /// The mock interview.
    Interview,
    /// Study group meetings.
    Group,
    /// Export and import.
    YourData,
}

impl StudyRoute {
    /// Every page in the chunk.
    pub const ALL: [Self; 8] = [
        Self::Practice,
        Self::Plan,
        Self::QuestionDrill,
        Self::Questions,
        Self::Flashcards,
        Self::Interview,
        Self::Group,
        Self::YourData,
    ];

    /// Returns the page's path, without slashes.
    #[must_use]
    pub fn segment(self) -> &'static str {
        match self {
            Self::Practice => "practice",
            Self::Plan => "plan",
            Self::QuestionDrill => "drill",
            Self::Questions => "questions",
            Self::Flashcards => "review",
            Self::Interview => "interview",
            Self::Group => "group",
            Self::YourData => "your-data",
        }
    }
}

/// Renders a page.
fn render(route: StudyRoute) -> AnyView {
    match route {
        StudyRoute::Practice => PracticePage().into_any(),
        StudyRoute::Plan => PlanPage().into_any(),
        StudyRoute::QuestionDrill => QuestionDrillPage().into_any(),
        StudyRoute::Questions => QuestionListPage().into_any(),
        StudyRoute::Flashcards => FlashcardsPage().into_any(),
        StudyRoute::Interview => InterviewPage().into_any(),
        StudyRoute::Group => GroupPage().into_any(),
        StudyRoute::YourData => YourDataPage().into_any(),
    }
}

/// The chunk's entry points.
#[derive(Clone, Copy, Debug)]
pub struct Chunk {
    render: fn(StudyRoute) -> AnyView,
    publish_next_activity: fn(),
}

/// The chunk itself. Anything that names this links all of it, so the app reaches it only through
/// [`StudyPages`].
pub const CHUNK: Chunk = Chunk { render, publish_next_activity: practice::next::publish };

/// Loads the chunk, unless it is loaded already. The result is `None` if that fails.
pub type Loader = fn() -> Pin<Box<dyn Future<Output = Option<Chunk>>>>;

/// The app's access to the chunk, provided as context.
#[derive(Clone, Copy, Debug)]
pub struct StudyPages {
    /// Set if the chunk was loaded before the app started.
    pub loaded: Option<Chunk>,
    /// Loads it otherwise.
    pub load: Loader,
}

impl StudyPages {
    /// The pages of a build that isn't split.
    pub const LINKED: Self = Self { loaded: Some(CHUNK), load: || Box::pin(async { Some(CHUNK) }) };
}

/// Renders a page once the chunk has loaded. After a failure, opening one of the pages again
/// retries.
pub(crate) fn view(route: StudyRoute) -> impl IntoView {
    let StudyPages { loaded, load } = expect_context();
    let ready = |chunk: Chunk| LoadState::Ready(Arc::new(chunk));
    let state = RwSignal::new(loaded.map_or(LoadState::Loading, ready));
    if loaded.is_none() {
        spawn_local(async move {
            let result = match load().await {
                Some(chunk) => ready(chunk),
                None => LoadState::Failed(diagnose_failure().await.message().to_owned()),
            };
            // The reader may have left the page by now.
            state.try_set(result);
        });
    }

    move || match state.get() {
        LoadState::Ready(chunk) => (chunk.render)(route),
        state => view! { <div class="page">{state.view(|_| ().into_any())}</div> }.into_any(),
    }
}

/// Offers the next task on every page, once the reader has a plan or a course. Call it inside the
/// router.
pub(crate) fn offer_next_task() {
    let StudyPages { loaded, load } = expect_context();
    let navigation = expect_context::<Navigation>();
    let chunk = RwSignal::new(loaded);
    let has_tasks = Memo::new(|_| {
        practice::current_goal().is_some() || study_store::with(Document::has_course)
    });

    Effect::new(move |_| {
        if !has_tasks.get() {
            return;
        }
        if let Some(chunk) = chunk.get() {
            return untrack(chunk.publish_next_activity);
        }

        // After a failure, links keep their fallbacks, and the next page retries.
        navigation.page_count.track();
        spawn_local(async move {
            if let Some(loaded) = load().await {
                chunk.try_set(Some(loaded));
            }
        });
    });
}
