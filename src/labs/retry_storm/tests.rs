//! The runs of chapter 14, and what must hold whatever a run is set to.

use super::event::Tally;
use super::{LAB, Metric, RetryStorm};
use hb_sim::{History, Random, Run};

lab_helpers!(RetryStorm);

/// What arrives in each second.
fn arriving(text: &str) -> Vec<u64> {
    let history = simulate(text);
    let seconds = history.last().tenths().chunks(10);
    let sum = |tenths: &[Tally]| tenths.iter().map(|tenth| tenth.arrived).sum();
    seconds.map(sum).collect()
}

#[test]
fn three_tries_at_once_keep_the_load_at_three_times_what_is_meant() {
    assert_eq!(arriving("scenario=storm")[..4], [700, 1_050, 2_100, 2_100]);
    assert_eq!(metric("scenario=storm", Metric::InTime), 0);
    assert_eq!(metric("scenario=storm", Metric::Outage), 9_000);
}

#[test]
fn waits_only_put_the_storm_off() {
    let load = arriving("scenario=backoff");
    assert_eq!(load[..4], [700, 700, 1_050, 1_400]);
    assert_eq!(load[5..], [2_100; 5]);
    assert_eq!(metric("scenario=backoff", Metric::InTime), 0);
}

#[test]
fn a_budget_keeps_the_load_below_what_the_service_can_do() {
    let load = arriving("scenario=budget");
    assert!(load.iter().all(|arrived| *arrived <= 770), "{load:?}");
    assert_eq!(load[9], 700);
    assert_eq!(metric("scenario=budget", Metric::InTime), 700);
}

#[test]
fn one_try_comes_back_and_two_do_not() {
    assert_eq!(metric("scenario=storm;tries=1", Metric::InTime), 700);
    assert_eq!(metric("scenario=storm;tries=2", Metric::InTime), 0);
}

#[test]
fn a_queue_helps_only_if_it_is_shorter_than_the_clients_patience() {
    assert_eq!(metric("scenario=short-queue", Metric::InTime), 700);
    assert_eq!(
        metric("scenario=short-queue;limit=400", Metric::InTime),
        700
    );
    assert_eq!(metric("scenario=long-queue", Metric::InTime), 0);
}

#[test]
fn a_service_that_knows_who_has_given_up_comes_back() {
    assert_eq!(metric("scenario=storm;skips=on", Metric::InTime), 700);
}

#[test]
fn jitter_takes_the_spikes_away_and_no_request() {
    let (together, spread) = ("scenario=herd", "scenario=herd;jitter=full");
    assert_eq!(metric(together, Metric::Peak), 1_000);
    for run in [together, spread] {
        assert_eq!(metric(run, Metric::Sent), 400, "{run}");
    }
    // The chapter: about 150 with full jitter, 200 with half of the wait left to chance.
    assert!((130..=175).contains(&metric(spread, Metric::Peak)));
    let half = metric("scenario=herd;jitter=equal", Metric::Peak);
    assert!((185..=215).contains(&half), "{half}");
}

#[test]
fn every_customer_is_answered_told_no_or_still_in_the_system() {
    let mut random = Random::from_seed(3);
    for _ in 0..60 {
        let mut run = Run::new(&LAB);
        for parameter in LAB.parameters {
            let (least, most) = parameter.range();
            run.config
                .set(parameter.id, random.between(least, most))
                .unwrap();
        }
        run.config.set("length", 5_000_000).unwrap();
        let history = History::<RetryStorm>::simulate(&run);
        let world = history.last();
        let all = world.tenths().iter().copied();
        let all = all.fold(Tally::default(), Tally::and);
        assert!(all.in_time + all.lost <= all.meant, "{all:?}, {run:?}");
        let capacity = world.params().can * 5;
        assert!(all.in_time + all.for_nobody <= capacity, "{all:?}");
    }
}
