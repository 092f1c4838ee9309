//! What must hold for every stage of every challenge.

use std::fs;

use hb_service_sim::{Cache, Call, Design, Service, Step};
use hb_theory::Micros;
use serde::Deserialize;

use super::{challenge, challenges, fixture, grade, grade_on, ids};
use crate::{Changes, Check, DesignChallenge, Grade, MAX_INSTANCES, SEEDS, Stage, Status, walk};

/// A seed that grading doesn't use. Never tune a challenge on it.
const HELD_OUT_SEED: u64 = 90_001;

/// Runs a check on every stage, and fails with all of its complaints.
fn check_stages(check: impl Fn(&DesignChallenge, usize, &Stage) -> Option<String>) {
    let mut complaints = Vec::new();
    for challenge in challenges() {
        for (index, stage) in challenge.stages.iter().enumerate() {
            if let Some(complaint) = check(&challenge, index, stage) {
                complaints.push(format!("{}, {}: {complaint}", challenge.id, stage.id));
            }
        }
    }
    assert!(complaints.is_empty(), "{complaints:#?}");
}

/// Spoils a solution to each stage that has an `expected` check, and expects such a check to fail.
fn assert_caught(spoil: fn(&mut Design), expected: fn(&Check) -> bool) {
    check_stages(|challenge, index, stage| {
        stage.requirements.iter().find(|requirement| expected(&requirement.check))?;

        let mut design = stage.solutions[0].design.clone();
        spoil(&mut design);
        let grade = grade(challenge, index, &design);

        let mut results = stage.requirements.iter().zip(&grade.verdicts);
        let caught = results.any(|(requirement, verdict)| {
            expected(&requirement.check) && verdict.status() == Status::Failed
        });
        (!caught).then_some(grade.headline)
    });
}

/// Returns the steps of every endpoint of every service.
fn programs(design: &mut Design) -> impl Iterator<Item = &mut Vec<Step>> {
    design
        .services
        .iter_mut()
        .flat_map(|service| walk::programs_mut(&mut service.steps, &mut service.endpoints))
}

#[test]
#[ignore = "slow: make ci"]
fn solutions_pass_also_on_a_held_out_seed() {
    check_stages(|challenge, index, stage| {
        stage.solutions.iter().find_map(|solution| {
            let seeds = [&SEEDS[..], &[HELD_OUT_SEED]].into_iter();
            let mut grades = seeds.map(|seeds| grade_on(challenge, index, &solution.design, seeds));
            let grade = grades.find(|grade| !grade.passed())?;
            Some(format!("{}, seed {}: {}", solution.name, grade.seed, grade.headline))
        })
    });
}

#[test]
fn solutions_differ_in_more_than_their_numbers() {
    check_stages(|_, _, stage| {
        let shape = |index: usize| {
            format!("{:?}", stage.solutions[index].design).replace(char::is_numeric, "")
        };
        (shape(0) == shape(1)).then(|| "the solutions are too similar".to_owned())
    });
}

#[test]
#[ignore = "slow: make ci"]
fn the_starting_design_fails_with_evidence() {
    check_stages(|challenge, index, _| {
        let grade = grade(challenge, index, &challenge.design);
        let mut evidence = grade.verdicts.iter().filter_map(|verdict| verdict.evidence.as_ref());
        let explained = evidence
            .any(|evidence| evidence.configure.is_some() && !evidence.topic.links().is_empty());
        (!explained).then_some(grade.headline)
    });
}

#[test]
#[ignore = "slow: make ci"]
fn solutions_to_the_previous_stage_fail() {
    check_stages(|challenge, index, _| {
        let mut solutions = challenge.stages[index.checked_sub(1)?].solutions.iter();
        solutions
            .find(|solution| grade(challenge, index, &solution.design).passed())
            .map(|solution| format!("{} still passes", solution.name))
    });
}

#[test]
fn every_stage_limits_availability_and_cost() {
    check_stages(|_, _, stage| {
        let checks = || stage.requirements.iter().map(|requirement| &requirement.check);
        let has_both = checks().any(|check| matches!(check, Check::Availability { .. }))
            && checks().any(|check| matches!(check, Check::Cost(_)));
        (!has_both).then(|| "add both requirements".to_owned())
    });
}

#[test]
#[ignore = "slow: make ci"]
fn rejecting_everything_fails() {
    assert_caught(
        |design| {
            for call in programs(design).flatten().flat_map(walk::calls_mut) {
                call.deadline = Some(Micros(1));
            }
            for cache in &mut design.caches {
                cache.origin.deadline = Some(Micros(1));
            }
        },
        |check| matches!(check, Check::Availability { .. }),
    );
}

#[test]
fn acknowledging_without_storing_fails() {
    assert_caught(
        |design| {
            for steps in programs(design) {
                steps.retain(|step| {
                    !matches!(step, Step::Write(_) | Step::ConditionalWrite(_) | Step::Increment(_))
                });
            }
        },
        |check| matches!(check, Check::Stored { .. }),
    );
}

#[test]
#[ignore = "slow: make ci"]
fn responding_without_doing_anything_fails() {
    assert_caught(
        |design| {
            programs(design).for_each(Vec::clear);
            design.services.push(Service::new("empty", 1, 1, Vec::new()));
            for cache in &mut design.caches {
                *cache = Cache::new(&cache.name, 1, Call::to("empty"));
            }
        },
        |check| {
            !matches!(check, Check::Latency { .. } | Check::Availability { .. } | Check::Cost(_))
        },
    );
}

#[test]
#[ignore = "slow: make ci"]
fn buying_the_maximum_of_everything_fails() {
    assert_caught(
        |design| {
            for service in &mut design.services {
                service.instances = MAX_INSTANCES;
            }
            for cache in &mut design.caches {
                cache.instances = MAX_INSTANCES;
                cache.capacity = 10_000;
            }
            for database in &mut design.databases {
                database.shards = MAX_INSTANCES / (1 + database.replicas);
            }
        },
        |check| matches!(check, Check::Cost(_)),
    );
}

#[test]
fn challenges_survive_json_and_physics_is_idempotent() {
    for challenge in challenges() {
        let json = serde_json::to_string(&challenge).unwrap();
        assert_eq!(serde_json::from_str::<DesignChallenge>(&json).unwrap(), challenge);

        for solution in challenge.stages.iter().flat_map(|stage| &stage.solutions) {
            assert_eq!(challenge.prepare(&solution.design).unwrap(), solution.design);
        }
    }
}

#[derive(Deserialize)]
struct Attempts {
    attempts: Vec<Attempt>,
}

/// A design that a reader might submit, and the grade that it should get.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Attempt {
    name: String,
    stage: String,
    extends: Option<String>,
    #[serde(default)]
    changes: Changes,
    /// Part of the label of a criterion that it must fail. Without one, it must pass.
    fails: Option<String>,
    /// Part of the explanation of that failure.
    #[serde(default)]
    because: String,
}

impl Attempt {
    fn expects(&self, grade: &Grade) -> bool {
        let Some(label) = &self.fails else { return grade.passed() };

        let mut failures =
            grade.verdicts.iter().filter(|verdict| verdict.status() == Status::Failed);
        failures.any(|verdict| {
            let evidence = verdict.evidence.as_ref();
            verdict.label.contains(label)
                && evidence.is_some_and(|evidence| evidence.explanation.contains(&self.because))
        })
    }
}

fn stage_index(challenge: &DesignChallenge, id: &str) -> usize {
    challenge.stages.iter().position(|stage| stage.id == id).unwrap()
}

#[test]
#[ignore = "slow: make ci"]
fn wrong_designs_fail_and_other_sensible_designs_pass() {
    let directory = fixture("attempts");
    let mut surprises = Vec::new();
    for id in ids(&directory) {
        let challenge = challenge(&id);
        let text = fs::read_to_string(directory.join(format!("{id}.toml"))).unwrap();

        for attempt in toml::from_str::<Attempts>(&text).unwrap().attempts {
            let design = challenge.variant(attempt.extends.as_deref(), &attempt.changes).unwrap();
            let grade = grade(&challenge, stage_index(&challenge, &attempt.stage), &design);

            if !attempt.expects(&grade) {
                let evidence =
                    grade.verdicts.iter().filter_map(|verdict| verdict.evidence.as_ref());
                let reasons: Vec<_> = evidence.map(|evidence| &evidence.explanation).collect();
                surprises.push(format!("{id}, {}: {} {reasons:?}", attempt.name, grade.headline));
            }
        }
    }

    assert!(surprises.is_empty(), "{surprises:#?}");
}

/// Returns whether a design's worst failure is the requirement in its file's `# Fails:` comment.
/// Unless that happens in the main test, `# Under:` names the hazard or the earlier stage.
fn fails_as_labeled(file: &str, grade: &Grade) -> bool {
    let comment = |prefix: &str| file.lines().find_map(|line| line.strip_prefix(prefix));
    let Some(requirement) = comment("# Fails: ") else { return false };
    let Some(worst) = grade.worst else { return false };

    let verdict = &grade.verdicts[worst];
    let Some(criterion) = comment("# Under: ") else { return verdict.label == requirement };
    let explanation = &verdict.evidence.as_ref().unwrap().explanation;
    verdict.label == criterion && explanation.ends_with(&format!("“{requirement}.”"))
}

/// Each design is a file named `CHALLENGE--STAGE--name.toml`, with the reason on its first line.
#[test]
#[ignore = "slow: make ci"]
fn reviewed_designs_get_the_grade_that_they_were_labeled_with() {
    let mut surprises = Vec::new();
    for (label, should_pass) in [("good", true), ("wrong", false)] {
        for name in ids(&fixture(label)) {
            let [id, stage, _] = name.split("--").collect::<Vec<_>>()[..] else { panic!("{name}") };
            let challenge = challenge(id);
            let text = fs::read_to_string(fixture(&format!("{label}/{name}.toml"))).unwrap();
            let design = challenge.parse_design(&text).unwrap();

            let grade = grade(&challenge, stage_index(&challenge, stage), &design);
            let is_expected =
                if should_pass { grade.passed() } else { fails_as_labeled(&text, &grade) };
            if !is_expected {
                surprises.push(format!("{label}/{name}: {}", grade.headline));
            }
        }
    }

    assert!(surprises.is_empty(), "{surprises:#?}");
}
