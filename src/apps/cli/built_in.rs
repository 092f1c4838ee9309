//! The book's design challenges and coding exercises, so that `lab` needs no checkout.
//!
//! An argument names a file or a folder if one exists, and otherwise one of these.

use std::fs;
use std::path::Path;

use hb_design::DesignChallenge;
use hb_exercises::Exercise;
use include_dir::{Dir, File, include_dir};

use crate::input::read_text;
use crate::output::CliError;

static CHALLENGES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../../../content/design-challenges");
static EXERCISES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../../../content/exercises");

/// The file that makes a folder an exercise.
const EXERCISE_FILE: &str = "exercise.toml";

/// Reads a challenge from a file, or by a name such as `ticket-sale`.
pub fn challenge(name: &str) -> Result<DesignChallenge, CliError> {
    let text = if is_name(name) && !Path::new(name).is_file() {
        let file = CHALLENGES.get_file(format!("{name}.toml")).and_then(File::contents_utf8);
        let names = CHALLENGES.files().filter_map(|file| file.path().file_stem()?.to_str());
        file.ok_or_else(|| CliError::unknown("challenge", name, names))?.to_owned()
    } else {
        read_text(name)?
    };
    DesignChallenge::from_toml("", &text).map_err(|error| CliError(format!("{name}: {error}")))
}

/// Reads an exercise from a folder, or by a name such as `broadcast`.
pub fn exercise(name: &str) -> Result<Exercise, CliError> {
    let folder = Path::new(name);
    // A reader's own work is often in a folder with the exercise's name.
    let exercise = if is_name(name) && !folder.join(EXERCISE_FILE).is_file() {
        if EXERCISES.get_dir(name).is_none() {
            let names = EXERCISES.dirs().filter_map(|dir| dir.path().to_str());
            return Err(CliError::unknown("exercise", name, names));
        }
        Exercise::load(&|file| {
            EXERCISES.get_file(folder.join(file))?.contents_utf8().map(str::to_owned)
        })
    } else {
        Exercise::load(&|file| fs::read_to_string(folder.join(file)).ok())
    };
    exercise.map_err(|error| CliError(format!("{name}: {error}")))
}

/// Returns whether an argument could be a name, as opposed to a path or standard input.
fn is_name(argument: &str) -> bool {
    argument != "-" && !argument.contains(['/', '\\', '.'])
}
