//! A chart: two scales, with points and lines in data coordinates.

use super::drawing::{Point, polyline};
use super::scale::{Numeric, Scale};

/// The vertical space that a series label needs, in SVG units.
const LABEL_HEIGHT: f64 = 14.0;

/// A plot area, which converts data coordinates to SVG units.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Chart<X = f64, Y = f64> {
    /// The horizontal scale, from left to right.
    pub x: Scale<X>,
    /// The vertical scale, from bottom to top.
    pub y: Scale<Y>,
}

impl<X: Numeric, Y: Numeric> Chart<X, Y> {
    /// Returns the position of a data point.
    pub fn point(&self, x: X, y: Y) -> Point {
        (self.x.map(x), self.y.map(y))
    }

    /// Returns the path data for a line through the data points.
    pub fn line(&self, points: impl IntoIterator<Item = (X, Y)>) -> String {
        polyline(points.into_iter().map(|(x, y)| self.point(x, y)))
    }

    /// Returns positions for the labels of lines that end at the given values. The labels are to
    /// the right of the chart and don't overlap.
    pub fn label_positions(&self, ends: impl IntoIterator<Item = Y>) -> Vec<Point> {
        let mut labels: Vec<_> = ends.into_iter().map(|y| self.y.map(y)).enumerate().collect();
        labels.sort_by(|(_, a), (_, b)| a.total_cmp(b));

        // Push overlapping labels down.
        let mut top = self.y.end();
        for (_, y) in &mut labels {
            *y = y.max(top);
            top = *y + LABEL_HEIGHT;
        }

        // Push back up any that left the chart.
        let mut bottom = self.y.start();
        for (_, y) in labels.iter_mut().rev() {
            *y = y.min(bottom);
            bottom = *y - LABEL_HEIGHT;
        }

        labels.sort_by_key(|(index, _)| *index);
        labels.into_iter().map(|(_, y)| (self.x.end() + 6.0, y + 4.0)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CHART: Chart<u32, u32> =
        Chart { x: Scale::linear((0, 2), (0.0, 20.0)), y: Scale::linear((0, 128), (128.0, 0.0)) };

    #[test]
    fn draws_in_data_coordinates() {
        assert_eq!(CHART.line([(0, 0), (1, 28)]), "M0.0 128.0L10.0 100.0");
    }

    #[test]
    fn moves_only_overlapping_labels_and_keeps_them_in_chart() {
        let positions = CHART.label_positions([127, 128, 64, 0, 1]);
        let centers: Vec<_> = positions.iter().map(|(_, y)| y - 4.0).collect();
        assert_eq!(centers, [14.0, 0.0, 64.0, 128.0, 114.0]);
    }
}
