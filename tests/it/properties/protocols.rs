//! Checks protocol invariants under message loss, delays, partitions, and crashes.

use hb_labs::{election, idempotency, outbox, raft, saga, two_phase_commit};
use hb_sim::link;
use proptest::prelude::*;

use super::runs::{run, with_values};
use hb_labs::election::params;
use hb_labs::election::params::{Algorithm, QuorumSize};

proptest! {
    // Use few cases, because large hash rings are slow to build in debug builds.
    #![proptest_config(ProptestConfig {
        cases: 40,
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn raft_is_safe_with_all_rules_enabled(run in run(&raft::LAB)) {
        let rules = [
            "vote-once",
            "up-to-date",
            "own-term",
            "durable-votes",
            "commit-before-reconfig",
            "sessions",
        ];
        let values: Vec<_> = rules.iter().map(|rule| (*rule, "on")).collect();
        let run = with_values(&with_values(&run, &values), &[("read", "index")]);
        prop_assert_eq!((run.lab.engine.violations)(&run), [], "{}", link::encode(&run));
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(400))]

    /// With idempotency keys, every order executes a prefix of T1 … Tn or T1 … Tj Cj … C1, and no
    /// step takes effect twice. This holds under failures, hangs, loss, duplication, reordering,
    /// and crashes.
    #[test]
    fn idempotent_saga_preserves_order_and_money(
        (mut run, loss) in (run(&saga::LAB), 0..30_i64)
    ) {
        // At higher loss rates, few sagas make progress.
        for (parameter, value) in [("keys", 1), ("loss", loss)] {
            run.config.set(parameter, value).unwrap();
        }

        let violations = (saga::LAB.engine.violations)(&run);
        let guaranteed = ["saga-order", "no-double-effect", "money-is-conserved", "outcome-matches-effects"];
        let violations: Vec<_> =
            violations.iter().filter(|(id, _)| guaranteed.contains(id)).collect();
        prop_assert!(violations.is_empty(), "{}: {violations:?}", link::encode(&run));
    }

    /// With a semantic lock, no order is rejected because of another order that later releases its
    /// item.
    #[test]
    fn semantic_lock_isolates_orders(
        (mut run, loss) in (run(&saga::LAB), 0..30_i64)
    ) {
        for (parameter, value) in [("keys", 1), ("lock", 1), ("stock", 1), ("loss", loss)] {
            run.config.set(parameter, value).unwrap();
        }

        let violations = (saga::LAB.engine.violations)(&run);
        prop_assert!(
            !violations.iter().any(|(id, _)| *id == "isolation"),
            "{}: {violations:?}",
            link::encode(&run)
        );
    }

    /// Two-phase commit may block. But without heuristic decisions, no two nodes decide an order
    /// differently under crashes, loss, duplication, delays, or one-way partitions.
    #[test]
    fn two_phase_commit_is_atomic(
        (mut run, protocol, doubt) in (run(&two_phase_commit::LAB), 0..3_i64, 0..2_i64)
    ) {
        for (parameter, value) in [("protocol", protocol), ("in-doubt-policy", doubt)] {
            run.config.set(parameter, value).unwrap();
        }
        run.actions.retain(|action| !matches!(action.kind, "commit" | "roll-back"));

        let violations = (two_phase_commit::LAB.engine.violations)(&run);
        prop_assert!(
            !violations.iter().any(|(id, _)| *id == "all-or-nothing"),
            "{}: {violations:?}",
            link::encode(&run)
        );
    }

    /// With one key per payment, stored permanently with the balance, Ana pays once and every
    /// confirmation is true under crashes, loss, and duplication. A bank that doesn't compare
    /// requests may confirm the wrong amount.
    #[test]
    fn atomically_stored_key_pays_once(mut run in run(&idempotency::LAB)) {
        for (parameter, value) in
            [("key", "payment"), ("store", "atomic"), ("retention", "0ms"), ("check-payload", "on")]
        {
            run.config.set_text(parameter, value).unwrap();
        }

        let violations = (idempotency::LAB.engine.violations)(&run);
        prop_assert!(violations.is_empty(), "{}: {violations:?}", link::encode(&run));
    }

    /// With an inbox and either an outbox or change data capture, every order gets its message and
    /// exactly one shipment under crashes, loss, and duplication.
    #[test]
    fn outbox_with_inbox_preserves_invariants(
        (mut run, strategy) in (run(&outbox::LAB), 2..4_i64)
    ) {
        for (parameter, value) in [("strategy", strategy), ("inbox", 1)] {
            run.config.set(parameter, value).unwrap();
        }

        let violations = (outbox::LAB.engine.violations)(&run);
        prop_assert!(violations.is_empty(), "{}: {violations:?}", link::encode(&run));
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(300))]

    /// With durable majority votes, at most one leader is obeyed at a time under partitions, loss,
    /// pauses, and crashes.
    #[test]
    #[ignore = "slow: make ci"]
    fn majority_follows_at_most_one_leader(mut run in run(&election::LAB)) {
        for (parameter, value) in
            [("algorithm", "majority"), ("quorum", "majority"), ("durable-votes", "on")]
        {
            run.config.set_text(parameter, value).unwrap();
        }

        let violations = (election::LAB.engine.violations)(&run);
        prop_assert!(
            !violations.iter().any(|(id, _)| *id == "one-is-obeyed"),
            "{}: {violations:?}",
            link::encode(&run)
        );
    }

    /// With leases as well, at most one node even believes it is the leader. The exceptions are a
    /// paused node and one whose timers are fired manually, since neither sees its lease expire.
    #[test]
    #[ignore = "slow: make ci"]
    fn leases_prevent_overlapping_leaders(mut run in run(&election::LAB)) {
        for (parameter, value) in [
            ("algorithm", "majority"),
            ("quorum", "majority"),
            ("durable-votes", "on"),
            ("lease", "on"),
            ("leader-timeout", "500ms"),
            ("clock-slowdown", "0%"),
        ] {
            run.config.set_text(parameter, value).unwrap();
        }
        run.actions.retain(|action| !["pause", "hold", "fire"].contains(&action.kind));

        let violations = (election::LAB.engine.violations)(&run);
        prop_assert!(
            !violations.iter().any(|(id, _)| *id == "one-believes"),
            "{}: {violations:?}",
            link::encode(&run)
        );
    }

    /// Without faults, every algorithm elects the same leader in time, whichever node starts the
    /// election.
    #[test]
    fn fault_free_election_has_one_leader(mut run in run(&election::LAB)) {
        run.actions.clear();
        let fault_free = [
            ("loss", "0%"),
            ("duplicates", "0%"),
            ("delay", "10ms"),
            ("jitter", "20%"),
            ("response-timeout", "60ms"),
            ("first-detector", "0"),
            ("clock-slowdown", "0%"),
        ];
        for (parameter, value) in fault_free {
            run.config.set_text(parameter, value).unwrap();
        }

        // A timeout that expires before a heartbeat can arrive is itself a fault.
        if (1..100_000).contains(&run.config.get(params::LEADER_TIMEOUT).signed()) {
            run.config.set_text("leader-timeout", "100ms").unwrap();
        }

        prop_assume!(
            run.config.get(params::ALGORITHM) != Algorithm::Majority
                || run.config.get(params::QUORUM) == QuorumSize::Majority
        );
        prop_assert_eq!((election::LAB.engine.violations)(&run), [], "{}", link::encode(&run));
    }
}
