//! A worksheet listing each estimate's name, formula, and result.

use leptos::prelude::*;

use crate::capacity::Capacity;
use crate::capacity::estimate::Role;
use crate::capacity::world::is_overloaded;
use hb_components::draw::drawing::{label, path};
use hb_components::draw::frame::Bounds;

/// The least width at which the formulas get their own column, instead of a second line.
const MIN_WIDTH_FOR_COLUMN: f64 = 640.0;

/// Renders the note that goes under the worksheet.
pub fn legend() -> AnyView {
    view! {
        <ul>
            <li>"Numbers are rounded for display only."</li>
        </ul>
    }
    .into_any()
}

/// Draws the worksheet, with results for only the first `computed` estimates.
pub fn draw(bounds: Bounds, world: &Capacity, computed: usize) -> Vec<AnyView> {
    let height = bounds.height / world.estimates().len() as f64;
    let mut dividers = String::new();
    let mut labels = Vec::new();

    for (index, estimate) in world.estimates().iter().enumerate() {
        let top = height * index as f64;
        let middle = top + height / 2.0;
        if index > 0 {
            dividers += &format!("M0 {top:.1}H{}", bounds.width);
        }

        let (class, result) = if index >= computed {
            ("capacity-note", "?".to_owned())
        } else if estimate.role == Some(Role::ZoneDown) && is_overloaded(estimate.result) {
            ("capacity-over", format!("✗ {}", estimate.result))
        } else {
            ("capacity-name", estimate.result.to_string())
        };

        let (y, formula_at) = if bounds.width >= MIN_WIDTH_FOR_COLUMN {
            (middle + 4.0, (bounds.x(120.0), middle + 4.0))
        } else {
            (middle - 3.0, (0.0, middle + 12.0))
        };
        labels.extend([
            label("", (0.0, y), "start", estimate.name.to_owned()),
            label(class, (bounds.width, y), "end", result),
            label("capacity-note", formula_at, "start", estimate.formula.clone()),
        ]);
    }

    [path("capacity-track", dividers)].into_iter().chain(labels).collect()
}
