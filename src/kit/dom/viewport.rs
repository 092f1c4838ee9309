//! Detects when an element is in or near the viewport, using `IntersectionObserver`.

use leptos::prelude::*;

use super::observer::on_intersection;

/// Sets `near` once the element comes within `margin` of the viewport. `margin` uses CSS syntax
/// (`50% 0px`).
///
/// Observation ends when the calling view or effect is disposed.
pub fn watch_near(element: &web_sys::Element, margin: &str, near: RwSignal<bool>) {
    on_intersection(element, margin, move |is_near| {
        if is_near {
            mark_near(near);
        }
    });
}

/// Updates `is_visible` whenever the element enters or leaves a region of the viewport. The region is
/// the viewport shrunk by the negative `margin`.
pub fn track_visibility(element: &web_sys::Element, margin: &str, is_visible: RwSignal<bool>) {
    on_intersection(element, margin, move |visible| {
        if is_visible.try_get_untracked() == Some(!visible) {
            is_visible.set(visible);
        }
    });
}

/// Sets `near` unless it is already set, so subscribers are notified only once.
pub fn mark_near(near: RwSignal<bool>) {
    if near.try_get_untracked() == Some(false) {
        near.set(true);
    }
}
