//! The reader's topics: the ones to work on, the ones that are going well, and the rest.

use std::sync::Arc;

use leptos::prelude::*;

use crate::shared::level;
use crate::shared::library::Library;
use hb_book::{Curriculum, Level};
use hb_components::kit::fold::Fold;
use hb_components::site::{clock, study_store};
use hb_route::Route;
use hb_study::Document;
use hb_study::practice::{STANDING_RULE, Standing, Tally, TopicResult, drill_url, teach_all};
use hb_theory::prose;

/// A topic as it is listed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Row {
    /// The chapter's slug.
    pub chapter: String,
    /// The chapter's title.
    pub title: String,
    /// The answers that count.
    pub tally: Tally,
    /// Where to work on it: what teaches its first miss, or else its question drill.
    pub url: String,
}

/// Returns a row for every topic, by standing and then weakest first, and subscribes to them.
pub(super) fn rows(library: &Library, curriculum: &Curriculum) -> Vec<Row> {
    let catalog = &curriculum.catalog;
    let level = level::get().unwrap_or(Level::ASSUMED);
    let time = clock::local_time();
    let teachings = study_store::with(|doc| {
        teach_all(&library.contents, curriculum, doc, &doc.misses(catalog, time), time)
    });

    let row = |TopicResult { chapter, tally }| {
        let title = library.card(&chapter)?.title.clone();
        let url = match teachings.iter().find(|teaching| teaching.chapter == chapter) {
            Some(teaching) => teaching.task.url.clone(),
            None => drill_url(&chapter, level, None),
        };
        Some(Row { chapter, title, tally, url })
    };
    study_store::with(|doc| doc.topic_results(catalog, time)).into_iter().filter_map(row).collect()
}

/// Renders the topics, and the way to check more of them, unless the page offers the check already.
pub(super) fn view(curriculum: &Arc<Curriculum>, is_check_offered: Signal<bool>) -> AnyView {
    let library = expect_context::<Library>();
    let rows = Memo::new({
        let curriculum = Arc::clone(curriculum);
        move |_| rows(&library, &curriculum)
    });
    let check_link = check_link(curriculum);

    view! {
        <section class="topics" aria-labelledby="topics">
            <header>
                <h2 id="topics">"Your topics"</h2>
            </header>
            {move || groups(rows.get())}
            <Show when=move || !is_check_offered.get()>{check_link.run()}</Show>
            <p class="topics-rule">{STANDING_RULE}</p>
        </section>
    }
    .into_any()
}

/// Renders the topics that have a verdict, and folds the others. Until there is a verdict, the
/// single answers are all there is to show.
fn groups(mut rows: Vec<Row>) -> AnyView {
    let standing = |row: &Row| row.tally.standing();
    let has_verdict = rows.iter().any(|row| standing(row) < Standing::RightSoFar);
    let first_folded = if has_verdict { Standing::RightSoFar } else { Standing::NotTried };
    let folded = rows.split_off(rows.partition_point(|row| standing(row) < first_folded));

    let summary = fold_summary(&folded);
    let is_hidden = folded.is_empty();
    view! {
        {lists(&rows)}
        <Fold class="topics-rest" hidden=is_hidden summary=move || summary.clone()>
            {lists(&folded)}
        </Fold>
    }
    .into_any()
}

fn fold_summary(folded: &[Row]) -> String {
    let untried = folded.iter().filter(|row| row.tally.standing() == Standing::NotTried).count();
    match (folded.len() - untried, untried) {
        (0, _) => format!("{} not tried", prose::count(untried, "topic")),
        (hints, 0) => format!("{} right so far", prose::count(hints, "topic")),
        (hints, _) => {
            format!("{} right so far, and {untried} not tried", prose::count(hints, "topic"))
        }
    }
}

/// Renders a heading and a list for each standing among `rows`, which are ordered by it.
pub(super) fn lists(rows: &[Row]) -> AnyView {
    let list = |group: &[Row]| {
        let (name, heading) = match group.first()?.tally.standing() {
            Standing::WorkOn => ("work-on", "Work on these"),
            Standing::FellShortOnce => ("fell-short", "One question gave you trouble"),
            Standing::GoingWell => ("going-well", "Going well"),
            Standing::RightSoFar => ("right-so-far", "Right so far"),
            Standing::NotTried => ("not-tried", "Not tried"),
        };
        let items = group.iter().map(item).collect_view();

        Some(view! {
            <h3 class="eyebrow">{heading}</h3>
            <ul class="topic-rows" role="list" data-standing=name>
                {items}
            </ul>
        })
    };
    let groups = rows.chunk_by(|left, right| left.tally.standing() == right.tally.standing());
    groups.filter_map(list).collect_view().into_any()
}

fn item(row: &Row) -> AnyView {
    let score = (row.tally.answers > 0).then(|| {
        view! {
            <span class="topic-bar" style=format!("--right: {}%", row.tally.percent_right())></span>
            " "
            <small>{row.tally.to_string()}</small>
        }
    });

    view! {
        <li>
            <a href=row.url.clone()>
                <span>{row.title.clone()}</span>
                {score}
            </a>
        </li>
    }
    .into_any()
}

/// Returns the link that continues the check or starts another, while it has questions left.
fn check_link(curriculum: &Curriculum) -> ViewFn {
    let topics = StoredValue::new(curriculum.check.clone());
    let label = move |doc: &Document| match doc.check(&topics.read_value()) {
        Some(check) if !check.remaining.is_empty() => Some("Continue the check"),
        _ if !doc.can_check_more(&topics.read_value()) => None,
        Some(_) => Some("Check more topics"),
        None => Some("Find your weak topics"),
    };
    let start = move |_| study_store::update(|doc, now| doc.start_check(&topics.read_value(), now));

    // The label is read once, because starting a check would change it under the pointer.
    ViewFn::from(move || {
        study_store::with_untracked(label).map(|label| {
            view! {
                <a class="button" href=Route::Check.url() on:click=start>
                    {label}
                </a>
            }
        })
    })
}
