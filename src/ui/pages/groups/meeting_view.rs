//! A course or a single meeting: what to prepare, the agenda, the other weeks, and the members'
//! responses.

use std::sync::Arc;

use leptos::html::Details;
use leptos::prelude::*;

use super::agenda_view::{Agenda, leader_notes};
use super::editor::MeetingEditor;
use super::export::ExportResponses;
use super::preparation::{other_answers, preparation};
use super::present::{Cover, Presentation};
use super::reschedule::RescheduleButtons;
use super::responses::GroupResponses;
use super::state::{Group, Notice, OpenPlan};
use super::undo::UndoButton;
use super::weeks::Weeks;
use super::{absolute_url, calendar, own_demo, round};
use hb_book::Courses;
use hb_components::dom::focus;
use hb_components::panels::share::CopyStatus;
use hb_components::site::{clock, study_store};
use hb_study::groups::FullMeeting;

/// The plan that the page shows, at one of its meetings.
#[component]
pub fn PlanView(group: Group, courses: Arc<Courses>) -> impl IntoView {
    let open = OpenPlan::new(group, courses)?;
    Effect::new(move |_| {
        if let Some(message) = group.arrival_message.try_update_value(Option::take).flatten() {
            open.status.set(message);
        }
    });
    Effect::new(move |_| untrack(|| return_to_demo(open)));
    let is_course = open.plan.read_untracked().schedule().is_some();

    Some((untrack(|| checked_meeting(open, is_course)), open.is_saved.then(|| leave(open))))
}

fn checked_meeting(open: OpenPlan, is_course: bool) -> AnyView {
    // A course in the reader's progress can come from a book with other courses.
    let checked = open.plan.read_untracked().check(&open.courses.read_value());
    match checked {
        Ok(_) => meeting(open, is_course),
        Err(error) => view! {
            <p class="notice storage-status" role="alert">
                {error}
            </p>
        }
        .into_any(),
    }
}

/// Scrolls to the question whose demo the reader left for its lab, if they did.
fn return_to_demo(open: OpenPlan) {
    let full_meeting = open.full_meeting.read_untracked();
    let agenda = full_meeting.agenda().into_iter();
    let mut scripts = agenda.filter_map(|item| own_demo::scripted(&item, &full_meeting.meeting));
    let left = scripts.find_map(|script| round::left_round(&script, 0));
    let must_choose = matches!(*open.group.notice.read(), Some(Notice::Diverged(_)));

    if let Some(id) = left.filter(|_| !must_choose) {
        // The folds around it render their content after this effect.
        request_animation_frame(move || focus::go_to_id(&id));
    }
}

fn meeting(open: OpenPlan, is_course: bool) -> AnyView {
    // On the day of the meeting, members come for its prompts and demos.
    let is_agenda_first = Memo::new(move |_| {
        let clock = clock::reader_clock();
        let start = open.full_meeting.read().meeting.start.clone();
        let is_on = start.is_some_and(|start| {
            start.for_reader(&clock).day <= clock.today() && !start.is_over(&clock)
        });
        is_on && !open.group.is_editing.get()
    });
    let before = move || {
        if open.group.is_editing.get() {
            view! { <MeetingEditor open /> }.into_any()
        } else {
            preparation(&open.courses.read_value(), &open.full_meeting.read())
        }
    };
    let column = move |is_first: bool| {
        if is_first == is_agenda_first.get() {
            view! { <Agenda open /> }.into_any()
        } else {
            before.into_any()
        }
    };
    let responses = move || {
        let meeting = open.full_meeting.read().meeting.clone();
        view! {
            <ExportResponses meeting=meeting.clone() courses=open.courses />
            <GroupResponses group=open.group meeting />
        }
    };

    view! {
        {header(open)}
        <Tools open />
        {move || outdated_edits(open)}
        <div class="group-columns">
            <div>{move || column(true)}</div>
            <div>{move || column(false)} {is_course.then(|| view! { <Weeks open /> })}</div>
        </div>
        {move || leader_notes(&open.full_meeting.read())}
        {responses}
        {move || other_answers(&open.courses.get_value(), &open.full_meetings.get())}
    }
    .into_any()
}

/// Lists the edits in a link that was made for an earlier version of the course.
fn outdated_edits(open: OpenPlan) -> Option<AnyView> {
    let weeks: Vec<_> =
        open.full_meetings.read().iter().filter_map(FullMeeting::describe_outdated_edits).collect();
    if weeks.is_empty() {
        return None;
    }
    let weeks = weeks.into_iter().map(|text| view! { <li>{text}</li> }).collect_view();

    // A member's edit would conflict with the leader's next link.
    let leads = study_store::with(|doc| doc.leads(&open.plan.read()));
    let is_read_only = !open.is_saved || !(leads || open.group.is_editing.get());
    let clear = move |_| {
        focus::move_to_selector("[data-command=copy-link]");
        open.edit(|plan| plan.drop_outdated_edits(&open.courses.read_value()));
    };

    let view = view! {
        <div class="notice storage-status group-notice" data-part="outdated" role="status">
            <p>
                "The course has been revised. Your group’s dates and its own items are the same, \
                 but these edits no longer apply, because their agenda items are gone:"
            </p>
            <ul>{weeks}</ul>
            <button type="button" data-command="drop-outdated" hidden=is_read_only on:click=clear>
                "Remove them from the link"
            </button>
        </div>
    };
    Some(view.into_any())
}

/// Renders the meeting's title, date, goal, and note.
fn header(open: OpenPlan) -> AnyView {
    let week = move || {
        let label = open.week_label(&open.full_meeting.get())?;
        Some(view! { <p class="eyebrow">{format!("{label} · {}", open.plan.read().name())}</p> })
    };
    let title = move || {
        let meeting = &open.full_meeting.read().meeting;
        let start = meeting.start.as_ref().filter(|_| meeting.title.trim().is_empty());
        start.map_or_else(|| meeting.title.clone(), |start| start.describe(&clock::reader_clock()))
    };
    let when = move || {
        let meeting = &open.full_meeting.read().meeting;
        let start = meeting.start.as_ref()?;
        let clock = clock::reader_clock();

        let countdown = start.countdown(&clock);
        if meeting.title.trim().is_empty() {
            Some(countdown)
        } else {
            Some(format!("{} · {countdown}", start.describe(&clock)))
        }
    };
    let about = move || {
        let about = open.full_meeting.read().about();
        about.map(|about| view! { <p>{about}</p> })
    };
    let note = move || {
        let note = open.full_meeting.read().meeting.note.clone();
        // The note is saved when a press leaves its field. Showing it then would move the button.
        let is_shown = !note.is_empty() && !open.group.is_editing.get();
        is_shown.then(|| view! { <p class="written">{with_links(&note)}</p> })
    };

    view! {
        <header class="group-head">
            {week} <h2 tabindex="-1">{title}</h2> <p class="group-when">{when}</p> {about} {note}
        </header>
    }
    .into_any()
}

/// The buttons that present, export, edit, and share the plan.
#[component]
fn Tools(open: OpenPlan) -> impl IntoView {
    let is_editing = open.group.is_editing;

    let cover = RwSignal::new(None);
    let present = move |_| cover.set(Some(Cover::Slides));

    let export = move |_| {
        let plan = open.plan.get_untracked();
        let link = absolute_url(&plan);
        let courses = open.courses.get_value();
        let offset = clock::reader_clock_untracked().offset;
        let ics = calendar::to_ics(&courses, &plan, &link, clock::now(), offset);
        open.status.set(crate::shared::calendar::download("study-group.ics", &ics));
    };

    let start_alone = move |_| {
        let key = open.full_meeting.read_untracked().meeting.key.clone();
        let mut meetings = open.plan.get_untracked().meetings().into_iter();
        if let Some(meeting) = meetings.find(|meeting| meeting.key == key) {
            open.group.start_alone(meeting);
        }
    };
    let is_course = open.plan.read_untracked().schedule().is_some();
    let is_saved_course = open.is_saved && is_course;
    let hides_alone = move || !is_saved_course || is_editing.get();

    let toggle_editing = move |_| {
        open.status.set(String::new());
        is_editing.update(|is_editing| *is_editing = !*is_editing);
    };
    let edit_label = move || if is_editing.get() { "Done" } else { "Edit" };
    let copy = move |_| open.group.copy_link(&open.plan.get_untracked());
    let (copy_label, confirmation) = if is_course {
        ("Copy course link", "Copied the link to the whole course. Send it to your group.")
    } else {
        ("Copy meeting link", "Copied the link to this meeting. Send it to your group.")
    };
    let copy_status = move || view! { <CopyStatus copied=open.group.copied confirmation /> };
    let reminder = move || {
        let plan = open.plan.get();
        let is_needed = open.is_saved && study_store::with(|doc| doc.needs_new_link(&plan));
        is_needed.then_some("Members need this version’s link to see your changes.")
    };

    // A damaged link must not be passed on as a complete one.
    let is_damaged = !open.is_saved;
    let hides_calendar = move || is_damaged || is_editing.get();

    view! {
        <div class="row buttons group-tools" class:is-editing=move || is_editing.get()>
            <button
                type="button"
                data-command="calendar"
                data-press="once"
                hidden=hides_calendar
                on:click=export
            >
                "Add to calendar"
            </button>
            <button type="button" data-command="copy-link" hidden=is_damaged on:click=copy>
                {copy_label}
            </button>
            {move || (!is_editing.get()).then(copy_status)}
            <LeaderTools open>
                <button type="button" data-command="present" hidden=is_editing on:click=present>
                    "Present"
                </button>
                <button
                    type="button"
                    data-command="edit"
                    data-press="once"
                    hidden=is_damaged
                    on:click=toggle_editing
                >
                    {edit_label}
                </button>
                <UndoButton open />
                <RescheduleButtons open />
                <button
                    type="button"
                    data-command="alone"
                    data-press="once"
                    hidden=hides_alone
                    on:click=start_alone
                >
                    "Use this meeting alone"
                </button>
            </LeaderTools>
            // While the buttons share a row, a message between them would move Done.
            {move || is_editing.get().then(copy_status)}
            <strong class="group-reminder" role="status">
                {reminder}
            </strong>
            <span role="status">{open.status}</span>
        </div>
        <Presentation open cover />
    }
}

/// Collapses the leader's buttons for a member. Anyone can open them, since a group may take turns.
#[component]
fn LeaderTools(open: OpenPlan, children: Children) -> impl IntoView {
    let is_leading = Memo::new(move |_| {
        open.group.is_editing.get() || study_store::with(|doc| doc.leads(&open.plan.read()))
    });

    // Nothing closes it but the member, whose focus may be inside when they stop editing.
    let fold = NodeRef::<Details>::new();
    Effect::new(move |_| {
        if let Some(fold) = fold.get().filter(|_| is_leading.get()) {
            fold.set_open(true);
        }
    });

    view! {
        <details class="fold group-lead" node_ref=fold open=is_leading.get_untracked()>
            <summary hidden=is_leading>"For the leader"</summary>
            <div class="row">{children()}</div>
        </details>
    }
}

fn leave(open: OpenPlan) -> AnyView {
    let leave = move |_| open.group.leave(&open.plan.get_untracked());
    view! {
        <details class="fold group-step">
            <summary>"Leave this group"</summary>
            <p>
                "Your progress stays. To come back to these dates and changes, you’ll need the \
                 latest link."
            </p>
            <button type="button" data-command="leave-group" data-press="once" on:click=leave>
                "Leave the group"
            </button>
        </details>
    }
    .into_any()
}

/// Renders plain text, with each `https://` address as a link that shows where it leads.
fn with_links(text: &str) -> AnyView {
    let word = |word: &str| {
        let url = word.trim_end().trim_end_matches(['.', ',', ';', ')']);
        let url_len = if url.starts_with("https://") { url.len() } else { 0 };
        let (url, rest) = word.split_at(url_len);

        let link = (!url.is_empty()).then(|| {
            view! {
                <a href=url.to_owned() rel="external noreferrer">
                    {url.to_owned()}
                </a>
            }
        });
        (link, rest.to_owned())
    };
    text.split_inclusive(char::is_whitespace).map(word).collect_view().into_any()
}
