//! Simulation tests that use the timings from the transactions chapter.

use super::model::{ORDERS, RELAY, SHIPPING, invariants, node, orders, retries};
use super::views::{listing, offers, tables};
use super::*;
use hb_diagram::scene::Canvas;
use hb_lab_views::Context;
use hb_sim::offer::Effect;
use hb_sim::protocol::Cluster;
use hb_sim::{ActionTarget, History, Micros};
use hb_test_support::accept;

hb_test_support::lab_helpers!(Cluster<Outbox>);

/// Returns the time of the first event whose narration contains the given text.
fn first_time(history: &History<Cluster<Outbox>>, needle: &str) -> Option<Micros> {
    let transcript = history.transcript();
    let index = transcript.lines().position(|line| line.contains(needle))?;
    history.entries().get(index).map(|entry| entry.at)
}

#[test]
fn timings_match_chapter() {
    let history = simulate("scenario=database-first;crash-line=none;orders=1");
    let at = |needle: &str| first_time(&history, needle).unwrap().signed() / 1_000;

    assert_eq!(at("runs line 4, db.commit()"), 5, "{}", history.transcript());
    assert_eq!(at("runs line 7, broker.wait_until_stored()"), 15);
}

#[test]
fn a_second_response_does_not_repeat_the_line_that_the_relay_crashes_after() {
    // The paused database answers several retries of line 8 at once.
    let history = simulate(
        "seed=17591323913045233462;strategy=outbox;crash-line=8;inbox=on;consumer-crash-line=0;\
        restart-delay=10ms;orders=3;reject-first=on;loss=51pct;\
        do=933505us:pause:n2,1696503us:resume:n2;at=end",
    );
    let transcript = history.transcript();
    let (before_crash, _) = transcript.split_once("relay crashes").unwrap();

    assert_eq!(before_crash.matches("relay receives marked 4712").count(), 2, "{transcript}");
    assert_eq!(before_crash.matches("runs line 8").count(), 1, "{transcript}");
    assert!(history.verdicts().iter().all(|verdict| verdict.violation.is_none()), "{transcript}");
}

#[test]
fn relay_catches_up_after_restart() {
    let history =
        simulate("scenario=outbox;crash-line=none;do=1ms:crash:n5,300ms:restart:n5;at=end");

    let statuses = orders::order_statuses(history.last());
    assert!(
        statuses.iter().all(|status| status.messages == 1 && status.shipments == 1),
        "{}",
        history.transcript()
    );
}

/// Returns the narration of the order service's first timeout, or else the whole transcript.
fn retry_narration(strategy: &str, lost: &str) -> String {
    let history =
        simulate(&format!("strategy={strategy};crash-line=none;orders=1;do={lost};at=end"));
    let transcript = history.transcript();

    let mut lines = transcript.lines();
    let line = lines.find_map(|line| line.split_once("order service: its timer expires: "));
    line.map(|(_, text)| text.to_owned()).unwrap_or(transcript)
}

#[test]
fn resends_message_after_lost_confirmation() {
    let database_first = retry_narration("database-first", "11ms:drop:m4");
    assert_eq!(database_first, "retries line 6: broker.send(message)");

    let broker_first = retry_narration("broker-first", "6ms:drop:m2");
    assert_eq!(broker_first, "retries line 3: broker.send(message)");
}

#[test]
fn retries_timed_out_commit_with_same_id() {
    for (strategy, lost, lines) in
        [("database-first", "4ms:drop:m2", "2 to 4"), ("broker-first", "14ms:drop:m6", "5 to 7")]
    {
        let text = retry_narration(strategy, lost);
        let expected = format!(
            "can’t tell whether order 4711 committed: retries lines {lines} with the same order ID"
        );
        assert_eq!(text, expected, "{strategy}");
    }

    let history =
        simulate("strategy=database-first;crash-line=none;orders=1;do=4ms:drop:m2;at=end");
    let duplicate_note = "already has order 4711 and skips the duplicate insert";
    assert!(first_time(&history, duplicate_note).is_some(), "{}", history.transcript());
}

#[test]
fn a_late_row_is_not_taken_for_the_next_one() {
    let link = "scenario=cdc;crash-line=0;inbox=on;do=7ms:delay:m7:62ms;at=end";
    assert_eq!(metric(link, Metric::Messages), 2);
    assert_eq!(metric(link, Metric::Shipments), 2);
}

#[test]
fn an_order_that_the_connector_has_passed_is_no_longer_expected() {
    let history = simulate("strategy=cdc;crash-line=0;do=1ms:crash:n5");
    let ahead = node::Node::Relay { process: node::Process::default(), position: 1 };
    let corrupted = || history.last().states().chain([&ahead]);

    assert!(orders::is_marked_as_sent(corrupted(), 1));
    assert!(!orders::is_marked_as_sent(corrupted(), 2));
}

#[test]
fn a_message_that_can_still_arrive_is_not_lost() {
    for link in [
        "crash-line=6;orders=1;do=1ms:pause:n3,50ms:resume:n3",
        "crash-line=0;orders=1;do=4ms:crash-keep:n1,50ms:restart:n1",
    ] {
        assert_eq!(violations(link), [""; 0], "{link}");
        assert_eq!(metric(link, Metric::Shipments), 1, "{link}");
    }
}

#[test]
fn a_network_copy_is_not_blamed_on_the_sender() {
    let explanation = explanation_of("crash-line=0;orders=1;do=6ms:duplicate:m3;at=end");
    assert_eq!(explanation.callout.unwrap(), "The network duplicated the message.");
}

#[test]
fn each_invariant_can_be_violated() {
    assert_eq!(violations("scenario=database-first"), [invariants::NO_LOSS]);
    assert_eq!(violations("scenario=broker-first"), [invariants::NO_PHANTOMS]);
    assert_eq!(violations("scenario=outbox"), [invariants::NO_DUPLICATES]);
}

#[test]
fn a_rejection_is_reported_before_the_service_hears_of_it() {
    let explanation = explanation_of("scenario=rejected-commit;at=14ms");
    assert_eq!(explanation.callout.unwrap(), "The order is rejected after its message has left.");
    assert_eq!(explanation.violations, [invariants::NO_PHANTOMS]);

    let never_hears = "scenario=rejected-commit;do=1ms:cut:n2-n1";
    assert_eq!(violations(never_hears), [invariants::NO_PHANTOMS]);
}

#[test]
fn the_run_waits_for_redelivery_after_a_late_restart() {
    let outage = "crash-line=none;do=1ms:crash:n4";
    assert!(simulate(outage).end() < Micros::from_secs(2));

    let history = simulate(&format!("{outage},2s:restart:n4"));
    let statuses = orders::order_statuses(history.last());
    assert!(statuses.iter().all(|status| status.shipments == 1), "{}", history.transcript());
    assert!(history.end() < Micros::from_secs(4));
}

#[test]
fn each_offered_replay_finds_the_weak_spot() {
    use invariants::{NO_DUPLICATES, NO_LOSS, NO_PHANTOMS};

    for (strategy, node, label, invariant) in [
        ("database-first", ORDERS, "Replay, crashing after one write", NO_LOSS),
        ("broker-first", ORDERS, "Replay, crashing after one write", NO_PHANTOMS),
        ("broker-first", node::DATABASE, "Replay, rejecting the first order", NO_PHANTOMS),
        ("cdc", RELAY, "Replay, crashing after it publishes", NO_DUPLICATES),
        ("outbox", SHIPPING, "Replay, crashing before its ack", NO_DUPLICATES),
    ] {
        let link = format!("strategy={strategy};crash-line=none");
        let run = accept(&parse_run(&link), ActionTarget::Node(node), label);
        let history = History::<Cluster<Outbox>>::simulate(&run);
        assert!(history.is_violated(invariant, Micros::END), "{label}");
    }
}

#[test]
fn the_run_waits_for_the_relay_and_the_service_to_retry() {
    for strategy in ["database-first", "broker-first", "outbox", "cdc"] {
        for trouble in ["do=1ms:crash:n2,2s:restart:n2", "do=1ms:crash:n3,2s:restart:n3"] {
            let link = format!("strategy={strategy};crash-line=none;inbox=on;{trouble}");
            assert_eq!(metric(&link, Metric::Shipments), 2, "{link}");
            let status = invariant_status(&link, invariants::NO_PHANTOMS);
            assert_eq!(status, hb_sim::InvariantStatus::Holds, "{link}");
        }
    }
}

#[test]
fn the_run_waits_for_a_poll_after_a_lost_notification() {
    let link = "strategy=outbox;crash-line=none;orders=1;do=4ms:partition:n5,10ms:heal";
    assert_eq!(metric(link, Metric::Shipments), 1);
}

#[test]
fn the_run_does_not_wait_for_a_retry_that_cannot_help() {
    for fault in ["crash:n2", "crash:n3", "pause:n5", "hold"] {
        let history = simulate(&format!("strategy=outbox;crash-line=none;do=5ms:{fault}"));
        assert!(history.end() < Micros::from_secs(2), "{fault}");
    }
}

#[test]
fn the_callout_names_the_one_order_that_was_not_saved() {
    let callout = explanation_of("crash-line=none;reject-first=on;at=end").callout.unwrap();
    assert_eq!(callout, "The database rejected order 4711.");

    let callout = explanation_of("strategy=outbox;crash-line=1;at=end").callout.unwrap();
    assert_eq!(callout, "Order 4711 was neither saved nor published.");
}

#[test]
fn a_scheduled_crash_after_a_late_retry_still_ends_in_a_restart() {
    let link = "scenario=inbox;do=1ms:crash:n3,2s:restart:n3";
    assert_eq!(metric(link, Metric::Shipments), 2);
}

#[test]
fn random_loss_is_retried_until_the_time_limit() {
    assert_eq!(simulate("crash-line=none;loss=100pct").end(), retries::MAX_RETRY_WAIT);
}

#[test]
fn selecting_a_line_moves_the_crash_or_removes_it() {
    let context = Context::simulate(&parse_run("scenario=outbox;at=1ms"));
    let frame = context.frame().unwrap();
    let result =
        |setting| Effect::Show(Box::new(parse_run(&format!("scenario=outbox;{setting};at=end"))));
    let line = |nodes: &[_], number: usize| {
        listing::draw(&frame, nodes, Canvas::Narrow).targets()[number - 1].subject
    };

    let producer = |number| offers::crash_producer(&frame, line(&[ORDERS, RELAY], number));
    assert_eq!(producer(8).unwrap().effect, result("crash-line=8"));
    assert_eq!(producer(7).unwrap().effect, result("crash-line=none"));

    let consumer = offers::crash_consumer(&frame, line(&[SHIPPING], 5));
    assert_eq!(consumer.unwrap().effect, result("consumer-crash-line=5"));
}

#[test]
fn the_listing_reports_a_crash_only_once_it_has_happened() {
    for (at, remark, verdict) in [("1ms", "crash point", "Pending"), ("end", "crashed", "✗ Lost")]
    {
        let context = Context::simulate(&parse_run(&format!("scenario=database-first;at={at}")));
        let frame = context.frame().unwrap();
        let scene = listing::draw(&frame, &[ORDERS, RELAY], Canvas::Wide);

        assert_eq!(scene.text_of("line/4/remark").unwrap(), remark);
        assert_eq!(listing::stats(&frame)[0].value, verdict);
    }
}

#[test]
fn the_table_marks_a_second_shipment_but_not_a_second_message() {
    let context = Context::simulate(&parse_run("scenario=outbox;at=end"));
    let tables = tables::records(&context.frame().unwrap());
    assert_eq!(tables[0].rows, [["4711", "1", "2", "✗ 2"], ["4712", "1", "1", "1"]]);
}

#[test]
fn a_missing_row_is_not_blamed_when_the_message_goes_first() {
    let link = "scenario=rejected-commit;crash-line=1;loss=2pct;\
                do=120007us:pause:n4,120009us:resume:n4;at=end";
    let callout = explanation_of(link).callout.unwrap();
    assert_eq!(callout, "Order 4711 was neither saved nor published.");
}

#[test]
fn another_order_at_a_paused_store_does_not_hide_a_failure() {
    assert_eq!(metric("scenario=database-first;do=50ms:pause:n3", Metric::Lost), 1);
    assert_eq!(metric("scenario=broker-first;do=50ms:pause:n2", Metric::Phantoms), 1);
}

#[test]
fn an_ignored_copy_is_not_promised_a_redelivery() {
    let transcript = simulate("crash-line=none;orders=1;do=11ms:duplicate:m5").transcript();
    assert!(transcript.contains("is busy") && !transcript.contains("redeliver"), "{transcript}");
}

#[test]
fn a_message_that_left_just_before_a_crash_is_called_lucky() {
    let headline =
        |crash| explanation_of(&format!("scenario=database-first;{crash};at=end")).headline;

    assert!(headline("crash-line=6").contains("in its buffer"));
    assert!(!headline("crash-line=7").contains("in its buffer"));
}

#[test]
fn only_a_relay_with_an_inbox_guarantees_one_shipment() {
    for (settings, is_guaranteed) in [
        ("strategy=database-first;inbox=on", false),
        ("strategy=outbox;inbox=off", false),
        ("strategy=outbox;inbox=on", true),
    ] {
        let headline = explanation_of(&format!("{settings};crash-line=none;at=end")).headline;
        assert!(headline.contains("exactly once"), "{headline}");
        assert_eq!(!headline.contains(", but"), is_guaranteed, "{headline}");
    }
}

#[test]
fn one_shipment_relies_on_the_inbox_sharing_its_transaction() {
    let headline = explanation_of("scenario=inbox;at=end").headline;
    assert!(headline.contains("inbox row in one transaction"), "{headline}");
}

#[test]
fn a_rejected_order_does_not_make_a_dual_write_look_atomic() {
    for (strategy, is_dual_write) in [("database-first", true), ("outbox", false)] {
        let link = format!("scenario=rejected-commit;strategy={strategy};at=end");
        let headline = explanation_of(&link).headline;

        assert!(headline.contains("never placed"), "{headline}");
        assert_eq!(headline.contains("a dual write doesn’t guarantee"), is_dual_write);
    }
}
