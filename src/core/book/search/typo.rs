//! Fuzzy matching of query terms against the dictionary.
//!
//! Uses optimal string alignment distance (Damerau–Levenshtein without repeated edits): an
//! insertion, deletion, substitution, or adjacent transposition each counts as one edit. The rows
//! of the distance matrix are the states of an automaton, so dictionary traversal stops as soon as
//! no match is possible.

use fst::Automaton;

/// The minimum word length for allowing one edit.
const MIN_LEN_ONE_EDIT: usize = 4;
/// The minimum word length for allowing two edits.
const MIN_LEN_TWO_EDITS: usize = 8;

/// The maximum word length. Longer words would be slow to match, and nobody types them.
const MAX_WORD_LEN: usize = 24;

/// An automaton that accepts words within a few edits of a given word.
#[derive(Debug)]
pub(super) struct TypoMatcher<'a> {
    word: &'a [u8],
    max_edits: u8,
    /// Whether the word is still being typed, so that any suffix is accepted.
    is_prefix: bool,
}

/// The edit distances from the input so far to each prefix of the query word.
#[derive(Clone, Debug)]
pub(super) struct Row {
    current: Vec<u8>,
    /// The distances before the last byte, which a transposition builds on.
    previous: Vec<u8>,
    /// The last byte of the input so far, or `None` at its start.
    last_byte: Option<u8>,
    /// Whether a prefix of the input was within the edit limit.
    prefix_matched: bool,
}

impl<'a> TypoMatcher<'a> {
    /// Creates a matcher for a normalized word. Returns `None` if the word is too short or too
    /// long.
    pub(super) fn new(word: &'a str, is_prefix: bool) -> Option<Self> {
        let char_count = word.chars().count();
        let max_edits = match char_count {
            MIN_LEN_TWO_EDITS..=MAX_WORD_LEN => 2,
            MIN_LEN_ONE_EDIT..MIN_LEN_TWO_EDITS => 1,
            _ => return None,
        };
        let word = word.as_bytes();
        Some(Self { word, max_edits, is_prefix })
    }

    fn is_within_limit(&self, row: &[u8]) -> bool {
        row.last().is_some_and(|&distance| distance <= self.max_edits)
    }
}

impl Automaton for TypoMatcher<'_> {
    type State = Row;

    fn start(&self) -> Row {
        let current: Vec<u8> = (0..).take(self.word.len() + 1).collect();
        Row {
            prefix_matched: self.is_within_limit(&current),
            previous: current.clone(),
            current,
            last_byte: None,
        }
    }

    fn is_match(&self, row: &Row) -> bool {
        self.is_within_limit(&row.current) || (self.is_prefix && row.prefix_matched)
    }

    fn can_match(&self, row: &Row) -> bool {
        (self.is_prefix && row.prefix_matched)
            || row.current.iter().any(|&distance| distance <= self.max_edits)
    }

    fn accept(&self, row: &Row, byte: u8) -> Row {
        let cell = |row: &[u8], index: usize| row.get(index).copied().unwrap_or(u8::MAX);
        let first = row.current.first().copied().unwrap_or_default();
        let mut current = vec![first.saturating_add(1)];

        for (index, &expected) in self.word.iter().enumerate() {
            let substitution = cell(&row.current, index).saturating_add(u8::from(expected != byte));
            let insertion = cell(&row.current, index + 1).saturating_add(1);
            let deletion = cell(&current, index).saturating_add(1);
            let mut distance = substitution.min(insertion).min(deletion);

            let is_transposed = index > 0
                && row.last_byte == Some(expected)
                && self.word.get(index - 1) == Some(&byte);
            if is_transposed {
                distance = distance.min(cell(&row.previous, index - 1).saturating_add(1));
            }
            current.push(distance);
        }

        Row {
            prefix_matched: row.prefix_matched || self.is_within_limit(&current),
            previous: row.current.clone(),
            current,
            last_byte: Some(byte),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(typed: &str, is_prefix: bool, word: &str, expected: bool) {
        let matched = TypoMatcher::new(typed, is_prefix).is_some_and(|matcher| {
            let end = word.bytes().fold(matcher.start(), |row, byte| matcher.accept(&row, byte));
            matcher.is_match(&end)
        });
        assert_eq!(matched, expected, "{typed} for {word}");
    }

    #[test]
    fn transposition_is_one_edit() {
        check("lampotr", false, "lamport", true);
        check("qourum", false, "quorum", true);
        check("qoumru", false, "quorum", false);
    }

    #[test]
    fn allows_insertion_deletion_and_substitution() {
        check("quorm", false, "quorum", true);
        check("quorrum", false, "quorum", true);
        check("quarum", false, "quorum", true);
        check("quantum", false, "quorum", false);
    }

    #[test]
    fn edit_limit_depends_on_length() {
        check("linearzabilty", false, "linearizability", true);
        check("tme", false, "time", false);
        check("tmie", false, "time", true);
    }

    #[test]
    fn matches_unfinished_prefix() {
        check("replciat", true, "replication", true);
        check("replciat", false, "replication", false);
    }

    #[test]
    fn rejects_very_long_words() {
        assert!(TypoMatcher::new(&"a".repeat(1000), true).is_none());
    }
}
