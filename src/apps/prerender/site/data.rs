//! The book as JSON: the data files that the app fetches, and the data embedded in each page.

use std::path::Path;

use anyhow::Result;
use hb_book::search::{self, Document, Kind, SearchData};
use hb_book::{
    Book, Chapter, Contents, GlossaryEntry, Markup, Page, PageCard, QuestionCard, cards,
    problem_sets,
};
use hb_labs::catalog;
use hb_pages::frame::offline;
use hb_pages::shared::head::{BOOK_TITLE, PageKind, PageMeta, all_pages};
use hb_pages::shared::library::{PageContent, PageData};

use super::offline::BuildMode;
use crate::support::compact::json;
use crate::support::digest;
use crate::support::files::write_atomic;
use hb_pages::shared::library::PICTURES_SLUG;
use hb_route::Route;

/// Writes the data files that the app fetches, and the scripts that readers download.
///
/// # Errors
/// Returns an error if a file can't be serialized or written.
pub fn write_data(book: &Book, dir: &Path) -> Result<()> {
    for (chapter, answers) in book.chapters.iter().zip(&book.answers) {
        write_atomic(dir, &chapter.card.data, chapter_json(chapter)?)?;
        write_atomic(dir, &chapter.card.answers, json(answers)?)?;
    }
    for page in book.all_pages() {
        write_atomic(dir, &page.card.data, json(page)?)?;
    }
    for (url, script) in &book.cluster_scripts {
        write_atomic(dir, url, script)?;
    }
    for (problem, interview) in book.curriculum.worked_designs.iter().zip(&book.interviews) {
        write_atomic(dir, &problem.data, json(interview)?)?;
    }

    write_atomic(dir, &book.home_stops_file, json(&book.home_stops)?)?;
    write_atomic(dir, &book.contents.check, json(&book.check)?)?;
    write_atomic(dir, &book.contents.curriculum, json(&book.curriculum)?)?;
    write_atomic(dir, &book.contents.courses, json(&book.courses)?)?;
    write_atomic(dir, &book.contents.glossary, json(&book.glossary)?)?;
    write_atomic(dir, &book.contents.questions, json(&book.question_list)?)?;
    write_atomic(dir, &book.contents.search, json(&search_data(book))?)?;
    write_atomic(dir, &book.contents.cards, json(&cards(book))?)?;
    write_atomic(dir, &book.contents.problems, json(&problem_sets(book))?)?;
    write_atomic(dir, "data/contents.json", json(&book.contents)?)
}

/// Assigns a name to every data file. Release builds use content hashes so that a browser never
/// mixes releases. Dev builds use stable names so that editing a chapter doesn't change other
/// pages.
///
/// # Errors
/// Returns an error if a file's contents can't be serialized for hashing.
pub fn assign_file_names(book: &mut Book, mode: BuildMode) -> Result<()> {
    let file_name = |name: &str, json: &dyn Fn() -> Result<String>| {
        anyhow::Ok(match mode {
            BuildMode::Release => format!("data/{name}-{}.json", digest::short(json()?.as_bytes())),
            BuildMode::Dev => format!("data/{name}.json"),
        })
    };

    for (chapter, answers) in book.chapters.iter_mut().zip(&book.answers) {
        let name = format!("answers-{}", chapter.card.slug);
        chapter.card.answers = file_name(&name, &|| json(answers))?;
        chapter.card.data = file_name(&chapter.card.slug, &|| chapter_json(chapter))?;
    }

    for kind in PageKind::ALL {
        let (pages, cards) = pages_and_cards(book, kind);
        cards.clear();
        for page in pages {
            let name = kind.route(&page.card.slug).url().trim_end_matches('/').replace('/', "-");
            page.card.data = file_name(&name, &|| json(&*page))?;
            cards.push(page.card.clone());
        }
    }
    for page in &mut book.home_figures {
        page.card.data = file_name(&format!("home-{}", page.card.slug), &|| json(&*page))?;
        book.contents.home_figures.push(page.card.clone());
    }
    book.home_stops_file = file_name("home-stops", &|| json(&book.home_stops))?;

    for (problem, interview) in book.curriculum.worked_designs.iter_mut().zip(&book.interviews) {
        problem.data = file_name(&format!("interview-{}", problem.slug), &|| json(interview))?;
    }
    book.contents.curriculum = file_name("curriculum", &|| json(&book.curriculum))?;
    book.contents.check = file_name("check", &|| json(&book.check))?;
    book.contents.courses = file_name("courses", &|| json(&book.courses))?;

    // A card includes its file's name, so it is copied only after that is assigned.
    book.contents.chapters = book.chapters.iter().map(|chapter| chapter.card.clone()).collect();

    book.contents.glossary = file_name("glossary", &|| json(&book.glossary))?;
    book.contents.questions = file_name("questions", &|| json(&book.question_list))?;
    book.contents.search = file_name("search", &|| json(&search_data(book)))?;
    book.contents.cards = file_name("cards", &|| json(&cards(book)))?;
    book.contents.problems = file_name("problems", &|| json(&problem_sets(book)))?;
    Ok(())
}

/// Serializes a chapter for its data file. The key points are left out, because only the question
/// drill shows them, and it reads the chapter's file of answers.
fn chapter_json(chapter: &Chapter) -> Result<String> {
    let mut chapter = chapter.clone();
    for question in &mut chapter.questions {
        question.points.clear();
    }

    json(&chapter)
}

/// Returns the pages of one kind, and their list in the table of contents.
fn pages_and_cards(book: &mut Book, kind: PageKind) -> (Vec<&mut Page>, &mut Vec<PageCard>) {
    let contents = &mut book.contents;
    match kind {
        PageKind::Lab => (book.labs.iter_mut().collect(), &mut contents.labs),
        PageKind::Lesson => (book.lessons.iter_mut().collect(), &mut contents.lessons),
        PageKind::Design => (book.designs.iter_mut().collect(), &mut contents.designs),
        PageKind::Exercise => (book.exercises.iter_mut().collect(), &mut contents.exercises),
        PageKind::WorkedDesign => {
            let pages = book.worked_designs.iter_mut().map(|design| &mut design.page);
            (pages.collect(), &mut contents.worked_designs)
        }
        PageKind::Experiment => {
            let pages = book.experiments.iter_mut().map(|experiment| &mut experiment.page);
            (pages.collect(), &mut contents.experiments)
        }
        PageKind::Standalone => (book.pages.iter_mut().collect(), &mut contents.pages),
    }
}

/// Returns the contents of search's data file.
#[must_use]
pub fn search_data(book: &Book) -> SearchData {
    SearchData { documents: search_documents(book), synonyms: book.synonyms.clone() }
}

/// Returns the searchable documents: the book's content, plus the app's own pages.
fn search_documents(book: &Book) -> Vec<Document> {
    // `crate::content::build` has already reported any file that doesn't parse.
    let tasks = crate::content::tasks::parse(book).unwrap_or_default();
    let scripts = crate::content::lessons::parse(book).unwrap_or_default();

    // A lab's lessons and challenges are found through the lab, so that it is one result.
    let lab_text = |lab: &str| {
        let mut entry = catalog::search_entry(lab)?;
        for script in scripts.iter().filter(|script| script.lesson.lab == lab) {
            entry.text.extend(["\n", &script.lesson.title, "\n", &script.lesson.description]);
        }
        for challenge in tasks.get(lab).into_iter().flat_map(|tasks| &tasks.challenges) {
            entry.text.extend(["\n", &challenge.title]);
        }
        Some(entry)
    };

    let mut documents = search::collect(book, &lab_text);
    documents.extend(app_page_documents());
    documents
}

/// Returns a document for each page that doesn't depend on the content, except the home page.
fn app_page_documents() -> impl Iterator<Item = Document> {
    let pages = all_pages(&Contents::default(), &[], &[]);
    pages.into_iter().filter(|head| head.path != "/").map(|head| Document {
        kind: Kind::Section,
        url: head.path.trim_start_matches('/').to_owned(),
        title: head.title.replace(&format!(" · {BOOK_TITLE}"), ""),
        parent: String::new(),
        aliases: search_aliases(&head.path),
        text: head.description,
        ..Document::default()
    })
}

/// Returns the other names that readers search for to find the app's page at `path`.
fn search_aliases(path: &str) -> Vec<String> {
    if Route::parse(path) == Some(Route::Offline) {
        offline::SEARCH_ALIASES.map(str::to_owned).into()
    } else {
        Vec::new()
    }
}

/// The part of the book that a page shows.
enum Subject<'a> {
    Glossary,
    Questions,
    Courses,
    Chapter(&'a Chapter),
    Question(&'a QuestionCard),
    Page(&'a Page),
}

impl<'a> Subject<'a> {
    /// Finds the subject of the page at `path`. A page such as `/about/` has none.
    fn at(book: &'a Book, path: &str) -> Option<Self> {
        match Route::parse(path)? {
            Route::Home => book.home_figures.first().map(Self::Page),
            Route::Glossary => Some(Self::Glossary),
            Route::Questions => Some(Self::Questions),
            Route::Group => Some(Self::Courses),
            Route::Chapter(slug) => {
                book.chapters.iter().find(|chapter| chapter.card.slug == slug).map(Self::Chapter)
            }
            Route::Question(id) => {
                book.question_list.questions.iter().find(|card| card.id == id).map(Self::Question)
            }
            route => {
                let card = PageKind::ALL.into_iter().find_map(|kind| {
                    kind.cards(&book.contents).iter().find(|card| kind.route(&card.slug) == route)
                })?;
                book.all_pages().find(|page| page.card.data == card.data).map(Self::Page)
            }
        }
    }
}

/// Returns the data files that the page at `path` needs offline: those that client-side navigation
/// fetches in place of its HTML, the answers to its questions, an experiment's script, and the home
/// page's pictures.
pub fn files_for<'a>(book: &'a Book, path: &str) -> Vec<&'a str> {
    let contents = &book.contents;
    let Some(subject) = Subject::at(book, path) else { return Vec::new() };

    match subject {
        Subject::Glossary => vec![&contents.glossary],
        Subject::Questions => {
            let answers = contents.chapters.iter().map(|card| card.answers.as_str());
            answers.chain([contents.questions.as_str()]).collect()
        }
        Subject::Courses => vec![&contents.courses, &contents.questions],
        Subject::Chapter(chapter) => vec![&chapter.card.data],
        Subject::Question(question) => {
            let chapter = contents.chapters.iter().find(|card| card.slug == question.chapter);
            let answers = chapter.map(|card| card.answers.as_str());
            answers.into_iter().chain([contents.questions.as_str()]).collect()
        }
        Subject::Page(page) => {
            let data = page.card.data.as_str();
            let experiment = book.experiments.iter().find(|other| other.page.card.data == data);
            let script = experiment.map(|experiment| experiment.script_url.as_str());
            let pictures = contents.home_figures.iter().find(|card| card.slug == PICTURES_SLUG);
            let pictures = pictures.filter(|_| path == "/").map(|card| card.data.as_str());
            [data].into_iter().chain(script).chain(pictures).collect()
        }
    }
}

/// Returns the JSON embedded in a page: the skeleton of its content.
///
/// # Errors
/// Returns an error if the data can't be serialized.
pub fn page_data(book: &Book, head: &PageMeta) -> Result<String> {
    let shown = page_content(book, &head.path).unwrap_or_default();
    json(&PageData { contents: book.contents.skeleton(), shown })
}

fn page_content(book: &Book, path: &str) -> Option<PageContent> {
    Some(match Subject::at(book, path)? {
        Subject::Glossary => {
            PageContent::Glossary(book.glossary.iter().map(without_text).collect())
        }
        Subject::Questions => PageContent::Questions(book.question_list.skeleton()),
        Subject::Courses => PageContent::Courses(book.courses.skeleton()),
        Subject::Chapter(chapter) => PageContent::Chapter(chapter.skeleton()),
        Subject::Question(card) => {
            let mut questions = book.chapters.iter().flat_map(|chapter| &chapter.questions);
            let question = questions.find(|question| question.id == card.id)?;
            PageContent::Question(card.skeleton(), question.skeleton())
        }
        Subject::Page(page) => PageContent::Page(page.skeleton()),
    })
}

/// Returns `entry` without its text, which is already in the page's HTML.
fn without_text(entry: &GlossaryEntry) -> GlossaryEntry {
    GlossaryEntry { text: Markup(None), ..entry.clone() }
}

#[cfg(test)]
mod tests {
    use hb_book::Question;

    use super::*;

    #[test]
    fn a_chapter_s_file_has_its_questions_without_their_key_points() {
        let question = Question {
            id: "lost-write".into(),
            points: vec!["Clocks drift.".into()],
            ..Question::default()
        };
        let chapter = Chapter { questions: vec![question], ..Chapter::default() };

        let file = chapter_json(&chapter).unwrap();

        assert!(file.contains("lost-write"), "{file}");
        assert!(!file.contains("Clocks drift."), "{file}");
    }
}
