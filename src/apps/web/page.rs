//! Entry point of the page bundle, which hydrates the prerendered page.

use hb_pages::study::{
    HIGHLIGHTS, Loaders, MIGRATE, Migrator, PUBLISH_NEXT_TASK, Publisher, Renderer, StudyRoute,
};

/// Loads a constant, and the code that it refers to, as the chunk `$name`.
#[cfg(feature = "split")]
macro_rules! chunk {
    ($name:ident, $kind:ty, $entry:expr) => {{
        #[leptos::wasm_split::wasm_split($name, wasm_split_path = ::leptos::wasm_split, fallible)]
        fn $name() -> Result<$kind, leptos::wasm_split::SplitLoaderError> {
            const ENTRY: $kind = $entry;
            Ok(ENTRY)
        }
        $name().await.ok()
    }};
}

#[cfg(not(feature = "split"))]
macro_rules! chunk {
    ($name:ident, $kind:ty, $entry:expr) => {
        std::future::ready(Some::<$kind>($entry)).await
    };
}

fn main() {
    hb_components::dom::double_click::install();
    hb_components::dom::undo_scope::install();
    wasm_bindgen_futures::spawn_local(hb_pages::app::hydrate(Loaders {
        page: |route| Box::pin(load_page(route)),
        next_task: || Box::pin(load_next_task()),
        highlights: || Box::pin(load_highlights()),
        migration: || Box::pin(load_migration()),
    }));
}

/// Each chunk is named after its page's path, which is how the prerenderer finds it.
async fn load_page(route: StudyRoute) -> Option<Renderer> {
    match route {
        StudyRoute::Practice => chunk!(practice, Renderer, StudyRoute::Practice.renderer()),
        StudyRoute::Check => chunk!(check, Renderer, StudyRoute::Check.renderer()),
        StudyRoute::Plan => chunk!(plan, Renderer, StudyRoute::Plan.renderer()),
        StudyRoute::QuestionDrill => chunk!(drill, Renderer, StudyRoute::QuestionDrill.renderer()),
        StudyRoute::Questions => chunk!(questions, Renderer, StudyRoute::Questions.renderer()),
        StudyRoute::Problems => chunk!(problems, Renderer, StudyRoute::Problems.renderer()),
        StudyRoute::Flashcards => chunk!(review, Renderer, StudyRoute::Flashcards.renderer()),
        StudyRoute::Interview => chunk!(interview, Renderer, StudyRoute::Interview.renderer()),
        StudyRoute::Group => chunk!(group, Renderer, StudyRoute::Group.renderer()),
        StudyRoute::Notebook => chunk!(notebook, Renderer, StudyRoute::Notebook.renderer()),
        StudyRoute::YourData => chunk!(your_data, Renderer, StudyRoute::YourData.renderer()),
    }
}

async fn load_next_task() -> Option<Publisher> {
    chunk!(next_task, Publisher, PUBLISH_NEXT_TASK)
}

async fn load_highlights() -> Option<Renderer> {
    chunk!(highlights, Renderer, HIGHLIGHTS)
}

async fn load_migration() -> Option<Migrator> {
    chunk!(migration, Migrator, MIGRATE)
}
