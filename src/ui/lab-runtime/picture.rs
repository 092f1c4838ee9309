//! Renders a view's picture, with its targets and its drag handles.

use std::sync::Arc;

use hb_components::controls::drag_handle::{DragRange, DragSlider};
use hb_components::diagrams::scene::{Binding, Role, SceneView};
use hb_components::draw::shape::svg;
use hb_components::player::figure_config::Figure;
use hb_components::player::playback::Playback;
use hb_components::player::start::RunStart;
use hb_components::reactive::shared::Shared;
use hb_diagram::scene::{Canvas, Rect, Scene, Stat};
use hb_lab_views::{Context, Handle, Placement, Query, View};
use hb_sim::{Action, ActionTarget, Micros, Run, cast};
use leptos::prelude::*;

use crate::emphasis;
use crate::lab::LabState;

/// Renders a picture that follows the run.
pub fn view(state: LabState, view: &View, draw: Query<Scene, Canvas>) -> AnyView {
    let context = state.context;
    let draw = Callback::new(move |canvas| {
        draw.call(&context.get(), canvas).unwrap_or_else(|| Scene::new(canvas, ""))
    });
    let figure = use_context::<Figure>();
    let shown_stats =
        figure.clone().filter(|figure| figure.shows_only_listed).map(|figure| figure.stats);
    let draw = figure.map_or(draw, |figure| emphasis::add(figure, state.playback, draw));

    let stats = view.stats.clone();
    let stats = Memo::new(move |_| {
        let mut stats = stats.as_ref().and_then(|stats| stats.get(&context.get()));
        if let Some((stats, labels)) = stats.as_mut().zip(shown_stats.as_ref()) {
            stats.retain(|stat| labels.contains(&stat.label));
        }
        stats.unwrap_or_default()
    });

    let original_stats = original_stats(state, view);

    let is_live = state.placement != Placement::Still;
    let binding = is_live.then(|| binding(state, view));
    let handles =
        view.handles.clone().filter(|_| is_live).map(|handles| {
            Callback::new(move |canvas| handles_view(state, handles.clone(), canvas))
        });
    view! { <SceneView draw stats original_stats binding handles /> }.into_any()
}

/// Tracks the numbers that the run would have with the settings that the reader opened, where they
/// differ. A result is compared with the other's result, and any other moment with the same time.
/// They are empty unless playback is paused after a change of settings, with no action since.
fn original_stats(state: LabState, view: &View) -> Signal<Vec<Stat>> {
    let Some((start, stats)) = use_context::<RunStart>().zip(view.stats.clone()) else {
        return Signal::default();
    };

    let playback = state.playback;
    // The reader's actions stay, or a fix would be compared with a run that had nothing to fix.
    let original_run = Memo::new(move |_| playback.whole_run().with_settings_of(&start.opened()));
    // It's read while it's still the run on screen, so that it needn't be simulated again.
    let original = Memo::new(move |_| {
        let run = original_run.read();
        if *run != playback.whole_run_untracked() {
            return Shared::new(Context::simulate(&run));
        }
        let history = Arc::clone(&playback.history_handle.read_untracked().inner);
        Shared::new(Context::new(&run, history))
    });

    // The start, and the actions that were last shown with its settings. With any other actions,
    // “was” would introduce a number that the reader has never seen.
    let last_seen = Memo::new(move |last_seen: Option<&(Run, Vec<Action>)>| {
        let start = start.opened();
        let run = playback.whole_run();
        let is_changed = *original_run.read() != run;
        let kept = last_seen.filter(|(seen_start, _)| is_changed && *seen_start == start);
        kept.cloned().unwrap_or((start, run.actions))
    });

    let stats = Memo::new(move |_| {
        let run = playback.whole_run();
        let was_seen = last_seen.with(|(_, actions)| *actions == run.actions);
        let is_unchanged = *original_run.read() == run;
        if is_unchanged {
            original.with(|_| ());
        }
        if playback.playing.get() || !was_seen || is_unchanged {
            return Vec::new();
        }

        let shown = state.context.get();
        let original = original.get().following(&shown);
        // The original run may have ended before the time that is shown.
        if !playback.shows_result() && original.at.rounded() != shown.at.rounded() {
            return Vec::new();
        }

        let mut numbers = stats.get(&original).unwrap_or_default();
        let current = stats.get(&shown).unwrap_or_default();
        numbers.retain(|stat| {
            !current.iter().any(|now| now.label == stat.label && now.value == stat.value)
        });
        numbers
    });
    stats.into()
}

/// Binds a target to the view's shortcut, or else to the run's selection. What follows that is the
/// workbench's menu, or the action that a figure or a lesson's step names.
fn binding(state: LabState, view: &View) -> Binding {
    let LabState { playback, placement, context, .. } = state;
    let figure = use_context::<Figure>().filter(|_| view.shortcut.is_none());
    let click_action = figure.and_then(|figure| playback.lab.action(&figure.click_action));

    let shortcut = StoredValue::new(view.shortcut.clone());
    let shortcut_for = move |target| {
        let (verb, offer) = shortcut.get_value()?;
        Some((verb, offer.call(&context.get(), target)??))
    };

    let role = Callback::new(move |target| match (shortcut_for(target), target) {
        (Some((verb, _)), _) => Some(Role::Command(verb)),
        _ if placement == Placement::Workbench => {
            Some(Role::Toggle { is_selected: playback.selection.get() == target })
        }
        (None, ActionTarget::Node(_)) => click_action.map(|kind| Role::Command(kind.label)),
        (None, _) => None,
    });
    let select = Callback::new(move |target| {
        untrack(|| match shortcut_for(target) {
            Some((_, offer)) => playback.accept(&offer),
            None => playback.toggle_selection(target),
        });
    });
    Binding { role, select }
}

/// Renders the handles, keyed by label, so that one keeps its element and its drag as it moves.
fn handles_view(state: LabState, handles: Query<Vec<Handle>, Canvas>, canvas: Canvas) -> AnyView {
    let all = Memo::new(move |_| handles.call(&state.context.get(), canvas).unwrap_or_default());
    let follow = move |first: Handle| {
        let handle = Memo::new(move |_| {
            all.read().iter().find(|handle| handle.label == first.label).unwrap_or(&first).clone()
        });
        handle_view(state.playback, handle)
    };

    let key = |handle: &Handle| (handle.parameter.id, handle.label.clone());
    view! { <For each=move || all.get() key children=follow /> }.into_any()
}

/// Renders a slider whose value is a position among the handle's stops.
fn handle_view(playback: Playback, handle: Memo<Handle>) -> AnyView {
    let Handle { parameter, label, .. } = handle.get_untracked();

    let value =
        Signal::derive(move || nearest_stop(&handle.read().stops, playback.value(parameter)));
    let value_text = Signal::derive(move || parameter.display(playback.value(parameter)));
    let drag_range = Signal::derive(move || {
        let handle = handle.read();
        let last = cast(handle.stops.len().saturating_sub(1));
        DragRange { range: (0, last), step: 1, stride: handle.stride }
    });
    let on_change = Callback::new(move |(position, continues): (i64, bool)| {
        let stop = handle.read_untracked().stops.get(cast::<usize>(position)).copied();
        let Some(stop) = stop else { return false };

        playback.playing.set(false);
        playback.drag(parameter, stop, continues);
        playback.seek(Micros::END);
        true
    });

    // The slider's children are drawn around the center of its area.
    let at = Signal::derive(move || {
        let center = handle.read().area.center();
        (center.x, center.y)
    });
    let outline = move |class: &'static str, area: Rect| {
        let (x, y) = at.get();
        svg! {
            <rect class={class} x={area.left - x} y={area.top - y} width={area.width()} height={area.height()} rx="6" />
        }
    };
    let tab = move || {
        let (text, area) = handle.read().tab?;
        let (x, y) = at.get();
        let center = area.center().offset(-x, -y);
        let text = svg! { <text class="scene-tab-text" x={center.x} y={center.y} dy=".34em">{text}</text> };
        Some((outline("scene-tab", area), text))
    };

    view! {
        <DragSlider id=parameter.id label value value_text on_change drag_range at>
            {move || outline("scene-grip", handle.get().area)}
            {tab}
        </DragSlider>
    }
    .into_any()
}

/// Returns the position of the stop that is closest to `value`.
fn nearest_stop(stops: &[i64], value: i64) -> i64 {
    let nearest = (0..).zip(stops).min_by_key(|(_, stop)| stop.abs_diff(value));
    nearest.map_or(0, |(position, _)| position)
}
