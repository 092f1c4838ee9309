//! The lab's invariants.

use hb_service_lab::Period;
use hb_service_sim::Scope;
use hb_sim::prose::format_thousands;
use hb_sim::{Property, Violation, violated};

use super::Backpressure;

/// The ID of the invariant that the queue stays within [`MAX_QUEUE`].
pub(crate) const KEEPS_UP: &str = "keeps-up";
/// The longest queue that counts as keeping up: ten seconds of work, at the default capacity.
pub(crate) const MAX_QUEUE: u64 = 1_000;

pub(crate) const ALL: &[Property<Backpressure>] =
    &[Property::new(KEEPS_UP, "At most 1,000 queued")
        .description(
            "The queue never exceeds 1,000 requests, which is ten seconds of work at 100 per \
             second.",
        )
        .check(keeps_up)
        .tested_when(has_enough_requests, "It takes more than 1,000 requests.")];

fn keeps_up(world: &Backpressure) -> Result<(), Violation> {
    let latest = Period::so_far(world.recording(), world.now()).latest(Scope::Overall);
    let queued = latest.map_or(0, |stats| stats.queued.peak);

    if queued <= MAX_QUEUE {
        return Ok(());
    }
    violated(format!("the queue reached {} requests by {}", format_thousands(queued), world.now()))
}

fn has_enough_requests(world: &Backpressure) -> bool {
    let so_far = Period::so_far(world.recording(), world.now());
    so_far.sum(Scope::Overall, |stats| stats.started) > MAX_QUEUE
}
