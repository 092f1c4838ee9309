//! Reads the text that can be highlighted, and converts between its offsets and DOM ranges.

use std::ops::Range as Span;

use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Element, Node, Range};

use crate::shared::copy_math::formula_text;
use hb_components::dom::{address, query};
use hb_route::Route;
use hb_study::notebook::{PageText, Passage};

/// Matches the element around a chapter's or a worked design's text, or around an answer.
pub const ROOT_SELECTOR: &str = "main .chapter-text, main [data-answer-to]";
/// Matches what is in a root but isn't its text. An answer is a root of its own.
const SKIPPED_SELECTOR: &str = "[data-answer-to], .lab-frame, .lab-mount, svg, nav, script, style, \
    textarea, select, [role=status], [popover], .endnote-ref, .cite, .needs-wasm, .resume, \
    .book-name, .chapter-number, .chapter-shortcuts, .next-activity, .print-options";
/// The names of the elements that start a new line.
const BLOCKS: [&str; 16] = [
    "p",
    "div",
    "li",
    "h1",
    "h2",
    "h3",
    "h4",
    "tr",
    "pre",
    "dt",
    "dd",
    "summary",
    "figcaption",
    "legend",
    "label",
    "br",
];

/// A text node or a formula, and where its text is in the whole.
struct Piece {
    node: Node,
    span: Span<usize>,
}

/// A heading that has an ID.
#[derive(Clone, Debug, PartialEq)]
pub struct Section {
    pub heading: Element,
    start: usize,
}

/// The text under one root, as it was when it was read.
pub struct Prose {
    /// The URL of its page. An answer has the same one wherever it's shown.
    pub page: String,
    pub sections: Vec<Section>,
    text: PageText,
    pieces: Vec<Piece>,
}

/// Returns the URL of the page whose text is under `root`, if that can be highlighted.
pub fn page_of(root: &Element) -> Option<String> {
    if let Some(id) = root.get_attribute("data-answer-to") {
        return Some(Route::Question(&id).url());
    }
    let path = window().location().pathname().ok()?;
    let page = Route::parse(path.strip_prefix(&address::site_path())?)?;
    matches!(page, Route::Chapter(_) | Route::WorkedDesign(_)).then(|| page.url())
}

impl Prose {
    /// Reads the text under an element that matches [`ROOT_SELECTOR`].
    pub fn read(root: &Element) -> Option<Self> {
        let page = page_of(root)?;
        let mut reader = Reader::default();
        reader.read_children(root, false);
        let Reader { text, pieces, sections } = reader;
        Some(Self { page, sections, text: PageText::new(text), pieces })
    }

    /// Returns the passage that a selection covers, unless it has none of this text.
    pub fn passage(&self, selection: &Range) -> Option<Passage> {
        let is_selected = |piece: &&Piece| selection.intersects_node(&piece.node) == Ok(true);
        let first = self.pieces.iter().find(is_selected)?;
        let last = self.pieces.iter().rfind(is_selected)?;

        let start =
            first.offset_of(&selection.start_container().ok()?, selection.start_offset().ok()?);
        let end = last.offset_of(&selection.end_container().ok()?, selection.end_offset().ok()?);
        let span = start.unwrap_or(first.span.start)..end.unwrap_or(last.span.end);

        let section = self.sections.iter().rfind(|section| section.start <= span.start);
        Some(Passage { quote: Some(self.text.quote(span)?), ..self.whole(section) })
    }

    /// Returns the passage for a whole section, or else for the page.
    pub fn whole(&self, section: Option<&Section>) -> Passage {
        let heading = section.map(|section| &section.heading);
        Passage {
            page: self.page.clone(),
            section: heading.map(Element::id).unwrap_or_default(),
            heading: heading.and_then(|heading| heading.text_content()).unwrap_or_default(),
            quote: None,
        }
    }

    /// Returns where a passage's words are, or the heading if it's a whole section.
    pub fn find(&self, passage: &Passage) -> Option<Range> {
        let range = document().create_range().ok()?;
        let index = self.sections.iter().position(|own| own.heading.id() == passage.section);
        let Some(quote) = &passage.quote else {
            range.select_node_contents(&self.sections.get(index?)?.heading).ok()?;
            return Some(range);
        };

        let start_of = |index: usize| self.sections.get(index).map_or(usize::MAX, |own| own.start);
        let section = index.map_or(0..start_of(0), |index| start_of(index)..start_of(index + 1));
        let Span { start, end } = self.text.find(quote, section)?;

        let first =
            self.pieces.get(self.pieces.partition_point(|piece| piece.span.end <= start))?;
        let last = self.pieces.get(self.pieces.partition_point(|piece| piece.span.end < end))?;
        match first.utf16_offset(start) {
            Some(offset) => range.set_start(&first.node, offset).ok()?,
            None => range.set_start_before(&first.node).ok()?,
        }
        match last.utf16_offset(end) {
            Some(offset) => range.set_end(&last.node, offset).ok()?,
            None => range.set_end_after(&last.node).ok()?,
        }
        Some(range)
    }
}

impl Piece {
    /// Converts a DOM position to an offset in the whole text, if it's in this text node.
    fn offset_of(&self, node: &Node, utf16_offset: u32) -> Option<usize> {
        let text = self.node.node_value().filter(|_| *node == self.node)?;
        let units = Vec::from_iter(text.encode_utf16().take(utf16_offset as usize));
        Some(self.span.start + String::from_utf16(&units).ok()?.len())
    }

    /// Converts an offset in the whole text to one in this node, unless it's a formula.
    fn utf16_offset(&self, offset: usize) -> Option<u32> {
        let text = self.node.node_value()?;
        text.get(..offset.checked_sub(self.span.start)?)?.encode_utf16().count().try_into().ok()
    }
}

#[derive(Default)]
struct Reader {
    text: String,
    pieces: Vec<Piece>,
    sections: Vec<Section>,
}

impl Reader {
    /// Outside a listing, a line break in the markup is only a space.
    fn read_children(&mut self, parent: &Element, is_listing: bool) {
        for node in std::iter::successors(parent.first_child(), Node::next_sibling) {
            match node.node_type() {
                Node::TEXT_NODE => {
                    let text = node.node_value().unwrap_or_default();
                    self.push(node, &if is_listing { text } else { text.replace('\n', " ") });
                }
                Node::ELEMENT_NODE => self.read_element(node.unchecked_ref(), is_listing),
                _ => {}
            }
        }
    }

    fn read_element(&mut self, element: &Element, is_listing: bool) {
        if element.matches(SKIPPED_SELECTOR) == Ok(true) {
            return;
        }

        let name = element.local_name();
        match name.as_str() {
            "math" => return self.push(element.clone().into(), &formula_text(element)),
            "td" | "th" => self.text.push(' '),
            "h2" | "h3" if element.has_attribute("id") => {
                self.sections.push(Section { heading: element.clone(), start: self.text.len() });
            }
            _ => {}
        }

        let line_break = if BLOCKS.contains(&name.as_str()) { "\n" } else { "" };
        self.text.push_str(line_break);
        self.read_children(element, is_listing || name == "pre");
        self.text.push_str(line_break);
    }

    fn push(&mut self, node: Node, text: &str) {
        let start = self.text.len();
        self.text.push_str(text);
        self.pieces.push(Piece { node, span: start..self.text.len() });
    }
}

/// Returns the root around a node, unless the node isn't part of its text.
pub fn root_around(node: &Node) -> Option<Element> {
    let element = node.dyn_ref::<Element>().cloned().or_else(|| node.parent_element())?;
    let nearest = query::closest(&element, &format!("{ROOT_SELECTOR}, {SKIPPED_SELECTOR}"))?;
    (nearest.matches(ROOT_SELECTOR) == Ok(true) && page_of(&nearest).is_some()).then_some(nearest)
}
