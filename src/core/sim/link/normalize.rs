//! Undoes what chat apps, email clients, and Markdown do to links.
//!
//! Every fragment the book generates (runs, meetings, data transfers, and anchors) is read through
//! [`normalize`]. It drops only text that can't be ours. Anything else reaches the fragment's
//! parser, which reports it.

use super::note::is_bidi_control;
use super::unescape;

/// The maximum number of layers of escaping to remove.
const MAX_LAYERS: usize = 4;

/// Line breaks, invisible break hints, and Markdown escapes. They can land inside a percent escape,
/// so they are removed before decoding, both raw and as the browser encodes them.
const INSERTIONS: [&str; 13] = [
    "\r",
    "%0D",
    "\n",
    "%0A",
    "\u{ad}",
    "%C2%AD",
    "\u{200b}",
    "%E2%80%8B",
    "\u{2060}",
    "%E2%81%A0",
    "\u{feff}",
    "%EF%BB%BF",
    "\\",
];

/// The HTML entities that can appear in a copied link, and their characters.
const HTML_ENTITIES: [(&str, &str); 9] = [
    ("&amp;", "&"),
    ("&gt;", ">"),
    ("&quot;", "\""),
    ("&#47;", "/"),
    ("&#x2F;", "/"),
    ("&#59;", ";"),
    ("&#x3B;", ";"),
    ("&#61;", "="),
    ("&#x3D;", "="),
];

/// Text that ends a link: Markdown's `[url](url)`, Slack's `<url|label>`, and a text fragment.
const TERMINATORS: [&str; 3] = ["](", "|", ":~:"];

/// Returns a URL fragment as the book generated it, without the `#`, as far as it can be recovered.
pub fn normalize(fragment: &str) -> String {
    let mut text = fragment.to_owned();
    for _ in 0..MAX_LAYERS {
        text = strip_markup(&text);
        // A note is free text with its own layer of escaping, which must stay.
        if let Some((before, rest)) = text.split_once(";note=") {
            let (note, after) = rest.split_at(rest.find(';').unwrap_or(rest.len()));
            let before = normalize_fields(before);
            let after = normalize_fields(after);
            return format!("{before};note={}{after}", normalize_note(note));
        }
        text = unescape(&text);
    }
    normalize_fields(&text)
}

/// Returns the normalized run link in a URL or in a fragment that includes its `#`.
pub fn from_url(url: &str) -> Option<String> {
    let mut separators = ["#", "%23", "%2523"].into_iter();
    let (_, fragment) = separators.find_map(|separator| url.split_once(separator))?;
    normalize(fragment).strip_prefix("run=").map(str::to_owned)
}

/// Removes every layer of percent-encoding.
pub fn unescape_all(text: &str) -> String {
    (0..MAX_LAYERS).fold(text.to_owned(), |text, _| unescape(&text))
}

/// Removes what was inserted into the link or appended to it, and decodes HTML entities.
fn strip_markup(text: &str) -> String {
    let mut text = text.to_owned();
    for insertion in INSERTIONS {
        text = text.replace(insertion, "");
    }
    for (entity, character) in HTML_ENTITIES {
        while text.contains(entity) {
            text = text.replace(entity, character);
        }
    }

    let ends = TERMINATORS.into_iter().filter_map(|end| text.find(end));
    text.truncate(ends.min().unwrap_or(text.len()));
    strip_tracking(&text)
}

/// Removes parameters such as `?utm_source=chat`, which some apps append even after a fragment.
fn strip_tracking(mut text: &str) -> String {
    let is_tracking = |key: &str| {
        ["utm_", "mc_", "_"].iter().any(|prefix| key.starts_with(prefix))
            || key.ends_with("clid")
            || ["igshid", "ref", "si", "trk"].contains(&key)
    };

    while let Some((link, parameter)) = text.rsplit_once(['?', '&'])
        && let Some((key, value)) = parameter.split_once('=')
        && is_tracking(key)
        && !value.contains(';')
    {
        text = link;
    }
    text.to_owned()
}

/// Normalizes text that has no note, and so no whitespace or escapes of its own.
fn normalize_fields(text: &str) -> String {
    // `> ` starts a quoted line in an email.
    let mut text = strip_markup(&unescape_all(text)).replace("> ", "");
    text.retain(|c| !is_invisible_formatting(c));
    let text = rejoin(&text).replace("...", "…");
    let text = text.trim_start_matches('#');

    // Base64 is case-sensitive and can end in punctuation.
    if text.starts_with("with=") {
        return text.to_owned();
    }

    // An ellipsis stays, because it means that the value before it was cut off, unless the link is
    // visibly complete.
    text.replace("at=end…", "at=end")
        .replace("/end…", "/end")
        .trim_end_matches(|c: char| !c.is_alphanumeric() && !c.is_control() && !"=%…".contains(c))
        .replace(['?', '&', '#'], ";")
        .replace(['\u{2010}', '\u{2011}', '–'], "-")
        .to_ascii_lowercase()
}

/// Returns whether `c` is a zero-width joiner or non-joiner, or controls the direction of text.
fn is_invisible_formatting(c: char) -> bool {
    matches!(c, '\u{200c}' | '\u{200d}') || is_bidi_control(c)
}

/// Removes the whitespace left by line wrapping. A number after the last value may not belong to
/// the link, so `seed=7 2` is left for the parser to report.
fn rejoin(text: &str) -> String {
    let join = |text: &str| text.replace(char::is_whitespace, "");
    let (fields, last) = text.split_at(text.rfind(['=', '/']).unwrap_or(text.len()));
    let is_number = |word: &str| word.starts_with(|c: char| c.is_ascii_digit());
    if fields.contains([';', '&']) && last.split_whitespace().skip(1).any(is_number) {
        join(fields) + last
    } else {
        join(text)
    }
}

/// Removes the layers added by apps that escape `%` but not the separators.
fn normalize_note(note: &str) -> String {
    let mut note = note.to_owned();
    for _ in 0..MAX_LAYERS {
        if note.split('%').skip(1).all(is_escaped_twice) {
            note = unescape(&note);
        }
    }
    note
}

/// Returns whether the text after a `%` completes an escape of an escape, as in `%2520`.
fn is_escaped_twice(after_percent: &str) -> bool {
    match after_percent.as_bytes() {
        [b'2', b'5', high, low, ..] => high.is_ascii_hexdigit() && low.is_ascii_hexdigit(),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::link::decode;
    use crate::protocol::sample::LAB;

    #[test]
    fn keeps_control_characters_for_the_parser_to_report() {
        let link = from_url("#run=%00").unwrap();
        let notices = decode(&LAB, &link).notices;
        assert!(notices[0].0.starts_with("The link is for"), "{notices:?}");
    }
}
