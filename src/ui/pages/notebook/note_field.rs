//! The field for an entry's note or title.

use leptos::html::Textarea;
use leptos::prelude::*;

use hb_components::site::study_store;
use hb_study::MAX_NOTE_LEN;
use hb_study::notebook::Entry;

/// Renders a field that saves each change, after it has run `before_change`. It shows the text that
/// is saved, so typing here doesn't undo what another tab wrote.
pub fn view(
    entry: Signal<Option<Entry>>,
    label: &'static str,
    before_change: Callback<()>,
) -> AnyView {
    let field = NodeRef::<Textarea>::new();
    Effect::new(move |_| {
        let id = entry.read().as_ref()?.id();
        let text = study_store::with(|doc| Some(doc.entry(&id)?.text.clone())).unwrap_or_default();
        // Setting the same text would move the caret, and blank text may not be saved.
        field.get().filter(|field| field.value().trim() != text.trim())?.set_value(&text);
        Some(())
    });

    let save = move |event| {
        let Some(entry) = entry.get_untracked() else { return };
        before_change.run(());
        let edited = Entry { text: event_target_value(&event), ..entry };
        study_store::update(|doc, now| doc.save_entry(&edited, now));
    };

    view! {
        <textarea
            rows="4"
            aria-label=label
            placeholder="It’s saved as you type."
            maxlength=MAX_NOTE_LEN.to_string()
            node_ref=field
            on:input=save
        ></textarea>
    }
    .into_any()
}
