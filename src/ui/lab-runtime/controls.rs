//! Renders a view's own controls: its buttons, its menu, its text field, and its form.

use hb_components::controls::offers::offer_buttons;
use hb_components::dom::{preferences, timing};
use hb_components::hydrate::control_group::ControlGroup;
use hb_components::kit::menu;
use hb_components::kit::popover::{self, Popover};
use hb_components::player::playback::Playback;
use hb_components::player::saved_run::keep_in_entry;
use hb_lab_views::{InputForm, Lookup, LookupField, Placement, Query, View};
use hb_sim::Offer;
use leptos::prelude::*;

use crate::lab::LabState;

/// How long a lookup's animation takes, in milliseconds.
const LOOKUP_MS: f64 = 500.0;
/// The ID of the popover with the input form. Only the workbench has one.
const INPUT_FORM_ID: &str = "lab-input-form";
/// The ID of the form's error message.
const INPUT_ERROR_ID: &str = "lab-input-error";

/// Renders whichever controls the view has.
pub fn view(state: LabState, view: &View) -> AnyView {
    let buttons = view.buttons.clone().map(|offers| buttons(state, offers));
    let menu = view.options.clone().map(|(label, items)| options(state, view.id, label, items));
    let field = view.lookup.clone().map(|field| lookup(state, field));
    let form = view.input_form.filter(|_| state.placement == Placement::Workbench);
    let form = form.map(|form| input_form(state.playback, form));
    (buttons, menu, field, form).into_any()
}

fn input_form(playback: Playback, form: InputForm) -> AnyView {
    // What the reader has typed stays until it's accepted, even if the popover closes.
    let draft = RwSignal::new(None::<String>);
    keep_in_entry(
        &playback.id("input-form"),
        move || draft.get().unwrap_or_default(),
        move |saved| draft.set(Some(saved.to_owned())),
    );
    let error = RwSignal::new(None::<String>);
    let text = move || draft.get().unwrap_or_else(|| (form.text)(&playback.whole_run()));

    let submit = move |event: leptos::ev::SubmitEvent| {
        event.prevent_default();
        let before = playback.whole_run_untracked();
        match (form.apply)(&before, &untrack(text)) {
            Ok(run) => {
                playback.edit(run, false);
                playback.seek_to_end();
                playback.report_removed_actions(&before);
                draft.set(None);
                error.set(None);
                popover::close();
            }
            Err(message) => error.set(Some(message)),
        }
    };

    view! {
        <div class="lab-input">
            <button type="button" data-command="edit-input" popovertarget=INPUT_FORM_ID>
                {form.title}
            </button>
            <Popover id=INPUT_FORM_ID title=form.title>
                <form on:submit=submit>
                    <label class="field">
                        <span>{form.label}</span>
                        <textarea
                            rows="5"
                            autocapitalize="none"
                            spellcheck="false"
                            aria-describedby=INPUT_ERROR_ID
                            aria-invalid=move || error.read().is_some().to_string()
                            prop:value=text
                            on:input=move |event| draft.set(Some(event_target_value(&event)))
                        ></textarea>
                    </label>
                    <button type="submit" class="primary">
                        "Apply"
                    </button>
                    <p class="lab-input-error" id=INPUT_ERROR_ID role="alert">
                        {move || error.get()}
                    </p>
                    <small>{form.note}</small>
                </form>
            </Popover>
        </div>
    }
    .into_any()
}

fn buttons(state: LabState, offers: Query<Vec<Offer>>) -> AnyView {
    let offers = Memo::new(move |_| offers.get(&state.context.get()).unwrap_or_default());
    let has_offers = Memo::new(move |_| !offers.read().is_empty());
    let class = match state.placement {
        Placement::Lesson => "lab-view-buttons lesson-actions",
        _ => "lab-view-buttons lab-next-steps",
    };
    (move || has_offers.get().then(|| offer_buttons(state.playback, offers, class))).into_any()
}

fn options(
    state: LabState,
    view_id: &'static str,
    label: &'static str,
    items: Query<Vec<String>>,
) -> AnyView {
    let items = Memo::new(move |_| items.get(&state.context.get()).unwrap_or_default());
    let has_choice = Memo::new(move |_| items.read().len() > 1);
    let selected = Memo::new(move |_| state.context.read().option);
    let choose = Callback::new(move |index| _ = state.input.options.write().insert(view_id, index));

    let group = move || {
        view! {
            <ControlGroup class="lab-view-field" label="View options">
                {menu::by_position("view-option", label, items.into(), selected.into(), choose)}
            </ControlGroup>
        }
    };
    (move || has_choice.get().then(group)).into_any()
}

fn lookup(state: LabState, field: Query<Option<LookupField>>) -> AnyView {
    let field = Memo::new(move |_| field.get(&state.context.get()).flatten());
    let wording = Memo::new(move |_| field.get().map(|field| (field.label, field.placeholder)));

    let lookup = state.input.lookup;
    // The field keeps the spaces that the lookup drops.
    let typed = StoredValue::new(String::new());
    let shown = move || {
        let text = lookup.get().map(|lookup| lookup.text).unwrap_or_default();
        let typed = typed.get_value();
        if typed.trim() == text { typed } else { text }
    };
    let on_input = move |event: leptos::ev::Event| {
        typed.set_value(event_target_value(&event));
        let text = typed.read_value().trim().to_owned();
        if lookup.get_untracked().is_some_and(|current| current.text == text) {
            return;
        }

        let progress = if preferences::prefers_reduced_motion() { 1.0 } else { 0.0 };
        lookup.set((!text.is_empty()).then(|| Lookup { text: text.clone(), progress }));
        animate(lookup, text, timing::now_ms());
    };

    let group = move |(label, placeholder): (&'static str, &'static str)| {
        view! {
            <ControlGroup class="lab-view-field" label="Lookup">
                <label>
                    {label}
                    <input
                        type="text"
                        data-set="lookup"
                        value=lookup.get_untracked().map(|lookup| lookup.text)
                        prop:value=shown
                        placeholder=placeholder
                        autocapitalize="none"
                        autocomplete="off"
                        spellcheck="false"
                        on:input=on_input
                    />
                </label>
                // A lesson's picture shows the whole result, so only a screen reader needs this.
                <p class:visually-hidden=state.placement == Placement::Lesson role="status">
                    {move || field.get().map(|field| field.result)}
                </p>
            </ControlGroup>
        }
    };
    (move || wording.get().map(group)).into_any()
}

/// Advances the lookup of `text` on each frame, until it's complete or another replaces it.
fn animate(lookup: RwSignal<Option<Lookup>>, text: String, started_ms: f64) {
    request_animation_frame(move || {
        let Some(current) = lookup.try_get_untracked().flatten() else { return };
        if current.text == text && current.progress < 1.0 {
            let progress = ((timing::now_ms() - started_ms) / LOOKUP_MS).min(1.0);
            lookup.set(Some(Lookup { progress, ..current }));
            animate(lookup, text, started_ms);
        }
    });
}
