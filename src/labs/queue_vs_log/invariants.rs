//! What one might wish of the three models, judged in the second that has just passed.

use super::broker::Step;
use super::params::{name, order, says};
use super::shop::Course;
use super::tally::called;
use super::world::QueueVsLog;
use hb_sim::{Property, Violation, violated};

/// None of the three promises all of it.
pub(super) const PROMISES: &[Property<QueueVsLog>] = &[
    Property::new("in-order", "Per-key ordering")
        .description("In the queue and the log, no message is processed before an earlier message for the same order.")
        .check(in_order),
    Property::new("once", "No duplicates")
        .description("Each message is processed at most once (in the topic, at most once per subscriber).")
        .check(once),
    Property::new("nothing-lost", "No message loss")
        .description("Every message is retained until it is processed or dead-lettered.")
        .check(nothing_lost),
];

/// Broken by the first model in which something is found.
fn unless(world: &QueueVsLog, find: impl Fn(&Course) -> Option<String>) -> Result<(), Violation> {
    let found = world
        .courses()
        .iter()
        .find_map(|course| Some((course.model, find(course)?)));
    found.map_or(Ok(()), |(model, what)| {
        violated(format!("in the {}, {what}", model.name().to_lowercase()))
    })
}

fn in_order(world: &QueueVsLog) -> Result<(), Violation> {
    let now = world.now();
    unless(world, |course| {
        let mut last = course.done(now).filter(|job| job.to == now);
        let (late, early) = last.find_map(|job| Some((job.message, course.overtaken_by(job)?)))?;
        Some(format!(
            "order {} is {} before it is {}",
            order(late),
            says(late),
            says(early)
        ))
    })
}

fn once(world: &QueueVsLog) -> Result<(), Violation> {
    let now = world.now();
    unless(world, |course| {
        let job = course
            .done(now)
            .find(|job| job.to == now && course.repeats(job))?;
        Some(format!(
            "{} processed {} again",
            name(job.worker),
            called(job.message)
        ))
    })
}

fn nothing_lost(world: &QueueVsLog) -> Result<(), Violation> {
    let now = world.now();
    unless(world, |course| {
        let mut steps = course.steps.iter();
        let (_, step) = steps.find(|(at, step)| *at == now && matches!(step, Step::Lost(..)))?;
        Some(world.told(*step))
    })
}
