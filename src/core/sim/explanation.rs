//! What a lab says about one moment of a run.

/// The one account of a moment, from which the headline, the scene's callout, and the scene's text
/// equivalent all come.
///
/// A lab words it from a typed outcome, and names a cause only if its model recorded that cause.
/// `docs/explanations.md` is the guide.
#[derive(Clone, Debug, PartialEq, Eq)]
#[must_use]
pub struct Explanation {
    /// One or two sentences that give the result so far, and then its cause. The scene's text
    /// equivalent starts with them.
    pub headline: String,
    /// The same outcome in a sentence that is short enough for a phone's scene, if it needs one.
    pub callout: Option<String>,
    /// The IDs of the invariants whose violation the headline describes. If none of them has been
    /// violated, the page reports any other violation separately.
    pub violations: &'static [&'static str],
}

impl Explanation {
    /// Creates an explanation that has no callout and describes no violation.
    pub fn new(headline: impl Into<String>) -> Self {
        Self { headline: headline.into(), callout: None, violations: &[] }
    }

    /// Adds the scene's callout.
    pub fn with_callout(self, callout: impl Into<String>) -> Self {
        Self { callout: Some(callout.into()), ..self }
    }

    /// Marks the headline as describing a violation of at least one of these invariants.
    pub fn violating(self, violations: &'static [&'static str]) -> Self {
        Self { violations, ..self }
    }
}
