//! Visualizations for the `hash-ring` lab: its scene, per-node load, and a comparison of all
//! schemes.

mod background_counter;
mod comparison;
mod key_field;
mod loads;
mod scene_panel;
mod snapshot;

use leptos::prelude::*;

use crate::hash_ring::{HashRing, SchemeSet};
use background_counter::BackgroundCounter;
use comparison::Comparison;
use hb_components::layout::figure::FullLabOnly;
use hb_components::layout::shell::Shell;
use hb_components::player::figure_config::Figure;
use hb_components::player::playback::{Playback, Player};
use hb_components::reactive::shared::Shared;
use hb_components::widgets::outcome::OutcomeOverride;
use hb_components::widgets::visualizations::{Visualization, is_shown};
use hb_theory::hashing::Popularity;
use loads::{LoadChart, LoadTable};
use snapshot::RingSnapshot;

/// Renders the lab, opened with `run`.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<HashRing>::open(run);
    let playback = player.playback;
    let snapshot = snapshot::at_cursor(player);
    let counter = lazy_counter(snapshot);

    // While the chart shows skewed requests, the summary names the server with the most.
    let shared_counter = counter.clone();
    let shows_loads = is_shown(playback, "loads");
    provide_context(OutcomeOverride(Memo::new(move |_| {
        let is_skewed = snapshot.with(|snapshot| snapshot.params.popularity != Popularity::Uniform);
        if shows_loads.get() && is_skewed {
            shared_counter().stats.with(|stats| loads::describe_hottest(stats))
        } else {
            None
        }
    })));

    let visualizations = vec![
        scene_panel::visualization(player),
        Visualization::new("loads", "Keys per server", move || {
            loads_panel(playback, snapshot, counter())
        }),
        Visualization::new("schemes", "Schemes", move || schemes_panel(snapshot)),
    ];
    view! { <Shell playback caption visualizations /> }.into_any()
}

/// Returns a getter for the key count under the run's scheme. Counting starts on first use.
fn lazy_counter(
    snapshot: Memo<Shared<RingSnapshot>>,
) -> impl Fn() -> BackgroundCounter + Clone + Send + Sync {
    // Only the workbench's table shows keys gained and lost.
    let is_figure = use_context::<Figure>().is_some();
    let schemes = if is_figure { SchemeSet::SelectedWithoutMoves } else { SchemeSet::Selected };

    let owner = Owner::current();
    let cached = StoredValue::new(None::<BackgroundCounter>);
    move || {
        let counter = cached.get_value().unwrap_or_else(|| match &owner {
            // The chart and the summary share the counter, so it must outlive whichever requests it
            // first.
            Some(owner) => owner.with(|| BackgroundCounter::new(snapshot, schemes)),
            None => BackgroundCounter::new(snapshot, schemes),
        });
        cached.set_value(Some(counter));
        counter
    }
}

/// Renders per-node load as a chart and a table.
fn loads_panel(
    playback: Playback,
    snapshot: Memo<Shared<RingSnapshot>>,
    counter: BackgroundCounter,
) -> AnyView {
    view! {
        <figure class="panel">
            <LoadChart playback snapshot counter />
            <figcaption>
                "Keys per server relative to the mean. Theory predicts that two-thirds of servers \
                 fall inside the band. When popularity is skewed, outlined bars show requests."
            </figcaption>
            <FullLabOnly>
                <LoadTable counter />
            </FullLabOnly>
        </figure>
    }
    .into_any()
}

/// Renders the table that compares all schemes, and starts counting keys for it.
fn schemes_panel(snapshot: Memo<Shared<RingSnapshot>>) -> AnyView {
    let counter = BackgroundCounter::new(snapshot, SchemeSet::All);
    view! {
        <section class="panel">
            <p class="panel-title">"All schemes on the same keys"</p>
            <Comparison snapshot counter />
        </section>
    }
    .into_any()
}
