//! The runs of chapter 14, and what holds for every run.

use super::line::{Fate, requests};
use super::tally::Tally;
use super::{Backpressure, LAB, Metric, Params};
use hb_sim::{History, Micros, Random, Run};

lab_helpers!(Backpressure);

fn outcome(run: &str) -> String {
    let run = parse_run(run);
    let history = History::<Backpressure>::simulate(&run);
    let world = history.last();
    hb_sim::World::outcome(world).unwrap()
}

/// A run with settings drawn at random, ten seconds long.
fn any_run(random: &mut Random) -> Run {
    let mut run = Run::new(&LAB);
    for parameter in LAB.parameters {
        let (least, most) = parameter.range();
        let value = random.between(least, most);
        run.config.set(parameter.id, value).unwrap();
    }
    run.config.set("length", 10_000_000).unwrap();
    run
}

#[test]
fn a_busier_worker_answers_later_by_the_time_that_is_left() {
    let took = [50, 80, 90].map(|load| metric(&format!("load={load}%"), Metric::MeanLatency));
    for (took, formula) in took.into_iter().zip([20, 50, 100]) {
        let is_near = (took - formula).abs() * 10 <= formula * 2;
        assert!(is_near, "{took} ms, by the formula {formula}");
    }
}

#[test]
fn a_fifth_too_much_is_two_minutes_of_queue_after_ten_minutes() {
    let waiting = metric("scenario=overload", Metric::Waiting);
    assert!((11_000..13_000).contains(&waiting), "{waiting}");
    assert!(metric("scenario=overload", Metric::InTime) < 5);
}

#[test]
fn a_limit_lets_the_workers_do_as_much_and_answer_in_time() {
    for refused in ["newest", "oldest"] {
        let run = format!("scenario=bounded;refused={refused}");
        assert!(
            (15..=19).contains(&metric(&run, Metric::Rejected)),
            "{refused}"
        );
        assert!(
            (80..=85).contains(&metric(&run, Metric::InTime)),
            "{refused}"
        );
    }
}

#[test]
fn the_last_are_served_at_once_and_some_of_the_others_never() {
    let run = "scenario=last-first";
    assert!((80..=85).contains(&metric(run, Metric::InTime)));
    assert!(metric(run, Metric::Waiting) > 10_000);
}

#[test]
fn what_came_of_it_is_said_in_a_sentence() {
    let usual = outcome("scenario=half");
    assert!(usual.starts_with("Mean latency is 19.6 ms"), "{usual}");
    let bounded = outcome("scenario=bounded");
    assert!(bounded.contains("17% are rejected"), "{bounded}");
}

#[test]
fn a_worker_does_one_thing_at_a_time_and_no_request_is_forgotten() {
    let mut random = Random::from_seed(4);
    for _ in 0..60 {
        let run = any_run(&mut random);
        let params = Params::of(&run.config);
        let all = requests(&params, run.seed);
        let tally = Tally::of(&all, Micros::ZERO, params.length);
        let mut steps = Vec::new();
        for request in &all {
            assert!(request.left() >= request.arrival, "{request:?}");
            if let Fate::Begins(at) = request.fate {
                steps.push((at, 1));
                steps.push((at.plus(request.work), -1));
            }
        }
        // Who ends at a moment makes room for who begins then.
        steps.sort_unstable();
        let busy = steps.iter().scan(0, |busy, (_, step)| {
            *busy += step;
            Some(*busy)
        });
        let most = busy.max().unwrap_or(0);
        assert!(most <= i64::from(params.workers), "{most}, {params:?}");
        let at_work = tally.arrived - tally.answered - tally.refused - tally.waiting;
        assert!(at_work <= u64::from(params.workers), "{tally:?}");
        if let Some(limit) = params.limit {
            assert!(tally.waiting <= u64::try_from(limit).unwrap(), "{tally:?}");
        }
    }
}

#[test]
fn stretches_that_are_counted_in_one_pass_are_those_that_are_counted_one_by_one() {
    for scenario in LAB.scenarios {
        let run = Run::scenario(&LAB, scenario.id).unwrap();
        let all = requests(&Params::of(&run.config), run.seed);
        let end = |number: u64| Micros::from_secs(3 * number);
        let alone = (0..20).map(|number| Tally::of(&all, end(number), end(number + 1)));
        let together = Tally::of_stretches(&all, end(1), 20);
        assert_eq!(together, alone.collect::<Vec<_>>(), "{}", scenario.id);
        let sum = together.iter().fold(Tally::default(), Tally::and);
        assert_eq!(sum, Tally::of(&all, Micros::ZERO, end(20)));
    }
}

#[test]
fn mean_latency_keeps_its_fraction() {
    let link = "load=50%;length=10s";
    let micros = simulate(link).last().tally().mean().unwrap().0;
    assert_ne!(micros % 1_000, 0);
    let exact = (LAB.engine.exact_metrics)(&parse_run(link), &[Metric::MeanLatency.id()]);
    assert_eq!(exact, [Some(micros as f64 / 1_000.0)]);
    assert_eq!(
        metric(link, Metric::MeanLatency),
        (micros.cast_signed() + 500) / 1_000
    );
}
