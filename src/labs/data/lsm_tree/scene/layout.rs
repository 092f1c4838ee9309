//! Where the user, the memtable, and the files go.

use hb_diagram::scene::{Canvas, Point, Rect};

/// The positions on one canvas. A row has a stop on the lookup's path, an icon, a name, its
/// contents, and a status.
#[derive(Clone, Copy)]
pub struct Layout {
    pub canvas: Canvas,
}

impl Layout {
    /// Returns how many rows fit on the disk.
    pub fn max_rows(self) -> usize {
        self.canvas.pick(5, 6)
    }

    /// Returns how many keys fit in a row.
    pub fn slots(self) -> usize {
        self.canvas.pick(5, 10)
    }

    /// Returns the user's icon, which is at the top of the lookup's path.
    pub fn client(self) -> Rect {
        self.canvas.pick(Rect::new(1.0, 1.0, 28.0, 28.0), Rect::new(10.0, 4.0, 44.0, 44.0))
    }

    /// Returns the panel around the memtable.
    pub fn memory(self) -> Rect {
        self.canvas.pick(Rect::new(2.0, 36.0, 332.0, 50.0), Rect::new(8.0, 58.0, 644.0, 66.0))
    }

    /// Returns the panel around the files.
    pub fn disk(self) -> Rect {
        self.canvas.pick(Rect::new(2.0, 92.0, 332.0, 163.0), Rect::new(8.0, 134.0, 644.0, 244.0))
    }

    /// Returns the center of the callout, which has room for one line.
    pub fn callout(self) -> Point {
        self.canvas.bounds().below(self.canvas.pick(-15.0, -20.0))
    }

    /// Returns the memtable's row.
    pub fn memtable_row(self) -> Rect {
        self.under_title(self.memory())
    }

    /// Returns one of `count` rows of files. They spread out a little if there are few.
    pub fn disk_row(self, index: usize, count: usize) -> Rect {
        self.under_title(self.disk()).row(index, count.max(self.max_rows() - 1))
    }

    /// Returns where the lookup's path crosses a row.
    pub fn stop(self, row: Rect) -> Point {
        Point::new(self.client().center().x, row.center().y)
    }

    /// Returns a row's file icon.
    pub fn icon(self, row: Rect) -> Rect {
        let center = self.stop(row).offset(self.canvas.pick(20.0, 32.0), 0.0);
        Rect::around(center, self.cell_height() - 2.0, self.cell_height() - 2.0)
    }

    /// Returns the area for a row's keys or files.
    pub fn contents(self, row: Rect) -> Rect {
        let top = row.center().y - self.cell_height() / 2.0;
        let (left, width) = self.canvas.pick((104.0, 145.0), (170.0, 350.0));
        Rect::new(left, top, width, self.cell_height())
    }

    /// Returns the cell for one key.
    pub fn slot(self, row: Rect, slot: usize) -> Rect {
        self.contents(row).column(slot, self.slots())
    }

    /// Returns where a row's status starts.
    pub fn status(self, row: Rect) -> Point {
        self.contents(row).right_center().offset(self.canvas.pick(6.0, 12.0), 0.0)
    }

    fn cell_height(self) -> f64 {
        self.canvas.pick(21.0, 28.0)
    }

    fn under_title(self, panel: Rect) -> Rect {
        Rect { top: panel.top + self.canvas.pick(18.0, 24.0), bottom: panel.bottom - 3.0, ..panel }
    }
}
