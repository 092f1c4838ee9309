//! A timeline of the latest steps: each phone's value after each step, and the messages that
//! produced it.

use leptos::prelude::*;

use crate::crdt::cart::item_names;
use crate::crdt::narration::{edit_label, node_letter};
use crate::crdt::replicas::Message;
use crate::crdt::{Crdt, Event, EventKind, Replicas, Value};
use hb_components::diagrams::svg_figure::SvgFigure;
use hb_components::draw::drawing::{Point, label, path};
use hb_components::draw::frame::{Bounds, Frame};
use hb_components::draw::scale::Scale;
use hb_components::draw::shape::svg;
use hb_components::player::playback::Player;
use hb_sim::prose::machine_letter;
use hb_sim::{History, Micros, cast};

/// The number of columns that fit.
const COLUMNS: u32 = 6;
/// The center of the first column.
const LEFT: f64 = 50.0;
/// The center of the first lane.
const TOP: f64 = 52.0;
/// Half the width of a value's box.
const CHIP_HALF_WIDTH: f64 = 24.0;
/// The line height within a value's box.
const LINE_HEIGHT: f64 = 15.0;

/// The view state at a point in time.
#[derive(Clone, Debug, PartialEq)]
struct Snapshot {
    bounds: Bounds,
    has_tall_chips: bool,
    phones: u16,
    columns: Vec<Column>,
}

/// The state of the phones after a step.
#[derive(Clone, Debug, PartialEq)]
struct Column {
    step: u32,
    /// The step's event, or `None` for the initial state.
    event: Option<Event>,
    is_partitioned: bool,
    /// Each phone's value and whether it is correct.
    values: Vec<(Value, bool)>,
}

impl Column {
    fn new(step: u32, event: Option<Event>, replicas: &Replicas) -> Self {
        let values = replicas.phones().iter().map(|phone| {
            let actual = phone.state.value();
            let is_correct = actual == replicas.expected_value(phone);
            (actual, is_correct)
        });
        Self { step, event, is_partitioned: replicas.is_partitioned(), values: values.collect() }
    }

    fn event_kind(&self) -> Option<&EventKind> {
        self.event.as_ref().map(|event| &event.kind)
    }

    fn heading(&self) -> String {
        let word = match self.event_kind() {
            Some(EventKind::Edited(_, edit, _)) => return edit_label(edit),
            Some(EventKind::Rejected(..)) => "rejected",
            Some(EventKind::Partitioned) => "split",
            Some(EventKind::Healed) => "heal",
            Some(EventKind::Sent) => "send",
            Some(EventKind::Redelivered) => "resend",
            None => "start",
        };
        word.to_owned()
    }

    /// Returns `true` if the step affected the phone.
    fn affects(&self, index: usize) -> bool {
        self.event.as_ref().is_none_or(|event| {
            matches!(event.kind, EventKind::Edited(origin, ..) if origin == index)
                || event.merges.iter().any(|merge| merge.message.to == index)
        })
    }
}

impl Snapshot {
    fn at(bounds: Bounds, history: &History<Crdt>, at: Micros) -> Self {
        let start = &history.start().replicas;
        let count = cast::<u32>(history.count_until(at));
        let is_visible = |step| step <= count && count < step + COLUMNS;

        let steps = (1..).zip(history.entries()).filter(|(step, _)| is_visible(*step));
        let steps = steps.map(|(step, entry)| {
            Column::new(step, Some(entry.event.clone()), &history.world_at(entry.at).replicas)
        });
        let first = is_visible(0).then(|| Column::new(0, None, start));

        Self {
            bounds,
            has_tall_chips: start.data().is_cart() || start.data().is_text(),
            phones: cast::<u16>(start.phones().len()),
            columns: first.into_iter().chain(steps).collect(),
        }
    }

    /// Returns a step's x coordinate. Steps that have scrolled out of view map to the left edge.
    fn x(&self, step: u32) -> f64 {
        let first = self.columns.first().map_or(0, |column| column.step);
        let index = step.checked_sub(first);
        index.map_or(LEFT - CHIP_HALF_WIDTH, |index| {
            Scale::linear((0, COLUMNS - 1), (LEFT, self.bounds.width - 26.0)).map(index)
        })
    }

    /// Returns the y coordinate of a phone's lane.
    fn y(&self, index: usize) -> f64 {
        let top = self.bounds.y(TOP);
        let bottom = self.bounds.height - self.bounds.y(28.0);
        Scale::linear((0, usize::from(self.phones - 1)), (top, bottom)).map(index)
    }

    /// Returns half the height of a value's box.
    fn half_height(&self) -> f64 {
        if self.has_tall_chips { 24.0 } else { 14.0 }
    }
}

/// Renders the steps up to the playback cursor.
pub fn view(player: Player<Crdt>) -> AnyView {
    let frame = Frame::new(220.0);
    let at = player.playback.at_on_event();
    let snapshot =
        Memo::new(move |_| player.history.with(|history| Snapshot::at(frame.get(), history, at())));
    view! {
        <SvgFigure class="crdt-steps" frame label=move || snapshot.with(describe_steps)>
            {move || snapshot.with(draw)}
        </SvgFigure>
    }
    .into_any()
}

fn draw(snapshot: &Snapshot) -> Vec<AnyView> {
    let mut elements = Vec::new();
    for index in 0..usize::from(snapshot.phones) {
        let y = snapshot.y(index);
        elements.push(path(
            "crdt-lane",
            format!("M{} {y}H{}", LEFT - CHIP_HALF_WIDTH, snapshot.bounds.width),
        ));
        elements.push(text("crdt-name", 10.0, y + 5.0, machine_letter(index)));
    }

    for column in &snapshot.columns {
        let x = snapshot.x(column.step);
        elements.push(text("crdt-step", x, 14.0, column.heading()));
        for index in (1..column.values.len()).filter(|_| column.is_partitioned) {
            let y = snapshot.y(index - 1).midpoint(snapshot.y(index));
            elements.push(path("crdt-cut", format!("M{:.1} {y}h52", x - 26.0)));
        }
        elements.extend(arrows(snapshot, column));
    }

    // Draw values last so that arrows don't cross them.
    for column in &snapshot.columns {
        elements.extend((0..column.values.len()).map(|index| chip(snapshot, column, index)));
    }
    elements
}

/// Draws the messages delivered in a step, each starting from the step in which it was sent.
fn arrows(snapshot: &Snapshot, column: &Column) -> Vec<AnyView> {
    let class = match column.event_kind() {
        Some(EventKind::Redelivered) => "crdt-message crdt-duplicate",
        _ => "crdt-message",
    };
    let draw_message = |message: &Message| {
        // The arrow connects the edges of the two boxes that face each other.
        let half_height = snapshot.half_height();
        let edge = if message.from < message.to { half_height } else { -half_height };
        let from = (snapshot.x(message.step), snapshot.y(message.from) + edge);
        let to = (snapshot.x(column.step), snapshot.y(message.to) - edge);
        arrow(class, from, to)
    };

    let merges = column.event.iter().flat_map(|event| &event.merges);
    merges.flat_map(|merge| draw_message(&merge.message)).collect()
}

/// Draws the shaft and the head of a straight arrow.
fn arrow(class: &'static str, (from_x, from_y): Point, (x, y): Point) -> [AnyView; 2] {
    // (dx, dy) points along the arrow, and is half as long as the head is wide.
    let length = libm::hypot(x - from_x, y - from_y);
    let dx = 4.0 * (x - from_x) / length;
    let dy = 4.0 * (y - from_y) / length;
    let back_x = x - 2.5 * dx;
    let back_y = y - 2.5 * dy;

    let shaft = format!("M{from_x:.1} {from_y:.1}L{back_x:.1} {back_y:.1}");
    let head = format!(
        "M{x:.1} {y:.1}L{:.1} {:.1}L{:.1} {:.1}z",
        back_x - dy,
        back_y + dx,
        back_x + dy,
        back_y - dx
    );
    [path(class, shaft), path("crdt-tip", head)]
}

/// Draws a phone's value after a step, with a cross if it is wrong.
fn chip(snapshot: &Snapshot, column: &Column, index: usize) -> AnyView {
    let (value, is_correct) = column.values[index].clone();
    let lines = match value {
        Value::Number(_) => vec![value.to_text()],
        Value::Text(_) => vec![value.size().to_string(), "chars".to_owned()],
        Value::Items(_) if value.size() == 0 => vec!["–".to_owned()],
        Value::Items(items) => item_names(items).into_iter().map(str::to_owned).collect(),
    };
    let top = 5.0 - LINE_HEIGHT / 2.0 * f64::from(cast::<u8>(lines.len() - 1));
    let lines = (0..)
        .zip(lines)
        .map(|(row, line)| text("crdt-value", 0.0, top + LINE_HEIGHT * f64::from(row), line));

    let half_height = snapshot.half_height();
    let cross = (!is_correct)
        .then(|| path("crdt-cross", format!("M15 {}l8 8m0 -8l-8 8", -half_height - 11.0)));

    svg! {
        <g
            class={format!("crdt-chip lane-{}", index + 1)}
            transform={format!("translate({:.1} {})", snapshot.x(column.step), snapshot.y(index))}
            data-touched={column.affects(index).to_string()}
            data-wrong={(!is_correct).to_string()}
        >
            <rect
                x={-CHIP_HALF_WIDTH}
                y={-half_height}
                width={2.0 * CHIP_HALF_WIDTH}
                height={2.0 * half_height}
                rx="6"
            />
            {lines.collect_view()}
            {cross}
        </g>
    }
    .into_any()
}

fn text(class: &'static str, x: f64, y: f64, content: String) -> AnyView {
    label(class, (x, y), "middle", content)
}

/// Returns the timeline's accessible description.
fn describe_steps(snapshot: &Snapshot) -> String {
    let columns = snapshot.columns.iter().map(|column| {
        let values = (1..).zip(&column.values).map(|(node, (value, is_correct))| {
            format!(
                "{} {}{}",
                node_letter(node),
                value.to_text(),
                if *is_correct { "" } else { " (wrong)" }
            )
        });
        format!("{}: {}", column.heading(), values.collect::<Vec<_>>().join(", "))
    });
    format!("Each phone’s value after each step. {}.", columns.collect::<Vec<_>>().join("; "))
}
