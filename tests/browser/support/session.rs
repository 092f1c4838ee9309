//! An isolated browser session for one test.

use std::future::Future;
use std::time::Duration;

use fantoccini::elements::Element;
use fantoccini::error::CmdError;
use fantoccini::key::Key;
use fantoccini::wd::WindowHandle;
use fantoccini::{Client, Locator};
use serde_json::{Value, json};

use crate::support::browser_pool::{self, Browser, BrowserOptions};
use crate::support::{module_cache, site};
use hb_tests::devtools;

/// How long to wait for a condition. Only failing tests take this long.
const TIMEOUT: Duration = Duration::from_secs(60);

/// A browser engine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Engine {
    Chromium,
    WebKit,
    Firefox,
}

/// A builder for a [`Session`].
pub struct SessionBuilder {
    engine: Engine,
    /// The site's URL. If `None`, the session gets its own server.
    base_url: Option<&'static str>,
    base_path: &'static str,
    javascript: bool,
    allow_console: bool,
    service_workers: bool,
    log_network: bool,
    init_script: Option<&'static str>,
}

/// An init script that disables service workers. Otherwise, some requests would bypass the server.
const DISABLE_SERVICE_WORKERS: &str = "delete Navigator.prototype.serviceWorker;";

/// A script that lays out all deferred sections and has the app process them.
const FORCE_LAYOUT: &str =
    "const waiting = document.querySelectorAll('.chapter-body > :not([data-laid])');
    waiting.forEach(slice => slice.toggleAttribute('data-laid'));
    if (waiting.length) dispatchEvent(new Event('resize'));";

/// Matches the labs that have yet to hydrate. One in a folded section waits until that is opened.
const PENDING_LABS: &str = ".lab-mount:not([data-ready], .deeper:not([open]) *)";

/// A function that takes one step toward showing an element, and returns whether it's shown.
const REVEAL: &str = include_str!("../scripts/reveal.js");

/// A script that captures clipboard writes in `copied`. Like Safari, it refuses one that starts
/// after its event has been handled.
pub const MOCK_CLIPBOARD: &str = include_str!("../scripts/mock_clipboard.js");

/// Returns a script that holds fetches back until the page calls `release()`. `pattern` is a
/// JavaScript regular expression for their URLs.
pub fn hold_fetches(pattern: &str) -> &'static str {
    format!(
        "const realFetch = window.fetch;
        const released = new Promise(resolve => window.release = resolve);
        window.fetch = async (url, options) => {{
            if (/{pattern}/.test(url)) await released;
            return realFetch(url, options);
        }};"
    )
    .leak()
}

/// Returns a builder with the defaults: Chromium with JavaScript, and the site served at the root.
pub fn browser() -> SessionBuilder {
    SessionBuilder {
        engine: Engine::Chromium,
        base_url: None,
        base_path: "/",
        javascript: true,
        allow_console: false,
        service_workers: false,
        log_network: false,
        init_script: None,
    }
}

impl SessionBuilder {
    /// Uses WebKit, the engine of every iPhone browser. Console capture and init scripts are not
    /// supported.
    pub fn in_webkit(self) -> Self {
        Self { engine: Engine::WebKit, ..self }
    }

    /// Uses Firefox. Console capture and init scripts are not supported.
    pub fn in_firefox(self) -> Self {
        Self { engine: Engine::Firefox, ..self }
    }

    /// Serves the site under `/a/b/`.
    pub fn with_base_path(self) -> Self {
        Self { base_path: "/a/b", ..self }
    }

    /// Uses the site at this URL.
    pub fn with_base_url(self, base_url: &'static str) -> Self {
        Self { base_url: Some(base_url), ..self }
    }

    /// Enables service workers, so that pages are saved for offline reading.
    pub fn with_service_workers(self) -> Self {
        Self { service_workers: true, ..self }
    }

    /// Logs network requests. See [`Session::requests`].
    pub fn with_network_log(self) -> Self {
        Self { log_network: true, ..self }
    }

    /// Disables JavaScript.
    pub fn without_javascript(self) -> Self {
        Self { javascript: false, ..self }
    }

    /// Allows console messages, which otherwise fail the test.
    pub fn allow_console_messages(self) -> Self {
        Self { allow_console: true, ..self }
    }

    /// Runs `script` before each page's own scripts.
    pub fn with_script(self, script: &'static str) -> Self {
        Self { init_script: Some(script), ..self }
    }

    /// Starts a session, runs `test`, and closes the session.
    ///
    /// If the test fails, prints the state of the page. Unless they are allowed, console messages
    /// also fail the test.
    pub fn run_test<S, F>(self, test: S)
    where
        S: FnOnce(Session) -> F,
        F: Future<Output = ()> + Send + 'static,
    {
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()
            .expect("failed to build the test runtime");
        runtime.block_on(async move {
            let allow_console = self.allow_console;
            let session = self.start().await;
            let mut result = tokio::spawn(test(session.clone())).await.map_err(Some);

            let page_state = match &result {
                Ok(()) => String::new(),
                Err(_) => session.describe_page().await,
            };
            let console = session.console().await;
            match &result {
                Ok(()) => session.close().await,
                Err(_) => session.browser.quit().await,
            }

            if result.is_ok() && !allow_console && !console.is_empty() {
                result = Err(None);
            }
            if let Err(failure) = result {
                eprintln!("{page_state}\nconsole: {console:#?}");
                match failure {
                    Some(failure) => std::panic::resume_unwind(failure.into_panic()),
                    None => panic!("the console has messages: {console:#?}"),
                }
            }
        });
    }

    /// Starts a session without running a test, for tests that need a second one.
    pub async fn start(self) -> Session {
        let browser = match self.engine {
            Engine::Chromium => browser_pool::chromium(self.options()).await,
            Engine::WebKit => browser_pool::webkit().await,
            Engine::Firefox => browser_pool::firefox().await,
        };
        let session = Session {
            client: browser.client.clone(),
            browser,
            engine: self.engine,
            base_url: self.base_url.unwrap_or_else(|| site::fresh_origin(self.base_path)),
            javascript: self.javascript,
        };
        if self.engine == Engine::Chromium {
            // Without this, a headless window has focus only intermittently.
            let focus = json!({ "enabled": true });
            session.devtools("Emulation.setFocusEmulationEnabled", focus).await;
            let disable_service_workers =
                (!self.service_workers).then_some(DISABLE_SERVICE_WORKERS);
            for source in disable_service_workers.into_iter().chain(self.init_script) {
                let params = json!({ "source": source });
                session.devtools("Page.addScriptToEvaluateOnNewDocument", params).await;
            }
        }
        session
    }

    fn options(&self) -> BrowserOptions {
        BrowserOptions {
            javascript: self.javascript,
            log_network: self.log_network,
            exclusive: self.service_workers,
        }
    }
}

/// A WebDriver session on the site under test.
#[derive(Clone, Debug)]
pub struct Session {
    client: Client,
    browser: Browser,
    engine: Engine,
    /// The URL of the site's home page, with a trailing slash.
    pub base_url: &'static str,
    javascript: bool,
}

fn unwrap_command<T>(context: &str, result: Result<T, CmdError>) -> T {
    result.unwrap_or_else(|error| panic!("{context}: {error}"))
}

impl Session {
    /// Returns the absolute URL of a path such as `/about/`.
    pub fn url(&self, page: &str) -> String {
        format!("{}{}", self.base_url, page.trim_start_matches('/'))
    }

    /// Loads a page. If JavaScript is enabled, waits for the page and its labs to hydrate.
    pub async fn open(&self, page: &str) {
        self.goto(&self.url(page)).await;
        if self.javascript {
            self.wait_until_ready().await;
        }
    }

    /// Loads a URL without waiting for hydration.
    pub async fn goto(&self, url: &str) {
        unwrap_command(url, self.client.goto(url).await);
    }

    /// Waits for the page to hydrate, then activates every lab and waits until it is interactive.
    /// The whole page is laid out, as if the user had scrolled through it. Folded sections stay
    /// folded and load nothing: see [`Self::unfold_chapter`].
    pub async fn wait_until_ready(&self) {
        self.wait_for_hydration().await;
        self.execute(FORCE_LAYOUT).await;
        self.execute(&format!(
            "document.querySelectorAll('{PENDING_LABS}')
                .forEach(lab => lab.dispatchEvent(new Event('focusin', {{ bubbles: true }})))"
        ))
        .await;
        let ready = format!("!document.querySelector('{PENDING_LABS}')");
        self.wait_until("every lab is interactive", &ready).await;
    }

    /// Opens the sections of "Going deeper," if the page has any, and waits for their figures.
    pub async fn unfold_chapter(&self) {
        let unfold = "[...document.querySelectorAll('.deeper')].map(fold => fold.open = true)";
        let has_folds = self.eval(unfold).await != json!([]);
        if has_folds && self.javascript {
            self.wait_until_ready().await;
        }
    }

    /// Waits for the page to hydrate. Labs far from the viewport may not have loaded yet.
    pub async fn wait_for_hydration(&self) {
        let ready = "document.documentElement.hasAttribute('data-ready')";
        self.wait_until("the page is hydrated", ready).await;
    }

    /// Reloads the page and waits until it is ready.
    pub async fn reload(&self) {
        self.start_reload().await;
        self.wait_until_ready().await;
    }

    /// Reloads the page without waiting for hydration.
    pub async fn start_reload(&self) {
        unwrap_command("reload", self.client.refresh().await);
    }

    /// Goes back in the browser's history.
    pub async fn back(&self) {
        unwrap_command("back", self.client.back().await);
    }

    /// Goes forward in the browser's history.
    pub async fn forward(&self) {
        unwrap_command("forward", self.client.forward().await);
    }

    /// Returns the current URL.
    pub async fn current_url(&self) -> String {
        unwrap_command("current URL", self.client.current_url().await).to_string()
    }

    /// Evaluates a JavaScript expression.
    pub async fn eval(&self, expression: &str) -> Value {
        self.eval_with(expression, Vec::new()).await
    }

    /// Evaluates a JavaScript expression with the given arguments.
    pub async fn eval_with(&self, expression: &str, arguments: Vec<Value>) -> Value {
        let script = format!("return ({expression});");
        unwrap_command(expression, self.client.execute(&script, arguments).await)
    }

    /// Evaluates a JavaScript expression that returns a string.
    pub async fn eval_string(&self, expression: &str) -> String {
        match self.eval(expression).await {
            Value::String(text) => text,
            other => panic!("{expression} returned {other}, expected a string"),
        }
    }

    /// Evaluates a JavaScript expression that returns an array of strings.
    pub async fn eval_strings(&self, expression: &str) -> Vec<String> {
        let value = self.eval(expression).await;
        serde_json::from_value(value.clone()).unwrap_or_else(|_| {
            panic!("{expression} returned {value}, expected an array of strings")
        })
    }

    /// Runs an asynchronous script and returns the strings that it passes to its callback, the last
    /// argument.
    pub async fn eval_strings_async(&self, script: &str) -> Vec<String> {
        let value = unwrap_command(script, self.client.execute_async(script, Vec::new()).await);
        serde_json::from_value(value.clone())
            .unwrap_or_else(|_| panic!("{script} returned {value}, expected an array of strings"))
    }

    /// Runs a script in the page.
    pub async fn execute(&self, script: &str) {
        unwrap_command(script, self.client.execute(script, Vec::new()).await);
    }

    /// Asserts that `expression` is truthy, without waiting.
    pub async fn expect(&self, description: &str, expression: &str) {
        let value = self.eval(&format!("!!({expression})")).await;
        assert!(value == json!(true), "expected that {description} ({expression})");
    }

    /// Polls until `expression` is truthy, backing off so as not to slow down the browser.
    pub async fn wait_until(&self, description: &str, expression: &str) {
        let condition = async {
            let mut delay = Duration::from_millis(5);
            // Ignore errors, which occur while the page is navigating.
            while !matches!(
                self.client.execute(&format!("return !!({expression});"), Vec::new()).await,
                Ok(Value::Bool(true))
            ) {
                tokio::time::sleep(delay).await;
                delay = (delay * 2).min(Duration::from_millis(80));
            }
        };
        if tokio::time::timeout(TIMEOUT, condition).await.is_err() {
            panic!("timed out waiting until {description} ({expression})");
        }
    }

    /// Waits until the first element matching `selector` contains `text`.
    pub async fn wait_for_text(&self, selector: &str, text: &str) {
        let condition = format!(
            "document.querySelector({})?.textContent.includes({})",
            json!(selector),
            json!(text)
        );
        self.wait_until(&format!("{selector} shows “{text}”"), &condition).await;
    }

    /// Polls until `expression` returns a promise that resolves to `true`.
    pub async fn wait_until_async(&self, description: &str, expression: &str) {
        let condition = async {
            while self.eval(expression).await != json!(true) {
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
        };
        if tokio::time::timeout(TIMEOUT, condition).await.is_err() {
            panic!("timed out waiting until {description} ({expression})");
        }
    }

    /// Returns the handle of the current window.
    pub async fn window(&self) -> WindowHandle {
        unwrap_command("window", self.client.window().await)
    }

    /// Opens a new window and switches to it.
    pub async fn open_window(&self) -> WindowHandle {
        let window = unwrap_command("new window", self.client.new_window(true).await).handle;
        self.switch_to_window(window.clone()).await;
        window
    }

    /// Clicks something that opens a window, and switches to that window.
    pub async fn click_to_open_window(&self, selector: &str) -> WindowHandle {
        let before = unwrap_command("windows", self.client.windows().await);
        self.click(selector).await;

        let after = unwrap_command("windows", self.client.windows().await);
        let window = after.into_iter().find(|window| !before.contains(window));
        let window = window.expect("the click should open a window");
        self.switch_to_window(window.clone()).await;
        window
    }

    /// Closes the current window. Switch to another one afterward.
    pub async fn close_window(&self) {
        unwrap_command("close window", self.client.close_window().await);
    }

    /// Switches to another window.
    pub async fn switch_to_window(&self, window: WindowHandle) {
        unwrap_command("window", self.client.switch_to_window(window).await);
    }

    /// Waits for an element matching `selector` and returns it.
    pub async fn find(&self, selector: &str) -> Element {
        let wait = self.client.wait().at_most(TIMEOUT);
        unwrap_command(selector, wait.for_element(Locator::Css(selector)).await)
    }

    /// Clicks an element with the mouse once it's shown, first opening whatever contains it.
    pub async fn click(&self, selector: &str) {
        let selector = self.reveal_usable_copy(selector).await;

        // A page that is still loading can have a control that it doesn't show yet.
        let element = format!("document.querySelector({})", json!(selector));
        let is_shown = format!("getComputedStyle({element}).visibility === 'visible'");
        self.wait_until(&format!("{selector} is shown"), &is_shown).await;

        unwrap_command(&selector, self.find(&selector).await.click().await);
    }

    /// Opens the section, popover, and folds that contain an element, and scrolls it into view. Any
    /// other popover is closed.
    pub async fn reveal(&self, selector: &str) {
        self.reveal_usable_copy(selector).await;
    }

    /// Like [`Self::reveal`], but returns the selector of what it revealed. In a narrow window,
    /// the toolbar's view and Undo are hidden, and their copies in the menu stand for them.
    async fn reveal_usable_copy(&self, selector: &str) -> String {
        let copy = format!("#lab-more :is({selector})");
        let needs_copy = "document.querySelector(arguments[0])?.checkVisibility() === false
            && document.querySelector(arguments[1]) !== null";
        let needs_copy = self.eval_with(needs_copy, vec![json!(selector), json!(copy)]).await;
        let selector = if needs_copy == json!(true) { copy } else { selector.to_owned() };

        let step = format!("(\n{REVEAL})({})", json!(selector));
        if self.eval(&step).await != json!(true) {
            self.wait_until(&format!("{selector} is revealed"), &step).await;
            // A section scrolls to its top on the frame after it opens.
            if self.javascript {
                self.wait_for_paint().await;
            }
        }

        // If the page scrolled, a popover would follow its button a frame later, during the click.
        let scroll = "const element = document.querySelector(arguments[0]);
            const block = element.closest('.popover') ? 'nearest' : 'center';
            element.scrollIntoView({ block, behavior: 'instant' })";
        unwrap_command(&selector, self.client.execute(scroll, vec![json!(selector)]).await);
        selector
    }

    /// Closes the popover that is open, if any.
    pub async fn close_popover(&self) {
        self.execute("document.querySelector('.popover:popover-open')?.hidePopover()").await;
    }

    /// Sends keystrokes to the focused element.
    pub async fn press(&self, keys: &str) {
        let focused = unwrap_command("focus", self.client.active_element().await);
        unwrap_command("keys", focused.send_keys(keys).await);
    }

    /// Presses a non-character key.
    pub async fn press_key(&self, key: Key) {
        self.press(&char::from(key).to_string()).await;
    }

    /// Sets the value of a select, slider, or text field as user input would, first opening
    /// whatever contains it.
    pub async fn set(&self, selector: &str, value: &str) {
        let selector = &self.reveal_usable_copy(selector).await;
        let script = "const field = document.querySelector(arguments[0]);
            field.focus();
            if (field.type === 'checkbox') { field.click(); return; }
            field.value = arguments[1];
            field.dispatchEvent(new Event('input', { bubbles: true }));
            field.dispatchEvent(new Event('change', { bubbles: true }));";
        let args = vec![json!(selector), json!(value)];
        unwrap_command(selector, self.client.execute(script, args).await);
    }

    /// Resizes the actual browser window.
    pub async fn resize_window(&self, width: u32, height: u32) {
        unwrap_command("window", self.client.set_window_size(width, height).await);
    }

    /// Emulates a viewport that is `width` pixels wide and 740 pixels tall.
    pub async fn set_viewport_width(&self, width: u32) {
        self.set_viewport(width, 740).await;
    }

    /// Emulates a viewport of the given size.
    pub async fn set_viewport(&self, width: u32, height: u32) {
        let size =
            json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false });
        self.devtools("Emulation.setDeviceMetricsOverride", size).await;
    }

    /// Emulates `prefers-reduced-motion: reduce`.
    pub async fn emulate_reduced_motion(&self) {
        let params =
            json!({ "features": [{ "name": "prefers-reduced-motion", "value": "reduce" }] });
        self.devtools("Emulation.setEmulatedMedia", params).await;
    }

    /// Emulates a lost network connection.
    pub async fn go_offline(&self) {
        let params = json!({ "offline": true, "latency": 0, "downloadThroughput": 0, "uploadThroughput": 0 });
        self.devtools("Network.enable", json!({})).await;
        self.devtools("Network.emulateNetworkConditions", params).await;
    }

    /// Sends a Chrome DevTools Protocol command.
    pub async fn devtools(&self, command: &str, params: Value) -> Value {
        let call = devtools::DevTools { command: command.to_owned(), params };
        unwrap_command(command, self.client.issue_cmd(call).await)
    }

    /// Returns the console messages logged since the last call.
    pub async fn console(&self) -> Vec<String> {
        if self.engine != Engine::Chromium {
            return Vec::new();
        }
        let line = |entry: &Value| format!("{} {}", entry["level"], entry["message"]);
        let entries = self.log(devtools::Log::Console).await;

        // Pages inline their icon. But when a test opens a plain file, Chrome (unlike its headless
        // shell) asks for the default one.
        let lines = entries.iter().map(line).filter(|line| !line.contains("/favicon.ico - "));
        lines
            .filter(|line| !(self.browser.shares_modules && module_cache::explains(line)))
            .collect()
    }

    /// Returns the URLs of all requests made since the last call.
    pub async fn requests(&self) -> Vec<String> {
        let request_url = |entry: &Value| {
            let entry: Value = serde_json::from_str(entry["message"].as_str()?).ok()?;
            let event = &entry["message"];
            (event["method"] == "Network.requestWillBeSent")
                .then(|| event["params"]["request"]["url"].as_str().map(str::to_owned))
                .flatten()
        };
        let entries = self.log(devtools::Log::Network).await;
        entries.iter().filter_map(request_url).collect()
    }

    async fn log(&self, log: devtools::Log) -> Vec<Value> {
        match self.client.issue_cmd(log).await {
            Ok(Value::Array(entries)) => entries,
            other => panic!("failed to read the log: {other:?}"),
        }
    }

    /// Shows every tab panel and expands every section inside `root`, and waits for lazily rendered
    /// content. Popovers stay closed, because they would cover other controls.
    pub async fn expand_all(&self, root: &str) {
        let has_sections = format!("document.querySelector(`{root} .lab-section`) !== null");
        if self.javascript && self.eval(&has_sections).await == json!(true) {
            // Events comes last, because it's rendered only while it's open.
            for part in [".lab-parameters", ".batch-panel", ".lab-log"] {
                self.reveal(part).await;
            }
        }

        let details = format!("[...document.querySelectorAll(`{root} details`)]");
        // Only one `<details>` element with a given name can be open at a time.
        self.execute(&format!(
            "{details}.forEach(fold => fold.removeAttribute('name'));
            {details}.forEach(fold => fold.open = true);
            document.querySelectorAll(`{root} :is(.editor-panel, .lab-section)`)
                .forEach(panel => panel.style.display = 'block')"
        ))
        .await;
        self.wait_until(
            "all expanded panels are rendered",
            &format!(
                "{details}.every(fold => fold.childElementCount > 1 || !fold.closest('.lab-mount[data-ready]'))"
            ),
        )
        .await;
    }

    /// Waits two animation frames, so that pending updates are painted.
    pub async fn wait_for_paint(&self) {
        let script = "const done = arguments[0];
            requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done, 0)));";
        unwrap_command("frames", self.client.execute_async(script, Vec::new()).await);
    }

    async fn describe_page(&self) -> String {
        let seen = "return {
            address: location.href,
            title: document.title,
            ready: document.documentElement.hasAttribute('data-ready'),
            rootAttributes: document.documentElement.getAttributeNames().join(' '),
            waitingLabs: [...document.querySelectorAll('.lab-mount:not([data-ready])')].map(lab => ({
                attributes: lab.getAttributeNames().join(' '),
                status: lab.nextElementSibling?.textContent,
            })),
            loadedCode: performance.getEntriesByType('resource')
                .map(entry => entry.name.split('/').pop())
                .filter(name => name.endsWith('.js') || name.endsWith('.wasm')),
            serviceWorker: navigator.serviceWorker?.controller?.state,
            scroll: scrollY,
            focus: (document.activeElement || document.body).outerHTML.slice(0, 200),
            text: document.body.innerText.slice(0, 800),
        };";
        match self.client.execute(seen, Vec::new()).await {
            Ok(seen) => format!("page state: {seen:#}"),
            Err(error) => format!("failed to read the page state: {error}"),
        }
    }

    /// Ends the session and releases the browser.
    pub async fn close(self) {
        // A page that kept running in the pool could log messages during the next test.
        self.goto("about:blank").await;
        self.browser.release().await;
    }
}
