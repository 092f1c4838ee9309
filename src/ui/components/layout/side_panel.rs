//! The workbench's side panel, which follows the
//! [ARIA tabs pattern](https://www.w3.org/WAI/ARIA/apg/patterns/tabs/).

use leptos::ev::KeyboardEvent;
use leptos::prelude::*;

use super::shell::GuideFooter;
use crate::controls::fault_palette::FaultPalette;
use crate::controls::parameters::Parameters;
use crate::controls::targets::Targets;
use crate::dom::browser;
use crate::hydrate::control_group::ControlGroup;
use crate::hydrate::hydration_boundary::HydrationBoundary;
use crate::panels::action_list::ActionList;
use crate::panels::batch_panel::BatchPanel;
use crate::panels::compare::Compare;
use crate::panels::event_log::EventLog;
use crate::panels::guide::{Guide, GuidePanel};
use crate::panels::invariant_list::InvariantList;
use crate::panels::last_run::LastRunButton;
use crate::panels::model_check_panel::ModelCheckPanel;
use crate::panels::validation::ValidationTable;
use crate::widgets::tabs;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Tab {
    Guide,
    Settings,
    Events,
    Analyze,
}

impl Tab {
    const ALL: [Self; 4] = [Self::Guide, Self::Settings, Self::Events, Self::Analyze];

    const fn label(self) -> &'static str {
        match self {
            Self::Guide => "Guide",
            Self::Settings => "Settings",
            Self::Events => "Events",
            Self::Analyze => "Analyze",
        }
    }

    /// Returns the element ID of one of the tab's parts, such as `guide-panel`.
    fn id(self, part: &str) -> String {
        format!("{}-{part}", self.label().to_ascii_lowercase())
    }
}

/// The four tabs and their panels.
#[component]
pub(super) fn SidePanel(guide: Guide, targets: Targets, caption: AnyView) -> impl IntoView {
    let playback = guide.playback;
    let footer = use_context::<GuideFooter>();
    let selected = RwSignal::new(Tab::Guide);

    // A link can open a comparison, and a presenter can open a prediction.
    Effect::new(move |_| {
        if !playback.compare.read().is_empty() {
            selected.set(Tab::Analyze);
        }
    });
    Effect::new(move |_| {
        if guide.is_predicting() {
            selected.set(Tab::Guide);
        }
    });

    view! {
        <div class="lab-side">
            <ControlGroup class="lab-tabs" label="Side panel">
                <div role="tablist">
                    {Tab::ALL.map(|tab| view! { <TabButton tab selected /> }).collect_view()}
                </div>
            </ControlGroup>
            <TabPanel tab=Tab::Guide selected>
                <GuidePanel guide />
                <HydrationBoundary>
                    <InvariantList playback />
                </HydrationBoundary>
                <p class="lab-caption">{caption}</p>
                {footer.map(|GuideFooter(draw)| draw.run(()))}
                <LastRunButton playback />
            </TabPanel>
            <TabPanel tab=Tab::Settings selected>
                <FaultPalette playback targets />
                <Parameters playback />
            </TabPanel>
            <TabPanel tab=Tab::Events selected>
                <ActionList playback />
                <div class="lab-events">
                    <EventLog playback />
                </div>
            </TabPanel>
            <TabPanel tab=Tab::Analyze selected>
                <Compare playback />
                <BatchPanel playback />
                <ModelCheckPanel playback />
                <ValidationTable playback />
            </TabPanel>
        </div>
    }
}

/// The button that selects a tab. Only the selected one is in the page's tab order.
#[component]
fn TabButton(tab: Tab, selected: RwSignal<Tab>) -> impl IntoView {
    let on_key = move |event: KeyboardEvent| {
        let index = tabs::index_after(&event, tab as usize, Tab::ALL.len());
        if let Some(next) = index.and_then(|index| Tab::ALL.get(index).copied()) {
            event.prevent_default();
            // The player uses the same keys.
            event.stop_propagation();
            selected.set(next);
            browser::focus_selector(&format!("#{}", next.id("tab")));
        }
    };

    view! {
        <button
            type="button"
            role="tab"
            id=tab.id("tab")
            aria-controls=tab.id("panel")
            aria-selected=move || (selected.get() == tab).to_string()
            tabindex=move || (selected.get() != tab).then_some("-1")
            on:click=move |_| selected.set(tab)
            on:keydown=on_key
        >
            {tab.label()}
        </button>
    }
}

/// A tab's content. It stays mounted, so a batch keeps running while another tab is selected.
#[component]
fn TabPanel(tab: Tab, selected: RwSignal<Tab>, children: Children) -> impl IntoView {
    view! {
        <div
            class="lab-panel"
            class:is-selected=move || selected.get() == tab
            role="tabpanel"
            id=tab.id("panel")
            aria-labelledby=tab.id("tab")
        >
            <HydrationBoundary>{children()}</HydrationBoundary>
        </div>
    }
}
