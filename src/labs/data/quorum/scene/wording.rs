//! What the scene says.

use hb_diagram::scene::{Canvas, Tone};
use hb_sim::protocol::{Cluster, NodeId, Status};

use super::layout::Layout;
use crate::quorum::metrics::{Freshness, freshness};
use crate::quorum::nodes::{Client, replica_name};
use crate::quorum::outcome::{NodeSummary, QuorumSummary, WriteSummary, overlap_guarantee};
use crate::quorum::{Params, Quorum, WRITER, price};

/// Returns the scene's text equivalent.
pub(super) fn description(summary: &QuorumSummary) -> String {
    let mut text = summary.explanation.clone();
    for replica in &summary.nodes {
        let value = replica.value().unwrap_or_else(|| "empty".to_owned());
        text += &format!(" {}: {value}", long_name(replica));
        if replica.in_write_quorum {
            text += ", in the write quorum";
        }
        if let Some(version) = replica.read_version {
            text += &format!(", answered the read with {}", price(version));
        }
        text += ".";
    }
    text
}

/// Returns a node's name with its role, or with its status if it isn't up.
pub(super) fn long_name(replica: &NodeSummary) -> String {
    let name = &replica.name;
    match (replica.status, replica.hints_for.as_deref()) {
        (Status::Crashed, _) => format!("{name} down"),
        (Status::Paused, _) => format!("{name} paused"),
        (Status::Up, None) => format!("Replica {name}"),
        (Status::Up, Some(&[owner])) => format!("{name}, for {}", replica_name(owner)),
        (Status::Up, Some(_)) => format!("Fallback {name}"),
    }
}

/// Says what a client is doing, or last did.
pub(super) fn activity(
    layout: Layout,
    summary: &QuorumSummary,
    node: NodeId,
    name: &str,
    client: &Client,
) -> String {
    let is_wide = layout.canvas == Canvas::Wide;
    match client.log.last() {
        None if node == WRITER || layout.has_second_reader => name.to_owned(),
        None if summary.write.is_some_and(|write| !write.is_acknowledged) => {
            format!("{name} is waiting for Ana")
        }
        None => format!("{name} hasn’t read yet"),
        Some(write) if write.is_write => {
            let verb = if is_wide { "raises the price to" } else { "writes" };
            format!("{name} {verb} {}", price(write.version))
        }
        Some(_) if node == WRITER || !layout.has_second_reader => format!("Then {name} reads"),
        Some(_) if is_wide => format!("{name} reads"),
        Some(_) => name.to_owned(),
    }
}

/// Returns the state of a client's latest operation, and its color.
pub(super) fn result(
    layout: Layout,
    world: &Cluster<Quorum>,
    client: &Client,
    status: Status,
) -> Option<(String, Tone)> {
    let operation = client.log.last()?;
    if client.pending.is_some() && status != Status::Crashed {
        return Some(("Waiting…".to_owned(), Tone::Gray));
    }
    if operation.returned_at.is_none() {
        let cause = if operation.timed_out { "✗ Timed out" } else { "✗ Crashed" };
        return Some((cause.to_owned(), Tone::Red));
    }
    if operation.is_write {
        return Some(("✓ Saved".to_owned(), Tone::Green));
    }

    let value = price(operation.version);
    let (mark, verdict, tone) = match freshness(world, operation) {
        Freshness::Fresh => ("✓ ", "fresh", Tone::Green),
        Freshness::Stale => ("✗ ", "stale", Tone::Red),
        Freshness::NonMonotonic => ("✗ ", "older", Tone::Red),
    };
    // Two readers share one row, which on a phone leaves no room for the marks.
    let mark = if layout.has_second_reader { layout.canvas.pick("", mark) } else { mark };
    Some((format!("{mark}{value}, {verdict}"), tone))
}

/// Returns titles for a client's quorum of `count` replicas so far, longest first. `symbol` is the
/// letter for the size that it needs.
pub(super) fn titles(
    canvas: Canvas,
    name: &str,
    symbol: char,
    count: usize,
    needed: u8,
) -> [String; 3] {
    let size = format!("{symbol} = {needed}");
    let (plain, shortest) = if count < needed.into() {
        (format!("{name} has {count} of {needed}"), format!("{count} of {needed}"))
    } else {
        (format!("{name} waits for {needed}"), size.clone())
    };
    [canvas.pick(plain.clone(), format!("{plain} ({size})")), plain, shortest]
}

/// Explains the latest result, in a sentence that fits one line on a phone. Also returns the
/// replica to point at.
pub(super) fn callout(
    world: &Cluster<Quorum>,
    summary: &QuorumSummary,
) -> Option<(String, NodeId)> {
    match summary.freshness {
        None => callout_before_read(world.protocol().params(), summary),
        Some(freshness) => callout_after_read(world, summary, freshness),
    }
}

/// Explains why the next quorum can't form, or points out a replica that lacks a saved write.
fn callout_before_read(params: &Params, summary: &QuorumSummary) -> Option<(String, NodeId)> {
    let WriteSummary { version, is_acknowledged } = summary.write?;

    let up = summary.nodes.iter().filter(|replica| replica.status == Status::Up).count();
    let (operation, needed) =
        if is_acknowledged { ("read", params.r) } else { ("write", params.w) };
    if up < needed.into() {
        let survivor = summary.nodes.iter().min_by_key(|replica| replica.status != Status::Up)?;
        let text = format!("Too few replicas: {up} up, but a {operation} needs {needed}.");
        return Some((text, survivor.id));
    }

    let mut replicas = summary.nodes.iter().filter(|node| node.hints_for.is_none());
    let lagging = replicas.find(|replica| replica.version < version)?;
    let value = price(version);
    let text = format!("Saved, although {} doesn’t have {value} yet.", lagging.name);
    is_acknowledged.then_some((text, lagging.id))
}

/// Explains the freshness of a completed read, and points at its newest answer.
fn callout_after_read(
    world: &Cluster<Quorum>,
    summary: &QuorumSummary,
    freshness: Freshness,
) -> Option<(String, NodeId)> {
    let params = world.protocol().params();
    let WriteSummary { version, is_acknowledged } = summary.write?;
    let value = price(version);

    let newest_answer = summary.nodes.iter().max_by_key(|replica| replica.read_version)?;
    let mut replicas = summary.nodes.iter();
    let shared = replicas.find(|replica| replica.in_write_quorum && replica.read_version.is_some());

    let text = match (freshness, shared) {
        (Freshness::Stale, None) if params.unlucky => {
            "Unlucky: no replica is in both groups.".to_owned()
        }
        (Freshness::Stale, _) => format!("No replica that answered had {value} at the time."),
        (Freshness::NonMonotonic, _) => format!("An earlier read had already returned {value}."),
        (Freshness::Fresh, _) if !is_acknowledged => {
            format!("The write of {value} isn’t acknowledged yet.")
        }
        (Freshness::Fresh, Some(replica)) if overlap_guarantee(world).is_some() => {
            if params.n > 1 && params.w == params.n {
                "Every replica has it, because Ana waited for all.".to_owned()
            } else {
                format!("{} is in both groups. The newest version wins.", replica.name)
            }
        }
        (Freshness::Fresh, _) => "Fresh this time, but that isn’t guaranteed.".to_owned(),
    };
    Some((text, newest_answer.id))
}
