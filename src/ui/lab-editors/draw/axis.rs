//! Axes, styled by the CSS classes `axis` and `tick-label`.

use leptos::prelude::*;

use hb_components::draw::drawing::{label, path, polyline};
use hb_components::draw::scale::{Numeric, Scale};
use hb_components::draw::shape::svg;
use hb_sim::Micros;

/// A comfortable distance between the ticks of a time axis.
pub const WIDE_SPACING: f64 = 90.0;

/// The length of a tick mark, in SVG units.
const TICK_LENGTH: f64 = 4.0;

/// Where an axis is drawn, in SVG units. See the constructors of [`Axis`].
#[derive(Clone, Copy, Debug)]
enum Placement {
    Bottom { y: f64 },
    Left { x: f64 },
}

/// A builder for an axis. It has no ticks until you add them.
#[derive(Clone, Debug)]
#[must_use]
pub struct Axis<T> {
    scale: Scale<T>,
    placement: Placement,
    /// Each tick's position and label.
    ticks: Vec<(f64, String)>,
    title: Option<&'static str>,
}

impl<T: Numeric> Axis<T> {
    /// Creates a horizontal axis at `y`, with labels below it.
    pub fn bottom(scale: &Scale<T>, y: f64) -> Self {
        Self::new(scale, Placement::Bottom { y })
    }

    /// Creates a vertical axis at `x`, with labels to its left.
    pub fn left(scale: &Scale<T>, x: f64) -> Self {
        Self::new(scale, Placement::Left { x })
    }

    fn new(scale: &Scale<T>, placement: Placement) -> Self {
        Self { scale: *scale, placement, ticks: Vec::new(), title: None }
    }

    /// Adds ticks at the given values.
    pub fn tick_values(
        self,
        values: impl IntoIterator<Item = T>,
        format: impl Fn(T) -> String,
    ) -> Self {
        self.tick_labels(values.into_iter().map(|value| (value, format(value))))
    }

    /// Adds ticks with the given values and labels.
    pub fn tick_labels(mut self, ticks: impl IntoIterator<Item = (T, impl Into<String>)>) -> Self {
        for (value, text) in ticks {
            self.ticks.push((self.scale.map(value), text.into()));
        }
        self
    }

    /// Adds a title below a horizontal axis or above a vertical one.
    pub fn title(mut self, title: &'static str) -> Self {
        self.title = Some(title);
        self
    }

    /// Renders the axis as an SVG group.
    pub fn render(self) -> AnyView {
        render(self.placement, (self.scale.start(), self.scale.end()), self.ticks, self.title)
    }
}

/// The non-generic part of [`Axis::render`], which is compiled only once.
fn render(
    placement: Placement,
    (start, end): (f64, f64),
    ticks: Vec<(f64, String)>,
    title: Option<&str>,
) -> AnyView {
    use Placement::{Bottom, Left};

    let mut lines = match placement {
        Bottom { y } => polyline([(start, y), (end, y)]),
        Left { x } => polyline([(x, start), (x, end)]),
    };

    let mut labels = Vec::new();
    for (at, text) in ticks {
        lines += &polyline(match placement {
            Bottom { y } => [(at, y), (at, y + TICK_LENGTH)],
            Left { x } => [(x, at), (x - TICK_LENGTH, at)],
        });
        labels.push(match placement {
            Bottom { y } => label("tick-label", (at, y + 18.0), "middle", text),
            Left { x } => label("tick-label", (x - 6.0, at + 4.0), "end", text),
        });
    }

    labels.extend(title.map(|title| match placement {
        Bottom { y } => label("tick-label", (start.midpoint(end), y + 34.0), "middle", title),
        Left { .. } => label("tick-label", (4.0, end - 14.0), "start", title),
    }));

    svg! { <g>{path("axis", lines)}{labels}</g> }.into_any()
}

/// Formats a tick on a time axis. Zero has no unit, since it might not match the other ticks'.
pub fn format_time(time: Micros) -> String {
    match time {
        Micros::ZERO => "0".to_owned(),
        time => time.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_axis_has_labeled_ticks_below_line() {
        let scale = Scale::linear((Micros::ZERO, Micros::from_secs(3)), (0.0, 150.0));
        let html = Axis::bottom(&scale, 50.0)
            .tick_values(scale.ticks(WIDE_SPACING), format_time)
            .render()
            .to_html();
        assert!(
            html.contains("M0.0 50.0L150.0 50.0M0.0 50.0L0.0 54.0M100.0 50.0L100.0 54.0\""),
            "{html}"
        );
        assert!(html.contains(r#"x="100.0" y="68.0" text-anchor="middle">2 s<"#), "{html}");
    }
}
