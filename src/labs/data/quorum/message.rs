//! Messages, timers, and notes, and their display text.

use serde::Serialize;

use super::nodes::replica_name;
use super::{Params, Quorum};
use hb_sim::join_names;
use hb_sim::protocol::Label;

/// A protocol message. Operations and replicas are numbered from 1. Version 0 is the initial
/// value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Message {
    /// Asks a replica to store a version.
    Write {
        /// The client's operation number.
        op: u32,
        /// The version to store.
        version: u32,
    },
    /// Acknowledges a write.
    Ack {
        /// The client's operation number.
        op: u32,
        /// The replica that stored the write, or that a spare holds it for.
        replica: u8,
    },
    /// Asks a replica for its version.
    Read {
        /// The client's operation number.
        op: u32,
    },
    /// Answers a read with the stored version.
    ReadResponse {
        /// The client's operation number.
        op: u32,
        /// The replica that responded, or that a spare responded for.
        replica: u8,
        /// The responder's version.
        version: u32,
    },
    /// A read repair, sent to a stale replica after the read completes.
    Repair {
        /// The version to store.
        version: u32,
    },
    /// Asks a replica to store a version before the read returns it.
    WriteBack {
        /// The client's operation number.
        op: u32,
        /// The version to store.
        version: u32,
    },
    /// Acknowledges a write-back.
    WriteBackAck {
        /// The client's operation number.
        op: u32,
        /// The replica that stored the version.
        replica: u8,
    },
    /// Asks a spare to store a write on behalf of a replica.
    Hint {
        /// The client's operation number.
        op: u32,
        /// The intended replica.
        replica: u8,
        /// The version to store.
        version: u32,
    },
    /// Asks a spare to serve a read in place of a replica.
    FallbackRead {
        /// The client's operation number.
        op: u32,
        /// The replica that did not respond.
        replica: u8,
    },
    /// Delivers a hinted write from a spare to the intended replica.
    Handoff {
        /// The version to store.
        version: u32,
    },
    /// Acknowledges a handoff.
    HandoffAck {
        /// The version that was handed off.
        version: u32,
    },
    /// An anti-entropy digest, sent between replicas.
    Digest {
        /// The sender's version.
        version: u32,
    },
    /// An anti-entropy update, sent to a stale replica.
    Sync {
        /// The version to store.
        version: u32,
    },
    /// An out-of-band notification from the writer to a reader that a write has completed.
    WriteCompleted {
        /// The version that was written.
        version: u32,
    },
}

/// A protocol timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Timer {
    /// Starts the next scripted write.
    Script,
    /// Makes a client fall back to the spares.
    Fallback,
    /// Makes a client abandon its operation.
    Timeout,
    /// Makes a spare attempt a handoff.
    Handoff,
    /// Makes a replica compare versions with a peer.
    AntiEntropy,
}

/// A record of what a handler did, used for narration.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Note {
    /// W or R exceeded N. Holds the requested and effective sizes.
    Clamped(u8, u8),
    /// The client started writing this version. The flag is set if it abandoned a pending
    /// operation.
    WriteStarted(u32, bool),
    /// The client started a read. The flag is set if it abandoned a pending operation.
    ReadStarted(bool),
    /// A client other than the writer was asked to write.
    NotWriter,
    /// A replica or spare was asked to issue a request.
    NotClient,
    /// An ack arrived. Holds the count so far.
    AckCounted(u8),
    /// The write of this version reached its quorum.
    Written(u32),
    /// A message arrived for an operation that is no longer pending.
    Late,
    /// A read response arrived. Holds the count so far.
    ResponseCounted(u8),
    /// The read completed. Holds the version returned and the number of repairs sent.
    ReadCompleted(u32, u8),
    /// The read reached its quorum but must first write the version back. Holds the version and the
    /// number of replicas that have it.
    WriteBackStarted(u32, u8),
    /// A late response was no newer than the version returned. The flag is set if a repair was
    /// sent.
    LateAndOlder(u32, bool),
    /// A late response was newer than the version already returned.
    LateAndNewer(u32),
    /// A replica stored the first version, replacing the older second one.
    Stored(u32, u32),
    /// A replica stored the first version over the newer second one, because version comparison is
    /// off.
    OverwroteNewer(u32, u32),
    /// A replica already had the incoming version or a newer one.
    AlreadyStored(u32),
    /// A node responded with its version.
    ReadServed(u32),
    /// A spare stored a version as a hint for a replica.
    HintStored(u32, u8),
    /// The client fell back to spares for these replicas.
    FellBack(Vec<u8>),
    /// All replicas have responded.
    AllResponded,
    /// The client timed out. The flag is set for a write.
    TimedOut(bool),
    /// A spare attempted a handoff to these replicas.
    HandoffAttempted(Vec<u8>),
    /// A spare reached its retry limit.
    HandoffAbandoned,
    /// A spare deleted its hint for this replica after a successful handoff.
    HintDeleted(u8),
    /// A spare kept its hint for this replica, because it is newer than the version handed off.
    HintKept(u8),
    /// A replica sent its digest to this peer.
    DigestSent(u8),
    /// A replica was ahead of its peer and sent it this version.
    AheadOfPeer(u32),
    /// A replica was behind its peer and replied with its own digest.
    BehindPeer(u32),
    /// Both replicas had the same version.
    InSync,
}

impl Quorum {
    /// Returns the text that a diagram shows on a message.
    pub(super) fn message_label(&self, message: &Message) -> Label {
        match *message {
            Message::Write { version, .. } => Label::request(format!("write {}", price(version))),
            Message::Ack { .. } | Message::WriteBackAck { .. } | Message::HandoffAck { .. } => {
                Label::reply("ack")
            }
            Message::Read { .. } => Label::request("read"),
            Message::ReadResponse { version, .. } => Label::reply(price(version)),
            Message::Repair { version } => Label::request(format!("repair {}", price(version))),
            Message::WriteBack { version, .. } => {
                Label::request(format!("write-back {}", price(version)))
            }
            Message::Hint { replica, version, .. } => {
                Label::request(format!("hint for {}: {}", replica_name(replica), price(version)))
            }
            Message::FallbackRead { replica, .. } => {
                Label::request(format!("read (fallback for {})", replica_name(replica)))
            }
            Message::Handoff { version } => Label::request(format!("handoff {}", price(version))),
            Message::Digest { version } => Label::request(format!("digest v{version}")),
            Message::Sync { version } => Label::request(format!("sync {}", price(version))),
            Message::WriteCompleted { version } => {
                Label::request(format!("“{} is saved”", price(version)))
            }
        }
    }

    /// Returns the narration for a note, as a phrase that follows the event's description.
    pub(super) fn describe_note(&self, note: &Note) -> String {
        let Params { n, w, r, .. } = self.params;

        match note {
            Note::Clamped(requested, used) => format!(
                "starts; a quorum of {requested} was requested, but there are only {n} replicas, \
                 so it uses {used}"
            ),
            Note::WriteStarted(version, abandoned) => format!(
                "{}writes {} to all {n} replicas and waits for W = {w} acks",
                abandoned_prefix(*abandoned),
                price(*version)
            ),
            Note::ReadStarted(abandoned) => format!(
                "{}reads from all {n} replicas and waits for the first R = {r} responses",
                abandoned_prefix(*abandoned)
            ),
            Note::NotWriter => "does not write: this lab has a single writer".to_owned(),
            Note::NotClient => "does not initiate requests: only clients read and write".to_owned(),
            Note::AckCounted(count) => format!("{count} of W = {w} acks"),
            Note::Written(version) => {
                format!("quorum of W = {w} reached, so {} is acknowledged", price(*version))
            }
            Note::Late => "ignores the late response".to_owned(),
            Note::ResponseCounted(count) => format!("{count} of R = {r} responses"),
            Note::ReadCompleted(version, 0) => {
                format!("quorum reached; the read returns {}", price(*version))
            }
            Note::ReadCompleted(version, count) => format!(
                "quorum reached; the read returns {} and repairs {count} of the replicas that \
                 responded",
                price(*version)
            ),
            Note::WriteBackStarted(version, count) => format!(
                "quorum of R = {r} reached; {} is confirmed on only {count} of the required W = \
                 {w} replicas, so the read writes it back before returning",
                price(*version)
            ),
            Note::LateAndOlder(version, true) => format!(
                "the read has completed, but {} is stale, so the replica is repaired",
                price(*version)
            ),
            Note::LateAndOlder(version, false) => {
                format!("the read has completed, and {} is not newer", price(*version))
            }
            Note::LateAndNewer(version) => {
                format!("{} is newer than the value returned but arrived too late", price(*version))
            }
            Note::Stored(version, previous) => {
                format!("stores {}, replacing {}", price(*version), price(*previous))
            }
            Note::OverwroteNewer(version, previous) => format!(
                "skips the version check and stores {}, overwriting {}",
                price(*version),
                price(*previous)
            ),
            Note::AlreadyStored(version) => {
                format!("keeps its current value, {}", price(*version))
            }
            Note::ReadServed(version) => format!("responds with {}", price(*version)),
            Note::HintStored(version, replica) => format!(
                "stores {} as a hint for {} and acks on its behalf",
                price(*version),
                replica_name(*replica)
            ),
            Note::FellBack(replicas) => format!(
                "no response from {} yet, so the client tries the fallback nodes",
                format_replicas(replicas)
            ),
            Note::AllResponded => "all replicas have responded".to_owned(),
            Note::TimedOut(true) => "gives up; the write may or may not take effect".to_owned(),
            Note::TimedOut(false) => "gives up and returns an error".to_owned(),
            Note::HandoffAttempted(replicas) => {
                format!("hands off its hints to {}", format_replicas(replicas))
            }
            Note::HandoffAbandoned => {
                "reaches its retry limit and leaves the rest to anti-entropy".to_owned()
            }
            Note::HintDeleted(replica) => {
                format!("{} has the write, so the hint is deleted", replica_name(*replica))
            }
            Note::HintKept(replica) => {
                format!("{} has an older write, so the hint is kept", replica_name(*replica))
            }
            Note::DigestSent(replica) => {
                format!("sends its version digest to {}", replica_name(*replica))
            }
            Note::AheadOfPeer(version) => {
                format!("has a newer version and sends {}", price(*version))
            }
            Note::BehindPeer(version) => {
                format!("has only {} and replies with its own digest", price(*version))
            }
            Note::InSync => "already in sync".to_owned(),
        }
    }
}

/// Returns the value of a version, such as `$25`. Every replica starts with version 0, and each
/// write raises the price.
pub fn price(version: u32) -> String {
    const INITIAL_DOLLARS: u64 = 20;
    const RAISE_DOLLARS: u64 = 5;
    format!("${}", INITIAL_DOLLARS + RAISE_DOLLARS * u64::from(version))
}

fn abandoned_prefix(abandoned: bool) -> &'static str {
    if abandoned { "abandons the pending operation, then " } else { "" }
}

/// Formats replica numbers as a list of names. See [`join_names`].
fn format_replicas(replicas: &[u8]) -> String {
    let names: Vec<String> = replicas.iter().copied().map(replica_name).collect();
    join_names(&names)
}
