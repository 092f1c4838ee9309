//! Where things go. Each server has a column. From the top, the bands are the clients, the arches
//! that messages follow, the servers, their logs, the logs' captions, and the callout.

use hb_diagram::scene::{Callout, Canvas, Label, Pill, Point, Rect, Route};

use super::moment::Contents;

/// The space at the left and right edges of the canvas.
const MARGIN: f64 = 2.0;
/// The narrowest column with room for long labels, or for two entries side by side.
const ROOMY_PITCH: f64 = 100.0;
/// The space between the edge of a log and its entries.
const LOG_PADDING: f64 = 3.0;

/// The measurements of one canvas, for one run.
#[derive(Clone, Copy, Debug)]
pub struct Layout {
    /// The canvas.
    pub canvas: Canvas,
    /// How many entries a log has room for.
    pub rows: u32,
    columns: usize,
    server_size: f64,
    server_top: f64,
    /// The top of the highest arch.
    arch_top: f64,
    /// The space above a log's first entry.
    title_height: f64,
}

impl Layout {
    /// Lays out `columns` servers. The room that clients or logs don't need goes to the rest.
    pub fn new(canvas: Canvas, contents: Contents, columns: usize) -> Self {
        let long_logs = Self {
            canvas,
            rows: 3,
            columns,
            server_size: canvas.pick(32.0, 56.0),
            server_top: canvas.pick(96.0, 150.0),
            arch_top: canvas.pick(55.0, 62.0),
            title_height: canvas.pick(LOG_PADDING, 21.0),
        };

        if !contents.has_logs {
            Self {
                rows: 0,
                server_size: canvas.pick(44.0, 72.0),
                server_top: canvas.pick(108.0, 166.0),
                arch_top: canvas.pick(20.0, 28.0),
                ..long_logs
            }
        } else if !contents.has_clients {
            Self {
                rows: 5,
                server_top: canvas.pick(54.0, 92.0),
                arch_top: canvas.pick(13.0, 20.0),
                ..long_logs
            }
        } else if contents.last_index <= contents.first_index + 1 {
            Self {
                rows: 2,
                server_size: canvas.pick(34.0, 64.0),
                server_top: canvas.pick(100.0, 166.0),
                title_height: canvas.pick(18.0, 21.0),
                ..long_logs
            }
        } else {
            long_logs
        }
    }

    /// Returns a server's column, at the full height of the canvas.
    pub fn column(&self, column: usize) -> Rect {
        self.canvas.bounds().expanded(-MARGIN).column(column, self.columns)
    }

    /// Returns the width of a column.
    pub fn pitch(&self) -> f64 {
        self.column(0).width()
    }

    /// Returns whether the columns have room for secondary details.
    pub fn is_roomy(&self) -> bool {
        self.pitch() >= ROOMY_PITCH
    }

    /// Returns the first label that fits in a column.
    pub fn fitting(&self, labels: impl IntoIterator<Item = Label>) -> Option<Label> {
        const GAP: f64 = 3.0;
        labels.into_iter().find(|label| label.bounds().width() + GAP <= self.pitch())
    }

    /// Returns a server's icon.
    pub fn server(&self, column: usize) -> Rect {
        let size = self.server_size.min(0.72 * self.pitch());
        Rect::new(self.column(column).center().x - size / 2.0, self.server_top, size, size)
    }

    /// Returns the place for a server's crown.
    pub fn crown(&self, column: usize) -> Rect {
        let server = self.server(column);
        let size = 0.5 * server.width();
        Rect::around(server.above(size / 2.0), size, size)
    }

    /// Returns the center of a line of text under a server, counting from 0.
    pub fn line(&self, column: usize, line: u32) -> Point {
        let first = self.server_top + self.server_size + self.canvas.pick(10.0, 13.0);
        let y = first + f64::from(line) * self.canvas.pick(15.0, 17.0);
        Point::new(self.column(column).center().x, y)
    }

    /// Returns the place for a server's election timer: beside the server, or else large and where
    /// its log would be.
    pub fn timer(&self, column: usize) -> Rect {
        if self.rows == 0 {
            let size = self.canvas.pick(24.0, 38.0);
            let center = self.line(column, 1).offset(0.0, self.canvas.pick(29.0, 41.0));
            return Rect::around(center, size, size);
        }
        let size = if self.is_roomy() { 18.0 } else { 12.0 };
        let center = self.server(column).right_center().offset(0.8 * size, 0.0);
        Rect::around(center, size, size)
    }

    /// Returns the panel of a server's log.
    pub fn log(&self, column: usize) -> Rect {
        let width = (self.pitch() - self.canvas.pick(7.0, 14.0)).min(self.canvas.pick(94.0, 150.0));
        let height = self.title_height + f64::from(self.rows) * self.row_height();
        let top = self.line(column, 1).offset(0.0, self.canvas.pick(10.0, 13.0));
        Rect::new(top.x - width / 2.0, top.y, width, height)
    }

    /// Returns the center of a log's title, if there is room for one.
    pub fn log_title(&self, column: usize) -> Option<Point> {
        let center = self.log(column).top_center().offset(0.0, self.title_height / 2.0);
        (self.title_height > LOG_PADDING).then_some(center)
    }

    /// Returns the place for an entry, counting from 0 at the top of the log.
    pub fn entry(&self, column: usize, row: u32) -> Rect {
        let log = self.log(column);
        let top = log.top + self.title_height + f64::from(row) * self.row_height();
        let padding = self.canvas.pick(LOG_PADDING, 2.0 * LOG_PADDING);
        let height = self.row_height() - self.canvas.pick(3.0, 4.0);
        Rect::new(log.left + padding, top, log.width() - 2.0 * padding, height)
    }

    fn row_height(&self) -> f64 {
        self.canvas.pick(21.0, 28.0)
    }

    /// Returns the center of the caption under a log or a large timer.
    pub fn caption(&self, column: usize) -> Point {
        let above = if self.rows == 0 { self.timer(column) } else { self.log(column) };
        above.below(Pill::HEIGHT / 2.0 + self.canvas.pick(4.0, 6.0))
    }

    /// Moves the center of something that is `width` wide sideways, until it's on the canvas.
    pub fn on_canvas(&self, center: Point, width: f64) -> Point {
        let reach = width / 2.0 + MARGIN;
        Point::new(center.x.min(self.canvas.bounds().right - reach).max(reach), center.y)
    }

    /// Moves the center of something that is `width` wide sideways, until it's between two columns'
    /// outer edges. The canvas's edges win if it doesn't fit.
    pub fn within(&self, [first, last]: [usize; 2], center: Point, width: f64) -> Point {
        let leftmost = self.column(first).left + width / 2.0;
        let rightmost = self.column(last).right - width / 2.0;
        self.on_canvas(Point::new(center.x.min(rightmost).max(leftmost), center.y), width)
    }

    /// Returns the route between two servers. A longer one is higher, so that they nest.
    pub fn arch(&self, from: usize, to: usize) -> Route {
        let span = from.abs_diff(to) as f64 / self.columns.saturating_sub(1).max(1) as f64;
        let height = (self.server_top - self.arch_top) * (0.25 + 0.7 * span);
        Route::arch(self.port(from, to), self.port(to, from), height)
    }

    /// Returns the place for a label over an arch, clear of the dots that pass under it.
    pub fn above_arch(&self, from: usize, to: usize) -> Point {
        self.arch(from, to).point_at(0.5).offset(0.0, -13.0)
    }

    /// Returns where an arch meets a server: beside its crown, on the side of the other server.
    fn port(&self, column: usize, other: usize) -> Point {
        let server = self.server(column);
        let shift = if other < column { -0.4 } else { 0.4 } * server.width();
        server.above(3.0).offset(shift, 0.0)
    }

    /// Returns the ends of a partition on the left of a column, from the top.
    pub fn partition(&self, column: usize) -> [Point; 2] {
        let x = self.column(column).left;
        [
            Point::new(x, Pill::HEIGHT / 2.0 + 2.0 * MARGIN),
            Point::new(x, self.caption(column).y - 12.0),
        ]
    }

    /// Returns how far down a label must be to clear the clients.
    pub fn under_clients(&self) -> f64 {
        self.arch_top + self.canvas.pick(10.0, 22.0)
    }

    /// Puts a sentence at the bottom of the canvas.
    pub fn callout(&self, text: &str) -> Callout {
        let canvas = self.canvas.bounds();
        let center = canvas.below(self.canvas.pick(-14.0, -17.0));
        Callout::new(text, center, canvas.width())
    }
}
