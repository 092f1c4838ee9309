//! Protects progress from eviction by requesting persistent storage or, failing that, advising a
//! backup.

use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen_futures::JsFuture;

use super::navigation::Navigation;
use super::{clock, drawings, study_store};
use crate::dom::{download, storage, tab};
use crate::kit::icon::Icon;
use hb_study::Document;

/// The session storage key that records that this tab has requested persistent storage.
const REQUESTED_KEY: &str = "persistence-requested";

/// The local storage key that records that the reader has seen the [`BackupReminder`].
const REMINDED_KEY: &str = "happens-before.backup-reminded";
/// How long after a write the reader is taken to be on the page where they wrote, in milliseconds.
const JUST_WRITTEN_MS: u64 = 10_000;

/// Context: whether there is progress that the browser may evict.
#[derive(Clone, Copy)]
struct IsEvictable(Signal<bool>);

/// Requests persistent storage once there is progress worth keeping. Call it from the root
/// component.
pub fn request_persistence() {
    let has_progress = Memo::new(|_| study_store::with(Document::is_worth_keeping));
    let is_denied = RwSignal::new(false);
    provide_context(IsEvictable(Signal::derive(move || has_progress.get() && is_denied.get())));

    Effect::new(move |_| {
        if has_progress.get() {
            spawn_local(ask_browser(is_denied));
        }
    });
}

/// Asks the browser to make storage persistent, unless it already is, and records the answer.
async fn ask_browser(is_denied: RwSignal<bool>) {
    let manager = window().navigator().storage();
    let is_persistent = resolves_to_true(manager.persisted().ok()).await;
    is_denied.try_set(!is_persistent);

    // Firefox shows a prompt, so don't ask on every page load or wait for the answer.
    if !is_persistent && tab::read_text(REQUESTED_KEY).is_none() {
        tab::write_text(REQUESTED_KEY, "yes");
        let is_granted = resolves_to_true(manager.persist().ok()).await;
        is_denied.try_set(!is_granted);
    }
}

/// Awaits a Storage API call. `promise` is `None` if the API is missing, as it is without HTTPS.
async fn resolves_to_true(promise: Option<js_sys::Promise>) -> bool {
    match promise {
        Some(promise) => JsFuture::from(promise).await.is_ok_and(|value| value.is_truthy()),
        None => false,
    }
}

/// Advises a backup while progress is unsaved or may be evicted.
#[component]
pub fn BackupAdvice(
    /// Whether to offer the export, which a page may already do.
    #[prop(default = true)]
    has_button: bool,
) -> impl IntoView {
    let is_evictable = use_context::<IsEvictable>();
    let advice = Memo::new(move |_| {
        if study_store::health().has_unsaved_changes {
            return Some("Your latest progress isn’t saved in this browser.");
        }

        let IsEvictable(is_evictable) = is_evictable?;
        is_evictable.get().then_some(
            "This browser may delete your progress to free up space or, in Safari, after seven \
             days without a visit. Export a backup, or install the book as an app and import the \
             backup there.",
        )
    });

    move || {
        advice.get().map(|text| {
            view! {
                <div class="backup-advice row note">
                    <p>{text}</p>
                    {has_button.then(|| view! { <ExportButton /> })}
                </div>
            }
        })
    }
}

/// Shows the [`BackupAdvice`] once in this browser, when the reader has just written in their
/// notebook. It stays until they dismiss it or leave the page.
#[component]
pub fn BackupReminder() -> impl IntoView {
    let IsEvictable(is_evictable) = expect_context();
    let navigation = expect_context::<Navigation>();
    let is_shown = RwSignal::new(false);

    Effect::new(move |_| navigation.page_count.with(|_| is_shown.set(false)));
    Effect::new(move |_| {
        let saved_at = study_store::with(Document::notebook_saved_at);
        let is_fresh = saved_at.is_some_and(|at| clock::now().abs_diff(at) < JUST_WRITTEN_MS);
        let is_due = is_fresh && !document().hidden() && storage::read(REMINDED_KEY).is_none();
        if is_evictable.get() && is_due {
            study_store::save_setting(REMINDED_KEY, Some("yes"));
            is_shown.set(true);
        }
    });

    view! {
        <Show when=move || is_shown.get()>
            <aside class="backup-reminder floating" aria-label="Backup">
                <BackupAdvice />
                <button
                    type="button"
                    class="quiet"
                    data-command="dismiss-backup"
                    data-icon=Icon::Cross.name()
                    aria-label="Dismiss"
                    on:click=move |_| is_shown.set(false)
                ></button>
            </aside>
        </Show>
    }
}

/// A button that downloads all progress, including unsaved changes.
#[component]
pub fn ExportButton() -> impl IntoView {
    let status = RwSignal::new(String::new());
    let export = move |_| spawn_local(async move { _ = status.try_set(export().await) });

    view! {
        <button type="button" data-command="export-progress" data-press="once" on:click=export>
            "Export progress"
        </button>
        <span class="backup-status" role="status">
            {move || status.get()}
        </span>
    }
}

/// All of the reader's progress, serialized.
#[derive(Debug)]
pub struct Export {
    /// It has unsaved changes too. Data from a newer release is as that release stored it.
    pub text: String,
    /// A sentence that says what it may lack, or an empty string.
    pub warning: &'static str,
}

impl Export {
    /// Collects the progress from memory and from the database.
    pub async fn collect() -> Self {
        let is_newer = study_store::health_untracked().newer_version.is_some();
        if let Some(text) = study_store::raw_text(None).filter(|_| is_newer) {
            return Self { text, warning: "" };
        }

        let has_drawings = drawings::load(None).await;
        let warning =
            " This browser’s database can’t be read, so it lacks any drawings saved there.";
        let text = study_store::with_untracked(Document::to_text);
        Self { text, warning: if has_drawings { "" } else { warning } }
    }
}

/// Downloads all progress, and returns a status message.
pub async fn export() -> String {
    let Export { text, warning } = Export::collect().await;
    download(&format!("happens-before-{}.json", clock::iso_date()), &text) + warning
}

/// Starts a download and returns a status message.
#[must_use]
pub fn download(name: &str, text: &str) -> String {
    if download::text(name, "application/json", text) {
        format!("Download started: {name}.")
    } else {
        "The browser blocked the download.".to_owned()
    }
}
