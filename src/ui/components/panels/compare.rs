//! Side-by-side comparison with another scenario, or with the same run under a different parameter
//! value. Both runs share one cursor.

use leptos::context::Provider;
use leptos::prelude::*;

use crate::controls::actions::amount_options;
use crate::player::playback::{ComparisonRun, Playback};
use crate::widgets::collapsible::Collapsible;
use crate::widgets::data_table::DataTable;
use crate::widgets::outcome::{OutcomeLine, OutcomeOverride};
use hb_sim::prose::format_metric;
use hb_sim::{Divergence, InvariantStatus, Lab, Micros, Parameter, Run, Verdict};

/// Context that renders the lab a second time. Under a [`ComparisonRun`], views show the second
/// run, and the shell renders only the visualization.
#[derive(Clone, Copy, Debug)]
pub struct LabRenderer(pub Callback<String, AnyView>);

/// The number of recent events listed for each run.
const MAX_LISTED_EVENTS: usize = 60;

/// How the second run differs from the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variation {
    /// A different scenario altogether.
    Scenario(&'static str),
    /// A different value for the parameter with this ID.
    Parameter(&'static str, i64),
}

impl Variation {
    /// Parses the output of [`Variation::encode`]. Returns `None` if the lab has no such scenario
    /// or parameter, or if the value is not in the parameter's menu.
    pub fn decode(lab: &Lab, text: &str) -> Option<Self> {
        match text.split(':').collect::<Vec<_>>()[..] {
            ["scenario", id] => Some(Self::Scenario(lab.scenario(id)?.id)),
            ["parameter", id, value] => {
                let parameter = lab.parameter(id)?;
                let value: i64 = value.parse().ok()?;
                let is_offered = amount_options(parameter).contains(&value);
                is_offered.then_some(Self::Parameter(parameter.id, value))
            }
            _ => None,
        }
    }

    /// Encodes the variation for use in a link.
    pub fn encode(self) -> String {
        match self {
            Self::Scenario(_) => self.menu_item().value(),
            Self::Parameter(_, value) => format!("{}:{value}", self.menu_item().value()),
        }
    }

    const fn menu_item(self) -> MenuItem {
        match self {
            Self::Scenario(id) => MenuItem::Scenario(id),
            Self::Parameter(id, _) => MenuItem::Parameter(id),
        }
    }
}

/// An option in the "Compare with" menu, by ID. A parameter's value has a menu of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum MenuItem {
    Scenario(&'static str),
    Parameter(&'static str),
}

impl MenuItem {
    /// Returns the option's `value` attribute.
    fn value(self) -> String {
        match self {
            Self::Scenario(id) => format!("scenario:{id}"),
            Self::Parameter(id) => format!("parameter:{id}"),
        }
    }
}

/// Builds the second run.
///
/// Changing a parameter keeps the seed and all actions whose nodes still exist. A scenario is used
/// as declared. A variation that the lab doesn't have leaves the run as it is.
pub fn apply_variation(run: &Run, variation: Variation) -> Run {
    match variation {
        Variation::Parameter(id, value) => run
            .lab
            .parameter(id)
            .map_or_else(|| run.clone(), |parameter| run.with(parameter, value)),
        Variation::Scenario(id) => Run::scenario(run.lab, id).unwrap_or_else(|| run.clone()),
    }
}

/// The collapsible comparison panel.
#[component]
pub fn Compare(
    /// The playback state.
    playback: Playback,
) -> impl IntoView {
    let variation =
        Memo::new(move |_| playback.compare.with(|text| Variation::decode(playback.lab, text)));
    let auto_open = Signal::derive(move || variation.get().is_some());
    let summary = || {
        view! {
            "Compare"
            <small>"See a second run next to this one."</small>
        }
    };

    view! {
        <Collapsible class="lab-collapsible lab-compare needs-wasm" summary auto_open>
            <Comparison playback variation />
        </Collapsible>
    }
}

/// The menus that choose a variation, followed by the run that it produces.
#[component]
fn Comparison(playback: Playback, variation: Memo<Option<Variation>>) -> impl IntoView {
    let renderer = use_context::<LabRenderer>();
    let on_change = move |event: leptos::ev::Event| {
        let selected = parse_selection(playback, &event_target_value(&event));
        playback.compare.set(selected.map(Variation::encode).unwrap_or_default());
    };

    let item = move |item: MenuItem, name: &'static str| {
        let is_selected = move || variation.get().map(Variation::menu_item) == Some(item);
        let is_inactive = move || match item {
            MenuItem::Parameter(id) => playback
                .lab
                .parameter(id)
                .is_some_and(|parameter| !playback.is_parameter_active(parameter)),
            MenuItem::Scenario(_) => false,
        };
        view! {
            <option
                value=item.value()
                hidden=is_inactive
                disabled=is_inactive
                prop:selected=is_selected
            >
                {name}
            </option>
        }
    };
    let scenarios = playback.lab.scenarios.iter();
    let scenarios = scenarios
        .map(|scenario| item(MenuItem::Scenario(scenario.id), scenario.name))
        .collect_view();
    let parameters = playback.lab.parameters.iter();
    let parameters = parameters
        .map(|parameter| item(MenuItem::Parameter(parameter.id), parameter.label))
        .collect_view();

    let parameter = Memo::new(move |_| match variation.get() {
        Some(Variation::Parameter(id, _)) => Some(id),
        Some(Variation::Scenario(_)) | None => None,
    });
    let value_menu = move || {
        let parameter = playback.lab.parameter(parameter.get()?)?;
        Some(view! { <ValueMenu playback parameter variation /> })
    };
    let second_run = move || {
        let variation = variation.get()?;
        Some(view! { <SecondRun playback variation renderer /> })
    };

    view! {
        <div class="lab-tools">
            <label>
                "Compare with… " <select data-set="compare" on:change=on_change>
                    <option value="">"None"</option>
                    <optgroup label="Another scenario">{scenarios}</optgroup>
                    <optgroup label="A different value for">{parameters}</optgroup>
                </select>
            </label>
            {value_menu}
        </div>
        {second_run}
    }
}

/// Parses `scenario:drift` or `parameter:offset`. A parameter starts at the first value that
/// differs from the current one.
fn parse_selection(playback: Playback, text: &str) -> Option<Variation> {
    let Some(id) = text.strip_prefix("parameter:") else {
        return Variation::decode(playback.lab, text);
    };

    let parameter = playback.lab.parameter(id)?;
    let current = untrack(|| playback.value(parameter));
    let other = amount_options(parameter).into_iter().find(|value| *value != current);
    Some(Variation::Parameter(parameter.id, other.unwrap_or(current)))
}

/// The menu for the value that `parameter` has in the second run.
#[component]
fn ValueMenu(
    playback: Playback,
    parameter: &'static Parameter,
    variation: Memo<Option<Variation>>,
) -> impl IntoView {
    let items = amount_options(parameter)
        .into_iter()
        .map(|value| {
            let item = Variation::Parameter(parameter.id, value);
            let is_selected = move || variation.get() == Some(item);
            view! {
                <option value=value.to_string() prop:selected=is_selected>
                    {parameter.display(value)}
                </option>
            }
        })
        .collect_view();
    let on_change = move |event: leptos::ev::Event| {
        if let Ok(value) = event_target_value(&event).parse() {
            playback.compare.set(Variation::Parameter(parameter.id, value).encode());
        }
    };

    view! {
        <label>
            {parameter.label} " " <select data-set="compare-value" on:change=on_change>
                {items}
            </select>
        </label>
    }
}

/// The second run's visualization, with both runs' logs, invariants, and metrics.
#[component]
fn SecondRun(
    playback: Playback,
    variation: Variation,
    renderer: Option<LabRenderer>,
) -> impl IntoView {
    let other = playback.comparison(move |run| apply_variation(run, variation));

    let difference = Memo::new(move |_| {
        playback
            .history_handle
            .with(|left| other.history_handle.with(|right| left.first_difference(right)))
    });
    let divergence_text = move || match difference.get() {
        None => "Both runs have the same events.".to_owned(),
        Some(Divergence { index, at }) => {
            format!("The runs diverge at {at}, on event {}.", index + 1)
        }
    };
    let jump = move |_| {
        if let Some(Divergence { at, .. }) = difference.get_untracked() {
            playback.playing.set(false);
            playback.seek(at);
        }
    };

    let second = renderer.map(|LabRenderer(draw)| {
        view! { <Provider value=ComparisonRun(other)>{draw.run(String::new())}</Provider> }
    });

    view! {
        <section class="compare-view" aria-label="Diagram of the second run">
            <h2 class="visually-hidden">"Second run"</h2>
            <Provider value=OutcomeOverride(Memo::new(|_| None))>
                <OutcomeLine playback=other />
            </Provider>
            {second}
        </section>
        <p class="compare-divergence">
            <span role="status">{divergence_text}</span>
            " "
            <button
                type="button"
                data-command="seek-divergence"
                hidden=move || difference.get().is_none()
                on:click=jump
            >
                "Jump there"
            </button>
        </p>
        <div class="compare-logs">
            <LogColumn playback difference title="This run" />
            <LogColumn playback=other difference title="Second run" />
        </div>
        <Results playback other />
    }
}

/// An entry in one of the two logs.
#[derive(Clone, Debug)]
struct LogEntry {
    index: usize,
    at: Micros,
    sentence: String,
}

/// One run's most recent events, newest first.
#[component]
fn LogColumn(
    playback: Playback,
    difference: Memo<Option<Divergence>>,
    title: &'static str,
) -> impl IntoView {
    let count = Memo::new(move |_| playback.event_count());
    let lines = move || {
        let count = count.get();
        playback.history_handle.with(|history| {
            let indices = (count.saturating_sub(MAX_LISTED_EVENTS)..count).rev();
            let line = |index| {
                Some(LogEntry {
                    index,
                    at: history.event_time(index)?,
                    sentence: history.describe(index)?,
                })
            };
            indices.filter_map(line).collect::<Vec<_>>()
        })
    };
    let empty = move || (count.get() == 0).then_some("No events yet.");
    let label = format!("{title}: events, newest first");

    view! {
        <section>
            <h2>{title}</h2>
            <p class="muted">{empty}</p>
            <ol class="compare-log" tabindex="0" aria-label=label>
                <For each=lines key=|line| (line.index, line.at, line.sentence.clone()) let:line>
                    <LogColumnEntry line difference />
                </For>
            </ol>
        </section>
    }
}

/// One event, marked if it is the first that differs between the runs.
#[component]
fn LogColumnEntry(line: LogEntry, difference: Memo<Option<Divergence>>) -> impl IntoView {
    let diverges_here = move || difference.get().is_some_and(|found| found.index == line.index);
    view! {
        <li data-diverges=move || diverges_here().then_some("true")>
            <span class="log-time">{line.at.to_string()}</span>
            " "
            <span>
                <strong class="compare-mark" hidden=move || !diverges_here()>
                    "Runs diverge here: "
                </strong>
                {line.sentence}
            </span>
        </li>
    }
}

/// A table row: the label, this run's value, and the second run's value.
type Row = (&'static str, String, String);

/// The table of both runs' final metrics and invariants.
#[component]
fn Results(playback: Playback, other: Playback) -> impl IntoView {
    let results = Memo::new(move |_| {
        let verdicts = playback.history_handle.with(|left| {
            other.history_handle.with(|right| verdict_rows(&left.verdicts, &right.verdicts))
        });
        let mut rows = result_rows(&playback.spec(), &other.spec());
        rows.extend(verdicts);
        rows
    });

    let rows = move || {
        let row = |(name, left, right): Row| {
            let differs = (left != right).then_some("true");
            view! {
                <tr data-differs=differs>
                    <th scope="row">{name}</th>
                    <td>{left}</td>
                    <td>{right}</td>
                </tr>
            }
        };
        results.get().into_iter().map(row).collect_view()
    };

    view! {
        <DataTable
            label="Final results of both runs"
            columns=&["Final result", "This run", "Second run"]
        >
            {rows}
        </DataTable>
    }
}

/// Returns one table row per fact and metric: its label, and its value in each run.
pub fn result_rows(left: &Run, right: &Run) -> Vec<Row> {
    let lab = left.lab;
    let histories = [left, right].map(lab.engine.history);
    let row = |label, values: [Option<String>; 2]| {
        let [left, right] = values.map(|value| value.unwrap_or_else(|| "none".to_owned()));
        (label, left, right)
    };

    let facts = (lab.engine.facts)().into_iter().map(|fact| {
        row(fact.label, histories.each_ref().map(|history| Some(history.fact(fact.id)?.label())))
    });
    let metrics = lab.metrics.iter().map(|metric| {
        let values = histories.each_ref().map(|history| history.metric(metric.id));
        row(metric.label, values.map(|value| value.map(format_metric)))
    });
    facts.chain(metrics).collect()
}

/// Returns one table row per invariant: its name, and its status in each run.
pub fn verdict_rows(left: &[Verdict], right: &[Verdict]) -> Vec<Row> {
    let format_verdict =
        |verdict: &Verdict| match (&verdict.violation, verdict.status_at(Micros::END)) {
            (Some((at, _)), _) => format!("✗ violated at {at}"),
            (None, InvariantStatus::Holds) => "✓ holds".to_owned(),
            (None, status) => status.label().to_owned(),
        };

    left.iter()
        .zip(right)
        .filter(|(left, right)| left.applies || right.applies)
        .map(|(left, right)| (left.name, format_verdict(left), format_verdict(right)))
        .collect()
}
