//! A pass through a list of questions, and its results.

use std::sync::Arc;
use std::time::Duration;

use leptos::prelude::*;

use super::question;
use super::record::{AnswerRecord, to_markdown};
use super::saved::{self, SavedDrill};
use crate::shared::answer_header::{AnswerHeader, Exit};
use crate::shared::answers::{latest_answer_time, undo_answer_at};
use crate::shared::head::DRILL_TITLE;
use crate::shared::library::{Library, LoadState};
use crate::shared::model_answer::Assessment;
use crate::shared::practice_nav::more_practice;
use crate::shared::{form, grades};
use hb_book::{QuestionList, question_key};
use hb_components::dom::tab::{self, TabState};
use hb_components::dom::{address, download, focus, page};
use hb_components::site::next_activity::NextLink;
use hb_components::site::{clock, study_store};
use hb_route::Route;
use hb_sim::capitalize;
use hb_study::Points;
use hb_study::practice::teach_all;
use hb_study::time::format_duration;

/// A drill and the questions that it refers to.
#[derive(Clone, Copy, Debug)]
pub struct Session {
    question_list: StoredValue<Arc<QuestionList>>,
    drill: TabState<SavedDrill>,
}

impl Session {
    /// Shows `drill`, which becomes the tab's unless it has no questions.
    pub fn new(question_list: Arc<QuestionList>, drill: SavedDrill) -> Self {
        let drill = SavedDrill { is_closed: false, ..drill };
        if !drill.order.is_empty() {
            tab::save(saved::KEY, &drill);
        }
        Self {
            question_list: StoredValue::new(question_list),
            drill: TabState::new(saved::KEY, drill),
        }
    }

    /// Renders the questions and then the results. `is_asking` is set during the questions, and
    /// `close` is called when the reader leaves.
    pub fn view(
        self,
        is_asking: RwSignal<bool>,
        close: impl Fn() + Copy + Send + Sync + 'static,
    ) -> AnyView {
        let close = move || {
            close();
            request_animation_frame(|| focus::move_to_selector("main h1"));
        };
        if self.drill.with_untracked(|drill| drill.order.is_empty()) {
            return view! {
                <p role="status">"No questions match. Choose another topic or level."</p>
                <button type="button" on:click=move |_| close()>
                    "Back"
                </button>
            }
            .into_any();
        }

        let close = Callback::new(move |()| {
            self.change(|drill| {
                drill.is_finished = true;
                drill.is_closed = true;
            });
            close();
        });

        let is_finished = Memo::new(move |_| self.drill.with(|drill| drill.is_finished));
        Effect::new(move |_| is_asking.set(!is_finished.get()));
        on_cleanup(move || _ = is_asking.try_set(false));

        form::fresh_for(
            move || is_finished.get(),
            move |is_finished| {
                if is_finished { self.results(close) } else { self.questions(close) }
            },
        )
    }

    /// Makes a change that may finish the drill, and notes where its results are then shown.
    fn change(self, change: impl FnOnce(&mut SavedDrill)) {
        self.drill.update(|drill| {
            change(drill);
            drill.visit = tab::visit();
        });
    }

    fn answered(self) -> usize {
        self.drill.with(|drill| drill.records.len())
    }

    /// Renders the current question, under the reader's position and the clock.
    fn questions(self, close: Callback<()>) -> AnyView {
        let drill = self.drill;
        let progress = Signal::derive(move || {
            let number = self.answered() + 1;
            drill.with(|drill| match drill.minutes {
                Some(_) => format!("Question {number}"),
                None => format!("{} of {}", number.min(drill.order.len()), drill.order.len()),
            })
        });
        let time = move || {
            drill.with(SavedDrill::seconds_left).map(|left| match left {
                0 => "Time’s up".to_owned(),
                left => format!("{} left", format_duration(left)),
            })
        };
        let end = Callback::new(move |()| {
            let question = "You haven’t finished checking this answer. Leave without its grade?";
            if drill.with(|drill| drill.current.is_revealed) && !page::confirm(question) {
                return;
            }
            if self.answered() == 0 {
                close.run(());
            } else {
                self.change(|drill| drill.is_finished = true);
            }
        });

        let answered = Memo::new(move |_| self.answered());
        let question =
            form::fresh_for(move || answered.get(), move |number| self.question(number).into_any());
        view! {
            <AnswerHeader exit=Exit::Button(end) exit_label="End drill" title=DRILL_TITLE progress>
                {self.undo_button("Undo")}
                <span role="timer">{time}</span>
            </AnswerHeader>
            {question}
        }
        .into_any()
    }

    /// Renders the button that takes back the latest grade and asks its question again.
    fn undo_button(self, label: &'static str) -> impl IntoView {
        let undo = move |_| {
            let question_list = self.question_list.get_value();
            self.drill.update(|drill| {
                let Some(record) = drill.undo() else { return };
                let Some(card) = question_list.questions.get(record.question) else { return };

                let key = question_key(&card.id);
                undo_answer_at(&key, record.at.unwrap_or_else(|| latest_answer_time(&key)));
                tab::save(&question::draft_key(&card.id), &record.notes);
            });
        };

        view! {
            <button
                type="button"
                class="quiet"
                data-command="undo"
                data-press="repeat"
                hidden=move || self.answered() == 0
                on:click=undo
            >
                {label}
            </button>
        }
    }

    /// Renders the question at this position in the order, and runs its clock.
    fn question(self, number: usize) -> Option<AnyView> {
        let drill = self.drill;
        let index = drill.with_untracked(|drill| drill.order.get(number).copied())?;
        let card = self.question_list.read_value().questions.get(index)?.clone();
        let id = card.id.clone();

        // The clock stops while the reader reads the answer, or is on another page.
        let current = move || drill.with_untracked(|drill| drill.current);
        let earlier_seconds = current().seconds;
        let shown_at = clock::now();
        let tick = move || {
            if !current().is_revealed {
                let seconds = earlier_seconds + clock::now().saturating_sub(shown_at) / 1_000;
                drill.update(|drill| drill.current.seconds = seconds);
            }
        };
        let interval = set_interval_with_handle(tick, Duration::from_secs(1)).ok();
        on_cleanup(move || interval.iter().for_each(IntervalHandle::clear));

        let on_answered = Callback::new(move |(assessment, notes): (Assessment, String)| {
            assessment.save(&id);
            // The next attempt at this question starts from nothing.
            tab::forget(&question::draft_key(&id));

            let record = AnswerRecord {
                question: index,
                grade: assessment.grade,
                covered: assessment.points.unwrap_or_default().covered,
                uncovered: assessment.uncovered,
                seconds: current().seconds,
                notes,
                at: Some(latest_answer_time(&question_key(&id))),
            };
            self.change(|drill| drill.answer(record));
        });
        Some(question::view(card, drill, on_answered))
    }

    /// Renders the score, each answer, and what to study.
    fn results(self, close: Callback<()>) -> AnyView {
        Effect::new(|_| focus::move_to_selector(".drill-results h2"));

        let records = self.drill.with_untracked(|drill| drill.records.clone());
        let question_list = self.question_list.get_value();

        let heading =
            grades::summarize(&Vec::from_iter(records.iter().map(|record| Some(record.grade))));
        let time = format_duration(records.iter().map(|record| record.seconds).sum());
        let totals = match records.iter().map(AnswerRecord::points).sum::<Points>() {
            Points { total: 0, .. } => format!("You took {time}."),
            points if records.iter().any(|record| record.points().total == 0) => {
                format!("Where you checked key points, you made {points}. You took {time}.")
            }
            points => format!("You made {points} key points, and took {time}."),
        };

        let items = records.iter().map(|record| record_item(record, &question_list)).collect_view();
        let reading = track_reading(&records, &question_list);

        let status = RwSignal::new(String::new());
        let title = heading.clone();
        let save = move |_| {
            let site = address::site_url().unwrap_or_default();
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
                    "Your "<a href=Route::Flashcards.url()>"flashcards"</a>
                    " bring back the questions that gave you trouble. To add one that you knew, open it above."
                </p>
                <NextLink fallback=more_practice() />
                <p class="row buttons">
                    <button type="button" data-command="again" on:click=move |_| close.run(())>
                        "More questions"
                    </button>
                    {self.undo_button("Undo last grade")}
                    <button
                        type="button"
                        class="quiet"
                        data-command="save"
                        data-press="once"
                        on:click=save
                    >
                        "Save as a file"
                    </button>
                    <span role="status">{status}</span>
                </p>
            </div>
        }
        .into_any()
    }
}

/// Downloads the results, and returns a message that says what happened.
fn download(markdown: &str) -> String {
    let filename = format!("drill-{}.md", clock::iso_date());
    let is_saved = download::text(&filename, "text/markdown", markdown);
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
    let cards: Vec<_> = asked.map(|question| question_key(&question.id)).collect();

    Memo::new(move |_| {
        let LoadState::Ready(curriculum) = library.curriculum() else { return Vec::new() };
        let teachings = study_store::with_untracked(|doc| {
            let time = clock::local_time_untracked();
            let mut misses = doc.misses(&curriculum.catalog, time);
            misses.retain(|miss| cards.contains(&miss.card.key));
            teach_all(&library.contents, &curriculum, doc, &misses, time)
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
                <p class="row">
                    <a href=Route::Question(&card.id).url()>"Read the answer"</a>
                    {flashcard_button(&card.id)}
                </p>
            </details>
        </li>
    };
    Some(item.into_any())
}

/// Renders the button that adds a question to the flashcards, or says that it's there.
fn flashcard_button(question: &str) -> AnyView {
    let card = StoredValue::new(question_key(question));
    let is_added =
        Memo::new(move |_| !study_store::with(|doc| doc.needs_no_review(&card.read_value())));
    let add = move |_| {
        if !is_added.get_untracked() {
            study_store::update(|doc, now| doc.add_to_flashcards(&card.read_value(), now));
        }
    };

    view! {
        <button
            type="button"
            class="quiet"
            data-command="add-card"
            aria-disabled=move || is_added.get().then_some("true")
            on:click=add
        >
            {move || if is_added.get() { "In your flashcards" } else { "Add to flashcards" }}
        </button>
    }
    .into_any()
}
