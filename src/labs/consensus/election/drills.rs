//! Review drills: which node ends up as leader, and how many leaders there are after a partition.

use super::Metric;
use hb_sim::{Draw, Drill};

pub(super) const ALL: &[Drill] = &[
    Drill::new("who-leads", Metric::Leader.id())
        .question("Nodes p1 to p{n} ({n} in all) use the bully algorithm. {dead} down, and p{notices} detects that there is no leader. {later} Which node ends up as leader?")
        .run("scenario=bully;nodes={n};first-detector={notices};do={crash}{restart}")
        .draws(&[
            Draw::new(
                &["n", "dead", "crash", "top"],
                &[
                    &["5", "p5 is", "0ms:crash:n5", "4"],
                    &["6", "p5 and p6 are", "0ms:crash:n5,0ms:crash:n6", "4"],
                    &["5", "p4 and p5 are", "0ms:crash:n4,0ms:crash:n5", "3"],
                    &["6", "p6 is", "0ms:crash:n6", "5"],
                ],
            ),
            Draw::new(
                &["later", "restart"],
                &[
                    &["Nothing else happens.", ""],
                    &["Later, p{n} restarts.", ",300ms:restart:n{n}"],
                ],
            ),
            Draw::new(&["notices"], &[&["2"], &["1"]]),
        ])
        .answers(&[
            ("{notices}", "p{notices}", "It sends ELECTION to every higher node, and one of them responds and takes over."),
            ("{top}", "p{top}", "p{n} restarts, and a higher ID takes over even from a healthy leader."),
            ("{n}", "p{n}", "It crashed and never restarts."),
        ])
        .explanation("With the bully algorithm, the live node with the highest ID becomes leader, even if it just restarted."),
    Drill::new("after-a-cut", Metric::ActiveLeaders.id())
        .question("A cluster of {n} nodes has a leader and uses {way}. A partition leaves {here} on one side and {there} on the other. How many active leaders are there once things settle?")
        .run("scenario=two-leaders;algorithm={set};nodes={n};leader-timeout=3s;do=0ms:partition:{side},20s:write:n1:10")
        .draws(&[
            Draw::new(
                &["n", "here", "there", "side"],
                &[
                    &["5", "three", "two", "n4.n5"],
                    &["4", "two", "two", "n3.n4"],
                    &["5", "four", "one", "n5"],
                    &["6", "three", "three", "n4.n5.n6"],
                ],
            ),
            Draw::new(
                &["way", "set", "so"],
                &[
                    &["majority voting with epochs", "majority", "Only a side with a majority of all {n} nodes can have an active leader."],
                    &["the bully algorithm", "bully", "The bully algorithm treats an unreachable node as crashed, so each side ends up with a leader."],
                    &["majority voting with epochs", "majority", "Only a side with a majority of all {n} nodes can have an active leader."],
                ],
            ),
        ])
        .answers(&[("0", "None", "{so}"), ("1", "One", "{so}"), ("2", "Two", "{so}")])
        .explanation("Any two majorities overlap, so at most one side can have a majority. It’s possible that neither does."),
];
