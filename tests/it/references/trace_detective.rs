//! Validates `trace-detective` against queueing theory and the chapter's incident.

mod solver;

use std::sync::LazyLock;

use hb_labs::trace_detective::case::{SHARDS, STOCK};
use hb_labs::trace_detective::evidence::Spans;
use hb_labs::trace_detective::shop::Call;
use hb_labs::trace_detective::{Case, Fault, LAB, SERVICES, Shop};

use self::solver::solve;
use super::{assert_near, assert_relative};

references! { LAB: incidents_solved, queueing_delay, hot_shard_incident, retry_amplification }

/// Runs of the chapter's hot shard incident, shared between tests.
static HOT_SHARD_RUNS: LazyLock<Vec<Shop>> =
    LazyLock::new(|| (1..=100).map(|seed| Shop::of(Case::LAMP, seed)).collect());

fn mean(values: impl Iterator<Item = u32>) -> f64 {
    let (sum, count) = values.fold((0.0, 0.0), |(sum, count), value| {
        (sum + f64::from(value), count + 1.0)
    });
    sum / count
}

fn failed_percent(shops: &[Shop]) -> f64 {
    let checkouts = shops.iter().flat_map(|shop| &shop.checkouts);
    100.0 * mean(checkouts.map(|checkout| u32::from(checkout.failed)))
}

/// The mean queueing delay of successful `stock` calls in ms, at the hot shard or at the others.
fn stock_delay(shops: &[Shop], hot_shard: bool) -> f64 {
    let delays = shops.iter().flat_map(|shop| {
        let is_selected = move |call: &&Call| {
            let shard = shop.checkouts[call.checkout].shards[STOCK];
            call.service == STOCK && !call.failed && (shard == Case::LAMP.shard) == hot_shard
        };
        let calls = shop.calls.iter().filter(is_selected);
        calls.map(|call| call.began - call.arrived)
    });
    mean(delays) / 1_000.0
}

/// The mean queueing delay in ms at the other `stock` shards if checkouts skipped the upstream
/// queues, computed with Lindley's recursion.
fn stock_delay_without_upstream_queues(shops: &[Shop]) -> f64 {
    let delays = shops.iter().flat_map(|shop| {
        let mut free_at = [0; SHARDS];
        shop.checkouts
            .iter()
            .filter(|checkout| checkout.shards[STOCK] != Case::LAMP.shard)
            .map(move |checkout| {
                let free_at = &mut free_at[checkout.shards[STOCK]];
                let start = checkout.arrival.max(*free_at);
                *free_at = start + SERVICES[STOCK].work;
                start - checkout.arrival
            })
    });
    mean(delays) / 1_000.0
}

fn incidents_solved() -> String {
    let (mut seed, mut solved) = (0, 0);
    for fault in Fault::ALL {
        for service in (0..SERVICES.len()).flat_map(|service| [service; 4]) {
            seed += 1;
            let case = Case {
                fault,
                service,
                ..Case::drawn(seed)
            };
            let diagnosis = solve(&Shop::of(case, seed));
            assert_eq!(
                (diagnosis.service, diagnosis.fault),
                (service, fault),
                "seed {seed}"
            );
            assert!(diagnosis.minutes <= 5, "seed {seed}");
            solved += 1;
        }
    }
    format!("all {solved}")
}

fn queueing_delay() -> String {
    let shops = &*HOT_SHARD_RUNS;
    let calls = shops.iter().flat_map(|shop| &shop.calls);
    let cart_calls = calls.filter(|call| call.service == 0);
    let cart = mean(cart_calls.map(|call| call.began - call.arrived)) / 1_000.0;
    // Service time × ρ / (2 (1 − ρ)) × (1 + c²), where c² = 0.03 for a uniform spread of ±30%.
    let expected_cart = 10.0 * 0.25 / 1.5 * 1.03;
    assert_relative("cart", cart, expected_cart, 0.05);

    // The formula assumes Poisson arrivals, so `stock` matches it only without the upstream queues.
    // The table reports the miss.
    let (expected_stock, tolerance) = (6.67, 0.05 * 6.67);
    let direct = stock_delay_without_upstream_queues(shops);
    assert_near(
        "stock without upstream queues",
        direct,
        expected_stock,
        tolerance,
    );
    let stock = stock_delay(shops, false);
    assert!(
        (stock - expected_stock).abs() > tolerance,
        "{stock} ms is now within tolerance"
    );
    format!(
        "{cart:.2} ms; {stock:.2} ms (outside the tolerance: upstream queues smooth the arrivals; \
         {direct:.2} ms without them)"
    )
}

fn hot_shard_incident() -> String {
    let shops = &*HOT_SHARD_RUNS;
    let failed = failed_percent(shops);
    let delay = stock_delay(shops, true);
    let utilization = mean(shops.iter().map(|shop| shop.chart(STOCK, Spans::Work).busy));
    assert_relative("failed checkouts", failed, 5.0, 0.05);
    assert_relative("hot shard delay", delay, 445.0, 0.05);
    assert_relative("utilization", utilization, 47.5, 0.05);
    format!("{failed:.2}%; {delay:.0} ms; {utilization:.1}%")
}

fn retry_amplification() -> String {
    let case = Case {
        fault: Fault::Retries,
        ..Case::LAMP
    };
    let shops: Vec<Shop> = (1..=30).map(|seed| Shop::of(case, seed)).collect();
    let calls = mean(
        shops
            .iter()
            .map(|shop| shop.chart(STOCK, Spans::Work).calls),
    ) / 2.0;
    let failed = failed_percent(&shops);
    assert_relative("calls", calls, 244.0, 0.02);
    assert_relative("failed checkouts", failed, 51.2, 0.02);
    format!("{calls:.1}; {failed:.1}")
}
