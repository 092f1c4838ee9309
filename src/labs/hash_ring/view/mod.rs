//! Visualizations for the `hash-ring` lab: twelve tracked keys, the ring, per-node load, and a
//! comparison of all schemes.

mod background_counter;
mod comparison;
mod controls;
mod geometry;
mod keys;
mod loads;
mod ring_diagram;
mod snapshot;

use leptos::prelude::*;

use crate::hash_ring::{HashRing, SchemeSet};
use background_counter::BackgroundCounter;
use comparison::Comparison;
use controls::{Controls, KeyField};
use hb_kit::layout::figure::FullLabOnly;
use hb_kit::layout::shell::Shell;
use hb_kit::player::figure_config::Figure;
use hb_kit::player::playback::{Playback, Player};
use hb_kit::reactive::shared::Shared;
use hb_kit::widgets::outcome::OutcomeOverride;
use hb_kit::widgets::visualizations::{Visualization, is_shown};
use hb_theory::hashing::Popularity;
use keys::KeysFigure;
use loads::{LoadChart, LoadTable};
use ring_diagram::RingDiagram;
use snapshot::RingSnapshot;

/// Renders the lab, opened with `run`.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<HashRing>::open(run);
    let playback = player.playback;
    let snapshot = snapshot::at_cursor(player);
    let counter = lazy_counter(snapshot);
    let shared_counter = counter.clone();
    let shows_loads = is_shown(playback, "loads");
    provide_context(OutcomeOverride(Memo::new(move |_| {
        let is_skewed = snapshot.with(|snapshot| snapshot.params.popularity != Popularity::Uniform);
        (shows_loads.get() && is_skewed).then(|| {
            shared_counter()
                .stats
                .with(|stats| loads::describe_hottest(stats))
        })?
    })));
    let visualizations = vec![
        Visualization::new("keys", "Twelve keys", move || {
            view! { <KeysFigure playback snapshot /> }.into_any()
        }),
        Visualization::new("ring", "Ring", move || {
            view! { <RingPanel playback snapshot /> }.into_any()
        }),
        Visualization::new("loads", "Keys per node", move || {
            loads_panel(playback, snapshot, counter())
        }),
        Visualization::new("schemes", "Schemes", move || {
            let counter = BackgroundCounter::new(snapshot, SchemeSet::All);
            view! {
                <section class="panel">
                    <p class="panel-title">"All schemes on the same keys"</p>
                    <Comparison snapshot counter=counter />
                </section>
            }
            .into_any()
        }),
    ];
    view! { <Shell playback caption visualizations /> }.into_any()
}

/// Returns a getter for the key count under the run's scheme. Counting starts on first use.
fn lazy_counter(
    snapshot: Memo<Shared<RingSnapshot>>,
) -> impl Fn() -> BackgroundCounter + Clone + Send + Sync {
    // Only the workbench's table shows keys gained and lost.
    let schemes =
        use_context::<Figure>().map_or(SchemeSet::Selected, |_| SchemeSet::SelectedWithoutMoves);
    let (owner, cached) = (
        Owner::current(),
        StoredValue::new(None::<BackgroundCounter>),
    );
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
                "Keys per node relative to the mean. Theory predicts that two-thirds of nodes fall inside the band. When popularity is skewed, outlined bars show requests."
            </figcaption>
            <FullLabOnly>
                <div><LoadTable counter /></div>
            </FullLabOnly>
        </figure>
    }
    .into_any()
}

/// The ring, its controls, and a description of the last change.
#[component]
fn RingPanel(playback: Playback, snapshot: Memo<Shared<RingSnapshot>>) -> impl IntoView {
    let key = RwSignal::new(0_u32);
    let narration = move || snapshot.with(|snapshot| snapshot.describe());
    let hint = move || {
        snapshot.with(|snapshot| {
            if geometry::has_arcs(snapshot.params.scheme) {
                "A key belongs to the first virtual node clockwise from its hash. Arcs are colored by owner, and the ticks inside are keys. Marks outside the ring show what the last change moved."
            } else {
                "Each tick is a key, placed by hash and colored by owner. Longer ticks just moved. This scheme has no arcs, so a node’s keys are scattered."
            }
        })
    };
    view! {
        <figure class="panel ring-stage">
            <RingDiagram playback snapshot key />
            <FullLabOnly>
                <div class="ring-side">
                    <p class="ring-status"><strong>{narration}</strong></p>
                    <Controls playback snapshot />
                    <KeyField snapshot key />
                    <figcaption>{hint}</figcaption>
                </div>
            </FullLabOnly>
        </figure>
    }
}
