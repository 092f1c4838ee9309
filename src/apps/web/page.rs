//! Entry point of the page bundle, which hydrates the prerendered page.

use hb_pages::study::{self, Chunk};

fn main() {
    wasm_bindgen_futures::spawn_local(hb_pages::app::hydrate(|| Box::pin(load_study_pages())));
}

#[cfg(feature = "split")]
async fn load_study_pages() -> Option<Chunk> {
    #[leptos::wasm_split::wasm_split(study, wasm_split_path = ::leptos::wasm_split, fallible)]
    fn chunk() -> Result<Chunk, leptos::wasm_split::SplitLoaderError> {
        Ok(study::CHUNK)
    }
    chunk().await.ok()
}

#[cfg(not(feature = "split"))]
async fn load_study_pages() -> Option<Chunk> {
    Some(study::CHUNK)
}
