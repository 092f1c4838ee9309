//! The world: a departure that is worked out at its beginning, and told as s3, registry and callers act.

use std::sync::Arc;

use serde::Serialize;

use super::declaration::LAB;
use super::departure::Departure;
use super::params::Params;
use super::tally::Tally;
use super::{Metric, narration};
use hb_sim::{
    Config, EventClass, History, Importance, Lab, Micros, Property, Queue, Violation, World,
    violated,
};

/// The world of the lab.
#[derive(Clone, Debug)]
pub struct Discovery {
    departure: Arc<Departure>,
    queue: Queue<Step>,
}

/// What is going to happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Step {
    /// The registry takes s3 off the list.
    Unlisted,
    /// s3 answers no more.
    Stops,
    /// The caller at that place fetches a list without s3.
    Learns(usize),
    /// A second is over in which s3 was on the list.
    Second,
    /// All is over.
    End,
}

/// What happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Event {
    /// What it was.
    pub step: Step,
    /// What had come of the requests by then: of the caller's own where one learns, else of all.
    pub tally: Tally,
}

impl Discovery {
    /// All that happens in the run, also what is to come.
    pub fn departure(&self) -> &Departure {
        &self.departure
    }

    /// What was counted by now.
    pub fn tally(&self) -> Tally {
        Tally::of(&self.departure, self.queue.now())
    }

    /// How many callers still send to s3.
    pub fn senders(&self) -> u64 {
        let (callers, now) = (self.departure.callers.iter(), self.queue.now());
        callers.map(|caller| u64::from(now < caller.quits)).sum()
    }
}

impl World for Discovery {
    type Scheduled = Step;
    type Event = Event;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, seed: u64) -> Self {
        let departure = Arc::new(Departure::of(Params::of(config), seed));
        let mut queue = Queue::new();
        queue.schedule(departure.unlisted, Step::Unlisted);
        queue.schedule(departure.stops, Step::Stops);
        for (place, caller) in departure.callers.iter().enumerate() {
            queue.schedule(caller.learns, Step::Learns(place));
        }
        // Until the registry knows, nobody does anything new, and requests fail all the same.
        let seconds = (1..).map(Micros::from_secs);
        for at in seconds.take_while(|at| *at < departure.unlisted) {
            queue.schedule(at, Step::Second);
        }
        queue.schedule(departure.end(), Step::End);
        Self { departure, queue }
    }

    fn queue(&self) -> &Queue<Step> {
        &self.queue
    }

    fn queue_mut(&mut self) -> &mut Queue<Step> {
        &mut self.queue
    }

    fn handle(&mut self, step: Step, _class: EventClass) -> Option<Event> {
        let callers = match step {
            Step::Learns(place) => self.departure.callers.get(place..=place)?,
            _ => &self.departure.callers,
        };
        let tally = Tally::among(&self.departure, callers, self.queue.now());
        Some(Event { step, tally })
    }

    fn describe(&self, event: &Event) -> String {
        narration::sentence(&self.departure, event)
    }

    fn importance(&self, event: &Event) -> Importance {
        match event.step {
            Step::Stops => Importance::Fault,
            Step::Unlisted => Importance::Milestone,
            Step::Learns(_) | Step::Second | Step::End => Importance::Normal,
        }
    }

    fn outcome(&self) -> Option<String> {
        Some(narration::outcome(self))
    }

    fn properties() -> &'static [Property<Self>] {
        PROMISES
    }

    fn explained_violations(history: &History<Self>, at: Micros) -> &'static [&'static str] {
        let mut verdicts = history.verdicts().iter();
        match verdicts.any(|one| one.id == NOTHING_LOST && one.violation_by(at).is_some()) {
            true => &[NOTHING_LOST],
            false => &[],
        }
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        let (tally, departure) = (history.last().tally(), history.last().departure());
        let number = match metric {
            Metric::Lost => tally.lost(),
            Metric::InVain => tally.in_vain,
            Metric::CutOff => tally.cut_off,
            Metric::Release => tally.lost() * departure.params.instances,
            Metric::Unlisted => departure.unlisted.0 / 1_000,
        };
        Some(number as f64)
    }
}

/// The promise that the outcome is about.
pub(super) const NOTHING_LOST: &str = "nothing-lost";

/// What one would like of a departure. Callers that repeat keep the first without the second.
const PROMISES: &[Property<Discovery>] = &[
    Property::new(NOTHING_LOST, "No lost requests")
        .description("Every request is served, either by s3 or by another instance.")
        .check(|world| none(world.tally().lost(), "lost")),
    Property::new("somebody-there", "No requests to a dead address")
        .description("No request is sent to s3 after it stops responding.")
        .check(|world| none(world.tally().in_vain, "sent to a dead address")),
];

fn none(count: u64, what: &str) -> Result<(), Violation> {
    match count {
        0 => Ok(()),
        _ => violated(format!("{} {what}", narration::requests_are(count))),
    }
}
