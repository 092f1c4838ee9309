//! One-tap buttons for a lab's main experiment.

use leptos::prelude::*;

use crate::hydrate::control_group::ControlGroup;
use crate::player::playback::Playback;
use hb_sim::{ActionTarget, QuickAction};

/// Context: a lab's main experiment. Its steps appear below the visualization, and the full list of
/// actions moves to the fault palette. Playback continues after each step.
#[derive(Clone, Copy, Debug)]
pub struct QuickActions {
    /// The steps at the cursor. Their number and kinds must not change.
    pub steps: Memo<Vec<QuickAction>>,
    /// The nodes that “Isolate” and “Rejoin” apply to while a node is selected.
    pub partition_side: Memo<Option<ActionTarget>>,
}

impl QuickActions {
    /// Renders a button for each step. An unavailable one explains why when pressed.
    pub fn view(self, playback: Playback) -> impl IntoView {
        let steps = self.steps.get_untracked().into_iter().enumerate();
        let buttons =
            steps.map(|(index, initial)| self.button(playback, index, initial)).collect_view();

        view! {
            <ControlGroup class="lab-actions lab-quick-actions" label="Experiment">
                {buttons}
            </ControlGroup>
        }
    }

    /// Renders the button for the step at `index`, whose current state is `initial`.
    fn button(self, playback: Playback, index: usize, initial: QuickAction) -> impl IntoView {
        let kind = initial.kind;
        let step = Memo::new(move |_| {
            // The number of steps never changes, so the lookup succeeds.
            self.steps.with(|steps| steps.get(index).unwrap_or(&initial).clone())
        });
        let target = move || step.with(|step| step.target);
        let is_primary = move || step.with(|step| step.is_suggested && step.target.is_ok());

        let on_click = move |_| match untrack(target) {
            Ok(target) => {
                playback.act(kind, target, 0);
                playback.playing.set(true);
            }
            Err(reason) => playback.reject(reason),
        };

        view! {
            <button
                type="button"
                class:lab-primary=is_primary
                data-quick-action=kind.id
                title=move || target().err().unwrap_or(kind.help)
                aria-disabled=move || target().is_err().then_some("true")
                on:click=on_click
            >
                {move || step.get().label}
            </button>
        }
    }
}
