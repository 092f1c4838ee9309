//! The "Your data" page, for viewing, exporting (as a file, link, or QR code), merging, and
//! deleting saved progress.

mod delete;
mod import;
pub mod migration;
mod prompt;
mod titles;
mod transfer;

use leptos::html::Input;
use leptos::prelude::*;
use leptos::task::spawn_local;

use crate::shared::head::{YOUR_DATA_TITLE, page_title};
use crate::shared::library::Library;
use hb_book::ChapterCard;
use hb_components::dom::{focus, query, storage};
use hb_components::site::backup::{self, BackupAdvice, download};
use hb_components::site::navigation::notify_when_ready;
use hb_components::site::{clock, drawings, study_store};
use hb_components::widgets::data_table::DataTable;
use hb_route::Route;
use hb_study::reading::parse_position;
use hb_study::saved::RECORD_PREFIX;
use hb_study::time::format_datetime;
use hb_study::{Document, ParsedDocument, parse_document};
use hb_theory::prose;

const CANNOT_BACK_UP: &str = "Some of your saved data is corrupted, and this browser has no room \
    to back it up. You can download it below.";
const STORAGE_BLOCKED: &str = "This browser is blocking storage for this site or is out of space. \
    You can keep reading, but your progress will be lost when you close the page. \
    Save it as a file to keep it.";

/// The page at `/your-data/`.
#[component]
pub fn YourDataPage() -> impl IntoView {
    notify_when_ready(|| Some(page_title(YOUR_DATA_TITLE)));
    Effect::new(|_| {
        study_store::open();
        spawn_local(async { _ = drawings::load(None).await });
    });

    view! {
        <div class="page your-data">
            <h1 tabindex="-1">{YOUR_DATA_TITLE}</h1>
            <p class="list-lead">"Your progress and your work are saved only in this browser."</p>
            <div class="needs-wasm">
                <delete::DeletionNotice />
                <transfer::ImportPrompt />
                <StorageStatus />
                <h2>"Your progress"</h2>
                <DataSummary />
                <ChapterTable />
                <p>
                    "Your notes, runs, designs, and mock interviews are in the "
                    <a href=Route::Notebook.url()>"notebook"</a> "."
                </p>
                <section class="card">
                    <h2>"Export and import"</h2>
                    <p>
                        "A file or a link has all your data. Open it in another browser to merge \
                         it with the data there. If your code, designs, or notes differ, you \
                         choose which version to keep."
                    </p>
                    <TransferControls />
                    <transfer::ExportQrCode />
                </section>
                <BackupAdvice has_button=false />
                <CorruptedData />
                <h2>"Delete"</h2>
                <delete::DeleteControls />
            </div>
        </div>
    }
}

/// Shows a warning when progress can't be saved.
#[component]
fn StorageStatus() -> impl IntoView {
    let is_blocked = RwSignal::new(false);
    Effect::new(move |_| {
        is_blocked.set(study_store::health().has_unsaved_changes || !storage::is_available());
    });

    let message = move || {
        let health = study_store::health();
        if let Some(version) = health.newer_version {
            Some(format!(
                "Your data was saved by a newer version of this book (data format {version}). \
                 This version won’t change it or save anything new. Load the newer version."
            ))
        } else if health.is_quarantine_blocked {
            Some(CANNOT_BACK_UP.to_owned())
        } else if is_blocked.get() {
            Some(STORAGE_BLOCKED.to_owned())
        } else {
            None
        }
    };

    view! {
        <p class="notice storage-status" role="status" hidden=move || message().is_none()>
            {message}
        </p>
    }
}

/// A one-sentence summary of what is stored.
#[component]
fn DataSummary() -> impl IntoView {
    let summary = move || match study_store::health().newer_version {
        Some(version) => {
            let text = study_store::raw_text(None).unwrap_or_default();
            newer_version_summary(version, text.len())
        }
        None => {
            let counts = study_store::with(|doc| doc.summarize_changes(&Document::default()));
            format_counts(&counts)
        }
    };

    view! { <p>{summary}</p> }
}

fn format_counts(counts: &[String]) -> String {
    match counts {
        [] => "Nothing yet.".to_owned(),
        counts => format!("{}.", counts.join(", ")),
    }
}

fn newer_version_summary(version: u64, length: usize) -> String {
    let size = prose::count(length, "byte");
    format!(
        "Data from a newer version of the book (data format {version}, {size}). \
         This version can’t display it."
    )
}

/// A table with one row per chapter that has saved progress.
#[component]
fn ChapterTable() -> impl IntoView {
    let contents = expect_context::<Library>().contents;
    let rows = move || {
        let cards = contents.chapters.iter();
        let rows: Vec<_> = cards
            .filter(|card| study_store::with(|doc| doc.has_opened(&card.slug)))
            .map(chapter_row)
            .collect();

        (!rows.is_empty()).then(|| {
            let columns = &["Chapter", "Last position", "When", "Sections read", "Chapter read"];
            view! {
                <DataTable label="Progress by chapter" columns=columns>
                    {rows}
                </DataTable>
            }
        })
    };
    view! { <div>{rows}</div> }
}

fn chapter_row(card: &ChapterCard) -> impl IntoView + use<> {
    let slug = card.slug.as_str();
    let title = card.title.clone();
    let url = Route::Chapter(slug).url();

    let position = study_store::with_untracked(|doc| {
        doc.position(slug).map(|position| (position.at, position.value.to_owned()))
    });
    let sections = study_store::with(|doc| doc.sections_read(slug));
    let is_read = study_store::with(|doc| doc.is_read(slug));

    let when = position.as_ref().map(|&(at, _)| move || clock::age(at));
    let position = position.map(|(_, position)| {
        let (anchor, _) = parse_position(&position);
        let href = format!("{url}#{anchor}");
        view! { <a href=href>{humanize(anchor)}</a> }
    });

    view! {
        <tr>
            <th scope="row">
                <a href=url.clone()>{title}</a>
            </th>
            <td>{position}</td>
            <td>{when}</td>
            <td>{sections}</td>
            <td>{if is_read { "yes" } else { "no" }}</td>
        </tr>
    }
}

/// Turns an anchor or a slug into a label, for what has no title in the table of contents.
fn humanize(id: &str) -> String {
    let text = id.replace('-', " ");
    let mut chars = text.chars();
    let first = chars.next().map(|first| first.to_ascii_uppercase());
    first.into_iter().chain(chars).collect()
}

/// The controls for exporting a file or a link, and for importing a file.
#[component]
fn TransferControls() -> impl IntoView {
    let status = RwSignal::new(Vec::<String>::new());
    let input_ref = NodeRef::<Input>::new();
    let save =
        move |_| spawn_local(async move { _ = status.try_set(vec![backup::export().await]) });

    let pending = RwSignal::new(None);
    let finish = Callback::new(move |messages| {
        // The focused button is about to be removed.
        focus::move_to_selector("[data-command=import]");
        pending.set(None);
        status.set(messages);
    });
    let library = StoredValue::new(expect_context::<Library>());
    let merge_or_ask = move |parsed: ParsedDocument| {
        // The reader may have left the page while the file was being read.
        let Some(library) = library.try_get_value() else { return };
        if !import::needs_consent(&parsed.document) {
            return status.set(import::merge(&library, import::FILE, &parsed, &[]));
        }
        pending.set(Some(parsed));
        request_animation_frame(|| {
            query::all("[data-source=file]").iter().for_each(focus::move_for_reading);
        });
    };

    let on_file = move |_| {
        let Some(input) = input_ref.get_untracked() else {
            return;
        };
        let Some(file) = input.files().and_then(|files| files.get(0)) else {
            return;
        };

        // Reset the input so the same file can be selected again.
        input.set_value("");
        pending.set(None);
        status.set(Vec::new());
        spawn_local(async move {
            match import::read_file(&file).await {
                Ok(parsed) => merge_or_ask(parsed),
                Err(error) => _ = status.try_set(vec![error]),
            }
        });
    };

    view! {
        <div class="row">
            <button type="button" data-command="export" data-press="once" on:click=save>
                "Save as a file"
            </button>
            <label class="file-field">
                "Merge a file"
                <input
                    type="file"
                    data-command="import"
                    accept=".json,application/json"
                    node_ref=input_ref
                    on:change=on_file
                />
            </label>
            <transfer::ExportLink />
        </div>
        {move || pending.get().map(|parsed| prompt::view(import::FILE, parsed, finish))}
        <div class="your-data-status" role="status">
            {move || status.get().into_iter().map(|line| view! { <p>{line}</p> }).collect_view()}
        </div>
    }
}

/// Lists corrupted data for download.
#[component]
fn CorruptedData() -> impl IntoView {
    let status = RwSignal::new(String::new());
    let entries = move || {
        let health = study_store::health();
        // Data that couldn't be backed up is listed first, and has no timestamp.
        let not_backed_up = health.is_quarantine_blocked.then_some(None);
        let backups = health.corrupted_at.into_iter().map(Some);
        not_backed_up.into_iter().chain(backups).collect::<Vec<_>>()
    };
    let rows = move || {
        let rows =
            entries().into_iter().map(|found_at| view! { <CorruptedItem found_at status /> });
        rows.collect_view()
    };

    view! {
        <section hidden=move || entries().is_empty()>
            <h2>"Corrupted data"</h2>
            <p>
                "Something changed the data this book saved, such as another program, a full disk, \
                 or a manual edit. The readable parts were recovered. The original is available \
                 here, exactly as it was found."
            </p>
            <ul class="your-data-corrupt">{rows}</ul>
            <p role="status">{move || status.get()}</p>
        </section>
    }
}

/// The backup of the corrupted data that was found at `found_at`, or else the saved data itself.
#[component]
fn CorruptedItem(found_at: Option<u64>, status: RwSignal<String>) -> impl IntoView {
    let found = found_at.map_or_else(
        || "not backed up".to_owned(),
        |time| {
            format!("found on {}", format_datetime(time, clock::local_time_untracked().utc_offset))
        },
    );

    let text = study_store::raw_text(found_at).unwrap_or_default();
    let size = prose::count(text.len(), "byte");
    // A single record says which it is, and has no more to explain.
    let reason = parse_document(&text).corruption.filter(|_| !text.starts_with(RECORD_PREFIX));
    let reason = reason.map(|corruption| corruption.messages().join(" "));

    let label = format!("Download corrupted data ({found})");
    let save = move |_| {
        let Some(text) = study_store::raw_text(found_at) else {
            return status.set("This data is no longer in the browser’s storage.".to_owned());
        };
        status.set(download(&format!("happens-before-damaged-{}.txt", clock::iso_date()), &text));
    };

    view! {
        <li>
            {format!("{size}, {found}. ")} {reason} " "
            <button
                type="button"
                data-command="save-damaged"
                data-press="once"
                aria-label=label
                on:click=save
            >
                "Download"
            </button>
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn humanizes_ids() {
        assert_eq!(humanize("success-then-nothing"), "Success then nothing");
        assert_eq!(humanize("quorum"), "Quorum");
        assert_eq!(humanize(""), "");
    }
}
