//! The controls with which a leader changes a course or a meeting.

use leptos::ev::{Event, SubmitEvent};
use leptos::html::Select;
use leptos::prelude::*;

use super::dates::zone_for;
use super::editor::MAX_TEXT_CHARS;
use super::state::OpenPlan;
use crate::form;
use hb_book::{Activity, Courses};
use hb_components::dom::browser;
use hb_study::{Arrangement, Assignment, AssignmentKind, GroupPlan, Rearrange};

/// What the leader can add to a meeting's preparation.
const ASSIGNABLE: [AssignmentKind; 6] = [
    AssignmentKind::Chapter,
    AssignmentKind::Section,
    AssignmentKind::Lesson,
    AssignmentKind::Question,
    AssignmentKind::Design,
    AssignmentKind::Exercise,
];

/// A list that the leader can rearrange.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum List {
    /// The course's weeks.
    Weeks,
    /// The agenda of the meeting on screen.
    Agenda,
}

impl List {
    /// Returns the IDs to show, in order. The removed ones are shown only while they can be
    /// restored.
    pub fn shown_ids(self, open: OpenPlan) -> Vec<String> {
        let (arrangement, defaults) = self.read(open);
        if open.is_editing.get() { arrangement.all(&defaults) } else { arrangement.kept(&defaults) }
    }

    /// Returns the leader's changes, and the IDs in their original order.
    fn read(self, open: OpenPlan) -> (Arrangement, Vec<String>) {
        match self {
            Self::Weeks => open.plan.with(|plan| {
                let weeks =
                    plan.schedule().map(|plan| (plan.weeks.clone(), plan.course_weeks.clone()));
                weeks.unwrap_or_default()
            }),
            Self::Agenda => {
                open.session.with(|session| (session.meeting.agenda.clone(), session.item_ids()))
            }
        }
    }

    fn write(self, open: OpenPlan, arrangement: Arrangement) {
        match self {
            Self::Weeks => open.edit(|plan| {
                if let GroupPlan::Course(schedule) = plan {
                    schedule.weeks = arrangement;
                }
            }),
            Self::Agenda => open.edit_meeting(|meeting| meeting.agenda = arrangement),
        }
    }
}

/// The buttons that move, remove, and restore the entry of `list` with this `id` and `name`.
#[component]
pub fn RowControls(open: OpenPlan, list: List, id: String, name: Signal<String>) -> impl IntoView {
    let id = StoredValue::new(id);
    let state = Memo::new(move |_| list.read(open));
    let after = move |change: Rearrange| {
        state.with(|(arrangement, defaults)| arrangement.after(change, &id.read_value(), defaults))
    };

    let button = move |command: &'static str, change: Signal<Rearrange>| {
        let text = move || match change.get() {
            Rearrange::MoveUp => "Up",
            Rearrange::MoveDown => "Down",
            Rearrange::Remove => "Remove",
            Rearrange::Restore => "Restore",
        };
        let label = move || format!("{}: {}", text(), name.get());
        let is_disabled = move || after(change.get()).is_none().then_some("true");

        let apply = move |event: leptos::ev::MouseEvent| {
            if let Some(arrangement) = untrack(|| after(change.get())) {
                list.write(open, arrangement);
            }
            // Moving an element takes the focus away from it.
            if let Some(button) = browser::target(&event) {
                request_animation_frame(move || browser::focus(&button));
            }
        };

        view! {
            <button
                type="button"
                data-command=command
                aria-label=label
                aria-disabled=is_disabled
                on:click=apply
            >
                {text}
            </button>
        }
    };

    let toggle = Signal::derive(move || {
        let is_kept = state
            .with(|(arrangement, defaults)| arrangement.kept(defaults).contains(&id.read_value()));
        if is_kept { Rearrange::Remove } else { Rearrange::Restore }
    });
    (
        button("up", Signal::stored(Rearrange::MoveUp)),
        button("down", Signal::stored(Rearrange::MoveDown)),
        button("remove", toggle),
    )
}

/// What takes the place of the preparation while the leader edits.
#[component]
pub fn EditPanel(open: OpenPlan) -> impl IntoView {
    view! {
        <AssignForm open />
        <DetailsForm open />
    }
}

/// The menus that assign more for the meeting on screen, and the list of what the leader has
/// assigned.
#[component]
fn AssignForm(open: OpenPlan) -> impl IntoView {
    let kind = RwSignal::new(AssignmentKind::Chapter);
    let kinds = ASSIGNABLE.map(|kind| (format!("{kind:?}"), kind.label().to_owned())).to_vec();
    let selected_kind = Signal::derive(move || format!("{:?}", kind.get()));
    let set_kind = Callback::new(move |value: String| {
        if let Some(chosen) = ASSIGNABLE.into_iter().find(|kind| format!("{kind:?}") == value) {
            kind.set(chosen);
        }
    });

    let menu = NodeRef::<Select>::new();
    let choices = move || options(&open.courses.read_value(), kind.get());
    let assign = move |event: SubmitEvent| {
        event.prevent_default();
        let Some(assignment) =
            menu.get_untracked().and_then(|menu| Assignment::parse(&menu.value()))
        else {
            return;
        };
        if open.session.read_untracked().meeting.preparation().contains(&assignment) {
            open.status.set("This meeting already assigns that.".to_owned());
        } else {
            open.edit_meeting(|meeting| meeting.assign(assignment));
        }
    };

    let added = move || {
        let day = open.session.read().meeting.day.clone();
        let assigned = open.plan.get().meeting_mut(&day).map(|meeting| meeting.assigned());
        assigned.into_iter().flatten().map(|assignment| added_row(open, assignment)).collect_view()
    };

    view! {
        <form class="card group-assign" on:submit=assign>
            <h3>"Assign more for this meeting"</h3>
            {form::select("Kind", kinds, selected_kind, set_kind)}
            <label class="field">
                <span>"Title"</span>
                <select data-set="assignment" node_ref=menu>
                    {choices}
                </select>
            </label>
            <button type="submit" data-command="assign">
                "Assign"
            </button>
            <ul class="group-list" aria-live="polite">
                {added}
            </ul>
        </form>
    }
}

/// Renders an option for each activity of one kind. Sections and questions are grouped by chapter.
fn options(courses: &Courses, kind: AssignmentKind) -> AnyView {
    let activities: Vec<&Activity> =
        courses.activities.iter().filter(|activity| activity.assignment.kind == kind).collect();

    let option = |activity: &&Activity| {
        let text = format!("{} ({} min)", activity.title, activity.minutes);
        view! { <option value=activity.assignment.to_string()>{text}</option> }
    };
    let group = |activities: &[&Activity]| {
        let options = activities.iter().map(option).collect_view();
        match activities.first().and_then(|first| first.chapter.clone()) {
            Some(chapter) => view! { <optgroup label=chapter>{options}</optgroup> }.into_any(),
            None => options.into_any(),
        }
    };
    activities.chunk_by(|a, b| a.chapter == b.chapter).map(group).collect_view().into_any()
}

fn added_row(open: OpenPlan, assignment: Assignment) -> AnyView {
    let title =
        open.courses.read_value().activity(&assignment).map(|activity| activity.title.clone());
    let title = title.unwrap_or_else(|| assignment.id.clone());
    let text = format!("{}: {title}", assignment.kind.label());
    let label = format!("Remove: {title}");

    let remove = move |_| {
        // This button is about to be removed.
        browser::focus_selector("[data-command=assign]");
        open.edit_meeting(|meeting| meeting.unassign(&assignment));
    };

    view! {
        <li class="group-task">
            <span>{text}</span>
            <button type="button" data-command="unassign" aria-label=label on:click=remove>
                "Remove"
            </button>
        </li>
    }
    .into_any()
}

/// The time and the note, and a course's start date. A single meeting is saved under its date, so
/// it keeps it.
#[component]
fn DetailsForm(open: OpenPlan) -> impl IntoView {
    let start =
        Memo::new(move |_| open.plan.read().schedule().map(|schedule| schedule.start.clone()));
    let time = Memo::new(move |_| open.session.read().meeting.time.clone());
    let note = Memo::new(move |_| open.session.read().meeting.note.clone());

    let set_start = move |event: Event| {
        let day = event_target_value(&event);
        open.edit(|plan| {
            if let GroupPlan::Course(schedule) = plan {
                schedule.set_start(&day);
            }
        });
    };
    let set_time = move |event: Event| {
        let time = event_target_value(&event);
        let zone = zone_for(&time);
        open.edit(|plan| plan.set_time(time, zone));
    };
    let set_note = move |event: Event| open.edit(|plan| plan.set_note(event_target_value(&event)));

    let is_course = start.read_untracked().is_some();
    let start_field = is_course.then(|| {
        let value = move || start.get().unwrap_or_default();
        view! {
            <label class="field">
                <span>"Start date"</span>
                <input type="date" data-set="start" prop:value=value on:change=set_start />
            </label>
        }
    });

    view! {
        <section class="card">
            <h3>{if is_course { "For every meeting" } else { "Details" }}</h3>
            <div class="field-row">
                {start_field} <label class="field">
                    <span>"Time (optional)"</span>
                    <input type="time" data-set="start-time" prop:value=time on:change=set_time />
                </label>
            </div>
            <label class="field">
                <span>"Note, such as where to meet"</span>
                <input
                    type="text"
                    data-set="group-note"
                    maxlength=MAX_TEXT_CHARS
                    prop:value=note
                    on:change=set_note
                />
            </label>
        </section>
    }
}
