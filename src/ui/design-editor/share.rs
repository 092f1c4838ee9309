//! The Share menu, and the notices about shared designs.

use hb_components::dom::picture::{self, ImageFormat};
use hb_components::dom::release::diagnose_failure;
use hb_components::dom::{download, files, focus, url_codec};
use hb_components::kit::popover::{self, Popover};
use hb_components::panels::share::{CopyState, CopyStatus};
use hb_components::site::notebook::SaveToNotebook;
use hb_components::site::{clock, study_store, versions};
use hb_design::{DesignChallenge, link};
use hb_diagram::{Detail, Layout};
use hb_service_sim::DesignFile;
use hb_study::notebook::Subject;
use hb_study::saved::Writing;
use hb_study::time::format_datetime;
use hb_study::{Document, parse_document};
use leptos::prelude::*;
use leptos::task::spawn_local;
use web_sys::{File, HtmlInputElement};

use crate::diagram;
use crate::mount::{ImportFn, ImportLoader};
use crate::saving::Saving;
use crate::state::Editor;
use hb_route::Route;

/// The maximum length of a design's name, in UTF-16 code units.
const MAX_NAME_LEN: usize = 100;

const NO_DESIGN_IN_FILE: &str = "It has no design for this page. If it’s a backup of your \
                                 progress, merge it on the “Your data” page.";

/// Returns the absolute URL that opens a design file in the challenge or sandbox `id`.
///
/// # Errors
///
/// Returns a message for the reader if the design file doesn't fit in a link.
pub(crate) fn url(id: &str, design_file: &DesignFile, stage: usize) -> Result<String, String> {
    let payload = link::encode(design_file, stage)
        .map_err(|error| format!("Couldn’t create a link to this design. {error}"))?;
    Ok(url_codec::url_with_payload(&Route::DesignChallenge(id).url(), &payload))
}

/// Renders the menu that copies a link, exports images, and exports and imports files.
pub(crate) fn menu(saving: Saving) -> AnyView {
    let editor = saving.editor;
    let copied = CopyState::new();
    let status = RwSignal::new(String::new());

    let copy = move |_| {
        let design_file = editor.design_file.get_untracked();
        match url(&saving.editor.id(), &design_file, editor.stage.get_untracked()) {
            Ok(url) => copied.copy(url),
            Err(message) => status.set(message),
        }
    };
    let export = move |_| status.set(export_file(saving));
    let export_svg = move |_| export_image(saving, ImageFormat::Svg, status);
    let export_png = move |_| export_image(saving, ImageFormat::Png, status);

    // The prerenderer has no loader, and never gets a file.
    let loader = use_context::<ImportLoader>();
    let import = move |event| {
        let input: HtmlInputElement = event_target(&event);
        let file = input.files().and_then(|files| files.get(0));
        if let Some((file, loader)) = file.zip(loader) {
            spawn_local(open_file(saving, file, loader));
        }

        // The same file can be selected again once it's fixed.
        input.set_value("");
        popover::close();
        focus_title();
    };

    view! {
        <button type="button" class="quiet" data-command="share" popovertarget="design-share">
            "Share"
        </button>
        <Popover id="design-share" title="Share this design">
            <div class="row">
                <button type="button" class="primary" data-command="copy" on:click=copy>
                    "Copy link"
                </button>
                <button type="button" data-command="export" data-press="once" on:click=export>
                    "Export file"
                </button>
                <CopyStatus copied />
            </div>
            <div class="row">
                <button
                    type="button"
                    data-command="export-svg"
                    data-press="once"
                    on:click=export_svg
                >
                    "Save as SVG"
                </button>
                <button
                    type="button"
                    data-command="export-png"
                    data-press="once"
                    on:click=export_png
                >
                    "Save as PNG"
                </button>
            </div>
            {save_to_notebook(editor)}
            {designs_set_aside(editor, status)}
            <p class="export-status" role="status">
                {status}
            </p>
            <p class="note">
                "The link contains the whole design. The file also runs in "
                <code>"lab simulate"</code> "."
            </p>
            <label class="file-field">
                "Import file " <input type="file" data-command="import" on:change=import />
            </label>
        </Popover>
    }
    .into_any()
}

/// Renders the form that keeps a copy of the design under a name.
fn save_to_notebook(editor: Editor) -> AnyView {
    let name = RwSignal::new(String::new());
    let notebook = SaveToNotebook::default();
    Effect::new(move |_| editor.design_file.with(|_| notebook.reset()));

    let save = move |event: leptos::ev::SubmitEvent| {
        event.prevent_default();
        let payload =
            link::encode(&editor.design_file.get_untracked(), editor.stage.get_untracked());
        let design =
            payload.ok().map(|payload| Subject::Design { challenge: editor.id(), payload });
        notebook.save_design(design, &name.get_untracked());
    };

    view! {
        <form class="row save-design" on:submit=save>
            <input
                type="text"
                data-set="design-name"
                maxlength=MAX_NAME_LEN.to_string()
                aria-label="A name for this design"
                placeholder="Name this design"
                on:input=move |event| name.set(event_target_value(&event))
            />
            <button type="submit" data-command="save-to-notebook">
                "Save to notebook"
            </button>
        </form>
        {notebook.status()}
    }
    .into_any()
}

/// Renders a button that downloads each saved design that couldn't be opened.
fn designs_set_aside(editor: Editor, status: RwSignal<String>) -> AnyView {
    // The page may be hydrating while another part of it has already opened the store.
    let is_hydrated = RwSignal::new(false);
    Effect::new(move |_| is_hydrated.set(true));
    let designs = Memo::new(move |_| {
        is_hydrated.get().then(|| study_store::with(|doc| doc.designs_set_aside(&editor.id())))
    });

    let button = move |(saved_at, payload): (u64, String)| {
        let time = format_datetime(saved_at, clock::local_time_untracked().utc_offset);
        let download = move |_| {
            let text = link::file_text(&payload).unwrap_or_else(|| payload.clone());
            status.set(download_file(&format!("{}-earlier.toml", editor.id()), &text));
        };
        view! {
            <div class="row">
                <button
                    type="button"
                    data-command="export-earlier"
                    data-press="once"
                    on:click=download
                >
                    {format!("Download the design saved {time}")}
                </button>
            </div>
        }
    };
    (move || designs.get().into_iter().flatten().map(button).collect_view()).into_any()
}

/// Downloads the diagram as an image, and reports the result in `status`.
fn export_image(saving: Saving, format: ImageFormat, status: RwSignal<String>) {
    let diagram = untrack(|| saving.editor.with_draft(|draft| draft.diagram()));
    let layout = Layout::new(diagram, diagram::WIDE, Detail::Plain);
    let drawing = layout.draw(None, &|_| Vec::new());
    let drawing = drawing.with("width", layout.size.0).with("height", layout.size.1);

    let stem = saving.editor.id();
    spawn_local(async move {
        status.try_set(picture::save(&stem, format, drawing).await);
    });
}

/// Downloads the design file, and returns a status message.
fn export_file(saving: Saving) -> String {
    match design_file(saving.editor) {
        Ok(text) => download_file(&format!("{}.toml", saving.editor.id()), &text),
        Err(error) => format!("Couldn’t export this design: {error}."),
    }
}

/// Downloads a design file's text, and returns a status message.
fn download_file(name: &str, text: &str) -> String {
    let is_saved = download::text(name, "application/toml", text);
    if is_saved {
        format!("Saved as {name}.")
    } else {
        "Your browser blocked the download. Copy the link instead.".to_owned()
    }
}

/// Formats what a run would simulate, with the current stage's traffic and faults.
fn design_file(editor: Editor) -> Result<String, hb_service_sim::Error> {
    let design_file = editor.design_file.get_untracked();
    match editor.challenge() {
        Some(challenge) => {
            challenge.design_file(editor.stage.get_untracked(), &design_file.design)?.to_toml()
        }
        None => design_file.to_toml(),
    }
}

/// Opens a design file as a shared design, or reports why it can't be opened.
async fn open_file(saving: Saving, file: File, ImportLoader(load_import): ImportLoader) {
    saving.failed_import.try_set(None);
    let Some(import) = load_import().await else {
        let failure = diagnose_failure().await;
        saving.failed_import.try_set(Some((file, failure)));
        return;
    };

    let text = if file.size() > link::MAX_FILE_BYTES as f64 {
        Err(link::Error::TooLarge.to_string())
    } else {
        files::read_text(&file).await.map_err(|error| format!("It can’t be read: {error}."))
    };

    // The reader may have left the page in the meantime.
    if saving.editor.error.is_disposed() {
        return;
    }

    let challenge = saving.editor.challenge();
    match text
        .and_then(|text| read_design(&text, &saving.editor.id(), challenge.as_deref(), import))
    {
        Ok(design_file) => {
            let notice =
                challenge.and_then(|challenge| challenge.override_notice(&design_file.design));
            saving.open_shared(design_file);
            saving.editor.error.set(notice);
        }
        Err(error) => {
            saving.editor.error.set(Some(format!("Couldn’t import {}. {error}", file.name())));
        }
    }
}

/// Reads a design file, or a design from saved progress, such as a version that the reader
/// downloaded before a merge. `id` is that of the challenge or the sandbox.
fn read_design(
    text: &str,
    id: &str,
    challenge: Option<&DesignChallenge>,
    import: ImportFn,
) -> Result<DesignFile, String> {
    // Saved progress is a JSON object, and TOML can't start with a brace.
    if !text.trim_start().starts_with('{') {
        return import(text, challenge).map_err(|error| error.to_string());
    }

    let document = parse_document(text).document;
    let (owner, payload) = document.design_to_open(id).ok_or(NO_DESIGN_IN_FILE)?;
    match link::decode(payload, challenge) {
        Ok((design_file, _)) => Ok(design_file),
        Err(error) if owner == id => Err(error.to_string()),
        Err(error) => {
            let title = Writing::Design(owner.to_owned()).title();
            Err(format!("It was saved as “{title},” so import it there. {error}"))
        }
    }
}

/// Renders the latest error, and the choice of what to do with a shared design.
pub(crate) fn banner(saving: Saving) -> AnyView {
    let button = move |command: &'static str, label: &'static str, action: fn(Saving)| {
        let on_click = move |_| {
            focus_title();
            action(saving);
        };
        view! {
            <button type="button" data-command=command data-press="once" on:click=on_click>
                {label}
            </button>
        }
    };

    let error = move |message: String| {
        view! {
            <div class="notice is-error row design-notice" role="alert">
                <p>{message}</p>
                {button("dismiss", "Dismiss", |saving| saving.editor.error.set(None))}
            </div>
        }
    };

    let save_copy = move |doc: &Document, now| {
        let payload = link::encode(&saving.editor.design_file.read(), 0).unwrap_or_default();
        doc.save_design(&saving.editor.id(), &payload, now)
    };
    let shared = move || {
        let has_own = study_store::with(|doc| doc.design(&saving.editor.id()).is_some());
        let keep = if has_own { "Replace my design" } else { "Save as my design" };
        let close = if has_own { "Back to my design" } else { "Close" };
        view! {
            <div class="notice row design-notice">
                <p>"This is a temporary copy. You can run and edit it, but nothing is saved."</p>
                {button("keep-shared", keep, Saving::keep_shared)}
                {button("close-shared", close, Saving::close_shared)}
                {versions::replaced_by(save_copy)}
            </div>
        }
    };

    let can_reopen = Memo::new(move |_| saving.can_reopen_shared());
    let closed = move || {
        view! {
            <div class="notice row design-notice">
                <p>"You left a temporary copy that has changes."</p>
                {button("reopen-shared", "Reopen it", Saving::reopen_shared)}
                {button("forget-shared", "Discard it", Saving::forget_shared)}
            </div>
        }
    };

    view! {
        {move || saving.editor.error.get().map(error)}
        {move || import_notice(saving)}
        <div role="status">
            {move || saving.editor.is_shared.get().then(shared)}
            {move || can_reopen.get().then(closed)}
        </div>
    }
    .into_any()
}

/// Renders the notice for an importer that failed to load. A retry opens the same file.
fn import_notice(saving: Saving) -> Option<AnyView> {
    let (file, failure) = saving.failed_import.get()?;
    let loader = use_context::<ImportLoader>()?;
    let retry = move || spawn_local(open_file(saving, file.clone(), loader));
    Some(failure.notice("the file importer", retry))
}

/// Moves the focus off a control that is about to disappear.
fn focus_title() {
    focus::move_to_selector("main h1");
}

#[cfg(test)]
mod tests {
    use hb_components::site::design_url::SANDBOX;

    use super::*;

    const DESIGN: &str = include_str!("../../../content/example-designs/sandbox.toml");

    fn read(text: &str) -> Result<DesignFile, String> {
        read_design(text, SANDBOX, None, link::import)
    }

    fn saved(id: &str, text: &str) -> Document {
        Document::default().save_design(id, &link::encode_file(text, 0).unwrap(), 1)
    }

    #[test]
    fn opens_a_version_that_was_downloaded_before_a_merge() {
        let design_file = read(DESIGN).unwrap();
        let own = saved(SANDBOX, &design_file.to_toml().unwrap());
        let conflict = own.conflicts(&saved(SANDBOX, "other")).pop().unwrap();

        assert_eq!(read(&conflict.own.document.to_text()), Ok(design_file));
    }

    #[test]
    fn opens_the_design_for_this_page_or_else_the_only_one() {
        let design_file = read(DESIGN).unwrap();
        let text = design_file.to_toml().unwrap();
        let backup = saved("chat", "other").merged(&saved(SANDBOX, &text));

        assert_eq!(read(&backup.to_text()), Ok(design_file.clone()));
        assert_eq!(read(&saved("interview-chat", &text).to_text()), Ok(design_file));
        assert_eq!(read(&Document::default().to_text()), Err(NO_DESIGN_IN_FILE.to_owned()));
    }
}
