//! Graphical indicators on a node: a countdown ring around its box, and the votes it has received
//! inside.

use std::f64::consts::TAU;

use leptos::prelude::*;

use super::layout::NodeBox;
use crate::draw::scale::ratio;
use crate::player::playback::Playback;
use crate::reactive::shared::Shared;
use hb_sim::cast;
use hb_sim::protocol::{ClusterView, NodeDecorations, NodeId};

/// The distance from the box to the timer ring.
const TIMER_OFFSET: f64 = 5.5;
/// The corner radius of a node's box.
const CORNER_RADIUS: f64 = 8.0;
/// The spacing between votes when there is enough room.
const VOTE_SPACING: f64 = 9.0;
/// The total horizontal padding around the row of votes.
const VOTE_ROW_PADDING: f64 = 6.0;
/// The distance from the row of votes to the bottom of the box.
const VOTE_ROW_INSET: f64 = 8.0;
/// The path for a vote, centered on the current point.
const DOT: &str = "m-3 0a3 3 0 1 0 6 0a3 3 0 1 0 -6 0z";
/// The path for a rejection, centered on the current point.
const CROSS: &str = "m-3 -3l6 6m-6 0l6 -6";

/// Returns a node's indicator state, which is empty if the scene has none for it.
pub fn for_node(scene: &ClusterView, node: NodeId) -> NodeDecorations {
    let index = usize::from(node).checked_sub(1);
    let decorations = index.and_then(|index| scene.decorations.get(index));
    decorations.cloned().unwrap_or_default()
}

/// A node's timer and votes, drawn relative to the center of its box.
#[component]
pub fn NodeIndicators(
    /// The playback state.
    playback: Playback,
    /// The cluster state, which changes only on events.
    scene: Memo<Shared<ClusterView>>,
    /// The node's box.
    node_box: Memo<NodeBox>,
    /// The node's ID.
    node: NodeId,
) -> impl IntoView {
    let timer = Memo::new(move |_| scene.with(|scene| for_node(scene, node).timer));
    let votes = Memo::new(move |_| scene.with(|scene| for_node(scene, node).votes));
    let has_timer = Memo::new(move |_| timer.get().is_some());
    let has_votes = Memo::new(move |_| votes.with(|votes| !votes.is_empty()));

    // This is the only part that depends on time rather than on events.
    let dash_array = move || {
        let (at, duration) = timer.get()?;
        let remaining = at.minus(playback.at()).signed();
        let fraction = ratio(remaining, duration.signed().max(1)).clamp(0.0, 1.0);
        let perimeter = ring_length(node_box.get());
        // Round to whole pixels to avoid repaints with no visible change.
        Some(format!("{:.0} {perimeter:.0}", fraction * perimeter))
    };
    let ring = move || {
        let path = ring_path(node_box.get());
        view! { <path class="node-timer" d=path stroke-dasharray=dash_array /> }
    };

    let vote_path = move |choice: Option<bool>, mark: &'static str| {
        move || votes.with(|votes| votes_path(votes, choice, mark, node_box.get()))
    };
    let vote_marks = move || {
        view! {
            <path class="vote-yes" d=vote_path(Some(true), DOT) />
            <path class="vote-pending" d=vote_path(None, DOT) />
            <path class="vote-no" d=vote_path(Some(false), CROSS) />
        }
    };

    view! {
        {move || has_timer.get().then(ring)}
        {move || has_votes.get().then(vote_marks)}
    }
}

/// Returns the half width and half height of the ring, excluding its corners.
fn half_sides(node_box: NodeBox) -> (f64, f64) {
    let side = |half: f64| (half - CORNER_RADIUS).max(0.0);
    (side(node_box.half_width), side(node_box.half_height))
}

/// Returns the path of the ring around a box, clockwise from the top center.
fn ring_path(node_box: NodeBox) -> String {
    let (half_width, half_height) = half_sides(node_box);
    let width = 2.0 * half_width;
    let height = 2.0 * half_height;
    let r = CORNER_RADIUS + TIMER_OFFSET;
    let top = -half_height - r;

    // Each line draws a side and the corner after it.
    format!(
        "M0 {top:.1}\
         h{half_width:.1}a{r} {r} 0 0 1 {r} {r}\
         v{height:.1}a{r} {r} 0 0 1 -{r} {r}\
         h-{width:.1}a{r} {r} 0 0 1 -{r} -{r}\
         v-{height:.1}a{r} {r} 0 0 1 {r} -{r}z"
    )
}

/// Returns the length of the ring's path.
fn ring_length(node_box: NodeBox) -> f64 {
    let (half_width, half_height) = half_sides(node_box);
    4.0 * (half_width + half_height) + TAU * (CORNER_RADIUS + TIMER_OFFSET)
}

/// Returns a path with one mark for each vote equal to `choice`, positioned by voter.
fn votes_path(
    votes: &[Option<bool>],
    choice: Option<bool>,
    mark: &str,
    node_box: NodeBox,
) -> String {
    let count = f64::from(cast::<u32>(votes.len()));
    let spacing = VOTE_SPACING.min((2.0 * node_box.half_width - VOTE_ROW_PADDING) / count);
    let y = node_box.half_height - VOTE_ROW_INSET;

    let matching = (0_u32..).zip(votes).filter(|(_, vote)| **vote == choice);
    let marks = matching.map(|(index, _)| {
        let x = (f64::from(index) - (count - 1.0) / 2.0) * spacing;
        format!("M{x:.1} {y:.1}{mark}")
    });
    marks.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagrams::cluster::layout::Point;

    #[test]
    fn positions_votes_by_voter_inside_box() {
        let node_box = NodeBox {
            center: Point::default(),
            half_width: 25.0,
            half_height: 25.0,
            max_chars: 9,
            is_topmost: false,
        };
        let votes = [Some(true), None, Some(false)];
        let at = |choice| votes_path(&votes, choice, "!", node_box);

        assert_eq!(at(Some(true)), "M-9.0 17.0!");
        assert_eq!(at(None), "M0.0 17.0!");
        assert_eq!(at(Some(false)), "M9.0 17.0!");

        let many = votes_path(&[None; 9], None, "!", node_box);
        assert!(many.starts_with("M-19.6 "), "{many}");
    }
}
