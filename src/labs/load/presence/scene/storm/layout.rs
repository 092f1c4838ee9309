//! Where things go. Clients move from gateway D at the top, through the queue, to the bottom.

use hb_diagram::scene::{Canvas, Point, Rect};

/// The names of the gateways that keep running.
pub(super) const SURVIVORS: [&str; 3] = ["A", "B", "C"];
/// The number of phones that stand for gateway D's clients.
pub(super) const PHONES: usize = 25;
/// The queue's dots are in this many files, and this many rows.
const QUEUE_FILES: usize = 5;
const QUEUE_ROWS: usize = 6;
/// The most dots that the queue can show.
pub(super) const QUEUE_CAPACITY: usize = QUEUE_FILES * QUEUE_ROWS;

/// The places of the storm's parts.
#[derive(Clone, Copy)]
pub(super) struct Layout {
    pub canvas: Canvas,
    pub crashed: Rect,
    /// The box around the disconnected clients.
    pub crowd: Rect,
    /// The login queue, whose head is at the bottom.
    pub queue: Rect,
    pub contacts: Rect,
    pub callout: Point,
    /// The row of running gateways, which is as tall as their icons.
    survivors: Rect,
}

impl Layout {
    pub fn new(canvas: Canvas) -> Self {
        match canvas {
            Canvas::Narrow => Self {
                canvas,
                crashed: Rect::new(24.0, 5.0, 34.0, 34.0),
                crowd: Rect::new(86.0, 2.0, 248.0, 54.0),
                queue: Rect::new(140.0, 80.0, 56.0, 66.0),
                contacts: Rect::new(252.0, 68.0, 30.0, 30.0),
                callout: Point::new(168.0, 274.0),
                survivors: Rect::new(3.0, 178.0, 330.0, 34.0),
            },
            Canvas::Wide => Self {
                canvas,
                crashed: Rect::new(50.0, 14.0, 58.0, 58.0),
                crowd: Rect::new(168.0, 10.0, 462.0, 72.0),
                queue: Rect::new(282.0, 118.0, 96.0, 112.0),
                contacts: Rect::new(490.0, 122.0, 52.0, 52.0),
                callout: Point::new(330.0, 402.0),
                survivors: Rect::new(24.0, 270.0, 612.0, 56.0),
            },
        }
    }

    /// Returns the icon of a running gateway.
    pub fn survivor(self, index: usize) -> Rect {
        let column = self.survivors.column(index, SURVIVORS.len());
        Rect::around(column.center(), column.height(), column.height())
    }

    /// Returns the place of one of the `count` phones that are disconnected.
    pub fn waiting_phone(self, index: usize, count: usize) -> Rect {
        let rise = self.canvas.pick(7.0, 10.0) + self.phone_height() / 2.0;
        self.phone_in_row(self.crowd.below(-rise), index, count)
    }

    /// Returns the place of one of the `count` phones that have reconnected. The gateways take
    /// turns.
    pub fn connected_phone(self, index: usize, count: usize) -> Rect {
        let gateway = index % SURVIVORS.len();
        let share = count.saturating_sub(gateway).div_ceil(SURVIVORS.len());
        let center = self.survivor(gateway).below(self.canvas.pick(30.0, 35.0));
        self.phone_in_row(center, index / SURVIVORS.len(), share)
    }

    /// Returns the square of one place in the queue. The head is position 0.
    pub fn queue_slot(self, position: usize) -> Rect {
        let row = QUEUE_ROWS.saturating_sub(1 + position / QUEUE_FILES);
        let inside = self.queue.expanded(-self.canvas.pick(3.0, 5.0));
        inside.row(row, QUEUE_ROWS).column(position % QUEUE_FILES, QUEUE_FILES)
    }

    fn phone_in_row(self, center: Point, index: usize, count: usize) -> Rect {
        let height = self.phone_height();
        let row = Rect::around(center, 0.59 * height * count as f64, height);
        Rect::around(row.column(index, count).center(), 0.44 * height, height)
    }

    fn phone_height(self) -> f64 {
        self.canvas.pick(16.0, 27.0)
    }
}
