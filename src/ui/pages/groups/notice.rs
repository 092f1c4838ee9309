//! Says why the page doesn't show what its link describes, and lets the reader choose a version.

use leptos::prelude::*;

use super::state::{Group, Notice};
use crate::shared::library::LoadState;
use hb_components::site::study_store;
use hb_study::groups::GroupPlan;

/// Renders a notice.
pub fn view(group: Group, notice: Notice) -> AnyView {
    let (role, content) = match notice {
        Notice::Problems(problems) => {
            let problems = problems.into_iter().map(|text| view! { <p>{text}</p> });
            ("alert", problems.collect_view().into_any())
        }
        Notice::Diverged(link) => {
            let content = view! {
                <p>
                    "This link and the version saved here were edited separately. Choose the one \
                     to use. The page shows the saved one."
                </p>
                {choice(group, link, Group::adopt)}
            };
            ("alert", content.into_any())
        }
        Notice::Outdated(link) => {
            let content = view! {
                <details class="fold">
                    <summary>"This link is an earlier version. The page shows the latest."</summary>
                    {choice(group, link, Group::revert_to)}
                </details>
            };
            ("status", content.into_any())
        }
    };

    view! {
        <div class="notice group-notice" class:storage-status=role == "alert" role=role>
            {content}
        </div>
    }
    .into_any()
}

/// Renders what only the saved version has beside what only the link's has, each with the button
/// that chooses it.
fn choice(group: Group, link: GroupPlan, use_link: fn(Group, &GroupPlan)) -> AnyView {
    let link = StoredValue::new(link);
    let saved = Memo::new(move |_| study_store::with(|doc| doc.group_plan(&link.read_value().id)));
    let differences = Memo::new(move |_| {
        let LoadState::Ready(courses) = group.courses.get() else { return None };
        let saved = saved.get()?.completed(&courses);
        let link = link.read_value();
        Some((saved.differences_from(&link, &courses), link.differences_from(&saved, &courses)))
    });

    let keep = move |_| {
        if let Some(saved) = saved.get_untracked() {
            group.show(&saved, None);
        }
    };

    view! {
        <div class="versions">
            <div data-version="saved">
                <b>"Only in the saved version"</b>
                {move || differences.get().map(|(saved, _)| lines("The saved version", saved))}
                <button type="button" data-command="keep-saved" data-press="once" on:click=keep>
                    "Keep the saved version"
                </button>
            </div>
            <div data-version="link">
                <b>"Only in the link’s"</b>
                {move || differences.get().map(|(_, link)| lines("The link’s version", link))}
                <button
                    type="button"
                    data-command="use-link"
                    data-press="once"
                    on:click=move |_| use_link(group, &link.get_value())
                >
                    "Use the link’s version"
                </button>
            </div>
        </div>
    }
    .into_any()
}

fn lines(label: &'static str, mut lines: Vec<String>) -> AnyView {
    if lines.is_empty() {
        lines.push("Nothing.".to_owned());
    }
    let lines = lines.into_iter().map(|line| view! { <p>{line}</p> }).collect_view();
    view! {
        <div class="version-text" role="group" aria-label=label tabindex="0">
            {lines}
        </div>
    }
    .into_any()
}
