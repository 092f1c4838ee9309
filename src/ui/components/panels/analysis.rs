//! Batch runs and model checking. They need a plotting library, so they load when first opened.

use futures::future::LocalBoxFuture;
use leptos::prelude::*;

use super::batch_panel::BatchPanel;
use super::model_check_panel::ModelCheckPanel;
use crate::player::playback::Playback;
use crate::site::load_status;

/// The type of [`view()`], which the browser loads as a separate chunk.
pub type AnalysisView = fn(Playback) -> AnyView;

/// Browser-only context that fetches the chunk. The result is `None` if that fails.
#[derive(Clone, Copy, Debug)]
pub struct AnalysisLoader(pub fn() -> LocalBoxFuture<'static, Option<AnalysisView>>);

/// Context: whether the batch panel is unfolded.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct BatchIsOpen(pub RwSignal<bool>);

/// Renders the panels.
#[must_use]
pub fn view(playback: Playback) -> AnyView {
    view! {
        <BatchPanel playback />
        <ModelCheckPanel playback />
    }
    .into_any()
}

/// Starts to load the panels, and renders their status until they arrive.
pub(crate) fn load(playback: Playback) -> AnyView {
    let Some(AnalysisLoader(fetch)) = use_context() else { return ().into_any() };
    let loaded = RwSignal::new(None::<AnalysisView>);

    let contents = move || match loaded.get() {
        Some(view) => untrack(|| view(playback)),
        None => load_status::fetch_part("these tools", fetch, move |view| {
            loaded.try_set(Some(view));
        }),
    };
    contents.into_any()
}
