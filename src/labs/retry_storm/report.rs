//! What came of the run: whether the service came back, and how much was sent for nothing.

use super::Metric;
use super::event::Tally;
use super::params::{SECOND, STEP, TENTH, TROUBLE};
use super::world::RetryStorm;
use hb_sim::prose::format_thousands;
use hb_sim::{Micros, Property, Violation, violated};

/// So many steps after the trouble customers are to be answered again.
const GRACE: u64 = 3 * SECOND;

/// What the lab promises.
pub(super) const PROMISES: &[Property<RetryStorm>] = &[
    Property::new("comes-back", "The service recovers")
        .description(
            "Three seconds after the fault ends, at least half of users get a response in time.",
        )
        .check(comes_back),
    Property::new("not-for-nobody", "No wasted work")
        .description("The service never processes a request whose client has timed out.")
        .check(not_for_nobody),
];

pub(super) fn comes_back(world: &RetryStorm) -> Result<(), Violation> {
    let is_due = world.step() >= world.params().over() + GRACE;
    match world.tenths().last() {
        Some(tenth) if is_due && tenth.is_bad() => {
            let second = world.last_second();
            violated(format!(
                "{} after the fault, {} of {} users per second get a response in time",
                since(world),
                format_thousands(second.in_time),
                format_thousands(second.meant)
            ))
        }
        _ => Ok(()),
    }
}

fn not_for_nobody(world: &RetryStorm) -> Result<(), Violation> {
    match world.last_second().for_nobody {
        0 => Ok(()),
        count => violated(format!(
            "{} requests were processed after their clients had timed out",
            format_thousands(count)
        )),
    }
}

/// For how long the trouble has been over.
fn since(world: &RetryStorm) -> Micros {
    Micros(world.step().saturating_sub(world.params().over()) * STEP.0)
}

/// What came of it, in a sentence.
pub(super) fn outcome(world: &RetryStorm) -> String {
    let (params, second) = (world.params(), world.last_second());
    let Some(now) = world.tenths().last() else {
        return "No requests have arrived yet.".to_owned();
    };
    let arrive = format_thousands(second.arrived);
    if world.step() <= TROUBLE {
        return format!(
            "Normal operation: {arrive} requests arrive per second, and {} complete in time.",
            format_thousands(second.in_time)
        );
    }
    if params.asked == 0 {
        return format!(
            "At the peak, {} retries arrived within 100 ms.",
            format_thousands(peak(world.tenths()))
        );
    }
    if world.step() <= params.over() && now.is_bad() {
        return format!(
            "The fault is ongoing: {} requests are queued.",
            format_thousands(now.waiting)
        );
    }
    if now.is_bad() {
        let in_time = match second.in_time {
            0 => "none".to_owned(),
            count => format_thousands(count),
        };
        return format!(
            "{} after the fault: in the last second, {arrive} attempts arrived for {} new requests, and {in_time} completed in time.",
            since(world),
            format_thousands(second.meant)
        );
    }
    match outage(world.tenths()) {
        Micros::ZERO => "Most users got a response in time throughout.".to_owned(),
        outage => format!(
            "The outage lasted {outage}. In the last second, {arrive} requests arrived and {} completed in time.",
            format_thousands(second.in_time)
        ),
    }
}

/// How long it took from the beginning of the trouble until most customers were answered in time for good.
pub fn outage(tenths: &[Tally]) -> Micros {
    let since = usize::try_from(TROUBLE / TENTH).unwrap_or_default();
    let mut after = tenths.iter().skip(since);
    let last_bad = after.rposition(Tally::is_bad);
    let count = last_bad.map_or(0, |place| place + 1);
    Micros(u64::try_from(count).unwrap_or_default() * TENTH * STEP.0)
}

/// The most retries that arrived in a tenth of a second.
fn peak(tenths: &[Tally]) -> u64 {
    let retries = tenths.iter();
    let retries = retries.map(|tenth| tenth.arrived.saturating_sub(tenth.meant));
    retries.max().unwrap_or_default()
}

/// The number of that name at the end of a run.
pub(super) fn metric(world: &RetryStorm, metric: Metric) -> Option<f64> {
    let second = world.last_second();
    let tenths = world.tenths().iter();
    let all = tenths.fold(Tally::default(), |all, tenth| all.and(*tenth));
    let number = match metric {
        Metric::Arriving => second.arrived,
        Metric::InTime => second.in_time,
        Metric::Outage => outage(world.tenths()).0 / 1_000,
        Metric::Lost => all.lost,
        Metric::Peak => peak(world.tenths()),
        Metric::Sent => (all.arrived * 100).checked_div(all.meant).unwrap_or(0),
    };
    Some(number as f64)
}
