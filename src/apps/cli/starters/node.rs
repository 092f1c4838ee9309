//! A starter for the coding exercises, which passes the first stage of Broadcast. Copy it into a
//! crate that depends on `serde` (with `derive`) and `serde_json`, and change [`Node`].
//!
//! ```sh
//! cargo build && lab code broadcast -- target/debug/YOUR_CRATE
//! ```
//!
//! One process plays every node. It reads one event per line, and prints one list of effects
//! for each. `docs/exercises.md` has the details.

#![allow(dead_code, reason = "the later stages need the rest of the protocol")]

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::io::{self, Write};

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// One line of input: an event, and the node that it happens to.
#[derive(Deserialize)]
struct Turn {
    node: String,
    /// The node's clock, in milliseconds.
    now: u64,
    #[serde(flatten)]
    event: Event,
}

/// Something that happens to a node.
#[derive(Deserialize)]
#[serde(tag = "event", rename_all = "kebab-case")]
enum Event {
    Start { nodes: Vec<String>, seed: u64, disk: BTreeMap<String, Value> },
    Message { from: String, request: Option<u64>, body: Value },
    Reply { call: u64, body: Value },
    Timer { timer: u64 },
}

/// Something that a node does in response to an event.
#[derive(Serialize)]
#[serde(rename_all = "kebab-case")]
enum Effect {
    Send { to: String, body: Value, call: Option<u64> },
    Reply { request: u64, body: Value },
    SetTimer { timer: u64, after: u64 },
    CancelTimer(u64),
    Write { key: String, value: Value },
    Log(String),
    Report(Value),
}

/// Your code. A crash discards this value.
#[derive(Default)]
struct Node {
    peers: Vec<String>,
    messages: BTreeSet<u64>,
}

impl Node {
    fn handle(&mut self, turn: Turn) -> Vec<Effect> {
        let mut effects = Vec::new();
        match turn.event {
            Event::Start { mut nodes, .. } => {
                nodes.retain(|node| *node != turn.node);
                *self = Self { peers: nodes, ..Self::default() };
            }
            Event::Message { request, body, .. } => {
                self.messages.extend(body["message"].as_u64());
                if body["type"] == "broadcast" {
                    let gossip = json!({ "type": "gossip", "message": body["message"] });
                    effects.extend(self.peers.iter().map(|peer| Effect::Send {
                        to: peer.clone(),
                        body: gossip.clone(),
                        call: None,
                    }));
                }

                let body = if body["type"] == "read" {
                    json!({ "messages": self.messages })
                } else {
                    json!({})
                };
                effects.extend(request.map(|request| Effect::Reply { request, body }));
            }
            Event::Reply { .. } | Event::Timer { .. } => {}
        }
        effects
    }
}

fn main() -> Result<(), Box<dyn Error>> {
    let mut nodes: BTreeMap<String, Node> = BTreeMap::new();
    for line in io::stdin().lines() {
        let turn: Turn = serde_json::from_str(&line?)?;
        let effects = nodes.entry(turn.node.clone()).or_default().handle(turn);
        writeln!(io::stdout(), "{}", serde_json::to_string(&effects)?)?;
    }
    Ok(())
}
