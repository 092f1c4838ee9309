//! The `lab` CLI, which runs labs without a browser and exposes the checkers behind them.
//!
//! Each command has its own module and a variant of [`Command`]. It returns either a
//! [`CommandOutput`] to print or a [`output::CliError`], which exits with code 2.

mod built_in;
mod code;
mod compare;
mod explore;
mod grade;
mod history;
mod input;
mod lesson;
mod link;
mod list;
mod output;
mod run;
mod selection;
mod show;
mod simulate;
mod starter;
mod table;
mod trace;

use std::io::{self, Write};
use std::process::ExitCode;

use clap::{CommandFactory, Parser, Subcommand};

use output::CommandOutput;

/// Runs the book's labs from the command line. A run produces the same events as in the browser.
#[derive(Debug, Parser)]
#[command(name = "lab", args_override_self = true, after_help = EXIT_CODES)]
struct Cli {
    #[command(subcommand)]
    command: Option<Command>,
}

const EXIT_CODES: &str = "\
Exit codes: 0 success, 1 history is not linearizable, simulation stopped at a limit,
design or code failed a stage, or a claim in the content is wrong, 2 invalid arguments or input.";

/// The exit code of a command that couldn't do its work.
const ERROR_EXIT_CODE: u8 = 2;

#[derive(Debug, Subcommand)]
enum Command {
    List(list::Args),
    Show(show::Args),
    Run(run::Args),
    Simulate(simulate::Args),
    Grade(grade::Args),
    Code(code::Args),
    Starter(starter::Args),
    Compare(compare::Args),
    Lesson(lesson::Args),
    Trace(trace::Args),
    Link(link::Args),
    Explore(explore::Args),
    CheckHistory(history::Args),
}

fn main() -> ExitCode {
    let result = match Cli::parse().command {
        Some(Command::List(args)) => list::command(args),
        Some(Command::Show(args)) => show::command(args),
        Some(Command::Run(args)) => run::command(args),
        Some(Command::Simulate(args)) => simulate::command(args),
        Some(Command::Grade(args)) => grade::command(args),
        Some(Command::Code(args)) => code::command(args),
        Some(Command::Starter(args)) => starter::command(args),
        Some(Command::Compare(args)) => compare::command(args),
        Some(Command::Lesson(args)) => lesson::command(args),
        Some(Command::Trace(args)) => trace::command(args),
        Some(Command::Link(args)) => link::command(args),
        Some(Command::Explore(args)) => explore::command(args),
        Some(Command::CheckHistory(args)) => history::command(args),
        None => Ok(CommandOutput::text(Cli::command().render_help().to_string())),
    };

    match result {
        Ok(output) => print(&output),
        Err(error) => {
            eprintln!("lab: {error}");
            ExitCode::from(ERROR_EXIT_CODE)
        }
    }
}

/// Prints a command's output. A broken pipe (`lab trace … | head`) is not an error.
fn print(output: &CommandOutput) -> ExitCode {
    let mut out = io::stdout().lock();
    let result = out.write_all(output.text.as_bytes()).and_then(|()| out.flush());
    match result {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
            eprintln!("lab: cannot write the output: {error}");
            ExitCode::from(ERROR_EXIT_CODE)
        }
        _ => ExitCode::from(output.code),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn argument_definitions_are_consistent() {
        Cli::command().debug_assert();
    }
}
