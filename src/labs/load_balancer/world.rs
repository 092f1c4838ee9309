//! The world: two halls whose requests are all worked out at the beginning, and what is counted so far.

use std::sync::Arc;

use super::declaration::LAB;
use super::hall::{self, Request};
use super::params::Params;
use super::script::{self, Event};
use super::tally::Tally;
use super::{Metric, narration};
use hb_sim::prose::format_thousands;
use hb_sim::{
    Config, EventClass, History, Importance, Lab, Property, Queue, Violation, World, violated,
};

/// More errors than these are not to reach the customers of a hall.
const TOO_MANY: u64 = 20;

/// The world of the lab.
#[derive(Clone, Debug)]
pub struct LoadBalancer {
    params: Params,
    halls: Arc<[Vec<Request>; 2]>,
    tallies: [Tally; 2],
    queue: Queue<Event>,
}

impl LoadBalancer {
    /// What the run is set to.
    pub fn params(&self) -> &Params {
        &self.params
    }

    /// All requests of the run in the upper hall and in the lower, also those to come.
    pub fn halls(&self) -> &[Vec<Request>; 2] {
        &self.halls
    }

    /// What was counted in each since the beginning.
    pub fn tallies(&self) -> [Tally; 2] {
        self.tallies
    }

    /// Broken if in one of the halls more was counted than is allowed.
    fn at_most(&self, allowed: u64, count: fn(&Tally) -> u64, what: &str) -> Result<(), Violation> {
        let mut halls = self.params.rules.iter().zip(self.tallies.iter().map(count));
        match halls.find(|(_, count)| *count > allowed) {
            Some((rule, count)) => violated(format!(
                "{what} with {}: {}",
                rule.name(),
                format_thousands(count)
            )),
            None => Ok(()),
        }
    }
}

impl World for LoadBalancer {
    type Scheduled = Event;
    type Event = Event;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, seed: u64) -> Self {
        let params = Params::of(config);
        let arrivals = hall::arrivals(&params, seed);
        let halls = params
            .rules
            .map(|rule| hall::serve(&params, rule, &arrivals, seed));
        let mut queue = Queue::new();
        for (at, event) in script::events(&params, &halls) {
            queue.schedule(at, event);
        }
        Self {
            params,
            halls: Arc::new(halls),
            tallies: Default::default(),
            queue,
        }
    }

    fn queue(&self) -> &Queue<Event> {
        &self.queue
    }

    fn queue_mut(&mut self) -> &mut Queue<Event> {
        &mut self.queue
    }

    fn handle(&mut self, event: Event, _class: EventClass) -> Option<Event> {
        for (place, tally) in self.tallies.iter_mut().enumerate() {
            match &event {
                Event::Came(_, both) => tally.arrive(&both[place]),
                Event::Answered { hall, request, .. } if *hall == place => tally.answer(request),
                Event::Answered { .. } => {}
                Event::Passed(_, both) => tally.add(&both[place]),
            }
        }
        Some(event)
    }

    fn describe(&self, event: &Event) -> String {
        narration::sentence(&self.params, event)
    }

    fn importance(&self, event: &Event) -> Importance {
        match event {
            Event::Answered { request, .. } if request.fails => Importance::Setback,
            Event::Came(_, both) if both.iter().any(|one| one.is_misplaced) => {
                Importance::Milestone
            }
            _ => Importance::Normal,
        }
    }

    fn outcome(&self) -> Option<String> {
        Some(narration::outcome(&self.params, &self.tallies))
    }

    fn properties() -> &'static [Property<Self>] {
        PROMISES
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        let world = history.last();
        let [upper, lower] = &world.tallies;
        let mean = |tally: &Tally| Some(tally.mean()?.0 as f64 / 1_000.0);
        Some(match metric {
            Metric::UpperMean => mean(upper)?,
            Metric::LowerMean => mean(lower)?,
            Metric::Times => mean(upper)? / mean(lower).filter(|mean| *mean > 0.0)?,
            Metric::UpperWorst => (upper.worst.0 / 1_000) as f64,
            Metric::LowerLast => *lower.got.get(usize::from(world.params.servers) - 1)? as f64,
            Metric::LowerFailed => lower.failed as f64,
        })
    }
}

/// What one would like of a balancer, in both halls.
const PROMISES: &[Property<LoadBalancer>] = &[
    Property::new("idle-first", "No queueing while a server is idle")
        .description("No request is queued while another server is idle. This requires live load data for every server, or a shared queue.")
        .check(|world| world.at_most(0, |tally| tally.misplaced, "requests queued while a server was idle")),
    Property::new("few-errors", "Errors are contained")
        .description("At most 20 requests fail in each pool.")
        .check(|world| world.at_most(TOO_MANY, |tally| tally.failed, "failed requests")),
];
