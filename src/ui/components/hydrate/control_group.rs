//! Controls that are prerendered in a disabled state.

use leptos::prelude::*;

/// Returns the value of a boolean attribute that is set only until its element is hydrated.
pub fn until_hydrated() -> impl Fn() -> bool + Copy {
    // Effects run only in the browser, after hydration.
    let is_loading = RwSignal::new(true);
    Effect::new(move |_| is_loading.set(false));

    move || is_loading.get()
}

/// A group of controls that stays disabled until it is hydrated.
#[component]
pub fn ControlGroup(
    /// The group's CSS class.
    class: &'static str,
    /// The group's accessible name.
    #[prop(into)]
    label: String,
    /// The controls.
    children: Children,
) -> impl IntoView {
    view! {
        <fieldset
            class=format!("{class} control-group needs-wasm")
            aria-label=label
            disabled=until_hydrated()
        >
            {children()}
        </fieldset>
    }
}
