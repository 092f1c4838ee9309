//! The workbench: a title row, one large visualization with its controls, and a side panel.

use leptos::prelude::*;

use super::print::PrintFooter;
use super::side_panel::SidePanel;
use crate::controls::actions::UndoButton;
use crate::controls::parameters::MainControls;
use crate::controls::selection::ActionBar;
use crate::controls::targets::Targets;
use crate::dom::menus;
use crate::dom::scroll_anchor::anchor_controls;
use crate::hydrate::control_group::ControlGroup;
use crate::hydrate::hydration_boundary::HydrationBoundary;
use crate::panels::export::ShareMenu;
use crate::panels::guide::{Guide, ScenarioMenu};
use crate::panels::presenter::PresenterTools;
use crate::panels::share::{Note, Notices, open_requested_runs};
use crate::player::announcer::Announcer;
use crate::player::playback::Playback;
use crate::player::playback_driver;
use crate::player::player_bar::{PlayerBar, ShowResultButton};
use crate::player::shortcuts::{Focus, KeyboardShortcuts, handle_key};
use crate::site::full_screen::{FullScreen, FullScreenButton, PresentationButtons};
use crate::widgets::inspector::Inspector;
use crate::widgets::outcome::OutcomeLine;
use crate::widgets::visualizations::{Stage, Visualization};

/// A lab with all of its visualizations, controls, and panels.
#[component]
pub(super) fn Workbench(
    playback: Playback,
    caption: AnyView,
    visualizations: Vec<Visualization>,
) -> impl IntoView {
    playback_driver::drive(playback);
    let full_screen = FullScreen::new();
    open_requested_runs(playback, Some(full_screen));
    anchor_controls(full_screen.element);
    menus::auto_dismiss();

    let lab = playback.lab;
    let guide = Guide::new(playback);
    provide_context(guide.question);
    let targets = Targets::new(playback);
    let stage = Stage::new(playback, visualizations.clone());

    let ids = lab.key_parameters.iter().map(|id| (*id).to_owned()).collect();
    let player = move || {
        if lab.has_timeline {
            view! { <PlayerBar playback /> }.into_any()
        } else {
            view! { <ShowResultButton playback /> }.into_any()
        }
    };

    view! {
        <section
            class="lab workbench"
            class:lab-fullscreen=move || full_screen.is_active()
            class:is-presenting=move || full_screen.is_minimal()
            class:is-asking=move || guide.is_predicting()
            node_ref=full_screen.element
            id=format!("lab-{}", lab.id)
            data-lab=lab.id
            aria-labelledby=title_id(playback)
            on:keydown=move |event| handle_key(playback, full_screen, &event, Focus::Lab)
            on:focusout=move |event| full_screen.trap_focus(&event)
        >
            <HydrationBoundary>
                <Header guide full_screen />
            </HydrationBoundary>
            <HydrationBoundary>
                <Notices playback />
                <Note playback />
            </HydrationBoundary>
            <div class="lab-main">
                <div class="lab-display">
                    <HydrationBoundary>
                        <OutcomeLine playback />
                    </HydrationBoundary>
                    <HydrationBoundary>{stage.view()}</HydrationBoundary>
                </div>
                <HydrationBoundary>
                    <ControlGroup class="lab-action-row" label="Actions">
                        {stage.hint()}
                        <ActionBar playback targets />
                    </ControlGroup>
                    <Inspector />
                </HydrationBoundary>
                <HydrationBoundary>
                    <MainControls playback ids visualizations />
                </HydrationBoundary>
                <HydrationBoundary>{player()}</HydrationBoundary>
                <HydrationBoundary>{stage.options()}</HydrationBoundary>
                <HydrationBoundary>
                    <PrintFooter playback />
                </HydrationBoundary>
            </div>
            <HydrationBoundary>
                <SidePanel guide targets caption />
            </HydrationBoundary>
            <HydrationBoundary>
                <Announcer playback />
                <KeyboardShortcuts playback full_screen />
            </HydrationBoundary>
        </section>
    }
}

/// The lab's title and the commands that apply to the whole run.
#[component]
fn Header(guide: Guide, full_screen: FullScreen) -> impl IntoView {
    let playback = guide.playback;
    view! {
        <header class="lab-head">
            <div class="lab-heading">
                <h1 class="lab-title" id=title_id(playback) tabindex="-1">
                    {playback.lab.title}
                </h1>
                <p class="lab-question">{playback.lab.question}</p>
            </div>
            <ControlGroup class="lab-scenario" label="Run">
                <ScenarioMenu guide />
                <UndoButton playback />
                <button type="button" data-command="reset" on:click=move |_| playback.reset()>
                    "Reset"
                </button>
            </ControlGroup>
            <ControlGroup class="lab-tools" label="Share and present">
                <ShareMenu playback />
                <PresenterTools guide full_screen />
                <PresentationButtons full_screen />
                <FullScreenButton full_screen />
            </ControlGroup>
        </header>
    }
}

fn title_id(playback: Playback) -> String {
    format!("lab-{}-title", playback.lab.id)
}
