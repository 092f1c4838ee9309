//! The words for each outcome.

use hb_sim::Explanation;

use super::invariants::AT_MOST_ONCE;
use super::outcome::Outcome;
use super::protocol::MAX_ATTEMPTS;

impl Outcome {
    /// Returns the headline, and a callout if something went wrong.
    pub fn explain(self) -> Explanation {
        match self {
            Self::Unanswered => Explanation::new("Ana has no reply yet."),
            Self::Answered => Explanation::new("Ana got a reply, and Server A did the work once."),
            Self::GaveUp => Explanation::new(format!("Ana gave up after {MAX_ATTEMPTS} timeouts."))
                .with_callout("Ana can’t tell whether the work was done."),
            Self::Repeated { executions } => {
                Explanation::new(format!("Server A did the same work {executions} times."))
                    .with_callout("Server A treats every ping as a new request.")
                    .violating(&[AT_MOST_ONCE])
            }
        }
    }
}
