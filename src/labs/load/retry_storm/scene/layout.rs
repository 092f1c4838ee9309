//! Where the parts go. Attempts flow from left to right, and responses return over the top.

use hb_diagram::scene::{Canvas, Point, Rect, Route};
use hb_service_views::scene::Station;

/// The places of the parts.
pub(super) struct Layout {
    pub canvas: Canvas,
    pub clients: Rect,
    /// The area of the service's instances, which are one above the other.
    pub service: Rect,
}

impl Layout {
    pub fn new(canvas: Canvas) -> Self {
        let y = canvas.pick(84.0, 132.0);
        let size = canvas.pick(42.0, 70.0);
        let clients = Rect::around(Point::new(canvas.pick(28.0, 62.0), y), size, size);
        let center = Point::new(canvas.pick(300.0, 594.0), y);
        let service = Rect::around(center, canvas.pick(36.0, 56.0), canvas.pick(68.0, 104.0));
        Self { canvas, clients, service }
    }

    /// Returns the icon of one of the service's `count` instances.
    pub fn instance(&self, index: usize, count: usize) -> Rect {
        let row = self.service.row(index, count);
        Rect::around(row.center(), row.width(), row.height() - self.canvas.pick(8.0, 12.0))
    }

    /// Returns the icon of one of `count` layers between the clients and the service.
    pub fn proxy(&self, index: usize, count: usize) -> Rect {
        let share = (index + 1) as f64 / (count + 1) as f64;
        let center = self.clients.center().toward(self.service.center(), share);
        Rect::around(center, self.service.width(), self.service.width())
    }

    /// Returns one tube that stands for the queues of all the instances.
    pub fn station(&self) -> Station {
        let length = self.canvas.pick(112.0, 234.0);
        let thickness = self.canvas.pick(34.0, 54.0);
        let head = self.service.left_center().offset(-self.canvas.pick(8.0, 14.0), 0.0);
        let queue = Rect::around(head.offset(-length / 2.0, 0.0), length, thickness);
        Station { key: "service".to_owned(), server: self.service, queue, abreast: 3 }
    }

    /// Returns the path of the clients' first attempts to the queue.
    pub fn new_requests(&self) -> Route {
        self.lane(-1.0)
    }

    /// Returns the path of the clients' retries to the queue.
    pub fn retries(&self) -> Route {
        self.lane(1.0)
    }

    /// Returns a path from the clients to the queue, above their center line if `side` is negative.
    fn lane(&self, side: f64) -> Route {
        let shift = side * self.canvas.pick(9.0, 15.0);
        let from = self.clients.right_center().offset(2.0, shift);
        Route::straight(from, self.station().entrance().offset(-1.0, shift))
    }

    /// Returns the path from the service back to the clients.
    pub fn responses(&self) -> Route {
        let height = self.canvas.pick(38.0, 58.0);
        Route::arch(self.service.top_center(), self.clients.above(3.0), height)
    }

    /// Returns the radius of an attempt on its way.
    pub fn dot_radius(&self) -> f64 {
        self.canvas.pick(4.5, 7.0)
    }

    pub fn callout(&self) -> Point {
        Point::new(self.canvas.bounds().center().x, self.canvas.pick(176.0, 256.0))
    }

    /// Returns the plot of the load, which leaves room for labels on its right.
    pub fn chart(&self) -> Rect {
        self.canvas.pick(Rect::new(10.0, 208.0, 258.0, 60.0), Rect::new(28.0, 296.0, 540.0, 98.0))
    }
}
