//! Browser startup and pooling.
//!
//! Starting Chromium takes longer than many tests, so a finished test returns its browser to a pool
//! and the next test gets it with a new window. Window state goes away with the old window. Storage
//! is scoped to an origin, and each session gets its own (see `site::fresh_origin`).

use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};

use fantoccini::error::CmdError;
use fantoccini::wd::WindowHandle;
use fantoccini::{Client, ClientBuilder};
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Value, json};

use crate::support::driver::{self, Driver};
use crate::support::module_cache;
use hb_tests::devtools::{DevTools, Log};

/// Options for launching Chromium.
#[derive(Clone, Copy, Debug)]
pub struct BrowserOptions {
    /// Whether JavaScript is enabled.
    pub javascript: bool,
    /// Whether the browser logs network requests.
    pub log_network: bool,
    /// Whether the browser is excluded from the pool.
    pub exclusive: bool,
}

impl BrowserOptions {
    fn is_reusable(self) -> bool {
        self.javascript && !self.log_network && !self.exclusive
    }

    fn shares_modules(self) -> bool {
        self.is_reusable() && module_cache::is_enabled()
    }
}

/// A browser that a test is using.
#[derive(Clone, Debug)]
pub struct Browser {
    /// The WebDriver client.
    pub client: Client,
    /// Whether the browser returns to the pool after the test.
    reusable: bool,
    /// Whether its tabs share a process; see [`module_cache`].
    pub shares_modules: bool,
    /// Keeps the driver process alive until its last user is dropped.
    _driver: Arc<Driver>,
}

/// The WebDriver session IDs of the pooled browsers.
static IDLE_SESSIONS: Mutex<Vec<String>> = Mutex::new(Vec::new());

fn idle_sessions() -> std::sync::MutexGuard<'static, Vec<String>> {
    IDLE_SESSIONS.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Returns a Chromium browser with no state visible from earlier tests.
pub async fn chromium(options: BrowserOptions) -> Browser {
    let driver = driver::chromium();
    let reusable = options.is_reusable();
    let session_id = if reusable { idle_sessions().pop() } else { None };
    let reused = match session_id {
        Some(session_id) => reuse(&driver, &session_id).await,
        None => None,
    };
    let client = match reused {
        Some(client) => client,
        None => launch(options, &driver).await,
    };
    Browser { client, reusable, shares_modules: options.shares_modules(), _driver: driver }
}

async fn launch(options: BrowserOptions, driver: &Driver) -> Client {
    let client = connect(chromium_capabilities(options), driver).await;
    if options.shares_modules() {
        module_cache::fill(&client).await;
        let window = client.new_window(true).await.expect("failed to open a window").handle;
        enter(&client, window).await.expect("failed to switch to a new window");
    }
    client
}

/// Makes a new window the current one.
async fn enter(client: &Client, window: WindowHandle) -> Result<(), CmdError> {
    client.switch_to_window(window).await?;
    let bring_to_front = DevTools { command: "Page.bringToFront".to_owned(), params: json!({}) };
    client.issue_cmd(bring_to_front).await?;
    // Discard the old window's remaining console messages.
    client.issue_cmd(Log::Console).await.map(drop)
}

/// Reconnects to a pooled browser and replaces its window with a new one. Chromium sometimes
/// never closes the last test's window, which is no fault of this test, so that quits the browser.
async fn reuse(driver: &Driver, session_id: &str) -> Option<Client> {
    let client = Client::with_existing_session(&driver.url, session_id, HttpConnector::new()).await;
    let client = client.expect("the driver URL should be valid");
    let replace_window = async {
        let window = client.new_window(true).await?.handle;
        client.close_window().await?;
        enter(&client, window).await
    };
    if let Err(error) = replace_window.await {
        eprintln!("replacing a pooled browser that couldn't open a new window: {error}");
        let _ = client.close().await;
        return None;
    }
    Some(client)
}

fn chromium_capabilities(config: BrowserOptions) -> Value {
    let mut arguments = vec![
        "--headless",
        "--disable-gpu",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        // Even when headless, each window would spend a second rendering its address bar popups.
        "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup",
        // The headless shell would round glyph widths to whole pixels, which Chrome doesn't.
        "--font-render-hinting=none",
        "--window-size=1280,800",
    ];
    arguments.extend(hb_tests::sandbox_flag());
    if config.shares_modules() {
        arguments.push(module_cache::CHROMIUM_FLAG);
    }
    if !config.javascript {
        arguments.push("--blink-settings=scriptEnabled=false");
    }

    let network_log_level = if config.log_network { "ALL" } else { "OFF" };
    let mut options = json!({ "args": arguments });
    if let Ok(chrome) = std::env::var("CHROME") {
        options["binary"] = json!(chrome);
    }

    json!({
        "browserName": "chrome",
        "goog:loggingPrefs": { "browser": "ALL", "performance": network_log_level },
        "goog:chromeOptions": options,
    })
}

/// Starts a WebKit browser.
pub async fn webkit() -> Browser {
    let driver = driver::webkit();
    driver.wait_until_listening("install webkit2gtk-driver, xvfb, and xauth").await;
    let capabilities = json!({
        "webkitgtk:browserOptions": {
            "binary": find_mini_browser().expect("WebKit's MiniBrowser was not found; install webkit2gtk-driver"),
            "args": ["--automation"],
        },
    });
    let client = connect(capabilities, &driver).await;
    Browser { client, reusable: false, shares_modules: false, _driver: driver }
}

/// Starts a Firefox browser.
pub async fn firefox() -> Browser {
    let driver = driver::firefox();
    driver.wait_until_listening("run `make test-firefox`").await;
    let capabilities = json!({ "moz:firefoxOptions": { "args": ["-headless"] } });
    let client = connect(capabilities, &driver).await;
    Browser { client, reusable: false, shares_modules: false, _driver: driver }
}

fn find_mini_browser() -> Option<PathBuf> {
    let dirs = std::fs::read_dir("/usr/lib").ok()?.flatten();
    let mut candidates = dirs.map(|dir| dir.path().join("webkit2gtk-4.1/MiniBrowser"));
    candidates.find(|path| path.is_file())
}

async fn connect(capabilities: Value, driver: &Driver) -> Client {
    let Value::Object(capabilities) = capabilities else {
        unreachable!("capabilities are always a JSON object")
    };
    ClientBuilder::new(HttpConnector::new())
        .capabilities(capabilities)
        .connect(&driver.url)
        .await
        .unwrap_or_else(|error| panic!("failed to start the browser: {error}"))
}

impl Browser {
    /// Returns the browser to the pool, or quits it if it isn't reusable.
    pub async fn release(self) {
        if !self.reusable {
            return self.quit().await;
        }
        let session_id = self.client.session_id().await.ok().flatten();
        let persisted = self.client.persist().await;
        match (session_id, persisted) {
            (Some(session_id), Ok(())) => idle_sessions().push(session_id),
            (session_id, persisted) => {
                panic!("failed to return browser {session_id:?} to the pool: {persisted:?}")
            }
        }
    }

    /// Quits the browser.
    pub async fn quit(self) {
        if let Err(error) = self.client.close().await {
            panic!("failed to close the browser: {error}");
        }
    }
}
