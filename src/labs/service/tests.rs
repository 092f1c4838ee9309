//! Tests of faults and periods, on two servers that take turns. Server B crashes halfway through.

use hb_service_sim::{
    Arrivals, Call, Client, Design, Distribution, Failure, Fault, FaultKind, Scope, Service, Step,
    Traffic, Workload,
};
use hb_sim::Micros;

use crate::{FailureSource, Period, Recording, Setup};

const CRASH_AT: Micros = Micros::from_secs(1);
const END: Micros = Micros::from_secs(2);

fn record() -> Recording {
    let work = Step::Compute(Distribution::Constant(Micros::from_millis(1)));
    let design = Design {
        clients: vec![Client::new("client", vec![Step::Call(Call::to("server"))])],
        services: vec![Service::new("server", 2, 1, vec![work])],
        ..Design::default()
    };
    let workload = Workload {
        interval: Some(Micros::from_millis(100)),
        ..Workload::new(END, vec![Traffic::new("client", Arrivals::Constant(10.0))])
    };
    let faults = vec![
        Fault::new(Micros::ZERO, FaultKind::Slow(10.0), "server").on_instance(0),
        Fault::new(CRASH_AT, FaultKind::Crash, "server").on_instance(1),
    ];
    Recording::new(Setup { design, workload, faults, ..Setup::default() }, 1)
}

#[test]
fn a_fault_is_described_once_it_has_started() {
    let recording = record();
    assert_eq!(recording.describe_faults(Micros::ZERO), ["Server A is slow."]);
    assert_eq!(recording.describe_faults(CRASH_AT), ["Server A is slow.", "Server B has crashed."]);
}

#[test]
fn a_fault_needs_an_instance_that_it_would_change() {
    let recording = record();
    let has_effect = |kind, name| recording.is_affected_by(&Fault::new(CRASH_AT, kind, name));

    assert!(has_effect(FaultKind::Restart, "server"));
    assert!(!has_effect(FaultKind::Slow(5.0), "server"));
    assert!(!has_effect(FaultKind::Flush, "cache"));
}

#[test]
fn a_period_names_the_time_that_it_measures() {
    let recording = record();
    for (period, name, error_rate) in [
        (Period::so_far(&recording, END), "so far", Some(0.25)),
        (
            Period::recent(&recording, END, Micros::from_millis(150)),
            "in the last 200 ms",
            Some(0.5),
        ),
        (Period::since_last_change(&recording, END), "since Server B crashed", Some(0.5)),
        (Period::since_last_change(&recording, CRASH_AT), "since Server B crashed", None),
    ] {
        assert_eq!(period.to_string(), name);
        assert_eq!(period.stats(Scope::Overall).error_rate(), error_rate, "{name}");
    }
}

#[test]
fn failures_are_traced_to_an_instance_and_a_reason() {
    let recording = record();
    let sources = |at| Period::so_far(&recording, at).failure_sources("server");
    let node = recording.nodes("server").last().unwrap();

    assert!(sources(CRASH_AT).is_empty());
    assert_eq!(sources(END), [FailureSource { node, failure: Failure::Unavailable, count: 5 }]);
}

#[test]
fn a_period_ends_with_the_last_interval_that_has_ended() {
    let recording = record();
    let latest = |millis| {
        let stats = Period::so_far(&recording, Micros::from_millis(millis)).latest(Scope::Overall);
        stats.map(std::ptr::from_ref)
    };
    let interval = |index| recording.report.stats(Scope::Overall, index).map(std::ptr::from_ref);

    assert_eq!(latest(99), None);
    assert_eq!(latest(100), interval(0));
    assert_eq!(latest(1_250), interval(11));
    assert_eq!(latest(9_000), interval(19));
}

#[test]
fn a_summary_has_only_the_intervals_that_lie_within_its_window() {
    let recording = record();
    let covered_millis = |start, end| {
        let window = Micros::from_millis(start)..Micros::from_millis(end);
        recording.report.summary(Scope::Overall, window).duration.0 / 1_000
    };

    assert_eq!(covered_millis(100, 400), 300);
    assert_eq!(covered_millis(150, 450), 200);
    assert_eq!(covered_millis(1_900, 9_000), 100);
    assert_eq!(covered_millis(120, 180), 0);
    assert_eq!(covered_millis(400, 100), 0);
}
