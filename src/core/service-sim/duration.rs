//! Durations such as `"10ms"`, for `#[serde(with = "duration")]`.

use hb_theory::Micros;
use serde::{Deserialize, Deserializer, Serializer, de::Error};

/// Each unit's suffix and its size in microseconds, largest first.
const UNITS: [(&str, u64); 5] =
    [("h", 3_600_000_000), ("min", 60_000_000), ("s", 1_000_000), ("ms", 1_000), ("us", 1)];

/// Rounds a number of microseconds. Negative values and NaN become zero.
#[allow(clippy::cast_possible_truncation, reason = "the cast saturates")]
pub(crate) fn round(micros: f64) -> Micros {
    Micros((micros + 0.5) as u64)
}

/// Multiplies a duration by `factor`.
pub fn scale(duration: Micros, factor: f64) -> Micros {
    round(duration.0 as f64 * factor)
}

/// Converts a duration to seconds.
pub(crate) fn seconds(duration: Micros) -> f64 {
    duration.0 as f64 / 1e6
}

/// Calls [`parse_duration`], and converts its error for a deserializer.
pub(crate) fn parse<E: Error>(text: &str) -> Result<Micros, E> {
    parse_duration(text).map_err(E::custom)
}

/// Parses a duration as written in a design file, such as `10ms` or `1.5s`.
///
/// # Errors
///
/// Returns a message if the unit is missing or the value isn't between zero and 24 hours.
pub fn parse_duration(text: &str) -> Result<Micros, String> {
    let micros = UNITS.iter().find_map(|&(unit, size)| {
        let number: f64 = text.strip_suffix(unit)?.trim().parse().ok()?;
        Some(number * size as f64)
    });

    match micros {
        Some(micros) if (0.0..=Micros::LATEST.0 as f64).contains(&micros) => Ok(round(micros)),
        _ => Err(format!(
            "{text:?} is not a duration from 0s to 24h; \
             use a number and us, ms, s, min, or h, as in \"10ms\""
        )),
    }
}

/// Writes a duration in the largest unit that is exact.
///
/// # Errors
///
/// Fails only if the serializer does.
pub fn serialize<S: Serializer>(value: &Micros, serializer: S) -> Result<S::Ok, S::Error> {
    let exact =
        UNITS.into_iter().find(|&(_, size)| value.0 >= size && value.0.is_multiple_of(size));
    // Only zero is smaller than every unit. It's written as `0s`.
    let (unit, size) = exact.unwrap_or(("s", 1));
    serializer.collect_str(&format_args!("{}{unit}", value.0 / size))
}

/// Reads a duration with [`parse_duration`].
///
/// # Errors
///
/// Fails if the value isn't a string that [`parse_duration`] accepts.
pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Micros, D::Error> {
    struct Text;

    impl serde::de::Visitor<'_> for Text {
        type Value = Micros;

        fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
            f.write_str("a duration in quotes, such as \"10ms\"")
        }

        fn visit_str<E: Error>(self, text: &str) -> Result<Micros, E> {
            parse(text)
        }
    }

    deserializer.deserialize_str(Text)
}

/// The same format for an `Option<Micros>`. The field also needs `#[serde(default)]`.
pub mod option {
    use serde::Serialize;

    use super::{Deserialize, Deserializer, Micros, Serializer};

    #[derive(Serialize, Deserialize)]
    #[serde(transparent)]
    struct Text(#[serde(with = "super")] Micros);

    /// Writes an optional duration.
    ///
    /// # Errors
    ///
    /// Fails only if the serializer does.
    pub fn serialize<S: Serializer>(
        value: &Option<Micros>,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        value.map(Text).serialize(serializer)
    }

    /// Reads an optional duration.
    ///
    /// # Errors
    ///
    /// Fails if there is a value and it isn't a valid duration.
    pub fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Option<Micros>, D::Error> {
        Ok(Option::<Text>::deserialize(deserializer)?.map(|text| text.0))
    }
}
