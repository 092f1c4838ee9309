//! Where a replica, its tree, and its keys go.

use std::ops::Range;

use hb_diagram::scene::{Canvas, Point, Rect};

use crate::merkle_sync::replicas::{KEYS, Side, key_range};

/// The lowest level whose branches can be told apart.
pub const LAST_DRAWN_LEVEL: u32 = 5;

/// The positions in one replica's half of a canvas. Each node is centered over its keys.
#[derive(Clone, Copy)]
pub struct Layout {
    pub canvas: Canvas,
    pub side: Side,
}

impl Layout {
    /// Returns the lowest level whose nodes have room for text.
    pub fn last_labeled_level(self) -> u32 {
        self.canvas.pick(2, 3)
    }

    /// Returns the row of keys.
    pub fn keys(self) -> Rect {
        let left = match self.side {
            Side::Fresh => self.canvas.pick(6.0, 14.0),
            Side::Stale => self.canvas.pick(178.0, 346.0),
        };
        self.canvas.pick(Rect::new(left, 206.0, 152.0, 16.0), Rect::new(left, 332.0, 300.0, 22.0))
    }

    /// Returns the part of the row that holds `keys`.
    pub fn span(self, keys: Range<u32>) -> Rect {
        let row = self.keys();
        let edge = |key: u32| row.left + row.width() * f64::from(key) / f64::from(KEYS);
        Rect { left: edge(keys.start), right: edge(keys.end), ..row }
    }

    /// Returns the replica's cylinder.
    pub fn database(self) -> Rect {
        let center = Point::new(self.keys().center().x, self.canvas.pick(20.0, 34.0));
        Rect::around(center, self.canvas.pick(40.0, 58.0), self.canvas.pick(36.0, 56.0))
    }

    /// Returns the center of a node.
    pub fn node(self, node: u32) -> Point {
        let level = node.ilog2();
        let labeled_levels = level.min(self.last_labeled_level());
        let y = self.canvas.pick(74.0, 104.0)
            + f64::from(labeled_levels) * self.canvas.pick(34.0, 48.0)
            + f64::from(level - labeled_levels) * self.canvas.pick(18.0, 32.0);
        Point::new(self.span(key_range(node)).center().x, y)
    }

    /// Returns the box around a node's hash.
    pub fn cell(self, node: u32) -> Rect {
        Rect::around(self.node(node), 31.0, self.canvas.pick(20.0, 24.0))
    }

    /// Returns the area from a node down to its keys.
    pub fn subtree(self, node: u32) -> Rect {
        let span = self.span(key_range(node));
        Rect { top: self.node(node).y, bottom: span.top - 3.0, ..span }.expanded(-0.5)
    }
}
