//! The lab's invariants.

use hb_service_sim::{Failure, Stats};
use hb_service_views::{Period, ServiceWorld};
use hb_sim::{Property, Violation, violated};

use super::HotShard;
use super::setup::SHARD;

type World = ServiceWorld<HotShard>;

/// The ID of the invariant that no shard's queue overflows.
pub(super) const ALL_SERVED: &str = "all-served";

pub(super) const ALL: &[Property<World>] = &[Property::new(ALL_SERVED, "No request is throttled")
    .description("No shard’s queue overflows. Each holds 20 ms of work.")
    .check(all_served)
    .tested_when(
        |world| count(world, |stats| stats.succeeded) > 0,
        "No shard has served a request.",
    )];

fn all_served(world: &World) -> Result<(), Violation> {
    if count(world, |stats| stats.failed_with(Failure::QueueFull)) == 0 {
        return Ok(());
    }
    violated("a shard’s queue overflowed, so it throttled requests")
}

/// Adds up one of the shards' counts so far.
fn count(world: &World, read: fn(&Stats) -> u64) -> u64 {
    let recording = world.recording();
    let so_far = Period::so_far(recording, world.now());
    recording.component(SHARD).map_or(0, |shards| so_far.sum(shards, read))
}
