//! The bootstrap script that starts the page bundle.
//!
//! It waits for first paint, so that the bundle doesn't compete with the text on slow connections,
//! and checks both the JS glue and the WebAssembly file against hashes in the page.

use std::collections::BTreeSet;

use hb_book::html;
use hb_components::dom::release::LoadFailure;
use hb_components::hydrate::hydration_guard::{ELEMENT_COUNT_ATTR, STAND_IN_CLASS};
use hb_components::site::lab_loader::{
    FAILED_EVENT, FIRST_ATTR, FIRST_LOADED_EVENT, LAB_ATTR, LABS_SCRIPT_HASH_META,
    LABS_SCRIPT_META, LABS_WASM_HASH_META, LESSON_ATTR, READY_ATTR, REQUESTED_FLAG, TASKS_ATTR,
    WANTED_ATTR,
};
use hb_components::site::load_status::LOADING_MESSAGE;
use maud::{Markup, PreEscaped, html};
use serde_json::json;

use super::web_manifest::MANIFEST;
use crate::bundles::Script;
use crate::bundles::chunks::PAGE_FAILED_EVENT;
use crate::support::compact::strip_comments;

/// Selects the lab that a page opens on, which loads before the page bundle.
const OPENING_LAB: &str = ".home .lab-mount, .lab-page .lab-mount, .lesson-page .lab-mount";

/// The name of the home page's `<meta>` tag for the pictures of its slider's stops.
pub const STOPS_META: &str = "home-stops";

/// Why no bundle starts from a `file:` URL, and what to do instead.
const OPENED_AS_FILE_MESSAGE: &str = "The book was opened as a file, and labs and search need a \
    web server. Run “python3 -m http.server --bind 127.0.0.1” in the book’s folder, and open \
    http://localhost:8000/.";

/// A JavaScript promise that resolves after first paint. Some browsers don't report paints, and
/// none do for a page opened in the background, so it falls back to a delay after an animation
/// frame. The delay is longer when a report is expected, so that a slow paint still comes first.
pub const AFTER_FIRST_PAINT: &str = "new Promise(resolve => {
        const expectsPaint = !document.hidden && \
            PerformanceObserver.supportedEntryTypes.includes(\"paint\");
        new PerformanceObserver(resolve).observe({ type: \"paint\", buffered: true });
        requestAnimationFrame(() => setTimeout(resolve, expectsPaint ? 3000 : 300));
      })";

/// Builds the bootstrap script. The manifest is linked late because browsers fetch it and its icons
/// as soon as they see the link.
pub fn script(page: &Script) -> Markup {
    let labs_meta =
        json!([LABS_SCRIPT_META, LABS_SCRIPT_HASH_META, LABS_WASM_HASH_META]).to_string();
    let names = [
        ("$OPENING_LAB", OPENING_LAB),
        ("$STOPS_META", STOPS_META),
        ("$STAND_IN", STAND_IN_CLASS),
        ("$WANTED", WANTED_ATTR),
        ("$READY", READY_ATTR),
        ("$LOADING_MESSAGE", LOADING_MESSAGE),
        ("$FIRST_LOADED", FIRST_LOADED_EVENT),
        ("$FIRST", FIRST_ATTR),
        ("$ELEMENT_COUNT", ELEMENT_COUNT_ATTR),
        ("$REQUESTED", REQUESTED_FLAG),
        ("$LABS_META", &labs_meta),
        ("$LABS_FAILED", FAILED_EVENT),
        ("$PAGE_FAILED", PAGE_FAILED_EVENT),
    ];
    let source = strip_comments(concat!(
        include_str!("../js/bootstrap.js"),
        include_str!("../js/stand_in.js")
    ));
    let source = names.iter().fold(source, |source, (name, value)| source.replace(name, value));

    let error_handler = startup_error_handler();
    let page = json!([page.file, page.integrity, page.wasm.integrity]);
    let script = format!(
        "
      {AFTER_FIRST_PAINT}.then(() => {{
        document.head.append(Object.assign(document.createElement(\"link\"), \
            {{ rel: \"manifest\", href: \"{MANIFEST}\" }}));
        return bootstrap({page});
      }});
      {source}{error_handler}"
    );
    html! { script type="module" { (PreEscaped(script)) } }
}

/// Lists the WebAssembly files of the lab that `page` opens on, for `head.js` to request together.
/// It's empty if the page opens on text.
pub fn lab_files(page: &str, labs: &Script) -> Markup {
    let attribute = |name| html::attributes(page, OPENING_LAB, name).into_iter().next();
    let Some(lab) = attribute(LAB_ATTR) else { return Markup::default() };

    let layouts = [(LESSON_ATTR, "lesson"), (TASKS_ATTR, "workbench")];
    let layout = layouts.into_iter().find(|(marker, _)| attribute(marker).is_some());
    let chunks = [lab.as_str()].into_iter().chain(layout.map(|(_, chunk)| chunk));

    let mut files = BTreeSet::from([&labs.wasm]);
    files.extend(chunks.filter_map(|chunk| labs.chunks.get(chunk)).flatten());
    let files = Vec::from_iter(files.into_iter().map(|file| [&file.name, &file.integrity]));
    html! { meta name="lab-files" content=(json!(files).to_string()); }
}

/// Returns the source of `onStartupError`, which reports that a page's main bundle didn't start.
pub fn startup_error_handler() -> String {
    strip_comments(include_str!("../js/startup_error.js"))
        .replace("$NETWORK_MESSAGE", LoadFailure::Network.message())
        .replace("$SIGNED_OUT_MESSAGE", LoadFailure::SignedOut.message())
        .replace("$SANDBOXED_MESSAGE", LoadFailure::Sandboxed.message())
        .replace("$OPENED_AS_FILE_MESSAGE", OPENED_AS_FILE_MESSAGE)
        .replace("$FILE_MESSAGE", LoadFailure::FileUnavailable.message())
}
