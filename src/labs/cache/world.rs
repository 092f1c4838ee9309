//! The world: two shelves at which the same books are asked for.

use std::sync::Arc;

use serde::Serialize;

use super::declaration::LAB;
use super::requests::{name, requests};
use super::shelf::{Policy, Shelf, Turn};
use super::{Metric, invariants, params};
use hb_sim::{Action, Config, EventClass, History, Lab, Micros, Property, Queue, World};

/// From one request to the next.
const PACE: Micros = Micros::from_millis(10);

/// The two shelves, and what will be asked for.
#[derive(Clone, Debug)]
pub struct Cache {
    requests: Arc<[u32]>,
    /// How many of them are over.
    over: usize,
    shelves: [Shelf; 2],
    last: Option<Event>,
    queue: Queue<Request>,
}

/// The next request is due.
#[derive(Clone, Copy, Debug)]
pub struct Request;

/// Somebody has asked for a book.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Event {
    /// Which request it was, counted from 1.
    pub number: u32,
    /// Which book.
    pub book: u32,
    /// What became of it at the left and at the right shelf.
    pub turns: [Turn; 2],
}

impl Cache {
    /// The left and the right shelf.
    pub fn shelves(&self) -> &[Shelf; 2] {
        &self.shelves
    }

    /// What happened last.
    pub fn last(&self) -> Option<&Event> {
        self.last.as_ref()
    }

    /// What is still to be asked for.
    pub fn ahead(&self) -> &[u32] {
        self.requests.get(self.over..).unwrap_or_default()
    }

    fn ask(&mut self, book: u32) -> Event {
        let ahead = self.requests.get(self.over..).unwrap_or_default();
        let turns = self.shelves.each_mut().map(|shelf| shelf.ask(book, ahead));
        let [shelf, _] = &self.shelves;
        let event = Event {
            number: shelf.asked(),
            book,
            turns,
        };
        self.last = Some(event);
        event
    }
}

impl World for Cache {
    type Scheduled = Request;
    type Event = Event;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, seed: u64) -> Self {
        let mut queue = Queue::new();
        queue.schedule(PACE, Request);
        let shelf = |side| Shelf::new(config.get(side), config.get(params::ROOM));
        Self {
            requests: requests(config.get(params::ASKED), seed).into(),
            over: 0,
            shelves: [params::LEFT, params::RIGHT].map(shelf),
            last: None,
            queue,
        }
    }

    fn queue(&self) -> &Queue<Request> {
        &self.queue
    }

    fn queue_mut(&mut self) -> &mut Queue<Request> {
        &mut self.queue
    }

    fn handle(&mut self, _scheduled: Request, _class: EventClass) -> Option<Event> {
        let book = self.ahead().first().copied()?;
        self.over += 1;
        if !self.ahead().is_empty() {
            self.queue.schedule(self.queue.now().plus(PACE), Request);
        }
        Some(self.ask(book))
    }

    fn apply_action(&mut self, action: &Action) -> Option<Event> {
        let book = u32::try_from(action.amount).ok()?;
        (action.kind == "ask").then(|| self.ask(book))
    }

    fn describe(&self, event: &Event) -> String {
        let [left, right] = &self.shelves;
        let [at_left, at_right] = event.turns;
        format!(
            "Request for {}: {}; {}.",
            name(event.book),
            told(left.policy(), at_left, event.number),
            told(right.policy(), at_right, event.number)
        )
    }

    fn outcome(&self) -> Option<String> {
        let [left, right] = &self.shelves;
        self.last?;
        Some(format!(
            "{} hits on {} of {} requests; {} hits on {}.",
            left.policy().name(),
            left.hits(),
            left.asked(),
            right.policy().name(),
            right.hits()
        ))
    }

    fn properties() -> &'static [Property<Self>] {
        invariants::ALL
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        let [left, right] = history.last().shelves();
        let number = match metric {
            Metric::LeftHits => left.hits(),
            Metric::LeftMisses => left.asked() - left.hits(),
            Metric::RightHits => right.hits(),
            Metric::RightMisses => right.asked() - right.hits(),
        };
        Some(f64::from(number))
    }
}

/// What became of a request, with the value that the policy went by.
fn told(policy: Policy, ctx: Turn, now: u32) -> String {
    let shelf = policy.name();
    let out = match ctx {
        Turn::Hit => return format!("{shelf} hits"),
        Turn::Placed => return format!("{shelf} misses and fills an empty slot"),
        Turn::Replaced(out) => out,
    };
    let why = match policy {
        Policy::Lru => format!("last used {} requests ago", now - out.used),
        Policy::Lfu if out.uses == 1 => "used once".to_owned(),
        Policy::Lfu => format!("used {} times", out.uses),
        Policy::Fifo => format!("inserted {} requests ago", now - out.since),
        Policy::Sieve | Policy::Clock => "the first unmarked key".to_owned(),
        Policy::Belady => "needed furthest in the future".to_owned(),
    };
    format!("{shelf} evicts {} ({why})", name(out.key))
}
