//! What an editor gets from its lab, and what it returns.

use std::sync::Arc;

use hb_components::player::playback::Playback;
use hb_components::reactive::shared::Shared;
use hb_lab_views::{Placement, View};
use hb_service_lab::Recording;
use leptos::prelude::*;

/// Creates an editor's state, and returns its panes.
pub type OpenEditor = fn(Host) -> Vec<Pane>;

/// The lab that an editor is opened in.
#[derive(Clone, Copy, Debug)]
pub struct Host {
    /// The playback state.
    pub playback: Playback,
    /// Where the lab is shown.
    pub placement: Placement,
    /// The recording of each design, in a service lab.
    pub recordings: Option<Memo<Shared<Arc<[Recording]>>>>,
    /// The view that is shown.
    pub selected: Memo<Option<Shared<View>>>,
}

impl Host {
    /// Tracks whether the pane with this ID is shown. A hidden pane stays mounted, so it should put
    /// off slow work.
    #[must_use]
    pub fn is_shown(&self, id: &'static str) -> Memo<bool> {
        let selected = self.selected;
        Memo::new(move |_| selected.get().is_some_and(|view| view.id == id))
    }
}

/// The contents of one of an editor's views.
#[derive(Clone, Copy, Debug)]
#[must_use]
pub struct Pane {
    /// The view's ID.
    pub id: &'static str,
    /// Renders it. It then stays mounted.
    pub render: Callback<(), AnyView>,
    /// The sentence that replaces the run's headline while it's shown, if any.
    pub summary: Signal<Option<String>>,
}

impl Pane {
    /// Creates a pane that keeps the run's headline.
    pub fn new(id: &'static str, render: impl Fn() -> AnyView + Send + Sync + 'static) -> Self {
        Self { id, render: Callback::new(move |()| render()), summary: Signal::default() }
    }

    /// Sets [`Self::summary`].
    pub fn with_summary(
        self,
        summary: impl Fn() -> Option<String> + Send + Sync + 'static,
    ) -> Self {
        Self { summary: Signal::derive(summary), ..self }
    }
}
