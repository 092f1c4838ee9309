//! Validates `trace-detective` against queueing theory and the chapter's incident.

use std::sync::LazyLock;

use hb_labs::trace_detective::incident::{INSTANCES, NEW_VERSION, ZONES};
use hb_labs::trace_detective::params::{Cause, Evidence, SpanStart, Suspect};
use hb_labs::trace_detective::telemetry::SLOW_CALL;
use hb_labs::trace_detective::{Incident, LAB, Telemetry};
use hb_service_lab::{Recording, Setup};
use hb_service_sim::{Report, Scope, Simulation, Stats, Traffic, Workload};
use hb_sim::Micros;

use super::expect_relative;

references! {
    LAB: incidents_solved_at_par, cart_queueing_delay, stock_queueing_delay, hot_shard_incident,
    retry_amplification,
}

/// The index of the chapter's hot shard.
const HOT: usize = 4;

/// Diagnoses an incident from the alert's trace and at most one kind of evidence.
fn diagnose(telemetry: &Telemetry<'_>, evidence: Option<Evidence>) -> Option<(Suspect, Cause)> {
    let trace = telemetry.exemplar()?;
    for &service in Suspect::all() {
        match telemetry.calls(trace, service)[..] {
            [only] if only.failure.is_some() => return Some((service, Cause::Crash)),
            [first, _, ..] if first.failure.is_some() => return Some((service, Cause::Retries)),
            [_, _, ..] => return Some((service, Cause::NPlusOne)),
            _ => {}
        }
    }

    let (service, call) = telemetry.slowest_call(trace)?;
    let cause = match evidence? {
        Evidence::Metrics => match telemetry.dashboard(service)? {
            dashboard if dashboard.utilization < 0.9 => return None,
            dashboard if dashboard.rate > 300.0 => Cause::Flood,
            _ => Cause::SmallPool,
        },
        Evidence::Heatmap => {
            let heatmap = telemetry.heatmap(service);
            let slow: Vec<usize> = (0..INSTANCES).filter(|&index| heatmap[index] > 0.75).collect();
            let zone = (call.instance % ZONES.len()..INSTANCES).step_by(ZONES.len());
            match (call.span > SLOW_CALL, slow.len()) {
                (false, 1) => Cause::HotKey,
                (false, _) if zone.eq(slow.iter().copied()) => Cause::Network,
                (true, 0) => Cause::ColdCache,
                (true, 1) => Cause::NoisyNeighbor,
                (true, INSTANCES) => Cause::SlowQuery,
                (true, _) if slow.iter().copied().eq(NEW_VERSION) => Cause::BadDeploy,
                _ => return None,
            }
        }
        Evidence::Logs if call.paused => Cause::Pauses,
        Evidence::Logs | Evidence::Traces => return None,
    };

    Some((service, cause))
}

fn incidents_solved_at_par() -> String {
    let mut seed = 0;
    for &cause in Cause::all() {
        for &service in cause.suspects() {
            seed += 1;
            let recording =
                Recording::new(Incident { cause, service, ..Incident::random(seed) }.setup(), seed);
            let telemetry = Telemetry::new(&recording, SpanStart::Work);
            assert_eq!(diagnose(&telemetry, cause.confirmed_by()), Some((service, cause)));
            // Other evidence may be inconclusive, but it must not point elsewhere.
            for other in
                Evidence::ALL.into_iter().filter_map(|other| diagnose(&telemetry, Some(other)))
            {
                assert_eq!(other, (service, cause));
            }
        }
    }
    format!("all {seed}")
}

/// Simulates an incident for much longer than the lab does, to reach its steady state.
fn long_run(incident: Incident, seconds: u64) -> Report {
    let Setup { design, workload, faults, .. } = incident.setup();
    let traffic = workload.traffic.into_iter().map(|traffic| Traffic { stop: None, ..traffic });
    let workload = Workload::new(Micros::from_secs(seconds), traffic.collect());
    Simulation::new(&design, &workload, &faults, 1).unwrap().run().clone()
}

static HOT_KEY: LazyLock<Report> = LazyLock::new(|| long_run(Incident::CHAPTER, 1_500));

/// Combines the statistics of the selected instances.
fn instances(report: &Report, service: Suspect, select: fn(&usize) -> bool) -> Stats {
    let id = report.topology.component(service.id()).unwrap();
    let mut stats = Stats::default();
    for index in (0..INSTANCES).filter(select) {
        stats.merge(&report.total(Scope::Instance(id, index)));
    }
    stats
}

/// The mean queueing delay in the chapter's incident, in milliseconds.
fn delay(service: Suspect, select: fn(&usize) -> bool) -> f64 {
    let stats = instances(&HOT_KEY, service, select);
    stats.queued.area as f64 / stats.succeeded as f64 / 1e3
}

fn failed_percent(report: &Report) -> f64 {
    100.0 * report.total(Scope::Overall).error_rate().unwrap()
}

/// Service time × ρ / (2 (1 − ρ)) × (1 + c²), where c² = 0.03 for a uniform spread of ±30%.
fn cart_queueing_delay() -> String {
    let cart = delay(Suspect::Cart, |_| true);
    expect_relative("cart", cart, 10.0 * 0.25 / 1.5 * 1.03, 0.05);
    format!("{cart:.2} ms")
}

/// The same formula with c² = 0, because this service time is constant.
fn stock_queueing_delay() -> String {
    let stock = delay(Suspect::Stock, |&index| index != HOT);
    expect_relative("stock", stock, 20.0 * 0.4 / 1.2, 0.05);
    format!("{stock:.2} ms")
}

fn hot_shard_incident() -> String {
    let failed = failed_percent(&HOT_KEY);
    let delay = delay(Suspect::Stock, |&index| index == HOT);
    let stock = instances(&HOT_KEY, Suspect::Stock, |_| true);
    let utilization = 100.0 * stock.average(stock.busy) / INSTANCES as f64;
    expect_relative("failed checkouts", failed, 5.0, 0.05);
    expect_relative("hot shard delay", delay, 445.0, 0.05);
    expect_relative("utilization", utilization, 47.5, 0.05);
    format!("{failed:.2}%; {delay:.0} ms; {utilization:.1}%")
}

fn retry_amplification() -> String {
    let report = long_run(Incident { cause: Cause::Retries, ..Incident::CHAPTER }, 300);
    let stock = instances(&report, Suspect::Stock, |_| true);
    let calls = 100.0 * stock.offered() / report.total(Scope::Overall).offered();
    let failed = failed_percent(&report);
    expect_relative("calls", calls, 244.0, 0.02);
    expect_relative("failed checkouts", failed, 51.2, 0.02);
    format!("{calls:.1}; {failed:.1}")
}
