//! Keeps the workbench's run and the address bar the same, so that Back, a reload, and a copied
//! address all show what the reader saw.
//!
//! The address changes only once edits have settled, and holds only what a link should. So each
//! history entry also has a [`Record`] in session storage, which is written at once.

use std::time::Duration;

use crate::dom::history_entry;
use crate::dom::tab;
use hb_sim::origin::Origin;
use hb_sim::{Run, link};
use leptos::prelude::*;
use serde::{Deserialize, Serialize};

use crate::dom::{address, events, preferences, query, storage};
use crate::panels::share::{RequestedRun, fragment};
use crate::player::open::Snapshot;
use crate::player::playback::Playback;
use crate::player::start::RunStart;
use crate::player::undo::UndoStack;
use crate::reactive::drag_state::DragState;
use crate::site::full_screen::FullScreen;
use crate::site::run_url::{WatchMode, run_for_lab};

/// How long a value must stay the same to have settled. Safari refuses more than 100 changes of the
/// address in 30 seconds.
const SETTLE_TIME: Duration = Duration::from_millis(350);

/// Calls `callback` unless the calling effect reruns, or is disposed, very soon.
pub(crate) fn once_settled(callback: impl FnOnce() + 'static) {
    if let Ok(timer) = set_timeout_with_handle(callback, SETTLE_TIME) {
        on_cleanup(move || timer.clear());
    }
}

/// What a link records, apart from the cursor.
#[derive(PartialEq)]
struct State {
    run: Run,
    origin: Origin,
    view: String,
    note: String,
}

/// The workbench as the reader left it in one history entry.
#[derive(Serialize, Deserialize)]
struct Record {
    /// The entry's URL fragment. The record doesn't apply to any other.
    fragment: String,
    /// Whether the run is still as the address opened it.
    is_unedited: bool,
    snapshot: Snapshot,
    undo_stack: UndoStack,
}

/// The workbench's entry in the browser's history.
#[derive(Clone, Copy)]
struct Address {
    playback: Playback,
    start: RunStart,
    full_screen: FullScreen,
    /// The page's URL, without a run.
    page: StoredValue<String>,
    /// The ID of the history entry whose run is open, once that is known.
    entry: StoredValue<Option<String>>,
    /// What the address opened, until the reader changes it.
    unedited: StoredValue<Option<State>>,
}

/// Opens the runs that the address names, and replaces it after the reader's edits.
pub(crate) fn sync(playback: Playback, start: RunStart, full_screen: FullScreen) {
    let Some(requested) = use_context::<RequestedRun>() else { return };
    let page = StoredValue::default();
    let entry = StoredValue::default();
    let unedited = StoredValue::default();
    let address = Address { playback, start, full_screen, page, entry, unedited };
    address.mark_unedited();

    requested.on_request(move |run| address.open(run));
    Effect::new(move |_| {
        page.set_value(address::url_with_fragment(""));
        address.listen();
        if address.linked_run().is_none() {
            untrack(|| address.restore());
        }
    });

    let drag = DragState::watch();
    Effect::new(move |_| {
        drag.throttled(|| {
            let _ = playback.paused_run();
            playback.undo_stack.track();
            playback.visualization.track();
            playback.note.track();
            playback.notices.track();
            playback.task.track();
        });
        address.save();
    });

    Effect::new(move |previous: Option<Run>| {
        let run = playback.paused_run();
        playback.origin.track();
        playback.visualization.track();
        playback.note.track();

        if !playback.playing.get() {
            once_settled(move || address.replace());
        } else if previous.is_some_and(|previous| !previous.same_inputs(&run)) {
            // This edit started the playback, which a reload could interrupt.
            address.replace();
        }
        run
    });
}

impl Address {
    fn listen(self) {
        // The router doesn't know that the address was replaced, so it can miss a change.
        events::on_window(leptos::ev::popstate, move |_| {
            if !self.is_current() {
                return;
            }

            let opening = self.playback.lab.opening_scenario();
            if let Some(run) = self.linked_run() {
                self.open(&run);
            } else if let Some(scenario) = opening.filter(|_| address::fragment().is_empty()) {
                self.open(&format!("scenario={}", scenario.id));
            } else {
                // The entry is for an anchor on this page, and the run stays.
                self.entry.set_value(history_entry::id());
                self.save();
            }
        });

        // Playback moves the cursor without saving it.
        for event in storage::LEAVING_EVENTS {
            events::listen(&window(), event, move |_| self.save());
        }

        // A link, or a notice's Reload, may leave the page before the last edit has settled.
        events::on_capture("click", move |event| {
            let exit = events::target(event)
                .and_then(|target| query::closest(&target, "a, .load-failure button"));
            if exit.is_some() {
                self.replace();
            }
        });
    }

    fn linked_run(self) -> Option<String> {
        run_for_lab(&format!("#{}", address::fragment()), self.playback.lab.id)
    }

    /// Opens the address's run, or else what the reader had made of it.
    fn open(self, run: &str) {
        let mode = WatchMode::parse(run);
        let was_restored = self.restore();
        if !was_restored {
            self.open_link(run, mode);
            self.start.mark_received();
            self.mark_unedited();
        }
        if mode == Some(WatchMode::Group) {
            self.full_screen.start_presenting();
        }
    }

    /// Opens a run, and plays it if it has a watch mode. With reduced motion, it jumps to the time
    /// of interest instead.
    fn open_link(self, run: &str, mode: Option<WatchMode>) {
        let playback = self.playback;
        let Some(mode) = mode else { return self.start.open_link(run) };

        playback.visit(link::decode(playback.lab, run));
        match mode {
            WatchMode::Group => {}
            _ if preferences::prefers_reduced_motion() => {}
            WatchMode::Until => playback.play_to_point(None),
            WatchMode::From => playback.toggle(),
        }
    }

    fn record_key(self) -> Option<String> {
        let entry = self.entry.get_value()?;
        Some(format!("entry {entry} {} workbench", self.playback.lab.id))
    }

    /// Moves to the current history entry. Returns whether it had a record to restore.
    fn restore(self) -> bool {
        let is_already_open = *self.entry.read_value() == history_entry::id();
        self.entry.set_value(history_entry::id());
        let saved = self.record_key().and_then(|key| tab::read_text(&key));
        let record = saved.and_then(|json| serde_json::from_str::<Record>(&json).ok());
        let Some(record) = record.filter(|record| record.fragment == address::fragment()) else {
            return false;
        };

        // A page that loads after its lab requests the run that the lab has put in the address.
        if is_already_open {
            return true;
        }

        self.playback.restore(record.snapshot);
        self.playback.undo_stack.set(record.undo_stack);
        // Otherwise the address may be behind, and catches up.
        self.unedited.set_value(record.is_unedited.then(|| self.state()));
        true
    }

    fn save(self) {
        let playback = self.playback;
        let is_here = self.is_current() && *self.entry.read_value() == history_entry::id();
        // A link that plays by itself does so again after a reload.
        let is_autoplaying = playback.playing.get_untracked() && self.is_unedited();
        let Some(key) = self.record_key().filter(|_| is_here && !is_autoplaying) else { return };

        let record = Record {
            fragment: address::fragment(),
            is_unedited: self.is_unedited(),
            snapshot: playback.snapshot(),
            undo_stack: playback.undo_stack.get_untracked(),
        };
        tab::write_text(&key, &serde_json::to_string(&record).unwrap_or_default());
    }

    fn state(self) -> State {
        let playback = self.playback;
        State {
            run: playback.with_pending(playback.whole_run_untracked()),
            origin: playback.origin.get_untracked(),
            view: playback.visualization.get_untracked(),
            note: playback.note.get_untracked(),
        }
    }

    fn mark_unedited(self) {
        self.unedited.set_value(Some(self.state()));
    }

    fn is_unedited(self) -> bool {
        *self.unedited.read_value() == Some(self.state())
    }

    /// Returns whether the browser is still on this page.
    fn is_current(self) -> bool {
        address::url_with_fragment("") == *self.page.read_value()
    }

    fn replace(self) {
        if !self.is_current() || self.is_unedited() {
            return;
        }

        // A group's link still presents after a reload.
        let mode = WatchMode::parse(&address::fragment()).filter(|mode| *mode == WatchMode::Group);
        let mode = mode.map_or("", WatchMode::id);
        self.unedited.set_value(None);
        address::replace_fragment(&link::with_field(&fragment(self.playback), "watch", mode));
        self.save();
    }
}
