//! Highlights and notes in chapters, worked designs, and answers.
//!
//! All but [`Demand`] is in a chunk that loads once the reader selects text, asks to add a note, or
//! has a notebook. It never changes the text's DOM, so it can't disturb hydration or search.

mod editor;
mod marks;
mod offer;
mod prose;

use leptos::ev;
use leptos::prelude::*;
use web_sys::Element;

use editor::Editor;
use hb_components::dom::{events, focus, query, speech, viewport};
use hb_components::site::backup::BackupReminder;
use hb_components::site::navigation::Navigation;
use hb_components::site::{clock, notebook, study_store};
use hb_study::Document;
use hb_study::notebook::{Entry, MAX_QUOTE_CHARS, Passage, Subject};
use marks::Marks;
use prose::{Prose, ROOT_SELECTOR};

/// Matches what has its own response to a click, even when it's highlighted.
const CONTROL_SELECTOR: &str =
    "a:not(.anchor), button, summary, label, input, [role=button], [popover], .highlight-offer";

/// What the reader has done that needs the chunk. It's provided as context.
#[derive(Clone, Copy, Debug)]
pub struct Demand {
    /// Changes each time that they do something that needs it.
    pub is_needed: RwSignal<bool>,
    /// The “Add a note” button that they have pressed, until its editor opens.
    note_button: RwSignal<Option<Element>, LocalStorage>,
}

impl Demand {
    /// Starts watching the page and the notebook.
    #[must_use]
    pub fn watch() -> Self {
        let demand =
            Self { is_needed: RwSignal::new(false), note_button: RwSignal::new_local(None) };
        let has_notebook = Memo::new(|_| study_store::with(Document::has_notebook));
        Effect::new(move |_| has_notebook.get().then(|| demand.is_needed.set(true)));

        Effect::new(move |_| {
            let check_selection = move || {
                let selection = window().get_selection().ok().flatten();
                let has_text = selection.is_some_and(|selection| !selection.is_collapsed());
                if has_text && !query::all(ROOT_SELECTOR).is_empty() {
                    demand.is_needed.set(true);
                }
            };
            check_selection();
            events::listen(&document(), "selectionchange", move |_| check_selection());

            events::on_window(ev::click, move |event| {
                let target = events::target(&event);
                if let Some(button) = target.and_then(|at| query::closest(&at, "[data-add-note]")) {
                    demand.note_button.set(Some(button));
                    demand.is_needed.set(true);
                }
            });
        });
        demand
    }
}

/// What the corner of the window says.
#[derive(Clone)]
enum Message {
    Deleted(Entry),
    TooLong,
}

/// Shows the highlights, and renders the controls that add and edit them.
#[must_use]
pub fn view() -> AnyView {
    let marks = Marks::show();
    let editor = Editor::default();
    let message = RwSignal::new(None);
    let navigation = expect_context::<Navigation>();
    Effect::new(move |_| navigation.page_count.with(|_| message.set(None)));

    let mark = Callback::new(move |(passage, wants_note): (Passage, bool)| {
        let entry = Entry::new(Subject::Passage(passage.clone()), "", clock::now());
        let is_saved = notebook::add(&entry).is_ok();
        message.set((!is_saved).then_some(Message::TooLong));

        if is_saved && wants_note {
            editor.write(passage, Vec::new());
        } else if is_saved {
            speech::say("Highlighted, and saved in the notebook.".to_owned());
        }
    });

    let note_button = expect_context::<Demand>().note_button;
    Effect::new(move |_| {
        if let Some(button) = note_button.get() {
            note_button.set(None);
            message.set(None);
            open_section_note(editor, &button);
        }
    });
    Effect::new(move |_| {
        events::on_window(ev::click, move |event| _ = on_click(&event, marks, editor));
    });

    let on_delete = Callback::new(move |entry| {
        message.set(Some(Message::Deleted(entry)));
        request_animation_frame(|| focus::move_to_selector("[data-command=undo-delete]"));
    });
    view! {
        {offer::view(mark)}
        {editor.view(on_delete)}
        <div class="notebook-messages">
            <div role="status">{move || message.get().map(|own| message_view(own, message))}</div>
            <BackupReminder />
        </div>
    }
    .into_any()
}

/// Opens the note of the highlight that was clicked, if one was.
fn on_click(event: &ev::MouseEvent, marks: Marks, editor: Editor) -> Option<()> {
    let is_selecting = !window().get_selection().ok()??.is_collapsed();
    if is_selecting || query::closest(&events::target(event)?, CONTROL_SELECTOR).is_some() {
        return None;
    }

    let id = marks.under(event)?;
    let passage = study_store::with_untracked(|doc| doc.entry(&id)?.passage().cloned())?;
    editor.read(passage);
    Some(())
}

/// Opens the note on the answer that has `button`, or else on the section that is being read.
fn open_section_note(editor: Editor, button: &Element) -> Option<()> {
    let root = query::closest(button, ROOT_SELECTOR);
    let prose = Prose::read(&root.or_else(|| query::all(ROOT_SELECTOR).into_iter().next())?)?;

    // A heading in a closed fold has no box.
    let middle = viewport::window_size().1 / 2.0;
    let is_reached = |heading: &Element| {
        let rect = heading.get_bounding_client_rect();
        rect.height() > 0.0 && rect.top() < middle
    };
    let current = prose.sections.iter().rfind(|section| is_reached(&section.heading));

    let sections = prose.sections.iter().map(|section| prose.whole(Some(section))).collect();
    editor.write(prose.whole(current.or(prose.sections.first())), sections);
    Some(())
}

fn message_view(shown: Message, message: RwSignal<Option<Message>>) -> AnyView {
    let (text, deleted) = match shown {
        Message::Deleted(entry) => ("Deleted.".to_owned(), Some(entry)),
        Message::TooLong => {
            (format!("A highlight can have {MAX_QUOTE_CHARS} characters. Select less."), None)
        }
    };
    let undo_button = deleted.map(|entry| {
        let undo = move |_| {
            // It was within the limits when it was saved.
            let _ = notebook::add(&entry);
            message.set(None);
        };
        view! {
            <button type="button" data-command="undo-delete" on:click=undo>
                "Undo"
            </button>
        }
    });

    view! {
        <p class="row floating">
            {text} {undo_button}
            <button type="button" class="quiet" on:click=move |_| message.set(None)>
                "Dismiss"
            </button>
        </p>
    }
    .into_any()
}
