//! Copies formulas as readable text, such as `1 − 0.99^6`. A browser would put each symbol on its
//! own line, and drop the exponents.

use js_sys::{Function, Reflect};
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use hb_book::Markup;
use hb_components::dom::{events, query};

/// Handles copying on every page. Call once.
pub fn listen() {
    Effect::new(|_| events::on_window(leptos::ev::copy, |event| _ = on_copy(&event)));
}

/// Fills the clipboard if the selection has a formula. Returns `None` if it leaves the copying to
/// the browser.
fn on_copy(event: &web_sys::Event) -> Option<()> {
    let copy = clone_selection()?;
    copy.query_selector("math").ok()??;
    let formats = [("text/plain", readable_text(&copy)?), ("text/html", copy.inner_html())];

    let clipboard = Reflect::get(event, &"clipboardData".into()).ok()?;
    let set: Function = Reflect::get(&clipboard, &"setData".into()).ok()?.dyn_into().ok()?;
    for (format, data) in formats {
        set.call2(&clipboard, &format.into(), &data.into()).ok()?;
    }
    event.prevent_default();
    Some(())
}

/// Returns the text that a reader would get by copying `markup`, without its citations.
pub fn markup_text(markup: &Markup) -> String {
    let text = || {
        let element: HtmlElement = document().create_element("div").ok()?.unchecked_into();
        element.set_inner_html(markup.0.as_deref()?);
        query::all_in(&element, ".cite").iter().for_each(Element::remove);
        readable_text(&element)
    };
    text().unwrap_or_default().trim().to_owned()
}

/// Returns a `<math>` element as one line of text.
pub fn formula_text(formula: &Element) -> String {
    plain_text(formula).split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Replaces the formulas in a detached element with text, and returns all of its text.
fn readable_text(element: &HtmlElement) -> Option<String> {
    for formula in query::all_in(element, "math") {
        formula.replace_with_with_str_1(&formula_text(&formula)).ok()?;
    }

    // Only an element that is laid out has the text that the browser would have copied.
    document().body()?.append_child(element).ok()?;
    let text = element.inner_text();
    element.remove();
    Some(text)
}

/// Copies the selection into a detached element. A selection inside a formula stands for all of it.
fn clone_selection() -> Option<HtmlElement> {
    let range = window().get_selection().ok()??.get_range_at(0).ok()?;
    let ancestor = range.common_ancestor_container().ok()?;
    let ancestor = ancestor.dyn_ref::<Element>().cloned().or_else(|| ancestor.parent_element())?;

    let copy: HtmlElement = document().create_element("div").ok()?.unchecked_into();
    match query::closest(&ancestor, "math") {
        Some(formula) => copy.append_child(&formula.clone_node_with_deep(true).ok()?).ok()?,
        None => copy.append_child(&range.clone_contents().ok()?.into()).ok()?,
    };
    Some(copy)
}

/// Formats a MathML element and everything in it.
fn plain_text(element: &Element) -> String {
    let children =
        std::iter::successors(element.first_element_child(), Element::next_element_sibling);
    let mut parts: Vec<_> = children.map(|child| plain_text(&child)).collect();
    if parts.is_empty() {
        parts.push(element.text_content().unwrap_or_default());
    }
    format_element(&element.local_name(), &parts)
}

/// Puts an operand in parentheses, unless it is a number or a single symbol.
fn group(operand: &str) -> String {
    let operand = operand.trim();
    let is_number = operand.chars().all(|symbol| symbol.is_ascii_digit() || symbol == '.');
    let is_symbol = operand.chars().count() == 1;
    if is_number || is_symbol { operand.to_owned() } else { format!("({operand})") }
}

/// Formats a MathML element, given the text of its children, or else its own.
fn format_element(name: &str, parts: &[String]) -> String {
    match (name, parts) {
        ("msup" | "mover", [base, script]) => format!("{}^{}", base.trim_end(), group(script)),
        ("msub" | "munder", [base, script]) => format!("{}_{} ", base.trim_end(), group(script)),
        ("msubsup" | "munderover", [base, below, above]) => {
            format!("{}_{}^{} ", base.trim_end(), group(below), group(above))
        }
        ("mfrac", [numerator, denominator]) => {
            format!("{}/{} ", group(numerator), group(denominator))
        }
        ("msqrt", _) => format!("√({})", parts.concat().trim()),
        ("mroot", [base, degree]) => format!("{}^(1/{})", group(base), group(degree)),
        ("mtable", _) => parts.join("; "),
        ("mtr", _) => parts.join(" "),
        ("mspace", _) => " ".to_owned(),
        ("mo", [symbol]) if symbol == "," => ", ".to_owned(),
        // The invisible operator after a function's name.
        ("mo", [symbol]) if symbol == "\u{2061}" => " ".to_owned(),
        ("mo", [symbol]) if !"()[]{}|/!′⌈⌉⌊⌋".contains(&**symbol) => {
            format!(" {symbol} ")
        }
        _ => parts.concat().replace(" )", ")"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn groups_what_would_otherwise_be_ambiguous() {
        for (name, parts, expected) in [
            ("msup", &["0.99", "6"][..], "0.99^6"),
            ("mfrac", &["d", "2T"], "d/(2T) "),
            ("msup", &["e", "−t/2"], "e^(−t/2)"),
            ("mfrac", &["n + 1", "2"], "(n + 1)/2 "),
            ("munderover", &[" ∑ ", "k = 1", "n"], " ∑_(k = 1)^n "),
        ] {
            let parts: Vec<_> = parts.iter().map(ToString::to_string).collect();
            assert_eq!(format_element(name, &parts), expected);
        }
    }
}
