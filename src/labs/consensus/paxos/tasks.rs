//! Challenges and prediction questions for the lab.

use super::params::ValueRule;
use super::report::Chosen;
use super::{Metric, params};
use hb_sim::{Challenge, Micros, Outcome, Prediction};

/// All challenges.
pub(super) const CHALLENGES: &[Challenge] = &[
    Challenge::new("two-values", "Choose two values")
        .task("One rule is broken: a proposer with a majority of promises always proposes its own value. Deliver messages so that both gold and blue are chosen.")
        .start("scenario=manual-delivery;value-rule=own")
        .hint("Let p1 finish first. Then deliver p2’s messages to two acceptors.")
        .solution("scenario=manual-delivery;value-rule=own;do=1ms:hold,2ms:deliver:m1,3ms:deliver:m2,4ms:deliver:m7,5ms:deliver:m8,6ms:deliver:m9,7ms:deliver:m10,8ms:deliver:m5,9ms:deliver:m6,10ms:deliver:m14,11ms:deliver:m15,12ms:deliver:m17,13ms:deliver:m18")
        .check(check_two_values),
    Challenge::new("chosen-in-secret", "Chosen but not learned")
        .task("With every rule on, get a value chosen without any proposer or learner finding out.")
        .start("scenario=manual-delivery")
        .hint("A value is chosen as soon as a majority accepts it. Does any node have to know?")
        .solution("scenario=manual-delivery;do=1ms:hold,2ms:deliver:m1,3ms:deliver:m2,4ms:deliver:m7,5ms:deliver:m8,6ms:deliver:m9,7ms:deliver:m10")
        .check(check_chosen_not_learned),
    Challenge::new("end-the-duel", "End the duel manually")
        .task("The proposers preempt each other every 25 ms. Get a value chosen within 250 ms without changing the settings.")
        .start("scenario=duel")
        .hint("Each accept arrives 5 ms after the other proposer’s prepare. What if one proposer is delayed or paused?")
        .solution("scenario=duel;do=30ms:pause:n2,60ms:resume:n2")
        .check(check_end_duel),
];

fn check_two_values(outcome: &Outcome<'_>) -> Result<(), String> {
    if outcome.value(params::VALUE_RULE) != ValueRule::AlwaysOwn
        || !outcome.value(params::KEEP_PROMISES)
        || !outcome.value(params::DURABLE)
    {
        return Err("All other rules must stay on.".to_owned());
    }
    match outcome.variant(Metric::Chosen)? {
        Chosen::Several => Ok(()),
        Chosen::Nothing => Err("No value is chosen yet.".to_owned()),
        _ => Err("Only one value is chosen.".to_owned()),
    }
}

fn check_chosen_not_learned(outcome: &Outcome<'_>) -> Result<(), String> {
    if outcome.value(params::VALUE_RULE) != ValueRule::HighestBallot
        || !outcome.value(params::KEEP_PROMISES)
        || !outcome.value(params::DURABLE)
    {
        return Err("All rules must be on.".to_owned());
    }
    match (outcome.variant(Metric::Chosen)?, outcome.metric(Metric::Informed)?) {
        (Chosen::Nothing, _) => Err("No value is chosen yet.".to_owned()),
        (_, 0) => Ok(()),
        _ => Err("A value is chosen, but a node has learned it.".to_owned()),
    }
}

fn check_end_duel(outcome: &Outcome<'_>) -> Result<(), String> {
    let is_unchanged = outcome.value(params::BACKOFF) == Micros::ZERO
        && outcome.value(params::P2_START) == Micros::from_millis(25)
        && outcome.value(params::DISK_LATENCY) == Micros::from_millis(10)
        && outcome.value(params::DELAY) == Micros::from_millis(10)
        && outcome.value(params::JITTER) == 0
        && outcome.value(params::MAX_BALLOTS) == 12
        && outcome.value(params::PROPOSERS) == 2;
    if !is_unchanged {
        return Err("Leave the settings unchanged.".to_owned());
    }
    match (outcome.variant(Metric::Chosen)?, outcome.metric(Metric::DecisionTime)) {
        (Chosen::Nothing, _) => Err("No value is chosen.".to_owned()),
        (_, Ok(..=250)) => Ok(()),
        (_, elapsed_ms) => Err(format!("Choosing a value took {} ms.", elapsed_ms?)),
    }
}

/// All predictions.
pub(super) const PREDICTIONS: &[Prediction] = &[
    Prediction::new("what-does-p1-propose", Metric::Chosen.id())
        .question("p1 has restarted and wants gold. a1 reports gold from ballot 1, and a2 reports blue from ballot 2. Which value ends up chosen?")
        .run("scenario=competing-values;at=125ms")
        .answers(&[
            (Chosen::Gold as i64, "Gold: p1 wants gold and has promises from a majority"),
            (Chosen::Blue as i64, "Blue: p1 proposes blue even though it wants gold"),
            (Chosen::Several as i64, "Both: blue in ballot 2 and gold in ballot 3"),
            (Chosen::Nothing as i64, "Neither: two different values were reported"),
        ])
        .explanation("p1 can’t tell whether blue was chosen in ballot 2 (it was), so it must propose the reported value with the highest ballot."),
    Prediction::new("without-a-disk", Metric::Chosen.id())
        .question("Blue was chosen when a2 and a3 accepted it. Then a2 crashed and lost its state. p1 contacts a1 and a2 and follows every rule. Which value ends up chosen?")
        .run("scenario=forgotten-promise;at=111ms")
        .answers(&[
            (Chosen::Blue as i64, "Blue: a chosen value stays chosen"),
            (Chosen::Several as i64, "Gold and blue"),
            (Chosen::Gold as i64, "Gold: the acceptor forgot blue"),
        ])
        .explanation("The majority that chose blue overlaps p1’s majority only at a2, and a2 has lost its state. Gold is the only value reported, so the protocol requires p1 to propose it."),
];
