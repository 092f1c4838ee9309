//! `lab trace`: prints every event in a run.

use hb_sim::{Format, Run, RunSummary};

use super::input::one_of;
use super::output::{CliError, CommandOutput};
use super::selection::RunSelection;

/// Print every event in a run.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Output format
    ///
    /// - text: one line per event and one per invariant violation
    /// - json: the run, its events with all their data, and any invariant violations
    /// - shiviz: a log with vector clocks, for the ShiViz visualizer (some labs only)
    /// - operations: a history in Jepsen's EDN format, for `lab check-history` (some labs only)
    #[arg(long, default_value = "text", verbatim_doc_comment)]
    #[arg(value_parser = one_of(Format::ALL.map(|format| (format.id(), format))))]
    format: Format,
    /// Same as `--format json`.
    #[arg(long, overrides_with = "format")]
    json: bool,
    #[command(flatten)]
    selection: RunSelection,
}

/// Runs the command.
pub fn command(args: Args) -> Result<CommandOutput, CliError> {
    let format = if args.json { Format::Json } else { args.format };
    let run = args.selection.run()?;

    let mut text =
        (run.lab.engine.export)(&run, format).ok_or_else(|| unsupported_format(&run, format))?;
    if !text.ends_with('\n') {
        text.push('\n');
    }

    if format == Format::Text {
        let history = (run.lab.engine.history)(&run);
        let summary = RunSummary::at(run.lab, &*history, history.end());
        if let Some(outcome) = summary.status.or(summary.violation) {
            text += &format!("Outcome: {outcome}\n");
        }
    }
    Ok(CommandOutput::text(text))
}

/// Creates an error that lists the formats that the run's lab does support.
fn unsupported_format(run: &Run, format: Format) -> CliError {
    let export = run.lab.engine.export;
    let supported = Format::ALL.into_iter().filter(|other| export(run, *other).is_some());
    let supported: Vec<&str> = supported.map(Format::id).collect();
    CliError(format!(
        "{} does not support the {} format; choose from: {}",
        run.lab.id,
        format.id(),
        supported.join(", ")
    ))
}
