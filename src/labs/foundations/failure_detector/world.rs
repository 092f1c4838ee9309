//! The lab's world: heartbeats and a crash, computed up front and replayed event by event.

use std::sync::Arc;

use serde::Serialize;

use super::declaration::LAB;
use super::heartbeats::Heartbeats;
use super::invariants::INVARIANTS;
use super::outcome::Outcome;
use super::params::{Params, send_time};
use super::trace::{DetectorTrace, format_detection_time, format_seconds};
use super::{Metric, offers};
use hb_sim::{
    ActionTarget, Config, EventClass, Explanation, History, Importance, Lab, Micros, Offer,
    Property, Queue, Run, World,
};

/// The state of a run, as the monitor's view of the server is replayed from the trace.
#[derive(Clone, Debug)]
pub struct FailureDetector {
    params: Params,
    trace: Arc<DetectorTrace>,
    /// The number of times so far that the server was suspected while alive.
    pub(super) false_alarms: u64,
    pub(super) has_crashed: bool,
    /// The detection time, once the crash has been detected.
    pub(super) detection_time: Option<Micros>,
    queue: Queue<Event>,
}

/// An event in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Event {
    /// A heartbeat arrives.
    Heartbeat {
        /// The heartbeat's sequence number.
        number: u64,
        /// How long the monitor will wait for the next heartbeat.
        wait: Micros,
        /// How long the server had been suspected, if at all.
        suspected: Option<Micros>,
    },
    /// The heartbeat with this sequence number arrives too late and is ignored.
    Outdated(u64),
    /// The heartbeat with this sequence number is lost.
    Lost(u64),
    /// The server pauses for this duration.
    Paused(Micros),
    /// The monitor suspects the server after a gap of this length, although the server is alive.
    FalseAlarm(Micros),
    /// The monitor suspects the server after a gap of this length. The server has crashed, but a
    /// heartbeat is still in flight.
    Suspected(Micros),
    /// The server crashes.
    Crashed,
    /// The server becomes permanently suspected, this long after the crash.
    Detected(Micros),
}

impl FailureDetector {
    /// Returns the run's parameters.
    pub fn params(&self) -> &Params {
        &self.params
    }

    /// Returns whether the monitor has waited from one heartbeat to the next.
    pub(super) fn has_finished_gap(&self) -> bool {
        self.trace.gaps.get(1).is_some_and(|second| second.from <= self.queue.now())
    }

    /// Returns the trace of the whole run, including future gaps.
    pub fn trace(&self) -> &DetectorTrace {
        &self.trace
    }
}

impl World for FailureDetector {
    type Scheduled = Event;
    type Event = Event;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, seed: u64) -> Self {
        let params = Params::from_config(config);
        let heartbeats = Heartbeats::simulate(&params, seed);
        let trace = DetectorTrace::simulate(&params, &heartbeats);

        let mut queue = Queue::new();
        schedule_heartbeats(&mut queue, &params, &heartbeats, &trace);
        schedule_suspicions(&mut queue, &trace);

        Self {
            params,
            trace: Arc::new(trace),
            false_alarms: 0,
            has_crashed: false,
            detection_time: None,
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
        match event {
            Event::FalseAlarm(_) => self.false_alarms += 1,
            Event::Crashed => self.has_crashed = true,
            Event::Detected(elapsed) => self.detection_time = Some(elapsed),
            _ => {}
        }
        Some(event)
    }

    fn describe(&self, event: &Event) -> String {
        match *event {
            Event::Heartbeat { number, wait, suspected } => {
                let cleared = suspected.map_or(String::new(), |length| {
                    format!(" and clears the suspicion after {}", format_seconds(length))
                });
                format!(
                    "Heartbeat {number} arrives{cleared}. The monitor waits up to {} for the next \
                     one.",
                    format_seconds(wait)
                )
            }
            Event::Outdated(number) => {
                format!("Heartbeat {number} arrives too late and is ignored.")
            }
            Event::Lost(number) => format!("Heartbeat {number} is lost."),
            Event::Paused(length) => format!("The server pauses for {length}."),
            Event::FalseAlarm(wait) => {
                format!(
                    "False alarm: the monitor suspects the server after {} of silence, but the \
                     server is alive.",
                    format_seconds(wait)
                )
            }
            Event::Suspected(wait) => format!(
                "The monitor suspects the server after {} of silence, but one last heartbeat is \
                 still in flight.",
                format_seconds(wait)
            ),
            Event::Crashed => "The server crashes.".to_owned(),
            Event::Detected(Micros::ZERO) => {
                "The monitor already suspects the server, and the suspicion is now correct."
                    .to_owned()
            }
            Event::Detected(elapsed) => format!(
                "After {} of silence, the monitor permanently suspects the server, {} after the \
                 crash.",
                format_seconds(self.trace.final_gap().timeout()),
                format_detection_time(elapsed)
            ),
        }
    }

    fn importance(&self, event: &Event) -> Importance {
        match event {
            Event::Heartbeat { suspected: None, .. } => Importance::Routine,
            Event::Heartbeat { .. } | Event::Outdated(_) | Event::Suspected(_) => {
                Importance::Normal
            }
            Event::Lost(_) | Event::Paused(_) | Event::Crashed => Importance::Fault,
            Event::FalseAlarm(_) => Importance::Setback,
            Event::Detected(_) => Importance::Milestone,
        }
    }

    fn explain(history: &History<Self>, at: Micros) -> Option<Explanation> {
        Some(Outcome::at(history, at).explain())
    }

    fn offers(&self, run: &Run, selection: ActionTarget) -> Vec<Offer> {
        offers::of(run, selection)
    }

    fn properties() -> &'static [Property<Self>] {
        INVARIANTS
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        let world = history.last();
        let value = match metric {
            Metric::FalseAlarms => world.false_alarms,
            Metric::DetectionTime => world.detection_time?.0 / 1_000,
            Metric::FinalTimeout => world.trace.final_gap().timeout().0 / 1_000,
        };
        Some(value as f64)
    }
}

/// Schedules heartbeat arrivals and losses, and the server's pause and crash.
fn schedule_heartbeats(
    queue: &mut Queue<Event>,
    params: &Params,
    heartbeats: &Heartbeats,
    trace: &DetectorTrace,
) {
    let mut gaps = trace.gaps.iter().peekable();
    // How long the server was suspected in the gap that the next accepted heartbeat ends.
    let mut suspected = None;

    for arrival in &heartbeats.arrivals {
        let number = arrival.seq;
        let Some(gap) = gaps.next_if(|next| next.seq == number) else {
            queue.schedule(arrival.at, Event::Outdated(number));
            continue;
        };

        let wait = gap.timeout();
        queue.schedule(arrival.at, Event::Heartbeat { number, wait, suspected });
        suspected =
            gap.until.filter(|_| gap.exceeds_deadline()).map(|until| until.minus(gap.deadline));
    }

    for number in &heartbeats.lost {
        queue.schedule(send_time(*number), Event::Lost(*number));
    }

    if params.pause > Micros::ZERO {
        queue.schedule(params.pause_span().start, Event::Paused(params.pause));
    }
    queue.schedule(trace.crash_time, Event::Crashed);
}

/// Schedules the monitor's suspicions.
fn schedule_suspicions(queue: &mut Queue<Event>, trace: &DetectorTrace) {
    for gap in &trace.gaps {
        if gap.false_alarm.is_some() {
            queue.schedule(gap.deadline, Event::FalseAlarm(gap.timeout()));
        } else if gap.exceeds_deadline() && gap.until.is_some() {
            queue.schedule(gap.deadline, Event::Suspected(gap.timeout()));
        }
    }

    let elapsed = trace.detection_time();
    queue.schedule(trace.crash_time.plus(elapsed), Event::Detected(elapsed));
}
