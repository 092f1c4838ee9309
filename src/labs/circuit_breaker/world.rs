//! The world: a run that is worked out at its beginning, and played frame by frame.

use std::sync::Arc;

use super::breaker::State;
use super::declaration::LAB;
use super::frame::{Cause, Frame};
use super::params::Params;
use super::{Metric, narration, shop};
use hb_sim::{
    Config, EventClass, History, Importance, Lab, Micros, Property, Queue, World, violated,
};

/// More dates are not to be refused when `delivery` is well again: those of one second.
pub(super) const NEEDLESS: u32 = 100;

/// The world of the lab.
#[derive(Clone, Debug)]
pub struct Chain {
    params: Params,
    frames: Arc<[Frame]>,
    /// So many of them have happened.
    played: usize,
    queue: Queue<()>,
}

impl Chain {
    /// What the run is set to.
    pub fn params(&self) -> &Params {
        &self.params
    }

    /// All frames of the run, also those to come.
    pub fn frames(&self) -> &[Frame] {
        &self.frames
    }

    /// The frames so far; the normal day is always among them.
    pub fn past(&self) -> &[Frame] {
        self.frames.get(..self.played.max(1)).unwrap_or_default()
    }

    /// The shop as it is now.
    pub fn now(&self) -> Frame {
        self.past().last().copied().unwrap_or_default()
    }

    fn plan_next(&mut self) {
        if let Some(next) = self.frames.get(self.played) {
            self.queue.schedule(next.at, ());
        }
    }
}

impl World for Chain {
    type Scheduled = ();
    type Event = Frame;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, seed: u64) -> Self {
        let params = Params::of(config);
        let mut world = Self {
            frames: shop::frames(&params, seed).into(),
            params,
            played: 0,
            queue: Queue::new(),
        };
        world.plan_next();
        world
    }

    fn queue(&self) -> &Queue<()> {
        &self.queue
    }

    fn queue_mut(&mut self) -> &mut Queue<()> {
        &mut self.queue
    }

    fn handle(&mut self, (): (), _class: EventClass) -> Option<Frame> {
        self.played += 1;
        self.plan_next();
        Some(self.now())
    }

    fn describe(&self, frame: &Frame) -> String {
        narration::sentence(&self.params, frame)
    }

    fn importance(&self, frame: &Frame) -> Importance {
        match frame.cause {
            Cause::Look(shop::LOOKS) => Importance::Normal,
            Cause::Look(_) => Importance::Routine,
            Cause::Trouble => Importance::Fault,
            Cause::Full(_) => Importance::Setback,
            Cause::Bulkhead | Cause::Timeout => Importance::Normal,
            Cause::Judged(_) | Cause::Trials | Cause::Well => Importance::Milestone,
        }
    }

    fn outcome(&self) -> Option<String> {
        Some(narration::outcome(&self.params, &self.now()))
    }

    fn properties() -> &'static [Property<Self>] {
        PROMISES
    }

    fn explained_violations(history: &History<Self>, at: Micros) -> &'static [&'static str] {
        match history.world_at(at).now().queued() {
            0 => &[],
            _ => &["stays-there"],
        }
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        let (frames, last) = (history.last().frames(), history.last().now());
        let opens =
            |one: &&Frame| matches!(one.cause, Cause::Judged(_)) && one.state == State::Open;
        let number = match metric {
            Metric::Pages => last.pages.all(),
            Metric::Held => last.held(),
            Metric::Queued => last.queued(),
            Metric::TimedOut => last.pages.timed_out,
            Metric::Needless => last.pages.needless,
            Metric::Opened => frames.iter().filter(opens).map(|_| 1).sum(),
        };
        Some(number.into())
    }
}

/// What the lab promises.
const PROMISES: &[Property<Chain>] = &[
    Property::new("stays-there", "No cascading failure")
        .description("No page has to queue for a worker in web or product.")
        .check(|world| match world.now().queued() {
            0 => Ok(()),
            _ => {
                violated("the workers were exhausted, so even pages that need no date had to queue")
            }
        }),
    Property::new("dates-return", "Delivery dates return")
        .description(
            "After delivery recovers, at most 100 calls (one second’s worth) are rejected.",
        )
        .skip_reason(|world: &Chain| {
            let Params {
                well_at, length, ..
            } = world.params;
            (well_at >= length).then_some("Delivery doesn’t recover in this run.")
        })
        .check(|world| match world.now().pages.needless {
            ..=NEEDLESS => Ok(()),
            count => violated(format!(
                "{count} calls were rejected after delivery had recovered"
            )),
        }),
];
