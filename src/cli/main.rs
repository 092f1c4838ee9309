//! The `lab` CLI, which runs labs without a browser and exposes the checkers and algorithms behind
//! them.
//!
//! Each command has its own module and an entry in [`COMMANDS`]. It parses its arguments and
//! returns either an [`CommandOutput`] to print or a [`CliError`], which exits with code 2.

mod arguments;
mod explore;
mod history;
mod input;
mod link;
mod list;
mod log;
mod model;
mod output;
mod run;
mod selection;
mod show;
mod table;
mod trace;

use std::io::{self, Write};
use std::process::ExitCode;

use arguments::Arguments;
use output::{CliError, CommandOutput};

/// A subcommand.
struct Command {
    /// The name on the command line.
    name: &'static str,
    /// A one-line description.
    about: &'static str,
    /// The usage text for `lab help NAME`.
    help: &'static str,
    /// The entry point.
    run: fn(&mut Arguments) -> Result<CommandOutput, CliError>,
}

/// All commands. To add one, declare its module above and add an entry here.
const COMMANDS: &[Command] = &[
    Command {
        name: "list",
        about: "list all labs",
        help: list::HELP,
        run: list::command,
    },
    Command {
        name: "show",
        about: "show a lab's parameters, actions, scenarios, metrics, and references",
        help: show::HELP,
        run: show::command,
    },
    Command {
        name: "run",
        about: "run a lab with one or more seeds and print its metrics",
        help: run::HELP,
        run: run::command,
    },
    Command {
        name: "trace",
        about: "print every event in a run",
        help: trace::HELP,
        run: trace::command,
    },
    Command {
        name: "link",
        about: "print the link that opens a run in the book",
        help: link::HELP,
        run: link::command,
    },
    Command {
        name: "explore",
        about: "model check a protocol's invariants, within limits",
        help: explore::HELP,
        run: explore::command,
    },
    Command {
        name: "check-history",
        about: "check whether a history of operations is linearizable",
        help: history::HELP,
        run: history::command,
    },
    Command {
        name: "analyse-log",
        about: "count the ordered and concurrent event pairs in a ShiViz log",
        help: log::HELP,
        run: log::command,
    },
    Command {
        name: "model",
        about: "run one of the book's algorithms on your own input",
        help: model::HELP,
        run: model::command,
    },
];

fn main() -> ExitCode {
    match dispatch(&mut Arguments::from_env()) {
        Ok(output) => print(&output),
        Err(error) => {
            eprintln!("lab: {error}");
            ExitCode::from(2)
        }
    }
}

/// Runs the command named by the arguments.
fn dispatch(arguments: &mut Arguments) -> Result<CommandOutput, CliError> {
    let name = arguments.command()?;
    match name.as_deref() {
        None => Ok(CommandOutput::text(overview())),
        Some("help") => {
            let topic = arguments.command()?;
            arguments.end()?;
            topic.map_or_else(|| Ok(CommandOutput::text(overview())), |name| help(&name))
        }
        Some(name) => {
            let command = find(name)?;
            arguments.set_command(command.name);
            if arguments.wants_help() {
                return help(name);
            }
            (command.run)(arguments)
        }
    }
}

fn find(name: &str) -> Result<&'static Command, CliError> {
    COMMANDS
        .iter()
        .find(|command| command.name == name)
        .ok_or_else(|| {
            let names = COMMANDS.iter().map(|command| command.name);
            CliError::unknown("command", name, names)
        })
}

fn help(name: &str) -> Result<CommandOutput, CliError> {
    find(name).map(|command| CommandOutput::text(command.help.to_owned()))
}

fn overview() -> String {
    let rows = COMMANDS
        .iter()
        .map(|command| vec![format!("  lab {}", command.name), command.about.to_owned()]);
    let commands = table::aligned(rows);
    format!(
        "Runs the book's labs from the command line. A run produces the same events as in the browser.\n\n\
         {commands}\n\
         Run `lab help COMMAND` for a command's options. See docs/lab.md for the --json output.\n\
         Exit codes: 0 success, 1 history is not linearizable, 2 invalid arguments or input.\n"
    )
}

/// Prints a command's output. A broken pipe (`lab trace … | head`) is not an error.
fn print(output: &CommandOutput) -> ExitCode {
    let mut out = io::stdout().lock();
    let result = out
        .write_all(output.text.as_bytes())
        .and_then(|()| out.flush());
    match result {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
            eprintln!("lab: cannot write the output: {error}");
            ExitCode::from(2)
        }
        _ => ExitCode::from(output.code),
    }
}
