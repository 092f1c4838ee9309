//! Mock interviews: each attempt's notes, clock, and drawing, and how it's judged.

pub(crate) mod attempt;
pub(crate) mod clock;
mod debrief;
pub(crate) mod drawing;
mod estimate;
pub(crate) mod grades;
mod interviewer;
mod links;
pub(crate) mod scorecard;

pub use attempt::{Attempt, AttemptId, Flag, List, Note, Settings};
pub use debrief::{Debrief, Fix};
pub use drawing::outline_drawing;
pub use estimate::{EstimateError, Unit, Verdict, judge_estimate, units};
pub use interviewer::next_question;
pub use links::{
    FULL_MINUTES, SHORT_MINUTES, attempt_url, candidate_url, interview_url, partner_url, setup_url,
};
pub use scorecard::{Scorecard, Tick};
