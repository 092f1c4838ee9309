//! The popover in which the reader writes a note on a passage.

use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use crate::notebook::note_field;
use crate::shared::notebook_entry;
use hb_components::dom::focus;
use hb_components::kit::popover::{self, Popover};
use hb_components::site::{clock, study_store};
use hb_route::Route;
use hb_study::notebook::{Entry, Passage, Subject};

const ID: &str = "note-editor";

/// The editor's state.
#[derive(Clone, Copy, Default)]
pub struct Editor {
    /// The entry as it was when it was opened.
    entry: RwSignal<Option<Entry>>,
    /// The sections that the reader can choose among, if the note is on one.
    sections: RwSignal<Vec<Passage>>,
}

impl Editor {
    /// Opens the note on a passage for writing, with a menu of `sections` if there are several.
    pub fn write(self, passage: Passage, sections: Vec<Passage>) {
        self.open(passage, sections, "#note-editor textarea");
    }

    /// Opens the note on a passage without focusing its field, so no phone's keyboard covers it.
    pub fn read(self, passage: Passage) {
        self.open(passage, Vec::new(), "#note-editor");
    }

    fn open(self, passage: Passage, sections: Vec<Passage>, focused: &'static str) {
        self.sections.set(sections);
        self.load(passage);

        // The chunk may have just loaded, and not yet have rendered the popover.
        request_animation_frame(move || {
            let Some(popover) = document().get_element_by_id(ID) else { return };
            let _ = popover.unchecked_ref::<HtmlElement>().show_popover();
            focus::move_to_selector(focused);
        });
    }

    fn load(self, passage: Passage) {
        let blank = Entry::new(Subject::Passage(passage), "", clock::now());
        let saved = study_store::with_untracked(|doc| doc.entry(&blank.id()).cloned());
        self.entry.set(Some(saved.unwrap_or(blank)));
    }

    /// Shows another section's note. If it has none, a note that the reader has just begun moves
    /// there, since they began it on the wrong one.
    fn change_section(self, passage: Passage) {
        let saved =
            |entry: &Entry| study_store::with_untracked(|doc| doc.entry(&entry.id()).cloned());
        let opened = self.entry.get_untracked().filter(|entry| entry.text.is_empty());
        let begun = opened.as_ref().and_then(saved);

        self.load(passage);
        let blank = self.entry.get_untracked().filter(|entry| entry.text.is_empty());
        if let Some((begun, blank)) = begun.zip(blank) {
            let moved = Entry { text: begun.text.clone(), ..blank };
            study_store::update(|doc, now| {
                doc.save_entry(&moved, now).merged(&doc.remove_entry(&begun.id(), now))
            });
        }
    }

    /// Renders the popover. `on_delete` gets an entry that the reader has deleted.
    pub fn view(self, on_delete: Callback<Entry>) -> AnyView {
        let saved = Memo::new(move |_| {
            let id = self.entry.read().as_ref()?.id();
            study_store::with(|doc| doc.entry(&id).cloned())
        });
        let quote = move || {
            let entry = self.entry.get()?;
            Some(notebook_entry::words(&Entry { text: String::new(), ..entry }))
        };

        let delete = move |_| {
            popover::close();
            if let Some(entry) = saved.get_untracked() {
                study_store::update(|doc, now| doc.remove_entry(&entry.id(), now));
                on_delete.run(entry);
            }
        };

        view! {
            <Popover id=ID title="Your note">
                {quote}
                {move || self.section_menu()}
                {note_field::view(self.entry.into(), "Your note", Callback::new(|()| ()))}
                <div class="row">
                    <button
                        type="button"
                        class="primary"
                        data-command="close-note"
                        on:click=|_| popover::close()
                    >
                        "Done"
                    </button>
                    <button
                        type="button"
                        class="quiet"
                        data-command="delete-entry"
                        hidden=move || saved.read().is_none()
                        on:click=delete
                    >
                        "Delete"
                    </button>
                    <a href=Route::Notebook.url() on:click=|_| popover::close()>
                        "Open the notebook"
                    </a>
                </div>
            </Popover>
        }
        .into_any()
    }

    fn section_menu(self) -> Option<AnyView> {
        let sections = Some(self.sections.get()).filter(|sections| sections.len() > 1)?;
        let current = move || Some(self.entry.read().as_ref()?.passage()?.section.clone());

        let option = move |Passage { section, heading, .. }| {
            let value = section.clone();
            view! {
                <option value=value prop:selected=move || current().as_ref() == Some(&section)>
                    {heading}
                </option>
            }
        };
        let choose = move |event| {
            let id = event_target_value(&event);
            let mut sections = self.sections.get_untracked().into_iter();
            if let Some(passage) = sections.find(|passage| passage.section == id) {
                self.change_section(passage);
            }
        };

        let menu = view! {
            <label class="field">
                <span>"On the section"</span>
                <select data-set="section" on:change=choose>
                    {sections.into_iter().map(option).collect_view()}
                </select>
            </label>
        };
        Some(menu.into_any())
    }
}
