//! Two costs of Leptos' memos that show where hundreds of things follow a run (`reactive_graph` 0.2).
//!
//! A signal that is set wakes all that lies behind it, once along every path, before anybody knows whether a memo on
//! the way has changed. And a memo keeps on its list whoever has followed it, also when they have left the page.

use leptos::prelude::*;
use leptos::reactive::graph::{Observer, Source};

/// A memo behind which nothing is woken unless its value has changed. It is worked out whether anybody reads it or
/// not, and follows a moment later, before anything is painted: so it is for what is drawn, and a listener asks the
/// source.
pub fn relay<T: Clone + PartialEq + Send + Sync + 'static>(
    source: impl Fn() -> T + 'static,
) -> Memo<T> {
    let last = RwSignal::new(untrack(&source));
    Effect::new(move |_| {
        let now = source();
        if last.with_untracked(|last| *last != now) {
            last.set(now);
        }
    });
    Memo::new(move |_| last.get())
}

/// A memo, for something to read that comes and goes with every step of a slider: it is taken off the memo's list
/// when it goes. Otherwise each step would take longer than the one before.
pub fn in_passing<T: Send + Sync + 'static>(memo: Memo<T>) -> Memo<T> {
    if let Some(reader) = Observer::get() {
        let source = ArcMemo::from(memo);
        on_cleanup(move || source.remove_subscriber(&reader));
    }
    memo
}

#[cfg(test)]
mod tests {
    use std::sync::Weak;

    use leptos::reactive::graph::ToAnySubscriber;

    use super::*;

    #[test]
    fn who_reads_in_passing_follows_and_is_forgotten_when_it_goes() {
        let page = Owner::new();
        let count = page.with(|| RwSignal::new(1));
        let twice = page.with(|| Memo::new(move |_| 2 * count.get()));
        let line = page.child();
        let reader = line.with(|| ArcMemo::new(move |_| in_passing(twice).get()));
        let known_to = || Weak::weak_count(&reader.to_any_subscriber().1);
        let at_first = known_to();
        for number in [2, 3, 4] {
            count.set(number);
            assert_eq!(reader.get_untracked(), 2 * number);
        }
        line.cleanup();
        assert_eq!(known_to(), at_first);
    }
}
