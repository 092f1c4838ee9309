//! How one design differs from another, in words.
//!
//! Designs are compared in their serialized form, so a new setting needs no code here.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
};

use hb_service_sim::{Cache, Design};
use serde_json::Value;

use crate::text::grouped;

/// Fields that are shown another way, or that a challenge sets for the reader.
const OMITTED: [&str; 15] = [
    "name",
    "to",
    "endpoints",
    "tables",
    "latency",
    "workers",
    "connections",
    "lookup_time",
    "publish_time",
    "read_time",
    "write_time",
    "round_trip",
    "rebuild_time",
    "slowdown",
    "warmup",
];

/// The steps that a cache passes on to its origin.
const DATA_STEPS: [&str; 4] = ["read", "write", "conditional-write", "increment"];

/// Each setting that has a value, by name.
type Settings = BTreeMap<String, Description>;

/// A setting's value, in words.
#[derive(PartialEq, Eq)]
enum Description {
    /// A list of steps, which is too long to show next to its old version.
    Steps(String),
    /// Any other value.
    Plain(String),
}

impl fmt::Display for Description {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Self::Steps(text) | Self::Plain(text)) = self;
        f.write_str(text)
    }
}

/// Lists the components that `theirs` adds or removes, and the settings that it changes.
pub fn differences(yours: &Design, theirs: &Design) -> Vec<String> {
    compare(yours, theirs, parenthesized)
}

/// Lists the reader's own edits. A new component is only named, since most of its settings are
/// defaults.
pub fn edits(before: &Design, after: &Design) -> Vec<String> {
    compare(before, after, |_| String::new())
}

/// Lists the differences as sentences. `details` describes the settings of a new component.
fn compare(yours: &Design, theirs: &Design, details: fn(&Settings) -> String) -> Vec<String> {
    let mut unmatched = components(yours);
    let mut lines = Vec::new();

    for (component, after) in components(theirs) {
        match unmatched.remove(&component) {
            Some(before) => lines.extend(changed_settings(&component, &before, &after)),
            None => lines.push(format!("Adds {component}{}.", details(&after))),
        }
    }

    lines.extend(unmatched.into_keys().map(|component| format!("Doesn’t have {component}.")));
    lines
}

/// Returns a sentence for each setting that differs between two versions of a component.
fn changed_settings(component: &str, before: &Settings, after: &Settings) -> Vec<String> {
    let names: BTreeSet<_> = before.keys().chain(after.keys()).collect();
    let changed = names.into_iter().filter(|&name| before.get(name) != after.get(name));

    let describe = |name: &String| match (before.get(name), after.get(name)) {
        (_, None) => format!("In {component}, “{name}” has its default value."),
        (_, Some(Description::Steps(new))) => {
            format!("In {component}, the {name} are: {new}.")
        }
        (Some(old), Some(new)) => format!("In {component}, “{name}” is {new} instead of {old}."),
        (None, Some(new)) => format!("In {component}, “{name}” is {new}."),
    };
    changed.map(describe).collect()
}

/// Returns each component's settings, under a name such as “the seats database.”
fn components(design: &Design) -> BTreeMap<String, Settings> {
    let caches = &design.caches;
    // Only a map whose keys aren't strings fails to serialize, and a design has none.
    let mut design = serde_json::to_value(design).unwrap_or_default();
    name_origins(&mut design, caches);

    let mut components = BTreeMap::new();
    for kind in ["client", "service", "cache", "database", "broker"] {
        for component in items(&design[format!("{kind}s")]) {
            let name = crate::text::component(&text(&component["name"]), kind);
            components.insert(name, component_settings(component));
        }
    }
    components
}

/// Names the origin in each step that uses a cache, because “write to cache” suggests that the
/// data goes no further.
fn name_origins(value: &mut Value, caches: &[Cache]) {
    match value {
        Value::Array(items) => {
            for item in items {
                name_origins(item, caches);
            }
        }
        Value::Object(fields) => {
            for (name, field) in fields {
                if DATA_STEPS.contains(&name.as_str()) {
                    name_origin(field, caches);
                } else {
                    name_origins(field, caches);
                }
            }
        }
        _ => {}
    }
}

/// Changes a callee such as “cache” to “links through cache.”
fn name_origin(call: &mut Value, caches: &[Cache]) {
    let callee = if call.is_object() { call.get_mut("to") } else { Some(call) };
    let Some(Value::String(callee)) = callee else { return };

    if let Some(cache) = caches.iter().find(|cache| cache.name == *callee) {
        *callee = format!("{} through {}", cache.origin.to, cache.name);
    }
}

/// Returns a component's own settings, and one more for each of its endpoints and tables.
fn component_settings(component: &Value) -> Settings {
    let mut settings = settings(component);

    for endpoint in items(&component["endpoints"]) {
        let name = format!("“{}” steps", text(&endpoint["name"]));
        settings.insert(name, Description::Steps(steps(&endpoint["steps"])));
    }

    for table in items(&component["tables"]) {
        let name = format!("{} table", text(&table["name"]));
        let details = text(table);
        let description = if details.is_empty() { "added".to_owned() } else { details };
        settings.insert(name, Description::Plain(description));
    }
    settings
}

/// Returns the items of a list, or none if the design leaves the list out.
fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// Describes the fields of a table, except those that are unset or [`OMITTED`].
fn settings(table: &Value) -> Settings {
    let fields = table.as_object().into_iter().flatten();
    fields
        .filter(|(name, value)| !value.is_null() && !OMITTED.contains(&name.as_str()))
        .map(|(name, value)| {
            let description = if name == "steps" {
                Description::Steps(steps(value))
            } else {
                Description::Plain(text(value))
            };
            (label(name), description)
        })
        .collect()
}

/// Returns what the editor calls a field.
fn label(field: &str) -> String {
    match field {
        "capacity" => "entries per instance".to_owned(),
        "coalesce" => "coalesce misses".to_owned(),
        "credits" => "prefetch".to_owned(),
        "local" => "route by session".to_owned(),
        "writes" => "write policy".to_owned(),
        _ => field.replace(['_', '-'], " ").replace("ttl", "TTL"),
    }
}

/// Describes a list of steps, without the work that a challenge starts every endpoint with.
fn steps(list: &Value) -> String {
    let steps = items(list).filter_map(|step| step.as_object()?.iter().next()).enumerate();
    let phrases: Vec<_> = steps
        .filter(|&(index, (kind, _))| index > 0 || kind != "compute")
        .map(|(_, (kind, target))| step(kind, &text(target)))
        .collect();

    if phrases.is_empty() { "none".to_owned() } else { phrases.join(", then ") }
}

/// Describes a step, given its name in a design file.
fn step(kind: &str, target: &str) -> String {
    match kind {
        "compute" => "compute".to_owned(),
        "parallel" => format!("call {target} in parallel"),
        "read" => format!("read from {target}"),
        "write" | "conditional-write" | "publish" => format!("{} to {target}", label(kind)),
        "increment" => format!("increment a counter in {target}"),
        "undo" => format!("undo the change in {target}"),
        "stop-unless" => format!("stop unless the value is {target}"),
        _ => format!("{kind} {target}"),
    }
}

/// Describes a setting's value. A call is described by its callee, and then its own settings.
fn text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Bool(true) => "on".to_owned(),
        Value::Bool(false) => "off".to_owned(),
        Value::Array(items) => items.iter().map(text).collect::<Vec<_>>().join(" and "),
        Value::Object(fields) => match fields.get("to") {
            Some(callee) => text(callee) + &parenthesized(&settings(value)),
            None => listed(&settings(value)),
        },
        Value::Number(_) | Value::Null => value.as_u64().map_or_else(|| value.to_string(), grouped),
    }
}

fn listed(settings: &Settings) -> String {
    let pairs: Vec<_> = settings.iter().map(|(name, value)| format!("{name} {value}")).collect();
    pairs.join(", ")
}

fn parenthesized(settings: &Settings) -> String {
    if settings.is_empty() { String::new() } else { format!(" ({})", listed(settings)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_that_uses_a_cache_names_its_origin() {
        let [before, after]: [Design; 2] = [
            "services = [{ name = 'api', steps = [{ write = 'db' }] }]",
            "caches = [{ name = 'cache', origin = 'db' }]
            services = [{ name = 'api', steps = [
                { read = { to = 'cache', timeout = '1s' } },
                { write = 'cache' },
            ] }]",
        ]
        .map(|text| toml::from_str(text).unwrap());

        assert_eq!(
            edits(&before, &after)[0],
            "In the api service, the steps are: read from db through cache (timeout 1s), \
             then write to db through cache."
        );
    }

    #[test]
    fn lists_additions_changes_and_removals() {
        let [yours, theirs] = [
            "services = [{ name = 'api', steps = [{ write = 'db' }] }, { name = 'old' }]",
            "services = [
                { name = 'new' },
                { name = 'api', instances = 3, steps = [
                    { compute = '2ms' },
                    { read = 'db' },
                    { conditional-write = { to = 'db', timeout = '1s' } },
                ] },
            ]",
        ]
        .map(|text| toml::from_str(text).unwrap());

        assert_eq!(
            differences(&yours, &theirs),
            [
                "In the api service, “instances” is 3 instead of 1.",
                "In the api service, the steps are: read from db, \
                 then conditional write to db (timeout 1s).",
                "Adds the new service (instances 1).",
                "Doesn’t have the old service.",
            ]
        );
        assert_eq!(edits(&yours, &theirs)[2], "Adds the new service.");
        assert!(differences(&theirs, &theirs).is_empty());
    }
}
