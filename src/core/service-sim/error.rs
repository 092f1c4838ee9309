//! Validation errors, and the checks that produce them.

use std::{fmt, ops::RangeInclusive};

use hb_theory::Micros;

/// A problem with a design, workload, or fault.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub struct Error {
    /// The line, counting from 1, if the input was a file.
    pub line: Option<usize>,
    /// The path of the field, such as `design.services[0].workers`. Empty for a syntax error.
    pub field: String,
    /// What is wrong, and what to do about it.
    pub message: String,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(line) = self.line {
            write!(f, "line {line}: ")?;
        }
        if !self.field.is_empty() {
            write!(f, "{}: ", self.field)?;
        }
        f.write_str(&self.message)
    }
}

/// The path of a field that is being validated.
#[derive(Clone, Debug, Default)]
pub struct Field(pub(crate) String);

impl Field {
    /// Starts at a path such as `design.services`.
    pub fn new(path: &str) -> Self {
        Self(path.to_owned())
    }

    /// Returns the path of one of this table's fields.
    pub fn key(&self, key: &str) -> Self {
        if self.0.is_empty() { Self::new(key) } else { Self(format!("{}.{key}", self.0)) }
    }

    /// Returns the path of one of this array's items.
    pub fn index(&self, index: usize) -> Self {
        Self(format!("{}[{index}]", self.0))
    }

    /// Pairs each item of this array with its path.
    pub fn items<T>(self, items: &[T]) -> impl Iterator<Item = (Self, &T)> {
        items.iter().enumerate().map(move |(index, item)| (self.index(index), item))
    }

    /// Creates an error at this field.
    pub fn error(&self, message: &str) -> Error {
        Error { line: None, field: self.0.clone(), message: message.to_owned() }
    }

    /// Checks a condition on this field.
    ///
    /// # Errors
    ///
    /// Fails with `message` unless `condition` holds.
    pub fn ensure(&self, condition: bool, message: &str) -> Result<(), Error> {
        if condition { Ok(()) } else { Err(self.error(message)) }
    }

    /// Checks the field `key`, if it has a value.
    ///
    /// # Errors
    ///
    /// Fails if the value is outside `range`. NaN is outside every range.
    pub fn range<T: PartialOrd + fmt::Display>(
        &self,
        key: &str,
        value: impl Into<Option<T>>,
        range: RangeInclusive<T>,
    ) -> Result<(), Error> {
        match value.into() {
            Some(value) if !range.contains(&value) => Err(self.key(key).error(&format!(
                "must be from {} to {}, but is {value}",
                range.start(),
                range.end()
            ))),
            _ => Ok(()),
        }
    }

    /// Checks that the duration `key` is above zero, if it has a value.
    ///
    /// # Errors
    ///
    /// Fails if the duration is zero or longer than [`Micros::LATEST`].
    pub fn positive(&self, key: &str, value: impl Into<Option<Micros>>) -> Result<(), Error> {
        self.range(key, value, Micros(1)..=Micros::LATEST)
    }

    /// Checks that there are no more than `limit` of some `things`.
    ///
    /// # Errors
    ///
    /// Fails with a message that names the `things` and the limit.
    pub fn at_most(&self, count: usize, limit: usize, things: &str) -> Result<(), Error> {
        self.ensure(count <= limit, &format!("too many {things}; the limit is {limit}"))
    }

    /// Finds `name` among the names of a kind of `thing`.
    ///
    /// # Errors
    ///
    /// Fails with a message that lists `names` if `name` isn't one of them.
    pub fn find(&self, thing: &str, name: &str, names: &[&str]) -> Result<usize, Error> {
        names.iter().position(|&known| known == name).ok_or_else(|| {
            self.error(&format!("unknown {thing} {name:?}; use one of: {}", names.join(", ")))
        })
    }
}
