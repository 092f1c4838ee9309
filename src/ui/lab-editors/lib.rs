//! The labs' interactive views that have state of their own, one module for each [`Editor`].
//!
//! Each module's `open` runs once for each lab on a page, when one of its views is first shown. In
//! the browser, each is a separate chunk.

// Leptos views are deeply nested types.
#![recursion_limit = "256"]

pub mod cache_policies;
pub mod events;
pub mod histories;
pub mod investigation;
pub mod key_counts;
pub mod request_trace;
pub mod scores;
pub mod sql;
pub mod text;

mod draw;
mod pane;
mod snapshot;

use hb_lab_views::Editor;

pub use pane::{Host, OpenEditor, Pane};

/// Passes each [`Editor`] and the name of its module to another macro.
#[macro_export]
macro_rules! each_editor {
    ($make:ident) => {
        $make! {
            Sql => sql,
            Histories => histories,
            Events => events,
            Text => text,
            Scores => scores,
            KeyCounts => key_counts,
            CachePolicies => cache_policies,
            Investigation => investigation,
            RequestTrace => request_trace,
        }
    };
}

macro_rules! find_editor {
    ($($editor:ident => $module:ident,)+) => {
        /// Returns an editor, for prerendering. Calling this in the browser would load them all.
        pub const fn find(editor: Editor) -> OpenEditor {
            match editor {
                $(Editor::$editor => $module::open,)+
            }
        }

        /// Returns the name of an editor's chunk, such as `key-counts`.
        pub fn chunk_name(editor: Editor) -> String {
            let module = match editor {
                $(Editor::$editor => stringify!($module),)+
            };
            module.replace('_', "-")
        }
    };
}

each_editor!(find_editor);
