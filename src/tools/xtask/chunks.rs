//! Decides where the code that several chunks of a bundle share goes.
//!
//! Our patch of `wasm-split` puts it in the file of the first group that has all of those chunks,
//! or else in the main module. A chunk loads the file of every group that it's in.
//!
//! Whatever a group's file calls counts as needed by the whole group, so a later group should
//! include all of an earlier one that it shares code with.
//!
//! Add a group only if it saves a main page about 15 kB.

use std::collections::BTreeSet;

use anyhow::{Result, bail};

/// The text around a chunk's name in the export that `wasm_split` generates.
const EXPORT_PREFIX: &str = "__wasm_split_00";
const EXPORT_SUFFIX: &str = "00_export";

/// Some of a bundle's chunks, by the names of their split points in `src/apps/web`.
#[derive(Clone, Copy, Debug)]
pub enum Group {
    /// The chunks in these lists.
    Only(&'static [&'static [&'static str]]),
    /// Every chunk but these.
    AllExcept(&'static [&'static str]),
}

/// The labs on the service simulator. One that is missing here makes every lab load the simulator,
/// which the release's size budgets catch.
const SERVICE_LABS: &[&str] = &[
    "backpressure",
    "cache",
    "circuit_breaker",
    "discovery",
    "hot_shard",
    "load_balancer",
    "queue_vs_log",
    "rate_limiter",
    "retry_storm",
    "trace_detective",
];
/// The labs that run a protocol on a cluster, other than `clock_skew` and `quorum`.
const PROTOCOL_LABS: &[&str] = &[
    "election",
    "fencing",
    "idempotency",
    "outbox",
    "paxos",
    "raft",
    "saga",
    "swim",
    "two_generals",
    "two_phase_commit",
];
/// The chunks that know the design challenges' rules.
const DESIGNS: &[&str] = &["editor", "design_import"];
const SERVICE_EDITORS: &[&str] = &["cache_policies", "investigation", "request_trace"];
/// The workbench, the exercises, and the other labs' editors.
const TOOLS: &[&str] = &[
    "workbench",
    "analysis",
    "exercise",
    "sql",
    "histories",
    "events",
    "text",
    "scores",
    "key_counts",
];

/// The groups of the labs bundle, smallest first.
pub const LABS: &[Group] = &[
    // An editor shares its lab's model.
    Group::Only(&[&["isolation", "sql"]]),
    Group::Only(&[&["consistency_checker", "histories"]]),
    Group::Only(&[&["logical_clocks", "events"]]),
    Group::Only(&[&["crdt", "text"]]),
    Group::Only(&[&["windows", "scores"]]),
    Group::Only(&[&["hash_ring", "key_counts"]]),
    Group::Only(&[&["trace_detective", "investigation"]]),
    // These two labs have one model and one scene.
    Group::Only(&[&["replication_lag", "session_guarantees"]]),
    Group::Only(&[DESIGNS]),
    // The service labs don't need the charts and traces that these editors draw.
    Group::Only(&[SERVICE_EDITORS, DESIGNS]),
    Group::Only(&[SERVICE_LABS, SERVICE_EDITORS, DESIGNS]),
    // No lesson needs the UI that only these have.
    Group::Only(&[TOOLS, SERVICE_EDITORS, DESIGNS]),
    // A figure of a scene doesn't need the reader's progress, or a lesson's UI.
    Group::Only(&[&["lesson"], TOOLS, SERVICE_EDITORS, DESIGNS]),
    // The SQL parser shares Unicode's case tables and the float parser with these.
    Group::Only(&[&["isolation"], TOOLS, SERVICE_EDITORS, DESIGNS]),
    // Other lessons don't need what only the protocols share.
    Group::Only(&[PROTOCOL_LABS, TOOLS, SERVICE_EDITORS, DESIGNS]),
    // Most readers drag their first slider on the home page or in one of four lessons, so those
    // skip what only the other labs share.
    Group::AllExcept(&["clock_skew", "quorum", "hash_ring", "saga", "lesson"]),
    Group::AllExcept(&["clock_skew"]),
];

/// The groups of the page bundle, smallest first.
pub const PAGE: &[Group] = &[
    Group::Only(&[&["practice", "check", "plan"]]),
    Group::Only(&[&["group", "next_task"]]),
    Group::Only(&[&["group", "notebook"]]),
    Group::Only(&[&["group", "your_data", "migration"]]),
    Group::Only(&[&["group", "interview", "problems", "review", "your_data"]]),
    Group::Only(&[&["group", "interview", "practice", "check", "plan", "next_task"]]),
    // Many readers start at the Q&A, so it loads only what it uses.
    Group::AllExcept(&["questions"]),
    // A chapter needs nothing that only chunks share.
    Group::AllExcept(&[]),
];

/// The groups of the worker. Only these need the service simulator.
pub const WORKER: &[Group] = &[Group::Only(&[SERVICE_LABS, &["design_job"]])];

/// Formats the groups of a compiled module for `WASM_SPLIT_GROUPS`.
///
/// # Errors
/// Returns an error if a group names a chunk that the module doesn't have.
pub fn groups(groups: &[Group], module: &[u8]) -> Result<String> {
    let text = String::from_utf8_lossy(module);
    let all = chunk_names(&text);

    let format = |group: &Group| {
        let (named, is_included) = match group {
            Group::Only(lists) => (lists.concat(), true),
            Group::AllExcept(names) => (names.to_vec(), false),
        };
        if let Some(unknown) = named.iter().find(|name| !all.contains(**name)) {
            bail!("{} names the chunk `{unknown}`, but the chunks are {all:?}", file!());
        }

        let members = all.iter().copied().filter(|name| named.contains(name) == is_included);
        Ok(Vec::from_iter(members).join(","))
    };
    Ok(groups.iter().map(format).collect::<Result<Vec<_>>>()?.join(";"))
}

fn chunk_names(module: &str) -> BTreeSet<&str> {
    let is_separator = |character: char| !character.is_ascii_alphanumeric() && character != '_';
    let symbols =
        module.split(EXPORT_PREFIX).skip(1).filter_map(|rest| rest.split(is_separator).next());
    symbols.filter_map(|symbol| Some(symbol.split_once(EXPORT_SUFFIX)?.0)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const MODULE: &[u8] = b"\0__wasm_split_00raft00_export_1f\xff__wasm_split_00saga00_export_2e";

    #[test]
    fn a_chunk_that_is_named_nowhere_joins_the_open_groups() {
        let both = [Group::Only(&[&["saga"]]), Group::AllExcept(&["saga"])];
        assert_eq!(groups(&both, MODULE).unwrap(), "saga;raft");
    }

    #[test]
    fn an_unknown_chunk_is_an_error() {
        let error = groups(&[Group::AllExcept(&["sage"])], MODULE).unwrap_err();
        assert!(error.to_string().contains("`sage`"));
    }
}
