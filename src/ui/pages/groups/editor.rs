//! The forms with which a leader changes a meeting, whether it stands alone or is part of a course.

use leptos::ev::SubmitEvent;
use leptos::html::Select;
use leptos::prelude::*;

use super::agenda_view::item_title;
use super::date_form::DateForm;
use super::own_demo;
use super::state::OpenPlan;
use crate::shared::challenges::challenges;
use crate::shared::form;
use crate::shared::library::Library;
use hb_book::{Courses, ItemKind, PageCard};
use hb_components::dom::focus;
use hb_components::dom::tab;
use hb_components::site::run_url::lab_id;
use hb_route::{Activity, ActivityKind};
use hb_study::groups::{Addition, Demo, Meeting, format_assignment, parse_assignment};

/// The most characters in a title, a note, a question, or an answer.
const MAX_TEXT_CHARS: usize = 300;

/// What takes the place of the preparation while the leader edits.
#[component]
pub fn MeetingEditor(open: OpenPlan) -> impl IntoView {
    let title = text_field(
        open,
        "Title",
        "title",
        Memo::new(move |_| open.full_meeting.read().meeting.title.clone()),
        Callback::new(move |title| open.edit_meeting(|meeting| meeting.title = title)),
    );
    let reading = text_field(
        open,
        "Outside reading, such as another book’s chapter",
        "reading",
        Memo::new(move |_| open.full_meeting.read().reading().to_owned()),
        Callback::new(move |text| open.edit_meeting(|meeting| meeting.reading = Some(text))),
    );

    view! {
        <DateForm open />
        <section class="card">
            <h3>"Add to the agenda"</h3>
            <QuestionForm open />
            <DemoForm open />
        </section>
        <section class="card">
            <h3>"Title and preparation"</h3>
            {title}
            {reading}
            <AssignForm open />
        </section>
        <DesignForm open />
    }
}

/// Renders a field for one line of text, which is saved when the leader leaves it. If they leave
/// the page instead, it's saved when they return.
pub fn text_field(
    open: OpenPlan,
    label: &'static str,
    name: &str,
    value: Memo<String>,
    set: Callback<String>,
) -> AnyView {
    let name = StoredValue::new(name.to_owned());

    // The saved text tells apart fields with one name, and expires a draft if it changes.
    let key = move || {
        let saved = value.try_get_untracked()?;
        Some(open.draft_name(&format!("{}/{saved}", name.try_get_value()?)))
    };
    let keep = move |event| {
        if let Some(key) = key() {
            // Empty text would remove the draft. The space is trimmed again.
            tab::write_text(&key, &format!("{} ", event_target_value(&event)));
        }
    };
    let take_draft = move || tab::take_text(&key()?);
    Effect::new(move |_| {
        if let Some(draft) = take_draft() {
            untrack(|| set.run(draft.trim().to_owned()));
        }
    });

    let save = move |event| {
        take_draft();
        set.try_run(event_target_value(&event).trim().to_owned());

        // The edit may have been refused.
        if let Some(saved) = value.try_get_untracked() {
            event_target::<web_sys::HtmlInputElement>(&event).set_value(&saved);
        }
    };

    let input = form::field_showing(value.into());
    view! {
        <label class="field">
            <span>{label}</span>
            <input
                type="text"
                data-set=name.get_value()
                maxlength=MAX_TEXT_CHARS
                node_ref=input
                on:input=keep
                on:change=save
            />
        </label>
    }
    .into_any()
}

/// Adds one of the leader's own questions to the agenda.
#[component]
fn QuestionForm(open: OpenPlan) -> impl IntoView {
    let text = tab::draft("own-question");
    let input = form::field_showing(text.into());
    let add = move |event: SubmitEvent| {
        event.prevent_default();
        let question = text.read_untracked().trim().to_owned();

        open.try_edit_meeting(|meeting| meeting.add(Addition::Question(question)));
        if open.confirm("Your question is on the agenda.") {
            text.set(String::new());
        }
    };

    view! {
        <form class="group-form" autocomplete="off" on:submit=add>
            <label class="field">
                <span>"Your own question for the group"</span>
                <input
                    type="text"
                    data-set="question"
                    required
                    pattern=r".*\S.*"
                    maxlength=MAX_TEXT_CHARS
                    node_ref=input
                    on:input=move |event| text.set(event_target_value(&event))
                />
            </label>
            <button type="submit" data-command="add-question" data-press="once">
                "Add the question"
            </button>
        </form>
    }
}

/// Adds a lab's scenario or a pasted run to the agenda, at its end or in place of another demo.
#[component]
fn DemoForm(open: OpenPlan) -> impl IntoView {
    let contents = StoredValue::new(expect_context::<Library>().contents);
    let scenario = tab::draft("demo-scenario");
    let link = tab::draft("demo-link");
    let replaced = tab::draft("demo-place");

    let link_field = form::field_showing(link.into());
    let set_link = move |event| link.set(event_target_value(&event));

    let scenarios = open.courses.with_value(|courses| scenario_options(courses));
    let choose = move |event| scenario.set(event_target_value(&event));
    let has_scenario = move || !scenario.read().is_empty();

    let places = Memo::new(move |_| {
        let full_meeting = open.full_meeting.read();
        let agenda = full_meeting.agenda().into_iter();
        let demos = agenda.filter(|item| item.subject.kind() == ItemKind::Demo).map(|item| {
            (item.id, format!("Replace “{}”", item_title(&item.subject, &full_meeting.meeting)))
        });
        [(String::new(), "Add at the end".to_owned())].into_iter().chain(demos).collect::<Vec<_>>()
    });
    let set_place = Callback::new(move |id| replaced.set(id));
    // The demo that was chosen may be gone, or belong to another meeting.
    let selected = Signal::derive(move || {
        let listed = places.get().into_iter().find(|(id, _)| *id == *replaced.read());
        listed.map(|(id, _)| id).unwrap_or_default()
    });
    let place =
        move || form::select("Add it, or replace a demo", places.get(), selected, set_place);

    let add = move |event: SubmitEvent| {
        event.prevent_default();
        let pasted = || own_demo::parse_link(&link.read_untracked(), &contents.read_value());
        let demo = match Demo::from_run(&scenario.read_untracked()).map_or_else(pasted, Ok) {
            Ok(demo) => demo,
            Err(problem) => return open.status.set(problem.to_owned()),
        };

        let full_meeting = open.full_meeting.get_untracked();
        let place = Some(selected.get_untracked()).filter(|id| !id.is_empty());
        open.try_edit_meeting(|meeting| full_meeting.add_demo(meeting, demo, place.as_deref()));
        if open.confirm("The demo is on the agenda, where you can give it a title and an answer.") {
            scenario.set(String::new());
            link.set(String::new());
            replaced.set(String::new());
        }
    };

    view! {
        <form class="group-form" data-part="demo" autocomplete="off" on:submit=add>
            <label class="field">
                <span>"A demo from any lab"</span>
                <select data-set="scenario" prop:value=scenario on:change=choose>
                    <option value="">"Choose one, or paste a link"</option>
                    {scenarios}
                </select>
            </label>
            <div hidden=has_scenario>
                <label class="field">
                    <span>"Or a link from a lab’s “Share”"</span>
                    <input type="text" data-set="run" node_ref=link_field on:input=set_link />
                </label>
            </div>
            <div data-part="place">{place}</div>
            <button type="submit" data-command="add-demo" data-press="once">
                "Add the demo"
            </button>
        </form>
    }
}

/// The preparation for the meeting on screen, and the menus that assign more.
#[component]
fn AssignForm(open: OpenPlan) -> impl IntoView {
    let kind = RwSignal::new(ActivityKind::Chapter);
    let kinds =
        listed_kinds().map(|kind| (kind.label().to_owned(), kind.label().to_owned())).collect();
    let selected_kind = Signal::derive(move || kind.get().label().to_owned());
    let set_kind = Callback::new(move |value: String| {
        if let Some(chosen) = listed_kinds().find(|kind| kind.label() == value) {
            kind.set(chosen);
        }
    });

    let menu = NodeRef::<Select>::new();
    let choices = move || activity_options(&open.courses.read_value(), kind.get());
    let assign = move |event: SubmitEvent| {
        event.prevent_default();
        let Some(assignment) =
            menu.get_untracked().and_then(|menu| parse_assignment(&menu.value()))
        else {
            return;
        };
        if open.full_meeting.read_untracked().meeting.preparation().contains(&assignment) {
            open.status.set("This meeting already assigns that.".to_owned());
        } else {
            open.edit_meeting(|meeting| meeting.assign(assignment));
            open.confirm("Assigned.");
        }
    };

    let assigned = Memo::new(move |_| open.full_meeting.read().meeting.assigned());
    let row = move |assignment| assigned_row(open, assignment);

    view! {
        <ul class="group-list" role="list">
            {move || assigned.get().into_iter().map(row).collect_view()}
        </ul>
        <form class="group-form" on:submit=assign>
            {form::select("More to prepare", kinds, selected_kind, set_kind)}
            <label class="field">
                <span>"Which one"</span>
                <select data-set="assignment" node_ref=menu>
                    {choices}
                </select>
            </label>
            <button type="submit" data-command="assign" data-press="once">
                "Assign"
            </button>
        </form>
    }
}

/// Iterates over what the menu can assign. A design challenge has a field of its own.
fn listed_kinds() -> impl Iterator<Item = ActivityKind> {
    let kinds = ActivityKind::ALL.iter().copied();
    kinds.filter(|&kind| kind.is_assignable() && kind != ActivityKind::DesignChallenge)
}

fn assigned_row(open: OpenPlan, assignment: Activity) -> AnyView {
    let title = open.courses.read_value().card(&assignment).map(|card| card.title.clone());
    let title = title.unwrap_or_else(|| assignment.id.clone());
    let text = format!("{}: {title}", assignment.kind.label());
    let label = format!("Remove: {title}");

    let remove = move |_| {
        // This button is about to be removed.
        focus::move_to_selector("[data-command=assign]");
        open.edit_meeting(|meeting| meeting.unassign(&assignment));
    };

    view! {
        <li class="group-task">
            <span>{text}</span>
            <button
                type="button"
                data-command="unassign"
                data-press="once"
                aria-label=label
                on:click=remove
            >
                "Remove"
            </button>
        </li>
    }
    .into_any()
}

/// An option in a long menu.
struct Choice {
    /// What it's listed under.
    heading: Option<String>,
    value: String,
    text: String,
}

/// Renders an option for each activity of one kind. Sections and questions are grouped by chapter.
fn activity_options(courses: &Courses, kind: ActivityKind) -> AnyView {
    let activities = courses.activities.iter().filter(|card| card.activity.kind == kind);
    let choices = activities.map(|card| Choice {
        heading: card.chapter.clone(),
        value: format_assignment(&card.activity),
        text: format!("{} ({} min)", card.title, card.minutes),
    });
    options(&choices.collect::<Vec<_>>())
}

/// Renders an option for each scenario, grouped by lab.
fn scenario_options(courses: &Courses) -> AnyView {
    let choices = courses.scenarios.iter().map(|scenario| Choice {
        heading: lab_id(&scenario.run).map(own_demo::lab_title),
        value: scenario.run.clone(),
        text: scenario.name.clone(),
    });
    options(&choices.collect::<Vec<_>>())
}

fn options(choices: &[Choice]) -> AnyView {
    let option = |Choice { value, text, .. }: &Choice| {
        view! { <option value=value.clone()>{text.clone()}</option> }
    };
    let group = |choices: &[Choice]| {
        let options = choices.iter().map(option).collect_view();
        match choices.first().and_then(|first| first.heading.clone()) {
            Some(heading) => view! { <optgroup label=heading>{options}</optgroup> }.into_any(),
            None => options.into_any(),
        }
    };
    choices.chunk_by(|a, b| a.heading == b.heading).map(group).collect_view().into_any()
}

/// The design challenge, and the mock interviews in pairs.
#[component]
fn DesignForm(open: OpenPlan) -> impl IntoView {
    let contents = expect_context::<Library>().contents;
    let challenge = page_menu(
        open,
        "A challenge to attempt, and to compare when you meet",
        &challenges(&contents).cloned().collect::<Vec<_>>(),
        |meeting| &mut meeting.challenge,
    );
    let mock = page_menu(
        open,
        "A problem for 20-minute interviews in pairs",
        &contents.worked_designs,
        |meeting| &mut meeting.mock,
    );
    let members = text_field(
        open,
        "Members to pair, separated by commas",
        "members",
        Memo::new(move |_| open.full_meeting.read().meeting.members.join(", ")),
        Callback::new(move |text: String| {
            let names = text.split(',').map(str::trim).filter(|name| !name.is_empty());
            open.edit_meeting(|meeting| meeting.members = names.map(str::to_owned).collect());
        }),
    );

    view! {
        <details class="fold group-step">
            <summary>"Design practice"</summary>
            <div data-part="challenge">{challenge}</div>
            <div data-part="mock">{mock}</div>
            {members}
        </details>
    }
}

/// Renders a menu that sets a meeting's `slug` to that of one of these pages, or to none.
fn page_menu(
    open: OpenPlan,
    label: &'static str,
    pages: &[PageCard],
    slug: fn(&mut Meeting) -> &mut Option<String>,
) -> AnyView {
    let pages = pages.iter().map(|page| (page.slug.clone(), page.title.clone()));
    let options = [(String::new(), "None".to_owned())].into_iter().chain(pages).collect();

    let selected =
        Memo::new(move |_| slug(&mut open.full_meeting.get().meeting).take().unwrap_or_default());
    let set = Callback::new(move |chosen: String| {
        open.edit_meeting(|meeting| *slug(meeting) = (!chosen.is_empty()).then_some(chosen));
    });
    form::select(label, options, selected.into(), set)
}
