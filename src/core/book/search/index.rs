//! The inverted index, which maps each word to the documents that contain it.

use std::collections::BTreeMap;

use fst::{IntoStreamer, Map, Streamer};

use super::grouping::Matches;
use super::rank::QueryTerm;
use super::typo::TypoMatcher;
use super::words::{Word, words};
use super::{Document, Kind, SearchResponse, answers, rank};

/// A word with fewer exact or prefix matches than this may be a typo.
const TYPO_MATCH_THRESHOLD: usize = 3;
/// Words up to this length resemble too many others ("SLO" and "slow", "Helm" and "help"), so
/// they are matched more strictly.
const SHORT_WORD_LEN: usize = 4;
/// The length of the shortest word that has plurals and tenses, in bytes.
const MIN_INFLECTED_LEN: usize = 3;
/// The length of the shortest verb stem, in bytes. "String" is not a form of "str".
const MIN_STEM_LEN: usize = 4;

/// The weight of each way a word can match a query term. See [`rank`] for how they are used.
const EXACT_WEIGHT: f32 = 1.0;
const PLURAL_WEIGHT: f32 = 0.95;
const TENSE_WEIGHT: f32 = 0.6;
const PREFIX_WEIGHT: f32 = 0.5;
const TYPO_WEIGHT: f32 = 0.3;

/// The searchable documents and their inverted index.
#[derive(Debug)]
pub struct Index {
    pub(super) documents: Vec<Document>,
    /// The number of words in each document's text.
    pub(super) lengths: Vec<usize>,
    /// Maps each word to its ID.
    dictionary: Map<Vec<u8>>,
    /// The posting list for each word ID.
    postings: Vec<Vec<Posting>>,
}

/// The frequency of a word in one document.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Posting {
    /// The document's index.
    pub(super) document: usize,
    /// The count in the title, the name, and the aliases.
    pub(super) title: u16,
    /// The count in the parent's title.
    pub(super) parent: u16,
    /// The count in the text.
    pub(super) text: u16,
}

/// The indexed words that a query term can match.
#[derive(Debug, Default)]
pub(super) struct Expansion {
    /// The matching words, without duplicates.
    pub(super) words: Vec<WordMatch>,
}

/// An indexed word that matches a query term.
#[derive(Debug)]
pub(super) struct WordMatch {
    /// The normalized word.
    pub(super) text: String,
    /// Its ID in the dictionary.
    pub(super) id: usize,
    /// The quality of the match, where an exact one has 1.
    pub(super) weight: f32,
}

/// The size of an [`Index`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct IndexSize {
    /// The number of distinct words.
    pub words: usize,
    /// The size of the dictionary of those words.
    pub dictionary_bytes: usize,
    /// The number of pairs of a word and a document that contains it.
    pub postings: usize,
}

impl Index {
    /// Builds an index from the JSON data file.
    ///
    /// # Errors
    /// Returns a user-facing message if the data can't be parsed.
    pub fn from_json(json: &str) -> Result<Self, String> {
        serde_json::from_str(json).map(Self::new).map_err(|_other| {
            "The search index is from a different version of the book. Reload the page.".to_owned()
        })
    }

    /// Builds an index over the given documents.
    #[must_use]
    pub fn new(documents: Vec<Document>) -> Self {
        let mut lists: BTreeMap<String, Vec<Posting>> = BTreeMap::new();
        let mut lengths = Vec::with_capacity(documents.len());

        for (document_id, document) in documents.iter().enumerate() {
            let mut count = |text: &str, field: fn(&mut Posting) -> &mut u16| {
                let words = words(text);
                let length = words.len();
                for word in words {
                    let list = lists.entry(word.folded).or_default();
                    if list.last().is_none_or(|posting| posting.document != document_id) {
                        list.push(Posting { document: document_id, ..Posting::default() });
                    }
                    if let Some(posting) = list.last_mut() {
                        let frequency = field(posting);
                        *frequency = frequency.saturating_add(1);
                    }
                }
                length
            };

            for title in document.titles() {
                count(title, |posting| &mut posting.title);
            }
            count(&document.parent, |posting| &mut posting.parent);
            lengths.push(count(&document.text, |posting| &mut posting.text));
        }

        let numbered = lists.keys().zip(0u64..);
        // This fails only for unsorted keys, and a `BTreeMap` yields them sorted.
        let dictionary = Map::from_iter(numbered).unwrap_or_default();
        Self { documents, lengths, dictionary, postings: lists.into_values().collect() }
    }

    /// Runs a query and returns the results, tagged with the request's `id`. The groups of the
    /// `expanded` kinds have all their hits, and the others only their best.
    #[must_use]
    pub fn search(&self, id: u32, query: &str, expanded: &[Kind]) -> SearchResponse {
        let terms = rank::parse_query(query, &|words| self.is_name(words));
        let expansions: Vec<Expansion> = terms.iter().map(|term| self.expand(term)).collect();
        let found = rank::rank(self, &expansions);
        let term_masks = rank::build_term_masks(&expansions);
        let answers = if answers::is_question(query) {
            answers::find(self, &expansions, &term_masks)
        } else {
            Vec::new()
        };

        let others = found.documents.iter().filter(|id| !answers.contains(id));
        let documents = answers.iter().chain(others).filter_map(|id| self.documents.get(*id));
        let matches = Matches::new(documents, term_masks, expansions.len());

        let mut groups = matches.groups();
        matches.order(&mut groups);
        if !answers.is_empty() {
            groups.sort_by_key(|group| group.kind != Kind::CoreQuestion);
            // The core questions that merely contain the words would push the other results down.
            if let Some(questions) = groups.first_mut() {
                questions.hits.truncate(answers.len());
            }
        }
        for group in groups.iter_mut().filter(|group| expanded.contains(&group.kind)) {
            *group = matches.group(group.kind, group.total);
        }

        let is_partial = found.is_partial && answers.is_empty();
        SearchResponse::Found { id, is_partial, groups }
    }

    /// Returns how large the index is.
    #[must_use]
    pub fn size(&self) -> IndexSize {
        IndexSize {
            words: self.postings.len(),
            dictionary_bytes: self.dictionary.as_fst().as_bytes().len(),
            postings: self.postings.iter().map(Vec::len).sum(),
        }
    }

    /// Returns the number of documents of the given kind.
    #[must_use]
    pub fn count(&self, kind: Kind) -> usize {
        self.documents.iter().filter(|document| document.kind == kind).count()
    }

    /// Returns whether the words spell out a document's name.
    fn is_name(&self, terms: &[Word]) -> bool {
        let has_name = |document: &Document| {
            let Some(name) = document.name() else { return false };
            let parts = name.split('-').filter(|part| !part.is_empty());
            parts.eq(terms.iter().map(|word| word.folded.as_str()))
        };
        !terms.is_empty() && self.documents.iter().any(has_name)
    }

    /// Returns the posting list for a word.
    pub(super) fn postings(&self, word: usize) -> &[Posting] {
        self.postings.get(word).map_or(&[], Vec::as_slice)
    }

    /// Finds the indexed words that a term matches: its inflections, the words that it starts, and,
    /// if those are rare, the words that it may be a typo for.
    fn expand(&self, term: &QueryTerm) -> Expansion {
        let word = term.word.as_str();
        let is_known = self.lookup(word).is_some();

        let mut expansion = Expansion::default();
        for (form, weight) in inflections(word) {
            if let Some(word_id) = self.lookup(&form) {
                expansion.add(form, word_id, weight);
            }
        }

        // A single letter is a prefix of too many words, and a known short word is complete.
        let char_count = word.chars().count();
        if char_count > SHORT_WORD_LEN || (char_count > 1 && !is_known) {
            self.add_prefix_matches(word, &mut expansion);
        }

        let match_count: usize =
            expansion.words.iter().map(|found| self.postings(found.id).len()).sum();
        if !is_known && match_count < TYPO_MATCH_THRESHOLD {
            self.add_typo_matches(term, &mut expansion);
        }
        expansion
    }

    fn add_prefix_matches(&self, prefix: &str, expansion: &mut Expansion) {
        // The dictionary is sorted, so the words with this prefix are consecutive.
        let mut candidates = self.dictionary.range().ge(prefix).into_stream();
        while let Some((found, word_id)) = candidates.next() {
            let Some(found) = decode_word(found).filter(|found| found.starts_with(prefix)) else {
                break;
            };
            expansion.add(found.to_owned(), to_index(word_id), PREFIX_WEIGHT);
        }
    }

    fn add_typo_matches(&self, term: &QueryTerm, expansion: &mut Expansion) {
        let Some(matcher) = TypoMatcher::new(&term.word, term.is_prefix) else {
            return;
        };

        let mut candidates = self.dictionary.search(matcher).into_stream();
        while let Some((found, word_id)) = candidates.next() {
            if let Some(found) = decode_word(found)
                && is_likely_typo(&term.word, found)
            {
                expansion.add(found.to_owned(), to_index(word_id), TYPO_WEIGHT);
            }
        }
    }

    fn lookup(&self, word: &str) -> Option<usize> {
        self.dictionary.get(word).map(to_index)
    }
}

impl Expansion {
    /// Adds a word unless it is already present. Better matches are added first.
    fn add(&mut self, text: String, id: usize, weight: f32) {
        if self.words.iter().all(|known| known.id != id) {
            self.words.push(WordMatch { text, id, weight });
        }
    }
}

/// Returns whether `typed` is more likely a typo for the similar word `found` than a different
/// word. The first letter must match, and a short word may only have its letters swapped.
fn is_likely_typo(typed: &str, found: &str) -> bool {
    let is_swap = typed.len() == found.len() && typed.chars().all(|c| found.contains(c));
    typed.chars().next() == found.chars().next() && (typed.len() > SHORT_WORD_LEN || is_swap)
}

/// Numbers in names that can be typed as digits or words, as in `2 phase commit`.
const NUMBER_SYNONYMS: [(&str, &str); 4] =
    [("2", "two"), ("two", "2"), ("3", "three"), ("three", "3")];

/// Returns a word and its inflections with their weights: `clocks` for `clock`, `query` for
/// `queries`, `blocks` for `blocked`.
fn inflections(word: &str) -> Vec<(String, f32)> {
    let mut forms = vec![(word.to_owned(), EXACT_WEIGHT)];
    if let Some((_, other)) = NUMBER_SYNONYMS.iter().find(|(synonym, _)| *synonym == word) {
        forms.push(((*other).to_owned(), PLURAL_WEIGHT));
    }
    if word.len() < MIN_INFLECTED_LEN {
        return forms;
    }

    if let Some(stem) = word.strip_suffix("ies") {
        forms.push((format!("{stem}y"), PLURAL_WEIGHT));
    } else if let Some(stem) = word.strip_suffix('y') {
        forms.push((format!("{stem}ies"), PLURAL_WEIGHT));
    }

    let verb_stem = word.strip_suffix("ed").or(word.strip_suffix("ing"));
    if let Some(stem) = verb_stem.filter(|stem| stem.len() >= MIN_STEM_LEN) {
        for ending in ["", "s", "e", "es", "ed", "ing"] {
            forms.push((format!("{stem}{ending}"), TENSE_WEIGHT));
        }
    }

    match word.strip_suffix('s') {
        // "Process", "consensus", and "analysis" aren't plurals.
        Some(stem) if stem.ends_with(['s', 'u', 'i']) => {}
        Some(singular) => forms.push((singular.to_owned(), PLURAL_WEIGHT)),
        None => forms.push((format!("{word}s"), PLURAL_WEIGHT)),
    }

    forms.extend(["ed", "ing"].map(|ending| (format!("{word}{ending}"), TENSE_WEIGHT)));
    forms
}

/// Decodes a dictionary key. All keys are valid UTF-8.
fn decode_word(word: &[u8]) -> Option<&str> {
    std::str::from_utf8(word).ok()
}

/// Converts a dictionary value to an index. Values never exceed the number of posting lists.
fn to_index(word_id: u64) -> usize {
    usize::try_from(word_id).unwrap_or(usize::MAX)
}
