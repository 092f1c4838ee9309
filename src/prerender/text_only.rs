//! A shell for use before the bundles are built. Text and prerendered figures alone take a third of
//! the build time.

use std::fs;
use std::path::Path;

use hb_book::html;
use lol_html::html_content::ContentType;

/// Replaces the notice that index.html shows when WebAssembly can't run.
const BUILDING_MESSAGE: &str = "The labs are still building. You can read all the text and see a static diagram of each lab. This page will reload when they’re ready.";

/// Processes index.html as Trunk would, but without the bundles: copies the stylesheets into
/// `dir` and returns the page that links them.
///
/// # Errors
/// Returns an error if a file can't be read or copied.
pub fn shell(dir: &Path) -> Result<String, String> {
    let source = fs::read_to_string(crate::source_path("index.html"))
        .map_err(|error| format!("index.html could not be read: {error}"))?;
    let (shell, sheets) = without_trunk(&source);
    for sheet in sheets {
        fs::copy(crate::source_path("style").join(&sheet), dir.join(&sheet))
            .map_err(|error| format!("style/{sheet} could not be copied: {error}"))?;
    }
    Ok(shell)
}

/// Returns the page without its Trunk directives, and the names of its stylesheets.
fn without_trunk(page: &str) -> (String, Vec<String>) {
    let mut names = Vec::new();
    let page = html::remove(page, "link[rel=rust]");
    let page = html::edit(&page, "link[rel=css]", |link| {
        let path = link.get_attribute("href").unwrap_or_default();
        let name = path.trim_start_matches("style/");
        names.push(name.to_owned());
        link.remove_attribute("data-trunk");
        link.set_attribute("rel", "stylesheet")?;
        Ok(link.set_attribute("href", name)?)
    });
    let page = html::edit(&page, ".unsupported-wasm", |notice| {
        notice.set_inner_content(BUILDING_MESSAGE, ContentType::Text);
        Ok(())
    });
    let page = page.replacen("<html ", "<html data-unsupported=\"programs\" ", 1);
    (page, names)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_sheets_drops_bundles_and_shows_notice() {
        let (page, sheets) = without_trunk(include_str!("../../index.html"));
        assert_eq!(sheets.first().map(String::as_str), Some("tokens.css"));
        assert!(page.contains("<link rel=\"stylesheet\" href=\"print.css\""));
        assert!(!page.contains("data-trunk"), "{page}");
        assert!(page.contains(BUILDING_MESSAGE) && !page.contains("support WebAssembly"));
    }
}
