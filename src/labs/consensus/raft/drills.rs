//! Review drills on who can win an election and what a leader can commit during a partition.

use super::Metric;
use hb_sim::{Draw, Drill};

pub(super) const ALL: &[Drill] = &[
    Drill::new("can-it-win", Metric::Leader.id())
        .question("Five servers have these logs (last term/length): {logs}. S{down} is down, and S{asks} requests votes. Does it win the election?")
        .run("scenario=writes;logs={set};do=1ms:crash:n{down+2},10ms:timeout:n{asks+2};view=logs")
        .draws(&[
            Draw::new(&["asks"], &[&["3"], &["4"], &["2"]]),
            Draw::new(
                &["set", "logs"],
                &[
                    &["different", "S1 1/5, S2 1/4, S3 1/3, S4 1/2, S5 1/1"],
                    &["longest", "S1 2/4, S2 2/3, S3 1/6, S4 2/3, S5 1/2"],
                ],
            ),
            Draw::new(&["down"], &[&["1"], &["5"]]),
        ])
        .answers(&[
            ("{asks}", "Yes", "A server denies its vote if its log ends in a later term, or in the same term with more entries. S{asks} gets fewer than three votes."),
            ("0", "No", "Only a server with a more up-to-date log denies its vote. S{asks} gets at least three votes, including its own."),
        ])
        .explanation("Voters compare last terms first, then log lengths. A candidate needs three of five votes, and a crashed server can’t vote."),
    Drill::new("behind-a-cut", Metric::Writes.id())
        .question("In a cluster of {n} servers, a partition leaves the leader with {others}. A client on the leader’s side sends a write. Is it acknowledged before the partition heals?")
        .run("scenario=writes;servers={n};do=10ms:timeout:n3,100ms:partition:{side},150ms:write:n1")
        .draws(&[Draw::new(
            &["n", "k", "others", "side"],
            &[
                &["3", "1", "one follower", "n1.n3.n4"],
                &["4", "1", "one follower", "n1.n3.n4"],
                &["5", "2", "two followers", "n1.n3.n4.n5"],
                &["5", "1", "one follower", "n1.n3.n4"],
                &["7", "3", "three followers", "n1.n3.n4.n5.n6"],
                &["6", "2", "two followers", "n1.n3.n4.n5"],
            ],
        )])
        .answers(&[
            ("1", "Yes", "{k+1} of {n} is not a majority, so the entry is never committed."),
            ("0", "No", "{k+1} of {n} is a majority, which is all a commit needs."),
        ])
        .explanation("An entry is committed once it is stored on a majority of all servers, not just of the reachable ones."),
];
