//! Named runs of the lab; their transcripts are in `tests/transcripts/`.

use crate::sim::{Scenario, Symptom};

/// All of them; the lab opens with the first.
pub(super) const ALL: &[Scenario] = &[
    Scenario::new("in-doubt", "The coordinator dies in between")
        .run("moment=30ms;back=never")
        .try_first("All have voted yes, and the checkout, which coordinates, dies with “commit” on its disk and nobody told. Move the crash: look when the locks end."),
    Scenario::new("back-again", "It comes back, and reads its log")
        .run("moment=30ms")
        .try_first("The same crash, and the checkout is up again at 305 ms: look what it reads, and for how long the rows were locked."),
    Scenario::new("commit", "An order that goes well")
        .try_first("Nobody crashes: look from when until when each database may decide nothing by itself."),
    // Messages 7 and 8 are “commit” for inventory and payment.
    Scenario::new("one-knows", "One of them has heard")
        .run("moment=32ms;back=never;do=31ms:drop:m7,31ms:drop:m8")
        .try_first("The checkout dies for good, and only shipping has heard “commit”: look what asking is worth."),
    Scenario::new("guess", "No commit has come, so it rolls back")
        .run("moment=32ms;doubt=abort;do=31ms:drop:m7,31ms:drop:m8")
        .try_first("The databases lose patience and do what seems safe. Only shipping had heard “commit”: look at the lamp, the money and the parcel."),
    Scenario::new("by-hand", "Somebody at three in the morning")
        .run("moment=30ms;do=200ms:roll-back:n3")
        .try_first("Payment’s row blocks the shop, and at 200 ms somebody rolls it back by hand: look what the checkout’s log says at 305 ms."),
    Scenario::new("three-phase", "A third phase, and the same crash")
        .run("protocol=three-phase;moment=30ms;back=never")
        .try_first("The checkout dies for good before anybody has committed: look who decides in its place, and by what."),
    Scenario::new("split", "A third phase, and a split network")
        .run("protocol=three-phase;patience=40ms;disk=0ms;do=25ms:partition:n1.n2")
        .try_first("Nobody crashes. At 25 ms the network splits, and each side takes the other for dead: look how the order ends."),
    // Without the last action the run would end before the checkout asks again.
    Scenario::new("two-majorities", "A majority, and then another")
        .run("scenario=split;majority=on;do=25ms:partition:n1,75ms:rejoin:n1,75ms:partition:n2,300ms:heal")
        .try_first("Only a majority decides, and it is no cure. First the databases are three of four, then the checkout with two of them: look what each majority decides, and what the second one never hears."),
];

/// The troubles that they show, as search finds them.
pub(super) const SYMPTOMS: &[Symptom] =
    &[
        Symptom::new("A transaction hangs, and its rows stay locked")
            .run("scenario=in-doubt")
            .seen("All have voted yes, and whoever decides is down."),
    ];
