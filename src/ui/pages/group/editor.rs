//! The form for a single meeting of the leader's own: its date, chapters, questions, and runs.

use std::collections::BTreeSet;

use leptos::prelude::*;

use super::agenda_view::{demo_url, lab_card};
use super::dates::zone_for;
use super::suggestions;
use crate::library::{Library, LoadState};
use crate::markup::HtmlBlock;
use crate::questions::level_label;
use crate::{design, form};
use hb_book::{ChapterCard, Contents, QuestionCard};
use hb_components::dom::{browser, storage};
use hb_components::site::run_url::{extract_run, lab_id};
use hb_components::site::{clock, study_store};
use hb_study::{Demo, MAX_MEETING_ITEMS, Meeting, is_valid_run, parse_iso_date, pluralize};

/// The most characters in a title or a note.
pub const MAX_TEXT_CHARS: usize = 200;
/// The name under which the unfinished form is kept while the tab is open.
const DRAFT: &str = "meeting";

/// The meeting form, which starts empty unless the last one wasn't finished.
#[component]
pub fn MeetingEditor(on_create: Callback<Meeting>) -> impl IntoView {
    let meeting = RwSignal::new(Meeting::default());
    keep_draft(meeting);
    suggest_date(meeting);

    let title = input(meeting, "Title", "title", "text", |meeting| &mut meeting.title);
    let day = input(meeting, "Meeting date", "day", "date", |meeting| &mut meeting.day);
    let time = input(meeting, "Time", "time", "time", |meeting| &mut meeting.time);
    let note_label = "Note, such as where to meet";
    let note = input(meeting, note_label, "note", "text", |meeting| &mut meeting.note);

    view! {
        <form class="group-editor" autocomplete="off" on:submit=|event| event.prevent_default()>
            <div>{title} <div class="field-row">{day}{time}</div> {note}</div>
            <ChapterPicker meeting />
            <QuestionPicker meeting />
            <RunPicker meeting />
            <ChallengePicker meeting />
            <MockPicker meeting />
        </form>
        <CreateButton meeting on_create />
    }
}

/// Restores the unfinished meeting, if there is one, and then saves every change to it.
fn keep_draft(meeting: RwSignal<Meeting>) {
    let draft = storage::draft(DRAFT);

    Effect::new(move |previous: Option<()>| {
        // Reading it first subscribes to the meeting, even on the run that restores it.
        let text = meeting.read().to_text();

        if previous.is_none() {
            if let Ok((saved, _)) = Meeting::parse(&draft.get_untracked()) {
                meeting.set(saved);
            }
            return;
        }

        // Without a date, the text couldn't be read back.
        if !meeting.read().day.is_empty() {
            draft.set(text);
        }
    });
}

/// Keeps the meeting on the next free Thursday until the reader picks another date.
fn suggest_date(meeting: RwSignal<Meeting>) {
    Effect::new(move |previous: Option<String>| {
        let today = clock::local_time().date();
        let suggested = study_store::with_untracked(|doc| doc.free_thursday(today));

        if meeting.read_untracked().day == previous.unwrap_or_default() {
            meeting.update(|meeting| meeting.day.clone_from(&suggested));
        }
        suggested
    });
}

/// Renders a field of the meeting, given its label, its name, and its input type.
fn input(
    meeting: RwSignal<Meeting>,
    label: &'static str,
    name: &'static str,
    kind: &'static str,
    field: fn(&mut Meeting) -> &mut String,
) -> AnyView {
    let value = Memo::new(move |_| field(&mut meeting.get()).clone());
    let on_input = move |event| *field(&mut meeting.write()) = event_target_value(&event);

    view! {
        <label class="field">
            <span>{label}</span>
            <input
                type=kind
                data-set=name
                maxlength=MAX_TEXT_CHARS
                prop:value=value
                on:input=on_input
            />
        </label>
    }
    .into_any()
}

/// Returns whether `list` is full and doesn't already contain `name`.
fn is_full(list: &[String], name: &str) -> bool {
    list.len() >= MAX_MEETING_ITEMS && !list.iter().any(|item| item == name)
}

/// Adds `name` to `list`, or removes it if present. Nothing is added to a full list.
fn toggle(list: &mut Vec<String>, name: &str) {
    let prev_len = list.len();
    list.retain(|item| item != name);
    if list.len() == prev_len && prev_len < MAX_MEETING_ITEMS {
        list.push(name.to_owned());
    }
}

/// Formats a heading such as `Read: 2 chapters`.
fn section_heading(verb: &str, count: usize, noun: &str) -> String {
    match count {
        0 => format!("{verb}: nothing yet"),
        MAX_MEETING_ITEMS => format!("{verb}: {} (maximum)", pluralize(count, noun)),
        count => format!("{verb}: {}", pluralize(count, noun)),
    }
}

/// Checkboxes for the chapters to read.
#[component]
fn ChapterPicker(meeting: RwSignal<Meeting>) -> impl IntoView {
    let contents = expect_context::<Library>().contents;
    let heading = move || section_heading("Read", meeting.read().chapters.len(), "chapter");
    let checkboxes =
        contents.chapters.iter().map(|card| chapter_checkbox(card, meeting)).collect_view();

    view! {
        <details class="card group-step">
            <summary>{heading}</summary>
            <p class="muted">
                "Each chapter adds suggested questions and a demo, which you can change below."
            </p>
            <div class="group-choice group-chapters">{checkboxes}</div>
        </details>
    }
}

fn chapter_checkbox(card: &ChapterCard, meeting: RwSignal<Meeting>) -> impl IntoView + use<> {
    let slug = StoredValue::new(card.slug.clone());
    let is_selected = move || meeting.read().chapters.contains(&slug.read_value());
    let is_disabled = move || is_full(&meeting.read().chapters, &slug.read_value());
    let on_change =
        move |_| meeting.update(|meeting| toggle(&mut meeting.chapters, &slug.read_value()));

    view! {
        <label>
            <input
                type="checkbox"
                data-chapter=card.slug.clone()
                prop:checked=is_selected
                disabled=is_disabled
                on:change=on_change
            />
            {format!(" {} {}", card.number, card.title)}
        </label>
    }
}

/// Checkboxes for the selected chapters' questions.
#[component]
fn QuestionPicker(meeting: RwSignal<Meeting>) -> impl IntoView {
    let library = expect_context::<Library>();
    let chapters = Memo::new(move |_| meeting.read().chapters.clone());
    // Fetched on demand, and never during SSR.
    let question_list = Memo::new(move |_| {
        chapters.with(|slugs| !slugs.is_empty()).then(|| library.question_list())
    });

    let heading = move || section_heading("Answer", meeting.read().questions.len(), "question");
    let checkboxes = move || match question_list.get() {
        None => view! { <p class="muted">"Choose chapters first."</p> }.into_any(),
        Some(LoadState::Ready(question_list)) => {
            let cards = question_list.questions.iter();
            let matching =
                cards.filter(|card| chapters.with(|slugs| slugs.contains(&card.chapter)));
            matching.map(|card| question_checkbox(card, meeting)).collect_view().into_any()
        }
        Some(LoadState::Loading) => view! { <p class="muted">"Loading questions…"</p> }.into_any(),
        Some(LoadState::Failed(error)) => error.notice("the questions"),
    };

    view! {
        <details class="card group-step">
            <summary>{heading}</summary>
            <div class="group-choice">{checkboxes}</div>
        </details>
    }
}

fn question_checkbox(card: &QuestionCard, meeting: RwSignal<Meeting>) -> impl IntoView + use<> {
    let id = StoredValue::new(card.id.clone());
    let is_selected = move || meeting.read().questions.contains(&id.read_value());
    let is_disabled = move || is_full(&meeting.read().questions, &id.read_value());
    let on_change =
        move |_| meeting.update(|meeting| toggle(&mut meeting.questions, &id.read_value()));

    view! {
        <label>
            <input
                type="checkbox"
                data-question=card.id.clone()
                prop:checked=is_selected
                disabled=is_disabled
                on:change=on_change
            />
            // Show the full prompt, since its opening alone doesn't convey the question.
            <span>
                <HtmlBlock markup=card.prompt.clone() class="group-prompt" />
                <span class="muted">{level_label(card.level)}</span>
            </span>
        </label>
    }
}

fn run_checkbox(run: String, meeting: RwSignal<Meeting>) -> impl IntoView {
    let demo = Demo::parse(&run);
    let lab = lab_card(demo).map_or_else(|| demo.lab().to_owned(), |card| card.title);
    let text = match demo {
        Demo::Lesson(_) => format!("{lab}: the lesson"),
        Demo::Run(_) => format!("{lab}: your run"),
    };
    let url = demo_url(demo);

    let run = StoredValue::new(run);
    let is_selected = move || meeting.read().runs.contains(&run.read_value());
    let is_disabled = move || is_full(&meeting.read().runs, &run.read_value());
    let on_change = move |_| meeting.update(|meeting| toggle(&mut meeting.runs, &run.read_value()));

    view! {
        <label>
            <input
                type="checkbox"
                data-run=run.get_value()
                prop:checked=is_selected
                disabled=is_disabled
                on:change=on_change
            />
            <a href=url>{text}</a>
        </label>
    }
}

/// Checkboxes for the suggested runs, and a text area for run links copied from labs.
#[component]
fn RunPicker(meeting: RwSignal<Meeting>) -> impl IntoView {
    let contents = expect_context::<Library>().contents;
    let suggested = suggestions::follow_chapters(meeting);
    let pasted = RwSignal::new(Vec::<String>::new());

    // A run that was restored with a draft stays listed after it's unchecked.
    let offered = Memo::new(move |previous: Option<&BTreeSet<String>>| {
        let runs =
            meeting.get().runs.into_iter().filter(|run| matches!(Demo::parse(run), Demo::Run(_)));
        runs.chain(previous.into_iter().flatten().cloned()).collect()
    });
    let checkboxes = move || {
        let mut runs = suggested.get();
        runs.extend(offered.get());
        runs.into_iter().map(|run| run_checkbox(run, meeting)).collect_view()
    };

    let invalid_count = RwSignal::new(0_usize);
    let on_change = move |event| {
        let (runs, invalid) = parse_runs(&event_target_value(&event), &contents);
        invalid_count.set(invalid);

        meeting.update(|meeting| {
            meeting.runs.retain(|run| !pasted.read().contains(run));
            suggestions::extend(&mut meeting.runs, runs.clone());
        });
        pasted.set(runs);
    };

    let heading = move || section_heading("Try", meeting.read().runs.len(), "demo");
    let status = move || describe_invalid_lines(invalid_count.get());

    view! {
        <details class="card group-step">
            <summary>{heading}</summary>
            <p class="muted">
                "The lessons of the chapters that you choose appear here. Open one to preview it \
                 in a new tab."
            </p>
            <div class="group-choice" on:click=preview>
                {checkboxes}
            </div>
            <label class="field">
                <span>"Links to your own runs, one per line"</span>
                <textarea rows="3" data-set="runs" on:change=on_change></textarea>
            </label>
            <p role="status">{status}</p>
        </details>
    }
}

/// Says how many of the pasted lines aren't run links. It's empty if all of them are.
fn describe_invalid_lines(count: usize) -> String {
    let problem = match count {
        0 => return String::new(),
        1 => "One line isn’t a run link".to_owned(),
        count => format!("{count} lines aren’t run links"),
    };
    format!("{problem}. Use “Share” in the lab to get one.")
}

/// Opens a clicked link in a new tab, so that the unfinished meeting stays as it is.
fn preview(event: leptos::ev::MouseEvent) {
    let link = browser::target(&event).and_then(|target| browser::closest(&target, "a"));
    if let Some(link) = link {
        let _ = link.set_attribute("target", "_blank");
    }
}

/// The problem for the mock interviews, and the members to pair.
#[component]
fn MockPicker(meeting: RwSignal<Meeting>) -> impl IntoView {
    let cards = StoredValue::new(expect_context::<Library>().contents.worked_designs.clone());
    let problems = cards.get_value().into_iter().map(|card| (card.slug, card.title));
    let options = [(String::new(), "None".to_owned())].into_iter().chain(problems).collect();
    let selected = Signal::derive(move || meeting.read().mock.clone().unwrap_or_default());
    let set = Callback::new(move |slug: String| {
        meeting.write().mock = Some(slug).filter(|slug| !slug.is_empty());
    });

    let set_members = move |event| {
        let names = event_target_value(&event);
        let names = names.split([',', '\n']).map(str::trim).filter(|name| !name.is_empty());
        meeting.write().members = names.map(str::to_owned).collect();
    };
    let names = RwSignal::new(String::new());
    Effect::new(move |_| names.set(meeting.read_untracked().members.join(", ")));

    let heading = move || {
        let card = cards.get_value().into_iter().find(|card| card.slug == selected.get());
        let title = card.map_or_else(|| "nothing yet".to_owned(), |card| card.title);
        format!("Mock interviews: {title}")
    };

    view! {
        <details class="card group-step">
            <summary>{heading}</summary>
            {form::select("A problem for 20-minute interviews in pairs", options, selected, set)}
            <label class="field">
                <span>"Members to pair, separated by commas"</span>
                <input
                    type="text"
                    data-set="members"
                    maxlength=MAX_TEXT_CHARS
                    prop:value=names
                    on:input=set_members
                />
            </label>
        </details>
    }
}

/// The menu of design challenges.
#[component]
fn ChallengePicker(meeting: RwSignal<Meeting>) -> impl IntoView {
    let contents = expect_context::<Library>().contents;
    let options = design::challenges(&contents)
        .map(|card| view! { <option value=card.slug.clone()>{card.title.clone()}</option> })
        .collect_view();
    let selected = move || meeting.get().challenge.unwrap_or_default();
    let on_change = move |event| {
        meeting.write().challenge = Some(event_target_value(&event)).filter(|id| !id.is_empty());
    };

    let heading = move || {
        let title = meeting.with(|meeting| design::title(&contents, meeting.challenge.as_ref()?));
        format!("Design: {}", title.as_deref().unwrap_or("nothing yet"))
    };

    view! {
        <details class="card group-step">
            <summary>{heading}</summary>
            <label class="field">
                <span>
                    "A challenge for everyone to attempt. You’ll compare your designs when you \
                     meet."
                </span>
                <select data-set="challenge" prop:value=selected on:change=on_change>
                    <option value="">"None"</option>
                    {options}
                </select>
            </label>
        </details>
    }
}

/// Parses one run link per line. Returns as many runs as a meeting can have, and the number of
/// lines that aren't run links.
fn parse_runs(text: &str, contents: &Contents) -> (Vec<String>, usize) {
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    let is_known = |run: &String| {
        let lab = lab_id(run);
        is_valid_run(run) && contents.labs.iter().any(|card| lab == Some(card.slug.as_str()))
    };

    let mut runs = Vec::new();
    let mut invalid = 0;
    for line in lines {
        let run = extract_run(line).map(|run| without_note(&run));
        match run.filter(is_known) {
            Some(run) => runs.push(run),
            None => invalid += 1,
        }
    }

    runs.truncate(MAX_MEETING_ITEMS);
    (runs, invalid)
}

/// Removes a run's note, which is arbitrary text meant for one person.
fn without_note(run: &str) -> String {
    let parts: Vec<_> = run.split(';').filter(|part| !part.starts_with("note=")).collect();
    parts.join(";")
}

/// The button that creates the meeting, with the reason if it can't yet.
#[component]
fn CreateButton(meeting: RwSignal<Meeting>, on_create: Callback<Meeting>) -> impl IntoView {
    let saved = Memo::new(move |_| study_store::with(|doc| doc.meeting_on(&meeting.read().day)));
    let finished = Memo::new(move |_| finish(meeting.get(), saved.get().as_ref()));
    let message = move || match finished.get() {
        Err(problem) => Some(problem),
        Ok(_) => saved.read().is_some().then_some("This replaces your saved meeting on that day."),
    };

    let create = move |_| {
        if let Ok(meeting) = finished.get_untracked() {
            storage::discard_draft(DRAFT);
            on_create.run(meeting);
        }
    };
    let is_invalid = move || finished.read().is_err();

    view! {
        <p class="buttons">
            <button
                type="button"
                class="primary"
                data-command="create-meeting"
                disabled=is_invalid
                on:click=create
            >
                "Create the meeting and copy its link"
            </button>
            <span class="muted">{message}</span>
        </p>
    }
}

/// Returns the meeting to save in place of `saved`, or else what the leader has to fix.
fn finish(mut meeting: Meeting, saved: Option<&Meeting>) -> Result<Meeting, &'static str> {
    if meeting.is_empty() {
        return Err("Choose something to read, answer, or try.");
    }
    if parse_iso_date(&meeting.day).is_none() {
        return Err("Choose a date.");
    }

    meeting.zone = zone_for(&meeting.time);
    if let Some(saved) = saved {
        meeting = meeting.replacing(saved);
    }
    if meeting.is_too_long() {
        return Err("That’s too much for one meeting. Remove something.");
    }
    Ok(meeting)
}

#[cfg(test)]
mod tests {
    use super::*;
    use hb_book::PageCard;

    #[test]
    fn parses_only_known_runs() {
        let lab = PageCard { slug: "quorum".to_owned(), ..PageCard::default() };
        let contents = Contents { labs: vec![lab], ..Contents::default() };
        let text = "https://a.org/lab/quorum/#run=quorum;seed=1;note=look%20here;at=end).\n\n  \
                    https://a.org/lab/quorum/\nhttps://a.org/#run=other;seed=1\n";

        let (runs, invalid) = parse_runs(text, &contents);

        assert_eq!(runs, ["quorum;seed=1;at=end"]);
        assert_eq!(invalid, 2);
    }

    #[test]
    fn full_list_rejects_new_items() {
        let mut list: Vec<_> = (0..MAX_MEETING_ITEMS).map(|i| i.to_string()).collect();
        assert!(is_full(&list, "new"));
        assert!(!is_full(&list, "3"));

        toggle(&mut list, "new");

        assert_eq!(list.len(), MAX_MEETING_ITEMS);
        assert_eq!(section_heading("Read", list.len(), "chapter"), "Read: 12 chapters (maximum)");
    }

    #[test]
    fn toggle_removes_existing_item() {
        let mut list = vec!["a".to_owned()];
        toggle(&mut list, "b");
        toggle(&mut list, "a");
        assert_eq!(list, ["b"]);
    }
}
