//! Taking over what the host has drawn, in short tasks of the browser instead of one long one. First the elements
//! get their listeners, piece by piece ([`super::later`]); then the effects run for the first time. In between the
//! browser may paint.
//!
//! A piece fits its place only as long as nothing has happened. So whatever the reader does has all pieces taken
//! over at once, before anybody hears of it; and where somebody else changes the page, the take-over is given up.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use std::time::Duration;

use any_spawner::{CustomExecutor, Executor, PinnedFuture, PinnedLocalFuture};
use futures::channel::oneshot;
use leptos::prelude::{set_timeout, window};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;

use super::as_written::is_as_written;
use super::{browser, translated};

/// After so many milliseconds of work it is the browser's turn.
const TURN: f64 = 3.0;
/// The clock is asked after so many effects.
const AT_ONCE: usize = 4;
/// The events with which all that a reader does begins.
const DEEDS: [&str; 9] = [
    "pointermove",
    "pointerdown",
    "click",
    "keydown",
    "focusin",
    "input",
    "change",
    "toggle",
    "popstate",
];

thread_local! {
    /// The take-over that is being worked on in this task.
    static UNDER_WAY: RefCell<Option<Rc<Waiting>>> = const { RefCell::new(None) };
}

/// Somebody else has changed the place before all of it was taken over. What has been made is of no use.
#[derive(Clone, Copy, Debug)]
pub struct Changed;

/// How the pieces of a view are attached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// In tasks of their own.
    InPieces,
    /// Before anybody else can do anything.
    AtOnce,
}

/// Calls `elements`, which attaches a view to the place, and returns what that returns, and the rest of the work:
/// it ends when all pieces are attached and their effects have run.
pub fn take_over<T>(
    place: &Element,
    pace: Pace,
    elements: impl FnOnce() -> T,
) -> (T, PinnedLocalFuture<Result<(), Changed>>) {
    translated::watch();
    // The second time it is set already.
    let _ = Executor::init_custom_executor(Tasks);
    let waiting = Rc::new(Waiting {
        place: place.clone(),
        pieces: RefCell::default(),
        effects: RefCell::default(),
    });
    let result = waiting.during(elements);
    if pace == Pace::AtOnce {
        // What is left, the rest of the work finds.
        let _ = waiting.attach_until(f64::INFINITY);
    }
    let hurry = Hurry::of(Rc::clone(&waiting));
    let rest = async move {
        waiting.attach_all().await?;
        drop(hurry);
        run(waiting.effects.take()).await;
        Ok(())
    };
    (result, Box::pin(rest))
}

/// Has a piece of a take-over done in one of its next tasks. Outside of a take-over it is not done at all.
pub(super) fn put_off(piece: impl FnOnce() + 'static) {
    if let Some(waiting) = UNDER_WAY.with_borrow(Clone::clone) {
        waiting.pieces.borrow_mut().push_back(Box::new(piece));
    }
}

/// Lets the browser have its turn: what follows is a task of its own.
pub async fn next_task() {
    let (tell, told) = oneshot::channel();
    set_timeout(move || tell.send(()).unwrap_or_default(), Duration::ZERO);
    let _ = told.await;
}

/// What is left to do in a place.
struct Waiting {
    place: Element,
    pieces: RefCell<VecDeque<Box<dyn FnOnce()>>>,
    effects: RefCell<Vec<PinnedLocalFuture<()>>>,
}

impl Waiting {
    /// Does something, and keeps what that puts off.
    fn during<T>(self: &Rc<Self>, work: impl FnOnce() -> T) -> T {
        let before = UNDER_WAY.replace(Some(Rc::clone(self)));
        let result = work();
        UNDER_WAY.set(before);
        result
    }

    async fn attach_all(self: &Rc<Self>) -> Result<(), Changed> {
        while !self.pieces.borrow().is_empty() {
            next_task().await;
            self.attach_until(browser::milliseconds() + TURN)?;
        }
        Ok(())
    }

    /// Goes on from piece to piece until a time, in the page's milliseconds.
    fn attach_until(self: &Rc<Self>, until: f64) -> Result<(), Changed> {
        if !self.pieces.borrow().is_empty() && !is_as_written(&self.place) {
            return Err(Changed);
        }
        let next = || self.pieces.borrow_mut().pop_front();
        while let Some(piece) = next() {
            self.during(piece);
            if browser::milliseconds() >= until {
                break;
            }
        }
        Ok(())
    }
}

/// Is the first to hear of what the reader does, until it is dropped.
struct Hurry(Closure<dyn Fn()>);

impl Hurry {
    fn of(waiting: Rc<Waiting>) -> Self {
        // That the place was changed, the next turn finds as well.
        let hurry = Self(Closure::new(move || {
            let _ = waiting.attach_until(f64::INFINITY);
        }));
        for deed in DEEDS {
            let _ = window().add_event_listener_with_callback_and_bool(deed, hurry.heard(), true);
        }
        hurry
    }

    fn heard(&self) -> &js_sys::Function {
        self.0.as_ref().unchecked_ref()
    }
}

impl Drop for Hurry {
    fn drop(&mut self) {
        for deed in DEEDS {
            let _ = window().remove_event_listener_with_callback_and_bool(deed, self.heard(), true);
        }
    }
}

/// Runs everything at once, unless it has to wait for the end of a take-over.
struct Tasks;

impl CustomExecutor for Tasks {
    fn spawn(&self, future: PinnedFuture<()>) {
        self.spawn_local(future);
    }

    fn spawn_local(&self, future: PinnedLocalFuture<()>) {
        match UNDER_WAY.with_borrow(Clone::clone) {
            Some(waiting) => waiting.effects.borrow_mut().push(future),
            None => spawn_local(future),
        }
    }

    fn poll_local(&self) {}
}

async fn run(effects: Vec<PinnedLocalFuture<()>>) {
    let mut effects = effects.into_iter();
    while effects.len() > 0 {
        next_task().await;
        let until = browser::milliseconds() + TURN;
        while effects.len() > 0 {
            effects.by_ref().take(AT_ONCE).for_each(spawn_local);
            // Comes after them.
            let (tell, told) = oneshot::channel();
            spawn_local(async move { tell.send(()).unwrap_or_default() });
            let _ = told.await;
            if browser::milliseconds() >= until {
                break;
            }
        }
    }
}
