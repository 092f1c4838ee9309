//! A link back to the meeting from a chapter, question, or run that was opened from it.

use leptos::prelude::*;
use leptos_router::hooks::use_location;

use super::URL;
use hb_components::dom::storage;

/// The session storage key for the URL of the most recently shown meeting.
const STORAGE_KEY: &str = "meeting";

/// A link to the meeting most recently shown in this tab. Hidden if there is none, and on the study
/// group page itself.
#[component]
pub fn BackToMeeting(
    /// The link text.
    label: &'static str,
) -> impl IntoView {
    let path = use_location().pathname;
    let url = RwSignal::new(None::<String>);
    // There is no session storage during SSR.
    Effect::new(move |_| {
        let is_on_group_page = path.with(|path| is_group_path(path));
        url.set(storage::read_session(STORAGE_KEY).filter(|_| !is_on_group_page));
    });
    let is_hidden = move || url.with(Option::is_none);
    view! { <a class="meeting-link" href=move || url.get() hidden=is_hidden>{label}</a> }
}

/// Returns whether `path` is the study group page.
fn is_group_path(path: &str) -> bool {
    let path = path.trim_end_matches('/');
    path.rsplit('/').next() == Some(URL.trim_end_matches('/'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognizes_group_path() {
        for path in ["/group/", "/group", "/a/b/group/"] {
            assert!(is_group_path(path), "{path}");
        }
        for path in ["/", "/chapter/group-theory/", "/group/x/"] {
            assert!(!is_group_path(path), "{path}");
        }
    }
}
