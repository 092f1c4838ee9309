//! The simulator's faults that make up a crash, an outage, or a restart.

use hb_service_sim::{Design, Fault, FaultKind};
use hb_theory::Micros;

use crate::{DesignChallenge, Tier, walk::Component};

/// How long a hazard that ends by itself lasts, and how long it takes to notice a crash.
pub(super) const DURATION: Micros = Micros::from_secs(2);
/// How long an outage or a stall in replication lasts.
pub(super) const SHORT: Micros = Micros::from_secs(1);
/// How long it takes to replace a service's instance.
pub(super) const REPLACEMENT: Micros = Micros::from_secs(8);
/// The replication lag during a stall. It outlasts the stall, so the primary crashes first.
const STALLED_LAG: Micros = Micros::from_secs(8);
/// How long services are down when they all restart at once.
const RESTART_TIME: Micros = Micros::from_millis(5);
/// How long an instance is slow before it crashes.
const SLOWDOWN_TIME: Micros = Micros::from_millis(100);
/// How many times longer its work takes during that time.
const SLOWDOWN_FACTOR: f64 = 20.0;
/// The number of zones that each shard's instances are spread over.
const ZONES: usize = 3;

/// Makes every call to a component fail for some time.
pub(super) fn outage(target: &Component<'_>, at: Micros, length: Micros) -> Fault {
    Fault::new(at, FaultKind::ErrorRate(1.0), target.name).lasting(length)
}

/// Crashes an instance. It slows down first, so that it's in the middle of some requests.
pub(super) fn crash(
    target: &Component<'_>,
    instance: usize,
    at: Micros,
    duration: Option<Micros>,
) -> Vec<Fault> {
    let slow = Fault::new(at.minus(SLOWDOWN_TIME), FaultKind::Slow(SLOWDOWN_FACTOR), target.name)
        .lasting(SLOWDOWN_TIME);
    let crash = Fault { duration, ..Fault::new(at, FaultKind::Crash, target.name) };
    vec![slow.on_instance(instance), crash.on_instance(instance)]
}

/// Crashes an instance, and does what a hosting platform would do about it.
pub(super) fn lose(target: &Component<'_>, instance: usize, at: Micros) -> Vec<Fault> {
    let downtime = match target.tier {
        Tier::Service => Some(REPLACEMENT),
        Tier::Cache | Tier::Database => None,
        // A broker stands for a cluster, which elects a new leader.
        Tier::Broker => Some(DURATION),
    };
    let mut faults = crash(target, instance, at, downtime);

    // Once the crash is noticed, callers stop using the instance.
    let drain = Fault::new(at.plus(DURATION), FaultKind::Drain, target.name).on_instance(instance);
    match target.tier {
        Tier::Service => faults.push(drain.lasting(REPLACEMENT.minus(DURATION))),
        Tier::Cache => faults.push(drain),
        Tier::Database | Tier::Broker => {}
    }
    faults
}

/// Crashes a component's instances in the first zone, which has the first instance of each shard.
pub(super) fn lose_zone(target: &Component<'_>, at: Micros) -> Vec<Fault> {
    let instances =
        (0..target.instances()).filter(|index| (index % target.shard_size).is_multiple_of(ZONES));
    instances.flat_map(|instance| lose(target, instance, at)).collect()
}

/// Stalls a database's asynchronous replication, and then crashes its first primary.
pub(super) fn lose_primary_while_lagging(target: &Component<'_>, at: Micros) -> Vec<Fault> {
    let stall = Fault::new(at.minus(SHORT), FaultKind::Lag(STALLED_LAG), target.name);
    [stall.lasting(SHORT)].into_iter().chain(lose(target, 0, at)).collect()
}

/// Restarts every instance of the reader's services.
pub(super) fn restart_services(
    challenge: &DesignChallenge,
    design: &Design,
    at: Micros,
) -> Vec<Fault> {
    let services = design.services.iter();
    services
        .filter(|service| !challenge.is_external(&service.name))
        .map(|service| Fault::new(at, FaultKind::Crash, &service.name).lasting(RESTART_TIME))
        .collect()
}
