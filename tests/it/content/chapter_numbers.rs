//! Tests for the check of each “chapter N” in the content.

use super::support::{build_ok, check};

const WORDS: &str = "chapters/words.md";
/// A link in [`WORDS`] that the tests replace. It leads to chapter 1.
const LINK: &str = "[the clocks](clocks.md#counters)";
const ADD_A_LINK: &str = "write `[chapter N](slug.md)`, or name the topic instead; \
                          for another book, link to its https:// address";

#[test]
fn accepts_the_number_of_the_linked_chapter() {
    for link in [
        "[chapter 1](clocks.md)",
        "[Chapter 1 on counters](clocks.md#counters)",
        "[chapter 1](concept:clock-skew)",
    ] {
        build_ok(&[(WORDS, LINK, link)]);
    }
}

#[test]
fn rejects_another_number() {
    let help = "change the number to 1, or change the link";
    check(
        &[(WORDS, LINK, "[‸Chapter 12](clocks.md#counters)")],
        &[("`Chapter 12` links to chapter 1", help)],
    );
    check(
        &[(WORDS, LINK, "[‸chapter 2](concept:clock-skew)")],
        &[("`chapter 2` links to chapter 1", help)],
    );
}

#[test]
fn rejects_a_number_outside_a_link_to_a_chapter() {
    for text in ["‸chapter 1", "‸chapter 1 on [clocks](clocks.md)", "[‸chapter 1](glossary.md)"]
    {
        check(&[(WORDS, LINK, text)], &[("`chapter 1` is not in a link to a chapter", ADD_A_LINK)]);
    }
}

#[test]
fn checks_files_that_are_not_markdown() {
    check(
        &[("lessons/quorum.toml", "", "text = \"See ‸chapters 1 and 2.\"")],
        &[("`chapters 1` is not in a link to a chapter", ADD_A_LINK)],
    );
}

#[test]
fn accepts_the_chapters_of_other_books() {
    let source = "[book2020]\nauthors = \"A. Author\"\ntitle = \"A Book\"\nyear = 2020\n\
                  where = \"A press, chapter 22\"\nurl = \"https://example.org/\"\nread_for = \"Its end.\"\n";
    build_ok(&[
        ("sources/other.toml", "", source),
        (WORDS, LINK, "[chapter 22 of a book](https://example.org/)[^book2020]"),
    ]);
}
