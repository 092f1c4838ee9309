//! Formats counts for readers.

/// Formats a number with thousands separators: `1,000,000`.
pub fn format_thousands(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// Formats a count with a noun whose plural ends in “s”: `1 replica`, or `2,000 replicas`.
pub fn count_of(count: u64, noun: &str) -> String {
    let suffix = if count == 1 { "" } else { "s" };
    format!("{} {noun}{suffix}", format_thousands(count))
}

/// Like [`count_of`], for the length of a collection.
pub fn count(length: usize, noun: &str) -> String {
    count_of(length as u64, noun)
}
