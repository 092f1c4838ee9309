//! The `World` implementation for the bank.

use super::actions::{HEAL_ACTION, ISOLATE_ACTION, PAY_ACTION, READ_ACTION};
use super::bank::{Bank, Submission};
use super::declaration::LAB;
use super::event::{Event, Scheduled};
use super::outcome::Outcome;
use super::params::{Params, Site};
use super::{Metric, invariants, narration};
use hb_sim::{
    Action, Config, EventClass, Explanation, History, Importance, Lab, Micros, Property, Queue,
    World,
};

impl World for Bank {
    type Scheduled = Scheduled;
    type Event = Event;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, _seed: u64) -> Self {
        Self::new(Params::from_config(config))
    }

    fn queue(&self) -> &Queue<Scheduled> {
        &self.queue
    }

    fn queue_mut(&mut self) -> &mut Queue<Scheduled> {
        &mut self.queue
    }

    fn handle(&mut self, scheduled: Scheduled, _class: EventClass) -> Option<Event> {
        self.step(scheduled)
    }

    fn apply_action(&mut self, action: &Action) -> Option<Event> {
        let event = match (action.kind, Site::from_node(action.on.node())) {
            (kind @ (PAY_ACTION | READ_ACTION), Some(site)) => self.submit(Submission {
                site,
                is_payment: kind == PAY_ACTION,
                is_scripted: false,
            })?,
            (ISOLATE_ACTION, Some(site)) if !self.is_isolated(site) => self.isolate(site),
            (HEAL_ACTION, _) if self.is_partitioned() => self.heal(),
            _ => return None,
        };
        self.follows_script = false;
        Some(event)
    }

    fn describe(&self, event: &Event) -> String {
        narration::describe_event(event)
    }

    fn importance(&self, event: &Event) -> Importance {
        match event {
            Event::Lost(_) | Event::Isolated(_) | Event::Healed => Importance::Fault,
            _ => Importance::Normal,
        }
    }

    fn explain(history: &History<Self>, at: Micros) -> Option<Explanation> {
        let bank = history.world_at(at);
        Some(Outcome::at(history, at).explain(&bank))
    }

    fn properties() -> &'static [Property<Self>] {
        invariants::ALL
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        narration::metric(history.last(), metric)
    }
}
