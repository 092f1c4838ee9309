//! Prediction questions: the run pauses before an outcome, the user predicts it, and the engine
//! grades the answer.

use leptos::prelude::*;

use crate::dom::browser;
use crate::player::playback::Playback;
use crate::widgets::collapsible::Collapsible;
use hb_sim::{Prediction, Run, link};

/// Context: the most recent question and its run. When presenting to a group, it is shown above the
/// visualization.
#[derive(Clone, Copy, Debug, Default)]
pub struct ActiveQuestion(RwSignal<Option<(&'static str, Run)>>);

impl ActiveQuestion {
    /// Returns the question, provided that its run is still the most recently opened one.
    #[must_use]
    pub fn question(self, playback: Playback) -> Option<&'static str> {
        let (question, run) = self.0.get()?;
        (run == playback.initial_run()).then_some(question)
    }

    /// Returns the prompt for a group: the run's note, or the question if there is no note.
    #[must_use]
    pub fn note_or_question(self, playback: Playback) -> String {
        match playback.note.get() {
            note if note.is_empty() => self.question(playback).unwrap_or_default().to_owned(),
            note => note,
        }
    }
}

/// The lab's prediction questions, collapsed by default. Renders nothing if there are none.
#[component]
pub fn Predictions(
    /// The playback state.
    playback: Playback,
) -> impl IntoView {
    let count = playback.lab.predictions.len();
    (count > 0).then(|| {
        view! {
            <Collapsible
                class="lab-collapsible lab-tasks lab-predictions needs-wasm"
                summary=move || format!("Predict {count}")
            >
                <QuestionPicker playback />
            </Collapsible>
        }
    })
}

/// The question menu and the active question.
#[component]
fn QuestionPicker(playback: Playback) -> impl IntoView {
    let all = playback.lab.predictions;
    let selected = RwSignal::new(0_usize);
    // Includes an attempt counter, so that asking the same question again resets it.
    let attempt = RwSignal::new(None::<(usize, u32)>);
    let active = use_context::<ActiveQuestion>().unwrap_or_default();
    // Each question has its own run, so save the user's run to restore it later.
    let saved_run = StoredValue::new(None::<Box<dyn FnOnce() + Send + Sync>>);
    let items = all
        .iter()
        .enumerate()
        .map(|(index, _)| {
            let is_selected = move || selected.get() == index;
            view! {
                <option value=index.to_string() selected=untrack(is_selected) prop:selected=is_selected>
                    {format!("Question {}", index + 1)}
                </option>
            }
        })
        .collect_view();
    let on_change = move |event: leptos::ev::Event| {
        if let Ok(index) = event_target_value(&event).parse() {
            selected.set(index);
            attempt.set(None);
        }
    };
    let ask = move |_| {
        let index = selected.get_untracked();
        let Some(prediction) = all.get(index) else {
            return;
        };
        if untrack(|| active.question(playback)).is_none() {
            saved_run.set_value(Some(Box::new(playback.save_state())));
        }
        playback.open_link(prediction.run);
        active.0.set(Some((
            prediction.question,
            untrack(|| playback.initial_run()),
        )));
        playback.announce("The run is paused. Answer the question, then resume.");
        attempt
            .update(|attempt| *attempt = Some((index, attempt.map_or(0, |(_, count)| count + 1))));
    };
    let restore_run = move |_| {
        browser::focus_selector("[data-command=predict]");
        attempt.set(None);
        active.0.set(None);
        if let Some(restore) = saved_run.try_update_value(Option::take).flatten() {
            restore();
            playback.announce("Your run is restored.");
        }
    };
    let question = move || {
        let (index, _) = attempt.get()?;
        let prediction = all.get(index)?;
        Some(view! { <Question playback prediction /> })
    };
    view! {
        <div class="lab-tools">
            <select data-set="prediction" aria-label="Question" on:change=on_change>{items}</select>
            <button type="button" data-command="predict" on:click=ask>"Show question"</button>
            <button type="button" data-command="own-run" hidden=move || active.question(playback).is_none() on:click=restore_run>"Back to your run"</button>
        </div>
        {question}
    }
}

/// The result of grading a prediction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grade {
    /// Whether the prediction was correct.
    pub is_correct: bool,
    /// The feedback shown to the reader.
    pub feedback: String,
}

/// Simulates the question's run and compares the result with `guess`.
pub fn grade(playback: Playback, prediction: &Prediction, guess: i64) -> Grade {
    let run = link::decode(playback.lab, prediction.run).run;
    let answer = playback.lab.engine.metric(&run, prediction.metric);
    let answer_label = |number: i64| {
        let known = prediction
            .answers
            .iter()
            .find(|(value, _)| *value == number);
        known.map_or_else(|| number.to_string(), |(_, label)| (*label).to_owned())
    };
    match answer {
        Some(number) if number == guess => Grade {
            is_correct: true,
            feedback: "Correct. The simulation matches your prediction.".to_owned(),
        },
        Some(number) => Grade {
            is_correct: false,
            feedback: format!(
                "Not quite. The simulation’s result: {}.",
                answer_label(number)
            ),
        },
        None => Grade {
            is_correct: false,
            feedback: "The simulation couldn’t run this question.".to_owned(),
        },
    }
}

#[component]
fn Question(playback: Playback, prediction: &'static Prediction) -> impl IntoView {
    let guess = RwSignal::new(None::<i64>);
    let graded = RwSignal::new(None::<Grade>);
    let name = playback.id(&format!("predict-{}", prediction.id));
    let answers = prediction
        .answers
        .iter()
        .map(|(value, label)| {
            let value = *value;
            view! {
                <label class="task-answer">
                    <input
                        type="radio"
                        name=name.clone()
                        value=value.to_string()
                        disabled=move || graded.with(Option::is_some)
                        on:change=move |_| guess.set(Some(value))
                    />
                    <span>{*label}</span>
                </label>
            }
        })
        .collect_view();
    let answer = move |event: leptos::ev::SubmitEvent| {
        event.prevent_default();
        if let Some(guess) = guess.get_untracked() {
            graded.set(Some(grade(playback, prediction, guess)));
        }
    };
    let resume = move |_| {
        if !playback.playing.get_untracked() {
            playback.toggle();
        }
    };
    let is_unanswered = move || graded.with(Option::is_none);
    let state = move || match graded.get() {
        None => "asked",
        Some(grade) if grade.is_correct => "met",
        Some(_) => "missing",
    };
    let feedback = move || graded.get().map(|grade| grade.feedback);
    let explanation = move || {
        graded
            .with(Option::is_some)
            .then_some(prediction.explanation)
    };
    view! {
        <form class="task-question" on:submit=answer>
            <fieldset>
                <legend>{prediction.question}</legend>
                {answers}
            </fieldset>
            <button type="submit" data-command="answer" disabled=move || !is_unanswered() || guess.get().is_none()>
                "Check answer"
            </button>
            <div role="status">
                <p class="task-verdict" data-state=state>{feedback}</p>
                <p class="task-explanation">{explanation}</p>
            </div>
            <button type="button" data-command="play-on" hidden=is_unanswered on:click=resume>"Resume"</button>
        </form>
    }
}
