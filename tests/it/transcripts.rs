//! Snapshots of recorded runs. `INSTA_UPDATE=always make unit FILTER=transcripts` regenerates them.

use std::collections::BTreeSet;
use std::hash::Hasher as _;

use fnv::FnvHasher;
use hb_labs::{LABS, lab};
use hb_sim::prose::format_metric;
use hb_sim::{Format, Lab, Micros, Run, Scenario, link};
use serde_json::Value;

/// Compares text with `tests/snapshots/<name>.snap`.
fn assert_snapshot(name: &str, text: &str) {
    insta::with_settings!({
        snapshot_path => "../snapshots",
        prepend_module_to_snapshot => false,
        omit_expression => true,
    }, {
        insta::assert_snapshot!(name, text);
    });
}

/// Returns each link in a list, followed by its description.
fn describe_links(list: &str, describe: fn(&str) -> String) -> String {
    let links = list.lines().filter(|line| !line.is_empty() && !line.starts_with("# "));
    links.map(|link| format!("{link}\n{}", describe(link))).collect()
}

/// Returns a scenario's events, its metrics and facts, and its outcome wherever playback stops.
fn transcript(lab: &'static Lab, scenario: &Scenario) -> String {
    let run = Run::scenario(lab, scenario.id).unwrap();
    let mut text = format!("# {}: {}\n", scenario.name, scenario.prompt);
    text.push_str(&lab.engine.transcript(&run));
    let ids: Vec<&str> = lab.metrics.iter().map(|metric| metric.id).collect();
    for (id, value) in ids.iter().zip((lab.engine.exact_metrics)(&run, &ids)) {
        let number = value.map_or_else(|| "none".to_owned(), format_metric);
        text.push_str(&format!("{id}: {number}\n"));
    }
    let history = (lab.engine.history)(&run);
    for fact in (lab.engine.facts)() {
        let value = history.fact(fact.id).unwrap();
        text.push_str(&format!("{} is {value}\n", fact.id));
        assert_eq!(fact.kind.parse(&value.to_string()), Some(value), "{}", fact.id);
    }
    for at in BTreeSet::from([run.cursor, scenario.pause_at.unwrap_or(Micros::END), Micros::END]) {
        if let Some(outcome) = history.headline(at) {
            text.push_str(&format!("outcome at {at}: {outcome}\n"));
        }
    }
    text
}

#[test]
fn scenario_transcripts_match_snapshots() {
    for lab in LABS {
        for scenario in lab.scenarios {
            let name = format!("{}.{}", lab.id, scenario.id);
            assert_snapshot(&name, &transcript(lab, scenario));
        }
    }
}

/// Returns the outcome at a link's cursor or, if there is none, the latest event.
fn outcome(text: &str) -> String {
    let lab = link::lab_id(text).and_then(lab).unwrap_or_else(|| panic!("{text}: unknown lab"));
    let run = link::decode_strict(lab, text).unwrap_or_else(|error| panic!("{text}: {error:?}"));
    let history = (lab.engine.history)(&run);
    let latest_event = || history.describe(history.count_until(run.cursor).checked_sub(1)?);
    format!("  {}\n", history.headline(run.cursor).or_else(latest_event).unwrap())
}

#[test]
fn outcomes_match_snapshot() {
    assert_snapshot("outcomes", &describe_links(include_str!("../outcomes.txt"), outcome));
}

/// Summarizes what happened in a run, leaving out the narration so that rewording can't change it.
fn digest(run: &Run) -> String {
    let json = (run.lab.engine.export)(run, Format::Json).unwrap();
    let json: Value = serde_json::from_str(&json).unwrap();
    let [events, violations] = ["events", "violations"].map(|key| json[key].as_array().unwrap());
    let mut hasher = FnvHasher::default();
    for entry in events.iter().chain(violations) {
        let mut entry = entry.as_object().unwrap().clone();
        entry.remove("sentence").unwrap();
        hasher.write(Value::Object(entry).to_string().as_bytes());
    }
    let events = events.len();
    let violations = violations.len();
    let hash = hasher.finish();
    format!("events={events} violations={violations} digest={hash:016x}")
}

/// Summarizes a decoded link: its run, cursor, number of warnings, and note.
fn replay(text: &str) -> String {
    let lab = link::lab_id(text).and_then(lab).unwrap_or(LABS[0]);
    let decoded = link::decode(lab, text);
    let cursor = match decoded.run.cursor {
        Micros::END => "end".to_owned(),
        Micros(time) => format!("{time}us"),
    };
    let digest = digest(&decoded.run);
    let notices = decoded.notices.len();
    let mut summary = format!("  {digest} at={cursor} notices={notices}\n");
    if !decoded.note.is_empty() {
        summary.push_str(&format!("  note: {}\n", decoded.note));
    }
    summary
}

#[test]
fn golden_links_are_stable() {
    // A changed digest means that a shared link now replays a different run.
    assert_snapshot("links", &describe_links(include_str!("../links.txt"), replay));
}
