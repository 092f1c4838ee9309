//! A leader's own demo, in the form of the book's, and the fields that reword it.

use leptos::prelude::*;
use maud::html;

use super::editor::text_field;
use super::state::OpenPlan;
use crate::shared::library::{Library, LoadState};
use hb_book::{Contents, ItemKind, LiveScene, Markup, PageCard, Script, WeekItem};
use hb_components::site::run_url::extract_run;
use hb_route::Route;
use hb_study::groups::{AgendaItem, ChosenItem, Demo, Meeting, Subject, describe_missing};

const DEFAULT_QUESTION: &str = "What will happen next?";
const DEFAULT_ANSWER: &str = "Watch how the run ends. Which setting would change that?";
const NOTES: &str =
    "Take a vote before the next slide. Then change one setting at a time, and ask again.";

/// Returns an agenda item's script, if it's one of the book's items or a demo of one of its labs.
pub fn scripted(item: &AgendaItem, meeting: &Meeting) -> Option<WeekItem> {
    let demo = match &item.subject {
        Subject::Written(written) => return Some((**written).clone()),
        Subject::Chosen(ChosenItem::Demo(index)) => meeting.demos.get(*index)?,
        Subject::Chosen(_) => return None,
    };
    lab_card(demo.lab())?;

    let text = |own: &str, default: &str| {
        let text = if own.is_empty() { default } else { own };
        html! { p { (text) } }.into_string()
    };
    let lesson = html! {
        @if demo.is_lesson() { p { a href=(Route::Lesson(demo.lab())) { "Open the lesson" } } }
    };
    let scene = |run: String| LiveScene {
        lab: demo.lab().to_owned(),
        run,
        visualization: demo.visualization().map(str::to_owned),
        controls: Vec::new(),
    };

    let script = Script {
        ask: Markup(Some(text(&demo.question, DEFAULT_QUESTION) + &lesson.into_string())),
        answer: Markup(Some(text(&demo.answer, DEFAULT_ANSWER))),
        notes: Markup(Some(text("", NOTES))),
        scene: Some(scene(demo.question_run())),
        answer_scene: Some(scene(demo.outcome_run())),
        ..Script::default()
    };
    // The ID becomes part of the run's link, and of an element's ID.
    let id = item.id.replace('.', "-");
    Some(WeekItem { id, kind: ItemKind::Demo, title: title(demo), minutes: item.minutes, script })
}

/// Returns the leader's title, or else the lab's with the name of the scenario that it runs.
pub fn title(demo: &Demo) -> String {
    if !demo.title.is_empty() {
        return demo.title.clone();
    }
    let lab = lab_title(demo.lab());
    let LoadState::Ready(courses) = expect_context::<Library>().courses() else { return lab };

    match courses.scenarios.iter().find(|scenario| scenario.run == demo.run()) {
        Some(scenario) => format!("{lab}: {}", scenario.name),
        None => lab,
    }
}

/// Returns the title of the lab with this ID.
pub fn lab_title(lab: &str) -> String {
    lab_card(lab).map_or_else(|| "Unknown lab".to_owned(), |card| card.title)
}

fn lab_card(lab: &str) -> Option<PageCard> {
    expect_context::<Library>().contents.labs.iter().find(|card| card.slug == lab).cloned()
}

/// Says that this book lacks a demo's lab, if it does.
pub fn missing_lab(demo: &Demo) -> Option<AnyView> {
    let text = lab_card(demo.lab()).is_none().then(|| describe_missing("lab", demo.lab()))?;
    Some(view! { <p class="muted">{text}</p> }.into_any())
}

/// Renders the fields for the title, the question, and the answer of the demo at `index`.
pub fn fields(open: OpenPlan, index: usize) -> AnyView {
    let demo = Memo::new(move |_| open.full_meeting.read().meeting.demos.get(index).cloned());
    let field =
        |label, name: &str, read: fn(Demo) -> String, part: fn(&mut Demo) -> &mut String| {
            let text = Memo::new(move |_| demo.get().map(read).unwrap_or_default());
            let save = Callback::new(move |text| {
                open.edit_meeting(|meeting| {
                    if let Some(demo) = meeting.demos.get_mut(index) {
                        *part(demo) = text;
                    }
                });
            });
            text_field(open, label, &format!("{name}-{}", index + 1), text, save)
        };

    (
        field("The demo’s title", "demo-title", |demo| title(&demo), |demo| &mut demo.title),
        field("Its question", "demo-question", |demo| demo.question, |demo| &mut demo.question),
        field("Its answer (optional)", "demo-answer", |demo| demo.answer, |demo| &mut demo.answer),
    )
        .into_any()
}

/// Reads a link to a run of one of this book's labs.
///
/// # Errors
/// Returns a message for the leader if it's anything else, or only part of one.
pub fn parse_link(link: &str, contents: &Contents) -> Result<Demo, &'static str> {
    const NO_RUN: &str = "Choose a demo, or paste a link from a lab’s “Share.”";
    const TRUNCATED: &str = "That link is truncated. Copy it again from the lab’s “Share.”";

    let run = extract_run(link.trim()).ok_or(NO_RUN)?;
    let value = |name: &str| run.split(';').find_map(|field| field.strip_prefix(name));

    // A shared link ends with its time. One that the book has written may only name a scenario.
    let is_whole = match value("at=") {
        Some(time) => time == "end" || time.ends_with('s'),
        None => value("scenario=").is_some() && value("v=").is_none(),
    };
    if !is_whole || run.contains('…') {
        return Err(TRUNCATED);
    }

    let is_known = |demo: &Demo| contents.labs.iter().any(|card| card.slug == demo.lab());
    Demo::from_run(&run).filter(is_known).ok_or(NO_RUN)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LINK: &str =
        "https://a.org/lab/quorum/#run=quorum;v=4;seed=1;note=Is%20it%20stale%3F;at=9ms";

    fn parse(link: &str) -> Result<Demo, &'static str> {
        let lab = PageCard { slug: "quorum".to_owned(), ..PageCard::default() };
        parse_link(link, &Contents { labs: vec![lab], ..Contents::default() })
    }

    #[test]
    fn a_pasted_link_keeps_its_note_as_the_question() {
        let demo = parse(&format!(" {LINK}).")).unwrap();
        assert_eq!((demo.run(), &*demo.question), ("quorum;v=4;seed=1;at=9ms", "Is it stale?"));
    }

    #[test]
    fn refuses_every_truncation_and_another_books_lab() {
        for length in 0..LINK.len() {
            assert!(parse(&LINK[..length]).is_err(), "{}", &LINK[..length]);
        }
        assert!(parse(&LINK[..LINK.len() - 1]).unwrap_err().contains("truncated"));
        assert!(parse("https://a.org/#run=other;seed=1;at=end").is_err());
    }
}
