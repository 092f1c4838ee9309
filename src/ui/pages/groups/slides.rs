//! What each slide of a presented meeting shows.

use std::sync::Arc;

use leptos::prelude::*;

use super::agenda_view::{item_notes, item_title, topic_details};
use super::own_demo;
use super::preparation::{describe_time, outside_reading, summarize};
use super::round::{self, SceneFigure};
use super::state::OpenPlan;
use crate::shared::head::GROUP_TITLE;
use crate::shared::library::Library;
use crate::shared::markup::HtmlBlock;
use hb_book::{Courses, LiveScene, Markup, Round, word_count};
use hb_components::site::{clock, study_store};
use hb_study::groups::{
    AgendaItem, ChosenItem, FullMeeting, Meeting, Prompt, Slide, Subject, describe_missing,
};

/// The most words that fit on a slide in its usual type.
const MAX_LARGE_WORDS: usize = 80;

/// A meeting's slides, and what they draw on.
#[derive(PartialEq)]
pub struct Deck {
    pub slides: Vec<Slide>,
    full_meeting: FullMeeting,
    /// The meeting's place in its course, as in `Week 2 of 8`.
    week_label: Option<String>,
    /// The meeting after it.
    next: Option<FullMeeting>,
    courses: Arc<Courses>,
}

impl Deck {
    /// Returns the slides of the meeting with this [`Meeting::key`], or of the one on screen if the
    /// plan no longer has it.
    pub fn new(open: OpenPlan, key: &str) -> Self {
        let mut onward = open
            .full_meetings
            .get()
            .into_iter()
            .skip_while(|full_meeting| full_meeting.meeting.key != key);
        let full_meeting = onward.next().unwrap_or_else(|| open.full_meeting.get());
        let next = onward.next();

        let participants = study_store::with(|doc| doc.participants(&full_meeting.meeting.key));
        Self {
            slides: full_meeting.slides(&participants),
            week_label: open.week_label(&full_meeting),
            full_meeting,
            next,
            courses: open.courses.get_value(),
        }
    }
}

/// The parts of a slide.
struct Content {
    /// The small line above the title.
    label: String,
    title: String,
    body: AnyView,
    notes: Option<AnyView>,
    scene: Option<LiveScene>,
}

/// Whether a slide is before or after the room has answered.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Ask,
    Answer,
}

fn content(deck: &Deck, index: usize) -> Option<Content> {
    let meeting = &deck.full_meeting.meeting;
    Some(match deck.slides.get(index)? {
        Slide::Title => opening(deck),
        Slide::Ask(prompt) => item(meeting, prompt, Side::Ask),
        Slide::Answer(prompt) => item(meeting, prompt, Side::Answer),
        Slide::Vote(item, change) => Content {
            label: "Another vote".to_owned(),
            title: item_title(&item.subject, meeting),
            body: round_text(change, Side::Ask),
            notes: Some(block(&change.notes)),
            scene: change.scene.clone(),
        },
        Slide::Change(item, change) => Content {
            label: String::from(if change.ask.is_some() { "Answer" } else { "With a change" }),
            title: item_title(&item.subject, meeting),
            body: round_text(change, Side::Answer),
            notes: Some(block(&change.notes)),
            scene: change.answer_scene.clone(),
        },
        Slide::Closing => closing(deck),
    })
}

/// Renders a slide for the leader: its text, its notes, and the next slide, which has any answer.
pub fn speaker_view(deck: &Deck, index: usize) -> Option<AnyView> {
    let Content { label, title, body, notes, .. } = content(deck, index)?;
    let next = content(deck, index + 1).map(|next| {
        view! {
            <section class="card speaker-next">
                <p class="eyebrow">{format!("Next slide · {}", next.label)}</p>
                <h3>{next.title}</h3>
                {next.body}
            </section>
        }
    });

    let page = view! {
        <div class="speaker-page">
            <section class="card">
                <p class="eyebrow">{format!("On screen · {label}")}</p>
                <h2 tabindex="-1">{title}</h2>
                {body}
            </section>
            <div class="speaker-notes" role="note">
                {notes}
            </div>
            {next}
        </div>
    };
    Some(page.into_any())
}

/// Returns the run from whose cursor the slide at `index` plays, unless it opens paused.
fn plays_from(deck: &Deck, index: usize) -> Option<String> {
    match deck.slides.get(index)? {
        Slide::Answer(_) => Some(content(deck, index.checked_sub(1)?)?.scene?.run),
        Slide::Change(AgendaItem { subject: Subject::Written(item), .. }, change) => {
            item.script.plays_from(change)
        }
        _ => None,
    }
}

/// Renders a slide for the room.
pub fn view(deck: &Deck, index: usize) -> Option<AnyView> {
    let Content { label, title, body, scene, .. } = content(deck, index)?;
    let is_voting = matches!(deck.slides.get(index)?, Slide::Ask(_) | Slide::Vote(..));
    let has_scene = scene.is_some();

    let plays_from = plays_from(deck, index);
    let week = deck.full_meeting.week.as_ref().map_or("own", |week| &week.id);
    let id = format!("{week}-slide-{}", index + 1);
    let scene = scene.map(|scene| {
        view! { <SceneFigure scene plays_from id place="the slides" class="slide-scene" /> }
    });

    let slide = view! {
        <div class="slide" class:lab-layout=has_scene class:is-voting=is_voting>
            <div class="slide-text">
                <p class="eyebrow">{label}</p>
                <h2 tabindex="-1">{title}</h2>
                <div class="slide-body">{body}</div>
            </div>
            {scene}
        </div>
    };
    Some(slide.into_any())
}

/// Returns the title slide, which has the agenda.
fn opening(deck: &Deck) -> Content {
    let FullMeeting { meeting, week } = &deck.full_meeting;
    let date = describe_start(meeting);
    let label = deck.week_label.iter().chain(&date).cloned().collect::<Vec<_>>().join(" · ");
    let title = if meeting.title.trim().is_empty() { GROUP_TITLE } else { &meeting.title };

    let about = deck.full_meeting.about().map(|about| view! { <p>{about}</p> });
    let reading = outside_reading(deck.full_meeting.reading());
    let items = deck.full_meeting.agenda().into_iter().map(|item| {
        let details = format!(" · {}, {}\u{a0}min", item.subject.kind().label(), item.minutes);
        view! { <li>{item_title(&item.subject, meeting)}<span class="muted">{details}</span></li> }
    });
    let items = items.collect_view();

    Content {
        label,
        title: title.to_owned(),
        body: view! {
            {about}
            {reading}
            <ol class="slide-list">{items}</ol>
        }
        .into_any(),
        notes: week.as_ref().map(|week| block(&week.notes)),
        scene: None,
    }
}

/// Returns the last slide, which says what to prepare for the next meeting.
fn closing(deck: &Deck) -> Content {
    let Some(next) = &deck.next else {
        let text = "Agree on what to study next, when to meet, and who will lead.";
        return Content {
            label: "Before you go".to_owned(),
            title: "What’s next?".to_owned(),
            body: paragraph(text),
            notes: None,
            scene: None,
        };
    };

    let meeting = &next.meeting;
    let lines = summarize(&deck.courses, next).into_iter();
    let lines = lines.map(|line| view! { <li>{line}</li> }).collect_view();
    let time = describe_time(&meeting.preparation_cards(&deck.courses), next.reading());
    let time = format!("{time} The group’s link has the full list.");

    Content {
        label: format!("For {}", describe_start(meeting).as_deref().unwrap_or("the next meeting")),
        title: format!("Next: {}", meeting.title),
        body: view! {
            <ul class="slide-list">{lines}</ul>
            <p class="muted">{time}</p>
        }
        .into_any(),
        notes: None,
        scene: None,
    }
}

/// Returns the slide that asks about an agenda item, or the one that answers it.
fn item(meeting: &Meeting, prompt: &Prompt, side: Side) -> Content {
    let Prompt { item, question } = prompt;
    let scripted = own_demo::scripted(item, meeting).map(|written| written.script.first_round());
    let notes = Some(
        scripted.as_ref().map_or_else(|| item_notes(&item.subject), |round| block(&round.notes)),
    );

    let (body, scene) = match (question, scripted, &item.subject) {
        (Some(id), ..) => (interview_question(id, side), None),
        (None, Some(round), subject) => {
            let body = round_text(&round, side);
            // The leader's own question has nothing in bold for the answer to repeat.
            let is_own_answer = matches!(subject, Subject::Chosen(_)) && side == Side::Answer;
            let question = round.ask.filter(|_| is_own_answer).map(repeated);
            let scene = if side == Side::Ask { round.scene } else { round.answer_scene };
            ((question, body).into_any(), scene)
        }
        (None, None, Subject::Chosen(topic)) if *topic != ChosenItem::Discussion => {
            (topic_details(meeting, *topic), None)
        }
        (None, None, _) => (paragraph("What surprised you, and what is still unclear?"), None),
    };
    let label = match side {
        Side::Ask => format!("{} · {} min", item.subject.kind().label(), item.minutes),
        Side::Answer => "Answer".to_owned(),
    };

    Content { label, title: item_title(&item.subject, meeting), body, notes, scene }
}

/// Renders a question with its choices, or its answer with the right choice.
fn round_text(round: &Round, side: Side) -> AnyView {
    let ask = round.ask.as_ref();
    match side {
        Side::Ask => (ask.map(block), round.poll.as_ref().map(round::choices)).into_any(),
        Side::Answer => {
            (ask.and_then(reminder), round::correct_choice(round), block(&round.answer)).into_any()
        }
    }
}

/// Says when a meeting starts, unless it's only a preview.
fn describe_start(meeting: &Meeting) -> Option<String> {
    Some(meeting.start.as_ref()?.describe(&clock::reader_clock_untracked()))
}

/// Renders an interview question, or its short answer, once it has loaded.
fn interview_question(id: &str, side: Side) -> AnyView {
    let library = expect_context::<Library>();
    let id = id.to_owned();

    let content = move || {
        library.question_list().view(|question_list| {
            let card = question_list.questions.iter().find(|card| card.id == id);
            let Some(question) = card.and_then(|card| library.question(&card.chapter, &id)) else {
                return paragraph(&describe_missing("question", &id));
            };
            question.view(|question| match side {
                Side::Ask => block(&question.prompt),
                Side::Answer => {
                    (repeated(question.prompt.clone()), block(&question.short)).into_any()
                }
            })
        })
    };
    content.into_any()
}

/// Repeats the question in `ask` without its setup, if it has one in bold.
fn reminder(ask: &Markup) -> Option<AnyView> {
    let questions = bold_questions(ask.as_str());
    (!questions.is_empty()).then(|| repeated(Markup(Some(questions.join(" ")))))
}

fn bold_questions(html: &str) -> Vec<&str> {
    let bold = html.split("<strong>").filter_map(|part| part.split_once("</strong>"));
    bold.map(|(text, _)| text).filter(|text| text.contains('?')).collect()
}

/// Renders a question in small type, to go above its answer.
fn repeated(markup: Markup) -> AnyView {
    view! { <HtmlBlock markup class="slide-question" /> }.into_any()
}

fn block(markup: &Markup) -> AnyView {
    let is_long = markup.0.as_deref().is_some_and(|html| word_count(html) > MAX_LARGE_WORDS);
    let class = if is_long { "is-long" } else { "" };
    view! { <HtmlBlock markup=markup.clone() class /> }.into_any()
}

fn paragraph(text: &str) -> AnyView {
    view! { <p>{text.to_owned()}</p> }.into_any()
}

#[cfg(test)]
mod tests {
    use super::bold_questions;

    #[test]
    fn an_answer_repeats_only_the_question() {
        let ask = "<p>A <strong>zone</strong> fails. <strong>Can the rest keep up?</strong></p>";
        assert_eq!(bold_questions(ask), ["Can the rest keep up?"]);
    }
}
