//! The scene's text.

use crate::windows::moment::{Focus, Moment, Phase};
use crate::windows::Disposition;
use crate::windows::dashboard::Row;
use crate::windows::params::AccumulationMode;
use crate::windows::scores::{format_hm, format_hms};

/// Lists the results that a window has sent, or counts them if there are many.
fn results(moment: &Moment<'_>, row: &Row) -> String {
    let is_delta = moment.world.params().accumulation == AccumulationMode::Discarding;
    let mut results = Vec::new();
    for pane in &row.panes {
        results.push(format!("{}{}", if is_delta { "+" } else { "" }, pane.value));
        if pane.is_retracted {
            results.push(format!("−{}", pane.value));
        }
    }

    match results.len() {
        ..=2 => results.join(", then "),
        3 => results.join(", "),
        _ => format!("{} results", row.panes.len()),
    }
}

/// Returns the note under a row's value.
pub(super) fn note(moment: &Moment<'_>, row: &Row) -> String {
    if moment.is_wrong(row) {
        return row.expected.map_or("Outdated".to_owned(), |sum| format!("Should be {sum}"));
    }
    match &row.panes[..] {
        [pane] if pane.is_retracted => "Retracted".to_owned(),
        [pane] => format!("Sent at {}", format_hms(pane.at)),
        _ => results(moment, row),
    }
}

/// Says what became of a score, unless a wrong sum on the dashboard matters more.
pub(super) fn callout(moment: &Moment<'_>, focus: Focus) -> String {
    let points = focus.score.points;
    let scored = format_hm(focus.score.event_time);
    let arrived = format_hm(focus.score.processing_time);

    let wrong_row = moment.rows.iter().find(|row| moment.is_wrong(row));
    if let Some(row) = wrong_row.filter(|_| moment.world.dropped().is_empty()) {
        return mismatch(moment, row);
    }

    match focus.disposition {
        None => format!("A player scored {points} at {scored}. It hasn’t arrived yet."),
        Some(Disposition::Dropped) => {
            format!("Scored at {scored}, but it arrived at {arrived}, after its window closed.")
        }
        Some(Disposition::Late) => {
            format!("The {points} arrived late, but its window was kept to correct the sum.")
        }
        Some(Disposition::OnTime) if moment.phase(focus.window) == Phase::Open => {
            "Scores go in windows by time, until the watermark closes them.".to_owned()
        }
        Some(Disposition::OnTime) => {
            format!("Scored at {scored}. Its window was still open at {arrived}, so it counted.")
        }
    }
}

/// Explains why a row is wrong although no score was dropped.
fn mismatch(moment: &Moment<'_>, row: &Row) -> String {
    if row.expected.is_none() || row.panes.len() < 2 {
        return "The dashboard has separate sums for parts of one session.".to_owned();
    }
    let mistake = if moment.world.params().dashboard_adds {
        "Adding them counts points twice"
    } else {
        "Only the last is shown"
    };
    format!("A window sent {}. {mistake}.", results(moment, row))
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
