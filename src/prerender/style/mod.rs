//! Combines the stylesheets, which Trunk links as separate render-blocking files.
//!
//! Each page inlines its critical CSS and loads the full stylesheet after first paint, so the
//! reader can navigate or print without a reload. Pages without client-side navigation inline
//! everything.

mod critical_css;
mod fonts;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use cssparser::{Parser, ParserInput, Token};

pub use self::critical_css::classes;
use self::critical_css::critical_css;
use self::fonts::Fonts;
use crate::bootstrap::AFTER_FIRST_PAINT;
use crate::{digest, tags};

/// The marker in index.html that precedes the lab stylesheets.
const LABS_MARKER: &str = "<!-- labs:";
/// The placeholder for the per-lab stylesheets, and their directory. New files there are included
/// automatically.
const PER_LAB_SHEETS: (&str, &str) = ("<!-- each lab:", "style/labs");
/// The marker that precedes the stylesheets that come last on every page.
const LAST_MARKER: &str = "<!-- last:";
/// The placeholder for a page's styles.
const PLACEHOLDER: &str = "<!-- style -->";

/// The site's CSS.
#[derive(Debug, Default)]
pub struct Styles {
    /// The font rules, which are inlined in every page and left out of the stylesheet.
    fonts: Fonts,
    /// The CSS for every page.
    base: String,
    /// The CSS for labs.
    labs: String,
    /// The print CSS, which overrides both of the above.
    last: String,
    /// The file name and hash of the combined stylesheet.
    file: String,
    hash: String,
    /// Critical CSS cached by class set, since hundreds of pages use the same classes.
    critical_cache: Mutex<BTreeMap<String, Arc<str>>>,
}

impl Styles {
    /// Removes the stylesheets from `dir` and their links from the shell, and writes the
    /// combined stylesheet.
    ///
    /// # Errors
    /// Returns an error if a stylesheet can't be read or the shell lacks its markers.
    pub fn extract(shell: &mut String, dir: &Path) -> Result<Self, String> {
        let is_sheet = |tag: &str| tags::attribute(tag, "rel") == Some("stylesheet");
        let mut styles = Self::default();
        let mut position = None;
        link_lab_sheets(shell, dir)?;
        while let Some((start, _)) = tags::find(shell, "<link ", is_sheet) {
            position.get_or_insert(start);
            let (labs, last) = (
                find_marker(shell, LABS_MARKER)?,
                find_marker(shell, LAST_MARKER)?,
            );
            let tag = tags::take(shell, "<link ", is_sheet).unwrap_or_default();
            let group = match start {
                start if start < labs => &mut styles.base,
                start if start < last => &mut styles.labs,
                _ => &mut styles.last,
            };
            let sheet = minify(&take_sheet(dir, &tag)?)?;
            group.push_str(&styles.fonts.extract(&sheet, dir)?);
        }
        let position = position.ok_or("index.html does not link any stylesheets")?;
        shell.insert_str(position, PLACEHOLDER);
        let sheet = styles.combined();
        styles.hash = digest::sha256(sheet.as_bytes());
        styles.file = format!("style-{}.css", digest::short(sheet.as_bytes()));
        fs::write(dir.join(&styles.file), sheet)
            .map_err(|error| format!("{} could not be written: {error}", styles.file))?;
        Ok(styles)
    }

    fn combined(&self) -> String {
        format!("{}{}{}", self.base, self.labs, self.last)
    }

    /// Inlines the critical CSS for the classes in `page` and in `extra_html`, which lets several pages
    /// share identical styles.
    pub fn inject(&self, page: &str, extra_html: &str) -> String {
        let classes: BTreeSet<_> = classes(page).union(&classes(extra_html)).copied().collect();
        let critical = self.critical_for(&classes);
        let (fonts, fallbacks) = (self.fonts.loader_html(), &self.fonts.fallbacks);
        let deferred = self.deferred_link();
        let style = format!("{fonts}<style>{fallbacks}{critical}</style>\n    {deferred}");
        page.replacen(PLACEHOLDER, &style, 1)
    }

    fn critical_for(&self, classes: &BTreeSet<&str>) -> Arc<str> {
        let key: Vec<_> = classes.iter().copied().collect();
        let key = key.join(" ");
        let cache = || {
            self.critical_cache
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
        };
        if let Some(cached) = cache().get(&key) {
            return Arc::clone(cached);
        }
        // Computed outside the lock. Two threads may duplicate the work, but neither blocks the
        // others.
        let css: Arc<str> = critical_css(&self.combined(), classes).into();
        cache().insert(key, Arc::clone(&css));
        css
    }

    /// Inlines all the CSS a page could need, for pages without client-side navigation.
    pub fn inject_all(&self, page: &str) -> String {
        let Self {
            base: text,
            labs,
            last,
            ..
        } = self;
        let Fonts { rules, fallbacks } = &self.fonts;
        let labs = if has_lab(page) { labs } else { "" };
        let style = format!("<style>{rules}{fallbacks}{text}{labs}{last}</style>");
        page.replacen(PLACEHOLDER, &style, 1)
    }

    /// Returns the HTML that loads the full stylesheet after first paint, with a `<noscript>`
    /// fallback.
    fn deferred_link(&self) -> String {
        let Self { file, hash, .. } = self;
        format!(
            "<script type=\"module\">
      {AFTER_FIRST_PAINT}.then(() => {{
        const style = document.createElement(\"link\");
        document.head.append(Object.assign(style, {{ rel: \"stylesheet\", integrity: \"{hash}\", href: \"{file}\" }}));
      }});
    </script>
    <noscript><link rel=\"stylesheet\" href=\"{file}\" integrity=\"{hash}\" /></noscript>"
        )
    }
}

/// Copies the per-lab stylesheets into `dir` and links them, as Trunk does for the others.
fn link_lab_sheets(shell: &mut String, dir: &Path) -> Result<(), String> {
    const FILE: &str = "each-lab.css";
    let (marker, from) = PER_LAB_SHEETS;
    let Some(position) = shell.find(marker) else {
        return Ok(());
    };
    let io_error = |error: std::io::Error| format!("stylesheets in {from}: {error}");
    let entries = fs::read_dir(crate::source_path(from))
        .map_err(io_error)?
        .flatten();
    let files: BTreeSet<_> = entries.map(|entry| entry.path()).collect();
    let is_sheet = |file: &&PathBuf| file.extension().is_some_and(|ext| ext == "css");
    let sheets = files.iter().filter(is_sheet).map(fs::read_to_string);
    let sheets: String = sheets.collect::<Result<_, _>>().map_err(io_error)?;
    fs::write(dir.join(FILE), sheets).map_err(io_error)?;
    shell.insert_str(
        position,
        &format!("<link rel=\"stylesheet\" href=\"{FILE}\"/>"),
    );
    Ok(())
}

/// Returns whether the page contains a rendered lab.
fn has_lab(page: &str) -> bool {
    page.contains("class=\"lab\"") || page.contains("class=\"lab ")
}

fn find_marker(shell: &str, find_marker: &str) -> Result<usize, String> {
    shell.find(find_marker).ok_or_else(|| {
        format!("index.html has no comment starting with {find_marker:?} among its stylesheets")
    })
}

/// Reads and deletes the stylesheet that `link` refers to.
fn take_sheet(dir: &Path, link: &str) -> Result<String, String> {
    let name = tags::attribute(link, "href").unwrap_or_default();
    let name = name.trim_start_matches("./");
    let io_error = |error: std::io::Error| format!("stylesheet {name:?}: {error}");
    let file = dir.join(name);
    let sheet = fs::read_to_string(&file).map_err(io_error)?;
    fs::remove_file(&file).map_err(io_error)?;
    Ok(sheet)
}

/// Strips comments and insignificant whitespace, leaving all other tokens as written.
///
/// Trunk can't do this, because it never sees the per-lab stylesheets.
///
/// # Errors
/// Returns an error if the CSS could close the enclosing `<style>` element.
fn minify(sheet: &str) -> Result<String, String> {
    if sheet.contains("</") {
        return Err("a stylesheet contains “</”, which would close the style element".to_owned());
    }
    Ok(minify_block(&mut Parser::new(&mut ParserInput::new(sheet))))
}

fn minify_block(parser: &mut Parser<'_, '_>) -> String {
    let mut out = String::new();
    let mut start = parser.position();
    while let Ok(token) = parser.next_including_whitespace_and_comments().cloned() {
        if matches!(token, Token::CurlyBracketBlock | Token::Semicolon) {
            out.truncate(out.trim_end().len());
        }
        match token {
            Token::WhiteSpace(_) | Token::Comment(_)
                if out.ends_with([' ', '}', ';', ',', ':']) => {}
            Token::WhiteSpace(_) | Token::Comment(_) => out.push(' '),
            _ => out.push_str(parser.slice_from(start)),
        }
        let closing = match token {
            Token::CurlyBracketBlock => Some("}"),
            Token::SquareBracketBlock => Some("]"),
            Token::ParenthesisBlock | Token::Function(_) => Some(")"),
            _ => None,
        };
        if let Some(closing) = closing {
            let block = parser.parse_nested_block::<_, _, ()>(|block| Ok(minify_block(block)));
            out.extend([block.unwrap_or_default().trim_end_matches(';'), closing]);
        }
        start = parser.position();
    }
    out.trim().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(sheet: &str, expected: &str) {
        assert_eq!(minify(sheet).unwrap(), expected);
    }

    #[test]
    fn strips_comments_and_newlines() {
        check(
            "/* what */\n.a,\n.b > .c {\n  color: red;\n  margin: 0 auto;\n}\n",
            ".a,.b > .c{color:red;margin:0 auto}",
        );
    }

    #[test]
    fn keeps_significant_spaces() {
        check(
            ".a :hover { width: calc(1px + 2px); }",
            ".a :hover{width:calc(1px + 2px)}",
        );
        check(
            "@media (max-width: 40rem) { .a { top: 0; } }",
            "@media (max-width:40rem){.a{top:0}}",
        );
        check("a/**/b { c: d }", "a b{c:d}");
    }

    #[test]
    fn preserves_strings() {
        check(
            ".a { content: \" {  /* \\\" */ ;\" ; b: ' , ' }",
            ".a{content:\" {  /* \\\" */ ;\";b:' , '}",
        );
    }

    #[test]
    fn rejects_closing_tag() {
        assert!(minify(".a { content: \"</style>\" }").is_err());
    }

    /// Creates a shell and a temporary directory with three stylesheets.
    fn shell(test: &str) -> (String, PathBuf) {
        let dir = std::env::temp_dir().join(format!("style-{}-{test}", std::process::id()));
        fs::create_dir_all(&dir).unwrap();
        fs::write(dir.join("page-1.css"), "p { top: 0 }").unwrap();
        fs::write(dir.join("lab-1.css"), ".lab { top: 1px }").unwrap();
        fs::write(dir.join("print-1.css"), "p { top: 2px }").unwrap();
        let shell = "<head><link rel=\"icon\" href=\"./i\"/>\
            <link rel=\"stylesheet\" href=\"./page-1.css\"/><!-- labs: -->\
            <link rel=\"stylesheet\" href=\"./lab-1.css\"/><!-- last: -->\
            <link rel=\"stylesheet\" href=\"./print-1.css\"/></head><body></body>";
        (shell.to_owned(), dir)
    }

    #[test]
    fn inlines_critical_css_and_defers_rest() {
        let (mut shell, dir) = shell("text");
        let styles = Styles::extract(&mut shell, &dir).unwrap();
        let page = styles.inject(&shell, "");
        assert!(page.contains("<style>p{top:0}p{top:2px}</style>"), "{page}");
        let lab = styles.inject(&shell.replace("<body>", "<body><p class=\"lab\">"), "");
        let with_lab = "<style>p{top:0}.lab{top:1px}p{top:2px}</style>";
        assert!(lab.contains(with_lab), "{lab}");
        let extra_html = styles.inject(&shell, "<p class=\"lab\">");
        assert!(extra_html.contains(with_lab), "{extra_html}");
        let without_script = format!(
            "<noscript><link rel=\"stylesheet\" href=\"{}\"",
            styles.file
        );
        assert!(page.contains(&without_script) && page.contains(&styles.hash));
        let file = fs::read_to_string(dir.join(&styles.file)).unwrap();
        assert_eq!(file, "p{top:0}.lab{top:1px}p{top:2px}");
        assert_eq!(styles.hash, digest::sha256(file.as_bytes()));
        assert!(!dir.join("page-1.css").exists());
        fs::remove_dir_all(dir).unwrap();
    }

    #[test]
    fn static_page_inlines_all_css() {
        let (mut shell, dir) = shell("plain");
        let styles = Styles::extract(&mut shell, &dir).unwrap();
        let page = styles.inject_all(&shell.replace("<body>", "<body><p class=\"lab\">"));
        assert!(
            page.contains("<style>p{top:0}.lab{top:1px}p{top:2px}</style>"),
            "{page}"
        );
        assert!(!page.contains("stylesheet"), "{page}");
        fs::remove_dir_all(dir).unwrap();
    }

    #[test]
    fn includes_per_lab_sheets_automatically() {
        let (shell, dir) = shell("each");
        let mut shell = shell.replace("<!-- last:", "<!-- each lab: --><!-- last:");
        let styles = Styles::extract(&mut shell, &dir).unwrap();
        assert!(styles.labs.starts_with(".lab{top:1px}") && styles.labs.contains(".raft-row{"));
        assert!(!shell.contains("stylesheet"), "{shell}");
        fs::remove_dir_all(dir).unwrap();
    }

    #[test]
    fn rejects_shell_without_markers() {
        let (shell, dir) = shell("marks");
        let mut shell = shell.replace("<!-- labs: -->", "");
        let error = Styles::extract(&mut shell, &dir).unwrap_err();
        assert!(error.contains("<!-- labs:"), "{error}");
        fs::remove_dir_all(dir).unwrap();
    }
}
