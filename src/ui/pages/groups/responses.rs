//! Compares the members' responses, showing each person's progress and the weakest questions.

use leptos::prelude::*;

use super::import::ImportForm;
use super::sent_entries;
use super::state::Group;
use crate::shared::challenges::challenge_title;
use crate::shared::grades::grade_label;
use crate::shared::library::{Library, LoadState};
use crate::shared::markup::HtmlBlock;
use hb_components::dom::focus;
use hb_components::site::design_url::comparison_url;
use hb_components::site::study_store;
use hb_components::widgets::data_table::DataTable;
use hb_route::ActivityKind;
use hb_study::groups::{Meeting, Participant, rank_by_weakness};
use hb_study::{Document, Grade};

/// The form for the members' responses and the tables of them, collapsed by default.
#[component]
pub fn GroupResponses(group: Group, meeting: Meeting) -> impl IntoView {
    let meeting = StoredValue::new(meeting);
    let key = meeting.read_value().key.clone();
    let participants = Memo::new(move |_| {
        study_store::with(|doc| {
            // A member has their own response, and nothing to compare it with.
            let participants = doc.participants(&meeting.read_value().key);
            let has_others = participants.iter().any(|participant| !doc.is_me(participant));
            if has_others { participants } else { Vec::new() }
        })
    });
    let removed = RwSignal::new(None::<Removed>);

    let heading = move || match participants.with(Vec::len) {
        0 => "Collect the members’ answers".to_owned(),
        count => format!("Compare the answers from {}", format_people_count(count)),
    };
    let tables = move || {
        let participants = participants.get();
        (!participants.is_empty()).then(|| {
            let meeting = meeting.get_value().with_answered_questions(&participants);
            view! {
                {progress_table(&meeting, &participants, removed)}
                {designs(&meeting, &participants)}
                {sent_entries::received(&participants)}
                {weak_questions(&meeting, &participants)}
            }
        })
    };

    view! {
        <details class="fold group-step" data-part="lead">
            <summary>{heading}</summary>
            <ImportForm group meeting=key />
            <p class="row" role="status">
                {move || removed.get().map(|row| undo_removal(row, removed))}
            </p>
            {tables}
        </details>
    }
}

/// A row that the leader has removed.
#[derive(Clone)]
struct Removed {
    name: String,
    response: Document,
}

fn undo_removal(row: Removed, removed: RwSignal<Option<Removed>>) -> AnyView {
    let undo = move |_| {
        focus::move_to_selector("[data-part=lead] > summary");
        study_store::update(|doc, _| doc.import_responses(&row.response).0);
        removed.set(None);
    };
    view! {
        {format!("Removed the answers from {}.", row.name)}
        <button type="button" data-command="undo-remove-row" on:click=undo>
            "Undo"
        </button>
    }
    .into_any()
}

fn remove_button(
    meeting: &str,
    participant: &Participant,
    removed: RwSignal<Option<Removed>>,
) -> AnyView {
    let label = format!("Remove: {}", participant.name);
    let meeting = meeting.to_owned();
    let participant = participant.clone();

    let remove = move |_| {
        let (delta, response) =
            study_store::with_untracked(|doc| doc.remove_response(&meeting, &participant));
        removed.set(Some(Removed { name: participant.name.clone(), response }));
        study_store::update(|_, _| delta);
        request_animation_frame(|| focus::move_to_selector("[data-command=undo-remove-row]"));
    };
    view! {
        <button
            type="button"
            class="quiet"
            data-command="remove-row"
            data-press="once"
            aria-label=label
            on:click=remove
        >
            "Remove"
        </button>
    }
    .into_any()
}

fn format_people_count(count: usize) -> String {
    match count {
        1 => "1 person".to_owned(),
        count => format!("{count} people"),
    }
}

/// Renders a table of each participant's progress.
fn progress_table(
    meeting: &Meeting,
    participants: &[Participant],
    removed: RwSignal<Option<Removed>>,
) -> impl IntoView + use<> {
    // The other columns count the questions, and responses don't say how far an exercise got.
    let mut assignments = meeting.preparation();
    assignments.retain(|assignment| {
        !matches!(assignment.kind, ActivityKind::Question | ActivityKind::CodingExercise)
    });

    let rows = participants.iter().map(|participant| {
        let count = |expected: Grade| {
            let grades = meeting.questions.iter().map(|question| participant.grade(question));
            grades.filter(|grade| *grade == Some(expected)).count()
        };
        let done = assignments.iter().filter(|assignment| participant.done.contains(assignment));
        let prepared = format!("{} of {}", done.count(), assignments.len());

        view! {
            <tr>
                <th scope="row">{participant.name.clone()}</th>
                <td>{prepared}</td>
                <td>{count(Grade::Known)}</td>
                <td>{count(Grade::Hard)}</td>
                <td>{count(Grade::Missed)}</td>
                <td>{remove_button(&meeting.key, participant, removed)}</td>
            </tr>
        }
    });
    let rows = rows.collect_view();

    let columns = &["Name", "Prepared", "Correct", "Partly correct", "To review", "Row"];
    view! {
        <h3>"Group progress"</h3>
        <DataTable label="Group progress" columns=columns>
            {rows}
        </DataTable>
    }
}

/// Lists who has sent a design, with a link to the comparison.
fn designs(meeting: &Meeting, participants: &[Participant]) -> Option<AnyView> {
    let id = meeting.challenge.as_ref()?;
    let link = comparison_link(meeting)?;

    let authors = participants.iter().filter(|participant| participant.designs.contains_key(id));
    let names: Vec<_> = authors.map(|author| author.name.as_str()).collect();
    let text = if names.is_empty() {
        "No one has sent a design yet.".into_any()
    } else {
        (format!("From {}. ", names.join(", ")), link).into_any()
    };

    Some(
        view! {
            <h3>"Designs"</h3>
            <p>{text}</p>
        }
        .into_any(),
    )
}

/// Links to the table of everyone's designs, if this book has the meeting's challenge.
pub fn comparison_link(meeting: &Meeting) -> Option<AnyView> {
    let id = meeting.challenge.as_ref()?;
    let title = challenge_title(&expect_context::<Library>().contents, id)?;
    let url = comparison_url(id, &meeting.key);
    Some(view! { <a href=url>"Compare designs: "{title}</a> }.into_any())
}

/// Renders the questions, weakest first, with everyone's answers.
fn weak_questions(meeting: &Meeting, participants: &[Participant]) -> Option<AnyView> {
    if meeting.questions.is_empty() {
        return None;
    }

    let order = rank_by_weakness(meeting, participants).into_iter();
    let questions = order.filter_map(|(index, _)| meeting.questions.get(index));
    let items = questions.map(|question| question_replies(question, participants)).collect_view();

    Some(
        view! {
            <h3>"Questions, weakest first"</h3>
            {items}
        }
        .into_any(),
    )
}

/// Renders a question, which opens to show each participant's answer and grade.
fn question_replies(question: &str, participants: &[Participant]) -> impl IntoView + use<> {
    let title = question_prompt(question);
    let summary = grade_summary(question, participants);

    let replies = participants.iter().filter_map(|participant| {
        let reply = participant.answers.get(question)?;
        let name = participant.name.clone();
        let grade = reply.grade.map_or("", grade_label);
        let text = reply.text.clone();
        Some(view! {
            <dt>{name}" "<span class="muted">{grade}</span></dt>
            <dd class="written">{text}</dd>
        })
    });
    let replies = replies.collect_view();

    view! {
        <details class="fold group-question">
            <summary>{title}" "<span class="muted">{summary}</span></summary>
            <dl>{replies}</dl>
        </details>
    }
}

/// Formats a summary such as `2 to review, 1 partly correct, 1 ungraded`.
fn grade_summary(question: &str, participants: &[Participant]) -> String {
    let count = |expected| {
        let grades = participants.iter().map(|participant| participant.grade(question));
        grades.filter(|grade| *grade == expected).count()
    };
    let totals = [
        (count(Some(Grade::Missed)), grade_label(Grade::Missed)),
        (count(Some(Grade::Hard)), grade_label(Grade::Hard)),
        (count(None), "ungraded"),
    ];

    let parts = totals.into_iter().filter(|(count, _)| *count > 0);
    let parts: Vec<_> = parts.map(|(count, label)| format!("{count} {label}")).collect();
    if parts.is_empty() { "all correct".to_owned() } else { parts.join(", ") }
}

/// Renders a question in full, or its ID until the question list loads.
fn question_prompt(id: &str) -> AnyView {
    let library = expect_context::<Library>();
    let id = id.to_owned();

    let prompt = move || {
        let card = match library.question_list() {
            LoadState::Ready(question_list) => {
                question_list.questions.iter().find(|card| card.id == id).cloned()
            }
            _ => None,
        };
        card.map_or_else(
            || id.clone().into_any(),
            |card| view! { <HtmlBlock markup=card.prompt class="group-prompt" /> }.into_any(),
        )
    };
    prompt.into_any()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn summarizes_grades() {
        assert_eq!(grade_summary("late", &[Participant::default()]), "1 ungraded");
        assert_eq!(grade_summary("late", &[]), "all correct");
    }
}
