//! Label placement that avoids scores, the watermark, and other labels.

/// The estimated width of a space, in SVG units.
const SPACE_WIDTH: f64 = 4.0;
/// The estimated width of any other character.
const CHARACTER_WIDTH: f64 = 8.0;
/// The padding on both sides of a label together.
const PADDING: f64 = 7.0;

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
pub fn text_width(text: &str) -> f64 {
    let width = |character: char| if character == ' ' { SPACE_WIDTH } else { CHARACTER_WIDTH };
    text.chars().map(width).sum::<f64>() + PADDING
}
