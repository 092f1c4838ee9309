//! Mutation tests of the exercises' tests. A mutant of a stage's solution has to fail that stage,
//! unless `tests/exercises/<folder>/harmless.toml` says why it can't do harm.

mod generate;

use serde::Deserialize;

use self::generate::{Mutant, mutants};
use crate::code::{exercise_ids, load, read, run_js};

/// The contents of an exercise's `harmless.toml`.
#[derive(Default, Deserialize)]
struct HarmlessFile {
    harmless: Vec<Harmless>,
}

/// A mutant that is expected to pass some stages, and why.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Harmless {
    mutant: String,
    stages: Vec<String>,
    reason: String,
}

fn harmless(id: &str) -> Vec<Harmless> {
    let file = read(id, "harmless.toml").map(|text| toml::from_str::<HarmlessFile>(&text).unwrap());
    file.unwrap_or_default().harmless
}

/// Asserts that exactly the harmless mutants of an exercise pass.
pub fn check(id: &str) {
    let harmless = harmless(id);
    let mut problems = Vec::new();

    for stage in load(id).stages {
        for Mutant { name, code } in mutants(&stage.solution) {
            let (passed, output) = run_js(id, &stage.id, &code);
            assert!(!output.contains("SyntaxError"), "{name}: {output}");

            let entry = harmless
                .iter()
                .find(|entry| entry.mutant == name && entry.stages.contains(&stage.id));
            match entry {
                None if passed => problems.push(format!("{}: passes: {name}", stage.id)),
                Some(Harmless { reason, .. }) if !passed => {
                    problems.push(format!("{name} is listed as harmless ({reason})\n{output}"));
                }
                _ => {}
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn each_harmless_entry_names_one_mutant() {
    for id in &exercise_ids() {
        let exercise = load(id);
        for entry in harmless(id) {
            for stage_id in &entry.stages {
                let stage = exercise.stages.iter().find(|stage| stage.id == *stage_id).unwrap();
                let mut matches = mutants(&stage.solution);
                matches.retain(|mutant| mutant.name == entry.mutant);
                assert_eq!(matches.len(), 1, "{id}, {stage_id}: {}", entry.mutant);
            }
        }
    }
}

#[test]
fn every_await_write_reset_and_guard_is_mutated() {
    let solution = "async function save(item) {
  // Not this await.
  if (isNew(item) && isUp) await store(item);
  node.disk.set('last', item);
  count = 0;
  return Math.max(node.disk.get('low'), 1);
}";

    let names: Vec<_> = mutants(solution).into_iter().map(|mutant| mutant.name).collect();

    let expected = [
        "save: don't await store",
        "save: isNew(item) && isUp becomes true",
        "save: isNew(item) && isUp becomes false",
        "save: isNew(item) becomes true",
        "save: isUp becomes true",
        "save: drop node.disk.set('last', item);",
        "save: drop count = 0;",
        "save: Math.max(node.disk.get('low'), 1) becomes node.disk.get('low')",
        "save: Math.max(node.disk.get('low'), 1) becomes 1",
        "save: node.disk.get('low') becomes undefined",
    ];
    assert_eq!(names, expected);
}
