//! The models one below the other on one line of time: a lane for each worker, a box for each attempt. The crash
//! is pulled through all of them at once.

use leptos::prelude::*;

use super::band::Band;
use super::{Boxes, HEIGHT, Look, Run};
use crate::queue_vs_log::params::{self, LAST, name, order, sent_at};
use crate::queue_vs_log::tally::called;
use crate::queue_vs_log::{Params, QueueVsLog};
use hb_kit::controls::drag_handle::{DragHandle, DragRange, FIGURE_WIDTH};
use hb_kit::draw::drawing::{label, path};

pub(super) const LEFT: f64 = 38.0;
/// How wide a second is.
const SECOND: f64 = (FIGURE_WIDTH - 2.0 - LEFT) / LAST as f64;
/// Where the grip stands, and the row of what is sent.
const GRIP: f64 = 10.0;
const SENT: f64 = 23.0;
/// Between these stand the models.
const TOP: f64 = 42.0;
const BOTTOM: f64 = HEIGHT - 20.0;
/// The room for a model's name.
pub(super) const TITLE: f64 = 21.0;

pub(super) fn x(second: u32) -> f64 {
    LEFT + SECOND * f64::from(second.min(LAST))
}

/// What is drawn, by kinds.
#[derive(Default)]
pub(super) struct Sheet {
    pub boxes: Boxes,
    pub rules: String,
    pub down: String,
    pub waits: String,
    pub crosses: String,
    pub words: Vec<AnyView>,
}

/// What is sent when, what the two shapes mean, and the time along the foot.
fn frame(params: &Params, sheet: &mut Sheet) {
    let base = SENT + 12.5;
    sheet.words.push(label(
        "queue-vs-log-note",
        (0.0, base),
        "start",
        "sent".to_owned(),
    ));
    for message in 0..params.messages {
        let left = x(sent_at(message));
        sheet
            .boxes
            .add(message, Look::Done, (left, SENT), (12.0, 16.0));
        sheet.words.push(label(
            "",
            (left + 6.0, base),
            "middle",
            (message + 1).to_string(),
        ));
    }
    for (message, left) in [(0, 222.0), (1, 293.0)]
        .into_iter()
        .take(params.messages.into())
    {
        sheet
            .boxes
            .add(message, Look::Done, (left, SENT), (65.0, 16.0));
        sheet.words.push(label(
            "",
            (left + 32.5, base),
            "middle",
            format!("order {}", order(message)),
        ));
    }
    for second in (0..=LAST).step_by(30) {
        sheet.rules += &format!("M{:.1} {}v5", x(second), BOTTOM + 1.0);
        let (anchor, words) = match second {
            0 => ("middle", "0".to_owned()),
            LAST => ("end", format!("{second} s")),
            _ => ("middle", format!("{second} s")),
        };
        sheet.words.push(label(
            "queue-vs-log-note",
            (x(second), HEIGHT - 2.0),
            anchor,
            words,
        ));
    }
    let (left, words) = match params.crash {
        Some((who, at)) => (x(at) + 14.0, format!("{} crashes at {at} s", name(who))),
        None => (0.0, "No crash".to_owned()),
    };
    sheet
        .words
        .push(label("", (left, GRIP + 4.5), "start", words));
}

fn marks(world: &QueueVsLog, now: u32) -> Vec<AnyView> {
    let (params, mut sheet) = (world.params(), Sheet::default());
    frame(params, &mut sheet);
    let height = (BOTTOM - TOP) / world.courses().iter().map(|_| 1.0).sum::<f64>();
    let lane = (height - TITLE) / f64::from(params.workers);
    for (place, course) in (0..).zip(world.courses()) {
        let top = TOP + height * f64::from(place);
        Band {
            params,
            course,
            now,
            top,
            lane,
        }
        .draw(&mut sheet);
    }
    let mut marks = vec![
        path("queue-vs-log-rule", sheet.rules),
        path("queue-vs-log-down", sheet.down),
    ];
    marks.extend(sheet.boxes.drawn());
    marks.push(path("queue-vs-log-wait", sheet.waits));
    marks.push(path("queue-vs-log-wrong", sheet.crosses));
    marks.extend(sheet.words);
    marks
}

/// The picture for those who cannot see it.
fn in_words(world: &QueueVsLog, now: u32) -> String {
    let models = world.courses().iter().map(|course| {
        let done = course.done(now).map(|job| {
            format!(
                " {} by {} at {} s.",
                called(job.message),
                name(job.worker),
                job.to
            )
        });
        format!(" {}:{}", course.model.name(), done.collect::<String>())
    });
    format!(
        "Processed messages, with worker and completion time.{}",
        models.collect::<String>()
    )
}

/// What the signs mean.
pub fn signs() -> AnyView {
    view! {
        <ul>
            <li>"Each box is one attempt to process a message. A dashed box is unfinished, and ✗ marks a failure."</li>
            <li>"A thick border marks a message that was processed out of order or more than once."</li>
            <li>"A line under a box is a running timeout."</li>
            <li>"Gray means the worker is down. A cross there marks a lost message."</li>
        </ul>
    }
    .into_any()
}

/// The figure.
#[component]
pub fn Lanes(
    /// The run on the page.
    player: Run,
    /// The second that the reader looks at.
    now: Memo<u32>,
) -> impl IntoView {
    let playback = player.playback;
    let crash = move || player.history.with(|history| history.last().params().crash);
    let has_crash = Memo::new(move |_| crash().is_some());
    let rail = DragRange {
        range: (1_000_000, 60_000_000),
        step: 1_000_000,
        stride: SECOND,
    };
    let at = Signal::derive(move || (x(crash().map_or(0, |(_, at)| at)), GRIP));
    let grip = move || {
        view! {
            <DragHandle playback parameter=params::CRASH label="Crash time" drag_range=Signal::stored(rail) at>
                <g class="queue-vs-log-grip">
                    <circle class="handle-mark" r="9" />
                    <path class="handle-lines" d="M-2 -4L-5 0L-2 4M2 -4L5 0L2 4" />
                </g>
            </DragHandle>
        }
    };
    view! {
        <figure class="panel">
            <svg
                translate="no"
                class="drawing queue-vs-log"
                role="group"
                aria-label=move || player.history.with(|history| in_words(history.last(), now.get()))
                viewBox=format!("0 0 {FIGURE_WIDTH} {HEIGHT}")
            >
                <g>{move || player.history.with(|history| marks(history.last(), now.get()))}</g>
                {move || has_crash.get().then(grip)}
            </svg>
        </figure>
    }
}
