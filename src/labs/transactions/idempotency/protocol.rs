//! The `Protocol` implementation for the idempotency lab: a phone that pays and retries, and its
//! bank.

use serde::Serialize;

use super::bank::{Bank, on_request, resume_jobs};
use super::declaration::LAB;
use super::note::Note;
use super::outcome::Outcome;
use super::params::{Key, Params, key_label};
use super::{Metric, invariants, metrics, narration, offers};
use hb_sim::model_check::{Limits, StateBound};
use hb_sim::protocol::{Cluster, Context, Label, NodeId, Protocol};
use hb_sim::{
    ActionTarget, Config, Explanation, History, Lab, Micros, Offer, Property, Random, Run,
};

/// The node ID of Ana's phone.
pub const PHONE: NodeId = 1;
/// The node ID of the bank.
pub const BANK: NodeId = 2;

/// The one-way message latency.
const LATENCY: Micros = Micros::from_millis(10);
/// The minimum time the phone waits after its last attempt before giving up.
const MIN_FINAL_TIMEOUT: Micros = Micros::from_millis(200);
/// The model checker's bound on in-flight messages.
const MAX_IN_FLIGHT: usize = 4;

/// The payment protocol and its parameters.
#[derive(Clone, Debug, PartialEq)]
pub struct Payments {
    pub(super) params: Params,
}

/// A node's state.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Node {
    /// The phone. All its state is durable, including the key.
    Phone(Phone),
    /// The bank. Only its jobs in progress are lost in a crash.
    Bank(Bank),
}

/// The phone's state.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Phone {
    /// The number of attempts so far.
    pub attempts: u8,
    /// The response shown to the user, and the amount in dollars that its request asked for.
    pub displayed: Option<(Response, i64)>,
    /// Whether the phone gave up without a response.
    pub gave_up: bool,
}

/// A payment request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Request {
    /// The 1-based attempt number.
    pub attempt: u8,
    /// The amount to pay Ben, in dollars.
    pub amount: i64,
    /// The idempotency key, if any.
    pub key: Option<Key>,
}

/// The bank's response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Response {
    /// The payment was just made.
    Done,
    /// The payment was made earlier, and this is the stored response.
    Replayed,
    /// The key was already used with a different amount.
    PayloadMismatch,
    /// The key store is unavailable.
    Unavailable,
}

/// A message between the phone and the bank.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Message {
    /// A payment request from the phone.
    Pay(Request),
    /// The bank's response to the given attempt.
    Response(u8, Response),
}

impl Message {
    /// Returns the attempt that it makes or answers.
    pub const fn attempt(self) -> u8 {
        match self {
            Self::Pay(Request { attempt, .. }) | Self::Response(attempt, _) => attempt,
        }
    }
}

/// A node's timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Timer {
    /// The phone timed out waiting for a response.
    Timeout,
    /// The bank finished a step of the job with this ID.
    Step(u8),
}

impl Payments {
    /// Returns the run's parameters.
    pub fn params(&self) -> &Params {
        &self.params
    }

    /// Sends the next attempt, or gives up if none remain.
    fn send_request(&self, phone: &mut Phone, ctx: &mut Context<'_, Self>) -> Note {
        if phone.attempts >= self.params.max_attempts {
            phone.gave_up = true;
            return Note::GaveUp(phone.attempts);
        }

        let previous_key = self.params.key(phone.attempts);
        phone.attempts = phone.attempts.saturating_add(1);
        let attempt = phone.attempts;
        let request =
            Request { attempt, amount: self.params.amount(attempt), key: self.params.key(attempt) };
        ctx.send(BANK, Message::Pay(request));

        let is_last = attempt >= self.params.max_attempts;
        let min_timeout = if is_last { MIN_FINAL_TIMEOUT } else { Micros::ZERO };
        ctx.set_timer(Timer::Timeout, self.params.timeout.max(min_timeout));

        let is_same_key = attempt > 1 && request.key == previous_key;
        Note::RequestSent(attempt, request.amount, request.key, is_same_key)
    }

    /// Handles the bank's response to an attempt.
    fn on_response(
        &self,
        phone: &mut Phone,
        attempt: u8,
        response: Response,
        ctx: &mut Context<'_, Self>,
    ) -> Note {
        if phone.displayed.is_some() {
            return Note::DuplicateResponse;
        }

        if response != Response::Unavailable {
            ctx.cancel_timer(Timer::Timeout);
            phone.displayed = Some((response, self.params.amount(attempt)));
        }
        Note::ResponseReceived(response)
    }
}

impl Protocol for Payments {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn new(config: &Config) -> Self {
        Self { params: Params::new(config) }
    }

    fn nodes(&self) -> Vec<Node> {
        vec![Node::Phone(Phone::default()), Node::Bank(Bank::default())]
    }

    fn on_start(&self, node: &mut Node, ctx: &mut Context<'_, Self>) {
        let note = match node {
            Node::Phone(phone) if phone.displayed.is_some() || phone.gave_up => None,
            Node::Phone(phone) => Some(self.send_request(phone, ctx)),
            Node::Bank(bank) => resume_jobs(bank, ctx),
        };
        if let Some(note) = note {
            ctx.note(note);
        }
    }

    fn on_message(
        &self,
        node: &mut Node,
        _: NodeId,
        message: Message,
        ctx: &mut Context<'_, Self>,
    ) {
        let note = match (node, message) {
            (Node::Phone(phone), Message::Response(attempt, response)) => {
                self.on_response(phone, attempt, response, ctx)
            }
            (Node::Bank(bank), Message::Pay(request)) => on_request(bank, request, ctx),
            _ => Note::Ignored,
        };
        ctx.note(note);
    }

    fn on_timer(&self, node: &mut Node, timer: Timer, ctx: &mut Context<'_, Self>) {
        let note = match (node, timer) {
            (Node::Phone(phone), Timer::Timeout) => self.send_request(phone, ctx),
            (Node::Bank(bank), Timer::Step(id)) => self.finish_step(bank, id, ctx),
            _ => Note::Ignored,
        };
        ctx.note(note);
    }

    /// A crashed bank loses its jobs in progress, and their transactions roll back.
    fn on_crash(&self, node: &mut Node) {
        if let Node::Bank(bank) = node {
            bank.jobs.clear();
        }
    }

    fn delay(&self, _: NodeId, _: NodeId, _: &Message, _: &mut Random) -> Option<Micros> {
        Some(LATENCY)
    }

    /// Drops the responses to the first attempts, as configured.
    fn is_intercepted(&self, _: NodeId, message: &Message) -> bool {
        matches!(message, Message::Response(attempt, _) if *attempt <= self.params.lost_responses)
    }

    fn label(&self, message: &Message) -> Label {
        match message {
            Message::Pay(request) => {
                let key = request.key.map(|key| format!(", {}", key_label(key)));
                let text = format!("pay ${}{}", request.amount, key.unwrap_or_default());
                Label::request(text).attempt(request.attempt.into())
            }
            Message::Response(_, Response::Done | Response::Replayed) => Label::reply("done"),
            Message::Response(_, Response::PayloadMismatch) => Label::reply("422, key reused"),
            Message::Response(_, Response::Unavailable) => Label::reply("503, try later"),
        }
    }

    fn describe(&self, note: &Note) -> String {
        note.describe()
    }

    fn name(&self, node: NodeId) -> String {
        match node {
            PHONE => "phone".to_owned(),
            BANK => "bank".to_owned(),
            _ => format!("n{node}"),
        }
    }

    fn timer_label(&self, timer: Timer) -> Option<String> {
        let label = match timer {
            Timer::Timeout => "its retry timer",
            Timer::Step(_) => return None,
        };
        Some(label.to_owned())
    }

    fn state_label(&self, node: &Node) -> Option<String> {
        Some(narration::state(node))
    }

    fn is_milestone(&self, note: &Note) -> bool {
        matches!(note, Note::Paid(..) | Note::PaidAndStored(..))
    }

    fn search_bounds(_: &Cluster<Self>, _: &Limits) -> Vec<StateBound<Self>> {
        vec![StateBound::messages_in_flight(MAX_IN_FLIGHT)]
    }

    fn offers(world: &Cluster<Self>, run: &Run, selection: ActionTarget) -> Vec<Offer> {
        offers::for_selection(world, run, selection)
    }

    fn properties() -> &'static [Property<Cluster<Self>>] {
        invariants::ALL
    }

    fn explain(history: &History<Cluster<Self>>, at: Micros) -> Option<Explanation> {
        Some(Outcome::at(history, at).explain())
    }

    fn metric(history: &History<Cluster<Self>>, metric: Metric) -> Option<f64> {
        metrics::metric(history.last(), metric)
    }
}
