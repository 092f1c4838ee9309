//! Batch experiment: the probability of a fresh read and its latency cost, for every R and W.
//!
//! A plain run with one write and one read is the WARS model, for which
//! [`pbs::Study`](hb_theory::pbs::Study) can run millions of trials. Each plotted point links to a
//! run with the seed of one trial. Any other run is simulated with many seeds.

mod results;

use hb_sim::Run;
use hb_sim::batch::{Batch, BatchResults, SeedBatch};
use hb_theory::pbs::{Quorums, Study, StudyConfig};

use super::params::{LatencyModel, Params};

/// The number of WARS trials.
const TRIALS: u64 = 300_000;
/// The number of seeds for runs that don't fit the WARS model.
const SEEDS: u64 = 2_000;

/// Returns the batch experiment for a run.
pub fn experiment(run: &Run) -> Box<dyn Batch> {
    if is_wars(run) {
        Box::new(WarsBatch::new(run.clone()))
    } else {
        Box::new(SeedBatch::new(run.clone(), SEEDS, None))
    }
}

/// Returns whether the run is a single write and read that fit the WARS model.
pub(super) fn is_wars(run: &Run) -> bool {
    Params::from_config(&run.config).writes == 1 && ends_with_wars_trial(run)
}

/// Returns whether the run's last write and the read that follows it fit the WARS model.
fn ends_with_wars_trial(run: &Run) -> bool {
    let params = Params::from_config(&run.config);
    run.actions.is_empty()
        && params.writes > 0
        && params.readers == 1
        && params.slow_replica.is_none()
        && !params.sloppy
        && !params.write_back
        && params.anti_entropy.is_none()
        && params.timeout.is_none()
}

/// Returns the replica count and latency model from which to sample trials like this run, or `None`
/// if its ending doesn't fit the WARS model. Only the last write matters: a read that misses it is
/// stale regardless of earlier writes.
pub fn trial_source(run: &Run) -> Option<(u8, LatencyModel)> {
    let params = Params::from_config(&run.config);
    ends_with_wars_trial(run).then_some((params.n, params.model))
}

/// A batch of WARS trials.
#[derive(Debug)]
struct WarsBatch {
    run: Run,
    params: Params,
    study: Study,
}

impl WarsBatch {
    fn new(run: Run) -> Self {
        let params = Params::from_config(&run.config);
        let config = StudyConfig::new(usize::from(params.n), Quorums::All, params.model.delays());
        Self { study: Study::new(config, run.seed), params, run }
    }
}

impl Batch for WarsBatch {
    fn total(&self) -> u64 {
        TRIALS
    }

    fn done(&self) -> u64 {
        self.study.trials()
    }

    fn advance(&mut self, runs: u64) {
        let remaining = TRIALS.saturating_sub(self.done());
        self.study.advance(u32::try_from(runs.min(remaining)).unwrap_or(u32::MAX));
    }

    fn results(&self) -> BatchResults {
        results::build(&self.run, &self.params, &self.study)
    }
}
