//! Where things go. Logins flow down from a row of clients, through the queue, to the gateways.

use hb_diagram::scene::{Canvas, Point, Rect};

/// The number of phones that stand for gateway D's clients.
pub(super) const PHONES: usize = 5;
/// The number of gateways that keep running.
pub(super) const SURVIVORS: usize = 3;
const QUEUE_COLUMNS: usize = 5;
const QUEUE_ROWS: usize = 4;
/// The number of marks that the queue can show.
pub(super) const SLOTS: usize = QUEUE_COLUMNS * QUEUE_ROWS;
const QUEUE_PADDING: f64 = 5.0;
/// A phone's width, as a share of its height.
const PHONE_ASPECT: f64 = 0.57;

/// The places of the storm's parts.
#[derive(Clone, Copy)]
pub(super) struct Layout {
    pub canvas: Canvas,
    pub crashed: Rect,
    /// The row of gateway D's clients.
    pub clients: Rect,
    /// The login queue, whose head is at the bottom.
    pub queue: Rect,
    /// The row of gateways that keep running.
    pub survivors: Rect,
    pub callout: Point,
}

impl Layout {
    pub fn new(canvas: Canvas) -> Self {
        match canvas {
            Canvas::Narrow => Self {
                canvas,
                crashed: Rect::new(24.0, 32.0, 34.0, 34.0),
                clients: Rect::new(82.0, 31.0, 220.0, 36.0),
                queue: Rect::new(110.0, 104.0, 84.0, 72.0),
                survivors: Rect::new(104.0, 198.0, 96.0, 28.0),
                callout: Point::new(168.0, 260.0),
            },
            Canvas::Wide => Self {
                canvas,
                crashed: Rect::new(52.0, 44.0, 60.0, 60.0),
                clients: Rect::new(150.0, 44.0, 360.0, 60.0),
                queue: Rect::new(260.0, 164.0, 140.0, 112.0),
                survivors: Rect::new(222.0, 308.0, 216.0, 54.0),
                callout: Point::new(330.0, 394.0),
            },
        }
    }

    /// Returns the place of a client. The rightmost is the first to log in.
    pub fn phone(self, index: usize) -> Rect {
        let column = self.clients.column(PHONES - 1 - index, PHONES);
        Rect::around(column.center(), PHONE_ASPECT * column.height(), column.height())
    }

    /// Returns the top of the queue, where a client's login joins it.
    pub fn entrance(self, index: usize) -> Point {
        self.queue.column(PHONES - 1 - index, PHONES).top_center()
    }

    /// Returns the place of a mark in the queue. The head is position 0.
    pub fn slot(self, position: usize) -> Point {
        let inside = self.queue.expanded(-QUEUE_PADDING);
        let row = inside.row(QUEUE_ROWS - 1 - position / QUEUE_COLUMNS, QUEUE_ROWS);
        row.column(position % QUEUE_COLUMNS, QUEUE_COLUMNS).center()
    }

    pub fn survivor(self, index: usize) -> Rect {
        let size = self.survivors.height();
        Rect::around(self.survivors.column(index, SURVIVORS).center(), size, size)
    }

    /// Returns the space between a part and the text beside it.
    pub fn text_gap(self) -> f64 {
        self.canvas.pick(7.0, 14.0)
    }

    /// Returns the font size of the labels.
    pub fn text_size(self) -> f64 {
        self.canvas.pick(13.0, 16.0)
    }
}
