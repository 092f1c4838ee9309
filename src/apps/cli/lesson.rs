//! `lab lesson`: runs a lesson's steps.

use hb_service_sim::parse_toml;
use hb_sim::lesson::Lesson;

use crate::input::read_text;
use crate::output::{CliError, CommandOutput, warn};
use crate::table::indented;

/// Run a lesson's steps, and check what they claim
///
/// docs/lessons.md describes the format, and content/lessons/ has examples.
#[derive(Debug, clap::Args)]
#[command(verbatim_doc_comment)]
pub struct Args {
    /// The lesson's file.
    file: String,
    /// Print the lesson as JSON, with its numbers filled in.
    #[arg(long)]
    json: bool,
}

/// Runs the command.
pub fn command(args: Args) -> Result<CommandOutput, CliError> {
    let mut lesson: Lesson = parse_toml(&read_text(&args.file)?, |_| Ok(()))
        .map_err(|error| CliError(format!("{}: {error}", args.file)))?;
    let lab = hb_labs::lab(&lesson.lab)
        .ok_or_else(|| CliError::unknown("lab", &lesson.lab, hb_labs::NAMES.iter().copied()))?;

    let problems = lesson.check(lab);
    let output = if args.json {
        // The JSON has no field for problems, so they go to standard error.
        for problem in &problems {
            warn(&format!("{}: {problem}", args.file));
        }
        CommandOutput::json(&lesson)?
    } else {
        let steps = (1..).zip(&lesson.steps).map(|(number, step)| {
            format!("{number}. {}\n{}", step.title, indented(&step.transcript(lab).join("\n")))
        });
        let errors = problems.iter().map(|problem| format!("error: {problem}\n"));
        CommandOutput::text(steps.chain(errors).collect())
    };
    Ok(output.failed_if(!problems.is_empty()))
}
