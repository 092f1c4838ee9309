//! Where the parts go. Calls go from left to right, and each service's workers are under it.

use hb_diagram::scene::{Canvas, Point, Rect};

/// The width of the grid of dots that stands for a pool of any size.
pub(super) const POOL_COLUMNS: usize = 10;

/// The places of the parts.
pub(super) struct Layout {
    pub canvas: Canvas,
    pub customers: Rect,
    /// Web, product, and delivery. The last call is the longest, to leave room for its breaker.
    pub services: [Rect; 3],
}

impl Layout {
    pub fn new(canvas: Canvas) -> Self {
        let size = canvas.pick(36.0, 62.0);
        let icon = |x| Rect::around(Point::new(x, canvas.pick(74.0, 88.0)), size, size);
        Self {
            canvas,
            customers: icon(canvas.pick(36.0, 66.0)),
            services: canvas.pick([111.0, 191.0, 295.0], [212.0, 368.0, 590.0]).map(icon),
        }
    }

    /// Returns the area under an actor's name, for a service's workers or the customers' page.
    pub fn panel(&self, actor: Rect) -> Rect {
        let pitch = self.canvas.pick(6.6, 11.5);
        let height = self.pool_rows() as f64 * pitch;
        let center = actor.below(40.0 + height / 2.0);
        Rect::around(center, POOL_COLUMNS as f64 * pitch, height)
    }

    /// Returns the height of a pool's grid, in dots.
    pub fn pool_rows(&self) -> usize {
        self.canvas.pick(10, 5)
    }

    /// Returns the radius of a request on its way.
    pub fn dot_radius(&self) -> f64 {
        self.canvas.pick(3.5, 5.5)
    }

    pub fn callout(&self) -> Point {
        Point::new(self.canvas.bounds().center().x, self.canvas.pick(263.0, 268.0))
    }

    /// Returns the plot of product's blocked workers. A phone has no room for it.
    pub fn chart(&self) -> Option<Rect> {
        self.canvas.pick(None, Some(Rect::new(28.0, 318.0, 604.0, 76.0)))
    }
}
