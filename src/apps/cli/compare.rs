//! `lab compare`: runs the figures of a worked design.

use hb_design::SEEDS;
use hb_design::comparison::{Comparison, Simulations};

use crate::input::read_text;
use crate::output::{CliError, CommandOutput};
use crate::table::{aligned, indented};

/// Run a worked design's figures, and check what they claim
///
/// docs/worked-designs.md describes the format, and content/worked-design-simulations/ has
/// examples.
#[derive(Debug, clap::Args)]
#[command(verbatim_doc_comment)]
pub struct Args {
    /// The simulations file.
    file: String,
    /// The random seed. Pages use the default.
    #[arg(long, value_name = "N", default_value_t = SEEDS[0])]
    seed: u64,
}

/// Runs the command.
pub fn command(args: Args) -> Result<CommandOutput, CliError> {
    let invalid = |error| CliError(format!("{}: {error}", args.file));
    let simulations = Simulations::from_toml(&read_text(&args.file)?).map_err(invalid)?;

    let mut text = String::new();
    let mut is_wrong = false;
    for id in simulations.ids() {
        let (comparison, surprises) = simulations.compare(id, args.seed).map_err(invalid)?;
        let details = format_table(&comparison) + &surprises.join("\n");
        text += &format!("{id}\n{}\n", indented(&details));
        is_wrong |= !surprises.is_empty();
    }

    Ok(CommandOutput::text(text).failed_if(is_wrong))
}

/// Formats a table with a row for each target and a column for each design.
fn format_table(comparison: &Comparison) -> String {
    let mut header = vec![String::new(), "Target".to_owned()];
    header.extend(comparison.designs.iter().map(|design| design.title.clone()));

    let mut rows = vec![header];
    for (index, (label, target)) in comparison.targets.iter().enumerate() {
        let mut row = vec![label.clone(), target.clone()];
        for design in &comparison.designs {
            let measurement = &design.results[index];
            let note = if measurement.is_met { "" } else { " (missed)" };
            row.push(format!("{}{note}", measurement.value));
        }
        rows.push(row);
    }
    aligned(rows)
}
