//! The words for each [`Outcome`].
//!
//! A callout has to fit on one line of a phone. Nothing here says what will happen next, because a
//! reader may be predicting that.

use super::outcome::{
    Blocker, Cause, Outcome, Progress, Reason, Repeat, RepeatCause, Rescue, Silence,
};
use crate::prose::times;
use crate::saga::model::events::Saga;
use crate::saga::model::invariants::{
    ISOLATION, MONEY_IS_CONSERVED, NO_DOUBLE_EFFECT, OUTCOME_MATCHES, SAGA_ORDER,
};
use crate::saga::model::message::Operation::{self, Compensate, Execute};
use crate::saga::model::message::SagaId;
use crate::saga::model::node::{COORDINATOR, service_node};
use crate::saga::model::orders::SagaStatus;
use crate::saga::model::params::CompensationBehavior::LosesReply;
use crate::saga::model::params::SagaKind;
use crate::saga::model::service::Record;
use hb_sim::prose::{count_of, dollars, join_names};
use hb_sim::protocol::{Protocol, Status};
use hb_sim::{Explanation, capitalize};
use hb_theory::time::span;

/// The callout for an order that ended correctly without idempotency keys.
const NO_REPEAT_BY_LUCK: &str = "With no keys, it’s luck that no step ran twice.";

impl Outcome {
    /// Words the outcome, with the names of `protocol`'s steps.
    pub fn explain(&self, protocol: &Saga) -> Explanation {
        let words = Words { protocol };
        match *self {
            Self::Misreported { saga, status, step, ref record } => {
                words.misreported(saga, status, step, record).violating(&[OUTCOME_MATCHES])
            }
            Self::Repeated { repeat, count, balance, due } => words
                .repeated(repeat, count, balance, due)
                .violating(&[NO_DOUBLE_EFFECT, MONEY_IS_CONSERVED]),
            Self::UndoneWithoutStep { step, balance, due } => words
                .undone_without_step(step, balance, due)
                .violating(&[SAGA_ORDER, MONEY_IS_CONSERVED]),
            Self::DirtyRead { rejected, holder } => {
                dirty_read(rejected, holder).violating(&[ISOLATION])
            }
            Self::SeveralOrders(ref orders) => words.several_orders(orders),
            Self::NotReceived { has_given_up } => words.not_received(has_given_up),
            Self::Running { ref done, progress } => words.running(done, progress),
            Self::Stuck(blocker) => words.stuck(blocker),
            Self::Committed { paid, rescue } => words.committed(paid, rescue),
            Self::Compensated { cause, ref undone, refunded, rescue } => {
                words.compensated(cause, undone, refunded, rescue)
            }
        }
    }
}

/// Writes about one workflow.
#[derive(Clone, Copy)]
struct Words<'a> {
    protocol: &'a Saga,
}

impl Words<'_> {
    fn misreported(
        self,
        saga: SagaId,
        status: SagaStatus,
        step: u8,
        record: &Record,
    ) -> Explanation {
        let report = format!("Order {saga} is reported as {}", status.label());
        let transaction = self.protocol.quoted_op(step, Execute);
        if !record.is_in_effect() {
            return Explanation::new(format!("{report}, but {transaction} was undone."))
                .with_callout("The order committed, but a step was undone.");
        }

        let money = match self.price(step) * i64::from(record.done.saturating_sub(record.undone)) {
            0 => String::new(),
            kept => format!(", and {} hasn’t been refunded", dollars(kept)),
        };
        let reason = match record {
            Record { done: 2.., undone: 1.., is_overtaken: true, .. } => {
                " The step ran again after its undo.".to_owned()
            }
            Record { done: 2.., .. } => format!(" The request ran {}.", times(record.done)),
            Record { is_overtaken: true, .. } => " The compensation overtook its step.".to_owned(),
            Record { rejected: true, .. } => {
                " One copy of the request ran, and another was refused.".to_owned()
            }
            _ => String::new(),
        };
        let state = self.state(step, "is still");
        Explanation::new(format!("{report}, but {state}{money}.{reason}"))
            .with_callout(format!("The order ended, but {state}."))
    }

    fn repeated(self, repeat: Repeat, count: u32, balance: i64, due: i64) -> Explanation {
        let operation = capitalize(&self.operation(repeat.step, repeat.op));
        let count = times(count);
        let money = self.wrong_balance(repeat.step, balance, due);
        let harm = match repeat.op {
            _ if self.price(repeat.step) == 0 => "Duplicate",
            Execute => "Double charge",
            _ => "Double refund",
        };

        let callout = match repeat.cause {
            Some(RepeatCause::Retry) => format!("{harm}: the retry ran as a new request."),
            Some(RepeatCause::NetworkCopy) => format!("{harm}: the network copied a request."),
            None => format!("{harm}: one request ran {count}."),
        };
        let timeout = self.lost_reply(repeat);
        Explanation::new(format!("{operation} took effect {count}{money}.{timeout}"))
            .with_callout(callout)
    }

    /// Returns a sentence to append, if a compensation was retried because it's set to time out.
    fn lost_reply(self, Repeat { step, op, cause }: Repeat) -> String {
        let behavior = self.protocol.params().compensation_behavior(step);
        if (op, cause, behavior) != (Compensate, Some(RepeatCause::Retry), Some(LosesReply)) {
            return String::new();
        }

        let request = capitalize(self.protocol.op_label(step, op));
        format!(" “{request}” got no reply in time, and was sent again.")
    }

    fn undone_without_step(self, step: u8, balance: i64, due: i64) -> Explanation {
        Explanation::new(format!(
            "{} took effect although {} hadn’t{}.",
            capitalize(&self.operation(step, Compensate)),
            self.protocol.quoted_op(step, Execute),
            self.wrong_balance(step, balance, due),
        ))
        .with_callout(format!("{} undid a step that never ran.", capitalize(&self.service(step))))
    }

    /// Gives one sentence to each run of orders that fared the same.
    fn several_orders(self, orders: &[(SagaId, SagaStatus, Option<Reason>)]) -> Explanation {
        let states = Vec::from_iter(
            orders.iter().map(|&(saga, status, reason)| (saga, self.order_state(status, reason))),
        );
        let groups = states.chunk_by(|(_, state), (_, next)| state == next);

        let sentences = groups.filter_map(|group| {
            let (_, state) = group.first()?;
            let numbers = Vec::from_iter(group.iter().map(|(saga, _)| saga.to_string()));
            let (noun, verb) = if group.len() == 1 { ("Order", "is") } else { ("Orders", "are") };
            Some(format!("{noun} {} {verb} {state}.", join_names(&numbers)))
        });
        Explanation::new(Vec::from_iter(sentences).join(" "))
    }

    /// Completes a sentence that starts with “Order 1 is.”
    fn order_state(self, status: SagaStatus, reason: Option<Reason>) -> String {
        let label = if status == SagaStatus::Running { "unfinished" } else { status.label() };
        let clause = match reason {
            None => return label.to_owned(),
            Some(Reason::NotReceived) => return "placed, but not received".to_owned(),
            Some(Reason::Stalled(step)) => self.silence(step, Silence::Hung),
            Some(Reason::Stuck(blocker)) => self.blocker(blocker),
            Some(Reason::TurnedBack(cause)) => self.cause(cause),
        };
        format!("{label}, because {clause}")
    }

    /// Writes a blocker as a clause of a headline.
    fn blocker(self, blocker: Blocker) -> String {
        match blocker {
            Blocker::NeedsRepair { step, .. } | Blocker::NeedsRetry { step, .. } => {
                format!("{} failed with no retries left", self.protocol.quoted_op(step, Compensate))
            }
            Blocker::Unanswered { step, op, silence, .. } => {
                let request = self.protocol.quoted_op(step, op);
                format!("{request} timed out{}", self.aside(step, silence))
            }
            Blocker::Unacknowledged(event) => format!(
                "“{}” got no acknowledgment from {}",
                self.protocol.event_label(event),
                self.protocol.name(self.protocol.subscriber(event)),
            ),
        }
    }

    fn not_received(self, has_given_up: bool) -> Explanation {
        let coordinator = self.protocol.name(COORDINATOR);
        let ending = if has_given_up { ", and Ana is out of retries" } else { " yet" };
        Explanation::new(format!("The {coordinator} hasn’t received the order{ending}."))
    }

    fn running(self, done: &[u8], progress: Option<Progress>) -> Explanation {
        let steps = Vec::from_iter(done.iter().map(|step| self.protocol.quoted_op(*step, Execute)));
        let so_far = match done {
            [] => "The order was accepted".to_owned(),
            [step] => capitalize(&self.state(*step, "is")),
            _ => format!("The {} steps are done", join_names(&steps)),
        };
        let still_running = |news: &str| {
            Explanation::new(format!("{}, and the saga is still running.", capitalize(news)))
        };

        match progress {
            None => still_running(&so_far),
            Some(Progress::Halted(node, status)) => {
                let article = if node == COORDINATOR { "the " } else { "" };
                let state = if status == Status::Paused { "paused" } else { "down" };
                let fault = format!("{article}{} is {state}", self.protocol.name(node));
                Explanation::new(format!("{so_far}, but {fault}."))
                    .with_callout(format!("{}, and the order waits.", capitalize(&fault)))
            }
            Some(Progress::Stalled(step)) => {
                let hang = self.silence(step, Silence::Hung);
                Explanation::new(format!("{so_far}, but the saga has stalled: {hang}."))
                    .with_callout(format!("{}, and no other service notices.", capitalize(&hang)))
            }
            Some(Progress::CompensationFailed(step)) => {
                still_running(&format!("{} failed", self.operation(step, Compensate)))
                    .with_callout("The compensation failed, and needs a retry.")
            }
            Some(Progress::TurnedBack(cause)) => still_running(&self.cause(cause))
                .with_callout(format!("{} partway through the order.", self.short_cause(cause))),
            Some(Progress::Unannounced(step)) => {
                let state = capitalize(&self.state(step, "is"));
                still_running(&so_far).with_callout(format!("{state}, but the reply is slow."))
            }
            Some(Progress::AwaitingReply(step, op)) => {
                let request = self.protocol.quoted_op(step, op);
                still_running(&so_far).with_callout(format!("Waiting for a reply to {request}."))
            }
        }
    }

    fn stuck(self, blocker: Blocker) -> Explanation {
        let compensation = |step| self.protocol.quoted_op(step, Compensate);
        match blocker {
            Blocker::NeedsRepair { step, attempts, paid } => {
                let service = self.service(step);
                let count = if attempts == 1 { "once".to_owned() } else { times(attempts) };
                let consequence = if paid > 0 {
                    format!("Ana is still out {}", dollars(paid))
                } else {
                    self.state(step, "is still")
                };
                Explanation::new(format!(
                    "The saga is stuck: {} failed {count}, and {consequence}.",
                    compensation(step)
                ))
                .with_callout(format!("Out of retries, and {service} needs a repair."))
            }
            Blocker::NeedsRetry { step, is_repaired: true } => {
                let repair = format!("{} is repaired", capitalize(&self.service(step)));
                Explanation::new(format!(
                    "{repair}, but {} is out of retries and needs a manual retry.",
                    compensation(step)
                ))
                .with_callout(format!("{repair}, but needs a manual retry."))
            }
            Blocker::NeedsRetry { step, is_repaired: false } => Explanation::new(format!(
                "The saga is stuck: {} failed and is out of retries.",
                compensation(step)
            ))
            .with_callout("Out of retries, so an operator has to step in."),
            Blocker::Unanswered { step, op, is_in_effect, silence } => {
                let opening = if is_in_effect {
                    format!("{}, but the orchestrator", capitalize(&self.state(step, "is")))
                } else {
                    "The orchestrator".to_owned()
                };
                Explanation::new(format!(
                    "{opening} got no reply to {} in time{} and is out of retries.",
                    self.protocol.quoted_op(step, op),
                    self.aside(step, silence),
                ))
                .with_callout("No reply in time, so an operator has to step in.")
            }
            Blocker::Unacknowledged(event) => Explanation::new(format!(
                "The “{}” event is out of retries, with no acknowledgment from {}.",
                self.protocol.event_label(event),
                self.protocol.name(self.protocol.subscriber(event)),
            ))
            .with_callout("An event got no ack, and is out of retries."),
        }
    }

    fn committed(self, paid: i64, rescue: Option<Rescue>) -> Explanation {
        let params = self.protocol.params();
        let steps = params.step_count();
        let callout = match rescue {
            Some(rescue) => self.rescue(rescue),
            None if !params.idempotency_keys => NO_REPEAT_BY_LUCK.to_owned(),
            None if params.choreography => "Each service’s event starts the next step.".to_owned(),
            None => "Each service committed its own step, in order.".to_owned(),
        };
        Explanation::new(format!("All {steps} steps committed, and Ana paid {}.", dollars(paid)))
            .with_callout(callout)
    }

    fn compensated(
        self,
        cause: Option<Cause>,
        undone: &[u8],
        refunded: i64,
        rescue: Option<Rescue>,
    ) -> Explanation {
        let Some(cause) = cause else { return Explanation::new("The order is compensated.") };

        let reason = capitalize(&self.cause(cause));
        let compensations = count_of(undone.len() as u64, "compensation");
        let mut headline = match (undone, refunded) {
            ([], _) => format!("{reason}, and there was nothing to compensate."),
            (_, 0) => format!("{reason}, so the saga ran {compensations}."),
            _ => format!(
                "{reason}, so the saga ran {compensations}, and Ana got {} back.",
                dollars(refunded)
            ),
        };

        if let Some(Rescue::Key(repeat)) = rescue {
            headline += &self.lost_reply(repeat);
        }

        let callout = rescue.map(|rescue| self.rescue(rescue));
        let callout = callout.or_else(|| self.compensation_callout(cause, undone));
        Explanation { callout, ..Explanation::new(headline) }
    }

    /// Returns a callout for a compensated order, if there is more to say than the picture shows.
    fn compensation_callout(self, cause: Cause, undone: &[u8]) -> Option<String> {
        let params = self.protocol.params();
        match cause {
            Cause::Timeout(step, _) if undone.contains(&step) => Some(if params.idempotency_keys {
                format!("{}, so it’s undone to be safe.", self.short_cause(cause))
            } else {
                // Without keys, a service also undoes a step that never ran.
                format!("It’s luck that {} had a step to undo.", self.service(step))
            }),
            _ if !params.idempotency_keys => Some(NO_REPEAT_BY_LUCK.to_owned()),
            _ if params.choreography && !undone.is_empty() => {
                Some("Each service tells the one before it to undo.".to_owned())
            }
            _ => None,
        }
    }

    /// Writes a cause as a clause of a headline.
    fn cause(self, cause: Cause) -> String {
        let transaction = |step| self.operation(step, Execute);
        match cause {
            Cause::Rejected(step) => {
                let rejected = self.protocol.params().step(step).map_or("", |step| step.rejected);
                format!("{} was {rejected}", self.subject(step))
            }
            Cause::OutOfRetries(step) => {
                format!("{} failed with no retries left", transaction(step))
            }
            Cause::Timeout(step, silence) => {
                format!("{} timed out{}", transaction(step), self.aside(step, silence))
            }
            Cause::BackwardRecovery => {
                "the orchestrator restarted with backward recovery".to_owned()
            }
            Cause::Deadline => {
                let deadline = self.protocol.params().deadline.unwrap_or_default();
                format!("the order missed its {} deadline", span(deadline.signed()))
            }
        }
    }

    /// Writes a cause as the start of a callout.
    fn short_cause(self, cause: Cause) -> String {
        capitalize(&match cause {
            Cause::Rejected(step) => self.protocol.rejection_label(step),
            Cause::OutOfRetries(step) => format!("{} failed", self.service(step)),
            Cause::Timeout(step, _) => format!("{} timed out", self.service(step)),
            Cause::BackwardRecovery => "backward recovery".to_owned(),
            Cause::Deadline => "time ran out".to_owned(),
        })
    }

    fn rescue(self, rescue: Rescue) -> String {
        match rescue {
            Rescue::Operator(step) => {
                format!("{} was repaired, then retried by hand.", capitalize(&self.service(step)))
            }
            Rescue::Retry(_) => "The compensation failed, but a retry worked.".to_owned(),
            Rescue::Key(repeat) => {
                let request = match repeat.cause {
                    Some(RepeatCause::Retry) => "retry",
                    Some(RepeatCause::NetworkCopy) => "duplicate",
                    None => "repeat",
                };
                format!("Same ID, so the {request} isn’t applied again.")
            }
        }
    }

    /// Puts the reason for a missing reply in parentheses, if there is a record of one.
    fn aside(self, step: u8, silence: Option<Silence>) -> String {
        silence.map(|silence| format!(" ({})", self.silence(step, silence))).unwrap_or_default()
    }

    fn silence(self, step: u8, silence: Silence) -> String {
        match silence {
            Silence::ServiceDown => format!("{} was down", self.service(step)),
            Silence::ServicePaused => format!("{} was paused", self.service(step)),
            Silence::RequestLost => "the request was lost".to_owned(),
            Silence::Hung => format!("{} hung", self.service(step)),
            Silence::Slow => "the reply was slow".to_owned(),
            Silence::RequestDelayed => "the request was delayed".to_owned(),
            Silence::ReplyDelayed => "the reply was delayed".to_owned(),
            Silence::ReplyLost => "the reply was lost".to_owned(),
        }
    }

    /// Ends a sentence with a service's balance, unless that is correct.
    fn wrong_balance(self, step: u8, balance: i64, due: i64) -> String {
        if balance == due {
            return String::new();
        }
        format!(": {} holds {} instead of {}", self.service(step), dollars(balance), dollars(due))
    }

    /// Describes a step's effect, such as `the car is rented`.
    fn state(self, step: u8, verb: &str) -> String {
        let done = self.protocol.params().step(step).map_or("", |step| step.done);
        format!("{} {verb} {done}", self.subject(step))
    }

    /// Names what a step acts on, such as `the car`.
    fn subject(self, step: u8) -> String {
        let article = if self.protocol.params().kind == SagaKind::Custom { "" } else { "the " };
        format!("{article}{}", self.protocol.subject(step))
    }

    /// Names an operation so that it can start a sentence, such as `the “book hotel” request`.
    fn operation(self, step: u8, op: Operation) -> String {
        let noun = if op == Compensate { "compensation" } else { "request" };
        format!("the {} {noun}", self.protocol.quoted_op(step, op))
    }

    fn service(self, step: u8) -> String {
        self.protocol.name(service_node(step))
    }

    fn price(self, step: u8) -> i64 {
        self.protocol.params().step(step).map_or(0, |step| step.price)
    }
}

fn dirty_read(rejected: SagaId, holder: SagaId) -> Explanation {
    Explanation::new(format!(
        "Order {rejected} was rejected because order {holder} held the last item, which order \
         {holder} later released."
    ))
    .with_callout(format!("Order {rejected} missed the item that order {holder} gave back."))
}
