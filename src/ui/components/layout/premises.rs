//! The workbench's main controls, which show the premises of its run: every setting that differs
//! from the scenario, and every safety rule that is off.

use hb_sim::{Parameter, Run};
use leptos::prelude::*;

use super::address::once_settled;
use crate::controls::parameters::Control;
use crate::dom::browser;
use crate::hydrate::control_group::until_hydrated;
use crate::panels::guide::Guide;
use crate::player::playback::Playback;
use crate::player::start::RunStart;
use crate::reactive::drag_state::DragState;
use crate::reactive::memo::distinct_memo;
use crate::widgets::visualizations::Stage;

/// How many changed settings join the usual controls before the others are folded away.
const MAX_UNFOLDED: usize = 3;
/// How many changed settings are tested for an effect. Each test simulates a run.
const MAX_TESTED: usize = 4;

type Settings = Vec<&'static Parameter>;

/// Context: returns whether the selected view shows another run just as it shows the current one.
#[derive(Clone, Copy, Debug)]
pub struct LooksTheSame(pub Callback<Run, bool>);

/// The settings that decide the run.
#[derive(Clone, Copy)]
struct Premises {
    playback: Playback,
    start: RunStart,
    /// The lab's key parameters, after those of the place that the run came from.
    usual: Memo<Settings>,
    /// The rules that are off, and then the changed settings, with the reader's own first.
    marked: Memo<Settings>,
    /// The reader's changes that make no difference to this run.
    ineffective: RwSignal<Settings>,
}

/// Renders the main controls. On a phone, one line stands for those that aren't usually shown.
pub(crate) fn view(guide: Guide, stage: Stage) -> impl IntoView {
    let premises = Premises::new(guide.playback, guide.start);
    premises.find_ineffective(guide);

    let playback = guide.playback;
    let rows = premises.rows();
    let is_expanded = RwSignal::new(false);

    let folded = Memo::new(move |_| {
        let rules_off = playback.spec().rules_off();
        let added = rows.get().into_iter().filter(|row| !premises.usual.read().contains(row));
        Settings::from_iter(added.skip(MAX_UNFOLDED).filter(|row| !rules_off.contains(row)))
    });
    let shown = move || {
        let mut shown = rows.get();
        shown.retain(|row| stage.shows_control(row.id) || premises.marked.read().contains(row));
        shown.retain(|row| is_expanded.get() || !folded.read().contains(row));
        shown
    };

    let summary =
        move || premises.summary().unwrap_or_else(|| format!("Scenario: {}", guide.run_name()));
    let others = move || match premises.marked.read().len() {
        0 | 1 => String::new(),
        count => format!("{} more", count - 1),
    };
    let more_label = move || match folded.read().len() {
        _ if is_expanded.get() => "Show fewer changes".to_owned(),
        1 => "1 more change".to_owned(),
        count => format!("{count} more changes"),
    };
    let toggle = move |_| is_expanded.update(|is_expanded| *is_expanded = !*is_expanded);
    let is_loading = until_hydrated();
    let has_marks = move || !premises.marked.read().is_empty();

    view! {
        <fieldset
            class="lab-key-controls lab-premises control-group needs-wasm"
            class:is-expanded=is_expanded
            aria-label=format!("Main controls for {}", playback.lab.title)
        >
            <button
                type="button"
                class="premise-summary"
                class:is-marked=has_marks
                disabled=move || is_loading() || !has_marks()
                aria-expanded=move || is_expanded.get().to_string()
                on:click=toggle
            >
                <span>{summary}</span>
                <span>{others}</span>
            </button>
            <For each=shown key=|row| row.id children=move |row| premises.row(row) />
            <button
                type="button"
                class="premise-more"
                hidden=move || folded.read().is_empty()
                aria-expanded=move || is_expanded.get().to_string()
                on:click=toggle
            >
                {more_label}
            </button>
        </fieldset>
    }
}

impl Premises {
    fn new(playback: Playback, start: RunStart) -> Self {
        let lab = playback.lab;
        let usual = Memo::new(move |_| {
            let own = start.controls();
            let ids = own.iter().map(String::as_str).chain(lab.key_parameters.iter().copied());
            unique(ids.filter_map(|id| lab.parameter(id)))
        });
        let marked = Memo::new(move |_| {
            let run = playback.spec();
            let by_reader = run.settings_changed_from(&start.run.read());
            let from_scenario = run.settings_changed_from(&start.scenario_run.read());
            unique([run.rules_off(), by_reader, from_scenario].concat())
        });

        Self { playback, start, usual, marked, ineffective: RwSignal::default() }
    }

    /// Tests the reader's changes once they have settled, by running without each one.
    fn find_ineffective(self, guide: Guide) {
        let Some(LooksTheSame(looks_the_same)) = use_context() else { return };
        let drag = DragState::watch();
        let is_asking =
            Memo::new(move |_| guide.is_predicting() || guide.question.is_open(self.playback));

        Effect::new(move |_| {
            let run = self.playback.whole_run();
            let original = self.start.run.get();
            self.playback.visualization.track();
            self.ineffective.maybe_update(|settings| !std::mem::take(settings).is_empty());
            // The result could give away the answer to a question.
            if drag.is_dragging() || is_asking.get() {
                return;
            }

            once_settled(move || {
                let mut changed = run.settings_changed_from(&original);
                changed.truncate(MAX_TESTED);
                changed
                    .retain(|&each| looks_the_same.run(run.with(each, original.config.get(each))));
                self.ineffective.set(changed);
            });
        });
    }

    /// Tracks the controls, with the marked ones first. Until another run is opened, none is moved
    /// or removed, because the reader may be using it.
    fn rows(self) -> Memo<Settings> {
        let drag = DragState::watch();
        let rows = Memo::new(move |previous: Option<&(u32, Settings)>| {
            let load_count = self.playback.load_count.get();
            let marked = self.marked.get();
            let usual = self.usual.get();

            let rows = match previous.filter(|(count, _)| *count == load_count) {
                None => unique([marked, usual].concat()),
                Some((_, rows)) if drag.is_dragging() => rows.clone(),
                Some((_, rows)) => {
                    let added = marked.into_iter().filter(|setting| !rows.contains(setting));
                    added.chain(rows.iter().copied()).collect()
                }
            };
            (load_count, rows)
        });
        Memo::new(move |_| rows.get().1)
    }

    /// Names the rules that are off, or else the first changed setting.
    fn summary(self) -> Option<String> {
        let describe = |setting: &Parameter| {
            format!("{}: {}", setting.label, setting.display(self.playback.value(setting)))
        };
        let first = *self.marked.read().first()?;

        Some(if self.playback.spec().rules_off().contains(&first) {
            format!("Safety rule off. {}", describe(first))
        } else if self.ineffective.read().contains(&first) {
            format!("{} (no effect here)", describe(first))
        } else {
            format!("{} (changed)", describe(first))
        })
    }

    /// Returns the value to reset a setting to, if it's changed, and the words that introduce it.
    fn earlier_value(self, setting: &Parameter) -> Option<(&'static str, i64)> {
        let value = self.playback.spec().config.get(setting);
        let earlier = [("Was:", self.start.run), ("In the scenario:", self.start.scenario_run)];
        let earlier = earlier.map(|(words, run)| (words, run.read().config.get(setting)));
        earlier.into_iter().find(|(_, earlier)| *earlier != value)
    }

    /// Renders a control, with a note if it's marked.
    fn row(self, parameter: &'static Parameter) -> AnyView {
        let playback = self.playback;
        let is_marked = distinct_memo(move || self.marked.read().contains(&parameter));
        let is_off = distinct_memo(move || playback.spec().rules_off().contains(&parameter));
        let earlier = distinct_memo(move || self.earlier_value(parameter));

        let text = move || {
            let (words, value) = earlier.get()?;
            let is_ineffective = self.ineffective.read().contains(&parameter);
            let effect = if is_ineffective { " No effect in this run." } else { "" };
            Some(format!("{words} {}.{effect} ", parameter.display(value)))
        };
        let reset = move |_| {
            // The button is about to be removed.
            browser::focus_selector(&format!(".premise [data-parameter='{}']", parameter.id));
            if let Some((_, value)) = earlier.get_untracked() {
                playback.set(parameter, value);
            }
        };
        let note = move || {
            view! {
                <p class="premise-note">
                    <strong hidden=move || !is_off.get()>"Safety rule off. "</strong>
                    {text}
                    <button
                        type="button"
                        aria-label=format!("Reset {}", parameter.label)
                        hidden=move || earlier.get().is_none()
                        on:click=reset
                    >
                        "Reset"
                    </button>
                </p>
            }
        };

        // The summary names the first rule that is off. Any other needs its own row.
        let is_summarized = move || {
            let is_first = self.marked.read().first() == Some(&parameter);
            !self.usual.read().contains(&parameter) && (is_first || !is_off.get())
        };
        view! {
            <div class="premise" class:is-marked=is_marked class:is-summarized=is_summarized>
                <Control playback parameter is_main=true />
                {move || is_marked.get().then(note)}
            </div>
        }
        .into_any()
    }
}

/// Keeps the first occurrence of each setting.
fn unique(settings: impl IntoIterator<Item = &'static Parameter>) -> Settings {
    let mut unique = Settings::new();
    for setting in settings {
        if !unique.contains(&setting) {
            unique.push(setting);
        }
    }
    unique
}
