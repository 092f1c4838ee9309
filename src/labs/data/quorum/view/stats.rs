//! The numbers under the scene: what N, W, and R cost and guarantee over many runs.

use hb_components::player::playback::Player;
use hb_components::player::snapshot::current_snapshot;
use hb_components::reactive::shared::Shared;
use hb_diagram::scene::{Stat, Tone};
use hb_sim::prose::format_thousands;
use hb_sim::protocol::{Cluster, Status};
use hb_theory::pbs::TrialSet;
use leptos::prelude::*;

use crate::quorum::{Node, Params, Quorum, trial_source};

/// The number of random trials: enough for a standard error of about one percentage point, and few
/// enough to recompute while a slider is dragged.
const TRIALS: usize = 2_000;

/// Returns the numbers for the current run. Those from random trials are left out if the run has
/// faults or repairs, which the trials don't model.
pub(super) fn track(player: Player<Cluster<Quorum>>) -> Memo<Vec<Stat>> {
    let playback = player.playback;
    let snapshot = current_snapshot(player);
    let crashed = Memo::new(move |_| crashed_replicas(&snapshot.read().world));

    // The same trials serve every W, R, and read delay.
    let source = Memo::new(move |_| trial_source(&playback.spec()));
    let trials = Memo::new(move |_| {
        let (n, model) = source.get()?;
        let mut trials = TrialSet::new(n.into(), &model.delays());
        trials.advance(TRIALS);
        Some(Shared::new(trials))
    });

    Memo::new(move |_| {
        let params = Params::from_config(&playback.spec().config);
        let mut stats = vec![match crashed.get() {
            0 => overlap(&params),
            count => Stat::new("Crashed", format!("{count} of {}", params.n), Tone::Red),
        }];
        if let Some(trials) = trials.get() {
            stats.extend([stale_reads(&params, &trials), write_latency(&params, &trials)]);
        }
        stats.push(failures_tolerated(&params));
        stats
    })
}

fn crashed_replicas(world: &Cluster<Quorum>) -> usize {
    let replicas = world.members().iter().filter(|member| matches!(member.state, Node::Replica(_)));
    replicas.filter(|replica| replica.status == Status::Crashed).count()
}

fn overlap(&Params { n, w, r, sloppy, .. }: &Params) -> Stat {
    if w + r <= n {
        Stat::new("W + R ≤ N", "Might not overlap", Tone::Red)
    } else if sloppy {
        Stat::new("Sloppy quorums", "Might not overlap", Tone::Red)
    } else {
        Stat::new("W + R > N", "Must overlap", Tone::Green)
    }
}

fn stale_reads(params: &Params, trials: &TrialSet) -> Stat {
    let delay_ms = params.read_delay.0 as f64 / 1_000.0;
    let fresh = trials.fresh_fraction(params.r.into(), params.w.into(), delay_ms);
    let percent = 100.0 * (1.0 - fresh.value);

    let label = format!("Stale in {} runs", format_thousands(TRIALS as u64));
    if params.w + params.r > params.n {
        Stat::new(label, format!("{percent:.0}%"), Tone::Green)
    } else if percent < 0.1 {
        // "0%" would read as a guarantee.
        Stat::new(label, "under 0.1%", Tone::Red)
    } else {
        Stat::new(label, format!("{percent:.1}%"), Tone::Red)
    }
}

fn write_latency(params: &Params, trials: &TrialSet) -> Stat {
    let mean_ms = trials.mean_write_latency(params.w.into());
    Stat::new("Average write", format!("{mean_ms:.1} ms"), Tone::Ink)
}

fn failures_tolerated(&Params { n, w, r, .. }: &Params) -> Stat {
    Stat::new("Replicas that can fail", format!("{} of {n}", n - w.max(r)), Tone::Ink)
}
