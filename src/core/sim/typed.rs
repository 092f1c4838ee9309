//! Typed keys for parameters and metrics, and the macros that declare them.
//!
//! Links and controls treat every value as an `i64`. Labs use a [`Param<T>`] instead, so a
//! misspelled key, type, or option is a compile error. Keys aren't tied to their lab: reading one
//! that the lab doesn't declare only fails a debug assertion.

use std::marker::PhantomData;
use std::ops::Deref;

use super::parameter::{Choice, Kind, Parameter, Unit};
use hb_theory::time::Micros;

/// Declares a [`Param`] constant for each of a lab's parameters, and `PARAMETERS`, which lists them
/// in display order. See [`inherit_groups`](crate::inherit_groups) for how they are grouped.
///
/// ```text
/// parameters! {
///     TTL: Micros = Parameter::time("ttl", "Lease", (100, 30_000), 10_000, 100);
///     ORDER: Order = Parameter::choice("order", "Queue order", Order::Fifo.as_default());
///     LOSS: u8 = network::LOSS;
/// }
/// ```
#[macro_export]
macro_rules! parameters {
    ($($name:ident: $type:ty = $parameter:expr;)+) => {
        $(
            #[allow(missing_docs, reason = "the label and help text describe it")]
            pub const $name: $crate::Param<$type> = $crate::Param::new(&$parameter);
        )+

        /// All parameters, in display order.
        pub const PARAMETERS: &[$crate::Parameter] =
            &$crate::inherit_groups([$(*$name.untyped()),+]);
    };
}

/// Declares enums that implement [`Choices`]. Each variant has an ID and a label, and its doc
/// comment is the help text that readers see.
///
/// ```text
/// choices! {
///     /// Which request is served next.
///     pub enum Order {
///         /// First in, first out.
///         Fifo = ("fifo", "FIFO"),
///     }
/// }
/// ```
#[macro_export]
macro_rules! choices {
    ($(
        $(#[$attribute:meta])*
        pub enum $name:ident {
            $($(#[doc = $help:literal])+ $variant:ident = ($id:literal, $label:expr),)+
        }
    )+) => {$(
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        $(#[$attribute])*
        pub enum $name {
            $($(#[doc = $help])+ $variant,)+
        }

        impl $name {
            /// Every variant, in declaration order.
            pub const ALL: [Self; [$($id),+].len()] = [$(Self::$variant),+];

            /// Returns the identifier used in links and content files.
            pub const fn id(self) -> &'static str {
                <Self as $crate::Choices>::OPTIONS[self as usize].id
            }

            /// Returns the name that readers see.
            pub const fn label(self) -> &'static str {
                <Self as $crate::Choices>::OPTIONS[self as usize].label
            }

            /// Returns the options without one, such as a metric that a lab doesn't list.
            pub const fn options_except(omitted: Self) -> [$crate::Choice; Self::ALL.len() - 1] {
                $crate::typed::without(<Self as $crate::Choices>::OPTIONS, omitted as usize)
            }

            /// Returns all options and this one's index, for declaring a choice parameter.
            pub const fn as_default(self) -> (&'static [$crate::Choice], usize) {
                (<Self as $crate::Choices>::OPTIONS, self as usize)
            }
        }

        impl $crate::Choices for $name {
            const VARIANTS: &[Self] = &Self::ALL;
            const OPTIONS: &[$crate::Choice] =
                &[$($crate::Choice::new($id, $label).help(concat!($($help),+).trim_ascii())),+];

            fn index(self) -> usize {
                self as usize
            }
        }
    )+};
}

/// Copies the `N` options that remain without the one at `omitted`, for [`choices!`].
#[doc(hidden)]
pub const fn without<const N: usize>(options: &[Choice], omitted: usize) -> [Choice; N] {
    let mut kept = [Choice::new("", ""); N];
    let mut index = 0;
    while index < N {
        kept[index] = options[if index < omitted { index } else { index + 1 }];
        index += 1;
    }
    kept
}

/// An enum whose variants have an ID, a label, and help text. Implement it with [`choices!`].
pub trait Choices: Copy + 'static {
    /// Every variant, in declaration order.
    const VARIANTS: &[Self];
    /// The description of each variant, in the same order.
    const OPTIONS: &[Choice];

    /// Returns the variant's position.
    fn index(self) -> usize;

    /// Looks up a variant by ID.
    fn from_id(id: &str) -> Option<Self> {
        let index = Self::OPTIONS.iter().position(|option| option.id == id)?;
        Some(Self::VARIANTS[index])
    }
}

/// The metrics of a simulation that measures nothing.
#[derive(Clone, Copy, Debug)]
pub enum NoMetrics {}

impl Choices for NoMetrics {
    const VARIANTS: &[Self] = &[];
    const OPTIONS: &[Choice] = &[];

    fn index(self) -> usize {
        match self {}
    }
}

/// The key of a parameter whose values have type `T`. Declare it with [`parameters!`].
#[derive(Clone, Copy, Debug)]
pub struct Param<T>(&'static Parameter, PhantomData<T>);

impl<T: ParamValue> Param<T> {
    /// Creates a key for `parameter`.
    ///
    /// # Panics
    /// Panics if `T` can't represent all of its values. In a constant, this is a compile error.
    pub const fn new(parameter: &'static Parameter) -> Self {
        assert!(
            T::DOMAIN.covers(parameter),
            "the type doesn't match the parameter's kind or range"
        );
        Self(parameter, PhantomData)
    }

    /// Returns the identifier used in links.
    pub const fn id(self) -> &'static str {
        self.0.id
    }

    /// Returns the declaration, which is a key for the raw `i64` value.
    pub const fn untyped(self) -> &'static Parameter {
        self.0
    }
}

impl<T> Deref for Param<T> {
    type Target = Parameter;

    fn deref(&self) -> &Parameter {
        self.0
    }
}

impl<T> From<Param<T>> for &'static Parameter {
    fn from(key: Param<T>) -> Self {
        key.0
    }
}

/// A key into a [`Config`](crate::Config): a [`Param`], or a `&Parameter` in code that handles all
/// parameters alike.
pub trait ParamKey: Copy + Deref<Target = Parameter> {
    /// The type of the value.
    type Value: ParamValue;
}

impl<T: ParamValue> ParamKey for Param<T> {
    type Value = T;
}

impl ParamKey for &Parameter {
    type Value = i64;
}

/// The parameters that a [`ParamValue`] can represent.
#[derive(Clone, Copy, Debug)]
pub enum Domain {
    /// Switches.
    Switch,
    /// Times that are never negative.
    Duration,
    /// Numbers and option indices in this inclusive range.
    Integer(i128, i128),
    /// Choices among exactly these options.
    Options(&'static [Choice]),
}

impl Domain {
    const fn covers(self, parameter: &Parameter) -> bool {
        let (min, max) = parameter.range();
        match (self, parameter.kind) {
            (Self::Switch, Kind::Switch { .. }) => true,
            (Self::Duration, Kind::Number { unit, .. }) => matches!(unit, Unit::Time) && min >= 0,
            (Self::Integer(low, high), Kind::Number { .. } | Kind::Choice { .. }) => {
                low <= min as i128 && max as i128 <= high
            }
            (Self::Options(expected), Kind::Choice { options, .. }) => same_ids(expected, options),
            _ => false,
        }
    }
}

const fn same_ids(left: &[Choice], right: &[Choice]) -> bool {
    match (left, right) {
        // `==` on strings isn't const, and IDs are lowercase.
        ([left_first, left_rest @ ..], [right_first, right_rest @ ..]) => {
            left_first.id.eq_ignore_ascii_case(right_first.id) && same_ids(left_rest, right_rest)
        }
        _ => left.is_empty() && right.is_empty(),
    }
}

/// A type that a parameter's value can have.
pub trait ParamValue: Copy + PartialEq {
    /// The parameters that the type can represent.
    const DOMAIN: Domain;

    /// Converts from a stored value, which must be in the domain.
    fn from_raw(raw: i64) -> Self;

    /// Converts to a stored value, saturating on overflow.
    fn into_raw(self) -> i64;
}

impl ParamValue for bool {
    const DOMAIN: Domain = Domain::Switch;

    fn from_raw(raw: i64) -> Self {
        raw != 0
    }

    fn into_raw(self) -> i64 {
        self.into()
    }
}

impl ParamValue for Micros {
    const DOMAIN: Domain = Domain::Duration;

    fn from_raw(raw: i64) -> Self {
        Self::from_signed(raw)
    }

    fn into_raw(self) -> i64 {
        self.signed()
    }
}

impl<T: Choices + PartialEq> ParamValue for T {
    const DOMAIN: Domain = Domain::Options(T::OPTIONS);

    fn from_raw(raw: i64) -> Self {
        T::VARIANTS[usize::from_raw(raw)]
    }

    fn into_raw(self) -> i64 {
        self.index().into_raw()
    }
}

macro_rules! integer_values {
    ($($type:ty),+) => {$(
        impl ParamValue for $type {
            const DOMAIN: Domain = Domain::Integer(Self::MIN as i128, Self::MAX as i128);

            #[allow(clippy::cast_possible_truncation, reason = "`Param::new` checks the range")]
            fn from_raw(raw: i64) -> Self {
                raw as Self
            }

            fn into_raw(self) -> i64 {
                i64::try_from(self as i128).unwrap_or(i64::MAX)
            }
        }
    )+};
}

integer_values!(u8, u16, u32, u64, usize, i64);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn types_only_cover_parameters_they_can_represent() {
        const AB: &[Choice] = &[Choice::new("a", ""), Choice::new("b", "")];
        const BA: &[Choice] = &[AB[1], AB[0]];
        let count = |max| Parameter::count("", "", (0, max), 0);
        let time = |min| Parameter::time("", "", (min, 1), 0, 1);
        let choice = |options| Parameter::choice("", "", (options, 0));

        for (domain, accepted, rejected) in [
            (u8::DOMAIN, count(255), count(256)),
            (bool::DOMAIN, Parameter::switch("", "", true), count(1)),
            (Micros::DOMAIN, time(0), time(-1)),
            (Micros::DOMAIN, time(0), count(1)),
            (Domain::Options(AB), choice(AB), choice(BA)),
            (Domain::Options(AB), choice(AB), choice(&AB[..1])),
        ] {
            assert!(domain.covers(&accepted), "{domain:?}");
            assert!(!domain.covers(&rejected), "{domain:?}");
        }
    }
}
