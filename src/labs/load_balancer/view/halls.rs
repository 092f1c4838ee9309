//! The two halls, one above the other under one cursor and to one scale.

use leptos::prelude::*;

use super::lanes::{self, HALL, LEFT, Lanes, RIGHT, TOPS};
use super::{Run, label, path, short_name};
use crate::load_balancer::params::server_name;
use crate::load_balancer::{LoadBalancer, Request};
use hb_kit::controls::drag_handle::FIGURE_WIDTH;
use hb_kit::draw::axis::{WIDE_SPACING, time_axis};
use hb_kit::draw::overlay::view_box;
use hb_kit::draw::playhead::RevealedDrawing;
use hb_kit::draw::scale::TimeScale;
use hb_kit::draw::shape::svg;
use hb_kit::player::snapshot::current_snapshot;
use hb_sim::capitalize;
use hb_sim::prose::format_thousands;

const BOTTOM: f64 = TOPS[1] + HALL + 2.0;
const SIZE: (f64, f64) = (FIGURE_WIDTH, BOTTOM + 22.0);
/// About how wide a letter in a block is.
const LETTER: f64 = 6.6;

/// The figure.
#[component]
pub fn Halls(
    /// The run on the page.
    player: Run,
) -> impl IntoView {
    let playback = player.playback;
    let now = current_snapshot(player);
    let axis = Memo::new(move |_| {
        player
            .history
            .with(|history| lanes::axis(history.last(), history.end(), playback.at()))
    });
    let x = move |at| axis.get().map(at);
    let drawn = move || {
        player
            .history
            .with(|history| requests(history.last(), &axis.get()))
    };
    let past = svg! { <g class="load-balancer">{drawn}</g> };
    view! {
        <figure class="panel load-balancer-halls">
            <RevealedDrawing playback size=SIZE x past=past.into_any()>
                <svg translate="no" class="load-balancer" role="img" aria-label=move || now.with(|now| in_words(&now.world)) viewBox=view_box(SIZE.into())>
                    {move || now.with(|now| frame(&now.world))}
                    {move || time_axis(&axis.get(), BOTTOM, WIDE_SPACING)}
                </svg>
            </RevealedDrawing>
        </figure>
    }
}

/// The requests of both halls: worked on, waiting, failed.
fn requests(world: &LoadBalancer, axis: &TimeScale) -> Vec<AnyView> {
    let lanes = [0, 1].map(|hall| Lanes::of(world, hall));
    let waiting = [0, 1].map(|hall| lanes[hall].waiting(&world.halls()[hall], axis));
    let most = waiting
        .iter()
        .flatten()
        .flatten()
        .copied()
        .max()
        .unwrap_or(0);
    let room = |lanes: &Lanes| lanes.height - lanes.work - 0.5;
    let unit = lanes::unit(room(&lanes[0]).min(room(&lanes[1])), most);
    let mut parts = Vec::new();
    for ((lanes, waiting), requests) in lanes.iter().zip(&waiting).zip(world.halls()) {
        parts.push(path(
            "load-balancer-waits",
            lanes.areas(waiting, lanes.work, unit),
        ));
        if world.params().is_short() {
            let good = (1..).zip(requests).filter(|(_, one)| !one.fails);
            parts.extend(good.flat_map(|(number, one)| block(lanes, axis, number, one)));
        } else {
            let working = lanes.working(requests, axis);
            parts.push(path(
                "load-balancer-busy",
                lanes.areas(&working, 0.0, lanes.work),
            ));
        }
        parts.push(path("load-balancer-errors", lanes.errors(requests, axis)));
        parts.extend(highest(lanes, waiting, most));
    }
    parts
}

/// The work for one request, with as much of its number and its time as there is room for.
fn block(lanes: &Lanes, axis: &TimeScale, number: u32, request: &Request) -> Vec<AnyView> {
    let (from, to) = (axis.map(request.begins), axis.map(request.ends));
    let foot = lanes.foot(lanes.lane(request.server));
    let outline = format!("M{from:.1} {foot:.1}v-{:.1}H{to:.1}V{foot:.1}z", lanes.work);
    let fits = |words: &String| {
        lanes.work >= 13.0 && words.chars().map(|_| LETTER).sum::<f64>() <= to - from
    };
    let words = [
        format!("{number}: {}", request.took().rounded()),
        number.to_string(),
    ];
    let at = (f64::midpoint(from, to), foot - lanes.work / 2.0 + 4.2);
    let words = words.into_iter().find(fits);
    let words = words.map(|words| label("load-balancer-number", at, "middle", words));
    [path("load-balancer-block", outline)]
        .into_iter()
        .chain(words)
        .collect()
}

/// How high the highest heap of a hall is, said in its heading: that is the scale.
fn highest(lanes: &Lanes, waiting: &[Vec<i32>], most_of_both: i32) -> Option<AnyView> {
    let most = waiting.iter().flatten().copied().max().unwrap_or(0);
    let words = match most {
        0 => "no queue".to_owned(),
        _ => format!("max queue {}", format_thousands(most.unsigned_abs().into())),
    };
    let at = (112.0, lanes.foot(0) - lanes.height - 6.0);
    (most_of_both > 0).then(|| label("load-balancer-queue", at, "start", words))
}

/// What stands around the requests: the signs, and for each hall its rule, its mean, its servers and their shares.
fn frame(world: &LoadBalancer) -> Vec<AnyView> {
    let params = world.params();
    let mut parts = signs(world);
    let wall = format!("M0 {}H{FIGURE_WIDTH}", TOPS[0] + HALL + 5.0);
    parts.push(path("axis", wall));
    for (hall, tally) in world.tallies().iter().enumerate() {
        let (lanes, head) = (Lanes::of(world, hall), TOPS[hall] - 6.0);
        parts.push(label(
            "load-balancer-name",
            (0.0, head),
            "start",
            capitalize(short_name(params.rules[hall])),
        ));
        let result = match (tally.failed, tally.mean()) {
            (0, None) => String::new(),
            (0, Some(mean)) => format!("mean {}", mean.rounded()),
            (failed, _) => format!("{} failed", format_thousands(failed)),
        };
        parts.push(label(
            "load-balancer-name",
            (FIGURE_WIDTH, head),
            "end",
            result,
        ));
        if lanes.has_queue {
            parts.push(label(
                "tick-label",
                (0.0, lanes.foot(0) - 1.0),
                "start",
                "all".to_owned(),
            ));
        }
        let mut floors = String::new();
        for (server, got) in (0..params.servers).zip(tally.got) {
            let foot = lanes.foot(lanes.lane(server));
            let is_ill = server + 1 == params.servers && (params.fails || params.slow > 1);
            let class = if is_ill {
                "load-balancer-ill"
            } else {
                "tick-label"
            };
            parts.push(label(
                class,
                (7.0, foot - 2.0),
                "middle",
                server_name(server).to_string(),
            ));
            parts.push(label(
                class,
                (FIGURE_WIDTH, foot - 2.0),
                "end",
                format!("{}%", tally.percent(got)),
            ));
            floors += &format!("M{LEFT} {:.1}H{RIGHT}", foot + 0.4);
        }
        parts.push(path("load-balancer-floor", floors));
    }
    parts
}

/// What the marks mean, in a line.
fn signs(world: &LoadBalancer) -> Vec<AnyView> {
    let params = world.params();
    let sign = |class, d: &str, x, words: &str| {
        [
            path(class, d.to_owned()),
            label("tick-label", (x, 12.0), "start", words.to_owned()),
        ]
    };
    let mut parts = Vec::from(match params.is_short() {
        true => sign("load-balancer-block", "M1 3h14v10H1z", 20.0, "busy"),
        false => sign("load-balancer-busy", "M1 9h14v2H1z", 20.0, "busy"),
    });
    parts.extend(sign(
        "load-balancer-waits",
        "M78 13V8h5V3h5v5h5v5z",
        98.0,
        "queued",
    ));
    if params.fails {
        parts.extend(sign(
            "load-balancer-errors",
            "M158 3v10M162 3v10",
            168.0,
            "error",
        ));
    }
    parts.push(label(
        "tick-label",
        (FIGURE_WIDTH, 12.0),
        "end",
        "%: share of requests".to_owned(),
    ));
    parts
}

/// The picture for those who cannot see it.
fn in_words(world: &LoadBalancer) -> String {
    let params = world.params();
    let halls = params
        .rules
        .iter()
        .zip(world.tallies())
        .map(|(rule, tally)| {
            let got = (0..params.servers).zip(tally.got);
            let got: Vec<_> = got
                .map(|(server, got)| format!("{} {}", server_name(server), format_thousands(got)))
                .collect();
            format!(
                " {}: {}; {} queued while a server was idle, {} failed, {} in flight.",
                capitalize(rule.name()),
                got.join(", "),
                format_thousands(tally.misplaced),
                format_thousands(tally.failed),
                format_thousands(tally.open())
            )
        });
    format!("Requests per server.{}", halls.collect::<String>())
}
