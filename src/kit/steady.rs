//! What is pressed stays under the finger.
//!
//! Knobs stand below a picture and a sentence, which may become higher or lower by what they set. Then the window goes
//! along, before anything is painted.

use leptos::html::ElementType;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::Element;

use super::browser;

/// What keeps its place in the window.
const CONTROL: &str = ".parameter, .lab-player, .live-ways, .lab-stage [role='group']";
/// What takes a picture through many states, one after the other.
const GRADUAL: &str = ".lab-player, .live .parameter-slider";
/// To press these does nothing.
const WORDS: &str = ".live > :is(.lab-outcome, .live-caption)";

/// Keeps the controls of a lab where they are while they are used.
pub fn steady<E: ElementType<Output: JsCast + Clone> + 'static>(lab: NodeRef<E>) {
    Effect::new(move |_| {
        if let Some(lab) = lab.get() {
            listen(lab.unchecked_ref());
            forget_at_another_width(lab.unchecked_into());
        }
    });
}

fn listen(lab: &Element) {
    // Where a slider was when it was taken hold of. To ask at each step of a pull would lay the page out twice.
    let held = StoredValue::new_local(None::<(Element, f64)>);
    for name in ["pointerdown", "pointerup", "pointercancel", "keydown"] {
        let lab = lab.clone();
        browser::before(name, move |event| {
            let used = browser::target(event)
                .filter(|used| name == "pointerdown" && lab.contains(Some(used)))
                .filter(|used| used.matches("[type=range]") == Ok(true));
            held.set_value(used.as_ref().and_then(control_of));
            if used.is_some_and(|used| browser::closest(&used, GRADUAL).is_some()) {
                keep_height(&lab, true);
            }
        });
    }
    for name in ["click", "input", "change"] {
        let lab = lab.clone();
        browser::before(name, move |event| {
            let Some(used) = browser::target(event).filter(|used| lab.contains(Some(used))) else {
                return;
            };
            if browser::closest(&used, WORDS).is_some() {
                return;
            }
            let pulled = held
                .get_value()
                .filter(|(control, _)| control.contains(Some(&used)));
            let goes_on = browser::closest(&used, GRADUAL).is_some();
            if pulled.is_none() {
                keep_height(&lab, goes_on);
            }
            if let Some((control, top)) = pulled.or_else(|| control_of(&used)) {
                let lab = lab.clone();
                request_animation_frame(move || {
                    bring_back(&control, top);
                    keep_height(&lab, goes_on);
                });
            }
        });
    }
}

/// A height that was kept is of no use in a phone that has been turned, or a window that is made narrower. A phone's
/// window also changes its height as it scrolls, which does not count.
fn forget_at_another_width(lab: Element) {
    let width = StoredValue::new(None::<f64>);
    let now = || browser::window_size().0;
    browser::before("pointerdown", move |_| width.set_value(Some(now())));
    let resized = window_event_listener(leptos::ev::resize, move |_| {
        if width.get_value() != Some(now()) {
            keep_height(&lab, false);
        }
    });
    on_cleanup(move || resized.remove());
}

/// The control that an element belongs to, and how far that is from the top of the window.
fn control_of(used: &Element) -> Option<(Element, f64)> {
    let control = browser::closest(used, CONTROL)?;
    let top = top_of(&control);
    Some((control, top))
}

/// A picture that is played or pulled through stays as high as it has been, until something else is done: or the page
/// above it would go up and down.
fn keep_height(lab: &Element, goes_on: bool) {
    for stage in browser::all_in(lab, ".lab-stage") {
        let height = match goes_on {
            true => stage.get_bounding_client_rect().height(),
            false => 0.0,
        };
        let style = stage.unchecked_into::<web_sys::HtmlElement>().style();
        let _ = style.set_property("--kept", &format!("{height}px"));
    }
}

/// Scrolls so that a control is as far from the top of the window as it was.
fn bring_back(control: &Element, top: f64) {
    let moved = top_of(control) - top;
    if control.is_connected() && moved.abs() >= 1.0 {
        window().scroll_by_with_x_and_y(0.0, moved);
    }
}

fn top_of(element: &Element) -> f64 {
    element.get_bounding_client_rect().top()
}
