//! Numbers, names, and lists as they appear in labels and explanations.

use hb_theory::Micros;
pub(crate) use hb_theory::prose::{count, format_thousands as grouped};

/// The smallest share that [`percent`] doesn't round down to 0% is one in this many.
pub(crate) const PERCENT_RESOLUTION: u64 = 10_000;

/// Formats an amount such as `$2,350`.
pub fn dollars(amount: u64) -> String {
    format!("${}", grouped(amount))
}

/// Formats a share, rounding down so that a near miss never looks like a pass. So that an empty
/// measurement doesn't either, none out of none is 0%.
pub(crate) fn percent(part: usize, whole: usize) -> String {
    let hundredths = part as u64 * PERCENT_RESOLUTION / whole.max(1) as u64;
    format!("{}%", hundredths as f64 / 100.0)
}

/// Formats a duration, rounding down to a precision that is easy to read.
pub(crate) fn time(Micros(micros): Micros) -> String {
    let step = match micros {
        0..1_000 => 1,
        1_000..1_000_000 => 1_000,
        _ => 100_000,
    };
    Micros(micros / step * step).to_string()
}

/// Joins words, as in “a, b, or c.”
pub(crate) fn list(words: &[impl AsRef<str>], conjunction: &str) -> String {
    let words: Vec<_> = words.iter().map(AsRef::as_ref).collect();
    match &words[..] {
        [first, second] => format!("{first} {conjunction} {second}"),
        [most @ .., last] if !most.is_empty() => {
            format!("{}, {conjunction} {last}", most.join(", "))
        }
        _ => words.concat(),
    }
}

/// Names a component of some kind in a sentence, as in “the seats database.”
pub(crate) fn component(name: &str, kind: &str) -> String {
    let lowercase = name.to_lowercase();
    let says_kind = |word| lowercase.ends_with(word);
    if says_kind(kind) || (kind == "broker" && (says_kind("queue") || says_kind("log"))) {
        format!("the {name}")
    } else {
        format!("the {name} {kind}")
    }
}

/// Capitalizes a clause, and ends it with a period.
pub(crate) fn sentence(clause: &str) -> String {
    let mut rest = clause.chars();
    let first = rest.next().into_iter().flat_map(char::to_uppercase);
    first.chain(rest).chain(['.']).collect()
}
