//! `lab starter`: prints a program to start a coding exercise from.

use crate::input::one_of;
use crate::output::{CliError, CommandOutput};

/// Each language's program.
const STARTERS: [(&str, &str); 2] =
    [("python", include_str!("starters/node.py")), ("rust", include_str!("starters/node.rs"))];

/// Print a program to start a coding exercise from
///
/// It passes the first stage of the broadcast exercise:
///
///   lab starter python > node.py
///   lab code broadcast -- python3 node.py
#[derive(Debug, clap::Args)]
#[command(verbatim_doc_comment)]
pub struct Args {
    /// The program's language.
    #[arg(value_name = "LANGUAGE", value_parser = one_of(STARTERS))]
    program: &'static str,
}

/// Runs the command.
pub fn command(args: Args) -> Result<CommandOutput, CliError> {
    Ok(CommandOutput::text(args.program.to_owned()))
}
