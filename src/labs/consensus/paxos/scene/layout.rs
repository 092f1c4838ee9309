//! Where things go: a row of proposers over a row of acceptors.

use hb_diagram::scene::{Canvas, Point, Rect, Route};
use hb_sim::protocol::NodeId;

use crate::paxos::{Params, Slot};

/// The positions for one canvas and one set of parameters.
#[derive(Clone, Copy, Debug)]
pub(super) struct Layout<'a> {
    pub canvas: Canvas,
    pub params: &'a Params,
}

impl Layout<'_> {
    /// Returns whether each acceptor has a log under it, instead of a single value.
    pub fn has_logs(self) -> bool {
        self.params.slots > 1
    }

    /// Returns whether the learners are drawn. A phone has no room for them.
    pub fn has_learners(self) -> bool {
        self.canvas == Canvas::Wide && self.params.learners > 0
    }

    /// Returns the area that the proposers and the acceptors share.
    pub fn stage(self) -> Rect {
        const LEARNERS_WIDTH: f64 = 112.0;

        let mut stage = self.canvas.bounds().expanded(-self.canvas.pick(3.0, 12.0));
        if self.has_learners() {
            stage.right -= LEARNERS_WIDTH;
        }
        if self.has_logs() {
            stage.left += self.canvas.pick(52.0, 64.0);
        }
        stage
    }

    /// Returns the column of a proposer or an acceptor.
    pub fn column(self, node: NodeId) -> Rect {
        let Params { proposers, acceptors, .. } = *self.params;
        if node <= proposers {
            self.stage().column(usize::from(node).saturating_sub(1), proposers.into())
        } else {
            self.stage().column(usize::from(node - proposers - 1), acceptors.into())
        }
    }

    /// Returns the icon of a proposer, whose name and state are above it.
    pub fn proposer(self, node: NodeId) -> Rect {
        let size = if self.has_logs() {
            self.canvas.pick(26.0, 44.0)
        } else {
            self.canvas.pick(34.0, 56.0)
        };
        let top = self.canvas.pick(42.0, 52.0);
        Rect::new(self.column(node).center().x - size / 2.0, top, size, size)
    }

    /// Returns the icon of an acceptor, whose name and state are under it.
    pub fn acceptor(self, node: NodeId) -> Rect {
        let (top, height) = match (self.canvas, self.has_logs()) {
            (Canvas::Narrow, false) => (158.0, 42.0),
            (Canvas::Narrow, true) => (110.0, 26.0),
            (Canvas::Wide, false) => (214.0, 66.0),
            (Canvas::Wide, true) => (164.0, 44.0),
        };
        let column = self.column(node);
        let width = f64::min(1.15 * height, 0.8 * column.width());
        Rect::new(column.center().x - width / 2.0, top, width, height)
    }

    /// Returns the icon of a learner, counting from 0.
    pub fn learner(self, index: usize) -> Rect {
        const SIZE: f64 = 48.0;
        const PITCH: f64 = 104.0;

        let x = self.stage().right.midpoint(self.canvas.bounds().right) + 10.0;
        let y = self.acceptor(self.params.proposers + 1).center().y - index as f64 * PITCH;
        Rect::around(Point::new(x, y), SIZE, SIZE)
    }

    /// Returns the path from a proposer to an acceptor.
    pub fn route(self, proposer: NodeId, acceptor: NodeId) -> Route {
        const GAP: f64 = 3.0;
        /// How far each end leans toward the other, so that the links of one node stay apart.
        const LEAN: f64 = 0.07;

        let start = self.proposer(proposer).below(GAP);
        let end = self.acceptor(acceptor).above(GAP);
        let shift = LEAN * (end.x - start.x);
        Route::straight(start.offset(shift, 0.0), end.offset(-shift, 0.0))
    }

    /// Returns the box around neighboring acceptors that chose a value. Each later choice has a
    /// higher `rank`, and a taller box.
    pub fn majority(self, first: NodeId, last: NodeId, rank: usize) -> Rect {
        const STAGGER: f64 = 5.0;

        let acceptor = self.acceptor(first);
        Rect {
            left: self.column(first).left,
            top: acceptor.top - self.canvas.pick(9.0, 14.0) - STAGGER * rank as f64,
            right: self.column(last).right,
            bottom: acceptor.bottom + self.canvas.pick(35.0, 70.0),
        }
    }

    /// Returns one slot of an acceptor's log.
    pub fn entry(self, node: NodeId, slot: Slot) -> Rect {
        const GAP: f64 = 1.0;
        const MAX_WIDTH: f64 = 130.0;

        let top = self.acceptor(node).bottom + self.canvas.pick(20.0, 24.0);
        let room = self.canvas.bounds().bottom - GAP - top;
        let pitch = f64::min(room / f64::from(self.params.slots), self.canvas.pick(26.0, 32.0));

        let column = self.column(node);
        let center = Point::new(column.center().x, top + (f64::from(slot) - 0.5) * pitch);
        Rect::around(center, MAX_WIDTH.min(0.92 * column.width()), pitch - 2.0 * GAP)
    }

    /// Returns the center of the callout.
    pub fn callout(self) -> Point {
        Point::new(self.stage().center().x, self.canvas.pick(272.0, 394.0))
    }
}
