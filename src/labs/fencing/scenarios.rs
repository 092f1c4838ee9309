//! Named runs of the lab; their transcripts are in `tests/transcripts/`.

use crate::sim::{Scenario, Symptom};

/// All of them; the lab opens with the first.
pub(super) const ALL: &[Scenario] = &[
    Scenario::new("paused-holder", "The paused holder")
        .run("delay=1ms;jitter=0%")
        .try_first("The lock lives for 10 s, and c1 is paused for 14: two accounts refuse its late write, and it tries again. Make the pause shorter, and longer."),
    // c1's write is the fifth message where nothing else has happened.
    Scenario::new("held-up", "It looked at its clock")
        .run("delay=1ms;jitter=0%;pause=0ms;look=on;do=204500us:delay:m5:14s")
        .try_first("c1 looks at its clock, has 9.8 s left, and writes; the network takes 14 s for it. Look who is still paying attention when it arrives."),
    Scenario::new("unraised", "Accepted, accepted, lost")
        .run("delay=1ms;jitter=0%;pause=0ms;pace=300ms;raise=off;do=204500us:delay:m5:10800ms")
        .try_first("Every token is compared, and c1’s 20 € are gone from the fenced account all the same. Then have the fence raised at the read."),
    Scenario::new("wrong-winner", "Identity instead of order")
        .run("delay=1ms;jitter=0%;pause=11900ms;when=read;pace=800ms;tokens=unique")
        .try_first("Tokens are unique but have no order. The fenced account loses no money: look whose write it refuses, and whose lock had expired. Then let the tokens be numbers that grow."),
    // The Redis instances A to E are n4 to n8.
    Scenario::new("redlock-clock", "Redlock, and a clock that jumps")
        .run("delay=1ms;jitter=0%;lock=redlock;pause=6s;second=2100ms;do=0ms:cut:n1-n7,0ms:cut:n1-n8,1s:heal,2s:skew:n6:10s")
        .try_first("c1 has its key on A, B and C. At 2 s the clock of C jumps ahead by 10 s: look who holds the lock at 3 s."),
    Scenario::new("redlock-pause", "Redlock, and answers that waited")
        .run("delay=1ms;jitter=0%;lock=redlock;pause=0ms;second=10500ms;do=1ms:pause:n1,11s:resume:n1")
        .try_first("All five say yes while c1 stands still; it reads the answers 11 s later, when c2 has the lock. Look what its second look at the clock is good for, and then switch that off."),
];

/// The troubles that they show, as search finds them.
pub(super) const SYMPTOMS: &[Symptom] = &[Symptom::new(
    "Two clients hold the same lock: it has expired, and its holder writes all the same",
)
.run("scenario=paused-holder")
.seen("The holder stood still for 14 s, and overwrites what the next one wrote.")];
