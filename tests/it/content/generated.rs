//! Tests for standalone pages and their generated blocks.

use super::support::{build_ok, check};

const PAGE: &str = "pages/around.md";

/// Returns a page file with the given body.
fn page(text: &str) -> String {
    format!(
        "+++\ntitle = \"Around\"\norder = 1\n\
         description = \"What stands around the chapters of this small book.\"\n+++\n\n{text}"
    )
}

fn html(text: &str) -> String {
    let book = build_ok(&[(PAGE, "", &page(text))]);
    book.pages[0].text.0.clone().unwrap()
}

#[test]
fn lists_page_in_contents() {
    let book = build_ok(&[(PAGE, "", &page("Text."))]);
    assert_eq!(book.contents.pages[0].slug, "around");
    assert_eq!(book.contents.pages[0].title, "Around");
}

#[test]
fn page_heading_links_to_itself() {
    let html = html("## Here {#here}\n\nText.");
    let link = "<a class=\"anchor\" href=\"around/#here\">Here</a>";
    assert!(html.contains(link), "{html}");
}

#[test]
fn path_lists_chapters_and_times() {
    let html = html(
        "```path quick\ntitle = \"Quick\"\nabout = \"In a hurry.\"\n[[step]]\n\
         title = \"First\"\ntext = \"Begin here.\"\nchapters = [\"clocks\"]\n```\n",
    );
    assert!(html.contains("<a href=\"chapter/clocks/\">"), "{html}");
    assert!(html.contains("min reading"), "{html}");
}

#[test]
fn path_requires_written_or_planned_chapters() {
    let path = "```path quick\ntitle = \"Quick\"\nabout = \"In a hurry.\"\n[[step]]\n\
                title = \"First\"\ntext = \"Begin.\"\n\
                chapters = [\"‸clokcs\", \"consensus\"]\n```\n";
    let syllabus = "[consensus]\nconcepts = [\"paxos\"]\n";
    check(
        &[("syllabus.toml", "", syllabus), (PAGE, "", &page(path))],
        &[("unknown chapter `clokcs`", "did you mean `clocks`?")],
    );
}

#[test]
fn reading_list_counts_as_citation() {
    let source = "[book2020]\nauthors = \"A. Author\"\ntitle = \"A Book\"\nyear = 2020\n\
                  where = \"A press\"\nurl = \"https://example.org/\"\nread_for = \"Its end.\"\n";
    let book = build_ok(&[
        ("sources/reading.toml", "", source),
        (PAGE, "", &page("```sources\nkeys = [\"book2020\"]\n```\n")),
    ]);
    let html = book.pages[0].text.0.as_deref().unwrap();
    assert!(html.contains("<cite>A Book</cite>"), "{html}");
}

#[test]
fn rejects_blocks_in_wrong_page_type() {
    check(
        &[
            ("chapters/words.md", "See [the", "‸```formulas\n```\n\nSee [the"),
            (PAGE, "", &page("‸```lab clock-skew\n```\n")),
        ],
        &[
            (
                "`formulas` blocks are not allowed here",
                "move it to the top level of a page in content/pages/",
            ),
            (
                "`lab` blocks are not allowed here",
                "move it to the top level of a chapter, outside lists and blockquotes",
            ),
        ],
    );
}

#[test]
fn rejects_reserved_page_name() {
    check(
        &[("pages/glossary.md", "", &format!("‸{}", page("Text.")))],
        &[(
            "the page name `glossary` is reserved",
            "rename the file; a built-in page uses this name",
        )],
    );
}

#[test]
fn rejects_duplicate_source() {
    let duplicate = "[‸lamport1978]\nauthors = \"A\"\ntitle = \"T\"\nyear = 2020\nwhere = \"W\"\n\
                 url = \"https://example.org/\"\nread_for = \"R\"\n";
    check(
        &[("sources/again.toml", "", duplicate)],
        &[(
            "source `lamport1978` is listed twice",
            "remove the duplicate; first listed at content/sources.toml:1",
        )],
    );
}
