//! While a slider or a grip is pulled, the picture and its sentence follow with every frame. What stands beside them
//! in the workbench costs as much again, and follows no faster than anybody reads.

use std::time::Duration;

use leptos::prelude::*;

use super::browser;

/// What is pulled. Not the settings in folds: on a phone they stand below the log, and would move with its length.
const PULLED: &str = ".lab-main :is([type=range], .grip)";
/// So often what lags catches up.
const CATCH_UP: Duration = Duration::from_millis(400);

/// The reader's hand on a slider or a grip.
#[derive(Clone, Copy, Debug)]
pub struct Pull {
    is_on: RwSignal<bool>,
    catch_up: Trigger,
}

impl Pull {
    /// Listens for as long as the view is there.
    #[must_use]
    pub fn watch() -> Self {
        let (is_on, catch_up) = (RwSignal::new(false), Trigger::new());
        Effect::new(move |_| {
            // A context menu may keep the release to itself.
            let ends = ["pointerup", "pointercancel", "contextmenu", "keydown"];
            for name in ends.into_iter().chain(["pointerdown"]) {
                browser::before(name, move |event| {
                    let used = browser::target(event).filter(|_| name == "pointerdown");
                    let is_held =
                        used.is_some_and(|used| browser::closest(&used, PULLED).is_some());
                    if is_held != is_on.get_untracked() {
                        is_on.set(is_held);
                    }
                });
            }
        });
        Effect::new(move |_| {
            if is_on.get()
                && let Ok(timer) = set_interval_with_handle(move || catch_up.notify(), CATCH_UP)
            {
                on_cleanup(move || timer.clear());
            }
        });
        Self { is_on, catch_up }
    }

    /// Whether something is held.
    #[must_use]
    pub fn is_on(self) -> bool {
        self.is_on.get()
    }

    /// What `read` gives. During a pull whoever asks does not follow it, but asks again now and then, and at the end.
    pub fn lagging<T>(self, read: impl FnOnce() -> T) -> T {
        if !self.is_on() {
            return read();
        }
        self.catch_up.track();
        untrack(read)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_lags_catches_up_now_and_then_and_at_the_end_of_a_pull() {
        Owner::new().with(|| {
            let (is_on, catch_up) = (RwSignal::new(true), Trigger::new());
            let (pull, value) = (Pull { is_on, catch_up }, RwSignal::new(1));
            let shown = Memo::new(move |_| pull.lagging(|| value.get()));
            let after = |deed: &dyn Fn()| {
                deed();
                shown.get_untracked()
            };
            assert_eq!(after(&|| ()), 1);
            assert_eq!(after(&|| value.set(2)), 1);
            assert_eq!(after(&|| catch_up.notify()), 2);
            assert_eq!(after(&|| value.set(3)), 2);
            assert_eq!(after(&|| is_on.set(false)), 3);
            assert_eq!(after(&|| value.set(4)), 4);
        });
    }
}
