//! Review drill: how many acknowledged writes a failover loses.

use super::Metric;
use hb_sim::{Draw, Drill};

pub(super) const ALL: &[Drill] = &[Drill::new("what-a-failover-loses", Metric::Lost.id())
    .question("A leader acknowledges three orders 300 ms apart, each as soon as it’s on local disk. An order then takes {ship} ms to reach the follower. The leader dies {after} ms after the last acknowledgment, and the follower is promoted. How many orders are lost?")
    .run("next-event=crash;promote=r2;r1-delay=50ms;r2-extra-delay={ship-50}ms;delay={after}ms")
    .draws(&[
        Draw::new(&["ship"], &[&["100"], &["200"], &["400"], &["500"]]),
        Draw::new(&["after"], &[&["20"], &["50"], &["250"]]),
    ])
    .answers(&[
        ("0", "None", "The last order needed {ship} ms to replicate but had only {after} ms."),
        ("1", "One", "Compare each order’s age with {ship} ms: the last is {after} ms old, and the one before it is {after+300} ms old."),
        ("2", "Two", "The second order is {after+300} ms old, so it has already replicated."),
        ("3", "All three", "The first order is {after+600} ms old, so it has already replicated."),
    ])
    .explanation("Anything acknowledged in the last {ship} ms is lost. The orders are {after}, {after+300}, and {after+600} ms old.")];
