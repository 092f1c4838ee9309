//! Flow diagram showing each order's steps in a row, their compensations below, and the status of
//! each.

use leptos::prelude::*;

use super::Run;
use crate::saga::report::{self, SagaReport, StepReport, StepStatus};
use hb_kit::draw::shape::html;

/// The label for an operation that has not been requested.
const NOT_STARTED: &str = "not started";

/// Shows the steps of every order at the cursor.
#[component]
pub fn Flows(
    /// The run to display.
    player: Run,
) -> impl IntoView {
    // The cursor changes on every tick, but this changes only at events.
    let at = player.playback.at_on_event();
    let flows = Memo::new(move |_| {
        player
            .history
            .with(|history| report::saga_reports(&history.world_at(at())))
    });
    move || flows.with(|flows| flows.iter().map(flow).collect_view())
}

fn flow(flow: &SagaReport) -> impl IntoView + use<> {
    let cells = flow.steps.iter();
    let previous = std::iter::once(None).chain(flow.steps.iter().map(Some));
    let steps = previous
        .zip(cells)
        .map(|(previous, cell)| step(previous, cell, flow.outcome))
        .collect_view();
    let order = format!("Order {}", flow.saga);
    let label = order.clone();
    html! {
        <div class="saga-flow" role="group" aria-label=label>
            <p class="saga-head">
                <strong>{order}</strong>
                " "
                <span class="chip" data-outcome={flow.outcome}>{flow.outcome}</span>
            </p>
            <ol class="saga-steps">{steps}</ol>
        </div>
    }
}

fn step(previous: Option<&StepReport>, cell: &StepReport, outcome: &str) -> impl IntoView + use<> {
    let arrows = previous.map(|previous| {
        let forward_active = cell.forward.0 != StepStatus::Pending;
        let backward_active = previous.backward.0 != StepStatus::Pending;
        html! {
            <span class="saga-forward" data-highlighted={forward_active.to_string()} aria-hidden="true">"→"</span>
            <span class="saga-back" data-highlighted={backward_active.to_string()} aria-hidden="true">"←"</span>
        }
    });
    let undo = match cell.compensation {
        Some(compensation) => operation_view(
            "saga-mark saga-compensation",
            &format!("C{}", cell.step),
            compensation,
            cell.backward,
            pending_compensation_label(cell.forward.0, outcome),
        )
        .into_any(),
        None => html! { <p class="saga-compensation saga-none">"no compensation"</p> }.into_any(),
    };
    html! {
        <li class="saga-step">
            <p class="saga-service">{cell.service}</p>
            {arrows}
            {operation_view("saga-mark saga-transaction", &format!("T{}", cell.step), cell.action, cell.forward, NOT_STARTED)}
            {undo}
        </li>
    }
}

/// Renders a step or compensation with its icon, name, label, and status.
fn operation_view(
    class: &'static str,
    name: &str,
    label: &'static str,
    (status, times): (StepStatus, u32),
    pending: &str,
) -> impl IntoView + use<> {
    html! {
        <p class=class data-stage={status.label()}>
            <span class="saga-icon" aria-hidden="true">{icon(status)}</span>
            <strong>{name.to_owned()}</strong>
            " "
            {label}
            " "
            <span class="saga-status">{status_text(status, times, pending)}</span>
        </p>
    }
}

fn icon(status: StepStatus) -> &'static str {
    match status {
        StepStatus::Pending => "○",
        StepStatus::Requested => "◌",
        StepStatus::Done => "●",
        StepStatus::Compensated => "↩",
        StepStatus::Failed => "✕",
        StepStatus::Stuck => "!",
    }
}

/// Returns the label for a compensation that has not been requested. It depends on the step's and
/// the saga's status, because “not started” implies that it will still run.
fn pending_compensation_label(step: StepStatus, outcome: &str) -> &'static str {
    match (outcome, step) {
        ("committed", _) | ("compensated", StepStatus::Failed | StepStatus::Pending) => {
            "not needed"
        }
        _ => NOT_STARTED,
    }
}

/// Returns the status label, with a count if the operation took effect more than once.
fn status_text(status: StepStatus, times: u32, pending: &str) -> String {
    match times {
        _ if status == StepStatus::Pending => pending.to_owned(),
        0 | 1 if status == StepStatus::Requested => "requested".to_owned(),
        0 | 1 => status.label().to_owned(),
        2 => format!("{}, twice", status.label()),
        _ => format!("{}, {times} times", status.label()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn status_text_shows_repeat_count() {
        assert_eq!(status_text(StepStatus::Done, 1, NOT_STARTED), "done");
        assert_eq!(status_text(StepStatus::Done, 2, NOT_STARTED), "done, twice");
        assert_eq!(
            status_text(StepStatus::Compensated, 3, NOT_STARTED),
            "compensated, 3 times"
        );
    }

    #[test]
    fn marks_unused_compensation_as_not_needed() {
        assert_eq!(
            pending_compensation_label(StepStatus::Failed, "compensated"),
            "not needed"
        );
        assert_eq!(
            pending_compensation_label(StepStatus::Done, "committed"),
            "not needed"
        );
        assert_eq!(
            pending_compensation_label(StepStatus::Done, "compensated"),
            "not started"
        );
        assert_eq!(
            pending_compensation_label(StepStatus::Pending, "running"),
            "not started"
        );
    }

    #[test]
    fn status_icons_are_distinct() {
        let all = [
            StepStatus::Pending,
            StepStatus::Requested,
            StepStatus::Done,
            StepStatus::Compensated,
            StepStatus::Failed,
            StepStatus::Stuck,
        ];
        let mut icons: Vec<_> = all.map(icon).to_vec();
        icons.sort_unstable();
        icons.dedup();
        assert_eq!(icons.len(), all.len());
    }
}
