//! Diagonal hatching that marks something as out of service. It uses a path because an SVG pattern
//! would need a unique ID.

/// The horizontal distance between two lines, in pixels.
const GAP: f64 = 7.0;

/// Returns the path data for hatching a rectangle whose top left corner is at the origin. All
/// lengths are in pixels.
#[must_use]
pub fn hatch(width: f64, height: f64) -> String {
    let mut path = String::new();

    // Along each line, x + y is constant.
    let mut sum = GAP;
    while sum < width + height {
        let left = (sum - height).max(0.0);
        let right = sum.min(width);
        path.push_str(&format!("M{left:.1} {:.1}L{right:.1} {:.1}", sum - left, sum - right));
        sum += GAP;
    }
    path
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_stay_inside_rectangle() {
        let path = hatch(50.0, 20.0).replace(['M', 'L'], " ");
        let numbers: Vec<f64> =
            path.split_whitespace().map(|number| number.parse().unwrap()).collect();

        assert!(numbers.len() > 16);
        for point in numbers.chunks(2) {
            let x = point[0];
            let y = point[1];
            assert!((0.0..=50.0).contains(&x) && (0.0..=20.0).contains(&y), "{point:?}");
        }
    }

    #[test]
    fn empty_rectangle_has_no_lines() {
        assert_eq!(hatch(0.0, 0.0), "");
    }
}
