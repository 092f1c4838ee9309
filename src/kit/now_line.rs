//! The line at the cursor's moment, and what hides all that lies after it.
//!
//! While a run plays they glide: by transforms, so that no picture is laid out or painted anew for them.

use leptos::prelude::*;
use leptos::{html, svg};

use super::axis::TimeAxis;
use super::deck::Deck;
use super::glide::glide;
use crate::sim::Micros;

/// A vertical line over a picture, at the cursor.
#[component]
pub fn NowLine(
    /// The run on the page.
    deck: Deck,
    /// Where moments are in the picture.
    #[prop(into)]
    axis: Signal<TimeAxis>,
    /// The width that the picture is drawn for, in pixels.
    width: Signal<f64>,
) -> impl IntoView {
    let ruler = Ruler {
        deck,
        axis,
        width,
        ahead: 0.0,
    };
    let (line, transform) = ruler.moves(|x| format!("translateX({x})"));
    view! { <div class="now-line" node_ref=line style:transform=transform></div> }
}

/// Shows its children, a picture, only up to the cursor.
#[component]
pub fn Past(
    /// The run on the page.
    deck: Deck,
    /// Where moments are in the picture.
    #[prop(into)]
    axis: Signal<TimeAxis>,
    /// The width that the picture is drawn for, in pixels.
    width: Signal<f64>,
    /// So many pixels more are shown: a mark at the cursor is seen whole.
    #[prop(optional)]
    ahead: f64,
    /// The picture.
    children: Children,
) -> impl IntoView {
    let ruler = Ruler {
        deck,
        axis,
        width,
        ahead,
    };
    // The frame moves to the left, and what is in it to the right by as much: it stays in place.
    let (frame, to_the_left) = ruler.moves(|x| format!("translateX(calc({x} - 100%))"));
    let (inside, to_the_right) = ruler.moves(|x| format!("translateX(calc(100% - {x}))"));
    view! {
        <div class="past" node_ref=frame style:transform=to_the_left>
            <div class="past-inside" node_ref=inside style:transform=to_the_right>{children()}</div>
        </div>
    }
}

/// The same within a drawing: paper over what has been drawn, from the cursor on.
#[component]
pub fn ToCome(
    /// The run on the page.
    deck: Deck,
    /// Where a moment is in the drawing.
    #[prop(into)]
    x: Callback<(Micros,), f64>,
    /// Where the cover ends.
    right: f64,
    /// The rows that it covers, each from its top to its bottom.
    #[prop(into)]
    rows: Signal<Vec<(f64, f64)>>,
) -> impl IntoView {
    let row = move |(top, bottom): &(f64, f64)| format!("M0 {top}H{right}V{bottom}H0z");
    let shape = move || rows.with(|rows| rows.iter().map(row).collect::<String>());
    // It is drawn as wide as all, and pressed towards its right edge.
    let place = move |at: Micros, unit: &str| {
        let x = x.run((at,)).min(right);
        format!("translate({x:.1}{unit}) scale({:.4}, 1)", 1.0 - x / right)
    };
    let cover = NodeRef::<svg::Path>::new();
    let always = || (Micros::ZERO, Micros::END);
    glide(deck, cover, always, move |at| place(at, "px"));
    view! { <path class="to-come" node_ref=cover d=shape transform=move || place(deck.at_rest(), "") /> }
}

/// Where the cursor is over a picture.
#[derive(Clone, Copy)]
struct Ruler {
    deck: Deck,
    axis: Signal<TimeAxis>,
    width: Signal<f64>,
    ahead: f64,
}

impl Ruler {
    /// An element that goes with the cursor, and its transform while it does not glide. `transform` makes one of a
    /// length from the left.
    fn moves(
        self,
        transform: fn(&str) -> String,
    ) -> (NodeRef<html::Div>, impl Fn() -> String + Send + Sync) {
        let Self { deck, axis, .. } = self;
        let place =
            move |at| transform(&from_left(axis.get().x(at) + self.ahead, self.width.get()));
        let element = NodeRef::<html::Div>::new();
        let lasts = move || (Micros::ZERO, axis.get().to);
        glide(deck, element, lasts, place);
        (element, move || place(deck.at_rest()))
    }
}

/// How far `x` is from the left, also where the picture is shown smaller than it is drawn: before
/// the program has measured how much room there is.
fn from_left(x: f64, width: f64) -> String {
    let x = x.max(0.0);
    format!("min({:.2}%, {x:.1}px)", x / width.max(1.0) * 100.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_place_is_a_share_of_a_smaller_picture_and_exact_in_one_of_its_size() {
        assert_eq!(from_left(180.0, 720.0), "min(25.00%, 180.0px)");
        assert_eq!(from_left(-5.0, 0.0), "min(0.00%, 0.0px)");
    }
}
