//! Where the parts go. The registry's list is above the clients' copies, which face the instances.

use hb_diagram::scene::{Canvas, Point, Rect, Route};

use super::state::SHOWN;

/// An actor, and the list of instances beside it.
#[derive(Clone, Copy)]
pub(super) struct Holder {
    pub icon: Rect,
    pub list: Rect,
}

impl Holder {
    /// Returns the cell of one instance in the list.
    pub fn entry(self, slot: usize) -> Rect {
        self.list.column(slot, SHOWN).expanded(-1.5)
    }
}

/// The places of the parts.
#[derive(Clone, Copy)]
pub(super) struct Layout {
    pub canvas: Canvas,
}

impl Layout {
    pub fn registry(self) -> Holder {
        self.holder(self.canvas.pick(26.0, 40.0))
    }

    pub fn client(self, row: usize) -> Holder {
        self.holder(self.canvas.pick(106.0, 132.0) + self.canvas.pick(80.0, 92.0) * row as f64)
    }

    fn holder(self, y: f64) -> Holder {
        let size = self.canvas.pick(38.0, 56.0);
        let icon = Rect::around(Point::new(self.canvas.pick(46.0, 76.0), y), size, size);
        let height = self.canvas.pick(28.0, 36.0);
        let left = icon.right + self.canvas.pick(13.0, 16.0);
        Holder {
            icon,
            list: Rect::new(left, y - height / 2.0, self.canvas.pick(96.0, 144.0), height),
        }
    }

    pub fn instance(self, slot: usize) -> Rect {
        let size = self.canvas.pick(38.0, 56.0);
        let y = self.canvas.pick(46.0, 40.0) + self.canvas.pick(70.0, 92.0) * slot as f64;
        Rect::around(Point::new(self.canvas.pick(296.0, 580.0), y), size, size)
    }

    /// Returns the way from the registry to a client, around the left of the names.
    pub fn lookup(self, row: usize) -> Route {
        let from = self.registry().icon.left_center();
        let to = self.client(row).icon.left_center().offset(-2.0, 0.0);
        let bulge = self.canvas.pick(22.0, 30.0) + self.canvas.pick(9.0, 20.0) * row as f64;
        Route([from, from.offset(-bulge, 8.0), to.offset(-bulge, -8.0), to])
    }

    /// Returns the wire from a client's list to an instance.
    pub fn wire(self, row: usize, slot: usize) -> Route {
        let from = self.client(row).list.right_center().offset(2.0, 0.0);
        // Each client has its own door, so that the ends of the wires don't cover each other.
        let door = self.canvas.pick(8.0, 11.0) * if row == 0 { -1.0 } else { 1.0 };
        Route::horizontal(from, self.instance(slot).left_center().offset(-4.0, door))
    }

    pub fn callout(self) -> Point {
        Point::new(self.canvas.bounds().center().x, self.canvas.pick(272.0, 304.0))
    }

    /// Returns the plot of the clients that call the leaving instance. A phone has no room for it.
    pub fn chart(self) -> Option<Rect> {
        self.canvas.pick(None, Some(Rect::new(34.0, 348.0, 592.0, 48.0)))
    }
}
