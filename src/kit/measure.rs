//! How wide a picture may be and how high a figure is, measured where they stand.

use leptos::html::ElementType;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::ResizeObserverEntry;

/// The width before anything has been measured, and on the host.
pub const USUAL_WIDTH: f64 = 720.0;

/// The width of an element in pixels, as it changes.
pub fn width_of<E>(element: NodeRef<E>) -> Signal<f64>
where
    E: ElementType + 'static,
    E::Output: JsCast + Clone + 'static,
{
    let width = RwSignal::new(USUAL_WIDTH);
    follow_size(element, move |entry| {
        let measured = entry.content_rect().width().round();
        // A folded or hidden picture has no width; it keeps the one it had.
        let changed = width
            .try_get_untracked()
            .is_some_and(|before| (before - measured).abs() >= 1.0);
        if measured > 0.0 && changed {
            width.set(measured);
        }
    });
    width.into()
}

/// Tells what an element stands in how high it is, before anything is painted. Where the style sheet makes use of
/// that (`contain: size`), a change in the element has the browser lay out no more of the page, unless it makes the
/// element higher or lower.
pub fn tell_height<E: ElementType<Output: JsCast + Clone> + 'static>(element: NodeRef<E>) {
    follow_size(element, |entry| {
        let Some(place) = entry.target().parent_element() else {
            return;
        };
        let height = entry.target().get_bounding_client_rect().height();
        let style = place.unchecked_ref::<web_sys::HtmlElement>().style();
        let _ = style.set_property("contain-intrinsic-block-size", &format!("{height}px"));
    });
}

fn follow_size<E: ElementType<Output: JsCast + Clone> + 'static>(
    element: NodeRef<E>,
    call: impl Fn(&ResizeObserverEntry) + Copy + 'static,
) {
    Effect::new(move |_| {
        if let Some(element) = element.get() {
            observe(&element.unchecked_into(), call);
        }
    });
}

fn observe(element: &web_sys::Element, call: impl Fn(&ResizeObserverEntry) + 'static) {
    let seen = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
        if let Ok(last) = entries.pop().dyn_into() {
            call(&last);
        }
    });
    let Ok(observer) = web_sys::ResizeObserver::new(seen.as_ref().unchecked_ref()) else {
        return;
    };
    observer.observe(element);
    // Dropped with the view; the observer lets go of the element then.
    let kept = StoredValue::new_local((observer, seen));
    on_cleanup(move || {
        kept.try_with_value(|(observer, _)| observer.disconnect());
    });
}
