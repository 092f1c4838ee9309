//! What the reader can select. The model follows a script, so each offer replays it with a change.

use hb_sim::leader_follower::{NAMES, Node, User};
use hb_sim::offer::change;
use hb_sim::{Config, Offer, Param, Run, capitalize, cast};

/// The node number of the first leader.
pub const LEADER: u16 = 1;
/// The node number of the nearer follower.
pub const FOLLOWER_A: u16 = 2;
/// The node number of the follower with more lag.
pub const FOLLOWER_B: u16 = 3;
/// The node number of the reader who also posts.
pub const ANA: u16 = 4;
/// The node number of the reader who never posts.
pub const CLEO: u16 = 5;

/// The people whose reads have settings.
const READERS: [&str; 2] = ["Ana", "Cleo"];

/// Names a server or a reader.
pub fn node_name(_config: &Config, node: u16) -> String {
    let mut names = NAMES.into_iter().chain(READERS);
    capitalize(names.nth(node.saturating_sub(LEADER).into()).unwrap_or_default())
}

pub(super) fn server_number(server: Node) -> u16 {
    LEADER + cast::<u16>(server)
}

/// Returns a user's node number, if their reads have settings.
pub fn reader_number(user: User) -> Option<u16> {
    (ANA..).zip(READERS).find_map(|(node, name)| (name == user.name).then_some(node))
}

/// Offers to replay the run with a switch flipped. The labels turn it on and off.
pub fn toggle(run: &Run, key: Param<bool>, on: &str, off: &str) -> Option<Offer> {
    change(run, key, true, on).or_else(|| change(run, key, false, off))
}
