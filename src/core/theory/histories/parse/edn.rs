//! Parses histories with one EDN map per event, either in a vector or in sequence:
//! `{:process 4, :type :invoke, :f :write, :value 2}`. Also accepts the JSON equivalent:
//! `{"process": 4, "type": "invoke", "f": "write", "value": 2}`.

use super::event::{EXPECTED_KINDS, Event, Kind, ParsedEvents};
use super::reader::EdnReader;
use super::{ParseError, excerpt, normalize};
use crate::histories::value::Value;

const EXPECTED_FORMAT: &str = "a map such as {:process 4, :type :invoke, :f :write, :value 2}";

/// Parses the events in `text`.
///
/// `:key` identifies the object if there are several, and `:time` is in nanoseconds, as in Jepsen.
/// Unknown map keys are ignored. Events from named processes (`:nemesis`) are skipped and counted.
/// The last event may be truncated.
///
/// # Errors
/// Fails on the first malformed line or, if `keyed` is set, on the first event without a `:key`.
pub(super) fn events(text: &str, keyed: bool) -> Result<ParsedEvents, ParseError> {
    let mut reader = EdnReader::new(text, 1);
    let mut parsed = ParsedEvents::default();

    let close = if reader.eat('[') {
        Some(']')
    } else if reader.eat('(') {
        Some(')')
    } else {
        None
    };

    while reader.peek().is_some_and(|next| Some(next) != close) {
        let line = reader.line();
        let checkpoint = reader.clone();
        match reader.value() {
            Ok(value) => add_events(&mut parsed, line, &value, keyed)?,
            Err(error) => {
                // The program may have been stopped while it was writing the last event.
                let at_end = reader.peek().is_none();
                if at_end && !parsed.events.is_empty() && checkpoint.is_last_event() {
                    parsed.truncated = true;
                    return Ok(parsed);
                }
                return Err(error);
            }
        }
    }

    if let Some(close) = close {
        finish_list(&mut reader, &mut parsed, close)?;
    }
    Ok(parsed)
}

/// Reads the bracket that closes the event list, which must end the input. The bracket may be
/// missing if there is at least one event.
fn finish_list(
    reader: &mut EdnReader<'_>,
    parsed: &mut ParsedEvents,
    close: char,
) -> Result<(), ParseError> {
    let is_closed = reader.eat(close);
    let line = reader.line();

    if let Some(trailing) = reader.peek() {
        return Err(ParseError::new(line, excerpt(trailing), "end of input"));
    }
    if !is_closed && parsed.events.is_empty() {
        let expected = format!("another event or {close}");
        return Err(ParseError::new(line, "unexpected end of input", expected));
    }

    parsed.unclosed = !is_closed;
    Ok(())
}

/// Adds one event, or every event in a list such as a tagged one.
fn add_events(
    parsed: &mut ParsedEvents,
    line: usize,
    value: &Value,
    keyed: bool,
) -> Result<(), ParseError> {
    if let Value::List(values) = value {
        return values.iter().try_for_each(|value| add_events(parsed, line, value, keyed));
    }

    // A full test report may nest the events under `:history`.
    if let (Some(events @ Value::List(_)), None) = (value.get("history"), value.get("type")) {
        return add_events(parsed, line, events, keyed);
    }

    match value.get("process") {
        Some(Value::Keyword(name)) => parsed.skip_named_process(name),
        Some(Value::Text(name)) if name == "nemesis" => parsed.skip_named_process(name),
        process => {
            let event = parse_event(line, value, keyed)?;
            parsed.missing_process += usize::from(process.is_none());
            parsed.events.push(event);
        }
    }
    Ok(())
}

/// Converts the map that starts on `line` to an event.
fn parse_event(line: usize, map: &Value, keyed: bool) -> Result<Event, ParseError> {
    if !matches!(map, Value::Map(_)) {
        return Err(ParseError::new(line, excerpt(map), EXPECTED_FORMAT));
    }

    // Elle requires neither a process nor a function.
    let is_transaction = map.get("value").is_some_and(is_transaction);
    let process = match map.get("process") {
        Some(Value::Integer(number)) => u32::try_from(*number).ok(),
        Some(Value::Text(digits)) => digits.parse().ok(),
        None if is_transaction => Some(0),
        _ => None,
    };
    let process = process.ok_or_else(|| field_error(line, map, "process", "a 32-bit integer"))?;

    let function = match map.get("f") {
        None if is_transaction => Some("txn"),
        function => function.and_then(Value::name),
    };
    let function = function.ok_or_else(|| field_error(line, map, "f", "a keyword"))?;

    let key = match map.get("key") {
        None | Some(Value::Nil) if keyed => {
            return Err(field_error(line, map, "key", "a string or an integer"));
        }
        None | Some(Value::Nil) => None,
        Some(key) => Some(normalize::key_name(key)),
    };

    let kind = map.get("type").and_then(Value::name).and_then(Kind::from_name);
    let kind = kind.ok_or_else(|| field_error(line, map, "type", EXPECTED_KINDS))?;

    let integer = |name: &str| match map.get(name) {
        Some(Value::Integer(number)) => Some(*number),
        _ => None,
    };
    Ok(Event {
        line,
        process,
        kind,
        function: function.to_owned(),
        value: map.get("value").cloned().unwrap_or(Value::Nil),
        key,
        error: map.get("error").cloned(),
        time: integer("time").and_then(|nanos| u64::try_from(nanos).ok()),
        index: integer("index"),
    })
}

/// Returns whether a value is a list of micro-operations, such as `[[:append 5 1] [:r 6 nil]]`.
fn is_transaction(value: &Value) -> bool {
    let is_micro_op = |value: &Value| match value {
        Value::List(parts) => parts.first().is_some_and(|first| first.name().is_some()),
        _ => false,
    };
    matches!(value, Value::List(ops) if !ops.is_empty() && ops.iter().all(is_micro_op))
}

/// Creates the error for a missing or invalid field.
fn field_error(line: usize, map: &Value, name: &str, expected: &str) -> ParseError {
    let message = map.get(name).map_or_else(
        || format!("the event has no :{name}"),
        |value| format!(":{name} is {}", excerpt(value)),
    );
    ParseError::new(line, message, format!("{expected}, in {EXPECTED_FORMAT}"))
}
