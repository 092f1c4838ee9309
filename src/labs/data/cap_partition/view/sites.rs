//! The lab's scene, with a switch on each link.

use hb_components::diagrams::scene::SceneView;
use hb_components::player::figure_config::Figure;
use hb_components::player::playback::{Playback, Player};
use hb_diagram::scene::Canvas;
use hb_sim::{ActionTarget, Micros, Param};
use leptos::ev;
use leptos::prelude::*;

use crate::cap_partition::params::{LINKS, LinkState};
use crate::cap_partition::scene::layout::Layout;
use crate::cap_partition::{Bank, Site, scene};

/// The on/off icon, centered on the origin.
const TOGGLE_ICON: &str = "M0 -8V0M-4 -5a6.5 6.5 0 1 0 8 0";

/// Renders the scene. In the workbench, selecting a site offers its actions.
pub(super) fn view(player: Player<Bank>) -> AnyView {
    let Player { playback, history } = player;
    let draw = Callback::new(move |canvas| scene::draw(&history.get(), playback.at(), canvas));
    let stats = Memo::new(move |_| scene::stats(&history.get(), playback.at()));

    // The toggles set the links' initial states, which would be confusing once actions change them.
    let has_toggles = Memo::new(move |_| history.with(|history| history.last().follows_script));
    let handles = Callback::new(move |canvas| {
        let toggles = move || LINKS.map(|link| link_toggle(canvas, playback, link));
        (move || has_toggles.get().then(toggles)).into_any()
    });

    if use_context::<Figure>().is_some() {
        return view! { <SceneView draw stats handles /> }.into_any();
    }
    let on_select = Callback::new(move |node| playback.toggle_selection(ActionTarget::Node(node)));
    let selection = playback.selection;
    view! { <SceneView draw stats handles on_select selection /> }.into_any()
}

/// Renders the button that cuts a link that is up and restores it otherwise.
fn link_toggle(
    canvas: Canvas,
    playback: Playback,
    (parameter, west, east): (Param<LinkState>, Site, Site),
) -> AnyView {
    let is_cut = move || playback.value(parameter) != LinkState::Up;
    let press = move || {
        playback.playing.set(false);
        let state = if untrack(is_cut) { LinkState::Up } else { LinkState::Down };
        playback.set(parameter, state);
        // Jump to the end to show the effect of the change.
        playback.seek(Micros::END);
    };
    let on_keydown = move |event: ev::KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            press();
            event.prevent_default();
            // The player binds the same keys.
            event.stop_propagation();
        }
    };

    let center = Layout { canvas }.link(west, east).point_at(0.5);
    let scale = canvas.pick(0.7, 0.85);
    let transform = format!("translate({:.1} {:.1}) scale({scale})", center.x, center.y);
    view! {
        <g
            class="cap-partition-toggle needs-wasm"
            role="button"
            tabindex="0"
            data-link=parameter.id
            aria-label=format!("Take down the link between {} and {}", west.name(), east.name())
            aria-pressed=move || is_cut().to_string()
            transform=transform
            on:click=move |_| press()
            on:keydown=on_keydown
        >
            <rect class="handle-hit-area" x="-32" y="-32" width="64" height="64" rx="8" />
            <circle r="14" />
            <path d=TOGGLE_ICON />
        </g>
    }
    .into_any()
}
