//! A pass through a list of questions, and its results.

use std::sync::Arc;
use std::time::Duration;

use leptos::prelude::*;

use super::record::{AnswerRecord, format_duration, to_markdown};
use super::saved::SavedDrill;
use super::{Assessment, TITLE, question, selection};
use crate::answer_header::{AnswerHeader, Exit};
use crate::library::{Library, LoadState};
use crate::practice::plan::teaching::teach_all;
use crate::questions::{card_key, question_url, undo_answer};
use crate::{flashcards, grades, practice};
use hb_book::{QuestionCard, QuestionList};
use hb_components::dom::{browser, storage};
use hb_components::site::next_activity::NextLink;
use hb_components::site::{clock, study_store};
use hb_sim::capitalize;
use hb_study::Points;

/// The state of a drill.
#[derive(Clone, Copy, Debug)]
pub struct Session {
    question_list: StoredValue<Arc<QuestionList>>,
    /// The indices into the question list of the questions to ask, in order.
    order: StoredValue<Vec<usize>>,
    /// The time limit, if there is one.
    minutes: Option<u16>,
    records: RwSignal<Vec<AnswerRecord>>,
    /// The seconds spent on the current question, up to when its answer was shown.
    seconds: RwSignal<u64>,
    /// Whether the current question's answer is shown.
    is_revealed: RwSignal<bool>,
    is_finished: RwSignal<bool>,
}

impl Session {
    /// Continues the tab's drill if it has this [origin](SavedDrill::origin). Otherwise chooses up
    /// to `limit` questions. With `minutes`, it ends once the reader has spent that long answering.
    pub fn new(
        question_list: Arc<QuestionList>,
        origin: String,
        matches: impl Fn(&QuestionCard) -> bool,
        limit: usize,
        minutes: Option<u16>,
    ) -> Self {
        let drill = SavedDrill::load(&origin).unwrap_or_else(|| SavedDrill {
            origin,
            order: choose_questions(&question_list, matches, limit),
            minutes,
            records: Vec::new(),
            is_finished: false,
        });
        let session = Self {
            order: StoredValue::new(drill.order.clone()),
            question_list: StoredValue::new(question_list),
            minutes: drill.minutes,
            records: RwSignal::new(drill.records.clone()),
            seconds: RwSignal::new(0),
            is_revealed: RwSignal::new(false),
            is_finished: RwSignal::new(drill.is_finished),
        };

        Effect::new(move |_| {
            let records = session.records.get();
            let is_finished = session.is_finished.get();
            SavedDrill { records, is_finished, ..drill.clone() }.save();
        });
        session
    }

    /// Renders the questions and then the results. `is_asking` is set during the questions, and
    /// `close` is called when the reader leaves.
    pub fn view(
        self,
        is_asking: RwSignal<bool>,
        close: impl Fn() + Copy + Send + Sync + 'static,
    ) -> AnyView {
        let close = Callback::new(move |()| {
            SavedDrill::clear();
            close();
            request_animation_frame(|| browser::focus_selector("main h1"));
        });

        if self.order.read_value().is_empty() {
            return view! {
                <p role="status">"No questions match. Choose another topic or level."</p>
                <button type="button" on:click=move |_| close.run(())>
                    "Back"
                </button>
            }
            .into_any();
        }

        Effect::new(move |_| is_asking.set(!self.is_finished.get()));
        on_cleanup(move || _ = is_asking.try_set(false));

        (move || if self.is_finished.get() { self.results(close) } else { self.questions(close) })
            .into_any()
    }

    /// Returns the seconds spent answering so far.
    fn spent(self) -> u64 {
        self.records.read().iter().map(|record| record.seconds).sum::<u64>() + self.seconds.get()
    }

    fn seconds_left(self) -> Option<u64> {
        Some((u64::from(self.minutes?) * 60).saturating_sub(self.spent()))
    }

    /// Renders the current question, under the reader's position and the clock.
    fn questions(self, close: Callback<()>) -> AnyView {
        let answered = move || self.records.read().len();
        let total = self.order.read_value().len();
        let progress = Signal::derive(move || match self.minutes {
            Some(_) => format!("Question {}", answered() + 1),
            None => format!("{} of {total}", total.min(answered() + 1)),
        });
        let time = move || {
            self.seconds_left().map(|left| match left {
                0 => "Time’s up".to_owned(),
                left => format!("{} left", format_duration(left)),
            })
        };
        let end = Callback::new(move |()| {
            let question = "You haven’t finished checking this answer. Leave without its grade?";
            if self.is_revealed.get() && !browser::confirm(question) {
                return;
            }
            if answered() == 0 { close.run(()) } else { self.is_finished.set(true) }
        });

        view! {
            <AnswerHeader exit=Exit::Button(end) exit_label="End drill" title=TITLE progress>
                {self.undo_button("Undo")}
                <span role="timer">{time}</span>
            </AnswerHeader>
            // Each question gets fresh elements, so typed text doesn't carry over to the next.
            <For
                each=move || [answered()]
                key=|number| *number
                children=move |number| self.question(number)
            />
        }
        .into_any()
    }

    /// Renders the button that takes back the latest grade and asks its question again.
    fn undo_button(self, label: &'static str) -> impl IntoView {
        let undo = move |_| {
            let Some(record) = self.records.write().pop() else { return };
            self.is_revealed.set(false);
            if let Some(card) = self.question_list.read_value().questions.get(record.question) {
                undo_answer(&card_key(&card.id));
                storage::set_draft(&question::draft_name(&card.id), &record.notes);
            }
            if self.is_finished.get_untracked() {
                self.is_finished.set(false);
            }
        };

        let is_hidden = move || self.records.read().is_empty();
        view! {
            <button type="button" class="quiet" data-command="undo" hidden=is_hidden on:click=undo>
                {label}
            </button>
        }
    }

    /// Renders the question at this position in the order, and starts its clock.
    fn question(self, number: usize) -> Option<AnyView> {
        let index = *self.order.read_value().get(number)?;
        let card = self.question_list.read_value().questions.get(index)?.clone();
        let id = card.id.clone();
        let started_at = clock::now();
        let is_revealed = self.is_revealed;

        // The clock stops while the reader reads the answer.
        let tick = move || {
            if !is_revealed.get_untracked() {
                self.seconds.set(clock::now().saturating_sub(started_at) / 1_000);
            }
        };
        let interval = set_interval_with_handle(tick, Duration::from_secs(1)).ok();
        on_cleanup(move || interval.iter().for_each(IntervalHandle::clear));

        let on_answered = Callback::new(move |(assessment, notes): (Assessment, String)| {
            assessment.save(&id);
            // The next attempt at this question starts from nothing.
            storage::set_draft(&question::draft_name(&id), "");

            let record = AnswerRecord {
                question: index,
                grade: assessment.grade,
                covered: assessment.points.unwrap_or_default().covered,
                uncovered: assessment.uncovered,
                seconds: std::mem::take(&mut *self.seconds.write()),
                notes,
            };
            is_revealed.set(false);
            self.records.write().push(record);
            if number + 1 == self.order.read_value().len() || self.seconds_left() == Some(0) {
                self.is_finished.set(true);
            }
        });
        Some(question::view(card, number, is_revealed, on_answered))
    }

    /// Renders the score, each answer, and what to study.
    fn results(self, close: Callback<()>) -> AnyView {
        Effect::new(|_| browser::focus_selector(".drill-results h2"));
        // Leaving the results ends the drill. A reload doesn't run this.
        on_cleanup(move || {
            let was_undone = self.is_finished.try_get_untracked() == Some(false);
            if !was_undone {
                SavedDrill::clear();
            }
        });

        let records = self.records.get_untracked();
        let question_list = self.question_list.get_value();

        let heading =
            grades::summarize(&Vec::from_iter(records.iter().map(|record| Some(record.grade))));
        let time = format_duration(records.iter().map(|record| record.seconds).sum());
        let totals = match records.iter().map(AnswerRecord::points).sum::<Points>() {
            Points { total: 0, .. } => format!("You took {time}."),
            points => format!("You made {points} key points, and took {time}."),
        };

        let items = records.iter().map(|record| record_item(record, &question_list)).collect_view();
        let reading = track_reading(&records, &question_list);

        let status = RwSignal::new(String::new());
        let title = heading.clone();
        let save = move |_| {
            let site = browser::site_url().unwrap_or_default();
            let markdown = to_markdown(&title, &records, &question_list, &reading.get(), &site);
            status.set(download(&markdown));
        };

        view! {
            <div class="drill-results">
                <h2 tabindex="-1">{heading}</h2>
                <p class="muted">{totals}</p>
                <ol class="card">{items}</ol>
                {move || reading_links(reading.get())}
                <p class="muted">
                    "Your "<a href=flashcards::URL>"flashcards"</a>
                    " bring each question back, sooner if it gave you trouble."
                </p>
                <NextLink fallback=practice::more_practice() />
                <p class="row buttons">
                    <button type="button" data-command="again" on:click=move |_| close.run(())>
                        "More questions"
                    </button>
                    {self.undo_button("Undo last grade")}
                    <button type="button" class="quiet" data-command="save" on:click=save>
                        "Save as a file"
                    </button>
                    <span role="status">{status}</span>
                </p>
            </div>
        }
        .into_any()
    }
}

/// Returns the indices of up to `limit` questions that match, in the order to ask them.
fn choose_questions(
    question_list: &QuestionList,
    matches: impl Fn(&QuestionCard) -> bool,
    limit: usize,
) -> Vec<usize> {
    let matching: Vec<_> =
        question_list.questions.iter().enumerate().filter(|(_, card)| matches(card)).collect();

    // The order holds for a day, so that a reload returns to the first question.
    let day = clock::local_time_untracked().today();
    let mut order = study_store::with_untracked(|doc| {
        selection::question_order(&matching, doc, day.unsigned_abs())
    });
    order.truncate(limit);
    order
}

/// Downloads the results, and returns a message that says what happened.
fn download(markdown: &str) -> String {
    let filename = format!("drill-{}.md", clock::iso_date());
    let is_saved = browser::download(&filename, "text/markdown", markdown);
    if is_saved {
        format!("Saved as {filename}.")
    } else {
        "The browser blocked the download.".to_owned()
    }
}

/// Returns the title and the URL of each lesson or section that teaches what the reader missed in
/// these answers, once the curriculum has loaded.
fn track_reading(
    records: &[AnswerRecord],
    question_list: &QuestionList,
) -> Memo<Vec<(String, String)>> {
    let library = expect_context::<Library>();
    let asked = records.iter().filter_map(|record| question_list.questions.get(record.question));
    let cards: Vec<_> = asked.map(|question| card_key(&question.id)).collect();

    Memo::new(move |_| {
        let LoadState::Ready(curriculum) = library.curriculum() else { return Vec::new() };
        let teachings = study_store::with_untracked(|doc| {
            let mut misses = doc.misses(&curriculum.catalog);
            misses.retain(|miss| cards.contains(&miss.card.key));
            teach_all(&library.contents, &curriculum, doc, &misses)
        });

        let mut reading = Vec::new();
        for teaching in teachings {
            let link = (teaching.task.full_title(), teaching.task.url);
            if !reading.contains(&link) {
                reading.push(link);
            }
        }
        reading
    })
}

fn reading_links(reading: Vec<(String, String)>) -> Option<AnyView> {
    if reading.is_empty() {
        return None;
    }

    let item = |(title, url): (String, String)| {
        view! {
            <li>
                <a href=url>{title}</a>
            </li>
        }
    };
    let list = view! {
        <h3 class="eyebrow">"What to study"</h3>
        <ul class="link-rows" role="list">
            {reading.into_iter().map(item).collect_view()}
        </ul>
    };
    Some(list.into_any())
}

/// Renders a question that was answered and its grade. It unfolds to show what the reader wrote,
/// and what they left out.
fn record_item(record: &AnswerRecord, question_list: &QuestionList) -> Option<AnyView> {
    let card = question_list.questions.get(record.question)?;
    let notes = (!record.notes.trim().is_empty())
        .then(|| view! { <p class="written">{record.notes.clone()}</p> });

    let points: Vec<_> =
        record.uncovered.iter().map(|point| view! { <li>{point.clone()}</li> }).collect();
    let points = (!points.is_empty()).then(|| {
        view! {
            <h3 class="eyebrow">"Points to add"</h3>
            <ul>{points}</ul>
        }
    });

    let item = view! {
        <li>
            <details class="fold">
                <summary>
                    <strong>{card.title.clone()}</strong>
                    " "
                    <small>{capitalize(&record.summary())}</small>
                </summary>
                {notes}
                {points}
                <a href=question_url(&card.id)>"Read the answer"</a>
            </details>
        </li>
    };
    Some(item.into_any())
}
