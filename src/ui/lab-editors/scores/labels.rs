//! The chart's labels, and a placement that avoids scores, the watermark, and other labels.

use hb_components::draw::drawing::{label, path, rectangle};
use hb_diagram::scene::text_width;
use hb_labs::windows::{Pane, Timing};
use leptos::prelude::*;

/// The height of a pane's box.
pub const CHIP_HEIGHT: f64 = 17.0;
/// The distance from the middle of a line of text down to its baseline.
const BASELINE_OFFSET: f64 = 4.7;
/// The padding on both sides of a label together.
const PADDING: f64 = 8.0;

/// A rectangle around the point `(x, y)`.
#[derive(Clone, Copy, Debug)]
struct Rect {
    x: f64,
    y: f64,
    width: f64,
    height: f64,
}

impl Rect {
    fn around((x, y): (f64, f64), (width, height): (f64, f64)) -> Self {
        Self { x, y, width, height }
    }

    fn intersection_area(self, other: Self) -> f64 {
        let overlap_x = f64::midpoint(self.width, other.width) - (self.x - other.x).abs();
        let overlap_y = f64::midpoint(self.height, other.height) - (self.y - other.y).abs();
        overlap_x.max(0.0) * overlap_y.max(0.0)
    }
}

/// The occupied areas of a drawing.
#[derive(Debug, Default)]
pub struct LabelLayout {
    occupied: Vec<Rect>,
}

impl LabelLayout {
    /// Occupies and returns the first candidate position that is free for `size`, or else the one
    /// with the least overlap. With no candidates, that is the origin.
    pub fn place(&mut self, size: (f64, f64), candidates: &[(f64, f64)]) -> (f64, f64) {
        let overlap_at = |center| self.overlap(Rect::around(center, size));
        let candidates = candidates.iter().copied();
        let best = candidates.min_by(|a, b| overlap_at(*a).total_cmp(&overlap_at(*b)));
        let best = best.unwrap_or_default();

        self.occupied.push(Rect::around(best, size));
        best
    }

    /// Returns whether any candidate position is free for `size`.
    pub fn fits(&self, size: (f64, f64), candidates: &[(f64, f64)]) -> bool {
        candidates.iter().any(|center| self.overlap(Rect::around(*center, size)) <= 0.0)
    }

    /// Reserves a horizontal or vertical line of the given thickness.
    pub fn reserve_line(&mut self, (x1, y1): (f64, f64), (x2, y2): (f64, f64), thickness: f64) {
        self.occupied.push(Rect {
            x: x1.midpoint(x2),
            y: y1.midpoint(y2),
            width: (x2 - x1).abs() + thickness,
            height: (y2 - y1).abs() + thickness,
        });
    }

    /// Returns the total area that `rect` shares with the occupied areas.
    fn overlap(&self, rect: Rect) -> f64 {
        self.occupied.iter().map(|other| rect.intersection_area(*other)).sum()
    }
}

/// Estimates the width of `text`, including padding.
pub fn padded_width(text: &str) -> f64 {
    text_width(text) + PADDING
}

/// Renders text vertically centered on `y`.
pub fn text(
    class: &'static str,
    (x, y): (f64, f64),
    anchor: &'static str,
    content: String,
) -> AnyView {
    label(class, (x, y + BASELINE_OFFSET), anchor, content)
}

/// Renders a pane as a number in a box of the given width, centered on `(x, y)`.
pub fn chip(pane: &Pane, (x, y): (f64, f64), width: f64, content: String) -> Vec<AnyView> {
    let left = x - width / 2.0;
    let right = x + width / 2.0;
    let (box_class, text_class) = match (pane.is_retracted, pane.timing) {
        (true, _) => ("windows-void", "windows-plain"),
        (_, Timing::Early) => ("windows-early", "windows-plain"),
        (_, Timing::OnTime) => ("windows-pane", "windows-number"),
        (_, Timing::Late) => ("windows-correction", "windows-number"),
    };

    let mut parts = vec![
        path(box_class, rectangle((left, y - CHIP_HEIGHT / 2.0), (right, y + CHIP_HEIGHT / 2.0))),
        text(text_class, (x, y), "middle", content),
    ];
    if pane.is_retracted {
        parts.push(path(
            "windows-strike",
            format!("M{left:.1} {:.1}L{right:.1} {:.1}", y + 6.0, y - 6.0),
        ));
    }
    parts
}
