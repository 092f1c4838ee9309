//! Detects outside changes to prerendered HTML before hydration.
//!
//! Other software can modify the DOM between first paint and hydration: browser translation wraps
//! text in elements, and password managers insert elements next to fields. Hydrating a modified DOM
//! breaks the app. The prerenderer therefore records the number of elements in each container,
//! which such changes alter.

use leptos::prelude::window;
use web_sys::Element;

use crate::dom::address;
use crate::dom::release;
use crate::site::lab_loader::FIRST_ATTR;

/// The attribute that holds an element's number of prerendered descendants.
pub const ELEMENT_COUNT_ATTR: &str = "data-elements";

/// The class of a picture that covers a lab until it's ready. Hydration never looks inside it.
pub const STAND_IN_CLASS: &str = "stand-in";

/// Counts the elements in HTML that we rendered ourselves, where `<` followed by a letter always
/// opens a tag.
#[must_use]
pub fn count_elements(html: &str) -> usize {
    let tags = html.as_bytes().windows(2);
    tags.filter(|pair| matches!(pair, [b'<', letter] if letter.is_ascii_alphabetic())).count()
}

/// Returns whether the element still has its prerendered number of descendants. An element with no
/// recorded count is assumed to be unmodified.
#[must_use]
pub fn is_unmodified(element: &Element) -> bool {
    let recorded = |element: &Element, name| element.get_attribute(name)?.parse::<u32>().ok();
    let count = |element: &Element| element.get_elements_by_tag_name("*").length();

    // A lab that started before the page has changed its own elements.
    let lab = element.query_selector(&format!("[{FIRST_ATTR}]")).ok().flatten();
    let (lab_before, lab_now) =
        lab.and_then(|lab| Some((recorded(&lab, FIRST_ATTR)?, count(&lab)))).unwrap_or_default();

    let stand_in = element.get_elements_by_class_name(STAND_IN_CLASS).item(0);
    let added = stand_in.map_or(0, |stand_in| 1 + count(&stand_in));

    recorded(element, ELEMENT_COUNT_ATTR)
        .is_none_or(|expected| expected + lab_now + added == count(element) + lab_before)
}

/// Replaces the element with a freshly fetched prerendered copy and returns the copy, preserving
/// the scroll position.
///
/// Returns `None` if the fetch fails. If a new release has been deployed, reloads the page instead.
pub async fn refetch(element: &Element) -> Option<Element> {
    let page = release::fetch_page().await?;
    if !release::is_current_release(&page) {
        address::reload();
        return None;
    }

    let original = page.get_element_by_id(&element.id())?;
    let scroll_y = window().scroll_y().unwrap_or_default();
    element.replace_with_with_node_1(&original).ok()?;
    window().scroll_to_with_x_and_y(0.0, scroll_y);
    Some(original)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_only_opening_tags() {
        assert_eq!(count_elements("<p>a &lt;b <em>c</em><br/></p><!-- d --> 1 < 2"), 3);
        assert_eq!(count_elements(""), 0);
    }
}
