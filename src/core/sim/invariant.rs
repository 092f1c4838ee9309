//! Invariants, and what a run shows about each one.

use hb_theory::time::Micros;
use serde::Serialize;

/// An invariant and the function that checks it.
#[derive(Clone, Copy, Debug)]
pub struct Property<W> {
    /// The identifier used in tests, such as `no-lost-update`.
    pub id: &'static str,
    /// The display name.
    pub name: &'static str,
    /// A one-sentence statement of the invariant.
    pub description: &'static str,
    /// Checks the invariant. It isn't called again after the first violation.
    pub check: fn(&W) -> Result<(), Violation>,
    /// When [`Self::check`] is called.
    pub timing: CheckTiming,
    /// Given the initial world, returns whether the invariant means anything with its settings.
    pub applies: fn(&W) -> bool,
    /// Returns whether something has happened that puts the invariant to the test. It's called
    /// with each check, until it first returns `true`.
    pub is_tested: fn(&W) -> bool,
    /// One sentence that says what a run needs in order to test the invariant.
    pub untested_reason: &'static str,
}

/// When an invariant is checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckTiming {
    /// After each event.
    EveryEvent,
    /// Once, when the run is over. A run that reaches the event limit is never checked.
    EndOfRun,
}

impl<W> Property<W> {
    /// Creates an invariant that always fails until a check is set. By default, it applies to all
    /// settings, and any event tests it.
    pub const fn new(id: &'static str, name: &'static str) -> Self {
        Self {
            id,
            name,
            description: "",
            check: |_| violated("this invariant has no check"),
            timing: CheckTiming::EveryEvent,
            applies: |_| true,
            is_tested: |_| true,
            untested_reason: "The run hasn’t gotten that far.",
        }
    }

    /// Sets the statement of the invariant.
    #[must_use]
    pub const fn description(self, description: &'static str) -> Self {
        Self { description, ..self }
    }

    /// Sets a check that runs after every event.
    #[must_use]
    pub const fn check(self, check: fn(&W) -> Result<(), Violation>) -> Self {
        Self { check, timing: CheckTiming::EveryEvent, ..self }
    }

    /// Sets a check that runs only when the run is over, such as one that compares what a client
    /// was told with what took effect. It replaces [`Self::check()`].
    #[must_use]
    pub const fn check_at_end(self, check: fn(&W) -> Result<(), Violation>) -> Self {
        Self { check, timing: CheckTiming::EndOfRun, ..self }
    }

    /// Limits the invariant to some settings. With the others, it is neither checked nor shown.
    #[must_use]
    pub const fn applies_when(self, applies: fn(&W) -> bool) -> Self {
        Self { applies, ..self }
    }

    /// Keeps the invariant from being reported as holding until `is_tested` has been true. Until
    /// then, the reader sees `untested_reason`, such as “No read has finished.”
    #[must_use]
    pub const fn tested_when(
        self,
        is_tested: fn(&W) -> bool,
        untested_reason: &'static str,
    ) -> Self {
        Self { is_tested, untested_reason, ..self }
    }
}

/// The result of checking one invariant over a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Verdict {
    /// The invariant's ID.
    pub id: &'static str,
    /// The invariant's display name.
    pub name: &'static str,
    /// The statement of the invariant.
    pub description: &'static str,
    /// Whether the invariant means anything with the run's settings.
    pub applies: bool,
    /// When the run first tested the invariant, if it did.
    pub tested_at: Option<Micros>,
    /// See [`Property::untested_reason`].
    pub untested_reason: &'static str,
    /// The first violation and its time, if there was one.
    pub violation: Option<(Micros, Violation)>,
}

impl Verdict {
    /// Creates the verdict for a run that begins in `start`.
    pub(crate) fn new<W>(property: &Property<W>, start: &W) -> Self {
        Self {
            id: property.id,
            name: property.name,
            description: property.description,
            applies: (property.applies)(start),
            tested_at: None,
            untested_reason: property.untested_reason,
            violation: None,
        }
    }

    /// Checks `world`, which is the run's state at time `at`.
    pub(crate) fn update<W>(&mut self, property: &Property<W>, world: &W, at: Micros) {
        if !self.applies || self.violation.is_some() {
            return;
        }

        self.violation = (property.check)(world).err().map(|violation| (at, violation));
        if self.tested_at.is_none() && (property.is_tested)(world) {
            self.tested_at = Some(at);
        }
    }

    /// Returns the violation if it occurred at or before `at`.
    pub fn violation_by(&self, at: Micros) -> Option<&Violation> {
        self.violation.as_ref().filter(|(time, _)| *time <= at).map(|(_, violation)| violation)
    }

    /// Returns what the run has shown by time `at`.
    pub fn status_at(&self, at: Micros) -> InvariantStatus {
        if !self.applies {
            InvariantStatus::NotApplicable
        } else if self.violation_by(at).is_some() {
            InvariantStatus::Violated
        } else if self.tested_at.is_some_and(|time| time <= at) {
            InvariantStatus::Holds
        } else {
            InvariantStatus::NotTested
        }
    }
}

/// What a run has shown about an invariant so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InvariantStatus {
    /// It means nothing with these settings.
    NotApplicable,
    /// Nothing has happened that could have violated it.
    NotTested,
    /// It was tested, and has passed every check.
    Holds,
    /// It has failed a check.
    Violated,
}

impl InvariantStatus {
    /// Returns the words that follow the invariant's name.
    pub const fn label(self) -> &'static str {
        match self {
            Self::NotApplicable => "doesn’t apply",
            Self::NotTested => "not tested",
            Self::Holds => "holds",
            Self::Violated => "violated",
        }
    }
}

/// A violation of an invariant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Violation {
    /// One sentence explaining what happened and why it violates the invariant.
    pub sentence: String,
    /// The entries involved, in the world's own numbering.
    pub entries: Vec<u32>,
}

/// Returns a failed check result that refers to no particular entries.
///
/// # Errors
/// Always returns a violation with this description.
pub fn violated(description: impl Into<String>) -> Result<(), Violation> {
    Err(Violation { sentence: description.into(), entries: Vec::new() })
}

#[cfg(test)]
mod tests {
    use super::InvariantStatus::{Holds, NotApplicable, NotTested, Violated};
    use super::*;

    /// An invariant of a world that is only a number of leaders.
    const ONE_LEADER: Property<u8> = Property::<u8>::new("one-leader", "At most one leader")
        .check(|leaders| if *leaders > 1 { violated("two leaders") } else { Ok(()) })
        .tested_when(|leaders| *leaders > 0, "Nobody has led.");

    fn statuses(property: &Property<u8>, worlds: &[u8]) -> Vec<InvariantStatus> {
        let times = || (0..worlds.len() as u64).map(Micros);
        let mut verdict = Verdict::new(property, &0);
        for (at, world) in times().zip(worlds) {
            verdict.update(property, world, at);
        }
        times().map(|at| verdict.status_at(at)).collect()
    }

    #[test]
    fn holds_only_between_its_first_test_and_its_first_violation() {
        let expected = [NotTested, Holds, Holds, Violated, Violated];
        assert_eq!(statuses(&ONE_LEADER, &[0, 1, 0, 2, 1]), expected);
    }

    #[test]
    fn is_not_checked_where_it_does_not_apply() {
        assert_eq!(statuses(&ONE_LEADER.applies_when(|_| false), &[1, 2]), [NotApplicable; 2]);
    }
}
