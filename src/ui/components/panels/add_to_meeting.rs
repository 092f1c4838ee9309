//! Adds a run or a question to the agenda of a meeting that the reader chooses.

use leptos::ev::SubmitEvent;
use leptos::html::Select;
use leptos::prelude::*;

use crate::dom::focus;
use crate::site::{clock, groups, study_store};
use hb_study::groups::{Addition, GroupPlan, Meeting, ReaderClock, Refusal};

/// What became of the last addition.
#[derive(Clone)]
enum Outcome {
    /// It's on the agenda of the meeting with this key, in the plan at this URL.
    Added { meeting: String, url: String },
    /// It will go with the reader's answers for the meeting with this key, in the plan at this URL.
    Attached { meeting: String, url: String },
    /// It isn't, for this reason.
    Refused(String),
}

/// Renders the button that opens and closes the [`form`].
pub fn button(is_open: RwSignal<bool>, class: &'static str) -> AnyView {
    view! {
        <button
            type="button"
            class=class
            data-command="add-to-meeting"
            aria-expanded=move || is_open.get().to_string()
            on:click=move |_| is_open.update(|is_open| *is_open = !*is_open)
        >
            "Add to meeting"
        </button>
    }
    .into_any()
}

/// Asks which meeting to add something to. `addition` returns it, unless a link can't hold it.
///
/// If it's the notebook's `entry` with that ID, and the reader doesn't lead the meeting, it goes
/// with their answers instead.
pub fn form(addition: Callback<(), Option<Addition>>, entry: Option<String>) -> AnyView {
    let choices = Memo::new(move |_| {
        let clock = clock::reader_clock_untracked();
        let coming = study_store::with(|doc| doc.coming_meetings(&clock));
        let choice = |(plan, meeting): &(GroupPlan, Meeting)| {
            (meeting.key.clone(), describe(plan, meeting, &clock))
        };
        Vec::from_iter(coming.iter().map(choice))
    });
    let first = choices.read_untracked().first().map(|(key, _)| key.clone());
    let chosen = RwSignal::new(first.unwrap_or_default());
    let options = move || {
        let new = (String::new(), "A new meeting".to_owned());
        let option = |(key, text): (String, String)| {
            let value = key.clone();
            view! {
                <option value=value prop:selected=move || *chosen.read() == key>
                    {text}
                </option>
            }
        };
        choices.get().into_iter().chain([new]).map(option).collect_view()
    };

    let menu = NodeRef::<Select>::new();
    Effect::new(move |_| menu.get().map(|menu| focus::move_to(&menu)));

    let as_member = Memo::new(move |_| {
        let entry = entry.clone()?;
        study_store::with(|doc| {
            let (plan, _) = doc.find_meeting(&chosen.read())?;
            (!doc.leads(&plan)).then(|| (entry, plan.url()))
        })
    });
    let label = move || {
        if as_member.read().is_some() { "Send it with my answers" } else { "Add to its agenda" }
    };

    let outcome = RwSignal::new(None);
    let choose = move |event| {
        chosen.set(event_target_value(&event));
        outcome.set(None);
    };
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        if let Some((entry, url)) = as_member.get_untracked() {
            let meeting = chosen.get_untracked();
            study_store::update(|doc, now| doc.set_sent(&meeting, &entry, true, now));
            return outcome.set(Some(Outcome::Attached { meeting, url }));
        }

        let addition = addition.run(()).ok_or(Refusal::LinkTooLong);
        outcome.set(Some(match addition.and_then(|item| add(&chosen.get_untracked(), item)) {
            Ok((plan, meeting)) => {
                chosen.set(meeting.clone());
                Outcome::Added { meeting, url: plan.url() }
            }
            Err(refusal) => Outcome::Refused(refusal.to_string()),
        }));
    };

    view! {
        <form class="add-to-meeting" on:submit=submit>
            <label class="field">
                <span>"Which meeting?"</span>
                <select data-set="meeting" node_ref=menu on:change=choose>
                    {options}
                </select>
            </label>
            <button type="submit" data-command="add-to-agenda" data-press="once">
                {label}
            </button>
            <p role="status">{move || outcome.get().map(outcome_view)}</p>
        </form>
    }
    .into_any()
}

/// Names a meeting as in `Sagas · Thu, January 14, 2027 · Platform team`.
fn describe(plan: &GroupPlan, meeting: &Meeting, clock: &ReaderClock) -> String {
    let when = meeting.start.as_ref().map(|start| start.describe_briefly(clock));
    let group = plan.schedule().map(|_| plan.name());
    Vec::from_iter([plan.title_of(meeting), when, group].into_iter().flatten()).join(" · ")
}

/// Adds to the meeting with this key, or else to a new one. Returns its plan and its key.
fn add(key: &str, addition: Addition) -> Result<(GroupPlan, String), Refusal> {
    let saved = study_store::with_untracked(|doc| doc.find_meeting(key));
    let (plan, key) = saved.map(|(plan, meeting)| (plan, meeting.key)).unwrap_or_else(|| {
        let plan = groups::plan_alone(Meeting::default());
        let key = plan.id.clone();
        (plan, key)
    });

    let mut changed = plan.clone();
    if let Some(meeting) = changed.meeting_mut(&key) {
        meeting.add(addition)?;
    }
    Ok((groups::save_revision(&plan, changed)?, key))
}

fn outcome_view(outcome: Outcome) -> AnyView {
    let (message, meeting, url) = match outcome {
        Outcome::Refused(reason) => return reason.into_any(),
        Outcome::Added { meeting, url } => ("Added. Members need its new link. ", meeting, url),
        Outcome::Attached { meeting, url } => {
            ("It will be included when you send your answers. ", meeting, url)
        }
    };
    view! {
        {message}
        <a href=url on:click=move |_| groups::choose_meeting(&meeting)>
            "Open the meeting"
        </a>
    }
    .into_any()
}
