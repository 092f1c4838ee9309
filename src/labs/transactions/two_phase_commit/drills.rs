//! Review drill on which participants are left in doubt when the coordinator crashes.

use super::Metric;
use hb_sim::{Draw, Drill};

pub(super) const ALL: &[Drill] = &[
    // Messages 7 and 8 are the commit messages to inventory and payment.
    Drill::new("who-is-in-doubt", Metric::InDoubt.id())
        .question("Two-phase commit runs across three databases. {when} the coordinator crashes permanently. {ask} How many databases stay in doubt?")
        .run("scenario=commit;in-doubt-policy={doubt};no-voter={no};crash-at={moment};restart-at=never;do={lost}")
        .draws(&[
            Draw::new(
                &["when", "no", "moment", "lost", "so"],
                &[
                    &["All three have voted yes, and none has learned the outcome when", "none", "30ms", "", "A participant that voted yes can’t commit or roll back on its own, and no live node knows the outcome."],
                    &["“Commit” has reached only one of them when", "none", "32ms", "31ms:drop:m7,31ms:drop:m8", "One database knows the outcome, so it can unblock the others if they ask it."],
                    &["One has voted no and two yes, and no decision has been sent when", "payment", "20ms", "", "A participant that votes no rolls back immediately and knows the outcome, so it can unblock the others if they ask it."],
                    &["“Commit” is in flight to all three when", "none", "32ms", "", "Messages in flight still arrive after their sender crashes."],
                ],
            ),
            Draw::new(
                &["ask", "doubt"],
                &[
                    &["In-doubt databases ask each other.", "ask-all"],
                    &["In-doubt databases ask only the coordinator.", "ask-coordinator"],
                ],
            ),
        ])
        .answers(&[("0", "None", "{so}"), ("2", "Two", "{so}"), ("3", "All three", "{so}")])
        .explanation("A participant stays in doubt if it has voted yes and can’t reach a node that knows the outcome. Its rows stay locked until it can."),
];
