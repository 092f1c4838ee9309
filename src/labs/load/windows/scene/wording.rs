//! The scene's text.

use super::moment::{Moment, Phase};
use crate::windows::dashboard::Row;
use crate::windows::params::AccumulationMode;
use crate::windows::scores::{format_hm, format_hms};
use crate::windows::{Disposition, Score, Timing};

/// Returns ways to list the results that a window has sent, longest first.
pub(super) fn results(moment: &Moment<'_>, row: &Row) -> Vec<String> {
    let is_delta = moment.world.params().accumulation == AccumulationMode::Discarding;
    let mut results = Vec::new();
    for pane in &row.panes {
        results.push(format!("{}{}", if is_delta { "+" } else { "" }, pane.value));
        if pane.is_retracted {
            results.push(format!("−{}", pane.value));
        }
    }

    match &results[..] {
        [] | [_] => Vec::new(),
        [first, second] => vec![format!("{first}, then {second}"), results.join(", ")],
        _ => vec![results.join(", ")],
    }
}

/// Returns the note under a row's value.
pub(super) fn note(row: &Row, is_wrong: bool) -> Option<String> {
    if is_wrong {
        return Some(row.expected.map_or("Outdated".to_owned(), |sum| format!("Should be {sum}")));
    }
    let pane = row.panes.last()?;
    Some(if pane.is_retracted {
        "Retracted".to_owned()
    } else {
        format!("Sent at {}", format_hms(pane.at))
    })
}

/// Explains the most important thing that has happened so far, and returns the score that it's about.
pub(super) fn callout(moment: &Moment<'_>) -> (String, Option<Score>) {
    let Some((score, disposition)) = moment.focus() else {
        return ("These scores are still on the players’ phones.".to_owned(), None);
    };
    let scored = format_hm(score.event_time);
    let arrived = format_hm(score.processing_time);

    if disposition == Disposition::Dropped {
        return (format!("Scored at {scored}, but arrived after its window closed."), Some(score));
    }
    if let Some(row) = moment.rows.iter().find(|row| moment.is_wrong(row)) {
        return (mismatch(moment, row).to_owned(), None);
    }
    if disposition == Disposition::Late {
        return ("Late, but its window was kept to correct the sum.".to_owned(), Some(score));
    }
    if moment.world.has_ended() {
        return (format!("Counted, because its window waited until {arrived}."), Some(score));
    }

    let first_open = moment.rows.first().filter(|_| moment.world.operator().panes.is_empty());
    if let Some(row) = first_open.filter(|row| moment.phase(row.span) == Phase::Open) {
        return (
            format!("No window closes until the watermark passes {}.", format_hm(row.span.to)),
            None,
        );
    }

    let mut panes = moment.world.operator().panes.iter();
    match panes.find(|pane| pane.timing == Timing::OnTime && pane.at >= score.processing_time) {
        Some(pane) => (
            format!("A window closed when the watermark passed {}.", format_hm(pane.span.to)),
            None,
        ),
        None => (format!("Scored at {scored}, but didn’t arrive until {arrived}."), Some(score)),
    }
}

/// Explains why a row is wrong although no score was dropped.
fn mismatch(moment: &Moment<'_>, row: &Row) -> &'static str {
    if row.expected.is_none() || row.panes.len() < 2 {
        "Separate sums are shown for parts of one session."
    } else if moment.world.params().dashboard_adds {
        "Adding up full sums counts some points twice."
    } else {
        "The newest points overwrote the earlier ones."
    }
}

/// Returns the scene's text equivalent.
pub(super) fn description(moment: &Moment<'_>) -> String {
    let mut sentences = vec![format!(
        "Phones send scores to windows, which send their sums to a dashboard. It is {}.",
        format_hms(moment.now)
    )];
    if let Some(watermark) = moment.moving_watermark() {
        sentences.push(format!("The watermark is at {}.", format_hms(watermark)));
    }

    for row in &moment.rows {
        let Some(shown) = row.shown else { continue };
        let correction = match row.expected {
            _ if !moment.is_wrong(row) => String::new(),
            Some(expected) => format!(", but should show {expected}"),
            None => ", but is only part of a session".to_owned(),
        };
        sentences.push(format!("{} shows {shown}{correction}.", row.span.name()));
    }
    for score in moment.world.dropped() {
        let scored = format_hms(score.event_time);
        sentences
            .push(format!("The {} from {scored} arrived too late and was dropped.", score.points));
    }
    sentences.join(" ")
}
