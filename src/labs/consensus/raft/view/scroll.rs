//! Horizontal scrolling through long logs, by dragging or with the buttons at either end.

use leptos::ev::{KeyboardEvent, MouseEvent, PointerEvent, WheelEvent};
use leptos::prelude::*;

use super::layout::{Columns, LogEnd};
use crate::raft::log::Index;

/// The distance in pixels that a pointer must move to count as a drag instead of a click.
const DRAG_THRESHOLD: f64 = 8.0;
/// The value of `MouseEvent.buttons` while only the primary button is down.
const PRIMARY_BUTTON: u16 = 1;

/// Where a drag started.
#[derive(Clone, Copy, Debug)]
struct DragStart {
    /// The pointer's x coordinate, in pixels.
    x: f64,
    /// The first visible index.
    first: Index,
}

/// The scroll state of the log visualization.
#[derive(Clone, Copy, Debug)]
pub struct LogScroll {
    /// The first visible index, or `None` to follow the newest entries.
    pub first_index: RwSignal<Option<Index>>,
    /// Where the pointer last went down.
    drag_start: StoredValue<Option<DragStart>>,
    /// Whether the pointer has moved far enough for the gesture to count as a drag.
    is_dragging: StoredValue<bool>,
    /// The accumulated wheel movement that is less than one column.
    wheel_remainder: StoredValue<f64>,
}

impl LogScroll {
    /// Creates a scroll state that follows the newest entries.
    pub fn new() -> Self {
        Self {
            first_index: RwSignal::new(None),
            drag_start: StoredValue::new(None),
            is_dragging: StoredValue::new(false),
            wheel_remainder: StoredValue::new(0.0),
        }
    }

    /// Resumes following the newest entries once the logs are short enough to show the scrolled-to
    /// range anyway, since they grow again in another run.
    pub fn reset_when_caught_up(self, columns: Memo<Columns>) {
        Effect::new(move |_| {
            let default_first = columns.with(|columns| columns.default_first);
            if self.first_index.get_untracked().is_some_and(|first| first >= default_first) {
                self.first_index.set(None);
            }
        });
    }

    /// Returns `true` if the current gesture is a drag, in which case its click should be ignored.
    pub fn is_dragging(self) -> bool {
        self.is_dragging.get_value()
    }

    /// Starts tracking a possible drag.
    pub fn on_pointer_down(self, columns: &Columns, event: &PointerEvent) {
        self.is_dragging.set_value(false);
        let start = DragStart { x: f64::from(event.client_x()), first: columns.first };
        self.drag_start.set_value(Some(start));
    }

    /// Scrolls with the pointer during a drag.
    pub fn on_pointer_move(self, columns: &Columns, event: &PointerEvent) {
        let Some(DragStart { x: start_x, first }) = self.drag_start.get_value() else {
            return;
        };
        if event.buttons() != PRIMARY_BUTTON {
            return;
        }

        let delta = f64::from(event.client_x()) - start_x;
        if delta.abs() >= DRAG_THRESHOLD {
            self.is_dragging.set_value(true);
        }
        if self.is_dragging() {
            self.scroll_to(columns, offset_index(first, -whole_columns(delta / columns.width)));
        }
    }

    /// Scrolls on horizontal wheel or trackpad movement.
    pub fn on_wheel(self, columns: &Columns, event: &WheelEvent) {
        let delta_x = event.delta_x();
        let is_vertical = delta_x.abs() <= event.delta_y().abs();
        let shows_everything = columns.default_first == 1;
        if is_vertical || shows_everything {
            return;
        }
        event.prevent_default();

        let total = self.wheel_remainder.get_value() + delta_x / columns.width;
        let steps = whole_columns(total);
        self.wheel_remainder.set_value(total.fract());
        self.scroll_to(columns, offset_index(columns.first, steps));
    }

    /// Scrolls to show the entries from `first` on.
    pub fn scroll_to(self, columns: &Columns, first: Index) {
        let position = columns.scroll_position(first);
        if self.first_index.get_untracked() != position {
            self.first_index.set(position);
        }
    }
}

/// Truncates to a whole number of columns.
#[expect(
    clippy::cast_possible_truncation,
    reason = "the column count is small, and the cast saturates"
)]
fn whole_columns(columns: f64) -> i64 {
    columns.trunc() as i64
}

/// Offsets an index, clamping it to a minimum of 1.
fn offset_index(first: Index, delta: i64) -> Index {
    let index = i64::from(first).saturating_add(delta).max(1);
    Index::try_from(index).unwrap_or(Index::MAX)
}

/// Buttons at either end of the logs that scroll to the hidden entries.
#[component]
pub fn ScrollButtons(
    /// The visible columns.
    columns: Memo<Columns>,
    /// The scroll state.
    scroll: LogScroll,
) -> impl IntoView {
    let has_older = Memo::new(move |_| columns.with(|columns| columns.first > 1));
    let has_newer = Memo::new(move |_| columns.with(|columns| columns.last < columns.newest));
    let left = Signal::derive(move || columns.with(|columns| columns.left - 14.0));
    let right = Signal::derive(move || columns.with(|columns| columns.right() + 6.0));

    let scroll_pages = move |pages: i64| {
        let columns = columns.get_untracked();
        let delta = i64::from(columns.page_size()).saturating_mul(pages);
        scroll.scroll_to(&columns, offset_index(columns.first, delta));
    };

    let older_button = move || {
        has_older.get().then(|| {
            view! { <EllipsisButton x=left label="Older entries" press=move || scroll_pages(-1) /> }
        })
    };
    let newer_button = move || {
        has_newer.get().then(|| {
            view! { <EllipsisButton x=right label="Newer entries" press=move || scroll_pages(1) /> }
        })
    };

    view! {
        {older_button}
        {newer_button}
    }
}

/// An ellipsis that acts as a button.
#[component]
fn EllipsisButton(
    x: Signal<f64>,
    label: &'static str,
    press: impl Fn() + Copy + Send + Sync + 'static,
) -> impl IntoView {
    view! {
        <g
            class="raft-more"
            role="button"
            tabindex="0"
            aria-label=label
            transform=move || format!("translate({:.1} 0)", x.get())
            on:click=move |_| press()
            on:keydown=move |event| on_activation_key(&event, press)
        >
            <title>{label}</title>
            <rect class="raft-hit-area" x="-10" y="-4" width="30" height="26" rx="6" />
            <text class="raft-index" text-anchor="middle" x="5" y="14">
                "…"
            </text>
        </g>
    }
}

/// A label for a log that ends before the visible range. Clicking it scrolls there.
#[component]
pub fn LogEndLink(
    /// The log's last index and abbreviated command.
    end: LogEnd,
    /// The visible columns.
    columns: Memo<Columns>,
    /// The scroll state.
    scroll: LogScroll,
) -> impl IntoView {
    let index = end.index;
    let reveal = move || {
        let columns = columns.get_untracked();
        // Include one empty column after it to show that the log ends there.
        let first = offset_index(index, 2_i64.saturating_sub(columns.page_size().into()));
        scroll.scroll_to(&columns, first);
    };
    let click = move |event: MouseEvent| {
        event.stop_propagation();
        reveal();
    };

    view! {
        <g
            class="raft-ends"
            role="button"
            tabindex="0"
            aria-label=format!("Show the end of this log (entry {index})")
            transform=move || format!("translate({:.1} 0)", columns.with(|columns| columns.left))
            on:click=click
            on:keydown=move |event| on_activation_key(&event, reveal)
        >
            <rect class="raft-hit-area" x="-4" y="2" width="146" height="36" rx="6" />
            <text x="2" y="24">
                {format!("◂ log ends at {index}: {}", end.text)}
            </text>
        </g>
    }
}

/// Calls `activate` if the key activates the focused element. Consumes the event, because the space
/// bar would also start playback.
fn on_activation_key(event: &KeyboardEvent, activate: impl FnOnce()) {
    if matches!(event.key().as_str(), "Enter" | " ") {
        event.prevent_default();
        event.stop_propagation();
        activate();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn offset_clamps_to_first_entry() {
        assert_eq!(offset_index(12, -5), 7);
        assert_eq!(offset_index(3, -5), 1);
        assert_eq!(offset_index(3, 4), 7);
    }

    #[test]
    fn ignores_partial_columns() {
        assert_eq!([-1.9, -0.4, 0.9, 2.0].map(whole_columns), [-1, 0, 0, 2]);
    }
}
