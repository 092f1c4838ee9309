//! Places for labels, so that they cover no score, nor the watermark, nor each other.

/// What takes room in a drawing: its middle, and its width and height.
type Box = ((f64, f64), (f64, f64));

/// The room that is taken.
#[derive(Debug, Default)]
pub struct Room(Vec<Box>);

impl Room {
    /// Takes the first of these places that is free for something of that size, or else the least covered.
    pub fn take(&mut self, size: (f64, f64), places: &[(f64, f64)]) -> (f64, f64) {
        let covered = |place| self.covered((place, size));
        let places = places.iter().copied();
        let best = places.min_by(|one, other| covered(*one).total_cmp(&covered(*other)));
        let best = best.unwrap_or_default();
        self.0.push((best, size));
        best
    }

    /// Whether one of these places is free for something of that size.
    pub fn has(&self, size: (f64, f64), places: &[(f64, f64)]) -> bool {
        places
            .iter()
            .any(|place| self.covered((*place, size)) <= 0.0)
    }

    /// Keeps a level or upright line of that thickness free.
    pub fn keep(&mut self, from: (f64, f64), to: (f64, f64), thick: f64) {
        let middle = (from.0.midpoint(to.0), from.1.midpoint(to.1));
        let size = ((to.0 - from.0).abs() + thick, (to.1 - from.1).abs() + thick);
        self.0.push((middle, size));
    }

    fn covered(&self, wanted: Box) -> f64 {
        self.0.iter().map(|other| shared(wanted, *other)).sum()
    }
}

/// The area that two boxes have in common.
fn shared((one, size): Box, (other, other_size): Box) -> f64 {
    let across = f64::midpoint(size.0, other_size.0) - (one.0 - other.0).abs();
    let down = f64::midpoint(size.1, other_size.1) - (one.1 - other.1).abs();
    across.max(0.0) * down.max(0.0)
}

/// About how wide these words are, with some air around them.
pub fn width(words: &str) -> f64 {
    words
        .chars()
        .map(|letter| if letter == ' ' { 4.0 } else { 8.0 })
        .sum::<f64>()
        + 7.0
}
