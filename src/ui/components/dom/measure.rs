//! Tracks element sizes with `ResizeObserver`.

use leptos::html::ElementType;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::ResizeObserverEntry;

use super::observer;

/// The width used before the first measurement and during SSR.
pub const DEFAULT_WIDTH: f64 = 720.0;

/// Returns a signal that tracks an element's width in pixels.
pub fn observe_width<E>(element: NodeRef<E>) -> Signal<f64>
where
    E: ElementType + 'static,
    E::Output: JsCast + Clone + 'static,
{
    let width = RwSignal::new(DEFAULT_WIDTH);
    on_resize(element, move |entry| {
        let measured = entry.content_rect().width().round();
        // A collapsed or hidden element has zero width, so keep the previous value.
        let changed =
            width.try_get_untracked().is_some_and(|previous| (previous - measured).abs() >= 1.0);
        if measured > 0.0 && changed {
            width.set(measured);
        }
    });
    width.into()
}

/// Copies an element's height to its parent's intrinsic size before each paint. If the parent has
/// `contain: size`, changes inside the element don't lay out the rest of the page unless they
/// change its height.
pub fn sync_intrinsic_height<E: ElementType<Output: JsCast + Clone> + 'static>(
    element: NodeRef<E>,
) {
    on_resize(element, |entry| {
        let Some(parent) = entry.target().parent_element() else {
            return;
        };
        let height = entry.target().get_bounding_client_rect().height();
        let style = parent.unchecked_ref::<web_sys::HtmlElement>().style();
        let _ = style.set_property("contain-intrinsic-block-size", &format!("{height}px"));
    });
}

/// Returns an element's computed font size in pixels.
pub fn font_size(element: &web_sys::Element) -> Option<f64> {
    let style = window().get_computed_style(element).ok()??;
    let size = style.get_property_value("font-size").ok()?;
    size.strip_suffix("px")?.parse().ok()
}

/// Calls `callback` once the element is mounted and whenever it changes size.
pub fn on_resize<E: ElementType<Output: JsCast + Clone> + 'static>(
    element: NodeRef<E>,
    callback: impl Fn(ResizeObserverEntry) + Copy + 'static,
) {
    Effect::new(move |_| {
        if let Some(element) = element.get() {
            observer::on_resize(&[element.unchecked_into()], callback);
        }
    });
}
