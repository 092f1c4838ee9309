//! The whole book as one static page, for printing or reading without scripts: title, table of
//! contents, chapters with answers, glossary, and sources.

mod chapter;
pub mod single_page;

use std::collections::BTreeSet;

use hb_book::{Book, Chapter, Source};
use hb_pages::head::{BOOK_TITLE, PageMeta};
use hb_pages::layout::roman_numeral;

use crate::document::{escape, static_header};
use crate::site_url::SiteUrl;
use single_page::{PATH, SinglePage, id, link};

/// Returns the page's metadata.
pub fn head() -> PageMeta {
    PageMeta {
        path: format!("/{PATH}"),
        title: format!("The whole book · {BOOK_TITLE}"),
        description: "Every chapter and worked design on one printable page, \
                      with solutions, answers, the glossary, and sources."
            .to_owned(),
    }
}

/// Returns the page body. `site_url` is the site's public URL, if known.
pub fn html(book: &Book, site_url: Option<&SiteUrl>) -> String {
    let sources = sources(book);
    let chapters = book.chapters.iter().map(|chapter| chapter.card.slug.clone());
    let designs = book.worked_designs.iter().map(|design| design.page.card.slug.clone());
    let page = SinglePage {
        chapters: chapters.chain(designs).collect(),
        sources: (1..).zip(&sources).map(|(number, source)| (source.key.clone(), number)).collect(),
    };

    let html = [
        title_page(book, site_url),
        table_of_contents(book),
        parts(&page, book),
        worked_designs(&page, book),
        glossary(&page, book),
        source_list(&sources),
    ]
    .concat();

    let header = static_header();
    format!(
        "<a class=\"skip\" href=\"{PATH}#main\">Skip to content</a>\
         {header}\
         <main id=\"main\" class=\"whole-book\" tabindex=\"-1\">{html}</main>\
         <footer class=\"site-footer\"><p>Text under CC BY 4.0, code under MIT or Apache 2.0. \
         <a href=\"about/\">About this book</a></p></footer>"
    )
}

/// Returns print CSS that puts each chapter's title in the running header of its pages.
pub fn style(book: &Book) -> String {
    let chapters = book.chapters.iter().map(|chapter| {
        let card = &chapter.card;
        (&card.slug, format!("{}. {}", card.number, card.title))
    });
    let worked_designs = book.worked_designs.iter().map(|worked_design| {
        let card = &worked_design.page.card;
        (&card.slug, card.title.clone())
    });

    let mut style = String::from("@media print {\n");
    for (number, (slug, title)) in (1..).zip(chapters.chain(worked_designs)) {
        // These characters are special in a CSS string.
        let title = title.replace(['"', '\\'], "");
        style += &format!(
            "  @page chapter-{number} {{ @top-right {{ content: \"{title}\"; }} }}\n  \
             [id=\"{slug}\"] {{ page: chapter-{number}; }}\n"
        );
    }
    style + "}\n"
}

/// Returns all sources without duplicates, in order of first citation.
fn sources(book: &Book) -> Vec<Source> {
    let in_chapters = book.chapters.iter().flat_map(|chapter| &chapter.sources);
    let in_worked_designs = book.worked_designs.iter().flat_map(|design| &design.page.sources);

    let mut seen = BTreeSet::new();
    let mut sources = Vec::new();
    for source in in_chapters.chain(in_worked_designs) {
        let is_new = seen.insert(&source.key);
        if is_new {
            sources.push(source.clone());
        }
    }
    sources
}

/// Renders the chapters, with each part's heading above its first chapter.
fn parts(page: &SinglePage, book: &Book) -> String {
    let mut html = String::new();
    for part in &book.contents.parts {
        let heading = format!(
            "<p class=\"book-part\" id=\"part-{}\">Part {} · {}</p>",
            part.number,
            roman_numeral(part.number),
            escape(&part.title)
        );

        let chapters = book.chapters.iter().filter(|chapter| chapter.card.part == part.number);
        for (index, chapter) in chapters.enumerate() {
            let preamble = if index == 0 { heading.as_str() } else { "" };
            html.push_str(&chapter::html(page, chapter, preamble));
        }
    }
    html
}

/// Renders the worked designs, with a heading above the first.
fn worked_designs(page: &SinglePage, book: &Book) -> String {
    let mut html = String::new();
    for (index, worked_design) in book.worked_designs.iter().enumerate() {
        let preamble = if index == 0 { "<p class=\"book-part\">Worked designs</p>" } else { "" };
        html.push_str(&chapter::worked_design(page, worked_design, preamble));
    }
    html
}

fn title_page(book: &Book, site_url: Option<&SiteUrl>) -> String {
    let contents = &book.contents;
    let root = match site_url {
        Some(site_url) => escape(&site_url.join("")),
        None => "the root of this site".to_owned(),
    };
    format!(
        "<header class=\"book-title\"><h1>{}</h1><p class=\"lead\">{}</p>\
         <p>{} chapters. Labs appear as static diagrams. Each lists the path of its interactive \
         version, relative to {root}. Answers to quizzes are at the end of each chapter, and each \
         exercise is followed by its solution.</p></header>",
        escape(&contents.title),
        escape(&contents.subtitle),
        contents.chapters.len()
    )
}

fn table_of_contents(book: &Book) -> String {
    let mut html = String::from(
        "<nav class=\"book-contents\" aria-label=\"Contents\"><h2 id=\"contents\">Contents</h2>",
    );

    for part in &book.contents.parts {
        let chapters: Vec<_> =
            book.chapters.iter().filter(|chapter| chapter.card.part == part.number).collect();
        if chapters.is_empty() {
            continue;
        }

        let heading = format!("Part {} · {}", roman_numeral(part.number), escape(&part.title));
        html.push_str(&format!("<h3>{heading}</h3><ol>"));
        html.extend(chapters.into_iter().map(contents_entry));
        html.push_str("</ol>");
    }

    let worked_designs = book.worked_designs.iter().map(|worked_design| {
        let card = &worked_design.page.card;
        format!("<li><a href=\"{}\">{}</a></li>", link(&card.slug), escape(&card.title))
    });
    html.push_str(&format!(
        "<h3>Worked designs</h3><ul>{}</ul>",
        worked_designs.collect::<String>()
    ));

    let glossary = link("glossary");
    let sources = link("sources");
    html + &format!(
        "<p><a href=\"{glossary}\">Glossary</a> · <a href=\"{sources}\">Sources</a></p></nav>"
    )
}

/// Renders a chapter's entry in the table of contents, with a link to each of its sections.
fn contents_entry(chapter: &Chapter) -> String {
    let card = &chapter.card;
    let headings = chapter.outline.iter().filter(|heading| heading.is_section());
    let sections: Vec<_> = headings
        .map(|heading| {
            let href = link(&id(&card.slug, &heading.id));
            format!("<a href=\"{href}\">{}</a>", escape(&heading.text))
        })
        .collect();

    format!(
        "<li value=\"{}\"><a href=\"{}\">{}</a><p>{}</p></li>",
        card.number,
        link(&card.slug),
        escape(&card.title),
        sections.join(" · ")
    )
}

fn glossary(page: &SinglePage, book: &Book) -> String {
    let entries: String = book
        .glossary
        .iter()
        .map(|entry| {
            format!(
                "<div class=\"glossary-entry\" id=\"{}\">\
                 <dt><a href=\"{}\">{}</a></dt><dd>{}</dd></div>",
                id("glossary", &entry.id),
                link(&id(&entry.chapter, &entry.id)),
                escape(&entry.term),
                // The entry's content also appears in its chapter, so its IDs need their own
                // prefix.
                page.rewrite("glossary", entry.text.as_str())
            )
        })
        .collect();
    format!(
        "<section class=\"book-end glossary\" id=\"glossary\"><h2>Glossary</h2>\
         <dl>{entries}</dl></section>"
    )
}

fn source_list(sources: &[Source]) -> String {
    let lines: String = (1..)
        .zip(sources)
        .map(|(number, source)| {
            format!(
                "<li id=\"{}\" value=\"{number}\">{}: \
                 <a href=\"{}\" rel=\"noopener\"><cite>{}</cite></a>. {}.</li>",
                id("source", &source.key),
                escape(&source.authors),
                escape(&source.url),
                escape(&source.title),
                escape(&source.publication())
            )
        })
        .collect();
    format!(
        "<section class=\"book-end sources\" id=\"sources\"><h2>Sources</h2>\
         <ol>{lines}</ol></section>"
    )
}
