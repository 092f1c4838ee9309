//! Normalization that needs the whole history: ordering events and extracting keys from values.

use std::collections::BTreeSet;

use super::event::{Event, Kind};
use crate::histories::value::Value;

/// Orders the events and extracts their keys where necessary. Returns a note for each change.
pub(super) fn apply(events: &mut [Event]) -> Vec<String> {
    let mut notes = Vec::new();

    if needs_sorting_by_index(events) {
        events.sort_by_key(|event| event.index);
        notes.push("Sorted the events by :index.".to_owned());
    } else if let Some(times) = unsorted_client_times(events) {
        sort_by_time(events, times);
        notes.push("The events were grouped by client; sorted them by :time.".to_owned());
    }

    if has_keyed_values(events) {
        extract_keys(events);
        notes.push(
            "Values are parsed as [key value]; each key is checked independently.".to_owned(),
        );
    }

    notes
}

/// Returns whether the events all have a distinct `:index` and are out of order.
fn needs_sorting_by_index(events: &[Event]) -> bool {
    let indices: Option<Vec<i64>> = events.iter().map(|event| event.index).collect();
    let Some(indices) = indices else { return false };

    let distinct = indices.iter().collect::<BTreeSet<_>>().len() == indices.len();
    distinct && !indices.is_sorted()
}

/// Returns the time of each event if the file is grouped by client and can be put in order only by
/// time. Such a file is a concatenation of per-client logs, so its line order is meaningless.
fn unsorted_client_times(events: &[Event]) -> Option<Vec<u64>> {
    if events.iter().any(|event| event.index.is_some()) {
        return None;
    }
    let times = events.iter().map(|event| event.time).collect::<Option<Vec<u64>>>()?;

    let mut clients: Vec<u32> = events.iter().map(|event| event.process).collect();
    clients.dedup();
    let client_count = clients.iter().collect::<BTreeSet<_>>().len();
    let is_grouped = client_count == clients.len() && client_count > 1;

    let needs_sorting = is_grouped && !times.is_sorted() && !times_decrease(events, &times);
    needs_sorting.then_some(times)
}

/// Sorts events that are grouped by client, given the time of each.
///
/// Events with the same time may overlap, so calls sort before returns, except within one client.
fn sort_by_time(events: &mut [Event], times: Vec<u64>) {
    let mut keys: Vec<(u64, usize)> = Vec::new();
    let mut previous_process = None;
    for (event, time) in events.iter().zip(times) {
        let same_client = previous_process == Some(event.process);
        let rank = match keys.last() {
            Some(&(last_time, last_rank)) if same_client && last_time == time => last_rank + 1,
            _ => usize::from(event.kind != Kind::Invoke),
        };
        keys.push((time, rank));
        previous_process = Some(event.process);
    }

    let mut sorted: Vec<_> = keys.into_iter().zip(events.to_vec()).collect();
    sorted.sort_by_key(|(key, _)| *key);
    for (slot, (_, event)) in events.iter_mut().zip(sorted) {
        *slot = event;
    }
}

/// Returns whether times decrease within any client, which makes them unusable.
fn times_decrease(events: &[Event], times: &[u64]) -> bool {
    let mut pairs = events.windows(2).zip(times.windows(2));
    pairs.any(|pair| match pair {
        ([event, next], [time, next_time]) => event.process == next.process && next_time < time,
        _ => false,
    })
}

/// Returns whether there are calls and each one's value is `[key value]`, as in Jepsen's
/// independent-key tests.
///
/// A compare-and-set already takes a pair, so `[1 2]` has no key but `[:x [1 2]]` does. A register
/// read invoked with `nil` has no key either, nor does a transaction, whose first element is a
/// list.
fn has_keyed_values(events: &[Event]) -> bool {
    let is_keyed = |event: &Event| {
        let (None, Some((key, value))) = (&event.key, as_pair(&event.value)) else {
            return false;
        };
        match event.function.as_str() {
            "cas" => as_pair(value).is_some(),
            "txn" => !matches!(key, Value::List(_)),
            _ => true,
        }
    };

    let mut calls = events.iter().filter(|event| event.kind == Kind::Invoke).peekable();
    calls.peek().is_some() && calls.all(is_keyed)
}

/// Splits each `[key value]` into the event's key and its value.
fn extract_keys(events: &mut [Event]) {
    for event in events {
        // A completion may have a keyword instead, such as `:timed-out`.
        let split = as_pair(&event.value).map(|(key, value)| (key_name(key), value.clone()));
        if let Some((key, value)) = split {
            event.key = Some(key);
            event.value = value;
        }
    }
}

/// Returns a key's name: the contents of a string, or the EDN notation of any other value.
pub(super) fn key_name(key: &Value) -> String {
    match key {
        Value::Text(text) => text.clone(),
        other => other.to_string(),
    }
}

/// Returns the elements of a list that has exactly two.
fn as_pair(value: &Value) -> Option<(&Value, &Value)> {
    match value {
        Value::List(values) => match values.as_slice() {
            [first, second] => Some((first, second)),
            _ => None,
        },
        _ => None,
    }
}
