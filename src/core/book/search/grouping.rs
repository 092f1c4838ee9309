//! Groups ranked documents by kind, and decides which group comes first.

use std::collections::BTreeSet;

use super::rank::{self, TermMasks};
use super::{Document, Group, Kind, snippet};

/// The maximum number of hits shown for sections.
const MAX_SECTION_HITS: usize = 6;
/// The maximum number of hits shown for each other kind.
const MAX_OTHER_HITS: usize = 4;
/// The maximum number of hits shown above a requested lab, so that it appears on a phone's first
/// screen.
const MAX_HITS_BEFORE_LABS: usize = 3;

/// The documents that match a query.
pub(super) struct Matches<'a> {
    /// The documents, best first.
    documents: Vec<&'a Document>,
    term_masks: TermMasks,
    term_count: usize,
}

/// Why a group comes where it does, from first to last.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Precedence {
    /// The query is the name of its best hit.
    Named,
    /// The query names its best lab, or describes the failure that the lab shows.
    RequestedLab,
    /// The query names an exercise or a challenge. The book explains a topic before it tests it.
    NamedPractice,
    Other,
}

impl<'a> Matches<'a> {
    /// Collects the `ranked` documents. Of a lab and its runs, only the best is kept.
    pub(super) fn new(
        ranked: impl Iterator<Item = &'a Document>,
        term_masks: TermMasks,
        term_count: usize,
    ) -> Self {
        let mut documents = Vec::new();
        let mut seen_labs = BTreeSet::new();
        for document in ranked {
            if document.kind == Kind::Lab {
                let is_first = seen_labs.insert(document.slug());
                if !is_first {
                    continue;
                }
            }
            documents.push(document);
        }

        Self { documents, term_masks, term_count }
    }

    /// Returns a group for each kind, in the order of their best hits.
    pub(super) fn groups(&self) -> Vec<Group> {
        let mut kinds = Vec::new();
        for document in &self.documents {
            if !kinds.contains(&document.kind) {
                kinds.push(document.kind);
            }
        }

        let limit = |kind| if kind == Kind::Section { MAX_SECTION_HITS } else { MAX_OTHER_HITS };
        kinds.into_iter().map(|kind| self.group(kind, limit(kind))).collect()
    }

    /// Returns the group of one kind, with at most `limit` hits.
    pub(super) fn group(&self, kind: Kind, limit: usize) -> Group {
        let hits = self.of_kind(kind).take(limit);
        Group {
            kind,
            total: self.of_kind(kind).count(),
            hits: hits.map(|document| snippet::hit(document, &self.term_masks)).collect(),
        }
    }

    /// Moves the groups that the query most likely asks for to the front.
    pub(super) fn order(&self, groups: &mut [Group]) {
        // Questions and sources rank below the book's own text, unless the query names the top hit.
        let best = self.documents.first();
        let names_secondary = best.is_some_and(|best| is_secondary(best.kind) && self.names(best));
        if !names_secondary && self.documents.iter().any(|document| document.is_primary()) {
            groups.sort_by_key(|group| is_secondary(group.kind));
        }

        let requests_lab = self.requests_lab();
        let names_best = |kind| self.of_kind(kind).next().is_some_and(|best| self.names(best));
        groups.sort_by_key(|group| match group.kind {
            Kind::Lab if requests_lab => Precedence::RequestedLab,
            Kind::Section | Kind::Term if names_best(group.kind) => Precedence::Named,
            Kind::Exercise | Kind::DesignChallenge if names_best(group.kind) => {
                Precedence::NamedPractice
            }
            kind if names_secondary && is_secondary(kind) => Precedence::Named,
            _ => Precedence::Other,
        });
        if requests_lab {
            move_labs_forward(groups);
        }
    }

    /// Returns whether the query names the best lab, or describes the failure that it shows.
    fn requests_lab(&self) -> bool {
        let Some(lab) = self.of_kind(Kind::Lab).next() else { return false };
        let is_in_query = |word: &str| self.term_masks.contains_key(word);
        let has_id = lab.slug().is_some_and(|slug| slug.split('-').all(is_in_query));
        has_id || (self.term_count > 1 && rank::is_in_title(lab, &self.term_masks, self.term_count))
    }

    /// Returns whether the query is exactly one of the document's titles.
    fn names(&self, document: &Document) -> bool {
        rank::is_exact(document, &self.term_masks, self.term_count)
    }

    fn of_kind(&self, kind: Kind) -> impl Iterator<Item = &Document> {
        self.documents.iter().copied().filter(move |document| document.kind == kind)
    }
}

/// Returns whether a kind ranks below the book's own text.
fn is_secondary(kind: Kind) -> bool {
    matches!(kind, Kind::CoreQuestion | Kind::Scenario | Kind::Source)
}

/// Moves the labs up so that at most one truncated group precedes them.
fn move_labs_forward(groups: &mut [Group]) {
    let labs = groups.iter().position(|group| group.kind == Kind::Lab);
    if let Some([first, others @ ..]) = labs.and_then(|labs| groups.get_mut(..=labs))
        && !others.is_empty()
    {
        first.hits.truncate(MAX_HITS_BEFORE_LABS);
        others.rotate_right(1);
    }
}
