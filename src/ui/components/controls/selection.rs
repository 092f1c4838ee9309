//! The selected node, link, or message, and the menu of what can be done to it.

use hb_sim::timeline::rewind_time;
use hb_sim::{ActionTarget, Micros, Offer};
use leptos::ev::KeyboardEvent;
use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::JsCast;

use super::offers::is_refused;
use crate::dom::{events, focus, query};
use crate::kit::icon::Icon;
use crate::player::playback::Playback;
use crate::widgets::inspector::Inspector;

/// Matches the selected element of a diagram, on each canvas that it's drawn on.
const SELECTED: &str = ".workbench .lab-stage svg [aria-pressed=true]";

impl Playback {
    /// Selects the target of the next action, or deselects it if it is already selected.
    pub fn toggle_selection(&self, target: ActionTarget) {
        self.selection.update(|picked| {
            *picked = if *picked == target { ActionTarget::World } else { target };
        });
    }
}

/// The actions for the selection, beside the picture so that they cover none of it. Playback
/// pauses while it's open, so its buttons hold still.
#[component]
pub fn SelectionMenu(
    /// The playback state.
    playback: Playback,
) -> impl IntoView {
    let selection = Memo::new(move |_| playback.selection.get());
    Effect::new(move |_| {
        if selection.get() != ActionTarget::World && playback.playing.get_untracked() {
            playback.toggle();
        }
    });
    Effect::new(move |_| {
        if playback.playing.get() {
            playback.selection.set(ActionTarget::World);
        }
    });

    view! {
        <For
            each=move || Some(selection.get()).filter(|target| *target != ActionTarget::World)
            key=|target| *target
            children=move |target| menu(playback, target)
        />
    }
}

fn menu(playback: Playback, target: ActionTarget) -> impl IntoView {
    let element = NodeRef::<Div>::new();
    Effect::new(move |_| {
        let Some(menu) = element.get() else { return };
        request_animation_frame(move || focus::move_to(&menu));
        events::on_capture("pointerdown", move |event| close_if_outside(playback, event));
        events::on_capture("keydown", move |event| close_on_escape(playback, event));
    });

    let offers = Memo::new(move |_| playback.offers(playback.at(), target));
    let buttons =
        move || offers.get().into_iter().map(|offer| button(playback, offer)).collect_view();
    let title = Memo::new(move |_| title(playback, target));
    // The lab's shortcuts would play or reset the run.
    let on_key = |event: KeyboardEvent| event.stop_propagation();

    view! {
        <div
            class="floating lab-selection"
            role="group"
            aria-label=title
            node_ref=element
            on:keydown=on_key
        >
            <strong>{title}</strong>
            <button
                type="button"
                class="quiet"
                data-command="deselect"
                data-icon=Icon::Cross.name()
                aria-label="Close"
                on:click=move |_| close(playback)
            ></button>
            <div class="compact selection-actions">{buttons}</div>
            <p hidden=move || {
                !offers.read().is_empty()
            }>"Nothing can be done to it at this point."</p>
            <Rewind playback target />
            <Inspector />
        </div>
    }
}

/// Names the selection, and the time at which an action would happen.
fn title(playback: Playback, target: ActionTarget) -> String {
    let at = playback.at();
    let name = match target {
        ActionTarget::Message(message) => {
            let mut messages = playback.history_handle.read().messages_at(at).into_iter();
            messages.find_map(|(id, description)| (id == message).then_some(description))
        }
        _ => None,
    };

    let name = name.unwrap_or_else(|| hb_sim::capitalize(&playback.describe_target(target)));
    if playback.lab.has_timeline { format!("{name}, at {}", at.rounded()) } else { name }
}

fn button(playback: Playback, offer: Offer) -> impl IntoView {
    let id = offer.id;
    let label = offer.label.clone();
    let is_refused = is_refused(&offer);
    let accept = move |_| {
        if !is_refused {
            close(playback);
        }
        playback.accept(&offer);
    };

    view! {
        <button
            type="button"
            data-selection-action=id
            data-press="once"
            title=playback.lab.action(id).map(|kind| kind.help)
            aria-disabled=is_refused.then_some("true")
            on:click=accept
        >
            {label}
        </button>
    }
}

/// At the end of a run, offers to go back to where a fault can still change the result.
#[component]
fn Rewind(playback: Playback, target: ActionTarget) -> impl IntoView {
    let earlier = move || rewind_time(playback.history_handle.read().inner.as_ref());
    let is_offered = move || {
        let acts_then = || {
            playback.offers(earlier(), target).iter().any(|offer| offer.action(earlier()).is_some())
        };
        playback.lab.has_timeline
            && playback.shows_result()
            && earlier() >= Micros::from_millis(1)
            && acts_then()
    };
    let rewind = move |_| {
        focus::move_to_selector(".lab-selection");
        playback.seek(untrack(earlier));
    };

    view! {
        <p hidden=move || {
            !is_offered()
        }>
            "You’re at the end of the run. To act earlier, "
            <button type="button" class="link-button" data-command="rewind" on:click=rewind>
                {move || format!("go back to {}", earlier())}
            </button>
        </p>
    }
}

/// Clears the selection, and returns the focus to the diagram.
fn close(playback: Playback) {
    // A message is about to arrive, and would take the focus with it.
    let is_message = matches!(playback.selection.get_untracked(), ActionTarget::Message(_));
    match selected_element().filter(|_| !is_message) {
        Some(element) => focus::move_to(&element),
        None => focus::move_to_selector(".workbench .lab-stage"),
    }
    playback.selection.set(ActionTarget::World);
}

/// Clears the selection after a press elsewhere. The timeline and the diagram's own targets keep it.
fn close_if_outside(playback: Playback, event: &web_sys::Event) {
    let related = ".lab-selection, .lab-player, .lab-stage :is([role=button], button)";
    if events::target(event).is_some_and(|target| query::closest(&target, related).is_none()) {
        playback.selection.set(ActionTarget::World);
    }
}

/// Closes the menu on Escape, even if the focus has moved on, as it does to the timeline.
fn close_on_escape(playback: Playback, event: &web_sys::Event) {
    let is_escape = event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Escape");
    let has_own_use = |target| query::closest(&target, "dialog, .value-field").is_some();
    if is_escape && !events::target(event).is_some_and(has_own_use) {
        // It would also end a presentation.
        event.stop_propagation();
        close(playback);
    }
}

fn selected_element() -> Option<web_sys::Element> {
    query::all(SELECTED).into_iter().find(|element| {
        let bounds = element.get_bounding_client_rect();
        bounds.width() + bounds.height() > 0.0
    })
}
