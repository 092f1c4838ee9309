//! Where the parts go. Calls go from left to right, and each service's workers are under it.

use hb_diagram::scene::{Canvas, Point, Rect};

/// The places of the parts.
pub(super) struct Layout {
    pub canvas: Canvas,
    pub customers: Rect,
    /// Web, product, and delivery. The last call is the longest, to leave room for its breaker.
    pub services: [Rect; 3],
}

impl Layout {
    pub fn new(canvas: Canvas) -> Self {
        let size = canvas.pick(40.0, 68.0);
        let icon = |x| Rect::around(Point::new(x, canvas.pick(72.0, 104.0)), size, size);
        Self {
            canvas,
            customers: icon(canvas.pick(41.0, 78.0)),
            services: canvas.pick([117.0, 193.0, 295.0], [226.0, 374.0, 582.0]).map(icon),
        }
    }

    /// Returns the area under an actor's name, for a service's workers or the customers' page.
    pub fn panel(&self, actor: Rect) -> Rect {
        let size = self.canvas.pick(56.0, 112.0);
        Rect::around(actor.below(self.canvas.pick(44.0, 46.0) + size / 2.0), size, size)
    }

    /// Returns the width and height of the grid of dots that stands for a pool of any size.
    pub fn pool_side(&self) -> usize {
        self.canvas.pick(5, 10)
    }

    /// Returns the radius of a request on its way.
    pub fn dot_radius(&self) -> f64 {
        self.canvas.pick(3.5, 5.5)
    }

    pub fn callout(&self) -> Point {
        self.canvas.bounds().below(self.canvas.pick(-28.0, -42.0))
    }
}
