//! Tests that use the files in `content/design-challenges/`.

mod advice;
mod blame;
mod every_challenge;
mod grading;
mod mutants;
mod validation;

use std::{
    fs,
    path::{Path, PathBuf},
};

use hb_service_sim::Design;

use crate::{DesignChallenge, Grade, grade_on_seeds};

fn directory() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../content/design-challenges")
}

fn source(id: &str) -> String {
    fs::read_to_string(directory().join(format!("{id}.toml"))).unwrap()
}

fn challenge(id: &str) -> DesignChallenge {
    DesignChallenge::from_toml(id, &source(id)).unwrap_or_else(|error| panic!("{id}: {error}"))
}

/// Returns every challenge in the book.
pub(crate) fn challenges() -> impl Iterator<Item = DesignChallenge> {
    let mut ids: Vec<_> = ids(&directory()).collect();
    ids.sort();
    ids.into_iter().map(|id| challenge(&id))
}

/// Returns a path in this directory.
fn fixture(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests").join(path)
}

/// Lists the names of a directory's files, without their extensions.
fn ids(directory: &Path) -> impl Iterator<Item = String> + use<> {
    let paths = fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path());
    paths.map(|path| path.file_stem().unwrap().to_str().unwrap().to_owned())
}

fn variant(challenge: &DesignChallenge, base: Option<&str>, changes: &str) -> Design {
    challenge.variant(base, &toml::from_str(changes).unwrap()).unwrap()
}

/// Grades on one seed, which is enough for all but the reference solutions.
fn grade(challenge: &DesignChallenge, stage: usize, design: &Design) -> Grade {
    grade_on(challenge, stage, design, &crate::SEEDS[..1])
}

fn grade_on(challenge: &DesignChallenge, stage: usize, design: &Design, seeds: &[u64]) -> Grade {
    grade_on_seeds(challenge, stage, design, seeds, &mut |_| ())
        .unwrap_or_else(|error| panic!("{}: {error}", challenge.id))
}
