//! The people who appear in every lab.

use super::Tone;

/// A member of the cast, who has the same name and color everywhere.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Person {
    /// The display name.
    pub name: &'static str,
    /// The color of the person and of what belongs to them.
    pub tone: Tone,
}

impl Person {
    /// The first person.
    pub const ANA: Self = Self { name: "Ana", tone: Tone::Blue };
    /// The second person.
    pub const BEN: Self = Self { name: "Ben", tone: Tone::Purple };
    /// The third person.
    pub const CLEO: Self = Self { name: "Cleo", tone: Tone::Gold };
    /// Everyone, in order.
    pub const ALL: [Self; 3] = [Self::ANA, Self::BEN, Self::CLEO];

    /// Returns the person with this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|person| person.name == name)
    }
}
