//! One moment: the callers in a ring around the address of s3, with an arrow from each that still sends there.

use std::f64::consts::TAU;
use std::slice;

use leptos::prelude::*;

use super::{Run, circle, path, text};
use crate::discovery::params::CALLERS;
use crate::discovery::{Discovery, Tally, Way};
use hb_kit::controls::drag_handle::FIGURE_WIDTH;
use hb_kit::draw::hatching::hatch;
use hb_kit::draw::scale::ratio;
use hb_kit::draw::shape::svg;
use hb_kit::player::snapshot::current_snapshot;
use hb_sim::prose::format_thousands;
use hb_sim::{Micros, World};

const HEIGHT: f64 = 234.0;
const MIDDLE: f64 = HEIGHT / 2.0;
/// From the middle: where arrows end, where the callers are, and where their losses begin.
const TIP: f64 = 42.0;
const RING: f64 = 86.0;
const LOSSES: f64 = 93.0;
/// How long the largest loss is drawn; one of fewer requests than this is shorter.
const LONGEST: f64 = 23.0;
const LEAST: u64 = 10;
/// Where the words beside the ring begin.
const WORDS: f64 = 246.0;

/// The figure.
#[component]
pub fn Arrows(
    /// The run on the page.
    player: Run,
) -> impl IntoView {
    let now = current_snapshot(player);
    view! {
        <figure class="panel">
            <svg
                translate="no"
                class="drawing discovery"
                role="img"
                aria-label=move || now.with(|now| in_words(&now.world))
                viewBox=format!("0 0 {FIGURE_WIDTH} {HEIGHT}")
            >
                {move || now.with(|now| [ring, address, beside].map(|draw| draw(&now.world)).into_iter().flatten().collect_view())}
            </svg>
            <figcaption>
                "Each dot is a client. An arrow means it’s still sending to s3."
            </figcaption>
        </figure>
    }
}

/// The point so far from the middle, towards the caller at that place; the first is at the top.
fn point(place: f64, far: f64) -> (f64, f64) {
    let angle = TAU * place / ratio(CALLERS.cast_signed(), 1);
    (
        MIDDLE + far * libm::sin(angle),
        MIDDLE - far * libm::cos(angle),
    )
}

/// A line through these points, for a path.
fn through(points: &[(f64, f64)]) -> String {
    let points = points.iter().map(|(x, y)| format!("{x:.1} {y:.1} "));
    format!("M{}", points.collect::<String>())
}

fn is_there(world: &Discovery) -> bool {
    world.queue().now() < world.departure().stops
}

/// The callers, their arrows and their losses.
fn ring(world: &Discovery) -> Vec<AnyView> {
    let (departure, now) = (world.departure(), world.queue().now());
    let lost = |caller, by| Tally::among(departure, slice::from_ref(caller), by).lost();
    let all = departure
        .callers
        .iter()
        .map(|caller| lost(caller, Micros::END));
    let most = all.fold(LEAST, u64::max).cast_signed();
    let [mut arrows, mut senders, mut others, mut losses] = [const { String::new() }; 4];
    for (caller, place) in departure.callers.iter().zip((0_u32..).map(f64::from)) {
        let dot = circle(point(place, RING), 3.5);
        if now < caller.quits {
            let (tip, wing) = (point(place, TIP), |by| point(place + by, TIP + 5.0));
            arrows.push_str(&through(&[point(place, RING), tip]));
            arrows.push_str(&through(&[wing(-0.33), tip, wing(0.33)]));
            senders.push_str(&dot);
        } else {
            others.push_str(&dot);
        }
        let length = LONGEST * ratio(lost(caller, now).cast_signed(), most);
        losses.push_str(&through(&[
            point(place, LOSSES),
            point(place, LOSSES + length),
        ]));
    }
    let class = if is_there(world) {
        "discovery-arrows"
    } else {
        "discovery-lost"
    };
    vec![
        path(class, arrows),
        path("discovery-sender", senders),
        path("discovery-other", others),
        path("discovery-losses", losses),
    ]
}

/// s3, or the place where it was.
fn address(world: &Discovery) -> Vec<AnyView> {
    let (left, top) = (MIDDLE - 31.0, MIDDLE - 19.0);
    let outline = format!("M{left} {top}h62v38h-62z");
    let mut parts = match is_there(world) {
        true => vec![path("discovery-there", outline)],
        false => vec![
            path("discovery-gone", outline),
            svg! { <path class="discovery-hatch" transform={format!("translate({left} {top})")} d={hatch(62.0, 38.0)} /> }.into_any(),
        ],
    };
    parts.push(text(
        "discovery-name discovery-middle",
        (MIDDLE, MIDDLE - 3.0),
        "s3".to_owned(),
    ));
    parts.push(text(
        "discovery-middle",
        (MIDDLE, MIDDLE + 12.0),
        state(world).to_owned(),
    ));
    parts
}

fn state(world: &Discovery) -> &'static str {
    match world.departure().params.way {
        _ if is_there(world) => "serving",
        Way::Hangs => "hung",
        _ => "stopped",
    }
}

fn listing(world: &Discovery) -> &'static str {
    match world.queue().now() < world.departure().unlisted {
        true => "still lists s3",
        false => "has removed s3",
    }
}

/// What the registry says, and what the signs mean, with their numbers.
fn beside(world: &Discovery) -> Vec<AnyView> {
    let senders = world.senders();
    let pairs = [
        (28.0, "Registry".to_owned(), listing(world)),
        (84.0, format!("{senders} of {CALLERS}"), "still send to s3"),
        (
            140.0,
            format!("{} of {CALLERS}", CALLERS - senders),
            "send elsewhere",
        ),
        (
            196.0,
            format!("{} lost", format_thousands(world.tally().lost())),
            "1 bar per client",
        ),
    ];
    let mut parts = vec![
        path("discovery-sender", circle((WORDS + 4.0, 79.0), 3.5)),
        path("discovery-other", circle((WORDS + 4.0, 135.0), 3.5)),
        path("discovery-losses", format!("M{} 184v14", WORDS + 4.0)),
    ];
    for (y, bold, plain) in pairs {
        parts.push(text("discovery-count", (WORDS + 14.0, y), bold));
        parts.push(text("", (WORDS + 14.0, y + 16.0), plain.to_owned()));
    }
    parts
}

/// The picture for those who cannot see it.
fn in_words(world: &Discovery) -> String {
    format!(
        "s3 is {}, and the registry {}. Clients still sending to s3: {} of {CALLERS}. Lost requests: {}.",
        state(world),
        listing(world),
        world.senders(),
        world.tally().lost()
    )
}
