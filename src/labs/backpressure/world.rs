//! The world: a run whose requests are all worked out at its beginning, told in twenty stretches.

use std::sync::Arc;

use serde::Serialize;

use super::Metric;
use super::declaration::LAB;
use super::line::{self, Request};
use super::params::Params;
use super::tally::Tally;
use hb_sim::prose::format_thousands;
use hb_sim::{
    Config, EventClass, History, Importance, Lab, Micros, Property, Queue, Violation, World,
    violated,
};
use hb_theory::stats::percent;

/// In so many stretches a run is told.
const STRETCHES: usize = 20;
/// More than so many are not to wait: that is the work of ten seconds.
const TOO_MANY: u64 = 1_000;

/// The world of the lab.
#[derive(Clone, Debug)]
pub struct Backpressure {
    params: Params,
    requests: Arc<[Request]>,
    /// What each stretch of the run comes to.
    stretches: Arc<[Tally]>,
    queue: Queue<Planned>,
}

/// What is going to happen.
#[derive(Clone, Copy, Debug)]
pub enum Planned {
    /// The burst comes.
    Burst,
    /// The stretch of that number is over.
    Stretch(usize),
}

/// What happened.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub enum Event {
    /// So many requests came at once.
    Burst(usize),
    /// A stretch of that length is over.
    Passed(Micros, Tally),
}

impl Backpressure {
    /// What the run is set to.
    pub fn params(&self) -> &Params {
        &self.params
    }

    /// All requests of the run, also those to come.
    pub fn requests(&self) -> &Arc<[Request]> {
        &self.requests
    }

    /// What was counted since the beginning.
    pub fn tally(&self) -> Tally {
        let (now, length) = (self.queue.now(), self.stretch().0);
        // It is asked for after every event, and nearly all of them end a stretch.
        match usize::try_from(now.0 / length) {
            Ok(passed) if now.0.is_multiple_of(length) => {
                let passed = self.stretches.iter().take(passed);
                passed.fold(Tally::default(), Tally::and)
            }
            _ => Tally::of(&self.requests, Micros::ZERO, now),
        }
    }

    /// The length of a stretch.
    fn stretch(&self) -> Micros {
        stretch_of(&self.params)
    }
}

fn stretch_of(params: &Params) -> Micros {
    Micros(params.length.0 / STRETCHES as u64)
}

impl World for Backpressure {
    type Scheduled = Planned;
    type Event = Event;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, seed: u64) -> Self {
        let params = Params::of(config);
        let requests = line::requests(&params, seed);
        let mut world = Self {
            stretches: Tally::of_stretches(&requests, stretch_of(&params), STRETCHES).into(),
            requests: requests.into(),
            params,
            queue: Queue::new(),
        };
        if world.params.burst > 0 {
            let at = world.params.burst_at();
            world.queue.schedule(at, Planned::Burst);
        }
        for number in 1..=STRETCHES {
            let at = Micros(world.stretch().0 * number as u64);
            world.queue.schedule(at, Planned::Stretch(number));
        }
        world
    }

    fn queue(&self) -> &Queue<Planned> {
        &self.queue
    }

    fn queue_mut(&mut self) -> &mut Queue<Planned> {
        &mut self.queue
    }

    fn handle(&mut self, planned: Planned, _class: EventClass) -> Option<Event> {
        Some(match planned {
            Planned::Burst => Event::Burst(self.params.burst),
            Planned::Stretch(number) => {
                Event::Passed(self.stretch(), *self.stretches.get(number - 1)?)
            }
        })
    }

    fn describe(&self, event: &Event) -> String {
        match event {
            Event::Burst(count) => format!("A burst of {count} requests arrives."),
            Event::Passed(length, tally) => passed(*length, tally),
        }
    }

    fn importance(&self, event: &Event) -> Importance {
        match event {
            Event::Burst(_) => Importance::Fault,
            Event::Passed(..) => Importance::Normal,
        }
    }

    fn outcome(&self) -> Option<String> {
        Some(outcome(&self.params, &self.tally()))
    }

    fn properties() -> &'static [Property<Self>] {
        PROMISES
    }

    fn explained_violations(history: &History<Self>, at: Micros) -> &'static [&'static str] {
        match keeps_up(&history.world_at(at)) {
            Ok(()) => &[],
            Err(_) => &["keeps-up"],
        }
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        let tally = history.last().tally();
        Some(match metric {
            Metric::MeanLatency => tally.mean()?.0 as f64 / 1_000.0,
            Metric::LatencyRatio => tally.mean()?.0 as f64 / history.last().params.work().0 as f64,
            Metric::InTime => percent(tally.in_time, tally.arrived)?,
            Metric::Rejected => percent(tally.refused, tally.arrived)?,
            Metric::Waiting => tally.waiting as f64,
        })
    }
}

/// What the lab promises.
const PROMISES: &[Property<Backpressure>] = &[Property::new("keeps-up", "The workers keep up")
    .description("The queue never exceeds 1,000 requests, or ten seconds of work.")
    .check(keeps_up)];

fn keeps_up(world: &Backpressure) -> Result<(), Violation> {
    match world.tally().waiting {
        ..=TOO_MANY => Ok(()),
        waiting => violated(format!("{} requests are queued", format_thousands(waiting))),
    }
}

fn passed(length: Micros, tally: &Tally) -> String {
    let took = match tally.mean() {
        Some(mean) => format!(", with a mean latency of {}", mean.rounded()),
        None => String::new(),
    };
    let refused = match tally.refused {
        0 => String::new(),
        count => format!(" Rejected: {}.", format_thousands(count)),
    };
    format!(
        "In the last {length}, {} requests arrived and {} completed{took}.{refused} Queued: {}.",
        format_thousands(tally.arrived),
        format_thousands(tally.answered),
        format_thousands(tally.waiting)
    )
}

/// What came of it, in a sentence.
fn outcome(params: &Params, tally: &Tally) -> String {
    let (Some(mean), Some(wait)) = (tally.mean(), tally.mean_wait()) else {
        return "No latency measurements yet.".to_owned();
    };
    let refused = match tally.refused {
        0 => String::new(),
        count => format!("; {}% are rejected", tally.percent(count).max(1)),
    };
    if params.load < 100 && tally.waiting <= TOO_MANY {
        return format!(
            "Mean latency is {}, including {} in the queue{refused}.",
            mean.rounded(),
            wait.rounded()
        );
    }
    format!(
        "Overloaded: {}% of requests are served within 1 s{refused}. Queue length: {}.",
        tally.percent(tally.in_time),
        format_thousands(tally.waiting)
    )
}
