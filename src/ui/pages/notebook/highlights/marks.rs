//! Shows the reader's highlights on the page, and finds the one at a point.

use js_sys::{Array, Function, Reflect};
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{DomRect, Element, MouseEvent, Range, ScrollIntoViewOptions, ScrollLogicalPosition};

use super::prose::{Prose, ROOT_SELECTOR, page_of};
use crate::shared::notebook_entry::TARGET_KEY;
use hb_components::dom::{details, events, focus, highlight, lazy_layout, observer, query, tab};
use hb_components::site::navigation::Navigation;
use hb_components::site::study_store;
use hb_route::Route;
use hb_study::notebook::Entry;

/// The names in the stylesheet of a highlight, and of the underline on one that has a note.
const HIGHLIGHT: &str = "passage";
const HAS_NOTE: &str = "noted";

/// The entries that are highlighted, each with its place.
#[derive(Clone, Copy)]
pub struct Marks(RwSignal<Vec<(Entry, Range)>, LocalStorage>);

impl Marks {
    /// Keeps the highlights up to date as the notebook and the page change.
    pub fn show() -> Self {
        let navigation = expect_context::<Navigation>();
        let roots = watch_roots(navigation);
        let marks = Self(RwSignal::new_local(Vec::new()));

        // Typing a note moves nothing, so only a new page or a new passage is searched again.
        let passages = Memo::new(move |_| {
            let entries = roots.get().into_iter().flat_map(|root| entries_under(&root));
            Vec::from_iter(entries.map(|entry| (entry.id(), entry.text.trim().is_empty())))
        });
        Effect::new(move |_| {
            navigation.page_count.track();
            passages.with(|_| roots.track());
            marks.0.set(untrack(|| roots.read().iter().flat_map(find_all).collect()));
        });
        Effect::new(move |_| {
            marks.paint();
            marks.go_to_target();
        });
        marks
    }

    fn paint(self) {
        let marks = self.0.read();
        let ranges = |is_included: fn(&Entry) -> bool| -> Array {
            marks.iter().filter(|(entry, _)| is_included(entry)).map(|(_, range)| range).collect()
        };
        highlight::set(HIGHLIGHT, &ranges(|entry| entry.quote().is_some()));
        highlight::set(HAS_NOTE, &ranges(|entry| !entry.text.trim().is_empty()));
    }

    /// Scrolls to the passage whose link the reader followed. The link itself names its section.
    fn go_to_target(self) -> Option<()> {
        let id = tab::read_text(TARGET_KEY)?;
        let block = self.0.read().iter().find(|(entry, _)| entry.id() == id).and_then(|mark| {
            let start = mark.1.start_container().ok()?;
            start.dyn_ref::<Element>().cloned().or_else(|| start.parent_element())
        })?;
        tab::forget(TARGET_KEY);

        // The router scrolls to the section first.
        request_animation_frame(move || request_animation_frame(move || scroll_to(&block)));
        Some(())
    }

    /// Returns the ID of the shortest highlight that was clicked.
    pub fn under(self, click: &MouseEvent) -> Option<String> {
        let (x, y) = (f64::from(click.client_x()), f64::from(click.client_y()));
        let has_point = |rect: &DomRect| {
            (rect.left()..=rect.right()).contains(&x) && (rect.top()..=rect.bottom()).contains(&y)
        };
        let target = events::target(click)?;
        let is_hit = |range: &Range| {
            range.intersects_node(&target) == Ok(true) && lines_of(range).iter().any(has_point)
        };

        let marks = self.0.read_untracked();
        let hits = marks.iter().filter(|(_, range)| is_hit(range));
        let length = |entry: &Entry| entry.quote().map_or(usize::MAX, |quote| quote.text.len());
        hits.min_by_key(|(entry, _)| length(entry)).map(|(entry, _)| entry.id())
    }
}

/// Returns the elements whose text can be highlighted. A list fetches an answer when it's opened.
fn watch_roots(navigation: Navigation) -> RwSignal<Vec<Element>, LocalStorage> {
    let roots = RwSignal::new_local(Vec::new());
    let update = move || {
        let found = query::all(ROOT_SELECTOR);
        if roots.try_with_untracked(|roots| *roots != found) == Some(true) {
            roots.set(found);
        }
    };

    Effect::new(move |_| {
        navigation.page_count.track();
        update();

        // A lab changes its elements in every frame, and a page with one has its text from the start.
        let has_lab = !query::all("main .chapter-text .lab-mount, .lab-page").is_empty();
        if let Some(main) = query::all("main").first().filter(|_| !has_lab) {
            observer::on_descendant_change(main, update);
        }
    });
    roots
}

/// Returns the entries for the text under a root, and subscribes to the notebook.
fn entries_under(root: &Element) -> Vec<Entry> {
    let page = page_of(root);
    let Some(page) = page.as_deref().and_then(Route::parse) else { return Vec::new() };
    study_store::with(|doc| doc.entries_on(page).cloned().collect())
}

fn find_all(root: &Element) -> Vec<(Entry, Range)> {
    let entries = entries_under(root);
    let Some(prose) = (!entries.is_empty()).then(|| Prose::read(root)).flatten() else {
        return Vec::new();
    };
    let find = |entry: Entry| prose.find(entry.passage()?).map(|range| (entry, range));
    entries.into_iter().filter_map(find).collect()
}

fn scroll_to(block: &Element) {
    lazy_layout::lay_out_all();
    details::expand_ancestors(block);
    focus::move_to(block);

    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Center);
    block.scroll_into_view_with_scroll_into_view_options(&options);
}

/// Returns the box of each of a range's lines.
fn lines_of(range: &Range) -> Vec<DomRect> {
    let method = Reflect::get(range, &"getClientRects".into()).ok();
    let rects = method.and_then(|method| method.unchecked_into::<Function>().call0(range).ok());
    rects.iter().flat_map(Array::from).map(JsCast::unchecked_into).collect()
}
