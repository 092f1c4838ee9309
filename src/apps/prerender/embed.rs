//! Standalone lab pages for embedding in an iframe. They load only the labs bundle.

use anyhow::{Result, bail};
use hb_book::Page;
use hb_components::site::lab_loader::{LAB_ATTR, STANDALONE_ATTR};
use hb_components::site::run_url::lab_url;
use hb_pages::head::{BOOK_TITLE, PageMeta};

use crate::bundles::Script;
use crate::document::escape;

/// Returns the metadata of the embed page. `lab` is the lab's workbench page.
pub fn head(lab: &Page) -> PageMeta {
    PageMeta {
        path: format!("/embed/{}/", lab.card.slug),
        title: format!("{} · {BOOK_TITLE}", lab.card.title),
        description: lab.card.description.clone(),
    }
}

/// Returns the page body: the workbench and a link back to the book. `script` starts the labs
/// bundle.
///
/// # Errors
/// Returns an error if the page has no rendered workbench.
pub fn html(lab: &Page, script: &Script) -> Result<String> {
    let name = escape(&lab.card.slug);

    // The bundle starts only the mount point that is marked as standalone.
    let mount_attribute = format!("{LAB_ATTR}=\"{name}\"");
    let Some((before, after)) = lab.text.as_str().split_once(&mount_attribute) else {
        bail!("lab `{name}` has no workbench to embed");
    };
    let workbench = format!("{before}{mount_attribute} {STANDALONE_ATTR}{after}");

    let book_url = lab_url(&name);
    let script_url = escape(&script.file);
    let integrity = escape(&script.integrity);
    Ok(format!(
        "<main class=\"embed lab-page\">{workbench}\
         <p class=\"embed-from\">From <a target=\"_top\" href=\"{book_url}\">{BOOK_TITLE}</a></p>\
         </main>\n<script src=\"{script_url}\" integrity=\"{integrity}\" defer></script>"
    ))
}

#[cfg(test)]
mod tests {
    use hb_book::{Markup, PageCard};
    use hb_pages::text;

    use super::*;

    fn script() -> Script {
        Script {
            file: "labs-1.js".into(),
            integrity: "sha256-1".into(),
            wasm_integrity: "sha256-2".into(),
        }
    }

    #[test]
    fn rejects_page_without_workbench() {
        let error = html(&Page::default(), &script()).unwrap_err().to_string();
        assert!(error.contains("no workbench"), "{error}");
    }

    #[test]
    fn links_to_book_and_loads_only_labs_bundle() {
        let markup = Markup(Some("<section></section>".into()));
        let lab = Page {
            card: PageCard {
                slug: "quorum".into(),
                title: "Quorums".into(),
                ..PageCard::default()
            },
            text: Markup(Some(text::workbench("quorum", "{}", &markup))),
            ..Page::default()
        };

        let html = html(&lab, &script()).unwrap();

        assert!(html.contains("src=\"labs-1.js\" integrity=\"sha256-1\""));
        assert!(html.contains("data-lab=\"quorum\" data-standalone"), "{html}");
        assert!(html.contains("data-elements=\"1\""), "{html}");
        assert!(html.contains("href=\"lab/quorum/\""));
        assert_eq!(html.matches("<script").count(), 1);
        assert_eq!(head(&lab).path, "/embed/quorum/");
    }
}
