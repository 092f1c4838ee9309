//! Finds the core questions that answer a query that is phrased as a question.
//!
//! People word the same question in many ways, so unlike [`rank`](super::rank), this doesn't
//! require every term to match. It scores how much of the query a core question covers, weighting
//! each term by how rare it is, and how much of that question's wording the query covers.

use super::index::{Expansion, Index};
use super::rank::{StopWords, TermMasks, idf, masks, to_f32, union};
use super::words::words;
use super::{Document, Kind};

/// The words that make a query a question when they come first.
const OPENERS: [&str; 17] = [
    "what", "how", "why", "when", "which", "where", "who", "can", "is", "are", "do", "does",
    "should", "explain", "describe", "walk", "tell",
];
/// The words that make a query a question wherever they are.
const MARKERS: [&str; 7] =
    ["vs", "versus", "difference", "differences", "compare", "explained", "between"];

/// The credit for a term that is in the question's best wording.
const IN_BEST_WORDING: f32 = 1.0;
/// The credit for a term that is only in another wording.
const IN_OTHER_WORDING: f32 = 0.7;
/// The credit for a term that is only in the answer.
const IN_ANSWER: f32 = 0.35;

/// The part of the score that depends on how little else the best wording asks.
const FOCUS_WEIGHT: f32 = 0.25;
/// The lowest score of an answer, where an exact match has 1.
const MIN_SCORE: f32 = 0.3;
/// The lowest score of an answer, relative to the best one.
const MIN_SHARE_OF_BEST: f32 = 0.7;
/// The maximum number of answers to one query.
const MAX_ANSWERS: usize = 3;

/// Returns whether a query is phrased as a question or a comparison.
pub(super) fn is_question(query: &str) -> bool {
    let words = words(query);
    let has_opener = words.first().is_some_and(|word| OPENERS.contains(&&*word.folded));
    let has_marker = words.iter().any(|word| MARKERS.contains(&&*word.folded));
    has_opener || has_marker || query.trim_end().ends_with('?')
}

/// A term of the query.
struct Term {
    /// Its bit in a word's mask.
    bit: u32,
    /// Its share of the query. The weights add up to 1.
    weight: f32,
}

/// Returns the indices of the core questions that best answer a query, best first.
pub(super) fn find(index: &Index, expansions: &[Expansion], term_masks: &TermMasks) -> Vec<usize> {
    let terms = weigh(index, expansions);
    let documents = index.documents.iter().enumerate();
    let mut scored: Vec<(usize, f32)> = documents
        .filter(|(_, document)| document.kind == Kind::CoreQuestion)
        .map(|(id, document)| (id, score(document, &terms, term_masks)))
        .collect();
    scored.sort_by(|(_, first), (_, second)| second.total_cmp(first));

    let best = scored.first().map_or(0.0, |(_, score)| *score);
    let threshold = MIN_SCORE.max(best * MIN_SHARE_OF_BEST);
    let answers = scored.into_iter().take_while(|(_, score)| *score >= threshold);
    answers.map(|(id, _)| id).take(MAX_ANSWERS).collect()
}

/// Weights each term by its inverse document frequency.
fn weigh(index: &Index, expansions: &[Expansion]) -> Vec<Term> {
    let rarity = |expansion: &Expansion| {
        let frequencies = expansion.words.iter().map(|word| index.postings(word.id).len());
        idf(index.documents.len(), frequencies.max().unwrap_or_default())
    };
    let total: f32 = expansions.iter().map(rarity).sum();

    let term =
        |(position, expansion)| Term { bit: 1_u32 << position, weight: rarity(expansion) / total };
    (0_u32..).zip(expansions).map(term).collect()
}

/// Scores a core question from 0 to 1.
fn score(document: &Document, terms: &[Term], term_masks: &TermMasks) -> f32 {
    let wordings: Vec<_> =
        document.titles().map(|title| masks(title, term_masks, StopWords::Skip)).collect();
    let in_any_wording = union(&wordings.concat());
    if in_any_wording == 0 {
        return 0.0;
    }
    let in_answer = union(&masks(&document.text, term_masks, StopWords::Skip));

    let score_wording = |wording: &Vec<u32>| {
        let places = [
            (union(wording), IN_BEST_WORDING),
            (in_any_wording, IN_OTHER_WORDING),
            (in_answer, IN_ANSWER),
        ];
        let credit = |term: &Term| {
            let place = places.iter().find(|(found, _)| found & term.bit != 0);
            place.map_or(0.0, |(_, credit)| credit * term.weight)
        };
        let coverage: f32 = terms.iter().map(credit).sum();

        let matched = wording.iter().filter(|mask| **mask != 0).count();
        let focus = to_f32(matched) / to_f32(wording.len().max(1));
        coverage * (1.0 - FOCUS_WEIGHT + FOCUS_WEIGHT * focus)
    };
    wordings.iter().map(score_wording).fold(0.0, f32::max)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognizes_questions_and_comparisons() {
        for query in ["how does Raft work", "Paxos vs. Raft", "Replicas disagree. Now what?"] {
            assert!(is_question(query), "{query}");
        }
        for query in ["raft", "read your writes", "happens before", ""] {
            assert!(!is_question(query), "{query}");
        }
    }
}
