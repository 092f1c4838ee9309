//! Runs with late or repeated messages, or with several faults together.

use super::*;

/// Returns a link to three servers with fixed latencies and a long election timeout.
fn link(rest: &str) -> String {
    format!("scenario=election;servers=3;jitter=0%;timeout=2s;at=end;{rest}")
}

#[test]
fn duplicate_redirects_do_not_multiply_requests() {
    let text = link(
        "duplicates=20%;do=10ms:timeout:n3,100ms:cut:n3-n4,110ms:transfer:n3:2,120ms:write:n1",
    );

    assert!(simulate(&text).entries().len() < 1_000);
}

#[test]
fn dead_joiner_does_not_block_later_changes() {
    let text =
        link("spares=1;do=0ms:crash:n6,10ms:timeout:n3,100ms:members:n3:1234,500ms:members:n3:12");

    let history = simulate(&text);
    let (_, leader) = leader(history.last()).unwrap();
    assert_eq!(leader.members.all().count(), 2);
}
