//! The world: clients and service, step by step.

use super::clients::Clients;
use super::declaration::LAB;
use super::event::{Event, Tally};
use super::params::{Params, SECOND, STEP, TENTH, TROUBLE};
use super::service::{Service, count};
use super::{Metric, report};
use hb_sim::{Config, EventClass, History, Importance, Lab, Micros, Property, Queue, World};

/// The world of the lab.
#[derive(Clone, Debug)]
pub struct RetryStorm {
    params: Params,
    clients: Clients,
    service: Service,
    /// The next step.
    step: u64,
    /// What was counted in each tenth of a second.
    tenths: Vec<Tally>,
    /// Whether customers have been answered in time since the trouble was over.
    is_back: bool,
    queue: Queue<Planned>,
}

/// What is going to happen.
#[derive(Clone, Debug)]
pub enum Planned {
    /// A tenth of a second has passed.
    Tenth,
    /// Something worth a line of its own.
    Told(Event),
}

impl RetryStorm {
    /// What the run is set to.
    pub fn params(&self) -> &Params {
        &self.params
    }

    /// How many steps are over.
    pub fn step(&self) -> u64 {
        self.step
    }

    /// What was counted in each tenth of a second so far.
    pub fn tenths(&self) -> &[Tally] {
        &self.tenths
    }

    /// What was counted in the last second.
    pub fn last_second(&self) -> Tally {
        let last = self.tenths.iter().rev().take(10).rev();
        last.fold(Tally::default(), |all, tenth| all.and(*tenth))
    }

    /// Ten milliseconds.
    fn pass(&mut self) -> Tally {
        let (step, params) = (self.step, &self.params);
        let (clients, service) = (&mut self.clients, &mut self.service);
        let lost = clients.lost();
        for calls in service.give_up(params, step) {
            clients.fail(params, calls, step);
        }
        let sent = clients.send(params, step);
        let arrived = count(&sent);
        // An answer takes a step: whoever is refused asks again in the next one.
        for calls in service.take(params, step, sent) {
            clients.fail(params, calls, step + 1);
        }
        let (for_nobody, done) = service.work(params.room_in(step));
        let mut in_time = 0;
        for mut calls in done {
            let errors = clients.errors(params, calls.count);
            in_time += calls.count - errors;
            calls.count = errors;
            clients.fail(params, calls, step + 1);
        }
        self.step += 1;
        Tally {
            meant: params.new_in(step),
            arrived,
            in_time,
            for_nobody,
            lost: clients.lost() - lost,
            waiting: service.length(),
        }
    }

    /// A tenth of a second, and what there is to tell of it.
    fn tenth(&mut self) -> Option<Event> {
        let passed = (0..TENTH).map(|_| self.pass());
        let tenth = passed.fold(Tally::default(), Tally::and);
        self.tenths.push(tenth);
        let now = self.moment();
        let is_last = self.step >= self.params.length;
        if !is_last {
            self.queue.schedule(now.plus(tenth_long()), Planned::Tenth);
        }
        for event in self.turns(&tenth) {
            self.queue.schedule(now, Planned::Told(event));
        }
        let events_only = self.step.is_multiple_of(SECOND) || is_last;
        events_only.then(|| Event::Second(self.last_second()))
    }

    /// What has changed with this tenth.
    fn turns(&mut self, tenth: &Tally) -> Vec<Event> {
        let params = &self.params;
        let mut turns = Vec::new();
        if self.step == TROUBLE && params.trouble + params.crowd > 0 {
            turns.push(Event::Trouble {
                refuses: params.refuses,
                crowd: params.crowd,
            });
        }
        if self.step == params.over() && params.trouble > 0 {
            turns.push(Event::Over {
                waiting: self.service.length(),
                given_up: self.service.length() - self.service.waited_for(),
            });
        }
        let is_after = self.step > params.over() && params.trouble > 0;
        if is_after && !self.is_back && tenth.meant > 0 && !tenth.is_bad() {
            self.is_back = true;
            turns.push(Event::Back);
        }
        turns
    }

    /// The moment up to which everything has happened.
    fn moment(&self) -> Micros {
        Micros(self.step * STEP.0)
    }
}

/// The length of a tenth of a second.
const fn tenth_long() -> Micros {
    Micros(TENTH * STEP.0)
}

impl World for RetryStorm {
    type Scheduled = Planned;
    type Event = Event;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, seed: u64) -> Self {
        let mut queue = Queue::new();
        queue.schedule(tenth_long(), Planned::Tenth);
        Self {
            params: Params::of(config),
            clients: Clients::new(seed),
            service: Service::default(),
            step: 0,
            tenths: Vec::new(),
            is_back: false,
            queue,
        }
    }

    fn queue(&self) -> &Queue<Planned> {
        &self.queue
    }

    fn queue_mut(&mut self) -> &mut Queue<Planned> {
        &mut self.queue
    }

    fn handle(&mut self, planned: Planned, _class: EventClass) -> Option<Event> {
        match planned {
            Planned::Tenth => self.tenth(),
            Planned::Told(event) => Some(event),
        }
    }

    fn describe(&self, event: &Event) -> String {
        event.sentence()
    }

    fn importance(&self, event: &Event) -> Importance {
        match event {
            Event::Trouble { .. } => Importance::Fault,
            Event::Back => Importance::Milestone,
            Event::Over { .. } | Event::Second(_) => Importance::Normal,
        }
    }

    fn outcome(&self) -> Option<String> {
        Some(report::outcome(self))
    }

    fn properties() -> &'static [Property<Self>] {
        report::PROMISES
    }

    fn explained_violations(history: &History<Self>, at: Micros) -> &'static [&'static str] {
        match report::comes_back(&history.world_at(at)) {
            Ok(()) => &[],
            Err(_) => &["comes-back"],
        }
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        report::metric(history.last(), metric)
    }
}
