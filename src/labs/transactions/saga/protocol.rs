//! The saga's `Protocol` implementation: its nodes and event dispatch.

use super::choreography::{OrderService, Outbox};
use super::client::Client;
use super::declaration::{
    FAIL_UNDO_ACTION, LAB, ORDER_ACTION, REDRIVE_ACTION, REJECT_ACTION, REPAIR_ACTION,
};
use super::message::{Message, Operation, Response, SagaId, Timer};
use super::narration::{self, outcome_label};
use super::note::Note;
use super::orchestrator::Orchestrator;
use super::outcome::Outcome;
use super::params::Params;
use super::saga_log::{Entry, Position};
use super::service::{RequestResult, Service};
use super::{Metric, invariants, metrics, offers};
use hb_sim::protocol::{Cluster, Context, Label, NodeId, Protocol};
use hb_sim::{
    Action, ActionTarget, Config, Explanation, Fact, History, Lab, Micros, Offer, Property, Run,
};

/// The customer's node, which places orders.
pub const CLIENT: NodeId = 1;
/// The node that takes orders: the orchestrator or, in choreography, the order service.
pub const COORDINATOR: NodeId = 2;

/// Returns the node ID of the service that runs `step`.
pub fn service_node(step: u8) -> NodeId {
    NodeId::from(step).saturating_add(COORDINATOR)
}

/// Returns the step that a node runs, or `None` if it isn't a service.
pub fn step_of(node: NodeId) -> Option<u8> {
    let step = u8::try_from(node.checked_sub(COORDINATOR)?).ok()?;
    (step > 0).then_some(step)
}

/// The saga protocol and its parameters.
#[derive(Clone, Debug, PartialEq)]
pub struct Saga(Params);

/// A node's role and the state that goes with it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Node {
    /// The customer, who places orders.
    Client(Client),
    /// The node that sends commands and logs their results (orchestration only).
    Orchestrator(Orchestrator),
    /// The order service (choreography only).
    Orders(OrderService),
    /// A service that runs one step of the saga.
    Service(Service),
}

impl Node {
    /// Returns the node's unacknowledged events, if it is a kind that publishes them.
    pub(super) const fn outbox(&self) -> Option<&Outbox> {
        match self {
            Self::Orders(orders) => Some(&orders.outbox),
            Self::Service(service) => Some(&service.outbox),
            Self::Client(_) | Self::Orchestrator(_) => None,
        }
    }

    /// Returns whether a node in a choreography has an event to resend or an operation to retry.
    pub(super) fn has_unfinished_work(&self) -> bool {
        self.outbox().is_some_and(|outbox| !outbox.unacked.is_empty())
            || matches!(self, Self::Service(service) if !service.retrying.is_empty())
    }
}

impl Saga {
    /// Returns the lab's parameters.
    pub fn params(&self) -> &Params {
        &self.0
    }

    /// Executes a command from the orchestrator and replies.
    fn on_command(
        &self,
        service: &mut Service,
        saga: SagaId,
        step: u8,
        op: Operation,
        attempt: u32,
        ctx: &mut Context<'_, Self>,
    ) {
        let result = service.execute(saga, op, self.params());
        ctx.note(Note::Handled {
            saga,
            step,
            op,
            result,
            balance: service.balance,
            published: None,
            is_escalated: false,
        });

        if result == RequestResult::AppliedSlowly {
            self.respond_late(service, saga, ctx);
        }
        if let Some(response) = result.response(attempt) {
            ctx.send(COORDINATOR, Message::Reply(saga, step, op, response));
        }
    }

    /// Schedules a slow service's response. A repeated request shares one that is still pending.
    pub(super) fn respond_late(
        &self,
        service: &mut Service,
        saga: SagaId,
        ctx: &mut Context<'_, Self>,
    ) {
        if service.late_responses.insert(saga) {
            ctx.set_timer(Timer::Late(saga), self.params().late_response_delay());
        }
    }

    /// Makes one of a service's operations fail until it's repaired.
    fn break_operation(&self, service: &mut Service, op: Operation, ctx: &mut Context<'_, Self>) {
        if service.can_break(op, self.params()) {
            service.broken.insert(op);
            ctx.note(Note::Broken(service.step, op));
        }
    }

    /// Sends a slow service's delayed response.
    fn on_late(&self, service: &mut Service, saga: SagaId, ctx: &mut Context<'_, Self>) {
        let step = service.step;
        service.late_responses.remove(&saga);
        ctx.note(Note::LateResponseSent(saga, step, Response::Done));
        if self.params().choreography {
            self.publish_late(service, saga, ctx);
        } else {
            let reply = Message::Reply(saga, step, Operation::Execute, Response::Done);
            ctx.send(COORDINATOR, reply);
        }
    }
}

impl Protocol for Saga {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type Metric = Metric;

    const FACTS: &[Fact<Cluster<Self>>] = metrics::FACTS;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn new(config: &Config) -> Self {
        Self(Params::new(config))
    }

    fn nodes(&self) -> Vec<Node> {
        let coordinator = if self.0.choreography {
            Node::Orders(OrderService::default())
        } else {
            Node::Orchestrator(Orchestrator::default())
        };
        let services =
            (1..=self.0.step_count()).map(|step| Node::Service(Service::new(step, self.params())));

        [Node::Client(Client::default()), coordinator].into_iter().chain(services).collect()
    }

    fn on_start(&self, node: &mut Node, ctx: &mut Context<'_, Self>) {
        match node {
            Node::Client(client) => self.start_client(client, ctx),
            Node::Orchestrator(state) => self.recover(state, ctx),
            Node::Orders(orders) => self.start_order_service(orders, ctx),
            Node::Service(service) => self.start_service(service, ctx),
        }
    }

    fn on_message(
        &self,
        node: &mut Node,
        from: NodeId,
        message: Message,
        ctx: &mut Context<'_, Self>,
    ) {
        match (node, message) {
            (Node::Client(client), message) => self.on_client_message(client, message, ctx),
            (Node::Orchestrator(state), Message::Order(saga, _)) => {
                self.on_order(state, saga, ctx);
            }
            (Node::Orchestrator(state), Message::Reply(saga, step, op, response)) => {
                self.on_reply(state, saga, step, op, response, ctx);
            }
            (Node::Orders(orders), Message::Order(saga, _)) => self.accept_order(orders, saga, ctx),
            (Node::Orders(orders), Message::Event(saga, event, _)) => {
                self.close_order(orders, saga, event, from, ctx);
            }
            (Node::Orders(orders), Message::EventAck(saga, event)) => {
                self.on_ack(&mut orders.outbox, saga, event, ctx);
            }
            (Node::Service(service), Message::Command(saga, step, op, attempt)) => {
                self.on_command(service, saga, step, op, attempt, ctx);
            }
            (Node::Service(service), Message::Event(saga, event, _)) => {
                self.on_event(service, saga, event, from, ctx);
            }
            (Node::Service(service), Message::EventAck(saga, event)) => {
                self.on_ack(&mut service.outbox, saga, event, ctx);
            }
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, timer: Timer, ctx: &mut Context<'_, Self>) {
        match (node, timer) {
            (Node::Client(client), Timer::Order(saga)) => self.place_order(client, saga, ctx),
            (Node::Orchestrator(state), Timer::Reply(saga)) => {
                self.on_reply_timeout(state, saga, ctx);
            }
            (Node::Orders(orders), Timer::Deadline(saga)) => self.on_deadline(orders, saga, ctx),
            (Node::Orders(orders), Timer::Event(saga, event)) => {
                self.on_ack_timeout(&mut orders.outbox, saga, event, ctx);
            }
            (Node::Service(service), Timer::Event(saga, event)) => {
                self.on_ack_timeout(&mut service.outbox, saga, event, ctx);
            }
            (Node::Service(service), Timer::Late(saga)) => self.on_late(service, saga, ctx),
            (Node::Service(service), Timer::Retry(saga, op)) => {
                let attempts = service.retrying.get(&(saga, op)).copied().unwrap_or(0);
                self.try_operation(service, saga, op, attempts + 1, ctx);
            }
            _ => {}
        }
    }

    fn on_action(&self, node: &mut Node, action: &Action, ctx: &mut Context<'_, Self>) {
        match (action.kind, node) {
            (ORDER_ACTION, Node::Client(client)) => self.place_next_order(client, ctx),
            (REPAIR_ACTION, Node::Service(service)) if service.is_faulty(self.params()) => {
                service.repaired = true;
                service.broken.clear();
                ctx.note(Note::Repaired);
            }
            (REJECT_ACTION, Node::Service(service)) => {
                self.break_operation(service, Operation::Execute, ctx);
            }
            (FAIL_UNDO_ACTION, Node::Service(service)) => {
                self.break_operation(service, Operation::Compensate, ctx);
            }
            (REDRIVE_ACTION, Node::Orchestrator(state)) => self.redrive(state, ctx),
            (REDRIVE_ACTION, Node::Orders(orders)) => {
                let count = self.redrive_outbox(&mut orders.outbox, ctx);
                if count > 0 {
                    ctx.note(Note::Redriven(count));
                }
            }
            (REDRIVE_ACTION, Node::Service(service)) => self.redrive_service(service, ctx),
            _ => {}
        }
    }

    fn offers(world: &Cluster<Self>, run: &Run, selection: ActionTarget) -> Vec<Offer> {
        offers::offers(world, run, selection)
    }

    fn on_crash(&self, node: &mut Node) {
        // All other state is durable, which recovery relies on.
        match node {
            Node::Orchestrator(state) => state.retries.clear(),
            Node::Service(service) => service.late_responses.clear(),
            Node::Client(_) | Node::Orders(_) => {}
        }
    }

    fn label(&self, message: &Message) -> Label {
        match *message {
            Message::Order(saga, attempt) => {
                Label::request(format!("order {saga}")).attempt(attempt)
            }
            Message::Accepted(saga) => Label::reply(format!("order {saga} accepted")),
            Message::Ended(saga, outcome) => {
                Label::reply(format!("order {saga} {}", outcome_label(outcome)))
            }
            Message::Command(saga, step, op, attempt) => {
                Label::request(with_order_suffix(saga, self.op_label(step, op).to_owned()))
                    .attempt(attempt)
            }
            Message::Reply(saga, step, op, response) => {
                Label::reply(with_order_suffix(saga, self.response_label(step, op, response)))
            }
            Message::Event(saga, event, attempt) => {
                Label::request(with_order_suffix(saga, self.event_label(event))).attempt(attempt)
            }
            Message::EventAck(saga, event) => {
                let text = format!("ack of “{}”", self.event_label(event));
                Label::reply(with_order_suffix(saga, text))
            }
        }
    }

    fn describe(&self, note: &Note) -> String {
        self.describe_note(note)
    }

    fn is_milestone(&self, note: &Note) -> bool {
        match note {
            Note::Handled { result, .. } => result.took_effect(),
            Note::Logged(_, Position::Ended(_)) | Note::OrderClosed(..) => true,
            _ => false,
        }
    }

    fn is_setback(&self, note: &Note) -> bool {
        match note {
            Note::Handled { result, .. } => result.is_setback(),
            Note::Logged(Entry::Abandoned(..), _)
            | Note::GaveUp(_)
            | Note::DeadLettered(..)
            | Note::Undelivered(..)
            | Note::OrderCanceled(_) => true,
            _ => false,
        }
    }

    fn delivery_label(&self, message: &Message, note: Option<&Note>) -> Option<String> {
        self.caption(message, note)
    }

    fn name(&self, node: NodeId) -> String {
        node_name(self.params(), node)
    }

    fn timer_label(&self, timer: Timer) -> Option<String> {
        let label = match timer {
            Timer::Order(saga) => format!("its timer for order {saga}"),
            Timer::Reply(saga) => format!("its response timer for order {saga}"),
            Timer::Late(saga) => format!("its processing delay for order {saga}"),
            Timer::Event(saga, event) => {
                format!("its ack timer for “{}” (order {saga})", self.event_label(event))
            }
            Timer::Retry(saga, _) => format!("its retry delay for order {saga}"),
            Timer::Deadline(saga) => format!("its deadline for order {saga}"),
        };
        Some(label)
    }

    fn state_label(&self, node: &Node) -> Option<String> {
        Some(narration::state(self, node))
    }

    fn properties() -> &'static [Property<Cluster<Self>>] {
        invariants::ALL
    }

    fn explain(history: &History<Cluster<Self>>, at: Micros) -> Option<Explanation> {
        Some(Outcome::at(history, at).explain(history.start().protocol()))
    }

    fn metric(history: &History<Cluster<Self>>, metric: Metric) -> Option<f64> {
        metrics::metric(history, metric)
    }
}

/// Returns a node's display name.
pub(super) fn node_name(params: &Params, node: NodeId) -> String {
    let step = step_of(node).and_then(|step| params.step(step));
    match (node, step) {
        (CLIENT, _) => "Ana".to_owned(),
        (COORDINATOR, _) => params.coordinator_name().to_owned(),
        (_, Some(step)) => step.service.to_owned(),
        (_, None) => format!("n{node}"),
    }
}

/// Appends the order number to a label, except for order 1.
fn with_order_suffix(saga: SagaId, text: String) -> String {
    match saga {
        1 => text,
        _ => format!("{text}, order {saga}"),
    }
}
