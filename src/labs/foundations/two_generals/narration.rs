//! Narration of the generals' actions and knowledge.

use serde::Serialize;

use super::protocol::{A, B, Generals};
use hb_sim::protocol::NodeId;

/// An action taken by a general, recorded for narration.
///
/// The fields are positional because pinned digests hash the serialized form.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Note {
    /// A sent the order. The flag is `true` if A attacks unconditionally.
    OrderSent(bool),
    /// A chain message arrived. Holds its number and whether the general now attacks.
    Received(u8, bool),
    /// A duplicate of this chain message arrived.
    Duplicate(u8),
    /// A round started and the general sent their level. Holds the round and the level.
    LevelSent(u8, u8),
    /// A message arrived. Holds the general's new level and the threshold, if known.
    LevelUpdated(u8, Option<u8>),
    /// All rounds ended. Holds the level, the threshold, and whether the general attacks.
    Decided(u8, Option<u8>, bool),
    /// A message arrived after the decision.
    TooLate,
}

impl Generals {
    /// Describes what a general did, as a verb phrase.
    pub(super) fn describe_note(&self, note: Note) -> String {
        match note {
            Note::OrderSent(true) => {
                "sends the order and attacks at dawn without waiting for an ack".to_owned()
            }
            Note::OrderSent(false) => {
                "sends the order and will attack only if an ack arrives".to_owned()
            }
            Note::Received(number, attacks) => {
                let knowledge = describe_knowledge(receiver(number), number);
                match (attacks, number == self.length) {
                    (true, true) => {
                        format!("{knowledge}; this is the last message, so the attack is on")
                    }
                    (true, false) => format!(
                        "{knowledge}, sends the last message, and attacks: no further ack is \
                         expected"
                    ),
                    (false, _) => format!("{knowledge}, and sends an ack"),
                }
            }
            Note::Duplicate(number) => format!("ignores a duplicate of message {number}"),
            Note::TooLate => "ignores it, because the last round is over".to_owned(),
            Note::LevelSent(round, level) => {
                format!("reports level {level} in round {round} of {}", self.length)
            }
            Note::LevelUpdated(level, None) => {
                format!("reaches level {level} but does not know the threshold")
            }
            Note::LevelUpdated(level, Some(secret)) => {
                format!("reaches level {level}; the threshold is {secret}")
            }
            Note::Decided(_, None, _) => "does not attack: the threshold never arrived".to_owned(),
            Note::Decided(level, Some(secret), true) => {
                format!("attacks: level {level} meets the threshold of {secret}")
            }
            Note::Decided(level, Some(secret), false) => {
                format!("does not attack: level {level} is below the threshold of {secret}")
            }
        }
    }
}

/// Returns the recipient of chain message `number`.
fn receiver(number: u8) -> NodeId {
    if number.is_multiple_of(2) { A } else { B }
}

/// Describes a general's knowledge after a chain message arrives, such as
/// `B knows that A knows that B knows the plan`. Nesting beyond four levels is unreadable, so it is
/// replaced with a count.
pub(super) fn describe_knowledge(general: NodeId, levels: u8) -> String {
    const MAX_NESTING: u8 = 4;

    let name = |node: NodeId| if node == A { "A" } else { "B" };
    let mut subject = general;
    let mut text = format!("{} knows ", name(subject));
    for _ in 1..levels.min(MAX_NESTING) {
        subject = if subject == A { B } else { A };
        text.push_str(&format!("that {} knows ", name(subject)));
    }

    match levels {
        0..=MAX_NESTING => text + "the plan",
        _ => format!("{text}… the plan, {levels} levels deep"),
    }
}
