//! The pictures of the lab `two-phase-commit`: who keeps which row from others and until when, and what
//! all clusters have.

mod cuts;
mod locks;
mod scale;

use leptos::prelude::*;

use crate::kit::cluster;
use crate::kit::deck::Player;
use crate::kit::pictures::Picture;
use crate::labs::two_phase_commit::TwoPhaseCommit;
use crate::sim::protocol::Cluster;
use locks::Locks;

/// The lab, opened with a run.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<Cluster<TwoPhaseCommit>>::open(run);
    let locks = Picture::new("locks", "Locks", move || {
        view! { <Locks player /> }.into_any()
    })
    .with_nodes();
    cluster::with(player, caption, [locks])
}

/// A run of this lab.
type Run = Player<Cluster<TwoPhaseCommit>>;
