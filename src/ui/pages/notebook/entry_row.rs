//! One entry on the notebook's page, with what the reader can do with it.

use leptos::html::Li;
use leptos::prelude::*;

use super::{Deleted, listing, note_field};
use crate::shared::library::Library;
use crate::shared::notebook_entry;
use hb_components::dom::{focus, query, tab};
use hb_components::panels::add_to_meeting;
use hb_components::site::study_store;
use hb_study::notebook::{Entry, Subject};

/// Renders the entry with this ID, or the button that undoes its deletion.
pub fn view(id: String, deleted: Deleted) -> AnyView {
    let id = StoredValue::new(id);
    let saved = Memo::new(move |_| study_store::with(|doc| doc.entry(&id.read_value()).cloned()));
    let is_editing = kept_flag(&format!("editing/{}", id.read_value()));
    // Emptying a note on a section deletes it, but the reader may be about to type again.
    let is_shown = Memo::new(move |_| saved.read().is_some() || is_editing.get());
    let entry =
        Memo::new(move |_| saved.get().or_else(|| deleted.read().get(&*id.read_value()).cloned()));

    let row = Row { entry, is_editing, deleted, element: NodeRef::new() };
    let content = move || if is_shown.get() { untrack(|| row.view()) } else { row.undo_view() };
    view! { <li node_ref=row.element>{content}</li> }.into_any()
}

/// Returns a flag that Back and a reload restore. It's stored only while it's set, since every row
/// has some.
fn kept_flag(name: &str) -> RwSignal<bool> {
    let key = tab::visit_key(name);
    let flag = RwSignal::new(tab::load(&key).unwrap_or(false));
    Effect::new(move |_| tab::set(&key, flag.get().then_some(&true)));
    flag
}

#[derive(Clone, Copy)]
struct Row {
    /// The entry as it's saved, or as it was before it was deleted.
    entry: Memo<Option<Entry>>,
    is_editing: RwSignal<bool>,
    deleted: Deleted,
    element: NodeRef<Li>,
}

impl Row {
    fn view(self) -> AnyView {
        let Some(entry) = self.entry.get() else { return ().into_any() };
        let library = expect_context::<Library>();
        let origin = move || Some(listing::origin(&library, self.entry.read().as_ref()?));

        let words = move || {
            if self.is_editing.get() {
                return Some(untrack(|| self.editor()));
            }
            self.entry.read().as_ref().map(notebook_entry::words)
        };
        let edit_label = move || match &*self.entry.read() {
            _ if self.is_editing.get() => "Done",
            Some(entry) if entry.passage().is_none() => "Rename",
            Some(entry) if entry.text.is_empty() => "Add a note",
            _ => "Edit",
        };

        let is_adding = kept_flag(&format!("adding/{}", entry.id()));
        let is_design = matches!(entry.subject, Subject::Design { .. });
        view! {
            {words}
            <p class="note">{origin}</p>
            <p class="entry-commands">
                {move || self.entry.read().as_ref().map(notebook_entry::open_link)}
                {(!is_design).then(|| add_to_meeting::button(is_adding, "link-button"))}
                <button
                    type="button"
                    class="link-button"
                    data-command="edit-entry"
                    on:click=move |_| self.toggle_editor()
                >
                    {edit_label}
                </button>
                <button
                    type="button"
                    class="link-button"
                    data-command="delete-entry"
                    data-press="once"
                    on:click=move |_| self.delete()
                >
                    "Delete"
                </button>
            </p>
            {move || is_adding.get().then(|| untrack(|| self.meeting_form()))}
        }
        .into_any()
    }

    fn meeting_form(self) -> AnyView {
        let entry = move || self.entry.get_untracked();
        let addition = Callback::new(move |()| notebook_entry::addition(&entry()?));
        add_to_meeting::form(addition, entry().as_ref().map(Entry::id))
    }

    fn toggle_editor(self) {
        self.is_editing.update(|is_editing| *is_editing = !*is_editing);
        self.focus_soon("textarea, [data-command=edit-entry], [data-command=undo-delete]");
    }

    /// Renders the field for the entry's text, under the words that it's about.
    fn editor(self) -> AnyView {
        let Some(entry) = self.entry.get() else { return ().into_any() };
        let label = if entry.passage().is_some() { "Your note" } else { "Title" };
        let quote = Entry { text: String::new(), ..entry.clone() };
        let quote = entry.quote().map(|_| notebook_entry::words(&quote));

        let remember = Callback::new(move |()| self.remember());
        (quote, note_field::view(self.entry.into(), label, remember)).into_any()
    }

    /// Keeps the entry as it is now, for Undo.
    fn remember(self) {
        if let Some(entry) = self.entry.get_untracked() {
            self.deleted.write().insert(entry.id(), entry);
        }
    }

    fn delete(self) {
        let Some(entry) = self.entry.get_untracked() else { return };
        self.remember();
        self.is_editing.set(false);
        study_store::update(|doc, now| doc.remove_entry(&entry.id(), now));
        self.focus_soon("[data-command=undo-delete]");
    }

    fn undo_view(self) -> AnyView {
        let undo = move |_| {
            if let Some(entry) = self.entry.get_untracked() {
                study_store::update(|doc, now| doc.save_entry(&entry, now));
                self.focus_soon("a");
            }
        };
        view! {
            <p class="entry-commands" role="status">
                "Deleted."
                <button
                    type="button"
                    class="link-button"
                    data-command="undo-delete"
                    data-press="once"
                    on:click=undo
                >
                    "Undo"
                </button>
            </p>
        }
        .into_any()
    }

    /// Moves the focus to the first match in the row, once that has been rendered again.
    fn focus_soon(self, selector: &'static str) {
        let Some(row) = self.element.get_untracked() else { return };
        request_animation_frame(move || {
            _ = query::all_in(&row, selector).first().map(focus::move_to);
        });
    }
}
