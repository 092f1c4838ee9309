//! A figure with a single SVG layer.

use leptos::prelude::*;
use leptos::text_prop::TextProp;

use crate::draw::frame::{Frame, Framed};

/// An SVG drawing that fills the available space.
#[component]
pub fn SvgFigure(
    /// The CSS class of the `svg` element.
    class: &'static str,
    /// The frame whose bounds the drawing is laid out in.
    frame: Frame,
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
            <Framed frame>
                <svg
                    translate="no"
                    class=class
                    role=if interactive { "group" } else { "img" }
                    aria-label=move || label.get().into_owned()
                    viewBox=move || frame.view_box()
                >
                    {children()}
                </svg>
            </Framed>
            {caption.map(|caption| view! { <figcaption>{caption}</figcaption> })}
        </figure>
    }
}
