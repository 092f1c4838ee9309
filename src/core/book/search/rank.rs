//! Ranks documents against a query.
//!
//! For each query term, a title match always scores higher than text matches. The text score grows
//! with term frequency relative to length, with diminishing returns (Okapi BM25 saturation;
//! Robertson and Zaragoza, *The Probabilistic Relevance Framework: BM25 and Beyond*, 2009, section
//! 3.4). The score is multiplied by the match quality (exact, prefix, or typo) and by BM25's
//! inverse document frequency. Terms that appear in query order get a boost, and a title that
//! equals the query gets the largest. Aliases count as titles.
//!
//! A document must match every query term, with two exceptions: the query names it and adds little
//! else ("saga pattern"), or no document matches every term and this one matches nearly all of
//! them.

use std::collections::{BTreeMap, BTreeSet};

use super::index::{Expansion, Index, Posting};
use super::words::{Word, is_stop_word, words};
use super::{Document, Kind};

/// The score for a word in the title. It doubles if the word is the whole title.
const TITLE_WEIGHT: f32 = 2.0;
/// The title score for questions. It is lower so that a bare term finds its section first.
const QUESTION_TITLE_WEIGHT: f32 = 1.0;
/// The score for a word in the parent's title.
const PARENT_WEIGHT: f32 = 0.3;
/// The score for a word in a source's authors.
const AUTHOR_WEIGHT: f32 = 2.0;

/// BM25's term frequency saturation, with its usual value.
const BM25_K1: f32 = 1.2;
/// BM25's length normalization, with its usual value.
const BM25_B: f32 = 0.75;

/// The boost for terms that are adjacent and in query order in the title.
const TITLE_PHRASE_BOOST: f32 = 0.6;
/// The boost for terms that are adjacent and in query order in the text.
const TEXT_PHRASE_BOOST: f32 = 0.3;
/// The boost for a title that equals the query.
const EXACT_TITLE_BOOST: f32 = 1.5;

/// The boost for a chapter whose title has every term, since listing pages repeat chapter titles as
/// headings.
const CHAPTER_BOOST: f32 = 1.5;
/// The penalty for a recap, which mentions many topics but teaches none.
const RECAP_PENALTY: f32 = 0.4;

/// The share of the query terms that a partial match needs.
const MIN_SHARE: f32 = 0.75;
/// The share of the query terms that a document needs if the query contains its name.
const MIN_SHARE_IF_MENTIONED: f32 = 0.5;

/// The maximum number of query terms. Any more are ignored.
const MAX_QUERY_TERMS: usize = 12;
/// The number of top documents that are reranked by word order.
const RERANK_DEPTH: usize = 80;

/// The ranked results of a query.
#[derive(Debug, Default)]
pub(super) struct Ranking {
    /// The document indices, best first.
    pub(super) documents: Vec<usize>,
    /// Whether no document matched every term.
    pub(super) is_partial: bool,
}

/// Maps each matching word to a bitmask of the query terms that it matches.
pub(super) type TermMasks = BTreeMap<String, u32>;

/// A normalized word of a query.
pub(super) struct QueryTerm {
    pub(super) word: String,
    /// Whether the reader may still be typing it. Only the last term can be a prefix.
    pub(super) is_prefix: bool,
}

/// How well a document matches the query terms, each taken alone.
#[derive(Default)]
struct TermTotals {
    /// The number of terms that it matches.
    matched: usize,
    /// The sum of their scores.
    score: f32,
}

/// Returns the query terms in order. Stop words are kept if they are part of a name.
pub(super) fn parse_query(query: &str, is_name: &dyn Fn(&[Word]) -> bool) -> Vec<QueryTerm> {
    let words = words(query);
    let is_name = is_name(&words);
    let mut terms: Vec<QueryTerm> = words
        .into_iter()
        .map(|word| QueryTerm { is_prefix: word.end == query.len(), word: word.folded })
        .collect();

    if !is_name && terms.iter().any(|term| !is_stop_word(&term.word)) {
        terms.retain(|term| !is_stop_word(&term.word));
    }

    // Ignore the first letter of a word that is still being typed, so results don't flicker.
    if !is_name && terms.len() > 1 {
        terms.pop_if(|term| term.is_prefix && matches!(term.word.as_bytes(), [b'a'..=b'z']));
    }

    terms.truncate(MAX_QUERY_TERMS);
    terms
}

/// Builds the [`TermMasks`] for the expanded query terms.
pub(super) fn build_term_masks(expansions: &[Expansion]) -> TermMasks {
    let mut term_masks = TermMasks::new();
    for (bit, expansion) in (0..).zip(expansions) {
        for word in &expansion.words {
            *term_masks.entry(word.text.clone()).or_default() |= 1 << bit;
        }
    }
    term_masks
}

/// Ranks the documents that match the expanded query terms.
pub(super) fn rank(index: &Index, expansions: &[Expansion]) -> Ranking {
    let term_count = expansions.len();
    let term_masks = build_term_masks(expansions);
    let totals = total_term_scores(index, expansions);
    let max_matched = totals.values().map(|total| total.matched).max().unwrap_or_default();

    let score_match = |(document_id, total): (usize, TermTotals)| {
        let document = index.documents.get(document_id)?;
        let share = to_f32(total.matched) / to_f32(term_count);
        let is_match = (total.matched == max_matched && share >= MIN_SHARE)
            || (share >= MIN_SHARE_IF_MENTIONED && is_mentioned(document, &term_masks));
        let weight = if document.is_recap() { RECAP_PENALTY } else { 1.0 };
        is_match.then_some((document_id, total.score * share * weight))
    };
    let mut ranked: Vec<(usize, f32)> = totals.into_iter().filter_map(score_match).collect();
    sort(&mut ranked);

    // The index has no word positions, so checking word order means splitting the text again.
    for (document, score) in ranked.iter_mut().take(RERANK_DEPTH) {
        if let Some(document) = index.documents.get(*document) {
            *score *= rerank_boost(document, &term_masks, term_count);
        }
    }
    sort(&mut ranked);

    Ranking {
        documents: ranked.into_iter().map(|(document, _)| document).collect(),
        is_partial: max_matched < term_count,
    }
}

/// Sorts by descending score, breaking ties in book order.
fn sort(ranked: &mut [(usize, f32)]) {
    ranked.sort_by(|(first, first_score), (second, second_score)| {
        second_score.total_cmp(first_score).then(first.cmp(second))
    });
}

/// Adds up the terms' scores in each document that contains any of them.
fn total_term_scores(index: &Index, expansions: &[Expansion]) -> BTreeMap<usize, TermTotals> {
    let mut totals: BTreeMap<usize, TermTotals> = BTreeMap::new();
    for expansion in expansions {
        let term_scores = score_term(index, expansion);
        let idf = idf(index.documents.len(), term_scores.len());

        for (document, score) in term_scores {
            let total = totals.entry(document).or_default();
            total.matched += 1;
            total.score += score * idf;
        }
    }
    totals
}

/// Returns one term's score in each document that contains it: that of its best matching word.
fn score_term(index: &Index, expansion: &Expansion) -> BTreeMap<usize, f32> {
    let total_length: usize = index.lengths.iter().sum();
    let average_length = to_f32(total_length) / to_f32(index.documents.len().max(1));

    let mut scores: BTreeMap<usize, f32> = BTreeMap::new();
    for word in &expansion.words {
        for posting in index.postings(word.id) {
            let Some(document) = index.documents.get(posting.document) else {
                continue;
            };
            let length = index.lengths.get(posting.document).copied().unwrap_or_default();
            let relative_length = to_f32(length) / average_length.max(1.0);
            let score = score_word(document, &word.text, posting, relative_length);

            let best = scores.entry(posting.document).or_default();
            *best = best.max(score * word.weight);
        }
    }
    scores
}

/// Returns a word's score in a document whose text is `relative_length` times the average length.
fn score_word(document: &Document, word: &str, posting: &Posting, relative_length: f32) -> f32 {
    let mut score = 0.0;
    if posting.title > 0 {
        let title_weight = match document.kind {
            Kind::CoreQuestion | Kind::Scenario => QUESTION_TITLE_WEIGHT,
            _ => TITLE_WEIGHT,
        };
        score += title_weight * (1.0 + share_of_title(document, word));
    }
    if posting.parent > 0 {
        score += if document.kind == Kind::Source { AUTHOR_WEIGHT } else { PARENT_WEIGHT };
    }

    let frequency = f32::from(posting.text);
    score + frequency / (frequency + BM25_K1 * (1.0 - BM25_B + BM25_B * relative_length))
}

/// Returns the fraction of the title that a word makes up, taking the maximum over the title, name,
/// and aliases.
fn share_of_title(document: &Document, word: &str) -> f32 {
    let share = |text: &str| {
        let title_words = words(text);
        let has_word = title_words.iter().any(|other| other.folded == word);
        if has_word { 1.0 / to_f32(title_words.len()) } else { 0.0 }
    };
    document.titles().map(share).fold(0.0, f32::max)
}

/// Returns BM25's inverse document frequency for a term that is in `matching` of `total` documents.
pub(super) fn idf(total: usize, matching: usize) -> f32 {
    let total = to_f32(total);
    let matching = to_f32(matching);
    libm::logf(1.0 + (total - matching + 0.5) / (matching + 0.5))
}

/// Returns a document's score multiplier for word order and title matches.
fn rerank_boost(document: &Document, term_masks: &TermMasks, term_count: usize) -> f32 {
    let titles: Vec<Vec<u32>> = title_masks(document, term_masks).collect();
    let text = masks(&document.text, term_masks, StopWords::Keep);

    let pairs = term_count.saturating_sub(1).max(1);
    let share = |masks: &[u32]| to_f32(count_adjacent_pairs(masks)) / to_f32(pairs);
    let in_title = titles.iter().map(|title| share(title)).fold(0.0, f32::max);
    let mut boost = 1.0 + TITLE_PHRASE_BOOST * in_title + TEXT_PHRASE_BOOST * share(&text);

    if is_exact(document, term_masks, term_count) {
        boost *= EXACT_TITLE_BOOST;
    }
    if document.is_chapter() && titles.iter().any(|title| has_all_terms(title, term_count)) {
        boost *= CHAPTER_BOOST;
    }
    boost
}

/// Returns whether a document's title, name, or an alias consists of exactly the query terms.
pub(super) fn is_exact(document: &Document, term_masks: &TermMasks, term_count: usize) -> bool {
    title_masks(document, term_masks)
        .any(|title| title.len() == term_count && has_all_terms(&title, term_count))
}

/// Returns whether the query contains a whole name of a term, a chapter, or a document that has
/// aliases. Unlike in [`is_exact`], the query may have other words too.
fn is_mentioned(document: &Document, term_masks: &TermMasks) -> bool {
    let has_names =
        document.kind == Kind::Term || document.is_chapter() || !document.aliases.is_empty();
    has_names
        && title_masks(document, term_masks).any(|title| !title.is_empty() && !title.contains(&0))
}

/// Returns the [`masks`] of each of a document's titles. Stop words count only in the name from its
/// URL.
fn title_masks(document: &Document, term_masks: &TermMasks) -> impl Iterator<Item = Vec<u32>> {
    document.titles().map(|title| {
        let is_name = Some(title) == document.name();
        masks(title, term_masks, if is_name { StopWords::Keep } else { StopWords::Skip })
    })
}

/// Returns whether a document's title contains every query term.
pub(super) fn is_in_title(document: &Document, term_masks: &TermMasks, term_count: usize) -> bool {
    has_all_terms(&masks(&document.title, term_masks, StopWords::Skip), term_count)
}

fn has_all_terms(masks: &[u32], term_count: usize) -> bool {
    union(masks).count_ones() as usize == term_count
}

/// Returns the bitmask of the query terms that any of the words match.
pub(super) fn union(masks: &[u32]) -> u32 {
    masks.iter().fold(0, |all, mask| all | mask)
}

/// Whether words such as "the" count as words of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StopWords {
    Keep,
    Skip,
}

/// Returns, for each word of a text, the bitmask of the query terms that it matches.
pub(super) fn masks(text: &str, term_masks: &TermMasks, stop_words: StopWords) -> Vec<u32> {
    words(text)
        .iter()
        .filter(|word| stop_words == StopWords::Keep || !is_stop_word(&word.folded))
        .map(|word| term_masks.get(&word.folded).copied().unwrap_or_default())
        .collect()
}

/// Counts the pairs of consecutive query terms that are also adjacent in the text.
pub(super) fn count_adjacent_pairs(masks: &[u32]) -> usize {
    let mut pairs = BTreeSet::new();
    for window in masks.windows(2) {
        if let [before, after] = window {
            let both = before & (after >> 1);
            pairs.extend((0..u32::BITS).filter(|bit| both & (1 << bit) != 0));
        }
    }
    pairs.len()
}

/// Converts a count to `f32`.
#[expect(clippy::cast_precision_loss, reason = "scores need not be exact above 2^24 words")]
pub(super) fn to_f32(count: usize) -> f32 {
    count as f32
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::search::index::WordMatch;

    /// Scores a word that appears once in each of two documents of equal length.
    fn score_among(other_words: usize) -> f32 {
        let document = Document {
            kind: Kind::Section,
            url: String::new(),
            title: String::new(),
            parent: String::new(),
            text: format!("lease{}", " zebra".repeat(other_words)),
            aliases: Vec::new(),
        };
        let index = Index::new(vec![document; 2]);

        // Word IDs are in alphabetical order.
        let lease = WordMatch { text: "lease".to_owned(), id: 0, weight: 1.0 };
        score_term(&index, &Expansion { words: vec![lease] })[&0]
    }

    #[test]
    fn average_document_scores_the_same_in_a_large_corpus() {
        assert_eq!(score_among(40_000), score_among(10));
    }
}
