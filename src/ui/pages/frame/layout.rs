//! The layout shared by all pages: the header with the table of contents, and the footer.

use leptos::html::Details;
use leptos::prelude::*;
use leptos_router::hooks::use_location;
use wasm_bindgen::JsCast;

use super::search::Search;
use crate::reading::interactive::labs_in;
use crate::shared::head::{NOTEBOOK_TITLE, YOUR_DATA_TITLE};
use crate::shared::library::Library;
use crate::shared::site_section::SiteSection;
use crate::shared::text;
use hb_components::dom::{address, events, focus, lazy_layout, query, url_codec};
use hb_components::hydrate::hydration_boundary::HydrationBoundary;
use hb_components::layout::lesson::STEP_PREFIX;
use hb_components::site::navigation::{Navigation, decode_fragment};
use hb_components::site::run_url::{
    FRAGMENT_PREFIX, extract_run, is_unknown_lab, lab_id, normalize,
};
use hb_components::site::theme::ThemeButton;
use hb_route::Route;
use hb_study::groups::{COURSE_PREFIX, MEETING_PREFIX};

/// The site header: the skip link, the site's sections, and search.
///
/// The menu lists the chapters. On a narrow screen, it starts with the other sections.
#[component]
pub fn Header(
    /// The path that the site is served under, without a trailing slash.
    base: String,
) -> impl IntoView {
    let contents = expect_context::<Library>().contents;
    let title = contents.title.clone();
    let contents_html = move || text::contents_and_reference(&contents).into_string();

    let path = use_location().pathname;
    let current = Memo::new(move |_| SiteSection::of_path(path.read().strip_prefix(&base)?));
    let aria_current = move |section| (current.get() == Some(section)).then_some("true");
    let link = move |section: SiteSection, class: Option<&'static str>| {
        view! {
            <a href=section.url() class=class aria-current=move || aria_current(section)>
                {section.name()}
            </a>
        }
    };

    let links = move |class| {
        let sections = SiteSection::ALL.into_iter();
        let others = sections.filter(|section| *section != SiteSection::Chapters);
        others.map(|section| link(section, class)).collect_view()
    };

    let notebook = move |class: Option<&'static str>| {
        let aria_current = move || Route::Notebook.is_end_of(&path.read()).then_some("true");
        view! {
            <a href=Route::Notebook.url() class=class aria-current=aria_current>
                {NOTEBOOK_TITLE}
            </a>
        }
    };

    let menu = NodeRef::<Details>::new();
    dismiss_on_request(menu);
    let close = move |_| {
        if let Some(menu) = menu.get_untracked() {
            menu.set_open(false);
        }
    };

    view! {
        <a class="skip" href=move || skip_link_url(&path.get()) on:click=skip_to_content>
            "Skip to content"
        </a>
        <header class="site-header">
            <a class="site-title" href=Route::Home.url()>
                {title}
            </a>
            <HydrationBoundary>
                <nav class="site-nav nav-links" aria-label="Book">
                    <details class="menu" node_ref=menu>
                        <summary aria-current=move || aria_current(SiteSection::Chapters)>
                            <span class="wide-only">{SiteSection::Chapters.name()}</span>
                            <span class="narrow-only">"Menu"</span>
                        </summary>
                        <div class="menu-panel floating" on:click=close>
                            <div class="menu-sections narrow-only">
                                {links(None)} {notebook(None)}
                            </div>
                            <div inner_html=contents_html()></div>
                        </div>
                    </details>
                    {links(Some("wide-only"))}
                    {notebook(Some("wide-only notebook-link"))}
                </nav>
                <Search />
                <ThemeButton />
            </HydrationBoundary>
        </header>
    }
}

/// Closes the header's menu when the reader clicks outside it, presses Escape, or goes Back.
fn dismiss_on_request(menu: NodeRef<Details>) {
    Effect::new(move |_| {
        events::on_window(leptos::ev::pointerdown, move |event| {
            let target = events::target(&event);
            // On a narrow screen, the theme button appears as the menu's last row.
            let inside = target.and_then(|target| query::closest(&target, ".menu, .theme-button"));
            if let Some(menu) = menu.get_untracked().filter(|_| inside.is_none()) {
                menu.set_open(false);
            }
        });

        events::on_window(leptos::ev::popstate, move |_| {
            if let Some(menu) = menu.get_untracked() {
                menu.set_open(false);
            }
        });

        events::on_window(leptos::ev::keydown, move |event| {
            let menu = menu.get_untracked().filter(|menu| menu.open());
            if let Some(menu) = menu.filter(|_| event.key() == "Escape") {
                menu.set_open(false);
                focus::move_to_selector(".menu > summary");
            }
        });
    });
}

/// Returns the URL of the page's main content.
///
/// `path` is relative to the site root during SSR, and to the origin in the browser.
fn skip_link_url(path: &str) -> String {
    let path = if cfg!(feature = "ssr") { path.trim_start_matches('/') } else { path };
    format!("{path}#main")
}

/// Moves focus to the main content. The router would only scroll to it.
fn skip_to_content(event: leptos::ev::MouseEvent) {
    event.prevent_default();
    let main = document().get_element_by_id("main");
    if let Some(main) = main.and_then(|main| main.dyn_into::<web_sys::HtmlElement>().ok()) {
        let _ = main.focus();
    }
}

/// Handles a URL whose run belongs to a lab that isn't on the page.
///
/// Redirects to the lab's workbench, which can open any run, or shows an alert if the lab doesn't
/// exist.
#[component]
pub fn StrayRunRedirect() -> impl IntoView {
    let navigation = expect_context::<Navigation>();
    let contents = expect_context::<Library>().contents;
    let path = use_location().pathname;
    let fragment = use_location().hash;
    let stray = RwSignal::new(false);

    // Browser only, since SSR has no URL fragment. A page that is still loading has no labs yet.
    Effect::new(move |_| {
        navigation.page_count.track();
        let fragment = fragment.get();
        let lacks_lab = |body: web_sys::HtmlElement| is_unknown_lab(&fragment, &labs_in(&body));
        let is_stray = document().body().is_some_and(lacks_lab) && navigation.is_current_page();
        let run = extract_run(&fragment);
        let lab = run.as_deref().and_then(lab_id);

        // While following a link to the workbench, the previous page is still shown.
        let is_navigating_to = |lab| Route::Lab(lab).is_end_of(&path.read_untracked());
        if lab.is_some_and(is_navigating_to) {
            return stray.set(false);
        }

        match lab.filter(|lab| is_stray && contents.labs.iter().any(|card| card.slug == *lab)) {
            Some(lab) => address::redirect(&format!("{}{fragment}", Route::Lab(lab))),
            None => stray.set(is_stray),
        }
    });

    view! {
        <p class="run-link-notice notice is-error" role="alert" hidden=move || !stray.get()>
            "This link points to a lab that isn’t in this book. "
            "The link may be truncated. The rest of the page is unaffected."
        </p>
    }
}

/// Handles a URL whose fragment matches nothing on the page. Scrolls to the intended section if an
/// app has only altered the link, and shows an alert otherwise.
#[component]
pub fn UnknownFragmentNotice() -> impl IntoView {
    let navigation = expect_context::<Navigation>();
    let fragment = use_location().hash;
    let is_unknown = RwSignal::new(false);

    Effect::new(move |_| {
        navigation.page_count.track();
        let fragment = fragment.get();
        let raw = fragment.trim_start_matches('#');
        let exists = |id: &str| document().get_element_by_id(id).is_some();

        // During navigation, the fragment changes before the page does.
        let is_loaded = navigation.is_current_page() && raw == address::fragment();
        let anchor = intended_anchor(raw).filter(|_| is_loaded && !exists(&decode_fragment(raw)));

        is_unknown.set(anchor.as_deref().is_some_and(|id| !exists(id)));
        if let Some(id) = anchor {
            lazy_layout::lay_out_all();
            focus::go_to_id(&id);
        }
    });

    let notice = || {
        view! {
            <p class="unknown-fragment notice is-error" role="alert">
                "The end of this link doesn’t match anything on this page. \
                 It may be truncated or out of date."
            </p>
        }
    };
    move || is_unknown.get().then(notice)
}

/// Returns the element ID that a fragment refers to, or `None` if it isn't an anchor.
fn intended_anchor(fragment: &str) -> Option<String> {
    let fragment = normalize(fragment);
    let prefixes =
        [FRAGMENT_PREFIX, MEETING_PREFIX, COURSE_PREFIX, url_codec::FRAGMENT_PREFIX, STEP_PREFIX];
    let is_data = prefixes.iter().any(|prefix| fragment.starts_with(prefix));

    let id = fragment.split([';', '…']).next()?;
    // Browsers handle `#top`, and some sites append markers such as `#_=_`.
    (!is_data && id != "top" && id.starts_with(char::is_alphanumeric)).then(|| id.to_owned())
}

/// The site footer: the reference pages, and then the pages about the site itself.
#[component]
pub fn Footer() -> impl IntoView {
    let reference = text::reference_links(&expect_context::<Library>().contents).into_string();
    view! {
        <footer class="site-footer nav-links note">
            <nav class="footer-reference" aria-label="Reference" inner_html=reference></nav>
            <ul class="link-row">
                <li>
                    <a href=Route::Notebook.url()>{NOTEBOOK_TITLE}</a>
                </li>
                <li>
                    <a href=Route::YourData.url()>{YOUR_DATA_TITLE}</a>
                </li>
                <li>
                    <a href=Route::About.url()>"About this book"</a>
                </li>
                <li>
                    <button type="button" class="link-button needs-wasm" data-report="">
                        "Report a problem"
                    </button>
                </li>
            </ul>
            <p>
                "Text under CC BY 4.0, code under MIT or Apache 2.0. \
                 Nothing you do here leaves this browser."
            </p>
        </footer>
    }
}

#[cfg(test)]
mod tests {
    use super::intended_anchor;

    #[test]
    fn a_lesson_step_is_not_mistaken_for_an_anchor() {
        assert_eq!(intended_anchor("step=2"), None);
        assert_eq!(intended_anchor("steps").as_deref(), Some("steps"));
    }
}
