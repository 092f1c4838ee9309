//! Lane positions and spacing for a space-time diagram.

use super::Lane;
use crate::draw::scale::{Scale, TimeScale};
use hb_sim::Micros;

/// Below this width, lanes are closer together and names go above them instead of beside them.
const COMPACT_BREAKPOINT: f64 = 480.0;
/// The distance between lanes when there is enough space.
const LANE_HEIGHT: f64 = 64.0;
/// Lane heights as `(total, min per lane, max per lane)`. The diagram gets half the window on a
/// laptop and less on a phone.
const DESKTOP_HEIGHTS: (f64, f64, f64) = (260.0, 37.0, LANE_HEIGHT);
const PHONE_HEIGHTS: (f64, f64, f64) = (200.0, 34.0, 48.0);
/// The minimum margin for lane names. Long names widen it.
const MIN_LEFT_MARGIN: f64 = 40.0;
const NAME_CHAR_WIDTH: f64 = 8.5;
/// The margin after the end of the time axis.
const RIGHT_MARGIN: f64 = 18.0;

/// Maps lanes and times to pixel coordinates.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Grid {
    /// Maps times to x coordinates.
    pub scale: TimeScale,
    /// The top edge of the first lane, in pixels.
    pub top: f64,
    /// The height of each lane. The timeline runs through its middle.
    pub lane_height: f64,
    /// Whether the compact layout is used, with names above the lanes.
    pub is_compact: bool,
}

impl Grid {
    /// Lays out `lanes` for the given width and visible time range.
    pub fn new(lanes: &[Lane], width: f64, (from, to): (Micros, Micros)) -> Self {
        // Local clock labels occupy the space above a lane.
        let has_clocks = lanes.iter().any(|lane| !lane.ticks.is_empty());
        let is_compact = width < COMPACT_BREAKPOINT && !has_clocks;
        let (top, lane_height, left) = match (has_clocks, is_compact) {
            (true, _) => (30.0, LANE_HEIGHT, left_margin(lanes)),
            (false, true) => (16.0, fit_lane_height(lanes.len(), PHONE_HEIGHTS), 14.0),
            (false, false) => (
                20.0,
                fit_lane_height(lanes.len(), DESKTOP_HEIGHTS),
                left_margin(lanes),
            ),
        };
        let scale = Scale::linear((from, to), (left, width - RIGHT_MARGIN));
        Self {
            scale,
            top,
            lane_height,
            is_compact,
        }
    }

    /// Returns the y coordinate of the timeline with the given zero-based index.
    pub fn y(&self, lane: usize) -> f64 {
        self.bottom(lane) + self.lane_height / 2.0
    }

    /// Returns the bottom edge of the first `lanes` lanes.
    pub fn bottom(&self, lanes: usize) -> f64 {
        self.top + self.lane_height * f64::from(u32::try_from(lanes).unwrap_or_default())
    }
}

/// Divides the total height among `lanes` lanes, within the per-lane limits.
fn fit_lane_height(lanes: usize, (total, min, max): (f64, f64, f64)) -> f64 {
    let count = f64::from(u32::try_from(lanes).unwrap_or(u32::MAX)).max(1.0);
    (total / count).clamp(min, max)
}

/// Returns the left margin needed for the lane names.
fn left_margin(lanes: &[Lane]) -> f64 {
    let longest = lanes.iter().map(|lane| lane.name.chars().count()).max();
    let chars = u32::try_from(longest.unwrap_or_default()).unwrap_or_default();
    MIN_LEFT_MARGIN.max(f64::from(chars.min(12)) * NAME_CHAR_WIDTH + 10.0)
}

#[cfg(test)]
pub mod tests {
    use super::*;

    /// Returns a grid with the given lane names and width that covers the first 100 µs.
    pub fn grid(names: &[&str], width: f64) -> Grid {
        let lanes = names.iter().map(|name| Lane {
            name: (*name).to_owned(),
            ..Lane::default()
        });
        let lanes: Vec<Lane> = lanes.collect();
        Grid::new(&lanes, width, (Micros(0), Micros(100)))
    }

    #[test]
    fn long_names_widen_left_margin() {
        assert!((grid(&["n1"], 700.0).scale.start() - MIN_LEFT_MARGIN).abs() < 1e-9);
        assert!(grid(&["n1", "payments"], 700.0).scale.start() > 70.0);
    }

    #[test]
    fn five_lanes_fit_half_a_phone_screen() {
        let names = ["client", "orchestrator", "inventory", "payment", "shipping"];
        assert!(grid(&names, 336.0).bottom(5) < 230.0);
    }

    #[test]
    fn desktop_lanes_shrink_only_when_needed() {
        assert!(grid(&["n"; 7], 700.0).bottom(7) < 300.0);
        assert!((grid(&["n"; 3], 700.0).lane_height - LANE_HEIGHT).abs() < 1e-9);
    }

    #[test]
    fn local_clocks_disable_compact_layout() {
        let clock_lane = Lane {
            ticks: vec![(Micros(1), "14:00".to_owned())],
            ..Lane::default()
        };
        let grid = Grid::new(&[clock_lane], 336.0, (Micros(0), Micros(100)));
        assert!(!grid.is_compact);
    }
}
