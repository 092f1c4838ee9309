//! Results from queueing theory and from SimPy.

use super::*;

/// The system that was measured in SimPy: ten workers, at 70% utilization.
fn baseline(call: &str, service: &str) -> DesignFile {
    design_file(
        &format!("timeout = '1s', {call}"),
        &format!(
            "instances = 2; workers = 5; steps = [{{ compute.exponential = '10ms' }}]; {service}"
        ),
        "arrivals.poisson = 700",
    )
}

fn millis(time: Option<Micros>) -> f64 {
    time.unwrap().0 as f64 / 1e3
}

#[test]
fn baseline_latency_matches_simpy() {
    let latency = baseline("", "").lasting(300).overall().latency;

    assert_near(millis(latency.mean()), 11.5, 0.02);
    assert_near(millis(latency.quantile(0.5)), 8.5, 0.02);
    assert_near(millis(latency.quantile(0.99)), 48.7, 0.02);
}

#[test]
fn retries_make_a_stall_permanent_unless_the_queue_is_bounded() {
    let after_stall = |call, service, scope| {
        let stall = fault(5_000, FaultKind::Stall).lasting(secs(2));
        baseline(call, service).lasting(30).with(stall).report().summary(scope, secs(20)..secs(30))
    };

    assert_near(after_stall("", "", Scope::Overall).goodput(), 700.0, 0.05);

    let storm = after_stall("retry.attempts = 3", "", API);
    assert_eq!(storm.goodput(), 0.0);
    assert_near(storm.offered(), 2_100.0, 0.05);

    let bounded = after_stall("retry.attempts = 3", "queue.limit = 100", Scope::Overall);
    assert_near(bounded.goodput(), 700.0, 0.05);
}

#[test]
fn waiting_matches_erlang_c() {
    let queue = design_file(
        "",
        "workers = 5; steps = [{ compute.exponential = '1ms' }]",
        "arrivals.poisson = 4000",
    );

    let stats = queue.lasting(60).report().total(API);

    // Five workers have an offered load of 4 erlangs.
    let waited_share = stats.count(Counter::Waited) as f64 / stats.started as f64;
    assert_near(waited_share, 0.5541, 0.04);
    assert_near(stats.average(stats.busy), 4.0, 0.015);
}

#[test]
fn loss_matches_mm1k() {
    let queue = design_file(
        "",
        "queue.limit = 4; steps = [{ compute.exponential = '1ms' }]",
        "arrivals.poisson = 800",
    );

    let stats = queue.lasting(200).overall();

    // (1 − ρ)ρᴷ / (1 − ρᴷ⁺¹), with ρ = 0.8 and room for K = 5 requests.
    assert_near(stats.error_rate().unwrap(), 0.0888, 0.06);
}

#[test]
fn disciplines_protect_goodput_under_overload() {
    let goodput = |queue| {
        let service = format!("steps = [{{ compute = '10ms' }}]; queue.discipline = '{queue}'");
        design_file("timeout = '200ms'", &service, "arrivals.poisson = 300")
            .report()
            .summary(Scope::Overall, secs(2)..secs(10))
            .goodput()
    };

    assert_eq!(goodput("fifo"), 0.0);
    assert!(goodput("lifo") > 90.0);
    assert!(goodput("codel") > 90.0);
}

#[test]
fn priorities_and_tenant_limits_isolate_a_source() {
    let traffic = "arrivals.constant = 20; priority = 1; \
        [[workload.traffic]]; client = 'users'; arrivals.poisson = 500";
    let failures = |setting| {
        let service = format!("steps = [{{ compute = '10ms' }}]; queue.limit = 50; {setting}");
        design_file("", &service, traffic).report().total(Scope::Traffic(0)).failed()
    };

    assert!(failures("") > 100);
    assert_eq!(failures("queue.discipline = 'priority'"), 0);
    assert_eq!(failures("rate_limit.limit = 30; rate_limit_scope = 'tenant'"), 0);
}

#[test]
fn per_instance_limits_add_up() {
    for (scope, allowed) in [("instance", 200), ("shared", 100)] {
        let limit = format!(
            "rate_limit = {{ algorithm = 'fixed-window', limit = 10 }}; \
             rate_limit_scope = '{scope}'"
        );
        assert_eq!(steady("", &limit).overall().succeeded, allowed);
    }
}

#[test]
fn load_slows_an_instance_down() {
    let service =
        "workers = 9; steps = [{ compute = '10ms' }]; slowdown = { above = 2, per_request = 0.5 }";

    let stats = design_file("", service, "arrivals.burst.size = 6").overall();

    assert_eq!(stats.latency.max(), Some(ms(30)));
}

#[test]
fn a_runaway_queue_halts_the_run() {
    let report =
        design_file("", "steps = [{ compute = '1s' }]", "arrivals.constant = 100000").report();

    // A request has two jobs, one at its source and one at the service, so the run halts on the
    // first request beyond half of `limits::IN_FLIGHT`: 250,000 / 2 + 1.
    assert_eq!(report.total(Scope::Overall).in_flight.last, 125_001);
    let halt = report.halt.unwrap();
    assert!(
        halt.reason.starts_with("more than 250,000 requests were in flight, counting each hop")
    );
    assert!(halt.reason.contains("The longest queue is at api."));
}

#[test]
fn skipped_calls_count_toward_the_limit_on_pending_events() {
    // Each request has the largest fan-out, `limits::FAN_OUT`. This is the smallest burst whose
    // calls exceed `limits::TIMERS`: 201 × 10,000 > 2,000,000.
    let traffic = "arrivals.burst.size = 201; keys.trace = [1]";
    let stall = Fault::new(ms(0), FaultKind::Stall, "users").lasting(secs(1));

    let report = design_file("fan_out = 10000, one_in = 2", "", traffic).with(stall).report();

    assert!(report.halt.unwrap().reason.contains("events were pending"));
}
