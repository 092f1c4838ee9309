//! URLs of the design challenges, the sandbox, and the coding exercises, relative to the site root.

use crate::dom::{browser, url_codec};

/// The ID of the sandbox, which shares a namespace with the challenges.
pub const SANDBOX: &str = "sandbox";
/// The query parameter that holds the key of a meeting whose designs are to be compared.
pub const MEETING_PARAM: &str = "meeting";

/// A design that a mock interview keeps apart from the reader's own. The page passes it to the editor,
/// which is in another bundle, in the `data-draft`, `data-stages`, and `data-final` attributes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Draft {
    /// The key of the saved design.
    pub design: String,
    /// The key of the passed stages.
    pub stages: String,
    /// Whether the interview is over, so that the design is graded right away and nothing is saved.
    pub is_final: bool,
}

impl Draft {
    /// Returns the draft that the page's editor is for, if any.
    #[must_use]
    pub fn on_page() -> Option<Self> {
        let element = browser::query_all("[data-draft]").pop()?;
        Some(Self {
            design: element.get_attribute("data-draft")?,
            stages: element.get_attribute("data-stages")?,
            is_final: element.has_attribute("data-final"),
        })
    }
}

/// Returns the URL of a challenge or the sandbox.
#[must_use]
pub fn design_url(id: &str) -> String {
    format!("design/{id}/")
}

/// Returns the URL of a coding exercise.
#[must_use]
pub fn exercise_url(id: &str) -> String {
    format!("code/{id}/")
}

/// Returns the URL that opens a design's payload in the sandbox.
#[must_use]
pub fn sandbox_url(payload: &str) -> String {
    url_codec::path_with_payload(&design_url(SANDBOX), payload)
}

/// Returns the URL that compares the designs sent for the meeting with this key.
#[must_use]
pub fn comparison_url(id: &str, meeting: &str) -> String {
    format!("{}?{MEETING_PARAM}={meeting}", design_url(id))
}
