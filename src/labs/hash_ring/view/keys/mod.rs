//! Shows twelve keys on the ring and under `hash mod n`. Clicking a node fails it, revealing how
//! many keys move.

mod layout;

use leptos::prelude::*;

use super::geometry::{self, CENTER, Segment};
use super::snapshot::{RingSnapshot, clicked_node, color_index};
use crate::hash_ring::tracked_keys::{Ownership, TrackedKey};
use crate::hash_ring::{Params, TrackedKeys};
use hb_kit::draw::drawing::{format_coord, push_command};
use hb_kit::draw::shape::{Shape, svg};
use hb_kit::player::playback::Playback;
use hb_kit::reactive::memo::scoped_memo;
use hb_kit::reactive::shared::Shared;
use hb_sim::ActionTarget;
use hb_theory::hashing::Node;
use layout::{Bucket, HEADER_HEIGHT, KEY_ORBIT_RADIUS, KEY_RADIUS};

/// The radius and width of the ring's band.
const BAND_RADIUS: f64 = 52.0;
const BAND_WIDTH: f64 = 20.0;
/// Translates the ring from [`CENTER`] to its position in the figure.
const RING_TRANSFORM: &str = "translate(-92 -68)";
/// The radius at which moved ranges are marked, just outside the band.
const MOVED_RADIUS: f64 = BAND_RADIUS + BAND_WIDTH / 2.0 + 1.5;
/// With more segments than this, gaps and labels are omitted.
const MAX_LABELED_SEGMENTS: usize = 60;
/// The minimum segment length that fits a label, and half the gap between segments, both in turns.
const MIN_LABEL_TURNS: f64 = 0.055;
const HALF_GAP: f64 = 0.003;
/// The minimum bucket width that fits a word of four wide letters.
const MIN_WIDTH_FOR_TEXT: f64 = 30.0;

/// The twelve-key figure.
#[component]
pub fn KeysFigure(playback: Playback, snapshot: Memo<Shared<RingSnapshot>>) -> impl IntoView {
    let tracked = Memo::new(move |_| {
        snapshot.with(|snapshot| TrackedKeys::new(snapshot.before.as_deref(), &snapshot.ring))
    });
    let buckets = Memo::new(move |_| {
        snapshot.with(|snapshot| {
            let changed = snapshot.event.as_ref().map_or(0, |event| event.node);
            tracked.with(|tracked| layout::buckets(snapshot.ring.nodes(), changed, tracked))
        })
    });
    let ids =
        move || buckets.with(|all| all.iter().map(|bucket| bucket.node.id).collect::<Vec<_>>());
    let modulo = move || format!("hash mod {}", tracked.with(|tracked| tracked.serving));
    let moved = move |select: fn((usize, usize)) -> usize| {
        move || tracked.with(|tracked| select(tracked.moved()).to_string())
    };
    let count = move || match tracked.with(|tracked| tracked.serving) {
        1 => "1 node up".to_owned(),
        count => format!("{count} nodes up"),
    };
    let down = move || snapshot.with(|snapshot| down_label(snapshot.ring.nodes()));
    // Animate keys only within a run. Changing parameters starts a new run, where keys have no
    // previous position.
    let same_run = Memo::new(move |previous: Option<&(Params, bool)>| {
        let params = snapshot.with(|snapshot| snapshot.params);
        (
            params,
            previous.is_some_and(|previous| previous.0 == params),
        )
    });
    let on_arc_click = move |event: leptos::ev::MouseEvent| {
        if let Some(node) = snapshot.with_untracked(|snapshot| snapshot.node(clicked_node(&event)?))
        {
            toggle_node(playback, node);
        }
    };
    let label = move || tracked.with(describe_figure);
    view! {
        <figure class="panel">
            <svg translate="no" class="keys" role="group" aria-label=label viewBox="0 0 360 226">
                <text class="keys-scheme" x="88" y="16" text-anchor="middle">"hash ring"</text>
                <text class="keys-scheme" x="271" y="16" text-anchor="middle">{modulo}</text>
                <g aria-hidden="true" transform=RING_TRANSFORM on:click=on_arc_click>
                    {move || snapshot.with(|snapshot| band(snapshot))}
                    {move || tracked.with(ring_keys)}
                    <text x=CENTER y=CENTER text-anchor="middle">{count}</text>
                    <text class="ring-name ring-name-failed" x=CENTER y=CENTER + 17.0 text-anchor="middle">{down}</text>
                </g>
                <For each=ids key=|id| *id let:id>
                    <NodeBucket playback tracked buckets id />
                </For>
                <g aria-hidden="true" class:keys-animated=move || same_run.get().1>{bucket_keys(tracked, buckets)}</g>
                <text class="keys-moved" x="88" y="219" text-anchor="middle">
                    <tspan class="keys-count">{moved(|moved| moved.0)}</tspan>
                    " of 12 keys moved"
                </text>
                <text class="keys-moved" x="271" y="219" text-anchor="middle">
                    <tspan class="keys-count">{moved(|moved| moved.1)}</tspan>
                    " of 12 keys moved"
                </text>
            </svg>
            <figcaption>
                "Select a node to fail it, and again to recover it. Filled keys had to move. "
                "On the ring, a key belongs to the node that owns its arc. With modulo, it belongs to the node "
                "at index hash mod N."
            </figcaption>
        </figure>
    }
}

/// Returns a label for the failed nodes, which have no segment left to be labeled in.
fn down_label(nodes: &[Node]) -> String {
    let down: Vec<&Node> = nodes.iter().filter(|node| !node.up).collect();
    match down[..] {
        [] => String::new(),
        [node] => format!("n{} down", node.id),
        _ => format!("{} down", down.len()),
    }
}

/// Returns the letters that label the keys.
fn letters() -> impl Iterator<Item = char> {
    'a'..='l'
}

/// Draws the ring, coloring each segment by the node that serves it.
fn band(snapshot: &RingSnapshot) -> AnyView {
    let segments = geometry::served_segments(&snapshot.ring);
    let show_labels = segments.len() <= MAX_LABELED_SEGMENTS;
    let gap = if show_labels { HALF_GAP } else { 0.0 };
    let nodes = snapshot.ring.nodes().iter().copied();
    let arcs = nodes.clone().filter_map(|node| {
        let owned = segments.iter().filter(|segment| segment.node == node.id);
        let dashes = geometry::dash_array(owned.map(|owned| (owned.from + gap, owned.to - gap)))?;
        let class = format!("keys-arc {}", color_classes(node.id));
        Some(arc(class, BAND_RADIUS, dashes).with("data-node", node.id))
    });
    let labels = nodes
        .filter(|_| show_labels)
        .filter_map(|node| segment_label(&segments, node.id));
    let moved = snapshot.before.as_deref().and_then(|before| {
        let moved = geometry::moved_segments(before, &snapshot.ring);
        let dashes = geometry::dash_array(moved.iter().map(|moved| (moved.from, moved.to)))?;
        Some(arc("keys-change".to_owned(), MOVED_RADIUS, dashes))
    });
    view! {
        {arcs.collect_view()}
        {labels.collect_view()}
        {moved}
    }
    .into_any()
}

/// Draws a dashed circle whose dash pattern starts at the top.
fn arc(class: String, radius: f64, dashes: String) -> Shape {
    svg! {
        <circle
            class=class
            cx=CENTER
            cy=CENTER
            r=radius
            transform="rotate(-90 180 180)"
            pathLength={geometry::STEPS}
            stroke-dasharray=dashes
        />
    }
}

/// Labels a node's longest segment, if there is room.
fn segment_label(segments: &[Segment], node: u16) -> Option<impl IntoView + use<>> {
    let length = |segment: &&Segment| segment.to - segment.from;
    let owned = segments.iter().filter(|segment| segment.node == node);
    let longest = owned.max_by(|a, b| length(a).total_cmp(&length(b)))?;
    if length(&longest) < MIN_LABEL_TURNS {
        return None;
    }
    let (x, y) = geometry::polar_to_xy(f64::midpoint(longest.from, longest.to), BAND_RADIUS);
    Some(svg! {
        <text class="keys-name" x={format_coord(x)} y={format_coord(y + 4.5)} text-anchor="middle">
            {format!("n{node}")}
        </text>
    })
}

/// Draws the keys around the ring, each with a line to its hash.
fn ring_keys(tracked: &TrackedKeys) -> AnyView {
    let keys = tracked
        .keys
        .iter()
        .zip(letters())
        .zip(layout::ring_key_positions(tracked));
    let keys = keys.map(|((key, letter), at)| {
        let (x, y) = geometry::polar_to_xy(at, KEY_ORBIT_RADIUS);
        let (to_x, to_y) = geometry::polar_to_xy(geometry::hash_to_turns(key.hash), BAND_RADIUS + BAND_WIDTH / 2.0);
        let mut line = String::new();
        push_command(&mut line, 'M', &[to_x, to_y]);
        push_command(&mut line, 'L', &[x, y]);
        let class = key_class(key.on_ring);
        svg! {
            <path class="keys-line" d=line />
            <g class=class transform={format!("translate({} {})", format_coord(x), format_coord(y))}>{chip(letter)}</g>
        }
    });
    keys.collect_view().into_any()
}

/// Draws the keys in their buckets. Each key keeps its DOM element so that its movement animates.
fn bucket_keys(tracked: Memo<TrackedKeys>, buckets: Memo<Vec<Bucket>>) -> impl IntoView {
    let positions = Memo::new(move |_| {
        tracked
            .with(|tracked| buckets.with(|buckets| layout::bucket_key_positions(buckets, tracked)))
    });
    let keys = letters().enumerate().map(|(index, letter)| {
        let class = move || {
            let ownership =
                tracked.with(|tracked| tracked.keys.get(index).map(|key| key.by_modulo));
            ownership.map_or("keys-key", key_class)
        };
        let position = move || {
            let position = positions.with(|positions| positions.get(index).copied());
            let (x, y) = position.unwrap_or_default();
            format!("translate({}px, {}px)", format_coord(x), format_coord(y))
        };
        view! { <g class=class style:transform=position>{chip(letter)}</g> }
    });
    keys.collect_view()
}

fn key_class(ownership: Ownership) -> &'static str {
    if ownership.moved() {
        "keys-key has-moved"
    } else {
        "keys-key"
    }
}

/// Draws a key centered on the origin.
fn chip(letter: char) -> impl IntoView {
    svg! {
        <circle r=KEY_RADIUS />
        <text y="4.5" text-anchor="middle">{letter.to_string()}</text>
    }
}

/// A node's bucket. The element persists as long as the node exists because it may have focus.
#[component]
fn NodeBucket(
    playback: Playback,
    tracked: Memo<TrackedKeys>,
    buckets: Memo<Vec<Bucket>>,
    id: u16,
) -> impl IntoView {
    let bucket = Memo::new(move |_| {
        let found = scoped_memo(buckets).with(|all| {
            all.iter()
                .find(|candidate| candidate.node.id == id)
                .copied()
        });
        // A bucket that is about to be removed no longer has a position.
        found.unwrap_or(Bucket {
            node: Node::new(id),
            x: 0.0,
            y: 0.0,
            width: 0.0,
            height: 0.0,
        })
    });
    let toggle = move || toggle_node(playback, bucket.get_untracked().node);
    let on_keydown = move |event: leptos::ev::KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            // Otherwise, the space bar would also start playback.
            event.stop_propagation();
            toggle();
        }
    };
    view! {
        <g
            class=format!("keys-node {}", color_classes(id))
            data-up=move || bucket.with(|bucket| bucket.node.up.to_string())
            data-node=id
            role="button"
            tabindex="0"
            aria-label=move || bucket.with(|bucket| scoped_memo(tracked).with(|tracked| describe_node(bucket.node, tracked)))
            on:click=move |_| toggle()
            on:keydown=on_keydown
        >
            {move || bucket.with(bucket_shape)}
        </g>
    }
}

/// Draws a bucket with its name at the top and its click action at the bottom.
fn bucket_shape(bucket: &Bucket) -> AnyView {
    let Bucket {
        node,
        x,
        y,
        width,
        height,
    } = *bucket;
    let center_x = x + width / 2.0;
    let cross = (!node.up).then(|| {
        let d = format!(
            "M{} {}l12 12m0 -12l-12 12",
            format_coord(center_x - 6.0),
            format_coord(y + HEADER_HEIGHT + 12.0)
        );
        svg! { <path class="keys-cross" d=d /> }
    });
    let action_label = match (node.up, width >= MIN_WIDTH_FOR_TEXT) {
        (true, _) => "fail",
        (false, true) => "heal",
        (false, false) => "+",
    };
    let (x, label_y, action_y) = (
        format_coord(x),
        format_coord(y + 15.0),
        format_coord(y + height - 4.0),
    );
    let (y, width, height, center_x) = (
        format_coord(y),
        format_coord(width),
        format_coord(height),
        format_coord(center_x),
    );
    svg! {
        <rect class="keys-box" x={x.clone()} y={y.clone()} width={width.clone()} height=height rx="5" />
        <rect class="keys-head" x=x y=y width=width height=HEADER_HEIGHT rx="5" />
        <text class="keys-name" x={center_x.clone()} y=label_y text-anchor="middle">{format!("n{}", node.id)}</text>
        {cross}
        <text class="keys-action" x=center_x y=action_y text-anchor="middle">{action_label}</text>
    }
    .into_any()
}

/// Fails a live node or recovers a failed one.
fn toggle_node(playback: Playback, node: Node) {
    let kind = if node.up { "fail" } else { "recover" };
    if let Some(kind) = playback.lab.action(kind) {
        playback.act(kind, ActionTarget::Node(node.id), 0);
    }
}

/// Returns the figure's accessible description.
fn describe_figure(tracked: &TrackedKeys) -> String {
    let (on_ring, by_modulo) = tracked.moved();
    format!(
        "Twelve keys on {} nodes: {on_ring} moved on the ring, {by_modulo} with hash mod {0}",
        tracked.serving
    )
}

/// Returns a node's accessible label: its keys under both schemes and its click action.
fn describe_node(node: Node, tracked: &TrackedKeys) -> String {
    if !node.up {
        return format!("n{} is down; select to recover it", node.id);
    }
    let keys = |ownership: fn(&TrackedKey) -> Ownership| {
        let all = tracked.keys.iter().zip(letters());
        let owned = all.filter(|(key, _)| ownership(key).after == Some(node.id));
        let owned: Vec<String> = owned.map(|(_, letter)| letter.to_string()).collect();
        match owned.as_slice() {
            [] => "no keys".to_owned(),
            owned => owned.join(", "),
        }
    };
    format!(
        "n{} owns {} on the ring and {} with hash mod {}; select to fail it",
        node.id,
        keys(|key| key.on_ring),
        keys(|key| key.by_modulo),
        tracked.serving
    )
}

/// Returns the CSS classes for a node's color.
fn color_classes(node: u16) -> String {
    let repeat_class = if color_index(node) == node {
        ""
    } else {
        " is-repeated"
    };
    format!("ring-{}{repeat_class}", color_index(node))
}

#[cfg(test)]
mod tests {
    use super::*;
    use hb_theory::hashing::Ring;

    #[test]
    fn down_label_names_one_node_and_counts_several() {
        let down_from = |first| {
            down_label(&[1, 2, 3].map(|id| Node {
                up: id < first,
                ..Node::new(id)
            }))
        };
        assert_eq!([4, 3, 2].map(down_from), ["", "n3 down", "2 down"]);
    }

    #[test]
    fn node_description_lists_keys_and_action() {
        let nodes: Vec<Node> = (1..=5).map(Node::new).collect();
        let healthy = Ring::new(&nodes, 3, 1_645);
        let mut failed = healthy.clone();
        failed.set_up(3, false);
        let tracked = TrackedKeys::new(Some(&healthy), &failed);
        assert_eq!(
            describe_node(Node::new(5), &tracked),
            "n5 owns h, j, k on the ring and c with hash mod 4; select to fail it"
        );
        let failed_node = Node {
            up: false,
            ..Node::new(3)
        };
        assert_eq!(
            describe_node(failed_node, &tracked),
            "n3 is down; select to recover it"
        );
        assert_eq!(
            describe_figure(&tracked),
            "Twelve keys on 4 nodes: 2 moved on the ring, 9 with hash mod 4"
        );
    }
}
