//! The ring diagram: arc ownership, key positions, and the last change.

use std::f64::consts::TAU;

use leptos::prelude::*;

use super::geometry::{self, CENTER, Segment};
use super::snapshot::{RingSnapshot, clicked_node, color_cycle, color_index};
use crate::hash_ring::format_thousands;
use crate::hash_ring::params::scheme_name;
use hb_kit::draw::drawing::format_coord;
use hb_kit::draw::shape::svg;
use hb_kit::layout::figure::FullLabOnly;
use hb_kit::player::playback::Playback;
use hb_kit::reactive::shared::Shared;
use hb_sim::ActionTarget;
use hb_theory::hashing::{Node, NodeFilter, Placer, Popularity};

const BAND_RADIUS: f64 = 136.0;
const FAILED_RADIUS: f64 = 151.0;
const MOVED_RADIUS: f64 = 156.0;
const LABEL_RADIUS: f64 = 169.0;
/// The outer and inner radii of key ticks. Ticks are short and sit inside the band, or are longer
/// and replace the band if there is none.
const TICK_RADII: (f64, f64) = (120.0, 106.0);
const TICK_RADII_WITHOUT_BAND: (f64, f64) = (150.0, 118.0);
/// The tick widths for ordinary keys and for keys that just moved.
const TICK_WIDTH: f64 = 1.5;
const MOVED_TICK_WIDTH: f64 = 2.5;
/// The radius of the lookup path from a key to its node.
const LOOKUP_RADIUS: f64 = 94.0;
/// The minimum distance between replica badges, in turns.
const MIN_BADGE_SPACING: f64 = 0.035;

/// The ring, drawn as a square SVG.
#[component]
pub fn RingDiagram(
    playback: Playback,
    snapshot: Memo<Shared<RingSnapshot>>,
    key: RwSignal<u32>,
) -> impl IntoView {
    let label = move || snapshot.with(|snapshot| describe_ring(snapshot));
    let highlighted =
        Memo::new(move |_| snapshot.with(|snapshot| highlighted_node(playback, snapshot)));
    let on_click = move |event: leptos::ev::MouseEvent| {
        if let Some(id) = clicked_node(&event) {
            playback.toggle_selection(ActionTarget::Node(id));
        }
    };
    let has_highlight = move || highlighted.get() != 0;
    view! {
        <svg translate="no"
            class="hash-ring"
            class:has-highlight=has_highlight
            role="img"
            aria-label=label
            viewBox="0 0 360 360"
            on:click=on_click
        >
            <circle class="ring-base" cx=CENTER cy=CENTER r=BAND_RADIUS />
            <g>{move || snapshot.with(|snapshot| band(snapshot, highlighted.get()))}</g>
            <g>{move || snapshot.with(|snapshot| key_ticks(snapshot, highlighted.get()))}</g>
            <g>{move || snapshot.with(|snapshot| moved_overlay(snapshot))}</g>
            <FullLabOnly><g>{move || snapshot.with(|snapshot| lookup_path(snapshot, key.get()))}</g></FullLabOnly>
            <g>{move || snapshot.with(|snapshot| center_text(snapshot))}</g>
        </svg>
    }
}

/// Draws the arcs, using one dashed circle per node.
fn band(snapshot: &RingSnapshot, highlighted: u16) -> AnyView {
    if !geometry::has_arcs(snapshot.params.scheme) {
        return ().into_any();
    }
    let segments = geometry::served_segments(&snapshot.ring);
    let down = geometry::failed_segments(&snapshot.ring);
    let paths = snapshot.ring.nodes().iter().map(|node| {
        let owned = segments.iter().filter(|segment| segment.node == node.id);
        let band = Track {
            class: "ring-arc",
            radius: BAND_RADIUS,
            width: None,
        };
        node_circle(
            highlighted,
            node.id,
            band,
            geometry::dash_array(owned.map(endpoints)),
        )
    });
    view! {
        {paths.collect_view()}
        {segment_overlay("ring-failed", FAILED_RADIUS, &down)}
        {geometry::labels(&snapshot.ring).into_iter().map(node_label).collect_view()}
    }
    .into_any()
}

/// Draws the first keys, using one dashed circle per node. Keys that just moved are emphasized.
fn key_ticks(snapshot: &RingSnapshot, highlighted: u16) -> impl IntoView + use<> {
    let markers =
        geometry::key_markers(&snapshot.params, snapshot.before.as_deref(), &snapshot.ring);
    let (outer, inner) = if geometry::has_arcs(snapshot.params.scheme) {
        TICK_RADII
    } else {
        TICK_RADII_WITHOUT_BAND
    };
    let unmoved_class = match markers.iter().any(|marker| marker.moved) {
        true => "ring-keys ring-keys-unmoved",
        false => "ring-keys",
    };
    let paths = snapshot.ring.nodes().iter().map(|node| {
        let ticks = |moved: bool| {
            let (inner, class, tick_width) = match moved {
                false => (inner, unmoved_class, TICK_WIDTH),
                true => (inner - 8.0, "ring-keys ring-keys-moved", MOVED_TICK_WIDTH),
            };
            let track = Track::between(class, outer, inner);
            let half = tick_width / 2.0 / (track.radius * TAU);
            let owned = markers
                .iter()
                .filter(|marker| marker.node == node.id && marker.moved == moved);
            let dashes =
                geometry::dash_array(owned.map(|marker| (marker.at - half, marker.at + half)));
            node_circle(highlighted, node.id, track, dashes)
        };
        view! { {ticks(false)} {ticks(true)} }
    });
    paths.collect_view()
}

/// A circle drawn as dashes.
struct Track {
    class: &'static str,
    radius: f64,
    /// The stroke width, or `None` to use the stylesheet's.
    width: Option<f64>,
}

impl Track {
    fn between(class: &'static str, outer: f64, inner: f64) -> Self {
        Self {
            class,
            radius: f64::midpoint(outer, inner),
            width: Some(outer - inner),
        }
    }
}

fn endpoints(segment: &Segment) -> (f64, f64) {
    (segment.from, segment.to)
}

/// An SVG circle starts at three o'clock, but the ring starts at the top.
const START_AT_TOP: &str = "rotate(-90 180 180)";

/// Draws a dashed circle in a node's color, with its name as a tooltip. Clicking it selects the
/// node.
fn node_circle(highlighted: u16, id: u16, track: Track, dashes: Option<String>) -> AnyView {
    if dashes.is_none() {
        return ().into_any();
    }
    let highlight_class = if highlighted == id { " lit" } else { "" };
    let classes = format!(
        "{} ring-{} ring-round-{}{highlight_class}",
        track.class,
        color_index(id),
        color_cycle(id)
    );
    svg! {
        <circle
            class=classes
            data-node=id
            cx=CENTER
            cy=CENTER
            r={track.radius}
            transform=START_AT_TOP
            pathLength={geometry::STEPS}
            stroke-width={track.width}
            stroke-dasharray=dashes
        >
            <title>{format!("n{id}")}</title>
        </circle>
    }
    .into_any()
}

/// Draws segments without tying them to a node.
fn segment_overlay(
    class: &'static str,
    radius: f64,
    segments: &[Segment],
) -> Option<impl IntoView + use<>> {
    geometry::dash_array(segments.iter().map(endpoints)).map(|dashes| {
        svg! {
            <circle
                class=class
                cx=CENTER
                cy=CENTER
                r=radius
                transform=START_AT_TOP
                pathLength={geometry::STEPS}
                stroke-dasharray=dashes
            />
        }
    })
}

/// Returns the node to highlight: the selected node, or else the node that just gained arcs.
/// Returns 0 for none.
fn highlighted_node(playback: Playback, snapshot: &RingSnapshot) -> u16 {
    let selected = playback.selection.get().node();
    let gaining = snapshot
        .gaining_node()
        .filter(|_| geometry::has_arcs(snapshot.params.scheme));
    if selected > 0 {
        selected
    } else {
        gaining.unwrap_or(0)
    }
}

fn node_label((at, node): (f64, Node)) -> impl IntoView {
    let (class, text) = match node.up {
        true => ("ring-name", format!("n{}", node.id)),
        false => ("ring-name ring-name-failed", format!("✗n{}", node.id)),
    };
    let (x, y) = geometry::polar_to_xy(at, LABEL_RADIUS);
    let half = text.chars().count() as f64 * 3.8;
    let x = x.clamp(half, 2.0 * CENTER - half);
    svg! { <text class=class x={format_coord(x)} y={format_coord(y)} dy="4" text-anchor="middle">{text}</text> }
}

/// Draws the segments that changed owner.
fn moved_overlay(snapshot: &RingSnapshot) -> Option<impl IntoView + use<>> {
    let before = snapshot.before.as_deref()?;
    if !geometry::has_arcs(snapshot.params.scheme) {
        return None;
    }
    let moved = geometry::moved_segments(before, &snapshot.ring);
    segment_overlay("ring-moved", MOVED_RADIUS, &moved)
}

/// Draws a key and its clockwise path to the nodes that store it.
fn lookup_path(snapshot: &RingSnapshot, key: u32) -> Option<impl IntoView + use<>> {
    if !geometry::has_arcs(snapshot.params.scheme) {
        return None;
    }
    let hash = snapshot.ring.hash(u64::from(key));
    let at = geometry::hash_to_turns(hash);
    let replicas = geometry::successors(&snapshot.ring, hash, snapshot.params.replicas);
    let last = replicas.last()?.0;
    let segment = Segment {
        from: at,
        to: if last < at { last + 1.0 } else { last },
        node: 0,
    };
    let (x, y) = geometry::polar_to_xy(at, LOOKUP_RADIUS);
    let (x, y) = (format_coord(x), format_coord(y));
    let (to_x, to_y) = geometry::polar_to_xy(at, BAND_RADIUS);
    let mut last = segment.from - MIN_BADGE_SPACING;
    let badges = (1..).zip(&replicas).map(|(number, (at, id))| {
        // Spread out the badges of nearby points so that they stay legible.
        let unrolled = if *at < segment.from { at + 1.0 } else { *at };
        last = unrolled.max(last + MIN_BADGE_SPACING);
        let (x, y) = geometry::polar_to_xy(last, LOOKUP_RADIUS);
        let (x, y) = (format_coord(x), format_coord(y));
        svg! {
            <g class={format!("ring-replica ring-{}", color_index(*id))}>
                <circle cx={x.clone()} cy={y.clone()} r="8" />
                <text x=x y=y dy="4" text-anchor="middle">{number}</text>
            </g>
        }
    });
    let badges = badges.collect_view();
    Some(svg! {
        <path class="ring-lookup" d={geometry::arc_path(&segment, LOOKUP_RADIUS)} />
        <line class="ring-key" x1={x.clone()} y1={y.clone()} x2={format_coord(to_x)} y2={format_coord(to_y)} />
        <circle class="ring-key-mark" cx=x cy=y r="4" />
        {badges}
    })
}

/// Draws the node count and moved share in the center of the ring.
fn center_text(snapshot: &RingSnapshot) -> impl IntoView + use<> {
    let count = status_label(snapshot.ring.nodes());
    let points = if geometry::has_arcs(snapshot.params.scheme) {
        format!(
            "{} points",
            format_thousands(snapshot.ring.points().len() as u64)
        )
    } else {
        scheme_name(snapshot.params.scheme).to_owned()
    };
    let effect = snapshot.event.as_ref().and_then(|event| event.effect);
    let moved = effect.map(|effect| {
        svg! { <text class="ring-share" x=CENTER y={CENTER + 26.0} text-anchor="middle">{format!("{} moved", effect.moved)}</text> }
    });
    svg! {
        <text class="ring-count" x=CENTER y={CENTER - 14.0} text-anchor="middle">{count}</text>
        <text class="ring-points" x=CENTER y={CENTER + 4.0} text-anchor="middle">{points}</text>
        {moved}
    }
}

/// Summarizes node status. Up to two failed nodes are named here because, with many points, their
/// segments are too short to label.
fn status_label(nodes: &[Node]) -> String {
    let serving = nodes.iter().filter(|node| node.is_serving()).count();
    let down: Vec<&Node> = nodes.iter().filter(|node| !node.up).collect();
    match (serving, down.as_slice()) {
        (0, _) => "none serving".to_owned(),
        (_, [first]) => format!("n{} is down", first.id),
        (_, [first, second]) => format!("n{}, n{} are down", first.id, second.id),
        _ if serving == nodes.len() => format_node_count(serving),
        _ => format!("{serving} of {} serving", nodes.len()),
    }
}

fn format_node_count(count: usize) -> String {
    match count {
        1 => "1 node".to_owned(),
        count => format!("{count} nodes"),
    }
}

/// Returns the diagram's accessible description.
fn describe_ring(snapshot: &RingSnapshot) -> String {
    let nodes = format_node_count(snapshot.ring.nodes().len());
    let scheme = scheme_name(snapshot.params.scheme);
    let narration = snapshot.describe().unwrap_or_default();
    format!("Hash space with {nodes} (scheme: {scheme}). {narration}")
}

/// Describes which nodes store a key.
pub fn describe_key(snapshot: &RingSnapshot, key: u32) -> String {
    let params = &snapshot.params;
    let hash = snapshot.ring.hash(u64::from(key));
    let prefix = format!(
        "Key {key} hashes to position {:.3}",
        geometry::hash_to_turns(hash)
    );
    if !geometry::has_arcs(params.scheme) {
        let owner = key_owner(snapshot, key);
        return match owner {
            Some(owner) => format!("{prefix}; n{owner} serves it."),
            None => format!("{prefix}; no node serves it."),
        };
    }
    let replicas = snapshot.ring.owners(hash, params.replicas, NodeFilter::All);
    let down = |id: &u16| snapshot.node(*id).is_some_and(|node| !node.up);
    let names = replicas.iter().map(|id| {
        let failed = if down(id) { " (failed)" } else { "" };
        format!("n{id}{failed}")
    });
    let names: Vec<String> = names.collect();
    match names.as_slice() {
        [] => format!("{prefix}; there is no node to store it."),
        [only] => format!("{prefix}; the next node clockwise, {only}, stores it."),
        [first, unmoved_class @ ..] => {
            format!(
                "{prefix}; the next node clockwise, {first}, stores it, with replicas on {}.",
                unmoved_class.join(", ")
            )
        }
    }
}

/// Returns a key's owner under the run's scheme. With bounded loads, the owner depends on the
/// preceding keys, so those are placed too.
fn key_owner(snapshot: &RingSnapshot, key: u32) -> Option<u16> {
    let index = usize::try_from(key).ok()?;
    let keys = key.checked_add(1)?;
    let placing = Placer::new(
        snapshot.params.scheme,
        &snapshot.ring,
        keys,
        Popularity::Uniform,
    );
    placing.finish().owner(index)
}
