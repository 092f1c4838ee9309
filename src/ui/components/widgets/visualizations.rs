//! A lab's visualizations and the menu that switches between them.

use leptos::prelude::*;

use crate::hydrate::hydration_boundary::HydrationBoundary;
use crate::kit::menu::{Menu, MenuItem};
use crate::player::playback::Playback;

/// One view of a run, ready to render.
#[derive(Clone, Debug)]
pub struct Visualization {
    /// The ID used in content and links, such as `scene`.
    pub id: &'static str,
    /// The display name.
    pub name: &'static str,
    /// Renders it. This is first called when it's shown.
    pub render: Callback<(), AnyView>,
    /// A sentence that says how to interact with it.
    pub hint: Option<&'static str>,
    /// Whether it stays mounted while hidden, because it holds the reader's work.
    pub keep_mounted: bool,
    /// Whether it's a scene, as opposed to tables or an editor.
    pub is_picture: bool,
    /// The items of its legend, which is collapsed by default.
    pub legend: &'static [&'static str],
    /// The IDs of the main controls that have no effect on it.
    pub hidden_controls: &'static [&'static str],
}

impl Visualization {
    /// Renders the visualization.
    #[must_use]
    pub fn draw(&self) -> AnyView {
        self.render.run(())
    }
}

/// Returns the visualization with the given ID, or else the first.
#[must_use]
pub fn find_or_first<'a>(
    visualizations: &'a [Visualization],
    id: &str,
) -> Option<&'a Visualization> {
    visualizations.iter().find(|visualization| visualization.id == id).or(visualizations.first())
}

/// The area of the workbench that shows the selected visualization.
#[derive(Clone, Copy, Debug)]
pub struct Stage {
    playback: Playback,
    visualizations: StoredValue<Vec<Visualization>>,
}

impl Stage {
    pub(crate) fn new(playback: Playback, visualizations: Vec<Visualization>) -> Self {
        Self { playback, visualizations: StoredValue::new(visualizations) }
    }

    /// Returns the visualization that is shown.
    pub(crate) fn selected(self) -> Option<Visualization> {
        find_or_first(&self.visualizations.read_value(), &self.playback.visualization.read())
            .cloned()
    }

    fn shows(self, id: &str) -> bool {
        self.selected().is_some_and(|selected| selected.id == id)
    }

    /// Returns whether the main control with this ID affects the selected visualization.
    pub(crate) fn shows_control(self, control: &str) -> bool {
        self.selected().is_none_or(|selected| !selected.hidden_controls.contains(&control))
    }

    /// Renders the visualizations, each when it is first shown.
    pub(crate) fn view(self) -> impl IntoView {
        let playback = self.playback;
        let visualizations = self.visualizations.get_value().into_iter();
        let frames = visualizations.map(move |visualization| self.frame(visualization));

        // Focusable because a tall visualization scrolls inside it.
        view! {
            <div
                class="lab-stage"
                role="group"
                aria-label="Diagram"
                tabindex="0"
                aria-busy=move || playback.is_simulating().then_some("true")
            >
                {frames.collect_view()}
            </div>
        }
    }

    /// Renders the container of one visualization, which is hidden unless that one is shown.
    fn frame(self, visualization: Visualization) -> impl IntoView {
        let Visualization { id, keep_mounted, .. } = visualization;
        let is_shown = Memo::new(move |_| self.shows(id));
        let is_mounted =
            Memo::new(move |previous| (keep_mounted && previous == Some(&true)) || is_shown.get());

        view! {
            <div class="lab-view" data-view=id hidden=move || !is_shown.get()>
                <HydrationBoundary>
                    {move || is_mounted.get().then(|| visualization.draw())}
                </HydrationBoundary>
            </div>
        }
    }

    /// Renders the menu that selects a visualization, if there are several.
    pub(crate) fn menu(self) -> impl IntoView {
        let item = |view: &Visualization| MenuItem::new(view.id, view.name);
        let items = Vec::from_iter(self.visualizations.read_value().iter().map(item));
        let selected =
            Signal::derive(move || self.selected().map_or("", |view| view.id).to_owned());
        let choose = Callback::new(move |id| self.playback.visualization.set(id));

        (items.len() > 1).then(|| view! { <Menu name="view" label="View" items selected choose /> })
    }

    /// Renders the selected visualization's legend, folded.
    pub(crate) fn legend(self) -> impl IntoView {
        let legend = move || self.selected().map(|selected| selected.legend).unwrap_or_default();
        let items = move || legend().iter().map(|item| view! { <li>{*item}</li> }).collect_view();

        view! {
            <details class="fold lab-legend" hidden=move || legend().is_empty()>
                <summary>"Legend"</summary>
                <ul>{items}</ul>
            </details>
        }
    }

    /// Renders the hint on how to interact with the selected visualization.
    pub(crate) fn hint(self) -> impl IntoView {
        let hint = move || self.selected()?.hint;
        view! {
            <p class="lab-hint" hidden=move || hint().is_none()>
                {hint}
            </p>
        }
    }
}
