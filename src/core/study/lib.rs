//! The reader's progress, and the logic built on it: spaced repetition (FSRS), study plans, mock
//! interviews, and study groups.
//!
//! All progress is a `Document` of typed records. `Store` saves them one at a time, and
//! `src/ui/components/site/study_store.rs` connects it to the browser. See `docs/saved-data.md`.
//!
//! Each feature has a module, as it has among the pages: `saved`, `reading`, `notebook`,
//! `practice`, `interviews`, and `groups`. What they share is below them: `document`, `cards`,
//! `activity`, `next`, and `time`.
//!
//! # Example
//!
//! Merge the progress from two devices:
//!
//! ```
//! use hb_study::{Document, parse_document};
//!
//! // An update returns only the change (a delta), which the caller merges into its state.
//! let now = 1_795_000_000_000;
//! let start = Document::default();
//! let laptop = start.merged(&start.mark_chapter("replication", true, now));
//! let phone = start.merged(&start.finish_lesson("raft", now));
//!
//! // Importing the phone's export keeps the progress from both devices, in either order.
//! let imported = parse_document(&phone.to_text()).document;
//! let both = laptop.merged(&imported);
//! assert!(both.is_read("replication"));
//! assert!(both.is_lesson_finished("raft"));
//! assert_eq!(both, imported.merged(&laptop));
//! ```
//!
//! # Merging
//!
//! A record is a last-write-wins register, and a deleted one is a tombstone. A card's answers are
//! a grow-only set.
//!
//! An observed-remove set is avoided for two reasons. It needs a device ID, which would track the
//! reader across exports. It is also add-wins, so a flag cleared here would reappear because
//! another device had set it automatically. Losing a write is cheap: the flags belong to one
//! reader, and one click restores them. A register's timestamp is greater than any its writer has
//! seen, so a slow clock never causes the reader's own click to lose.
//!
//! # Invariants
//!
//! - The crate is pure: IDs are strings, time is an argument, and the caller provides the
//!   `Storage`.
//! - `Document` is a conflict-free replicated data type (CRDT), so tabs, devices, and exported
//!   files can merge in any order, any number of times. Writers merge a delta into the stored
//!   document and never overwrite it with their own copy.
//! - No record is evicted, and an import replaces writing only with the version that the reader
//!   chose (`writing.rs`). Whatever else it replaces or leaves out is reported (`merge_report.rs`).
//! - A study group's link replaces a course or an edited meeting only if the reader asks, or if the
//!   link is a later revision of it and the reader didn't write it (`saved_plans.rs`). A
//!   damaged link is never saved.
//! - A mock interview's clock stops only when the interview is paused or finished, and time away is
//!   subtracted only on request. The exception is a gap longer than the whole interview, which
//!   pauses the clock where it was last saved (`clock.rs`).

mod activity;
mod cards;
mod document;
pub mod groups;
pub mod interviews;
pub mod next;
pub mod notebook;
pub mod practice;
pub mod reading;
pub mod saved;
pub mod time;

pub use document::{
    Answer, Answers, Document, Grade, MAX_CODE_BYTES, MAX_DRAWING_BYTES, MAX_NOTE_LEN,
    MAX_TEXT_LEN, MAX_TIMESTAMP, Points, Reads, Saved,
};
pub use saved::{BOOK_ID, Corruption, MAX_DOCUMENT_BYTES, ParsedDocument, VERSION, parse_document};
