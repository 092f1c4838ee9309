//! Where the parts go. Reads flow from left to right, and the database is on a second row.

use hb_diagram::scene::{Canvas, Point, Rect, Route};
use hb_service_views::scene::Station;

/// The number of wires that stand for the database's connections.
pub(super) const LANES: usize = 5;

/// The places of the parts.
pub(super) struct Layout {
    pub canvas: Canvas,
    pub users: Rect,
    /// The cache's box, and the tube in front of it for the reads that share a query.
    pub cache: Station,
    pub database: Station,
}

impl Layout {
    pub fn new(canvas: Canvas) -> Self {
        let cache = Station {
            key: "cache".to_owned(),
            server: canvas
                .pick(Rect::new(138.0, 30.0, 140.0, 76.0), Rect::new(270.0, 56.0, 200.0, 116.0)),
            queue: canvas
                .pick(Rect::new(70.0, 52.0, 60.0, 32.0), Rect::new(156.0, 90.0, 92.0, 48.0)),
            abreast: 4,
        };
        let database = Station {
            key: "database".to_owned(),
            server: canvas
                .pick(Rect::new(268.0, 150.0, 54.0, 62.0), Rect::new(530.0, 224.0, 84.0, 96.0)),
            queue: canvas
                .pick(Rect::new(172.0, 166.0, 62.0, 30.0), Rect::new(352.0, 250.0, 108.0, 44.0)),
            abreast: 3,
        };
        let users =
            canvas.pick(Rect::new(16.0, 45.0, 46.0, 46.0), Rect::new(56.0, 78.0, 72.0, 72.0));
        Self { canvas, users, cache, database }
    }

    /// Returns the cell of the cache's entry.
    pub fn entry(&self) -> Rect {
        let inside = self.cache.server.expanded(self.canvas.pick(-7.0, -12.0));
        Rect { top: inside.bottom - self.canvas.pick(28.0, 40.0), ..inside }
    }

    /// Returns the start of the line about the entry's age.
    pub fn age(&self) -> Point {
        let cache = self.cache.server;
        Point::new(cache.left + self.canvas.pick(34.0, 52.0), cache.bottom + 14.0)
    }

    /// Returns the wire from the users to the cache.
    pub fn reads(&self) -> Route {
        Route::straight(self.users.right_center(), self.cache.server.left_center())
    }

    /// Returns the way back from the cache to the users.
    pub fn hits(&self) -> Route {
        let cache = self.cache.server;
        let from = Point::new(cache.left + 0.25 * cache.width(), cache.top);
        Route::arch(from, self.users.above(3.0), self.canvas.pick(20.0, 30.0))
    }

    /// Returns the wire from the cache to the database's queue, or past it if it isn't drawn.
    pub fn queries(&self, has_queue: bool) -> Route {
        let cache = self.cache.server;
        let to =
            if has_queue { self.database.entrance() } else { self.database.queue.right_center() };
        let from = Point::new(cache.left + self.canvas.pick(12.0, 20.0), cache.bottom);
        let corner = Point::new(from.x, to.y);
        Route([from, corner, corner, to])
    }

    /// Returns one of the wires from the queue into the database.
    pub fn lane(&self, index: usize) -> Route {
        // The lanes are numbered from the middle outward.
        let side = if index.is_multiple_of(2) { 1.0 } else { -1.0 };
        let pitch = 0.9 * self.database.server.height() / LANES as f64;
        let door =
            self.database.server.left_center().offset(0.0, side * pitch * index.div_ceil(2) as f64);
        Route::horizontal(self.database.queue.right_center(), door)
    }

    /// Returns the start of one of the two pills under the users.
    pub fn outcome(&self, row: f64) -> Point {
        Point::new(self.canvas.pick(8.0, 48.0), self.users.bottom + 51.0 + 25.0 * row)
    }

    pub fn callout(&self) -> Point {
        Point::new(self.canvas.bounds().center().x, self.canvas.pick(270.0, 388.0))
    }
}
