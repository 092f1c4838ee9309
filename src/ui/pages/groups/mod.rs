//! The study group page, which shows a course, or a single meeting.
//!
//! One link has the dates and the leader's changes. Responses come back as links or files. There
//! are no accounts and no server: group data is part of the reader's progress and merges the same
//! way.

mod agenda_view;
pub mod calendar;
mod date_form;
mod editor;
mod export;
mod history;
mod import;
mod meeting_view;
mod notice;
mod offer;
mod own_demo;
mod own_groups;
mod preparation;
mod present;
mod question;
mod rearrange;
mod reschedule;
mod responses;
mod round;
mod sent_entries;
mod slides;
mod slideshow;
mod speaker;
mod start;
mod state;
mod undo;
mod week_preview;
mod weeks;

use std::sync::Arc;

use leptos::prelude::*;

use self::import::ImportPrompt;
use self::meeting_view::PlanView;
use self::offer::CourseOffer;
use self::state::{Group, Screen};
use crate::shared::form;
use crate::shared::head::{GROUP_TITLE, page_title};
use hb_components::dom::address;
use hb_components::site::navigation::notify_when_ready;
use hb_route::Route;
use hb_study::groups::{GroupPlan, Meeting};

/// The fragment that shows the book's courses to a reader who is already in a group.
const OFFER_ANCHOR: &str = "courses";

/// The page at `/group/`.
#[component]
pub fn GroupPage() -> impl IntoView {
    notify_when_ready(|| Some(page_title(GROUP_TITLE)));
    let group = Group::new();

    let screen = move || match group.screen.get() {
        Screen::Offer => view! { <CourseOffer group /> }.into_any(),
        Screen::Plan(source) => group.courses.get().view(|courses| {
            form::fresh_for(
                move || source.id(),
                move |_| view! { <PlanView group courses=Arc::clone(&courses) /> }.into_any(),
            )
        }),
        Screen::Waiting => group.courses.get().view(|_| ().into_any()),
        Screen::Responses(link) => view! { <ImportPrompt group link /> }.into_any(),
    };

    let shows_offer = Memo::new(move |_| group.screen.get() == Screen::Offer);
    let shows_plan = Memo::new(move |_| matches!(group.screen.get(), Screen::Plan(_)));
    let start = move |_| group.start_alone(Meeting::default());

    view! {
        <div class="list-page group">
            <h1 tabindex="-1">{GROUP_TITLE}</h1>
            <p class="wasm-fallback">
                "Starting a course or opening a group’s link requires JavaScript and WebAssembly. "
                "Without them, agree on dates and follow the weeks below."
            </p>
            {move || shows_plan.get().then(|| own_groups::tabs(group))}
            {move || group.notice.get().map(|notice| notice::view(group, notice))}
            {move || undo::discard_notice(group)}
            <div class="group-screen">{screen}</div>
            {move || (!shows_offer.get()).then(|| own_groups::cards(group))}
            <p class="row group-own needs-wasm">
                <Show when=move || !shows_offer.get()>
                    <a class="button" href=Route::Group.at(OFFER_ANCHOR)>
                        "Start another course"
                    </a>
                </Show>
                <button type="button" data-command="empty-meeting" data-press="once" on:click=start>
                    "Plan a meeting on another topic"
                </button>
            </p>
        </div>
    }
}

/// Returns the ID of a week's preview on the page.
#[must_use]
pub fn week_anchor(course: &str, week: &str) -> String {
    format!("{course}-{week}")
}

/// Returns the link to send to the group.
fn absolute_url(plan: &GroupPlan) -> String {
    address::site_url().unwrap_or_default() + &plan.url()
}
