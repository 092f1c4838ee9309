//! Opens a lab's current design, traffic, and faults in the design sandbox.

use futures::future::LocalBoxFuture;
use hb_components::hydrate::control_group::ControlGroup;
use hb_components::layout::shell::GuideFooter;
use hb_service_sim::Experiment;
use leptos::prelude::*;
use leptos::task::spawn_local;

use super::Source;

/// Browser-only context that returns an experiment's sandbox URL, or a message for the reader. It
/// loads the editor's chunk when called, so that labs don't include the link encoder.
pub type SandboxLinker = Callback<Experiment, LocalBoxFuture<'static, Result<String, String>>>;

/// Adds the button to the workbench.
pub(super) fn offer(source: Source) {
    let linker = use_context();
    provide_context(GuideFooter(Callback::new(move |()| controls(source, linker))));
}

/// Renders the button, its status line, and a menu of the designs if there are several.
fn controls(source: Source, linker: Option<SandboxLinker>) -> AnyView {
    let status = RwSignal::new(String::new());
    let open = move |_| {
        let Some(linker) = linker else { return };
        let url = linker.run(source.with_recording(|recording| recording.setup.experiment()));
        status.set("Loading the design sandbox…".to_owned());

        spawn_local(async move {
            let url = url.await;
            // The reader may have left the page in the meantime.
            if status.is_disposed() {
                return;
            }

            match url {
                Ok(url) => {
                    navigate(&url);
                    status.set(String::new());
                }
                Err(message) => status.set(message),
            }
        });
    };

    let labels = source.labels();
    let menu = move || design_menu(labels.get(), source.design);
    view! {
        <ControlGroup class="lab-sandbox" label="Design sandbox">
            {menu}
            <button type="button" data-command="open-sandbox" on:click=open>
                "Open in the design sandbox"
            </button>
            <span role="status">{status}</span>
        </ControlGroup>
    }
    .into_any()
}

/// Renders a menu that sets `design` to the index of a label, unless there is no choice.
fn design_menu(labels: Vec<String>, design: RwSignal<usize>) -> Option<impl IntoView> {
    let options = labels.into_iter().enumerate().map(move |(index, label)| {
        let is_selected = move || design.get() == index;
        view! {
            <option value=index prop:selected=is_selected>
                {label}
            </option>
        }
    });
    let select = move |event| {
        if let Ok(index) = event_target_value(&event).parse() {
            design.set(index);
        }
    };

    (options.len() > 1).then(|| {
        view! {
            <select aria-label="Design to open" on:change=select>
                {options.collect_view()}
            </select>
        }
    })
}

fn navigate(url: &str) {
    // Other sites can embed a lab, but not the sandbox.
    let is_embedded = window().top().ok().flatten() != Some(window());
    // This fails only if the browser forbids the navigation, and there is no other way to open it.
    let _ = window().open_with_url_and_target(url, if is_embedded { "_blank" } else { "_self" });
}
