//! Opens another run in place of the current one, and returns to an earlier one.

use hb_sim::origin::Origin;
use hb_sim::{ActionTarget, Decoded, Run, link};
use leptos::prelude::*;
use serde::{Deserialize, Serialize};

use super::playback::Playback;
use super::undo::{UndoEntry, UndoStack};

/// Everything that opening another run replaces.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Snapshot {
    /// The run, with its cursor, its view, and its origin.
    link: String,
    /// The run that a reset restores.
    initial_link: String,
    /// Whether those two differ.
    pub is_changed: bool,
    note: String,
    received_note: String,
    received_link: Option<String>,
    notices: Vec<String>,
    task: Option<String>,
}

impl Playback {
    /// Decodes and opens a link, as [`Self::open`] does.
    pub fn open_link(&self, text: &str) {
        self.open(link::decode(self.lab, text));
    }

    /// Opens a decoded link, as a step to undo. The note stays, unless it has its own.
    pub fn open(&self, decoded: Decoded) {
        self.as_one_step(|| {
            let scenario = self.origin.read().scenario;
            self.show_link(decoded);
            if self.origin.read().scenario != scenario {
                self.received_run.set(None);
            }
        });
    }

    /// Like [`Self::open`], for a run that someone else may have made, such as a file's.
    pub(crate) fn receive(&self, decoded: Decoded) {
        let run = decoded.run.clone();
        self.open(decoded);
        self.received_run.set(Some(run));
    }

    /// Opens the scenario with the given ID, as a step to undo.
    pub fn open_scenario(&self, id: &str) {
        self.as_one_step(|| self.show_scenario(id));
    }

    /// Opens a run, as a step to undo.
    pub fn replace(&self, run: Run) {
        self.as_one_step(|| self.show_run(run));
    }

    /// Restores the most recently opened run, as a step to undo.
    pub fn reset(&self) {
        let initial = self.initial_run.get_untracked();
        self.as_one_step(|| {
            self.received_run.write().take_if(|received| !received.same_inputs(&initial));
            self.show_run(initial);
        });
        self.announce("Run reset.");
    }

    /// Starts afresh with a run, where there is no Undo.
    pub fn load(&self, run: Run) {
        self.undo_stack.set(UndoStack::default());
        self.show_run(run);
    }

    /// Starts afresh with the link in the address bar. The browser's Back is the way back.
    pub(crate) fn visit(&self, decoded: Decoded) {
        self.undo_stack.set(UndoStack::default());
        self.origin.set(Origin::default());
        self.task.set(None);
        self.set_received_note(String::new());
        self.received_run.set(None);
        self.show_link(decoded);
    }

    /// Calls `open`, which replaces the run, and records that as one step to undo.
    pub(crate) fn as_one_step(&self, open: impl FnOnce()) {
        let before = self.snapshot();
        untrack(open);

        let after = self.snapshot();
        let is_same_run = !before.is_changed
            && before.initial_link == after.initial_link
            && before.task == after.task
            && before.note == after.note;
        if !is_same_run {
            let entry = UndoEntry::Replaced { before: Box::new(before), note: after.note };
            self.undo_stack.write().push(entry);
        }
    }

    pub(crate) fn show_link(&self, decoded: Decoded) {
        if decoded.origin == Origin::default() {
            // The way back still leads to where the reader came from.
            self.origin.write().scenario = decoded.closest_scenario();
        } else {
            self.origin.set(decoded.origin);
        }

        self.notices.set(decoded.notices.iter().map(ToString::to_string).collect());
        if !decoded.note.is_empty() {
            self.set_received_note(decoded.note);
        }
        if !decoded.visualization.is_empty() {
            self.visualization.set(decoded.visualization);
        }

        self.show_run(decoded.run);
    }

    pub(crate) fn show_scenario(&self, id: &str) {
        let Some(run) = Run::scenario(self.lab, id) else {
            return;
        };

        self.origin.write().scenario = self.lab.scenario(id).map(|scenario| scenario.id);
        self.notices.set(Vec::new());
        self.drop_received_note();
        self.received_run.set(None);

        // Keep the user's choice of visualization unless the scenario needs a specific one.
        let visualization_of =
            |id| self.lab.scenario(id).map_or("", |scenario| scenario.visualization);
        let previous = self.scenario().map_or("", visualization_of);
        let next = visualization_of(id);
        let was_set_by_scenario =
            !previous.is_empty() && self.visualization.get_untracked() == previous;
        if !next.is_empty() || was_set_by_scenario {
            self.visualization.set(next.to_owned());
        }

        self.show_run(run);
    }

    /// Shows a run, and makes it the one that a reset restores.
    fn show_run(&self, run: Run) {
        self.playing.set(false);
        self.watch_time.set(None);
        self.reaction_speed.set(None);
        // The selected item may not exist in the new run.
        self.selection.set(ActionTarget::World);
        self.seek(run.cursor);
        self.pending.cancel();
        *self.load_count.write() += 1;
        self.spec.set(run.clone());
        // Set this last, because the default speed depends on the run's length.
        self.initial_run.set(run);
    }

    pub(crate) fn set_received_note(&self, note: String) {
        self.note.set(note.clone());
        self.received_note.set(note);
    }

    /// Removes a link's note, which is about that link's run. The reader's own stays.
    pub(crate) fn drop_received_note(&self) {
        if self.note.get_untracked() == self.received_note.get_untracked() {
            self.set_received_note(String::new());
        }
    }

    /// Returns the [received run](Self::received_run) in a form that can be stored.
    pub(crate) fn received_link(&self) -> Option<String> {
        self.received_run.read().as_ref().map(link::encode)
    }

    pub(crate) fn set_received_link(&self, text: Option<&str>) {
        self.received_run.set(text.map(|text| link::decode(self.lab, text).run));
    }

    pub(crate) fn snapshot(&self) -> Snapshot {
        untrack(|| {
            let link = link::encode(&self.with_pending(self.run()));
            let link = link::with_field(&link, "view", &self.visualization.read());
            Snapshot {
                link: self.origin.read().append_to(&link),
                initial_link: link::encode(&self.initial_run.read()),
                is_changed: self.has_changed() || !self.pending.is_empty(),
                note: self.note.get(),
                received_note: self.received_note.get(),
                received_link: self.received_link(),
                notices: self.notices.get(),
                task: self.task.get(),
            }
        })
    }

    pub(crate) fn restore(&self, snapshot: Snapshot) {
        let Decoded { run, origin, visualization, .. } = link::decode(self.lab, &snapshot.link);
        self.show_run(link::decode(self.lab, &snapshot.initial_link).run);
        self.seek(run.cursor);
        self.spec.set(run);

        self.origin.set(origin);
        self.visualization.set(visualization);
        self.note.set(snapshot.note);
        self.received_note.set(snapshot.received_note);
        self.set_received_link(snapshot.received_link.as_deref());
        self.notices.set(snapshot.notices);
        self.task.set(snapshot.task);
    }

    /// Undoes the last thing that the reader did.
    pub fn undo(&self) {
        self.apply_pending();
        match self.undo_stack.try_update(UndoStack::pop).flatten() {
            None => {}
            Some(UndoEntry::Edited { before, .. }) => {
                let before = link::decode(self.lab, &before).run;
                self.spec.update(|spec| *spec = Run { cursor: spec.cursor, ..before });
                self.announce("Last change undone.");
            }
            Some(UndoEntry::Replaced { mut before, note }) => {
                let current = self.note.get_untracked();
                if current != note {
                    before.note = current;
                }
                self.restore(*before);
                self.announce("The earlier run is restored.");
            }
        }
    }

    /// Returns whether the reader has only opened other runs since they changed one.
    pub(crate) fn has_own_run(&self) -> bool {
        self.undo_stack.read().steps_to_own_run().is_some()
    }

    /// Undoes the steps since that run.
    pub(crate) fn return_to_own_run(&self) {
        self.pending.cancel();
        let steps = self.undo_stack.read_untracked().steps_to_own_run();
        for _ in 0..steps.unwrap_or_default() {
            self.undo();
        }
    }
}
