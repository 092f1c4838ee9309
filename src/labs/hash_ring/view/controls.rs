//! Controls for the ring and the selected node, shown beside the visualization and usable by
//! pointer or keyboard.

use leptos::prelude::*;

use super::geometry::has_arcs;
use super::ring_diagram::describe_key;
use super::snapshot::RingSnapshot;
use crate::hash_ring::Share;
use hb_kit::player::playback::Playback;
use hb_kit::reactive::shared::Shared;
use hb_sim::ActionTarget;
use hb_theory::hashing::{Node, NodeFilter};

/// The maximum weight, as a percentage of a standard node.
const MAX_WEIGHT: u32 = 400;

/// A node menu and a button for each action.
#[component]
pub fn Controls(playback: Playback, snapshot: Memo<Shared<RingSnapshot>>) -> impl IntoView {
    let selected = move || {
        let id = playback.selection.get().node();
        snapshot.with(|snapshot| snapshot.node(id))
    };
    let nothing_selected = move || selected().is_none();
    let act = move |kind: &str, amount: i64| {
        let node = selected().map_or(0, |node| node.id);
        if let Some(kind) = playback.lab.action(kind) {
            let on = if node > 0 {
                ActionTarget::Node(node)
            } else {
                ActionTarget::World
            };
            playback.act(kind, on, amount);
        }
    };
    let add = move |_| {
        if let Some(kind) = playback.lab.action("add") {
            playback.act(kind, ActionTarget::World, 100);
        }
    };
    let is_down = move || selected().is_some_and(|node| !node.up);
    let toggle_failure = move |_| act(if is_down() { "recover" } else { "fail" }, 0);
    let toggle_label = move || if is_down() { "Recover" } else { "Fail" };
    let resize = move |heavier: bool| {
        if let Some(node) = untrack(selected) {
            act("weigh", i64::from(next_weight(node.weight, heavier)));
        }
    };
    view! {
        <div class="ring-controls needs-wasm" role="group" aria-label="Ring controls">
            <button type="button" data-command="ring-add" on:click=add>"Add a node"</button>
            <NodeMenu playback snapshot />
            <button type="button" data-command="ring-remove" disabled=nothing_selected on:click=move |_| act("remove", 0)>"Remove"</button>
            <button type="button" data-command="ring-fail" disabled=nothing_selected on:click=toggle_failure>{toggle_label}</button>
            <button type="button" data-command="ring-heavier" disabled=nothing_selected on:click=move |_| resize(true)>"Weight × 2"</button>
            <button type="button" data-command="ring-lighter" disabled=nothing_selected on:click=move |_| resize(false)>"Weight ÷ 2"</button>
        </div>
    }
}

/// Doubles or halves a weight. Halving to below 25% gives 0, and doubling 0 gives 25%.
fn next_weight(weight: u32, heavier: bool) -> u32 {
    match (heavier, weight) {
        (true, 0) => 25,
        (true, weight) => (weight * 2).min(MAX_WEIGHT),
        (false, 0..50) => 0,
        (false, weight) => weight / 2,
    }
}

#[component]
fn NodeMenu(playback: Playback, snapshot: Memo<Shared<RingSnapshot>>) -> impl IntoView {
    let items = move || {
        snapshot.with(|snapshot| {
            let shares = snapshot.ring.shares(NodeFilter::Up);
            let arcs = has_arcs(snapshot.params.scheme);
            let nodes = snapshot.ring.nodes().iter().zip(shares);
            let items =
                nodes.map(|(node, share)| node_option(playback, *node, arcs.then_some(share)));
            items.collect_view()
        })
    };
    let nothing_selected = move || playback.selection.get().node() == 0;
    let on_change = move |event: leptos::ev::Event| {
        let id = event_target_value(&event).parse().unwrap_or(0);
        playback.selection.set(if id == 0 {
            ActionTarget::World
        } else {
            ActionTarget::Node(id)
        });
    };
    view! {
        <label class="ring-selection">
            "Node "
            <select data-set="ring-node" on:change=on_change>
                <option value="0" selected=untrack(nothing_selected) prop:selected=nothing_selected>"none selected"</option>
                {items}
            </select>
        </label>
    }
}

fn node_option(playback: Playback, node: Node, share: Option<f64>) -> impl IntoView {
    let is_selected = move || playback.selection.get().node() == node.id;
    view! {
        <option value=node.id.to_string() selected=untrack(is_selected) prop:selected=is_selected>
            {node_label(node, share)}
        </option>
    }
}

/// Returns a label such as `n3: 9.8% of the ring`, noting a failure or nonstandard weight.
fn node_label(node: Node, share: Option<f64>) -> String {
    let weight = if node.weight == 100 {
        String::new()
    } else {
        format!(", weight {}%", node.weight)
    };
    if !node.up {
        return format!("n{}: failed{weight}", node.id);
    }
    let share = share.map_or_else(
        || "up".to_owned(),
        |share| format!("{} of the ring", format_percent(share)),
    );
    format!("n{}: {share}{weight}", node.id)
}

/// Formats a share from 0 to 1 as a percentage with only significant digits.
pub fn format_percent(share: f64) -> String {
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "a share is from 0 to 1"
    )]
    let millionths = (share * 1e6).round() as u128;
    Share::from_ratio(millionths, 1_000_000).to_string()
}

/// An input for choosing the key whose replicas are shown.
#[component]
pub fn KeyField(snapshot: Memo<Shared<RingSnapshot>>, key: RwSignal<u32>) -> impl IntoView {
    let max_key = move || snapshot.with(|snapshot| snapshot.params.keys.saturating_sub(1));
    let clamped_key = Memo::new(move |_| key.get().min(max_key()));
    let on_change = move |event: leptos::ev::Event| {
        if let Ok(parsed) = event_target_value(&event).trim().parse() {
            key.set(parsed);
        }
    };
    let description = move || snapshot.with(|snapshot| describe_key(snapshot, clamped_key.get()));
    view! {
        <p class="ring-key-field needs-wasm">
            <label>
                "Look up key "
                <input
                    type="number"
                    data-set="ring-key"
                    min="0"
                    max=move || max_key().to_string()
                    value=untrack(move || clamped_key.get().to_string())
                    prop:value=move || clamped_key.get().to_string()
                    on:change=on_change
                />
            </label>
        </p>
        <p class="ring-key-description">{description}</p>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn weight_doubles_and_halves_within_limits() {
        let doubled: Vec<u32> = [0, 25, 100, 200, 300]
            .map(|weight| next_weight(weight, true))
            .to_vec();
        assert_eq!(doubled, [25, 50, 200, 400, 400]);
        let halved: Vec<u32> = [400, 100, 50, 25, 0]
            .map(|weight| next_weight(weight, false))
            .to_vec();
        assert_eq!(halved, [200, 50, 25, 0, 0]);
    }

    #[test]
    fn node_label_shows_failure_and_weight() {
        let node = Node::new(3);
        assert_eq!(node_label(node, Some(0.098)), "n3: 9.8% of the ring");
        let failed = Node {
            up: false,
            weight: 200,
            ..node
        };
        assert_eq!(node_label(failed, Some(0.0)), "n3: failed, weight 200%");
        assert_eq!(node_label(node, None), "n3: up");
    }
}
