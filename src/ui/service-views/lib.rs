//! The views that service labs share.
//!
//! [`architecture`], [`chart`], and [`waterfall`] draw recordings and know nothing about labs or
//! playback. [`ServiceViews`] connects them to a player.

pub mod architecture;
pub mod chart;
pub mod lanes;
pub mod sandbox;
pub mod waterfall;

use std::sync::Arc;

use hb_components::draw::shape::html;
use hb_components::hydrate::control_group::ControlGroup;
use hb_components::player::figure_config::Figure;
use hb_components::player::playback::{Playback, Player};
use hb_components::reactive::shared::Shared;
use hb_components::widgets::visualizations::Visualization;
use hb_diagram::{Detail, Diagram, Format, Part};
use hb_service_sim::{Exemplars, RequestId, Scope};
use hb_sim::{ActionTarget, Micros};
use leptos::prelude::*;

use self::architecture::Architecture;
use super::actions::Targets;
use super::activity::{Moment, Peaks};
use super::{Recording, ServiceLab, ServiceWorld, format};
pub use chart::{ChartSpec, Series, Tone, Unit};

/// The recordings of one or more designs, and a position in them.
#[derive(Clone, Copy, Debug)]
pub struct Source {
    /// One recording per design. There is at least one.
    pub recordings: Memo<Shared<Arc<[Recording]>>>,
    /// The index of the design to show where there is room for only one.
    pub design: RwSignal<usize>,
    /// The time shown.
    pub at: Signal<Micros>,
    /// Whether time is advancing.
    pub playing: Signal<bool>,
    /// Whether charts show what follows the cursor.
    pub shows_future: Signal<bool>,
    /// Moves to another time.
    pub seek: Callback<Micros>,
}

impl Source {
    /// Reads the selected design's recording, or the first if a new setting has removed that
    /// design.
    pub fn with_recording<T>(self, read: impl FnOnce(&Recording) -> T) -> T {
        let recordings = self.recordings.get();
        read(recordings.get(self.design.get()).unwrap_or(&recordings[0]))
    }

    fn labels(self) -> Memo<Vec<String>> {
        Memo::new(move |_| {
            self.recordings.get().iter().map(|recording| recording.setup.label.clone()).collect()
        })
    }

    fn duration(self) -> Micros {
        self.with_recording(|recording| recording.setup.workload.duration)
    }
}

/// Picks a request among those that finished in an interval.
type Pick = fn(Exemplars) -> Option<RequestId>;

/// The ways to pick a request to trace, each with the label of its button.
const PICKS: [(&str, Pick); 3] = [
    ("Worst", |found| found.failed.or(found.slowest.map(|(_, id)| id))),
    ("Slowest success", |found| found.slowest.map(|(_, id)| id)),
    ("Any success", |found| found.succeeded),
];

/// The ID of the visualization that shows a trace.
const TRACE: &str = "trace";

/// The width of a wide diagram in a chapter's figure, in SVG units.
const INLINE_WIDTH: f64 = 640.0;
/// The width of a wide diagram in the workbench, in SVG units.
const WORKBENCH_WIDTH: f64 = 780.0;

/// Builds a service lab's visualizations.
#[derive(Clone, Copy, Debug)]
pub struct ServiceViews {
    /// The run's recordings and cursor, for a lab's own diagrams.
    pub source: Source,
    playback: Playback,
    targets: Signal<Targets>,
    is_inline: bool,
}

impl ServiceViews {
    /// Connects the views to a player, and offers to open the lab in the sandbox.
    pub fn new<L: ServiceLab>(player: Player<ServiceWorld<L>>) -> Self {
        let Player { playback, history } = player;
        let is_inline = use_context::<Figure>().is_some();

        // The rest of a run stays hidden until the reader has seen it, so as not to spoil a
        // prediction.
        let seen = Memo::new(move |previous: Option<&Option<_>>| {
            let current = Some(playback.history_handle.get());
            let is_at_end = playback.at() >= playback.history_handle.with(|history| history.end);
            let is_seen = is_at_end || previous == Some(&current);
            current.filter(|_| is_seen)
        });

        let source = Source {
            recordings: Memo::new(move |_| Shared::new(history.get().last().recordings().clone())),
            design: RwSignal::new(0),
            at: Signal::derive(move || playback.at()),
            playing: playback.playing.into(),
            shows_future: Signal::derive(move || seen.with(Option::is_some)),
            seek: Callback::new(move |at| {
                playback.playing.set(false);
                playback.seek(at);
            }),
        };
        sandbox::offer(source);

        // An inline figure has no menu of actions.
        let targets = Signal::derive(move || {
            if is_inline {
                Targets::default()
            } else {
                Targets(history.get().last().params.targets())
            }
        });
        Self { source, playback, targets, is_inline }
    }

    /// The diagram above some charts, with the ID `system`. It links to [`Self::trace`].
    pub fn system(self, charts: &'static [ChartSpec]) -> Visualization {
        let draw =
            move || panel(vec![self.design_picker(), self.diagram(), self.linked_charts(charts)]);
        Visualization::new("system", "System", draw)
            .with_hint("Select an instance to crash it or slow it down.")
            .with_legend(|| {
                (architecture::legend(), html! { <p>"A shaded band on a chart marks a fault."</p> })
                    .into_any()
            })
            .unmount_when_hidden()
    }

    /// Charts under one cursor. They link to [`Self::trace`].
    pub fn charts(
        self,
        id: &'static str,
        name: &'static str,
        charts: &'static [ChartSpec],
    ) -> Visualization {
        Visualization::new(id, name, move || panel(vec![self.linked_charts(charts)]))
            .unmount_when_hidden()
    }

    /// The waterfall of a request picked from a chart, with the ID `trace`.
    pub fn trace(self) -> Visualization {
        let source = self.source;
        let draw = move || {
            let pick = RwSignal::new(0);
            let labels = PICKS.map(|(label, _)| label.to_owned()).to_vec();
            panel(vec![
                self.design_picker(),
                chart::charts(source, &[chart::LATENCY, chart::ERRORS], None),
                picker("Request to trace", labels, pick),
                picked_trace(source, pick),
            ])
        };
        Visualization::new(TRACE, "Trace", draw).unmount_when_hidden()
    }

    /// Draws the architecture diagram, in which selecting an instance offers the actions on it.
    pub fn diagram(self) -> AnyView {
        let Self { source, playback, targets, is_inline } = self;
        let diagram =
            Memo::new(move |_| source.with_recording(|recording| recording.setup.diagram()));
        let peaks = Memo::new(move |_| {
            source.with_recording(|recording| Peaks::new(recording, &diagram.read()))
        });

        // Only the intervals and the events up to the cursor matter, not each of its positions.
        let moment = Memo::new(move |_| {
            source.with_recording(|recording| recording.moment(source.at.get()))
        });
        let activity = Memo::new(move |_| {
            let (window, at) = moment.get();
            source.with_recording(|recording| {
                Some(Moment { recording, window, at }.activity(&diagram.read(), &peaks.read()))
            })
        });

        let button = move |diagram: &Diagram, part| {
            let Part::Instance(component, instance) = part else { return None };
            let node = targets.read().node(&diagram.components[component].name, instance)?;
            let is_selected = playback.selection.get().node() == node;
            Some(vec![("data-node", node.to_string()), ("aria-pressed", is_selected.to_string())])
        };
        let select = Callback::new(move |button: Option<web_sys::Element>| {
            let node = button.and_then(|button| button.get_attribute("data-node")?.parse().ok());
            if let Some(node) = node {
                playback.toggle_selection(ActionTarget::Node(node));
            }
        });

        let width = if is_inline { INLINE_WIDTH } else { WORKBENCH_WIDTH };
        let architecture = Architecture {
            diagram,
            activity: activity.into(),
            playing: source.playing,
            formats: [Format::Strip, Format::Wide(width)],
            detail: Detail::Instances,
        };
        architecture
            .view(Box::new(move |diagram, part| button(diagram, part).unwrap_or_default()), select)
    }

    /// Draws charts that, in the workbench, have a button that switches to [`Self::trace`].
    fn linked_charts(self, charts: &'static [ChartSpec]) -> AnyView {
        let open_trace = Callback::new(move |()| {
            self.playback.playing.set(false);
            self.playback.visualization.set(TRACE.to_owned());
            request_animation_frame(|| {
                hb_components::dom::browser::focus_selector("[data-view='trace'] .metric-plot");
            });
        });
        chart::charts(self.source, charts, (!self.is_inline).then_some(open_trace))
    }

    /// Draws buttons that choose the design to show, if there are several.
    pub fn design_picker(self) -> AnyView {
        let labels = self.source.labels();
        let design = self.source.design;
        (move || (labels.with(Vec::len) > 1).then(|| picker("Design", labels.get(), design)))
            .into_any()
    }
}

/// Offers to open a lab in the sandbox, for labs that don't otherwise use [`ServiceViews`].
pub fn offer_sandbox<L: ServiceLab>(player: Player<ServiceWorld<L>>) {
    ServiceViews::new(player);
}

/// Stacks the parts of a visualization.
pub fn panel(parts: Vec<AnyView>) -> AnyView {
    view! {
        <div class="panel service-view" translate="no">
            {parts}
        </div>
    }
    .into_any()
}

/// A row of buttons that sets `selected` to the index of a label.
pub fn picker(name: &'static str, labels: Vec<String>, selected: RwSignal<usize>) -> AnyView {
    let buttons = labels.into_iter().enumerate().map(move |(index, label)| {
        let is_pressed = move || (selected.get() == index).to_string();
        let select = move |_| selected.set(index);
        view! {
            <button type="button" aria-pressed=is_pressed on:click=select>
                {label}
            </button>
        }
    });

    view! {
        <ControlGroup class="service-picker" label=name>
            {buttons.collect_view()}
        </ControlGroup>
    }
    .into_any()
}

/// Draws the latest request of the picked kind that finished by the cursor.
fn picked_trace(source: Source, pick: RwSignal<usize>) -> AnyView {
    // Each trace costs a simulation, so it doesn't follow the cursor during playback.
    let at = Memo::new(move |previous| match previous {
        Some(&at) if source.playing.get() => at,
        _ => source.at.get(),
    });
    let request = Memo::new(move |_| {
        let (_, pick) = PICKS[pick.get()];
        source.with_recording(|recording| {
            let past = recording.report.series(Scope::Overall).take(recording.completed(at.get()));
            past.filter_map(|stats| pick(stats.exemplars)).last()
        })
    });

    let draw = move |recording: &Recording| match request.get().and_then(|id| recording.trace(id)) {
        Some(trace) => waterfall::waterfall(&trace, recording, format::instance),
        None => {
            let text = format!(
                "No such request has finished by {}. Select a later time on a chart.",
                format::duration(at.get())
            );
            view! { <p class="waterfall">{text}</p> }.into_any()
        }
    };
    (move || source.with_recording(draw)).into_any()
}

/// Returns `part` as a percentage of `whole`, at most 100.
fn percent_of(part: Micros, whole: Micros) -> f64 {
    (100.0 * part.0 as f64 / whole.0.max(1) as f64).min(100.0)
}
