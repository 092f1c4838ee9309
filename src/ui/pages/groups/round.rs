//! The parts of an agenda item's question and answer, and how a member works through them without
//! the slides.

use std::sync::Arc;

use leptos::html::Div;
use leptos::prelude::*;

use crate::shared::markup::HtmlBlock;
use crate::shared::run_mount::mount_lab;
use crate::shared::text;
use hb_book::{LiveScene, Poll, Round, WeekItem};
use hb_components::dom::address;
use hb_components::kit::fold::Fold;
use hb_components::player::figure_config::Figure;
use hb_components::player::saved_run;
use hb_route::Route;
use hb_sim::origin::Place;

/// Renders a round's question, and its choices.
pub fn question(round: &Round) -> AnyView {
    let ask = round.ask.clone().map(|markup| view! { <HtmlBlock markup /> });
    (ask, round.poll.as_ref().map(choices)).into_any()
}

/// Renders a vote's choices.
pub fn choices(poll: &Poll) -> AnyView {
    let choices = poll.lettered().map(|choice| view! { <li>{lettered(choice)}</li> });
    let choices = choices.collect_view();
    view! {
        <ol class="poll" role="list" aria-label="Choices">
            {choices}
        </ol>
    }
    .into_any()
}

/// Renders the right choice, if the round has a vote.
pub fn correct_choice(round: &Round) -> Option<AnyView> {
    let choice = lettered(round.poll.as_ref()?.correct_choice()?);
    Some(view! { <p class="poll-answer">{choice}</p> }.into_any())
}

/// Renders a choice after its letter.
fn lettered((letter, text): (&'static str, &str)) -> AnyView {
    view! {
        <b>{letter}</b>
        " "
        <span>{text.to_owned()}</span>
    }
    .into_any()
}

/// Renders a round's answer.
pub fn answer(round: &Round) -> AnyView {
    (correct_choice(round), view! { <HtmlBlock markup=round.answer.clone() /> }).into_any()
}

/// Renders an item for a member, from the round at `index` on. A later question can give away an
/// answer, so it's folded inside that answer.
pub fn for_member(item: &Arc<WeekItem>, index: usize) -> Option<AnyView> {
    let round = item.script.rounds().into_iter().nth(index)?;
    let starts_open = was_left(item, &round, index, false) || left_round(item, index + 1).is_some();
    let is_revealed = RwSignal::new(round.ask.is_none() || starts_open);
    let frame = NodeRef::<Div>::new();
    let demo = round.answer_scene.is_some().then(|| demo(item, &round, index, is_revealed, frame));
    let question = question(&round);
    let has_question = round.ask.is_some();
    let how_to_vote = round.poll.is_some().then(|| {
        let text = match demo {
            Some(_) => "Tell the group your letter before you press Play.",
            None => "Tell the group your letter.",
        };
        view! { <p class="muted">{text}</p> }
    });

    let id = round_id(&item.id, index);
    let item = Arc::clone(item);
    let rest = move || {
        view! {
            <div class="group-answer">{answer(&round)}</div>
            {next_round(&item, index + 1)}
        }
    };
    let rest = if has_question {
        let on_toggle = Callback::new(move |is_open| {
            // The old scene goes before the new one's lab has started, which would move the answer.
            if let Some(frame) = frame.get_untracked() {
                let style = format!("min-height: {}px", frame.offset_height());
                let _ = frame.set_attribute("style", &style);
            }
            is_revealed.set(is_open);
        });
        view! {
            <Fold class="group-reveal" summary=|| "Show the answer" starts_open on_toggle>
                {rest()}
            </Fold>
        }
        .into_any()
    } else {
        rest().into_any()
    };

    let content = (question, how_to_vote, demo, rest);
    let view = view! {
        <div class="group-round" id=id>
            {content}
        </div>
    };
    Some(view.into_any())
}

/// Renders the fold that has the round at `index`, if there is one.
fn next_round(item: &Arc<WeekItem>, index: usize) -> Option<AnyView> {
    let has_question = item.script.rounds().get(index)?.ask.is_some();
    let label = if has_question { "Next question" } else { "Show it with a change" };
    let starts_open = left_round(item, index).is_some();
    let item = Arc::clone(item);

    let fold = view! {
        <Fold class="group-next-round" summary=move || label starts_open>
            {for_member(&item, index)}
        </Fold>
    };
    Some(fold.into_any())
}

/// Returns the element ID of the round whose demo the reader has left for its lab, if they haven't
/// been back since. It looks at the round at `first` and the later ones.
pub fn left_round(item: &WeekItem, first: usize) -> Option<String> {
    item.script.rounds().iter().enumerate().skip(first).find_map(|(index, round)| {
        let is_left = was_left(item, round, index, true) || was_left(item, round, index, false);
        is_left.then(|| round_id(&item.id, index))
    })
}

fn round_id(item: &str, index: usize) -> String {
    format!("round-{item}-{index}")
}

/// Returns whether the reader has left the scene of a round's vote, or that of its answer.
fn was_left(item: &WeekItem, round: &Round, index: usize, is_voting: bool) -> bool {
    let id = scene_id(&item.id, index, is_voting);
    round.answer_scene.as_ref().is_some_and(|scene| saved_run::awaits_return(&scene.lab, &id))
}

fn scene_id(item: &str, index: usize, is_voting: bool) -> String {
    format!("{}-{item}-{index}", if is_voting { "vote" } else { "answer" })
}

/// Renders a round's paused setup, which plays to its outcome when the answer is revealed.
fn demo(
    item: &WeekItem,
    round: &Round,
    index: usize,
    is_revealed: RwSignal<bool>,
    frame: NodeRef<Div>,
) -> AnyView {
    let is_voting = Memo::new(move |_| !is_revealed.get());
    let plays_from = item.script.plays_from(round);
    let item_id = item.id.clone();
    let round = round.clone();

    let figure = move || {
        let is_voting = is_voting.get();
        let scene = if is_voting { round.scene.clone() } else { round.answer_scene.clone() }?;
        let plays_from = plays_from.clone().filter(|_| !is_voting);
        let id = scene_id(&item_id, index, is_voting);
        Some(view! { <SceneFigure scene plays_from id place="the meeting" class="group-scene" /> })
    };

    view! {
        <div class="group-demo" class:is-voting=move || is_voting.get() node_ref=frame>
            {figure}
        </div>
    }
    .into_any()
}

/// A lab's live scene, with its controls and its player.
#[component]
pub fn SceneFigure(
    scene: LiveScene,
    /// The run from whose cursor it plays. Without one, it opens paused.
    plays_from: Option<String>,
    /// What tells it apart from the lab's other scenes.
    id: String,
    /// What follows “Back to” in the lab.
    place: &'static str,
    class: &'static str,
) -> impl IntoView {
    let figure = Figure {
        id: id.clone(),
        visualization: scene.visualization.clone().unwrap_or_default(),
        controls: scene.controls.clone(),
        has_playback: true,
        plays_from,
        ..Figure::default()
    };
    let html = text::run_placeholder(&scene.lab, &scene.run, "", &figure);

    let element = NodeRef::<Div>::new();
    mount_lab(element, scene.lab.clone());

    Effect::new(move |_| {
        let url = Route::Group.at(&address::fragment());
        let place = Place {
            id: id.clone(),
            name: place.to_owned(),
            url: url.trim_end_matches('#').to_owned(),
            run: scene.run.clone(),
            controls: scene.controls.clone(),
        };
        saved_run::keep_place(&scene.lab, &place);
    });

    view! { <div class=format!("lab-frame {class}") node_ref=element inner_html=html></div> }
}
