//! Code listing that shows which lines have run and where the process crashes.

use leptos::prelude::*;

use super::OutboxPlayer;
use crate::outbox::orders::{LineStatus, line_statuses};
use crate::outbox::params::NO_CRASH;
use crate::outbox::program::{Line, LineKind};
use crate::outbox::{ORDERS, Outbox, Params, RELAY, SHIPPING};
use hb_components::player::snapshot::WorldSnapshot;
use hb_components::reactive::shared::Shared;
use hb_sim::protocol::{Cluster, NodeId};
use hb_sim::{Micros, Param};

/// Shows the producer's or the consumer's code. Clicking a line sets the parameter that crashes the
/// process after it.
#[component]
pub fn Code(
    /// The run to display.
    player: OutboxPlayer,
    /// The world at the cursor.
    snapshot: Memo<Shared<WorldSnapshot<Cluster<Outbox>>>>,
    /// The node whose code to show: the order service or the consumer.
    node: NodeId,
    /// The parameter that clicking a line sets.
    parameter: Param<u8>,
) -> impl IntoView {
    let playback = player.playback;
    let params = Memo::new(move |_| {
        player.history.with(|history| history.start().protocol().params().clone())
    });
    let statuses =
        Memo::new(move |_| snapshot.with(|snapshot| line_statuses(&snapshot.world, node)));

    let toggle_crash = move |line: u8| {
        let is_selected = untrack(|| playback.value(parameter)) == line;
        playback.playing.set(false);
        playback.set(parameter, if is_selected { NO_CRASH } else { line });
        // Jump to the end so the user sees the result.
        playback.seek(Micros::END);
    };

    // Memoized so the lines aren't re-rendered as the crash line moves.
    let listing = Memo::new(move |_| params.with(|params| listing(params, node)));
    let crash_line = Memo::new(move |_| params.with(|params| params.crash_line(node)));

    let render_line = move |listed: ListedLine| {
        let ListedLine { number, heading, line, is_skipped } = listed;
        let is_crash_line = move || crash_line.get() == Some(number);
        let status = move || {
            let index = usize::from(number) - 1;
            statuses.with(|statuses| statuses.get(index).copied().unwrap_or(LineStatus::Pending))
        };
        let mark = move || indicator(status(), is_crash_line());

        view! {
            {heading.map(|heading| view! { <li class="code-head">{heading}</li> })}
            <li
                class="code-line"
                class:code-omitted=is_skipped
                data-mark=move || css_name(status())
                data-crash=move || is_crash_line().then_some("true")
            >
                <button
                    type="button"
                    aria-pressed=move || is_crash_line().to_string()
                    aria-label=accessible_label(number, line, is_skipped)
                    on:click=move |_| toggle_crash(number)
                >
                    <span class="code-number">{number}</span>
                    <code translate="no">{line.code}</code>
                    <span class="code-mark">{mark}</span>
                </button>
            </li>
        }
    };

    let lines = move || listing.get().into_iter().map(render_line).collect_view();
    view! { <ol class="code-lines">{lines}</ol> }
}

/// A line of code as the listing shows it.
#[derive(Clone, PartialEq)]
struct ListedLine {
    /// Its 1-based number.
    number: u8,
    /// The name of the process whose code starts here, if any.
    heading: Option<String>,
    line: &'static Line,
    /// Whether it never runs, because the inbox is off.
    is_skipped: bool,
}

/// Returns each line of a node's code.
fn listing(params: &Params, node: NodeId) -> Vec<ListedLine> {
    let lines = (1_u8..).zip(params.lines(node));
    let listed = lines.map(|(number, line)| ListedLine {
        number,
        heading: process_heading(params, node, number),
        line,
        is_skipped: line.kind == LineKind::CheckInbox && !params.inbox,
    });
    listed.collect()
}

/// Returns the name of the process whose code starts at this line, if any.
fn process_heading(params: &Params, node: NodeId, number: u8) -> Option<String> {
    let owner = match node {
        SHIPPING => SHIPPING,
        _ if number > params.strategy.service_lines() => RELAY,
        _ => ORDERS,
    };
    (params.first_line(owner) == number).then(|| params.name(owner))
}

/// Returns the name used for a line status in the style sheet.
const fn css_name(status: LineStatus) -> &'static str {
    match status {
        LineStatus::Pending => "pending",
        LineStatus::Running => "running",
        LineStatus::Done => "done",
        LineStatus::Crashed => "crashed",
    }
}

/// Returns the text beside a line, which shows its status or that it's the one to crash after.
const fn indicator(status: LineStatus, is_crash_line: bool) -> &'static str {
    match (status, is_crash_line) {
        (LineStatus::Crashed, _) => "✗ crashed",
        (_, true) => "✗ crash",
        (LineStatus::Running, false) => "◂",
        (LineStatus::Done, false) => "✓",
        (LineStatus::Pending, false) => "",
    }
}

fn accessible_label(number: u8, line: &Line, is_skipped: bool) -> String {
    let suffix = if is_skipped { " (skipped: the inbox is off)" } else { "" };
    format!("Crash after line {number}: {}{suffix}", line.code)
}
