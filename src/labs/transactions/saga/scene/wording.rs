//! The scene's phrases and sentences. A callout has to fit on one line of a phone.

use hb_diagram::scene::{Canvas, Tone};
use hb_sim::protocol::{Cluster, Status};
use hb_sim::{World, capitalize};

use super::column::{Column, Effect, FOLLOW_UP_ROW, STEP_ROW};
use super::moment::{Exchange, FIRST_ORDER, Failure, TimeoutCause};
use super::{DONE, FAILED, UNDONE};
use crate::prose::times;
use crate::saga::Saga;
use crate::saga::invariants::dirty_reads;
use crate::saga::message::Operation;
use crate::saga::protocol::COORDINATOR;
use crate::saga::report::{self, SagaStatus, dollars};
use crate::saga::saga_log::{Entry, Position};

/// A sentence about the moment that matters.
#[derive(Debug)]
pub(super) struct Remark {
    pub text: String,
    /// The step that it's about, if any.
    pub step: Option<u8>,
}

impl Remark {
    fn about(column: &Column<'_>, text: impl Into<String>) -> Self {
        Self { text: text.into(), step: Some(column.number()) }
    }

    fn general(text: impl Into<String>) -> Self {
        Self { text: text.into(), step: None }
    }
}

/// Returns the state of the customer's money, and its color. On a phone, it names the customer too.
pub(super) fn money(world: &Cluster<Saga>, canvas: Canvas) -> (String, Tone) {
    let bill = report::bill(world);
    if bill.is_refunded() {
        let subject = canvas.pick("Customer got ", "");
        return (format!("{subject}{} back", dollars(bill.refunded)), UNDONE);
    }

    let paid = format!("{} {}", canvas.pick("Customer paid", "Paid"), dollars(bill.paid));

    if !bill.is_correct {
        return (format!("✗ {paid}"), FAILED);
    }

    match report::status(world, FIRST_ORDER) {
        SagaStatus::Committed => (format!("✓ {paid}"), DONE),
        _ => (paid, Tone::Ink),
    }
}

/// Says why a request is unanswered.
pub(super) fn silence(exchange: Exchange) -> &'static str {
    let has_timed_out = exchange.failure == Some(Failure::Timeout);
    match exchange.timeout_cause {
        Some(TimeoutCause::LateReply) if has_timed_out => "late reply",
        Some(TimeoutCause::LateReply) => "slow reply",
        Some(TimeoutCause::LostReply) => "reply lost",
        Some(TimeoutCause::LostRequest) | None => "timeout",
    }
}

/// Returns the verb of a request, such as `book` for `book hotel`.
pub(super) fn verb(request: &str) -> &str {
    request.split_once(' ').map_or(request, |(verb, _)| verb)
}

/// Writes the idempotency key of a step, which is made of its order's number and its own.
pub(super) fn request_id(step: u8) -> String {
    format!("ID {FIRST_ORDER}{step:02}")
}

pub(super) fn retries(count: u32) -> String {
    if count == 1 { "retry".to_owned() } else { format!("{count} retries") }
}

/// Writes the place of one of a saga's few steps, counting from 1.
pub(super) fn ordinal(place: usize) -> String {
    let suffix = match place {
        1 => "st",
        2 => "nd",
        3 => "rd",
        _ => "th",
    };
    format!("{place}{suffix}")
}

/// Returns the most important thing to say. It never tells what will happen next, because a reader
/// may be predicting that.
pub(super) fn remark(world: &Cluster<Saga>, columns: &[Column<'_>]) -> Option<Remark> {
    duplicate(columns)
        .or_else(|| dirty_read(world, columns))
        .or_else(|| repair(world, columns))
        .or_else(|| standstill(world, columns))
        .or_else(|| recognized_retry(columns))
        .or_else(|| rejection(world, columns))
        .or_else(|| abandonment(world, columns))
        .or_else(|| progress(world, columns))
        .or_else(|| wait(world))
}

/// Points out an operation that took effect more than once.
fn duplicate(columns: &[Column<'_>]) -> Option<Remark> {
    columns.iter().find_map(|column| {
        let mut records = column.service.records.values();
        let record = records.find(|record| record.done > 1 || record.undone > 1)?;

        if column.step.price > 0 && record.done > 1 {
            let text = if column.exchange.retries > 0 {
                "Double charge: the retry ran as a new request.".to_owned()
            } else {
                let extra = dollars(column.step.price * i64::from(record.done - 1));
                format!("Double charge: the customer paid {extra} extra.")
            };
            return Some(Remark::about(column, text));
        }

        let harm = if column.step.price > 0 { "Double refund" } else { "Duplicate" };
        let times = times(record.done.max(record.undone));
        Some(Remark::about(column, format!("{harm}: one request ran {times}.")))
    })
}

fn dirty_read(world: &Cluster<Saga>, columns: &[Column<'_>]) -> Option<Remark> {
    let (rejected, holder) = *dirty_reads(world).first()?;
    let text = format!("Order {rejected} missed the item that order {holder} gave back.");
    Some(Remark::about(columns.first()?, text))
}

/// Says what an operator has done about a compensation that failed.
fn repair(world: &Cluster<Saga>, columns: &[Column<'_>]) -> Option<Remark> {
    let column = columns.iter().find(|column| column.service.repaired)?;
    let is_stuck = report::status(world, FIRST_ORDER) == SagaStatus::Stuck;
    let state = if is_stuck {
        "is repaired, but needs a manual retry"
    } else if column.exchange.was_retried_by_hand {
        "was repaired, then retried by hand"
    } else {
        return None;
    };
    Some(Remark::about(column, format!("{} {state}.", capitalize(column.step.service))))
}

/// Explains why an unfinished saga isn't moving.
fn standstill(world: &Cluster<Saga>, columns: &[Column<'_>]) -> Option<Remark> {
    let column_with = |effect| columns.iter().find(|column| column.has(effect));
    // In choreography, the services carry on without the order service.
    let is_orchestrated = !world.protocol().params().choreography;

    match report::status(world, FIRST_ORDER) {
        SagaStatus::Committed | SagaStatus::Compensated => None,
        SagaStatus::Stuck => Some(Remark {
            text: "Out of retries, so an operator has to step in.".to_owned(),
            step: column_with(Effect::UndoFailed).map(Column::number),
        }),
        SagaStatus::Running if is_orchestrated && world.status(COORDINATOR) == Status::Crashed => {
            Some(Remark::general("The orchestrator is down, and the order waits."))
        }
        SagaStatus::Running => {
            if let Some(column) = column_with(Effect::UndoFailed) {
                return Some(Remark::about(column, "The compensation failed, and needs a retry."));
            }
            let column = column_with(Effect::Hung).filter(|_| world.queue().next_at().is_none())?;
            let name = capitalize(column.step.service);
            Some(Remark::about(column, format!("{name} hangs, and no other service notices.")))
        }
    }
}

fn recognized_retry(columns: &[Column<'_>]) -> Option<Remark> {
    let column = columns.iter().find(|column| column.exchange.recognized_key)?;
    let repeat = if column.exchange.retries > 0 { "retry" } else { "duplicate" };
    Some(Remark::about(column, format!("The {repeat} has the same ID, so it’s ignored.")))
}

fn rejection(world: &Cluster<Saga>, columns: &[Column<'_>]) -> Option<Remark> {
    let column = columns.iter().find(|column| column.effect(STEP_ROW) == Some(Effect::Rejected))?;
    let consequence = if column.number() == 1 {
        ", so there is nothing to undo"
    } else if !columns.iter().any(|column| column.has(Effect::Undone)) {
        " partway through the order"
    } else if world.protocol().params().choreography {
        ": each service tells the one before"
    } else {
        ", so earlier steps are undone"
    };

    let cause = capitalize(&world.protocol().rejection_label(column.number()));
    Some(Remark::about(column, format!("{cause}{consequence}.")))
}

/// Explains why a step with an unknown outcome is compensated.
fn abandonment(world: &Cluster<Saga>, columns: &[Column<'_>]) -> Option<Remark> {
    let entries = report::log(world)?.entries();
    let column = columns.iter().find(|column| {
        entries.contains(&Entry::Abandoned(FIRST_ORDER, column.number()))
            && column.effect(FOLLOW_UP_ROW).is_some_and(Effect::is_compensation)
    })?;

    let text = if column.has(Effect::Done) {
        format!("No reply in time, so the {} is {}.", column.step.subject, column.step.undone)
    } else {
        "The outcome is unknown, so undo it to be safe.".to_owned()
    };
    Some(Remark::about(column, text))
}

fn progress(world: &Cluster<Saga>, columns: &[Column<'_>]) -> Option<Remark> {
    if report::status(world, FIRST_ORDER) == SagaStatus::Committed {
        return Some(Remark::general(if world.protocol().params().choreography {
            "Each service’s event starts the next step."
        } else {
            "Each service committed its own step, in order."
        }));
    }

    let column = columns.iter().find(|column| column.exchange.owes_reply)?;
    let state = format!("{} {}", capitalize(column.step.subject), column.step.done);
    Some(Remark::about(column, format!("{state}, but no one else knows yet.")))
}

fn wait(world: &Cluster<Saga>) -> Option<Remark> {
    let params = world.protocol().params();
    let Position::Forward(step) = report::log(world)?.position(FIRST_ORDER, params)? else {
        return None;
    };
    let action = world.protocol().quoted_op(step, Operation::Execute);
    Some(Remark::general(format!("Waiting for a reply to {action}.")))
}
