//! A meeting's agenda, whose items open for its members, and the notes for its leader.

use std::sync::Arc;

use leptos::prelude::*;

use super::editor::text_field;
use super::rearrange::{List, RowControls};
use super::responses::comparison_link;
use super::state::OpenPlan;
use super::{own_demo, round};
use crate::shared::library::Library;
use crate::shared::markup::HtmlBlock;
use hb_book::{ITEM_MINUTES, Level, Round};
use hb_components::dom::query;
use hb_components::dom::tab;
use hb_components::kit::fold::Fold;
use hb_study::groups::{AgendaItem, ChosenItem, FullMeeting, Meeting, Subject};
use hb_study::interviews::{SHORT_MINUTES, candidate_url, partner_url};

/// The agenda of the meeting on screen. While it's being edited, it also lists the removed items.
#[component]
pub fn Agenda(open: OpenPlan) -> impl IntoView {
    let kept = Memo::new(move |_| open.full_meeting.read().agenda());
    let total = move || format!("{} minutes.", total_minutes(&kept.read()));
    let ids = move || List::Agenda.shown_ids(open);
    let row = move |id: String| view! { <AgendaRow open kept id /> };

    view! {
        <section class="card group-agenda">
            <h3>"During the meeting"</h3>
            <p class="muted">{total}</p>
            <ol class="group-items" role="list">
                <For each=ids key=|id| id.clone() children=row />
            </ol>
        </section>
    }
}

fn total_minutes(items: &[AgendaItem]) -> u32 {
    items.iter().map(|item| u32::from(item.minutes)).sum()
}

/// One item. Its controls stay in place through a change, so that they keep the focus.
#[component]
fn AgendaRow(open: OpenPlan, kept: Memo<Vec<AgendaItem>>, id: String) -> impl IntoView {
    let id = StoredValue::new(id);
    let item = Memo::new(move |_| open.full_meeting.read().item(&id.read_value()));
    let name = Signal::derive(move || {
        let meeting = &open.full_meeting.read().meeting;
        item.get().map(|item| item_title(&item.subject, meeting)).unwrap_or_default()
    });

    // The minutes from the start of the meeting, unless the item has been removed.
    let span = Memo::new(move |_| {
        let kept = kept.read();
        let index = kept.iter().position(|item| item.id == *id.read_value())?;
        Some(format!("{}–{}", total_minutes(&kept[..index]), total_minutes(&kept[..=index])))
    });
    let kind = move || item.get().map(|item| item.subject.kind().label());
    let heading = move || {
        view! {
            <strong>{name}</strong>
            " "
            <small>
                {kind}
                <span class="group-minutes">
                    {move || span.get().map(|span| format!(" · minutes\u{a0}{span}"))}
                </span>
            </small>
        }
    };

    let subject = Memo::new(move |_| item.get().map(|item| item.subject));
    let script =
        Memo::new(move |_| own_demo::scripted(&item.get()?, &open.full_meeting.read().meeting));
    let content = move || {
        if let Some(script) = script.get().filter(|_| !open.group.is_editing.get()) {
            let script = Arc::new(script);
            let (starts_open, on_toggle) = keep_open(open, &script.id);
            let fold = view! {
                <Fold class="group-item" summary=heading starts_open on_toggle>
                    {round::for_member(&script, 0)}
                </Fold>
            };
            return Some(fold.into_any());
        }

        let details = match subject.get()? {
            Subject::Written(_) => None,
            Subject::Chosen(topic) => Some(topic_details(&open.full_meeting.read().meeting, topic)),
        };
        Some(view! { <div class="group-topic">{heading()} {details}</div> }.into_any())
    };
    let controls = move || {
        open.group.is_editing.get().then(|| {
            view! {
                {untrack(|| wording_fields(open, &item.get()?.subject))}
                <div class="row compact group-row-controls">
                    <MinutesField open item name />
                    <RowControls open list=List::Agenda id=id.get_value() name />
                </div>
            }
        })
    };

    view! {
        <li class:is-removed=move || span.read().is_none() data-item=id.get_value()>
            {content}
            {controls}
        </li>
    }
}

/// Keeps an item open through Back and a reload. Returns whether the reader left it open in this
/// tab, and the callback for when it opens or closes.
fn keep_open(open: OpenPlan, item: &str) -> (bool, Callback<bool>) {
    let key = format!("open {} {item}", open.full_meeting.read_untracked().meeting.key);
    let was_open = tab::read_text(&key).is_some();
    let save = move |is_open: bool| tab::write_text(&key, if is_open { "open" } else { "" });
    (was_open, Callback::new(save))
}

/// Renders the fields that reword an item, if it's the leader's own demo or question.
fn wording_fields(open: OpenPlan, subject: &Subject) -> Option<AnyView> {
    match *subject {
        Subject::Chosen(ChosenItem::Demo(index)) => Some(own_demo::fields(open, index)),
        Subject::Chosen(ChosenItem::Question(index)) => Some(question_field(open, index)),
        _ => None,
    }
}

fn question_field(open: OpenPlan, index: usize) -> AnyView {
    let text = Memo::new(move |_| own_question(&open.full_meeting.read().meeting, index));
    let reword = Callback::new(move |text: String| {
        open.edit_meeting(|meeting| {
            if let Some(question) =
                meeting.own_questions.get_mut(index).filter(|_| !text.is_empty())
            {
                *question = text;
            }
        });
    });
    text_field(open, "Your question", "wording", text, reword)
}

fn own_question(meeting: &Meeting, index: usize) -> String {
    meeting.own_questions.get(index).cloned().unwrap_or_default()
}

#[component]
fn MinutesField(
    open: OpenPlan,
    item: Memo<Option<AgendaItem>>,
    name: Signal<String>,
) -> impl IntoView {
    let minutes = move || item.get().map(|item| item.minutes.to_string()).unwrap_or_default();
    let label = move || format!("Minutes for {}", name.get());
    let min = *ITEM_MINUTES.start();
    let max = *ITEM_MINUTES.end();

    let change = move |event| {
        let typed = event_target_value(&event).parse::<u16>().ok();
        if let Some((item, typed)) = item.get_untracked().zip(typed) {
            set_minutes(open, item.id, typed.clamp(min, max));
        }
        // What was typed may have been out of range, or not a number.
        event_target::<web_sys::HtmlInputElement>(&event).set_value(&untrack(minutes));
    };

    view! {
        <label>
            <input
                type="number"
                data-set="minutes"
                min=min
                max=max
                aria-label=label
                prop:value=minutes
                on:change=change
            />
            " min"
        </label>
    }
}

fn set_minutes(open: OpenPlan, id: String, minutes: u16) {
    let original = open.full_meeting.read_untracked().original_agenda();
    let is_original = original.iter().any(|item| item.id == id && item.minutes == minutes);

    open.edit_meeting(|meeting| {
        if is_original {
            meeting.minutes.remove(&id);
        } else {
            meeting.minutes.insert(id, minutes);
        }
    });
}

/// Returns an agenda item's title, as plain text.
pub fn item_title(subject: &Subject, meeting: &Meeting) -> String {
    let title = match subject {
        Subject::Written(item) => return item.title.clone(),
        Subject::Chosen(ChosenItem::Demo(index)) => {
            return meeting.demos.get(*index).map(own_demo::title).unwrap_or_default();
        }
        Subject::Chosen(ChosenItem::Question(index)) => return own_question(meeting, *index),
        Subject::Chosen(ChosenItem::Discussion) if meeting.questions.is_empty() => {
            "Open discussion"
        }
        Subject::Chosen(ChosenItem::Discussion) => "The questions, hardest first",
        Subject::Chosen(ChosenItem::Designs) => "Everyone’s designs",
        Subject::Chosen(ChosenItem::Mock) => "Mock interviews in pairs",
    };
    title.to_owned()
}

/// Renders the links that an item needs, and a mock interview's pairs.
pub fn topic_details(meeting: &Meeting, topic: ChosenItem) -> AnyView {
    match topic {
        ChosenItem::Demo(index) => {
            meeting.demos.get(index).and_then(own_demo::missing_lab).into_any()
        }
        ChosenItem::Question(_) | ChosenItem::Discussion => ().into_any(),
        ChosenItem::Designs => view! { <p>{comparison_link(meeting)}</p> }.into_any(),
        ChosenItem::Mock => mock_details(meeting).into_any(),
    }
}

/// Renders the problem, the pairs, and each role's link, if this book has the problem.
fn mock_details(meeting: &Meeting) -> Option<AnyView> {
    let contents = expect_context::<Library>().contents;
    let card =
        contents.worked_designs.iter().find(|card| Some(&card.slug) == meeting.mock.as_ref())?;

    let pairs = meeting.pairs().into_iter().filter_map(|group| {
        let (candidate, interviewers) = group.split_last()?;
        let verb = if interviewers.len() == 1 { "interviews" } else { "interview" };
        Some(view! { <li>{format!("{} {verb} {candidate}", interviewers.join(" and "))}</li> })
    });
    let pairs = pairs.collect_view();

    // The partners follow these links on their own devices, so neither one's level may decide.
    let candidate = candidate_url(&card.slug, SHORT_MINUTES, Level::ASSUMED);
    let script = partner_url(&card.slug, SHORT_MINUTES, Level::ASSUMED);
    let view = view! {
        <p>{card.title.clone()}</p>
        <ul>{pairs}</ul>
        <p>
            <a href=candidate>"For the candidate"</a>
            " · "
            <a href=script>"For the interviewer"</a>
        </p>
    };
    Some(view.into_any())
}

/// Renders the leader's advice for an item that has no script.
pub fn item_notes(subject: &Subject) -> AnyView {
    let advice = match subject {
        Subject::Written(_) | Subject::Chosen(ChosenItem::Demo(_)) => return ().into_any(),
        Subject::Chosen(ChosenItem::Question(_) | ChosenItem::Discussion) => {
            "Give pairs two minutes, and have one pair answer aloud. Ask the others what they \
             would add."
        }
        Subject::Chosen(ChosenItem::Designs) => {
            "Import everyone’s answers before the meeting. Ask each author which failure they \
             designed for."
        }
        Subject::Chosen(ChosenItem::Mock) => {
            "Keep the last five minutes for feedback. The partners and their roles change each \
             week."
        }
    };
    view! { <p>{advice}</p> }.into_any()
}

/// Renders everything that the leader needs. It's collapsed, because it has the answers.
pub fn leader_notes(full_meeting: &FullMeeting) -> AnyView {
    let overview =
        full_meeting.week.as_ref().map(|week| view! { <HtmlBlock markup=week.notes.clone() /> });

    let items = full_meeting.agenda().into_iter().map(|item| {
        let title =
            format!("{} ({} min)", item_title(&item.subject, &full_meeting.meeting), item.minutes);
        let script = match own_demo::scripted(&item, &full_meeting.meeting) {
            Some(written) => {
                written.script.rounds().iter().map(round_notes).collect_view().into_any()
            }
            None => item_notes(&item.subject),
        };
        view! {
            <section>
                <h3>{title}</h3>
                {script}
            </section>
        }
    });
    let items = items.collect_view();
    let print = |_| drop(window().print());

    view! {
        <details class="fold group-step group-notes">
            <summary>"Notes for the leader, with the answers"</summary>
            <p>
                <button type="button" data-command="print" data-press="once" on:click=print>
                    "Print"
                </button>
            </p>
            {overview}
            {items}
        </details>
    }
    .into_any()
}

/// Collapses the [`leader_notes`].
pub fn close_leader_notes() {
    for notes in query::all(".group-notes") {
        let _ = notes.remove_attribute("open");
    }
}

/// Renders a question, its answer, and the advice on them.
fn round_notes(round: &Round) -> AnyView {
    view! {
        <div class="quote">{round::question(round)}</div>
        <div class="quote">{round::answer(round)}</div>
        <HtmlBlock markup=round.notes.clone() />
    }
    .into_any()
}
