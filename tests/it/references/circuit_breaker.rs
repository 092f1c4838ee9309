//! Validates `circuit-breaker` against Resilience4j, the Erlang B formula, and Little's law.

use hb_labs::circuit_breaker::{CircuitBreaker, LAB};
use hb_service_lab::{Recording, ServiceWorld};
use hb_service_sim::BreakerState::{Closed, HalfOpen, Open};
use hb_service_sim::policy::breaker::{Breaker, Window};
use hb_service_sim::{BreakerConfig, Change, Failure, Scope, Stats};
use hb_sim::Micros;

use super::{expect_near, expect_relative, ratio};

hb_test_support::lab_helpers!(ServiceWorld<CircuitBreaker>);

references! { LAB: default_settings, resilience4j_sequences, bulkhead_rejections, throughput }

fn record(run: &str) -> Recording {
    simulate(run).last().recording().clone()
}

/// Returns the calls to `delivery` between two times, in seconds.
fn calls(recording: &Recording, from: u64, to: u64) -> Stats {
    let edge = recording.edge("product", "delivery").unwrap();
    recording.report.summary(edge, Micros::from_secs(from)..Micros::from_secs(to))
}

fn default_settings() -> String {
    let recording = record("scenario=defaults;fault=down;outage=forever");
    let changes = recording.report.events.iter().filter_map(|event| match event.change {
        Change::Breaker(_, state) => Some((event.at, state)),
        _ => None,
    });
    let (times, states): (Vec<_>, Vec<_>) = changes.unzip();
    assert_eq!(states, [Open, HalfOpen, Open]);
    let [failures, trials] = [calls(&recording, 0, 30), calls(&recording, 30, 70)]
        .map(|stats| stats.failed() - stats.failed_with(Failure::BreakerOpen));
    let open = times[1].minus(times[0]);
    expect_eq!((failures, trials), (50, 10));
    expect_near("open for, in ms", ratio(open.0, 1_000), 60_000.0, 10.0);
    format!("{failures} of 100; {open}, at the next call; {trials}")
}

/// Ports the two `shouldOpenAfterFailureRateThresholdExceeded` tests.
fn resilience4j_sequences() -> String {
    let sequences: [&[bool]; 2] =
        [&[false, false, false, true, true], &[true, true, true, false, false, false]];
    let results = sequences.map(|successes| {
        let mut breaker = Breaker::new(BreakerConfig {
            window: Window::Time(Micros::from_secs(20)),
            min_calls: 5,
            threshold: 0.5,
            ..BreakerConfig::default()
        });

        let opened = successes.iter().position(|&success| {
            assert!(breaker.allow(Micros::ZERO));
            breaker.record(Micros::ZERO, success);
            breaker.state() != Closed
        });

        let call = opened.unwrap() + 1;
        expect_eq!((call, breaker.state()), (successes.len(), Open));
        assert!(!breaker.allow(Micros::ZERO));
        format!("opens on call {call} of {}", successes.len())
    });
    results.join("; ")
}

/// Erlang B holds for any service time distribution, including the lab's constant one.
fn bulkhead_rejections() -> String {
    let cases = [(20, 2, 2, 0.4), (20, 5, 12, 0.0367), (100, 10, 4, 0.2146)];
    let [a, b, c] = cases.map(|(latency, slots, seeds, expected)| {
        let run = format!("traffic=random;fault=slow;slow={latency}ms;bulkhead={slots};length=70s");
        let mut total = Stats::default();
        for seed in 1..=seeds {
            total.append(&calls(&record(&format!("{run};seed={seed}")), 2, 70));
        }
        let rate = ratio(total.failed_with(Failure::BulkheadFull), total.started);
        expect_relative(&run, rate, expected, 0.05);
        100.0 * rate
    });
    format!("{a:.1}%; {b:.2}%; {c:.1}%")
}

fn throughput() -> String {
    let report = record("scenario=timeout;length=70s").report;
    // Skip the first 7 s, so that every worker is busy.
    let rate = report.summary(Scope::Overall, Micros::from_secs(7)..Micros::END).goodput();
    expect_relative("pages per second", rate, 100.0 / (0.03 + 2.0 / 5.0), 0.02);
    format!("{rate:.1}")
}
