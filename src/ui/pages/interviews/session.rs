//! An interview in progress. It shows nothing of the model answer.

use leptos::prelude::*;

use super::phase::Phase;
use super::whiteboard::{Whiteboard, editor_design_link};
use super::{Mock, estimates, follow_ups, inline, timer};
use crate::shared::form;
use hb_book::ScriptQuestion;
use hb_components::dom::{focus, query, root_flags};
use hb_components::site::study_store;
use hb_route::{Activity, ActivityKind};
use hb_study::MAX_NOTE_LEN;
use hb_study::interviews::{Flag, List, Note};

/// The heights of text areas, in rows.
const SHORT_ANSWER: u8 = 5;
const LONG_ANSWER: u8 = 12;

/// Renders the current phase, under a bar with the clock and the buttons that change the phase.
pub fn view(mock: Mock) -> AnyView {
    let last = Phase::ALL.len() - 1;
    // The field is empty until the reader leaves the first phase.
    let index = Memo::new(move |_| mock.with(|attempt| attempt.phase()).min(last));
    let phase = move || Phase::ALL[index.get()];
    let has_board = Memo::new(move |_| phase().has_whiteboard());
    // It loads now, so that it's there even if the connection drops before the design phase.
    let whiteboard = Whiteboard::load(mock);

    let asked = Memo::new(move |_| follow_ups::asked(mock));
    let next_question = Memo::new(move |_| follow_ups::next(mock, &asked.read()));

    Effect::new(move |previous: Option<()>| {
        index.track();
        asked.track();
        request_animation_frame(move || show_question(previous.is_none()));
    });

    let back =
        move |_| mock.update(|attempt, now| attempt.set_phase(index.get().saturating_sub(1), now));
    let next = move |_| {
        let is_challenged = phase() == Phase::Estimates && estimates::submit_remaining(mock);
        if !is_challenged {
            advance(mock, index.get(), next_question.get());
        }
    };
    let is_last = move || index.get() == last && next_question.read().is_none();
    let is_first = move || index.get() == 0;
    let progress = move || match phase() {
        Phase::FollowUps => format!("Question {}", asked.read().len()),
        _ => format!("{} of {}", index.get() + 1, last + 1),
    };
    let budget = move || format!(" · about {} min", phase().minutes(mock.minutes));

    let conversation = move || {
        let phase = phase();
        asked.track();
        untrack(|| content(mock, phase))
    };
    // This depends only on `has_board`, so the board keeps its view and its undo history between
    // phases.
    let board = move || has_board.get().then(|| untrack(|| whiteboard.editor()));

    view! {
        <div
            class="mock"
            id="interview"
            class:has-board=has_board
            data-phase=move || phase().title()
        >
            <div class="session-bar">
                <span class="mock-phase">
                    <strong>{move || phase().title()}</strong>
                    " "
                    {timer::view(mock)}
                    " "
                    <span>{progress}<span class="mock-budget">{budget}</span></span>
                </span>
                {timer::pause_button(mock)}
                <button
                    type="button"
                    class="quiet"
                    data-command="previous-phase"
                    disabled=is_first
                    on:click=back
                >
                    "Back"
                </button>
                <button
                    type="button"
                    class="primary"
                    data-command="next-phase"
                    data-press="once"
                    on:click=next
                >
                    {move || if is_last() { "Finish" } else { "Next" }}
                </button>
            </div>
            {timer::absence_notice(mock)}
            <div class="mock-body">{conversation}{board}</div>
        </div>
    }
    .into_any()
}

/// Scrolls back to the interviewer's question, and focuses it.
fn show_question(is_opening: bool) {
    let Some(interview) = document().get_element_by_id("interview") else { return };

    // The whiteboard needs the whole window, so the site's header scrolls away at the start. If the
    // reader has brought the header back, hiding it again would move the button that they pressed.
    let is_out_of_place = is_opening || interview.get_bounding_client_rect().top() < 0.0;
    if is_out_of_place && !root_flags::is_place_restored() {
        interview.scroll_into_view();
    }

    query::all(".mock-panel").iter().for_each(|panel| panel.set_scroll_top(0));
    focus::move_to_selector(".mock .interviewer");
}

/// Moves from the phase at `index` to the next one, or else to the next question or the debrief.
fn advance(mock: Mock, index: usize, next_question: Option<String>) {
    match (Phase::ALL.get(index + 1), next_question) {
        (Some(&phase), _) => {
            if phase == Phase::FollowUps {
                follow_ups::begin(mock);
            }
            mock.update(|attempt, now| attempt.set_phase(index + 1, now));
        }
        (None, Some(id)) => follow_ups::ask(mock, &id),
        (None, None) => finish(mock),
    }
}

/// Ends the interview, and checks it off in the study plan.
fn finish(mock: Mock) {
    let activity = Activity::new(ActivityKind::MockInterview, &mock.slug());
    timer::save(mock);
    mock.set_flag(Flag::Finished, true);
    study_store::update(|doc, now| doc.check_off(&activity, true, now));
}

/// Renders a phase's questions and answer fields, beside the reader's notes so far.
fn content(mock: Mock, phase: Phase) -> AnyView {
    let script = mock.content.read_value().script.clone();
    let says = |text: AnyView| {
        // Orca reads a focused paragraph twice.
        view! {
            <div class="interviewer" tabindex="-1">
                {text}
            </div>
        }
    };
    let exchange = |question: AnyView, field: Note, label: &'static str, rows: u8| {
        view! {
            {says(question)}
            {answer(mock, field, label, rows)}
        }
        .into_any()
    };

    let question = phase.question().into_any();
    let brief = "Your answer. Short notes are enough";
    let body = match phase {
        Phase::Clarify if mock.is(Flag::Partner) => {
            let label = "Ask your partner aloud, and note their answers";
            exchange(question, Note::Questions, label, LONG_ANSWER)
        }
        Phase::Clarify => {
            let own = exchange(question, Note::Questions, "Your questions", SHORT_ANSWER);
            view! {
                {own}
                {clarifications(mock)}
            }
            .into_any()
        }
        Phase::Requirements => exchange(question, Note::Requirements, brief, LONG_ANSWER),
        Phase::Estimates => {
            let label = "Your working, and what the numbers mean for the design";
            let working = answer(mock, Note::Estimates, label, SHORT_ANSWER);
            view! {
                {says(question)}
                {estimates::forms(mock)}
                {working}
            }
            .into_any()
        }
        Phase::Api => exchange(question, Note::Api, brief, LONG_ANSWER),
        Phase::Design => {
            let label = "Your reasons. You can also describe the design here instead of drawing it";
            let reasons = exchange(question, Note::Design, label, SHORT_ANSWER);
            view! {
                {reasons}
                {editor_design_link(mock)}
            }
            .into_any()
        }
        Phase::Change => {
            exchange(inline(&script.change.prompt), Note::Change, "Your answer", SHORT_ANSWER)
        }
        Phase::FollowUps => {
            let mut items = follow_ups::asked(mock).into_iter().map(|follow_up| {
                let question = inline(&follow_up.exchange.prompt);
                exchange(question, Note::FollowUp(follow_up.id), "Your answer", SHORT_ANSWER)
            });
            let latest = items.next_back();
            follow_up_list(mock, latest, items.collect())
        }
    };

    let class = if phase.has_whiteboard() { "mock-panel" } else { "page wide-page mock-columns" };
    view! {
        <div class=class>
            <div>
                <h1>{inline(&script.prompt)}</h1>
                {body}
            </div>
            {notes(mock, phase)}
        </div>
    }
    .into_any()
}

/// Renders the latest follow-up, with the earlier ones collapsed under it.
fn follow_up_list(mock: Mock, latest: Option<AnyView>, earlier: Vec<AnyView>) -> AnyView {
    let is_first = earlier.is_empty();
    view! {
        {latest}
        <details class="fold mock-reason" hidden=is_first>
            <summary>"Earlier follow-ups"</summary>
            {earlier}
        </details>
        <p>
            <button
                type="button"
                class="quiet"
                data-command="finish"
                data-press="once"
                on:click=move |_| finish(mock)
            >
                "End the interview now"
            </button>
        </p>
    }
    .into_any()
}

/// Renders a text area that saves to `field` as the reader types.
fn answer(mock: Mock, field: Note, label: &'static str, rows: u8) -> AnyView {
    let field = StoredValue::new(field);
    let text = Memo::new(move |_| mock.note(&field.get_value()));
    let is_full = move || text.read().encode_utf16().count() >= MAX_NOTE_LEN;
    let save = move |event| mock.set_note(&field.get_value(), &event_target_value(&event));
    let warning = move || is_full().then_some(form::FIELD_IS_FULL);

    view! {
        <label class="field">
            <span>{label}</span>
            <textarea rows=rows maxlength=MAX_NOTE_LEN prop:value=text on:input=save></textarea>
        </label>
        <p class="muted" role="status">
            {warning}
        </p>
    }
    .into_any()
}

/// Renders the interviewer's facts, once the reader has written their own questions and asked them.
fn clarifications(mock: Mock) -> AnyView {
    let is_answered = Memo::new(move |_| mock.is(Flag::Answered));
    let has_no_questions = move || mock.note(&Note::Questions).trim().is_empty();
    let ask = move |_| {
        mock.set_flag(Flag::Answered, true);
        request_animation_frame(|| focus::move_to_selector(".mock-questions .interviewer"));
    };

    let view = move || {
        if is_answered.get() {
            return facts(mock);
        }
        view! {
            <button type="button" data-command="ask" disabled=has_no_questions on:click=ask>
                "Ask the interviewer"
            </button>
        }
        .into_any()
    };
    view.into_any()
}

/// Renders the interviewer's response to the reader's questions.
fn facts(mock: Mock) -> AnyView {
    view! {
        <div class="mock-questions">
            <div class="interviewer" tabindex="-1">
                "Here’s what I can tell you. Check the questions that you asked."
            </div>
            {fact_checklist(mock)}
        </div>
    }
    .into_any()
}

/// Renders the interviewer's facts, each with a box to check if the reader asked for it.
pub fn fact_checklist(mock: Mock) -> AnyView {
    let all = mock.content.read_value().script.clarifications.clone();
    let items = all.into_iter().map(|ScriptQuestion { id, exchange: fact }| {
        let id = StoredValue::new(id);
        let is_asked = Signal::derive(move || mock.has(List::Asked, &id.read_value()));
        let set = Callback::new(move |is_on| {
            mock.toggle(List::Asked, &id.read_value(), is_on);
        });
        let checkbox = form::checkbox(inline(&fact.prompt), is_asked, set);
        view! { <li>{checkbox}<p>{inline(&fact.answer)}</p></li> }
    });
    let items = items.collect_view();

    view! { <ul>{items}</ul> }.into_any()
}

/// Renders what the reader has learned and written before a phase.
fn notes(mock: Mock, phase: Phase) -> Option<AnyView> {
    if phase == Phase::Clarify {
        return None;
    }

    let mut entries = known_facts(mock);
    entries.extend(written_notes(mock, phase));
    if entries.is_empty() {
        return None;
    }

    let notes = view! {
        <section class="card mock-notes">
            <h2>"So far"</h2>
            {note_list(entries)}
        </section>
    };
    Some(notes.into_any())
}

/// Returns the interviewer's facts, or else the reader's notes on those that a partner revealed.
fn known_facts(mock: Mock) -> Vec<(AnyView, AnyView)> {
    if mock.is(Flag::Partner) {
        let text = Some(mock.note(&Note::Questions)).filter(|text| !text.trim().is_empty());
        let entry = text.map(|text| (Phase::Clarify.title().into_any(), text.into_any()));
        return entry.into_iter().collect();
    }

    // The estimates depend on these, so they include the ones that the reader didn't ask for.
    let content = mock.content.read_value();
    let facts = content.script.clarifications.iter().map(|fact| &fact.exchange);
    facts.map(|fact| (inline(&fact.prompt), inline(&fact.answer))).collect()
}

/// Returns the title and the text of each thing that the reader wrote before a phase.
pub fn written_notes(mock: Mock, phase: Phase) -> Vec<(AnyView, AnyView)> {
    let mut entries = Vec::new();
    for earlier in Phase::ALL.into_iter().take(phase as usize) {
        if earlier == Phase::Estimates {
            let answers = estimates::answers(mock).into_iter();
            entries
                .extend(answers.map(|(question, answer)| (inline(&question), answer.into_any())));
        }
        let text =
            earlier.field().map(|field| mock.note(&field)).filter(|text| !text.trim().is_empty());
        entries.extend(text.map(|text| (earlier.title().into_any(), text.into_any())));
    }
    entries
}

/// Renders notes, each under its title.
pub fn note_list(entries: Vec<(AnyView, AnyView)>) -> AnyView {
    let entry = |(title, text): (AnyView, AnyView)| {
        view! {
            <dt>{title}</dt>
            <dd class="written">{text}</dd>
        }
    };
    view! { <dl class="mock-note-list">{entries.into_iter().map(entry).collect_view()}</dl> }
        .into_any()
}
