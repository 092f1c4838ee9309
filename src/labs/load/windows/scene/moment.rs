//! Where the scores, the windows, and the watermark are, at one moment of a run.

use hb_sim::Micros;

use crate::windows::dashboard::Row;
use crate::windows::operator::FINAL_WATERMARK;
use crate::windows::params::{SECOND, WindowKind};
use crate::windows::scores::START_TIME;
use crate::windows::{Disposition, Score, Span, Timing, Windows};

/// One moment of a run.
pub(super) struct Moment<'a> {
    pub world: &'a Windows,
    /// The processing time, in seconds after 12:00.
    pub now: i64,
    /// The watermark, unless nothing has set it yet.
    pub watermark: Option<i64>,
    pub rows: Vec<Row>,
}

/// What a window does with a new score.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Phase {
    /// It counts the score.
    Open,
    /// It has closed, but counts the score and sends a correction.
    Retained,
    /// It drops the score.
    Expired,
}

impl<'a> Moment<'a> {
    pub fn new(world: &'a Windows, at: Micros) -> Self {
        let watermark = world.operator().watermark_steps.last().map(|(_, watermark)| *watermark);
        Self { world, now: START_TIME + at.signed() / SECOND, watermark, rows: world.rows() }
    }

    pub fn phase(&self, window: Span) -> Phase {
        match self.watermark {
            Some(time) if time >= window.to + self.world.params().allowed_lateness => {
                Phase::Expired
            }
            Some(time) if time >= window.to => Phase::Retained,
            _ => Phase::Open,
        }
    }

    /// Returns the windows in order. Sessions exist only once they have a score, and the other kinds
    /// cover all event times before `end`.
    pub fn windows(&self, end: i64) -> Vec<Span> {
        let params = self.world.params();
        let mut windows: Vec<Span> = if params.kind == WindowKind::Session {
            let all = self.world.operator().windows.iter();
            all.filter(|window| window.merged_at.is_none()).map(|window| window.span).collect()
        } else {
            let starts = (0..).map(|step| step * params.size).take_while(|start| *start < end);
            starts.flat_map(|start| params.assign_windows(start)).collect()
        };

        windows.sort_unstable();
        windows.dedup();
        windows
    }

    /// Returns the score that matters most: the latest of those that fared worst.
    pub fn focus(&self) -> Option<(Score, Disposition)> {
        let assignments = self.world.assignments().iter();
        let worst = assignments.max_by_key(|(.., disposition)| *disposition)?;
        let (score, _, disposition) = *worst;

        // When every score has counted, the one to point out is the one that took longest.
        let slowest =
            self.world.scores().iter().max_by_key(|score| score.processing_time - score.event_time);
        match slowest {
            Some(slowest) if self.world.has_ended() && disposition == Disposition::OnTime => {
                Some((*slowest, disposition))
            }
            _ => Some((score, disposition)),
        }
    }

    /// Returns a window's row on the dashboard, once one of its scores has arrived.
    pub fn row(&self, window: Span) -> Option<&Row> {
        self.rows.iter().find(|row| row.span == window)
    }

    /// Returns whether a row has been corrected, or else has waited for the slowest score of the run.
    pub fn has_counted_straggler(&self, row: &Row) -> bool {
        let has_slowest = self.focus().is_some_and(|(score, disposition)| {
            disposition == Disposition::OnTime
                && (row.span.from..row.span.to).contains(&score.event_time)
        });
        row.panes.iter().any(|pane| pane.timing == Timing::Late)
            || (has_slowest && self.world.has_ended())
    }

    /// Returns whether a row disagrees with the scores that have arrived. An open window is allowed to.
    pub fn is_wrong(&self, row: &Row) -> bool {
        self.phase(row.span) != Phase::Open && row.shown != row.expected
    }

    /// Returns the watermark, unless it hasn't been set or the stream has ended.
    pub fn moving_watermark(&self) -> Option<i64> {
        self.watermark.filter(|time| *time < FINAL_WATERMARK)
    }
}
