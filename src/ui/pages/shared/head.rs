//! Page metadata: path, title, and description.

use hb_book::{Chapter, Contents, PageCard, QuestionCard};
use hb_route::Route;

/// The book's title, used as the suffix of every page title.
pub const BOOK_TITLE: &str = "Happens Before";

/// The title of the Practice page.
pub const PRACTICE_TITLE: &str = "Practice";
/// The title of the page for the whole study plan.
pub const PLAN_TITLE: &str = "Study plan";
/// The title of the page for the short check.
pub const CHECK_TITLE: &str = "Find your weak topics";
/// The title of the page for the question drill.
pub const DRILL_TITLE: &str = "Question drill";
/// The title of the page for the problems.
pub const PROBLEMS_TITLE: &str = "Problems";
/// The title of the page for the flashcards.
pub const FLASHCARDS_TITLE: &str = "Flashcards";
/// The title of the page for the mock interview.
pub const INTERVIEW_TITLE: &str = "Mock interview";
/// The title of the page for the study group.
pub const GROUP_TITLE: &str = "Study group";
/// The title of the page for the list of questions.
pub const QUESTIONS_TITLE: &str = "Questions";
/// The title of the page for the list of designs.
pub const DESIGNS_TITLE: &str = "Designs";
/// The title of the page for the reader's saved data.
pub const YOUR_DATA_TITLE: &str = "Your data";
/// The title of the notebook.
pub const NOTEBOOK_TITLE: &str = "Notebook";
/// The title of the page for the ways to download or print the book.
pub const OFFLINE_TITLE: &str = "Download or print";

/// A kind of page whose content is a [`hb_book::Page`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PageKind {
    /// A lab's workbench.
    Lab,
    /// A lab's lesson.
    Lesson,
    /// A design challenge, or the sandbox.
    Design,
    /// A coding exercise.
    Exercise,
    /// A worked design.
    WorkedDesign,
    /// An experiment on a real system.
    Experiment,
    /// A page at the top level, such as the list of labs.
    Standalone,
}

impl PageKind {
    /// Every kind.
    pub const ALL: [Self; 7] = [
        Self::Lab,
        Self::Lesson,
        Self::Design,
        Self::Exercise,
        Self::WorkedDesign,
        Self::Experiment,
        Self::Standalone,
    ];

    /// Returns the route of the page with this slug.
    #[must_use]
    pub fn route(self, slug: &str) -> Route<'_> {
        match self {
            Self::Lab => Route::Lab(slug),
            Self::Lesson => Route::Lesson(slug),
            Self::Design => Route::DesignChallenge(slug),
            Self::Exercise => Route::CodingExercise(slug),
            Self::WorkedDesign => Route::WorkedDesign(slug),
            Self::Experiment => Route::Experiment(slug),
            Self::Standalone => Route::top_level(slug),
        }
    }

    /// Returns the entries of its pages in the table of contents.
    #[must_use]
    pub fn cards(self, contents: &Contents) -> &[PageCard] {
        match self {
            Self::Lab => &contents.labs,
            Self::Lesson => &contents.lessons,
            Self::Design => &contents.designs,
            Self::Exercise => &contents.exercises,
            Self::WorkedDesign => &contents.worked_designs,
            Self::Experiment => &contents.experiments,
            Self::Standalone => &contents.pages,
        }
    }
}

/// The metadata of a prerendered page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PageMeta {
    /// The path from the site root, with leading and trailing slashes: `/`, `/chapter/x/`.
    pub path: String,
    /// The page title.
    pub title: String,
    /// A one-sentence description for search engines and link previews.
    pub description: String,
}

/// Returns the metadata of every page except the 404 page.
#[must_use]
pub fn all_pages(
    contents: &Contents,
    chapters: &[Chapter],
    questions: &[QuestionCard],
) -> Vec<PageMeta> {
    let mut pages = fixed_pages(contents);

    pages.extend(chapters.iter().map(|chapter| {
        let card = &chapter.card;
        page(Route::Chapter(&card.slug), page_title(&card.title), &card.description)
    }));

    for kind in PageKind::ALL {
        pages.extend(
            kind.cards(contents).iter().map(|card| {
                page(kind.route(&card.slug), page_title(&card.title), &card.description)
            }),
        );
    }

    pages.extend(questions.iter().map(|card| question_page(card, chapters)));
    pages
}

/// Returns the metadata of the pages that exist whatever the book contains.
fn fixed_pages(contents: &Contents) -> Vec<PageMeta> {
    vec![
        page(Route::Home, contents.title.clone(), &contents.subtitle),
        page(
            Route::Glossary,
            page_title("Glossary"),
            "Distributed systems terms, each defined in a sentence or two.",
        ),
        page(
            Route::About,
            page_title("About"),
            "How the labs are tested, how to share a run, and how to host the book.",
        ),
        page(
            Route::Notebook,
            page_title(NOTEBOOK_TITLE),
            "Your highlights, notes, saved runs, designs, and mock interviews, kept in this browser.",
        ),
        page(
            Route::YourData,
            page_title(YOUR_DATA_TITLE),
            "Your reading progress is stored only in this browser. View it, save it as a file, \
             merge another file, or delete it.",
        ),
        page(
            Route::Offline,
            page_title(OFFLINE_TITLE),
            "Read the whole book offline, print it or save it as a PDF, and download the interview \
             questions as an Anki deck.",
        ),
        page(
            Route::Practice,
            page_title(PRACTICE_TITLE),
            "Prepare for a system design interview: a study plan, mock interviews, a question \
             drill, and flashcards.",
        ),
        page(
            Route::Check,
            page_title(CHECK_TITLE),
            "About a dozen quick questions on the topics that system design interviews stress \
             most. Your study plan then starts with what you missed.",
        ),
        page(
            Route::Plan,
            page_title(PLAN_TITLE),
            "Enter your interview date and level to get a day-by-day schedule of worked designs, \
             lessons, and mock interviews.",
        ),
        page(
            Route::Questions,
            page_title(QUESTIONS_TITLE),
            "What interviewers ask about distributed systems, with answers that you can say in a \
             minute, and scenarios to practice on.",
        ),
        page(
            Route::Problems,
            page_title(PROBLEMS_TITLE),
            "Distributed systems problems to work out, by chapter. Some have a worked solution, \
             and a simulation checks the others.",
        ),
        page(
            Route::Flashcards,
            page_title(FLASHCARDS_TITLE),
            "Spaced repetition for what you’ve read: terms, quizzes, and interview questions in \
             five minutes a day.",
        ),
        page(
            Route::Interview,
            page_title(INTERVIEW_TITLE),
            "A system design interview in 45 or 20 minutes, alone or with a partner, with a \
             whiteboard and a rubric.",
        ),
        page(
            Route::Drill,
            page_title(DRILL_TITLE),
            "Rapid interview questions, one at a time, with follow-ups, the answer, common \
             mistakes, and what to read next.",
        ),
        page(
            Route::Group,
            page_title(GROUP_TITLE),
            "A ready-made course for a study group, with one link for the reading and slides for \
             each meeting.",
        ),
    ]
}

fn question_page(card: &QuestionCard, chapters: &[Chapter]) -> PageMeta {
    let chapter = chapters.iter().find(|chapter| chapter.card.slug == card.chapter);
    let topic = chapter.map_or("distributed systems", |chapter| chapter.card.title.as_str());
    let description = format!("{} An interview question on {topic}, with its answer.", card.title);
    page(Route::Question(&card.id), page_title(&card.title), &description)
}

fn page(route: Route<'_>, title: String, description: &str) -> PageMeta {
    PageMeta { path: route.path(), title, description: description.to_owned() }
}

/// Builds a page title by appending the book's title.
#[must_use]
pub fn page_title(name: &str) -> String {
    format!("{name} · {BOOK_TITLE}")
}
