//! Where the parts go. Requests flow from left to right, and responses return over the top.

use hb_diagram::scene::{Canvas, Point, Rect, Route};
use hb_service_views::scene::Station;
use hb_sim::cast;

use super::state::State;

/// A queue that gets longer than this is drawn as a crowd of small dots.
const MAX_SINGLE_FILE: u64 = 40;

/// The places of the parts.
pub(super) struct Layout {
    pub canvas: Canvas,
    pub producer: Rect,
    pub station: Station,
}

impl Layout {
    pub fn new(canvas: Canvas, state: &State<'_>) -> Self {
        let y = canvas.pick(92.0, 146.0);
        let size = canvas.pick(42.0, 70.0);
        let producer = Rect::around(Point::new(canvas.pick(38.0, 66.0), y), size, size);
        let server = Rect::around(Point::new(canvas.pick(296.0, 590.0), y), size, size);

        let is_crowd = state.longest_queue() > MAX_SINGLE_FILE;
        let slot = canvas.pick(20.0, 32.0);
        let thickness = if is_crowd { 1.5 * slot } else { slot };
        let length = canvas.pick(7.0, 9.0) * slot;
        let head = server.left - 1.4 * slot;
        let station = Station {
            key: "server".to_owned(),
            server,
            queue: Rect::new(head - length, y - thickness / 2.0, length, thickness),
            abreast: if is_crowd { 4 } else { 1 },
        };

        let limit = state.params.limit.map_or(usize::MAX, cast);
        Self { canvas, producer, station: station.limited_to(limit) }
    }

    /// Returns the radius of a request on a wire.
    pub fn dot_radius(&self) -> f64 {
        if self.station.abreast > 1 {
            self.canvas.pick(4.0, 6.0)
        } else {
            self.canvas.pick(6.0, 9.0)
        }
    }

    /// Returns the wire from the producer to the queue.
    pub fn requests(&self) -> Route {
        Route::straight(self.producer.right_center(), self.station.entrance())
    }

    /// Returns the wire from the server back to the producer.
    pub fn responses(&self) -> Route {
        let height = self.canvas.pick(46.0, 72.0);
        Route::arch(self.station.server.above(2.0), self.producer.above(3.0), height)
    }

    /// Returns the path on which a rejected request falls away from the queue.
    pub fn rejections(&self) -> Route {
        let from = self.station.entrance().offset(-self.canvas.pick(9.0, 14.0), 0.0);
        let to = Point::new(from.x, self.status_y() - 13.0);
        Route::straight(from, to)
    }

    /// Returns the height of the pills under the producer and the queue.
    pub fn status_y(&self) -> f64 {
        self.producer.bottom + self.canvas.pick(49.0, 54.0)
    }

    pub fn callout(&self) -> Point {
        Point::new(self.canvas.bounds().center().x, self.canvas.pick(194.0, 276.0))
    }

    /// Returns the plot of the queue's length.
    pub fn chart(&self) -> Rect {
        self.canvas.pick(Rect::new(14.0, 232.0, 308.0, 38.0), Rect::new(34.0, 322.0, 592.0, 72.0))
    }
}
