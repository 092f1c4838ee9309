//! The data for study plans and mock interviews.
//!
//! Saved progress refers to a script's questions, estimates, and rubric points by ID, never by
//! position, so authors can reorder them (see `docs/worked-designs.md`).

use serde::{Deserialize, Serialize};

use crate::{ActivityCard, CardCatalog, Chapter, Estimate, FollowUp, Heading, Level, Markup};

/// The slug of the chapter that teaches how to approach a design interview.
pub const METHOD_CHAPTER: &str = "design-interviews";

/// Everything that a study plan can schedule.
#[derive(Serialize, Deserialize, Clone, Debug, Default, PartialEq)]
pub struct Curriculum {
    /// The worked designs, in order.
    pub worked_designs: Vec<WorkedDesignCard>,
    /// One topic for each chapter, in order.
    pub topics: Vec<Topic>,
    /// The coding exercises, in order.
    pub exercises: Vec<CodingExerciseCard>,
    /// Where each card is taught.
    pub catalog: CardCatalog,
    /// The topics of the short check, most important first.
    pub check: Vec<CheckTopic>,
    /// The activities that have no entry of their own above, such as the design challenges.
    pub activities: Vec<ActivityCard>,
}

/// A topic that a check can ask about.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct CheckTopic {
    /// The chapter's slug.
    pub chapter: String,
    /// The keys of its quizzes' cards, in the order to ask them.
    pub cards: Vec<String>,
}

/// A quiz that the short check can ask.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub struct CheckQuiz {
    /// The slug of its chapter.
    pub chapter: String,
    /// What it's about, such as “retrying a payment.” Pages get this from the catalog.
    #[serde(skip)]
    pub subject: String,
    /// The quiz.
    pub quiz: crate::Quiz,
}

impl CheckQuiz {
    /// Returns the key of its card.
    pub fn card_key(&self) -> String {
        format!("quiz/{}", self.quiz.id)
    }
}

/// A coding exercise's entry in the curriculum.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub struct CodingExerciseCard {
    /// The name of its folder.
    pub slug: String,
    /// The title, as plain text.
    pub title: String,
    /// The estimated time for all of its stages.
    pub minutes: u16,
    /// The slug of the chapter that explains it.
    pub chapter: String,
    /// The key of its last stage in the reader's progress.
    pub last_stage: Option<String>,
}

/// A worked design's entry in the curriculum.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub struct WorkedDesignCard {
    /// The slug of its worked design.
    pub slug: String,
    /// Its short name, such as “File sync.”
    pub name: String,
    /// The worked design's reading time.
    pub minutes: u16,
    /// The worked design's sections, in order.
    pub sections: Vec<SectionCard>,
    /// Whether it's one of the hardest.
    pub is_hard: bool,
    /// The slugs of the chapters that it relies on.
    pub needs: Vec<String>,
    /// The ID of the challenge in which to build it.
    pub challenge: Option<String>,
    /// The name of its [`MockInterview`]'s data file. Empty until the prerenderer sets it.
    pub data: String,
}

/// A chapter's lessons and questions.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub struct Topic {
    /// The chapter's slug.
    pub chapter: String,
    /// The chapter's sections, in order.
    pub sections: Vec<SectionCard>,
    /// The first lesson of each lab that the chapter links to, in order.
    pub lessons: Vec<LessonCard>,
    /// The IDs of the questions at each [`Level`](crate::Level), apart from the specialist ones.
    pub questions: [Vec<String>; 3],
    /// The card keys of its problems, in the order that they are set: lab problems (`run/…`), and
    /// then written exercises (`exercise/…`).
    pub problems: Vec<String>,
}

impl Topic {
    /// Returns the sections of the chapter's main text, which are those before “Going deeper.”
    pub fn main_text(&self) -> &[SectionCard] {
        self.sections.split(|section| section.id == Chapter::DEEPER_ID).next().unwrap_or_default()
    }
}

/// A top-level section's entry in the curriculum.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub struct SectionCard {
    /// The anchor of its heading.
    pub id: String,
    /// The heading, as plain text.
    pub title: String,
    /// The estimated time. It's 0 if the section adds less than a minute to its page.
    pub minutes: u16,
    /// The anchors of its subsections.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub subsections: Vec<String>,
    /// The slug of the lesson that it is named after or has a figure from, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lesson: Option<String>,
    /// Whether that lesson teaches what it does. One that only lends it a figure may not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_named_after_lesson: bool,
}

impl SectionCard {
    /// Returns the anchor of each section's heading.
    pub fn ids(sections: &[Self]) -> Vec<String> {
        sections.iter().map(|section| section.id.clone()).collect()
    }
}

/// A lesson's entry in the curriculum.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub struct LessonCard {
    /// The URL slug. The lesson is at `lesson/<slug>/`.
    pub slug: String,
    /// The title, as plain text.
    pub title: String,
    /// One sentence of plain text.
    pub description: String,
    /// The estimated time.
    pub minutes: u16,
}

/// The script and the reference answers for running and debriefing one mock interview.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub struct MockInterview {
    /// What the interviewer says and looks for.
    pub script: Interview,
    /// The worked design's requirements (block).
    pub requirements: Markup,
    /// The worked design's estimates (block).
    pub estimates: Markup,
    /// The worked design's API and data model (block).
    pub api: Markup,
    /// The worked design's whiteboard answer, which starts with its diagram (block).
    pub design: Markup,
    /// The worked design's steps and deep dives (block), which explain the rubric's points.
    pub reasoning: Vec<(Heading, Markup)>,
}

/// An interviewer's script. All of its markup is inline.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub struct Interview {
    /// The one-line problem.
    pub prompt: Markup,
    /// What a candidate should ask, with the interviewer's answers.
    pub clarifications: Vec<ScriptQuestion>,
    /// The numbers that the interviewer asks for.
    pub estimates: Vec<Estimate>,
    /// What a mid-level, a senior, and a staff answer cover. Each adds to the one before.
    pub levels: [Vec<RubricPoint>; 3],
    /// What the interviewer asks about the design, most important first, with good answers. None
    /// has the ID of a follow-up.
    pub design_questions: Vec<ScriptQuestion>,
    /// What the interviewer asks next, with good answers.
    pub follow_ups: Vec<ScriptQuestion>,
    /// A requirement that the interviewer changes partway through, with a good response.
    pub change: FollowUp,
}

impl Interview {
    /// Iterates over the questions that can follow the design, most important first. The design
    /// questions are first, because they raise most of the rubric's points.
    pub fn questions(&self) -> impl Iterator<Item = &ScriptQuestion> {
        self.design_questions.iter().chain(&self.follow_ups)
    }

    /// Returns the questions in the order that an interview at `level` asks them: the
    /// [opening question](Self::opening_question), then those that raise a point of its rubric, and
    /// then the rest.
    pub fn question_order(&self, level: Level) -> Vec<&ScriptQuestion> {
        let opening = self.opening_question(level);
        let raises_a_point = |question: &ScriptQuestion| {
            let mut points = self.rubric(level).flatten();
            points.any(|point| point.raised_by.as_ref() == Some(&question.id))
        };

        let mut questions: Vec<_> = self.questions().collect();
        questions.sort_by_key(|&question| (Some(question) != opening, !raises_a_point(question)));
        questions
    }

    /// Returns the most important question after which a point of every level up to `level` has
    /// come up. It's the only question that is certain to be asked, so the build requires one.
    pub fn opening_question(&self, level: Level) -> Option<&ScriptQuestion> {
        self.questions().find(|&question| {
            let asked = std::slice::from_ref(question);
            self.rubric(level).all(|points| points.iter().any(|point| point.is_raised(asked)))
        })
    }

    /// Iterates over the points of each level, from mid-level up to `level`.
    pub fn rubric(&self, level: Level) -> impl Iterator<Item = &Vec<RubricPoint>> {
        let levels = Level::ALL.into_iter().zip(&self.levels);
        levels.filter(move |(each, _)| *each <= level).map(|(_, points)| points)
    }

    /// Returns the questions with these IDs, which are separated by spaces, in that order.
    pub fn questions_by_id(&self, ids: &[impl AsRef<str>]) -> Vec<ScriptQuestion> {
        let find = |id: &str| self.questions().find(|question| question.id == id);
        ids.iter().filter_map(|id| find(id.as_ref())).cloned().collect()
    }
}

/// A question that the reader's saved progress refers to.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub struct ScriptQuestion {
    /// Its ID in saved progress, which is unique within its list.
    pub id: String,
    /// The question and its answer.
    pub exchange: FollowUp,
}

/// Something that a good answer covers.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub struct RubricPoint {
    /// Its ID, which is unique among the points of all levels.
    pub id: String,
    /// What the candidate does (inline).
    pub text: Markup,
    /// The section of the worked design that explains it.
    pub section: Heading,
    /// The ID of the question that brings it up, or [`Self::CHANGE`].
    pub raised_by: Option<String>,
}

impl RubricPoint {
    /// The value of [`raised_by`](Self::raised_by) that stands for the changed requirement.
    pub const CHANGE: &str = "change";

    /// Returns the key that is saved in the reader's progress when they check it off.
    pub fn mark(&self) -> String {
        format!("level-{}", self.id)
    }

    /// Returns whether it comes up in an interview with these questions. Every interview has the
    /// changed requirement, and covers the worked design up to its deep dives.
    pub fn is_raised(&self, asked: &[ScriptQuestion]) -> bool {
        if let Some(id) = &self.raised_by {
            return id == Self::CHANGE || asked.iter().any(|question| question.id == *id);
        }

        let later_sections = ["deep-dive-", "in-practice", "follow-ups"];
        !later_sections.iter().any(|prefix| self.section.id.starts_with(prefix))
    }
}

/// A part of a mock interview that the reader assesses afterward.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Assessed {
    /// The rubric points of the level with this index in [`Interview::levels`]. The index is safe
    /// to save, because the levels are always mid-level, senior, and staff, in that order.
    Level(usize),
    /// The response to the changed requirement.
    Change,
    /// The answer to the design question or follow-up with this [`ScriptQuestion::id`].
    FollowUp(String),
    /// The key estimate with this [`Estimate::id`].
    Estimate(String),
}

impl Assessed {
    /// Returns an ID that is unique within a problem. It is saved, so its format must not change.
    pub fn id(&self) -> String {
        match self {
            Self::Level(index) => format!("level-{index}"),
            Self::Change => "change".to_owned(),
            Self::FollowUp(id) => format!("follow-up-{id}"),
            Self::Estimate(id) => format!("estimate-{id}"),
        }
    }

    /// Returns the key of its flashcard. `problem` is the [`WorkedDesignCard::slug`].
    pub fn card_key(&self, problem: &str) -> String {
        format!("design/{problem}/{}", self.id())
    }
}
