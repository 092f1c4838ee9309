//! Places the points of an order from left to right, keeping as many as possible inside their bars.

use crate::consistency_checker::Operation;

/// The cost of a point outside its bar. It outweighs all smaller costs combined.
const OUTSIDE_COST: i64 = 100_000_000;
/// The cost of two points at the same time. It outweighs all smaller costs combined.
const COLLISION_COST: i64 = 1_000_000;
/// The cost of two points that are too close, per squared millisecond of missing room.
const CROWDING_COST: i64 = 1_000;
/// The room that two points on the same timeline need for their circles, in milliseconds.
const SAME_CLIENT_GAP: i64 = 8;
/// The room that two points on different timelines need, in milliseconds.
const OTHER_CLIENT_GAP: i64 = 4;

/// Returns a time of up to `end` milliseconds for each operation in `order`, minimizing the total
/// cost by dynamic programming.
pub fn point_times(order: &[Operation], end: i64) -> Vec<i64> {
    // For each possible time of the latest point, the minimum cost and the times that achieve it.
    let mut best_paths: Vec<(i64, Vec<i64>)> = vec![(0, Vec::new())];
    let mut client = None;

    for op in order {
        let min_gap = if client == Some(op.client) { SAME_CLIENT_GAP } else { OTHER_CLIENT_GAP };
        let best_ending_at = |at: i64| {
            let costs = best_paths.iter().map_while(|(cost, path)| {
                let gap = path.last().map_or(min_gap, |last| at - last);
                (gap >= 0).then(|| (cost + crowding_cost(gap, min_gap), path))
            });
            let (cost, path) = costs.min_by_key(|(cost, _)| *cost)?;
            Some((cost + distance_cost(op, at), [path.as_slice(), &[at]].concat()))
        };
        best_paths = (0..=end).filter_map(best_ending_at).collect();
        client = Some(op.client);
    }

    let best = best_paths.into_iter().min_by_key(|(cost, _)| *cost);
    best.map(|(_, path)| path).unwrap_or_default()
}

fn crowding_cost(gap: i64, min_gap: i64) -> i64 {
    if gap == 0 { COLLISION_COST } else { CROWDING_COST * (min_gap - gap).max(0).pow(2) }
}

/// Returns the cost of a point at time `at`, which grows with its distance from the bar's middle.
fn distance_cost(op: &Operation, at: i64) -> i64 {
    let from_middle = (2 * at - op.start - op.end).pow(2) / 4;
    if (op.start..=op.end).contains(&at) {
        return from_middle;
    }

    // Prefer to keep writes in place: a read that looks into the past is easier to picture.
    OUTSIDE_COST + i64::from(op.is_write) * COLLISION_COST + from_middle / 100
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::consistency_checker::edit::MIN_AXIS;
    use crate::consistency_checker::{Checker, LAB};
    use hb_sim::{History, link};

    /// Returns the point times and how many fall outside their bars.
    fn layout(run: &str) -> (Vec<i64>, usize) {
        let history = History::<Checker>::simulate(&link::decode_strict(&LAB, run).unwrap());
        let world = history.last();
        let ops = world.operations();
        let order = world.model.find_order(ops, world.checked_operations(), 0).unwrap();
        let order: Vec<_> = order.iter().map(|index| ops[*index]).collect();

        let times = point_times(&order, MIN_AXIS);
        let outside = order.iter().zip(&times);
        let outside = outside.filter(|(op, at)| !(op.start..=op.end).contains(at)).count();
        (times, outside)
    }

    #[test]
    fn points_leave_bars_only_if_not_linearizable() {
        assert_eq!(layout("scenario=linearizable"), (vec![10, 35, 60, 75, 85, 105], 0));

        for (run, expected) in [
            ("input=a:ry0:60-90,b:wy1:50-70,c:ry0:70-80", 0),
            ("model=sequential", 1),
            ("scenario=sequential", 2),
        ] {
            let (_, outside) = layout(run);
            assert_eq!(outside, expected, "{run}");
        }
    }
}
