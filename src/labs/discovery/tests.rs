//! The runs of chapter 18, and what holds for every run.

use super::{Departure, Discovery, LAB, Metric, Params, Tally, Way};
use hb_sim::{History, Micros, Random, Run, World};

lab_helpers!(Discovery);

/// Runs with settings and seeds drawn at random.
fn any_runs() -> impl Iterator<Item = Run> {
    let mut random = Random::from_seed(18);
    (0..60).map(move |seed| {
        let mut run = Run::new(&LAB);
        run.seed = seed;
        for parameter in LAB.parameters {
            let (least, most) = parameter.range();
            let value = random.between(least, most);
            run.config.set(parameter.id, value).unwrap();
        }
        run
    })
}

#[test]
fn to_deregister_and_stop_costs_what_the_chapter_says() {
    assert_eq!(metric("scenario=at-once", Metric::InVain), 250);
    assert_eq!(metric("scenario=at-once", Metric::Release), 2_600);
}

#[test]
fn a_wait_before_deregistering_or_before_a_kill_changes_nothing() {
    assert_eq!(metric("scenario=wrong-order", Metric::Lost), 260);
    assert_eq!(
        metric("scenario=killed", Metric::Lost),
        metric("way=killed", Metric::Lost)
    );
}

#[test]
fn who_repeats_refusals_loses_what_was_cut_off_and_all_that_met_silence() {
    assert_eq!(metric("scenario=killed;repeats=refused", Metric::Lost), 10);
    assert_eq!(metric("scenario=killed;repeats=all", Metric::Lost), 0);
    assert_eq!(
        metric("scenario=hangs", Metric::Lost),
        metric("way=hangs", Metric::Lost)
    );
}

#[test]
fn who_avoids_an_address_fails_there_once_or_for_the_length_of_a_timeout() {
    assert_eq!(metric("scenario=killed;avoids=on", Metric::Lost), 50);
    assert_eq!(metric("scenario=hangs;avoids=on", Metric::Lost), 100);
}

#[test]
fn a_wait_for_the_oldest_list_and_the_longest_request_loses_nothing() {
    for run in any_runs() {
        let mut params = Params::of(&run.config);
        (params.way, params.wait) = (Way::ListFirst, params.fetch.plus(params.work));
        let departure = Departure::of(params, run.seed);
        assert_eq!(Tally::of(&departure, Micros::END).failed(), 0, "{run:?}");
    }
}

#[test]
fn at_the_end_of_any_run_nobody_sends_and_every_request_is_counted() {
    for run in any_runs() {
        let history = History::<Discovery>::simulate(&run);
        let world = history.last();
        assert_eq!(world.senders(), 0, "{run:?}");
        assert_eq!(world.tally(), Tally::of(world.departure(), Micros::END));
        assert!(world.outcome().is_some());
    }
}
