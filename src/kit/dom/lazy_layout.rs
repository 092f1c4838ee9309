//! Lazy, section-by-section layout of a chapter.
//!
//! Sections in the viewport are laid out first, by `content-visibility: auto`. Those just ahead of
//! the reader follow during idle time. Laying out a chapter all at once blocks a phone for half a
//! second, and laying out every section in turn keeps it busy for eight seconds.
//!
//! A section's height is an estimate until it is laid out. Everything above the viewport is always
//! laid out, so scroll offsets match those of a fully laid-out page. Before scrolling to a specific
//! position, the whole page is laid out: by the page's inline script on load (`data-whole` on the
//! root), or by [`lay_out_all`] on in-app navigation.

use std::time::Duration;

use leptos::prelude::*;
use web_sys::Element;

use super::browser;

/// Selects the sections that aren't laid out yet. Must match `style/page.css`.
const PENDING_SELECTOR: &str = ".chapter-body > :not([data-laid])";
/// Set on a section that is or is about to be laid out, and on the root once all sections near the
/// viewport are.
const LAID_OUT_ATTRIBUTE: &str = "data-laid";
/// How far below the top of the viewport to lay out, in viewport heights.
const LOOKAHEAD_SCREENS: f64 = 3.0;
/// The polling interval when waiting for layout to finish, and the throttle interval while
/// scrolling.
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// Set on the root of a page that must be laid out in full.
const EAGER_ATTRIBUTE: &str = "data-whole";

/// Lays out sections ahead of the reader, restarting when a signal read by `track_page` changes. Calls
/// `on_layout` whenever more of the page has been laid out.
pub fn watch(track_page: impl Fn() + 'static, on_layout: fn()) {
    let walker = LayoutWalker {
        on_layout,
        is_running: StoredValue::new(false),
        remaining: StoredValue::new(None),
    };
    Effect::new(move |_| {
        track_page();
        walker.remaining.set_value(None);
        let root = document().document_element();
        if root.is_some_and(|root| {
            let _ = root.remove_attribute(LAID_OUT_ATTRIBUTE);
            root.has_attribute(EAGER_ATTRIBUTE)
        }) {
            lay_out_all();
        }
        walker.start(Duration::ZERO);
        browser::on_window(leptos::ev::scroll, move |_| walker.start(POLL_INTERVAL));
    });
}

/// Scrolls precisely to the URL fragment whenever it points into a section that isn't laid out yet.
/// `fragment` starts with `#`.
pub fn follow_anchors(fragment: Memo<String>) {
    Effect::new(move |_| {
        let fragment = fragment.get();
        let id = fragment.trim_start_matches('#');
        let target = document().get_element_by_id(id);
        if target.is_some_and(|target| browser::closest(&target, PENDING_SELECTOR).is_some()) {
            lay_out_all();
            browser::scroll_to_id(id);
        }
    });
}

/// Calls `callback` once everything near the viewport is laid out and the browser is idle.
pub fn when_laid_out(callback: impl Fn() + 'static) {
    let root = document().document_element();
    if root.is_some_and(|root| root.has_attribute(LAID_OUT_ATTRIBUTE)) {
        return browser::when_idle(callback);
    }
    set_timeout(move || when_laid_out(callback), POLL_INTERVAL);
}

/// Lays out all pending sections.
pub fn lay_out_all() {
    browser::query_all(PENDING_SELECTOR)
        .iter()
        .for_each(lay_out);
    browser::set_root_flag(EAGER_ATTRIBUTE, false);
}

/// Returns an element's offset from the top of the viewport, in pixels. For an element in a pending
/// section, returns the section's offset to avoid forcing layout.
#[must_use]
pub fn top_of(element: &Element) -> f64 {
    let section = browser::closest(element, PENDING_SELECTOR);
    let measurable = section.as_ref().unwrap_or(element);
    measurable.get_bounding_client_rect().top()
}

/// Lays out one section at a time, up to the lookahead limit.
#[derive(Clone, Copy)]
struct LayoutWalker {
    on_layout: fn(),
    is_running: StoredValue<bool>,
    /// The number of pending sections when `on_layout` was last called.
    remaining: StoredValue<Option<usize>>,
}

impl LayoutWalker {
    fn start(self, delay: Duration) {
        if !self.is_running.get_value() {
            self.is_running.set_value(true);
            set_timeout(move || browser::when_idle(move || self.step()), delay);
        }
    }

    fn step(self) {
        let pending = browser::query_all(PENDING_SELECTOR);
        let (_, height) = browser::window_size();
        let is_near = |section: &&Element| top_of(section) < LOOKAHEAD_SCREENS * height;
        let Some(next) = pending.first().filter(is_near) else {
            return self.finish(pending.len());
        };
        let is_above_viewport =
            |section: &Element| section.get_bounding_client_rect().bottom() <= 0.0;
        if is_above_viewport(next) {
            catch_up(is_above_viewport);
        } else {
            lay_out(next);
        }
        browser::when_idle(move || self.step());
    }

    fn finish(self, remaining: usize) {
        self.is_running.set_value(false);
        if self.remaining.get_value() != Some(remaining) {
            self.remaining.set_value(Some(remaining));
            (self.on_layout)();
            document().document_element().iter().for_each(lay_out);
        }
    }
}

/// Lays out the sections that the reader jumped past and preserves the visible position, since not
/// all browsers implement scroll anchoring.
fn catch_up(is_above_viewport: impl Fn(&Element) -> bool) {
    let all = browser::query_all(".chapter-body > *, .neighbours");
    let (passed, rest) = all.split_at(all.partition_point(is_above_viewport));
    let top = || rest.first().map_or(0.0, top_of);
    let before = top();
    passed.iter().for_each(lay_out);
    let moved = top() - before;
    if moved.abs() >= 1.0 {
        window().scroll_by_with_x_and_y(0.0, moved);
    }
}

fn lay_out(section: &Element) {
    let _ = section.set_attribute(LAID_OUT_ATTRIBUTE, "");
}
