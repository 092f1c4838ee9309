//! Exports the reader's responses as a link or a file.

use std::sync::Arc;

use leptos::prelude::*;

use super::sent_entries;
use hb_book::Courses;
use hb_components::dom::{download, url_codec};
use hb_components::panels::share::{CopyState, CopyStatus};
use hb_components::site::{clock, groups, study_store};
use hb_route::Route;
use hb_study::Document;
use hb_study::groups::{MAX_NAME_CHARS, Meeting};
use hb_study::time::format_iso_day;

/// The export form, collapsed until the reader is ready.
#[component]
pub fn ExportResponses(meeting: Meeting, courses: StoredValue<Arc<Courses>>) -> impl IntoView {
    let meeting = StoredValue::new(meeting);
    let name = Memo::new(|_| study_store::with(Document::my_name));
    let set_name = move |event| {
        let name = event_target_value(&event);
        study_store::update(|doc, now| doc.set_my_name(&name, now));
    };
    let is_name_empty = Signal::derive(move || name.with(String::is_empty));

    view! {
        <details class="fold group-step" data-part="send">
            <summary>"Send your answers (optional)"</summary>
            <p>
                "This includes your name, what you’ve done from this list, your grades, your \
                 written answers, and your design if the list has a challenge. Nothing is sent \
                 automatically. If your leader collects answers, send them the link or the file \
                 before the meeting. Sending again replaces what you sent."
            </p>
            {sent_entries::chosen(&meeting.read_value().key)}
            <label class="field">
                <span>"Your name, as the group will see it"</span>
                <input
                    type="text"
                    data-set="name"
                    maxlength=MAX_NAME_CHARS.to_string()
                    prop:value=move || name.get()
                    on:input=set_name
                />
            </label>
            <ExportButtons meeting courses is_name_empty />
        </details>
    }
}

/// The buttons that copy the responses as a link and save them as a file.
#[component]
fn ExportButtons(
    meeting: StoredValue<Meeting>,
    courses: StoredValue<Arc<Courses>>,
    is_name_empty: Signal<bool>,
) -> impl IntoView {
    let copied = CopyState::new();
    let status = RwSignal::new(String::new());

    let copy = move |_| {
        let responses = build_responses(meeting, courses);
        copied.copy_when_ready(async move {
            let link = url_codec::url_with_text(&Route::Group.url(), &responses.to_text()).await;
            status.try_set(match &link {
                Ok(_) => String::new(),
                Err(error) => format!("{error} Save a file and send that instead."),
            });
            link.ok()
        });
    };

    let save = move |_| {
        let day = meeting.read_value().start.as_ref().map(|start| format_iso_day(start.day));
        let day = day.unwrap_or_default();
        let filename = format!("answers-{day}.json");
        let text = build_responses(meeting, courses).to_text();

        let is_saved = download::text(&filename, "application/json", &text);
        let message = if is_saved {
            format!("Saved as {filename}.")
        } else {
            "The browser blocked the download.".to_owned()
        };
        status.set(message);
    };

    view! {
        <p class="row buttons">
            <button
                type="button"
                data-command="copy-answers"
                disabled=move || is_name_empty.get()
                on:click=copy
            >
                "Copy as a link"
            </button>
            <button
                type="button"
                data-command="save-answers"
                data-press="once"
                disabled=move || is_name_empty.get()
                on:click=save
            >
                "Save as a file"
            </button>
            <CopyStatus copied />
        </p>
        <p role="status">{move || status.get()}</p>
    }
}

/// Returns the reader's responses for the meeting. Also saves them locally, since the reader is a
/// participant too.
fn build_responses(meeting: StoredValue<Meeting>, courses: StoredValue<Arc<Courses>>) -> Document {
    study_store::update(|doc, now| doc.ensure_member_id(groups::random(), now));
    let responses = study_store::with_untracked(|doc| {
        doc.export_responses(&meeting.read_value(), &courses.read_value(), clock::now())
    });

    let delta = responses.clone();
    study_store::update(|_, _| delta);
    responses
}
