//! How high the picture of a cluster is: in a figure lower than in the workbench.

/// How high the picture may be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Height {
    /// As high as is good for it.
    Free,
    /// So low that a phone's window has room for its knobs and a player as well.
    Low,
}

impl Height {
    /// The height of a circle of so many nodes.
    pub fn circle(self, count: usize) -> f64 {
        let more = f64::from(u32::try_from(count).unwrap_or(64)) - 6.0;
        match (count, self) {
            (0..=2, _) => 30.0,
            (3..=5, Self::Low) => 158.0,
            (6, Self::Low) => 194.0,
            (3..=6, Self::Free) => 222.0,
            _ => (222.0 + 14.0 * more).min(406.0),
        }
    }

    /// From one of so many rows of nodes to the next. Two leave room for the messages between them.
    pub fn row(self, rows: usize) -> f64 {
        match (rows, self) {
            (0..=2, Self::Free) => 160.0,
            (0..=2, Self::Low) => 130.0,
            _ => 103.0,
        }
    }
}
