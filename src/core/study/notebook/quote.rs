//! Describes a part of a page by its words, and finds it again after the page has been edited.
//!
//! This is the text quote selector of the W3C's Web Annotation Data Model. White space is ignored,
//! because it changes with the markup.

use std::ops::Range;

use serde::{Deserialize, Serialize};

/// The maximum length of a highlight, in characters.
pub const MAX_QUOTE_CHARS: usize = 2_000;
/// How many characters are kept from each side of a quote.
const CONTEXT_CHARS: usize = 16;
/// A quote of this many characters is recognized without its context. A shorter one, such as one
/// word, could be any other use of that word.
const DISTINCTIVE_CHARS: usize = 30;

/// Some words of a page, and enough around them to tell them from the same words elsewhere.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct Quote {
    /// The words, with a line break between paragraphs.
    pub text: String,
    /// The characters before them, without white space.
    pub before: String,
    /// The characters after them, without white space.
    pub after: String,
}

impl Quote {
    pub(super) fn is_valid(&self) -> bool {
        let length = |text: &str| text.chars().count();
        (1..=MAX_QUOTE_CHARS).contains(&length(&self.text))
            && length(&self.before).max(length(&self.after)) <= CONTEXT_CHARS
    }
}

/// A page's text, prepared for finding quotes. Its methods take and return byte offsets.
#[derive(Clone, Debug)]
pub struct PageText {
    text: String,
    /// The text without its white space.
    dense: String,
    /// The offset in `text` of each byte of `dense`.
    offsets: Vec<usize>,
}

impl PageText {
    /// Prepares text that has a line break between its paragraphs.
    #[must_use]
    pub fn new(text: String) -> Self {
        let visible = text.char_indices().filter(|(_, character)| !character.is_whitespace());
        let offsets = visible.flat_map(|(at, character)| at..at + character.len_utf8()).collect();
        Self { dense: without_spaces(&text), text, offsets }
    }

    /// Returns the quote for a range, unless that is blank or splits a character.
    #[must_use]
    pub fn quote(&self, range: Range<usize>) -> Option<Quote> {
        let lines = self.text.get(range.clone())?.lines();
        let lines = lines.map(|line| Vec::from_iter(line.split_whitespace()).join(" "));
        let text = Vec::from_iter(lines.filter(|line| !line.is_empty())).join("\n");

        let before = self.dense.get(..self.dense_offset(range.start))?;
        let after = self.dense.get(self.dense_offset(range.end)..)?;
        let start = before.char_indices().rev().take(CONTEXT_CHARS).last().map_or(0, |(at, _)| at);
        let before = before.get(start..)?.to_owned();
        let after = after.chars().take(CONTEXT_CHARS).collect();
        (!text.is_empty()).then_some(Quote { text, before, after })
    }

    /// Returns where a quote is now. Of several places, it prefers the one whose context matches,
    /// and then one in `section`.
    #[must_use]
    pub fn find(&self, quote: &Quote, section: Range<usize>) -> Option<Range<usize>> {
        let words = without_spaces(&quote.text);
        let is_distinctive = words.chars().count() >= DISTINCTIVE_CHARS;

        let place = |(start, _): (usize, &str)| {
            let end = start + words.len();
            let range = *self.offsets.get(start)?..self.offsets.get(end.checked_sub(1)?)? + 1;
            let (before, after) = (self.dense.get(..start)?, self.dense.get(end..)?);

            // An empty context stands for the page's edge, and not for any text at all.
            let sides = [
                before.ends_with(&quote.before) && before.is_empty() == quote.before.is_empty(),
                after.starts_with(&quote.after) && after.is_empty() == quote.after.is_empty(),
            ];
            let matching = sides.into_iter().filter(|matches| *matches).count();
            let is_in_section = section.contains(&range.start);
            let is_same = is_distinctive || matching == 2 || (matching == 1 && is_in_section);
            is_same.then_some(((matching, is_in_section), range))
        };
        let places = self.dense.match_indices(&words).filter_map(place);
        places.max_by_key(|(score, _)| *score).map(|(_, range)| range)
    }

    fn dense_offset(&self, offset: usize) -> usize {
        self.offsets.partition_point(|other| *other < offset)
    }
}

fn without_spaces(text: &str) -> String {
    text.split_whitespace().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const INTRO: &str = "A cache keeps copies of data that is slow to fetch.";
    const LEASES: &str = "With a lease of λ seconds, the cache refuses a late write.";
    const EVICTION: &str = "When it is full, the cache evicts the coldest key.";
    const WHOLE: Range<usize> = 0..usize::MAX;

    fn page(paragraphs: &[&str]) -> PageText {
        PageText::new(paragraphs.join("\n"))
    }

    /// Marks `words` in the original page's second paragraph.
    fn marked(words: &str) -> Quote {
        let start = INTRO.len() + 1 + LEASES.find(words).unwrap();
        page(&[INTRO, LEASES, EVICTION]).quote(start..start + words.len()).unwrap()
    }

    /// Returns the page's text with brackets around the quote, if it's found.
    fn found(page: &PageText, quote: &Quote) -> Option<String> {
        let range = page.find(quote, WHOLE)?;
        let mut text = page.text.clone();
        text.insert(range.end, ']');
        text.insert(range.start, '[');
        text.lines().find(|line| line.contains('[')).map(str::to_owned)
    }

    #[test]
    fn a_repeated_word_is_found_in_its_own_sentence_wherever_that_moves() {
        let expected = "With a lease of λ seconds, the [cache] refuses a late write.";
        for order in [[INTRO, LEASES, EVICTION], [LEASES, EVICTION, INTRO]] {
            assert_eq!(found(&page(&order), &marked("cache")).unwrap(), expected);
        }
    }

    #[test]
    fn a_quote_outlasts_an_edit_around_it() {
        let edited = page(&[INTRO, "Later,  the cache\u{a0}refuses a late write.", EVICTION]);
        assert_eq!(
            found(&edited, &marked("cache")).unwrap(),
            "Later,  the [cache]\u{a0}refuses a late write."
        );

        let long = marked("of λ seconds, the cache refuses a late");
        let moved = page(&["Because of λ seconds, the cache refuses a late request."]);
        assert!(moved.find(&long, 0..0).is_some());
    }

    #[test]
    fn a_deleted_or_reworded_passage_highlights_nothing_else() {
        assert_eq!(found(&page(&[INTRO, EVICTION]), &marked("cache")), None);

        let reworded = page(&[INTRO, &LEASES.replace("refuses", "accepts"), EVICTION]);
        assert_eq!(found(&reworded, &marked("the cache refuses a late write")), None);
    }

    #[test]
    fn every_range_of_whole_words_is_found_where_it_was() {
        let page = page(&[INTRO, LEASES, EVICTION]);
        let gaps = Vec::from_iter(page.text.match_indices([' ', '\n']).map(|(at, _)| at));

        for start in [0].into_iter().chain(gaps.iter().map(|gap| gap + 1)) {
            for end in gaps.iter().copied().chain([page.text.len()]).filter(|end| *end > start) {
                let quote = page.quote(start..end).unwrap();
                assert_eq!(quote.text, page.text[start..end]);
                assert_eq!(page.find(&quote, WHOLE), Some(start..end));
            }
        }
    }

    #[test]
    fn a_blank_or_split_range_is_no_quote() {
        let page = page(&["a λ b"]);
        assert_eq!([1..2, 2..3, 0..99].map(|range| page.quote(range)), [None, None, None]);
    }
}
