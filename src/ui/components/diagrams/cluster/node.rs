//! A node in the cluster diagram: its box and its labels.
//!
//! They are separate layers because messages pass between them: over the labels, but under the box,
//! which must remain tappable.

use leptos::prelude::*;

use super::descriptions;
use super::indicators::{self, NodeIndicators};
use super::layout::{ClusterLayout, NodeBox};
use super::node_diagram::SceneSignals;
use crate::draw::shape::svg;
use crate::player::playback::Playback;
use hb_sim::protocol::{ClusterView, NodeId, NodeView, Status};
use hb_sim::{ActionTarget, Micros};

/// The number of distinct node colors.
const COLOR_COUNT: u16 = 6;

/// Returns a node's color index, starting at 1.
pub fn color_index(node: NodeId) -> u16 {
    node.saturating_sub(1) % COLOR_COUNT + 1
}

/// A node's box, which is also the button that selects the node.
#[component]
pub fn NodeButton(
    /// The playback state.
    playback: Playback,
    /// The data to display.
    signals: SceneSignals,
    /// The positions of all nodes.
    layout: Memo<ClusterLayout>,
    /// The node's ID.
    node: NodeId,
) -> impl IntoView {
    let view = Memo::new(move |_| signals.scene.with(|scene| node_view(scene, node)));
    let node_box = Memo::new(move |_| layout.with(|layout| layout.node_box(node)));
    let just_restarted = Memo::new(move |_| {
        let at = playback.at();
        let highlight_duration = playback.highlight_duration();
        let restarted = |(id, restarted_at): &(NodeId, Micros)| {
            *id == node && *restarted_at <= at && at.minus(*restarted_at) < highlight_duration
        };
        signals.restarts.with(|restarts| restarts.iter().any(restarted))
    });
    let is_active = Memo::new(move |_| signals.scene.with(|scene| scene.active_node == Some(node)));

    let target = ActionTarget::Node(node);
    let is_selected = move || playback.selection.get() == target;
    let class = move || {
        let highlights = Highlights {
            is_active: is_active.get(),
            just_restarted: just_restarted.get(),
            is_selected: is_selected(),
        };
        view.with(|view| node_class(view, highlights))
    };
    let name = move || view.with(|view| view.name.clone());

    view! {
        <g
            class=class
            transform=move || translate(node_box.get())
            tabindex="0"
            role="button"
            data-node=node
            aria-label=move || view.with(descriptions::describe_node)
            aria-pressed=move || is_selected().to_string()
            on:click=move |_| playback.toggle_selection(target)
            on:keydown=move |event| playback.select_on_key(target, &event)
        >
            {move || box_shapes(node_box.get())}
            <NodeIndicators playback scene=signals.scene node_box node />
            <text class="node-name" text-anchor="middle" y="5">
                {name}
            </text>
        </g>
    }
}

/// A node's labels, and a border around it while it is isolated.
///
/// The role goes above the box, and the state and clock below. Nodes in the top row show their
/// state above as well. If there is no state, the role takes its line.
#[component]
pub fn NodeLabels(
    /// The data to display.
    signals: SceneSignals,
    /// The positions of all nodes.
    layout: Memo<ClusterLayout>,
    /// The node's ID.
    node: NodeId,
) -> impl IntoView {
    let node_box = Memo::new(move |_| layout.with(|layout| layout.node_box(node)));
    let labels = Memo::new(move |_| signals.scene.with(|scene| Labels::for_node(scene, node)));
    let line = move |line: fn(&Labels) -> &str| {
        move || {
            labels.with(|labels| descriptions::abbreviate(line(labels), node_box.get().max_chars))
        }
    };

    let line_y = move |offset: LineOffset| move || offset.y(node_box.get());
    let state_y = line_y(STATE_LINE);
    // Without a state, the role takes the state's line. Above the box, it could be mistaken for a
    // neighbor's label.
    let has_state = Memo::new(move |_| labels.with(|labels| !labels.state.is_empty()));
    let role_y = move || if has_state.get() { ROLE_LINE.y(node_box.get()) } else { state_y() };

    let data_down = move || labels.with(|labels| labels.is_down.then_some("true"));
    let isolation_border =
        move || labels.with(|labels| labels.is_isolated).then(|| rect(node_box.get(), "cut", 8.0));

    view! {
        <g class=format!("lane-{}", color_index(node)) transform=move || translate(node_box.get())>
            {isolation_border}
            <text class="node-role" text-anchor="middle" y=role_y>
                {line(|labels| &labels.role)}
            </text>
            <text class="node-state" data-down=data_down text-anchor="middle" y=state_y>
                {line(|labels| &labels.state)}
            </text>
            <text class="node-clock" text-anchor="middle" y=line_y(FOOTER_LINE)>
                {line(|labels| &labels.footer)}
            </text>
        </g>
    }
}

/// The distance from the edge of a box to a line of text, in SVG units. Negative is above the box.
#[derive(Clone, Copy, Debug)]
struct LineOffset {
    /// The distance for nodes in the top row.
    topmost: f64,
    /// The distance for all other nodes.
    other: f64,
}

const ROLE_LINE: LineOffset = LineOffset { topmost: -26.0, other: -12.0 };
const STATE_LINE: LineOffset = LineOffset { topmost: -11.0, other: 21.0 };
const FOOTER_LINE: LineOffset = LineOffset { topmost: 21.0, other: 36.0 };

impl LineOffset {
    /// Returns the line's y coordinate relative to the center of the box.
    fn y(self, node_box: NodeBox) -> f64 {
        let offset = if node_box.is_topmost { self.topmost } else { self.other };
        offset + node_box.half_height.copysign(offset)
    }
}

/// The text around a node.
#[derive(Clone, Debug, PartialEq)]
struct Labels {
    role: String,
    state: String,
    footer: String,
    /// Whether all links to and from the node are cut.
    is_isolated: bool,
    /// Whether the node has crashed, in which case the state shown is the one it will restart with.
    is_down: bool,
}

impl Labels {
    fn for_node(scene: &ClusterView, node: NodeId) -> Self {
        let view = node_view(scene, node);
        let is_isolated =
            descriptions::isolated_nodes(scene.nodes.len(), &scene.blocked_links).contains(&node);
        let role = view.role.or_else(|| indicators::for_node(scene, node).membership);
        let role: Vec<&str> = role.into_iter().chain(is_isolated.then_some("isolated")).collect();

        Self {
            role: role.join(", "),
            footer: footer_text(&view),
            is_down: view.status == Status::Crashed,
            state: view.state,
            is_isolated,
        }
    }
}

fn translate(node_box: NodeBox) -> String {
    format!("translate({:.1} {:.1})", node_box.center.x, node_box.center.y)
}

/// Returns a node's view, or a blank one for a removed node that hasn't been unmounted yet.
fn node_view(scene: &ClusterView, node: NodeId) -> NodeView {
    let index = usize::from(node).checked_sub(1);
    index.and_then(|index| scene.nodes.get(index)).cloned().unwrap_or(NodeView {
        node,
        name: String::new(),
        state: String::new(),
        role: None,
        status: Status::Up,
        clock: None,
        waiting: 0,
    })
}

/// The reasons to draw attention to a node, apart from its own state.
#[derive(Clone, Copy, Default)]
struct Highlights {
    /// Whether it handled the latest event.
    is_active: bool,
    just_restarted: bool,
    is_selected: bool,
}

fn node_class(view: &NodeView, highlights: Highlights) -> String {
    let mut class = format!("node lane-{}", color_index(view.node));
    let modifiers = [
        (view.status == Status::Paused, " is-paused"),
        (view.status == Status::Crashed, " is-down"),
        (view.role.is_some(), " is-leading"),
        (highlights.is_active, " is-active"),
        (highlights.just_restarted, " is-fresh"),
        (highlights.is_selected, " is-selected"),
    ];
    for (_, name) in modifiers.iter().filter(|(applies, _)| *applies) {
        class.push_str(name);
    }
    class
}

/// Formats the node's queue length and clock.
fn footer_text(view: &NodeView) -> String {
    let waiting = (view.waiting > 0).then(|| format!("{} queued", view.waiting));
    let parts: Vec<String> = waiting.into_iter().chain(view.clock.clone()).collect();
    parts.join(" · ")
}

/// Renders the box with all of its possible decorations. CSS shows the ones that apply.
fn box_shapes(node_box: NodeBox) -> impl IntoView {
    let corner = format!("translate({:.1} {:.1})", node_box.half_width, -node_box.half_height);
    svg! {
        {rect(node_box, "node-hit-area", 8.0)}
        {rect(node_box, "node-fresh", 5.0)}
        {rect(node_box, "node-box", 0.0)}
        {rect(node_box, "node-double", -4.0)}
        <g class="node-cross" transform={corner.clone()}>
            <circle r="10" />
            <path d="M-4 -4L4 4M-4 4L4 -4" />
        </g>
        <g class="node-pause" transform=corner>
            <circle r="10" />
            <path d="M-3 -4V4M3 -4V4" />
        </g>
    }
}

/// Renders the box, expanded by `padding` on each side.
fn rect(node_box: NodeBox, class: &'static str, padding: f64) -> impl IntoView {
    // A node that is being removed has no position or size.
    let length = |half: f64| format!("{:.1}", (2.0 * (half + padding)).max(0.0));
    svg! {
        <rect
            class=class
            x={format!("{:.1}", -node_box.half_width - padding)}
            y={format!("{:.1}", -node_box.half_height - padding)}
            width={length(node_box.half_width)}
            height={length(node_box.half_height)}
            rx={format!("{:.1}", 8.0 + padding)}
        />
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colors_cycle_by_node_id() {
        let colors: Vec<u16> = (1..=8).map(color_index).collect();
        assert_eq!(colors, [1, 2, 3, 4, 5, 6, 1, 2]);
    }

    #[test]
    fn class_reflects_node_status() {
        let empty = ClusterView {
            layout: hb_sim::protocol::Layout::Circle,
            nodes: Vec::new(),
            decorations: Vec::new(),
            messages: Vec::new(),
            blocked_links: Vec::new(),
            active_node: None,
        };
        let view =
            NodeView { status: Status::Crashed, role: Some("leader"), ..node_view(&empty, 2) };

        assert_eq!(
            node_class(&view, Highlights { is_active: true, ..Highlights::default() }),
            "node lane-2 is-down is-leading is-active"
        );
    }
}
