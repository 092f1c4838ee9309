//! Builds the display form of a hit: its title, a snippet, and the matched words.

use std::collections::BTreeSet;
use std::ops::Range;

use super::rank::{StopWords, TermMasks, count_adjacent_pairs, masks, union};
use super::words::{Word, words};
use super::{Document, Hit, Kind, TextSpan};

/// The approximate maximum length of a snippet, in bytes.
const MAX_SNIPPET_BYTES: usize = 180;
/// The number of bytes shown before the first match.
const LEADING_CONTEXT_BYTES: usize = 60;
/// A sentence's score for each query term in it. Each adjacent pair of terms adds 1.
const TERM_SCORE: usize = 2;

/// The abbreviations whose period doesn't end a sentence.
const ABBREVIATIONS: [&str; 7] = ["e.g.", "i.e.", "et al.", "vs.", "No.", "p.", "pp."];

/// Builds the hit for a matching document.
pub(super) fn hit(document: &Document, term_masks: &TermMasks) -> Hit {
    let mut matched = BTreeSet::new();
    for text in [&document.title, &document.parent, &document.text] {
        let found = words(text).into_iter().map(|word| word.folded);
        matched.extend(found.filter(|word| term_masks.contains_key(word)));
    }

    Hit {
        url: document.url.clone(),
        title: highlight(&document.title, 0..document.title.len(), term_masks),
        parent: match document.kind {
            Kind::Source => highlight(&document.parent, 0..document.parent.len(), term_masks),
            // Don't highlight the chapter title, which repeats for each of its sections.
            _ => highlight(&document.parent, 0..document.parent.len(), &TermMasks::new()),
        },
        sentence: best_sentence(&document.text, term_masks),
        words: matched.into_iter().collect(),
    }
}

/// Returns the first of the sentences that match the most query terms.
fn best_sentence(text: &str, term_masks: &TermMasks) -> Vec<TextSpan> {
    let mut best: Option<(usize, Range<usize>)> = None;
    for range in sentences(text) {
        let word_masks = masks(&text[range.clone()], term_masks, StopWords::Keep);
        let distinct_terms = union(&word_masks).count_ones() as usize;
        let score = TERM_SCORE * distinct_terms + count_adjacent_pairs(&word_masks);
        if best.as_ref().is_none_or(|(best_score, _)| score > *best_score) {
            best = Some((score, range));
        }
    }
    let Some((_, range)) = best else {
        return Vec::new();
    };

    let visible = snippet_range(text, range.clone(), term_masks);
    let mut spans = highlight(text, visible.clone(), term_masks);
    if visible.start > range.start {
        spans.insert(0, TextSpan(false, "… ".to_owned()));
    }
    if visible.end < range.end {
        spans.push(TextSpan(false, " …".to_owned()));
    }
    spans
}

/// Returns the byte range of each sentence. A newline always ends a sentence.
fn sentences(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut start = 0;
    let mut previous = ' ';

    for (offset, c) in text.char_indices() {
        let ends_sentence = c == ' '
            && matches!(previous, '.' | '?' | '!')
            && !ends_with_abbreviation(&text[start..offset]);
        if c == '\n' || ends_sentence {
            if !text[start..offset].trim().is_empty() {
                found.push(start..offset);
            }
            start = offset + 1;
        }
        previous = c;
    }

    if !text[start..].trim().is_empty() {
        found.push(start..text.len());
    }
    found
}

/// Returns whether the text's final period belongs to an abbreviation.
fn ends_with_abbreviation(text: &str) -> bool {
    // An abbreviation must start a word: "step." doesn't end with the abbreviation "p."
    let mut prefixes =
        ABBREVIATIONS.iter().filter_map(|abbreviation| text.strip_suffix(*abbreviation));
    prefixes.any(|prefix| !prefix.ends_with(char::is_alphanumeric))
}

/// Returns the part of a sentence to show: all of it, or a window around the first match.
fn snippet_range(text: &str, range: Range<usize>, term_masks: &TermMasks) -> Range<usize> {
    if range.len() <= MAX_SNIPPET_BYTES {
        return range;
    }

    // From here on, offsets are relative to the sentence.
    let tokens: Vec<Word> = words(&text[range.clone()]);
    let first_match = tokens.iter().find(|word| term_masks.contains_key(&word.folded));
    let match_start = first_match.map_or(0, |word| word.start);

    // Start at a word shortly before the match, or earlier if that would leave the window unfilled.
    let latest_start = range.len().saturating_sub(MAX_SNIPPET_BYTES);
    let target_start = match_start.saturating_sub(LEADING_CONTEXT_BYTES).min(latest_start);
    let start = if target_start == 0 {
        0
    } else {
        let first_word = tokens.iter().find(|word| word.start >= target_start);
        first_word.map_or(match_start, |word| word.start)
    };

    // End after the last word that fits, unless the rest of the sentence fits too.
    let limit = start + MAX_SNIPPET_BYTES;
    let end = match tokens.iter().rfind(|word| word.end <= limit) {
        Some(last_word) if last_word.end > start && limit < range.len() => last_word.end,
        _ => range.len(),
    };

    range.start + start..range.start + end
}

/// Splits a range of text into matching and non-matching spans.
fn highlight(text: &str, range: Range<usize>, term_masks: &TermMasks) -> Vec<TextSpan> {
    let text = &text[range];
    let mut spans = Vec::new();
    let mut position = 0;

    for word in words(text) {
        if term_masks.contains_key(&word.folded) {
            if word.start > position {
                spans.push(TextSpan(false, text[position..word.start].to_owned()));
            }
            spans.push(TextSpan(true, text[word.start..word.end].to_owned()));
            position = word.end;
        }
    }

    if position < text.len() {
        spans.push(TextSpan(false, text[position..].to_owned()));
    }
    spans
}

#[cfg(test)]
mod tests {
    use super::*;

    fn masks_for(words: &[&str]) -> TermMasks {
        let words = words.iter().zip(0..);
        words.map(|(word, bit)| ((*word).to_owned(), 1 << bit)).collect()
    }

    fn check(text: &str, terms: &[&str], expected: &str) {
        let snippet: String = best_sentence(text, &masks_for(terms))
            .into_iter()
            .map(|TextSpan(is_match, text)| if is_match { format!("[{text}]") } else { text })
            .collect();
        assert_eq!(snippet, expected);
    }

    #[test]
    fn picks_sentence_with_most_terms() {
        check(
            "A clock ticks. A Lamport clock counts, e.g. events. Lamport wrote it.",
            &["lamport", "clock"],
            "A [Lamport] [clock] counts, e.g. events.",
        );
    }

    #[test]
    fn abbreviation_must_be_a_whole_word() {
        check("Take a step. See p. 5 for clocks.", &["clocks"], "See p. 5 for [clocks].");
    }

    #[test]
    fn falls_back_to_first_sentence() {
        check("First one.\nSecond one.", &["third"], "First one.");
        check("", &["third"], "");
    }

    #[test]
    fn truncates_long_sentence_around_first_match() {
        let long = format!("{}needle {}", "Über alles ".repeat(40), "héhé ".repeat(60));

        let snippet = best_sentence(&long, &masks_for(&["needle"]));

        let length: usize = snippet.iter().map(|TextSpan(_, text)| text.len()).sum();
        let ellipses = "… ".len() + " …".len();
        assert!(length <= MAX_SNIPPET_BYTES + ellipses, "{length}");
        assert!(snippet.contains(&TextSpan(true, "needle".to_owned())));
        assert_eq!(snippet.first(), Some(&TextSpan(false, "… ".to_owned())));
        assert_eq!(snippet.last(), Some(&TextSpan(false, " …".to_owned())));
    }
}
