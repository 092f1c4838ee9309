//! The workbench's guide, which describes the current scenario and sets the lab's tasks.

mod steps;
mod view;

use leptos::prelude::*;

use super::predictions::ActiveQuestion;
use crate::player::playback::Playback;
use crate::reactive::memo::distinct_memo;
use hb_sim::link;
pub use steps::EmbeddedTasks;
pub(super) use steps::Step;
pub(crate) use view::{GuidePanel, ScenarioMenu, ScenarioPrompt};

/// The question for a run that has no prediction of its own.
const OPEN_QUESTION: &str = "How will this run end, and why?";

/// Restores a run. See [`Playback::save_state`].
type Restore = Box<dyn FnOnce() + Send + Sync>;

/// The user's place in the guide. It follows the run, however that was opened.
#[derive(Clone, Copy)]
pub(crate) struct Guide {
    pub(crate) playback: Playback,
    pub(crate) question: ActiveQuestion,
    /// The lab's challenges and predictions.
    tasks: StoredValue<Vec<Step>>,
    /// The ID of the scenario that the run matches exactly.
    exact_scenario: Memo<Option<&'static str>>,
    /// The step that the user opened last.
    opened: RwSignal<Option<Step>>,
    /// The step that the run belongs to, or `None` for a custom run.
    current: Memo<Option<Step>>,
    /// The user's own run, if a step has replaced it.
    saved_run: RwSignal<Option<Restore>>,
}

impl Guide {
    /// Creates a guide that follows the run in `playback`.
    pub(crate) fn new(playback: Playback) -> Self {
        let question = ActiveQuestion::default();
        let opened = RwSignal::new(None::<Step>);
        let exact_scenario = distinct_memo(move || playback.scenario());

        let current = Memo::new(move |_| {
            let is_still_open = |step: &Step| match step {
                // Two scenarios can differ only in their cursor or visualization.
                Step::Explore(scenario) => {
                    let (run, _) = link::scenario(playback.lab, scenario);
                    run == playback.initial_run()
                }
                Step::Predict(prediction) => {
                    question.question(playback).as_ref()
                        == Some(&prediction.read_value().predict.ask)
                }
                // Any run can solve a challenge, including one that the model checker found.
                Step::Solve(_) => true,
            };

            opened.get().filter(is_still_open).or_else(|| {
                // Stay on a scenario after the run is modified, as its prompt often asks for that.
                let id = playback.initial_run().scenario_id().or_else(|| exact_scenario.get())?;
                playback.lab.scenario(id).map(Step::Explore)
            })
        });

        let tasks = StoredValue::new(Step::embedded_tasks());
        Self {
            playback,
            question,
            tasks,
            exact_scenario,
            opened,
            current,
            saved_run: RwSignal::new(None),
        }
    }

    /// Returns whether `step` is the current one.
    pub(super) fn is_at(self, step: Step) -> bool {
        self.current.get() == Some(step)
    }

    /// Returns whether the current step is a prediction.
    pub(crate) fn is_predicting(self) -> bool {
        matches!(self.current.get(), Some(Step::Predict(_)))
    }

    /// Returns whether the current step is a scenario that the user has to carry out.
    fn is_hands_on(self) -> bool {
        matches!(self.current.get(), Some(Step::Explore(scenario)) if scenario.is_hands_on)
    }

    /// Returns whether the run has no outcome to ask about until the user acts.
    pub(super) fn awaits_action(self) -> bool {
        self.is_hands_on() && !self.playback.has_acted()
    }

    /// Pauses before the outcome and asks about it, using the run's prediction if it has one.
    pub(crate) fn ask_about_run(self) {
        let playback = self.playback;
        let run = playback.whole_run_untracked();
        let is_about_run = |step: &Step| match step {
            Step::Predict(prediction) => {
                link::decode(playback.lab, &prediction.read_value().run).run.same_history(&run)
            }
            Step::Explore(_) | Step::Solve(_) => false,
        };
        let prediction = match self.current.get_untracked() {
            Some(step @ Step::Predict(_)) => Some(step),
            _ => self.tasks.get_value().into_iter().find(is_about_run),
        };

        // A note is the presenter's own question, so it takes precedence.
        match prediction.filter(|_| playback.note.with_untracked(String::is_empty)) {
            Some(prediction) => self.open(prediction),
            None => {
                playback.pause_before_outcome();
                self.question.ask(playback, OPEN_QUESTION.to_owned());
            }
        }
    }

    /// Moves to a step and opens its run.
    fn open(self, step: Step) {
        let playback = self.playback;
        if untrack(|| playback.can_undo() || self.current.get().is_none()) {
            self.saved_run.set(Some(Box::new(playback.save_state())));
        }

        self.question.clear();
        self.opened.set(Some(step));
        playback.announce(&step.title());

        match step {
            Step::Explore(scenario) => playback.open_scenario(scenario.id),
            Step::Solve(challenge) => playback.open_link(&challenge.get_value().run),
            Step::Predict(prediction) => {
                let prediction = prediction.get_value();
                playback.open_link(&prediction.run);
                self.question.ask(playback, prediction.predict.ask);
            }
        }
    }

    /// Moves to the step for the scenario with this ID.
    pub(super) fn open_scenario(self, id: &str) {
        if let Some(scenario) = self.playback.lab.scenario(id) {
            self.open(Step::Explore(scenario));
        }
    }

    /// Returns to the run that a step replaced.
    fn restore_run(self) {
        if let Some(restore) = self.saved_run.try_update(Option::take).flatten() {
            self.question.clear();
            self.opened.set(None);
            restore();
            self.playback.announce("Your run is restored.");
        }
    }
}
