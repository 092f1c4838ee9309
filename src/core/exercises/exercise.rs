//! The format of an exercise's folder.

use serde::{Deserialize, Serialize};

use crate::Workload;

/// The most requests in a run.
pub const MAX_REQUESTS: usize = 100;
/// The most nodes in a cluster.
const MAX_NODES: usize = 7;

/// An exercise, as in its `exercise.toml`. Text is Markdown.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Exercise {
    /// The name that readers see.
    pub title: String,
    /// What the exercise is about, in one sentence of plain text.
    pub summary: String,
    /// Its position in the index.
    pub order: u8,
    /// About how long all of its stages take.
    pub minutes: u16,
    /// The slug of the chapter that explains it.
    pub chapter: String,
    /// Its stages, of which there is at least one.
    #[serde(rename = "stage")]
    pub stages: Vec<Stage>,
}

/// One task, and the tests that it has to pass.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Stage {
    /// The name of its files, and its key in saved progress.
    pub id: String,
    /// The name that readers see.
    pub title: String,
    /// What the reader has to implement.
    pub task: String,
    /// The hints, from the smallest to the largest.
    pub hints: Vec<String>,
    /// What to take away, which is shown after a pass.
    pub lesson: String,
    /// The tests that a solution has to pass.
    pub tests: Tests,
    /// The contents of `<id>.starter.js`. Without one, the reader continues from the previous
    /// stage.
    #[serde(default)]
    pub starter: Option<String>,
    /// The contents of `<id>.js`.
    #[serde(default)]
    pub solution: String,
}

/// What a stage's tests do.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Tests {
    /// The requests and the checks.
    pub workload: Workload,
    /// The cluster sizes, smallest first, each from 1 to 7.
    pub nodes: Vec<usize>,
    /// The most requests in a run, up to 100.
    pub requests: usize,
    /// The number of random runs.
    pub runs: u32,
    /// The kinds of fault that the random runs inject.
    #[serde(default)]
    pub faults: Vec<FaultKind>,
    /// The most messages that the nodes may send each other in one run, counting replies.
    pub message_budget: Option<usize>,
}

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FaultKind {
    /// A minority of the nodes is cut off from the rest for a while.
    Partitions,
    /// A node loses its memory and timers, and restarts later.
    Crashes,
    /// A message never arrives.
    Loss,
    /// A message arrives twice.
    Duplicates,
    /// A message is late, so that others overtake it.
    Delays,
}

impl Exercise {
    /// Reads an exercise. `read` returns the contents of a file in its folder, if there is one.
    ///
    /// # Errors
    /// Returns a message that starts with a file's name.
    pub fn load(read: &dyn Fn(&str) -> Option<String>) -> Result<Self, String> {
        let require = |name: &str| read(name).ok_or(format!("{name} is missing"));
        let invalid = |message: &str| format!("exercise.toml: {message}");

        let text = require("exercise.toml")?;
        let mut exercise: Self =
            toml::from_str(&text).map_err(|error| invalid(&error.to_string()))?;

        for stage in &mut exercise.stages {
            if !stage.tests.is_within_limits() {
                let limits = format!(
                    "1 to {MAX_NODES} nodes, at most {MAX_REQUESTS} requests, and at least one run"
                );
                return Err(invalid(&format!("give stage `{}` {limits}", stage.id)));
            }
            stage.solution = require(&format!("{}.js", stage.id))?;
            stage.starter = read(&format!("{}.starter.js", stage.id));
        }

        // The first stage has no previous one to continue from.
        let first = exercise.stages.first().ok_or_else(|| invalid("add a [[stage]]"))?;
        require(&format!("{}.starter.js", first.id))?;
        Ok(exercise)
    }

    /// Returns the code that a stage starts with: its own starter, or else the previous stage's
    /// solution.
    ///
    /// # Panics
    /// Panics if there is no such stage.
    #[must_use]
    pub fn starter(&self, stage: usize) -> &str {
        // `load` rejects a first stage without a starter, so stage 0 never uses `previous`.
        let previous = &self.stages[stage.saturating_sub(1)];
        self.stages[stage].starter.as_deref().unwrap_or(&previous.solution)
    }
}

impl Tests {
    fn is_within_limits(&self) -> bool {
        !self.nodes.is_empty()
            && self.nodes.iter().all(|count| (1..=MAX_NODES).contains(count))
            && self.requests <= MAX_REQUESTS
            && self.runs > 0
    }
}
