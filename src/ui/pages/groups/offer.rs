//! The book's courses, for a reader to start. Each has a card for every week.
//!
//! The URL's fragment chooses the course or the week to show. Without JavaScript, the page shows
//! them all, and the same links scroll to them.

use std::sync::Arc;

use leptos::prelude::*;
use leptos_router::hooks::use_location;

use super::present::{Cover, Presentation};
use super::start::{FirstMeeting, ScheduleButton};
use super::state::{Group, OpenPlan};
use super::{OFFER_ANCHOR, own_groups, week_anchor, week_preview};
use crate::shared::library::{Library, LoadState, PageContent};
use crate::shared::markup::HtmlBlock;
use hb_book::{Course, Courses, ItemKind, Week};
use hb_components::dom::{focus, scroll};
use hb_components::kit::icon::Icon;
use hb_route::Route;
use hb_study::groups::{GroupPlan, Meeting};
use hb_theory::prose;

/// The course on screen, and the week of it that is open.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Place {
    course: String,
    week: Option<String>,
}

impl Place {
    /// Returns the place that `anchor` names, or else the first course.
    fn find(courses: &Courses, anchor: &str) -> Self {
        let named = courses.courses.iter().find_map(|course| {
            let week = course.weeks.iter().find(|week| week_anchor(&course.id, &week.id) == anchor);
            (week.is_some() || course.id == anchor).then_some((course, week))
        });
        let first = courses.courses.first().map(|course| (course, None));

        named.or(first).map_or_else(Self::default, |(course, week)| Self {
            course: course.id.clone(),
            week: week.map(|week| week.id.clone()),
        })
    }
}

/// Returns whether a URL's fragment is one of those that choose what this part of the page shows.
pub fn has_anchor(courses: &Courses, anchor: &str) -> bool {
    let place = Place::find(courses, anchor);
    anchor == OFFER_ANCHOR || anchor == place.course || place.week.is_some()
}

/// What the courses and their weeks share.
#[derive(Clone, Copy)]
struct Offer {
    group: Group,
    place: Memo<Place>,
    first_meeting: FirstMeeting,
    /// Set while the reader previews slides.
    cover: RwSignal<Option<Cover>>,
}

impl Offer {
    /// Returns whether the page shows this week of a course, or its cards if there is no week.
    fn shows(self, course: &Course, week: Option<&Week>) -> Memo<bool> {
        let own = Place { course: course.id.clone(), week: week.map(|week| week.id.clone()) };
        Memo::new(move |_| *self.place.read() == own)
    }
}

/// Every course that the reader can start.
#[component]
pub fn CourseOffer(group: Group) -> impl IntoView {
    let embedded = expect_context::<Library>().take_embedded(|content| match content {
        PageContent::Courses(outlines) => Some(Arc::new(outlines.clone())),
        _ => None,
    });

    move || {
        let courses = embedded.clone().map_or_else(|| group.courses.get(), LoadState::Ready);
        courses.view(|courses| offer_view(group, &courses))
    }
}

fn offer_view(group: Group, courses: &Arc<Courses>) -> AnyView {
    let place = follow_fragment(group, Arc::clone(courses));
    let offer =
        Offer { group, place, first_meeting: FirstMeeting::new(), cover: RwSignal::new(None) };

    let tabs = courses.courses.iter().map(|course| tab(offer, course)).collect_view();
    let overviews = courses.courses.iter().map(|course| overview(offer, courses, course));
    let overviews = overviews.collect_view();
    let previews = courses.courses.iter().map(|course| previews(offer, courses, course));
    let previews = previews.collect_view();
    let has_open_week = move || place.read().week.is_some();

    view! {
        <div class="course-offer">
            <div hidden=has_open_week>
                <p class="list-lead">
                    "Ready-made meetings with slides and live demos. Members need only a link."
                </p>
                // Below a course's weeks, a member's own meeting would look lost.
                {own_groups::cards(group)}
                <nav class="tabs" aria-label="Courses">
                    {tabs}
                </nav>
            </div>
            {overviews}
            {previews}
        </div>
        {slides(offer)}
    }
    .into_any()
}

/// Returns the place in the URL. The focus moves into a week that opens, and then back to its card.
fn follow_fragment(group: Group, courses: Arc<Courses>) -> Memo<Place> {
    let fragment = use_location().hash;
    let place = Memo::new(move |_| {
        let fragment = if group.is_hydrated.get() { fragment.get() } else { String::new() };
        Place::find(&courses, fragment.trim_start_matches('#'))
    });

    Effect::new(move |previous: Option<Option<String>>| {
        let Place { course, week } = place.get();
        let open = week.map(|week| week_anchor(&course, &week));

        let heading = open.as_ref().map(|anchor| format!("[id='{anchor}'] h2"));
        let card = previous.flatten().map(|anchor| format!(".card-grid [href$='#{anchor}']"));
        request_animation_frame(move || {
            if let Some(heading) = heading {
                scroll::to_top();
                focus::move_to_selector(&heading);
            } else if let Some(card) = card {
                focus::move_to_selector(&card);
            }
        });
        open
    });
    place
}

fn tab(offer: Offer, course: &Course) -> AnyView {
    let is_shown = offer.shows(course, None);
    let url = Route::Group.at(&course.id);
    view! {
        <a href=url aria-current=move || is_shown.get().then_some("true")>
            <span class="tab-name">{course.title.clone()}</span>
            <span class="tab-short-name">{course.short_title.clone()}</span>
        </a>
    }
    .into_any()
}

/// Renders a course's description, its buttons, and its weeks' cards.
fn overview(offer: Offer, courses: &Courses, course: &Course) -> AnyView {
    let is_shown = offer.shows(course, None);
    let cards = (1..).zip(&course.weeks).map(|(number, week)| card(courses, course, number, week));
    let cards = cards.collect_view();

    let id = course.id.clone();
    let buttons = move || {
        is_shown.get().then(|| {
            view! {
                {slides_button(offer, "")}
                <ScheduleButton
                    group=offer.group
                    course=id.clone()
                    first_meeting=offer.first_meeting
                />
            }
        })
    };

    view! {
        <section
            class="course-overview"
            id=course.id.clone()
            class:is-other=move || !is_shown.get()
        >
            <h2 tabindex="-1">{course.title.clone()}</h2>
            <div class="course-summary">
                <p>{course.description.clone()}</p>
                <div class="row buttons needs-wasm">{buttons}</div>
            </div>
            <ol class="card-grid" role="list">
                {cards}
            </ol>
        </section>
    }
    .into_any()
}

fn card(courses: &Courses, course: &Course, number: usize, week: &Week) -> AnyView {
    let anchor = week_anchor(&course.id, &week.id);
    let url = Route::Group.at(&anchor);
    let picture = courses.pictures.get(&anchor).cloned().unwrap_or_default();

    view! {
        <li>
            <a href=url>
                <HtmlBlock markup=picture class="card-picture" />
                <div class="card-text">
                    <span class="eyebrow">{format!("Week {number}")}</span>
                    <strong>{week.title.clone()}</strong>
                    <small>{describe_contents(week)}</small>
                </div>
            </a>
        </li>
    }
    .into_any()
}

/// Describes a week as in `2 demos · 2 exercises · needs Redis`.
fn describe_contents(week: &Week) -> String {
    let kinds = [
        (ItemKind::Demo, "demo"),
        (ItemKind::Discussion, "discussion"),
        (ItemKind::GroupExercise, "exercise"),
    ];
    let counts = kinds.into_iter().filter_map(|(kind, noun)| {
        let count = week.items.iter().filter(|item| item.kind == kind).count();
        (count > 0).then(|| prose::count(count, noun))
    });
    let needs = week.needs.as_ref().map(|software| format!("needs {software}"));

    // A line breaks only between the parts.
    let parts = counts.chain(needs).map(|part| part.replace(' ', "\u{a0}"));
    parts.collect::<Vec<_>>().join("\u{a0}· ")
}

/// Renders what each of a course's cards opens.
fn previews(offer: Offer, courses: &Courses, course: &Course) -> AnyView {
    let preview = |(number, week): (usize, &Week)| {
        let is_shown = offer.shows(course, Some(week));
        let anchor = week_anchor(&course.id, &week.id);
        let course_url = Route::Group.at(&course.id);
        let buttons = move || is_shown.get().then(|| week_buttons(offer));

        view! {
            <section class="week-preview" id=anchor class:is-other=move || !is_shown.get()>
                <a class="button quiet" href=course_url data-icon=Icon::ChevronLeft.name()>
                    {course.title.clone()}
                </a>
                <header class="group-head">
                    <h2 tabindex="-1">{format!("Week {number}: {}", week.title)}</h2>
                    <p>{week.about.clone()}</p>
                </header>
                <div class="row buttons needs-wasm">{buttons}</div>
                {week_preview::view(courses, week)}
            </section>
        }
        .into_any()
    };
    (1..).zip(&course.weeks).map(preview).collect_view().into_any()
}

fn week_buttons(offer: Offer) -> AnyView {
    let start_alone = move |_| {
        let Place { course, week } = offer.place.get_untracked();
        let template = week.map(|week| (course, week));
        offer.group.start_alone(Meeting {
            template,
            start: offer.first_meeting.get(),
            ..Meeting::default()
        });
    };
    view! {
        {slides_button(offer, "primary")}
        <button type="button" data-command="alone" data-press="once" on:click=start_alone>
            "Use this meeting alone"
        </button>
    }
    .into_any()
}

fn slides_button(offer: Offer, class: &'static str) -> AnyView {
    let present = move |_| {
        let Place { course, week } = offer.place.get_untracked();
        offer.group.chosen.set(week.map(|week| GroupPlan::preview(&course).week_key(&week)));
        offer.cover.set(Some(Cover::Slides));
    };
    view! {
        <button
            type="button"
            class=class
            data-command="present"
            data-icon=Icon::Play.name()
            on:click=present
        >
            "Preview the slides"
        </button>
    }
    .into_any()
}

/// Presents the course on screen when the reader asks. The page has only its outline, so this waits
/// for the rest.
fn slides(offer: Offer) -> AnyView {
    let Offer { group, place, cover, .. } = offer;
    let course = Memo::new(move |_| place.read().course.clone());

    let content = move || {
        if !group.is_hydrated.get() {
            return None;
        }
        let courses = group.courses.get();
        let is_ready = matches!(courses, LoadState::Ready(_));
        (is_ready || cover.read().is_some()).then(|| {
            courses.view(|courses| {
                let open = OpenPlan::preview(group, courses, &course.get());
                open.map(|open| view! { <Presentation open cover /> }).into_any()
            })
        })
    };
    content.into_any()
}
