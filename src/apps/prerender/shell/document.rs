//! Builds an HTML document by inserting a page's head, body, and data into the shell, which is
//! index.html.

use anyhow::{Context as _, Result, ensure};
use hb_components::hydrate::hydration_guard::count_elements;
use hb_pages::app::{PAGE_DATA, ROOT};
use hb_pages::shared::head::{BOOK_TITLE, PageMeta};
use hb_pages::shared::site_section::SiteSection;
use lol_html::html_content::{ContentType, Element};
use lol_html::{HandlerResult, RewriteStrSettings, doc_comments};
use maud::{Markup, PreEscaped, html};

use super::{history_script, style};
use hb_route::Route;

/// The placeholder comments in index.html for a page's head and body.
const HEAD_MARKER: &str = "<!-- head:";
const BODY_MARKER: &str = "<!-- body:";

/// How many bytes of a page's `<main>` are parsed before the first paint. This is enough to fill a
/// screen, and compresses to less than the stylesheet that the paint also waits for.
const FIRST_SCREEN_BYTES: usize = 48_000;

/// The layouts that fill the window: a lab, the design editor, and a lesson. Their last elements
/// can be on the first screen, and Chromium may not hide the site's header until they're parsed.
const FULL_WINDOW_LAYOUTS: &str = ".lab-page, .lesson-page";

/// The shell, cut where pages add to it, so that it isn't parsed again for every page.
pub struct Shell {
    before_head: Markup,
    before_styles: Markup,
    after_styles: Markup,
    /// From `</head>` through `<body>`.
    body_start: Markup,
    /// The notices for browsers that can't run the app.
    notices: Markup,
    after_body: Markup,
    /// From `</body>` on.
    end: Markup,
}

/// What a page adds to the shell, in document order.
#[derive(Default)]
pub struct Parts {
    /// The script that has to run before any relative URL is resolved.
    pub head_script: Markup,
    /// The tags for link previews.
    pub preview: Markup,
    /// The stylesheet and the fonts.
    pub styles: Markup,
    /// The last elements of the head.
    pub head_end: Markup,
    /// The last elements of the body.
    pub body_end: Markup,
}

impl Shell {
    /// Cuts up index.html, whose stylesheet links have been replaced with a placeholder.
    ///
    /// # Errors
    /// Returns an error if a marker is missing or out of order.
    pub fn parse(shell: &str) -> Result<Self> {
        let (before_head, rest) = split_around_comment(shell, HEAD_MARKER)?;
        let (before_styles, rest) = split_around_comment(rest, style::PLACEHOLDER)?;
        let (after_styles, rest) = split_before(rest, "</head>")?;
        let (body_start, rest) = split_before(rest, "<noscript>")?;
        let (notices, rest) = split_around_comment(rest, BODY_MARKER)?;
        let (after_body, rest) = split_before(rest, "</body>")?;

        let end = PreEscaped(rest.to_owned());
        Ok(Self { before_head, before_styles, after_styles, body_start, notices, after_body, end })
    }

    /// Returns the document for a page that the app hydrates.
    pub fn document(&self, head: &PageMeta, parts: &Parts, html: &str, data: &str) -> String {
        // Without this link, the browser may paint half of a row or a table, which moves when the
        // rest is parsed. Browsers ignore it if the URL has a query. A long page needs IDs, or the
        // paint waits for the page's data, which is the last element.
        let id = id_below_first_screen(html).unwrap_or(PAGE_DATA);
        let app_head = html! {
            (history_script::html())
            link rel="expect" blocking="render" href={ "." (head.path) "#" (PreEscaped(id)) };
        };

        let body = html! {
            (self.notices)
            div id=(ROOT) data-elements=(count_elements(html)) { (PreEscaped(html)) }
            "\n"
            script type="application/json" id=(PAGE_DATA) { (PreEscaped(escape_script_json(data))) }
        };
        self.fill(head, parts, &app_head, &body.into_string())
    }

    /// Returns the notices for browsers that can't run a bundle.
    pub fn notices(&self) -> &str {
        &self.notices.0
    }

    /// Returns the document for a page that doesn't run the app, without the notices.
    pub fn static_document(&self, head: &PageMeta, parts: &Parts, html: &str) -> String {
        self.fill(head, parts, &Markup::default(), html)
    }

    fn fill(&self, head: &PageMeta, parts: &Parts, app_head: &Markup, body: &str) -> String {
        let page = html! {
            (self.before_head) (parts.head_script)
            base href=(base_href(&head.path));
            title { (head.title) }
            meta name="description" content=(head.description);
            (parts.preview) (app_head)
            (self.before_styles) (parts.styles) (self.after_styles) (parts.head_end)
            (self.body_start) (PreEscaped(body)) (self.after_body) (parts.body_end)
            (self.end)
        };
        page.into_string()
    }
}

fn split_before<'a>(shell: &'a str, marker: &str) -> Result<(Markup, &'a str)> {
    let at = shell.find(marker).with_context(|| format!("index.html has no {marker:?}"))?;
    let (before, rest) = shell.split_at(at);
    Ok((PreEscaped(before.to_owned()), rest))
}

fn split_around_comment<'a>(shell: &'a str, start: &str) -> Result<(Markup, &'a str)> {
    let (before, rest) = split_before(shell, start)?;
    let (_, after) = rest.split_once("-->").context("index.html has an unclosed comment")?;
    Ok((before, after))
}

/// Edits the first element that matches `selector`.
///
/// # Errors
/// Returns an error if there is none.
pub fn edit_first(
    html: &str,
    selector: &str,
    edit: impl FnOnce(&mut Element<'_, '_>) -> HandlerResult,
) -> Result<String> {
    let mut pending = Some(edit);
    let html = hb_book::html::edit(html, selector, |element| {
        pending.take().map_or(Ok(()), |edit| edit(element))
    });
    ensure!(pending.is_none(), "the page has no element that matches `{selector}`");
    Ok(html)
}

/// Returns the first ID that is at least [`FIRST_SCREEN_BYTES`] into the page's `<main>`, or `None`
/// if the paint waits for the whole page, because it's short or has one of [`FULL_WINDOW_LAYOUTS`].
fn id_below_first_screen(html: &str) -> Option<&str> {
    let start = html.find("<main")? + FIRST_SCREEN_BYTES;
    if html.len() < start + FIRST_SCREEN_BYTES {
        return None;
    }
    if !hb_book::html::attributes(html, FULL_WINDOW_LAYOUTS, "class").is_empty() {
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

/// Returns the header of a page that doesn't run the app. It has no menu and no search.
pub fn static_header() -> Markup {
    html! {
        header.site-header {
            a.site-title href=(Route::Home) { (BOOK_TITLE) }
            nav.site-nav.nav-links aria-label="Book" {
                @for section in SiteSection::ALL {
                    a.wide-only[section.is_wide_only()] href=(section.url()) { (section.name()) }
                }
            }
        }
    }
}

/// Adds a `<meta>` tag to the shell's head. The page looks it up by `name` when it needs to load a
/// bundle.
///
/// # Errors
/// Returns an error if the shell lacks the head marker.
pub fn with_meta(shell: &str, name: &str, content: &str) -> Result<String> {
    let mut pending = Some(html! { meta name=(name) content=(content); });
    let insert = doc_comments!(|comment| {
        let is_marker = format!("<!--{}", comment.text()).starts_with(HEAD_MARKER);
        if is_marker && let Some(meta) = pending.take() {
            comment.before(&meta.into_string(), ContentType::Html);
        }
        Ok(())
    });

    let settings = RewriteStrSettings::new().append_document_content_handler(insert);
    let shell = hb_book::html::rewrite(shell, settings);
    ensure!(pending.is_none(), "index.html has no comment starting with {HEAD_MARKER:?}");
    Ok(shell)
}

/// Returns the relative path from a page to the site root, such as `../../` for `/chapter/x/`.
fn base_href(path: &str) -> String {
    let depth = path.split('/').filter(|segment| !segment.is_empty()).count();
    if depth == 0 { "./".to_owned() } else { "../".repeat(depth) }
}

/// Escapes JSON so that it cannot close the enclosing `<script>` element.
fn escape_script_json(json: &str) -> String {
    json.replace('<', "\\u003c")
}

#[cfg(test)]
mod tests {
    use hb_components::hydrate::hydration_guard::ELEMENT_COUNT_ATTR;

    use super::*;

    const SHELL: &str = "<head><!-- head: x --><!-- style --></head>\
        <body><noscript>off</noscript><p>none</p><!-- body: y --></body>";

    fn shell() -> Shell {
        Shell::parse(SHELL).unwrap()
    }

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
        let page =
            shell().document(&head("/"), &Parts::default(), "<p>text</p>", "{\"a\":\"</script>\"}");

        assert!(page.contains("<title>A &lt; B</title>"));
        assert!(page.contains("content=\"Says &quot;so&quot;\""));
        assert!(page.contains(ELEMENT_COUNT_ATTR));
        assert!(page.contains("<div id=\"app\" data-elements=\"1\"><p>text</p></div>"));
        assert!(page.contains("\\u003c/script>"));
    }

    #[test]
    fn first_paint_waits_for_one_screen_or_the_whole_page() {
        let page = |bytes| {
            let text = "x".repeat(bytes);
            let html =
                format!("<main><p id=\"top\">{text}</p><code> id=\"no\"</code><p id=\"end\">");
            shell().document(&head("/a/"), &Parts::default(), &html, "{}")
        };

        assert!(page(2 * FIRST_SCREEN_BYTES).contains("href=\"./a/#end\""));
        assert!(page(FIRST_SCREEN_BYTES).contains(&format!("href=\"./a/#{PAGE_DATA}\"")));
    }

    #[test]
    fn first_paint_waits_for_all_of_a_long_page_that_fills_the_window() {
        let data = "x".repeat(2 * FIRST_SCREEN_BYTES);
        let page = |class| {
            format!("<main><div class=\"{class}\" data-initial-run=\"{data}\"><h1 id=\"title\">")
        };

        assert_eq!(id_below_first_screen(&page("lab-page")), None);
        assert_eq!(id_below_first_screen(&page("lesson-page")), None);
        assert_eq!(id_below_first_screen(&page("lab-page-link")), Some("title"));
    }

    #[test]
    fn adds_meta_and_keeps_marker() {
        let shell = with_meta("<head><!-- head: x --></head>", "worker", "worker-1.js").unwrap();
        assert!(shell.contains("<meta name=\"worker\" content=\"worker-1.js\">"));
        assert!(shell.contains("<!-- head: x -->"));
        assert!(with_meta("<html></html>", "worker", "worker-1.js").is_err());
    }

    #[test]
    fn static_page_omits_noscript() {
        let parts = Parts { preview: html! { meta; }, ..Parts::default() };
        let page = shell().static_document(&head("/a/"), &parts, "<p>text</p>");

        assert!(page.ends_with("</head><body><p>text</p></body>"), "{page}");
        assert!(page.contains("<base href=\"../\">") && page.contains("<meta>"));
    }

    #[test]
    fn rejects_shell_without_markers() {
        for marker in [HEAD_MARKER, style::PLACEHOLDER, "</head>", BODY_MARKER, "</body>"] {
            assert!(Shell::parse(&SHELL.replace(marker, "")).is_err(), "{marker}");
        }
    }
}
