//! Parses access traces: text files with one key per line.
//!
//! A key is any text without whitespace or commas, such as a block number or a URL. Blank lines and
//! lines that start with `#` are skipped. A file with several columns needs a [`Layout`]. Keys
//! are numbered from 0 in order of first appearance.

use std::collections::BTreeMap;

/// The maximum number of requests in a trace.
pub const MAX_REQUESTS: usize = 2_000_000;

/// What some editors put at the start of a UTF-8 file.
const BYTE_ORDER_MARK: char = '\u{feff}';

/// The separators of a table. Semicolons come before commas, which such a table uses in numbers.
const TABLE_SEPARATORS: &[char] = &['\t', ';', ','];
/// The separators that reveal a second column in a list of keys. A URL can have semicolons.
const LIST_SEPARATORS: &[char] = &['\t', ','];

/// Why a trace can't be read. Lines are numbered from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TraceError {
    /// The trace has no keys.
    #[error("the trace has no keys; put one key on each line")]
    Empty,
    /// This line has control characters or invalid UTF-8.
    #[error("line {0}: the key isn’t UTF-8 text; if the file is compressed, decompress it first")]
    Binary(usize),
    /// This line has more than one field.
    #[error("line {0} has several columns; choose the one with the key")]
    ExtraField(usize),
    /// This line has too few fields.
    #[error("line {0} doesn’t have the key’s column")]
    MissingField(usize),
    /// This line exceeds [`MAX_REQUESTS`].
    #[error("line {0}: a trace can have at most {MAX_REQUESTS} requests; shorten the file")]
    TooLong(usize),
}

/// Where the keys are in a file with several columns.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Layout {
    /// The index of the key's column, or `None` if there must be only one.
    pub column: Option<usize>,
    /// Whether the first row names the columns.
    pub has_header: bool,
}

/// Returns a line without its padding, unless it's blank or a comment.
fn content(line: &str) -> Option<&str> {
    let content = line.trim_start_matches(BYTE_ORDER_MARK).trim();
    (!content.is_empty() && !content.starts_with('#')).then_some(content)
}

/// Returns whether a character shows that a file isn't UTF-8 text.
fn is_binary(character: char) -> bool {
    (character.is_control() && character != '\t') || character == char::REPLACEMENT_CHARACTER
}

/// What separates a line's fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Separator {
    /// Any amount of whitespace.
    Whitespace,
    Character(char),
}

impl Separator {
    /// Finds the first of `candidates` that a line contains, or else falls back to whitespace.
    fn detect(line: &str, candidates: &[char]) -> Self {
        let found = candidates.iter().copied().find(|&candidate| line.contains(candidate));
        found.map_or(Self::Whitespace, Self::Character)
    }

    fn matches(self, character: char) -> bool {
        match self {
            Self::Whitespace => character.is_whitespace(),
            Self::Character(separator) => character == separator,
        }
    }
}

/// Splits a line at a separator, except within double quotes.
fn fields(line: &str, separator: Separator) -> impl Iterator<Item = &str> {
    let mut is_quoted = false;
    let fields = line.split(move |character: char| {
        is_quoted ^= character == '"';
        !is_quoted && separator.matches(character)
    });
    fields
        .filter(move |field| separator != Separator::Whitespace || !field.is_empty())
        .map(|field| field.trim().trim_matches('"'))
}

/// Returns the fields of a file's first row.
#[must_use]
pub fn first_row(text: &str) -> Vec<&str> {
    let Some(line) = text.lines().find_map(content) else { return Vec::new() };
    fields(line, Separator::detect(line, TABLE_SEPARATORS)).collect()
}

/// An incremental parser, for callers that need to yield between lines.
#[derive(Debug, Default)]
pub struct Parser<'a> {
    layout: Layout,
    /// A table's separator, once its first row has been read.
    separator: Option<Separator>,
    /// The number of each distinct key.
    ids: BTreeMap<&'a str, u64>,
    keys: Vec<u64>,
    /// The number of lines read so far.
    line: usize,
}

impl<'a> Parser<'a> {
    /// Starts a file with this layout.
    #[must_use]
    pub fn new(layout: Layout) -> Self {
        Self { layout, ..Self::default() }
    }

    /// Parses the next line.
    ///
    /// # Errors
    ///
    /// Fails if the line doesn't fit the layout, or the trace is too long.
    pub fn push(&mut self, line: &'a str) -> Result<(), TraceError> {
        self.line += 1;
        let Some(row) = content(line) else { return Ok(()) };
        if row.contains(is_binary) {
            return Err(TraceError::Binary(self.line));
        }

        let separator = match self.layout.column {
            Some(_) => {
                *self.separator.get_or_insert_with(|| Separator::detect(row, TABLE_SEPARATORS))
            }
            None => Separator::detect(row, LIST_SEPARATORS),
        };
        if self.layout.has_header {
            self.layout.has_header = false;
            return Ok(());
        }

        let mut fields = fields(row, separator);
        let column = self.layout.column.unwrap_or(0);
        let key = fields.nth(column).ok_or(TraceError::MissingField(self.line))?;
        if self.layout.column.is_none() && fields.next().is_some() {
            return Err(TraceError::ExtraField(self.line));
        }

        if self.keys.len() == MAX_REQUESTS {
            return Err(TraceError::TooLong(self.line));
        }
        let next_id = self.ids.len() as u64;
        let id = *self.ids.entry(key).or_insert(next_id);
        self.keys.push(id);
        Ok(())
    }

    /// Returns the key of each request.
    ///
    /// # Errors
    ///
    /// Fails if there were none.
    pub fn finish(self) -> Result<Vec<u64>, TraceError> {
        if self.keys.is_empty() {
            return Err(TraceError::Empty);
        }
        Ok(self.keys)
    }
}

/// Returns the key of each request in a trace.
///
/// # Errors
///
/// Fails at the first malformed line, or if the trace is empty.
pub fn parse(text: &str, layout: Layout) -> Result<Vec<u64>, TraceError> {
    let mut parser = Parser::new(layout);
    text.lines().try_for_each(|line| parser.push(line))?;
    parser.finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> Result<Vec<u64>, TraceError> {
        super::parse(text, Layout::default())
    }

    #[test]
    fn a_layout_picks_the_key_from_any_common_table() {
        let layout = Layout { column: Some(1), has_header: true };
        for text in [
            "t,key\n1,\"a,b\"\n2,c\n3,\"a,b\"",
            "t\tkey\n1\ta b\n2\tc\n3\ta b",
            "t;key\n1,5;a\n2;c\n3,7;a",
            "t  key\n1  a\n2 c\n3 a",
        ] {
            assert_eq!(first_row(text), ["t", "key"], "{text}");
            assert_eq!(super::parse(text, layout), Ok(vec![0, 1, 0]), "{text}");
        }

        assert_eq!(super::parse("t,key\n1", layout), Err(TraceError::MissingField(2)));
    }

    #[test]
    fn keys_are_numbered_by_first_appearance() {
        assert_eq!(parse("\u{feff}/a\r\n# note\n\n 42 \n/a"), Ok(vec![0, 1, 0]));
    }

    #[test]
    fn errors_name_the_line() {
        assert_eq!(parse("# note\n"), Err(TraceError::Empty));
        assert_eq!(parse("1\n\n2,GET"), Err(TraceError::ExtraField(3)));
        assert_eq!(parse("\u{1f}\u{fffd} x"), Err(TraceError::Binary(1)));

        let long = "1\n".repeat(MAX_REQUESTS + 1);
        assert_eq!(parse(&long), Err(TraceError::TooLong(MAX_REQUESTS + 1)));
    }
}
