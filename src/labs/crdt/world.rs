//! The lab's world: two or three phones on one network. Every event is triggered by the user.

use serde::Serialize;

use super::counter::{Counter, MergeRule, SCALE};
use super::declaration::{ADD_ITEM_IDS, LAB, REMOVE_ITEM_IDS};
use super::invariants::{self, EditRecord};
use super::state::{DataKind, Edit, MAX_PHONES, State, Value, VectorClock};
use super::{Metric, narration, params};
use hb_sim::{
    Action, ActionTarget, Config, EventClass, History, Importance, Lab, Micros, Property, Queue,
    World,
};
use hb_theory::clocks::vector;

/// The phones, the network, and the edit history. Phone indexes are zero-based.
#[derive(Clone, Debug)]
pub struct Crdt {
    data: DataKind,
    phones: Vec<Phone>,
    is_partitioned: bool,
    edits: Vec<EditRecord>,
    /// The last message on each link, indexed by sender and then receiver.
    last_sent: [[Option<Message>; MAX_PHONES]; MAX_PHONES],
    /// The number of events so far.
    steps: u32,
    queue: Queue<()>,
}

/// A phone holding one replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Phone {
    /// The replicated state.
    pub state: State,
    /// The number of edits received from each phone. Used only to check invariants, never by a
    /// merge.
    pub version: VectorClock,
}

/// A message between phones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Message {
    /// The sender's index.
    pub from: usize,
    /// The receiver's index.
    pub to: usize,
    /// The sender's state, or its increments.
    pub state: State,
    /// The step at which the sender had this state.
    pub step: u32,
    /// The edits included in the message, as a version vector.
    #[serde(rename = "heard")]
    version: VectorClock,
}

/// The result of delivering a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Merge {
    /// The delivered message.
    pub message: Message,
    /// The receiver's state before the merge.
    pub before: State,
    /// The receiver's state after the merge.
    pub after: State,
}

/// The kind of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum EventKind {
    /// A phone applied an edit, producing this state.
    Edited(usize, Edit, State),
    /// A phone rejected an edit because it shows this value.
    #[serde(rename = "Refused")]
    Rejected(usize, Edit, Value),
    /// The network was partitioned.
    #[serde(rename = "Cut")]
    Partitioned,
    /// The partition healed, and all phones sent their state at once.
    #[serde(rename = "Mended")]
    Healed,
    /// One message was delivered, regardless of any partition.
    Sent,
    /// The last message on a link, if any, was delivered again.
    #[serde(rename = "Repeated")]
    Redelivered,
}

/// A user action and the resulting merges.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Event {
    /// What the user did.
    #[serde(rename = "deed")]
    pub kind: EventKind,
    /// The merges, in delivery order.
    pub merges: Vec<Merge>,
}

impl Crdt {
    /// Returns the kind of data being replicated.
    pub fn data(&self) -> DataKind {
        self.data
    }

    /// Returns the phones, starting with n1.
    pub fn phones(&self) -> &[Phone] {
        &self.phones
    }

    /// Returns `true` if the network is partitioned.
    pub fn is_partitioned(&self) -> bool {
        self.is_partitioned
    }

    /// Returns the value a phone should show, given the edits it has received.
    pub fn expected_value(&self, phone: &Phone) -> Value {
        invariants::expected_value(self.data.initial_value(), &self.edits, phone.version)
    }

    /// Returns the index of a node, if it exists.
    fn phone_index(&self, node: u16) -> Option<usize> {
        usize::from(node)
            .checked_sub(1)
            .filter(|index| *index < self.phones.len())
    }

    /// Returns the edit requested by `action`, if it applies to this kind of data.
    fn parse_edit(&self, action: &Action) -> Option<Edit> {
        let item = |kinds: [&str; 3]| kinds.iter().position(|kind| *kind == action.kind);
        match action.kind {
            _ if self.data.is_cart() => item(ADD_ITEM_IDS)
                .map(Edit::Add)
                .or(item(REMOVE_ITEM_IDS).map(Edit::Remove)),
            "add" => Some(Edit::Increment(action.amount)),
            "subtract" => Some(Edit::Increment(-action.amount)),
            _ => None,
        }
    }

    fn edit(&mut self, origin: usize, edit: Edit) -> (EventKind, Vec<Message>) {
        let phone = &mut self.phones[origin];
        if !phone.state.allows(edit) {
            return (
                EventKind::Rejected(origin, edit, phone.state.value()),
                Vec::new(),
            );
        }
        // Clocks are perfectly synchronized, so a later edit always has a later timestamp.
        let step = self.steps + 1;
        phone.state.edit(edit, origin, step);
        phone.version[origin] += 1;
        let Phone { state, version } = *phone;
        self.edits.push(EditRecord {
            origin,
            edit,
            version,
        });
        (
            EventKind::Edited(origin, edit, state),
            self.broadcast(origin, step),
        )
    }

    fn toggle_partition(&mut self) -> (EventKind, Vec<Message>) {
        self.is_partitioned = !self.is_partitioned;
        let messages = (0..self.phones.len()).flat_map(|from| self.broadcast(from, self.steps));
        (
            if self.is_partitioned {
                EventKind::Partitioned
            } else {
                EventKind::Healed
            },
            messages.collect(),
        )
    }

    /// Returns a message for each reachable phone.
    fn broadcast(&self, from: usize, step: u32) -> Vec<Message> {
        let others = (0..self.phones.len()).filter(|to| *to != from && !self.is_partitioned);
        others.map(|to| self.message(from, to, step)).collect()
    }

    fn message(&self, from: usize, to: usize, step: u32) -> Message {
        let Phone {
            mut state,
            mut version,
        } = self.phones[from];
        if let State::Counter(Counter::Plain(number, MergeRule::Increments)) = &mut state {
            // Send only the sender's own edits since its last message, not edits received from
            // others.
            let already_sent = self.last_sent[from][to].map_or(0, |last| last.version[from]);
            let unsent = self
                .edits
                .iter()
                .filter(|record| record.origin == from && record.version[from] > already_sent);
            *number = unsent.map(EditRecord::delta).sum::<i64>() * SCALE;
            version = std::array::from_fn(|phone| if phone == from { version[from] } else { 0 });
        }
        Message {
            from,
            to,
            state,
            step,
            version,
        }
    }

    fn deliver(&mut self, message: Message) -> Merge {
        self.last_sent[message.from][message.to] = Some(message);
        let phone = &mut self.phones[message.to];
        let before = phone.state;
        phone.state.merge(&message.state);
        vector::merge(&mut phone.version, &message.version);
        Merge {
            message,
            before,
            after: phone.state,
        }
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
        let phone = Phone {
            state: State::initial(config),
            version: [0; MAX_PHONES],
        };
        Self {
            data: config.get(params::DATA),
            phones: vec![phone; config.get(params::PHONES).into()],
            is_partitioned: false,
            edits: Vec::new(),
            last_sent: [[None; MAX_PHONES]; MAX_PHONES],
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
        let (kind, messages) = match action.on {
            ActionTarget::World => self.toggle_partition(),
            ActionTarget::Node(node) => {
                self.edit(self.phone_index(node)?, self.parse_edit(action)?)
            }
            ActionTarget::Link(from, to) => {
                let (from, to) = (self.phone_index(from)?, self.phone_index(to)?);
                match action.kind {
                    "send" => (EventKind::Sent, vec![self.message(from, to, self.steps)]),
                    _ => (
                        EventKind::Redelivered,
                        self.last_sent[from][to].into_iter().collect(),
                    ),
                }
            }
            ActionTarget::Nodes(_) | ActionTarget::Message(_) => return None,
        };
        self.steps += 1;
        let merges = messages.into_iter().map(|message| self.deliver(message));
        Some(Event {
            kind,
            merges: merges.collect(),
        })
    }

    fn describe(&self, event: &Event) -> String {
        narration::describe_event(self, event)
    }

    fn importance(&self, event: &Event) -> Importance {
        match event.kind {
            EventKind::Partitioned | EventKind::Redelivered => Importance::Fault,
            EventKind::Healed => Importance::Milestone,
            EventKind::Rejected(..) => Importance::Setback,
            EventKind::Edited(..) | EventKind::Sent => Importance::Normal,
        }
    }

    fn outcome(&self) -> Option<String> {
        Some(
            invariants::worst_violation(self)
                .map_or_else(|| narration::healthy_summary(self), |(_, message)| message),
        )
    }

    fn explained_violations(history: &History<Self>, at: Micros) -> &'static [&'static str] {
        invariants::worst_violation(&history.world_at(at)).map_or(&[], |(ids, _)| ids)
    }

    fn properties() -> &'static [Property<Self>] {
        invariants::ALL
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        let mut values = history
            .last()
            .phones
            .iter()
            .map(|phone| phone.state.value());
        Some(match metric {
            Metric::N1Value => values.next().map(Value::size)? as f64,
            Metric::N2Value => values.nth(1).map(Value::size)? as f64,
            Metric::CartsWithMilk => values
                .map(|value| i64::from(value.contains(0)))
                .sum::<i64>() as f64,
        })
    }
}
