//! Derived views of a run: step statuses, service balances, and metrics.

use super::Metric;
use super::client::OrderStatus;
use super::invariants::{dirty_reads, sagas, services};
use super::message::{Message, Operation, SagaEvent, SagaId, SagaOutcome};
use super::note::outcome_label;
use super::params::{Params, STOCK_STEP};
use super::protocol::{COORDINATOR, Node, Saga, service_node};
use super::saga_log::{Entry, Log, Position};
use super::service::{Record, Service};
use hb_sim::prose::{concat_digits, format_thousands};
use hb_sim::protocol::{Cluster, EventKind};
use hb_sim::{History, cast, choices};

choices! {
    /// The overall status of a saga. Metrics report it as the variant's position.
    pub enum SagaStatus {
        /// Not started, or not finished.
        Running = ("running", "running"),
        /// Every step took effect.
        Committed = ("committed", "committed"),
        /// Every step that took effect was compensated.
        Compensated = ("compensated", "compensated"),
        /// An operation keeps failing and needs an operator.
        Stuck = ("stuck", "stuck"),
    }
}

/// The status of a step or its compensation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepStatus {
    /// Not requested yet, or not needed.
    Pending,
    /// Requested, but the requester has no response yet.
    Requested,
    /// Took effect.
    Done,
    /// Took effect and was later compensated.
    Compensated,
    /// Rejected, or will never run.
    Failed,
    /// Keeps failing and needs an operator.
    Stuck,
}

/// The displayed state of a transaction or a compensation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OperationReport {
    /// How far the operation has progressed.
    pub status: StepStatus,
    /// The number of times it took effect.
    pub effects: u32,
}

/// The displayed state of one step of one saga.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepReport {
    /// The 1-based step number.
    pub step: u8,
    /// The name of the service that runs the step.
    pub service: &'static str,
    /// The transaction's label.
    pub action: &'static str,
    /// The compensation's label, or `None` for the last step.
    pub compensation: Option<&'static str>,
    /// The state of the transaction.
    pub forward: OperationReport,
    /// The state of the compensation.
    pub backward: OperationReport,
}

/// The displayed state of one saga.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SagaReport {
    /// The saga's ID.
    pub saga: SagaId,
    /// The saga's steps, starting with T1.
    pub steps: Vec<StepReport>,
    /// The overall status.
    pub outcome: SagaStatus,
}

/// Returns a report for every saga. Saga 1 is included even before it starts.
pub fn saga_reports(world: &Cluster<Saga>) -> Vec<SagaReport> {
    let mut ids = sagas(world);
    ids.extend(placed_orders(world));
    ids.push(1);
    ids.sort_unstable();
    ids.dedup();

    ids.into_iter()
        .map(|saga| SagaReport {
            saga,
            steps: services(world)
                .filter_map(|service| step_report(world, service, saga))
                .collect(),
            outcome: status(world, saga),
        })
        .collect()
}

/// Returns the orders that the client has placed, whether or not they arrived.
fn placed_orders(world: &Cluster<Saga>) -> Vec<SagaId> {
    let client = world.states().find_map(|node| match node {
        Node::Client(client) => Some(client),
        _ => None,
    });
    client.map_or_else(Vec::new, |client| client.orders.keys().copied().collect())
}

fn step_report(world: &Cluster<Saga>, service: &Service, saga: SagaId) -> Option<StepReport> {
    let params = world.protocol().params();
    let step = params.step(service.step)?;
    let record = service.records.get(&saga).cloned().unwrap_or_default();
    let position = log(world).and_then(|log| log.position(saga, params));

    let is_executing = position == Some(Position::Forward(service.step));
    let is_compensating = position == Some(Position::Backward(service.step));
    let is_pending = |op: Operation| {
        service.retrying.contains_key(&(saga, op)) || in_flight_to(world, service.step, saga, op)
    };
    let is_transaction_requested = is_executing || is_pending(Operation::Execute);
    let is_compensation_requested = is_compensating || is_pending(Operation::Compensate);
    let is_compensation_stuck = service.dead_letters.contains(&(saga, Operation::Compensate))
        || (is_compensating && log(world).is_some_and(|log| log.is_stuck(saga)));

    Some(StepReport {
        step: service.step,
        service: step.service,
        action: step.action,
        compensation: (!params.is_last(service.step)).then_some(step.compensation),
        forward: OperationReport {
            status: transaction_status(&record, is_transaction_requested),
            effects: record.done,
        },
        backward: OperationReport {
            status: compensation_status(&record, is_compensation_stuck, is_compensation_requested),
            effects: record.undone,
        },
    })
}

fn transaction_status(record: &Record, requested: bool) -> StepStatus {
    match record {
        Record { undone: 1.., .. } => StepStatus::Compensated,
        Record { done: 1.., .. } => StepStatus::Done,
        // Canceled before it was ever requested, so it never started.
        Record { canceled: true, rejected: false, attempts: 0, .. } if !requested => {
            StepStatus::Pending
        }
        Record { rejected: true, .. } | Record { canceled: true, .. } => StepStatus::Failed,
        Record { attempts: 1.., .. } => StepStatus::Requested,
        _ if requested => StepStatus::Requested,
        _ => StepStatus::Pending,
    }
}

fn compensation_status(record: &Record, stuck: bool, requested: bool) -> StepStatus {
    match record {
        Record { undone: 1.., .. } => StepStatus::Done,
        _ if stuck => StepStatus::Stuck,
        _ if requested => StepStatus::Requested,
        _ => StepStatus::Pending,
    }
}

/// Returns whether a message requesting the operation is in flight to the step's service.
fn in_flight_to(world: &Cluster<Saga>, step: u8, saga: SagaId, op: Operation) -> bool {
    world.in_flight().any(|(_, envelope)| {
        envelope.to == service_node(step) && requests(envelope.message, saga, op)
    })
}

/// Returns whether a message requests a saga's transaction or compensation, as given by `op`.
fn requests(message: Message, saga: SagaId, op: Operation) -> bool {
    match message {
        Message::Command(id, _, requested, _) => id == saga && requested == op,
        Message::Event(id, event, _) => {
            let is_forward = matches!(event, SagaEvent::Placed | SagaEvent::Committed(_));
            id == saga && event != SagaEvent::Complete && is_forward == (op == Operation::Execute)
        }
        _ => false,
    }
}

/// Returns the orchestrator's log, or `None` in choreography.
pub fn log(world: &Cluster<Saga>) -> Option<&Log> {
    world.states().find_map(|node| match node {
        Node::Orchestrator(state) => Some(&state.log),
        _ => None,
    })
}

/// A service's balance of customer money.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Account {
    /// The service's name.
    pub service: &'static str,
    /// Charges minus refunds, in dollars.
    pub balance: i64,
    /// The total of its refunds, in dollars.
    pub refunded: i64,
    /// The balance implied by the service's uncompensated orders, in dollars.
    pub expected_balance: i64,
}

/// Returns every service's account.
pub fn ledger(world: &Cluster<Saga>) -> Vec<Account> {
    let params = world.protocol().params();
    services(world)
        .zip(&params.steps)
        .map(|(service, step)| Account {
            service: step.service,
            balance: service.balance,
            refunded: step.price.saturating_mul(i64::from(service.compensations())),
            expected_balance: step.price.saturating_mul(cast::<i64>(service.active_orders())),
        })
        .collect()
}

/// The customer's money, across all services and orders.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bill {
    /// Charges minus refunds, in dollars.
    pub paid: i64,
    /// The total of the refunds, in dollars.
    pub refunded: i64,
    /// Whether every service holds exactly what its uncompensated orders cost.
    pub is_correct: bool,
}

impl Bill {
    /// Returns whether the customer was charged and then refunded in full.
    pub const fn is_refunded(self) -> bool {
        self.is_correct && self.paid == 0 && self.refunded > 0
    }
}

/// Adds up the services' accounts.
pub fn bill(world: &Cluster<Saga>) -> Bill {
    let accounts = ledger(world);
    Bill {
        paid: accounts.iter().map(|account| account.balance).sum(),
        refunded: accounts.iter().map(|account| account.refunded).sum(),
        is_correct: accounts.iter().all(|account| account.balance == account.expected_balance),
    }
}

/// Returns a saga's overall status.
pub fn status(world: &Cluster<Saga>, saga: SagaId) -> SagaStatus {
    let params = world.protocol().params();
    let outcome = world.states().find_map(|node| match node {
        Node::Orchestrator(state) => match state.log.position(saga, params)? {
            Position::Ended(outcome) => Some(outcome),
            Position::Confirming => Some(SagaOutcome::Committed),
            _ => None,
        },
        Node::Orders(orders) => *orders.outcomes.get(&saga)?,
        _ => None,
    });

    match outcome {
        Some(SagaOutcome::Committed) => SagaStatus::Committed,
        Some(SagaOutcome::Compensated) => SagaStatus::Compensated,
        None if is_stuck(world, saga) => SagaStatus::Stuck,
        None => SagaStatus::Running,
    }
}

/// Returns whether any of the saga's operations is waiting for an operator.
fn is_stuck(world: &Cluster<Saga>, saga: SagaId) -> bool {
    stuck_operations(world).contains(&saga)
}

/// Returns the saga ID of each stuck operation.
fn stuck_operations(world: &Cluster<Saga>) -> Vec<SagaId> {
    let mut stuck = Vec::new();
    for node in world.states() {
        match node {
            Node::Orchestrator(state) => {
                let sagas = state.log.sagas();
                stuck.extend(sagas.filter(|saga| state.log.is_stuck(*saga)));
            }
            Node::Orders(orders) => {
                stuck.extend(orders.outbox.dead_letters.iter().map(|(saga, _)| *saga));
            }
            Node::Service(service) => {
                stuck.extend(service.outbox.dead_letters.iter().map(|(saga, _)| *saga));
                stuck.extend(service.dead_letters.iter().map(|(saga, _)| *saga));
            }
            Node::Client(_) => {}
        }
    }
    stuck
}

/// Returns the value of the named metric.
pub(super) fn metric(history: &History<Cluster<Saga>>, metric: Metric) -> Option<f64> {
    let world = history.last();
    let params = world.protocol().params();
    let compensations = |service: &Service| u64::from(service.compensations());

    Some(match metric {
        Metric::Outcome => f64::from(status(world, 1) as u8),
        Metric::Outcome2 => f64::from(status(world, 2) as u8),
        Metric::Refunds => {
            let paid_services = services(world).filter(|service| service.price(params) > 0);
            paid_services.map(compensations).sum::<u64>() as f64
        }
        Metric::Compensations => services(world).map(compensations).sum::<u64>() as f64,
        // The review drill needs a single number: 21 means C2, then C1.
        Metric::Undone => concat_digits(undone(world))? as f64,
        Metric::NetCharges => {
            services(world).fold(0_i64, |sum, service| sum.saturating_add(service.balance)) as f64
        }
        Metric::Messages => f64::from(world.messages_sent()),
        Metric::Stuck => stuck_operations(world).len() as f64,
        Metric::DirtyReads => dirty_reads(world).len() as f64,
        Metric::OrchestratorCrashes => {
            let events = history.entries().iter().map(|entry| &entry.event);
            let crashes = events.filter(|event| matches!(event.kind, EventKind::Crashed { .. }));
            crashes.filter(|crash| crash.node == COORDINATOR).count() as f64
        }
    })
}

/// Returns the compensated steps of order 1, in the order the orchestrator logged them.
fn undone(world: &Cluster<Saga>) -> impl Iterator<Item = u32> {
    let entries = log(world).into_iter().flat_map(Log::entries);
    entries.filter_map(|entry| match entry {
        Entry::Compensated(1, step) => Some(u32::from(*step)),
        _ => None,
    })
}

/// Formats an amount in dollars, with a Unicode minus sign if it is negative.
pub fn dollars(amount: i64) -> String {
    let sign = if amount < 0 { "−" } else { "" };
    format!("{sign}${}", format_thousands(amount.unsigned_abs()))
}

/// Returns a one-line summary of a node's state.
pub(super) fn state(protocol: &Saga, node: &Node) -> String {
    let params = protocol.params();
    match node {
        Node::Client(client) => {
            let orders = client.orders.iter();
            join_statuses(orders.map(|(saga, status)| describe_order(*saga, *status)))
        }
        Node::Orchestrator(state) => {
            let sagas = state.log.sagas();
            join_statuses(sagas.filter_map(|saga| describe_position(&state.log, saga, params)))
        }
        Node::Orders(orders) => join_statuses(orders.outcomes.iter().map(|(saga, outcome)| {
            let outcome = outcome.map_or("pending", outcome_label);
            format!("order {saga} {outcome}")
        })),
        Node::Service(service) => describe_service(service, params),
    }
}

/// Describes what the client knows about an order.
fn describe_order(saga: SagaId, status: OrderStatus) -> String {
    let status = match status {
        OrderStatus::Placed(_) => "placed",
        OrderStatus::Accepted => "accepted",
        OrderStatus::Ended(outcome) => outcome_label(outcome),
    };
    format!("order {saga} {status}")
}

/// Describes a saga's position in the log, or returns `None` if it has not started.
fn describe_position(log: &Log, saga: SagaId, params: &Params) -> Option<String> {
    let status = match log.position(saga, params)? {
        _ if log.is_stuck(saga) => "stuck".to_owned(),
        Position::Forward(step) => format!("at step {step}"),
        Position::Backward(step) => format!("undoing step {step}"),
        Position::Confirming => "confirming".to_owned(),
        Position::Ended(outcome) => outcome_label(outcome).to_owned(),
    };
    Some(format!("order {saga} {status}"))
}

/// Describes a service's money and stock, or counts its orders if it has neither.
fn describe_service(service: &Service, params: &Params) -> String {
    let has_stock = service.step == STOCK_STEP;
    match (has_stock, service.price(params)) {
        (true, 0) => format!("{} left", service.stock),
        (true, _) => format!("{}, {} left", dollars(service.balance), service.stock),
        (false, 0) => format!("{} active", service.active_orders()),
        (false, _) => dollars(service.balance),
    }
}

fn join_statuses(statuses: impl Iterator<Item = String>) -> String {
    let statuses: Vec<String> = statuses.collect();
    if statuses.is_empty() { "no orders".to_owned() } else { statuses.join("; ") }
}
