//! The card with today's part of the study plan.

use leptos::prelude::*;

use hb_components::kit::icon::Icon;
use hb_components::site::clock;
use hb_route::Route;
use hb_study::practice::{Plan, Task};
use hb_theory::prose;

/// Renders today's tasks, with a button on the first that isn't done.
pub fn card(plan: Memo<Option<Plan>>, set_date: Callback<()>) -> AnyView {
    let content = move || {
        let plan = plan.read();
        let plan = plan.as_ref()?;
        let next = plan.next_task();
        let rows = plan.on(plan.today).map(|task| row(task, Some(task) == next)).collect_view();

        Some(view! {
            <header>
                <h2 id="today">{heading(plan)}</h2>
                <p>
                    {date(plan, set_date)} " · "
                    <a class="button link-button" href=Route::Plan.url()>
                        "Whole plan"
                    </a>
                </p>
            </header>
            <ol class="link-rows plan-tasks" role="list">
                {rows}
            </ol>
            {ending(next, plan.today)}
        })
    };

    view! {
        <section class="card plan-card" aria-labelledby="today">
            {content}
        </section>
    }
    .into_any()
}

fn heading(plan: &Plan) -> String {
    match plan.minutes_on(plan.today) {
        0 => "Today".to_owned(),
        minutes => format!("Today, {}", prose::count(minutes.into(), "minute")),
    }
}

/// Says how far away the interview is, or asks for its date.
fn date(plan: &Plan, set_date: Callback<()>) -> AnyView {
    let Some(day) = plan.goal.day else {
        let on_click = move |_| set_date.run(());
        return view! {
            <button type="button" class="link-button" data-command="set-date" on:click=on_click>
                "Set a date"
            </button>
        }
        .into_any();
    };

    let countdown = match day - clock::local_time().date() {
        0 => "Interview today".to_owned(),
        1 => "Interview tomorrow".to_owned(),
        days => format!("{days} days to go"),
    };
    countdown.into_any()
}

fn row(task: &Task, is_next: bool) -> AnyView {
    let done = task.is_done().then(|| {
        view! {
            <span class="plan-done" data-icon=Icon::Check.name()>
                " Done · "
            </span>
        }
    });
    let start = is_next.then(|| view! { <span class="button primary">"Start"</span> });

    view! {
        <li>
            <a href=task.url.clone() class:plan-next=is_next>
                <small>{done} {kind_and_minutes(task)}</small>
                " "
                <strong>{task.title.clone()}</strong>
                " "
                <small>{task.reason.clone()}</small>
                " "
                {start}
            </a>
        </li>
    }
    .into_any()
}

/// Returns the line above a task's title.
pub(super) fn kind_and_minutes(task: &Task) -> String {
    format!("{} · {}\u{a0}min", task.activity.kind.label(), task.minutes)
}

/// Renders what follows today's tasks once they are done. `next` is the plan's first unfinished
/// task.
fn ending(next: Option<&Task>, today: i64) -> AnyView {
    match next {
        Some(task) if task.day == today => ().into_any(),
        Some(task) => view! {
            <p class="row plan-ending">
                "That’s all for today. " <a class="button" href=task.url.clone()>
                    "Work ahead"
                </a>
            </p>
        }
        .into_any(),
        None => view! {
            <p class="row plan-ending">
                "You’ve finished the plan. Keep doing the flashcards, and try another mock \
                 interview."
            </p>
        }
        .into_any(),
    }
}
