//! Tests of what happens to Ana's writes.

use super::LAB;
use hb_sim::link;

/// Asserts the value of one metric at the end of a run.
fn check(run: &str, metric: &str, expected: Option<i64>) {
    let parsed = link::decode_strict(&LAB, run).unwrap();
    let transcript = LAB.engine.transcript(&parsed);
    assert_eq!(LAB.engine.metric(&parsed, metric), expected, "{run}\n{transcript}");
}

#[test]
fn reload_sees_comment_once_applied() {
    check("delay=340ms", "missing", Some(1));
    check("delay=350ms", "missing", Some(0));
    check("delay=0ms;read-from=p1", "missing", Some(0));
}

#[test]
fn apply_backlog_increases_lag() {
    // On its own, the write would be applied after 510 ms. Each of the two earlier writes adds
    // 100 ms.
    check("apply=400ms;delay=700ms", "missing", Some(1));
    check("apply=400ms;delay=710ms", "missing", Some(0));
}

#[test]
fn commit_latency_grows_with_level() {
    for (level, wait) in
        [("off", 0), ("local", 10), ("remote-write", 210), ("on", 220), ("remote-apply", 460)]
    {
        check(&format!("level={level}"), "commit-latency", Some(wait));
    }
}

#[test]
fn partitioned_leader_loses_write_or_blocks() {
    check("scenario=fallback", "commit-latency", Some(10_000));
    check("scenario=fallback", "lost", Some(1));
    check("scenario=fallback;fallback=off", "commit-latency", None);
    check("scenario=fallback;fallback=off", "lost", Some(0));
}

#[test]
fn sync_commit_requires_promoting_sync_follower() {
    check("scenario=wrong-follower", "lost", Some(1));
    check("scenario=wrong-follower;promote=most-recent", "lost", Some(0));
}
