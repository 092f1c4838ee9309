//! The pictures of the lab `trace-detective`: the case with its looks, and one trace by itself.

mod tables;
mod waterfall;

use leptos::prelude::*;

use super::params::{self, Incident, SEARCH};
use super::{Inquiry, Look};
use hb_kit::controls::drag_handle::{DragHandle, DragRange, FIGURE_WIDTH};
use hb_kit::draw::drawing::{label, path, rectangle};
use hb_kit::layout::shell::Shell;
use hb_kit::player::playback::{ComparisonRun, Playback, Player};
use hb_kit::player::snapshot::current_snapshot;
use hb_kit::widgets::visualizations::Visualization;
use hb_sim::{Micros, Run, capitalize};

/// The height of every look, so that nothing moves when another is chosen.
const HEIGHT: f64 = 246.0;

/// What a look draws, and the same for those who cannot see it.
struct Sheet {
    marks: fn(&Inquiry) -> Vec<AnyView>,
    words: fn(&Inquiry) -> String,
}

/// Before the alarm.
const QUIET: Sheet = Sheet {
    marks: |_| {
        vec![label(
            "trace-detective-name",
            (FIGURE_WIDTH / 2.0, HEIGHT / 2.0),
            "middle",
            NOT_PAGED.to_owned(),
        )]
    },
    words: |_| NOT_PAGED.to_owned(),
};
const NOT_PAGED: &str = "No alert has fired yet.";

/// The lab, opened with a run.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<Inquiry>::open(run);
    let playback = player.playback;
    if use_context::<ComparisonRun>().is_none() {
        begin_anew_with_each_case(playback);
        remember_a_wrong_answer(player);
    }
    let pictures = vec![
        Visualization::new("case", "Investigation", move || picture(player, true))
            .with_legend(signs),
        Visualization::new("waterfall", "Single trace", move || picture(player, false))
            .with_summary(move || {
                player
                    .history
                    .with(|history| waterfall::longest_call(history.last()))
            }),
    ];
    view! { <Shell playback caption visualizations=pictures /> }.into_any()
}

/// What the signs of the looks mean.
fn signs() -> AnyView {
    view! {
        <ul>
            <li><b>"An outline"</b>" is a call as measured by the client. The bar inside it is the "<b>"span"</b>", as measured by the service."</li>
            <li><b>"Missing time"</b>" is the part of a call outside its span: a queue, a pause, or the network."</li>
            <li><b>"Minutes"</b>" are added to your investigation the first time you open each view. Five minutes is enough."</li>
            <li><b>"Split"</b>" groups checkouts by region, version, and shard. Look for a group that stands out."</li>
            <li><b>"Queue"</b>", in the logs, is the number of calls that were ahead of this one."</li>
        </ul>
    }
    .into_any()
}

/// The same run before anything was looked at or named.
fn unsearched(run: Run) -> Run {
    SEARCH.iter().fold(run, |run, key| run.with(*key, 0))
}

/// An answer that stayed when the seed changes would give the new case away. A run that is opened keeps its own.
fn begin_anew_with_each_case(playback: Playback) {
    let case_of = |run: &Run| (run.seed, run.config.get(params::CASE));
    let case = Memo::new(move |_| case_of(&playback.spec()));
    Effect::new(move |before: Option<()>| {
        let case = case.get();
        let (opened, run) = untrack(|| (playback.initial_run(), playback.spec()));
        let is_searched = SEARCH.iter().any(|key| run.config.get(*key) != 0);
        if before.is_some() && is_searched && case != case_of(&opened) {
            playback.edit(unsearched(run), false);
        }
    });
}

/// The verdict on a wrong answer names the right one, which must not count from then on.
fn remember_a_wrong_answer(player: Player<Inquiry>) {
    let playback = player.playback;
    let is_wrong = Memo::new(move |_| player.history.with(|history| history.last().is_wrong()));
    Effect::new(move |_| {
        if is_wrong.get() && untrack(|| playback.can_undo() && !playback.value(params::TOLD)) {
            untrack(|| playback.set(params::TOLD, true));
        }
    });
}

fn next_case(playback: Playback) {
    let run = unsearched(playback.whole_run_untracked())
        .with(params::CASE, Incident::Random)
        .with(params::PERCENTILE, 95);
    let seed = run.seed.wrapping_add(1);
    playback.load(Run { seed, ..run });
}

fn sheet(look: Option<Look>) -> Sheet {
    match look {
        None => waterfall::SHEET,
        Some(Look::Charts) => tables::CHARTS,
        Some(Look::Split) => tables::SPLIT,
        Some(Look::Logs) => tables::LOGS,
    }
}

/// The trace or, where there are buttons for them, one of the other looks.
fn picture(player: Player<Inquiry>, has_looks: bool) -> AnyView {
    let playback = player.playback;
    let now = current_snapshot(player);
    let wanted = RwSignal::new(None);
    // What has not been paid for is not shown: after a reset, or with the cursor before it.
    let shown = Memo::new(move |_| {
        wanted
            .get()
            .filter(|look| now.with(|now| now.world.looks.contains(look)))
    });
    let is_paged = move || now.with(|now| now.world.is_paged());
    let open = move || {
        if is_paged() {
            sheet(shown.get())
        } else {
            QUIET
        }
    };
    let is_of_one =
        Memo::new(move |_| is_paged() && matches!(shown.get(), None | Some(Look::Logs)));
    let grip = move || {
        let rail = DragRange {
            range: (1, 100),
            step: 1,
            stride: waterfall::STRIDE,
        };
        let at = Signal::derive(move || {
            waterfall::grip_at(playback.value(params::PERCENTILE.untyped()))
        });
        view! {
            <DragHandle playback parameter=params::PERCENTILE label="Latency percentile of the checkout shown" drag_range=Signal::stored(rail) at>
                <g class="trace-detective-grip">
                    <circle class="handle-mark" r="9" />
                    <path d="M-2 -4L-5 0L-2 4M2 -4L5 0L2 4" />
                </g>
            </DragHandle>
        }
    };
    view! {
        <figure class="panel">
            {has_looks.then(|| buttons(playback, wanted, shown))}
            <svg
                translate="no"
                class="drawing trace-detective"
                class:trace-detective-below=has_looks
                role="group"
                aria-label=move || now.with(|now| (open().words)(&now.world))
                viewBox=format!("0 0 {FIGURE_WIDTH} {HEIGHT}")
            >
                <g>{move || now.with(|now| (open().marks)(&now.world))}</g>
                <g>{move || now.with(|now| now.world.is_solved().then(stamp))}</g>
                {move || is_of_one.get().then(grip)}
            </svg>
        </figure>
    }
    .into_any()
}

/// Says that the case is solved, in the upper right corner.
fn stamp() -> Vec<AnyView> {
    let (left, words) = (FIGURE_WIDTH - 84.0, "✓ Correct".to_owned());
    let middle = (f64::midpoint(left, FIGURE_WIDTH), 14.0);
    vec![
        path(
            "trace-detective-stamp",
            rectangle((left, 0.0), (FIGURE_WIDTH, 19.0)),
        ),
        label("trace-detective-stamped", middle, "middle", words),
    ]
}

/// A button for each look, with what it costs, and one for the next case.
fn buttons(
    playback: Playback,
    wanted: RwSignal<Option<Look>>,
    shown: Memo<Option<Look>>,
) -> AnyView {
    let button = move |look: Option<Look>| {
        let id = look.map_or("trace", |look| look.key().id);
        let unpaid = move || look.filter(|look| !playback.value(look.key()));
        let cost = move || match unpaid() {
            Some(look) => format!("costs {} min", look.minutes()),
            None => look.map_or("free", |_| "opened").to_owned(),
        };
        let choose = move |_| {
            if let Some(look) = untrack(unpaid) {
                playback.set(look.key(), true);
            }
            playback.seek(Micros::END);
            wanted.set(look);
        };
        view! {
            <button type="button" data-look=id aria-pressed=move || (shown.get() == look).to_string() on:click=choose>
                {capitalize(id)} " " <small>{cost}</small>
            </button>
        }
    };
    let looks = [None].into_iter().chain(Look::ALL.map(Some));
    let next = move |_| {
        wanted.set(None);
        next_case(playback);
    };
    view! {
        <div class="trace-detective-looks needs-wasm" role="group" aria-label="Evidence">
            {looks.map(button).collect_view()}
            <button type="button" data-command="next-case" on:click=next>"Next incident\u{a0}›"</button>
        </div>
    }
    .into_any()
}

/// The name of a service at the left edge; that of the culprit stands out once it is known.
fn name(world: &Inquiry, service: usize, y: f64) -> AnyView {
    let class = match world.revealed() == Some(service) {
        true if world.is_solved() => "trace-detective-caught",
        true => "trace-detective-culprit",
        false => "trace-detective-name",
    };
    label(
        class,
        (0.0, y),
        "start",
        super::SERVICES[service].name.to_owned(),
    )
}
