//! Validates `cache` against Belady's anomaly, Che's approximation, and stampede sizes.

use hb_labs::cache::{Caching, LAB, Metric};
use hb_service_lab::ServiceWorld;
use hb_service_sim::{Counter, Stats};
use hb_sim::Micros;

use super::{expect_near, ratio};

hb_test_support::lab_helpers!(ServiceWorld<Caching>);

references! { LAB: belady_anomaly, lru_hit_ratio, stampede_size, xfetch_stampede_size }

fn belady_anomaly() -> String {
    let misses =
        [3, 4].map(|slots| metric(&format!("scenario=anomaly;slots={slots}"), Metric::Misses));
    assert_eq!(misses, [9, 10]);
    format!("{}, {}", misses[0], misses[1])
}

fn lru_hit_ratio() -> String {
    let ratios = [(80, 100, 0.1566), (100, 100, 0.3905), (100, 1_000, 0.6756)].map(
        |(skew, capacity, expected)| {
            let link = format!("scenario=realistic;skew={skew}%;capacity={capacity}");
            let mut stats = Stats::default();
            for seed in 1..=10 {
                let history = simulate(&format!("{link};seed={seed}"));
                let recording = history.last().recording();
                stats.append(&recording.report.summary(
                    recording.component("cache").unwrap(),
                    Micros::from_secs(20)..Micros::END,
                ));
            }
            let measured = ratio(stats.count(Counter::Hits), stats.started);
            expect_near(&link, measured, expected, 0.003);
            format!("{:.1}%", 100.0 * measured)
        },
    );
    ratios.join(", ")
}

fn stampede_size() -> String {
    let sizes = [10, 50].map(|rate| {
        let queries = metric(&format!("rate={rate}"), Metric::Queries);
        assert_eq!(queries, 1 + 2 * rate);
        queries.to_string()
    });
    sizes.join(", ")
}

fn xfetch_stampede_size() -> String {
    let queries =
        (1..=100).map(|seed| metric(&format!("protection=xfetch;seed={seed}"), Metric::Queries));
    let mean = ratio(queries.sum::<i64>(), 100);
    expect_near("queries", mean, std::f64::consts::E, 0.9);
    format!("{mean:.2}")
}
