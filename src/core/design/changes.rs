//! Designs written as their differences from another design.

use hb_service_sim::{Design, Error, Field};
use serde::Deserialize;
use serde_json::{Map, Value, json};

use crate::DesignChallenge;

/// The lists whose items are addressed by name.
const NAMED_LISTS: [&str; 6] =
    ["clients", "services", "caches", "databases", "brokers", "endpoints"];

/// Settings to merge into a design, such as `services.api.instances = 4`.
///
/// A new name adds a component or endpoint, and `false` removes one. Other lists are replaced.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Changes(Map<String, Value>);

impl DesignChallenge {
    /// Applies `changes` to the reference solution named `base`, or else to the starting design.
    ///
    /// # Errors
    ///
    /// Fails if there is no such solution, or if a setting is unknown or has the wrong type.
    pub fn variant(&self, base: Option<&str>, changes: &Changes) -> Result<Design, Error> {
        let Some(name) = base else {
            return changes.apply(&self.design);
        };

        // A solution has no clients until parsing fills in its design.
        let solutions = self.stages.iter().flat_map(|stage| &stage.solutions);
        let resolved: Vec<_> =
            solutions.filter(|solution| !solution.design.clients.is_empty()).collect();
        let names: Vec<_> = resolved.iter().map(|solution| solution.name.as_str()).collect();
        let index = Field::new("extends").find("solution", name, &names)?;

        changes.apply(&resolved[index].design)
    }
}

impl Changes {
    /// Returns a copy of a design with these settings merged in.
    pub(crate) fn apply(&self, design: &Design) -> Result<Design, Error> {
        let invalid = |error: serde_json::Error| Field::new("changes").error(&error.to_string());

        let mut settings = serde_json::to_value(design).map_err(invalid)?;
        merge(&mut settings, &self.0);
        serde_json::from_value(settings).map_err(invalid)
    }
}

/// Merges `changes` into a table, recursively. Any other `target` starts as an empty table.
fn merge(target: &mut Value, changes: &Map<String, Value>) {
    if !target.is_object() {
        *target = json!({});
    }

    for (key, change) in changes {
        let value = &mut target[key];
        match change {
            Value::Object(items) if NAMED_LISTS.contains(&key.as_str()) => {
                merge_by_name(value, items);
            }
            Value::Object(fields) => merge(value, fields),
            _ => value.clone_from(change),
        }
    }
}

/// Adds, changes, or removes the items of one of the [`NAMED_LISTS`].
fn merge_by_name(list: &mut Value, changes: &Map<String, Value>) {
    let mut items = list.as_array().cloned().unwrap_or_default();
    for (name, change) in changes {
        let existing = items.iter().position(|item| item["name"] == *name);
        let index = existing.unwrap_or(items.len());
        if existing.is_none() {
            items.push(json!({ "name": name }));
        }

        match change {
            Value::Object(fields) => merge(&mut items[index], fields),
            Value::Bool(false) => drop(items.remove(index)),
            // Deserializing reports the wrong type.
            _ => items[index].clone_from(change),
        }
    }
    *list = items.into();
}
