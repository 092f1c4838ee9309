//! Practice: the short check, the reader's topics, the study plan, the question drill, problems,
//! and flashcards.

pub(crate) mod check;
mod drill;
mod flashcards;
pub(crate) mod goal;
mod memory;
mod plan;
pub(crate) mod problems;
mod topics;
mod upcoming;

pub use check::{Check, CheckAnswer};
pub use drill::{Drilled, drill_setup_url, drill_url};
pub use flashcards::{
    Candidate, CardStatus, FlashcardQueue, MAX_SESSION_SECS, QUESTION_SECS, QUIZ_SECS, SEED_COUNT,
    TERM_SECS,
};
pub use goal::{FLASHCARD_MINUTES, Goal, Priority, Schedulable};
pub use memory::{MemoryState, TARGET_RETENTION};
pub use plan::teaching::{Teaching, teach_all};
pub use plan::{CORE, Design, MissedPoint, Plan, Task};
pub use problems::{ProblemStatus, problem_set_url, problem_url, selection_url};
pub use topics::{Miss, STANDING_RULE, Standing, Tally, TopicResult};
pub use upcoming::Upcoming;
