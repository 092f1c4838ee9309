//! The frame around a fixed-width drawing.

use leptos::prelude::*;
use leptos::text_prop::TextProp;

use crate::controls::drag_handle::FIGURE_WIDTH;

/// An SVG drawing that is [`FIGURE_WIDTH`] units wide and scales to fit its container.
#[component]
pub fn SvgFigure(
    /// The CSS class of the `svg` element.
    class: &'static str,
    /// The height, in SVG units.
    height: f64,
    /// A description of the drawing for screen readers.
    #[prop(into)]
    label: TextProp,
    /// Whether the drawing contains controls. Otherwise, screen readers treat it as one image.
    #[prop(optional)]
    interactive: bool,
    /// The text below the drawing.
    #[prop(optional)]
    caption: Option<&'static str>,
    /// The SVG elements.
    children: Children,
) -> impl IntoView {
    view! {
        <figure class="panel">
            <svg
                translate="no"
                class=format!("drawing {class}")
                role=if interactive { "group" } else { "img" }
                aria-label=move || label.get().into_owned()
                viewBox=format!("0 0 {FIGURE_WIDTH} {height}")
            >
                {children()}
            </svg>
            {caption.map(|caption| view! { <figcaption>{caption}</figcaption> })}
        </figure>
    }
}
