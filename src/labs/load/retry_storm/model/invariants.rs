//! The lab's invariants.

use hb_service_lab::format::duration;
use hb_service_sim::{Counter, Scope};
use hb_sim::prose::count_of;
use hb_sim::{Micros, Property, Violation, violated};

use super::design::World;
use super::measures::{Disruption, backend, is_down, past, postponed};
use super::params::{self, Mode};

/// The ID of the invariant that an outage ends soon after its fault.
pub(crate) const RECOVERS: &str = "recovers";
/// The ID of the invariant that no response comes after its timeout.
pub(crate) const NO_WASTED_WORK: &str = "no-wasted-work";
/// How long the service has to recover after the fault ends.
const GRACE_PERIOD: Micros = Micros::from_secs(3);

pub(crate) const ALL: &[Property<World>] = &[
    Property::new(RECOVERS, "Goodput is back to 50% within 3 s")
        .description(
            "From three seconds after the fault ends, goodput is never below half of the offered \
             load for 500 ms.",
        )
        .check(recovers)
        .applies_when(is_overload)
        .tested_when(
            has_faced_every_retry,
            "It takes new requests after three seconds without a fault, and no postponed retries.",
        ),
    Property::new(NO_WASTED_WORK, "No wasted work")
        .description("The service never completes a request whose client has timed out.")
        .check(wastes_no_work)
        .applies_when(is_overload)
        .tested_when(has_just_done_work, "The service hasn’t completed a request."),
];

fn is_overload(world: &World) -> bool {
    world.params.config.get(params::MODE) == Mode::Overload
}

fn has_just_done_work(world: &World) -> bool {
    past(world).latest(backend(world.recording())).is_some_and(|stats| stats.succeeded > 0)
}

/// Returns whether the grace period is over, and the latest interval has new requests.
fn is_settled(world: &World) -> bool {
    let calm = match Disruption::at(world.recording(), world.now()) {
        Disruption::NoneYet => world.now(),
        Disruption::Ongoing => return false,
        Disruption::EndedAt(end) => world.now().minus(end),
    };
    past(world)
        .latest(Scope::Overall)
        .is_some_and(|stats| calm >= GRACE_PERIOD && stats.started > 0)
}

/// A long backoff can put the retries, and the storm that they cause, past the end of the run.
fn has_faced_every_retry(world: &World) -> bool {
    is_settled(world) && postponed(world.recording(), world.now()) == 0
}

fn recovers(world: &World) -> Result<(), Violation> {
    if !is_settled(world) || !is_down(world.recording(), world.now()) {
        return Ok(());
    }

    let when = match Disruption::at(world.recording(), world.now()) {
        Disruption::EndedAt(end) => format!("{} after the fault", duration(world.now().minus(end))),
        _ => format!("{} into the run", duration(world.now())),
    };
    violated(format!("goodput is below half of the offered load {when}"))
}

fn wastes_no_work(world: &World) -> Result<(), Violation> {
    let Some(latest) = past(world).latest(backend(world.recording())) else { return Ok(()) };

    match latest.count(Counter::Wasted) {
        0 => Ok(()),
        wasted => violated(format!(
            "{} completed after timing out, in the {} that ended at {}",
            count_of(wasted, "request"),
            duration(latest.duration),
            duration(world.now())
        )),
    }
}
