//! Playback state for a run: the run itself, the cursor, and the operations on both.
//!
//! [`Playback`] knows no particular world, so the UI is compiled once for all labs. An editor wraps
//! it in a [`Player`] to read its own lab's history.

use std::sync::Arc;

use leptos::prelude::*;

use super::announcer::Announcement;
use super::cursor::Cursor;
use super::figure_config::Figure;
pub use super::history_handle::HistoryHandle;
use super::pending::Pending;
pub use super::speed::Speed;
use super::speed::default_speed;
use super::undo::{EditKind, UndoStack};
use crate::dom::timing;
use crate::reactive::shared::Shared;
use hb_sim::action_text;
use hb_sim::origin::Origin;
use hb_sim::protocol::faults;
use hb_sim::{
    Action, ActionKind, ActionTarget, History, Lab, Micros, ParamKey, ParamValue, Parameter, Run,
    World, link,
};
use hb_theory::prose::count;

/// A lab's playback state together with its typed history.
#[derive(Debug)]
pub struct Player<W: World> {
    /// The type-erased playback state.
    pub playback: Playback,
    /// The complete history of the run.
    pub history: Memo<Shared<History<W>>>,
}

impl<W: World> Clone for Player<W> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<W: World> Copy for Player<W> {}

impl<W: World> Player<W> {
    /// Gives an editor typed access to a run, which must be one of `W`'s.
    #[must_use]
    pub fn new(playback: Playback) -> Self {
        let history = Memo::new(move |_| {
            let erased =
                playback.history_handle.with(|history_handle| Arc::clone(&history_handle.inner));
            match erased.into_any().downcast::<History<W>>() {
                Ok(history) => Shared::from(history),
                Err(_) => Shared::new(playback.spec.with(History::<W>::simulate)),
            }
        });
        Self { playback, history }
    }

    /// Returns the world at the cursor.
    pub fn world(&self) -> W {
        self.history.get().world_at(self.playback.at())
    }
}

/// Node faults that start playback, because other nodes react to them.
const AUTOPLAY_FAULTS: [&str; 7] =
    ["crash", "crash-keep", "pause", "restart", "resume", "slow", "restore"];

/// Returns when an action requested for the given time actually ran. No two events share a
/// timestamp, so events already due then run first.
fn effective_time(history_handle: &HistoryHandle, requested: Micros) -> Micros {
    let mut at = requested;
    while history_handle.event_time(history_handle.count_until(at)) == Some(at.next()) {
        at = at.next();
    }
    at
}

/// Returns the prefix for a lab's element IDs: the figure's ID inside a figure, and the lab's ID
/// otherwise.
fn id_prefix_for(lab: &Lab) -> String {
    use_context::<Figure>().map_or_else(|| lab.id.to_owned(), |figure| figure.id)
}

/// Type-erased playback state for a run.
#[derive(Clone, Copy, Debug)]
pub struct Playback {
    /// The lab's declaration.
    pub lab: &'static Lab,
    /// The prefix for element IDs.
    id_prefix: StoredValue<String>,
    /// The run that a reset restores.
    pub(super) initial_run: RwSignal<Run>,
    /// The number of times that a run has been opened or reset.
    pub(crate) load_count: RwSignal<u32>,
    /// The ID of the challenge or the prediction that the reader opened last in the workbench.
    pub(crate) task: RwSignal<Option<String>>,
    /// Where the workbench's run started.
    pub origin: RwSignal<Origin>,
    /// The run's seed, configuration, and actions. Its cursor is unused.
    pub(super) spec: RwSignal<Run>,
    pub(super) pending: Pending,
    restart: Option<Restart>,
    pub(crate) undo_stack: RwSignal<UndoStack>,
    /// The current position. It is stored separately from the run because it changes during
    /// playback.
    pub(crate) cursor: Cursor,
    /// The type-erased history.
    pub history_handle: Memo<Shared<HistoryHandle>>,
    /// Whether the run is playing.
    pub playing: RwSignal<bool>,
    /// The speed the user selected, if any. See [`Playback::speed`].
    pub speed_override: RwSignal<Option<Speed>>,
    /// The speed to use if the user has not selected one.
    pub(crate) default_speed: Memo<Speed>,
    /// The speed that replaces the default from the reader's action until they replay the run.
    pub(super) reaction_speed: RwSignal<Option<Speed>>,
    /// Warnings from decoding the opened link.
    pub notices: RwSignal<Vec<String>>,
    /// A plain-text note on the run, from the opened link or entered by the user.
    pub note: RwSignal<String>,
    /// The note as a link or a file had it, if it came from one.
    pub(crate) received_note: RwSignal<String>,
    /// The run as a link or a file had it, if that was someone else's version of a scenario.
    pub(crate) received_run: RwSignal<Option<Run>>,
    /// The ID of the selected visualization. An empty or unknown ID selects the first one.
    pub visualization: RwSignal<String>,
    /// The content of the ARIA live region.
    pub(crate) announcement: RwSignal<Announcement>,
    /// The item selected in the visualization, which is the target of the next action.
    pub selection: RwSignal<ActionTarget>,
    /// The time of interest, if the run was opened to play up to a specific point.
    pub(crate) watch_time: RwSignal<Option<Micros>>,
    /// The parameter that the user set most recently.
    pub(super) last_set: RwSignal<Option<&'static Parameter>>,
    /// Whether it's a workbench's, as opposed to a figure's or a lesson's.
    is_workbench: bool,
    /// Whether the cursor has been moved since the run last played.
    pub(super) was_moved_while_paused: StoredValue<bool>,
    /// The run just after the last action, if that was a fault that leaves playback paused.
    pub(super) paused_after_fault: StoredValue<Option<Run>>,
}

/// See [`Playback::with_restart`].
type Restart = fn(&Run, &Run) -> Option<Run>;

impl Playback {
    /// Opens a lab with a run in link syntax, such as `scenario=fast-clock`.
    ///
    /// An empty string opens the same run as the lab's own page. Figures always specify a run.
    #[must_use]
    pub fn new(lab: &'static Lab, run: &str) -> Self {
        let is_workbench = use_context::<Figure>().is_none();
        let run = match run {
            "" if is_workbench => Run::initial(lab),
            run => link::decode(lab, run).run,
        };
        let spec = RwSignal::new(run.clone());

        let pending = Pending::default();
        let history_handle =
            Memo::new(move |_| Shared::new(HistoryHandle::new(pending.history_of(&spec.read()))));

        let cursor = Cursor::new(run.cursor, history_handle);
        let initial_run = RwSignal::new(run);
        Self {
            lab,
            id_prefix: StoredValue::new(id_prefix_for(lab)),
            cursor,
            initial_run,
            task: RwSignal::new(None),
            load_count: RwSignal::new(0),
            origin: RwSignal::new(Origin {
                scenario: lab.opening_scenario().map(|scenario| scenario.id),
                place: None,
            }),
            spec,
            pending,
            restart: None,
            undo_stack: RwSignal::default(),
            history_handle,
            playing: RwSignal::new(false),
            speed_override: RwSignal::new(None),
            default_speed: default_speed(lab, initial_run, history_handle),
            reaction_speed: RwSignal::new(None),
            notices: RwSignal::new(Vec::new()),
            note: RwSignal::new(String::new()),
            received_note: RwSignal::new(String::new()),
            received_run: RwSignal::new(None),
            visualization: RwSignal::new(String::new()),
            announcement: RwSignal::default(),
            selection: RwSignal::new(ActionTarget::World),
            watch_time: RwSignal::new(None),
            last_set: RwSignal::new(None),
            is_workbench,
            was_moved_while_paused: StoredValue::new(false),
            paused_after_fault: StoredValue::new(None),
        }
    }

    /// Lets a new seed or parameter value start the run over, as one step to undo. `restart` gets the
    /// runs before and after the change, and returns a fresh run if the change calls for one.
    #[must_use]
    pub fn with_restart(self, restart: Option<Restart>) -> Self {
        Self { restart, ..self }
    }

    fn restarted(&self, before: &Run, after: &Run) -> Option<Run> {
        self.restart?(before, after)
    }

    /// Returns an element ID that is unique on the page. A page contains the full lab at most once,
    /// and each figure has its own ID.
    #[must_use]
    pub fn id(&self, name: &str) -> String {
        self.id_prefix.with_value(|prefix| format!("{prefix}-{name}"))
    }

    /// Returns the cursor's time, which updates eight times per second during playback.
    #[must_use]
    pub fn at(&self) -> Micros {
        self.cursor.at()
    }

    /// Returns the cursor's time without tracking it.
    #[must_use]
    pub fn at_untracked(&self) -> Micros {
        untrack(|| self.at())
    }

    /// Returns a getter for the cursor's time that notifies its caller only when the cursor crosses
    /// an event.
    pub fn at_on_event(&self) -> impl Fn() -> Micros + Copy + Send + Sync + 'static {
        let cursor = self.cursor;
        move || cursor.at_on_event()
    }

    /// Returns the number of events up to the cursor.
    #[must_use]
    pub fn event_count(&self) -> usize {
        self.cursor.count()
    }

    /// Returns the run, including the cursor position.
    #[must_use]
    pub fn run(&self) -> Run {
        Run { cursor: self.cursor.requested.get(), ..self.spec.get() }
    }

    /// Like [`Self::run`], but follows the cursor only while paused, for work that would slow down
    /// playback on every tick.
    #[must_use]
    pub fn paused_run(&self) -> Run {
        if self.playing.get() {
            Run { cursor: self.at_untracked(), ..self.spec() }
        } else {
            self.run()
        }
    }

    /// Returns the run without the current cursor position, so it does not change during playback.
    #[must_use]
    pub fn spec(&self) -> Run {
        self.spec.get()
    }

    /// Returns the run with its cursor at the end, so it does not change during playback.
    #[must_use]
    pub fn whole_run(&self) -> Run {
        Run { cursor: Micros::END, ..self.spec.get() }
    }

    /// Like [`Playback::whole_run`], but untracked.
    #[must_use]
    pub fn whole_run_untracked(&self) -> Run {
        untrack(|| self.whole_run())
    }

    /// Returns a parameter's effective value.
    #[must_use]
    pub fn value<K: ParamKey>(&self, key: K) -> K::Value {
        K::Value::from_raw(self.raw_value(&key))
    }

    fn raw_value(&self, parameter: &Parameter) -> i64 {
        self.spec.with(|spec| self.lab.effective_value(&spec.config, parameter))
    }

    /// Returns the value that a parameter is set to, which another parameter may override.
    pub(super) fn requested_value(&self, parameter: &Parameter) -> i64 {
        self.spec.read().config.get(parameter)
    }

    /// Returns the highest value that a parameter's control offers, if other settings limit it.
    pub(crate) fn upper_bound(&self, parameter: &Parameter) -> Option<i64> {
        self.spec.with(|spec| (self.lab.upper_bound)(&spec.config, parameter))
    }

    /// Returns whether a parameter has any effect in this run.
    #[must_use]
    pub fn is_parameter_active(&self, parameter: &Parameter) -> bool {
        self.spec.with(|spec| self.lab.is_parameter_active(&spec.config, parameter))
    }

    /// Returns the ID of the scenario that the run matches, if any.
    #[must_use]
    pub fn scenario(&self) -> Option<&'static str> {
        self.spec.with(Run::scenario_id)
    }

    /// Returns the number of nodes.
    #[must_use]
    pub fn node_count(&self) -> u16 {
        self.spec.with(|spec| (self.lab.nodes)(&spec.config))
    }

    /// Returns a node's display name.
    #[must_use]
    pub fn node_name(&self, node: u16) -> String {
        self.spec.with(|spec| (self.lab.node_name)(&spec.config, node))
    }

    /// Describes an action target, such as `n2`, `n1 to n3`, or `m7`.
    #[must_use]
    pub fn describe_target(&self, on: ActionTarget) -> String {
        self.spec.with(|spec| action_text::describe_target(spec, on))
    }

    /// Returns the run's user and scripted actions in time order.
    #[must_use]
    pub fn actions(&self) -> Vec<Action> {
        self.spec.with(|spec| spec.actions.clone())
    }

    /// Returns whether the user has acted in the run, as opposed to only changing parameters.
    #[must_use]
    pub fn has_acted(&self) -> bool {
        self.undo_stack.with(UndoStack::has_content_edit)
    }

    /// Returns whether there is a change to undo.
    #[must_use]
    pub fn can_undo(&self) -> bool {
        self.undo_stack.with(|undo_stack| !undo_stack.is_empty()) || self.is_simulating()
    }

    /// Returns whether the run differs from the one that was opened last.
    #[must_use]
    pub fn has_changed(&self) -> bool {
        !self.spec.read().same_inputs(&self.initial_run.read())
    }

    /// Returns the most recently opened run, which a reset restores.
    #[must_use]
    pub fn initial_run(&self) -> Run {
        self.initial_run.get()
    }

    /// Continues with a changed version of the open run. Undo takes back its new actions one at a
    /// time, and then its other changes.
    pub(super) fn resume(&self, changed: Run) {
        let before = self.spec.get_untracked();
        let kept = before.with_settings_of(&changed).actions;
        let mut steps = vec![changed.clone()];
        let mut run = changed.clone();
        while let Some(index) = run.actions.iter().rposition(|action| !kept.contains(action)) {
            run.actions.remove(index);
            steps.push(run.clone());
        }

        self.undo_stack.update(|undo_stack| {
            let mut previous = &before;
            for step in steps.iter().rev() {
                undo_stack.record(EditKind::Content, previous, step, false);
                previous = step;
            }
        });
        self.seek(changed.cursor);
        self.spec.set(changed);
    }

    /// Sets a parameter, as a step to undo. The user's actions stay.
    pub fn set<K: ParamKey>(&self, key: K, value: K::Value) {
        self.drag(key, value, false);
    }

    /// Like [`Self::set`], but if this `continues` a drag, it's part of the same step.
    pub fn drag<K: ParamKey>(&self, key: K, value: K::Value, continues: bool) {
        self.apply_pending();
        self.set_raw(&key, value.into_raw(), continues);
    }

    pub(super) fn set_raw(&self, parameter: &Parameter, value: i64, continues: bool) {
        let run = self.spec.read_untracked().with_effective(parameter, value);
        self.change_setting(parameter.id, run, continues);
        self.last_set.set(self.lab.parameter(parameter.id));
    }

    /// Returns the run without its cursor, and without subscribing to it.
    pub(crate) fn spec_untracked(&self) -> Run {
        self.spec.get_untracked()
    }

    /// Changes settings on the lab's behalf. Undo reverts the user's last change, and keeps these.
    pub fn edit_without_undo(&self, run: Run) {
        let before = self.spec.get_untracked();
        let is_same_attempt = |earlier: &Run| self.restarted(earlier, &run).is_none();
        self.undo_stack.write().keep_settings(&before, &run, is_same_attempt);
        self.spec.set(run);
    }

    /// Sets the random seed, as a step to undo.
    pub fn reseed(&self, seed: u64) {
        self.apply_pending();
        self.change_setting("seed", Run { seed, ..self.spec.get_untracked() }, false);
    }

    fn change_setting(&self, id: &str, run: Run, continues: bool) {
        let run = self.restarted(&self.spec.read_untracked(), &run).unwrap_or(run);
        self.change(EditKind::Setting(id.to_owned()), run, continues);
    }

    fn change(&self, kind: EditKind, run: Run, continues: bool) {
        let before = self.spec.get_untracked();
        self.undo_stack.write().record(kind, &before, &run, continues);
        self.spec.set(run);
    }

    /// Returns the random seed.
    #[must_use]
    pub fn seed(&self) -> u64 {
        self.spec.with(|spec| spec.seed)
    }

    /// Applies a user action at the next free timestamp and seeks there.
    ///
    /// Playback starts if the effects take time to unfold. It does not start after a network fault,
    /// since users often inject several of those together. In the workbench, no fault starts it
    /// from a moment that the user chose, so that a second fault can happen at that moment too.
    pub fn act(&self, kind: &'static ActionKind, on: ActionTarget, amount: i64) {
        self.apply_pending();
        let stays_paused = self.is_workbench
            && faults::is_fault(kind.id)
            && untrack(|| self.is_paused_by_reader());
        let requested = self.at_untracked().next();
        let action = Action { at: requested, kind: kind.id, on: self.lasting_target(on), amount };

        let mut run = self.spec.get_untracked();
        if !run.add_action(action) {
            self.reject("This run has reached its action limit. Undo an action or reset the run.");
            return;
        }
        self.edit(run, false);

        let at = self.history_handle.with_untracked(|history| effective_time(history, requested));
        self.watch_time.set(None);
        self.seek(at);
        self.announce_current_event();

        self.paused_after_fault.set_value(stays_paused.then(|| untrack(|| self.run())));
        if self.starts_playback(kind, at) {
            self.play_on();
        }
    }

    /// Names a message by its link where that is exact, because a change to a setting renumbers the
    /// messages, and the action would then hit another one.
    fn lasting_target(&self, on: ActionTarget) -> ActionTarget {
        let ActionTarget::Message(message) = on else { return on };
        let history = self.history_handle.get_untracked();
        let at = effective_time(&history, self.at_untracked());

        let link = history.inner.link_with_latest(at, message, untrack(|| self.node_count()));
        link.map_or(on, |(from, to)| ActionTarget::Link(from, to))
    }

    /// Returns whether an action of this kind, which ran at `at`, has effects to watch.
    fn starts_playback(&self, kind: &'static ActionKind, at: Micros) -> bool {
        if faults::is_fault(kind.id) {
            AUTOPLAY_FAULTS.contains(&kind.id)
        } else {
            self.history_handle.with_untracked(|history| !history.messages_at(at).is_empty())
        }
    }

    /// Replaces the run with a user-edited version, without moving the cursor. The edit can be
    /// undone.
    ///
    /// If `coalesce` is set, the edit is merged with the previous one, so that a drag is undone in
    /// one step.
    pub fn edit(&self, run: Run, coalesce: bool) {
        self.apply_pending();
        self.change(EditKind::Content, run, coalesce);
    }

    /// Tells the user if an edit has removed actions that they had added to the run `before`.
    pub fn report_removed_actions(&self, before: &Run) {
        let opened = self.initial_run.read_untracked().with_settings_of(before);
        let run = self.spec.get_untracked();
        let is_lost =
            |action: &&Action| !opened.actions.contains(action) && !run.actions.contains(action);

        let lost = before.actions.iter().filter(is_lost).count();
        if lost > 0 {
            let actions = count(lost, "action");
            self.reject(&format!("That removed {actions} of yours. To go back, use Undo."));
        }
    }

    /// Replaces the run's free-form input, as an [edit](Self::edit). If the input is invalid, tells
    /// the user why and returns `false`.
    pub fn edit_input(&self, input: &str, coalesce: bool) -> bool {
        let edited = self.spec.with_untracked(|spec| spec.with_input(input));
        match edited {
            Ok(run) => {
                self.edit(run, coalesce);
                true
            }
            Err(reason) => {
                self.reject(&reason);
                false
            }
        }
    }

    /// Removes one user or scripted action from the run, as a step to undo.
    pub fn remove_action(&self, action: &Action) {
        self.apply_pending();
        let mut run = self.spec.get_untracked();
        if let Some(index) = run.actions.iter().rposition(|other| other == action) {
            run.actions.remove(index);
            self.edit(run, false);
            self.announce("Action removed.");
        }
    }

    /// Moves the cursor to `at`.
    pub fn seek(&self, at: Micros) {
        self.was_moved_while_paused.set_value(!self.playing.get_untracked());
        self.cursor.seek(at);
    }

    /// Pauses and moves the cursor to the start.
    pub fn seek_to_start(&self) {
        self.playing.set(false);
        self.seek(Micros::ZERO);
        self.announce("Start of the run.");
    }

    /// Pauses and pins the cursor to the end of the run.
    pub fn seek_to_end(&self) {
        self.playing.set(false);
        self.seek(Micros::END);
        self.announce_current_event();
    }

    /// Steps to the next event. Returns `false` if there is none.
    pub fn step(&self) -> bool {
        let now = self.at_untracked();
        let next = self.history_handle.with_untracked(|history_handle| {
            history_handle.event_time(history_handle.count_until(now))
        });

        match next {
            Some(at) => {
                self.seek(at);
                self.announce_current_event();
                true
            }
            None => {
                self.seek(Micros::END);
                false
            }
        }
    }

    /// Steps to the previous event.
    pub fn step_back(&self) {
        let now = self.at_untracked();
        let previous = self.history_handle.with_untracked(|history| {
            let just_before = Micros(now.0.checked_sub(1)?);
            let index = history.count_until(just_before).checked_sub(1)?;
            history.event_time(index)
        });

        self.playing.set(false);
        match previous {
            Some(at) => {
                self.seek(at);
                self.announce_current_event();
            }
            None => self.seek_to_start(),
        }
    }

    /// Plays or pauses. Playing from the end restarts at the beginning.
    pub fn toggle(&self) {
        if self.playing.get_untracked() {
            self.cursor.catch_up(timing::now_ms);
            self.cursor.clear_trajectory();
            self.playing.set(false);
            self.announce_current_event();
            return;
        }

        let end = self.history_handle.with_untracked(|history_handle| history_handle.end);
        if self.at_untracked() >= end {
            self.reaction_speed.set(None);
            self.seek(Micros::ZERO);
        }
        self.playing.set(true);
    }
}
