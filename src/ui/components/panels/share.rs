//! Run links: building them, copying them, and opening the runs that the page requests.

use std::time::Duration;

use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen::JsCast;

use super::add_to_meeting;
use super::picture::RunPicture;
use super::predictions::ActiveQuestion;
use crate::dom::clipboard::{self, Outcome};
use crate::dom::{address, focus};
use crate::kit::fold::Fold;
use crate::player::playback::Playback;
use crate::player::start::RunStart;
use crate::site::notebook::SaveToNotebook;
use crate::site::qr_code;
use crate::site::run_url::{FRAGMENT_PREFIX, WatchMode, extract_run};
use crate::widgets::visualizations::Stage;
use hb_route::Route;
use hb_sim::origin::Origin;
use hb_sim::{Lab, Micros, link};
use hb_study::groups::{Addition, Demo};

/// How long the copy confirmation is shown. It expires so that the next copy is noticeable too.
const CONFIRMATION_DURATION: Duration = Duration::from_secs(4);

/// The most recently copied text, kept for display if clipboard access is denied.
#[derive(Clone, Copy, Debug)]
pub struct CopyState {
    text: RwSignal<String>,
    /// How the copy ended, or `None` when no status is shown.
    outcome: RwSignal<Option<Outcome>>,
}

impl Default for CopyState {
    fn default() -> Self {
        Self::new()
    }
}

impl CopyState {
    /// Creates a state in which nothing has been copied.
    #[must_use]
    pub fn new() -> Self {
        Self { text: RwSignal::new(String::new()), outcome: RwSignal::new(None) }
    }

    /// Copies `text` to the clipboard if the browser allows it. Call it from the event's handler,
    /// before any `await`.
    pub fn copy(self, text: String) {
        self.copy_when_ready(async { Some(text) });
    }

    /// Like [`Self::copy`], for text that takes time to make. `None` copies nothing.
    pub fn copy_when_ready(self, text: impl Future<Output = Option<String>> + 'static) {
        let writing = clipboard::write_when_ready(Box::pin(async move {
            let text = text.await?;
            self.text.try_set(text.clone());
            Some(text)
        }));

        spawn_local(async move {
            let outcome = writing.await;
            self.outcome.try_set(Some(outcome));
            if outcome == Outcome::Copied {
                set_timeout(move || _ = self.outcome.try_set(None), CONFIRMATION_DURATION);
            }
        });
    }
}

/// Confirms a copy, or shows the text for manual copying if it failed.
#[component]
pub fn CopyStatus(
    /// The copy state.
    copied: CopyState,
    /// What it says after a successful copy.
    #[prop(default = "Copied.")]
    confirmation: &'static str,
) -> impl IntoView {
    let message = move || match copied.outcome.get() {
        None | Some(Outcome::Canceled) => "",
        Some(Outcome::Copied) => confirmation,
        Some(Outcome::Refused) => "Copy it manually:",
    };
    let is_copied = move || copied.outcome.get() == Some(Outcome::Copied);

    view! {
        <span role="status" class:has-status=is_copied>
            {message}
        </span>
        <span class="lab-link" hidden=move || copied.outcome.get() != Some(Outcome::Refused)>
            <textarea
                rows="2"
                readonly
                aria-label="Text to copy"
                prop:value=move || copied.text.get()
                on:focus=|event| select_all(&event)
            ></textarea>
        </span>
    }
}

/// Returns the URL fragment for the current run, including its note.
pub(crate) fn fragment(playback: Playback) -> String {
    fragment_with_note(playback, &playback.note.get_untracked())
}

/// Returns the URL fragment for the current run, with `note` in place of its own.
fn fragment_with_note(playback: Playback, note: &str) -> String {
    let link = link_with_note(playback, note);
    format!("{FRAGMENT_PREFIX}{}", playback.origin.read_untracked().append_to(&link))
}

/// Returns the link to the current run and view, with `note` in place of its own.
fn link_with_note(playback: Playback, note: &str) -> String {
    // While it plays, the reader hasn't chosen a moment, and an earlier one could hide the outcome.
    let run =
        untrack(|| if playback.playing.get() { playback.whole_run() } else { playback.run() });
    let link = link::encode_with_note(&playback.with_pending(run), note);
    link::with_field(&link, "view", &playback.visualization.get_untracked())
}

/// Returns what the run shows where it's paused, or else at its end. It's empty until a change has
/// been simulated.
fn headline(playback: Playback) -> String {
    if playback.is_simulating() {
        return String::new();
    }

    let paused_at = (!playback.playing.get()).then(|| playback.at());
    let summary = playback
        .history_handle
        .with(|history| history.summary_at(playback.lab, paused_at.unwrap_or(history.end)));
    Vec::from_iter(summary.status.into_iter().chain(summary.violation)).join(" ")
}

/// Returns the URL that presents the run to a group. Pauses first, so that the link stops at the
/// time the user sees.
fn group_url(playback: Playback, active: ActiveQuestion) -> String {
    if playback.playing.get_untracked() {
        playback.toggle();
    }

    let note = untrack(|| active.note_or_question(playback));
    let fragment = fragment_with_note(playback, &note);
    WatchMode::Group.append_to(&address::url_with_fragment(&fragment))
}

/// The note for a link, and the ways to pass the run on.
#[component]
pub(super) fn ShareLink(playback: Playback, stage: Stage) -> impl IntoView {
    let url = move || address::url_with_fragment(&fragment(playback));
    let active = use_context::<ActiveQuestion>().unwrap_or_default();
    let copied = CopyState::new();
    let group_link = CopyState::new();
    let embed_code = CopyState::new();
    let picture = RunPicture::new(playback, stage);

    // The field keeps the spaces that the note drops, or no second word could be typed.
    let typed = StoredValue::new(String::new());
    let set_note = move |event: leptos::ev::Event| {
        typed.set_value(event_target_value(&event));
        playback.note.set(link::sanitize_note(&typed.read_value()));
    };
    let note_text = move || {
        let note = playback.note.get();
        let typed = typed.get_value();
        if link::sanitize_note(&typed) == note { typed } else { note }
    };
    let copy_group_link = move |_| group_link.copy(group_url(playback, active));
    let copy_embed_code = move |_| match address::site_url() {
        Some(site) => embed_code.copy(embed_html(&site, playback.lab, &fragment(playback))),
        None => playback.reject("Couldn’t find this site’s address for the embed code."),
    };
    let notebook = SaveToNotebook::default();
    let start = use_context::<RunStart>();
    let save = move |_| {
        // The page that the reader came from today is no way back on another day.
        let scenario = start.and_then(|start| untrack(|| start.scenario()));
        let origin = Origin { scenario: scenario.map(|scenario| scenario.id), place: None };
        let run = origin.append_to(&link_with_note(playback, ""));
        notebook.save_run(run, &playback.note.get_untracked(), untrack(|| headline(playback)));
    };
    Effect::new(move |_| {
        playback.note.track();
        playback.history_handle.with(|_| notebook.reset());
    });

    let is_adding = RwSignal::new(false);
    let demo = Callback::new(move |()| {
        Demo::from_run(&extract_run(&group_url(playback, active))?).map(Addition::Demo)
    });
    let pause_text =
        move || describe_pause(playback.at(), playback.history_handle.with(|history| history.end));
    let qr_code = move || {
        playback.note.track();
        match qr_code::encode(&url()) {
            Some(code) => code.view(),
            None => "This run is too long for a QR code. Copy its link instead.".into_any(),
        }
    };

    view! {
        <input
            type="text"
            data-command="note"
            maxlength=link::MAX_NOTE_LEN.to_string()
            aria-label="A title or a question, shown to anyone who opens the link"
            placeholder="A title or a question (optional)"
            prop:value=note_text
            on:input=set_note
        />
        <div class="row">
            <button
                type="button"
                class="primary"
                data-command="copy"
                on:click=move |_| copied.copy(url())
            >
                "Copy link"
            </button>
            {picture.copy_button()}
        </div>
        <div class="row">
            <button type="button" data-command="save-to-notebook" on:click=save>
                "Save to notebook"
            </button>
            {add_to_meeting::button(is_adding, "")}
        </div>
        {notebook.status()}
        {move || is_adding.get().then(|| untrack(|| add_to_meeting::form(demo, None)))}
        <CopyStatus copied />
        {picture.downloads()}
        <Fold class="share-code" summary=|| "Show a QR code">
            {qr_code}
        </Fold>
        <details class="fold">
            <summary>"Present to a group"</summary>
            <p class="muted">
                "A group link shows only the question, diagram, and player, enlarged. " {pause_text}
            </p>
            <button type="button" data-command="copy-group-link" on:click=copy_group_link>
                "Copy group link"
            </button>
            <CopyStatus copied=group_link />
        </details>
        <details class="fold">
            <summary>"Embed in a page"</summary>
            <button type="button" data-command="copy-frame" on:click=copy_embed_code>
                "Copy embed code"
            </button>
            <CopyStatus copied=embed_code />
        </details>
    }
}

/// Describes where playback will pause for recipients of the link.
fn describe_pause(at: Micros, end: Micros) -> String {
    if at < end {
        format!("Playback will pause at the current time, {}.", at.rounded())
    } else {
        "The run is at its end. Rewind first so the link doesn’t give away the answer.".to_owned()
    }
}

/// Returns the `<iframe>` markup that embeds the lab with the run in `fragment`.
fn embed_html(site: &str, lab: &Lab, fragment: &str) -> String {
    let url = format!("{site}{}", Route::Embed(lab.id).at(fragment));
    let escape = |text: &str| text.replace('&', "&amp;").replace('"', "&quot;");
    format!(
        "<iframe src=\"{}\" title=\"{}\" width=\"100%\" height=\"900\" loading=\"lazy\" \
         allow=\"fullscreen; clipboard-write\" style=\"border: 0\"></iframe>",
        escape(&url),
        escape(lab.title)
    )
}

/// Selects the text of the input that received the focus.
fn select_all(event: &leptos::ev::FocusEvent) {
    let field =
        event.target().and_then(|target| target.dyn_into::<web_sys::HtmlTextAreaElement>().ok());
    if let Some(field) = field {
        field.select();
    }
}

/// Warnings about invalid parts of a link. Link content is never inserted as HTML.
#[component]
pub fn Notices(
    /// The playback state.
    playback: Playback,
) -> impl IntoView {
    let lines = move || {
        let lines = playback.notices.get().into_iter();
        lines.map(|line| view! { <li>{line}</li> }).collect_view()
    };
    let dismiss = move |_| {
        focus::move_to_selector(&format!("#lab-{}-title", playback.lab.id));
        playback.notices.set(Vec::new());
    };

    view! {
        <div
            class="notice is-error lab-notices"
            role="alert"
            hidden=move || playback.notices.with(Vec::is_empty)
        >
            <p>"Parts of this link were ignored or changed:"</p>
            <ul>{lines}</ul>
            <button type="button" on:click=dismiss>
                "Dismiss"
            </button>
        </div>
    }
}

/// The note attached to the current run as plain text, or else the active prediction question.
#[component]
pub fn Note(
    /// The playback state.
    playback: Playback,
    /// Whether it comes before everything else, which on a phone includes the picture.
    leads: bool,
) -> impl IntoView {
    let active = use_context::<ActiveQuestion>().unwrap_or_default();
    let text = Memo::new(move |_| active.note_or_question(playback));

    view! {
        <p
            class="quote lab-note"
            class:is-leading=leads
            class:is-question=move || playback.note.with(String::is_empty)
            role="note"
            hidden=move || text.with(String::is_empty)
        >
            <strong>"Note: "</strong>
            <span>{text}</span>
        </p>
    }
}

/// Browser-only context: the run that the page asks a lab to show. A figure gets the text of an
/// [action](crate::player::figure_config::FigureAction) instead.
#[derive(Clone, Debug)]
pub struct RequestedRun(ArcRwSignal<Option<String>>);

impl RequestedRun {
    /// Creates the context with the run to show initially, as a link that includes the lab ID.
    #[must_use]
    pub fn new(run: Option<String>) -> Self {
        Self(ArcRwSignal::new(run))
    }

    /// Requests a run, even if it is already open.
    pub fn request(&self, run: String) {
        self.0.set(Some(run));
    }

    /// Calls `open` with each run that is requested, until the current view is disposed.
    pub(crate) fn on_request(self, open: impl Fn(&str) + 'static) {
        Effect::new(move |_| {
            if let Some(run) = self.0.get() {
                untrack(|| open(&run));
            }
        });
    }
}

#[cfg(test)]
mod tests {
    use hb_sim::protocol::sample::LAB;

    use super::*;

    #[test]
    fn embed_html_points_to_escaped_run_url() {
        let lab = &LAB;
        let html = embed_html("https://example.org/book/", lab, "run=x;a=1&b=\"2\"");

        let url =
            format!("https://example.org/book/embed/{}/#run=x;a=1&amp;b=&quot;2&quot;", lab.id);
        assert!(html.starts_with(&format!("<iframe src=\"{url}\"")), "{html}");
    }
}
