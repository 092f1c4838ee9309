//! The input to a run: the store's configuration and a script of user steps.

use serde::Serialize;

use super::record::Stage;
use crate::Micros;

/// A server index: 0 is the initial leader, and 1 and 2 are its followers.
pub type Node = usize;

/// The server that leads at the start of a run.
pub(super) const INITIAL_LEADER: Node = 0;

/// The server names, by index, as they appear in the middle of a sentence.
pub const NAMES: [&str; 3] = ["the leader", "Follower A", "Follower B"];

/// The store's configuration and the users' script.
#[derive(Clone, Debug, Default)]
pub struct Plan {
    /// The steps, each with a delay measured from the completion of the previous step.
    pub script: Vec<(Micros, Step)>,
    /// The delays of Follower A and Follower B.
    pub followers: [Delays; 2],
    /// The time any server takes to flush an entry to disk.
    pub flush: Micros,
    /// When the leader acknowledges a write.
    pub level: CommitLevel,
    /// How long the leader waits for a follower before acknowledging anyway, as in MySQL's
    /// semisynchronous replication.
    pub timeout: Option<Micros>,
    /// Whether each follower applies entries with two independent workers.
    pub parallel_apply: bool,
    /// How reads are routed.
    pub read_policy: ReadPolicy,
    /// The follower to promote, or `None` for the most up-to-date one.
    pub successor: Option<Node>,
    /// The log position at the start of the run.
    pub initial_position: u64,
    /// The number of bytes each write adds to the log, or `None` if positions count entries.
    pub bytes_per_write: Option<u64>,
}

impl Plan {
    /// Returns the write at the given log index and the log position after it.
    pub fn post(&self, index: usize) -> Option<(Post, u64)> {
        let mut position = self.initial_position;
        let mut earlier_posts = 0;
        for (_, step) in &self.script {
            match *step {
                Step::Post(post) => {
                    position += self.bytes_per_write.unwrap_or(1);
                    if earlier_posts == index {
                        return Some((post, position));
                    }
                    earlier_posts += 1;
                }
                Step::Backlog([first, second]) => position += first.max(second),
                _ => {}
            }
        }
        None
    }
}

/// The two components of replication lag.
#[derive(Clone, Copy, Debug, Default)]
pub struct Delays {
    /// The time from the leader's disk to the follower's memory. An acknowledgment takes equally
    /// long to return.
    pub ship: Micros,
    /// The time to apply one entry.
    pub apply: Micros,
}

/// What the leader waits for before acknowledging a write. Models PostgreSQL's `synchronous_commit`
/// with `ANY 1 (a, b)`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum CommitLevel {
    /// Don't wait.
    #[default]
    Off,
    /// Wait for the leader's own disk.
    Local,
    /// Wait until one follower reaches the given stage.
    Remote(Stage),
}

/// A strategy for avoiding stale reads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ReadPolicy {
    /// The load balancer picks any server.
    #[default]
    None,
    /// A session reads from the leader for this long after a write.
    Leader(Micros),
    /// A session keeps reading from the same server. Writes still go to the leader.
    Sticky,
    /// A session carries the last position it wrote or read, and the follower waits until it has
    /// caught up to it.
    Token,
}

/// A user on a specific device.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct User {
    /// The user's name.
    pub name: &'static str,
    /// The device. Each device has its own session.
    pub device: u8,
}

/// A step in the script.
#[derive(Clone, Copy, Debug)]
pub enum Step {
    /// A write. Completes when the leader acknowledges it.
    Post(Post),
    /// A read. Completes when the page is returned.
    Read(ReadRequest),
    /// Gives each follower's first worker a backlog of this many entries from other users.
    Backlog([u64; 2]),
    /// The load balancer loses its sticky sessions.
    Unpin,
    /// Partitions the leader from its followers.
    Partition,
    /// A failure that drops everything in flight. Completes when there is a leader again.
    Fail(Failure),
}

/// A write request.
#[derive(Clone, Copy, Debug)]
pub struct Post {
    /// The user who writes.
    pub author: User,
    /// The page being written to. Sessions on different pages are independent.
    pub topic: usize,
    /// The text that the page shows for this write.
    pub text: &'static str,
    /// Whether a follower's second worker applies the write, if there is one.
    pub second_worker: bool,
}

/// A read request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct ReadRequest {
    /// The user who reads.
    pub user: User,
    /// The page being read.
    pub topic: usize,
    /// The server the load balancer picks, unless the read policy overrides it.
    pub routed_to: Node,
}

/// A kind of server failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Failure {
    /// The leader loses its memory and resumes leading from what is on its disk.
    Restart,
    /// The leader fails permanently.
    Crash,
    /// All servers lose their memory, and only the followers recover.
    PowerOutage,
}
