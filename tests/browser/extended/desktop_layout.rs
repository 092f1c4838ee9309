//! Tests for the desktop chapter layout: sidenotes and the outline.

use crate::support::session::browser;

#[test]
fn sidenotes_appear_only_on_wide_pages() {
    browser().run_test(|session| async move {
        // Check what is painted to the right of the text, level with the citation.
        let has_sidenote = "(() => {
            const cite = document.querySelector('.chapter-body > .prose > p a[data-author]');
            cite.scrollIntoView({ block: 'center', behavior: 'instant' });
            const [line, text] = [cite, cite.closest('p')].map(e => e.getBoundingClientRect());
            return [10, 20, 30, 40].some(down => \
                document.elementFromPoint(text.right + 60, line.top + down) === cite);
        })()";
        let fits = "document.documentElement.scrollWidth <= innerWidth";

        session.set_viewport(1280, 800).await;
        session.open("/chapter/crdts/").await;
        session.expect("the sidenote is visible", has_sidenote).await;
        session.expect("the page has no horizontal overflow", fits).await;

        session.set_viewport(1100, 800).await;
        session.expect("the sidenote is hidden", &format!("!{has_sidenote}")).await;
    });
}

#[test]
fn outline_highlights_current_section() {
    browser().run_test(|session| async move {
        for page in ["/chapter/crdts/", "/walkthrough/url-shortener/"] {
            session.open(page).await;
            for index in [3, 1] {
                let heading = format!("document.querySelectorAll('.prose > h2')[{index}]");
                session.execute(&format!("{heading}.scrollIntoView()")).await;
                let current_links =
                    "[...document.querySelectorAll('.outline [aria-current]')].map(a => a.hash)";
                let is_current = format!("{current_links}.join() === '#' + {heading}.id");
                session.wait_until("only the current section is highlighted", &is_current).await;
            }
        }
    });
}
