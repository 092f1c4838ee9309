//! The whole book as one static page, for printing or reading without scripts: title, table of
//! contents, chapters with answers, glossary, and sources.

mod chapter;
pub mod single_page;

use std::collections::BTreeMap;
use std::fmt::Write as _;

use hb_book::{Book, Source};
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
        description: "Every chapter and worked design on one printable page, with solutions, answers, the glossary, and sources."
            .to_owned(),
    }
}

/// Returns the page body. `site_url` is the site's public URL, if known.
pub fn html(book: &Book, site_url: Option<&SiteUrl>) -> String {
    let sources = sources(book);
    let chapters = book.chapters.iter().map(|chapter| chapter.card.slug.clone());
    let page = SinglePage {
        chapters: chapters
            .chain(book.walkthroughs.iter().map(|it| it.page.card.slug.clone()))
            .collect(),
        sources: (1..).zip(&sources).map(|(number, source)| (source.key.clone(), number)).collect(),
    };
    let mut html = String::new();
    html.push_str(&title_page(book, site_url));
    html.push_str(&table_of_contents(book));
    for part in &book.contents.parts {
        let mut chapters = book.chapters.iter().filter(|c| c.card.part == part.number);
        let Some(first) = chapters.next() else {
            continue;
        };
        let heading = format!(
            "<p class=\"book-part\" id=\"part-{}\">Part {} · {}</p>",
            part.number,
            roman_numeral(part.number),
            escape(&part.title)
        );
        html.push_str(&chapter::html(&page, first, &heading));
        chapters.for_each(|chapter| html.push_str(&chapter::html(&page, chapter, "")));
    }
    for (index, walkthrough) in book.walkthroughs.iter().enumerate() {
        let heading = if index == 0 { "<p class=\"book-part\">Worked designs</p>" } else { "" };
        html.push_str(&chapter::walkthrough(&page, walkthrough, heading));
    }
    html.push_str(&glossary(&page, book));
    html.push_str(&source_list(&sources));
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
    let mut style = String::from("@media print {\n");
    let chapters = book
        .chapters
        .iter()
        .map(|it| (&it.card.slug, format!("{}. {}", it.card.number, it.card.title)));
    let walkthroughs =
        book.walkthroughs.iter().map(|it| (&it.page.card.slug, it.page.card.title.clone()));
    for (number, (slug, title)) in (1..).zip(chapters.chain(walkthroughs)) {
        let title = title.replace(['"', '\\'], "");
        let _infallible = writeln!(
            style,
            "  @page chapter-{number} {{ @top-right {{ content: \"{title}\"; }} }}\n  [id=\"{slug}\"] {{ page: chapter-{number}; }}"
        );
    }
    style + "}\n"
}

/// Returns all sources without duplicates, in order of first citation.
fn sources(book: &Book) -> Vec<Source> {
    let mut seen = BTreeMap::new();
    let cited = book.chapters.iter().flat_map(|chapter| &chapter.sources);
    let cited = cited.chain(book.walkthroughs.iter().flat_map(|it| &it.page.sources));
    let is_new = |source: &&Source| seen.insert(source.key.clone(), ()).is_none();
    cited.filter(is_new).cloned().collect()
}

fn title_page(book: &Book, site_url: Option<&SiteUrl>) -> String {
    let contents = &book.contents;
    let root = match site_url {
        Some(site_url) => escape(&site_url.join("")),
        None => "the root of this site".to_owned(),
    };
    format!(
        "<header class=\"book-title\"><h1>{}</h1><p class=\"lead\">{}</p>\
         <p>{} chapters. Labs appear as static diagrams. Each lists the path of its interactive version, \
         relative to {root}. Answers to \
         quizzes are at the end of each chapter, and each exercise is followed by its solution.</p></header>",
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
        for chapter in chapters {
            let sections = chapter.outline.iter().filter(|heading| heading.level == 2);
            let sections: Vec<_> = sections
                .map(|heading| {
                    let href = link(&id(&chapter.card.slug, &heading.id));
                    format!("<a href=\"{href}\">{}</a>", escape(&heading.text))
                })
                .collect();
            html.push_str(&format!(
                "<li value=\"{}\"><a href=\"{}\">{}</a><p>{}</p></li>",
                chapter.card.number,
                link(&chapter.card.slug),
                escape(&chapter.card.title),
                sections.join(" · ")
            ));
        }
        html.push_str("</ol>");
    }
    let walkthroughs = book.walkthroughs.iter().map(|it| {
        format!(
            "<li><a href=\"{}\">{}</a></li>",
            link(&it.page.card.slug),
            escape(&it.page.card.title)
        )
    });
    html.push_str(&format!("<h3>Worked designs</h3><ul>{}</ul>", walkthroughs.collect::<String>()));
    let (glossary, sources) = (link("glossary"), link("sources"));
    html + &format!(
        "<p><a href=\"{glossary}\">Glossary</a> · <a href=\"{sources}\">Sources</a></p></nav>"
    )
}

fn glossary(page: &SinglePage, book: &Book) -> String {
    let entries: String = book
        .glossary
        .iter()
        .map(|entry| {
            format!(
                "<div class=\"glossary-entry\" id=\"{}\"><dt><a href=\"{}\">{}</a></dt><dd>{}</dd></div>",
                id("glossary", &entry.id),
                link(&id(&entry.chapter, &entry.id)),
                escape(&entry.term),
                // The entry's content also appears in its chapter, so its IDs need their own
                // prefix.
                page.rewrite("glossary", entry.text.0.as_deref().unwrap_or_default())
            )
        })
        .collect();
    format!(
        "<section class=\"book-end glossary\" id=\"glossary\"><h2>Glossary</h2><dl>{entries}</dl></section>"
    )
}

fn source_list(sources: &[Source]) -> String {
    let lines: String = (1..)
        .zip(sources)
        .map(|(number, source)| {
            format!(
                "<li id=\"{}\" value=\"{number}\">{}: <a href=\"{}\" rel=\"noopener\"><cite>{}</cite></a>. {}.</li>",
                id("source", &source.key),
                escape(&source.authors),
                escape(&source.url),
                escape(&source.title),
                escape(&source.publication())
            )
        })
        .collect();
    format!(
        "<section class=\"book-end sources\" id=\"sources\"><h2>Sources</h2><ol>{lines}</ol></section>"
    )
}
