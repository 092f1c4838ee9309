//! Validates `hot-shard` against Zipf's law and the consequences of DynamoDB's partition limit.

use hb_labs::hot_shard::{HotShard, LAB, Loads, Metric};
use hb_service_lab::{ServiceLab, ServiceWorld, Setup};
use hb_service_sim::{Keys, Placement, Scope};
use hb_sim::Micros;

use super::{expect_near, expect_relative, ratio, rounded};

hb_test_support::lab_helpers!(ServiceWorld<HotShard>);

references! {
    LAB:
    #[ignore = "slow: make ci"]
    cached_reads,
    #[ignore = "slow: make ci"]
    hot_shard_load,
    single_key_write_limit,
}

/// The celebrity scenario's request rate, per second.
const RATE: f64 = 20_000.0;
/// The number of reads in one run of that scenario.
const READS: usize = 10_000;

/// Returns the design and traffic of the celebrity scenario for each seed in `1..=seeds`.
///
/// The first two rows count these requests, because simulating them all would take minutes.
fn setups(settings: &str, seeds: u64) -> impl Iterator<Item = Setup> {
    let config = parse_run(&format!("scenario=celebrity;{settings}")).config;
    (1..=seeds).map(move |seed| HotShard::new(&config, seed).setups().remove(0))
}

/// Returns the keys of the requests to one client endpoint.
fn keys<'a>(setup: &'a Setup, endpoint: &str) -> &'a [u64] {
    let mut traffic = setup.workload.traffic.iter();
    match &traffic.find(|traffic| traffic.mix.contains_key(endpoint)).unwrap().keys {
        Keys::Trace(keys) => keys,
        keys => panic!("expected a trace, found {keys:?}"),
    }
}

/// Returns the fraction of reads that are for the `top` most popular keys, which must be cached.
fn cached_share(setup: &Setup, top: u32) -> f64 {
    ratio(keys(setup, "cached read").iter().filter(|rank| **rank < top.into()).count(), READS)
}

/// Returns the fraction of reads that go to the top key's shard.
fn hot_shard_share(setup: &Setup) -> f64 {
    let placement = Placement::new(&setup.design.databases[0]);
    let hot = keys(setup, "hot read");
    let shard = placement.shard(hot[0]);
    let others = keys(setup, "read").iter().filter(|key| placement.shard(**key) == shard);
    ratio(hot.len() + others.count(), READS)
}

/// The fraction of requests for the `top` most popular of a million keys.
fn zipf_share(top: u32) -> f64 {
    let sum = |keys: u32| (1..=keys).map(|rank| 1.0 / f64::from(rank)).sum::<f64>();
    sum(top) / sum(1_000_000)
}

fn cached_reads() -> String {
    const RUNS: u32 = 5_000;
    let mut means = [(1, 0.0), (10, 0.0), (100, 0.0)];
    for setup in setups("cache=100", RUNS.into()) {
        for (top, mean) in &mut means {
            *mean += cached_share(&setup, *top) / f64::from(RUNS);
        }
    }
    let percentages = means.map(|(top, mean)| {
        expect_near(&format!("top {top}"), 100.0 * mean, 100.0 * zipf_share(top), 0.01);
        format!("{:.3}%", 100.0 * mean)
    });
    percentages.join("; ")
}

fn hot_shard_load() -> String {
    const PLACEMENTS: u32 = 2_000;
    let means = [(10, 3_251.0), (20, 2_320.0)].map(|(shards, expected)| {
        let settings = format!("shards={shards}");
        let shares = setups(&settings, PLACEMENTS.into()).map(|setup| hot_shard_share(&setup));
        let load = RATE * shares.sum::<f64>() / f64::from(PLACEMENTS);
        expect_relative(&settings, load, expected, 0.01);
        rounded(load)
    });
    means.join("; ")
}

fn single_key_write_limit() -> String {
    let [two, forty] = [2, 40].map(|shards| {
        let history = simulate(&format!("scenario=likes;shards={shards}"));
        // Skip the first interval, which starts with no write in progress.
        let window = Micros::from_millis(20)..Micros::END;
        let rate = history.last().recording().report.summary(Scope::Overall, window).goodput();
        expect_near("writes per second", rate, 1_000.0, 1e-9);
        rounded(rate)
    });
    let subkeys = (1..=20)
        .find(|salt| metric(&format!("scenario=likes;salt={salt}"), Metric::Failed) == 0)
        .unwrap();
    expect_eq!(subkeys, 12);
    format!("{two}; {forty}; {subkeys}")
}

#[test]
fn counting_requests_agrees_with_simulating_them() {
    let simulated = |settings: &str| {
        let history = simulate(&format!("scenario=celebrity;{settings};seed=1"));
        Loads::new(history.last().recording(), Micros::END)
    };
    let counted = |settings: &str| setups(settings, 1).next().unwrap();
    for top in [1, 10, 100] {
        let absorbed = 1.0 - simulated(&format!("cache={top}")).total() / RATE;
        expect_near("absorbed", absorbed, cached_share(&counted("cache=100"), top), 1e-9);
    }
    for shards in ["shards=10", "shards=20"] {
        let share = simulated(shards).shards[0].total / RATE;
        expect_near(shards, share, hot_shard_share(&counted(shards)), 1e-9);
    }
}
