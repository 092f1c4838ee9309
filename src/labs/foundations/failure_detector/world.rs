//! The lab's world: heartbeats and a crash, computed up front and replayed event by event.

use std::sync::Arc;

use serde::Serialize;

use super::Metric;
use super::declaration::LAB;
use super::heartbeats::Heartbeats;
use super::params::{ONE_MINUTE_LAST_SEQ, Params, send_time};
use super::trace::{DetectorTrace, format_alarms, format_seconds};
use hb_sim::{
    Config, EventClass, History, Importance, Lab, Micros, Property, Queue, Violation, World,
    capitalize, violated,
};

/// The maximum acceptable detection time.
const MAX_DETECTION_TIME: Micros = Micros::from_secs(5);

/// The state of a run, as n1's view of n2 is replayed from the trace.
#[derive(Clone, Debug)]
pub struct FailureDetector {
    params: Params,
    trace: Arc<DetectorTrace>,
    /// The number of times so far that n2 was suspected while alive.
    false_alarms: u64,
    has_crashed: bool,
    /// The detection time, once the crash has been detected.
    detection_time: Option<Micros>,
    queue: Queue<Event>,
}

/// An event in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Event {
    /// A heartbeat arrives.
    Heartbeat {
        /// The heartbeat's sequence number.
        number: u64,
        /// How long n1 will wait for the next heartbeat.
        wait: Micros,
        /// How long n2 had been suspected, if at all.
        suspected: Option<Micros>,
    },
    /// The heartbeat with this sequence number arrives too late and is ignored.
    Outdated(u64),
    /// The heartbeat with this sequence number is lost.
    Lost(u64),
    /// n2 pauses for this duration.
    Paused(Micros),
    /// n1 suspects n2 after a gap of this length, although n2 is alive.
    FalseAlarm(Micros),
    /// n1 suspects n2 after a gap of this length. n2 has crashed, but a heartbeat is still in
    /// flight.
    Suspected(Micros),
    /// n2 crashes.
    Crashed,
    /// n2 becomes permanently suspected, this long after the crash.
    Detected(Micros),
}

impl FailureDetector {
    /// Returns the run's parameters.
    pub fn params(&self) -> &Params {
        &self.params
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
                    "Heartbeat {number} arrives{cleared}. n1 waits up to {} for the next one.",
                    format_seconds(wait)
                )
            }
            Event::Outdated(number) => {
                format!("Heartbeat {number} arrives too late and is ignored.")
            }
            Event::Lost(number) => format!("Heartbeat {number} is lost."),
            Event::Paused(length) => format!("n2 pauses for {}.", format_seconds(length)),
            Event::FalseAlarm(wait) => {
                format!(
                    "False alarm: n1 suspects n2 after {} of silence, but n2 is alive.",
                    format_seconds(wait)
                )
            }
            Event::Suspected(wait) => format!(
                "n1 suspects n2 after {} of silence, but one last heartbeat is still in flight.",
                format_seconds(wait)
            ),
            Event::Crashed => "n2 crashes.".to_owned(),
            Event::Detected(Micros::ZERO) => {
                "n1 already suspects n2, and the suspicion is now correct.".to_owned()
            }
            Event::Detected(elapsed) => format!(
                "After {} of silence, n1 permanently suspects n2, {} after the crash.",
                format_seconds(self.trace.final_gap().timeout()),
                format_seconds(elapsed)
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

    fn outcome(&self) -> Option<String> {
        let alarms = capitalize(&format_alarms(self.false_alarms));
        let uptime = match self.params.last_seq {
            ONE_MINUTE_LAST_SEQ => "a minute".to_owned(),
            last_seq => format_seconds(send_time(last_seq)),
        };

        Some(match self.detection_time {
            None if self.has_crashed => {
                format!("{alarms}. n2 has crashed, but n1 can’t tell yet.")
            }
            None => format!("{alarms} so far, and n2 is alive."),
            Some(Micros::ZERO) => {
                format!("{alarms} in {uptime}. n2 was already suspected when it crashed.")
            }
            Some(elapsed) if elapsed > MAX_DETECTION_TIME => format!(
                "{alarms} in {uptime}, but detecting the crash takes {}, over the \
                 {MAX_DETECTION_TIME} limit.",
                format_seconds(elapsed)
            ),
            Some(elapsed) => format!(
                "{alarms} in {uptime}, and the crash is detected after {}.",
                format_seconds(elapsed)
            ),
        })
    }

    fn properties() -> &'static [Property<Self>] {
        INVARIANTS
    }

    fn explained_violations(history: &History<Self>, at: Micros) -> &'static [&'static str] {
        let world = history.world_at(at);
        match (no_false_alarms(&world), detected_in_time(&world)) {
            (Ok(()), Ok(())) => &[],
            (Err(_), Ok(())) => &["accurate"],
            (Ok(()), Err(_)) => &["in-time"],
            (Err(_), Err(_)) => &["accurate", "in-time"],
        }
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

/// The two properties that a detector trades off: accuracy and detection time.
const INVARIANTS: &[Property<FailureDetector>] = &[
    Property::new("accurate", "No false alarms")
        .description("n1 never suspects n2 before it crashes.")
        .check(no_false_alarms),
    Property::new("in-time", "Crash is detected in time")
        .description("n1 permanently suspects n2 within 5 s of the crash.")
        .check(detected_in_time),
];

fn no_false_alarms(world: &FailureDetector) -> Result<(), Violation> {
    if world.false_alarms == 0 { Ok(()) } else { violated("n1 suspects n2 while it is alive") }
}

fn detected_in_time(world: &FailureDetector) -> Result<(), Violation> {
    match world.detection_time.filter(|elapsed| *elapsed > MAX_DETECTION_TIME) {
        None => Ok(()),
        Some(elapsed) => violated(format!("detecting the crash takes {}", format_seconds(elapsed))),
    }
}

/// Schedules heartbeat arrivals and losses, and n2's pause and crash.
fn schedule_heartbeats(
    queue: &mut Queue<Event>,
    params: &Params,
    heartbeats: &Heartbeats,
    trace: &DetectorTrace,
) {
    let mut gaps = trace.gaps.iter().peekable();
    // How long n2 was suspected in the gap that the next accepted heartbeat ends.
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

/// Schedules n1's suspicions.
fn schedule_suspicions(queue: &mut Queue<Event>, trace: &DetectorTrace) {
    for gap in &trace.gaps {
        if trace.is_false_alarm(gap) {
            queue.schedule(gap.deadline, Event::FalseAlarm(gap.timeout()));
        } else if gap.exceeds_deadline() && gap.until.is_some() {
            queue.schedule(gap.deadline, Event::Suspected(gap.timeout()));
        }
    }

    let elapsed = trace.detection_time();
    queue.schedule(trace.crash_time.plus(elapsed), Event::Detected(elapsed));
}
