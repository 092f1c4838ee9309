//! Thin wrappers around browser APIs.
//!
//! None of them panics if the browser rejects the call. Call them only from effects and event
//! handlers, which never run during prerendering.

pub mod address;
pub mod clipboard;
pub mod custom_element;
pub mod database;
pub mod details;
pub mod double_click;
pub mod download;
pub mod events;
pub mod files;
pub mod focus;
pub mod fullscreen;
pub mod highlight;
pub mod history_entry;
pub mod lazy_layout;
pub mod measure;
pub mod network;
pub mod observer;
pub mod page;
pub mod picture;
pub mod preferences;
pub mod query;
pub mod release;
pub mod remote;
pub mod root_flags;
pub mod scroll;
pub(crate) mod scroll_anchor;
pub mod scrollable;
pub mod shortcuts;
pub mod speech;
pub mod storage;
pub mod tab;
pub mod task;
pub mod timing;
pub mod undo_scope;
pub mod url_codec;
pub mod viewport;
pub mod worker_handle;
