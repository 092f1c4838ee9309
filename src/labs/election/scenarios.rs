//! Named runs of the lab; their transcripts are in `tests/transcripts/`.

use crate::sim::{Scenario, Symptom};

/// All of them; the lab opens with the first.
pub(super) const ALL: &[Scenario] = &[
    // The client asks one after the other to write 20; who does not lead writes nothing.
    Scenario::new("one-cut", "Two leaders after a cut")
        .run("seed=3;silence=3s;jitter=0%;do=0ms:partition:n4.n5,5s:write:n5:10,6s:write:n1:20,6010ms:write:n2:20,6020ms:write:n3:20,10s:heal;at=8s")
        .try_first("A cut hides the leader p5 and p4, and two lead: choose majority and epochs (p5 is then n5), and let leadership end by itself."),
    Scenario::new("two-leaders", "A second bully")
        .run("jitter=0%;do=0ms:partition:n1.n2,5ms:miss:n2")
        .try_first("A cut hides p5 from p1 and p2, and p2 does what the bully algorithm says: look who leads whom. Then set the algorithm to majority and epochs."),
    Scenario::new("bully", "p5 dies, p3 notices")
        .run("notices=3;jitter=0%;do=0ms:crash:n5")
        .try_first("Count the messages while p4 takes over: seven. Then let p1 notice instead of p3."),
    // Messages 18 and 20 are its news for p2 and p4.
    Scenario::new("half-announced", "The winner dies, too")
        .run("nodes=6;jitter=0%;do=0ms:crash:n6,0ms:miss:n2,41ms:crash:n5,41ms:drop:m18,41ms:drop:m20")
        .try_first("p6 is dead, and p5 dies when it has told p1 and p3 only that it leads: look what the others wait for, and who leads in the end."),
    Scenario::new("takes-over", "The bully is back")
        .run("jitter=0%;do=0ms:crash:n5,0ms:miss:n4,100ms:restart:n5")
        .try_first("p4 leads well, and p5 comes back: look who leads from 100 ms on, and how many do for 10 ms."),
    Scenario::new("ring", "Only the largest id comes home")
        .run("seed=4;algorithm=ring;leader=nobody;jitter=0%")
        .try_first("All five start: follow id 3 until it meets id 5. Then try a rising and a falling ring, and compare the messages."),
    Scenario::new("ring-broken", "An election that gets lost")
        .run("algorithm=ring;jitter=0%;do=0ms:crash:n5,0ms:miss:n1")
        .try_first("p5 is dead, and the ring has a hole: look how far ids come, and who hears of it. Then close the ring around the dead."),
    Scenario::new("ring-for-ever", "An id without an owner")
        .run("seed=219;algorithm=ring;nodes=6;mend=on;jitter=0%;do=0ms:miss:n1,55ms:crash:n6")
        .try_first("p6 dies when its id has left it, and the ring is closed around it: look who could stop that id. Then let the nodes give up a leader after 300 ms."),
    Scenario::new("split-brain", "One cut, and who is obeyed")
        .run("algorithm=majority;leader=lowest;silence=3s;jitter=0%;do=0ms:partition:n1.n2,5s:write:n1:10,6s:write:n3:20,10s:heal")
        .try_first("n1 leads in epoch 7 and is cut off with n2; both sides write. Look which write gets done, and what n1 hears at 10 s. Then let leadership end by itself, and look when n1 stops."),
    Scenario::new("done-and-gone", "Elected without what was done")
        .run("algorithm=majority;leader=lowest;silence=3s;jitter=0%;do=900ms:cut:n1-n4,901ms:cut:n1-n5,1s:write:n1:10,1100ms:crash:n1,1200ms:miss:n4")
        .try_first("Three of five nodes store x = 10, and n1 calls it done and dies: look who is elected, and what it has. Raft’s voters would refuse it, for they compare logs."),
    Scenario::new("slow-clock", "A lease by a slow clock")
        .run("algorithm=majority;leader=lowest;silence=3s;lease=on;slow=50%;jitter=0%;do=0ms:partition:n1.n2")
        .try_first("n1 is cut off with n2, and its clock takes 2 s for each second: look when its lease ends, and when n3 to n5 have a leader. Then let the clock be right."),
    Scenario::new("split-vote", "Everybody votes for itself")
        .run("algorithm=majority;leader=nobody;jitter=0%")
        .try_first("All five stand at once, and nobody gets three votes: look how that ends."),
];

/// The troubles that they show, as search finds them.
pub(super) const SYMPTOMS: &[Symptom] = &[Symptom::new("Split brain: two leaders at once")
    .run("scenario=one-cut")
    .seen("A cut hides two nodes from the others, and each side has a leader.")];
