//! Scales visualizations to fill their container in presentation mode. Pixel-based drawings and
//! text are laid out normally and then zoomed as a whole.

use std::cell::Cell;

use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::JsCast;

use super::{browser, observer};

/// Zooming never reduces the layout width below this many pixels.
const MIN_LAYOUT_WIDTH: f64 = 420.0;
/// The minimum layout width for tables, which would otherwise lose their last columns.
const MIN_TABLE_WIDTH: f64 = 800.0;
/// Shorter visualizations may grow during playback, so they are treated as having this height.
const MIN_ASSUMED_HEIGHT: f64 = 250.0;
/// The minimum scale. A visualization that is still too tall scrolls.
const MIN_SCALE: f64 = 0.75;
/// Smaller changes in scale are not worth a relayout.
const MIN_SCALE_CHANGE: f64 = 0.02;
/// Matches content that fits itself to its container or is scaled by CSS.
const SELF_SCALING: &str = ".drawing, .keys, .causality, .hash-ring, .clock-editor, .node-diagram";

/// Returns the zoom factor for a container of the given size in pixels. `max_scale` caps it, so that
/// content that got taller when enlarged is not enlarged again.
fn scale((width, height): (f64, f64), natural_height: f64, max_scale: f64) -> f64 {
    let by_width = (width / MIN_LAYOUT_WIDTH).max(1.0);
    (height / natural_height.max(MIN_ASSUMED_HEIGHT))
        .min(by_width)
        .min(max_scale)
        .max(MIN_SCALE)
}

/// A visualization's element and its maximum scale.
#[derive(Clone, Debug)]
struct ScaledElement {
    element: web_sys::HtmlElement,
    max_scale: f64,
}

impl ScaledElement {
    fn zoom(&self) -> f64 {
        let zoom = self.element.style().get_property_value("zoom");
        zoom.ok().and_then(|zoom| zoom.parse().ok()).unwrap_or(1.0)
    }

    /// Fits the element to a container of the given height, or removes the zoom if there is none.
    fn fit(&mut self, height: Option<f64>) {
        let rect = self.element.get_bounding_client_rect();
        let zoom = self.zoom();
        let is_self_scaling = self.element.query_selector(SELF_SCALING);
        let is_self_scaling = is_self_scaling.is_ok_and(|found| found.is_some());
        let Some(height) = height.filter(|_| rect.height() > 0.0 && !is_self_scaling) else {
            self.max_scale = f64::INFINITY;
            let _ = self.element.style().remove_property("zoom");
            return;
        };
        let table = self.element.query_selector(".table").ok().flatten();
        let max_scale = table.map_or(self.max_scale, |_| {
            self.max_scale
                .min((rect.width() / MIN_TABLE_WIDTH).max(1.0))
        });
        let target = scale((rect.width(), height), rect.height() / zoom, max_scale);
        if (target - zoom).abs() < MIN_SCALE_CHANGE {
            return;
        }
        if target < zoom {
            self.max_scale = target;
        }
        let _ = self
            .element
            .style()
            .set_property("zoom", &format!("{target:.3}"));
    }
}

/// Keeps the visualizations in a container scaled to its size while the lab is in presentation
/// mode.
pub fn scale_to_fit(container: NodeRef<Div>) {
    Effect::new(move |_| {
        if let Some(container) = container.get() {
            observe(container.unchecked_into());
        }
    });
}

fn observe(container: web_sys::Element) {
    let visualizations = browser::query_all_in(&container, ":scope > .lab-view").into_iter();
    let frames = visualizations
        .filter_map(|visualization| visualization.dyn_into::<web_sys::HtmlElement>().ok());
    let frames: Vec<ScaledElement> = frames
        .map(|element| ScaledElement {
            element,
            max_scale: f64::INFINITY,
        })
        .collect();
    let mut elements = vec![container.clone()];
    elements.extend(
        frames
            .iter()
            .map(|frame| web_sys::Element::from(frame.element.clone())),
    );
    let state = StoredValue::new_local((frames, 0.0));
    let parent = container.clone();
    let fit = move || {
        let height = f64::from(parent.client_height());
        let is_presenting = browser::closest(&parent, ".is-presenting").is_some();
        state.try_update_value(|(frames, last_height)| {
            for frame in frames {
                if (height - *last_height).abs() >= 1.0 {
                    frame.max_scale = f64::INFINITY;
                }
                frame.fit(is_presenting.then_some(height));
            }
            *last_height = height;
        });
    };
    // Defer to the next frame, since observed elements must not resize inside the observer
    // callback.
    let was_presenting = Cell::new(false);
    observer::on_resize(&elements, move |_| {
        let is_presenting = browser::closest(&container, ".is-presenting").is_some();
        // Outside presentation mode, a visualization may grow on every tick without needing a
        // refit.
        if was_presenting.replace(is_presenting) || is_presenting {
            request_animation_frame(fit.clone());
        }
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scales_to_container_height() {
        let scale = |container, height| scale(container, height, f64::INFINITY);
        assert!((scale((1200.0, 500.0), 250.0) - 2.0).abs() < 1e-9);
        // The scale is capped so that it doesn't trigger the phone layout.
        assert!((scale((840.0, 900.0), 100.0) - 2.0).abs() < 1e-9);
        assert!((scale((336.0, 400.0), 280.0) - 1.0).abs() < 1e-9);
        assert!((scale((336.0, 100.0), 280.0) - MIN_SCALE).abs() < 1e-9);
    }
}
