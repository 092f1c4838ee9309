//! The `trace-detective` lab's views: a single trace, and the investigation.

mod panels;

use hb_components::diagrams;
use hb_components::hydrate::control_group::ControlGroup;
use hb_components::layout::shell::Shell;
use hb_components::player::playback::{ComparisonRun, Playback, Player};
use hb_components::widgets::visualizations::Visualization;
use hb_sim::Run;
use leptos::prelude::*;

use super::params::{self, Evidence};
use super::scene;
use super::world::{Verdict, World};
use hb_service_views::{offer_sandbox, panel};

/// Renders the lab with `run` loaded.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<World>::open(run);
    offer_sandbox(player);
    let Player { playback, history } = player;
    let verdict = Memo::new(move |_| history.get().last().params.verdict());

    if use_context::<ComparisonRun>().is_none() {
        reset_when_incident_changes(playback);
        reveal_after_wrong_diagnosis(playback, verdict);
    }

    let visualizations = vec![
        diagrams::scene::visualization(player, "Single trace", scene::draw, scene::stats)
            .with_hint("Select a service to name it in your diagnosis.")
            .with_summary(move || panels::slowest_call(history.get().last())),
        Visualization::new("investigation", "Investigation", move || {
            investigation(player, verdict)
        })
        .with_legend(legend),
    ];
    view! { <Shell playback caption visualizations /> }.into_any()
}

fn legend() -> AnyView {
    let text = "A blue bar is a service’s span, which is pale while the service waits for its \
        own calls. A dashed gap is time in a queue, a pause, or the network. Each kind of \
        evidence costs minutes the first time you open it.";
    view! { <p>{text}</p> }.into_any()
}

/// Returns the same incident with no evidence opened and no diagnosis.
fn restarted(run: &Run) -> Run {
    Run { seed: run.seed, ..Run::defaults(run.lab) }
        .with(params::INCIDENT, run.config.get(params::INCIDENT))
        .with(params::SPAN_START, run.config.get(params::SPAN_START))
}

/// Records that the answer is known, since the debrief of a wrong diagnosis gives it away.
fn reveal_after_wrong_diagnosis(playback: Playback, verdict: Memo<Option<Verdict>>) {
    Effect::new(move |_| {
        if verdict.get() == Some(Verdict::Wrong)
            && untrack(|| playback.can_undo() && !playback.value(params::REVEALED))
        {
            untrack(|| playback.set(params::REVEALED, true));
        }
    });
}

/// Restarts the investigation for each new incident, because a diagnosis that carried over would
/// reveal the next answer. An opened link keeps its own diagnosis.
fn reset_when_incident_changes(playback: Playback) {
    let identify = |run: &Run| (run.seed, run.config.get(params::INCIDENT));
    let incident = Memo::new(move |_| identify(&playback.spec()));
    Effect::new(move |_| {
        let opened = untrack(|| playback.initial_run());
        let run = untrack(|| playback.spec());
        if incident.get() != identify(&opened) && !run.same_history(&restarted(&run)) {
            playback.edit(restarted(&run), false);
        }
    });
}

/// Renders a tab for the alert and for each kind of evidence, above the selected one.
fn investigation(player: Player<World>, verdict: Memo<Option<Verdict>>) -> AnyView {
    let Player { playback, history } = player;

    // `None` is the alert or, after a diagnosis, the debrief.
    let selected = RwSignal::new(None::<Evidence>);
    let is_over = move || verdict.get().is_some();
    let is_open = move |evidence: &Evidence| is_over() || playback.value(evidence.key());
    let shown = Memo::new(move |_| selected.get().filter(is_open));
    Effect::new(move |_| {
        if is_over() {
            selected.set(None);
        }
    });

    let tab = move |evidence: Option<Evidence>| {
        let unopened = move || evidence.filter(|evidence| !is_open(evidence));
        let name = move || {
            evidence.map_or(if is_over() { "Debrief" } else { "Alert" }, |evidence| {
                evidence.key().label
            })
        };
        let cost = move || {
            unopened().map_or_else(
                || "free".to_owned(),
                |evidence| format!("+{} min", evidence.minutes()),
            )
        };

        let select = move |_| {
            if let Some(evidence) = untrack(unopened) {
                playback.set(evidence.key(), true);
            }
            selected.set(evidence);
        };
        let id = evidence.map_or("alert", |evidence| evidence.key().id());

        view! {
            <button
                type="button"
                data-evidence=id
                aria-pressed=move || (shown.get() == evidence).to_string()
                on:click=select
            >
                {name}
                " "
                <small>{cost}</small>
            </button>
        }
    };

    let content = move || match shown.get() {
        Some(evidence) => panels::evidence(player, evidence),
        None if is_over() => panels::debrief(history.get().last()),
        None => panels::alert(player),
    };
    let footer = move || match shown.get() {
        Some(Evidence::Traces | Evidence::Logs) => Some(percentile_slider(playback)),
        None if is_over() => Some(next_button(playback)),
        _ => None,
    };

    let tabs = move || [None].into_iter().chain(Evidence::ALL.map(Some)).map(tab).collect_view();
    let picker = view! {
        <ControlGroup class="service-picker evidence-tabs" label="Evidence">
            {tabs()}
        </ControlGroup>
    }
    .into_any();
    let body = view! { <div class="evidence">{content}{footer}</div> }.into_any();
    panel(vec![picker, body])
}

/// Renders the slider that selects which checkout the traces and logs show.
fn percentile_slider(playback: Playback) -> AnyView {
    let value = move || playback.value(params::PERCENTILE);
    let on_input = move |event| {
        if let Ok(percentile) = event_target_value(&event).parse() {
            playback.set(params::PERCENTILE, percentile);
        }
    };
    view! {
        <label class="evidence-percentile">
            {move || format!("Checkout at p{}", value())}
            <input type="range" min="1" max="100" prop:value=value on:input=on_input />
        </label>
    }
    .into_any()
}

/// Renders the button that starts the next seed's incident.
fn next_button(playback: Playback) -> AnyView {
    let next = move |_| {
        let run = restarted(&playback.whole_run_untracked())
            .with(params::INCIDENT, params::IncidentSource::Random);
        playback.load(Run { seed: run.seed.wrapping_add(1), ..run });
        hb_components::dom::browser::focus_selector("[data-evidence='alert']");
    };

    view! {
        <button
            type="button"
            class="lab-primary needs-wasm"
            data-command="next-incident"
            on:click=next
        >
            "Next incident"
        </button>
    }
    .into_any()
}
