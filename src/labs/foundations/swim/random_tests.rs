//! Tests of random runs.

use hb_sim::protocol::{Cluster, Status};
use hb_test_support::Sample;

use super::invariants::ACCURACY;
use super::membership::Health;
use super::outcome::{Activity, Mistake, Outcome, Stage};
use super::protocol::Step;
use super::{Swim, observer, scene};

type SwimSample<'a> = Sample<'a, Cluster<Swim>>;

hb_test_support::random_run_tests!(scene, check);

#[test]
fn several_evicted_members_fit() {
    check_link(
        "scenario=lossy;delay=200ms;probe-order=random;\
         do=1s:crash:n4,2728574us:pause:n4,5828576us:resume:n4;at=end",
    );
}

fn check(sample: &SwimSample<'_>) {
    check_picture(sample);
    check_causes(sample);
    check_safety(sample);
}

fn check_picture(sample: &SwimSample<'_>) {
    sample.assert_faults_are_shown(|node| Some(format!("n{node}")));
    let false_deaths = observer::falsely_dead(sample.world).count();
    assert_eq!(sample.stat("Wrongly declared dead").unwrap(), false_deaths.to_string());
}

fn check_causes(sample: &SwimSample<'_>) {
    let world = sample.world;
    match Outcome::at(sample.history, sample.at) {
        Outcome::Split { mistake: None, .. } => {
            assert_eq!(observer::falsely_dead(world).count(), 0);
        }
        Outcome::Split { mistake, .. } | Outcome::FalseDeaths { mistake, .. } => {
            let Mistake { member, had_helpers, was_suspected } = mistake.unwrap();
            assert_eq!(
                was_suspected,
                has_step(sample, |step| *step == Step::SuspicionExpired(member))
            );
            assert!(has_step(sample, |step| match step {
                Step::AskedForHelp(target, helpers) =>
                    *target == member && helpers.is_empty() != had_helpers,
                _ => false,
            }));
        }
        Outcome::Removed { member, .. } => {
            assert_eq!(world.status(member), Status::Crashed);
            assert_eq!(
                observer::count(world, member, Health::Dead),
                observer::survivors(world).count()
            );
        }
        Outcome::Crashed { activity, .. }
        | Outcome::Doubted { activity, .. }
        | Outcome::Healthy { activity, .. } => check_activity(sample, activity),
    }
}

fn check_activity(sample: &SwimSample<'_>, Activity { target, stage, .. }: Activity) {
    let is_recorded = match stage {
        Stage::Routine => true,
        Stage::Waiting | Stage::AskingHelpers => has_step(
            sample,
            |step| matches!(step, Step::AskedForHelp(member, _) if *member == target),
        ),
        Stage::Reached(_) => has_step(sample, |step| *step == Step::ReachedIndirectly(target)),
        Stage::Suspected | Stage::DeclaredDead => has_step(
            sample,
            |step| matches!(step, Step::ProbeFailed(entry) if entry.member == target),
        ),
        Stage::Refuted => has_step(sample, |step| matches!(step, Step::Refuted(_))),
        Stage::Rejoined => sample.has_action("restart"),
    };
    assert!(is_recorded, "{stage:?}");
}

/// Crashes alone never get a live member declared dead.
fn check_safety(sample: &SwimSample<'_>) {
    let has_only_crashes = sample.run.actions.iter().all(|action| action.kind == "crash");
    let is_reliable = sample.run.config.get(super::params::LOSS) == 0;

    assert!(!(has_only_crashes && is_reliable && sample.history.is_violated(ACCURACY, sample.at)));
}

fn has_step(sample: &SwimSample<'_>, is_match: impl Fn(&Step) -> bool) -> bool {
    observer::steps(sample.history, sample.at).any(|(_, step)| is_match(step))
}
