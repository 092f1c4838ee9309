//! Keeps the reader's evidence and diagnosis with the incident that they belong to.

use hb_lab_views::Frame;
use hb_service_lab::ServiceLab;
use hb_sim::Run;

use super::params::{INCIDENT, IncidentSource, REVEALED, SPAN_START};
use super::world::{Investigation, Verdict, World};

/// Returns the next seed's incident.
pub fn next_incident(run: &Run) -> Run {
    let random = restarted(run).with(INCIDENT, IncidentSource::Random);
    Run { seed: run.seed.wrapping_add(1), ..random }
}

/// Returns the same incident with no evidence opened and no diagnosis.
fn restarted(run: &Run) -> Run {
    Run { seed: run.seed, ..Run::defaults(run.lab) }
        .with(INCIDENT, run.config.get(INCIDENT))
        .with(SPAN_START, run.config.get(SPAN_START))
}

/// Returns the change that must follow the reader's latest one, if any.
pub(super) fn adjust(frame: &Frame<'_, World>, previous: &Run) -> Option<Run> {
    restart_for_new_incident(frame, previous).or_else(|| reveal_after_wrong_diagnosis(frame))
}

/// Restarts the investigation for each new incident, because a diagnosis that carried over would
/// reveal the next answer. An opened link keeps its own diagnosis.
fn restart_for_new_incident(frame: &Frame<'_, World>, previous: &Run) -> Option<Run> {
    let identify = |run: &Run| (run.seed, run.config.get(INCIDENT));
    let incident = identify(&frame.run);

    let is_new = incident != identify(previous) && incident != identify(&frame.opened);
    is_new.then(|| restarted(&frame.run)).filter(|run| !run.same_history(&frame.run))
}

/// Records that the answer is known, since the debrief of a wrong diagnosis gives it away.
fn reveal_after_wrong_diagnosis(frame: &Frame<'_, World>) -> Option<Run> {
    let run = &frame.run;
    let is_wrong = Investigation::new(&run.config, run.seed).verdict() == Some(Verdict::Wrong);
    (is_wrong && frame.activity.has_changed && !run.config.get(REVEALED))
        .then(|| run.with(REVEALED, true))
}

#[cfg(test)]
mod tests {
    use hb_lab_views::Context;

    use super::*;
    use crate::trace_detective::params::{LOGS, SUBMIT};

    hb_test_support::lab_helpers!(World);

    /// Changes the run as the reader would, and returns the lab's response.
    fn change(context: &mut Context, run: Run) -> Option<Run> {
        let previous = std::mem::replace(&mut context.run, run);
        context.activity.has_changed = true;
        adjust(&context.frame().unwrap(), &previous)
    }

    #[test]
    fn a_new_incident_starts_over_once() {
        let opened = parse_run("seed=53;logs=on");
        let mut context = Context::simulate(&opened);
        assert_eq!(adjust(&context.frame().unwrap(), &opened), None);

        let fresh = change(&mut context, Run { seed: 54, ..opened }).unwrap();
        assert_eq!((fresh.seed, fresh.config.get(LOGS)), (54, false));
        assert_eq!(change(&mut context, fresh.with(LOGS, true)), None);
    }

    #[test]
    fn submitting_a_wrong_diagnosis_reveals_the_answer() {
        let opened = parse_run("scenario=pager;service=mail;fault=hot-key");
        let mut context = Context::simulate(&opened);
        let correct = parse_run("scenario=pager;service=stock;fault=hot-key;submit=on");
        assert_eq!(change(&mut context, correct), None);

        let revealed = change(&mut context, opened.with(SUBMIT, true)).unwrap();
        assert!(revealed.config.get(REVEALED));
        assert_eq!(change(&mut context, revealed), None);
    }
}
