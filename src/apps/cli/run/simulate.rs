//! Simulates a run with many seeds in parallel.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::ops::Range;
use std::thread;

use hb_sim::{InvariantStatus, Run, cast};

use crate::output::CliError;

/// The combined results of many runs. They don't depend on how the runs were divided among threads.
#[derive(Debug, Default)]
pub struct RunResults {
    /// The values of each metric in seed order, skipping runs that produced none.
    pub samples: Vec<Vec<f64>>,
    /// The violated invariants, by ID.
    pub violations: BTreeMap<&'static str, ViolationStats>,
    /// How many runs didn't test an invariant that applies, by ID.
    pub untested: BTreeMap<&'static str, u64>,
}

/// The violations of one invariant.
#[derive(Debug)]
pub struct ViolationStats {
    /// The number of runs that violated it.
    pub runs: u64,
    /// The seed of the first such run.
    pub first_seed: u64,
    /// A description of the violation in that run.
    pub message: String,
}

/// Simulates `run` with `runs` consecutive seeds, starting from its own.
pub fn run_seeds(run: &Run, runs: u64) -> Result<RunResults, CliError> {
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let threads = cast::<u64>(cores).min(runs).max(1);
    let per_thread = runs.div_ceil(threads);

    thread::scope(|scope| {
        let handles: Vec<_> = (0..threads)
            .map(|index| index * per_thread..((index + 1) * per_thread).min(runs))
            .map(|offsets| scope.spawn(move || run_range(run, offsets)))
            .collect();

        let mut merged = RunResults::default();
        for handle in handles {
            let results = handle
                .join()
                .ok()
                .ok_or_else(|| CliError("a run panicked; this is a bug".to_owned()))?;
            merged.merge(results);
        }
        Ok(merged)
    })
}

/// Simulates the runs at the given offsets from the first seed.
fn run_range(run: &Run, offsets: Range<u64>) -> RunResults {
    let mut results = RunResults::default();
    for offset in offsets {
        results.merge(run_once(&Run { seed: run.seed.wrapping_add(offset), ..run.clone() }));
    }
    results
}

fn run_once(run: &Run) -> RunResults {
    let metric_ids: Vec<&str> = run.lab.metrics.iter().map(|metric| metric.id).collect();
    let samples = (run.lab.engine.exact_metrics)(run, &metric_ids).into_iter().map(Vec::from_iter);
    let mut results = RunResults { samples: samples.collect(), ..RunResults::default() };

    let history = (run.lab.engine.history)(run);
    for verdict in history.verdicts() {
        if let Some((_, violation)) = &verdict.violation {
            let message = violation.sentence.clone();
            let stats = ViolationStats { runs: 1, first_seed: run.seed, message };
            results.violations.insert(verdict.id, stats);
        } else if verdict.status_at(history.end()) == InvariantStatus::NotTested {
            results.untested.insert(verdict.id, 1);
        }
    }
    results
}

impl RunResults {
    /// Appends the results of later seeds.
    fn merge(&mut self, other: Self) {
        self.samples.resize_with(self.samples.len().max(other.samples.len()), Vec::new);
        for (samples, more) in self.samples.iter_mut().zip(other.samples) {
            samples.extend(more);
        }

        for (id, runs) in other.untested {
            *self.untested.entry(id).or_default() += runs;
        }

        for (id, more) in other.violations {
            match self.violations.entry(id) {
                Entry::Occupied(mut entry) => entry.get_mut().runs += more.runs,
                Entry::Vacant(entry) => {
                    entry.insert(more);
                }
            }
        }
    }
}
