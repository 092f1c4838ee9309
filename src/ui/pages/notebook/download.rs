//! Downloads the notebook as Markdown.

use leptos::prelude::*;

use super::interviews::{self, Problem};
use super::listing;
use crate::shared::library::{Library, LoadState};
use crate::shared::markdown::{escape, quote};
use crate::shared::notebook_entry;
use hb_components::dom::{address, download};
use hb_components::site::{clock, study_store};
use hb_route::Route;
use hb_study::notebook::Entry;

/// Renders the button, unless there is nothing to download.
pub fn button() -> AnyView {
    let library = expect_context::<Library>();
    let contents = library.contents.clone();
    let has_content = Memo::new(move |_| {
        let mut problems = contents.worked_designs.iter();
        study_store::with(|doc| {
            doc.has_notebook() || problems.any(|card| doc.latest_attempt(&card.slug).is_some())
        })
    });

    // Questions' titles and interviews' results may have to be fetched first.
    let is_requested = RwSignal::new(false);
    let status = RwSignal::new(String::new());
    Effect::new(move |_| {
        let Some(text) = is_requested.get().then(|| markdown(&library)).flatten() else { return };
        is_requested.set(false);

        let name = format!("notebook-{}.md", clock::iso_date());
        status.set(if download::text(&name, "text/markdown", &text) {
            format!("Download started: {name}.")
        } else {
            "The browser blocked the download.".to_owned()
        });
    });

    view! {
        <button
            type="button"
            data-command="download-notebook"
            data-press="once"
            hidden=move || !has_content.get()
            on:click=move |_| is_requested.set(true)
        >
            "Download as Markdown"
        </button>
        <span class="visually-hidden" role="status">
            {status}
        </span>
    }
    .into_any()
}

/// Returns the whole notebook, or `None` while a part of it loads.
fn markdown(library: &Library) -> Option<String> {
    let site = address::site_url().unwrap_or_default();
    let mut blocks = vec![format!("# Notebook: {}", escape(&library.contents.title))];

    study_store::with(|doc| {
        let has_answers =
            doc.entries().any(|(_, entry)| matches!(entry.page(), Route::Question(_)));
        if has_answers && matches!(library.question_list(), LoadState::Loading) {
            return None;
        }

        for group in listing::groups(library, doc.entries()) {
            blocks.push(format!("## {}", escape(&group.title)));
            for entry in group.ids.iter().filter_map(|id| doc.entry(id)) {
                blocks.extend(entry_blocks(entry, &listing::origin(library, entry), &site));
            }
        }
        Some(())
    })?;

    for problem in interviews::problems(library) {
        blocks.extend(interview_blocks(problem, &site)?);
    }
    Some(blocks.join("\n\n") + "\n")
}

fn entry_blocks(entry: &Entry, origin: &str, site: &str) -> Vec<String> {
    let mut blocks = Vec::new();
    if entry.passage().is_some() {
        blocks.extend(entry.quote().map(|words| quote(&words.text).join("\n")));
        blocks.extend(entry.text.lines().map(escape).filter(|line| !line.is_empty()));
    } else {
        blocks.push(format!("**{}**", escape(&notebook_entry::title(entry))));
        blocks.extend(entry.headline.lines().map(escape));
    }

    let (text, url) = (notebook_entry::link_text(entry), notebook_entry::url(entry));
    blocks.push(format!("[{text}](<{site}{url}>) · {}", escape(origin)));
    blocks
}

/// Returns `None` while a result loads.
fn interview_blocks(problem: Problem, site: &str) -> Option<Vec<String>> {
    let mut blocks = vec![format!("## Mock interviews: {}", escape(&problem.title))];
    for interview in problem.interviews {
        blocks.push(format!("### {}", interview.facts));
        blocks.push(format!("{}. [Open it](<{site}{}>)", interview.result?, interview.url));
        for (field, text) in interview.notes {
            blocks.extend([format!("**{}**", escape(&field)), quote(&text).join("\n")]);
        }
    }
    Some(blocks)
}

#[cfg(test)]
mod tests {
    use super::*;
    use hb_study::notebook::{Passage, Quote, Subject};

    #[test]
    fn a_note_stays_text_and_links_to_its_section() {
        let words =
            Quote { text: "2*3\n# b".to_owned(), before: String::new(), after: String::new() };
        let passage = Passage {
            page: Route::Chapter("caching").url(),
            section: "leases".to_owned(),
            heading: "Leases".to_owned(),
            quote: Some(words),
        };
        let entry = Entry::new(Subject::Passage(passage), "<b>Why?</b>\n\n- ask Ada", 0);

        let expected = [
            "> 2\\*3  \n> \\# b",
            r"\<b\>Why?\</b\>",
            r"\- ask Ada",
            "[Go to the passage](<https://example.org/chapter/caching/#leases>) · Leases",
        ];
        assert_eq!(entry_blocks(&entry, "Leases", "https://example.org/"), expected);
    }
}
