//! Parses traces from TLC, the TLA+ model checker. The specification must have ShiViz variables:
//! each state records the host that took the step and that host's clock.

use super::extract;
use super::layout::{Extracted, Layout};
use super::regex::{Budget, Regex};

/// Matches one state of a trace. The action is the event, and the variables may appear in any
/// order.
const STATE_PATTERN: &str = concat!(
    r"^State \d+: <(?<event>\w+).*\n",
    r#"(?:/\\ Host = "?(?<host>[^"\n]+).*\n"#,
    r#"|/\\ Clock = "(?<clock>\{.*\})".*\n"#,
    r"|[ /].*\n)*",
);

/// Extracts the events of a TLC trace, or returns `None` if the text is not one.
pub(super) fn events(text: &str, budget: &mut Budget) -> Option<(Layout, Extracted)> {
    let regex = Regex::new(STATE_PATTERN).ok()?;
    let (layout, mut extracted) = extract::events(text, &regex, budget).ok()??;
    let note = "Parsed as a TLC trace: each state with a Host and a Clock is an event.";
    extracted.notes.push(note.to_owned());
    Some((layout, extracted))
}
