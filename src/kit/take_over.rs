//! Taking over what the host has drawn, in short tasks of the browser instead of one long one: in the
//! first the elements get their listeners, in those after it the effects run for the first time. In
//! between the browser may paint, or answer the reader.

use std::cell::RefCell;
use std::time::Duration;

use any_spawner::{CustomExecutor, Executor, PinnedFuture, PinnedLocalFuture};
use futures::channel::oneshot;
use leptos::prelude::set_timeout;
use wasm_bindgen_futures::spawn_local;

use super::{browser, translated};

/// After so many milliseconds of effects it is the browser's turn.
const TURN: f64 = 4.0;
/// The clock is asked after so many of them.
const AT_ONCE: usize = 4;

thread_local! {
    /// What waits for the later tasks; none while there is no waiting.
    static WAITING: RefCell<Option<Vec<PinnedLocalFuture<()>>>> = const { RefCell::new(None) };
}

/// Runs everything at once, unless it has to wait for the later tasks.
struct Tasks;

impl CustomExecutor for Tasks {
    fn spawn(&self, future: PinnedFuture<()>) {
        self.spawn_local(future);
    }

    fn spawn_local(&self, future: PinnedLocalFuture<()>) {
        let at_once = WAITING.with_borrow_mut(|waiting| match waiting {
            Some(waiting) => {
                waiting.push(future);
                None
            }
            None => Some(future),
        });
        if let Some(future) = at_once {
            spawn_local(future);
        }
    }

    fn poll_local(&self) {}
}

/// Calls `elements`, and returns what that returns; `taken` is called when the effects that it has
/// made have run.
pub fn take_over<T>(elements: impl FnOnce() -> T, taken: impl FnOnce() + 'static) -> T {
    translated::watch();
    // The second time it is set already.
    let _ = Executor::init_custom_executor(Tasks);
    WAITING.set(Some(Vec::new()));
    let result = elements();
    let effects = WAITING.take().unwrap_or_default();
    spawn_local(async move {
        run(effects).await;
        taken();
    });
    result
}

/// Lets the browser have its turn: what follows is a task of its own.
pub async fn next_task() {
    let (tell, told) = oneshot::channel();
    set_timeout(move || tell.send(()).unwrap_or_default(), Duration::ZERO);
    let _ = told.await;
}

async fn run(effects: Vec<PinnedLocalFuture<()>>) {
    let mut effects = effects.into_iter();
    while effects.len() > 0 {
        next_task().await;
        let until = browser::milliseconds() + TURN;
        while effects.len() > 0 && browser::milliseconds() < until {
            effects.by_ref().take(AT_ONCE).for_each(spawn_local);
            // Comes after them.
            let (tell, told) = oneshot::channel();
            spawn_local(async move { tell.send(()).unwrap_or_default() });
            let _ = told.await;
        }
    }
}
