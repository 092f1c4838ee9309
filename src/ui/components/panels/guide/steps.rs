//! What the guide can show: a scenario, a prediction, or a challenge.

use hb_sim::Scenario;
use hb_sim::lesson::{LabChallenge, PredictionTask, Tasks};
use leptos::prelude::*;

/// Context: the lab's [`Tasks`] as JSON, which its workbench's page embeds.
#[derive(Clone, Debug, Default)]
pub struct EmbeddedTasks(pub String);

/// What the reader is doing in the workbench.
#[derive(Clone, Copy, Debug)]
pub enum Step {
    /// Watch a scenario and experiment with it.
    Explore(&'static Scenario),
    /// Predict how a paused run ends.
    Predict(StoredValue<PredictionTask>),
    /// Reach a goal.
    Solve(StoredValue<LabChallenge>),
}

impl Step {
    /// Returns the challenges and then the predictions that the page embeds, if any.
    pub(super) fn embedded_tasks() -> Vec<Self> {
        // The build serializes the tasks, so parsing fails only on a page that embeds none.
        let EmbeddedTasks(json) = use_context().unwrap_or_default();
        let tasks: Tasks = serde_json::from_str(&json).unwrap_or_default();

        let challenges = tasks.challenges.into_iter().map(StoredValue::new).map(Self::Solve);
        let predictions = tasks.predictions.into_iter().map(StoredValue::new).map(Self::Predict);
        challenges.chain(predictions).collect()
    }

    /// Returns an ID that is unique within the lab, such as `challenge:two-down`.
    #[must_use]
    pub fn id(self) -> String {
        match self {
            Self::Explore(scenario) => format!("scenario:{}", scenario.id),
            Self::Predict(prediction) => format!("prediction:{}", prediction.read_value().id),
            Self::Solve(challenge) => format!("challenge:{}", challenge.read_value().id),
        }
    }

    /// Returns the heading. A prediction's doesn't name its scenario, which could give the answer
    /// away.
    #[must_use]
    pub fn title(self) -> String {
        match self {
            Self::Explore(scenario) => scenario.name.to_owned(),
            Self::Predict(_) => "Predict the outcome".to_owned(),
            Self::Solve(challenge) => format!("Challenge: {}", challenge.read_value().title),
        }
    }
}

impl PartialEq for Step {
    fn eq(&self, other: &Self) -> bool {
        self.id() == other.id()
    }
}
