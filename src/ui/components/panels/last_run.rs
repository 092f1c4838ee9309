//! Saves the last run in each lab and offers to restore it on the next visit.
//!
//! A lab always opens with its chapter's run, so that it matches the text. The user's own run is
//! one click away.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use leptos::prelude::*;

use crate::dom::{events, focus, storage};
use crate::kit::icon::Icon;
use crate::player::playback::Playback;
use crate::reactive::drag_state::DragState;
use crate::site::study_store;
use hb_route::Route;
use hb_sim::{Lab, Run, link};
use hb_study::notebook::{Entry, Subject};

/// The delay before a changed run is saved.
const SAVE_DELAY: Duration = Duration::from_secs(1);

/// The run that the reader left this lab with, before this visit.
#[derive(Clone, Copy, Debug)]
pub struct LastRun {
    playback: Playback,
    link: RwSignal<Option<String>>,
    /// Whether there is one, and it isn't the run on screen.
    is_available: Memo<bool>,
}

impl LastRun {
    /// Reads the saved run once the lab has hydrated, and starts saving the current one.
    #[must_use]
    pub fn start(playback: Playback) -> Self {
        let saved = RwSignal::new(None::<String>);
        Effect::new(move |_| {
            study_store::open();
            let link = study_store::with_untracked(|document| {
                document.last_run(playback.lab.id).map(str::to_owned)
            });
            saved.set(link.filter(|link| link::lab_id(link) == Some(playback.lab.id)));
        });
        autosave(playback);

        let run = Memo::new(move |_| Some(link::decode(playback.lab, saved.read().as_ref()?).run));
        let is_available = Memo::new(move |_| {
            run.read().as_ref().is_some_and(|run| !run.same_history(&playback.spec()))
        });
        Self { playback, link: saved, is_available }
    }

    fn open(self) {
        if let Some(link) = self.link.get_untracked() {
            self.playback.open_link(&link);
            self.playback.announce("Last run restored.");
        }
    }

    /// Renders the button that restores it. Its space is reserved to avoid layout shift.
    #[must_use]
    pub fn button(self) -> AnyView {
        view! {
            <button
                type="button"
                data-command="last-run"
                data-press="once"
                class="last-run"
                class:is-available=move || self.is_available.get()
                on:click=move |_| self.open()
            >
                "Resume your last run"
            </button>
        }
        .into_any()
    }

    /// Renders the offer to restore it, over a corner of the picture, until the reader moves on. A
    /// run that is in the notebook isn't offered.
    #[must_use]
    pub fn offer(self) -> AnyView {
        let playback = self.playback;
        let first_run = playback.whole_run_untracked();
        let is_dismissed = RwSignal::new(false);
        let has_moved_on = Memo::new(move |earlier| {
            earlier == Some(&true)
                || is_dismissed.get()
                || !first_run.same_history(&playback.spec())
        });
        let is_kept = Memo::new(move |_| {
            self.link.read().as_ref().is_some_and(|link| is_in_notebook(playback.lab, link))
        });
        let is_offered = move || {
            !has_moved_on.get()
                && playback.received_run.read().is_none()
                && self.is_available.get()
                && !is_kept.get()
        };

        let close = move || {
            is_dismissed.set(true);
            focus::move_to_selector(".lab-stage");
        };
        let resume = move |_| {
            self.open();
            close();
        };
        view! {
            <Show when=is_offered>
                <div class="last-run-offer floating">
                    <button type="button" data-command="resume-run" on:click=resume>
                        "Resume your last run"
                    </button>
                    <button
                        type="button"
                        class="quiet"
                        data-icon=Icon::Cross.name()
                        aria-label="Dismiss"
                        on:click=move |_| close()
                    ></button>
                </div>
            </Show>
        }
        .into_any()
    }
}

/// Returns whether the notebook has the same run as `link`, paused anywhere.
fn is_in_notebook(lab: &'static Lab, link: &str) -> bool {
    let is_same = |entry: &Entry| match &entry.subject {
        Subject::Run(kept) => {
            link::decode(lab, kept).run.same_history(&link::decode(lab, link).run)
        }
        _ => false,
    };
    study_store::with(|doc| doc.entries_on(Route::Lab(lab.id)).any(is_same))
}

/// Saves the run whenever it changes while paused, unless it is the chapter's own run.
fn autosave(playback: Playback) {
    let chapter_run = playback.whole_run_untracked();
    let pending = PendingSave::new(playback.lab);
    let drag = DragState::watch();

    let on_change = pending.clone();
    Effect::new(move |_| {
        let spec = drag.throttled(|| playback.spec());
        if playback.playing.get() || spec.same_history(&chapter_run) {
            return;
        }

        let cursor = playback.at_untracked();
        on_change.set(link::encode(&Run { cursor, ..spec }));
        let deferred = on_change.clone();
        set_timeout(move || deferred.flush(), SAVE_DELAY);
    });

    // The page or the lab may close before the delay has passed.
    let on_leave = pending.clone();
    Effect::new(move |_| {
        for event in storage::LEAVING_EVENTS {
            let on_leave = on_leave.clone();
            events::listen(&window(), event, move |_| on_leave.flush());
        }
    });
    on_cleanup(move || pending.flush());
}

/// A link waiting to be saved. It holds no reactive state, because the lab may already be
/// unmounted.
#[derive(Clone)]
struct PendingSave {
    lab: &'static Lab,
    link: Arc<Mutex<Option<String>>>,
}

impl PendingSave {
    fn new(lab: &'static Lab) -> Self {
        let link = Arc::default();
        Self { lab, link }
    }

    fn set(&self, link: String) {
        if let Ok(mut saved) = self.link.lock() {
            *saved = Some(link);
        }
    }

    /// Saves the waiting link, if there is one.
    fn flush(&self) {
        let link = self.link.lock().ok().and_then(|mut link| link.take());
        // A run that is kept anyway shouldn't replace one that isn't.
        if let Some(link) = link.filter(|link| !untrack(|| is_in_notebook(self.lab, link))) {
            study_store::update(|document, now| document.save_run(self.lab.id, &link, now));
        }
    }
}
