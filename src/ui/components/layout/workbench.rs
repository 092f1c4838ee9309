//! The workbench: one large visualization, and a column of controls beside or below it.

use crate::dom::tab;
use hb_sim::origin::{Origin, Place};
use hb_sim::{Micros, Run, link};
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::address;
use super::changes::Changes;
use super::main_controls::{self, MainControls};
use super::print::PrintFooter;
use super::sections::Sections;
use super::title::TitleBar;
use crate::controls::actions::UndoButton;
use crate::controls::selection::SelectionMenu;
use crate::dom::scroll_anchor::anchor_controls;
use crate::dom::{focus, query};
use crate::hydrate::control_group::ControlGroup;
use crate::hydrate::hydration_boundary::HydrationBoundary;
use crate::kit::icon::Icon;
use crate::kit::popover::{self, Popover};
use crate::panels::export::ShareMenu;
use crate::panels::guide::{
    Assumptions, Guide, Instructions, OwnRunButton, ScenarioMenu, TaskStatus,
};
use crate::panels::invariant_list::InvariantList;
use crate::panels::last_run::LastRun;
use crate::panels::presenter::PresenterTools;
use crate::panels::share::{Note, Notices};
use crate::player::announcer::Announcer;
use crate::player::playback::Playback;
use crate::player::player_bar::{PlayerBar, PlayerCommands, ShowResultButton};
use crate::player::shortcuts::{Focus, KeyboardShortcuts, handle_key};
use crate::player::timeline::{SkippedFaults, marks_so_far};
use crate::player::{playback_driver, saved_run};
use crate::reactive::drag_state::DragState;
use crate::site::full_screen::{FullScreen, FullScreenButton, PresentationButtons};
use crate::widgets::outcome::OutcomeLine;
use crate::widgets::visualizations::{Stage, Visualization};
use hb_route::Route;

/// A lab with all of its visualizations, controls, and panels.
#[component]
pub(super) fn Workbench(
    playback: Playback,
    caption: AnyView,
    visualizations: Vec<Visualization>,
) -> impl IntoView {
    playback_driver::drive(playback);
    let full_screen = FullScreen::new();
    anchor_controls(full_screen.element);
    playback.follow_controls(move || Micros::ZERO..result_time(playback));

    let lab = playback.lab;
    let guide = Guide::new(playback);
    let start = guide.start;
    provide_context(guide.question);
    provide_context(start);
    address::sync(playback, start, full_screen);
    keep_for_return(guide);

    let marks = marks_so_far(playback);
    let stage = Stage::new(playback, visualizations);
    let controls = MainControls::track(guide, stage);
    let sections = Sections::new();
    let last_run = LastRun::start(playback);
    let changes = Changes::new(guide, controls, sections);

    let lesson = move || {
        let step = start.place.get().filter(Place::is_step);
        step.map_or_else(|| Route::Lesson(lab.id).url(), |step| step.url)
    };
    let way_back = move || {
        let Place { name, url, .. } = start.place.get()?;
        Some(view! {
            <a class="lab-origin" data-icon=Icon::ChevronLeft.name() href=url>
                {format!("Back to {name}")}
            </a>
        })
    };
    // A link's note comes first. One that the reader writes follows the controls, and moves none.
    let note_leads =
        Memo::new(move |_| !playback.received_note.read().is_empty() || full_screen.is_minimal());
    let note = move |leads| view! { <Note playback leads /> };
    let player = move || {
        if lab.has_timeline {
            view! { <PlayerBar playback marks can_step=true /> }.into_any()
        } else {
            view! { <ShowResultButton playback /> }.into_any()
        }
    };

    // The stylesheet could work out `shows-picture` and `shows-batch` with `:has()`, but Chromium
    // would then restyle the whole workbench on each step of a slider.
    view! {
        <section
            class="lab lab-layout workbench"
            class:lab-fullscreen=move || full_screen.is_active()
            class:is-presenting=move || full_screen.is_minimal()
            class:shows-picture=move || stage.selected().is_some_and(|view| view.is_picture)
            class:shows-batch=move || sections.shows_batch()
            class:is-asking=move || guide.is_predicting()
            class:is-voting=move || full_screen.is_minimal() && guide.question.is_open(playback)
            node_ref=full_screen.element
            id=format!("lab-{}", lab.id)
            data-lab=lab.id
            aria-labelledby=title_id(playback)
            on:keydown=move |event| handle_key(playback, full_screen, &event, Focus::Lab)
            on:focusout=move |event| full_screen.trap_focus(&event)
        >
            <TitleBar id=title_id(playback) title=lab.title.to_owned() place=start.place>
                <button
                    type="button"
                    class="skip"
                    on:click=|_| focus::move_to_selector(".lab-stage")
                >
                    "Skip to the diagram"
                </button>
                <p class="lab-modes segmented">
                    <a href=lesson>"Lesson"</a>
                    <span aria-current="page">"Lab"</span>
                </p>
            </TitleBar>
            <div class="lab-column">
                <HydrationBoundary>
                    {move || note_leads.get().then(|| note(true))} {way_back} <Notices playback />
                    <ControlGroup class="menu-heading lab-scenario" label="Run">
                        <ScenarioMenu guide />
                        {changes.summary()}
                    </ControlGroup> <Instructions guide />
                </HydrationBoundary>
                <HydrationBoundary>{main_controls::view(guide, controls)}</HydrationBoundary>
                // Whatever comes and goes with the reader's input follows the controls.
                <HydrationBoundary>
                    {move || (!note_leads.get()).then(|| note(false))} <TaskStatus guide />
                    <OwnRunButton playback /> {changes.labels()} {changes.list()}
                    <div class="lab-checks">
                        <SkippedFaults playback marks />
                        <InvariantList playback />
                        {changes.scenario_line()}
                        {stage.legend()}
                        <Assumptions guide />
                    </div> {stage.hint()}
                </HydrationBoundary>
                <HydrationBoundary>
                    {sections.view(guide, marks, caption, last_run)}
                </HydrationBoundary>
            </div>
            <div class="lab-card">
                <div class="lab-headline">
                    <HydrationBoundary>
                        <OutcomeLine playback />
                    </HydrationBoundary>
                </div>
                <div class="lab-display">
                    <HydrationBoundary>{stage.view()} {stage.hint()}</HydrationBoundary>
                    <HydrationBoundary>
                        <SelectionMenu playback />
                        {last_run.offer()}
                    </HydrationBoundary>
                    <HydrationBoundary>{player()}</HydrationBoundary>
                </div>
            </div>
            <HydrationBoundary>
                <Toolbar guide stage full_screen />
                <PrintFooter playback />
            </HydrationBoundary>
            <HydrationBoundary>
                <Announcer playback />
                <KeyboardShortcuts playback full_screen />
            </HydrationBoundary>
        </section>
    }
}

/// Returns the time at which to show the result of a changed setting: where the reader has paused,
/// or else where playback was heading.
fn result_time(playback: Playback) -> Micros {
    if playback.playing.get() {
        playback.watch_time.get().filter(|at| *at > playback.at()).unwrap_or(Micros::END)
    } else {
        playback.run().cursor
    }
}

/// Keeps the reader's run, note, and task for a return from the lesson, however they go there.
fn keep_for_return(guide: Guide) {
    let drag = DragState::watch();
    Effect::new(move |previous: Option<()>| {
        if previous.is_none() {
            untrack(|| resume(guide));
        }
        drag.throttled(|| keep(guide));
    });
}

fn keep(guide: Guide) {
    let playback = guide.playback;
    let run = playback.paused_run();
    let note = playback.note.get();
    let task = guide.unfinished_task().unwrap_or_default();
    tab::write_text(&task_key(playback), &task);
    tab::write_text(&received_key(playback), &playback.received_link().unwrap_or_default());

    if run.same_inputs(&Run::initial(playback.lab)) && note.is_empty() && task.is_empty() {
        return saved_run::keep_workbench(playback.lab.id, "");
    }

    // The lesson adds the step that the reader comes back from.
    let scenario = guide.start.scenario().map(|scenario| scenario.id);
    let link = link::encode_with_note(&run, &note);
    let link = link::with_field(&link, "view", &playback.visualization.get());
    saved_run::keep_workbench(playback.lab.id, &Origin { scenario, place: None }.append_to(&link));
}

/// Restores what the link from the lesson lacks, if the reader has come back from there: their task,
/// and the run as they received it.
fn resume(guide: Guide) {
    let is_from_lesson = guide.start.place.get().is_some_and(|place| place.is_step());
    if let Some(task) = tab::take_text(&task_key(guide.playback)).filter(|_| is_from_lesson) {
        guide.resume_task(&task);
    }

    // The lesson links to the run that was kept, if there is one.
    let playback = guide.playback;
    let is_kept_run = is_from_lesson
        && playback.received_run.read().is_none()
        && saved_run::kept_workbench(playback.lab.id).is_some();
    if let Some(link) = tab::take_text(&received_key(playback)).filter(|_| is_kept_run) {
        playback.set_received_link(Some(&link));
    }
}

fn received_key(playback: Playback) -> String {
    format!("received {}", playback.lab.id)
}

fn task_key(playback: Playback) -> String {
    format!("task {}", playback.lab.id)
}

/// The commands that apply to the whole run. On a phone, the view and Undo lead the menu instead.
#[component]
fn Toolbar(guide: Guide, stage: Stage, full_screen: FullScreen) -> impl IntoView {
    let playback = guide.playback;
    let player_commands = playback.lab.has_timeline.then(|| view! { <PlayerCommands playback /> });

    view! {
        <ControlGroup class="toolbar lab-toolbar" label="View, undo, and share">
            {stage.menu()}
            <UndoButton playback />
            <ShareMenu playback stage />
            <PresenterTools guide full_screen />
            <PresentationButtons full_screen />
            <Show when=move || full_screen.is_presenting()>
                <FullScreenButton full_screen />
            </Show>
            <button
                type="button"
                class="quiet"
                data-command="more"
                data-icon=Icon::More.name()
                aria-label="More commands"
                title="More commands"
                popovertarget="lab-more"
            ></button>
            <Popover id="lab-more" title="More commands">
                <div class="rows lab-phone-commands" on:change=|_| popover::close()>
                    {stage.menu()}
                    <UndoButton playback />
                </div>
                <div class="rows" on:click=|_| popover::close()>
                    <button
                        type="button"
                        data-command="reset"
                        data-press="once"
                        on:click=move |_| playback.reset()
                    >
                        "Reset the run"
                    </button>
                    <button type="button" on:click=|_| request_animation_frame(open_share)>
                        "Save to notebook…"
                    </button>
                    <Show when=move || !full_screen.is_presenting()>
                        <FullScreenButton full_screen />
                    </Show>
                </div>
                {player_commands}
                <div class="rows">
                    <button type="button" data-report="">
                        "Report a problem"
                    </button>
                </div>
            </Popover>
        </ControlGroup>
    }
}

/// Opens Share from its own button, which the popover is placed beside.
fn open_share() {
    for button in query::all(".lab-toolbar [popovertarget=lab-share]") {
        button.unchecked_ref::<HtmlElement>().click();
    }
}

fn title_id(playback: Playback) -> String {
    format!("lab-{}-title", playback.lab.id)
}
