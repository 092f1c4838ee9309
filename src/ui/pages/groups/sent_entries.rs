//! The notes and runs that go with a member's answers.

use leptos::prelude::*;

use crate::shared::{form, notebook_entry};
use hb_components::panels::add_to_meeting;
use hb_components::site::study_store;
use hb_route::Route;
use hb_study::groups::Participant;
use hb_study::notebook::Entry;

/// Lists what the reader has chosen to send for the meeting with this key. They can clear each.
pub fn chosen(meeting: &str) -> AnyView {
    let meeting = StoredValue::new(meeting.to_owned());
    let entries = Memo::new(move |_| {
        study_store::with(|doc| {
            Vec::from_iter(doc.entries_for(&meeting.read_value()).map(|(entry, _)| entry.clone()))
        })
    });

    let choice = move |entry: Entry| {
        let id = StoredValue::new(entry.id());
        let is_sent = Signal::derive(move || {
            study_store::with(|doc| {
                let mut chosen = doc.entries_for(&meeting.read_value());
                chosen.any(|(other, is_sent)| is_sent && other.id() == *id.read_value())
            })
        });
        let set = Callback::new(move |is_sent| {
            study_store::update(|doc, now| {
                doc.set_sent(&meeting.read_value(), &id.read_value(), is_sent, now)
            });
        });
        form::checkbox(notebook_entry::words(&entry), is_sent, set)
    };

    view! {
        <p>
            "To send a note or a run too, choose “Add to meeting” in your "
            <a href=Route::Notebook.url()>"notebook"</a> "."
        </p>
        <div class="sent-entries">
            {move || entries.get().into_iter().map(choice).collect_view()}
        </div>
    }
    .into_any()
}

/// Lists what the members have sent, unless that's nothing.
pub fn received(participants: &[Participant]) -> Option<AnyView> {
    let sent = participants.iter().flat_map(|participant| {
        participant.notebook.iter().map(|entry| received_row(&participant.name, entry.clone()))
    });
    let rows = Some(Vec::from_iter(sent)).filter(|rows| !rows.is_empty())?;

    let list = view! {
        <h3>"Notes and runs"</h3>
        <ul class="entries" role="list">
            {rows}
        </ul>
    };
    Some(list.into_any())
}

fn received_row(name: &str, entry: Entry) -> AnyView {
    let (words, link) = (notebook_entry::words(&entry), notebook_entry::open_link(&entry));
    let addition = Callback::new(move |()| notebook_entry::addition(&entry));
    let is_adding = RwSignal::new(false);

    view! {
        <li>
            {words} <p class="note">{format!("From {name}")}</p>
            <p class="entry-commands">{link} {add_to_meeting::button(is_adding, "link-button")}</p>
            {move || is_adding.get().then(|| untrack(|| add_to_meeting::form(addition, None)))}
        </li>
    }
    .into_any()
}
