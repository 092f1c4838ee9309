//! One thing in the notebook.

use serde::{Deserialize, Serialize};

use super::Quote;
use crate::document::hash;
use crate::document::limits::{is_note, is_url_text, is_valid_id};
use hb_route::Route;

/// Something that the reader kept, with their own words about it.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// What was kept.
    pub subject: Subject,
    /// The note on a passage, or the title of a run or a design. It's plain text, and may be empty.
    pub text: String,
    /// A run's headline when it was saved, as plain text. It's empty for anything else.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub headline: String,
    /// When it was added, in milliseconds since the Unix epoch.
    pub added_at: u64,
}

/// What an [`Entry`] keeps.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "lowercase")]
pub enum Subject {
    /// A part of the book.
    Passage(Passage),
    /// A lab's run, as in a link.
    Run(String),
    /// A design.
    Design {
        /// The ID of its challenge, or of the sandbox.
        challenge: String,
        /// The design, encoded as in a link.
        payload: String,
    },
}

/// A section of a chapter, a worked design, or an answer, or some words in it.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct Passage {
    /// The URL of its page, relative to the site root.
    pub page: String,
    /// The ID of its section's heading. It's empty before the first one, and in an answer.
    pub section: String,
    /// That heading, as plain text.
    pub heading: String,
    /// The highlighted words, unless it's the whole section.
    pub quote: Option<Quote>,
}

impl Entry {
    /// Creates an entry at `now`, in milliseconds since the Unix epoch.
    #[must_use]
    pub fn new(subject: Subject, text: &str, now: u64) -> Self {
        Self { subject, text: text.trim().to_owned(), headline: String::new(), added_at: now }
    }

    /// Returns its ID: the path of its page, and a hash of what it keeps.
    #[must_use]
    pub fn id(&self) -> String {
        let identity = match &self.subject {
            Subject::Passage(Passage { quote: Some(quote), .. }) => {
                format!("{}\n{}\n{}", quote.before, quote.text, quote.after)
            }
            Subject::Passage(passage) => passage.section.clone(),
            Subject::Run(text) | Subject::Design { payload: text, .. } => text.clone(),
        };
        format!("{}{:x}", self.page().url(), hash(identity.as_bytes()))
    }

    /// Returns the page that it's from.
    #[must_use]
    pub fn page(&self) -> Route<'_> {
        match &self.subject {
            Subject::Passage(passage) => Route::parse(&passage.page).unwrap_or(Route::Home),
            Subject::Run(link) => Route::Lab(link.split(';').next().unwrap_or_default()),
            Subject::Design { challenge, .. } => Route::DesignChallenge(challenge),
        }
    }

    /// Returns its passage, if it keeps one.
    #[must_use]
    pub const fn passage(&self) -> Option<&Passage> {
        if let Subject::Passage(passage) = &self.subject { Some(passage) } else { None }
    }

    /// Returns the words that it highlights, if any.
    #[must_use]
    pub fn quote(&self) -> Option<&Quote> {
        self.passage()?.quote.as_ref()
    }

    pub(super) fn is_blank(&self) -> bool {
        self.passage().is_some_and(|passage| passage.quote.is_none()) && self.text.trim().is_empty()
    }

    /// Returns whether it's within the limits, and leads to a page of this book. An entry can come
    /// from another member of a group.
    pub(crate) fn is_valid(&self) -> bool {
        let is_subject_valid = match &self.subject {
            Subject::Passage(passage) => {
                let has_prose = matches!(
                    self.page(),
                    Route::Chapter(_) | Route::WorkedDesign(_) | Route::Question(_)
                );
                has_prose
                    && is_url_text(&passage.section)
                    && is_note(&passage.heading)
                    && passage.quote.as_ref().is_none_or(Quote::is_valid)
            }
            Subject::Run(text) | Subject::Design { payload: text, .. } => is_url_text(text),
        };

        let is_slug = |slug: &str| !slug.is_empty() && !slug.contains(['/', '.']);
        is_subject_valid
            && self.page().slug().is_some_and(is_slug)
            && is_valid_id(&self.id())
            && is_note(&self.text)
            && is_note(&self.headline)
    }
}
