//! The views that need more than plain data.

/// An interactive view with state of its own. It's in `src/ui/lab-editors`, and the browser loads it
/// when it's opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Editor {
    /// The isolation lab's statements.
    Sql,
    /// The consistency checker's histories, drawn or opened from a file.
    Histories,
    /// The logical clocks lab's events and messages.
    Events,
    /// The CRDT lab's replicas, which the reader types into.
    Text,
    /// The windows lab's scores, which the reader drags.
    Scores,
    /// The hash ring's keys, counted in the background.
    KeyCounts,
    /// Eviction policies, compared on a trace.
    CachePolicies,
    /// The trace detective's evidence.
    Investigation,
    /// The waterfall of one request in a service lab.
    RequestTrace,
}
