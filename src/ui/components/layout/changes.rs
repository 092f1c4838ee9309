//! What decides the workbench's run, but isn't shown by its main controls: other changed settings,
//! the reader's actions, safety rules that are off, and the scenario's own settings.

use std::sync::Arc;

use hb_sim::action_text::{describe_action_in, describe_skipped, describe_time};
use hb_sim::origin::Change;
use hb_sim::{Action, DynHistory, Parameter, Run};
use hb_theory::prose::count;
use leptos::prelude::*;
use leptos::task::spawn_local;

use super::address::once_settled;
use super::main_controls::MainControls;
use super::sections::Sections;
use crate::dom::focus;
use crate::hydrate::hydration::yield_to_browser;
use crate::kit::fold::Fold;
use crate::kit::popover::{self, Popover};
use crate::panels::guide::Guide;
use crate::player::playback::Playback;
use crate::player::simulation::Simulation;
use crate::player::start::RunStart;
use crate::reactive::drag_state::DragState;

/// How many changes are named before the others are counted.
const MAX_NAMED: usize = 3;
/// How many changed settings are tested for an effect. Each test simulates a run.
const MAX_TESTED: usize = 4;
/// The element ID of the list of every change.
const LIST_ID: &str = "lab-changes";

/// Context: compares another run with the current one, as the selected view shows them.
#[derive(Clone, Copy, Debug)]
pub struct CompareRun(pub Callback<(Run, Arc<dyn DynHistory>), ComparisonSteps>);

/// Each item takes some work, and the runs look the same if all of them are `true`.
pub type ComparisonSteps = Box<dyn Iterator<Item = bool>>;

/// How the run differs from its scenario.
#[derive(Clone, Copy)]
pub(super) struct Changes {
    playback: Playback,
    start: RunStart,
    main_controls: Memo<MainControls>,
    sections: Sections,
    all: Memo<Vec<Change>>,
    /// The changes that the run already had when it was opened, as a link's does.
    opened_with: Memo<Vec<Change>>,
    rules_off: Memo<Vec<&'static Parameter>>,
    /// The reader's changes that make no difference to this run.
    ineffective: RwSignal<Vec<&'static Parameter>>,
    /// Whether the reader is asked to predict something that these could give away.
    is_asking: Memo<bool>,
}

impl Changes {
    pub(super) fn new(guide: Guide, main_controls: Memo<MainControls>, sections: Sections) -> Self {
        let Guide { playback, start, .. } = guide;
        let all = Memo::new(move |_| playback.spec().changes_from(&start.scenario_run.read()));
        let opened_with = Memo::new(move |_| {
            playback.load_count.track();
            all.get_untracked()
        });

        let changes = Self {
            playback,
            start,
            main_controls,
            sections,
            all,
            opened_with,
            rules_off: Memo::new(move |_| playback.spec().rules_off()),
            ineffective: RwSignal::default(),
            is_asking: Memo::new(move |_| {
                guide.is_predicting() || guide.question.is_open(playback)
            }),
        };
        changes.find_ineffective();
        changes
    }

    /// Tests the reader's changes once they have settled, by running without each one.
    fn find_ineffective(self) {
        let Some(compare) = use_context::<CompareRun>() else { return };
        let drag = DragState::watch();

        Effect::new(move |_| {
            let run = self.playback.whole_run();
            let original = self.start.run.get();
            self.playback.visualization.track();
            self.ineffective.maybe_update(|settings| !std::mem::take(settings).is_empty());
            if drag.is_dragging() || self.is_asking.get() || self.playback.is_simulating() {
                return;
            }

            // Any rerun of this effect disposes of this, which ends the tests.
            let is_current = StoredValue::new(());
            let test = async move {
                let mut ineffective = Vec::new();
                for setting in run.settings_changed_from(&original).into_iter().take(MAX_TESTED) {
                    let other = run.with(setting, original.config.get(setting));
                    match looks_the_same(other, compare, || !is_current.is_disposed()).await {
                        Some(true) => ineffective.push(setting),
                        Some(false) => {}
                        None => return,
                    }
                }
                self.ineffective.set(ineffective);
            };
            once_settled(move || spawn_local(test));
        });
    }

    /// Returns the changes that need a label: those that neither a main control nor the label of a
    /// safety rule shows, and those that have no effect.
    fn unshown(self) -> Vec<Change> {
        let mut changes = self.all.get();
        changes.retain(|change| {
            let Change::Setting(setting) = change else { return true };
            let is_shown =
                self.main_controls.read().has(setting) || self.rules_off.read().contains(setting);
            !is_shown || self.ineffective.read().contains(setting)
        });
        changes
    }

    /// Renders a label for each change that needs one. They follow the controls, and so move none.
    pub(super) fn labels(self) -> impl IntoView {
        let split = Memo::new(move |_| {
            // The reader knows what they have just pressed, so those actions are only counted.
            let opened_with = self.opened_with.get();
            let is_news = |change: &Change| !is_action(change) || opened_with.contains(change);
            let (mut named, mut counted): (Vec<_>, Vec<_>) =
                self.unshown().into_iter().partition(is_news);
            counted.extend(named.drain(named.len().min(MAX_NAMED)..));
            (named, counted)
        });

        let named =
            move || split.get().0.into_iter().map(|change| self.label(change)).collect_view();
        let others = move || {
            let (_, counted) = split.get();
            let noun = if counted.iter().all(is_action) { "action" } else { "more change" };
            (!counted.is_empty()).then(|| list_label(count(counted.len(), noun).into_any()))
        };

        view! { <div class="lab-changes labels needs-wasm">{self.rule_labels()} {named} {others}</div> }
    }

    /// Renders the one line that stands for the labels on a phone.
    ///
    /// It has a line of its own only if the run was opened with something to say. Otherwise it
    /// shares the scenario's, so that the reader's first change moves no control.
    pub(super) fn summary(self) -> impl IntoView {
        let has_own_line = Memo::new(move |_| {
            self.playback.load_count.track();
            !self.opened_with.read().is_empty()
                || self.start.arrived_changed()
                || !self.rules_off.read_untracked().is_empty()
        });
        let rule = Memo::new(move |_| {
            // The rule that the instructions are about comes first.
            let rules = self.rules_off.get().into_iter();
            let rule = rules.min_by_key(|rule| !self.main_controls.read().has(rule));
            rule.filter(|_| has_own_line.get())
        });

        let text = Memo::new(move |_| {
            let mut changes = self.all.get();
            let mut rules_off = self.rules_off.get();

            if let Some(named) = rule.get() {
                changes.retain(|change| *change != Change::Setting(named));
                rules_off.retain(|rule| *rule != named);
                return match (changes.len(), rules_off.len()) {
                    (0, 0) => None,
                    (0, rules) => Some(format!("{} off", count(rules, "more rule"))),
                    (changes, _) => Some(count(changes, "more change")),
                };
            }

            match changes[..] {
                _ if !rules_off.is_empty() => Some("Safety rule off".to_owned()),
                [] => None,
                // Settings are tested one at a time, which says nothing about several together.
                [Change::Setting(only)] if self.ineffective.read().contains(&only) => {
                    Some("No effect in this run".to_owned())
                }
                _ if !has_own_line.get() && self.unshown().is_empty() => None,
                _ => Some(count(changes.len(), "change")),
            }
        });

        view! {
            <div class="lab-change-summary labels" class:has-own-line=has_own_line>
                {move || rule.get().map(|rule| self.rule_label(rule))}
                {move || text.get().map(|text| list_label(text.into_any()))}
            </div>
        }
    }

    /// Renders the popover that lists every change. Settings and actions can be taken back there.
    pub(super) fn list(self) -> impl IntoView {
        let is_open = RwSignal::new(false);
        let rows = move || self.all.get().into_iter().map(|change| self.row(change)).collect_view();

        view! {
            <Popover id=LIST_ID title="Changes in this run" is_open>
                <Show when=move || is_open.get()>
                    <div class="labels">{self.rule_labels()}</div>
                    <ul class="change-list" role="list">
                        {rows}
                    </ul>
                </Show>
            </Popover>
        }
    }

    /// Renders one folded line for the settings and actions that the scenario itself has.
    pub(super) fn scenario_line(self) -> impl IntoView {
        let premises = Memo::new(move |_| {
            let scenario = self.start.scenario_run.get();
            let mut premises = scenario.changes_from(&Run::defaults(self.playback.lab));
            premises.retain(|premise| {
                matches!(premise, Change::Setting(setting) if !self.main_controls.read().has(setting))
                    && !self.all.read().contains(premise)
            });

            let run = self.playback.spec();
            let actions = scenario.with_settings_of(&run).actions.into_iter();
            premises
                .extend(actions.filter(|each| run.actions.contains(each)).map(Change::ActionAdded));
            premises
        });

        let summary = move || {
            let mut parts = Vec::new();
            for premise in premises.get() {
                if let Change::Setting(setting) = premise {
                    let config = self.playback.spec().config;
                    let value = self.start.scenario_run.read().config.get(setting);
                    let value = setting.display_in(&config, value);
                    parts.push(format!("{}: {value}", setting.label_in(&config)));
                }
            }

            let actions = premises.read().len() - parts.len();
            parts.extend((actions > 0).then(|| count(actions, "action")));
            format!("Setup · {}", parts.join(" · "))
        };
        let rows =
            move || premises.get().into_iter().map(|premise| self.row(premise)).collect_view();

        view! {
            <Fold
                class="lab-setup needs-wasm"
                summary=move || view! { <span>{summary}</span> }
                hidden=Signal::derive(move || premises.read().is_empty() || self.is_asking.get())
            >
                <ul class="change-list" role="list">
                    {rows}
                </ul>
            </Fold>
        }
    }

    fn rule_labels(self) -> impl IntoView {
        move || self.rules_off.get().into_iter().map(|rule| self.rule_label(rule)).collect_view()
    }

    /// Renders the label of a safety rule that is off. It says so if the reader didn't do that.
    fn rule_label(self, rule: &'static Parameter) -> AnyView {
        let origin = move || {
            (!self.all.read().contains(&Change::Setting(rule))).then_some(", by the scenario")
        };
        let name = move || match rule.display(self.playback.value(rule)).as_str() {
            "off" => rule.label.to_owned(),
            value => format!("{} ({value})", rule.label),
        };

        view! {
            <button type="button" class="is-warning" on:click=move |_| self.open_setting(rule)>
                "Safety rule off: "
                <strong>{name}</strong>
                {origin}
            </button>
        }
        .into_any()
    }

    /// Renders a label that opens its setting, or else the list of changes.
    fn label(self, change: Change) -> AnyView {
        let Change::Setting(setting) = change else { return list_label(self.describe(change)) };
        view! {
            <button
                type="button"
                data-setting=setting.id
                on:click=move |_| self.open_setting(setting)
            >
                {self.describe(change)}
            </button>
        }
        .into_any()
    }

    /// Renders a change as a button that shows it, and another that takes it back.
    fn row(self, change: Change) -> AnyView {
        let playback = self.playback;
        let earlier = self.describe_earlier(change);

        let show = move |_| match change {
            Change::Setting(setting) => self.open_setting(setting),
            Change::ActionAdded(action) | Change::ActionRemoved(action) => {
                popover::close();
                playback.playing.set(false);
                playback.seek(action.at);
            }
            Change::Seed | Change::Input | Change::ActionSkipped(_) => popover::close(),
        };
        let take_back = move |_| {
            // This button and the label that opened its list are about to be removed.
            popover::close();
            focus::move_to_selector("[data-set=scenario]");
            untrack(|| self.take_back(change));
        };
        let verb = match change {
            Change::ActionAdded(_) | Change::ActionSkipped(_) => Some("Remove"),
            Change::ActionRemoved(_) => Some("Restore"),
            _ => earlier.as_ref().map(|_| "Reset"),
        };

        view! {
            <li>
                <button type="button" class="row-button" on:click=show>
                    {self.describe(change)}
                    <small>{earlier.map(|text| format!(" {text}"))}</small>
                </button>
                {verb
                    .map(|verb| {
                        view! {
                            <button
                                type="button"
                                class="link-button"
                                data-command="take-back"
                                data-press="once"
                                on:click=take_back
                            >
                                {verb}
                                <span class="visually-hidden">" " {self.describe(change)}</span>
                            </button>
                        }
                    })}
            </li>
        }
        .into_any()
    }

    /// Names the value that Reset would restore. It says “was” only of one that the reader has seen.
    fn describe_earlier(self, change: Change) -> Option<String> {
        let opened = self.start.opened();
        let (value, was_seen) = match change {
            Change::Setting(setting) => {
                let value = self.start.earlier_value(setting)?;
                let text = setting.display_in(&self.playback.spec().config, value);
                (text, value == opened.config.get(setting))
            }
            Change::Seed => {
                let seed = self.start.scenario_run.read().seed;
                (seed.to_string(), seed == opened.seed)
            }
            _ => return None,
        };
        Some(if was_seen { format!("was {value}") } else { format!("originally {value}") })
    }

    fn take_back(self, change: Change) {
        match change {
            Change::Setting(setting) => {
                if let Some(value) = self.start.earlier_value(setting) {
                    self.playback.set(setting, value);
                }
            }
            Change::Seed => self.playback.reseed(self.start.scenario_run.get().seed),
            Change::ActionAdded(action) => self.playback.remove_action(&action),
            Change::ActionSkipped(action) => {
                let mut run = self.playback.whole_run();
                run.skipped.retain(|skipped| skipped.action != action);
                self.playback.edit(run, false);
            }
            Change::ActionRemoved(action) => {
                let mut run = self.playback.whole_run();
                run.add_action(action);
                self.playback.edit(run, false);
            }
            Change::Input => {}
        }
    }

    /// Renders a change in a few words, such as “Servers **3**.”
    fn describe(self, change: Change) -> AnyView {
        let playback = self.playback;
        let parts = Memo::new(move |_| match change {
            Change::Setting(setting) => {
                let config = playback.spec().config;
                (setting.label_in(&config), setting.display_in(&config, playback.value(setting)))
            }
            Change::Seed => ("Seed".to_owned(), playback.seed().to_string()),
            Change::Input => ("Edited in the picture or its editor".to_owned(), String::new()),
            Change::ActionAdded(action) => (self.describe_action(&action), String::new()),
            Change::ActionSkipped(action) => {
                let run = playback.spec();
                let skipped = run.skipped.iter().find(|skipped| skipped.action == action);
                let description = skipped.map(|skipped| describe_skipped(&run, skipped));
                (format!("Skipped: {}", description.unwrap_or_default()), String::new())
            }
            Change::ActionRemoved(action) => {
                (format!("Removed: {}", self.describe_action(&action)), String::new())
            }
        });
        let effect = move || {
            let Change::Setting(setting) = change else { return None };
            self.ineffective.read().contains(&setting).then_some(". No effect in this run.")
        };

        view! {
            {move || parts.get().0}
            " "
            <strong>{move || parts.get().1}</strong>
            {effect}
        }
        .into_any()
    }

    fn describe_action(self, action: &Action) -> String {
        let history = self.playback.history_handle.get();
        let description = describe_action_in(history.inner.as_ref(), &self.playback.spec(), action);
        format!("{description}, at {}", describe_time(action.at))
    }

    fn open_setting(self, setting: &'static Parameter) {
        popover::close();
        self.sections.open_setting(
            self.playback,
            setting,
            self.main_controls.read_untracked().has(setting),
        );
    }
}

const fn is_action(change: &Change) -> bool {
    matches!(change, Change::ActionAdded(_))
}

/// Renders a label that opens the list of changes.
fn list_label(text: AnyView) -> AnyView {
    view! {
        <button type="button" popovertarget=LIST_ID>
            {text}
        </button>
    }
    .into_any()
}

/// Simulates a run and compares it with the current one, in many short tasks. Returns `None` as
/// soon as `is_wanted` says no.
async fn looks_the_same(
    other: Run,
    CompareRun(compare): CompareRun,
    is_wanted: impl Fn() -> bool,
) -> Option<bool> {
    let history = Simulation::new(&other).finish(|_| is_wanted()).await?;

    let mut steps = compare.run((other, history));
    loop {
        yield_to_browser().await;
        if !is_wanted() {
            return None;
        }

        match steps.next() {
            Some(true) => {}
            Some(false) => return Some(false),
            None => return Some(true),
        }
    }
}
