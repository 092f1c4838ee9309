//! `lab explore`: model checks a protocol within limits and reports the shortest run that violates
//! an invariant.

use std::fmt::Write as _;

use hb_sim::model_check::{CheckStatus, DynModelChecker, Gap, Limits};
use hb_sim::{Lab, Micros, Run, link};
use serde_json::json;

use super::input::one_of;
use super::output::{CliError, CommandOutput};
use super::selection::RunSelection;

/// The number of states to explore between checks of the search's status.
const STATES_PER_BATCH: usize = 1_000;

/// Model check a protocol's invariants, within limits
///
/// Searches breadth-first from a point in a run (by default, once all nodes have started). Reports
/// the number of distinct states, the search depth, and whether an invariant can be violated. If
/// one can, prints a link to the shortest counterexample. If not, lists the invariants that it
/// tested and the bounds that it reached. LAB is a message-passing lab or one of the published
/// specifications: two-phase, t-commit, lamport-mutex.
#[derive(Debug, clap::Args)]
#[command(verbatim_doc_comment)]
pub struct Args {
    /// Invariant to check (default: all).
    #[arg(long, value_name = "ID")]
    property: Option<String>,
    /// Print JSON; see docs/lab.md.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    selection: RunSelection,
    #[command(flatten)]
    limits: LimitOverrides,
}

/// Runs the command.
#[expect(clippy::disallowed_types, reason = "the output includes the elapsed time")]
pub fn command(args: Args) -> Result<CommandOutput, CliError> {
    let mut run = args.selection.run()?;
    if !args.selection.has_cursor() {
        run.cursor = startup_end(&run);
    }

    check_property(run.lab, args.property.as_deref())?;
    let limits = args.limits.apply_to(run.lab.limits).clamped();
    let Some(start_search) = run.lab.model_checker else {
        let reason = "has no model checker and cannot be explored; see: lab help explore";
        return Err(CliError(format!("{} {reason}", run.lab.id)));
    };

    let start = std::time::Instant::now();
    let mut search = start_search(&run, args.property.as_deref(), limits);
    while search.status() == CheckStatus::Searching {
        search.advance(STATES_PER_BATCH);
    }
    let seconds = start.elapsed().as_secs_f64();

    Ok(if args.json {
        json_output(&run, search.as_ref(), seconds)
    } else {
        text_output(&run, search.as_ref(), seconds)
    })
}

/// Returns the time by which all nodes have started. Each starts in its own microsecond.
fn startup_end(run: &Run) -> Micros {
    Micros(u64::from((run.lab.nodes)(&run.config)))
}

/// Rejects a `--property` that the lab doesn't have.
fn check_property(lab: &Lab, property: Option<&str>) -> Result<(), CliError> {
    let known = (lab.engine.properties)();
    match property {
        Some(id) if known.iter().all(|property| property.id != id) => {
            let ids = known.iter().map(|property| property.id);
            Err(CliError::unknown("invariant", id, ids))
        }
        _ => Ok(()),
    }
}

/// The search limits set on the command line.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Limits")]
struct LimitOverrides {
    /// Maximum number of states to explore.
    #[arg(long, value_name = "N")]
    states: Option<usize>,
    /// Maximum number of steps.
    #[arg(long, value_name = "N")]
    depth: Option<usize>,
    /// Maximum number of dropped messages.
    #[arg(long, value_name = "N")]
    drops: Option<u8>,
    /// Maximum number of duplicated messages.
    #[arg(long, value_name = "N")]
    duplicates: Option<u8>,
    /// Maximum number of crashes.
    #[arg(long, value_name = "N")]
    crashes: Option<u8>,
    /// Maximum number of client requests.
    #[arg(long, value_name = "N")]
    requests: Option<u8>,
    /// Allow a message to be delivered at any later time, any number of times.
    #[arg(long, value_parser = one_of([("on", true), ("off", false)]))]
    redelivery: Option<bool>,
    /// Merge states that differ only in node names.
    #[arg(long, value_parser = one_of([("on", true), ("off", false)]))]
    symmetry: Option<bool>,
}

impl LimitOverrides {
    /// Returns the lab's default limits with these overrides applied.
    fn apply_to(&self, defaults: Limits) -> Limits {
        Limits {
            states: self.states.unwrap_or(defaults.states),
            depth: self.depth.unwrap_or(defaults.depth),
            drops: self.drops.unwrap_or(defaults.drops),
            duplicates: self.duplicates.unwrap_or(defaults.duplicates),
            crashes: self.crashes.unwrap_or(defaults.crashes),
            requests: self.requests.unwrap_or(defaults.requests),
            redelivery: self.redelivery.unwrap_or(defaults.redelivery),
            symmetry: self.symmetry.unwrap_or(defaults.symmetry),
        }
    }
}

/// Describes a finished search.
fn text_output(run: &Run, search: &dyn DynModelChecker, seconds: f64) -> CommandOutput {
    let mut text = format!(
        "{}: {} distinct states, depth {}, {seconds:.2} s\n",
        run.lab.id,
        search.states(),
        levels(search)
    );

    let coverage = search.coverage();
    // Writing to a `String` can't fail.
    let _ = match search.status() {
        CheckStatus::Violated(found) => writeln!(
            text,
            "invariant violated after {} steps ({}): {}\n{}",
            found.steps,
            found.property,
            found.description,
            link::encode(&found.run)
        ),
        _ => writeln!(text, "{}", coverage.sentences(str::to_owned).join("\n")),
    };
    if coverage.gap == Some(Gap::StateLimit) && coverage.limits.states < Limits::MAX.states {
        text += "Raise --states to search further.\n";
    }
    CommandOutput::text(text)
}

/// Returns the search's depth as TLC reports it, with the initial state as level 1.
fn levels(search: &dyn DynModelChecker) -> usize {
    search.depth() + 1
}

fn json_output(run: &Run, search: &dyn DynModelChecker, seconds: f64) -> CommandOutput {
    let (outcome, violation) = match search.status() {
        CheckStatus::Violated(found) => (
            "violated",
            Some(json!({
                "property": found.property,
                "steps": found.steps,
                "sentence": found.description,
                "link": link::encode(&found.run),
            })),
        ),
        CheckStatus::Inconclusive | CheckStatus::Searching => ("inconclusive", None),
        CheckStatus::Holds => ("holds", None),
    };

    let coverage = search.coverage();
    let report = json!({
        "protocol": run.lab.id,
        "from": link::encode(run),
        "states": search.states(),
        "depth": levels(search),
        "covered": coverage.depth,
        "outcome": outcome,
        "violation": violation,
        "gap": coverage.gap,
        "tested": coverage.tested,
        "untested": coverage.untested,
        "bounds": coverage.bounds,
        "limits": coverage.limits,
        "seconds": seconds,
    });
    CommandOutput::text(format!("{report:#}\n"))
}
