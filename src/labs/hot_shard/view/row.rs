//! A row of buckets: the hottest key at the bottom, the crowd on it, and above the rim what is refused.

use leptos::prelude::*;

use crate::hot_shard::Loads;
use hb_kit::draw::drawing::path;
use hb_kit::draw::scale::ratio;

/// From one stripe to the next, in what is refused.
const STRIPE: f64 = 4.0;

/// The shards, and where they stand in a drawing.
pub(super) struct Row<'a> {
    pub loads: &'a Loads,
    pub left: f64,
    pub right: f64,
    pub floor: f64,
    /// How high a bucket is.
    pub rim: f64,
    /// So many times that is drawn; a column that is higher ends in a point.
    pub most: f64,
}

impl Row<'_> {
    /// How high so many requests stand.
    pub(super) fn y(&self, requests: u32) -> f64 {
        self.floor - self.rim * self.filled(requests).min(self.most)
    }

    /// The left and the right side of a bucket, counted from 0.
    pub(super) fn sides(&self, place: u32) -> (f64, f64) {
        let count = i64::try_from(self.loads.shards.len()).unwrap_or(1);
        let each = (self.right - self.left) * ratio(1, count);
        let (from, gap) = (self.left + each * f64::from(place), (each * 0.13).min(3.0));
        (from + gap, from + each - gap)
    }

    /// All buckets; what is of one kind is one path.
    pub(super) fn draw(&self) -> Vec<AnyView> {
        let [mut crowd, mut hot, mut over, mut stripes, mut walls] = [const { String::new() }; 5];
        let (floor, rim) = (self.floor, self.floor - self.rim);
        for (place, load) in (0..).zip(&self.loads.shards) {
            let (from, to) = self.sides(place);
            let block =
                |low: f64, high: f64| format!("M{from:.1} {low:.1}V{high:.1}H{to:.1}V{low:.1}z");
            let (key, top) = (self.y(load.hot).max(rim), self.y(load.all));
            hot += &block(floor, key);
            crowd += &block(key, top.max(rim));
            walls += &format!("M{from:.1} {rim}V{floor}H{to:.1}V{rim}");
            if load.all <= self.loads.limit {
                continue;
            }
            let point = if self.filled(load.all) > self.most {
                7.0
            } else {
                0.0
            };
            over += &format!(
                "M{from:.1} {rim}V{top:.1}L{:.1} {:.1}L{to:.1} {top:.1}V{rim}z",
                from.midpoint(to),
                top - point
            );
            let heights = (1..).map(|stripe: u32| rim - STRIPE * f64::from(stripe));
            stripes.extend(
                heights
                    .take_while(|y| *y > top)
                    .map(|y| format!("M{from:.1} {y}H{to:.1}")),
            );
        }
        vec![
            path("hot-shard-crowd", crowd),
            path("hot-shard-hot", hot),
            path("hot-shard-walls", walls),
            path("hot-shard-over", over),
            path("hot-shard-stripes", stripes),
        ]
    }

    fn filled(&self, requests: u32) -> f64 {
        ratio(requests.into(), self.loads.limit.into())
    }
}
