//! The study group page.
//!
//! One link lists what to read, try, and answer before a meeting. Responses come back as links or
//! files and determine the agenda. There are no accounts and no server: group data is part of the
//! reader's progress and merges the same way.

mod agenda_view;
mod back_link;
mod editor;
mod export;
mod meeting_view;
mod question;
mod responses;
mod suggestions;

use leptos::prelude::*;
use leptos_router::hooks::use_location;

pub use back_link::BackToMeeting;

use super::head::page_title;
use super::practice::PracticeNav;
use hb_components::dom::{browser, url_codec};
use hb_components::site::navigation::notify_when_ready;
use hb_components::site::run_url::normalize;
use hb_components::site::study_store;
use hb_study::{Meeting, format_day, parse_iso_date, weekday};

/// The page title.
pub const TITLE: &str = "Study group";
/// The page URL, relative to the site root.
pub const URL: &str = "group/";
/// The prefix of a URL fragment that encodes a meeting.
pub const FRAGMENT_PREFIX: &str = "meeting=";

/// The view selected by the URL fragment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum GroupRoute {
    /// No meeting or responses, so the meeting editor is shown.
    #[default]
    Landing,
    /// A meeting, with any warnings from parsing its link.
    Meeting(Box<Meeting>, Vec<String>),
    /// A participant's responses.
    Responses(String),
    /// An unusable link, with an error message.
    Invalid(String),
}

impl GroupRoute {
    fn from_fragment(fragment: &str) -> Self {
        let fragment = normalize(fragment);
        if let Some(text) = fragment.strip_prefix(FRAGMENT_PREFIX) {
            return match Meeting::parse(text) {
                Ok((meeting, warnings)) => Self::Meeting(Box::new(meeting), warnings),
                Err(error) => Self::Invalid(error),
            };
        }
        match fragment.starts_with(url_codec::FRAGMENT_PREFIX) {
            true => Self::Responses(fragment),
            false => Self::Landing,
        }
    }
}

/// The page at `/group/`.
#[component]
pub fn GroupPage() -> impl IntoView {
    notify_when_ready(|| Some(page_title(TITLE)));
    let fragment = use_location().hash;
    let route = RwSignal::new(GroupRoute::Landing);
    // There is no URL fragment during SSR.
    Effect::new(move |_| {
        study_store::open();
        let next = GroupRoute::from_fragment(&fragment.get());
        if let GroupRoute::Meeting(meeting, warnings) = &next
            // A damaged link must not replace the saved meeting or pass for a complete one later.
            && warnings.is_empty()
        {
            back_link::remember(meeting);
            study_store::update(|doc, now| doc.save_meeting(meeting, now));
        }
        if route.with_untracked(|prev| *prev != next) {
            route.set(next);
        }
    });
    view! {
        <div class="page practice group">
            <PracticeNav current=URL />
            <h1 tabindex="-1">{TITLE}</h1>
            <p class="wasm-fallback">
                "Planning a meeting or opening a meeting link requires JavaScript and WebAssembly. Without them, "
                "agree on some chapters and pick questions from the "<a href=super::bank::URL>"list of questions"</a>"."
            </p>
            <div class="needs-wasm">
                {move || match route.get() {
                    GroupRoute::Landing => view! { <GroupLanding /> }.into_any(),
                    GroupRoute::Meeting(meeting, warnings) => view! { <meeting_view::MeetingView meeting=*meeting warnings /> }.into_any(),
                    GroupRoute::Responses(link) => view! { <responses::ImportPrompt link /> }.into_any(),
                    GroupRoute::Invalid(error) => view! { <InvalidLink error /> }.into_any(),
                }}
            </div>
        </div>
    }
}

/// The meeting editor and the list of saved meetings.
#[component]
fn GroupLanding() -> impl IntoView {
    let saved_meetings = move || {
        let meetings = study_store::with(hb_study::Document::meetings).into_iter();
        let items = meetings.map(|meeting| {
            view! { <li><a href=meeting_url(&meeting)><strong>{meeting.title.clone()}</strong>" "{format_meeting_time(&meeting)}</a></li> }
        });
        let items: Vec<_> = items.collect();
        (!items.is_empty())
            .then(|| view! { <h2>"Your meetings"</h2> <ul class="link-cards">{items}</ul> })
    };
    view! {
        <p class="lead">"Share one link with the agenda and what to prepare."</p>
        <editor::MeetingEditor />
        {saved_meetings}
    }
}

#[component]
fn InvalidLink(error: String) -> impl IntoView {
    view! {
        <p class="storage-status" role="alert">{error}</p>
        <p><a href=URL>"Plan your own meeting"</a></p>
    }
}

/// Returns a meeting's URL, relative to the site root.
fn meeting_url(meeting: &Meeting) -> String {
    format!("{URL}#{FRAGMENT_PREFIX}{}", meeting.to_text())
}

/// Returns a meeting's absolute URL.
fn absolute_meeting_url(meeting: &Meeting) -> String {
    let site = browser::site_url().unwrap_or_default();
    format!("{site}{}", meeting_url(meeting))
}

/// Formats a date as in `Thursday, January 14, 2027`.
fn format_meeting_date(day: &str) -> String {
    parse_iso_date(day)
        .map_or_else(|| day.to_owned(), |day| format!("{}, {}", weekday(day), format_day(day)))
}

/// Formats a meeting's date and any time, as in `Thursday, January 14, 2027, 6:30 p.m. Eastern
/// Standard Time`.
fn format_meeting_time(meeting: &Meeting) -> String {
    let time = meeting.time.split_once(':').and_then(|(hour, minute)| {
        let hour: u8 = hour.parse().ok()?;
        let half = if hour < 12 { "a.m." } else { "p.m." };
        let text = format!(", {}:{minute} {half} {}", (hour + 11) % 12 + 1, meeting.zone);
        Some(text.trim_end().to_owned())
    });
    format_meeting_date(&meeting.day) + &time.unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_route_from_fragment() {
        assert_eq!(GroupRoute::from_fragment(""), GroupRoute::Landing);
        assert_eq!(GroupRoute::from_fragment("#main"), GroupRoute::Landing);
        let meeting = GroupRoute::from_fragment("#meeting=1/2027-01-14/read=caching/end");
        assert!(matches!(meeting, GroupRoute::Meeting(_, warnings) if warnings.is_empty()));
        assert!(matches!(GroupRoute::from_fragment("#meeting=x"), GroupRoute::Invalid(_)));
        assert!(matches!(GroupRoute::from_fragment("#with=eJw"), GroupRoute::Responses(_)));
    }

    #[test]
    fn meeting_date_includes_weekday() {
        for (time, zone, expected) in
            [("", "UTC", ""), ("00:05", "", ", 12:05 a.m."), ("18:30", "UTC", ", 6:30 p.m. UTC")]
        {
            let meeting = Meeting {
                day: "2027-01-14".to_owned(),
                time: time.to_owned(),
                zone: zone.to_owned(),
                ..Meeting::default()
            };
            assert_eq!(
                format_meeting_time(&meeting),
                format!("Thursday, January 14, 2027{expected}")
            );
        }
    }
}
