//! The search worker. It keeps the index off the main thread so that typing never blocks.
//!
//! It receives [requests](SearchRequest) and posts [responses](SearchResponse), both as text. It
//! fetches the documents on request and ignores queries until they are loaded.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use hb_book::search::{Index, SearchRequest, SearchResponse};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent, RequestCache, RequestInit, Response};

fn main() {
    let worker =
        Rc::new(Worker { scope: js_sys::global().unchecked_into(), index: RefCell::new(None) });

    let receiver = Rc::clone(&worker);
    EventListener::new(&worker.scope, "message", move |event| {
        let event: &MessageEvent = event.unchecked_ref();
        let text = event.data().as_string().unwrap_or_default();
        if let Some(request) = SearchRequest::from_json(&text) {
            receiver.handle(request);
        }
    })
    .forget();

    worker.post(&SearchResponse::Ready);
}

/// The worker's global scope and search index.
struct Worker {
    scope: DedicatedWorkerGlobalScope,
    index: RefCell<Option<Index>>,
}

impl Worker {
    fn handle(self: &Rc<Self>, request: SearchRequest) {
        match request {
            SearchRequest::Load(path) => {
                let worker = Rc::clone(self);
                spawn_local(async move { worker.load(&path).await });
            }
            SearchRequest::Find { id, query, expanded } => {
                // The borrow is never held across an event loop turn, so it can't conflict.
                let index = self.index.borrow();
                if let Some(index) = index.as_ref() {
                    self.post(&index.search(id, &query, &expanded));
                }
            }
        }
    }

    async fn load(&self, path: &str) {
        let fetch_index = async |cache| match self.fetch(path, cache).await {
            Some(text) => Index::from_json(&text),
            None => Err("Couldn’t load the search index. Check your connection.".to_owned()),
        };

        let mut result = fetch_index(RequestCache::Default).await;
        if result.is_err() {
            // The HTTP cache may have a bad response.
            result = fetch_index(RequestCache::Reload).await;
        }

        let response = match result {
            Ok(index) => {
                self.index.replace(Some(index));
                SearchResponse::Loaded
            }
            Err(error) => SearchResponse::Failed(error),
        };
        self.post(&response);
    }

    /// Fetches a file relative to the site root, where the worker's script is.
    async fn fetch(&self, path: &str, cache: RequestCache) -> Option<String> {
        let options = RequestInit::new();
        options.set_cache(cache);
        let request = self.scope.fetch_with_str_and_init(path, &options);
        let response = JsFuture::from(request).await.ok()?;
        let response: Response = response.dyn_into().ok()?;
        if !response.ok() {
            return None;
        }

        let text = JsFuture::from(response.text().ok()?).await.ok()?;
        text.as_string()
    }

    fn post(&self, response: &SearchResponse) {
        // This only fails for values that can't be cloned, and strings always can.
        let _ = self.scope.post_message(&JsValue::from_str(&response.to_json()));
    }
}
