//! Connects a lab's views to playback.

use std::collections::BTreeMap;
use std::iter;
use std::sync::Arc;

use hb_components::layout::changes::{CompareRun, ComparisonSteps};
use hb_components::layout::shell::{ExtraControls, GuideFooter, Layout, Shell};
use hb_components::player::figure_config::Figure;
use hb_components::player::playback::{Playback, Speed};
use hb_components::player::saved_run::keep_in_entry;
use hb_components::reactive::shared::Shared;
use hb_components::widgets::inspector::SelectionFields;
use hb_components::widgets::outcome::OutcomeOverride;
use hb_components::widgets::visualizations::Visualization;
use hb_lab_editors::Host;
use hb_lab_views::{Body, Context, Lookup, Placement, Playable, Problem, RelatedLab, View, Views};
use hb_sim::{ActionTarget, Run, link};
use leptos::prelude::*;

use crate::editors::Editors;
use crate::{controls, picture, problem, sandbox, tables};
use hb_route::Route;

/// What the reader has entered in a view's own controls.
#[derive(Clone, Copy, Debug, Default)]
pub struct Input {
    /// The position of the choice among each view's options, by the view's ID.
    pub options: RwSignal<BTreeMap<&'static str, usize>>,
    pub lookup: RwSignal<Option<Lookup>>,
}

impl Input {
    /// Keeps the options and the lookup through Back and a reload.
    fn keep(self, name: &str, views: &Views) {
        let ids = StoredValue::new(Vec::from_iter(views.all.iter().map(|view| view.id)));
        let options = move || {
            let options = self.options.read();
            Vec::from_iter(options.iter().map(|(id, index)| format!("{id}={index}"))).join(" ")
        };
        keep_in_entry(&format!("{name} options"), options, move |saved| {
            let option = |text: &str| {
                let (id, index) = text.split_once('=')?;
                Some((*ids.read_value().iter().find(|each| **each == id)?, index.parse().ok()?))
            };
            self.options.write().extend(saved.split(' ').filter_map(option));
        });

        let typed = Memo::new(move |_| self.lookup.get().map(|lookup| lookup.text));
        keep_in_entry(
            &format!("{name} lookup"),
            move || typed.get().unwrap_or_default(),
            move |text| self.lookup.set(Some(Lookup { text: text.to_owned(), progress: 1.0 })),
        );
    }
}

/// A lab on a page.
#[derive(Clone, Copy, Debug)]
pub struct LabState {
    pub playback: Playback,
    pub placement: Placement,
    pub input: Input,
    /// The moment that the views show.
    pub context: Memo<Shared<Context>>,
}

/// Renders a lab that starts with `run`.
pub fn view(playable: Playable, run: &str, layout: Layout, caption: AnyView) -> AnyView {
    let views = Arc::new((playable.views)());
    let is_problem =
        use_context::<Figure>().is_some_and(|figure| figure.visualization == Problem::VIEW);
    if let Some(posed) = views.problem.filter(|_| is_problem) {
        return problem::view(posed, &link::decode(playable.lab, run).run);
    }

    let playback = Playback::new(playable.lab, run).with_restart(views.restart);

    let selected = selected_view(playback, &views);
    let state = LabState::new(playback, placement(&layout), selected);
    let recordings = views.recordings.clone().map(|recordings| {
        Memo::new(move |_| {
            // The recordings are of the whole run, so they don't follow the cursor.
            let history = Arc::clone(&playback.history_handle.read().inner);
            let context = Context::new(&playback.whole_run_untracked(), history);
            Shared::new(recordings.get(&context).unwrap_or_default())
        })
    });
    let editors = Editors::new(Host { playback, placement: state.placement, recordings, selected });

    provide_context(OutcomeOverride(Memo::new(move |_| {
        let view = selected.get()?;
        editors.summary(&view).or_else(|| view.summary.as_ref()?.get(&state.context.get())?)
    })));
    provide_context(ExtraControls(Callback::new(move |()| {
        (move || selected.get().map(|view| controls::view(state, &view))).into_any()
    })));
    provide_context(CompareRun(Callback::new(move |(other, history)| -> ComparisonSteps {
        let Some(view) = selected.get_untracked() else { return Box::new(iter::once(false)) };
        let shown = Context::clone(&state.context.get_untracked());
        Box::new(View::clone(&view).compare(shown, Context::new(&other, history)))
    })));
    let related = views.related;
    provide_context(GuideFooter(Callback::new(move |()| {
        (recordings.map(sandbox::controls), related.map(related_link)).into_any()
    })));

    if state.placement != Placement::Still {
        state.provide_inspector(&views);
        state.follow_adjustments(&views);
    }
    let has_id = use_context::<Figure>().is_none_or(|figure| !figure.id.is_empty());
    if state.placement != Placement::Still && has_id {
        // The steps of a lesson have one ID, and differ in their runs.
        state.input.keep(&playback.id(run), &views);
    }
    if views.has_brief_figures && state.placement == Placement::Figure {
        playback.speed_override.set(Some(Speed::Brief));
    }

    let visualizations = views.all.iter().map(|view| state.visualization(view, editors)).collect();
    view! { <Shell layout playback caption visualizations /> }.into_any()
}

/// Tracks the view that a figure names, or that the reader has chosen.
fn selected_view(playback: Playback, views: &Arc<Views>) -> Memo<Option<Shared<View>>> {
    let in_figure = use_context::<Figure>().map(|figure| figure.visualization);
    let views = Arc::clone(views);

    Memo::new(move |previous: Option<&Option<Shared<View>>>| {
        let id = in_figure.clone().unwrap_or_else(|| playback.visualization.get());
        let view = views.find_or_first(&id)?;
        let unchanged = previous.cloned().flatten().filter(|previous| previous.id == view.id);
        Some(unchanged.unwrap_or_else(|| Shared::new(view.clone())))
    })
}

fn placement(layout: &Layout) -> Placement {
    match layout {
        Layout::Workbench(_) => Placement::Workbench,
        Layout::Step(_) => Placement::Lesson,
        Layout::Figure(_) => Placement::Figure,
        Layout::Print(_) | Layout::Still => Placement::Still,
    }
}

fn related_link(RelatedLab { lead, id, title }: RelatedLab) -> impl IntoView {
    view! { <p class="lab-caption">{lead} " " <a href=Route::Lab(id).url()>{title}</a> "."</p> }
}

impl LabState {
    fn new(playback: Playback, placement: Placement, selected: Memo<Option<Shared<View>>>) -> Self {
        let figure = use_context::<Figure>().unwrap_or_default();
        let input = Input::default();

        let context = Memo::new(move |previous: Option<&Shared<Context>>| {
            let run = Run { cursor: playback.at(), ..playback.spec() };
            let mut context = Context::new(&run, Arc::clone(&playback.history_handle.read().inner));
            if let Some(previous) = previous {
                context.reuse_cache(previous);
            }

            context.opened = playback.initial_run();
            context.placement = placement;
            context.controls.clone_from(&figure.controls);
            context.has_click_action = !figure.click_action.is_empty();
            context.lookup = input.lookup.get();
            context.has_changed = playback.has_changed();

            let option = selected.get().and_then(|view| input.options.read().get(view.id).copied());
            context.option = option.unwrap_or_default();
            Shared::new(context)
        });
        Self { playback, placement, input, context }
    }

    fn provide_inspector(self, views: &Views) {
        let Some(inspector) = views.inspector.clone() else { return };
        provide_context(SelectionFields(Memo::new(move |_| match self.playback.selection.get() {
            ActionTarget::World => None,
            target => inspector.call(&self.context.get(), target)?,
        })));
    }

    fn follow_adjustments(self, views: &Views) {
        let Some(adjustment) = views.adjustment.clone() else { return };
        Effect::new(move |_| {
            if let Some(run) = adjustment.get(&self.context.get()).flatten() {
                self.playback.edit_without_undo(run);
            }
        });
    }

    fn visualization(self, view: &View, editors: Editors) -> Visualization {
        let View { id, name, hint, legend, hidden_controls, .. } = *view;
        let keep_mounted = matches!(view.body, Body::Editor(_));
        let is_picture = matches!(view.body, Body::Picture(_));

        let view = view.clone();
        let render = Callback::new(move |()| match &view.body {
            Body::Picture(draw) => picture::view(self, &view, draw.clone()),
            Body::Tables(tables) => tables::view(self, tables.clone()),
            Body::Editor(editor) => editors.view(*editor, id),
        });
        Visualization { id, name, render, hint, keep_mounted, is_picture, legend, hidden_controls }
    }
}
