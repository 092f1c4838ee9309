//! DOM observers that disconnect when the current view or effect is disposed.
//!
//! `gloo` has no observers, and `leptos-use` would add about 30 crates to replace this file.

use leptos::prelude::*;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Element, IntersectionObserver, IntersectionObserverEntry, IntersectionObserverInit,
    MutationObserver, MutationObserverInit, ResizeObserver, ResizeObserverEntry,
};

/// Calls `callback` at the start and whenever any of `elements` changes size. If several change at
/// once, it receives only the last one's entry.
pub fn on_resize(elements: &[Element], callback: impl Fn(ResizeObserverEntry) + 'static) {
    if let Some(observer) = scoped(ResizeObserver::new, ResizeObserver::disconnect, callback) {
        for element in elements {
            observer.observe(element);
        }
    }
}

/// Reports whether `element` is within `margin` of the viewport, at the start and on each change.
/// `margin` uses CSS syntax (`50% 0px`).
pub fn on_intersection(element: &Element, margin: &str, callback: impl Fn(bool) + 'static) {
    let options = IntersectionObserverInit::new();
    options.set_root_margin(margin);
    let observer = scoped(
        |function| IntersectionObserver::new_with_options(function, &options),
        IntersectionObserver::disconnect,
        move |entry: IntersectionObserverEntry| callback(entry.is_intersecting()),
    );
    if let Some(observer) = observer {
        observer.observe(element);
    }
}

/// Calls `callback` whenever the given attribute of `element` changes.
pub fn on_attribute_change(element: &Element, attribute: &str, callback: impl Fn() + 'static) {
    let options = MutationObserverInit::new();
    options.set_attribute_filter(&js_sys::Array::of1(&attribute.into()));
    on_mutation(element, &options, callback);
}

/// Calls `callback` whenever a node is added or removed anywhere in `element`.
pub fn on_descendant_change(element: &Element, callback: impl Fn() + 'static) {
    let options = MutationObserverInit::new();
    options.set_child_list(true);
    options.set_subtree(true);
    on_mutation(element, &options, callback);
}

fn on_mutation(element: &Element, options: &MutationObserverInit, callback: impl Fn() + 'static) {
    let callback = move |_: JsValue| callback();
    if let Some(observer) = scoped(MutationObserver::new, MutationObserver::disconnect, callback) {
        let _ = observer.observe_with_options(element, options);
    }
}

/// Creates an observer that passes the last entry of each batch to `callback`.
fn scoped<O: Clone + 'static, Entry: JsCast>(
    create: impl FnOnce(&js_sys::Function) -> Result<O, JsValue>,
    disconnect: fn(&O),
    callback: impl Fn(Entry) + 'static,
) -> Option<O> {
    let closure = Closure::<dyn Fn(_)>::new(move |entries: js_sys::Array| {
        callback(entries.at(-1).unchecked_into());
    });
    let observer = create(closure.as_ref().unchecked_ref()).ok()?;

    let stored = StoredValue::new_local((observer.clone(), closure));
    on_cleanup(move || {
        stored.try_with_value(|(observer, _)| disconnect(observer));
    });
    Some(observer)
}
