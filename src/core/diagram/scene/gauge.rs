//! Parts that show an amount: a meter, a timer, and a small chart. Label each one directly.

use super::geometry::coordinates;
use super::{Layer, Part, Point, Rect, Tone, colored, path, placed, rectangle};
use crate::Element;

/// A bar that fills from the left, or from the bottom if it's upright.
#[derive(Clone, Copy, Debug)]
pub struct Meter {
    /// The whole track.
    pub bounds: Rect,
    /// How much of it is filled, from 0 to 1.
    pub fraction: f64,
    /// The color of the filled part.
    pub tone: Tone,
}

impl From<Meter> for Part {
    fn from(Meter { bounds, fraction, tone }: Meter) -> Self {
        const CORNER_RADIUS: f64 = 3.0;
        let fraction = unit_interval(fraction);
        let filled = if bounds.width() >= bounds.height() {
            Rect { right: bounds.left + fraction * bounds.width(), ..bounds }
        } else {
            Rect { top: bounds.bottom - fraction * bounds.height(), ..bounds }
        };

        let track = rectangle(bounds, CORNER_RADIUS).with("class", "scene-track");
        let element =
            colored("scene-meter", tone).containing([track, rectangle(filled, CORNER_RADIUS)]);
        Self { layer: Layer::Marks, element, footprint: Some(bounds) }
    }
}

/// A stopwatch whose face empties as a timeout or a lease runs out.
#[derive(Clone, Copy, Debug)]
pub struct Timer {
    /// The center of the face.
    pub center: Point,
    /// The radius of the face. Beside text, 7 is about right.
    pub radius: f64,
    /// The share of the time that is left, from 0 to 1.
    pub remaining: f64,
    /// Its color.
    pub tone: Tone,
}

impl From<Timer> for Part {
    fn from(Timer { center, radius, remaining, tone }: Timer) -> Self {
        // One SVG arc can't be a whole circle, so the wedge is drawn in halves.
        let elapsed = 1.0 - unit_interval(remaining);
        let corners = [elapsed, elapsed.midpoint(1.0), 1.0]
            .map(|turns| coordinates(Point::ORIGIN.on_circle(radius, turns)));
        let wedge = format!("M0 0L{}Z", corners.join(&format!("A{radius:.1} {radius:.1} 0 0 1 ")));
        let button = format!("M0 {:.1}v-3m-2.5 0h5", -radius);

        let face = Element::new("circle").at("r", radius);
        let element = placed("scene-timer", tone, center).containing([
            face,
            path("scene-wedge", wedge),
            path("scene-detail", button),
        ]);
        let footprint = Rect::around(center, 2.0 * radius, 2.0 * radius);
        Self { layer: Layer::Labels, element, footprint: Some(footprint) }
    }
}

/// One line of a small chart, on a baseline. Several can share their bounds.
#[derive(Clone, Debug)]
pub struct Trend {
    /// The plot. Keep its scales fixed while the run plays.
    pub bounds: Rect,
    /// Each point's share of the width from the left, and of the height from the bottom.
    pub points: Vec<(f64, f64)>,
    /// The color of the line and of the tint under it.
    pub tone: Tone,
}

impl Trend {
    /// Returns where a point is drawn, for a label. Shares outside 0 to 1 are drawn at the edge.
    pub fn position(&self, (across, up): (f64, f64)) -> Point {
        Point::new(
            self.bounds.left + unit_interval(across) * self.bounds.width(),
            self.bounds.bottom - unit_interval(up) * self.bounds.height(),
        )
    }
}

impl From<Trend> for Part {
    fn from(trend: Trend) -> Self {
        let Rect { left, right, bottom, .. } = trend.bounds;
        let mut children = vec![path("scene-rule", format!("M{left:.1} {bottom:.1}H{right:.1}"))];

        if let Some(first) = trend.points.first() {
            let corners: Vec<String> =
                trend.points.iter().map(|point| coordinates(trend.position(*point))).collect();
            let line = format!("M{}", corners.join("L"));
            let area = format!("{line}V{bottom:.1}H{:.1}Z", trend.position(*first).x);
            children.extend([path("scene-tint", area), path("scene-line", line)]);
        }

        let element = colored("scene-trend", trend.tone).containing(children);
        Self { layer: Layer::Marks, element, footprint: None }
    }
}

/// Limits a share to the range from 0 to 1. Zero out of zero counts as 0.
fn unit_interval(share: f64) -> f64 {
    if share.is_nan() { 0.0 } else { share.clamp(0.0, 1.0) }
}
