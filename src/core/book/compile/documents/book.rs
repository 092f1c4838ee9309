//! The result of the content build.

use std::collections::BTreeMap;

use super::{experiment::Experiment, worked_design::WorkedDesign};
use crate::{
    Chapter, CheckQuiz, Contents, Courses, Curriculum, GlossaryEntry, MockInterview, Page,
    Question, QuestionList,
};

/// The built book.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Book {
    /// The table of contents.
    pub contents: Contents,
    /// The chapters, ordered by number.
    pub chapters: Vec<Chapter>,
    /// The glossary, sorted by term.
    pub glossary: Vec<GlossaryEntry>,
    /// The standalone pages, in order.
    pub pages: Vec<Page>,
    /// The worked designs, in order.
    pub worked_designs: Vec<WorkedDesign>,
    /// The experiments on real systems, ordered by slug.
    pub experiments: Vec<Experiment>,
    /// The text of the experiments' scripts, by URL relative to the site root.
    pub cluster_scripts: BTreeMap<String, String>,
    /// The page of each lab. Filled in by the prerenderer, like [`Contents::labs`].
    pub labs: Vec<Page>,
    /// The text of each lesson's file, by slug. The prerenderer parses them, because that needs the
    /// labs.
    pub lesson_files: BTreeMap<String, String>,
    /// The text of each lab's tasks, by lab. The prerenderer parses these too.
    pub task_files: BTreeMap<String, String>,
    /// The flashcards of all the labs.
    pub lab_flashcards: Vec<crate::LabFlashcardTemplate>,
    /// The page of each lesson. Filled in by the prerenderer.
    pub lessons: Vec<Page>,
    /// The page of each design challenge, then the sandbox. Filled in by the prerenderer.
    pub designs: Vec<Page>,
    /// The page of each coding exercise. Filled in by the prerenderer.
    pub exercises: Vec<Page>,
    /// What readers might type into search, by the URL of what answers it.
    pub phrasings: BTreeMap<String, Vec<String>>,
    /// Groups of words that match each other in search.
    pub synonyms: Vec<Vec<String>>,
    /// What search indexes of `designs` and `exercises`. Filled in by the prerenderer.
    pub activity_documents: Vec<crate::search::Document>,
    /// The figure of each of the home page's tabs, and then the pictures on its cards. Filled in by
    /// the prerenderer.
    pub home_figures: Vec<Page>,
    /// The first of those figures at each stop of its slider. Filled in by the prerenderer.
    pub home_stops: BTreeMap<String, String>,
    /// The data file that holds them.
    pub home_stops_file: String,
    /// What a study plan can schedule. Filled in by the prerenderer.
    pub curriculum: Curriculum,
    /// The quizzes of the short check, in the order to ask them.
    pub check: Vec<CheckQuiz>,
    /// The mock interview for each of the curriculum's problems. Filled in by the prerenderer.
    pub interviews: Vec<MockInterview>,
    /// The study groups' courses.
    pub courses: Courses,
    /// The questions of all chapters.
    pub question_list: QuestionList,
    /// Each chapter's questions with their scenes drawn. Filled in by the prerenderer.
    pub answers: Vec<Vec<Question>>,
}

impl Book {
    /// Iterates over every [`Page`], of whatever kind.
    pub fn all_pages(&self) -> impl Iterator<Item = &Page> {
        let worked_designs = self.worked_designs.iter().map(|design| &design.page);
        self.pages
            .iter()
            .chain(&self.labs)
            .chain(&self.lessons)
            .chain(&self.designs)
            .chain(&self.exercises)
            .chain(worked_designs)
            .chain(self.experiments.iter().map(|experiment| &experiment.page))
            .chain(&self.home_figures)
    }
}
