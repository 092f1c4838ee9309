//! Page-side offline support.
//!
//! Registers the service worker only after the page is laid out, because downloading the whole book
//! is heavy work for a phone. Shows the download status in the footer and offers new releases.
//!
//! The service worker itself is `src/prerender/sw.js`.

mod report;

use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    ServiceWorker, ServiceWorkerContainer, ServiceWorkerRegistration, ServiceWorkerState,
};

pub use report::{FailureReason, OfflineStatus, Report, Stage};

use crate::dom::browser;

/// The name of the `<meta>` tag, present only in release builds, that holds the book's size in
/// megabytes.
const META: &str = "offline";
/// The service worker script, relative to the site root.
const WORKER_SCRIPT: &str = "sw.js";

/// The reason for prompting the user to reload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum UpdateNotice {
    /// A new release is cached and waiting to activate.
    Ready,
    /// Another window has already activated a new release.
    LoadedElsewhere,
}

impl UpdateNotice {
    fn message(self) -> &'static str {
        match self {
            Self::Ready => "A new version of the book is available.",
            Self::LoadedElsewhere => {
                "Another window loaded a new version. This page is still on the previous one."
            }
        }
    }
}

/// The registration delay on a first visit, which leaves the network and CPU to the page and its
/// first figure.
const REGISTER_DELAY: std::time::Duration = std::time::Duration::from_secs(2);

/// The offline status panel in the footer and the update bar at the bottom of the window.
#[component]
pub fn Offline() -> impl IntoView {
    let state = OfflineState::new();
    let OfflineState { status, update, .. } = state;
    Effect::new(move |_| browser::when_idle(move || state.start()));
    Effect::new(move |_| browser::set_root_flag("data-edition-bar", update.get().is_some()));
    let progress = move || status.with(OfflineStatus::progress);
    let button = move || status.with(OfflineStatus::button_label);
    view! {
        <div class="offline">
            <p>{move || status.with(OfflineStatus::message)}</p>
            <progress
                aria-label="Offline download progress"
                hidden=move || progress().is_none()
                max=move || progress().map_or(1, |(_, total)| total)
                value=move || progress().map_or(0, |(cached, _)| cached)
            ></progress>
            <button
                type="button"
                hidden=move || button().is_none()
                on:click=move |_| state.retry()
            >
                {move || button().unwrap_or_default()}
            </button>
        </div>
        <div role="status">
            <div class="edition-bar" hidden=move || update.get().is_none()>
                <p>{move || update.get().map(UpdateNotice::message)}</p>
                <button type="button" data-do="load" on:click=move |_| state.activate_update()>
                    "Update"
                </button>
                <button type="button" data-do="later" on:click=move |_| update.set(None)>
                    "Later"
                </button>
            </div>
        </div>
    }
}

/// The page's view of its service worker.
#[derive(Clone, Copy)]
struct OfflineState {
    status: RwSignal<OfflineStatus>,
    update: RwSignal<Option<UpdateNotice>>,
    registration: StoredValue<Option<ServiceWorkerRegistration>, LocalStorage>,
    /// Whether a service worker already controls the page, in which case a controller change means
    /// a new release.
    had_controller: StoredValue<bool>,
}

impl OfflineState {
    fn new() -> Self {
        Self {
            status: RwSignal::default(),
            update: RwSignal::new(None),
            registration: StoredValue::new_local(None),
            had_controller: StoredValue::new(false),
        }
    }

    fn start(self) {
        let Some(megabytes) = browser::meta(META) else {
            return;
        };
        let Some(workers) = browser::service_workers() else {
            self.status.set(OfflineStatus::Unsupported);
            return;
        };
        self.had_controller
            .set_value(workers.controller().is_some());
        self.listen(&workers);
        spawn_local(async move {
            if is_registered(&workers).await {
                self.register(&workers).await;
            } else if browser::prefers_reduced_data() {
                self.status.set(OfflineStatus::AwaitingConsent(megabytes));
            } else {
                let register = async move { self.register(&workers).await };
                set_timeout(move || spawn_local(register), REGISTER_DELAY);
            }
        });
    }

    /// Listens for reports from the workers of all releases, and for controller changes.
    fn listen(self, workers: &ServiceWorkerContainer) {
        let on_message = Closure::<dyn Fn(_)>::new(move |event: web_sys::MessageEvent| {
            if let Some(report) = event.data().as_string().as_deref().and_then(Report::parse) {
                self.handle_report(report);
            }
        });
        let on_controller_change = Closure::<dyn Fn()>::new(move || {
            if self.had_controller.get_value() {
                self.update.set(Some(UpdateNotice::LoadedElsewhere));
            }
            self.had_controller.set_value(true);
        });
        workers.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        workers.set_oncontrollerchange(Some(on_controller_change.as_ref().unchecked_ref()));
        // Leak the closures, which must live as long as the page.
        on_message.forget();
        on_controller_change.forget();
    }

    fn handle_report(self, report: Report) {
        if report.is_new && report.stage == Stage::Complete {
            self.update.set(Some(UpdateNotice::Ready));
        }
        self.status.set(OfflineStatus::Reported(report));
    }

    async fn register(self, workers: &ServiceWorkerContainer) {
        let result = JsFuture::from(workers.register(WORKER_SCRIPT)).await;
        let Some(registration) = result.ok().and_then(|value| value.dyn_into().ok()) else {
            self.status.set(OfflineStatus::Blocked);
            return;
        };
        let registration: ServiceWorkerRegistration = registration;
        if let Some(active) = registration.active() {
            post_command(&active, "report");
            if registration.waiting().is_some() {
                self.update.set(Some(UpdateNotice::Ready));
            }
        }
        self.registration.set_value(Some(registration));
    }

    /// Handles a click on the panel's button.
    fn retry(self) {
        let registration = self.registration.get_value();
        match registration.and_then(|registration| registration.active()) {
            Some(active) => post_command(&active, "keep"),
            None => spawn_local(async move {
                if let Some(workers) = browser::service_workers() {
                    self.register(&workers).await;
                }
            }),
        }
    }

    /// Activates the new release and reloads the page once it has taken control.
    fn activate_update(self) {
        let registration = self.registration.get_value();
        let next = registration.and_then(|value| value.waiting().or_else(|| value.installing()));
        let Some(next) = next else {
            browser::reload();
            return;
        };
        // The user asked for this controller change, so don't show a notice for it.
        self.had_controller.set_value(false);
        let worker = next.clone();
        let on_state_change = Closure::<dyn Fn()>::new(move || {
            if worker.state() != ServiceWorkerState::Installed {
                browser::reload();
            }
        });
        next.set_onstatechange(Some(on_state_change.as_ref().unchecked_ref()));
        on_state_change.forget();
        post_command(&next, "take over");
    }
}

/// Returns whether a service worker is registered for this site's own scope rather than a parent
/// scope.
async fn is_registered(workers: &ServiceWorkerContainer) -> bool {
    let registration = JsFuture::from(workers.get_registration()).await.ok();
    registration
        .and_then(|registration| registration.dyn_into::<ServiceWorkerRegistration>().ok())
        .is_some_and(|registration| Some(registration.scope()) == browser::site_url())
}

fn post_command(worker: &ServiceWorker, command: &str) {
    let _ = worker.post_message(&JsValue::from_str(command));
}
