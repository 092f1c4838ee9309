//! The output and error types of commands.

use hb_sim::parameter::quote;
use serde::Serialize;

/// A command's output and exit code.
#[derive(Debug)]
pub struct CommandOutput {
    /// The text to print, ending with a newline.
    pub text: String,
    /// The process exit code.
    pub code: u8,
}

impl CommandOutput {
    /// Creates a successful plain text output.
    pub fn text(text: String) -> Self {
        Self { text, code: 0 }
    }

    /// Creates a successful JSON output.
    ///
    /// # Errors
    /// Returns an error if the value can't be serialized.
    pub fn json(value: &impl Serialize) -> Result<Self, CliError> {
        serde_json::to_string_pretty(value)
            .map(|text| Self::text(text + "\n"))
            .map_err(|error| CliError(format!("cannot serialize the output as JSON: {error}")))
    }

    /// Sets the exit code to 1 if what the command checked has failed, and to 0 otherwise.
    pub fn failed_if(self, has_failed: bool) -> Self {
        self.with_code(has_failed.into())
    }

    /// Sets the exit code.
    pub fn with_code(self, code: u8) -> Self {
        Self { code, ..self }
    }
}

/// An error in the arguments or input, with advice on fixing it.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct CliError(pub String);

impl CliError {
    /// Creates an error for an unknown name that lists the valid ones.
    pub fn unknown<'a>(kind: &str, name: &str, known: impl Iterator<Item = &'a str>) -> Self {
        let known: Vec<&str> = known.collect();
        Self(match known.as_slice() {
            [] => format!("unknown {kind} {}; none are available", quote(name)),
            known => format!("unknown {kind} {}; choose from: {}", quote(name), known.join(", ")),
        })
    }
}

/// Prints a warning to stderr that some input was adjusted or ignored.
pub fn warn(message: &str) {
    eprintln!("lab: {message}");
}
