//! Tests of the runs in chapter 6 and of properties that hold for every run.

use super::params::QuorumRule;
use super::{Bank, LAB, Reply, params};
use hb_sim::{History, Random, Run, World, link};

fn check(run: &str, outcome: &str) {
    let history = History::<Bank>::simulate(&link::decode_strict(&LAB, run).unwrap());
    assert_eq!(history.last().outcome().unwrap(), outcome, "{run}");
}

#[test]
fn partitioned_site_is_stale_or_unavailable() {
    check(
        "scenario=answer",
        "Every request completes within 2 ms, but East shows $300 when only $100 is left.",
    );
    check(
        "read-quorum=majority",
        "No response is wrong, but East gets an error.",
    );
    check(
        "scenario=half",
        "Every request completes within 122 ms, but East shows $300 when only $100 is left.",
    );
    check(
        "read-quorum=best-effort",
        "Every request completes within 102 ms, but East shows $300 when only $100 is left.",
    );
    check(
        "write-quorum=all",
        "No response is wrong, but West gets an error.",
    );
}

#[test]
fn majority_needs_one_bidirectional_link() {
    check(
        "scenario=one-link",
        "Every response is correct, and the slowest takes 122 ms.",
    );
    check(
        "scenario=one-link;north-east=eastward",
        "No response is wrong, but East gets an error.",
    );
}

#[test]
fn last_write_wins_hides_overdraft() {
    let prefix = "West and East each paid $200 from a $300 balance.";
    check(
        "scenario=twice",
        &format!("{prefix} Every replica shows $100: one payment is lost."),
    );
    check(
        "scenario=twice;merge=union",
        &format!("{prefix} Every replica shows −\u{2060}$100: the bank sees the overdraft."),
    );
    check(
        "scenario=twice;write-quorum=majority;read-quorum=majority",
        "No response is wrong, but East gets an error.",
    );
}

#[test]
fn reply_at_exact_timeout_succeeds() {
    check(
        "scenario=whole;rtt=100ms",
        "Every response is correct, and the slowest takes 202 ms.",
    );
    check(
        "scenario=whole;rtt=102ms",
        "No response is wrong, but West, North, and East get errors.",
    );
}

#[test]
fn invariants_hold_for_random_parameters() {
    let mut random = Random::from_seed(1);
    for _ in 0..1_500 {
        let mut run = Run::new(&LAB);
        for parameter in LAB.parameters {
            let (min, max) = parameter.range();
            run.config
                .set(parameter.id, random.between(min, max))
                .unwrap();
        }
        let history = History::<Bank>::simulate(&run);
        let bank = history.last();
        let completed = bank
            .requests
            .iter()
            .filter(|request| request.response.is_some());
        assert_eq!(completed.count(), bank.params.script().len(), "{run:?}");
        for request in bank.requests.iter().filter(|request| request.is_payment) {
            assert_eq!(
                bank.ground_truth.includes_payment(request.site),
                request.has_reply(Reply::Paid),
                "{run:?}"
            );
        }
        if [params::READ_QUORUM, params::WRITE_QUORUM]
            .iter()
            .all(|key| matches!(run.config.get(*key), QuorumRule::Majority | QuorumRule::All))
        {
            assert!(
                !bank.requests.iter().any(super::ClientRequest::is_wrong),
                "{run:?}"
            );
        }
        if bank.params.heals {
            assert!(
                bank.replicas
                    .iter()
                    .all(|replica| *replica == bank.replicas[0]),
                "{run:?}"
            );
        }
    }
}
