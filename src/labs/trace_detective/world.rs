//! The world: the search, from the alarm to the accusation. Until then nothing that it says names the fault.

use std::sync::Arc;

use serde::Serialize;

use super::case::{Case, Fault, SERVICES, STOCK};
use super::declaration::LAB;
use super::evidence::{LATE, Look, Spans, Trace};
use super::params::Incident;
use super::shop::Shop;
use super::{Metric, params};
use hb_sim::prose::format_thousands;
use hb_sim::{
    Config, EventClass, History, Importance, Lab, Micros, Property, Queue, Violation, World,
    violated,
};

/// When the pager rings.
const ALARM: Micros = Micros::from_secs(1);
/// In so many minutes every case can be solved.
const ENOUGH: u64 = 5;

/// The world of the lab.
#[derive(Clone, Debug)]
pub struct Inquiry {
    /// What the monitors have recorded.
    pub shop: Arc<Shop>,
    /// When a server's span begins.
    pub spans: Spans,
    /// Which checkout the reader has opened.
    pub percentile: usize,
    /// The looks that are done by now.
    pub looks: Vec<Look>,
    case: Case,
    /// The service and the fault that the reader names; nothing until both are chosen and confirmed.
    answer: Option<(usize, Fault)>,
    /// Whether the reader has confirmed an answer, even one that lacks a part.
    is_confirmed: bool,
    /// Whether an earlier, wrong answer has given the case away.
    was_told: bool,
    is_over: bool,
    queue: Queue<Event>,
}

/// What happens.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub enum Event {
    /// The pager rings.
    Alarm,
    /// A look is done.
    Looked(Look),
    /// The reader names a culprit.
    Accused,
}

impl Inquiry {
    /// The trace that the reader has opened.
    pub fn trace(&self) -> Trace {
        self.shop.trace(self.percentile)
    }

    /// The service that had the fault, once the reader has named one.
    pub fn revealed(&self) -> Option<usize> {
        self.is_over.then_some(self.case.service)
    }

    /// Whether the pager has rung: before that nobody looks at anything.
    pub fn is_paged(&self) -> bool {
        self.queue.now() >= ALARM
    }

    fn minutes(&self) -> u64 {
        self.looks.iter().map(|look| look.minutes()).sum()
    }

    /// Whether the reader has named a service or a fault that is not that of the case.
    pub fn is_wrong(&self) -> bool {
        self.is_over && self.answer != Some((self.case.service, self.case.fault))
    }

    /// Whether the reader has named the service and the fault of the case, at the first try.
    pub fn is_solved(&self) -> bool {
        self.is_over && !self.is_wrong() && !self.was_told
    }

    fn harm(&self) -> String {
        match self.shop.harm() {
            (late, 0) => format!("{late}% of checkouts take over {LATE} ms."),
            (late, failed) => {
                format!("{late}% of checkouts take over {LATE} ms, and {failed}% fail.")
            }
        }
    }

    fn verdict(&self) -> String {
        let (fault, clue) = self.case.fault.words();
        let service = SERVICES[self.case.service].name;
        let begins = match (self.is_solved(), self.minutes()) {
            _ if self.is_wrong() => "No, it was".to_owned(),
            (false, _) => "As already revealed:".to_owned(),
            (true, 0) => "Correct, from traces alone:".to_owned(),
            (true, minutes) => format!("Correct, in {minutes} min:"),
        };
        format!("{begins} {fault} in the {service} service. {clue}")
    }

    fn looked(&self, look: Look) -> String {
        let what = match look {
            Look::Charts => "check the charts for all five services",
            Look::Split => "split the checkouts by region, version, and shard",
            Look::Logs => "search the logs",
        };
        let harmed = format_thousands(self.shop.harmed_in(look.minutes()));
        let minutes = look.minutes();
        format!(
            "You {what}. This takes {minutes} min, during which {harmed} checkouts are slow or fail."
        )
    }
}

impl World for Inquiry {
    type Scheduled = Event;
    type Event = Event;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, seed: u64) -> Self {
        let case = match config.get(params::CASE) {
            Incident::Chapter => Case::LAMP,
            Incident::Random => Case::drawn(seed),
        };
        let fault = (config.get(params::FAULT) as usize)
            .checked_sub(1)
            .and_then(|place| Fault::ALL.get(place).copied());
        let is_confirmed = config.get(params::ACCUSE);
        let answer = (config.get(params::SERVICE) as usize)
            .checked_sub(1)
            .zip(fault)
            .filter(|_| is_confirmed);
        let mut queue = Queue::new();
        queue.schedule(ALARM, Event::Alarm);
        let mut at = ALARM;
        for look in Look::ALL.into_iter().filter(|look| config.get(look.key())) {
            at = at.plus(Micros::from_secs(60 * look.minutes()));
            queue.schedule(at, Event::Looked(look));
        }
        if answer.is_some() {
            queue.schedule(at.plus(Micros::from_secs(1)), Event::Accused);
        }
        Self {
            shop: Arc::new(Shop::of(case, seed)),
            spans: config.get(params::SPANS),
            percentile: config.get(params::PERCENTILE),
            looks: Vec::new(),
            case,
            answer,
            is_confirmed,
            was_told: config.get(params::TOLD),
            is_over: false,
            queue,
        }
    }

    fn queue(&self) -> &Queue<Event> {
        &self.queue
    }

    fn queue_mut(&mut self) -> &mut Queue<Event> {
        &mut self.queue
    }

    fn handle(&mut self, planned: Event, _class: EventClass) -> Option<Event> {
        match planned {
            Event::Alarm => {}
            Event::Looked(look) => self.looks.push(look),
            Event::Accused => self.is_over = true,
        }
        Some(planned)
    }

    fn describe(&self, event: &Event) -> String {
        match (event, self.answer) {
            (Event::Looked(look), _) => self.looked(*look),
            (Event::Accused, Some((service, fault))) => {
                let ((said, _), (was, _)) = (fault.words(), self.case.fault.words());
                let (named, found) = (SERVICES[service].name, SERVICES[self.case.service].name);
                format!(
                    "Your diagnosis: {said} in the {named} service. Root cause: {was} in the {found} service."
                )
            }
            _ => format!("You get paged: {}", self.harm()),
        }
    }

    fn importance(&self, event: &Event) -> Importance {
        match event {
            Event::Alarm => Importance::Fault,
            Event::Looked(_) => Importance::Normal,
            Event::Accused => Importance::Milestone,
        }
    }

    fn outcome(&self) -> Option<String> {
        if !self.is_paged() {
            return None;
        }
        if self.is_over {
            return Some(self.verdict());
        }
        let asks = match self.minutes() {
            _ if self.is_confirmed && self.answer.is_none() => {
                "Select both a service and a fault.".to_owned()
            }
            0 => "Which service is at fault, and why?".to_owned(),
            minutes => format!("Investigation time: {minutes} min."),
        };
        Some(format!("{} {asks}", self.harm()))
    }

    fn properties() -> &'static [Property<Self>] {
        PROMISES
    }

    fn explained_violations(history: &History<Self>, at: Micros) -> &'static [&'static str] {
        match is_right(&history.world_at(at)) {
            Ok(()) => &[],
            Err(_) => &["right"],
        }
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        let world = history.last();
        Some(match metric {
            Metric::Late => world.shop.harm().0.into(),
            Metric::Failed => world.shop.harm().1.into(),
            Metric::StockBusy => world.shop.chart(STOCK, world.spans).busy.into(),
            Metric::StockSpan => world.trace().spanned(STOCK, world.spans).into(),
            Metric::Minutes => world.minutes() as f64,
            Metric::Solved => world.is_solved().into(),
        })
    }
}

/// What the reader promises.
const PROMISES: &[Property<Inquiry>] = &[
    Property::new("right", "Correct diagnosis")
        .description("The service and fault you submit match the root cause.")
        .check(is_right),
    Property::new("in-time", "Diagnosis within five minutes")
        .description(
            "The investigation takes at most five minutes, so you have to skip the charts, the split, or the logs.",
        )
        .check(|world| match world.minutes() {
            ..=ENOUGH => Ok(()),
            minutes => violated(format!("the investigation has taken {minutes} minutes")),
        }),
];

fn is_right(world: &Inquiry) -> Result<(), Violation> {
    match world.is_wrong() {
        true => violated(world.verdict()),
        false => Ok(()),
    }
}
