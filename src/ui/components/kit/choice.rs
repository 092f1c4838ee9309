//! The mark on an answer to a question (`style/kit/choice.css`).

/// The attribute of a `.choice` that holds its mark.
pub const MARK_ATTR: &str = "data-mark";

/// Returns the mark of a choice once its question is over. A wrong choice that the reader didn't
/// make has none.
#[must_use]
pub const fn mark(is_right: bool, is_chosen: bool) -> Option<&'static str> {
    match (is_right, is_chosen) {
        (true, _) => Some("right"),
        (false, true) => Some("wrong"),
        (false, false) => None,
    }
}
