//! The one vocabulary of faults, the same in every lab of nodes and messages.

use crate::sim::action::{ActionKind, Target};
use crate::sim::parameter::Parameter;

/// A node goes down and loses what it had only in memory.
pub const CRASH: ActionKind = ActionKind::new("crash", "Crash", Target::Node)
    .help("The node goes down and loses what it had only in memory; it finds its disk intact.");
/// A node goes down and has everything again when it comes back, its memory too.
pub const CRASH_KEEP: ActionKind =
    ActionKind::new("crash-keep", "Crash, memory kept", Target::Node)
        .help("The node goes down, and has all that it knew when it comes back, even what was never on its disk: like a long pause in which messages get lost.");
/// A node that is down comes up.
pub const RESTART: ActionKind =
    ActionKind::new("restart", "Restart", Target::Node).help("The node comes up again.");
/// A node stands still.
pub const PAUSE: ActionKind = ActionKind::new("pause", "Pause", Target::Node)
    .help("The node stands still, as in a long garbage collection; what reaches it waits.");
/// A node that stands still goes on.
pub const RESUME: ActionKind = ActionKind::new("resume", "Resume", Target::Node)
    .help("The node goes on, first with what waited for it.");
/// A node's clock jumps.
pub const SKEW: ActionKind = ActionKind::new("skew", "Skew clock", Target::Node)
    .help("The node's clock jumps, and nobody tells the node; timers that run are not touched.")
    .by(Parameter::time("skew", "By", (-10_000, 10_000), 50, 10)
        .help("How far the clock jumps, such as -30ms."));
/// A message on its way is lost.
pub const DROP: ActionKind =
    ActionKind::new("drop", "Drop", Target::Message).help("The message is lost here and now.");
/// A message on its way takes longer.
pub const DELAY: ActionKind = ActionKind::new("delay", "Delay", Target::Message)
    .help("The message arrives later.")
    .by(Parameter::time("by", "By", (1, 60_000), 100, 10).help("How much later, such as 100ms."));
/// A message on its way arrives twice.
pub const DUPLICATE: ActionKind = ActionKind::new("duplicate", "Duplicate", Target::Message)
    .help("The message arrives a second time, a little later.");
/// A message on its way changes places with the next one on the same way.
pub const REORDER: ActionKind = ActionKind::new("reorder", "Reorder", Target::Message)
    .help("The message changes places with the next one on the same way.");
/// Some nodes on one side, the others on the other.
pub const PARTITION: ActionKind = ActionKind::new("partition", "Partition", Target::Nodes)
    .help("No message passes between these nodes and the others.");
/// The same, in one direction only.
pub const PARTITION_OUT: ActionKind =
    ActionKind::new("partition-out", "Partition, one way", Target::Nodes)
        .help("No message passes from these nodes to the others; the way back is open.");
/// One way between two nodes.
pub const CUT: ActionKind = ActionKind::new("cut", "Cut a link", Target::Link)
    .help("No message passes from the first node to the second; the way back is open.");
/// The end of what keeps two nodes apart.
pub const MEND: ActionKind = ActionKind::new("mend", "Mend the link", Target::Link)
    .help("Messages pass again between these two nodes, both ways; other cuts stay.");
/// The end of what keeps some nodes from the others.
pub const REJOIN: ActionKind = ActionKind::new("rejoin", "Rejoin", Target::Nodes)
    .help("Messages pass again between these nodes and the others; who else is cut off stays so.");
/// The end of all partitions.
pub const HEAL: ActionKind =
    ActionKind::new("heal", "Heal", Target::None).help("All messages pass again.");
/// From now on, only what is asked for happens. Runs that a search has found are made of this.
pub const HOLD: ActionKind = ActionKind::new("hold", "Hold", Target::None).help(
    "From now on nothing happens by itself: deliver messages and let timers run out one by one.",
);
/// The end of holding.
pub const RELEASE: ActionKind =
    ActionKind::new("release", "Release", Target::None).help("Everything goes on by itself again.");
/// A message arrives now.
pub const DELIVER: ActionKind =
    ActionKind::new("deliver", "Deliver now", Target::Message).help("The message arrives at once.");
/// A node's timer runs out now.
pub const FIRE: ActionKind = ActionKind::new("fire", "Let timer run out", Target::Node)
    .help("One of the node's timers runs out at once.")
    .by(Parameter::count("timer", "Timer", (1, 16), 1)
        .help("Which of its timers, in the order in which they were set."));

/// All of them.
pub const ALL: [ActionKind; 20] = [
    CRASH,
    CRASH_KEEP,
    RESTART,
    PAUSE,
    RESUME,
    SKEW,
    DROP,
    DELAY,
    DUPLICATE,
    REORDER,
    PARTITION,
    PARTITION_OUT,
    CUT,
    MEND,
    REJOIN,
    HEAL,
    HOLD,
    RELEASE,
    DELIVER,
    FIRE,
];

/// A lab's own actions, and after them all faults.
///
/// `N` is the number of both together: `faults::with::<20>(&[READ, WRITE])`.
pub const fn with<const N: usize>(own: &[ActionKind]) -> [ActionKind; N] {
    let mut all = [HEAL; N];
    let mut place = 0;
    while place < N {
        all[place] = if place < own.len() {
            own[place]
        } else if place - own.len() < ALL.len() {
            ALL[place - own.len()]
        } else {
            HEAL
        };
        place += 1;
    }
    all
}

/// Whether an action is one of the vocabulary's, and not the lab's own.
pub fn is_fault(id: &str) -> bool {
    ALL.iter().any(|kind| kind.id == id)
}
