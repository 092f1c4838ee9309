//! Where things go. Clients move from gateway D on the left, through the queue, to the other
//! gateways on the right.

use hb_diagram::scene::{Canvas, Point, Rect};

/// The number of phones that stand for gateway D's clients.
pub(super) const PHONES: usize = 5;
/// The number of logins that the queue can show, if some of them can be abandoned.
const MAX_SLOTS: usize = 8;

/// The places of the storm's parts.
#[derive(Clone, Copy)]
pub(super) struct Layout {
    pub canvas: Canvas,
    pub crashed: Rect,
    /// The row of clients that haven't tried to log in yet.
    pub delayed: Rect,
    /// The login queue, whose head is on the right.
    pub queue: Rect,
    /// The number of logins that the queue can show.
    pub slots: usize,
    /// The one icon for all the gateways that keep running.
    pub survivors: Rect,
    /// The row of clients that are back.
    pub online: Rect,
    pub callout: Point,
}

impl Layout {
    pub fn new(canvas: Canvas, has_timeout: bool) -> Self {
        let slots = if has_timeout { MAX_SLOTS } else { PHONES };
        match canvas {
            Canvas::Narrow => Self {
                canvas,
                slots,
                crashed: Rect::new(12.0, 30.0, 38.0, 38.0),
                delayed: Rect::new(178.0, 30.0, 140.0, 36.0),
                queue: Rect::new(50.0, 92.0, 236.0, 50.0),
                survivors: Rect::new(286.0, 170.0, 38.0, 38.0),
                online: Rect::new(36.0, 171.0, 140.0, 36.0),
                callout: Point::new(168.0, 260.0),
            },
            Canvas::Wide => Self {
                canvas,
                slots,
                crashed: Rect::new(28.0, 152.0, 72.0, 72.0),
                delayed: Rect::new(380.0, 42.0, 230.0, 60.0),
                queue: Rect::new(140.0, 146.0, 380.0, 84.0),
                survivors: Rect::new(556.0, 152.0, 72.0, 72.0),
                online: Rect::new(215.0, 280.0, 230.0, 60.0),
                callout: Point::new(330.0, 394.0),
            },
        }
    }

    /// Returns the place of a login in the queue. The head is position 0.
    pub fn queued_phone(self, position: usize) -> Rect {
        let inside = self.queue.expanded(-self.canvas.pick(7.0, 12.0));
        phone(inside, position, self.slots)
    }

    /// Returns the place of a client that hasn't tried yet. The leftmost is the first to go.
    pub fn delayed_phone(self, index: usize) -> Rect {
        phone(self.delayed, PHONES.saturating_sub(index + 1), PHONES)
    }

    /// Returns the place of a client that is back. The first is next to the gateways.
    pub fn online_phone(self, index: usize) -> Rect {
        phone(self.online, index, PHONES)
    }

    /// Returns the font size of the labels.
    pub fn text_size(self) -> f64 {
        self.canvas.pick(13.0, 16.0)
    }
}

/// Returns a phone in a row of `count`, counting from 0 on the right.
fn phone(row: Rect, position: usize, count: usize) -> Rect {
    let column = row.column(count.saturating_sub(position + 1), count);
    Rect::around(column.center(), 0.57 * row.height(), row.height())
}
