//! The root component, the router, and the browser entry point.

use leptos::prelude::*;
use leptos_router::components::{FlatRoutes, Route as Page, Router};
use leptos_router::hooks::use_location;
use leptos_router::{ParamSegment, StaticSegment, path};

use crate::frame::about::AboutPage;
use crate::frame::layout::{Footer, Header, StrayRunRedirect, UnknownFragmentNotice};
use crate::frame::offline::{BookDownload, OfflinePage};
use crate::home::HomePage;
use crate::reading::chapter::ChapterPage;
use crate::reading::design::{DesignPage, WorkedDesignPage};
use crate::reading::experiment::ExperimentPage;
use crate::reading::glossary::GlossaryPage;
use crate::reading::lab::{ExercisePage, LabPage, LessonPage};
use crate::reading::question::QuestionPage;
use crate::reading::reference::ReferencePage;
use crate::reading::term_card::TermCard;
use crate::reading::{print, read_marks};
use crate::shared::library::{Library, prefetch_on_intent};
use crate::shared::not_found::NotFoundPage;
use crate::study::{self, StudyPages, StudyRoute};
#[cfg(feature = "hydrate")]
use hb_components::dom::history_entry::is_page_outdated;
use hb_components::dom::{lazy_layout, scrollable};
use hb_components::hydrate::hydration_boundary::HydrationBoundary;
use hb_components::site::backup;
use hb_components::site::lab_loader::LabsBundle;
use hb_components::site::navigation::{Navigation, sync_router_with_history};
use hb_components::site::storage_notice::StorageNotice;
use hb_route::Route;

/// The ID of the element that contains the app.
pub const ROOT: &str = "app";
/// The ID of the element that contains the embedded page data.
pub const PAGE_DATA: &str = hb_components::dom::release::PAGE_DATA_ID;

/// The root component.
///
/// `base` is the path the site is served under, without a trailing slash. It is empty at the root
/// of a domain.
#[component]
pub fn App(
    /// The book content loaded so far.
    library: Library,
    /// The site's base path.
    #[prop(into)]
    base: String,
) -> impl IntoView {
    provide_context(library);
    BookDownload::provide();
    let navigation = Navigation::new();
    provide_context(navigation);

    lazy_layout::watch(move || navigation.page_count.track(), scrollable::update_tab_stops);
    scrollable::watch();
    read_marks::sync(move || navigation.page_count.track());
    backup::request_persistence();
    prefetch_on_intent();
    crate::shared::self_grade::listen();
    crate::shared::copy_math::listen();
    crate::shared::form::warn_of_full_fields();
    crate::shared::report::listen();
    print::listen();

    provide_context(LabsBundle::new());
    #[cfg(not(feature = "hydrate"))]
    provide_context(StudyPages::LINKED);

    let at = |route: Route<'static>| StaticSegment(route.segment());
    let by_id =
        move |route: fn(&'static str) -> Route<'static>| (at(route("")), ParamSegment("id"));
    let router_base = base.clone();
    view! {
        <Router base=router_base>
            {lazy_layout::follow_anchors(use_location().hash)} {study::offer_next_task()}
            {sync_router_with_history()} <HydrationBoundary>
                <Header base />
                <StorageNotice />
            </HydrationBoundary> <main id="main" tabindex="-1">
                <HydrationBoundary>
                    <StrayRunRedirect />
                    <UnknownFragmentNotice />
                    <FlatRoutes fallback=NotFoundPage>
                        <Page path=path!("/") view=HomePage />
                        <Page path=by_id(Route::Chapter) view=ChapterPage />
                        <Page path=at(Route::Glossary) view=GlossaryPage />
                        <Page path=at(Route::About) view=AboutPage />
                        <Page path=at(Route::Offline) view=OfflinePage />
                        <Page path=at(Route::Practice) view=|| study::view(StudyRoute::Practice) />
                        <Page path=at(Route::Check) view=|| study::view(StudyRoute::Check) />
                        <Page path=at(Route::Plan) view=|| study::view(StudyRoute::Plan) />
                        <Page
                            path=at(Route::Drill)
                            view=|| study::view(StudyRoute::QuestionDrill)
                        />
                        <Page
                            path=at(Route::Questions)
                            view=|| study::view(StudyRoute::Questions)
                        />
                        <Page path=at(Route::Problems) view=|| study::view(StudyRoute::Problems) />
                        <Page
                            path=at(Route::Flashcards)
                            view=|| study::view(StudyRoute::Flashcards)
                        />
                        <Page
                            path=at(Route::Interview)
                            view=|| study::view(StudyRoute::Interview)
                        />
                        <Page path=at(Route::Group) view=|| study::view(StudyRoute::Group) />
                        <Page path=at(Route::Notebook) view=|| study::view(StudyRoute::Notebook) />
                        <Page path=at(Route::YourData) view=|| study::view(StudyRoute::YourData) />
                        <Page path=by_id(Route::Question) view=QuestionPage />
                        <Page path=by_id(Route::Lab) view=LabPage />
                        <Page path=by_id(Route::Lesson) view=LessonPage />
                        <Page path=by_id(Route::DesignChallenge) view=DesignPage />
                        <Page path=by_id(Route::CodingExercise) view=ExercisePage />
                        <Page path=by_id(Route::WorkedDesign) view=WorkedDesignPage />
                        <Page path=by_id(Route::Experiment) view=ExperimentPage />
                        <Page path=path!("/:id") view=ReferencePage />
                    </FlatRoutes>
                </HydrationBoundary>
            </main> <HydrationBoundary>
                <Footer />
                <TermCard />
                {study::offer_highlights()}
            </HydrationBoundary>
        </Router>
    }
}

/// Hydrates the prerendered page.
///
/// Does nothing if there is no prerendered page, which leaves the text readable. If something else
/// has modified the DOM in the meantime, the page is refetched.
///
/// Startup and parsing the page data each get their own task, and hydration is spread over several.
#[cfg(feature = "hydrate")]
pub async fn hydrate(load: study::Loaders) {
    use hb_components::hydrate::hydration::yield_to_browser;

    let path = hb_components::dom::page::meta("page").unwrap_or_default();
    let mut study = StudyPages { initial: None, load };
    if let Some(route) = StudyRoute::at(&path) {
        // The bundle's script reports a failure.
        let Some(render) = (load.page)(route).await else { return };
        study.initial = Some((route, render));
    }

    // A page that started without the reader's progress could save something in its place.
    load.keep_migrated().await;

    yield_to_browser().await;
    let data = document().get_element_by_id(PAGE_DATA).and_then(|element| element.text_content());
    let Some(data) = data.and_then(|data| serde_json::from_str(&data).ok()) else {
        return;
    };

    yield_to_browser().await;
    if let Some(root) = document().get_element_by_id(ROOT) {
        hydrate_page(root, data, study).await;
    }
}

/// Hydrates the page incrementally.
///
/// If the DOM differs from the prerendered HTML, before or during hydration, the page is refetched
/// and hydrated in one pass, since whatever modified it would do so again.
#[cfg(feature = "hydrate")]
async fn hydrate_page(
    root: web_sys::Element,
    data: crate::shared::library::PageData,
    study: StudyPages,
) {
    use hb_components::hydrate::hydration::HydrationMode;
    use hb_components::hydrate::hydration_guard::{is_unmodified, refetch};

    // Each attempt needs its own library, because the embedded content can only be taken once.
    let library = || Library::from_page(data.clone());
    if is_unmodified(&root) && attach(&root, library(), study, HydrationMode::Incremental).await {
        return;
    }
    if is_page_outdated() {
        return;
    }
    if let Some(root) = refetch(&root).await {
        attach(&root, library(), study, HydrationMode::Immediate).await;
    }
}

/// Mounts the app for the lifetime of the page. Returns whether hydration succeeded.
#[cfg(feature = "hydrate")]
async fn attach(
    root: &web_sys::Element,
    library: Library,
    study: StudyPages,
    mode: hb_components::hydrate::hydration::HydrationMode,
) -> bool {
    use wasm_bindgen::JsCast;

    use hb_components::dom::{address::site_path, page::mark_ready};
    use hb_components::hydrate::hydration::run_hydration;

    // The router would match this HTML against another page's view.
    if is_page_outdated() {
        return false;
    }

    let owner = std::rc::Rc::new(std::cell::Cell::new(None::<Owner>));
    let owner_slot = owner.clone();
    let app = move || {
        owner_slot.set(Owner::current());
        provide_context(study);
        view! { <App library base=site_path() /> }
    };

    // Dropping the handle would unmount the text.
    let elements = || hydrate_from(root.clone().unchecked_into(), app).forget();
    let ((), hydration) = run_hydration(root, mode, elements);
    let is_hydrated = hydration.await.is_ok();

    if is_hydrated {
        mark_ready();
    } else if let Some(owner) = owner.take() {
        // Otherwise the failed app's router would keep intercepting links.
        owner.cleanup();
    }
    is_hydrated
}
