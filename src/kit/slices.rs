//! A chapter is laid out in slices: first those in the window, by the style sheet
//! (`content-visibility: auto`), then, while the browser has nothing better to do, those that the reader comes to
//! next. Laid out at once, a chapter holds up a phone for half a second; laid out to its end slice by slice, it
//! keeps one busy for eight.
//!
//! Until a slice is laid out its height is an estimate. All that lies above the window is laid out, so that a place
//! on the page is the same number as in a page that is whole. Where the window is to be at a certain place,
//! everything is laid out first: the page's own script sees to that when the browser loads the page
//! (`data-whole` on the root), and [`lay_all`] when the app leads there.

use std::time::Duration;

use leptos::prelude::*;
use web_sys::Element;

use super::browser;

/// What is a slice, and has not been laid out yet. `style/page.css` knows them, too.
const WAITING: &str = ".chapter-body > :not([data-laid])";
/// On a slice that is laid out, or about to be; on the root once all near the window are.
const LAID: &str = "data-laid";
/// So many windows below the top of this one are laid out ahead of the reader.
const AHEAD: f64 = 3.0;
/// How often those look who wait until everything has its place, and how often while the window scrolls.
const LOOK: Duration = Duration::from_millis(200);
/// On the root of a page in which nothing is to wait.
const WHOLE: &str = "data-whole";

/// Lays out what `shown` says has come, ahead of the reader; calls back whenever more of it has its place.
pub fn watch(shown: impl Fn() + 'static, laid: fn()) {
    let walk = Walk {
        laid,
        is_going: StoredValue::new(false),
        left: StoredValue::new(None),
    };
    Effect::new(move |_| {
        shown();
        walk.left.set_value(None);
        let root = document().document_element();
        if root.is_some_and(|root| {
            let _ = root.remove_attribute(LAID);
            root.has_attribute(WHOLE)
        }) {
            lay_all();
        }
        walk.begin(Duration::ZERO);
        let scroll = window_event_listener(leptos::ev::scroll, move |_| walk.begin(LOOK));
        on_cleanup(move || scroll.remove());
    });
}

/// Whenever the address names another place of this page, one that is not laid out yet, brings the window there
/// exactly. `fragment` begins with `#`.
pub fn follow_anchors(fragment: Memo<String>) {
    Effect::new(move |_| {
        let fragment = fragment.get();
        let id = fragment.trim_start_matches('#');
        let place = document().get_element_by_id(id);
        if place.is_some_and(|place| browser::closest(&place, WAITING).is_some()) {
            lay_all();
            browser::scroll_to_id(id);
        }
    });
}

/// Calls back when all near the window has its place, and the browser has nothing better to do.
pub fn when_laid(call: impl Fn() + 'static) {
    let root = document().document_element();
    if root.is_some_and(|root| root.has_attribute(LAID)) {
        return browser::when_idle(call);
    }
    set_timeout(move || when_laid(call), LOOK);
}

/// Lays out all that still waits.
pub fn lay_all() {
    browser::all(WAITING).iter().for_each(lay);
    browser::mark_root(WHOLE, false);
}

/// How far below the window's top an element is, in pixels. Of one in a slice that waits, where the slice is: to
/// ask for more would have the browser lay it out.
#[must_use]
pub fn top_of(element: &Element) -> f64 {
    let slice = browser::closest(element, WAITING);
    let known = slice.as_ref().unwrap_or(element);
    known.get_bounding_client_rect().top()
}

/// The way from one slice to the next, as far as the reader is going to need them soon.
#[derive(Clone, Copy)]
struct Walk {
    laid: fn(),
    is_going: StoredValue<bool>,
    /// How many slices waited when `laid` was called last.
    left: StoredValue<Option<usize>>,
}

impl Walk {
    fn begin(self, after: Duration) {
        if !self.is_going.get_value() {
            self.is_going.set_value(true);
            set_timeout(move || browser::when_idle(move || self.step()), after);
        }
    }

    fn step(self) {
        let waiting = browser::all(WAITING);
        let (_, height) = browser::window_size();
        let is_near = |slice: &&Element| top_of(slice) < AHEAD * height;
        let Some(next) = waiting.first().filter(is_near) else {
            return self.rest(waiting.len());
        };
        let is_passed = |slice: &Element| slice.get_bounding_client_rect().bottom() <= 0.0;
        if is_passed(next) {
            catch_up(is_passed);
        } else {
            lay(next);
        }
        browser::when_idle(move || self.step());
    }

    fn rest(self, left: usize) {
        self.is_going.set_value(false);
        if self.left.get_value() != Some(left) {
            self.left.set_value(Some(left));
            (self.laid)();
            document().document_element().iter().for_each(lay);
        }
    }
}

/// Lays out what the reader has leapt over, and keeps what they look at where it is: not every browser does.
fn catch_up(is_passed: impl Fn(&Element) -> bool) {
    let all = browser::all(".chapter-body > *, .neighbours");
    let (passed, rest) = all.split_at(all.partition_point(is_passed));
    let top = || rest.first().map_or(0.0, top_of);
    let before = top();
    passed.iter().for_each(lay);
    let moved = top() - before;
    if moved.abs() >= 1.0 {
        window().scroll_by_with_x_and_y(0.0, moved);
    }
}

fn lay(slice: &Element) {
    let _ = slice.set_attribute(LAID, "");
}
