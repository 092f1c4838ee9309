//! The syntax that meeting links and course links share: `2/…/name=value/name=a,b/end`.
//!
//! The first number is the format version. The trailing `end` distinguishes a complete link from a
//! truncated one. In free text, a space is `.` and anything else but a lowercase letter or a digit
//! is `_` and two hex digits per byte, since reading a link undoes percent escapes and capitals.

use std::fmt::Display;
use std::str::Split;

use percent_encoding::percent_decode_str;

use crate::document::hash;
use crate::document::limits::{is_url_text, is_valid_id};

/// The link format version. Increment it when an older release would misread new links.
const VERSION: u64 = 2;
/// The maximum number of characters of invalid input quoted in a warning.
const MAX_QUOTED_CHARS: usize = 40;
/// The maximum number of assignments, of weeks, and of agenda items that a link can list.
pub const MAX_LISTED: usize = 60;
/// Keeps six hex digits of a hash.
const SHORT_ID_MASK: u64 = 0xff_ffff;

/// A link that is being written. Fields with no value are left out.
#[derive(Debug, Default)]
pub struct Fields(String);

impl Fields {
    /// Adds a value that needs no escaping.
    pub fn add(&mut self, name: &str, value: &str) {
        if !value.is_empty() {
            self.0 += &format!("/{name}={value}");
        }
    }

    /// Adds a list of values that need no escaping.
    pub fn add_list(&mut self, name: &str, items: impl IntoIterator<Item = impl Display>) {
        let items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
        self.add(name, &items.join(","));
    }

    /// Adds `fields` after a field that says what they apply to, unless they are empty.
    pub fn add_group(&mut self, name: &str, value: &str, fields: &Self) {
        if !fields.0.is_empty() {
            self.add(name, value);
            self.0 += &fields.0;
        }
    }

    /// Returns the whole link. `subject` is what comes between the version and the fields.
    pub fn finish(self, subject: &str) -> String {
        format!("{VERSION}/{subject}{}/end", self.0)
    }
}

/// The parts of a link after its version. There are none if it doesn't start with a version.
pub struct Parts<'a> {
    /// The link's format, or 0 if it names none.
    pub version: u64,
    rest: Split<'a, char>,
}

impl<'a> Iterator for Parts<'a> {
    type Item = &'a str;

    fn next(&mut self) -> Option<&'a str> {
        self.rest.next().filter(|_| self.version > 0)
    }
}

/// Splits a link into its parts.
///
/// # Errors
/// Returns a message for the reader if the link is from a newer release.
pub fn parts(text: &str) -> Result<Parts<'_>, String> {
    let mut rest = text.split('/');
    let version = rest.next().and_then(|version| version.parse().ok()).unwrap_or(0);
    if version > VERSION {
        let advice = "Reload the page and open it again.";
        return Err(format!("This link was created by a newer version of the book. {advice}"));
    }
    Ok(Parts { version, rest })
}

/// What was wrong with a link's fields.
#[derive(Debug)]
pub struct Damage {
    /// A message for each invalid field.
    pub warnings: Vec<String>,
    /// Whether the link stopped before its `end`.
    pub is_truncated: bool,
}

/// Passes each field's name and value to `read`, which returns whether they are valid.
pub fn read_fields<'a>(
    parts: impl Iterator<Item = &'a str>,
    mut read: impl FnMut(&str, &str) -> bool,
) -> Damage {
    let mut warnings = Vec::new();
    let mut is_valid = true;
    for part in parts {
        // Ignore any parameters that an app has appended.
        if part.split(';').next() == Some("end") {
            return Damage { warnings, is_truncated: false };
        }

        is_valid = part.split_once('=').is_some_and(|(name, value)| read(name, value));
        if !is_valid {
            let part: String = part.chars().take(MAX_QUOTED_CHARS).collect();
            warnings.push(format!("Ignored “{part}” because it isn’t valid here."));
        }
    }

    // The field that was cut off doesn't need its own warning.
    if !is_valid {
        warnings.pop();
    }
    Damage { warnings, is_truncated: true }
}

/// Stores the value of a field that a link can have only once. Returns `false`, and changes
/// nothing, if the value couldn't be parsed or the field already differs from its default.
pub fn store<T: Default + PartialEq>(field: &mut T, parsed: Option<T>) -> bool {
    let Some(value) = parsed else { return false };
    if *field != T::default() {
        return false;
    }

    *field = value;
    true
}

/// Appends the items that could be parsed, skipping duplicates. Returns `false` if any couldn't
/// be, or exceeds `limit`.
pub fn append<T: PartialEq>(
    list: &mut Vec<T>,
    parsed: impl IntoIterator<Item = Option<T>>,
    limit: usize,
) -> bool {
    let mut all_added = true;
    for item in parsed {
        match item {
            Some(item) if list.contains(&item) => {}
            Some(item) if list.len() < limit => list.push(item),
            _ => all_added = false,
        }
    }
    all_added
}

/// Returns `text` if it can be the ID of something in the book.
pub fn parse_id(text: &str) -> Option<String> {
    (is_valid_id(text) && !text.contains('/')).then(|| text.to_owned())
}

/// Returns an ID that is short enough for a link, such as `5f3a9c`, from any bytes.
#[must_use]
pub fn short_id(bytes: &[u8]) -> String {
    format!("{:06x}", hash(bytes) & SHORT_ID_MASK)
}

/// Escapes free text.
pub fn escape(text: &str) -> String {
    let escape_byte = |byte: u8| match byte {
        b' ' => ".".to_owned(),
        b'a'..=b'z' | b'0'..=b'9' => char::from(byte).to_string(),
        _ => format!("_{byte:02x}"),
    };

    // Three periods in a row would be read as an ellipsis, which marks a truncated link.
    text.bytes().map(escape_byte).collect::<String>().replace("..", "._20")
}

/// Decodes text from a URL, in which a space may be `+`. Invalid escapes stay as they are.
pub fn url_decode(text: &str) -> String {
    percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned()
}

/// Reverses [`escape`].
pub fn unescape(text: &str) -> Option<String> {
    is_url_text(text).then(|| url_decode(&text.replace('_', "%").replace('.', "+")))
}
