//! Model checking as a batch job, where each explored state counts as one run.

use super::Batch;
use super::results::{BatchResults, ModelCheckOutcome, ModelCheckProgress};
use crate::link;
use crate::model_check::{CheckStatus, DynModelChecker, Limits};
use crate::run::Run;

/// Roughly how many new states are found by expanding one.
const SUCCESSORS_PER_STATE: usize = 4;

/// A [model check](crate::model_check) that runs in slices.
#[derive(Debug)]
pub struct ModelCheckJob {
    checker: Box<dyn DynModelChecker>,
    limits: Limits,
    states_checked: u64,
}

impl ModelCheckJob {
    /// Creates a job that starts at the run's cursor. Returns `None` if the lab has no protocol to
    /// check.
    pub fn new(run: &Run, property: Option<&str>, limits: Limits) -> Option<Self> {
        let limits = limits.clamped();
        let create_checker = run.lab.model_checker?;
        Some(Self { checker: create_checker(run, property, limits), limits, states_checked: 0 })
    }
}

impl Batch for ModelCheckJob {
    /// Returns the state limit while the search is running, and the actual number of states
    /// afterward.
    fn total(&self) -> u64 {
        match self.checker.status() {
            CheckStatus::Searching => self.limits.states as u64,
            _ => self.states_checked,
        }
    }

    fn done(&self) -> u64 {
        self.states_checked
    }

    fn advance(&mut self, runs: u64) {
        let states = usize::try_from(runs).unwrap_or(usize::MAX);
        self.checker.advance(states.div_ceil(SUCCESSORS_PER_STATE));
        self.states_checked = self.checker.states() as u64;
    }

    fn results(&self) -> BatchResults {
        let outcome = match self.checker.status() {
            CheckStatus::Searching => ModelCheckOutcome::Searching,
            CheckStatus::Holds => ModelCheckOutcome::Holds,
            CheckStatus::Inconclusive => ModelCheckOutcome::Inconclusive,
            CheckStatus::Violated(counterexample) => ModelCheckOutcome::Violated {
                property: counterexample.property.to_owned(),
                sentence: counterexample.description.clone(),
                steps: counterexample.steps as u64,
                run: link::encode(&counterexample.run),
            },
        };
        let progress = ModelCheckProgress {
            states: self.checker.states() as u64,
            depth: self.checker.depth() as u64,
            coverage: self.checker.coverage(),
            outcome,
        };

        BatchResults {
            runs: self.states_checked,
            model_check: Some(Box::new(progress)),
            ..BatchResults::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::specs::SPECS;
    use hb_theory::time::Micros;

    /// Checks Lamport's mutex in slices of this size, starting after all processes have started.
    fn run_check(waits_for_acks: bool, slice: u64) -> BatchResults {
        let spec = SPECS.iter().find(|lab| lab.id == "lamport-mutex").unwrap();
        let mut run = Run::new(spec)
            .with(spec.parameter("clock").unwrap(), 3)
            .with(spec.parameter("wait").unwrap(), i64::from(waits_for_acks));
        run.cursor = Micros(3);

        let mut job = ModelCheckJob::new(&run, None, Limits::EXHAUSTIVE).unwrap();
        while job.done() < job.total() {
            job.advance(slice);
        }
        job.results()
    }

    #[test]
    fn result_is_independent_of_slice_size() {
        let unsliced = run_check(true, u64::MAX);
        assert_eq!(unsliced, run_check(true, 7));

        let progress = unsliced.model_check.unwrap();
        assert_eq!((progress.states, progress.outcome), (10_209, ModelCheckOutcome::Holds));
    }

    #[test]
    fn counterexample_includes_run_link() {
        let outcome = run_check(false, 1).model_check.unwrap().outcome;

        let ModelCheckOutcome::Violated { run, steps, .. } = outcome else {
            panic!("nothing was found");
        };
        assert_eq!(steps, 4);
        assert!(run.starts_with("lamport-mutex;v=1;"), "{run}");
    }
}
