//! Validates `rate-limiter` against each algorithm's bounds and the Erlang B formula.

use hb_labs::rate_limiter::{LAB, Metric, RateLimiter};
use hb_service_lab::{Recording, ServiceLab, ServiceWorld};
use hb_service_sim::Scope;
use hb_sim::Micros;

use super::expect_near;

hb_test_support::lab_helpers!(ServiceWorld<RateLimiter>);

references! { LAB: token_bucket_bound, window_peaks, smallest_bucket_rejections }

fn token_bucket_bound() -> String {
    let counts = [5, 20].map(|size| {
        let allowed = metric(&format!("traffic=steady;bucket={size}"), Metric::TokenBucketAllowed);
        assert_eq!(allowed, size + 20 * 2_990 / 1_000);
        allowed.to_string()
    });
    counts.join("; ")
}

fn window_peaks() -> String {
    let [fixed, log] = [Metric::FixedWindowPeak, Metric::SlidingLogPeak].map(|peak| {
        let starts = (0..1_000).step_by(50);
        starts.map(|start| metric(&format!("rate=200;start={start}ms"), peak)).max().unwrap()
    });
    assert_eq!((fixed, log), (2 * 20, 20));
    format!("{fixed}; {log}")
}

/// A bucket of 1 is a loss system with one server, whose service time is the refill time.
fn smallest_bucket_rejections() -> String {
    let setups = RateLimiter::new(&parse_run("scenario=under-limit").config, 1).setups();
    let mut setup = setups.into_iter().find(|setup| setup.label == "Token bucket").unwrap();
    setup.workload.duration = Micros::from_secs(2_000);
    setup.workload.interval = None;
    setup.workload.traffic[0].stop = None;
    let percent =
        100.0 * Recording::new(setup, 1).report.total(Scope::Overall).error_rate().unwrap();
    expect_near("rejected", percent, 100.0 * 0.8 / 1.8, 1.5);
    format!("{percent:.1}%")
}
