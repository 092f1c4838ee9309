//! The world: one second of requests, told in tenths. A shard takes what it can do in a second, and refuses the rest.

use serde::Serialize;

use super::Metric;
use super::declaration::LAB;
use super::loads::Loads;
use super::params::Params;
use hb_sim::prose::format_thousands;
use hb_sim::{
    Config, EventClass, History, Importance, Lab, Micros, Property, Queue, Violation, World,
    violated,
};
use hb_theory::stats::percent;

/// The world of the lab.
#[derive(Clone, Debug)]
pub struct HotShard {
    params: Params,
    seed: u64,
    second: Loads,
    /// How many tenths of the second are over.
    tenths: u32,
    queue: Queue<u32>,
}

/// Another tenth of the second is over; all is counted from its beginning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Event {
    /// The shard that was asked most, from 1.
    pub fullest: u32,
    /// Its requests.
    pub asked: u32,
    /// Of these, those for the hottest key.
    pub hot: u32,
    /// The requests of a shard on average.
    pub mean: u32,
    /// How many were refused, by all shards.
    pub refused: u32,
}

impl HotShard {
    /// What the run is set to.
    pub fn params(&self) -> &Params {
        &self.params
    }

    /// What the shards were asked so far.
    pub fn loads(&self) -> Loads {
        self.second.after(self.tenths)
    }

    /// What they would have been asked so far under another setting.
    pub fn loads_with(&self, params: &Params) -> Loads {
        Loads::of(params, self.seed).after(self.tenths)
    }
}

impl World for HotShard {
    type Scheduled = u32;
    type Event = Event;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, seed: u64) -> Self {
        let params = Params::of(config);
        let mut queue = Queue::new();
        for tenths in 1..=10_u32 {
            queue.schedule(Micros::from_millis(u64::from(tenths) * 100), tenths);
        }
        Self {
            second: Loads::of(&params, seed),
            params,
            seed,
            tenths: 0,
            queue,
        }
    }

    fn queue(&self) -> &Queue<u32> {
        &self.queue
    }

    fn queue_mut(&mut self) -> &mut Queue<u32> {
        &mut self.queue
    }

    fn handle(&mut self, tenths: u32, _class: EventClass) -> Option<Event> {
        self.tenths = tenths;
        let loads = self.loads();
        let (fullest, load) = loads.fullest();
        Some(Event {
            fullest,
            asked: load.all,
            hot: load.hot,
            mean: loads.mean(),
            refused: loads.refused(),
        })
    }

    fn describe(&self, event: &Event) -> String {
        let [asked, hot, mean, refused] = [event.asked, event.hot, event.mean, event.refused]
            .map(|count| format_thousands(count.into()));
        let hot = if event.hot > 0 {
            format!(", {hot} of them for one key")
        } else {
            String::new()
        };
        let refused = if event.refused > 0 {
            format!(" Throttled so far: {refused}.")
        } else {
            String::new()
        };
        format!(
            "Shard {} has received {asked} requests{hot}; the mean is {mean}.{refused}",
            event.fullest
        )
    }

    fn importance(&self, event: &Event) -> Importance {
        if event.refused > 0 {
            Importance::Setback
        } else {
            Importance::Normal
        }
    }

    fn outcome(&self) -> Option<String> {
        let loads = self.loads();
        let when = match self.tenths {
            0 => {
                return Some(
                    "The run is starting. No shard has received a request yet.".to_owned(),
                );
            }
            10 => "",
            _ => " so far",
        };
        let refused = match loads.refused() {
            0 => format!("nothing throttled{when}"),
            count => format!("{} throttled{when}", format_thousands(count.into())),
        };
        Some(format!(
            "With {} sharding, the hottest shard is at {}% of capacity (mean {}%): {refused}.",
            self.params.scheme.name(),
            format_thousands(loads.percent(loads.fullest().1.all).into()),
            format_thousands(loads.percent(loads.mean()).into())
        ))
    }

    fn properties() -> &'static [Property<Self>] {
        PROMISES
    }

    fn explained_violations(history: &History<Self>, at: Micros) -> &'static [&'static str] {
        match all_served(&history.world_at(at)) {
            Ok(()) => &[],
            Err(_) => &["all-served"],
        }
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        let world = history.last();
        let loads = &world.second;
        Some(match metric {
            Metric::Fullest => loads.fullest().1.all as f64,
            Metric::FullestPercent => {
                percent(loads.fullest().1.all.into(), world.params.limit.into())?
            }
            Metric::Total => loads.total() as f64,
            Metric::Refused => loads.refused() as f64,
            Metric::Scanned => world.params.scanned() as f64,
        })
    }
}

/// What the lab promises.
const PROMISES: &[Property<HotShard>] = &[Property::new("all-served", "No request is throttled")
    .description("No shard receives more requests per second than it can handle.")
    .check(all_served)];

fn all_served(world: &HotShard) -> Result<(), Violation> {
    let loads = world.loads();
    match loads.refused() {
        0 => Ok(()),
        _ => violated(format!(
            "shard {} is over capacity and throttling requests",
            loads.fullest().0
        )),
    }
}
