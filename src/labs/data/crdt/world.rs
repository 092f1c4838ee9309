//! The lab's world: two or three phones on one network. Every event is triggered by the user.

use std::sync::Arc;

use super::data_types::Edit;
use super::outcome::Outcome;
use super::replicas::{Event, EventKind, Replicas};
use super::text::Splice;
use super::{LAB, Metric, invariants, narration, offers, typing};
use hb_sim::{
    Action, ActionTarget, Config, EventClass, Explanation, History, Importance, Lab, Micros, Offer,
    Property, Queue, Run, World,
};

/// The index of milk among a cart's items.
const MILK: usize = 0;

/// The replicas, driven by a run's actions.
#[derive(Clone, Debug)]
pub struct Crdt {
    /// The phones and their network.
    pub replicas: Replicas,
    /// The text edits that `type` actions refer to.
    splices: Arc<[Splice]>,
    /// The number of events so far.
    pub(super) steps: u32,
    queue: Queue<()>,
}

impl AsRef<Replicas> for Crdt {
    fn as_ref(&self) -> &Replicas {
        &self.replicas
    }
}

impl World for Crdt {
    type Scheduled = ();
    type Event = Event;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, _seed: u64) -> Self {
        Self {
            replicas: Replicas::new(config),
            // The lab's `validate_input` has already rejected any input that doesn't parse.
            splices: typing::parse(config.input()).unwrap_or_default().into(),
            steps: 0,
            queue: Queue::new(),
        }
    }

    fn queue(&self) -> &Queue<()> {
        &self.queue
    }

    fn queue_mut(&mut self) -> &mut Queue<()> {
        &mut self.queue
    }

    fn handle(&mut self, (): (), _class: EventClass) -> Option<Event> {
        None
    }

    fn apply_action(&mut self, action: &Action) -> Option<Event> {
        let event = self.replicas.apply(action, &self.splices, self.steps)?;
        self.steps += 1;
        Some(event)
    }

    /// A phone's rejection of an edit is a result, but there must be a message to resend.
    fn can_apply(&self, action: &Action) -> bool {
        let event = self.clone().apply_action(action);
        event.is_some_and(|event| event.kind != EventKind::Redelivered || !event.merges.is_empty())
    }

    fn offers(&self, _run: &Run, selection: ActionTarget) -> Vec<Offer> {
        offers::for_selection(&self.replicas, selection)
    }

    fn describe(&self, event: &Event) -> String {
        narration::describe_event(&self.replicas, event)
    }

    fn importance(&self, event: &Event) -> Importance {
        match event.kind {
            EventKind::Partitioned | EventKind::Healed | EventKind::Redelivered => {
                Importance::Fault
            }
            EventKind::Rejected(..) => Importance::Setback,
            EventKind::Edited(..) | EventKind::Sent => Importance::Normal,
        }
    }

    fn explain(history: &History<Self>, at: Micros) -> Option<Explanation> {
        Some(Outcome::at(history, at).explain(&history.world_at(at).replicas))
    }

    fn properties() -> &'static [Property<Self>] {
        const { &invariants::all() }
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        let mut values = history.last().replicas.phones().iter().map(|phone| phone.state.value());
        Some(match metric {
            Metric::N1Value => values.next()?.size() as f64,
            Metric::N2Value => values.nth(1)?.size() as f64,
            Metric::CartsWithMilk => {
                values.map(|value| i64::from(value.contains(MILK))).sum::<i64>() as f64
            }
            Metric::MilkRemovedLast => is_milk_removed_last(history).into(),
        })
    }
}

/// Returns whether the last accepted edit to the milk was a remove.
fn is_milk_removed_last(history: &History<Crdt>) -> bool {
    let mut latest_first = history.entries().iter().rev();
    let is_remove = latest_first.find_map(|entry| match entry.event.kind {
        EventKind::Edited(_, Edit::Remove(MILK), _) => Some(true),
        EventKind::Edited(_, Edit::Add(MILK), _) => Some(false),
        _ => None,
    });
    is_remove == Some(true)
}
