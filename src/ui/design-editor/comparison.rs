//! A walkthrough's figure: a few designs on the same traffic, with what the build measured.

use hb_components::draw::shape::{Shape, html};
use hb_components::reactive::shared::Shared;
use hb_components::site::design_url::sandbox_url;
use hb_design::comparison::{Comparison, Damage, Measurement};
use hb_design::{SEEDS, Status};
use hb_diagram::{Detail, Diagram, Fit, Format, Note};
use hb_service_sim::Experiment;
use hb_service_views::activity::{Moment, Peaks};
use hb_service_views::view::architecture::{Architecture, legend};
use hb_service_views::{Recording, Setup};
use leptos::prelude::*;

use crate::playhead::{self, Playhead};
use crate::results::widgets::{live, mark, tone};

/// One of the designs, which isn't simulated until the reader selects it.
struct Tab {
    diagram: Diagram,
    recording: Memo<Shared<Recording>>,
    damage: Vec<Damage>,
    /// The URL that opens it in the sandbox.
    sandbox: String,
}

pub fn view(comparison: Comparison) -> AnyView {
    let tabs = comparison.open().into_iter().zip(&comparison.designs).map(
        |((experiment, diagram), compared)| {
            let Experiment { design, workload, faults } = experiment;
            let setup = Setup { design, workload, faults, ..Setup::default() };
            let recording =
                Memo::new(move |_| Shared::new(Recording::new(setup.clone(), SEEDS[0])));
            let damage = compared.results.iter().filter_map(|it| it.damage.clone()).collect();
            Shared::new(Tab { diagram, recording, damage, sandbox: sandbox_url(&compared.payload) })
        },
    );
    let tabs: Vec<_> = tabs.collect();
    let fit = tabs
        .iter()
        .filter_map(|tab| Fit::of(&tab.diagram, Detail::Live))
        .max()
        .unwrap_or(Fit::Column);
    let (selected, playing) = (RwSignal::new(0_usize), RwSignal::new(false));
    let tab = Signal::derive(move || tabs.get(selected.get()).cloned());
    let recording = Signal::derive(move || Some(tab.get()?.recording.get()));
    let playhead = Playhead::new(recording, playing);

    // It rests on the moment that matters. From there, it plays the whole run and then returns.
    let still = untrack(|| playhead.with_recording(|it| it.completed(comparison.at)));
    playhead.cursor.set(still);
    Effect::new(move |was_playing: Option<bool>| {
        let (is_playing, cursor) = (playing.get(), playhead.cursor.get_untracked());
        if is_playing && cursor == still {
            playhead.cursor.set(0);
        } else if was_playing == Some(true) && !is_playing && cursor == untrack(|| playhead.end()) {
            playhead.cursor.set(still);
        }
        is_playing
    });

    let diagram = Memo::new(move |_| tab.get().map(|tab| tab.diagram.clone()).unwrap_or_default());
    let peaks = Memo::new(move |_| playhead.with_recording(|it| Peaks::new(it, &diagram.read())));
    let activity = Memo::new(move |_| {
        let (tab, recording, window) = (tab.get()?, recording.get()?, playhead.window());
        let moment = Moment { recording: &recording, at: window.end, window };
        let mut activity = moment.activity(&tab.diagram, &peaks.read());
        for damage in &tab.damage {
            let load = tab
                .diagram
                .find(&damage.component)
                .and_then(|index| activity.components.get_mut(index));
            if let Some((load, note)) = load.zip(damage.note(playhead.cursor.get())) {
                load.notes.insert(0, Note::alarm(note));
            }
        }
        Some(activity)
    });
    let architecture = Architecture {
        diagram,
        activity: activity.into(),
        playing: playing.into(),
        formats: [Format::Tall, fit.format()],
        detail: Detail::Live,
    };
    let has_switched = RwSignal::new(false);
    let buttons = comparison.designs.iter().enumerate().map(|(index, compared)| {
        let (title, is_pressed) = (compared.title.clone(), move || (selected.get() == index).to_string());
        view! { <button type="button" aria-pressed=is_pressed on:click=move |_| { selected.set(index); has_switched.set(true); }>{title}</button> }
    });
    // All of the summaries share one cell, so that the diagram stays in place.
    let summaries = comparison.designs.iter().enumerate().map(|(index, compared)| {
        let summary = compared.summary.clone();
        view! { <p aria-hidden=move || (selected.get() != index).to_string()>{summary}</p> }
    });
    let (buttons, summaries) = (buttons.collect_view(), summaries.collect_view());
    let texts: Vec<_> = comparison.designs.iter().map(|it| it.summary.clone()).collect();
    let spoken = move || texts.get(selected.get()).cloned().filter(|_| has_switched.get());
    let table = table(&comparison);
    view! {
        <div class="comparison" data-fit=fit.name() data-selected=move || selected.get()>
            {table}
            <div class="comparison-tabs needs-wasm" role="group" aria-label="Design to watch">{buttons}</div>
            <div class="comparison-summary">{summaries}</div>
            <p class="visually-hidden" role="status">{spoken}</p>
            <div class="needs-wasm">{playhead.controls(().into_any())}</div>
            {architecture.view(Box::new(|_, _| Vec::new()), Callback::new(|_| ()))}
            <details class="comparison-legend">
                <summary>"How to read this"</summary>
                {legend()}
                <p>{live(move || playhead::describe(&playhead.window()))}</p>
            </details>
            <p class="comparison-sandbox">
                <a href=move || tab.get().map(|tab| tab.sandbox.clone()) target="_blank">
                    "Open in the design sandbox"
                </a>
                " (new tab). Its checks are general, so it also flags trade-offs that we accept here."
            </p>
        </div>
    }
    .into_any()
}

/// Lists the results, with a row for each target and a column for each design.
fn table(comparison: &Comparison) -> Shape {
    let titles =
        comparison.designs.iter().map(|it| html! { <th scope="col">{it.title.clone()}</th> });
    let rows = comparison.targets.iter().enumerate().map(|(index, (label, target))| {
        let results = comparison.designs.iter().filter_map(|it| it.results.get(index));
        let cells = results.map(|Measurement { value, is_met, .. }| {
            let status = if *is_met { Status::Passed } else { Status::Failed };
            html! { <td data-tone={tone(status)}>{mark(status)}{value.clone()}</td> }
        });
        html! { <tr><th scope="row">{label.clone()}<small>{format!("Target: {target}")}</small></th>{cells.collect_view()}</tr> }
    });
    html! {
        <table class="comparison-results">
            <thead><tr><th scope="col">"Whole run"</th>{titles.collect_view()}</tr></thead>
            <tbody>{rows.collect_view()}</tbody>
        </table>
    }
}
