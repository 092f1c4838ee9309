//! A lab embedded as an inline figure: one visualization, a few relevant controls, and a
//! one-sentence result. It links to the full lab for everything else.

use leptos::prelude::*;

use super::figure_steps;
use super::shell::ExtraControls;
use crate::controls::parameters::InlineControls;
use crate::dom::measure::sync_intrinsic_height;
use crate::dom::scroll_anchor::anchor_controls;
use crate::dom::{address, query};
use crate::hydrate::hydration_boundary::HydrationBoundary;
use crate::panels::share::RequestedRun;
use crate::player::figure_config::{Figure, FigureAction};
use crate::player::playback::{Playback, Speed};
use crate::player::player_bar::PlayerBar;
use crate::player::{playback_driver, saved_run, timeline};
use crate::site::run_url::workbench_url;
use crate::widgets::outcome::OutcomeLine;
use crate::widgets::visualizations::{Visualization, find_or_first};
use hb_sim::lesson::FigureGoal;
use hb_sim::origin::Origin;
use hb_sim::{ActionTarget, Micros, Run, link};

/// The faults that take a node down.
const CRASH_FAULTS: [&str; 2] = ["crash", "crash-keep"];

/// Renders a lab as the inline figure that `figure` describes.
#[must_use]
pub fn view(
    figure: &Figure,
    playback: Playback,
    caption: AnyView,
    visualizations: &[Visualization],
) -> AnyView {
    if figure.events_only {
        return event_list(playback);
    }

    playback_driver::drive(playback);
    act_on_click(playback, &figure.click_action);
    follow_action_links(playback);

    if figure.has_playback {
        let opens_at = untrack(|| playback.initial_run()).cursor;
        let end = if opens_at == Micros::ZERO { Micros::END } else { opens_at };
        playback.follow_controls(move || Micros::ZERO..end.max(playback.run().cursor));
    }
    if let Some(earlier) = &figure.plays_from {
        play_from(playback, link::decode(playback.lab, earlier).run.cursor);
    } else if !figure.id.is_empty() {
        saved_run::keep_figure(playback, &figure.id);
    }

    let visualization = find_or_first(visualizations, &figure.visualization);
    let name = visualization.map(|visualization| visualization.id);
    let visualization = visualization.cloned();

    let controls = figure.control_ids(playback.lab);
    let view_controls = use_context().filter(|_| !figure.shows_only_listed);
    let story = (!figure.steps.is_empty()).then(|| {
        playback.speed_override.set(Some(Speed::Step));
        let steps = &figure.steps;
        (figure_steps::captions(steps, playback), figure_steps::buttons(steps, playback))
    });
    let player = figure.has_playback.then(|| {
        view! {
            <HydrationBoundary>
                <PlayerBar playback />
            </HydrationBoundary>
        }
    });

    let id = figure.id.clone();
    let can_reseed = figure.can_reseed;
    let reseed = move |_| playback.reseed(untrack(|| playback.seed()).wrapping_add(1));
    let reseed_button = move || {
        view! {
            <button
                type="button"
                class="needs-wasm"
                data-command="reseed"
                data-press="repeat"
                on:click=reseed
            >
                "Run again"
            </button>
        }
    };

    let goal = figure.goal.clone().map(|goal| goal_status(playback, goal));
    let element = NodeRef::<leptos::html::Figure>::new();
    anchor_controls(element);
    sync_intrinsic_height(element);

    view! {
        <figure class="lab inline-lab" data-lab=playback.lab.id node_ref=element>
            <div
                class="lab-stage"
                data-view=name
                aria-busy=move || playback.is_simulating().then_some("true")
            >
                <HydrationBoundary>
                    {visualization.as_ref().map(Visualization::draw)}
                </HydrationBoundary>
            </div>
            <HydrationBoundary>
                <OutcomeLine playback />
            </HydrationBoundary>
            {story}
            {player}
            <HydrationBoundary>
                <InlineControls playback ids=controls />
                {view_controls.map(|ExtraControls(render)| render.run(()))}
            </HydrationBoundary>
            {timeline::skipped_own_action(playback)}
            {goal}
            <HydrationBoundary>
                <div class="inline-lab-links">
                    {can_reseed.then(reseed_button)}
                    {lab_link(playback, id, name.unwrap_or_default())}
                </div>
                <figcaption class="inline-lab-caption">{caption}</figcaption>
            </HydrationBoundary>
        </figure>
    }
    .into_any()
}

/// Renders the link that opens this moment in the workbench. `id` is the figure's anchor, or empty
/// if it has none to come back to.
fn lab_link(playback: Playback, id: String, view: &'static str) -> AnyView {
    let save = saved_run::keep_for_return(playback, &id);
    let anchor = (!id.is_empty()).then_some(id);
    let origin = Origin { scenario: None, place: anchor.clone() };

    let url = move || workbench_url(&playback.paused_run(), view, &origin);
    let leave = move |_| {
        let Some(anchor) = &anchor else { return };
        save();

        // Back then finds the figure, even in a section that has folded again.
        let frame = document().get_element_by_id(anchor);
        if frame.is_some_and(|frame| query::closest(&frame, ".chapter-text").is_some()) {
            address::replace_fragment(anchor);
        }
    };
    view! {
        <a href=url on:pointerdown=move |_| playback.playing.set(false) on:click=leave>
            <span>"Open the\u{a0}"</span>
            "lab"
        </a>
    }
    .into_any()
}

/// Performs the action of each link that the reader selects in the text.
fn follow_action_links(playback: Playback) {
    if let Some(requested) = use_context::<RequestedRun>() {
        // The build has checked every link.
        requested.on_request(move |text| {
            if let Ok(action) = FigureAction::parse(playback.lab, text) {
                playback.perform(&action);
            }
        });
    }
}

/// Plays from `start` up to the run's own cursor, once the figure is on the page.
fn play_from(playback: Playback, start: Micros) {
    let play = move || {
        if start < playback.at() {
            playback.speed_override.set(Some(Speed::Brief));
            playback.seek(start);
            playback.play_until(playback.initial_run().cursor);
        }
    };
    Effect::new(move |_| untrack(play));
}

/// Says that the figure's goal is met, once the reader has seen it happen.
fn goal_status(playback: Playback, goal: FigureGoal) -> AnyView {
    let text = move || {
        let is_shown = playback.has_changed() && !playback.playing.get();
        let is_met = is_shown && goal.is_met(playback.history_handle.get().inner.as_ref());
        is_met.then(|| view! { <strong>{goal.say.clone()}</strong> })
    };
    view! {
        <p class="figure-goal" role="status">
            {text}
        </p>
    }
    .into_any()
}

/// Content shown only in the full lab. Figures never create it, so they don't pay to keep it
/// updated.
#[component]
pub fn FullLabOnly(
    /// The content, such as tables, controls, or longer text.
    children: Children,
) -> impl IntoView {
    use_context::<Figure>().is_none().then(children)
}

/// Renders the events up to the cursor. The page may request a later time.
fn event_list(playback: Playback) -> AnyView {
    if let Some(requested) = use_context::<RequestedRun>() {
        requested.on_request(move |run| playback.open_link(run));
    }

    let count = Memo::new(move |_| playback.event_count());
    let lines = move || {
        playback.history_handle.with(|history| {
            let line = |index| {
                let when = history.event_time(index)?.to_string();
                let sentence = history.describe(index)?;
                Some(view! {
                    <li>
                        <span class="muted">{when}</span>
                        " "
                        {sentence}
                    </li>
                })
            };
            (0..count.get()).filter_map(line).collect_view()
        })
    };
    view! {
        <ol class="inline-lab-summary" aria-label="Events so far">
            {lines}
        </ol>
    }
    .into_any()
}

/// Applies `action` to a node as soon as it is clicked, then resumes playback.
pub(super) fn act_on_click(playback: Playback, action: &str) {
    let Some(kind) = playback.lab.action(action) else {
        return;
    };

    Effect::new(move |_| {
        let ActionTarget::Node(node) = playback.selection.get() else {
            return;
        };
        playback.selection.set(ActionTarget::World);

        let crashed = untrack(|| is_down(&playback.run(), node));
        // Clicking a crashed node restarts it.
        let kind = match playback.lab.action("restart") {
            Some(restart) if crashed => restart,
            _ => kind,
        };
        playback.act(kind, ActionTarget::Node(node), 0);
        playback.playing.set(true);
    });
}

/// Returns whether the last action on `node` up to the cursor crashed it.
fn is_down(run: &Run, node: u16) -> bool {
    let target = ActionTarget::Node(node);
    let last = run.actions.iter().rfind(|action| action.on == target && action.at <= run.cursor);
    last.is_some_and(|action| CRASH_FAULTS.contains(&action.kind))
}

#[cfg(test)]
mod tests {
    use super::*;
    use hb_sim::protocol::sample::LAB;
    use hb_sim::{Action, Micros};

    #[test]
    fn node_is_down_between_crash_and_restart() {
        let mut run = Run::new(&LAB);
        run.add_action(Action::on_node(5, "crash", 3));
        run.add_action(Action::on_node(9, "restart", 3));

        let at = |cursor| {
            let cursor = Micros(cursor);
            Run { cursor, ..run.clone() }
        };

        assert!(!is_down(&at(4_000), 3));
        assert!(is_down(&at(6_000), 3));
        assert!(!is_down(&at(6_000), 2));
        assert!(!is_down(&at(9_000), 3));
    }
}
