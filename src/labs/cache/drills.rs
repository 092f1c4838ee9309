//! Questions for the review: how often a shelf has what is wanted.

use super::Metric;
use hb_sim::{Draw, Drill};

/// All of them.
pub(super) const ALL: &[Drill] = &[Drill::new("in-turn", Metric::LeftHits.id())
    .question("A client loops over 11 keys seven times, for 77 reads. The cache holds {room} keys and uses {policy} eviction. How many reads are hits?")
    .run("scenario=loop;left={left};room={room}")
    .draws(&[
        Draw::new(&["room"], &[&["8"], &["11"], &["10"], &["12"]]),
        Draw::new(
            &["policy", "left"],
            &[&["LRU", "lru"], &["FIFO", "fifo"]],
        ),
    ])
    .answers(&[
        ("0", "None", "All 11 keys fit, so nothing is evicted."),
        ("55", "About two-thirds", "Either nothing is evicted, or every key is evicted before it’s read again."),
        ("66", "66: every read after the first pass", "The 11 keys don’t all fit, and the evicted key is always the one that’s needed soonest."),
    ])
    .explanation("FIFO evicts the oldest key, and LRU evicts the least recently used. In a loop, both pick the key that’s needed soonest, so there are no hits until the whole loop fits.")];
