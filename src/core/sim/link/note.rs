//! User notes in links, which are percent-encoded and displayed as plain text.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use super::notices::Notices;
use super::unescape;

/// The maximum note length in characters.
pub const MAX_NOTE_LEN: usize = 200;

const KEY: &str = "note=";

/// Makes a note safe to display by removing control and bidirectional formatting characters and
/// truncating it to [`MAX_NOTE_LEN`] characters.
pub fn sanitize_note(text: &str) -> String {
    let cleaned: String = text
        .chars()
        .filter(|c| !is_bidi_control(*c))
        .map(|c| if c.is_control() { ' ' } else { c })
        .collect();
    let cleaned: String = cleaned.trim().chars().take(MAX_NOTE_LEN).collect();
    cleaned.trim_end().to_owned()
}

/// Returns whether `c` is an invisible character that controls the direction of text. These are
/// the characters with Unicode's `Bidi_Control` property (UAX #9, section 2).
pub(super) fn is_bidi_control(c: char) -> bool {
    matches!(
        c,
        '\u{61c}' | '\u{200e}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}'
    )
}

/// Percent-encodes every byte except letters, digits, and `-._~` (RFC 3986, section 2.3), so a note
/// can't contain a separator.
pub(super) fn escape(note: &str) -> String {
    const RESERVED: &AsciiSet =
        &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

    // Once escaped, `a%20b` looks like `a b` escaped twice. A trailing space, which decoding trims,
    // shows how many layers there are.
    let marker = if note.contains('%') { "%20" } else { "" };
    format!("{}{marker}", utf8_percent_encode(note, RESERVED))
}

/// Splits a link into its unescaped remainder and its note, which is empty if it has none.
///
/// The note is extracted before unescaping because it may contain an escaped `;`. If an application
/// has escaped the whole link, that layer is removed first.
pub(super) fn split(text: &str, notices: &mut Notices) -> (String, String) {
    let fully_escaped = !text.contains(';') && text.to_ascii_lowercase().contains("%3b");
    let text = if fully_escaped { unescape(text) } else { text.to_owned() };

    let is_note = |part: &&str| part.trim_start().starts_with(KEY);
    let (notes, rest): (Vec<&str>, Vec<&str>) = text.split(';').partition(is_note);
    let note = notes
        .first()
        .and_then(|part| part.trim_start().strip_prefix(KEY))
        .map(unescape)
        .unwrap_or_default();

    if notes.len() > 1 {
        notices.push("“note” appears more than once; using the first value.".to_owned());
    }
    if note.trim().chars().count() > MAX_NOTE_LEN {
        notices
            .push(format!("The note is longer than {MAX_NOTE_LEN} characters and was truncated."));
    }

    let rest = rest.join(";");
    let rest = if fully_escaped { rest } else { unescape(&rest) };
    (rest, sanitize_note(&note))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn removes_every_bidi_control() {
        let marks = "\u{61c}\u{200e}\u{200f}";
        let embeddings_and_overrides = "\u{202a}\u{202b}\u{202c}\u{202d}\u{202e}";
        let isolates = "\u{2066}\u{2067}\u{2068}\u{2069}";

        for controls in [marks, embeddings_and_overrides, isolates] {
            assert_eq!(sanitize_note(&format!("a{controls}b")), "ab");
        }
    }

    #[test]
    fn keeps_right_to_left_text() {
        assert_eq!(sanitize_note("مرحبا"), "مرحبا");
    }
}
