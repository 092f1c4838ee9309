//! Collects the book's searchable documents. Native only.

use std::collections::BTreeSet;
use std::iter::once;

use super::plain_text::{self, Section};
use super::{Document, Kind, LabText, RunText};
use crate::{
    Book, Chapter, GlossaryEntry, Heading, Markup, Page, Question, QuestionKind, Segment, Source,
    Walkthrough,
};

/// The class attribute that identifies the lab index.
const LAB_INDEX: &str = "class=\"lab-index-section\"";

/// The class attribute that identifies the index of design challenges.
const DESIGN_INDEX: &str = "class=\"design-index\"";

/// Returns all searchable documents in the book. `lab_text` supplies the searchable text for a
/// lab.
#[must_use]
pub fn collect(book: &Book, lab_text: &dyn Fn(&str) -> Option<LabText>) -> Vec<Document> {
    let mut documents = Vec::new();
    let mut cited = BTreeSet::new();
    for chapter in &book.chapters {
        add_chapter(chapter, &book.glossary, lab_text, &mut documents);
        let questions = chapter.questions.iter();
        documents
            .extend(questions.map(|question| question_document(question, &chapter.card.title)));
        let url = format!("chapter/{}/", chapter.card.slug);
        add_sources(&chapter.sources, &url, &mut cited, &mut documents);
    }
    for walkthrough in &book.walkthroughs {
        add_walkthrough(walkthrough, &mut documents);
        add_sources(&walkthrough.page.sources, &walkthrough.url(), &mut cited, &mut documents);
    }
    for page in &book.pages {
        add_page(page, &mut documents);
        let url = format!("{}/", page.card.slug);
        add_sources(&page.sources, &url, &mut cited, &mut documents);
    }
    documents.extend(book.glossary.iter().map(|entry| {
        let chapters = &mut book.chapters.iter();
        let chapter = chapters.find(|chapter| chapter.card.slug == entry.chapter);
        let mut lines = vec![plain_text(&entry.text)];
        lines.extend(entry.also_called());
        Document {
            kind: Kind::Term,
            url: format!("glossary/#{}", entry.id),
            title: entry.term.clone(),
            parent: chapter.map_or(String::new(), |chapter| chapter.card.title.clone()),
            text: lines.join("\n"),
            aliases: entry.aliases.clone(),
        }
    }));
    documents.extend_from_slice(&book.activity_documents);
    documents
}

fn add_chapter(
    chapter: &Chapter,
    glossary: &[GlossaryEntry],
    lab_text: &dyn Fn(&str) -> Option<LabText>,
    documents: &mut Vec<Document>,
) {
    let card = &chapter.card;
    let url = format!("chapter/{}/", card.slug);
    let mut sections = vec![Section {
        text: format!(
            "{}\n{}\n{}\n",
            card.question,
            card.description,
            plain_text(&chapter.insight)
        ),
        ..Section::default()
    }];
    for segment in &chapter.segments {
        // Skip content that is hidden until the reader answers, to avoid spoilers.
        match segment {
            Segment::Html(markup) => append_markup(markup, &mut sections),
            Segment::Quiz(quiz) => {
                append_markup(&quiz.prompt, &mut sections);
                let options = quiz.options.iter().map(|option| &option.text);
                options.for_each(|option| append_markup(option, &mut sections));
            }
            Segment::Predict(predict) => {
                append_markup(&predict.prompt, &mut sections);
                let options = predict.options.iter().map(|option| &option.text);
                options.for_each(|option| append_markup(option, &mut sections));
            }
            Segment::Exercise(exercise) => append_markup(&exercise.task, &mut sections),
            Segment::Live(figure) => append_markup(&figure.caption, &mut sections),
            Segment::Simulation(figure) => append_markup(&figure.caption, &mut sections),
            Segment::Lab(block) => {
                let lab_info = lab_text(&block.lab).unwrap_or_else(|| LabText {
                    title: block.lab.replace('-', " "),
                    text: String::new(),
                    runs: Vec::new(),
                });
                let run_document = |run: &RunText| Document {
                    kind: Kind::Lab,
                    url: format!("lab/{lab}/#run={lab};{}", run.params, lab = block.lab),
                    title: run.title.clone(),
                    parent: format!("Lab: {}", lab_info.title),
                    text: run.text.clone(),
                    aliases: Vec::new(),
                };
                documents.extend(lab_info.runs.iter().map(run_document));
                documents.push(Document {
                    kind: Kind::Lab,
                    url: format!("lab/{}/", block.lab),
                    title: format!("Lab: {}", lab_info.title),
                    parent: card.title.clone(),
                    text: format!("{}\n{}", plain_text(&block.caption), lab_info.text),
                    aliases: Vec::new(),
                });
            }
        }
    }
    let title_and_parent = (card.title.as_str(), format!("Chapter {}", card.number));
    add_sections(&url, title_and_parent, &chapter.outline, glossary, sections, documents);
}

fn add_walkthrough(walkthrough: &Walkthrough, documents: &mut Vec<Document>) {
    let Page { card, outline, .. } = &walkthrough.page;
    let names = [&walkthrough.products[..], &walkthrough.aliases].concat();
    let text = format!("{}\nAlso called: {}\n", card.description, names.join(", "));
    let mut sections = vec![Section { text, ..Section::default() }];
    for segment in &walkthrough.segments {
        if let Segment::Html(markup) = segment {
            append_markup(markup, &mut sections);
        }
    }
    let (first, title_and_parent) =
        (documents.len(), (card.title.as_str(), "Worked design".to_owned()));
    add_sections(&walkthrough.url(), title_and_parent, outline, &[], sections, documents);
    // People search for both “Dropbox” and “design Dropbox.”
    let names = once(&walkthrough.name).chain(&names);
    documents[first].aliases =
        names.flat_map(|name| [name.clone(), format!("design {name}")]).collect();
}

fn add_page(page: &Page, documents: &mut Vec<Document>) {
    let card = &page.card;
    let mut sections =
        vec![Section { text: format!("{}\n", card.description), ..Section::default() }];
    // Skip the indexes, whose entries are indexed separately.
    let html = page.text.0.as_deref().unwrap_or_default();
    if ![LAB_INDEX, DESIGN_INDEX].iter().any(|class| html.contains(class)) {
        plain_text::append_sections(html, &mut sections);
    }
    let title_and_parent = (card.title.as_str(), String::new());
    let url = format!("{}/", card.slug);
    add_sections(&url, title_and_parent, &page.outline, &[], sections, documents);
}

/// Adds a document for each section. `title_and_parent` holds the titles of the page and its parent.
fn add_sections(
    url: &str,
    title_and_parent: (&str, String),
    outline: &[Heading],
    glossary: &[GlossaryEntry],
    sections: Vec<Section>,
    documents: &mut Vec<Document>,
) {
    let (page, parent) = title_and_parent;
    for Section { anchor, text, concepts } in sections {
        let defined = glossary.iter().filter(|entry| concepts.contains(&entry.id));
        let names = defined.flat_map(|entry| once(&entry.term).chain(&entry.aliases));
        let heading = outline.iter().find(|heading| heading.id == anchor);
        let (url, title, parent) = match heading {
            Some(heading) => (format!("{url}#{anchor}"), heading.text.as_str(), page),
            None => (url.to_owned(), page, parent.as_str()),
        };
        documents.push(Document {
            kind: Kind::Section,
            url,
            title: title.to_owned(),
            parent: parent.to_owned(),
            text: text.trim().to_owned(),
            aliases: names.cloned().collect(),
        });
    }
}

fn question_document(question: &Question, chapter: &str) -> Document {
    let mut parts = vec![
        plain_text(&question.prompt),
        plain_text(&question.short),
        plain_text(&question.full),
        plain_text(&question.mistakes),
    ];
    // Omit follow-up answers to keep the download small on mobile networks.
    parts.extend(question.follow_ups.iter().map(|follow_up| plain_text(&follow_up.prompt)));
    Document {
        kind: if question.kind == QuestionKind::Core { Kind::CoreQuestion } else { Kind::Scenario },
        url: format!("question/{}/", question.id),
        title: question.title.clone(),
        parent: chapter.to_owned(),
        text: parts.join("\n"),
        aliases: question.also_asked.clone(),
    }
}

/// Adds a document for each source, linking to where it is first cited.
fn add_sources(
    sources: &[Source],
    url: &str,
    cited: &mut BTreeSet<String>,
    documents: &mut Vec<Document>,
) {
    for source in sources {
        if cited.insert(source.key.clone()) {
            documents.push(Document {
                kind: Kind::Source,
                url: format!("{url}#source-{}", source.key),
                title: source.title.clone(),
                parent: format!("{}, {}", source.authors, source.year),
                text: format!("{}\n{}", source.read_for, source.venue),
                aliases: Vec::new(),
            });
        }
    }
}

fn append_markup(markup: &Markup, sections: &mut Vec<Section>) {
    plain_text::append_sections(markup.0.as_deref().unwrap_or_default(), sections);
}

fn plain_text(markup: &Markup) -> String {
    plain_text::extract(markup.0.as_deref().unwrap_or_default())
}
