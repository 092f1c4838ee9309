//! Named runs of the lab; their transcripts are in `tests/transcripts/`.
//!
//! With two proposers and three acceptors, p1 is n1, a1 is n3, and the learner is n6.

use crate::sim::{Scenario, Symptom};

/// All of them; the lab opens with the first.
pub(super) const ALL: &[Scenario] = &[
    // The worked example of chapter 10: p1 reaches a1 and a2, p2 reaches a2 and a3; p1 stops when only
    // a1 has its accept (message 7 is the one to a2), and comes back when p2 is done.
    Scenario::new("red-and-blue", "Red and blue")
        .run("jitter=0%;do=0ms:cut:n1-n5,0ms:cut:n2-n3,25ms:drop:m7,25ms:crash:n1,110ms:restart:n1")
        .try_first("p1 wants red, hears of blue, and proposes that: let a proposer always propose its own value, and see what is chosen."),
    Scenario::new("forgotten-promise", "An acceptor without a disk")
        .run("scenario=red-and-blue;durable=off;do=0ms:cut:n1-n5,0ms:cut:n2-n3,25ms:drop:m7,25ms:crash:n1,95ms:crash:n4,100ms:restart:n4,110ms:restart:n1")
        .try_first("The same run, but a2 crashes at 95 ms and has nothing on disk. p1 keeps to the rule: look what the rule makes it propose."),
    // The duel ends only where one of them gives up.
    Scenario::new("duel", "A duel")
        .run("jitter=0%;disk=10ms;second=25ms;wait=0ms;at=250ms")
        .try_first("Nobody is faulty, and after 250 ms nothing is chosen: look what each accept finds when it arrives. Then let the proposers wait at random before they try again."),
    Scenario::new("random-wait", "A duel that ends")
        .run("scenario=duel;wait=50ms;at=end")
        .try_first("As before, but whoever is refused waits up to 50 ms. Look who is left alone long enough; another seed gives another winner."),
    Scenario::new("you-are-the-network", "You are the network")
        .run("jitter=0%;second=0ms;wait=0ms;learners=0;do=1ms:hold")
        .try_first("Both have begun, and nothing arrives unless you press it, under “Be the network”: try to have two values chosen. Then have the proposers propose their own value."),
    Scenario::new("stable-leader", "One leader, five commands")
        .run("jitter=0%;proposers=1;positions=5")
        .try_first("One round of promises for the whole log, and then one round trip for each command: count the messages between two decisions."),
    // Messages 13 to 15 are the accepts for position 3.
    Scenario::new("new-leader", "A new leader, and a gap")
        .run("jitter=0%;positions=6;window=4;do=25ms:drop:m13,25ms:drop:m14,25ms:drop:m15,25ms:crash:n1")
        .try_first("p1 has proposed positions 1 to 4 at once and is gone; all that it sent for position 3 is lost. Look what p2 does about each position."),
    Scenario::new("moved-command", "A command that moves")
        .run("scenario=new-leader;numbered=on;positions=8;do=25ms:drop:m13,25ms:drop:m14,25ms:drop:m15,25ms:crash:n1,75ms:restart:n1")
        .try_first("The same loss, but the commands can be told apart, and p1 is back at 75 ms: look at which position red-3 ends up, and what has become of p2’s commands."),
];

/// The troubles that they show, as search finds them.
pub(super) const SYMPTOMS: &[Symptom] =
    &[
        Symptom::new("Livelock: two proposers keep each other from deciding")
            .run("scenario=duel")
            .seen("Nobody is faulty, and nothing is chosen."),
    ];
