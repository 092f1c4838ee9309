//! Arrivals, keys, and endpoint mixes.

use super::*;

#[test]
fn arrivals_have_the_expected_volume() {
    for (traffic, expected, tolerance) in [
        ("arrivals.constant = 3", 30, 0.0),
        ("arrivals.constant = 100; start = '2s'; stop = '3s'", 100, 0.0),
        ("arrivals.poisson = 100; limit = 7", 7, 0.0),
        ("arrivals.ramp = { from = 0, to = 2000 }", 10_000, 0.04),
        ("arrivals.ramp = { from = 2000, to = 0 }", 10_000, 0.04),
        ("arrivals.burst = { size = 10, every = '3s' }", 40, 0.0),
        ("arrivals.closed = { users = 3, think = '300ms' }", 99, 0.0),
        // Time advances even if nothing in the loop takes any.
        ("arrivals.closed.users = 1", 10_000, 0.0),
    ] {
        let started = design_file("", "", traffic).overall().started;
        assert_near(started as f64, expected.into(), tolerance);
    }

    assert_eq!(design_file("", "", "arrivals.constant = 0").overall().started, 0);
}

#[test]
fn keys_follow_their_distribution() {
    for (keys, weights) in [
        ("uniform = 3", [1.0, 1.0, 1.0]),
        ("zipf = { keys = 3, exponent = 0 }", [1.0, 1.0, 1.0]),
        ("zipf = { keys = 3, exponent = 1 }", [6.0, 3.0, 2.0]),
        ("zipf = { keys = 3, exponent = 2 }", [36.0, 9.0, 4.0]),
        ("hot = { keys = 3, share = 0.6 }", [3.0, 1.0, 1.0]),
        ("trace = [0, 2, 1, 2]", [1.0, 1.0, 2.0]),
    ] {
        let traces =
            design_file("", "", &format!("arrivals.constant = 2000; keys.{keys}")).all_traces();

        let total_weight: f64 = weights.iter().sum();
        for (key, weight) in (0..).zip(weights) {
            let count = traces.iter().filter(|trace| trace.key == key).count();
            assert_near(count as f64 / 20_000.0, weight / total_weight, 0.1);
        }
    }
}

#[test]
fn the_mix_weights_endpoints() {
    // The endpoints take the place of the client's steps, which the `#` comments out.
    let endpoints = "endpoints = [\
        { name = 'a', steps = [] }, { name = 'b', steps = [] }, { name = 'c', steps = [] }] #";
    let text = file("", "", "arrivals.constant = 1000; mix = { a = 3, c = 1 }")
        .replace("steps =", endpoints);

    let report = parse(&text).unwrap().report();

    let [heavy, unused, light] =
        [0, 1, 2].map(|index| report.total(Scope::Endpoint(ComponentId(0), index)).succeeded);
    assert_eq!(heavy + light, 10_000);
    assert_eq!(unused, 0);
    assert_near(heavy as f64, 7_500.0, 0.025);
}

#[test]
fn different_designs_see_the_same_traffic() {
    let arrivals = |call, service| {
        let traces =
            design_file(call, service, "arrivals.poisson = 50; keys.uniform = 99").all_traces();
        traces.iter().map(|trace| (trace.key, trace.spans[0].start)).collect::<Vec<_>>()
    };
    let call = "timeout = '5ms', retry.jitter = 'full'";
    let service =
        "instances = 3; balancer.policy = 'random'; steps = [{ compute.exponential = '9ms' }]";

    assert_eq!(arrivals("", ""), arrivals(call, service));
}

#[test]
fn credits_slow_a_source_to_the_pace_of_its_consumer() {
    let stats =
        design_file("", "steps = [{ compute = '10ms' }]", "arrivals.constant = 500; credits = 3")
            .overall();

    assert_eq!(stats.in_flight.peak, 3);
    assert_eq!(stats.succeeded, 999);
    assert_eq!(stats.failed(), 0);
}

#[test]
fn draining_finishes_the_backlog_without_new_arrivals() {
    let overloaded =
        design_file("", "steps = [{ compute = '1s' }]", "arrivals.constant = 2; stop = '1h'");

    let all = overloaded.start(1).unwrap().drain(1_000).finish();
    assert_eq!(all.started, 20);
    assert_eq!(all.succeeded, 20);
    assert_eq!(all.latency.max(), Some(ms(10_500)));

    let stuck = overloaded.with(fault(0, FaultKind::Pause));
    assert_eq!(stuck.start(1).unwrap().drain(1_000).finish().in_flight.last, 20);
}

#[test]
fn draining_in_pieces_gives_the_same_result() {
    let overloaded =
        design_file("", "steps = [{ compute = '1s' }]", "arrivals.constant = 2; stop = '1h'");

    // The smaller limit stops the drain early.
    for limit in [20, 1_000] {
        let mut drain = overloaded.start(1).unwrap().drain(limit);
        let whole = drain.clone().finish();

        let mut pieces = 0;
        while !drain.is_finished() {
            drain.advance_by(2);
            pieces += 1;
        }
        assert!(pieces > 1);
        assert_eq!(whole.succeeded == 20, limit == 1_000);
        assert_eq!(drain.finish(), whole);
    }
}
