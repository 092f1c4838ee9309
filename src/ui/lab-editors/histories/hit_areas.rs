//! Touch targets for moving and resizing an operation. Each is thumb-sized where there is room, and
//! close neighbors split the space so that targets never overlap.

use super::shapes::{BUTTON_HALF_HEIGHT, LABEL_OFFSET, LEFT};
use crate::draw::frame::Bounds;
use hb_components::draw::drawing::rectangle;
use hb_components::draw::scale::Scale;
use hb_labs::consistency_checker::Operation;

/// The touch target size, equal to 44 pixels on a 360-pixel screen.
const TOUCH_SIZE: f64 = 48.0;
/// The leftmost x for a target. The clickable client names lie beyond it.
const MIN_X: f64 = LEFT - 12.0;

/// A horizontal range.
type Span = (f64, f64);

/// The hit areas of an operation's two drag handles.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct HitAreas {
    /// The bar, extended to the left if it is short.
    pub move_span: Span,
    /// The resize handle and the space after it.
    pub resize_span: Span,
}

impl HitAreas {
    /// Computes an operation's hit areas, given its neighbors on the client's timeline.
    pub fn new(
        bounds: Bounds,
        time: &Scale<i64>,
        op: &Operation,
        previous: Option<&Operation>,
        next: Option<&Operation>,
    ) -> Self {
        // The resize area starts where the bar ends. At the right edge, it takes part of the bar.
        let split_x = |op: &Operation| time.map(op.end).min(bounds.width - TOUCH_SIZE / 2.0);

        // It reaches halfway to the end of the next bar, but intrudes on that bar only enough to
        // get half a touch target.
        let boundary = |first: &Operation, second: &Operation| {
            let limit = time.map(second.start).max(split_x(first) + TOUCH_SIZE / 2.0);
            f64::midpoint(split_x(first), split_x(second)).min(limit)
        };

        let min_x = previous.map_or(MIN_X, |previous| boundary(previous, op));
        let max_x = next.map_or(bounds.width, |next| boundary(op, next));
        let split = split_x(op);
        Self {
            move_span: (time.map(op.start).min(split - TOUCH_SIZE).max(min_x), split),
            resize_span: (split, (split + TOUCH_SIZE).min(max_x)),
        }
    }
}

/// Returns a span as a path relative to a handle at x = `handle_x`. It starts below the bar's
/// label.
pub fn span_path((from, to): Span, handle_x: f64) -> String {
    let top = BUTTON_HALF_HEIGHT - LABEL_OFFSET;
    rectangle((from - handle_x, top), (to - handle_x, top + TOUCH_SIZE))
}

#[cfg(test)]
mod tests {
    use super::super::shapes::{bar_layouts, lane_y};
    use super::*;
    use hb_labs::consistency_checker::edit::{MIN_AXIS, STEP};

    const BOUNDS: Bounds = Bounds::minimum(306.0);
    /// The width that a target must exceed even between close neighbors.
    const MIN_TARGET_WIDTH: f64 = 7.0;

    /// Returns the spans of Ana's two operations from left to right, given their start times and
    /// durations.
    fn spans(bars: [(i64, i64); 2]) -> Vec<Span> {
        let ops = bars.map(|(start, duration)| Operation {
            start,
            end: start + duration,
            ..Operation::default()
        });
        let layouts = bar_layouts(BOUNDS, &ops).into_iter();
        layouts
            .flat_map(|layout| [layout.hit_areas.move_span, layout.hit_areas.resize_span])
            .collect()
    }

    #[test]
    fn shortest_bars_have_full_touch_targets() {
        for (from, to) in spans([(20, 8), (80, 8)]) {
            assert!(to - from > TOUCH_SIZE - 0.1, "{from} to {to}");
        }
    }

    #[test]
    fn hit_areas_do_not_overlap() {
        for (first_start, first_duration) in [(0, 8), (0, 58), (40, 20), (102, 8)] {
            for (start, duration) in [(10, 8), (62, 58), (70, 10), (112, 8)] {
                // Fit the second bar between the first and the end of the axis.
                let start = i64::max(start, first_start + first_duration + STEP);
                let duration = i64::min(duration, MIN_AXIS - start);

                let spans = spans([(first_start, first_duration), (start, duration)]);

                let edges = spans.iter().flat_map(|(from, to)| [*from, *to]);
                assert!(
                    [MIN_X].into_iter().chain(edges).chain([BOUNDS.width]).is_sorted(),
                    "{spans:?}"
                );
                assert!(spans.iter().all(|(from, to)| to - from > MIN_TARGET_WIDTH), "{spans:?}");
            }
        }

        assert!(lane_y(BOUNDS, 1) - lane_y(BOUNDS, 0) >= TOUCH_SIZE);
    }
}
