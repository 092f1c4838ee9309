//! The numbers measured from a whole run.

use super::Metric;
use super::orders::{dirty_reads, log, services, status, stuck_operations};
use super::protocol::{COORDINATOR, Saga};
use super::saga_log::{Entry, Log};
use super::service::Service;
use hb_sim::History;
use hb_sim::prose::concat_digits;
use hb_sim::protocol::{Cluster, EventKind};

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
        // The flashcard needs a single number: 21 means C2, then C1.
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
