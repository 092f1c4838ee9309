//! Checks that the labs and their editors agree on the IDs of panes.

use hb_book::html;
use hb_components::player::figure_config::Figure;
use hb_lab_runtime::render::{editor_views, figure_html};
use hb_labs::LABS;

#[test]
fn every_editor_view_renders_its_pane() {
    // Another test may have installed it.
    let _ = any_spawner::Executor::init_futures_executor();

    let mut checked = 0;
    for lab in LABS {
        for (view, _) in editor_views(lab.id) {
            let figure = Figure { visualization: view.to_owned(), ..Figure::default() };
            let page = figure_html(lab.id, "", figure, "", "");

            let loaded = html::remove(&page, ".lab-view-status");
            let [text] = html::text_nodes(&loaded, [".lab-stage"]);
            assert_ne!(text.concat().trim(), "", "{} has no pane `{view}`", lab.id);
            checked += 1;
        }
    }
    assert_ne!(checked, 0);
}
