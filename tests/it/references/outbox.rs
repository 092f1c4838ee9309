//! Validates `outbox` by crashing each process after every line of its code.

use hb_labs::outbox::{LAB, Outbox, orders};
use hb_sim::protocol::Cluster;
use hb_sim::{History, Run};

use Outcome::{Consistent, Duplicate, Lost, Phantom};

references! { LAB: dual_write_crashes, relay_crashes }

/// What happened to the first order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Outcome {
    /// The order has a message and one shipment, or left no trace.
    Consistent,
    /// An order without a message.
    Lost,
    /// A message without an order.
    Phantom,
    /// The order shipped twice.
    Duplicate,
}

/// Crashes the producer after `line` and the consumer after `consumer_line`; 0 means no crash.
fn outcome(strategy: &str, line: i64, consumer_line: i64, inbox: bool) -> Outcome {
    let mut run = Run::new(&LAB);
    run.config.set_text("strategy", strategy).unwrap();
    let values =
        [("crash-line", line), ("consumer-crash-line", consumer_line), ("inbox", i64::from(inbox))];
    for (parameter, value) in values {
        run.config.set(parameter, value).unwrap();
    }

    let history = History::<Cluster<Outbox>>::simulate(&run);
    let count = |metric| LAB.engine.metric(&run, metric).unwrap();

    // The second order is placed after the crash and must be unaffected.
    let orders = orders::order_statuses(history.last());
    let second = orders.get(1).unwrap();
    assert!(
        second.is_committed && second.messages == 1 && second.shipments == 1,
        "{strategy}, line {line}: {second:?}\n{}",
        history.transcript()
    );

    match (count("lost"), count("phantoms"), count("duplicates")) {
        (0, 0, 0) => Consistent,
        (1, 0, 0) => Lost,
        (0, 1, 0) => Phantom,
        (0, 0, 1) => Duplicate,
        other => panic!("{strategy}, line {line}: {other:?}\n{}", history.transcript()),
    }
}

/// Crashes the producer after each line and returns the outcomes. Expects `anomaly` for exactly
/// `lines`, and every other run to be consistent.
fn check_crashes(strategy: &str, inbox: bool, anomaly: Outcome, lines: &[i64]) -> Vec<Outcome> {
    assert_eq!(outcome(strategy, 0, 0, inbox), Consistent, "{strategy}");
    let check_line = |line| {
        let measured = outcome(strategy, line, 0, inbox);
        let expected = if lines.contains(&line) { anomaly } else { Consistent };
        expect_true!(measured == expected, "{strategy}, line {line}, inbox {inbox}: {measured:?}");
        measured
    };
    (1..=8).map(check_line).collect()
}

fn count(outcomes: &[Outcome], target: Outcome) -> usize {
    outcomes.iter().filter(|outcome| **outcome == target).count()
}

fn dual_write_crashes() -> String {
    let [(database_first, broker_first), _] = [false, true].map(|inbox| {
        (
            check_crashes("database-first", inbox, Lost, &[4, 5]),
            check_crashes("broker-first", inbox, Phantom, &[3, 4, 5, 6]),
        )
    });
    format!(
        "database first: a lost message for {} of {} lines; broker first: a phantom message for {}",
        count(&database_first, Lost),
        database_first.len(),
        count(&broker_first, Phantom),
    )
}

fn relay_crashes() -> String {
    let results = [("outbox", "relay"), ("cdc", "CDC")].map(|(strategy, label)| {
        check_crashes(strategy, true, Duplicate, &[]);
        let outcomes = check_crashes(strategy, false, Duplicate, &[7]);
        format!(
            "{label}: {} lost and {} duplicated in {} crashes",
            count(&outcomes, Lost),
            count(&outcomes, Duplicate),
            outcomes.len(),
        )
    });
    results.join("; ")
}

#[test]
fn inbox_prevents_duplicates_for_every_pair_of_crashes() {
    for strategy in ["database-first", "broker-first", "outbox", "cdc"] {
        for line in 0..=8 {
            for consumer_line in 0..=6 {
                assert_ne!(outcome(strategy, line, consumer_line, true), Duplicate);
            }
        }
        // Without an inbox, a consumer crash between shipping and acknowledging causes a duplicate.
        for consumer_line in 0..=6 {
            let duplicated = outcome(strategy, 0, consumer_line, false) == Duplicate;
            assert_eq!(duplicated, consumer_line == 5, "{strategy}, line {consumer_line}");
        }
    }
}
