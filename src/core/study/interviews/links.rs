//! The lengths of a mock interview, and the links that start one.

use super::AttemptId;
use hb_book::Level;
use hb_route::Route;

/// The length of a full interview, in minutes.
pub const FULL_MINUTES: u16 = 45;
/// The length of the short version, in minutes.
pub const SHORT_MINUTES: u16 = 20;

/// Returns the URL that resumes the reader's interview on a problem, or else offers one of this
/// length.
#[must_use]
pub fn interview_url(problem: &str, minutes: u16) -> String {
    format!("{}?problem={problem}&minutes={minutes}", Route::Interview)
}

/// Returns the URL of one interview, even if a later one on its problem follows it.
#[must_use]
pub fn attempt_url(id: &AttemptId) -> String {
    format!("{}?problem={}&attempt={}", Route::Interview, id.problem, id.started_at)
}

/// Returns the URL that offers an interview of this length, even if the reader has had one on the
/// problem.
#[must_use]
pub fn setup_url(problem: &str, minutes: u16) -> String {
    format!("{}&view=new", interview_url(problem, minutes))
}

/// Returns the URL of the interviewer's script.
#[must_use]
pub fn partner_url(problem: &str, minutes: u16, level: Level) -> String {
    format!("{}&level={}&view=script", interview_url(problem, minutes), level.label())
}

/// Returns the URL that offers the candidate's side of the interview at [`partner_url`].
#[must_use]
pub fn candidate_url(problem: &str, minutes: u16, level: Level) -> String {
    format!("{}&level={}&view=candidate", interview_url(problem, minutes), level.label())
}
