//! Parameter values for a lab.

use std::sync::Arc;

use super::parameter::{InvalidValue, Parameter, quote};
use super::typed::{ParamKey, ParamValue};

/// A value for each of a lab's parameters, and its free-form input. Both are always valid.
#[derive(Clone, Debug)]
pub struct Config {
    parameters: &'static [Parameter],
    values: Vec<i64>,
    pub(crate) input: Arc<str>,
}

impl PartialEq for Config {
    fn eq(&self, other: &Self) -> bool {
        self.input == other.input && self.values_by_id().eq(other.values_by_id())
    }
}

impl Config {
    /// Creates a configuration with every parameter at its default.
    pub fn defaults(parameters: &'static [Parameter]) -> Self {
        Self {
            parameters,
            values: parameters.iter().map(Parameter::default_value).collect(),
            input: Arc::default(),
        }
    }

    /// Returns the free-form input, which is empty by default. See [`crate::Lab::validate_input`].
    pub fn input(&self) -> &str {
        &self.input
    }

    /// Returns the value of one of the lab's parameters.
    ///
    /// Passing another lab's key is a bug. Debug builds panic, and release builds return the key's
    /// default.
    pub fn get<K: ParamKey>(&self, key: K) -> K::Value {
        let raw = self.lookup(key.id);
        debug_assert!(raw.is_some(), "{} belongs to another lab", key.id);
        K::Value::from_raw(raw.unwrap_or(key.default_value()))
    }

    /// Returns the raw value of the parameter with this ID, if the lab has one.
    pub fn lookup(&self, id: &str) -> Option<i64> {
        self.find(id).map(|(_, value)| value)
    }

    /// Sets a parameter, clamping the value to its range.
    ///
    /// # Errors
    /// Returns an error if the value was clamped or the parameter doesn't exist.
    pub fn set(&mut self, id: &str, value: i64) -> Result<(), InvalidValue> {
        let mut slots = self.parameters.iter().zip(&mut self.values);
        let Some((parameter, slot)) = slots.find(|(parameter, _)| parameter.id == id) else {
            return Err(unknown_parameter(id));
        };

        let (min, max) = parameter.range();
        *slot = value.clamp(min, max);
        parameter.check_range(value).map(|_| ())
    }

    /// Parses `text` and sets a parameter, clamping a number to its range.
    ///
    /// # Errors
    /// Returns an error if the text could not be applied as written. If the number was clamped, the
    /// error includes the value that was set.
    pub fn set_text(&mut self, id: &str, text: &str) -> Result<(), InvalidValue> {
        let Some((parameter, _)) = self.find(id) else {
            return Err(unknown_parameter(id));
        };

        let parsed = parameter.parse(text);
        let value = match &parsed {
            Ok(value) => Some(*value),
            Err(error) => error.nearest,
        };
        if let Some(value) = value {
            self.set(id, value)?;
        }
        parsed.map(|_| ())
    }

    /// Iterates over the parameters and their values in declaration order.
    pub fn iter(&self) -> impl Iterator<Item = (&'static Parameter, i64)> + '_ {
        self.parameters.iter().zip(self.values.iter().copied())
    }

    fn values_by_id(&self) -> impl Iterator<Item = (&'static str, i64)> + '_ {
        self.iter().map(|(parameter, value)| (parameter.id, value))
    }

    fn find(&self, id: &str) -> Option<(&'static Parameter, i64)> {
        self.iter().find(|(parameter, _)| parameter.id == id)
    }
}

fn unknown_parameter(id: &str) -> InvalidValue {
    InvalidValue { reason: format!("unknown parameter {}", quote(id)), nearest: None }
}
