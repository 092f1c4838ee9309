//! Interview questions, and their list.

use serde::{Deserialize, Serialize};

use super::Markup;

/// An interview question with its answers and follow-ups.
#[derive(Serialize, Deserialize, Clone, Debug, Default, PartialEq)]
pub struct Question {
    /// The anchor, which is also the key in the reader's saved progress.
    pub id: String,
    /// The difficulty level.
    pub level: Level,
    /// Whether it's a core question or a scenario.
    pub kind: QuestionKind,
    /// A core question itself, or a few words that name a scenario, as plain text.
    pub title: String,
    /// Other wordings of a core question, as plain text. Pages get them from its [`QuestionCard`].
    #[serde(skip)]
    pub also_asked: Vec<String>,
    /// The concepts covered. Never empty.
    pub concepts: Vec<String>,
    /// The question (block).
    pub prompt: Markup,
    /// A short answer suitable for saying aloud (block).
    pub short: Markup,
    /// The three to five things that a good answer says, as plain text. A scenario may have none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub points: Vec<String>,
    /// The full answer, with the reasoning, trade-off, and failure case (block). A core question
    /// may leave it empty.
    pub full: Markup,
    /// Common mistakes (block). A core question may leave it empty.
    pub mistakes: Markup,
    /// Two or three harder questions.
    pub follow_ups: Vec<FollowUp>,
    /// The URL of a lab run that demonstrates the answer.
    pub demo: Option<String>,
    /// A table that goes with the short answer (block), or empty.
    pub table: Markup,
    /// One of the chapter's static figures (block), or empty. In the chapter's file of answers, the
    /// prerenderer puts the [`scene`](Self::scene) here.
    pub figure: Markup,
    /// A moment of a lab to draw beside the answer, as in `raft;scenario=election;at=900ms`.
    #[serde(skip)]
    pub scene: Option<String>,
    /// The URL of the section that teaches a core question.
    pub section_url: Option<String>,
    /// The IDs and titles of the scenarios that apply a core question.
    pub related: Vec<(String, String)>,
}

impl Question {
    /// Returns the heading and the text of each part that it has after the short answer.
    pub fn details(&self) -> impl Iterator<Item = (&'static str, &Markup)> {
        let parts = [("Full answer", &self.full), ("Common mistakes", &self.mistakes)];
        parts.into_iter().filter(|(_, text)| !text.is_empty())
    }
}

/// What an interview question asks for. The kinds sort in the order to learn them.
#[derive(Serialize, Deserialize, Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum QuestionKind {
    /// A plain explanation, as in "How does Raft work?"
    Core,
    /// A diagnosis or a decision in a concrete situation.
    #[default]
    Scenario,
    /// A scenario that depends on the details of a product. Study plans leave these out.
    Specialist,
}

/// A follow-up to an interview question.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub struct FollowUp {
    /// The question (inline).
    pub prompt: Markup,
    /// A short answer suitable for saying aloud (inline).
    pub answer: Markup,
}

/// The difficulty level of an interview question.
#[derive(Serialize, Deserialize, Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[serde(rename_all = "lowercase")]
pub enum Level {
    /// The candidate knows the concept.
    #[default]
    Mid,
    /// The candidate can apply the concept and justify the choice.
    Senior,
    /// The candidate can make the decision for others.
    Staff,
}

/// The index of all interview questions.
#[derive(Serialize, Deserialize, Clone, Debug, Default, PartialEq)]
pub struct QuestionList {
    /// The questions, in chapter order.
    pub questions: Vec<QuestionCard>,
}

/// A question's entry in the question list.
#[derive(Serialize, Deserialize, Clone, Debug, Default, PartialEq)]
pub struct QuestionCard {
    /// The ID. The question's page is at `question/<id>/`.
    pub id: String,
    /// Its [`Question::title`], which is also the page title.
    pub title: String,
    /// The chapter's slug.
    pub chapter: String,
    /// The difficulty level.
    pub level: Level,
    /// Whether it's a core question or a scenario.
    pub kind: QuestionKind,
    /// Other wordings of a core question, as plain text.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub also_asked: Vec<String>,
    /// The concepts covered.
    pub concepts: Vec<String>,
    /// The question (block).
    pub prompt: Markup,
}

impl QuestionCard {
    /// Returns whether a drill may ask it of a reader at this level.
    pub fn suits(&self, reader: Level) -> bool {
        self.level <= reader && self.kind != QuestionKind::Specialist
    }
}

impl Level {
    /// Every level, from easiest to hardest.
    pub const ALL: [Self; 3] = [Self::Mid, Self::Senior, Self::Staff];
    /// The level of a reader who hasn't chosen one.
    pub const ASSUMED: Self = Self::Senior;

    /// Returns its label, which URLs and saved progress have too.
    pub const fn label(self) -> &'static str {
        match self {
            Self::Mid => "mid-level",
            Self::Senior => "senior",
            Self::Staff => "staff",
        }
    }

    /// Returns the level with this [label](Self::label).
    pub fn from_label(label: &str) -> Option<Self> {
        // Saved progress can have the first level's earlier name.
        let old_name = (label == "foundation").then_some(Self::Mid);
        Self::ALL.into_iter().find(|level| level.label() == label).or(old_name)
    }
}
