//! Review drills on the timestamp of a receive event.

use super::Metric;
use hb_sim::{Draw, Drill};

pub(super) const ALL: &[Drill] = &[
    Drill::new("stamp-of-a-receipt", Metric::LongestPath.id())
        .question("All Lamport clocks start at 0. Local events take n1’s clock to {a}, and then n1 sends a message to n2. When it arrives, n2’s clock is at {b}. What is the timestamp of the receive event?")
        .run("processes=2;clock=lamport;skew=0ms;event=last;random=0;do={n1},{n2},50ms:message:n1-n2:20ms")
        .draws(&[
            Draw::new(
                &["a", "n1"],
                &[
                    &["1", "5ms:event:n1"],
                    &["3", "5ms:event:n1,10ms:event:n1,15ms:event:n1"],
                    &["5", "5ms:event:n1,10ms:event:n1,15ms:event:n1,20ms:event:n1,25ms:event:n1"],
                ],
            ),
            Draw::new(
                &["b", "n2"],
                &[
                    &["1", "5ms:event:n2"],
                    &["3", "5ms:event:n2,10ms:event:n2,15ms:event:n2"],
                    &["5", "5ms:event:n2,10ms:event:n2,15ms:event:n2,20ms:event:n2,25ms:event:n2"],
                    &["7", "5ms:event:n2,10ms:event:n2,15ms:event:n2,20ms:event:n2,25ms:event:n2,30ms:event:n2,35ms:event:n2"],
                ],
            ),
        ])
        .answers(&[
            ("{a+2}", "{a+2}", "n2’s clock is already at {b}, and a Lamport clock never goes backward."),
            ("{b+1}", "{b+1}", "The send is an event too, so the message carries {a+1}. The receive must have a higher timestamp."),
            ("{a+b+2}", "{a+b+2}", "The counters aren’t summed. The receiver takes the max and adds one."),
        ])
        .explanation("The receiver takes the max of its own counter and the message’s, then adds one for the receive event."),
    Drill::new("vector-of-a-receipt", Metric::Vector.id())
        .question("Three processes use vector clocks. Their local event counts so far are {a} on n1, {b} on n2, and {c} on n3. Now n1 sends a message to n2. After receiving it, n2 sends one to n3. What is the timestamp of n3’s receive event?")
        .run("processes=3;clock=vector;skew=0ms;event=last;random=0;do={n1},{n2},{n3},40ms:message:n1-n2:20ms,80ms:message:n2-n3:20ms")
        .draws(&[
            Draw::new(
                &["a", "n1"],
                &[
                    &["1", "5ms:event:n1"],
                    &["2", "5ms:event:n1,10ms:event:n1"],
                    &["3", "5ms:event:n1,10ms:event:n1,15ms:event:n1"],
                ],
            ),
            Draw::new(
                &["b", "n2"],
                &[
                    &["1", "5ms:event:n2"],
                    &["2", "5ms:event:n2,10ms:event:n2"],
                    &["3", "5ms:event:n2,10ms:event:n2,15ms:event:n2"],
                ],
            ),
            Draw::new(
                &["c", "n3"],
                &[
                    &["1", "5ms:event:n3"],
                    &["2", "5ms:event:n3,10ms:event:n3"],
                    &["3", "5ms:event:n3,10ms:event:n3,15ms:event:n3"],
                ],
            ),
        ])
        .answers(&[
            ("{a+1}{b+2}{c+1}", "[{a+1},{b+2},{c+1}]", ""),
            ("0{b+2}{c+1}", "[0,{b+2},{c+1}]", "n2’s message also carries what n2 knows about n1."),
            ("{a+1}{b+2}{c}", "[{a+1},{b+2},{c}]", "The receive is itself an event on n3, so it counts."),
            ("{a}{b}{c+1}", "[{a},{b},{c+1}]", "Sends and receives are events too. That adds one on n1 and two on n2."),
        ])
        .explanation("Each entry counts that process’s events in the causal past of the receive, including the receive itself."),
];
