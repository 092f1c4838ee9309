//! Scrolls to a search hit after navigation and highlights the matched words.
//!
//! The words come from the hit, never from the URL, and highlighting doesn't modify the DOM.
//! Browsers without the CSS Custom Highlight API only scroll.

use std::collections::BTreeSet;

use js_sys::{Array, Function, Reflect};
use leptos::prelude::*;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Node, Range, ScrollIntoViewOptions, ScrollLogicalPosition};

use hb_book::search::words;
use hb_components::dom::browser;
use hb_components::site::navigation::{Navigation, decode_fragment};

/// The name of the highlight in the stylesheet.
const HIGHLIGHT_NAME: &str = "search-match";
/// The attribute set on the document root while a highlight is active.
const HIGHLIGHT_ATTR: &str = "data-has-highlights";
/// Matches the elements that can contain a sentence.
const BLOCK_SELECTOR: &str = "p, li, td, th, dd, dt, pre, figcaption, summary, h1, h2, h3, h4";
/// Matches the titles, diagrams, and controls, which aren't highlighted.
const NOT_TEXT_SELECTOR: &str = "h1, nav, .lab, svg, button, label, select";
const HEADING_SELECTOR: &str = "h1, h2, h3, h4";
/// The number of matching blocks after which highlighting stops.
const MAX_BLOCKS: usize = 1000;
/// The `TreeWalker` filter for element and text nodes.
const ELEMENTS_AND_TEXT: u32 = 0x1 | 0x4;

/// The search hit that the reader is navigating to.
#[derive(Clone, Debug, Default)]
pub(super) struct SearchTarget {
    /// The path of the page.
    pub(super) path: String,
    /// The anchor, without `#`. Empty for the page itself.
    pub(super) anchor: String,
    /// The normalized words to highlight.
    pub(super) words: Vec<String>,
}

/// The pending navigation target. There is one per page.
#[derive(Clone, Copy, Debug)]
pub(super) struct PendingTarget(StoredValue<Option<SearchTarget>>);

impl PendingTarget {
    /// Creates an empty target and, in the browser, starts watching for navigation.
    pub(super) fn new() -> Self {
        let pending = Self(StoredValue::new(None));
        if let Some(navigation) = use_context::<Navigation>() {
            Effect::new(move |_| {
                if navigation.page_count.get() > 0 {
                    pending.on_navigated();
                }
            });
        }
        pending
    }

    /// Sets the target when the reader follows a hit. A hit on another page is highlighted once
    /// that page is shown.
    pub(super) fn navigate(self, target: SearchTarget) {
        let is_same_page = window().location().pathname().as_ref() == Ok(&target.path);
        self.0.set_value(Some(target));
        if is_same_page {
            // Wait for the router to finish.
            request_animation_frame(move || request_animation_frame(move || self.on_navigated()));
        }
    }

    fn on_navigated(self) {
        let current_path = window().location().pathname().unwrap_or_default();
        let target = self.0.try_update_value(Option::take).flatten();
        if let Some(target) = target.filter(|target| target.path == current_path) {
            reveal(&target);
        }
    }
}

/// Removes the highlight.
pub(super) fn clear() {
    let _ = try_clear();
}

fn reveal(target: &SearchTarget) -> Option<()> {
    clear();
    let element = match target.anchor.as_str() {
        "" => document().query_selector("main h1").ok()??,
        anchor => document().get_element_by_id(&decode_fragment(anchor))?,
    };
    browser::expand_ancestors(&element);
    let (ranges, blocks) = find_matches(&element, &target.words);
    let _ = set_highlight(&ranges);
    // Move focus so that screen readers continue from here.
    browser::focus(&element);
    match target.anchor.is_empty() {
        // Scrolling to the title would cut off the top of the page header.
        true => window().scroll_to_with_x_and_y(0.0, 0.0),
        false => element.scroll_into_view(),
    }
    let block = best_block(&blocks)?;
    browser::expand_ancestors(block);
    let rect = block.get_bounding_client_rect();
    if rect.top() < 0.0 || rect.bottom() > browser::window_size().1 {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Center);
        block.scroll_into_view_with_scroll_into_view_options(&options);
    }
    Some(())
}

/// A block of text and the query words it contains.
type BlockMatch = (Element, BTreeSet<String>);

/// Finds the words in the section starting at `start` if it is a heading, or else inside it.
fn find_matches(start: &Element, query_words: &[String]) -> (Array, Vec<BlockMatch>) {
    let ranges = Array::new();
    let mut blocks: Vec<BlockMatch> = Vec::new();
    let is_heading = start.matches(HEADING_SELECTOR).unwrap_or_default();
    let root = match start.closest("main").ok().flatten() {
        Some(main) if is_heading => main,
        _ => start.clone(),
    };
    let Ok(walker) = document().create_tree_walker_with_what_to_show(&root, ELEMENTS_AND_TEXT)
    else {
        return (ranges, blocks);
    };
    walker.set_current_node(start);
    while let Ok(Some(node)) = walker.next_node() {
        if let Some(element) = node.dyn_ref::<Element>() {
            let is_next_heading =
                element.has_attribute("id") && element.matches(HEADING_SELECTOR) == Ok(true);
            if is_heading && is_next_heading {
                break;
            }
            continue;
        }
        let text = node.node_value().unwrap_or_default();
        let block = node.parent_element();
        if block.as_ref().is_some_and(|it| browser::closest(it, NOT_TEXT_SELECTOR).is_some()) {
            continue;
        }
        let block = block.and_then(|parent| parent.closest(BLOCK_SELECTOR).ok().flatten());
        for word in words(&text) {
            if !query_words.contains(&word.folded) || blocks.len() > MAX_BLOCKS {
                continue;
            }
            if let Some(range) = text_range(&node, &text, word.start..word.end) {
                ranges.push(&range);
            }
            let Some(block) = block.clone() else { continue };
            match blocks.last_mut().filter(|(last, _)| *last == block) {
                Some((_, found)) => drop(found.insert(word.folded)),
                None => blocks.push((block, BTreeSet::from([word.folded]))),
            }
        }
    }
    (ranges, blocks)
}

/// Returns the first block that matches the most words, preferring blocks that aren't collapsed.
fn best_block(blocks: &[BlockMatch]) -> Option<&Element> {
    let score =
        |(block, words): &BlockMatch| (browser::collapsed_ancestor(block).is_none(), words.len());
    let max_score = blocks.iter().map(score).max()?;
    let best = blocks.iter().find(|block| score(block) == max_score)?;
    Some(&best.0)
}

/// Converts a byte range of `text` to a DOM range, which uses UTF-16 offsets.
fn text_range(node: &Node, text: &str, bytes: std::ops::Range<usize>) -> Option<Range> {
    let utf16_offset = |end: usize| u32::try_from(text.get(..end)?.encode_utf16().count()).ok();
    let range = document().create_range().ok()?;
    range.set_start(node, utf16_offset(bytes.start)?).ok()?;
    range.set_end(node, utf16_offset(bytes.end)?).ok()?;
    Some(range)
}

/// Highlights `ranges`. Uses reflection because this API is unstable in web-sys.
fn set_highlight(ranges: &Array) -> Result<(), JsValue> {
    let constructor: Function = Reflect::get(&js_sys::global(), &"Highlight".into())?.dyn_into()?;
    let highlight = Reflect::construct(&constructor, ranges)?;
    let registry = registry()?;
    let set: Function = Reflect::get(&registry, &"set".into())?.dyn_into()?;
    set.call2(&registry, &HIGHLIGHT_NAME.into(), &highlight)?;
    browser::set_root_flag(HIGHLIGHT_ATTR, true);
    Ok(())
}

fn try_clear() -> Result<(), JsValue> {
    let registry = registry()?;
    let delete: Function = Reflect::get(&registry, &"delete".into())?.dyn_into()?;
    delete.call1(&registry, &HIGHLIGHT_NAME.into())?;
    browser::set_root_flag(HIGHLIGHT_ATTR, false);
    Ok(())
}

fn registry() -> Result<JsValue, JsValue> {
    let css = Reflect::get(&js_sys::global(), &"CSS".into())?;
    Reflect::get(&css, &"highlights".into())
}
