//! Named runs of the lab; their transcripts are in `tests/transcripts/`.

use crate::sim::{Scenario, Symptom};

/// All of them; the lab opens with the first.
pub(super) const ALL: &[Scenario] = &[
    Scenario::new("three-processes", "The figure of the chapter")
        .run("stamp=lamport;skew=0ms;event=d;do=10ms:message:n2-n1:25ms,25ms:event:n3,55ms:message:n1-n3:40ms,70ms:event:n3")
        .try_first("Pick d and e: the picture shows e to the right of d, and no path leads from one to the other."),
    Scenario::new("cones", "What one event can know")
        .run("stamp=vector;skew=0ms;event=e;do=10ms:message:n1-n2:20ms,20ms:event:n3,40ms:event:n3,50ms:message:n2-n3:20ms,60ms:event:n1,80ms:message:n3-n1:20ms,90ms:event:n2")
        .try_first("Press on e, then on f: f comes later, and yet nothing that e did can have reached it."),
    Scenario::new("smaller-not-first", "A smaller stamp that did not happen first")
        .run("processes=2;stamp=lamport;skew=0ms;do=10ms:event:n1,20ms:event:n1,30ms:event:n1,40ms:event:n1,55ms:event:n2,70ms:event:n2,85ms:message:n1-n2:15ms")
        .try_first("Compare c and f: the larger Lamport stamp belongs to the event that is earlier in true time. Then look at the vectors."),
    Scenario::new("slow-message", "A slow message is overtaken")
        .run("stamp=vector;skew=0ms;do=10ms:message:n1-n3:85ms,25ms:message:n1-n2:15ms,55ms:message:n2-n3:20ms")
        .try_first("n1 sends m1 to n3 and then m2 to n2, which writes to n3: look what n3's vector knows at e, while m1 is still under way."),
    Scenario::new("fast-clock", "Hybrid stamps and a fast clock")
        .run("processes=2;stamp=hlc;skew=50ms;do=10ms:message:n2-n1:5ms,35ms:event:n1,50ms:event:n1,61ms:event:n1,80ms:event:n2")
        .try_first("n2's clock is 50 ms fast, and n1 hears from it: look how long n1's stamps keep the 60, and what the counter does meanwhile."),
    Scenario::new("exercise", "To stamp yourself")
        .run("stamp=vector;skew=0ms;do=5ms:event:n1,10ms:event:n3,20ms:message:n1-n2:20ms,30ms:message:n3-n1:65ms,60ms:message:n2-n3:25ms")
        .try_first("The run of the exercise: open “Stamp it yourself” below, and fill in all eight stamps."),
    Scenario::new("random", "A random computation")
        .run("seed=7;processes=4;stamp=lamport;random=12")
        .try_first("Twelve events and messages, drawn from the seed: compare in the table what each kind of stamp says of the concurrent pairs."),
];

/// The troubles that they show, as search finds them.
pub(super) const SYMPTOMS: &[Symptom] =
    &[
        Symptom::new("Timestamps do not tell which event caused which")
            .run("scenario=smaller-not-first")
            .seen("The larger Lamport stamp belongs to the earlier event."),
    ];
