//! The faults that are in effect at one time, as the simulator recorded them.

use std::collections::BTreeMap;

use hb_service_sim::{Change, Fault, FaultKind, Node};
use hb_sim::Micros;
use hb_sim::prose::join_names;

use crate::Recording;

/// The log gives each entry its own microsecond, so it can list an action up to this long after the
/// simulator applied it.
const MAX_LOG_DELAY: Micros = Micros::from_millis(1);

impl Recording {
    /// Returns the faults in effect on an instance at `at`, oldest first.
    pub fn active_faults(&self, node: Node, at: Micros) -> Vec<FaultKind> {
        let mut active = Vec::new();
        for event in self.events_until(at).iter().filter(|event| event.node == node) {
            update_faults(&mut active, event.change);
        }
        active
    }

    /// Returns each instance that has faults at `at`, whether scheduled or injected, with those
    /// faults.
    pub fn faults_at(&self, at: Micros) -> BTreeMap<Node, Vec<FaultKind>> {
        let mut faults: BTreeMap<Node, Vec<FaultKind>> = BTreeMap::new();
        for event in self.events_until(at) {
            update_faults(faults.entry(event.node).or_default(), event.change);
        }

        faults.retain(|_, active| !active.is_empty());
        faults
    }

    /// Returns a sentence for each instance that is crashed or impaired at `at`, such as “Server B
    /// is failing and slow.”
    pub fn describe_faults(&self, at: Micros) -> Vec<String> {
        let describe = |(node, faults): (Node, Vec<FaultKind>)| {
            let name = self.name(node);
            if faults.contains(&FaultKind::Crash) {
                let is_registered = !faults.contains(&FaultKind::Drain);
                let state = if is_registered { "has crashed" } else { "is offline" };
                return Some(format!("{name} {state}."));
            }

            let mut words = Vec::from_iter(faults.into_iter().filter_map(impairment));
            words.sort_unstable();
            words.dedup();
            (!words.is_empty()).then(|| format!("{name} is {}.", join_names(&words)))
        };
        self.faults_at(at).into_iter().filter_map(describe).collect()
    }

    /// Returns whether this is a crash or a restart that the simulator skipped, because its
    /// instances were already in that state. A repeat within [`MAX_LOG_DELAY`] isn't detected.
    pub(super) fn is_futile(&self, fault: &Fault) -> bool {
        let (FaultKind::Crash | FaultKind::Restart, Some(component)) =
            (fault.kind, &fault.component)
        else {
            return false;
        };

        let earliest = fault.at.minus(MAX_LOG_DELAY);
        let was_applied = |node: Node| {
            self.events_until(fault.at).iter().any(|event| {
                event.node == node
                    && event.at >= earliest
                    && event.change == Change::Fault(fault.kind)
            })
        };

        let mut nodes = self
            .nodes(component)
            .filter(|node| fault.instance.is_none_or(|only| only == node.instance))
            .peekable();
        nodes.peek().is_some() && !nodes.any(was_applied)
    }

    /// Returns whether the design has an instance that this fault would change.
    pub(super) fn is_affected_by(&self, fault: &Fault) -> bool {
        // A fault without a component is for a whole zone.
        let Some(component) = &fault.component else { return true };

        self.nodes(component)
            .filter(|node| fault.instance.is_none_or(|only| only == node.instance))
            .any(|node| has_effect(fault.kind, &self.active_faults(node, fault.at)))
    }
}

/// Returns whether a fault does what its name says to an instance with the `active` faults.
fn has_effect(kind: FaultKind, active: &[FaultKind]) -> bool {
    match kind {
        _ if active.contains(&FaultKind::Crash) => kind == FaultKind::Restart,
        FaultKind::Flush | FaultKind::Split | FaultKind::Move | FaultKind::Replay => true,
        _ if kind.recovery().is_none() => active.iter().any(|fault| fault.recovery() == Some(kind)),
        // One slowdown replaces another, so a milder one would speed the instance up.
        FaultKind::Slow(factor) => {
            !active.iter().any(|fault| matches!(fault, FaultKind::Slow(old) if *old >= factor))
        }
        _ => !active.contains(&kind),
    }
}

/// Applies one of an instance's changes to the faults that are in effect on it.
pub(crate) fn update_faults(active: &mut Vec<FaultKind>, change: Change) {
    match change {
        Change::Fault(kind) => {
            // A fault replaces any that has the same recovery, and a recovery ends them.
            let recovery = kind.recovery().unwrap_or(kind);
            active.retain(|earlier| earlier.recovery() != Some(recovery));
            if kind == FaultKind::Crash {
                // A restarted instance is neither paused nor stalled.
                active.retain(|earlier| earlier.recovery() != Some(FaultKind::Resume));
            }
            if kind.recovery().is_some() {
                active.push(kind);
            }
        }
        Change::Replaced => active.retain(|&kind| kind != FaultKind::Crash),
        _ => {}
    }
}

/// Returns a word for a fault that leaves an instance running badly.
pub(crate) const fn impairment(fault: FaultKind) -> Option<&'static str> {
    Some(match fault {
        FaultKind::Pause => "paused",
        FaultKind::Stall => "stalled",
        FaultKind::Slow(_) | FaultKind::Delay(_) | FaultKind::LateResponses { .. } => "slow",
        FaultKind::Partition => "cut off",
        FaultKind::Lag(_) => "lagging",
        FaultKind::Reorder(_) => "reordering",
        FaultKind::ErrorRate(_) | FaultKind::LostResponses(_) => "failing",
        _ => return None,
    })
}
