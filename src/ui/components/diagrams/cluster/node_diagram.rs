//! The node diagram: nodes and in-flight messages at the cursor.
//!
//! Messages are animated during playback. Everything else is drawn from the scene, which changes
//! only on events.

use leptos::prelude::*;

use super::descriptions;
use super::layout::{self, ClusterLayout, Cut, EPSILON, MessagePose, NARROW_WIDTH, Point};
use super::node::{NodeButton, NodeLabels, color_index};
use crate::draw::frame::{Frame, Framed, MIN_WIDTH};
use crate::draw::overlay::{Overlay, Size, animated_mark, view_box};
use crate::draw::shape::svg;
use crate::player::figure_config::Figure;
use crate::player::playback::Playback;
use crate::reactive::memo::{distinct_memo, scoped_memo};
use crate::reactive::shared::Shared;
use hb_sim::protocol::{ClusterView, Loss, MessageView, NodeId, NodeView};
use hb_sim::{ActionTarget, Micros, cast};

/// The maximum number of messages listed below the diagram.
const MAX_LISTED_MESSAGES: usize = 12;
/// The clearance, in pixels, that a lost message's label needs around its cross.
const LOSS_LABEL_CLEARANCE: f64 = 64.0;

/// The reactive inputs of the node diagram.
#[derive(Clone, Copy, Debug)]
pub struct SceneSignals {
    /// The cluster state, which changes only on events.
    pub scene: Memo<Shared<ClusterView>>,
    /// The pairs of nodes that have exchanged a message so far.
    pub links: Memo<Vec<(NodeId, NodeId)>>,
    /// Every restart, as a node and a time.
    pub restarts: Memo<Shared<Vec<(NodeId, Micros)>>>,
    /// The most recently lost messages.
    pub losses: Memo<Shared<Vec<Loss>>>,
}

/// The node diagram, with a list of in-flight messages below it. Inline figures omit the list.
#[component]
pub fn NodeDiagram(
    /// The playback state.
    playback: Playback,
    /// The data to display.
    signals: SceneSignals,
) -> impl IntoView {
    let is_figure = use_context::<Figure>().is_some();

    let scene = signals.scene;
    let names = distinct_memo(move || scene.with(|scene| names(&scene.nodes)));
    let arrangement = distinct_memo(move || scene.with(|scene| scene.layout.clone()));
    let layout_in =
        move |width, height| ClusterLayout::new(&arrangement.read(), &names.read(), width, height);
    let frame = Frame::new(Memo::new(move |_| layout_in(MIN_WIDTH, 0.0).height.ceil()));
    let layout = Memo::new(move |_| layout_in(frame.get().width, frame.get().height));

    let partition_text = Memo::new(move |_| {
        scene.with(|scene| descriptions::describe_cuts(&scene.nodes, &scene.blocked_links))
    });
    let cuts = Memo::new(move |_| {
        scene.with(|scene| layout.with(|layout| layout.cuts(&scene.blocked_links)))
    });
    let cut_lines = move || cuts.with(|cuts| cuts.iter().map(cut_view).collect_view());

    let size = frame.size();
    let nodes = move || (1..).take(names.with(Vec::len)).collect::<Vec<NodeId>>();
    let messages = move || scene.with(|scene| scene.messages.clone());
    let links = move || signals.links.with(|links| layout.with(|layout| links_path(layout, links)));

    view! {
        <figure class="panel">
            <Framed frame class="diagram-frame">
                <svg
                    translate="no"
                    class="diagram-background"
                    aria-hidden="true"
                    viewBox=view_box(size)
                >
                    <path class="network-link" d=links />
                    <g>{cut_lines}</g>
                    <Losses playback signals layout />
                    <For each=nodes key=|node| *node let:node>
                        <NodeLabels signals layout node />
                    </For>
                </svg>
                <Overlay size>
                    <For each=messages key=message_key let:message>
                        <MessageMarker playback signals layout size message />
                    </For>
                </Overlay>
                <svg
                    translate="no"
                    class="node-diagram"
                    role="group"
                    aria-label="Nodes and in-flight messages"
                    viewBox=view_box(size)
                >
                    <For each=nodes key=|node| *node let:node>
                        <NodeButton playback signals layout node />
                    </For>
                </svg>
            </Framed>
            <p class="partition-summary">{move || partition_text.get()}</p>
            {(!is_figure).then(|| view! { <InFlightList playback scene /> })}
        </figure>
    }
}

/// Renders the diagram's legend.
pub fn legend() -> AnyView {
    let mark = |class: &'static str| {
        view! {
            <svg class="legend-icon" viewBox="0 0 16 16" aria-hidden="true">
                <rect class=class x="1" y="3" width="14" height="10" rx="5" />
            </svg>
        }
    };
    view! {
        <ul>
            <li>{mark("legend-filled")}" Filled: a request or one-way message."</li>
            <li>{mark("legend-hollow")}" Hollow: a response."</li>
            <li>{mark("legend-hollow is-dashed")}" Dashed: a duplicate."</li>
            <li>
                <b>"Halo"</b>
                " The node that handled the latest event."
            </li>
            <li>
                <b>"↻2"</b>
                " Second attempt (a retry)."
            </li>
            <li>
                <b class="legend-lost">"✕"</b>
                " A lost message."
            </li>
        </ul>
    }
    .into_any()
}

fn names(nodes: &[NodeView]) -> Vec<String> {
    nodes.iter().map(|node| node.name.clone()).collect()
}

/// A stable key for a message. The ID alone is not enough, since another run may reuse it.
#[derive(Clone, PartialEq, Eq, Hash)]
struct MessageKey {
    id: u32,
    from: NodeId,
    to: NodeId,
    text: String,
    attempt: u32,
}

fn message_key(message: &MessageView) -> MessageKey {
    MessageKey {
        id: message.id,
        from: message.from,
        to: message.to,
        text: message.label.text.clone(),
        attempt: message.label.attempt,
    }
}

/// Returns the path of the faint lines along which messages travel.
fn links_path(layout: &ClusterLayout, links: &[(NodeId, NodeId)]) -> String {
    let line = |(from, to): &(NodeId, NodeId)| {
        line_path(layout.node_box(*from).center, layout.node_box(*to).center)
    };
    links.iter().map(line).collect()
}

fn line_path(from: Point, to: Point) -> String {
    format!("M{:.1} {:.1}L{:.1} {:.1}", from.x, from.y, to.x, to.y)
}

/// Renders a cut, the single link that it crosses if any, and an arrow if one direction is open.
fn cut_view(cut: &Cut) -> impl IntoView + use<> {
    let Cut { from, to, open_angle, link } = *cut;
    let link_line = link.map(|(start, end)| {
        let line = line_path(start, end);
        svg! { <path class="cut-one-way" d=line /> }
    });

    let arrow = open_angle.map(|angle| {
        let x = (from.x + to.x) / 2.0;
        let y = (from.y + to.y) / 2.0;
        let transform = format!("translate({x:.1} {y:.1}) rotate({angle:.1})");
        svg! { <path class="cut-open" d="M-11 0H10M5 -5L11 0L5 5" transform=transform /> }
    });

    svg! {
        {link_line}
        <line
            class="cut"
            x1={format!("{:.1}", from.x)}
            y1={format!("{:.1}", from.y)}
            x2={format!("{:.1}", to.x)}
            y2={format!("{:.1}", to.y)}
        />
        {arrow}
    }
}

/// An in-flight message, which moves along its link and can be selected.
#[component]
fn MessageMarker(
    playback: Playback,
    signals: SceneSignals,
    layout: Memo<ClusterLayout>,
    size: Size,
    message: MessageView,
) -> impl IntoView {
    let MessageView { id, from, to, .. } = message;
    let target = ActionTarget::Message(id);

    // A message's timing and neighbors can change while it is in flight.
    let current = Memo::new(move |_| {
        scoped_memo(signals.scene).with(|scene| {
            let found = scene.messages.iter().find(|message| message.id == id)?;
            Some((found.clone(), layout::stack_index(&scene.messages, found)))
        })
    });
    let blocked =
        Memo::new(move |_| scoped_memo(signals.scene).with(|scene| scene.blocked_links.clone()));

    let pose_at = move |at: Micros| -> Option<MessagePose> {
        current.with(|current| {
            let (message, stack_index) = current.as_ref()?;
            let layout = layout.read();
            let fraction = layout.progress(message, at, &blocked.read());
            Some(layout.message_pose(from, to, fraction, *stack_index))
        })
    };

    // A message that has left the scene is about to be unmounted, so any time and position will do.
    let times = |(message, _): &(MessageView, u32)| (message.sent, message.arrives_at);
    let time_range = move || current.with(|now| now.as_ref().map(times).unwrap_or_default());
    let position = move |at| pose_at(at).map_or((0.0, 0.0), |pose| (pose.at.x, pose.at.y));

    let label = marker_text(&message);
    let full_text = message.label.text.clone();
    let is_short = message.label.short_text.is_some();
    let class = move || {
        let kind = current.with(|current| {
            let message = current.as_ref().map_or(&message, |(message, _)| message);
            marker_class(message)
        });
        let selected = if playback.selection.get() == target { " is-selected" } else { "" };
        format!("{kind}{selected}")
    };

    let text = Memo::new(move |_| {
        descriptions::truncate(&label, max_label_chars(layout.with(|layout| layout.width)))
    });

    let angle = move || layout.with(|layout| layout.message_pose(from, to, 0.0, 0).angle);
    let mark = view! {
        <g class=class data-message=id on:click=move |_| playback.toggle_selection(target)>
            <title>{full_text}</title>
            {move || text.with(|text| marker(text, angle(), is_short))}
        </g>
    };
    animated_mark(playback, size, time_range, position, mark)
}

/// Returns the maximum length of a message label in a diagram of the given width.
fn max_label_chars(width: f64) -> usize {
    if width < NARROW_WIDTH { 10 } else { 16 }
}

/// Returns a message's label, with the spaces around `=` removed to save room.
fn marker_text(message: &MessageView) -> String {
    let label = &message.label;
    let text = label.short_text.as_ref().unwrap_or(&label.text).replace(" = ", "=");
    match message.label.attempt {
        0 | 1 => text,
        attempt => format!("↻{attempt} {text}"),
    }
}

fn marker_class(message: &MessageView) -> String {
    let kind = match (message.is_duplicate, message.label.reply) {
        (true, _) => "packet-duplicate",
        (false, true) => "packet-reply",
        (false, false) => "packet-request",
    };
    format!("packet {kind} lane-{}", color_index(message.from))
}

fn translate(pose: MessagePose) -> String {
    format!("translate({:.1} {:.1})", pose.at.x, pose.at.y)
}

/// Renders a message's label and direction arrow, centered on the origin.
fn marker(text: &str, angle: f64, is_short: bool) -> impl IntoView + use<> {
    const HALF_HEIGHT: f64 = 10.0;
    /// The space on each side of the text.
    const PADDING: f64 = 7.0;
    /// The space between the label and the arrow.
    const ARROW_GAP: f64 = 1.5;

    let char_count = cast::<u32>(text.chars().count());
    // Short labels can use a larger font.
    let (class, half_char_width) =
        if is_short { ("packet-text is-short", 3.9) } else { ("packet-text", 3.3) };
    let half_width = (f64::from(char_count) * half_char_width + PADDING).max(HALF_HEIGHT);

    // The arrow goes where a ray from the center in the direction of travel leaves the label.
    let (sin, cos) = angle.to_radians().sin_cos();
    let to_side = half_width / cos.abs().max(EPSILON);
    let to_top_or_bottom = HALF_HEIGHT / sin.abs().max(EPSILON);
    let distance = to_side.min(to_top_or_bottom) + ARROW_GAP;
    let head = format!("translate({:.1} {:.1}) rotate({angle:.1})", cos * distance, sin * distance);

    svg! {
        <rect
            class="packet-hit-area"
            x={format!("{:.1}", -half_width - 4.0)}
            y="-16"
            width={format!("{:.1}", 2.0 * half_width + 8.0)}
            height="32"
        />
        <rect
            class="packet-mark"
            x={format!("{:.1}", -half_width)}
            y="-10"
            width={format!("{:.1}", 2.0 * half_width)}
            height="20"
            rx="10"
        />
        <path class="packet-head" d="M0 -5L7 0L0 5Z" transform=head />
        <text class=class text-anchor="middle" y="4.5">{text.to_owned()}</text>
    }
}

/// A cross at the last position of each recently lost message.
#[component]
fn Losses(playback: Playback, signals: SceneSignals, layout: Memo<ClusterLayout>) -> impl IntoView {
    let visible = Memo::new(move |_| {
        let at = playback.at();
        let linger_time = playback.highlight_duration();
        signals.losses.with(|losses| {
            let recent = losses.iter().filter(|loss| at.minus(loss.at) < linger_time);
            recent.cloned().collect::<Vec<Loss>>()
        })
    });
    let blocked = Memo::new(move |_| signals.scene.with(|scene| scene.blocked_links.clone()));

    let crosses = move || crosses(&visible.read(), &layout.read(), &blocked.read());
    svg! { <g>{crosses}</g> }
}

/// Renders the crosses. Each is labeled only if it is clear of the nodes and of other labels.
fn crosses(
    losses: &[Loss],
    layout: &ClusterLayout,
    blocked: &[(NodeId, NodeId)],
) -> impl IntoView + use<> {
    let mut occupied: Vec<Point> = layout.boxes.iter().map(|node_box| node_box.center).collect();
    let mut views = Vec::new();

    for loss in losses {
        let message = &loss.message;
        let fraction = layout.progress(message, loss.at, blocked);
        let pose = layout.message_pose(message.from, message.to, fraction, 0);

        let has_room = occupied.iter().all(|other| other.distance(pose.at) >= LOSS_LABEL_CLEARANCE);
        if has_room {
            occupied.push(pose.at);
        }
        let label = has_room.then(|| {
            let text = descriptions::truncate(&marker_text(message), max_label_chars(layout.width));
            svg! { <text class="lost-text" text-anchor="middle" y="22">{text}</text> }
        });

        views.push(view! {
            <g class=marker_class(message) transform=translate(pose)>
                <path class="lost" d="M-7 -7L7 7M-7 7L7 -7" />
                {label}
            </g>
        });
    }
    views.collect_view()
}

/// A text list of in-flight messages.
#[component]
fn InFlightList(playback: Playback, scene: Memo<Shared<ClusterView>>) -> impl IntoView {
    let listed = move || {
        // During playback, the list would change too fast to read.
        if playback.playing.get() {
            return Vec::new();
        }
        scene.with(|scene| {
            let messages = scene.messages.iter().take(MAX_LISTED_MESSAGES);
            messages.cloned().collect::<Vec<_>>()
        })
    };

    let count = Memo::new(move |_| scene.with(|scene| scene.messages.len()));
    let more = move || {
        let more = count.get().saturating_sub(MAX_LISTED_MESSAGES);
        (more > 0 && !playback.playing.get())
            .then(|| view! { <li class="muted">{format!("and {more} more")}</li> })
    };
    let title = move || match count.get() {
        0 => "No messages in flight.".to_owned(),
        count if playback.playing.get() => {
            format!("Messages in flight: {count}. Pause to inspect them.")
        }
        1 => "1 message in flight:".to_owned(),
        count => format!("{count} messages in flight:"),
    };

    view! {
        <div class="in-flight-list">
            <p>{title}</p>
            <ul>
                <For each=listed key=message_key let:message>
                    <InFlightItem playback scene message />
                </For>
                {more}
            </ul>
        </div>
    }
}

/// A button that describes an in-flight message and selects it.
#[component]
fn InFlightItem(
    playback: Playback,
    scene: Memo<Shared<ClusterView>>,
    message: MessageView,
) -> impl IntoView {
    let target = ActionTarget::Message(message.id);
    let description = move || {
        let now = playback.cursor.at_scoped();
        scoped_memo(scene).with(|scene| {
            let found = scene.messages.iter().find(|found| found.id == message.id);
            descriptions::describe_message(&scene.nodes, found.unwrap_or(&message), now)
        })
    };

    view! {
        <li>
            <button
                type="button"
                aria-pressed=move || (playback.selection.get() == target).to_string()
                on:click=move |_| playback.toggle_selection(target)
            >
                {description}
            </button>
        </li>
    }
}
