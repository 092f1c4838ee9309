//! The form that starts an interview, and the list of earlier ones.

use leptos::prelude::*;
use leptos_router::hooks::use_query_map;

use super::{parse_level, parse_minutes};
use crate::shared::head::INTERVIEW_TITLE;
use crate::shared::library::Library;
use crate::shared::practice_nav::PracticeNav;
use crate::shared::{form, level};
use hb_book::{Level, PageCard};
use hb_components::dom::address;
use hb_components::dom::tab;
use hb_components::panels::share::{CopyState, CopyStatus};
use hb_components::site::{clock, study_store};
use hb_route::Route;
use hb_study::interviews::{
    Attempt, FULL_MINUTES, Flag, SHORT_MINUTES, attempt_url, candidate_url, interview_url,
    partner_url,
};
use hb_study::time::format_datetime;

/// The key in session storage of the choices in the form.
const CHOICES_KEY: &str = "interview choices";

/// The lengths to choose from, in minutes, and their labels.
const LENGTHS: [(u16, &str); 2] = [(FULL_MINUTES, "45 minutes"), (SHORT_MINUTES, "20 minutes")];

/// Renders the form, the link to the interviewer's script, and the reader's earlier interviews.
pub fn view() -> AnyView {
    let cards = StoredValue::new(expect_context::<Library>().contents.worked_designs.clone());
    let level = RwSignal::new(Level::ASSUMED);
    let minutes = RwSignal::new(FULL_MINUTES);
    let problem = RwSignal::new(String::new());
    let query = use_query_map();
    let is_hydrated = form::hydrated();
    let offered = StoredValue::new(String::new());

    // The query and the reader's progress are known only in the browser.
    Effect::new(move |_| {
        study_store::open();
        let query = query.get();
        problem.set(initial_problem(&cards.read_value(), query.get_str("problem")));
        minutes.set(parse_minutes(query.get_str("minutes")));
        level.set(untrack(level::get).unwrap_or(Level::ASSUMED));

        // The reader's own choices outlast a reload, but not a link that asks for others.
        offered.set_value(format!("{} {} ", problem.get_untracked(), minutes.get_untracked()));
        let saved = tab::read_text(CHOICES_KEY).unwrap_or_default();
        if let Some(choices) = saved.strip_prefix(&offered.get_value()) {
            let mut choices = choices.splitn(3, ' ');
            problem.set(initial_problem(&cards.read_value(), choices.next()));
            minutes.set(parse_minutes(choices.next()));
            level.set(parse_level(choices.next()));
        }
    });
    let remember = move |_| {
        let choices = format!("{} {} {}", problem.get(), minutes.get(), level.get().label());
        tab::write_text(CHOICES_KEY, &(offered.get_value() + &choices));
    };

    let options =
        cards.read_value().iter().map(|card| (card.slug.clone(), card.title.clone())).collect();
    let set_problem = Callback::new(move |slug: String| problem.set(slug));

    let is_repeat = move || is_hydrated.get() && has_attempt(&problem.read());
    let is_first_attempt = move || !is_repeat();
    let target = move || interview_url(&problem.read(), minutes.get());
    let start = move |_| {
        let problem = problem.get();
        tab::write_text(CHOICES_KEY, "");
        level::set(level.get());
        study_store::update(|doc, now| {
            doc.start_interview(&problem, level.get().label(), minutes.get(), now)
        });
    };

    let copied = CopyState::new();
    let script = move || partner_url(&problem.read(), minutes.get(), level.get());
    let candidate = move || candidate_url(&problem.read(), minutes.get(), level.get());
    let copy_script = move |_| copied.copy(address::site_url().unwrap_or_default() + &script());

    let earlier = move || {
        let cards = cards.read_value();
        let items: Vec<_> =
            cards.iter().filter(|_| is_hydrated.get()).flat_map(attempt_items).collect();
        (!items.is_empty()).then(|| {
            view! {
                <h2>"Your interviews"</h2>
                <ul class="link-rows" role="list">
                    {items}
                </ul>
            }
        })
    };

    view! {
        <div class="page practice">
            <h1 tabindex="-1">{INTERVIEW_TITLE}</h1>
            <PracticeNav current=Route::Interview />
            <p class="lead">
                "One design problem against the clock. You see the model answer and the rubric \
                 only at the end."
            </p>
            <p class="wasm-fallback">
                "The interview requires JavaScript and WebAssembly. Without them, pick a "
                <a href=Route::Designs.url()>"design problem"</a>
                ", and answer its prompt before you read on."
            </p>
            <div class="practice-columns needs-wasm">
                <div class="card setup" on:change=remember>
                    {form::select("Problem", options, problem.into(), set_problem)}
                    {level::choices(level)}
                    {form::choices("Length", LENGTHS, minutes)}
                    <p hidden=is_first_attempt>
                        "You have an interview on this problem already. Starting again keeps it."
                    </p>
                    <p class="row buttons">
                        <a class="button primary" hidden=is_first_attempt href=target>
                            "Open that interview"
                        </a>
                        <a
                            class="button"
                            class:primary=is_first_attempt
                            data-command="begin"
                            href=target
                            on:click=start
                        >
                            {move || if is_repeat() { "Start again" } else { "Start" }}
                        </a>
                    </p>
                </div>
                <div class="card">
                    <h2>"With a partner"</h2>
                    <p>
                        "Send them the script. It has what to say, the facts to reveal, and the \
                         rubric, so don’t read it yourself. Then continue as the candidate."
                    </p>
                    <p class="row buttons">
                        <button type="button" data-command="copy-script" on:click=copy_script>
                            "Copy the script’s link"
                        </button>
                        <a href=candidate>"I’m the candidate"</a>
                        <a href=script>"I’m the interviewer"</a>
                        <CopyStatus copied />
                    </p>
                </div>
            </div>
            {earlier}
        </div>
    }
    .into_any()
}

/// Returns whether the reader has started an interview on a problem, and subscribes to it.
fn has_attempt(slug: &str) -> bool {
    study_store::with(|doc| doc.latest_attempt(slug).is_some())
}

/// Returns the problem to select at first: the requested one, or else the first untried one.
fn initial_problem(cards: &[PageCard], requested_slug: Option<&str>) -> String {
    let requested = cards.iter().find(|card| Some(card.slug.as_str()) == requested_slug);
    let untried = || cards.iter().find(|card| !untrack(|| has_attempt(&card.slug)));

    let card = requested.or_else(untried).or(cards.first());
    card.map(|card| card.slug.clone()).unwrap_or_default()
}

/// Renders a link to each of the reader's interviews on a problem, latest first.
fn attempt_items(card: &PageCard) -> Vec<AnyView> {
    let item = |attempt: &Attempt<'_>| {
        let href = attempt_url(&attempt.id);
        let title = card.title.clone();
        let date = format_datetime(attempt.id.started_at, clock::local_time_untracked().utc_offset);
        let status = if attempt.is(Flag::Finished) {
            "See the debrief"
        } else {
            "In progress. Pick up where you left off"
        };
        view! {
            <li>
                <a href=href>
                    <strong>{title}</strong>
                    " "
                    <small>{date}</small>
                    " "
                    <small>{status}</small>
                </a>
            </li>
        }
        .into_any()
    };
    study_store::with(|doc| doc.attempts(&card.slug).iter().map(item).collect())
}
