//! The page for one step of a lesson.

use leptos::prelude::*;

use super::progress::{Passage, Progress};
use super::{Place, STEP_PREFIX, handle_presenter_key, move_presentation, player};
use crate::controls::parameters::InlineControls;
use crate::dom::{events, focus, remote};
use crate::draw::shape::html_shape;
use crate::hydrate::control_group::ControlGroup;
use crate::hydrate::hydration_boundary::HydrationBoundary;
use crate::layout::figure;
use crate::layout::shell::ExtraControls;
use crate::layout::title::TitleBar;
use crate::player::announcer::Announcer;
use crate::player::playback::Playback;
use crate::player::{playback_driver, saved_run, timeline};
use crate::site::full_screen::FullScreenButton;
use crate::site::next_activity::{NextActivity, NextLink};
use crate::site::run_url::{FRAGMENT_PREFIX, workbench_url};
use crate::widgets::outcome::{OutcomeLine, with_nbsp};
use crate::widgets::visualizations::{Visualization, find_or_first};
use hb_route::Route;
use hb_sim::Run;
use hb_sim::lesson::{Answer, Lesson, Step};
use hb_sim::origin::{self, Origin};

/// The selector for the main button.
const ADVANCE_BUTTON: &str = "[data-command=advance]";

/// Renders the step at `index` around its lab.
pub(super) fn step(
    place: &Place,
    index: usize,
    step: &Step,
    answer: RwSignal<Option<usize>>,
    playback: Playback,
    visualizations: &[Visualization],
) -> AnyView {
    playback_driver::drive(playback);
    figure::act_on_click(playback, step.on_select.as_deref().unwrap_or_default());

    let progress = Progress::new(playback, step, answer);
    // A reader who comes back doesn't have to watch it again.
    if index < place.furthest.get_value()
        && !step.pauses.is_empty()
        && !untrack(|| progress.is_asking())
    {
        progress.finish();
    }
    if step.ends_at_cursor() {
        let span = step.span(playback.lab);
        playback.follow_controls(move || span.clone());
    }
    let id = origin::Place::step_id(&place.script.slug, index);
    saved_run::keep_changes(playback, &id);
    saved_run::keep_cursor(playback, &id);

    let stored_place = StoredValue::new(place.clone());
    Effect::new(move |_| {
        events::on_window(leptos::ev::keydown, move |event| {
            untrack(|| handle_presenter_key(&stored_place.get_value(), progress, &event));
        });
    });
    remote::listen(
        move || stored_place.read_value().full_screen.covers_page(),
        move |direction| move_presentation(&stored_place.get_value(), progress, direction),
    );

    let visualization = find_or_first(visualizations, &step.view).cloned();
    let view_id = visualization.as_ref().map_or("", |visualization| visualization.id);
    // A step that is only watched has its own narration, and the lab's could give an answer away.
    let has_summary = step.is_hands_on() && !step.hide_summary;
    let outcome = has_summary.then(|| view! { <OutcomeLine playback /> });

    let (lab_link, lab_button) = lab_links(place, playback, id, view_id);
    let header = header(place, lab_link);
    let heading = step.title.clone();
    let passages = passages(&place.script.lesson, step, progress);
    let player = player::view(step, playback, progress);
    let marks = step_links(place, index);
    let controls = controls(step, progress, playback);
    let further_reading = (index == place.last()).then(|| further_reading(place, lab_button));
    let navigation = navigation(place, index, progress);

    view! {
        <section
            class="lab lab-layout lesson"
            class:is-predicting=move || progress.is_asking()
            data-lab=playback.lab.id
            data-step=index + 1
            data-playing=move || playback.playing.get().to_string()
            aria-labelledby="lesson-title"
        >
            {header}
            <div class="lab-column">
                <div class="lesson-text">
                    <h2 tabindex="-1">{heading}</h2>
                    {passages}
                </div>
                <div class="lesson-controls">
                    <HydrationBoundary>{controls}</HydrationBoundary>
                    {further_reading}
                </div>
            </div>
            <div class="lab-display">
                <div
                    class="lab-stage lab-view"
                    aria-busy=move || playback.is_simulating().then_some("true")
                    data-view=view_id
                    role="group"
                    aria-label="Diagram"
                    tabindex="0"
                >
                    <HydrationBoundary>
                        {visualization.as_ref().map(Visualization::draw)}
                    </HydrationBoundary>
                </div>
                <div class="visually-hidden">
                    <HydrationBoundary>{outcome}</HydrationBoundary>
                </div>
                <ControlGroup class="lab-player" label="Player">
                    {player}
                    {help_buttons(playback, progress)}
                </ControlGroup>
            </div>
            {navigation}
            {marks}
            <Announcer playback />
        </section>
    }
    .into_any()
}

/// Renders the header's link and the last step's button to the workbench, which opens as the reader
/// left it. If they left nothing there, the step's run goes along, but only if they have made it
/// their own. Its settings are chosen to make one point.
fn lab_links(
    place: &Place,
    playback: Playback,
    step_id: String,
    view_id: &'static str,
) -> (AnyView, AnyView) {
    let save_run = saved_run::keep_for_return(playback, &step_id);
    let place = StoredValue::new(place.clone());
    let leave = move |_| {
        save_run();
        place.read_value().keep_for_return();
    };

    let kept = RwSignal::new(None);
    Effect::new(move |_| kept.set(saved_run::kept_workbench(playback.lab.id)));

    let url = move || {
        if let Some(link) = kept.get() {
            let origin = Origin { scenario: None, place: Some(step_id.clone()) };
            return format!(
                "{}#{FRAGMENT_PREFIX}{}",
                Route::Lab(playback.lab.id).url(),
                origin.append_to(&link)
            );
        }

        let scenario = playback.lab.opening_scenario().filter(|_| !playback.has_changed());
        let origin =
            Origin { scenario: scenario.map(|scenario| scenario.id), place: Some(step_id.clone()) };
        match scenario {
            Some(scenario) => {
                workbench_url(&Run::initial(playback.lab), scenario.visualization, &origin)
            }
            None => workbench_url(&playback.paused_run(), view_id, &origin),
        }
    };
    let url = Signal::derive(url);
    let switch = view! {
        <a data-command="open-lab" href=url on:click=leave>
            "Lab"
        </a>
    };
    let button = view! {
        <a class="button" data-command="continue-in-lab" href=url on:click=leave>
            "Open the lab"
        </a>
    };
    (switch.into_any(), button.into_any())
}

/// Renders the lesson's title, and the switch to the workbench.
fn header(place: &Place, lab_link: AnyView) -> AnyView {
    let title = place.script.lesson.title.clone();
    view! {
        <TitleBar id="lesson-title".to_owned() title>
            <p class="lab-modes segmented">
                <span aria-current="page">"Lesson"</span>
                {lab_link}
            </p>
        </TitleBar>
    }
    .into_any()
}

/// Renders a link to each step, as a progress bar.
fn step_links(place: &Place, index: usize) -> AnyView {
    let page = Route::Lesson(&place.script.slug).url();
    let link = |(other, step): (usize, &Step)| {
        let number = other + 1;
        let label = format!("Step {number}: {}", step.title);
        let place = place.clone();
        // The router would change the fragment without reporting it.
        let open = move |event: leptos::ev::MouseEvent| {
            event.prevent_default();
            place.open(other);
        };

        view! {
            <a
                href=format!("{page}#{STEP_PREFIX}{number}")
                title=label.clone()
                aria-label=label
                aria-current=(other == index).then_some("step")
                on:click=open
            ></a>
        }
    };

    let links = place.script.lesson.steps.iter().enumerate().map(link).collect_view();
    view! {
        <nav class="lesson-marks" aria-label="Steps">
            {links}
        </nav>
    }
    .into_any()
}

/// Renders text in which `**` starts and ends bold text. A term has the color of what it names.
fn rich(lesson: &Lesson, text: &str) -> AnyView {
    let part = |(index, part): (usize, &str)| {
        let color = lesson.colors.get(part).map(|tone| tone.id());
        let text = with_nbsp(part.to_owned());
        if index % 2 == 0 {
            html_shape! { <span>{text}</span> }
        } else {
            html_shape! { <strong data-color=color>{text}</strong> }
        }
    };
    text.split("**")
        .enumerate()
        .filter(|(_, part)| !part.is_empty())
        .map(part)
        .collect_view()
        .into_any()
}

/// Whether a text or an answer is colored as right or as wrong.
#[derive(Clone, Copy)]
enum Tone {
    Neutral,
    Right,
    Wrong,
}

impl Tone {
    /// Returns the value of the `data-tone` attribute.
    const fn id(self) -> &'static str {
        match self {
            Self::Neutral => "",
            Self::Right => "right",
            Self::Wrong => "wrong",
        }
    }
}

/// One of the texts that a step can show.
struct PassageText {
    passage: Passage,
    tone: Tone,
    /// The text, in the format of [`rich`].
    text: String,
}

/// Returns every text that a step can show.
fn passage_texts(step: &Step) -> Vec<PassageText> {
    let mut texts = Vec::new();
    let mut add = |passage: Passage, tone: Tone, text: String| {
        texts.push(PassageText { passage, tone, text });
    };

    if let Some(prediction) = &step.predict {
        add(Passage::Opening, Tone::Neutral, format!("{} **{}**", step.text, prediction.ask));
        for (index, answer) in prediction.options.iter().enumerate() {
            if answer.right_if.is_some() {
                add(Passage::Answer(index), Tone::Right, format!("**Right.** {}", answer.why));
            } else {
                add(Passage::Answer(index), Tone::Wrong, format!("**Not quite.** {}", answer.why));
            }
        }
    } else {
        add(Passage::Opening, Tone::Neutral, step.text.clone());
    }

    for (index, pause) in step.pauses.iter().enumerate() {
        add(Passage::Pause(index), Tone::Neutral, pause.say.clone());
    }

    if let Some(goal) = &step.goal {
        add(Passage::Solved, Tone::Right, format!("**Done.** {}", goal.say));
        for (index, hint) in goal.hints.iter().enumerate() {
            add(Passage::Hint(index), Tone::Wrong, format!("**Not yet.** {}", hint.say));
        }
    }

    add(Passage::Changed, Tone::Neutral, "You changed the run. Start over to go on.".to_owned());
    texts
}

/// Renders all of a step's texts in one place, so that the diagram stays still when they change.
fn passages(lesson: &Lesson, step: &Step, progress: Progress) -> AnyView {
    let texts = passage_texts(step);
    let current = Memo::new(move |_| progress.passage());

    let paragraphs = texts.iter().map(|&PassageText { passage, tone, ref text }| {
        let text = rich(lesson, text);
        let is_hidden = move || (current.get() != passage).to_string();
        view! {
            <p data-tone=tone.id() aria-hidden=is_hidden>
                {text}
            </p>
        }
    });
    let paragraphs = paragraphs.collect_view();

    // Screen readers don't reliably announce text that only becomes visible.
    let spoken = move || {
        let passage = current.get();
        let shown = texts.iter().find(|text| text.passage == passage)?;
        (passage != Passage::Opening).then(|| shown.text.replace("**", ""))
    };

    view! {
        <div class="lesson-passages">{paragraphs}</div>
        <p class="visually-hidden" role="status">
            {spoken}
        </p>
    }
    .into_any()
}

/// Renders a step's answers, action buttons, and parameters, and then the lab's own controls.
fn controls(step: &Step, progress: Progress, playback: Playback) -> AnyView {
    let options = step.predict.iter().flat_map(|prediction| &prediction.options);
    let answers = options.enumerate().map(|(index, answer)| answer_button(index, answer, progress));
    let answers = answers.collect_view();

    let buttons = step.buttons.iter().cloned().map(|button| {
        let label = button.label.clone();
        let button = StoredValue::new(button);
        let is_used_up = Memo::new(move |_| progress.is_used_up(&button.read_value()));
        let press = move |_| {
            if !is_used_up.get_untracked() {
                progress.press(&button.get_value());
            }
        };

        view! {
            <button
                type="button"
                data-press="repeat"
                aria-disabled=move || is_used_up.get().then_some("true")
                on:click=press
            >
                {label}
            </button>
        }
    });
    let buttons = buttons.collect_view();

    let ids = step.controls.clone();
    let custom = use_context().map(|ExtraControls(render)| render.run(()));

    let answer_group = (!answers.is_empty()).then(|| {
        view! {
            <ControlGroup class="answers lesson-answers" label="Your prediction">
                {answers}
            </ControlGroup>
        }
    });
    let action_group = (!buttons.is_empty()).then(|| {
        view! {
            <ControlGroup class="lesson-actions" label="Actions">
                {buttons}
            </ControlGroup>
        }
    });

    view! {
        {answer_group}
        {action_group}
        <InlineControls playback ids />
        {custom}
        {timeline::skipped_own_action(playback)}
    }
    .into_any()
}

/// Renders the button for the answer at `index`. Choosing any answer reveals the right one.
fn answer_button(index: usize, answer: &Answer, progress: Progress) -> AnyView {
    let is_right = answer.right_if.is_some();
    let text = with_nbsp(answer.text.clone());
    let tone = move || {
        let chosen = progress.answer.get()?;
        if is_right {
            Some(Tone::Right.id())
        } else {
            (chosen == index).then_some(Tone::Wrong.id())
        }
    };
    let is_pressed = move || (progress.answer.get() == Some(index)).to_string();

    // Another answer can be chosen later, to read its explanation.
    let choose = move |_| {
        progress.restart();
        progress.answer.set(Some(index));
        request_animation_frame(reveal_right_answer);
    };

    view! {
        <button type="button" data-tone=tone aria-pressed=is_pressed on:click=choose>
            {text}
        </button>
    }
    .into_any()
}

/// Scrolls down to the right answer, but never past the explanation.
fn reveal_right_answer() {
    let find = |selector: &str| document().query_selector(selector).ok().flatten();
    let Some(answer) = find(".lesson-answers > [data-tone=right]") else { return };
    let Some(explanation) = find(".lesson-passages") else { return };
    let Some(root) = document().document_element() else { return };

    let overflow = answer.get_bounding_client_rect().bottom() - f64::from(root.client_height());
    let distance = overflow.min(explanation.get_bounding_client_rect().top());
    if distance > 0.0 {
        window().scroll_by_with_x_and_y(0.0, distance);
    }
}

/// Renders the Back, Present, and Next buttons. Next stands out once the step is complete.
fn navigation(place: &Place, index: usize, progress: Progress) -> AnyView {
    let full_screen = place.full_screen;
    let is_first = index == 0;
    let is_last = index == place.last();
    let place = StoredValue::new(place.clone());
    let open = move |index| move |_| place.get_value().open(index);

    view! {
        <ControlGroup class="compact lesson-navigation" label="Steps">
            <button
                type="button"
                data-command="previous-step"
                data-press="repeat"
                disabled=is_first
                on:click=open(index.saturating_sub(1))
            >
                "Back"
            </button>
            <FullScreenButton full_screen />
            <button
                type="button"
                data-command="advance"
                data-press="repeat"
                class:primary=move || progress.is_complete() && !is_last
                disabled=is_last
                on:click=open(index + 1)
            >
                "Next"
            </button>
        </ControlGroup>
    }
    .into_any()
}

/// Renders the Start over and Show me buttons. Each keeps its place while it isn't needed.
fn help_buttons(playback: Playback, progress: Progress) -> AnyView {
    // Both buttons can disable themselves, so they pass the focus on.
    let then_focus = move |act: fn(Progress)| {
        move |_| {
            act(progress);
            focus::move_to_selector(ADVANCE_BUTTON);
        }
    };

    view! {
        <button
            type="button"
            class="quiet"
            data-command="restart"
            data-press="once"
            disabled=move || !playback.has_changed()
            on:click=then_focus(Progress::restart)
        >
            "Start over"
        </button>
        <button
            type="button"
            class="quiet"
            data-command="help"
            data-press="once"
            hidden=!untrack(|| progress.has_open_goal())
            disabled=move || !progress.has_open_goal()
            on:click=then_focus(Progress::solve)
        >
            "Show me"
        </button>
    }
    .into_any()
}

/// Renders the last step's link to the next activity.
fn next_link(place: &Place) -> AnyView {
    let fallback = match &place.script.next {
        Some((slug, title)) => NextActivity::new("Next lesson", title, &Route::Lesson(slug).url()),
        None => NextActivity::new("Next", "All labs", &Route::Labs.url()),
    };
    view! { <NextLink fallback /> }.into_any()
}

/// Renders the last step's links to more on the same topic.
fn further_reading(place: &Place, lab_button: AnyView) -> AnyView {
    let lesson = &place.script.lesson;
    let link = |url: String, label: &str| {
        let label = label.to_owned();
        html_shape! { <a class="button" href=url>{label}</a> }
    };
    let experiments = place.experiments.iter().map(|experiment| {
        link(experiment.url.clone(), &format!("Try it on {}", experiment.product))
    });

    let links = html_shape! {
        <div class="lesson-onward">
            {link(Route::Question(&lesson.question).url(), "Interview question")}
            {place.script.chapter_url.clone().map(|url| link(url, "Read the chapter"))}
            {experiments.collect_view()}
        </div>
    };
    view! {
        <div class="lesson-next">{next_link(place)} {lab_button}</div>
        {links}
    }
    .into_any()
}
