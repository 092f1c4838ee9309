//! Results of a run that aren't quantities, such as how a transaction ended or which node leads.
//!
//! Unlike a metric, a fact has no order and no mean, so batches leave it out.

use std::fmt;

use crate::{Choice, Choices};

/// How content writes [`FactValue::None`].
const NONE: &str = "none";

/// A fact, and how to read it from the final state of world `W`.
#[derive(Debug)]
pub struct Fact<W> {
    /// Its names and its possible values.
    pub info: FactInfo,
    /// Returns its value.
    pub read: fn(&W) -> FactValue,
}

impl<W> Fact<W> {
    /// Declares a fact. `read` must return values of this `kind`.
    pub const fn new(
        id: &'static str,
        label: &'static str,
        kind: FactKind,
        read: fn(&W) -> FactValue,
    ) -> Self {
        Self { info: FactInfo { id, label, kind }, read }
    }
}

/// A fact's metadata, independent of the world type.
#[derive(Clone, Copy, Debug)]
pub struct FactInfo {
    /// The identifier used in content files.
    pub id: &'static str,
    /// The display name.
    pub label: &'static str,
    /// Its possible values.
    pub kind: FactKind,
}

/// The values that a fact can have. It displays as a description of them, for authors.
#[derive(Clone, Copy, Debug)]
pub enum FactKind {
    /// One of these options.
    Choice(&'static [Choice]),
    /// A node, or none.
    Node,
    /// A list of numbers, or none.
    List,
}

impl FactKind {
    /// Returns the kind whose values are the variants of `C`.
    pub const fn of<C: Choices>() -> Self {
        Self::Choice(C::OPTIONS)
    }

    /// Parses a value of this kind. Each has only one spelling, so values can be compared as text.
    pub fn parse(self, text: &str) -> Option<FactValue> {
        let value = match self {
            Self::Choice(options) => {
                FactValue::Choice(*options.iter().find(|option| option.id == text)?)
            }
            Self::Node | Self::List if text == NONE => FactValue::None,
            Self::Node => FactValue::Node(text.parse().ok().filter(|number| *number > 0)?),
            Self::List => {
                let items = text.strip_prefix('[')?.strip_suffix(']')?.split_terminator(", ");
                FactValue::List(items.map(|item| item.parse().ok()).collect::<Option<_>>()?)
            }
        };
        (value.to_string() == text).then_some(value)
    }
}

impl fmt::Display for FactKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Choice(options) => {
                let ids: Vec<_> = options.iter().map(|option| option.id).collect();
                write!(f, "one of {}", ids.join(", "))
            }
            Self::Node => write!(f, "a node’s number, or {NONE}"),
            Self::List => f.write_str("a list such as [2, 1]"),
        }
    }
}

/// A fact's value in one run. It displays as content files write it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FactValue {
    /// An option, such as `compensated`.
    Choice(Choice),
    /// The number in a node's name, from 1.
    Node(u16),
    /// Numbers in order, such as `[2, 1, 3]`.
    List(Vec<u32>),
    /// The run has no such node or list.
    None,
}

impl FactValue {
    /// Returns the text that readers see.
    pub fn label(&self) -> String {
        match self {
            Self::Choice(option) => option.label.to_owned(),
            Self::List(items) if items.is_empty() => NONE.to_owned(),
            _ => self.to_string(),
        }
    }
}

impl<C: Choices> From<C> for FactValue {
    fn from(variant: C) -> Self {
        Self::Choice(C::OPTIONS[variant.index()])
    }
}

impl fmt::Display for FactValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Choice(option) => f.write_str(option.id),
            Self::Node(number) => write!(f, "{number}"),
            Self::List(items) => write!(f, "{items:?}"),
            Self::None => f.write_str(NONE),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_only_values_of_its_kind() {
        const ENDINGS: &[Choice] = &[Choice::new("stuck", "Stuck")];
        let cases: [(FactKind, &[&str], &[&str]); 3] = [
            (FactKind::Choice(ENDINGS), &["stuck"], &["stuk", "Stuck", "0", "none"]),
            (FactKind::Node, &["3", "none"], &["0", "03", "nobody"]),
            (FactKind::List, &["[]", "[0, 12, 3]"], &["213", "[2,1]", "[2, ]", "[2, 1"]),
        ];

        for (kind, valid, invalid) in cases {
            for text in valid {
                assert_eq!(kind.parse(text).unwrap().to_string(), *text);
            }
            for text in invalid {
                assert_eq!(kind.parse(text), None, "{text}");
            }
        }
    }
}
