//! `lab code`: runs a coding exercise's tests.

mod process;
mod quickjs;

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use hb_exercises::javascript::RUN_TIMEOUT;
use hb_exercises::{Counterexample, Lane, Stage};

use self::process::Process;
use crate::built_in;
use crate::input::read_text;
use crate::output::{CliError, CommandOutput};

/// How many of a failing run's last events are all printed.
const MAX_EVENTS: usize = 40;
/// How far from the end of a failing run the clients' events are still printed, in events.
const CLIENT_EVENT_WINDOW: usize = 10 * MAX_EVENTS;
/// The lane that the clients share in a recording.
const CLIENT_LANE: Lane = 0;

/// Test a solution to a coding exercise
///
/// The solution is a JavaScript file, or a program in any language:
///
///   lab code broadcast --js broadcast.js
///   lab code broadcast -- python3 node.py
///
/// `lab starter` prints a program to start from, and docs/exercises.md describes its protocol.
#[derive(Debug, clap::Args)]
#[command(verbatim_doc_comment)]
pub struct Args {
    /// One of the book's exercises, such as broadcast, or an exercise's folder.
    exercise: String,
    /// The stage's ID. The default is every stage, until one fails.
    #[arg(long, value_name = "ID")]
    stage: Option<String>,
    /// A JavaScript file, or - for standard input.
    #[arg(
        long,
        value_name = "FILE",
        required_unless_present = "program",
        conflicts_with = "program"
    )]
    js: Option<String>,
    /// The number of random runs, instead of the stage's.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    runs: Option<u32>,
    /// Save a failing run to this file, which the exercise's page can open.
    #[arg(long, value_name = "FILE")]
    recording: Option<PathBuf>,
    /// How many seconds the solution may take for one run.
    #[arg(long, value_name = "SECONDS", default_value_t = RUN_TIMEOUT.as_secs())]
    timeout: u64,
    /// The program and its arguments.
    #[arg(last = true)]
    program: Vec<String>,
}

/// The code under test.
enum Solution {
    JavaScript(String),
    Program(Process),
}

/// Runs the command.
pub fn command(args: Args) -> Result<CommandOutput, CliError> {
    let exercise = built_in::exercise(&args.exercise)?;
    let stages = select_stages(exercise.stages, args.stage.as_deref())?;

    let timeout = Duration::from_secs(args.timeout);
    let mut solution = match &args.js {
        Some(file) => Solution::JavaScript(read_text(file)?),
        None => Solution::Program(Process::spawn(&args.program, timeout)?),
    };

    let mut text = String::new();
    for Stage { id, mut tests, .. } in stages {
        tests.runs = args.runs.unwrap_or(tests.runs);
        let report = match &mut solution {
            Solution::JavaScript(code) => quickjs::test(code, tests, timeout)?,
            Solution::Program(process) => hb_exercises::test(process, &tests, None, &mut |_| {}),
        };
        let Some(counterexample) = &report.counterexample else {
            text += &format!("{id}: passed. {}\n", report.summary());
            continue;
        };

        if let Some(path) = &args.recording {
            save_recording(counterexample, path)?;
        }
        text += &format!("{id}: failed. {}", describe(counterexample));
        return Ok(CommandOutput::text(text).failed_if(true));
    }
    Ok(CommandOutput::text(text))
}

/// Returns the stage with the given ID, or every stage if there is no ID.
fn select_stages(mut stages: Vec<Stage>, id: Option<&str>) -> Result<Vec<Stage>, CliError> {
    let Some(id) = id else { return Ok(stages) };
    if stages.iter().all(|stage| stage.id != id) {
        let known = stages.iter().map(|stage| stage.id.as_str());
        return Err(CliError::unknown("stage", id, known));
    }

    stages.retain(|stage| stage.id == id);
    Ok(stages)
}

fn save_recording(counterexample: &Counterexample, path: &Path) -> Result<(), CliError> {
    let json = CommandOutput::json(counterexample)?.text;
    fs::write(path, json)
        .map_err(|error| CliError(format!("cannot write {}: {error}", path.display())))
}

/// Describes a failure and the events that led to it.
fn describe(counterexample: &Counterexample) -> String {
    let failure = &counterexample.failure;
    let place = failure.line.map(|line| format!("Line {line}: ")).unwrap_or_default();
    let mut lines =
        vec![place + &failure.headline, failure.detail.clone(), counterexample.origin()];
    lines.extend(event_lines(counterexample));

    lines.iter().filter(|line| !line.is_empty()).map(|line| format!("{line}\n")).collect()
}

/// Lists the last events of a failing run, and the clients' events before those.
fn event_lines(counterexample: &Counterexample) -> Vec<String> {
    let events: Vec<_> = counterexample.recording.listed_events().collect();

    let mut lines = Vec::new();
    for (index, event) in events.iter().enumerate() {
        let from_end = events.len() - index;
        let is_client = event.lane == CLIENT_LANE;
        if from_end <= MAX_EVENTS || (is_client && from_end < CLIENT_EVENT_WINDOW) {
            let milliseconds = event.at.0 / 1_000;
            lines.push(format!("{milliseconds:>7} ms  {}", counterexample.describe(event)));
        }
    }

    let omitted = events.len() - lines.len();
    if omitted > 0 {
        let note =
            format!("({omitted} earlier events are left out. Use --recording to see them all.)");
        lines.insert(0, note);
    }
    lines
}
