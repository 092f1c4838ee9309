//! Saves a run or a design in the reader's notebook.

use leptos::prelude::*;

use super::{clock, study_store};
use hb_route::Route;
use hb_study::notebook::{Entry, Subject, TooLarge};

/// Adds an entry to the notebook, unless it's there.
///
/// # Errors
/// Returns an error if it's too large to save.
pub fn add(entry: &Entry) -> Result<(), TooLarge> {
    study_store::open();
    let delta = study_store::with_untracked(|doc| doc.add_entry(entry, clock::now()))?;
    study_store::update(|_, _| delta);
    Ok(())
}

/// The state of a “Save to notebook” button.
#[derive(Clone, Copy, Debug, Default)]
pub struct SaveToNotebook {
    /// What the last press did, with the URL of the notebook's tab if the entry is there.
    status: RwSignal<Option<(String, Option<String>)>>,
}

impl SaveToNotebook {
    /// Saves the run in `link` under `title`.
    pub fn save_run(self, link: String, title: &str, headline: String) {
        let entry = Entry { headline, ..Entry::new(Subject::Run(link), title, clock::now()) };
        self.save(Some(entry), Route::Notebook.url());
    }

    /// Saves a design under `title`. `None` stands for one that is too large for a link.
    pub fn save_design(self, design: Option<Subject>, title: &str) {
        let entry = design.map(|design| Entry::new(design, title, clock::now()));
        self.save(entry, format!("{}?tab=designs", Route::Notebook));
    }

    fn save(self, entry: Option<Entry>, url: String) {
        self.status.set(Some(match entry.ok_or(TooLarge).and_then(|entry| add_titled(&entry)) {
            Ok(message) => (message, Some(url)),
            Err(error) => (error.to_string(), None),
        }));
    }

    /// Forgets the last press, whose status no longer describes what is on screen.
    pub fn reset(self) {
        if self.status.read_untracked().is_some() {
            self.status.set(None);
        }
    }

    /// Renders what the last press did.
    #[must_use]
    pub fn status(self) -> AnyView {
        let describe = |(message, url): (String, Option<String>)| {
            (
                message,
                url.map(|url| {
                    view! {
                        " "
                        <a href=url>"Open the notebook"</a>
                    }
                }),
            )
        };
        view! {
            <p class="notebook-status" role="status">
                {move || self.status.get().map(describe)}
            </p>
        }
        .into_any()
    }
}

/// Adds an entry, or gives its title to the same one if that has none. Says which, in a sentence.
fn add_titled(entry: &Entry) -> Result<String, TooLarge> {
    study_store::open();
    let Some(saved) = study_store::with_untracked(|doc| doc.entry(&entry.id()).cloned()) else {
        return add(entry).map(|()| "Saved.".to_owned());
    };

    Ok(match (saved.text.as_str(), entry.text.as_str()) {
        ("", "") => "It’s saved already.".to_owned(),
        ("", title) => {
            let titled = Entry { text: title.to_owned(), ..saved.clone() };
            study_store::update(|doc, now| doc.save_entry(&titled, now));
            "Saved.".to_owned()
        }
        (title, _) => format!("It’s saved already, as “{title}”."),
    })
}
