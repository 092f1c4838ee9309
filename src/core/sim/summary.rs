//! The user-facing summary of a run at a given time: its status and any violation.

use super::history::DynHistory;
use super::invariant::Verdict;
use super::lab::Lab;
use super::prose::as_sentence;
use hb_theory::time::Micros;

/// A summary of a run up to a given time.
///
/// It reports a violation if and only if one of the lab's headline invariants has been violated by
/// then.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RunSummary {
    /// One sentence describing the violation, or `None` if there is none.
    pub violation: Option<String>,
    /// One sentence describing the current status, or `None` if the violation covers it.
    pub status: Option<String>,
}

impl RunSummary {
    /// Summarizes a run of `lab` up to time `at`.
    pub fn at(lab: &Lab, history: &dyn DynHistory, at: Micros) -> Self {
        let is_reported = |verdict: &&Verdict| {
            lab.is_headline_invariant(verdict.id) && verdict.violation_by(at).is_some()
        };
        let violated: Vec<&Verdict> = history.verdicts().iter().filter(is_reported).collect();
        let explanation = history.explain(at);
        let explained = explanation.as_ref().map_or(&[][..], |explanation| explanation.violations);
        let outcome = explanation.map(|explanation| explanation.headline);

        let violations = violated.iter().filter_map(|verdict| verdict.violation.as_ref());
        let Some((time, earliest)) = violations.min_by_key(|(time, _)| *time) else {
            let status = outcome.or_else(|| describe_latest_event(history, at));
            return Self { violation: None, status };
        };

        // An outcome that explains a violation replaces the violation's own description. The line
        // has room for one violation, and the list of invariants shows the others.
        if violated.iter().any(|verdict| explained.contains(&verdict.id)) {
            return Self { violation: outcome, status: None };
        }

        let description = earliest.sentence.trim_end_matches('.');
        Self { violation: Some(format!("At {}: {description}.", time.rounded())), status: outcome }
    }
}

/// Describes the last event at or before `at` in a sentence, if there is one.
fn describe_latest_event(history: &dyn DynHistory, at: Micros) -> Option<String> {
    let latest = history.count_until(at).checked_sub(1)?;
    Some(as_sentence(&history.describe(latest)?))
}
