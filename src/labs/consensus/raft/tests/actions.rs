//! Tests of actions aimed at a specific server: client requests, membership changes, and leadership
//! transfers.

use super::{LAB, Metric, assert_transcript, fact, metric, parse_run, violations};
use hb_sim::FactValue;

/// S1 is leader from 30 ms on, every message takes 10 ms, and no other server times out on its own.
const STABLE_LEADER: &str = "scenario=writes;servers=3;client-timeout=1s";

#[test]
fn transfers_leadership_to_caught_up_server() {
    let text = "scenario=writes;do=10ms:timeout:n3,200ms:transfer:n3:2";
    assert_transcript(
        text,
        &[
            "S1 transfers leadership to S2, which is caught up",
            "S2 receives TimeoutNow (term 1) from S1: starts an election for term 2",
            "S1 receives vote request for term 2 from S2: steps down because term 1 is over; votes \
             for S2",
            "S2 receives vote in term 2 from S1: ",
        ],
    );

    // Servers with a live leader ignore candidates, except for a transfer target.
    for options in ["", ";check-quorum=on", ";check-quorum=on;prevote=on"] {
        let run = format!("{text}{options};timeout=500ms;heartbeat=100ms");
        assert_eq!(fact(&run, "leader"), FactValue::Node(2), "{options}");
        assert_eq!(metric(&run, Metric::Term), 2, "{options}");
    }
}

#[test]
fn transfer_catches_up_target_and_rejects_writes() {
    let text = format!(
        "{STABLE_LEADER};do=10ms:timeout:n3,100ms:write:n1,111ms:transfer:n3:2,112ms:write:n2;\
         length=500ms"
    );
    assert_transcript(
        &text,
        &[
            "appends x = 1 at index 2",
            "S1 starts a leadership transfer to S2: it stops accepting requests and brings that \
             server up to date",
            "S1 receives write x = 101 from Ben: rejects requests while it transfers \
             leadership to S2",
            "S2 has caught up, so the leader sends it TimeoutNow",
            "S2 receives TimeoutNow (term 1) from S1: starts an election for term 2",
            "S2 receives vote in term 2",
        ],
    );
    assert_eq!((fact(&text, "leader"), metric(&text, Metric::Term)), (FactValue::Node(2), 2));
}

#[test]
fn transfer_succeeds_at_any_time_under_load() {
    for at in (1_000..1_050).step_by(3) {
        let text = format!("scenario=crash;do=10ms:timeout:n3,{at}ms:transfer:n3:2;length=2s");
        assert_eq!(
            (fact(&text, "leader"), metric(&text, Metric::Term)),
            (FactValue::Node(2), 2),
            "{at}"
        );
        assert_eq!(violations(&text), Vec::<&str>::new(), "{at}");
    }
}

#[test]
fn aborts_transfer_to_unreachable_target() {
    let text = format!(
        "{STABLE_LEADER};timeout=200ms;heartbeat=50ms;do=10ms:timeout:n3,100ms:partition:n4,\
         110ms:transfer:n3:2,150ms:members:n3:13,400ms:write:n1;length=1s"
    );
    assert_transcript(
        &text,
        &[
            "S1 transfers leadership to S2",
            "S1 rejects the membership change: a leadership transfer is in progress",
            "S1: its transfer timer expires: remains leader because S2 didn’t take over after \
             TimeoutNow",
            "S1 receives write x = 1 from Ana: appends x = 1 at index",
        ],
    );
    assert_eq!(metric(&text, Metric::Writes), 1);
}

#[test]
fn client_sends_to_selected_server() {
    // S1 is a stale leader, partitioned with Ben and unaware of its successor.
    let stale_leader = "scenario=stale-leader;do=10ms:timeout:n3,100ms:write:n1,\
                        160ms:partition:n2.n3,170ms:timeout:n4,320ms:write:n3,900ms:heal;length=1s";
    assert_transcript(
        stale_leader,
        &[
            "Ben asks S1 to write x = 101",
            "S1 receives write x = 101 from Ben: appends x = 101 at index 3",
        ],
    );
    assert_eq!(metric(&format!("{stale_leader};at=end"), Metric::Writes), 2);

    assert_transcript(
        "scenario=writes;do=10ms:timeout:n3,100ms:write:n6,101ms:read:n5",
        &[
            "Ana asks S4 to write x = 1",
            "Ben asks S3 to read x",
            "S4 receives write x = 1 from Ana: is not the leader; redirects to S1",
        ],
    );
}

#[test]
fn removed_leader_never_campaigns() {
    let text = "scenario=election;do=700ms:members:n4:1345;length=5s";

    // Confirm that the server being asked, and removed, is the leader.
    let leader = fact("scenario=election;length=500ms", "leader");
    assert_eq!(leader, FactValue::Node(2), "the run sends a request to the leader");

    assert_transcript(text, &["it is no longer a member, so it steps down"]);
    let transcript = LAB.engine.transcript(&parse_run(text));
    let (_, after) = transcript.split_once("so it steps down").unwrap();
    assert!(!after.contains("S2 starts an election"), "{after}");
    assert!(!after.contains("S2: its election timer"), "{after}");

    assert_ne!(fact(text, "leader"), FactValue::None);
    assert_eq!(metric(text, Metric::Elected), 2);

    assert_transcript(
        &text.replace("1345", "1345,1500ms:timeout:n4"),
        &["S2 is no longer a member, so it doesn’t start an election"],
    );
}

#[test]
fn removed_server_disrupts_without_pre_vote_or_check_quorum() {
    let text = "scenario=election;do=700ms:members:n4:1234;length=5s";
    let elected = |extra: &str| metric(&format!("{text}{extra}"), Metric::Elected);

    assert!(elected("") > 1);
    assert_eq!(elected(";check-quorum=on"), 1);
    assert_eq!(elected(";prevote=on"), 1);
}

#[test]
fn membership_accepts_spares_and_rejects_unknown_servers() {
    let base = "scenario=writes;servers=7;spares=2;conf-change=joint;do=10ms:timeout:n3";
    assert_transcript(
        &format!("{base},100ms:members:n3:189"),
        &[
            "starts a membership change to S1, S8, and S9",
            "the configuration is now S1, S8, and S9",
        ],
    );
    assert_transcript(
        &format!("{base},100ms:members:n3:123456789"),
        &["the configuration is now S1, S2, S3, S4, S5, S6, S7, S8, and S9"],
    );

    assert_transcript(
        "scenario=writes;do=10ms:timeout:n3,100ms:members:n3:23456",
        &["S1 rejects the membership change: there is no S6"],
    );

    // A membership change aimed at a client is routed to the leader.
    assert_transcript(
        "scenario=writes;do=10ms:timeout:n3,100ms:members:n1:12345",
        &["S1 rejects the membership change: the members are the same"],
    );
}

#[test]
fn any_quorum_response_renews_lease() {
    let read = |extra: &str| {
        let text = format!(
            "scenario=writes;check-quorum=on;read=lease;do=10ms:timeout:n3,100ms:write:n1,{extra};\
             length=1s"
        );
        LAB.engine.transcript(&parse_run(&text))
    };

    assert!(read("300ms:read:n2").contains("responds immediately, since its lease has"));

    // This read arrives while the first responses are still in flight.
    let early = read("25ms:read:n2");
    assert!(early.contains("confirms its leadership before responding"), "{early}");
}

#[test]
fn timeout_now_revokes_lease() {
    // TimeoutNow may still be in flight, and followers would vote for its target despite hearing
    // from S1.
    let text = "scenario=writes;servers=3;check-quorum=on;read=lease;timeout=200ms;heartbeat=50ms;\
                do=10ms:timeout:n3,100ms:partition:n4,120ms:transfer:n3:2,350ms:read:n2;length=1s";
    assert_transcript(
        text,
        &[
            "remains leader because S2 didn’t take over after TimeoutNow",
            "S1 receives read x from Ben: records read index",
        ],
    );
}
