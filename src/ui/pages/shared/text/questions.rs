//! Renders a chapter's interview questions, with the answers collapsed.

use maud::{Markup as Html, html};

use super::raw_html;
use crate::shared::notebook_entry;
use crate::shared::{report, self_grade};
use hb_book::{Markup, Question, QuestionKind};
use hb_components::site::run_url::WatchMode;
use hb_route::Route;
use hb_sim::capitalize;
use hb_study::practice::drill_setup_url;

/// Renders all of a chapter's questions, or nothing if there are none. `page` is the chapter's URL.
pub fn section(questions: &[Question], slug: &str, page: &str) -> Html {
    html! {
        @if !questions.is_empty() {
            section.questions style={ "--items:" (questions.len()) } {
                h2 id="questions" {
                    a.anchor href={ (page) "#questions" } { "Interview questions" }
                }
                p.muted {
                    "Answer out loud, then expand to check. "
                    a.practice-chapter href=(drill_setup_url(slug)) {
                        "Practice this chapter"
                    }
                }
                @for question in questions { (collapsed_question(question)) }
            }
        }
    }
}

fn collapsed_question(question: &Question) -> Html {
    html! {
        details.question.content id=(question.id) {
            summary {
                div { (raw_html(&question.prompt)) }
                small { (capitalize(question.level.label())) }
            }
            (full_answer(question, Placement::Chapter))
            p {
                a.muted href=(Route::Question(&question.id)) {
                    "Open this question with follow-up answers"
                }
            }
        }
    }
}

/// Renders the complete answer, with its figure, as block-level HTML.
#[must_use]
pub fn answer(question: &Question) -> Markup {
    Markup(Some(full_answer(question, Placement::Alone).into_string()))
}

/// Renders what the drill shows below its comparison, which has the short answer.
///
/// The full answer is collapsed. The run opens in a new tab so the page's state isn't lost.
#[must_use]
pub fn practice_answer(question: &Question) -> Markup {
    let html = html! {
        div.answer data-answer-to=(question.id) {
            (raw_html(&question.figure))
            (raw_html(&question.table))
            @if !question.mistakes.is_empty() {
                h3 { "Common mistakes" }
                (raw_html(&question.mistakes))
            }
            h3 { "Follow-up questions" }
            (follow_ups(question))
            @if !question.full.is_empty() {
                details.fold { summary { "Full answer" } (raw_html(&question.full)) }
            }
            @if let Some(url) = &question.demo {
                @let url = WatchMode::Until.append_to(url);
                p { a.run-link href=(url) target="_blank" { "See it in the lab" } }
            }
            (report::button(&Route::Question(&question.id).url()))
        }
    };
    Markup(Some(html.into_string()))
}

fn follow_ups(question: &Question) -> Html {
    html! {
        @for follow_up in &question.follow_ups {
            details.fold {
                summary { (raw_html(&follow_up.prompt)) }
                p { (raw_html(&follow_up.answer)) }
            }
        }
    }
}

/// Where an answer appears.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Placement {
    /// Among all of a chapter's questions. To keep the page small, it has no figure, and its
    /// follow-ups have no answers.
    Chapter,
    /// Where the reader has asked for this one answer.
    Alone,
}

fn full_answer(question: &Question, placement: Placement) -> Html {
    let has_figure = placement == Placement::Alone && !question.figure.is_empty();

    html! {
        div.answer data-answer-to=(question.id) {
            @if question.kind != QuestionKind::Core { h3 { "Short answer" } }
            div.answer-summary {
                div { (raw_html(&question.short)) }
                @if has_figure { div.answer-figure { (raw_html(&question.figure)) } }
                (raw_html(&question.table))
            }
            @for (heading, text) in question.details() {
                h3 { (heading) }
                (raw_html(text))
            }
            h3 { "Follow-up questions" }
            @match placement {
                Placement::Alone => (follow_ups(question)),
                Placement::Chapter => ul {
                    @for follow_up in &question.follow_ups { li { (raw_html(&follow_up.prompt)) } }
                },
            }
            (links(question))
            (self_grade::buttons(&question.id))
        }
    }
}

/// Renders the links from an answer to more on its topic.
fn links(question: &Question) -> Html {
    html! {
        @if !question.related.is_empty() {
            h3 { "Related scenarios" }
            ul.answer-related.link-row {
                @for (id, title) in &question.related {
                    li { a href=(Route::Question(id)) { (title) } }
                }
            }
        }
        p.answer-links.link-row {
            @if let Some(url) = &question.demo {
                a.run-link href=(WatchMode::Until.append_to(url)) { "See it in the lab" }
            }
            @if let Some(url) = &question.section_url { a href=(url) { "Read the section" } }
            (notebook_entry::add_note_button())
            (report::button(&Route::Question(&question.id).url()))
        }
    }
}
