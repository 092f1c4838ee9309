//! Encodes runs as links: `clock-skew;v=1;seed=7;machines=3;…;do=120ms:write:n2;at=310ms`.
//!
//! Encoding lists every value, so a link still produces the same run after a default changes. When
//! decoding, any part may be omitted, and a link may start from a scenario:
//! `clock-skew;scenario=fast-clock`. Decoding never fails: invalid parts are skipped and reported
//! as notices. An encoded link always ends with `at`, so truncation can be detected.

mod actions;
pub mod file;
pub(crate) mod input;
mod normalize;
mod note;
mod notices;

use actions::{encode_action, encode_skipped, encode_time, parse_actions, parse_skipped};
pub use normalize::{from_url, normalize, unescape_all};
pub use note::{MAX_NOTE_LEN, sanitize_note};
use notices::Notices;
pub use notices::{MAX_NOTICES, Notice};
use percent_encoding::percent_decode_str;

use super::declaration::Scenario;
use super::lab::Lab;
use super::origin::Origin;
use super::parameter::{Parameter, Unit, quote};
use super::run::Run;
use super::unit::Parsed;
use hb_theory::time::Micros;

/// The maximum link length in bytes. Longer links are ignored.
pub const MAX_LINK_LEN: usize = 16 * 1024;

/// Link keys that are not lab parameters. Parameters must not use these IDs.
pub const RESERVED_KEYS: [&str; 12] = [
    "v", "scenario", "seed", "input", "do", "skipped", "at", "view", "base", "from", "note",
    "watch",
];

const TRUNCATED: &str = "The link looks truncated, so this may be a different run: missing \
    settings and actions use their defaults. Ask the sender to resend it.";

const OTHER_VERSION: &str = "The link was made for another version of this lab, so this may be a \
    different run. If the link is new, reload the page to update the book.";

/// The valid contents of a link.
#[derive(Clone, Debug, PartialEq)]
pub struct Decoded {
    /// The run, with all values in range.
    pub run: Run,
    /// The parts that were ignored or clamped. Empty if the link was fully valid.
    pub notices: Vec<Notice>,
    /// A plain-text note, or empty if there is none. It has at most [`MAX_NOTE_LEN`] characters and
    /// no control characters.
    pub note: String,
    /// The visualization to show, as in `view=true-time`, or empty for the default. Not validated
    /// against the lab.
    pub visualization: String,
    /// The ID of the scenario that the link builds on, as in `scenario=drift`.
    pub scenario: Option<&'static str>,
    /// Where the run started, as far as the link records it.
    pub origin: Origin,
}

impl Decoded {
    /// Returns the ID of the scenario that the link builds on, or else of the nearest one.
    pub fn closest_scenario(&self) -> Option<&'static str> {
        self.scenario.or_else(|| self.run.nearest_scenario())
    }
}

/// Encodes a run with a note: `…;note=look%20at%20n2;at=end`. Equivalent to [`encode`] if the
/// note is empty.
pub fn encode_with_note(run: &Run, note: &str) -> String {
    with_note(&encode(run), note)
}

/// Adds a note to a link that has none.
pub fn with_note(link: &str, note: &str) -> String {
    with_field(link, "note", &note::escape(&sanitize_note(note)))
}

/// Adds `key=value` to a link, keeping `at` last. An empty value is omitted.
pub fn with_field(link: &str, key: &str, value: &str) -> String {
    if value.is_empty() {
        return link.to_owned();
    }
    let (before, at) = link.split_at(link.rfind(";at=").unwrap_or(link.len()));
    format!("{before};{key}={value}{at}")
}

/// Encodes a run, using only characters that need no escaping in a URL fragment.
pub fn encode(run: &Run) -> String {
    let mut parts =
        vec![run.lab.id.to_owned(), format!("v={}", run.lab.version), format!("seed={}", run.seed)];
    for (parameter, value) in run.config.iter() {
        parts.push(format!("{}={}", parameter.id, parameter.encode(value)));
    }
    if run.lab.validate_input.is_some() {
        parts.push(format!("input={}", input::escape(run.config.input())));
    }

    let actions: Vec<String> =
        run.actions.iter().map(|action| encode_action(run.lab, action)).collect();
    parts.push(format!("do={}", actions.join(",")));
    if !run.skipped.is_empty() {
        parts.push(format!("skipped={}", encode_skipped(run)));
    }

    let cursor = if run.cursor == Micros::END { "end".to_owned() } else { encode_time(run.cursor) };
    parts.push(format!("at={cursor}"));
    parts.join(";")
}

/// Returns the lab ID in a link, if it has one.
pub fn lab_id(text: &str) -> Option<&str> {
    let text = strip_prefixes(text);
    // Some applications escape the separator unnecessarily.
    let ends = [";", "%3B", "%3b"].into_iter().filter_map(|separator| text.find(separator));
    let first = text.get(..ends.min().unwrap_or(text.len())).unwrap_or_default().trim();
    (!first.is_empty() && !first.contains('=')).then_some(first)
}

/// Decodes a link for `lab`. Every part is optional, including the lab ID.
pub fn decode(lab: &'static Lab, text: &str) -> Decoded {
    let mut notices = Notices::default();
    let (run, note) = parse(lab, text, &mut notices);

    let find_scenario = |key| lab.scenario(find_id(text, key)?);
    let scenario = find_scenario("scenario=");
    let visualization = find_id(text, "view=").or(scenario.map(|scenario| scenario.visualization));
    Decoded {
        run,
        notices: notices.finish(),
        note,
        visualization: visualization.unwrap_or_default().to_owned(),
        scenario: scenario.map(|scenario| scenario.id),
        origin: Origin {
            scenario: find_scenario("base=").map(|scenario| scenario.id),
            place: find_id(text, "from=").map(str::to_owned),
        },
    }
}

/// Decodes a link that must be fully valid.
///
/// # Errors
/// Returns a notice for each invalid part.
pub fn decode_strict(lab: &'static Lab, text: &str) -> Result<Run, Vec<Notice>> {
    let decoded = decode(lab, text);
    if decoded.notices.is_empty() { Ok(decoded.run) } else { Err(decoded.notices) }
}

/// Returns the ID after `key`, or `None` if it is missing or has invalid characters.
fn find_id<'a>(text: &'a str, key: &str) -> Option<&'a str> {
    let is_id_char = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || "-:".contains(c);
    let mut parts = strip_prefixes(text).split(';');
    let value = parts.find_map(|part| part.trim().strip_prefix(key));
    value.filter(|value| !value.is_empty() && value.chars().all(is_id_char))
}

/// Returns the run and the note.
fn parse(lab: &'static Lab, text: &str, notices: &mut Notices) -> (Run, String) {
    let fallback = || (Run::new(lab), String::new());
    if text.len() > MAX_LINK_LEN {
        notices.push(format!(
            "The link is longer than {} KiB and was ignored; showing the default run.",
            MAX_LINK_LEN / 1024
        ));
        return fallback();
    }

    let (text, note) = note::split(strip_prefixes(text), notices);
    if let Some(other) = lab_id(&text).filter(|id| *id != lab.id) {
        notices.push(format!(
            "The link is for {}, not {}; showing the default run.",
            quote(other),
            lab.id
        ));
        return fallback();
    }

    let pairs = parse_pairs(&text, notices);
    if lab_id(&text).is_some() && looks_truncated(&pairs) {
        notices.push_first(TRUNCATED.to_owned());
    }
    check_version(lab, find(&pairs, "v"), notices);

    let start = base_run(lab, find(&pairs, "scenario"), notices);
    (apply(start, &pairs, notices), note)
}

/// Returns whether a link starts as [`encode`] writes one, but lacks its middle or its end.
fn looks_truncated(pairs: &[(&str, &str)]) -> bool {
    let has = |key: &str| find(pairs, key).is_some();

    // Encoded links start with the version and seed. Handwritten ones may omit anything.
    let is_encoded = matches!(pairs, [("v", _)] | [("v", _), ("seed", _), ..]) && !has("scenario");

    let has_parameters = pairs.iter().any(|(key, _)| !RESERVED_KEYS.contains(key));
    let lost_middle = has("seed") && !has_parameters && !has("do");
    let lost_end = !has("at");
    is_encoded && (lost_middle || lost_end)
}

/// Decodes a scenario's run, with notices for any invalid parts.
pub fn scenario(lab: &'static Lab, scenario: &Scenario) -> (Run, Vec<Notice>) {
    let mut notices = Notices::default();
    let pairs = parse_pairs(scenario.run, &mut notices);
    let start = match find(&pairs, "scenario") {
        None => Run::defaults(lab),
        Some(id) => earlier_scenario_run(lab, scenario, id, &mut notices),
    };

    let run = apply(start, &pairs, &mut notices);
    (run, notices.finish())
}

/// Returns the run of the scenario `id`, which `derived` starts from. It must be defined earlier,
/// which rules out cycles.
fn earlier_scenario_run(
    lab: &'static Lab,
    derived: &Scenario,
    id: &str,
    notices: &mut Notices,
) -> Run {
    let mut earlier = lab.scenarios.iter().take_while(|other| other.id != derived.id);
    let Some(base) = earlier.find(|other| other.id == id) else {
        notices.push(format!("Scenario {} is not defined before this one.", quote(id)));
        return Run::defaults(lab);
    };

    let (run, _) = scenario(lab, base);
    run
}

/// Strips the prefixes a link can have in a URL or in chapter text.
fn strip_prefixes(text: &str) -> &str {
    let text = text.trim().trim_start_matches('#');
    text.strip_prefix("lab:").unwrap_or(text)
}

/// Parses the `key=value` pairs, keeping the first value for each key.
fn parse_pairs<'a>(text: &'a str, notices: &mut Notices) -> Vec<(&'a str, &'a str)> {
    let mut pairs: Vec<(&str, &str)> = Vec::new();
    let skip = usize::from(lab_id(text).is_some());
    for part in text.split(';').skip(skip).map(str::trim).filter(|part| !part.is_empty()) {
        let Some((key, value)) = part.split_once('=') else {
            notices.push(format!("{} was ignored: expected name=value.", quote(part)));
            continue;
        };

        let key = key.trim();
        if pairs.iter().any(|(seen, _)| *seen == key) {
            notices.push(format!("{} appears more than once; using the first value.", quote(key)));
        } else {
            pairs.push((key, value.trim()));
        }
    }
    pairs
}

fn find<'a>(pairs: &[(&str, &'a str)], name: &str) -> Option<&'a str> {
    let found = pairs.iter().find(|(key, _)| *key == name);
    found.map(|(_, value)| *value)
}

/// Applies a link's pairs to a base run. Parameters go first, because they determine which nodes
/// actions can target.
fn apply(mut run: Run, pairs: &[(&str, &str)], notices: &mut Notices) -> Run {
    if let Some(seed) = find(pairs, "seed") {
        apply_seed(&mut run, seed, notices);
    }
    apply_parameters(&mut run, pairs, notices);
    if let Some(input) = find(pairs, "input") {
        apply_input(&mut run, input, notices);
    }

    match find(pairs, "do") {
        Some(list) => run.actions = parse_actions(&run, list, notices),
        None => drop_invalid_actions(&mut run, notices),
    }
    if let Some(list) = find(pairs, "skipped") {
        run.skipped = parse_skipped(run.lab, list, notices);
    }
    if let Some(at) = find(pairs, "at") {
        apply_cursor(&mut run, at, notices);
    }
    run
}

/// Removes scenario actions that target nodes the link's parameters have removed.
fn drop_invalid_actions(run: &mut Run, notices: &mut Notices) {
    let nodes = (run.lab.nodes)(&run.config);
    let before = run.actions.len();
    run.actions.retain(|action| action.on.is_within(nodes));

    let dropped = before - run.actions.len();
    if dropped > 0 {
        notices.push(format!(
            "Skipped {dropped} of the scenario’s actions because there are only {nodes} nodes."
        ));
    }
}

fn check_version(lab: &Lab, version: Option<&str>, notices: &mut Notices) {
    if version.is_some_and(|version| version.parse() != Ok(lab.version)) {
        notices.push_first(OTHER_VERSION.to_owned());
    }
}

fn base_run(lab: &'static Lab, scenario: Option<&str>, notices: &mut Notices) -> Run {
    let Some(id) = scenario else {
        return Run::new(lab);
    };
    Run::scenario(lab, id).unwrap_or_else(|| {
        let known: Vec<&str> = lab.scenarios.iter().map(|scenario| scenario.id).collect();
        notices.push(format!(
            "Unknown scenario {}. Available scenarios: {}. Showing the default.",
            quote(id),
            known.join(", ")
        ));
        Run::new(lab)
    })
}

fn apply_seed(run: &mut Run, text: &str, notices: &mut Notices) {
    match text.parse::<u64>() {
        Ok(seed) => run.seed = seed,
        Err(_) => notices.push(format!(
            "The seed {} is not an integer from 0 to {}; using {}.",
            quote(text),
            u64::MAX,
            run.seed
        )),
    }
}

fn apply_input(run: &mut Run, text: &str, notices: &mut Notices) {
    match input::unescape(text).and_then(|input| run.with_input(&input)) {
        Ok(changed) => *run = changed,
        Err(reason) => notices.push(format!("The link’s input was ignored. {reason}")),
    }
}

fn apply_parameters(run: &mut Run, pairs: &[(&str, &str)], notices: &mut Notices) {
    let mut invalid = Vec::new();
    for (id, text) in pairs.iter().filter(|(key, _)| !RESERVED_KEYS.contains(key)) {
        if let Err(error) = run.config.set_text(id, text) {
            invalid.push((*id, error));
        }
    }

    // One parameter can limit another, so the values in use are known only after all are set.
    for (id, error) in invalid {
        notices.push(match run.config.iter().find(|(parameter, _)| parameter.id == id) {
            Some((parameter, _)) => {
                format!("{}; using {}.", error.reason, describe_value_in_use(run, parameter))
            }
            None => format!("Unknown parameter {} was ignored.", quote(id)),
        });
    }
}

fn describe_value_in_use(run: &Run, parameter: &Parameter) -> String {
    let value = run.lab.effective_value(&run.config, parameter);
    match (run.lab.upper_bound)(&run.config, parameter) {
        Some(bound) if bound < value => {
            format!("{}, the most that the other settings allow", parameter.display(bound))
        }
        _ => parameter.display(value),
    }
}

fn apply_cursor(run: &mut Run, text: &str, notices: &mut Notices) {
    match (text, Unit::Time.parse(text)) {
        ("end", _) => run.cursor = Micros::END,
        (_, Parsed::Value(at)) if at > Micros::LATEST.signed() => {
            run.cursor = Micros::END;
            notices.push("The link’s time is out of range; showing the end of the run.".to_owned());
        }
        (_, Parsed::Value(at)) if at >= 0 => run.cursor = Micros::from_signed(at),
        _ => notices.push(format!(
            "Invalid time {}; expected “end” or {}.",
            quote(text),
            Unit::Time.example()
        )),
    }
}

/// Percent-decodes text, since some applications escape more of a URL than necessary. Invalid
/// escapes are left as is.
fn unescape(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}
