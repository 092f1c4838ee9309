//! Renders the servers' logs side by side, using the layout from [`LogsLayout`].

use leptos::ev::{MouseEvent, PointerEvent};
use leptos::prelude::*;

use super::layout::{Cell, CellContent, Columns, LogsLayout, ProgressMarkers, Row};
use super::legend::compact_legend;
use super::scroll::{LogEndLink, LogScroll, ScrollButtons};
use crate::raft::Raft;
use crate::raft::inspector::election_timer;
use crate::raft::log::{Index, Term};
use crate::raft::overwrite::overwrites;
use hb_components::draw::drawing::format_coord;
use hb_components::draw::frame::{Frame, Framed};
use hb_components::draw::overlay::view_box;
use hb_components::draw::scale::ratio;
use hb_components::draw::shape::svg;
use hb_components::layout::figure::FullLabOnly;
use hb_components::player::figure_config::Figure;
use hb_components::player::playback::{Playback, Player};
use hb_components::player::snapshot::{WorldSnapshot, distinct_snapshot};
use hb_components::reactive::memo::scoped_memo;
use hb_components::reactive::shared::Shared;
use hb_sim::ActionTarget;
use hb_sim::protocol::{Cluster, NodeId};

/// An entry's offset from the top of its row.
const CELL_OFFSET: f64 = 4.0;
/// The width of a full election timer bar.
const TIMER_BAR_WIDTH: f64 = 80.0;
/// The number of colors that terms cycle through.
const TERM_COLORS: u32 = 6;
/// The horizontal space between two cells.
const CELL_GAP: f64 = 3.0;
/// The baseline of a cell's first line of text, as a fraction of its height.
const UPPER_BASELINE: f64 = 0.4;
/// The baseline of its second line.
const LOWER_BASELINE: f64 = 0.82;
/// The distance between the progress markers below which they share a label.
const MIN_MARKER_DISTANCE: f64 = 42.0;

/// The size that all cells share.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CellSize {
    /// The width of a column, including [`CELL_GAP`].
    width: f64,
    height: f64,
    /// Whether there is room for only the term.
    is_compact: bool,
}

/// The cluster state at the playback cursor.
type SnapshotMemo = Memo<Shared<WorldSnapshot<Cluster<Raft>>>>;

/// The servers' logs at the playback cursor.
#[component]
pub fn LogsView(
    /// The player for the run.
    player: Player<Cluster<Raft>>,
) -> impl IntoView {
    let playback = player.playback;
    let snapshot = distinct_snapshot(player);
    let frame =
        Frame::new(Memo::new(move |_| LogsLayout::min_height(player.history.get().start())));
    let scroll = LogScroll::new();

    let overwrites = Memo::new(move |_| player.history.with(|history| overwrites(history)));
    let logs = Memo::new(move |_| {
        let snapshot = snapshot.get();
        let mut past = overwrites.get();
        past.retain(|overwrite| overwrite.at <= snapshot.from);
        Shared::new(LogsLayout::new(
            &snapshot.world,
            &past,
            frame.size().get(),
            scroll.first_index.get(),
        ))
    });

    let columns = Memo::new(move |_| logs.with(|logs| logs.columns));
    scroll.reset_when_caught_up(columns);
    let nodes = Memo::new(move |_| {
        logs.with(|logs| logs.rows.iter().map(|row| row.node).collect::<Vec<NodeId>>())
    });

    let on_pointer_down =
        move |event: PointerEvent| scroll.on_pointer_down(&columns.get_untracked(), &event);
    let on_pointer_move =
        move |event: PointerEvent| scroll.on_pointer_move(&columns.get_untracked(), &event);

    view! {
        <figure class="panel">
            <Framed frame>
                <svg
                    translate="no"
                    class="raft-logs"
                    role="group"
                    aria-label="Server logs"
                    viewBox=view_box(frame.size())
                    on:pointerdown=on_pointer_down
                    on:pointermove=on_pointer_move
                    on:wheel=move |event| scroll.on_wheel(&columns.get_untracked(), &event)
                >
                    <FullLabOnly>
                        <CommittedLegend logs />
                    </FullLabOnly>
                    <ColumnHeaders columns />
                    <For each=move || nodes.get() key=|node| *node let:node>
                        <ServerRow playback snapshot logs columns scroll node />
                    </For>
                    <ScrollButtons columns scroll />
                </svg>
            </Framed>
            {use_context::<Figure>().map(|_| compact_legend())}
        </figure>
    }
}

/// A legend for committed entries, in the colors currently on screen.
#[component]
fn CommittedLegend(logs: Memo<Shared<LogsLayout>>) -> impl IntoView {
    let terms = Memo::new(move |_| logs.with(|logs| logs.committed_terms.clone()));
    let content = move || {
        let terms = terms.get();
        let offset = |position: usize| 4.0 + 12.0 * position as f64;
        let squares = terms.iter().enumerate().map(|(position, term)| {
            let x = offset(position);
            let class = format!("raft-key {}", term_class(*term));
            svg! { <rect class=class x={format_coord(x)} y="5" width="10" height="10" rx="2" /> }
        });
        let squares = squares.collect_view();

        let label_x = offset(terms.len()) + 1.0;
        (!terms.is_empty()).then(|| {
            svg! {
                {squares}
                <text class="raft-index" x={format_coord(label_x)} y="14">"committed"</text>
            }
        })
    };
    svg! { <g>{content}</g> }
}

/// The index labels above the columns.
#[component]
fn ColumnHeaders(columns: Memo<Columns>) -> impl IntoView {
    let indices = move || columns.with(Columns::indices);
    let center = move |index| {
        scoped_memo(columns).with(|columns| format_coord(columns.x(index) + columns.width / 2.0))
    };
    view! {
        <For each=indices key=|index| *index let:index>
            <text class="raft-index" text-anchor="middle" x=move || center(index) y="14">
                {index}
            </text>
        </For>
    }
}

/// A server's name, role, and log. Clicking it selects the server.
#[component]
fn ServerRow(
    playback: Playback,
    snapshot: SnapshotMemo,
    logs: Memo<Shared<LogsLayout>>,
    columns: Memo<Columns>,
    scroll: LogScroll,
    node: NodeId,
) -> impl IntoView {
    // Most events change at most one row, so the others need not re-render.
    let row = Memo::new(move |_| {
        logs.with(|logs| logs.rows.iter().find(|row| row.node == node).cloned())
    });
    let markers = Memo::new(move |_| row.with(|row| row.as_ref()?.markers));
    let end = Memo::new(move |_| row.with(|row| row.as_ref()?.offscreen_end.clone()));

    let text = move |field: fn(&Row) -> String| {
        row.with(|row| row.as_ref().map(field).unwrap_or_default())
    };
    let row_transform = move || {
        let y = row.with(|row| row.as_ref().map_or(0.0, |row| row.y));
        format!("translate(0 {y:.1})")
    };

    let on = ActionTarget::Node(node);
    let class = move || {
        let state = text(|row| row.state.replace(' ', "-"));
        let selected_class = if playback.selection.get() == on { " is-selected" } else { "" };
        format!("raft-row is-{state}{selected_class}")
    };
    let on_click = move |_: MouseEvent| {
        if !scroll.is_dragging() {
            playback.toggle_selection(on);
        }
    };
    let progress =
        move || markers.get().map(|markers| progress_markers(markers, columns.get().cell_height));

    view! {
        <g class=class transform=row_transform on:click=on_click>
            <g
                class="raft-head"
                role="button"
                tabindex="0"
                data-node=node
                aria-label=move || text(|row| row.description.clone())
                aria-pressed=move || (playback.selection.get() == on).to_string()
                on:keydown=move |event| playback.select_on_key(on, &event)
            >
                <rect class="raft-hit-area" x="1" y="0" width="91" height="46" rx="6" />
                <text class="raft-name" x="4" y="16">
                    {move || text(|row| row.name.clone())}
                </text>
                <text class="raft-role" x="26" y="16">
                    {move || text(|row| row.role.clone())}
                </text>
                <text class="raft-details" x="4" y="32">
                    {move || text(|row| row.subtitle.clone())}
                </text>
                <ElectionTimerBar playback snapshot node />
            </g>
            <RowBackground row columns />
            <EntryCells row columns />
            <OverwrittenEntries row columns />
            {progress}
            {move || end.get().map(|end| view! { <LogEndLink end columns scroll /> })}
        </g>
    }
}

/// A bar that shows the time left on a server's election timer.
#[component]
fn ElectionTimerBar(playback: Playback, snapshot: SnapshotMemo, node: NodeId) -> impl IntoView {
    let timer = Memo::new(move |_| snapshot.with(|snapshot| election_timer(&snapshot.world, node)));
    let bar_transform = move || {
        // The bar is empty while the timer isn't running.
        let fraction = timer.get().map_or(0.0, |(expires_at, max_timeout)| {
            let remaining = expires_at.minus(playback.at()).signed();
            ratio(remaining, max_timeout.signed().max(1)).clamp(0.0, 1.0)
        });
        format!("translate(4 39) scale({fraction:.3} 1)")
    };

    view! {
        <rect
            class="raft-timer"
            width=TIMER_BAR_WIDTH.to_string()
            height="4"
            transform=bar_transform
        >
            <title>"Time left on the election timer"</title>
        </rect>
    }
}

/// The background of a row: the snapshot, and shading behind entries that are on a majority.
#[component]
fn RowBackground(row: Memo<Option<Row>>, columns: Memo<Columns>) -> impl IntoView {
    let snapshot_right = Memo::new(move |_| row.with(|row| row.as_ref()?.snapshot_right));
    let majority_span = Memo::new(move |_| {
        row.with(|row| {
            let mut on_majority = row.as_ref()?.cells.iter().filter(|cell| cell.is_on_majority);
            let first = on_majority.next()?;
            Some((first.x, on_majority.next_back().unwrap_or(first).x))
        })
    });
    let snapshot_text = Memo::new(move |_| {
        row.with(|row| row.as_ref().map(|row| row.snapshot_text.clone()).unwrap_or_default())
    });

    let width = move || columns.with(|columns| columns.width);
    let height = move || columns.with(|columns| columns.cell_height);
    let snapshot = move || {
        snapshot_right.get().map(|right| {
            // Stop at the row header, since the snapshot includes all earlier entries.
            let left = (right - 3.0 * width()).max(columns.get().left - 14.0);
            snapshot_block(left, right, height(), snapshot_text.get())
        })
    };
    let shade = move || {
        majority_span.get().map(|(left, last)| {
            let length = last + width() - left + 1.0;
            svg! {
                <rect
                    class="raft-common"
                    x={format_coord(left - 2.0)}
                    y="0"
                    width={format_coord(length)}
                    height={format_coord(height() + 2.0 * CELL_OFFSET)}
                    rx="5"
                />
            }
        })
    };

    view! {
        {shade}
        {snapshot}
    }
}

/// Renders a snapshot and its contents between two x coordinates.
fn snapshot_block(left: f64, right: f64, height: f64, contents: String) -> impl IntoView {
    let text_x = right - 8.0;
    let title_y = CELL_OFFSET + height * UPPER_BASELINE;
    let contents_y = CELL_OFFSET + height * LOWER_BASELINE;

    svg! {
        <g class="raft-snapshot">
            <rect
                x={format_coord(left)}
                y={format_coord(CELL_OFFSET)}
                width={format_coord((right - left - CELL_GAP).max(0.0))}
                height={format_coord(height)}
                rx="4"
            />
            <text text-anchor="end" x={format_coord(text_x)} y={format_coord(title_y)}>
                "snapshot"
            </text>
            <text
                class="raft-contents"
                text-anchor="end"
                x={format_coord(text_x)}
                y={format_coord(contents_y)}
            >
                {contents}
            </text>
        </g>
    }
}

/// The entries in a row. Each is rendered once, then moves as older entries are hidden and is
/// restyled when it arrives or is committed.
#[component]
fn EntryCells(row: Memo<Option<Row>>, columns: Memo<Columns>) -> impl IntoView {
    let indices = move || {
        let indices_of = |row: &Row| row.cells.iter().map(|cell| cell.index).collect::<Vec<_>>();
        row.with(|row| row.as_ref().map(indices_of).unwrap_or_default())
    };
    let size = Memo::new(move |_| {
        columns.with(|columns| CellSize {
            width: columns.width,
            height: columns.cell_height,
            is_compact: columns.is_compact,
        })
    });

    view! {
        <For each=indices key=|index| *index let:index>
            <EntryCell row size index />
        </For>
    }
}

/// The cell at one index of a row.
#[component]
fn EntryCell(row: Memo<Option<Row>>, size: Memo<CellSize>, index: Index) -> impl IntoView {
    let cell = Memo::new(move |_| {
        scoped_memo(row).with(|row| {
            let mut cells = row.as_ref()?.cells.iter();
            cells.find(|cell| cell.index == index).cloned()
        })
    });
    let cell_classes =
        Memo::new(move |_| cell.with(|cell| cell.as_ref().map(cell_class).unwrap_or_default()));
    let cell_x = Memo::new(move |_| cell.with(|cell| cell.as_ref().map_or(0.0, |cell| cell.x)));
    // A later leader may have replaced the entry at this index.
    let content =
        Memo::new(move |_| cell.with(|cell| cell.as_ref().map(|cell| cell.content.clone())));

    let transform = move || format!("translate({:.1} {CELL_OFFSET})", cell_x.get());
    view! {
        <g class=move || cell_classes.get() transform=transform>
            {move || content.get().map(|content| cell_body(&content, scoped_memo(size).get()))}
        </g>
    }
}

/// The entries that a leader overwrote, struck out below their replacements.
#[component]
fn OverwrittenEntries(row: Memo<Option<Row>>, columns: Memo<Columns>) -> impl IntoView {
    let entries = Memo::new(move |_| row.with(|row| Some(row.as_ref()?.overwritten.clone())));
    let entry = move |(index, content): (Index, CellContent)| {
        let columns = columns.get();
        let x = columns.x(index);
        let y = CELL_OFFSET + columns.cell_height;
        let width = columns.width - CELL_GAP;
        let text = if columns.is_compact { content.term.to_string() } else { content.text };

        svg! {
            <g class="raft-overwritten" role="img" transform={format!("translate({x:.1} {y:.1})")}>
                <title>{content.tooltip}</title>
                <rect
                    class="raft-replacement"
                    y={format_coord(-columns.cell_height)}
                    width={format_coord(width)}
                    height={format_coord(columns.cell_height + 15.0)}
                    rx="4"
                />
                <rect width={format_coord(width)} height="15" rx="2" />
                <text text-anchor="middle" x={format_coord(width / 2.0)} y="12">{text}</text>
                <path d={format!("M2 8H{:.1}", width - 2.0)} />
            </g>
        }
    };
    move || entries.get().into_iter().flatten().map(entry).collect_view()
}

fn cell_class(cell: &Cell) -> String {
    let state = if cell.is_committed {
        "raft-entry is-committed"
    } else if cell.is_in_flight {
        "raft-entry is-incoming"
    } else {
        "raft-entry"
    };
    format!("{state} {}", term_class(cell.content.term))
}

/// Returns the CSS class that sets a term's color.
fn term_class(term: Term) -> String {
    format!("lane-{}", term % TERM_COLORS + 1)
}

/// Renders a cell and its contents relative to its own corner.
fn cell_body(
    content: &CellContent,
    CellSize { width, height, is_compact }: CellSize,
) -> impl IntoView + use<> {
    let center = format_coord((width - CELL_GAP) / 2.0);
    let text = |class: &'static str, baseline: f64, text: String| {
        let y = format_coord(baseline * height);
        svg! { <text class=class text-anchor="middle" x={center.clone()} y=y>{text}</text> }
    };

    let lines = if is_compact {
        vec![text("raft-value", 0.65, content.term.to_string())]
    } else {
        // Only membership changes need more than five characters.
        let class = match content.text.chars().count() {
            0..=3 => "raft-value",
            4..=5 => "raft-value is-small",
            _ => "raft-term",
        };
        let duplicate_mark = if content.is_duplicate { " ↻" } else { "" };
        vec![
            text("raft-term", UPPER_BASELINE, format!("t{}{duplicate_mark}", content.term)),
            text(class, LOWER_BASELINE, content.text.clone()),
        ]
    };

    svg! {
        <title>{content.tooltip.clone()}</title>
        <rect width={format_coord(width - CELL_GAP)} height={format_coord(height)} rx="4" />
        {lines}
    }
}

/// Renders the matchIndex and nextIndex triangles below a row.
fn progress_markers(markers: ProgressMarkers, cell_height: f64) -> impl IntoView {
    let y = CELL_OFFSET + cell_height + 3.0;
    let triangle = |x: f64| format!("M{x:.1} {y:.1}l4 6h-8z");
    let match_x = markers.match_x - 8.0;
    let next_x = markers.next_x;

    // There may be no room on the right, so adjacent markers share a label on their left.
    let are_adjacent = next_x - match_x < MIN_MARKER_DISTANCE;
    let match_label = if are_adjacent { "match, next" } else { "match" };
    let next_label = if are_adjacent { "" } else { "next" };

    svg! {
        <g class="raft-progress" text-anchor="end">
            <path class="raft-matched" d={triangle(match_x)} />
            <path class="raft-next" d={triangle(next_x)} />
            <text class="raft-index" x={format_coord(match_x - 7.0)} y={format_coord(y + 8.0)}>
                {match_label}
            </text>
            <text class="raft-index" x={format_coord(next_x - 7.0)} y={format_coord(y + 8.0)}>
                {next_label}
            </text>
        </g>
    }
}
