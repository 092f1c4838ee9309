//! The benchmark cases. Those whose cost per unit can grow run at several sizes.

use std::error::Error;
use std::hint::black_box;

use hb_design::DesignChallenge;
use hb_labs::raft::{self, Raft, params};
use hb_service_sim::{DesignFile, Scope};
use hb_sim::model_check::{CheckStatus, Limits};
use hb_sim::protocol::Cluster;
use hb_sim::specs::SPECS;
use hb_sim::{Action, History, Micros, Random, Run, World};
use hb_theory::hashing::{Node, NodeFilter, Placer, Popularity, Ring, Scheme};
use hb_theory::pbs::{self, Quorums, Study, StudyConfig};

use crate::clock;
use crate::replicate::{LAB, Replicate};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// How many times each case is measured.
const MEASUREMENTS: usize = 3;
/// The least time that a measurement should cover, because the CPU clock ticks only every 4 ms.
const MIN_MILLISECONDS: f64 = 100.0;
/// The most times that a fast workload is repeated to fill [`MIN_MILLISECONDS`].
const MAX_ITERATIONS: f64 = 200.0;
/// The number of random seeks in a history.
const SEEKS: u64 = 200;

/// A workload, and the sizes at which to measure it.
pub struct Case {
    /// The display name.
    pub name: &'static str,
    /// The unit being counted.
    pub unit: &'static str,
    /// The workload sizes, smallest first.
    pub sizes: &'static [u64],
    /// Runs the workload at the given size.
    run: fn(u64) -> Result<Measurement>,
}

/// The result of running a workload.
struct Measurement {
    /// The amount of work done, in the case's unit.
    count: u64,
    milliseconds: f64,
    /// Other measurements, by their names in the JSON output.
    extras: Vec<(&'static str, f64)>,
}

/// All benchmark cases.
pub const ALL: &[Case] = &[
    // First, so that no other case has grown the process's memory.
    Case {
        name: "service simulator, baseline design",
        unit: "requests",
        sizes: &[100_000, 1_000_000],
        run: services,
    },
    Case {
        name: "grading the ticket sale's stages 1 to 3, a passing design on every seed",
        unit: "grades",
        sizes: &[1, 2, 3],
        run: grading,
    },
    Case {
        name: "Raft lab, 5 servers, one write every 50 ms, no history",
        unit: "simulated seconds",
        sizes: &[1_000],
        run: |size| Ok(raft(size)),
    },
    Case {
        name: "random seeks in a Raft lab history of N events (200 seeks)",
        unit: "seeks",
        sizes: &[10_000, 100_000],
        run: |size| Ok(raft_seeks(size)),
    },
    Case {
        name: "5-node protocol, one write every 50 ms, no history",
        unit: "messages",
        sizes: &[200_000],
        run: |size| Ok(without_history(size)),
    },
    Case {
        name: "same, with full history",
        unit: "events",
        sizes: &[100_000, 1_000_000],
        run: |size| Ok(with_history(size)),
    },
    Case {
        name: "random seeks in a history of N events (200 seeks)",
        unit: "seeks",
        sizes: &[10_000, 100_000],
        run: |size| Ok(seeks(size)),
    },
    Case {
        name: "PBS trials, N = 3, R = W = 1, LNKD-DISK",
        unit: "trials",
        sizes: &[500_000],
        run: trials,
    },
    Case {
        name: "ring lookups, 100 nodes with 160 virtual nodes each",
        unit: "lookups",
        sizes: &[2_000_000],
        run: |size| Ok(lookups(size)),
    },
    Case {
        name: "key placement on that ring, in batches of 20,000",
        unit: "keys",
        sizes: &[100_000, 1_000_000],
        run: |size| Ok(placements(size)),
    },
    Case {
        name: "LamportMutex state search, 3 processes, clock limits 4 and 5",
        unit: "states",
        sizes: &[4, 5],
        run: |clock| states("lamport-mutex", "clock", clock),
    },
    Case {
        name: "TwoPhase state search, 7 and 8 resource managers",
        unit: "states",
        sizes: &[7, 8],
        run: |managers| states("two-phase", "managers", managers),
    },
    Case {
        name: "Raft lab state search, 3 servers, N states",
        unit: "states",
        sizes: &[50_000],
        run: raft_states,
    },
];

/// Runs a case three times and returns the best time as a JSON line. Extra values are the maximum
/// of the three, since memory only grows on the first run.
///
/// # Errors
///
/// Returns an error if the case can't be set up.
pub fn measure(case: &Case, size: u64) -> Result<String> {
    let mut best = measure_mean(case, size)?;
    for _ in 1..MEASUREMENTS {
        let repeat = measure_mean(case, size)?;
        best.milliseconds = best.milliseconds.min(repeat.milliseconds);
        for ((_, max), (_, value)) in best.extras.iter_mut().zip(repeat.extras) {
            *max = max.max(value);
        }
    }

    let per_second = best.count as f64 / (best.milliseconds / 1_000.0).max(1e-9);
    let mut line = serde_json::json!({
        "case": case.name,
        "size": size,
        "of": case.unit,
        "count": best.count,
        "milliseconds": best.milliseconds,
        "per_second": per_second,
    });
    for (name, value) in best.extras {
        line[name] = value.into();
    }
    Ok(line.to_string())
}

/// Runs a case once, or repeats it and takes the mean if it finishes within a few clock ticks.
fn measure_mean(case: &Case, size: u64) -> Result<Measurement> {
    let mut result = (case.run)(size)?;
    let mut iterations = 1.0;
    while result.milliseconds < MIN_MILLISECONDS && iterations < MAX_ITERATIONS {
        result.milliseconds += (case.run)(size)?.milliseconds;
        iterations += 1.0;
    }

    result.milliseconds /= iterations;
    Ok(result)
}

/// Measures the CPU time of `work`, which returns how many units it did.
fn timed(work: impl FnOnce() -> u64) -> Measurement {
    let start = clock::cpu_time();
    let count = work();
    Measurement { count, milliseconds: clock::cpu_time() - start, extras: Vec::new() }
}

/// Grades the first reference solution of a stage, counting from 1.
fn grading(stage: u64) -> Result<Measurement> {
    let file = include_str!("../../../content/design-challenges/ticket-sale.toml");
    let challenge = DesignChallenge::from_toml("ticket-sale", file)?;
    let stage = usize::try_from(stage - 1)?;
    let design = &challenge.stages[stage].solutions[0].design;

    let start = clock::cpu_time();
    black_box(hb_design::grade(&challenge, stage, design, &mut |_| ())?);
    Ok(Measurement { count: 1, milliseconds: clock::cpu_time() - start, extras: Vec::new() })
}

/// Simulates about this many requests. `baseline.py` is the same model in SimPy.
fn services(requests: u64) -> Result<Measurement> {
    /// The baseline design's traffic, in requests per second.
    const RATE: u64 = 700;

    let file = include_str!("../../../content/example-designs/baseline.toml");
    let mut design_file = DesignFile::from_toml(file, &|_| Ok(Vec::new()))?;
    design_file.workload.duration = Micros::from_secs(requests.div_ceil(RATE));

    let mut simulation = design_file.start(1)?;

    let mut result = timed(|| simulation.run().total(Scope::Overall).succeeded);
    result.extras.push(("process_megabytes", clock::memory_used() / 1e6));
    Ok(result)
}

/// Returns a run of the [`Replicate`] protocol that lasts at least `length` microseconds.
fn replicate_run(length: u64) -> Run {
    let mut run = Run::new(&LAB);
    // The parameter's range is one day, and no case exceeds that.
    let _within = run.config.set("length", Micros(length).signed());
    run
}

fn raft_run() -> Run {
    let run = Run::new(&raft::LAB);
    let run = Run { actions: Vec::new(), ..run };
    run.with(params::SERVERS, 5)
        .with(params::WRITES, Micros::from_millis(50))
        .with(params::HEARTBEAT, Micros::from_millis(100))
}

/// Runs Raft as the lab does, but without recording history.
fn raft(seconds: u64) -> Measurement {
    let run = raft_run();
    let end = Micros::from_secs(seconds);

    let mut messages = 0;
    let mut result = timed(|| {
        let mut world = Cluster::<Raft>::start(&run.config, run.seed);
        while let Some(at) = world.step() {
            if at >= end {
                break;
            }
        }
        messages = world.messages_sent();
        seconds
    });

    let elapsed_seconds = result.milliseconds / 1_000.0;
    result.extras.push(("messages_per_second", f64::from(messages) / elapsed_seconds));
    result
}

fn raft_seeks(events: u64) -> Measurement {
    let mut run = raft_run();
    // A late action keeps the run going until then.
    run.add_action(Action::on_node(3_600_000, "restart", 3));
    let limit = usize::try_from(events).unwrap_or(usize::MAX);
    measure_seeks(&History::<Cluster<Raft>>::simulate_with_limit(&run, limit))
}

/// Runs [`Replicate`] until it has sent this many messages, at 160 per simulated second.
fn without_history(messages: u64) -> Measurement {
    let run = replicate_run(0);
    timed(|| {
        let mut world = Cluster::<Replicate>::start(&run.config, run.seed);
        while u64::from(world.messages_sent()) < messages {
            if world.step().is_none() {
                break;
            }
        }
        u64::from(world.messages_sent())
    })
}

/// Records a run of [`Replicate`] that has about this many events.
fn history(events: u64) -> History<Cluster<Replicate>> {
    /// The events that the workload produces per simulated second.
    const EVENT_RATE: u64 = 180;

    let run = replicate_run(events * 1_000_000 / EVENT_RATE);
    History::simulate_with_limit(&run, usize::MAX)
}

fn with_history(events: u64) -> Measurement {
    let before = clock::memory_used();
    let start = clock::cpu_time();
    let history = black_box(history(events));
    let milliseconds = clock::cpu_time() - start;

    let count = history.entries().len() as u64;
    // Zero if memory allocated by an earlier case was reused.
    let bytes = (clock::memory_used() - before) / count as f64;
    let entry = size_of_val(history.entries()) as f64 / count as f64;
    Measurement {
        count,
        milliseconds,
        extras: vec![("bytes_taken_each", bytes), ("bytes_of_an_entry", entry)],
    }
}

fn seeks(events: u64) -> Measurement {
    measure_seeks(&history(events))
}

fn measure_seeks<W: World>(history: &History<W>) -> Measurement {
    let mut rng = Random::from_seed(1);
    let mut worst: f64 = 0.0;
    let mut total = 0.0;
    for _ in 0..SEEKS {
        let at = Micros(rng.below(history.end().0));

        let start = clock::now();
        black_box(history.world_at(at));
        let elapsed = clock::now() - start;

        worst = worst.max(elapsed);
        total += elapsed;
    }

    Measurement { count: SEEKS, milliseconds: total, extras: vec![("worst_milliseconds", worst)] }
}

fn trials(count: u64) -> Result<Measurement> {
    let model = pbs::model("lnkd-disk").ok_or("no latency model named lnkd-disk")?;
    let config = StudyConfig::new(3, Quorums::One { r: 1, w: 1 }, model.delays());
    let mut study = Study::new(config, 1);
    let trials = u32::try_from(count)?;

    Ok(timed(|| {
        study.advance(trials);
        count
    }))
}

fn ring() -> Ring {
    let nodes: Vec<Node> = (0..100).map(Node::new).collect();
    Ring::new(&nodes, 160, 1)
}

fn lookups(count: u64) -> Measurement {
    let ring = ring();
    timed(|| {
        for key in 0..count {
            black_box(ring.owner(ring.hash(key), NodeFilter::Up));
        }
        count
    })
}

fn placements(keys: u64) -> Measurement {
    let ring = ring();
    let count = u32::try_from(keys).unwrap_or(u32::MAX);
    let mut placer = Placer::new(Scheme::Ring, &ring, count, Popularity::Uniform);

    let mut longest: f64 = 0.0;
    let mut result = timed(|| {
        loop {
            let start = clock::now();
            let finished = placer.advance(20_000);
            longest = longest.max(clock::now() - start);
            if finished {
                return keys;
            }
        }
    });

    result.extras.push(("longest_slice_milliseconds", longest));
    result
}

/// Explores a specification's full state space with one parameter overridden.
fn states(id: &str, parameter: &str, value: u64) -> Result<Measurement> {
    let spec = SPECS.iter().find(|lab| lab.id == id).ok_or("no such specification")?;
    let mut run = Run::new(spec);
    run.config.set(parameter, value.cast_signed()).map_err(|error| format!("{error:?}"))?;
    search(run, spec.limits)
}

/// Model checks a Raft election that has no invariant violation, as the lab does.
fn raft_states(limit: u64) -> Result<Measurement> {
    let run = Run { actions: Vec::new(), ..Run::new(&raft::LAB) };
    let limits = Limits { states: usize::try_from(limit)?, ..raft::LAB.limits };
    search(run.with(params::SERVERS, 3), limits)
}

/// Model checks a run from the point at which all of its nodes have started.
fn search(mut run: Run, limits: Limits) -> Result<Measurement> {
    /// Each node starts in its own microsecond, so all have started by this time.
    const AFTER_STARTUP: Micros = Micros(100);
    /// The number of states to explore between checks of the search's status.
    const STATES_PER_BATCH: usize = 1_000;

    let start_search = run.lab.model_checker.ok_or("the lab has no model checker")?;
    run.cursor = AFTER_STARTUP;

    Ok(timed(|| {
        let mut search = start_search(&run, None, limits);
        while search.status() == CheckStatus::Searching {
            search.advance(STATES_PER_BATCH);
        }
        search.states() as u64
    }))
}
