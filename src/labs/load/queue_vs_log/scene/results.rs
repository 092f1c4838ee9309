//! Draws the panel that lists each order's messages in the sequence in which they were processed.

use hb_diagram::scene::{Align, Group, Label, Meter, Pill, Point, Rect, Tone};

use super::layout::slot;
use super::state::{Fate, Receipt};
use super::{MACHINE, Painter, wording};
use crate::queue_vs_log::Model;

/// A run with more rows or messages than these gets a progress bar instead of a list.
const MAX_ROWS: usize = 2;
const MAX_MESSAGES: usize = 8;
const PADDING: f64 = 6.0;
/// The room for a row's name, beside its cells.
const NAME_WIDTH: f64 = 62.0;

impl Painter<'_> {
    pub(super) fn results(&mut self) {
        let Some(panel) = self.layout.results else {
            self.verdict(Point::new(self.layout.broker.right, self.layout.title.y));
            return;
        };
        self.add("results", Group { bounds: panel, tone: Tone::Gray });

        let content = panel.expanded(-PADDING);
        let heading = Rect { bottom: content.top + Pill::HEIGHT, ..content };
        let title = Label::new("Processed", heading.left_center(), Tone::Ink);
        self.add("results/title", title.align(Align::Start));
        self.verdict(heading.right_center());

        let body = Rect { top: heading.bottom + 2.0, ..content };
        let params = self.system.params;
        let rows = if self.system.model() == Model::Topic { params.workers } else { params.orders };
        if rows > MAX_ROWS || params.messages > MAX_MESSAGES {
            self.progress_bar(body);
        } else {
            self.table(body, rows);
        }
    }

    fn verdict(&mut self, right_end: Point) {
        let (text, tone) = wording::verdict(self.system);
        let pill = Pill::new(text, right_end, tone).align(Align::End);
        self.add("verdict", if tone == Tone::Gray { pill } else { pill.filled() });
    }

    fn progress_bar(&mut self, area: Rect) {
        let processed = self.system.progress.processed();
        let total = self.system.params.messages;
        let count = Label::note(format!("{processed} of {total} done"), area.row(0, 2).center());
        self.add("results/count", count);

        let bounds = Rect::around(area.row(1, 2).center(), area.width(), 14.0);
        let fraction = processed as f64 / total as f64;
        self.add("results/bar", Meter { bounds, fraction, tone: Tone::Blue });
    }

    fn table(&mut self, area: Rect, rows: usize) {
        let model = self.system.model();
        for row in 0..rows {
            let line = area.row(row, MAX_ROWS);
            // An order's first message has the same index as the order.
            let tone = if model == Model::Topic { MACHINE } else { self.tone_of(row) };
            let name = Label::new(wording::row(model, row), line.left_center(), tone);
            self.add(&format!("results/{row}"), name.align(Align::Start));

            let strip = Rect { left: line.left + NAME_WIDTH, ..line };
            self.receipts(row, strip.expanded(-0.08 * line.height()));
        }
    }

    fn receipts(&mut self, row: usize, strip: Rect) {
        let system = self.system;
        let receipts: Vec<&Receipt> =
            system.receipts.iter().filter(|receipt| receipt.row == row).collect();
        let expected = match system.model() {
            Model::Topic => system.params.messages,
            Model::Queue | Model::Log => system.params.messages.div_ceil(system.params.orders),
        };

        if receipts.is_empty() {
            let note = Label::note("nothing yet", strip.left_center().offset(4.0, 0.0));
            self.add(&format!("results/{row}/empty"), note.align(Align::Start));
        }
        for (position, &&Receipt { message, fate, .. }) in receipts.iter().enumerate() {
            let bounds = slot(strip, position, expected.max(receipts.len()));
            let cell = match fate {
                Fate::InOrder => self.cell(message, bounds, self.tone_of(message)),
                Fate::Overtook(_) | Fate::Duplicate => {
                    self.cell(message, bounds, Tone::Red).filled()
                }
                Fate::Lost | Fate::DeadLettered => self.cell(message, bounds, Tone::Red).struck(),
            };
            self.add(&format!("results/{row}/{position}"), cell);
        }
    }
}
