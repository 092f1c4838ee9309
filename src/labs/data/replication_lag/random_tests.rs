//! Tests of random runs.

use hb_sim::leader_follower::{CommitLevel, Event, LeaderFollower, Stage};
use hb_test_support::Sample;

use super::invariants::NOTHING_LOST;
use super::outcome::{Ack, AckReason, Loss, Outcome};
use super::params::LAST_WRITE;
use super::{ReplicationLag, scene};
use crate::follower_scene::{FOLLOWERS, SERVER_KEYS};

type LagSample<'a> = Sample<'a, LeaderFollower<ReplicationLag>>;

hb_test_support::random_run_tests!(scene, check);

fn check(sample: &LagSample<'_>) {
    check_picture(sample);
    check_causes(sample);
    if sample.is_at_end() {
        check_safety(sample);
        check_progress(sample);
    }
}

fn check_picture(sample: &LagSample<'_>) {
    let Sample { world, scene, .. } = sample;
    for (node, key) in SERVER_KEYS.into_iter().enumerate() {
        assert_eq!(scene.fault_of(key).is_some(), world.store.is_down(node), "{key}");
    }
    assert_eq!(scene.text_of("replication/1/partition").is_some(), world.store.is_partitioned);

    if let Some(page) = world.store.pages.first() {
        let is_missing = scene.text_of("phone/post/2").unwrap() == "✗ missing";
        assert_ne!(is_missing, page.shown.contains(LAST_WRITE));
    }
}

fn check_causes(sample: &LagSample<'_>) {
    let events = sample
        .history
        .events_until(sample.at)
        .take_while(|event| !matches!(event, Event::ReadServed(_)));
    let has = |wanted: Event| events.clone().any(|event| *event == wanted);
    let reached = |node, stage| has(Event::Reached(LAST_WRITE, node, stage));
    let timed_out = has(Event::AckTimedOut(LAST_WRITE));
    let acked_alone = [CommitLevel::Off, CommitLevel::Local]
        .into_iter()
        .any(|level| has(Event::Acknowledged(LAST_WRITE, level)));
    let is_recorded = |ack: Ack| match ack.reason {
        AckReason::Alone => acked_alone,
        AckReason::Confirmed(node, stage) => reached(node, stage),
        AckReason::TimedOut => timed_out,
    };

    let outcome = Outcome::at(sample.history, sample.at);
    let is_true = match outcome {
        Outcome::Writing => !has(Event::Posted(LAST_WRITE)),
        Outcome::Committing { .. } => sample.world.store.log[LAST_WRITE].acked_at.is_none(),
        Outcome::Blocked { has_deadline } => {
            let is_ever_acked = sample.history.last().store.log[LAST_WRITE].acked_at.is_some();
            has(Event::Partitioned) && has_deadline == is_ever_acked
        }
        Outcome::Saved(ack) | Outcome::Shown { ack, .. } | Outcome::Survived { ack, .. } => {
            is_recorded(ack)
        }
        Outcome::Missing { ack, from, lag } => {
            is_recorded(ack)
                && lag.had_received == reached(from, Stage::Memory)
                && !reached(from, Stage::Applied)
        }
        Outcome::Leaderless => {
            let latest = events.clone().filter(|event| !matches!(event, Event::Reached(..))).last();
            matches!(latest, Some(Event::Failed(_)))
        }
        Outcome::Lost { leader, cause, .. } => match cause.unwrap() {
            Loss::TimedOut(_) => timed_out,
            Loss::Erased(node) => !reached(node, Stage::Disk),
            Loss::PassedOver(node) => node != leader && reached(node, Stage::Memory),
            Loss::Unreplicated => acked_alone && !reached(leader, Stage::Memory),
        },
    };
    assert!(is_true, "{outcome:?}");
}

fn check_safety(sample: &LagSample<'_>) {
    let plan = &sample.world.store.plan;
    let is_durable = matches!(plan.level, CommitLevel::Remote(Stage::Disk | Stage::Applied));
    if is_durable && plan.timeout.is_none() && plan.successor.is_none() {
        assert!(!sample.history.is_violated(NOTHING_LOST, sample.at));
    }
}

fn check_progress(sample: &LagSample<'_>) {
    let store = &sample.world.store;
    if !store.is_partitioned || store.plan.timeout.is_some() {
        assert_eq!(store.pages.len(), 1);
    }

    if let Some(leader) = store.new_leader().filter(|_| !store.is_partitioned) {
        for node in FOLLOWERS {
            let missing = store.surviving_writes(leader).difference(store.surviving_writes(node));
            assert!(missing.is_empty(), "{node}: {missing:?}");
        }
    }
}
