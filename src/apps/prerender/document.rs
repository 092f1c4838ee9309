//! Builds an HTML document by inserting a page's head, body, and data into the shell, which is
//! index.html.

use anyhow::{Context as _, Result};
use hb_components::hydrate::hydration_guard::{ELEMENT_COUNT_ATTR, count_elements};
use hb_pages::app::{PAGE_DATA, ROOT};
use hb_pages::head::{BOOK_TITLE, PageMeta};
use hb_pages::site_section::SiteSection;
use maud::html;

/// The placeholder comments in index.html for a page's head and body.
const HEAD_MARKER: &str = "<!-- head:";
const BODY_MARKER: &str = "<!-- body:";

/// How many bytes of a page's `<main>` are parsed before the first paint. This is enough to fill a
/// screen, and compresses to less than the stylesheet that the paint also waits for.
const FIRST_SCREEN_BYTES: usize = 48_000;

/// Returns the complete HTML document for a page.
///
/// # Errors
/// Returns an error if the shell lacks either marker.
pub fn document(
    shell: &str,
    head: &PageMeta,
    preview: &str,
    html: &str,
    data: &str,
) -> Result<String> {
    // Without this link, the browser may paint half of a row or a table, which moves when the rest
    // is parsed. Browsers ignore it if the URL has a query. A long page needs IDs, or the paint
    // waits for the page's data, which is the last element.
    let head = format!(
        "{}<link rel=\"expect\" blocking=\"render\" href=\".{}#{}\" />",
        head_html(head, preview),
        escape(&head.path),
        id_below_first_screen(html).unwrap_or(PAGE_DATA)
    );
    let page = replace_comment(shell, HEAD_MARKER, &head)?;

    let body = format!(
        "<div id=\"{ROOT}\" {ELEMENT_COUNT_ATTR}=\"{}\">{html}</div>\n\
         <script type=\"application/json\" id=\"{PAGE_DATA}\">{}</script>",
        count_elements(html),
        escape_script_json(data)
    );
    replace_comment(&page, BODY_MARKER, &body)
}

/// Returns the first ID that is at least [`FIRST_SCREEN_BYTES`] into the page's `<main>`, or `None`
/// if the page is short enough to wait for all of it. A short page, such as the design editor, may
/// put its last elements in a column beside its first.
fn id_below_first_screen(html: &str) -> Option<&str> {
    let start = html.find("<main")? + FIRST_SCREEN_BYTES;
    if html.len() < start + FIRST_SCREEN_BYTES {
        return None;
    }

    let mut tag_starts = html.match_indices('<').map(|(at, _)| at).filter(|&at| at >= start);
    tag_starts.find_map(|at| first_tag_id(&html[at..]))
}

/// Returns the ID of the tag that `html` starts with.
fn first_tag_id(html: &str) -> Option<&str> {
    let (tag, _) = html.split_once('>')?;
    let (_, value) = tag.split_once(" id=\"")?;
    let (id, _) = value.split_once('"')?;
    Some(id)
}

/// Appends a `<style>` element to the page's head, unless `style` is empty.
///
/// # Errors
/// Returns an error if the page has no `</head>`.
pub fn with_style(page: &str, style: &str) -> Result<String> {
    let (before, after) = page.split_once("</head>").context("index.html has no </head>")?;
    let style = match style {
        "" => String::new(),
        style => format!("<style>{style}</style>"),
    };
    Ok(format!("{before}{style}</head>{after}"))
}

/// Returns the document for a page that doesn't run the app, without the `<noscript>` notice.
///
/// # Errors
/// Returns an error if the shell lacks either marker.
pub fn static_document(shell: &str, head: &PageMeta, preview: &str, html: &str) -> Result<String> {
    let mut page = replace_comment(shell, HEAD_MARKER, &head_html(head, preview))?;
    if let (Some(start), Some(end)) = (page.find("<noscript>"), page.find(BODY_MARKER))
        && start < end
    {
        page.replace_range(start..end, "");
    }
    replace_comment(&page, BODY_MARKER, html)
}

/// Returns the header of a page that doesn't run the app. It has no menu and no search.
pub fn static_header() -> String {
    let header = html! {
        header.site-header {
            a.site-title href="./" { (BOOK_TITLE) }
            nav.site-nav aria-label="Book" {
                @for section in SiteSection::ALL {
                    a.wide-only[section.is_wide_only()] href=(section.url()) { (section.name()) }
                }
            }
        }
    };
    header.into_string()
}

/// Adds a `<meta>` tag to the shell's head. The page looks it up by `name` when it needs to load a
/// bundle.
///
/// # Errors
/// Returns an error if the shell lacks the head marker.
pub fn with_meta(shell: &str, name: &str, content: &str) -> Result<String> {
    let (before, after) = shell
        .split_once(HEAD_MARKER)
        .with_context(|| format!("index.html has no comment starting with {HEAD_MARKER:?}"))?;
    Ok(format!(
        "{before}<meta name=\"{name}\" content=\"{}\" />\n    {HEAD_MARKER}{after}",
        escape(content)
    ))
}

fn replace_comment(page: &str, start: &str, replacement: &str) -> Result<String> {
    let missing = || format!("index.html has no comment starting with {start:?}");
    let (before, rest) = page.split_once(start).with_context(missing)?;
    let (_, after) = rest.split_once("-->").with_context(missing)?;
    Ok(format!("{before}{replacement}{after}"))
}

fn head_html(head: &PageMeta, preview: &str) -> String {
    let title = escape(&head.title);
    let description = escape(&head.description);
    format!(
        "<base href=\"{}\" />\n    <title>{title}</title>\n    \
         <meta name=\"description\" content=\"{description}\" />\n    {preview}",
        base_href(&head.path)
    )
}

/// Returns the relative path from a page to the site root, such as `../../` for `/chapter/x/`.
fn base_href(path: &str) -> String {
    let depth = path.split('/').filter(|segment| !segment.is_empty()).count();
    if depth == 0 { "./".to_owned() } else { "../".repeat(depth) }
}

/// Escapes `text` for use in HTML content or a double-quoted attribute.
pub fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}

/// Escapes JSON so that it cannot close the enclosing `<script>` element.
fn escape_script_json(json: &str) -> String {
    json.replace('<', "\\u003c")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn head(path: &str) -> PageMeta {
        PageMeta {
            path: path.to_owned(),
            title: "A < B".to_owned(),
            description: "Says \"so\"".to_owned(),
        }
    }

    #[test]
    fn base_href_matches_path_depth() {
        assert_eq!(base_href("/"), "./");
        assert_eq!(base_href("/about/"), "../");
        assert_eq!(base_href("/chapter/time-and-clocks/"), "../../");
    }

    #[test]
    fn escapes_head_and_data() {
        let shell = "<head><!-- head: x --></head><body><!-- body: y --></body>";
        let page = document(shell, &head("/"), "", "<p>text</p>", "{\"a\":\"</script>\"}").unwrap();

        assert!(page.contains("<title>A &lt; B</title>"));
        assert!(page.contains("content=\"Says &quot;so&quot;\""));
        assert!(page.contains("<div id=\"app\" data-elements=\"1\"><p>text</p></div>"));
        assert!(page.contains("\\u003c/script>"));
    }

    #[test]
    fn first_paint_waits_for_one_screen_or_the_whole_page() {
        let shell = "<head><!-- head: x --></head><body><!-- body: y --></body>";
        let page = |bytes| {
            let text = "x".repeat(bytes);
            let html =
                format!("<main><p id=\"top\">{text}</p><code> id=\"no\"</code><p id=\"end\">");
            document(shell, &head("/a/"), "", &html, "{}").unwrap()
        };

        assert!(page(2 * FIRST_SCREEN_BYTES).contains("href=\"./a/#end\""));
        assert!(page(FIRST_SCREEN_BYTES).contains(&format!("href=\"./a/#{PAGE_DATA}\"")));
    }

    #[test]
    fn adds_meta_and_keeps_marker() {
        let shell = with_meta("<head><!-- head: x --></head>", "worker", "worker-1.js").unwrap();
        assert!(shell.contains("<meta name=\"worker\" content=\"worker-1.js\" />"));
        assert!(shell.contains("<!-- head: x -->"));
        assert!(with_meta("<html></html>", "worker", "worker-1.js").is_err());
    }

    #[test]
    fn static_page_omits_noscript() {
        let shell = "<head><!-- head: x --></head>\
            <body><noscript>off</noscript><p>none</p><!-- body: y --></body>";
        let page = static_document(shell, &head("/a/"), "<meta />", "<p>text</p>").unwrap();

        assert!(page.ends_with("</head><body><p>text</p></body>"), "{page}");
        assert!(page.contains("<base href=\"../\" />") && page.contains("<meta />"));
    }

    #[test]
    fn rejects_shell_without_markers() {
        assert!(document("<html></html>", &head("/"), "", "", "{}").is_err());
    }
}
