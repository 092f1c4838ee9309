//! Keeps the site's WebAssembly compiled from one test to the next.
//!
//! An unoptimized build has so many small functions that compiling them is a third of a page load.
//! V8 reuses a module that is still alive in the same process, even one from another origin. So a
//! pooled browser runs all its tabs in one process, and keeps a tab open that holds every module.

use fantoccini::Client;
use serde_json::json;

use crate::support::site;

/// Makes Chromium share a process among the tabs of a host, whatever their ports.
pub const CHROMIUM_FLAG: &str = "--process-per-site";

/// Whether the tests share compiled modules. On a release they don't, so that those tests also
/// cover a reader's first visit, and tabs in separate processes.
pub fn is_enabled() -> bool {
    std::env::var_os("HB_SHARE_MODULES").is_some()
}

/// Compiles every module in the current tab, which then has to stay open.
pub async fn fill(client: &Client) {
    let plain_file = format!("{}robots.txt", site::root_url());
    client.goto(&plain_file).await.expect("failed to open the tab that holds the modules");

    let hold = "return WebAssembly.compileStreaming(fetch(arguments[0], { cache: 'no-store' }))
        .then(module => { (window.modules ??= []).push(module); })";
    for entry in std::fs::read_dir(site::dist()).expect("failed to read the site directory") {
        let name = entry.expect("failed to read a directory entry").file_name();
        let name = name.to_string_lossy();
        if name.ends_with(".wasm") {
            let held = client.execute(hold, vec![json!(name)]).await;
            held.unwrap_or_else(|error| panic!("failed to compile {name}: {error}"));
        }
    }
}

/// Whether a console message can come from sharing a process. Blink then shares `data:` images
/// among pages too, and can report a page's preload of one as unused.
pub fn explains(message: &str) -> bool {
    message.contains("data:image/svg+xml") && message.contains("preload")
}
