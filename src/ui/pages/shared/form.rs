//! The form controls that the practice pages share.

use std::hash::Hash;

use hb_components::dom::events;
use leptos::html::Input;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Event, HtmlInputElement};

/// The warning under a field that has reached its maximum length.
pub const FIELD_IS_FULL: &str = "This field is full. Shorten it to add more.";

/// Warns when any one-line field is full, because the browser cuts off the rest without a word.
/// Call it from the root component.
pub fn warn_of_full_fields() {
    let limited_field = |event: &Event| {
        let field: HtmlInputElement = event.target()?.dyn_into().ok()?;
        let limit = usize::try_from(field.max_length()).ok()?;
        Some((field, limit))
    };

    Effect::new(move |_| {
        // Any other event clears the warning, because a full field may still be submitted.
        for name in ["input", "keydown", "focusout"] {
            events::on_capture(name, move |event| {
                let Some((field, limit)) = limited_field(event) else { return };
                field.set_custom_validity("");
                if name == "input" && field.value().encode_utf16().count() >= limit {
                    field.set_custom_validity(FIELD_IS_FULL);
                    field.report_validity();
                }
            });
        }
    });
}

/// Renders a group of radio buttons. `options` are the values with their labels.
pub fn choices<T: Copy + PartialEq + Send + Sync + 'static>(
    legend: &'static str,
    options: impl IntoIterator<Item = (T, impl Into<String>)>,
    selected: RwSignal<T>,
) -> AnyView {
    choices_with(legend, options, selected.into(), Callback::new(move |value| selected.set(value)))
}

/// Like [`choices`], but passes the reader's choice to `select`.
pub fn choices_with<T: Copy + PartialEq + Send + Sync + 'static>(
    legend: &'static str,
    options: impl IntoIterator<Item = (T, impl Into<String>)>,
    selected: Signal<T>,
    select: Callback<T>,
) -> AnyView {
    let option = |value: T, label: String| {
        let is_selected = Signal::derive(move || selected.get() == value);
        radio_button(legend, &label, is_selected, Callback::new(move |()| select.run(value)))
    };
    let options: Vec<_> =
        options.into_iter().map(|(value, label)| option(value, label.into())).collect();
    view! {
        <fieldset class="choices">
            <legend>{legend}</legend>
            <div class="segmented">{options}</div>
        </fieldset>
    }
    .into_any()
}

fn radio_button(
    name: &'static str,
    label: &str,
    is_selected: Signal<bool>,
    select: Callback<()>,
) -> AnyView {
    view! {
        <label>
            <input
                type="radio"
                name=name
                value=label.to_owned()
                checked=is_selected.get_untracked()
                prop:checked=is_selected
                on:change=move |_| select.run(())
            />
            {label.to_owned()}
        </label>
    }
    .into_any()
}

/// Returns a reference for a field that is kept showing `value`.
///
/// Unlike `prop:value`, it never writes back the value that the field already has. A half-typed
/// date has an empty value, so that would clear the rest of it.
pub fn field_showing(value: Signal<String>) -> NodeRef<Input> {
    let field = NodeRef::<Input>::new();
    Effect::new(move |_| {
        let value = value.get();
        if let Some(field) = field.get().filter(|field| field.value() != value) {
            field.set_value(&value);
        }
    });
    field
}

/// Renders a labeled field for a date, as in `2027-01-14`, which its form requires.
pub fn date_field(label: &'static str, name: &'static str, value: RwSignal<String>) -> AnyView {
    let field = field_showing(value.into());
    view! {
        <label class="field">
            <span>{label}</span>
            <input
                type="date"
                required
                min="2000-01-01"
                max="9999-12-31"
                data-set=name
                node_ref=field
                on:input=move |event| value.set(event_target_value(&event))
            />
        </label>
    }
    .into_any()
}

/// Renders a labeled field for a time, as in `18:30`.
pub fn time_field(label: String, name: &'static str, value: RwSignal<String>) -> AnyView {
    let field = field_showing(value.into());
    view! {
        <label class="field">
            <span>{label}</span>
            <input
                type="time"
                data-set=name
                node_ref=field
                on:input=move |event| value.set(event_target_value(&event))
            />
        </label>
    }
    .into_any()
}

/// Renders a labeled menu. `options` are the values with their labels.
pub fn select(
    label: &'static str,
    options: Vec<(String, String)>,
    selected: Signal<String>,
    set: Callback<String>,
) -> AnyView {
    let option = |(value, text): (String, String)| {
        let own = value.clone();
        view! {
            <option value=value prop:selected=move || selected.get() == own>
                {text}
            </option>
        }
    };
    let options = options.into_iter().map(option).collect_view();

    view! {
        <label class="field">
            <span>{label}</span>
            <select on:change=move |event| set.run(event_target_value(&event))>{options}</select>
        </label>
    }
    .into_any()
}

/// Renders a labeled checkbox. `label` can be any inline content.
pub fn checkbox(label: AnyView, is_checked: Signal<bool>, set: Callback<bool>) -> AnyView {
    view! {
        <label class="check">
            <input
                type="checkbox"
                prop:checked=is_checked
                on:change=move |event| set.run(event_target_checked(&event))
            />
            <span>{label}</span>
        </label>
    }
    .into_any()
}

/// Renders a view with new elements each time that `key` changes.
///
/// A plain reactive closure reuses its elements, so the next question would inherit what was typed
/// or selected for the last one.
pub fn fresh_for<K: Clone + Eq + Hash + Send + Sync + 'static>(
    key: impl Fn() -> K + Send + 'static,
    render: impl Fn(K) -> AnyView + Clone + Send + 'static,
) -> AnyView {
    let children = move |key| untrack(|| render(key));
    view! { <For each=move || [key()] key=K::clone children /> }.into_any()
}

/// Returns a signal that turns true after hydration, when storage and the URL's query can be read.
pub fn hydrated() -> RwSignal<bool> {
    let is_hydrated = RwSignal::new(false);
    Effect::new(move |_| {
        hb_components::site::study_store::open();
        is_hydrated.set(true);
    });
    is_hydrated
}
