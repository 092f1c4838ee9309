//! What a page shows, and how two showings of it differ.

use serde::Deserialize;

/// What may differ when the reader comes back to a page, as selectors.
const MAY_DIFFER: [&str; 11] = [
    // What a screen reader was last told is about an action, not about the page.
    ".visually-hidden",
    // So is a confirmation, such as "Copied." A verdict is a status too, but it has to stay.
    "[role=status]:not(div, .verdict, .task-verdict, .figure-goal, [data-tone]), \
     .your-data-status",
    // The outline is a menu, and its mark follows the place, which is compared with a tolerance.
    ".outline",
    // A run that is opened lists its premises. Doing so after an edit would move the controls, and
    // during a question, it could give away the answer.
    ".lab-change-summary, .lab-changes, .lab-setup",
    // It offers the run from before this visit, and coming back is another visit.
    ".last-run, .last-run-offer",
    // A closer look at a result, which one click opens again.
    ".traced-request, .code-log",
    // Leaving cancels the question.
    "[data-command=delete], [aria-label='Delete everything?']",
    // Its menu starts at the next meeting again.
    ".add-to-meeting",
    // A deleted entry keeps its place and its heading, for Undo, only until the reader leaves.
    ".notebook-list > h2:not(:has(+ ul .note)), .notebook-empty",
    // It's about text that was refused, and coming back shows the setting's own value.
    ".value-problem",
    // The drawing is on a canvas, so only the choice of a tool would be compared.
    "interview-whiteboard",
];

/// How far the text in the window may move, in pixels. This leaves room for a notice that has gone.
const MAX_SHIFT: f64 = 100.0;
/// How many differing lines a report quotes.
const MAX_QUOTED_LINES: usize = 10;

/// Returns a selector for everything that a [`Screen`] leaves out.
pub fn ignored() -> String {
    MAY_DIFFER.join(", ")
}

/// The text and the controls' states on a page, in order.
#[derive(Debug, Deserialize)]
pub struct Screen {
    page: String,
    lines: Vec<Line>,
}

#[derive(Debug, Deserialize)]
struct Line {
    text: String,
    /// The distance from the top of the window in pixels, if the line is in the window.
    top: Option<f64>,
}

impl Screen {
    /// Describes how `later` differs from this screen, if it does.
    pub fn difference(&self, later: &Self) -> Option<String> {
        if self.page != later.page {
            return Some(format!("the page was {}, and is now {}", self.page, later.page));
        }
        self.changed_text(later).or_else(|| self.changed_place(later))
    }

    fn changed_text(&self, later: &Self) -> Option<String> {
        let before = self.texts();
        let after = later.texts();
        if before == after {
            return None;
        }

        // Leave out the common start, so that a line such as `[true]` is reported where it changed.
        let common = before.iter().zip(&after).take_while(|(old, new)| old == new).count();
        let context = &before[common.saturating_sub(2)..common];
        let gone = only_in(&before[common..], &after[common..]);
        let new = only_in(&after[common..], &before[common..]);
        Some(format!("after {context:?},\n        gone: {gone:?}\n        new:  {new:?}"))
    }

    /// Compares the place of two screens that have the same lines.
    fn changed_place(&self, later: &Self) -> Option<String> {
        let shift = |(before, after): (&Line, &Line)| {
            let top = before.top?;
            Some(after.top.map_or(f64::INFINITY, |later_top| (later_top - top).abs()))
        };
        let mut shifts: Vec<f64> = self.lines.iter().zip(&later.lines).filter_map(shift).collect();
        shifts.sort_by(f64::total_cmp);

        // The median ignores what stays in view wherever the page is scrolled to.
        let median = *shifts.get(shifts.len() / 2)?;
        (median > MAX_SHIFT)
            .then(|| format!("the window showed {}, and now shows {}", self.place(), later.place()))
    }

    fn texts(&self) -> Vec<&str> {
        self.lines.iter().map(|line| line.text.as_str()).collect()
    }

    /// Describes the middle one of the lines in the window.
    fn place(&self) -> String {
        let shown: Vec<_> =
            self.lines.iter().filter_map(|line| Some((&line.text, line.top?))).collect();
        match shown.get(shown.len() / 2) {
            Some((text, top)) => format!("“{text:.60}” at {top:.0} px"),
            None => "no text".to_owned(),
        }
    }
}

/// Returns the first of the `lines` that have no counterpart in `others`.
fn only_in<'a>(lines: &[&'a str], others: &[&str]) -> Vec<&'a str> {
    let mut unmatched = others.to_vec();
    let has_no_counterpart = |line: &&str| {
        let position = unmatched.iter().position(|other| other == line);
        position.map(|position| unmatched.remove(position)).is_none()
    };
    lines.iter().copied().filter(has_no_counterpart).take(MAX_QUOTED_LINES).collect()
}
