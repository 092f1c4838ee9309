//! The workbench's other settings, events, tasks, and analysis, each behind a tab.

use hb_sim::Parameter;
use hb_sim::timeline::Mark;
use leptos::prelude::*;

use super::shell::GuideFooter;
use crate::controls::fault_palette::FaultPalette;
use crate::controls::parameters::{Location, Parameters};
use crate::controls::targets::Targets;
use crate::dom::{details, focus, query, scroll};
use crate::hydrate::control_group::ControlGroup;
use crate::hydrate::hydration_boundary::HydrationBoundary;
use crate::kit::icon::Icon;
use crate::panels::analysis::{self, BatchIsOpen};
use crate::panels::event_log::EventLog;
use crate::panels::guide::{Guide, TaskList};
use crate::panels::last_run::LastRun;
use crate::panels::validation::ValidationTable;
use crate::player::playback::Playback;
use crate::player::saved_run;
use crate::player::timeline::Interventions;

/// One of the workbench's sections.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Section {
    Settings,
    Events,
    Tasks,
    Analyze,
}

impl Section {
    const ALL: [Self; 4] = [Self::Settings, Self::Events, Self::Tasks, Self::Analyze];

    const fn id(self) -> &'static str {
        match self {
            Self::Settings => "settings-panel",
            Self::Events => "events-panel",
            Self::Tasks => "tasks-panel",
            Self::Analyze => "analyze-panel",
        }
    }

    const fn title(self) -> &'static str {
        match self {
            Self::Settings => "All settings",
            Self::Events => "Events",
            Self::Tasks => "Tasks",
            Self::Analyze => "Analyze",
        }
    }
}

/// The sections, of which at most one is open.
#[derive(Clone, Copy, Debug)]
pub(super) struct Sections {
    open: RwSignal<Option<Section>>,
    batch_is_open: BatchIsOpen,
}

impl Sections {
    /// Creates the sections, with the one that was open in this history entry.
    pub(super) fn new() -> Self {
        let open = RwSignal::new(None::<Section>);
        saved_run::keep_in_entry(
            "section",
            move || open.get().map(Section::id).unwrap_or_default().to_owned(),
            move |saved| open.set(Section::ALL.into_iter().find(|section| section.id() == saved)),
        );

        let batch_is_open = BatchIsOpen::default();
        provide_context(batch_is_open);
        Self { open, batch_is_open }
    }

    /// Returns whether a batch's plots are on screen, which need more room than the other sections.
    pub(super) fn shows_batch(self) -> bool {
        self.open.get() == Some(Section::Analyze) && self.batch_is_open.0.get()
    }

    /// Renders the tabs and the sections. A section's slow parts aren't rendered until it's opened,
    /// so they cost nothing while a slider is dragged.
    pub(super) fn view(
        self,
        guide: Guide,
        marks: Memo<Vec<Mark>>,
        caption: AnyView,
        last_run: LastRun,
    ) -> impl IntoView {
        let playback = guide.playback;
        let is_open = move |section| self.open.get() == Some(section);
        // These stay mounted once opened, so that a batch keeps running while it's closed.
        let has_opened =
            move |section| Memo::new(move |earlier| earlier == Some(&true) || is_open(section));
        let wants_settings = has_opened(Section::Settings);
        let wants_analysis = has_opened(Section::Analyze);

        let settings = view! {
            <Show when=move || wants_settings.get()>
                <Parameters playback />
                <FaultPalette playback targets=Targets::new(playback) />
            </Show>
            {last_run.button()}
        };
        let events = view! {
            <Show when=move || is_open(Section::Events)>
                <Interventions playback marks />
                <div class="lab-events">
                    <h2>"All events, newest first"</h2>
                    <EventLog playback />
                </div>
            </Show>
        };
        let tasks = view! {
            <TaskList guide on_open=Callback::new(move |()| self.return_to_instructions()) />
            <p class="lab-caption">{caption}</p>
            {use_context().map(|GuideFooter(draw)| draw.run(()))}
        };
        let analysis = view! {
            <Show when=move || wants_analysis.get()>{analysis::load(playback)}</Show>
            <ValidationTable playback />
        };

        view! {
            <ControlGroup class="lab-section-tabs tabs" label="More about this lab">
                {Section::ALL.map(|section| self.tab(section))}
            </ControlGroup>
            {self.panel(Section::Settings, settings.into_any())}
            {self.panel(Section::Events, events.into_any())}
            {self.panel(Section::Tasks, tasks.into_any())}
            {self.panel(Section::Analyze, analysis.into_any())}
        }
    }

    /// Shows a setting's control, and gives it the focus.
    pub(super) fn open_setting(self, playback: Playback, setting: &Parameter, is_main: bool) {
        let location = if is_main { Location::Main } else { Location::AllSettings };
        if !is_main {
            self.open.set(Some(Section::Settings));
        }

        let id = location.control_id(playback, setting);
        request_animation_frame(move || {
            let Some(control) = document().get_element_by_id(&id) else { return };
            details::expand_ancestors(&control);
            scroll::to_show(&control.parent_element().unwrap_or_else(|| control.clone()));
            focus::move_to(&control);
        });
    }

    /// Renders the button that opens a section, or closes it again.
    fn tab(self, section: Section) -> AnyView {
        let is_open = move || self.open.get() == Some(section);
        let toggle = move |_| {
            if untrack(is_open) {
                self.open.set(None);
            } else {
                self.open.set(Some(section));
                request_animation_frame(move || {
                    if let Some(panel) = document().get_element_by_id(section.id()) {
                        // Otherwise it would open as far down as the last section was scrolled.
                        if let Some(column) = panel.parent_element() {
                            column.set_scroll_top(0);
                        }
                        scroll::to_show(&panel);
                    }
                });
            }
        };

        view! {
            <button
                type="button"
                aria-controls=section.id()
                aria-expanded=move || is_open().to_string()
                on:click=toggle
            >
                {section.title()}
            </button>
        }
        .into_any()
    }

    fn panel(self, section: Section, content: AnyView) -> AnyView {
        let close = move |_| {
            focus::move_to_selector(&format!("[aria-controls={}]", section.id()));
            self.open.set(None);
        };

        view! {
            <section
                class="lab-section"
                class:is-open=move || self.open.get() == Some(section)
                id=section.id()
                aria-label=section.title()
            >
                <div class="lab-section-title needs-wasm">
                    <h2>{section.title()}</h2>
                    <button
                        type="button"
                        class="quiet"
                        data-icon=Icon::Cross.name()
                        aria-label=format!("Close {}", section.title())
                        on:click=close
                    ></button>
                </div>
                <HydrationBoundary>{content}</HydrationBoundary>
            </section>
        }
        .into_any()
    }

    /// Closes the section, and goes to the task that the reader has just opened.
    fn return_to_instructions(self) {
        self.open.set(None);
        request_animation_frame(|| {
            for scenario in query::all(".lab-scenario") {
                scroll::to_show(&scenario);
            }
            focus::move_to_selector(".lab-prompt, .task-question");
        });
    }
}
