//! The batch panel: configures, starts, monitors, and cancels many runs of a lab, shows the
//! results, and links each result back to a run that produced it.

mod canvas;
mod draw;
mod layout;
mod plot_text;
mod plot_view;

use std::ops::Range;
use std::time::Duration;

use leptos::leptos_dom::helpers::TimeoutHandle;
use leptos::prelude::*;

use super::analysis::BatchIsOpen;
use super::batch_jobs::{Jobs, WorkerJobs};
use super::job_status::{JobInput, JobPhase};
use crate::dom::scroll;
use crate::dom::tab;
use crate::kit::fold::Fold;
use crate::kit::out_of_date::OutOfDate;
use crate::player::playback::Playback;
use crate::reactive::shared::Shared;
use hb_sim::batch::{BatchResults, JobKind, ResultTable};
use hb_sim::{cast, link};
use plot_view::PlotView;

/// The seed counts offered in the menu.
const SEED_COUNTS: [u64; 3] = [100, 1_000, 10_000];

/// The seed count that is selected initially.
const DEFAULT_SEED_COUNT: u64 = 1_000;

/// How long the parameters must stay unchanged before a batch restarts.
const RESTART_DEBOUNCE: Duration = Duration::from_millis(250);

/// The delay between updates of consecutive result views.
const STAGGER_INTERVAL: Duration = Duration::from_millis(20);

/// The batch panel. Renders only for labs that declare metrics or a custom batch.
#[component]
pub fn BatchPanel(
    /// The playback state.
    playback: Playback,
) -> impl IntoView {
    let WorkerJobs { has_custom_batch, .. } = use_context().unwrap_or_default();
    let supports_batches = !playback.lab.metrics.is_empty() || has_custom_batch;
    supports_batches.then(|| {
        let batch = BatchState::new(playback);
        batch.restart_on_change();

        let (title, purpose) = if playback.lab.uses_seed {
            ("Batch runs", "Repeat this run to see how much is due to chance.")
        } else {
            ("Parameter sweep", "Plot the results across one setting’s range.")
        };
        let summary = move || {
            view! {
                {title}
                <small>{purpose}</small>
            }
        };

        let is_open = use_context::<BatchIsOpen>().unwrap_or_default();
        let on_toggle = Callback::new(move |open| is_open.0.set(open));

        view! {
            <Fold class="batch-panel" summary on_toggle>
                <TimingSwitch batch />
                <BatchControls batch has_custom_batch />
                <BatchProgress batch />
                <ResultsView batch />
            </Fold>
        }
    })
}

/// The state of a lab's batch panel.
#[derive(Clone, Copy)]
struct BatchState {
    playback: Playback,
    jobs: Jobs,
    /// The selected number of seeds.
    seeds: RwSignal<u64>,
    /// The ID of the parameter to sweep, if any.
    sweep: RwSignal<Option<String>>,
    /// Whether to replace the settings that give every seed the same timing.
    has_random_timing: RwSignal<bool>,
    /// The run to repeat, encoded as a link without the cursor position.
    current_run: Memo<String>,
    /// The runs opened from the results. They belong to the batch, so its results still apply.
    opened: RwSignal<Vec<String>>,
    /// The pending restart timer.
    timer: StoredValue<Option<TimeoutHandle>>,
}

impl BatchState {
    fn new(playback: Playback) -> Self {
        let lab = playback.lab;

        // Without randomness, runs differ only if a parameter does.
        let (seeds, sweep) = if lab.uses_seed {
            (DEFAULT_SEED_COUNT, None)
        } else {
            let key_parameter = lab.key_parameters.first().copied();
            let first_parameter = lab.parameters.first().map(|parameter| parameter.id);
            (1, key_parameter.or(first_parameter))
        };

        let key = |name: &str| format!("batch/{}/{name}", lab.id);
        let has_random_timing = tab::signal(key("random-timing"), true);
        let current_run = Memo::new(move |_| {
            let run = playback.whole_run();
            link::encode(&if has_random_timing.get() { run.with_random_timing() } else { run })
        });

        Self {
            playback,
            has_random_timing,
            current_run,
            seeds: tab::signal(key("seeds"), seeds),
            sweep: tab::signal(key("sweep"), sweep.map(str::to_owned)),
            opened: tab::signal(key("opened"), Vec::new()),
            jobs: Jobs::new(lab, key("job")),
            timer: StoredValue::new(None),
        }
    }

    /// Starts a batch based on the run in the player.
    fn start(self, kind: JobKind) {
        self.stop_timer();
        self.opened.set(Vec::new());
        self.jobs.start(JobInput { run: self.current_run.get_untracked(), kind });
    }

    /// Returns the batch of seeds that the menus describe.
    fn selected_seeds(self) -> JobKind {
        JobKind::Seeds { count: self.seeds.get(), sweep: self.sweep.get() }
    }

    /// Returns what starting the same kind of batch again would run.
    fn repeated(self, kind: &JobKind) -> JobKind {
        match kind {
            JobKind::Seeds { .. } => self.selected_seeds(),
            other => other.clone(),
        }
    }

    fn cancel(self) {
        self.stop_timer();
        self.jobs.cancel();
    }

    /// Returns whether a batch's inputs differ from the player's run or from the menus.
    fn differs_from(self, input: &JobInput) -> bool {
        let run = self.current_run.get();
        let is_same_run = input.run == run || self.opened.read().contains(&run);
        !is_same_run || input.kind != self.repeated(&input.kind)
    }

    /// Restarts a running batch when its inputs change, debounced by [`RESTART_DEBOUNCE`].
    fn restart_on_change(self) {
        let started = Memo::new(move |_| self.jobs.status.read().input.clone());
        Effect::new(move |_| {
            let Some(input) = started.get() else { return };
            let has_changed = self.differs_from(&input);
            let kind = self.repeated(&input.kind);
            let phase = self.jobs.phase.get_untracked();
            if !phase.is_busy() {
                return;
            }

            self.stop_timer();
            if has_changed || phase == JobPhase::Restarting {
                self.jobs.cancel_for_restart();
                let restart = move || self.start(kind);
                self.timer.set_value(set_timeout_with_handle(restart, RESTART_DEBOUNCE).ok());
            }
        });

        on_cleanup(move || self.stop_timer());
    }

    fn stop_timer(self) {
        if let Some(timer) = self.timer.try_update_value(Option::take).flatten() {
            timer.clear();
        }
    }

    /// Opens one of the batch's runs in the player.
    fn open(self, run: &str) {
        let playback = self.playback;
        playback.open_link(run);
        let opened = self.current_run.get_untracked();
        if !self.opened.read_untracked().contains(&opened) {
            self.opened.write().push(opened);
        }

        let seed = untrack(|| playback.seed());
        playback.announce(&format!("Loaded the run with seed {seed}."));
        let id = format!("lab-{}", playback.lab.id);
        request_animation_frame(move || scroll::to_id(&id));
    }
}

/// The switch that frees a batch from a run's fixed timing, and what the batch repeats either way.
#[component]
fn TimingSwitch(batch: BatchState) -> impl IntoView {
    let BatchState { playback, has_random_timing, .. } = batch;
    let fixed_by = Memo::new(move |_| {
        let run = playback.whole_run();
        let setting = *run.fixed_timing().first()?;
        Some(format!("“{}: {}”", setting.label, setting.display(run.config.get(setting))))
    });

    let note = move || {
        let setting = fixed_by.get()?;
        let has_actions = !playback.whole_run().actions.is_empty();
        Some(match (has_random_timing.get(), has_actions) {
            (false, _) => format!("With {setting}, every run has the same timing."),
            (true, false) => format!("The batch ignores {setting}, which fixes the timing."),
            (true, true) => format!(
                "The batch ignores {setting}. Faults and actions keep their times, so they can \
                 come too early or too late to matter."
            ),
        })
    };

    view! {
        <div class="row batch-options" hidden=move || fixed_by.read().is_none()>
            <label>
                <input
                    type="checkbox"
                    role="switch"
                    data-set="random-timing"
                    prop:checked=has_random_timing
                    on:change=move |event| has_random_timing.set(event_target_checked(&event))
                />
                "Random timing"
                <small>{note}</small>
            </label>
        </div>
    }
}

/// The batch options and the start and cancel buttons.
#[component]
fn BatchControls(batch: BatchState, has_custom_batch: bool) -> impl IntoView {
    let lab = batch.playback.lab;
    let is_busy = move || batch.jobs.phase.read().is_busy();

    let seeds = (!lab.metrics.is_empty()).then(|| view! { <SeedControls batch /> });
    let study = has_custom_batch.then(|| {
        let start = move |_| batch.start(JobKind::CustomBatch);
        view! {
            <button type="button" data-command="start-study" data-press="once" on:click=start>
                "Study: all seeds"
            </button>
        }
    });

    view! {
        <div class="row batch-options">
            {seeds} {study}
            <button
                type="button"
                data-command="cancel-runs"
                disabled=move || !is_busy()
                on:click=move |_| batch.cancel()
            >
                "Cancel"
            </button>
        </div>
    }
}

/// The menus for the seed count and the parameter to sweep.
#[component]
fn SeedControls(batch: BatchState) -> impl IntoView {
    let lab = batch.playback.lab;
    let uses_seed = lab.uses_seed;

    let counts = SEED_COUNTS
        .iter()
        .map(|count| {
            let is_chosen = move || batch.seeds.get() == *count;
            view! {
                <option value=count.to_string() selected=untrack(is_chosen) prop:selected=is_chosen>
                    {plot_text::format_count(*count)}
                </option>
            }
        })
        .collect_view();
    let set_seeds = move |event: leptos::ev::Event| {
        if let Ok(count) = event_target_value(&event).parse() {
            batch.seeds.set(count);
        }
    };

    let parameters = lab
        .parameters
        .iter()
        .map(|parameter| {
            let is_unused = move || !batch.playback.is_parameter_active(parameter);
            let is_chosen = move || batch.sweep.read().as_deref() == Some(parameter.id);
            view! {
                <option
                    value=parameter.id
                    hidden=is_unused
                    disabled=is_unused
                    selected=untrack(is_chosen)
                    prop:selected=is_chosen
                >
                    {move || parameter.label_in(&batch.playback.spec().config)}
                </option>
            }
        })
        .collect_view();
    let set_sweep = move |event: leptos::ev::Event| {
        let id = event_target_value(&event);
        batch.sweep.set((!id.is_empty()).then_some(id));
    };
    let start = move |_| batch.start(untrack(|| batch.selected_seeds()));

    view! {
        {uses_seed
            .then(|| {
                view! {
                    <label>
                        "Number of runs" <select data-set="seeds" on:change=set_seeds>
                            {counts}
                        </select> <small>"Each run uses a different random seed."</small>
                    </label>
                }
            })}
        <label>
            "Setting to vary" <select data-set="sweep" on:change=set_sweep>
                {uses_seed.then(|| view! { <option value="">"None"</option> })}
                {parameters}
            </select> <small>"Tries values across its range and plots the effect."</small>
        </label>
        <button
            type="button"
            class="primary"
            data-command="start-runs"
            data-press="once"
            on:click=start
        >
            "Start"
        </button>
    }
}

/// The progress bar, status text, and any warnings.
#[component]
fn BatchProgress(batch: BatchState) -> impl IntoView {
    let jobs = batch.jobs;
    let progress = move || jobs.status.read().progress;
    let progress_text = move || {
        let (done, total) = progress()?;
        Some(format!(
            "{} of {} runs",
            plot_text::format_count(done),
            plot_text::format_count(total)
        ))
    };

    let state = move || match jobs.phase.get() {
        JobPhase::Idle => "Not started.".to_owned(),
        JobPhase::Running => "Running…".to_owned(),
        JobPhase::Restarting => "Settings changed. Restarting the batch.".to_owned(),
        JobPhase::Finished => "All runs finished.".to_owned(),
        JobPhase::Canceled if jobs.status.read().results.is_none() => {
            "Canceled before the first results.".to_owned()
        }
        JobPhase::Canceled => "Canceled. The results below cover these runs.".to_owned(),
        JobPhase::Failed(reason) => reason,
    };

    view! {
        <div class="row batch-status">
            <progress
                aria-label="Runs completed"
                max=move || progress().map_or(1, |(_, total)| total).to_string()
                value=move || progress().map_or(0, |(done, _)| done).to_string()
            ></progress>
            <span class="batch-count">{progress_text}</span>
            <span role="status" data-phase=move || phase_name(&jobs.phase.get())>
                {state}
            </span>
        </div>
        <p class="batch-note" role="status">
            {move || jobs.load_notice()}
        </p>
    }
}

/// Returns a phase's keyword for tests and CSS.
fn phase_name(phase: &JobPhase) -> &'static str {
    match phase {
        JobPhase::Idle => "idle",
        JobPhase::Running => "running",
        JobPhase::Restarting => "restarting",
        JobPhase::Finished => "finished",
        JobPhase::Canceled => "cancelled",
        JobPhase::Failed(_) => "failed",
    }
}

/// The result plots and tables.
#[component]
fn ResultsView(batch: BatchState) -> impl IntoView {
    let status = batch.jobs.status;
    let results = Memo::new(move |_| status.read().shown().map(|(_, results)| results.clone()));
    let is_out_of_date = Signal::derive(move || {
        status.read().shown().is_some_and(|(input, _)| batch.differs_from(input))
    });
    let redraw_trigger = canvas::redraw_trigger();
    let open = Callback::new(move |run: String| batch.open(&run));
    let count = Memo::new(move |_| {
        results.with(|results: &Option<Shared<BatchResults>>| {
            results.as_ref().map_or(0, |results| results.plots.len())
        })
    });

    let text_results = staggered(results, 0);
    let tables = move |shown: Range<usize>| {
        text_results.with(|results| {
            let tables = results.iter().flat_map(|results| &results.tables);
            tables.take(shown.end).skip(shown.start).map(table_view).collect_view()
        })
    };

    view! {
        <OutOfDate when=is_out_of_date note="The settings have changed since." />
        <div class="batch-summary">{move || tables(0..1)}</div>
        <div class="plots">
            <For each=move || 0..count.get() key=|index| *index let:index>
                <PlotView results=staggered(results, index + 1) index redraw_trigger open />
            </For>
        </div>
        {move || tables(1..usize::MAX)}
    }
}

/// Returns `results` delayed in proportion to `index`. Each view then updates in its own task,
/// which keeps tasks short and the controls responsive.
fn staggered(
    results: Memo<Option<Shared<BatchResults>>>,
    index: usize,
) -> Signal<Option<Shared<BatchResults>>> {
    let delayed = RwSignal::new(None);
    let delay = STAGGER_INTERVAL.saturating_mul(cast::<u32>(index));
    Effect::new(move |_| {
        let results = results.get();
        // A slow device skips results that are out of date before their turn.
        if let Ok(timer) = set_timeout_with_handle(move || delayed.set(results), delay) {
            on_cleanup(move || timer.clear());
        }
    });
    delayed.into()
}

fn table_view(table: &ResultTable) -> impl IntoView + use<> {
    view! {
        <div class="table batch-table" tabindex="0" role="region" aria-label=table.title.clone()>
            {plot_view::table(&plot_text::from_table(table))}
        </div>
    }
}
