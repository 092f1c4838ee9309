//! The reader's notebook: marked passages, saved runs, and named designs.
//!
//! An entry's ID comes from what it keeps, so marking one passage on two devices gives one entry,
//! and saving a run twice does too.

mod entry;
mod quote;

use crate::Document;
use crate::document::{Table, child_key};
pub use entry::{Entry, Passage, Subject};
use hb_route::Route;
pub use quote::{MAX_QUOTE_CHARS, PageText, Quote};

/// Every entry, by its [ID](Entry::id).
pub(crate) const ENTRIES: Table<Entry> = Table::limited("notebook", Entry::is_valid);
/// Whether an entry goes with the reader's answers for a meeting, by `<meeting>/<entry>`.
pub(crate) const TO_SEND: Table<bool> = Table::new("notebook-to-send");

/// Why an entry can't be saved. It displays as a sentence for the reader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("That’s too large for the notebook.")]
pub struct TooLarge;

impl Document {
    /// Returns whether the notebook has an entry. It parses none, so that every page can ask
    /// without downloading the parser.
    #[must_use]
    pub fn has_notebook(&self) -> bool {
        self.records_under(ENTRIES.name, "").any(|(_, entry)| !entry.is_deleted())
    }

    /// Returns the entry with this ID.
    #[must_use]
    pub fn entry(&self, id: &str) -> Option<&Entry> {
        ENTRIES.get(self, id)
    }

    /// Iterates over the notebook's entries, with their IDs.
    pub fn entries(&self) -> impl Iterator<Item = (&str, &Entry)> {
        ENTRIES.iter(self).map(|(id, entry)| (id, entry.value))
    }

    /// Iterates over the entries from one page.
    pub fn entries_on<'a>(&'a self, page: Route<'_>) -> impl Iterator<Item = &'a Entry> + use<'a> {
        ENTRIES.children(self, page.url().trim_end_matches('/')).map(|(_, entry)| entry.value)
    }

    /// Returns when an entry was last saved, in milliseconds since the Unix epoch.
    #[must_use]
    pub fn notebook_saved_at(&self) -> Option<u64> {
        let kept = self.records_under(ENTRIES.name, "").filter(|(_, entry)| !entry.is_deleted());
        kept.map(|(_, entry)| entry.at).max()
    }

    /// Returns a delta that adds an entry. One that is there already keeps its text.
    ///
    /// # Errors
    /// Returns an error if it's over one of the limits of saved progress.
    pub fn add_entry(&self, entry: &Entry, now: u64) -> Result<Self, TooLarge> {
        if !entry.is_valid() {
            return Err(TooLarge);
        }
        let is_new = self.entry(&entry.id()).is_none();
        Ok(if is_new { self.save_entry(entry, now) } else { Self::default() })
    }

    /// Returns a delta that saves an entry as it is now. A note on a section that has no text is
    /// nothing to keep, so that removes it.
    #[must_use]
    pub fn save_entry(&self, entry: &Entry, now: u64) -> Self {
        if entry.is_blank() {
            return self.remove_entry(&entry.id(), now);
        }
        ENTRIES.set_if_changed(self, &entry.id(), entry, now)
    }

    /// Returns a delta that removes an entry. [`Self::save_entry`] puts it back.
    #[must_use]
    pub fn remove_entry(&self, id: &str, now: u64) -> Self {
        self.entry(id).map(|_| ENTRIES.remove(self, id, now)).unwrap_or_default()
    }

    /// Returns a delta that sets whether an entry goes with the answers for the meeting with this
    /// key.
    #[must_use]
    pub fn set_sent(&self, meeting: &str, id: &str, is_sent: bool, now: u64) -> Self {
        // The entry may be from a device whose clock is ahead.
        let now = self.entry(id).map_or(now, |entry| now.max(entry.added_at));
        TO_SEND.set(self, &child_key(meeting, id), &is_sent, now)
    }

    /// Iterates over the entries that the reader has ever chosen for the meeting with this key,
    /// each with whether it's still chosen.
    pub fn entries_for<'a>(
        &'a self,
        meeting: &str,
    ) -> impl Iterator<Item = (&'a Entry, bool)> + use<'a> {
        TO_SEND.children(self, meeting).filter_map(|(id, is_sent)| {
            // A new note in the place of a deleted one has its ID, but was never chosen.
            let entry = self.entry(id).filter(|entry| entry.added_at <= is_sent.at)?;
            Some((entry, *is_sent.value))
        })
    }
}
