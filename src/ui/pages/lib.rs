//! The site's pages: one folder per feature, plus shared code.
//!
//! # Code map
//!
//! A module imports only from the items listed before it, so no feature imports another.
//!
//! - `shared/` has what several features use. `Library` (`library.rs`) fetches the book's content,
//!   `site_section.rs` lists the header's sections, and `text/` renders prose as static HTML rather
//!   than as reactive views.
//! - Each feature has its logic in the `hb_study` module of the same name:
//!   - `saved/` is the "Your data" page, and runs the migration of old progress.
//!   - `reading/` has chapters, labs, designs, questions, and reference pages. `interactive.rs`
//!     attaches behavior to their prose. The hub of links after a chapter's main text comes from
//!     `src/apps/prerender/content/hub.rs`.
//!   - `notebook/` is the notebook, and the highlights on the pages that the reader marks.
//!   - `practice/` has the short check, topics, the study plan, flashcards, problems, and drills.
//!   - `interviews/` is the mock design interview.
//!   - `groups/` shows, edits, and presents a study group's meetings.
//! - `frame/` surrounds every page, and `home/` is the home page. Its figures are defined in
//!   `src/apps/prerender/content/home.rs`, and only the first is in the page's HTML. The others,
//!   and the pictures on its cards, are fetched.
//! - `study.rs` loads the study pages on demand.
//! - `app.rs` has `App` and the router.
//!
//! Every activity ends with a `NextLink` (`src/ui/components/site/next_activity.rs`), which leads
//! to the activity that follows it. For a reader with a plan or a course, `frame/next_task.rs`
//! publishes its next task in an attribute of the root element, where links in both bundles read
//! it. Following the link marks the current task as done.
//!
//! # Invariants
//!
//! - This crate doesn't depend on the labs, and the page bundle contains no chapter text. Both load
//!   separately, so the bundle doesn't grow with the book.
//! - Each study page is a chunk (`study.rs`) that loads only on that page. The chunk that finds the
//!   next task loads only for a reader who has a plan or a course.
//! - A mock interview's views show only what is saved, so a reload or a second tab shows the same
//!   interview. `hb_study` has the rules for its clock.
//! - The whiteboard (`src/apps/web/js/whiteboard`) is Excalidraw in one script, which loads only in
//!   an interview and has no fonts or other files.
//! - Rust treats a drawing as opaque text, and keeps a copy of one that the script can't read. A
//!   drawing that is too large to save stays in memory, with a warning, until the page closes.

// Leptos view types are deeply nested.
#![recursion_limit = "256"]

pub mod app;
pub mod frame;
pub mod groups;
pub mod home;
pub mod interviews;
pub mod notebook;
pub mod practice;
pub mod reading;
pub mod saved;
pub mod shared;
pub mod study;
