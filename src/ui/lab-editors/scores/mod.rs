//! The windows lab's scores by event time and processing time, which the reader can add and move.

mod handles;
mod labels;
mod scatter;

use hb_components::player::playback::Player;
use hb_labs::windows::Windows;
use leptos::prelude::*;

use self::scatter::ScatterFigure;
use crate::snapshot::current_snapshot;
use crate::{Host, Pane};

/// Opens the chart of scores.
pub fn open(Host { playback, .. }: Host) -> Vec<Pane> {
    let snapshot = current_snapshot(Player::<Windows>::new(playback));
    vec![Pane::new("times", move || view! { <ScatterFigure playback snapshot /> }.into_any())]
}
