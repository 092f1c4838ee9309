//! What helps against which kind of heat.

#![cfg(test)]

use super::{HotShard, Metric};

lab_helpers!(HotShard);

#[test]
fn no_placement_makes_a_shard_emptier_than_its_hottest_key() {
    assert_eq!(metric("placed=hash", Metric::Fullest), 4_020);
    assert_eq!(metric("placed=range", Metric::Fullest), 4_020);
    assert_eq!(metric("placed=directory", Metric::Fullest), 3_600);
}

#[test]
fn keys_in_order_fill_the_last_range_until_they_have_prefixes_that_a_scan_pays_for() {
    let both = |rest| {
        [Metric::Fullest, Metric::Scanned]
            .map(|probe| metric(&format!("scenario=timestamps;{rest}"), probe))
    };
    assert_eq!(both("shards=40"), [12_000, 1]);
    assert_eq!(both("salt=4"), [3_000, 4]);
    assert_eq!(both("placed=hash"), [1_200, 10]);
}

#[test]
fn a_part_has_its_share_of_the_writes_and_all_of_the_reads() {
    assert_eq!(metric("scenario=readers", Metric::Fullest), 750 + 4_000);
    assert_eq!(
        metric("scenario=readers", Metric::Total),
        12_000 + 16 * 4_000
    );
}

#[test]
fn placing_neither_loses_nor_makes_requests() {
    for placed in ["hash", "range", "directory"] {
        for crowd in ["even", "zipf", "newest"] {
            for rest in [
                "shards=2;salt=20",
                "shards=40;viral=0%",
                "viral=100%;salt=20",
            ] {
                let run = format!("placed={placed};crowd={crowd};writes=100%;{rest}");
                assert!(metric(&run, Metric::Total).abs_diff(12_000) <= 20, "{run}");
            }
        }
    }
}

#[test]
fn the_heaviest_run_is_counted_without_overflow() {
    let run = "viral=100%;rate=60000;shards=2;salt=20;limit=1000";
    assert_eq!(metric(run, Metric::FullestPercent), 60_000);
}
