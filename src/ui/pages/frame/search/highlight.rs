//! Scrolls to a search hit after navigation and highlights the matched words.
//!
//! The words come from the hit, never from the URL, and highlighting doesn't modify the DOM.
//! Browsers without the CSS Custom Highlight API only scroll.

use std::collections::BTreeSet;

use js_sys::Array;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Element, Node, Range, ScrollIntoViewOptions, ScrollLogicalPosition};

use hb_book::search::words;
use hb_components::dom::{details, focus, highlight, query, viewport};
use hb_components::site::navigation::{Navigation, decode_fragment};

/// The name of the highlight in the stylesheet.
const HIGHLIGHT_NAME: &str = "search-match";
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
    /// The passage that the hit quotes.
    pub(super) quote: String,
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
    highlight::clear(HIGHLIGHT_NAME);
}

/// Highlights the target's words, and scrolls to the best match.
fn reveal(target: &SearchTarget) -> Option<()> {
    clear();
    let element = match target.anchor.as_str() {
        "" => document().query_selector("main h1").ok()??,
        anchor => document().get_element_by_id(&decode_fragment(anchor))?,
    };
    details::expand_ancestors(&element);

    let Matches { mut ranges, blocks } = find_matches(&element, &target.words);
    let mut quoted = None;
    if let Some(block) = quoted_block(&element, &target.quote) {
        let in_quote = find_matches(&block, &target.words).ranges;
        let has_other_matches =
            in_quote.length() > 0 && !blocks.iter().any(|other| other.element == block);
        if has_other_matches {
            ranges = ranges.concat(&in_quote);
        }

        // The reader finds any other passage by reading on from the heading.
        let fold = query::closest(&block, "details");
        quoted = fold.filter(|fold| !fold.contains(Some(&element))).map(|_| block);
    }
    highlight::set(HIGHLIGHT_NAME, &ranges);

    // Move focus so that screen readers continue from here.
    focus::move_to(&element);
    if target.anchor.is_empty() {
        // Scrolling to the title would cut off the top of the page header.
        window().scroll_to_with_x_and_y(0.0, 0.0);
    } else {
        element.scroll_into_view();
    }

    let block = quoted.as_ref().or_else(|| best_block(&blocks))?;
    details::expand_ancestors(block);
    let rect = block.get_bounding_client_rect();
    let (_, window_height) = viewport::window_size();
    if rect.top() < 0.0 || rect.bottom() > window_height {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Center);
        block.scroll_into_view_with_scroll_into_view_options(&options);
    }
    Some(())
}

/// Finds the block that has the passage `quote`, in or after `start`.
fn quoted_block(start: &Element, quote: &str) -> Option<Element> {
    let quote = word_pairs(quote);
    let mut blocks = query::all_in(&query::closest(start, "main")?, BLOCK_SELECTOR);
    blocks.retain(|block| {
        start.compare_document_position(block) & Node::DOCUMENT_POSITION_FOLLOWING != 0
            && query::closest(block, NOT_TEXT_SELECTOR).is_none()
    });

    let mut best: Option<(usize, Element)> = None;
    for block in blocks {
        let Some(score) = overlap(&quote, &block.text_content().unwrap_or_default()) else {
            continue;
        };
        let is_better = best.as_ref().is_none_or(|(best_score, outer)| {
            score > *best_score || (score == *best_score && outer.contains(Some(&block)))
        });
        if is_better {
            best = Some((score, block));
        }
    }
    best.map(|(_, block)| block)
}

/// Returns each pair of adjacent words, normalized.
fn word_pairs(text: &str) -> Vec<String> {
    let words = words(text);
    let pairs = words.iter().zip(words.iter().skip(1));
    pairs.map(|(first, second)| format!("{} {}", first.folded, second.folded)).collect()
}

/// Counts the quote's [`word_pairs`] that `text` has, if that is most of them. The page's text can
/// differ from the index's in its formulas and citations.
fn overlap(quote: &[String], text: &str) -> Option<usize> {
    let pairs = word_pairs(text);
    let count = quote.iter().filter(|pair| pairs.contains(pair)).count();
    (2 * count > quote.len()).then_some(count)
}

/// A block of text and the query words it contains.
struct BlockMatch {
    element: Element,
    words: BTreeSet<String>,
}

/// The occurrences of the query's words in a part of the page.
struct Matches {
    /// The DOM range of each occurrence.
    ranges: Array,
    /// The blocks that contain them, in document order.
    blocks: Vec<BlockMatch>,
}

impl Matches {
    /// Adds the occurrences in a text node.
    fn add_text(&mut self, node: &Node, query_words: &[String]) {
        let parent = node.parent_element();
        let is_excluded = |parent: &Element| query::closest(parent, NOT_TEXT_SELECTOR).is_some();
        if parent.as_ref().is_some_and(is_excluded) {
            return;
        }

        let block = parent.and_then(|parent| parent.closest(BLOCK_SELECTOR).ok().flatten());
        let text = node.node_value().unwrap_or_default();
        for word in words(&text) {
            if !query_words.contains(&word.folded) || self.blocks.len() > MAX_BLOCKS {
                continue;
            }

            if let Some(range) = text_range(node, &text, word.start..word.end) {
                self.ranges.push(&range);
            }
            if let Some(block) = &block {
                // A paragraph with “clock” and “clocks” is no better a match than one with either.
                let singular = word.folded.strip_suffix('s').unwrap_or(&word.folded);
                self.add_to_block(block, singular.to_owned());
            }
        }
    }

    /// Records that `block` contains `word`.
    fn add_to_block(&mut self, block: &Element, word: String) {
        if let Some(last) = self.blocks.last_mut().filter(|last| last.element == *block) {
            last.words.insert(word);
        } else {
            self.blocks.push(BlockMatch { element: block.clone(), words: BTreeSet::from([word]) });
        }
    }
}

/// Finds the words in the section starting at `start` if it is a heading, or else inside it.
fn find_matches(start: &Element, query_words: &[String]) -> Matches {
    let mut found = Matches { ranges: Array::new(), blocks: Vec::new() };

    // A section's text follows its heading, so the walk has to be able to leave the heading.
    let is_heading = start.matches(HEADING_SELECTOR).unwrap_or_default();
    let root = match start.closest("main").ok().flatten() {
        Some(main) if is_heading => main,
        _ => start.clone(),
    };
    let Ok(walker) = document().create_tree_walker_with_what_to_show(&root, ELEMENTS_AND_TEXT)
    else {
        return found;
    };
    walker.set_current_node(start);

    while let Ok(Some(node)) = walker.next_node() {
        match node.dyn_ref::<Element>() {
            Some(element) if is_heading && starts_section(element) => break,
            Some(_) => {}
            None => found.add_text(&node, query_words),
        }
    }
    found
}

fn starts_section(element: &Element) -> bool {
    let is_heading = element.has_attribute("id") && element.matches(HEADING_SELECTOR) == Ok(true);
    is_heading || element.matches(".deeper") == Ok(true)
}

/// Returns the first block that matches the most words, preferring blocks that aren't collapsed.
fn best_block(blocks: &[BlockMatch]) -> Option<&Element> {
    let score = |block: &BlockMatch| {
        let is_visible = details::collapsed_ancestor(&block.element).is_none();
        (is_visible, block.words.len())
    };

    let max_score = blocks.iter().map(score).max()?;
    let best = blocks.iter().find(|block| score(block) == max_score)?;
    Some(&best.element)
}

/// Converts a byte range of `text` to a DOM range, which uses UTF-16 offsets.
fn text_range(node: &Node, text: &str, bytes: std::ops::Range<usize>) -> Option<Range> {
    let utf16_offset = |end: usize| u32::try_from(text.get(..end)?.encode_utf16().count()).ok();
    let range = document().create_range().ok()?;
    range.set_start(node, utf16_offset(bytes.start)?).ok()?;
    range.set_end(node, utf16_offset(bytes.end)?).ok()?;
    Some(range)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_block_has_a_quote_if_it_has_most_of_its_words_in_order() {
        let quote = word_pairs("… the lease expires during the pause.");

        assert_eq!(overlap(&quote, "Then the lease expires during the pause, unnoticed."), Some(5));
        assert_eq!(overlap(&quote, "The lease [3] expires during the pause."), Some(4));
        assert_eq!(overlap(&quote, "During a pause, the lease stays. It expires later."), None);
        assert_eq!(overlap(&[], "Any text at all."), None);
    }
}
