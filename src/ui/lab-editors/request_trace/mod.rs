//! The waterfall of one request in a service lab, which the reader picks from a chart.

use std::sync::Arc;

use hb_components::player::playback::Playback;
use hb_components::reactive::shared::Shared;
use hb_lab_views::service::{ERRORS, LATENCY, TRACE};
use hb_service_lab::{Recording, format};
use hb_service_sim::{Exemplars, RequestId, Scope};
use hb_service_views::{Source, chart, panel, picker, waterfall};
use leptos::prelude::*;

use crate::{Host, Pane};

/// Picks a request among those that finished in an interval.
type Pick = fn(Exemplars) -> Option<RequestId>;

/// The ways to pick a request to trace, each with the label of its button.
const PICKS: [(&str, Pick); 3] = [
    ("Worst", |found| found.failed.or(found.slowest.map(|(_, id)| id))),
    ("Slowest success", |found| found.slowest.map(|(_, id)| id)),
    ("Any success", |found| found.succeeded),
];

/// Opens the editor, which has one pane.
pub fn open(host: Host) -> Vec<Pane> {
    let Host { playback, recordings: Some(recordings), .. } = host else {
        return Vec::new();
    };
    let source = source(playback, recordings);
    let pick = RwSignal::new(0);

    // A pane stays mounted, but a hidden trace isn't worth a simulation after every change.
    let is_shown = host.is_shown(TRACE);
    let contents = move || is_shown.get().then(|| untrack(|| view(source, pick)));
    vec![Pane::new(TRACE, move || contents.into_any())]
}

/// Connects the recordings to the playhead.
fn source(playback: Playback, recordings: Memo<Shared<Arc<[Recording]>>>) -> Source {
    // The rest of a run stays hidden until the reader has seen it, so as not to spoil a
    // prediction.
    let seen = Memo::new(move |previous: Option<&Option<_>>| {
        let current = Some(playback.history_handle.get());
        let is_at_end = playback.at() >= playback.history_handle.with(|history| history.end);
        let is_seen = is_at_end || previous == Some(&current);
        current.filter(|_| is_seen)
    });

    Source {
        recordings,
        design: RwSignal::new(0),
        at: Signal::derive(move || playback.at()),
        playing: playback.playing.into(),
        shows_future: Signal::derive(move || seen.with(Option::is_some)),
        seek: Callback::new(move |at| {
            playback.playing.set(false);
            playback.seek(at);
        }),
    }
}

fn view(source: Source, pick: RwSignal<usize>) -> AnyView {
    let labels = PICKS.map(|(label, _)| label.to_owned()).to_vec();
    panel(vec![
        design_picker(source),
        chart::charts(source, &[LATENCY, ERRORS], None),
        picker("Request to trace", labels, pick),
        picked_trace(source, pick),
    ])
}

/// Draws buttons that choose the design to show, if there are several.
fn design_picker(source: Source) -> AnyView {
    let labels = Memo::new(move |_| {
        Vec::from_iter(
            source.recordings.get().iter().map(|recording| recording.setup.label.clone()),
        )
    });
    (move || (labels.with(Vec::len) > 1).then(|| picker("Design", labels.get(), source.design)))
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
