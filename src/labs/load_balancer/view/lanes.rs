//! Where things stand in the picture of the halls: a lane for each server, its work at the foot of it, and
//! those who wait heaped on that.

use crate::load_balancer::{LoadBalancer, Request, Rule};
use hb_kit::draw::drawing::push_command;
use hb_kit::draw::scale::{Scale, TimeScale};
use hb_sim::Micros;

/// Where the first column stands.
const FIRST: u16 = 20;
pub(super) const LEFT: f64 = FIRST as f64;
pub(super) const RIGHT: f64 = 322.0;
/// The height of a hall's lanes together, and where those of each hall begin.
pub(super) const HALL: f64 = 130.0;
pub(super) const TOPS: [f64; 2] = [40.0, 196.0];
/// So much of a long run is seen at a time.
const PAGE: Micros = Micros::from_secs(20);
/// A short run has at least this much time, so that a slower server has longer blocks.
const SHORTEST: Micros = Micros::from_millis(1_275);
/// The heaps are looked at in so many columns, one for each unit of the drawing.
const COLUMNS: u16 = 302;

/// The stretch of time that is seen while the reader looks at a moment.
pub(super) fn axis(world: &LoadBalancer, end: Micros, at: Micros) -> TimeScale {
    let (from, to) = if world.params().is_short() {
        (Micros::ZERO, end.max(SHORTEST))
    } else {
        let from = Micros(at.min(end).0.saturating_sub(1) / PAGE.0 * PAGE.0);
        (from, from.plus(PAGE))
    };
    Scale::linear((from, to), (LEFT, RIGHT))
}

/// The lanes of one hall.
#[derive(Clone, Copy, Debug)]
pub(super) struct Lanes {
    top: f64,
    /// Whether there is one more above the servers', for the queue of all.
    pub has_queue: bool,
    /// The height of a lane.
    pub height: f64,
    /// The height of the work at its foot.
    pub work: f64,
}

impl Lanes {
    pub(super) fn of(world: &LoadBalancer, hall: usize) -> Self {
        let params = world.params();
        let has_queue = params.rules[hall] == Rule::Queue;
        let height = HALL / f64::from(params.servers + u16::from(has_queue));
        let work = if params.is_short() {
            (height / 2.0).min(15.0)
        } else {
            2.0
        };
        Self {
            top: TOPS[hall],
            has_queue,
            height,
            work,
        }
    }

    /// The foot of a lane, counted from the top.
    pub(super) fn foot(&self, lane: u16) -> f64 {
        self.top + self.height * f64::from(lane + 1)
    }

    /// The lane of a server.
    pub(super) fn lane(&self, server: u16) -> u16 {
        server + u16::from(self.has_queue)
    }

    /// How many wait in each lane and column.
    pub(super) fn waiting(&self, requests: &[Request], axis: &TimeScale) -> Vec<Vec<i32>> {
        count(requests, axis, |one| {
            let lane = if self.has_queue { 0 } else { one.server };
            (lane, one.arrival, one.begins)
        })
    }

    /// The same for those who are worked on: none or one.
    pub(super) fn working(&self, requests: &[Request], axis: &TimeScale) -> Vec<Vec<i32>> {
        count(requests, axis, |one| {
            (self.lane(one.server), one.begins, one.ends)
        })
    }

    /// Counts as areas that stand `lift` above the foot of their lanes, `unit` high for each one counted.
    pub(super) fn areas(&self, counts: &[Vec<i32>], lift: f64, unit: f64) -> String {
        let mut path = String::new();
        for (lane, counts) in (0..).zip(counts) {
            let foot = self.foot(lane) - lift;
            let height = |count: i32| foot - unit * f64::from(count);
            let mut before = 0;
            for (x, count) in (FIRST..).zip(counts.iter().copied().chain([0])) {
                match before {
                    _ if count == before => continue,
                    0 => push_command(&mut path, 'M', &[x.into(), foot]),
                    _ => push_command(&mut path, 'H', &[x.into()]),
                }
                push_command(&mut path, 'V', &[height(count)]);
                before = count;
            }
        }
        path
    }

    /// A stroke for each error.
    pub(super) fn errors(&self, requests: &[Request], axis: &TimeScale) -> String {
        let failed = requests
            .iter()
            .filter(|one| one.fails && axis.contains(one.ends));
        let height = (self.height - 3.0).min(15.0);
        let stroke = |one: &Request| {
            format!(
                "M{:.1} {:.1}v-{height:.1}",
                axis.map(one.ends),
                self.foot(self.lane(one.server))
            )
        };
        failed.map(stroke).collect()
    }
}

/// For each lane, how many of the requests' stretches of time cover the beginning of each column.
fn count(
    requests: &[Request],
    axis: &TimeScale,
    stretch: impl Fn(&Request) -> (u16, Micros, Micros),
) -> Vec<Vec<i32>> {
    let length = axis.max().minus(axis.min()).0.max(1);
    let column = |at: Micros| {
        let column = (at.minus(axis.min()).0 * u64::from(COLUMNS)).div_ceil(length);
        usize::try_from(column).unwrap_or(usize::MAX)
    };
    let mut lanes: Vec<Vec<i32>> = Vec::new();
    // First what changes at each column, then the sums.
    for (lane, from, to) in requests
        .iter()
        .map(stretch)
        .filter(|(_, _, to)| *to > axis.min())
    {
        let lane = usize::from(lane);
        while lanes.len() <= lane {
            lanes.push(vec![0; COLUMNS.into()]);
        }
        for (at, change) in [(from, 1), (to, -1)] {
            if let Some(count) = lanes[lane].get_mut(column(at)) {
                *count += change;
            }
        }
    }
    for lane in &mut lanes {
        let mut sum = 0;
        for count in lane {
            sum += *count;
            *count = sum;
        }
    }
    lanes
}

/// How high one who waits is drawn, so that the most fit into `room`.
pub(super) fn unit(room: f64, most: i32) -> f64 {
    (room / f64::from(most.max(1))).min(5.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::load_balancer::LAB;
    use hb_sim::{History, Run};

    #[test]
    fn in_turns_up_to_two_wait_for_the_slow_disk_and_nobody_waits_elsewhere() {
        let history = History::<LoadBalancer>::simulate(&Run::new(&LAB));
        let world = history.last();
        let axis = axis(world, history.end(), Micros::END);
        let most = |hall: usize| -> Vec<i32> {
            let waiting = Lanes::of(world, hall).waiting(&world.halls()[hall], &axis);
            waiting
                .iter()
                .map(|lane| *lane.iter().max().unwrap())
                .collect()
        };
        assert_eq!((most(0), most(1)), (vec![0, 0, 0, 2], vec![0; 4]));
    }
}
