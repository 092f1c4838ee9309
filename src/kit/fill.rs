//! Pictures on the stage are as large as their place, whatever they are made of: what is drawn in pixels, or
//! is text, is laid out as usual and made larger as a whole.

use std::cell::Cell;

use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

use super::browser;

/// No picture is laid out narrower than this to be larger, in pixels.
const LEAST: f64 = 420.0;
/// Nor a table narrower than this: it would lose its last columns.
const LEAST_FOR_A_TABLE: f64 = 800.0;
/// A picture that is lower than this may become higher while the run plays, and counts as so high.
const LOWEST: f64 = 250.0;
/// A picture that is too high is made smaller, but no smaller than this; then it scrolls.
const SMALLEST: f64 = 0.75;
/// A smaller change than this is not worth a layout.
const ENOUGH: f64 = 0.02;
/// What fits itself into its place, or is made larger by the style sheet.
const BY_ITSELF: &str = ".drawing, .keys, .causality, .hash-ring, .clock-editor, .stage";

/// How much larger a picture is to be than it is by itself, in a place of so many pixels. `most` is how much
/// it may be: where it became higher by growing, it is not to grow again.
fn scale((width, height): (f64, f64), own_height: f64, most: f64) -> f64 {
    let by_width = (width / LEAST).max(1.0);
    (height / own_height.max(LOWEST))
        .min(by_width)
        .min(most)
        .max(SMALLEST)
}

/// A picture, and how large it may be.
#[derive(Clone, Debug)]
struct Frame {
    element: web_sys::HtmlElement,
    most: f64,
}

impl Frame {
    fn zoom(&self) -> f64 {
        let zoom = self.element.style().get_property_value("zoom");
        zoom.ok().and_then(|zoom| zoom.parse().ok()).unwrap_or(1.0)
    }

    /// Fits it into a place of this height; not at all where there is none.
    fn fit(&mut self, height: Option<f64>) {
        let drawn = self.element.get_bounding_client_rect();
        let zoom = self.zoom();
        let by_itself = self.element.query_selector(BY_ITSELF);
        let by_itself = by_itself.is_ok_and(|found| found.is_some());
        let Some(height) = height.filter(|_| drawn.height() > 0.0 && !by_itself) else {
            self.most = f64::INFINITY;
            let _ = self.element.style().remove_property("zoom");
            return;
        };
        let table = self.element.query_selector(".table").ok().flatten();
        let most = table.map_or(self.most, |_| {
            self.most.min((drawn.width() / LEAST_FOR_A_TABLE).max(1.0))
        });
        let wanted = scale((drawn.width(), height), drawn.height() / zoom, most);
        if (wanted - zoom).abs() < ENOUGH {
            return;
        }
        if wanted < zoom {
            self.most = wanted;
        }
        let _ = self
            .element
            .style()
            .set_property("zoom", &format!("{wanted:.3}"));
    }
}

/// Keeps the pictures in a place as large as it is, while the lab is on the stage.
pub fn fill(place: NodeRef<Div>) {
    Effect::new(move |_| {
        if let Some(place) = place.get() {
            watch(place.unchecked_into());
        }
    });
}

fn watch(place: web_sys::Element) {
    let pictures = browser::all_in(&place, ":scope > .lab-picture").into_iter();
    let frames = pictures.filter_map(|picture| picture.dyn_into::<web_sys::HtmlElement>().ok());
    let frames: Vec<Frame> = frames
        .map(|element| Frame {
            element,
            most: f64::INFINITY,
        })
        .collect();
    let elements: Vec<_> = frames.iter().map(|frame| frame.element.clone()).collect();
    let state = StoredValue::new_local((frames, 0.0));
    let around = place.clone();
    let fit = move || {
        let height = f64::from(around.client_height());
        let is_stage = browser::closest(&around, ".on-stage").is_some();
        state.try_update_value(|(frames, before)| {
            for frame in frames {
                if (height - *before).abs() >= 1.0 {
                    frame.most = f64::INFINITY;
                }
                frame.fit(is_stage.then_some(height));
            }
            *before = height;
        });
    };
    // In the next frame: what is observed may not change while it is told.
    let (around, was_stage) = (place.clone(), Cell::new(false));
    let seen = Closure::<dyn Fn()>::new(move || {
        let is_stage = browser::closest(&around, ".on-stage").is_some();
        // Off the stage a picture may become higher with every beat, and nothing follows from it.
        if was_stage.replace(is_stage) || is_stage {
            request_animation_frame(fit.clone());
        }
    });
    let Ok(observer) = web_sys::ResizeObserver::new(seen.as_ref().unchecked_ref()) else {
        return;
    };
    observer.observe(&place);
    for element in &elements {
        observer.observe(element);
    }
    let kept = StoredValue::new_local((observer, seen));
    on_cleanup(move || {
        kept.try_with_value(|(observer, _)| observer.disconnect());
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_picture_becomes_as_high_as_its_place() {
        let scale = |place, height| scale(place, height, f64::INFINITY);
        assert!((scale((1200.0, 500.0), 250.0) - 2.0).abs() < 1e-9);
        // Not so large that it would be laid out for a phone.
        assert!((scale((840.0, 900.0), 100.0) - 2.0).abs() < 1e-9);
        assert!((scale((336.0, 400.0), 280.0) - 1.0).abs() < 1e-9);
        assert!((scale((336.0, 100.0), 280.0) - SMALLEST).abs() < 1e-9);
    }
}
