//! `lab grade`: grades designs on a challenge.

use hb_design::{Evidence, SEEDS, Status, Verdict, grade_on_seeds};
use serde::Serialize;

use crate::built_in;
use crate::input::read_text;
use crate::output::{CliError, CommandOutput, warn};
use crate::table::{aligned, indented};

/// Grade a design, or a challenge's reference solutions
///
/// The challenge overrides service times and other settings that it fixes.
/// docs/design-challenges.md describes the format.
#[derive(Debug, clap::Args)]
#[command(verbatim_doc_comment)]
pub struct Args {
    /// One of the book's challenges, such as ticket-sale, or a challenge file.
    challenge: String,
    /// A design file, or - for standard input. Its workload and faults are ignored.
    design: Option<String>,
    /// Grade only the stage with this ID.
    #[arg(long, value_name = "ID")]
    stage: Option<String>,
    /// The seeds of the main test, separated by commas. The other runs use the first.
    #[arg(long, value_name = "N", value_delimiter = ',', default_values_t = SEEDS)]
    seeds: Vec<u64>,
    /// Print JSON; see docs/lab.md.
    #[arg(long)]
    json: bool,
}

/// The grade of one design on one stage.
#[derive(Serialize)]
struct Outcome<'a> {
    stage: &'a str,
    design: &'a str,
    passed: bool,
    headline: String,
    seed: u64,
    verdicts: Vec<Verdict>,
    untested: Vec<String>,
}

/// Runs the command.
pub fn command(args: Args) -> Result<CommandOutput, CliError> {
    let invalid = |name: &str, error| CliError(format!("{name}: {error}"));
    let challenge = built_in::challenge(&args.challenge)?;

    let mut submitted = None;
    if let Some(name) = &args.design {
        let design =
            challenge.parse_design(&read_text(name)?).map_err(|error| invalid(name, error))?;
        if let Some(notice) = challenge.override_notice(&design) {
            warn(&format!("{name}: {notice}"));
        }
        submitted = Some((name, design));
    }

    if let Some(id) = &args.stage
        && challenge.stages.iter().all(|stage| stage.id != *id)
    {
        let known = challenge.stages.iter().map(|stage| stage.id.as_str());
        return Err(CliError::unknown("stage", id, known));
    }

    let mut outcomes = Vec::new();
    for (index, stage) in challenge.stages.iter().enumerate() {
        if args.stage.as_ref().is_some_and(|id| *id != stage.id) {
            continue;
        }

        let designs = match &submitted {
            Some((name, design)) => vec![(*name, design)],
            None => {
                stage.solutions.iter().map(|solution| (&solution.name, &solution.design)).collect()
            }
        };

        for (name, design) in designs {
            let grade = grade_on_seeds(&challenge, index, design, &args.seeds, &mut |_| ())
                .map_err(|error| invalid(name, error))?;
            outcomes.push(Outcome {
                stage: &stage.id,
                design: name,
                passed: grade.passed(),
                headline: grade.headline,
                seed: grade.seed,
                verdicts: grade.verdicts,
                untested: grade.untested,
            });
        }
    }

    let output = if args.json {
        CommandOutput::json(&outcomes)?
    } else {
        CommandOutput::text(outcomes.iter().map(render).collect::<Vec<_>>().join("\n"))
    };
    let has_failure = outcomes.iter().any(|outcome| !outcome.passed);
    Ok(output.failed_if(has_failure))
}

/// Returns whether two failures have the same explanation, or the same topic and remedies.
fn has_same_cause(first: &Evidence, second: &Evidence) -> bool {
    let is_same_fix = !first.remedies.is_empty() && first.remedies == second.remedies;
    first.explanation == second.explanation || (first.topic == second.topic && is_same_fix)
}

/// Formats an outcome's headline, its verdicts, and an explanation of each failure.
fn render(outcome: &Outcome<'_>) -> String {
    let mut details = aligned(outcome.verdicts.iter().map(|verdict| {
        let status = match verdict.status() {
            Status::Passed => "pass",
            Status::Failed => "FAIL",
            Status::NotChecked => "-",
        };
        vec![status.to_owned(), verdict.label.clone(), verdict.value()]
    }));

    for gap in &outcome.untested {
        details += &format!("Not tested: {gap}\n");
    }

    // One cause often fails several requirements, and needs only one explanation.
    let mut shown: Vec<&Evidence> = Vec::new();
    for evidence in outcome.verdicts.iter().filter_map(|verdict| verdict.evidence.as_ref()) {
        if shown.iter().any(|earlier| has_same_cause(earlier, evidence)) {
            continue;
        }
        shown.push(evidence);
        details += &explain(evidence);
    }

    format!(
        "{}, {} (seed {}): {}\n{}",
        outcome.stage,
        outcome.design,
        outcome.seed,
        outcome.headline,
        indented(&details)
    )
}

/// Formats what went wrong, what to try, and where to read more.
fn explain(evidence: &Evidence) -> String {
    let mut text = format!("{}: {}\n", evidence.title, evidence.explanation);
    if let Some(advice) = evidence.advice() {
        text += &format!("  What to try: {advice}\n");
    }

    let configure = evidence.configure.iter().map(|name| format!("Configure {name}."));
    let links = evidence.links().into_iter().map(|link| format!("See “{}.”", link.title));
    let next_steps: Vec<String> = configure.chain(links).collect();
    text + &format!("  {}\n", next_steps.join(" "))
}
