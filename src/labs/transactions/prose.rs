//! Phrases that several labs share.

/// Formats a count of two or more, such as `twice` or `3 times`.
pub fn times(count: u32) -> String {
    if count == 2 { "twice".to_owned() } else { format!("{count} times") }
}
