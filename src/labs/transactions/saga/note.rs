//! Notes that record what each handler did and the values behind its decision.

use serde::Serialize;

use super::message::{Operation, Response, SagaEvent, SagaId, SagaOutcome};
use super::protocol::Saga;
use super::report::dollars;
use super::saga_log::{Entry, Position};
use super::service::RequestResult;

/// A record of what a handler did and why.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub enum Note {
    /// The client placed an order. Includes the attempt number.
    OrderPlaced(SagaId, u32),
    /// The client ran out of retries without a response.
    GaveUp(SagaId),
    /// The client learned that the order was accepted.
    AcceptanceReceived(SagaId),
    /// The client learned the order's outcome.
    OutcomeReceived(SagaId, SagaOutcome),
    /// The orchestrator logged an entry and continued from the resulting position.
    Logged(Entry, Position),
    /// A duplicate order arrived.
    DuplicateOrder(SagaId),
    /// The orchestrator retried a command. Includes the attempt number and whether the previous
    /// attempt failed (`true`) or timed out (`false`).
    Retried(SagaId, u8, Operation, u32, bool),
    /// The attempt failed, and the orchestrator will retry when its timer fires.
    RetryScheduled(SagaId, u8, Operation),
    /// A stale reply was ignored.
    StaleReply(SagaId, u8, Operation),
    /// The orchestrator recovered the position of each unfinished saga from its log.
    Recovered(Vec<(SagaId, Position)>),
    /// An operator retried this many stuck operations.
    Redriven(u32),
    /// A service handled a request.
    Handled {
        /// The saga the request belongs to.
        saga: SagaId,
        /// The 1-based step number.
        step: u8,
        /// The requested operation.
        op: Operation,
        /// The result of the request.
        result: RequestResult,
        /// The customer money the service holds afterward, in dollars.
        balance: i64,
        /// The event the service published (choreography only).
        published: Option<SagaEvent>,
    },
    /// An operation ran out of retries.
    DeadLettered(SagaId, u8, Operation),
    /// A service sent its delayed response.
    LateResponseSent(SagaId, u8, Response),
    /// An unacknowledged event was resent.
    EventResent(SagaId, SagaEvent, u32),
    /// An event ran out of retries without being acknowledged.
    Undelivered(SagaId, SagaEvent),
    /// An event was acknowledged.
    EventAcked(SagaId, SagaEvent),
    /// The order service accepted an order and notified the first service.
    OrderAccepted(SagaId),
    /// The order service learned a saga's outcome.
    OrderClosed(SagaId, SagaOutcome),
    /// The order service canceled an order that missed its deadline.
    OrderCanceled(SagaId),
    /// A service was repaired.
    Repaired,
}

impl Saga {
    /// Formats a note for the narration. See
    /// [`Protocol::describe`](hb_sim::protocol::Protocol::describe).
    pub(super) fn describe_note(&self, note: &Note) -> String {
        match note {
            Note::OrderPlaced(saga, 1) => format!("places order {saga}"),
            Note::OrderPlaced(saga, attempt) => {
                format!("got no response, so it retries order {saga} (attempt {attempt})")
            }
            Note::GaveUp(saga) => format!("gives up: order {saga} was never accepted"),
            Note::AcceptanceReceived(saga) => format!("order {saga} is in progress"),
            Note::OutcomeReceived(saga, outcome) => {
                format!("order {saga} is {}", outcome_label(*outcome))
            }
            Note::Logged(entry, position) => {
                format!(
                    "logs “{}” for order {} and {}",
                    self.entry_label(*entry),
                    entry.saga(),
                    self.describe_next_step(*position)
                )
            }
            Note::DuplicateOrder(saga) => {
                format!("order {saga} is already in the log, so it doesn’t start a new saga")
            }
            Note::Retried(saga, step, op, attempt, true) => format!(
                "retries {} for order {saga} (attempt {attempt})",
                self.quoted_op(*step, *op)
            ),
            Note::Retried(saga, step, op, attempt, false) => format!(
                "no response to {} for order {saga}; can’t tell a lost request from a lost \
                 response, so it retries (attempt {attempt})",
                self.quoted_op(*step, *op)
            ),
            Note::RetryScheduled(saga, step, op) => format!(
                "{} for order {saga} failed with a transient error; waits to retry",
                self.quoted_op(*step, *op)
            ),
            Note::StaleReply(saga, step, op) => {
                format!("is no longer waiting on {} for order {saga}", self.quoted_op(*step, *op))
            }
            Note::Recovered(sagas) => self.describe_recovery(sagas),
            Note::Redriven(1) => "retries 1 stuck operation".to_owned(),
            Note::Redriven(count) => format!("retries {count} stuck operations"),
            Note::Repaired => "is repaired: its requests succeed from now on".to_owned(),
            Note::Handled { saga, step, op, result, balance, published } => {
                let published = match published {
                    Some(event) => format!("; publishes “{}”", self.event_label(*event)),
                    None => String::new(),
                };
                let result = self.describe_result(*saga, *step, *op, *result, *balance);
                format!("{result}{published}")
            }
            Note::DeadLettered(saga, step, op) => format!(
                "{} for order {saga} is out of retries; escalates to an operator",
                self.quoted_op(*step, *op)
            ),
            Note::LateResponseSent(saga, step, _) => {
                let operation = self.quoted_op(*step, Operation::Execute);
                format!("responds late: {operation} for order {saga} is done")
            }
            Note::EventResent(saga, event, attempt) => format!(
                "no ack of “{}” for order {saga}; resends it (attempt {attempt})",
                self.event_label(*event)
            ),
            Note::Undelivered(saga, event) => format!(
                "“{}” for order {saga} is out of retries; escalates to an operator",
                self.event_label(*event)
            ),
            Note::EventAcked(saga, event) => {
                format!("“{}” for order {saga} was delivered", self.event_label(*event))
            }
            Note::OrderAccepted(saga) => {
                format!(
                    "records order {saga} and publishes “{}”",
                    self.event_label(SagaEvent::Placed)
                )
            }
            Note::OrderClosed(saga, outcome) => {
                format!("order {saga} is {}", outcome_label(*outcome))
            }
            Note::OrderCanceled(saga) => {
                format!("order {saga} missed its deadline; cancels it, starting with the last step")
            }
        }
    }

    /// Describes the result of a request to a service.
    fn describe_result(
        &self,
        saga: SagaId,
        step: u8,
        op: Operation,
        result: RequestResult,
        balance: i64,
    ) -> String {
        let operation = self.quoted_op(step, op);
        let transaction = self.quoted_op(step, Operation::Execute);
        let money = match self.params().step(step) {
            Some(step) if step.price > 0 => {
                format!("; {} now holds {}", step.service, dollars(balance))
            }
            _ => String::new(),
        };

        match result {
            RequestResult::Applied => format!("{operation} takes effect for order {saga}{money}"),
            RequestResult::AppliedSlowly => {
                format!(
                    "{operation} takes effect for order {saga}{money}; the response will be late"
                )
            }
            RequestResult::Duplicate(Response::Rejected) => {
                format!(
                    "duplicate idempotency key: {operation} for order {saga} was already rejected"
                )
            }
            RequestResult::Duplicate(_) => {
                format!(
                    "duplicate idempotency key: {operation} for order {saga} is already done, so \
                     it isn’t repeated"
                )
            }
            RequestResult::Rejected => format!("permanently rejects {operation} for order {saga}"),
            RequestResult::SoldOut => {
                format!("sold out: permanently rejects {operation} for order {saga}")
            }
            RequestResult::Canceled => {
                format!("rejects {operation} for order {saga}: it was canceled before it arrived")
            }
            RequestResult::Locked(holder) => {
                format!("the last item is pending for order {holder}, so order {saga} must retry")
            }
            RequestResult::Failed => format!("{operation} for order {saga} fails on this attempt"),
            RequestResult::Hung => {
                format!("hangs on {operation} for order {saga} and never responds")
            }
            RequestResult::NothingToUndo => format!(
                "{transaction} for order {saga} never ran, so there is nothing to undo; the \
                 idempotency key blocks it if it arrives later"
            ),
            RequestResult::TooLate => {
                format!(
                    "{transaction} for order {saga} is already done, and the last step can’t be \
                     undone"
                )
            }
            RequestResult::Confirmed => format!("the reservation for order {saga} is confirmed"),
        }
    }

    /// Returns the label of a request, such as `charge $80` or `refund $80`.
    pub fn op_label(&self, step: u8, op: Operation) -> &'static str {
        self.params().step(step).map_or("", |step| match op {
            Operation::Execute => step.action,
            Operation::Compensate => step.compensation,
            Operation::Confirm => "confirm",
        })
    }

    /// Returns a request's label in quotes, for use in a sentence.
    pub(super) fn quoted_op(&self, step: u8, op: Operation) -> String {
        format!("“{}”", self.op_label(step, op))
    }

    /// Returns the label of a response, such as `hotel booked` or `car rejected`.
    pub(super) fn response_label(&self, step: u8, op: Operation, response: Response) -> String {
        let Some(step) = self.params().step(step) else {
            return String::new();
        };

        let state = match (response, op) {
            (Response::Done, Operation::Execute) => step.done,
            (Response::Done, Operation::Compensate) => step.undone,
            (Response::Done, Operation::Confirm) => "confirmed",
            (Response::Rejected, _) => "rejected",
            (Response::Error, _) => "error",
            (Response::TooLate, _) => "is final",
        };
        format!("{} {state}", step.subject)
    }

    /// Says why a step failed, such as `car sold out`. A response doesn't, because a service also
    /// rejects a request that arrives after its compensation.
    pub(super) fn rejection_label(&self, step: u8) -> String {
        let Some(step) = self.params().step(step) else {
            return String::new();
        };
        format!("{} {}", step.subject, step.rejected)
    }

    /// Returns the label of a choreography event.
    pub fn event_label(&self, event: SagaEvent) -> String {
        use Operation::{Compensate, Execute};

        match event {
            SagaEvent::Placed => "order placed".to_owned(),
            SagaEvent::Committed(step) => self.response_label(step, Execute, Response::Done),
            SagaEvent::Failed(step) => self.rejection_label(step),
            SagaEvent::Compensated(step) => self.response_label(step, Compensate, Response::Done),
            SagaEvent::Canceled => "order canceled".to_owned(),
            SagaEvent::Complete => "order complete".to_owned(),
        }
    }

    /// Returns the label of a log entry, without its order's number.
    pub fn entry_label(&self, entry: Entry) -> String {
        use Operation::{Compensate, Execute};

        match entry {
            Entry::Begin(_) => "order started".to_owned(),
            Entry::Done(_, step) => self.response_label(step, Execute, Response::Done),
            Entry::Rejected(_, step) => self.rejection_label(step),
            Entry::Abandoned(_, step) => {
                format!("{} unknown", self.params().step(step).map_or("", |step| step.subject))
            }
            Entry::Compensated(_, step) => self.response_label(step, Compensate, Response::Done),
            Entry::Stuck(_) => "order stuck".to_owned(),
            Entry::Redriven(_) => "manual retry".to_owned(),
            Entry::End(_, outcome) => format!("order {}", outcome_label(outcome)),
        }
    }

    /// Describes the orchestrator's next action for a saga at `position`.
    fn describe_next_step(&self, position: Position) -> String {
        match position {
            Position::Forward(step) => {
                format!("requests {}", self.quoted_op(step, Operation::Execute))
            }
            Position::Backward(step) => {
                format!("requests {}", self.quoted_op(step, Operation::Compensate))
            }
            Position::Confirming => "confirms the reservation".to_owned(),
            Position::Ended(outcome) => {
                format!("tells the customer that the order is {}", outcome_label(outcome))
            }
        }
    }

    /// Describes how a restarted orchestrator continues each unfinished saga.
    fn describe_recovery(&self, sagas: &[(SagaId, Position)]) -> String {
        if sagas.is_empty() {
            return "reads its log: no unfinished orders".to_owned();
        }

        let parts = sagas.iter().map(|(saga, position)| {
            format!("for order {saga} it {}", self.describe_next_step(*position))
        });
        format!("reads its log; {}", parts.collect::<Vec<_>>().join(", "))
    }
}

/// Returns the one-word label of an order's outcome.
pub(super) fn outcome_label(outcome: SagaOutcome) -> &'static str {
    match outcome {
        SagaOutcome::Committed => "committed",
        SagaOutcome::Compensated => "compensated",
    }
}
