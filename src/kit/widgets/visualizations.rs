//! A lab's visualizations and the tabs that switch between them.

use std::sync::Arc;

use leptos::prelude::*;

use crate::dom::browser;
use crate::dom::measure::observe_width;
use crate::dom::scale_to_fit::scale_to_fit;
use crate::hydrate::hydration_boundary::HydrationBoundary;
use crate::player::figure_config::Figure;
use crate::player::playback::Playback;

/// The minimum width, in pixels, for showing two visualizations side by side.
const SIDE_BY_SIDE_MIN_WIDTH: f64 = 1_000.0;

/// One view of a run.
#[derive(Clone)]
pub struct Visualization {
    /// The ID used in chapter sources and tests, such as `nodes`.
    pub id: &'static str,
    /// The display name, one or two words long.
    pub name: &'static str,
    draw: Arc<dyn Fn() -> AnyView + Send + Sync>,
    summary: Option<Signal<String>>,
    has_nodes: bool,
    keep_mounted: bool,
    legend: Option<fn() -> AnyView>,
    companion: Option<&'static str>,
    hidden_controls: &'static [&'static str],
}

impl Visualization {
    /// Creates a visualization that is rendered when first shown.
    pub fn new(
        id: &'static str,
        name: &'static str,
        draw: impl Fn() -> AnyView + Send + Sync + 'static,
    ) -> Self {
        let draw = Arc::new(draw);
        Self {
            id,
            name,
            draw,
            summary: None,
            has_nodes: false,
            keep_mounted: true,
            legend: None,
            companion: None,
            hidden_controls: &[],
        }
    }

    /// Declares that nodes can be selected in this visualization as action targets.
    #[must_use]
    pub fn with_nodes(self) -> Self {
        Self {
            has_nodes: true,
            ..self
        }
    }

    /// Declares that the visualization holds no user state. It is unmounted while hidden, so it
    /// costs nothing during playback, and it returns in its initial state.
    #[must_use]
    pub fn unmount_when_hidden(self) -> Self {
        Self {
            keep_mounted: false,
            ..self
        }
    }

    /// Adds a legend, which is collapsed by default.
    #[must_use]
    pub fn with_legend(self, legend: fn() -> AnyView) -> Self {
        Self {
            legend: Some(legend),
            ..self
        }
    }

    /// Shows the visualization with ID `other` beside this one when there is room.
    #[must_use]
    pub fn with_companion(self, other: &'static str) -> Self {
        Self {
            companion: Some(other),
            ..self
        }
    }

    /// Hides the main controls that have no effect on this visualization.
    #[must_use]
    pub fn without_controls(self, hidden_controls: &'static [&'static str]) -> Self {
        Self {
            hidden_controls,
            ..self
        }
    }

    /// Returns whether the given main control affects this visualization.
    #[must_use]
    pub fn shows_control(&self, control: &str) -> bool {
        !self.hidden_controls.contains(&control)
    }

    /// Sets a summary that replaces the run's outcome in an inline figure. Use it when the
    /// visualization is about something other than the outcome.
    #[must_use]
    pub fn with_summary(self, summary: impl Fn() -> String + Send + Sync + 'static) -> Self {
        Self {
            summary: Some(Signal::derive(summary)),
            ..self
        }
    }

    /// Returns the custom summary, if any.
    #[must_use]
    pub fn summary(&self) -> Option<Signal<String>> {
        self.summary
    }

    /// Renders the visualization.
    #[must_use]
    pub fn draw(&self) -> AnyView {
        (self.draw)()
    }
}

impl std::fmt::Debug for Visualization {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Picture({})", self.id)
    }
}

/// Context: render only the lab's first visualization.
#[derive(Clone, Copy, Debug)]
pub struct VisualizationOnly;

/// Returns the visualization with the given ID, or else the first.
#[must_use]
pub fn find_or_first<'a>(
    visualizations: &'a [Visualization],
    id: &str,
) -> Option<&'a Visualization> {
    let mut all = visualizations.iter();
    all.find(|visualization| visualization.id == id)
        .or(visualizations.first())
}

/// Returns whether the figure or the user has selected visualization `id`, which must not be the
/// lab's first.
#[must_use]
pub fn is_shown(playback: Playback, id: &'static str) -> Memo<bool> {
    let in_figure = use_context::<Figure>().map(|figure| figure.visualization == id);
    Memo::new(move |_| {
        in_figure.unwrap_or_else(|| playback.visualization.with(|selected| selected == id))
    })
}

/// The selected visualization and the tabs for switching. Visualizations are rendered lazily.
#[component]
pub fn VisualizationTabs(
    /// The playback state.
    playback: Playback,
    /// All visualizations, the most informative first.
    visualizations: Vec<Visualization>,
) -> impl IntoView {
    let ids: Vec<_> = visualizations
        .iter()
        .map(|visualization| visualization.id)
        .collect();
    let selected = Memo::new(move |_| {
        let requested = playback.visualization.get();
        let known = ids.iter().find(|id| **id == requested);
        known.or(ids.first()).copied().unwrap_or_default()
    });
    let stage = NodeRef::<leptos::html::Div>::new();
    scale_to_fit(stage);
    let width = observe_width(stage);
    let is_wide = Memo::new(move |_| width.get() >= SIDE_BY_SIDE_MIN_WIDTH);
    let companions: Vec<_> = visualizations
        .iter()
        .map(|visualization| (visualization.id, visualization.companion))
        .collect();
    let companion = Memo::new(move |_| {
        let entry = companions.iter().find(|(id, _)| *id == selected.get());
        entry
            .and_then(|(_, companion)| *companion)
            .filter(|_| is_wide.get())
    });
    let tabs = visualizations.iter().map(|visualization| {
        let id = visualization.id;
        view! {
            <button type="button" data-choose=id aria-pressed=move || (selected.get() == id).to_string() on:click=move |_| playback.visualization.set(id.to_owned())>
                {visualization.name}
            </button>
        }
    });
    let row = NodeRef::<leptos::html::Div>::new();
    let first = visualizations.first().map(|visualization| visualization.id);
    // In a narrow window the tabs scroll, and a link may select one that is out of view.
    Effect::new(move |previous: Option<&'static str>| {
        let selected = selected.get();
        let is_new = previous.or(first) != Some(selected);
        if let Some(row) = row.get().filter(|_| is_new) {
            for name in browser::query_all_in(&row, &format!("[data-choose='{selected}']")) {
                browser::center_horizontally(&row, &name);
            }
        }
        selected
    });
    let tabs = (visualizations.len() > 1).then(|| {
        view! { <div class="lab-view-tabs needs-wasm" node_ref=row role="group" aria-label="View">{tabs.collect_view()}</div> }
    });
    let frames = visualizations.iter().cloned().map(|visualization| {
        let (id, keep_mounted) = (visualization.id, visualization.keep_mounted);
        let is_selected = Memo::new(move |_| selected.get() == id || companion.get() == Some(id));
        // Most stay mounted once rendered, because they may hold user state.
        let is_mounted = Memo::new(move |previous| (keep_mounted && previous == Some(&true)) || is_selected.get());
        view! {
            <div class="lab-view" data-view=id hidden=move || !is_selected.get()>
                <HydrationBoundary>{move || is_mounted.get().then(|| visualization.draw())}</HydrationBoundary>
            </div>
        }
    });
    let frames = frames.collect_view();
    let legend_row = view! { <LegendRow playback visualizations selected companion /> };
    view! {
        {tabs}
        // Focusable because a tall visualization scrolls inside it.
        <div class="lab-stage" class:is-split=move || companion.get().is_some() node_ref=stage role="group" aria-label="Diagram" tabindex="0">{frames}</div>
        {legend_row}
    }
}

/// The row below the visualization, with a selection hint and the legend. On a phone, the actions
/// for the selection replace it.
#[component]
fn LegendRow(
    playback: Playback,
    visualizations: Vec<Visualization>,
    selected: Memo<&'static str>,
    companion: Memo<Option<&'static str>>,
) -> impl IntoView {
    let can_select = playback.lab.action("crash").is_some()
        && visualizations
            .iter()
            .any(|visualization| visualization.has_nodes);
    let has_legend = visualizations
        .iter()
        .any(|visualization| visualization.legend.is_some());
    let shown = move |visualizations: &[Visualization]| -> Vec<Visualization> {
        let is_shown = |id| selected.get() == id || companion.get() == Some(id);
        let shown = visualizations
            .iter()
            .filter(|visualization| is_shown(visualization.id));
        shown.cloned().collect()
    };
    let visualizations = StoredValue::new(visualizations);
    let has_nodes = Memo::new(move |_| {
        visualizations.with_value(|visualizations| {
            shown(visualizations)
                .iter()
                .any(|visualization| visualization.has_nodes)
        })
    });
    let shows_legend = Memo::new(move |_| {
        visualizations.with_value(|visualizations| {
            shown(visualizations)
                .iter()
                .any(|visualization| visualization.legend.is_some())
        })
    });
    let legend = move || {
        let shown = visualizations.with_value(|visualizations| shown(visualizations));
        let legend = shown
            .iter()
            .filter_map(|visualization| visualization.legend);
        legend.map(|legend| legend()).collect_view()
    };
    let hint = can_select.then(|| {
        view! { <span class="lab-hint needs-wasm" hidden=move || !has_nodes.get()>"Select a node to act on it"</span> }
    });
    (can_select || has_legend).then(|| {
        view! {
            <div class="lab-help-row">
                {hint}
                <details class="lab-legend" hidden=move || !shows_legend.get()>
                    <summary>"Legend"</summary>
                    <div>{legend}</div>
                </details>
            </div>
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shows_all_knobs_except_excluded() {
        let visualization = Visualization::new("lamps", "Lamps", || ().into_any());
        assert!(visualization.shows_control("timeout"));
        let visualization = visualization.without_controls(&["timeout"]);
        assert!(visualization.shows_control("window") && !visualization.shows_control("timeout"));
    }
}
