//! What the reader can do to an instance during a run.

use hb_service_sim::{Fault, FaultKind};
use hb_sim::protocol::faults;
pub use hb_sim::protocol::faults::{RESTORE, SLOW};
use hb_sim::{Action, ActionKind};

use super::format;

/// Crashes an instance.
pub const CRASH: ActionKind = faults::CRASH
    .help("Crashes the instance. Its requests in flight fail, and it refuses new ones.");
/// Restarts a crashed instance.
pub const RESTART: ActionKind =
    faults::RESTART.help("Restarts a crashed instance with an empty queue.");

/// The standard actions.
pub const ALL: [ActionKind; 4] = [CRASH, RESTART, SLOW, RESTORE];

/// How many times as long an instance takes after [`SLOW`].
pub(super) const SLOWDOWN: f64 = 5.0;

/// The fault that each standard action injects, by the action's ID.
const EFFECTS: [(&str, FaultKind); 4] = [
    (CRASH.id, FaultKind::Crash),
    (RESTART.id, FaultKind::Restart),
    (SLOW.id, FaultKind::Slow(SLOWDOWN)),
    (RESTORE.id, FaultKind::Slow(1.0)),
];

/// Components and their instance counts. Links number the instances in order: `n1`, `n2`, ….
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Targets(pub Vec<(&'static str, usize)>);

impl Targets {
    /// Returns each instance's node number, component, and index.
    fn iter(&self) -> impl Iterator<Item = (u16, (&'static str, usize))> {
        let instances =
            self.0.iter().flat_map(|&(name, count)| (0..count).map(move |index| (name, index)));
        (1..=u16::MAX).zip(instances)
    }

    /// Returns the component and index of the instance with this node number.
    pub fn instance(&self, node: u16) -> Option<(&'static str, usize)> {
        self.iter().find_map(|(number, instance)| (number == node).then_some(instance))
    }

    /// Returns the node number of an instance, if it is a target.
    pub fn node(&self, component: &str, index: usize) -> Option<u16> {
        self.iter()
            .find_map(|(number, instance)| (instance == (component, index)).then_some(number))
    }

    /// Returns the number of instances.
    pub(super) fn count(&self) -> u16 {
        self.iter().last().map_or(0, |(number, _)| number)
    }

    /// Names an instance for readers, with a letter only if its component has several. A node
    /// that isn't a target has an empty name.
    pub(super) fn name(&self, node: u16) -> String {
        let Some((component, index)) = self.instance(node) else { return String::new() };

        let has_siblings = self.node(component, 1).is_some();
        format::instance(component, has_siblings.then_some(index))
    }

    /// Translates a standard action into a fault.
    pub(super) fn fault(&self, action: &Action) -> Option<Fault> {
        let (_, kind) = EFFECTS.into_iter().find(|(id, _)| *id == action.kind)?;
        let (component, index) = self.instance(action.on.node())?;
        Some(Fault::new(action.at, kind, component).on_instance(index))
    }
}
