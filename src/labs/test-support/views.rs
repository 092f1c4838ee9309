//! The checks that every view of every lab must pass.

use hb_diagram::scene::{Canvas, Scene};
use hb_lab_views::{Body, Context, Query, View, Views};

/// Draws each of a lab's views, with each of its options.
///
/// # Panics
/// Panics if labels overlap or are cut off, a picture has no text equivalent, or a table is ragged.
pub fn check_views(views: &Views, context: &Context) {
    for view in &views.all {
        let options = view.options.as_ref().and_then(|(_, items)| items.get(context));
        for option in 0..options.map_or(1, |items| items.len().max(1)) {
            let mut context = context.clone();
            context.option = option;
            check_view(view, &context);
        }
    }
}

fn check_view(view: &View, context: &Context) {
    let id = view.id;
    let summary = view.summary.as_ref().and_then(|summary| summary.get(context)?);
    assert_ne!(summary.as_deref(), Some(""), "`{id}` has an empty summary");

    match &view.body {
        Body::Picture(draw) => check_picture(id, draw, context),
        Body::Tables(tables) => {
            for table in tables.get(context).unwrap_or_default() {
                let is_even = table.rows.iter().all(|row| row.len() == table.columns.len());
                assert!(is_even, "“{}” in `{id}` has a row of another length", table.title);
            }
        }
        Body::Editor(_) => {}
    }
}

fn check_picture(id: &str, draw: &Query<Scene, Canvas>, context: &Context) {
    for canvas in Canvas::ALL {
        let scene = draw.call(context, canvas).unwrap_or_else(|| Scene::new(canvas, ""));
        assert_ne!(scene.description(), "", "`{id}` needs a text equivalent");

        let option = context.option;
        assert_eq!(scene.layout_problems(), [""; 0], "in `{id}` on {canvas:?}, option {option}");
    }
}
