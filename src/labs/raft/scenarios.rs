//! Named runs of the lab; their transcripts are in `tests/transcripts/`.
//!
//! Client 1 is n1, client 2 is n2, S1 is n3. A run that is arranged by hand begins from `writes`: every
//! message takes 10 ms, and servers time out only when they are told to.

use crate::sim::{Scenario, Symptom};

/// All of them; the lab opens with the first.
pub(super) const ALL: &[Scenario] = &[
    Scenario::new("crash", "The leader crashes")
        .until(500)
        .run("writes=50ms;do=10ms:timeout:n3,264ms:crash:n3,800ms:restart:n3;at=270ms")
        .try_first("Clients keep writing, and S1 has crashed amid a write: play, and see who takes over. S1 is back at 800 ms."),
    Scenario::new("election", "A first election")
        .until(182)
        .run("at=150ms")
        .try_first("Nobody leads: look whose timer runs out first, and how many votes it gets."),
    Scenario::new("writes", "A write on its way")
        .until(141)
        .run("jitter=0%;timeout=2s;heartbeat=500ms;length=500ms;do=10ms:timeout:n3,100ms:write:n1,160ms:write:n1;at=115ms")
        .try_first("The client has asked for x = 1: look when the entry is on a majority, and when the client hears of it."),
    Scenario::new("partition", "A leader on the wrong side")
        .until(821)
        .run("scenario=writes;patience=50ms;length=1s;do=10ms:timeout:n3,100ms:write:n1,150ms:partition:n2.n3.n4,160ms:write:n2,200ms:timeout:n5,230ms:write:n1,600ms:heal;at=400ms")
        .try_first("S1 and S2 are cut off from the others, and each side has a leader: look which of the two can commit, and what becomes of x = 101 when the network is whole again."),
    Scenario::new("lost", "Committed, and lost")
        .until(211)
        .run("scenario=writes;servers=3;up-to-date=off;do=10ms:timeout:n3,95ms:cut:n3-n5,100ms:write:n1,150ms:timeout:n5,300ms:timeout:n4;at=145ms")
        .try_first("x = 1 is committed, S3 lacks it, and nobody compares logs in an election: look what S3 does to it. Then switch “Compare logs” on."),
    Scenario::new("split", "Everybody stands")
        .until(178)
        .run("spread=5ms;length=2s;at=165ms")
        .try_first("Five timers run out within 5 ms, and a message takes 10: look who votes for whom. Then pull the spread."),
    Scenario::new("longest", "The longest log loses")
        .until(81)
        .run("scenario=writes;logs=longest;do=1ms:crash:n3,10ms:timeout:n5,60ms:timeout:n4;at=25ms")
        .try_first("S1 has crashed, and S3, with the longest log, asks for votes: look who refuses, and why."),
    Scenario::new("figure-7", "Figure 7: logs that differ")
        .until(201)
        .run("scenario=writes;servers=7;logs=figure-7;skip=off;do=10ms:timeout:n3;at=45ms")
        .try_first("S1 has just won term 8, and six followers have other logs: look how it finds the last entry that both have."),
    // (c): S1 is back in term 4 and copies its entry of term 2 to S3; its own new entry reaches nobody.
    // (d): it crashes, and S5 wins term 5.
    Scenario::new("figure-8", "Figure 8: on a majority, and not safe")
        .until(261)
        .run("scenario=writes;logs=figure-8;batch=1;read=memory;do=1ms:crash:n7,10ms:timeout:n3,25ms:cut:n3-n6,55ms:cut:n3-n4,92ms:read:n2,95ms:cut:n3-n5,120ms:crash:n3,121ms:heal,122ms:restart:n7,130ms:timeout:n7,160ms:timeout:n7,230ms:restart:n3,300ms:read:n2;at=91ms")
        .try_first("S1, S2 and S3 have x = 2, three of five, and S1 does not commit it: play on to see why."),
    Scenario::new("counted", "Figure 8, committed by counting")
        .until(241)
        .run("scenario=figure-8;own-term=off")
        .try_first("The same with the rule off: client 2 is about to read x = 2. Look what is left of it when S5 leads."),
    Scenario::new("before-commit", "A crash before the commit")
        .until(361)
        .run("scenario=writes;length=1s;do=10ms:timeout:n3,95ms:cut:n3-n5,95ms:cut:n3-n6,95ms:cut:n3-n7,100ms:write:n1,115ms:crash:n3,150ms:timeout:n5;at=125ms")
        .try_first("S1 has crashed, and only S2 has x = 1: look what S3 does to it, and what the client does."),
    Scenario::new("after-commit", "A crash before the answer")
        .until(251)
        .run("scenario=writes;length=1s;patience=100ms;do=10ms:timeout:n3,100ms:write:n1,125ms:cut:n3-n1,135ms:crash:n3,175ms:timeout:n5;at=136ms")
        .try_first("x = 1 is committed, and S1 crashes before the client hears of it: look how often it stands in the log in the end."),
    Scenario::new("returning", "Back with a higher term")
        .until(1188)
        .run("length=2s;do=10ms:timeout:n3,100ms:partition:n7,1s:heal;at=1s")
        .try_first("S5 was cut off and has stood for election again and again: look what its return does to the leader."),
    Scenario::new("prevote", "Back, and asking first")
        .run("scenario=returning;prevote=on")
        .try_first("The same with PreVote: look at the term of S5 while it is cut off, and when it returns."),
    // S1 is cut off with client 2; the others elect S2, and client 1 writes x = 2 there.
    Scenario::new("stale-leader", "A leader of the past")
        .until(371)
        .run("scenario=writes;servers=3;patience=50ms;read=memory;do=10ms:timeout:n3,100ms:write:n1,160ms:partition:n2.n3,170ms:timeout:n4,200ms:write:n1,350ms:read:n2,450ms:heal;at=355ms")
        .try_first("S2 leads by now and x is 2, but client 2 has only S1 to ask: look what it reads."),
    Scenario::new("read-index", "A leader that asks first")
        .until(591)
        .run("scenario=stale-leader;read=index")
        .try_first("The same, but a leader makes sure that it still leads before it answers: look when client 2 gets its answer."),
    Scenario::new("fourth-server", "A fourth server")
        .until(311)
        .run("scenario=writes;servers=3;spares=1;writes=50ms;do=10ms:timeout:n3,250ms:members:n3:1234;at=255ms")
        .try_first("S4 has an empty log and is to become a member: look when it begins to count."),
    Scenario::new("snapshot", "Too far behind")
        .until(659)
        .run("snapshot=5;writes=50ms;prevote=on;length=1s;do=10ms:timeout:n3,150ms:partition:n7,600ms:heal;at=600ms")
        .try_first("S5 was away, and what it lacks is no longer in any log: look what it is sent instead."),
    Scenario::new("forgotten-vote", "A vote that was forgotten")
        .until(71)
        .run("scenario=writes;servers=3;keep-vote=off;do=1ms:cut:n3-n5,10ms:timeout:n3,35ms:crash:n4,45ms:restart:n4,50ms:timeout:n5;at=55ms")
        .try_first("S2 voted for S1, crashed, and does not remember: look for whom it votes now, in the same term."),
    // The run of 2015: S1 adds S5 and is cut off with it; S2 removes S1; S1 comes back.
    Scenario::new("two-changes", "The bug of the thesis")
        .until(411)
        .run("scenario=writes;servers=4;spares=1;settle=off;do=10ms:timeout:n3,100ms:members:n3:12345,125ms:partition:n3.n7,200ms:timeout:n4,215ms:cut:n4-n6,225ms:members:n4:234,280ms:crash:n3,285ms:heal,286ms:partition:n4.n5,290ms:restart:n3,300ms:timeout:n3,330ms:timeout:n3,400ms:heal;at=265ms")
        .try_first("S1 let S5 in, S2 lets S1 go, each by a majority of its own: look what S1 does when it is back."),
    Scenario::new("one-after-the-other", "The bug mended")
        .until(411)
        .run("scenario=two-changes;settle=on")
        .try_first("The same, but S2 has to commit an entry of its own term before it changes the members: look what becomes of its request."),
];

/// The troubles that they show, as search finds them.
pub(super) const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Failover: the leader crashes")
        .run("scenario=crash")
        .seen("S1 crashes with a write under way, and the others elect a successor."),
    Symptom::new("Committed data is lost after a failover")
        .run("scenario=lost")
        .seen("The new leader lacks the entry, because nobody compared logs."),
];
