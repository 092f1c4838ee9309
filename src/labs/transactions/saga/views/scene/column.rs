//! What the scene says under each service: the results of its step and of its compensation.

use hb_diagram::scene::Tone;
use hb_sim::capitalize;
use hb_sim::prose::dollars;
use hb_sim::protocol::Cluster;

use super::{DONE, FAILED, TROUBLE, UNDONE};
use crate::prose;
use crate::saga::explanation::moment::{Exchange, Moment};
use crate::saga::model::Saga;
use crate::saga::model::message::{FIRST_ORDER, Operation, SagaId};
use crate::saga::model::orders::{SagaStatus, services, status};
use crate::saga::model::service::{Record, RequestResult, Service};
use crate::saga::model::steps::Step;

/// The row of a step's result, when there is one order.
pub(super) const STEP_ROW: usize = 0;
/// The row of what follows a step, when there is one order: its compensation or a repeat.
pub(super) const FOLLOW_UP_ROW: usize = 1;

/// What came of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    Done,
    /// A repeated request took effect too.
    DoneAgain,
    /// The step took effect this many times, when there is no row to spare for the repeat.
    DoneRepeatedly(u32),
    /// A repeated request had no effect.
    Ignored,
    Rejected,
    SoldOut,
    Hung,
    /// The step returned an error, and won't be retried.
    Failed,
    RetryLater,
    /// The request arrived after its own compensation.
    Blocked,
    Undone,
    UndoneRepeatedly(u32),
    /// The step is in effect despite a compensation, when one row has to say both.
    PartlyUndone,
    UndoFailed,
    NothingToUndo,
}

impl Effect {
    pub const fn tone(self) -> Tone {
        match self {
            Self::Done => DONE,
            Self::Undone => UNDONE,
            Self::Ignored | Self::RetryLater => TROUBLE,
            Self::Blocked | Self::NothingToUndo => Tone::Gray,
            Self::DoneAgain
            | Self::DoneRepeatedly(_)
            | Self::UndoneRepeatedly(_)
            | Self::PartlyUndone
            | Self::Rejected
            | Self::SoldOut
            | Self::Hung
            | Self::Failed
            | Self::UndoFailed => FAILED,
        }
    }

    pub const fn is_compensation(self) -> bool {
        matches!(
            self,
            Self::Undone | Self::UndoneRepeatedly(_) | Self::UndoFailed | Self::NothingToUndo
        )
    }

    /// Returns a full and a short description.
    fn descriptions(self, step: &Step) -> [String; 2] {
        let done = capitalize(step.done);
        let undone = capitalize(step.undone);
        let fixed = |full: &str, short: &str| [full.to_owned(), short.to_owned()];
        match self {
            Self::Done => [done, "✓".to_owned()],
            Self::DoneAgain => [format!("{done} again"), "Again".to_owned()],
            Self::DoneRepeatedly(times) => [format!("{done} ×{times}"), format!("×{times}")],
            Self::Ignored => fixed("Repeat ignored", "Same"),
            Self::Rejected => fixed(&format!("✗ {}", capitalize(step.rejected)), "✗"),
            Self::SoldOut => fixed("✗ Sold out", "✗"),
            Self::Hung => fixed("✗ Hangs", "✗"),
            Self::Failed => fixed("✗ Failed", "✗"),
            Self::RetryLater => fixed("Retry later", "Wait"),
            Self::Blocked => fixed("Blocked", "✗"),
            Self::Undone => [undone, "Undo".to_owned()],
            Self::UndoneRepeatedly(times) => {
                [format!("{undone} ×{times}"), format!("Undo×{times}")]
            }
            Self::PartlyUndone => fixed(&format!("Still {}", step.done), "✗"),
            Self::UndoFailed => fixed("Undo failed", "✗"),
            Self::NothingToUndo => fixed("Nothing to undo", "Skip"),
        }
    }

    /// Returns the ways to write it as a service's only result, best first.
    pub fn summaries(self, step: &Step) -> Vec<String> {
        let price = dollars(step.price);
        let summary = match self {
            Self::NothingToUndo => Some("Never ran".to_owned()),
            _ if step.price == 0 => None,
            Self::Done => Some(format!("{} {price}", capitalize(step.done))),
            Self::DoneRepeatedly(count) => Some(format!("✗ {price} {}", prose::times(count))),
            Self::Ignored => Some(format!("✓ {price} once")),
            Self::Undone => self.payment(step),
            Self::UndoFailed => Some(format!("{price} not back")),
            _ => None,
        };
        summary.into_iter().chain(self.descriptions(step)).collect()
    }

    /// Describes the money that it moved, if any.
    fn payment(self, step: &Step) -> Option<String> {
        let price = (step.price > 0).then(|| dollars(step.price))?;
        match self {
            Self::Done => Some(price),
            Self::DoneAgain => Some(format!("{price} more")),
            Self::Undone => Some(format!("{price} back")),
            _ => None,
        }
    }
}

/// One line under a service.
#[derive(Clone, Debug)]
pub(super) struct Row {
    /// Its place in the sequence, such as `2.`, or its order's number if there are several. A
    /// repeat has neither, because it belongs to the step above it.
    prefix: Option<String>,
    pub effect: Effect,
}

impl Row {
    /// Returns the ways to write it, longest first.
    pub fn texts(&self, step: &Step) -> Vec<String> {
        let [full, short] = self.effect.descriptions(step);
        let payment = self.effect.payment(step);
        let with_payment = payment.map(|payment| format!("{full}, {payment}"));

        let descriptions = with_payment.into_iter().chain([full, short]);
        let Some(prefix) = &self.prefix else { return descriptions.collect() };
        let texts = descriptions.map(|description| format!("{prefix} {description}"));
        texts.chain([prefix.clone()]).collect()
    }
}

/// A service, and what it has done so far.
#[derive(Debug)]
pub(super) struct Column<'a> {
    pub service: &'a Service,
    pub step: &'a Step,
    pub exchange: Exchange,
    /// With one order, its step and then its compensation. With more, one row for each of two.
    pub rows: [Option<Row>; 2],
}

impl Column<'_> {
    pub const fn number(&self) -> u8 {
        self.service.step
    }

    pub fn effect(&self, row: usize) -> Option<Effect> {
        self.rows[row].as_ref().map(|row| row.effect)
    }

    /// Returns the latest result of the first order, with a repeat folded into its step.
    pub fn latest_effect(&self) -> Option<Effect> {
        match self.effect(FOLLOW_UP_ROW) {
            None => self.effect(STEP_ROW),
            Some(Effect::NothingToUndo) => self.effect(STEP_ROW).or(Some(Effect::NothingToUndo)),
            Some(Effect::Undone | Effect::UndoneRepeatedly(_)) => {
                net_effect(self.service.records.get(&FIRST_ORDER)?)
            }
            Some(Effect::DoneAgain) => {
                let record = self.service.records.get(&FIRST_ORDER)?;
                Some(Effect::DoneRepeatedly(record.done))
            }
            effect => effect,
        }
    }

    pub fn has(&self, effect: Effect) -> bool {
        self.rows.iter().flatten().any(|row| row.effect == effect)
    }

    pub fn has_failed(&self) -> bool {
        self.rows.iter().flatten().any(|row| row.effect.tone() == FAILED)
    }

    /// Returns the color of its failure, or else of its latest change.
    pub fn tone(&self) -> Tone {
        if self.has_failed() {
            return FAILED;
        }
        let mut effects = self.rows.iter().flatten().map(|row| row.effect);
        let latest_change = effects.rfind(|effect| matches!(effect, Effect::Done | Effect::Undone));
        latest_change.map_or(Tone::Gray, Effect::tone)
    }
}

/// Returns the columns in step order. `other_order` is an order to show below the first one.
pub(super) fn columns<'a>(
    world: &'a Cluster<Saga>,
    moment: &Moment,
    other_order: Option<SagaId>,
) -> Vec<Column<'a>> {
    let params = world.protocol().params();
    let column = |(service, step): (&'a Service, &'a Step)| {
        let mut rows = match other_order {
            Some(other) => [FIRST_ORDER, other].map(|order| order_row(service, order)),
            None => numbered_rows(service, moment),
        };

        // A service may have no record that its step was given up on.
        for (row, order) in rows.iter_mut().zip([FIRST_ORDER].into_iter().chain(other_order)) {
            if let Some(row) = row
                && row.effect == Effect::RetryLater
                && status(world, order) == SagaStatus::Compensated
            {
                row.effect = Effect::Failed;
            }
        }

        Column { service, step, exchange: moment.exchange(service.step), rows }
    };
    services(world).zip(&params.steps).map(column).collect()
}

fn numbered_rows(service: &Service, moment: &Moment) -> [Option<Row>; 2] {
    let Some(record) = service.records.get(&FIRST_ORDER) else {
        return [None, None];
    };
    let row = |op, effect: Option<Effect>| {
        let number = moment.number(service.step, op)?;
        Some(Row { prefix: Some(format!("{number}.")), effect: effect? })
    };
    let repeat = |effect| Row { prefix: None, effect };

    let step = row(Operation::Execute, step_effect(record).or(Some(Effect::Blocked)));
    if let Some(compensation) = row(Operation::Compensate, compensation_effect(record)) {
        return [step, Some(compensation)];
    }
    if record.done > 1 {
        return [row(Operation::Execute, Some(Effect::Done)), Some(repeat(Effect::DoneAgain))];
    }
    [step, moment.exchange(service.step).recognized_key.then(|| repeat(Effect::Ignored))]
}

fn order_row(service: &Service, order: SagaId) -> Option<Row> {
    let record = service.records.get(&order)?;
    let effect = net_effect(record)?;
    Some(Row { prefix: Some(format!("#{order}")), effect })
}

/// Sums up a step and its compensation in one result.
fn net_effect(record: &Record) -> Option<Effect> {
    if record.undone > 0 && record.is_in_effect() {
        return Some(Effect::PartlyUndone);
    }
    compensation_effect(record).or_else(|| step_effect(record))
}

fn step_effect(record: &Record) -> Option<Effect> {
    Some(match record {
        Record { done: 1, .. } => Effect::Done,
        Record { done: 2.., .. } => Effect::DoneRepeatedly(record.done),
        _ => match record.last_failure? {
            RequestResult::Rejected => Effect::Rejected,
            RequestResult::SoldOut => Effect::SoldOut,
            RequestResult::Hung => Effect::Hung,
            _ if record.rejected || record.canceled => Effect::Failed,
            _ => Effect::RetryLater,
        },
    })
}

fn compensation_effect(record: &Record) -> Option<Effect> {
    Some(match record {
        Record { undone: 1, .. } => Effect::Undone,
        Record { undone: 2.., .. } => Effect::UndoneRepeatedly(record.undone),
        Record { undo_attempts: 1.., .. } => Effect::UndoFailed,
        Record { canceled: true, done: 0, .. } => Effect::NothingToUndo,
        _ => return None,
    })
}
