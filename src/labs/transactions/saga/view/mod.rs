//! Visualizations for the `saga` lab: its scene, and the standard protocol views.

use hb_components::controls::quick_actions::QuickActions;
use hb_components::diagrams::cluster;
use hb_components::diagrams::scene::SceneView;
use hb_components::player::figure_config::Figure;
use hb_components::player::playback::{Player, Speed};
use hb_components::player::snapshot::current_snapshot;
use hb_components::widgets::visualizations::Visualization;
use hb_sim::protocol::{Cluster, NodeId, Status, faults};
use hb_sim::{ActionTarget, Micros, QuickAction, Run, World};
use leptos::prelude::*;

use crate::saga::params::{Params, REJECTED_STEP, STEP_KEYS, StepBehavior};
use crate::saga::protocol::{COORDINATOR, step_of};
use crate::saga::{Saga, scene};

/// The value of [`REJECTED_STEP`] that rejects no step. Steps are numbered from 1.
const NO_REJECTED_STEP: usize = 0;

/// Renders the lab with `run` loaded.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<Cluster<Saga>>::open(run);
    let snapshot = current_snapshot(player);
    provide_context(QuickActions {
        steps: Memo::new(move |_| crash_and_restart(&snapshot.get().world)),
        partition_side: Memo::new(|_| None),
    });

    let scene = Visualization::new("scene", "Saga", move || scene_view(player))
        .with_hint("Select a service to make its step fail or succeed.")
        .unmount_when_hidden();
    cluster::view_with(player, caption, [scene])
}

fn scene_view(player: Player<Cluster<Saga>>) -> AnyView {
    let playback = player.playback;
    if use_context::<Figure>().is_some() {
        // A figure's usual pace is too slow for a replay after every selection.
        playback.speed_override.set(Some(Speed::Brief));
    }

    let draw =
        Callback::new(move |canvas| scene::draw(&player.history.get(), playback.at(), canvas));
    let on_select = Callback::new(move |node| {
        untrack(|| {
            playback.edit(toggle_failure(playback.whole_run(), node), false);
            playback.seek(Micros::ZERO);
            playback.play_until(Micros::END);
        });
    });
    let stats = Memo::new(move |_| scene::stats(&player.history.get(), playback.at()));
    view! { <SceneView draw on_select stats /> }.into_any()
}

/// Returns a run in which a service rejects its step, or succeeds if it was set to fail.
fn toggle_failure(mut run: Run, service: NodeId) -> Run {
    let Some(step) = step_of(service) else { return run };
    let was_failing = Params::new(&run.config).is_fatal(step);

    // Another failure could stop the saga before it gets to this step.
    for key in STEP_KEYS {
        if run.config.get(key).is_fatal() {
            run = run.with(key, StepBehavior::Succeeds);
        }
    }
    run.with(REJECTED_STEP, if was_failing { NO_REJECTED_STEP } else { usize::from(step) })
}

/// Returns the buttons that crash and restart the coordinator.
fn crash_and_restart(world: &Cluster<Saga>) -> Vec<QuickAction> {
    let is_down = world.status(COORDINATOR) == Status::Crashed;
    let target = Ok(ActionTarget::Node(COORDINATOR));
    let crash = match world.queue().next_at() {
        _ if is_down => Err("It’s already down. Restart it first."),
        None => Err("Nothing is in progress. Play the run, and crash it partway through."),
        Some(_) => target,
    };
    let restart = if is_down { target } else { Err("It’s already running.") };

    let button = |kind, label, target| QuickAction { kind, label, target, is_suggested: is_down };
    let name = world.protocol().params().coordinator_name();
    vec![
        button(&faults::CRASH, format!("Crash {name}"), crash),
        button(&faults::RESTART, "Restart".to_owned(), restart),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::saga::LAB;
    use crate::saga::protocol::service_node;

    /// Selects services in a run with no car, and returns the compensated steps as digits.
    fn undone_after_selecting(steps: &[u8]) -> i64 {
        let start = Run::scenario(&LAB, "no-car").unwrap();
        let run = steps.iter().fold(start, |run, step| toggle_failure(run, service_node(*step)));
        LAB.engine.metric(&run, "undone").unwrap()
    }

    #[test]
    fn only_the_last_selected_service_fails() {
        assert_eq!(undone_after_selecting(&[1, 2]), 1);
        assert_eq!(undone_after_selecting(&[1, 3]), 21);
    }

    #[test]
    fn selecting_a_failing_service_makes_it_succeed() {
        assert_eq!(undone_after_selecting(&[3]), 0);
        assert_eq!(undone_after_selecting(&[2, 2]), 0);
    }
}
