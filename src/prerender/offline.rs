//! Offline support: generates the service worker and its list of files to cache.
//!
//! This step runs last, when every file is final, because the worker verifies each one against its
//! hash. Dev builds get a worker that unregisters any earlier one instead.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use sha2::{Digest, Sha256};

/// The service worker's file name. It must never change, because browsers check for new releases at
/// this URL.
pub const WORKER: &str = "sw.js";

const TEMPLATE: &str = include_str!("js/service_worker.js");
const UNREGISTER_SCRIPT: &str = include_str!("js/unregister.js");

/// The placeholder in index.html for the tag that marks a release build as available offline.
const MARKER: &str = "<!-- offline:";
/// The name of that `<meta>` tag. Its content is the book's size in megabytes, rounded up.
const META_NAME: &str = "offline";

/// The directory whose pages are packed into one file. They are small and similar, so together they
/// compress to a fifth of the size and take one request instead of hundreds.
const PACKED_DIR: &str = "question/";

/// The print version, which duplicates the book's text.
const PRINT_DIR: &str = "book/";
/// Path prefixes that aren't cached. Most are for search engines, hosts, and link previews, so
/// readers never request them.
const EXCLUDED_PREFIXES: &[&str] = &[
    PRINT_DIR,
    WORKER,
    "robots.txt",
    "sitemap",
    "card/",
    "_headers",
    "CNAME",
];
/// Suffixes of the precompressed variants that a host serves in place of the original. These aren't
/// cached either.
const COMPRESSED_SUFFIXES: &[&str] = &[".br", ".gz"];

/// Whether the site is built for readers or for development.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BuildMode {
    /// A release build.
    Release,
    /// A development build.
    Dev,
}

/// Writes the service worker and, in release builds, marks each page as available offline.
///
/// # Errors
/// Returns an error if a file can't be read or written, or its name isn't URL-safe.
pub fn write(dir: &Path, mode: BuildMode) -> Result<(), String> {
    if mode == BuildMode::Dev {
        return write_file(dir, WORKER, UNREGISTER_SCRIPT.as_bytes());
    }
    let bytes: usize = cacheable(&read_site(dir)?).values().map(Vec::len).sum();
    insert_offline_meta(dir, bytes.div_ceil(1_000_000))?;
    write_worker(dir)
}

/// Writes the service worker for the current contents of `folder`.
///
/// # Errors
/// Returns an error if a file can't be read or written, or its name isn't URL-safe.
pub fn write_worker(dir: &Path) -> Result<(), String> {
    let (pages, files): (BTreeMap<_, _>, BTreeMap<_, _>) = cacheable(&read_site(dir)?)
        .into_iter()
        .partition(|(name, _)| name.starts_with(PACKED_DIR));
    let pack = pack_pages(&pages)?;
    write_file(dir, &pack.0, &pack.1)?;
    write_file(dir, WORKER, worker_script(&files, &pack, &pages).as_bytes())
}

/// Reads all the site's files, keyed by the path the worker uses. An `index.html` is keyed by its
/// directory, with a trailing slash.
fn read_site(dir: &Path) -> Result<BTreeMap<String, Vec<u8>>, String> {
    let mut files = BTreeMap::new();
    read_into(dir, "", &mut files)?;
    Ok(files)
}

fn read_into(dir: &Path, path: &str, files: &mut BTreeMap<String, Vec<u8>>) -> Result<(), String> {
    let read_error =
        |error: std::io::Error| format!("{} could not be read: {error}", dir.display());
    for entry in fs::read_dir(dir).map_err(read_error)? {
        let entry = entry.map_err(read_error)?;
        let name = entry.file_name();
        let is_url_safe = |name: &&str| {
            name.chars()
                .all(|c| c.is_ascii_alphanumeric() || "-_.~".contains(c))
        };
        let Some(name) = name.to_str().filter(is_url_safe) else {
            return Err(format!(
                "{path}{} has a name that is not URL-safe; \
                 use letters, digits, - _ . and ~",
                name.display()
            ));
        };
        let full_path = format!("{path}{name}");
        if name.starts_with('.') {
            // Dotfiles are host configuration left by other tools.
        } else if entry.file_type().map_err(read_error)?.is_dir() {
            read_into(&entry.path(), &format!("{full_path}/"), files)?;
        } else {
            let bytes = fs::read(entry.path()).map_err(read_error)?;
            let page = full_path.strip_suffix("index.html");
            let page = page.filter(|prefix| prefix.is_empty() || prefix.ends_with('/'));
            files.insert(page.unwrap_or(&full_path).to_owned(), bytes);
        }
    }
    Ok(())
}

/// Returns the files that a reader might request.
fn cacheable(files: &BTreeMap<String, Vec<u8>>) -> BTreeMap<String, Vec<u8>> {
    let is_cacheable = |name: &str| {
        !EXCLUDED_PREFIXES
            .iter()
            .any(|start| name.starts_with(start))
            && !COMPRESSED_SUFFIXES.iter().any(|end| name.ends_with(end))
            && !is_pack(name)
    };
    let files = files.iter().filter(|(name, _)| is_cacheable(name));
    files
        .map(|(name, bytes)| (name.clone(), bytes.clone()))
        .collect()
}

const PACK_PREFIX: &str = "data/bundle-";

fn is_pack(name: &str) -> bool {
    name.starts_with(PACK_PREFIX)
}

/// Stands in for the shared style in packed pages. No page contains this character.
const STYLE_PLACEHOLDER: &str = "\0";

/// Packs `pages` into a JSON map from path to HTML, and returns its file name and contents.
///
/// The shared style is stored once, under the empty key. Otherwise the pages would be as long as
/// the host's compression window, and their similarity would go unused.
fn pack_pages(pages: &BTreeMap<String, Vec<u8>>) -> Result<(String, Vec<u8>), String> {
    let mut texts = BTreeMap::new();
    for (name, bytes) in pages {
        let text = std::str::from_utf8(bytes)
            .ok()
            .filter(|text| !text.contains(STYLE_PLACEHOLDER))
            .ok_or_else(|| format!("{name} is not a valid prerendered page"))?;
        texts.insert(name.as_str(), text.to_owned());
    }
    let style = texts
        .values()
        .next()
        .map_or("", |text| first_style(text))
        .to_owned();
    if !style.is_empty() {
        for text in texts.values_mut() {
            *text = text.replacen(&style, STYLE_PLACEHOLDER, 1);
        }
    }
    texts.insert("", style);
    let json = serde_json::to_vec(&texts)
        .map_err(|error| format!("could not bundle the pages in {PACKED_DIR}: {error}"))?;
    Ok((format!("{PACK_PREFIX}{}.json", hash(&json)), json))
}

/// Returns the first `<style>` element of a page without its closing tag, or an empty string if
/// there is none.
fn first_style(page: &str) -> &str {
    let start = page.find("<style>").unwrap_or(page.len());
    let rest = page.get(start..).unwrap_or_default();
    let end = rest.find("</style>").unwrap_or_default();
    rest.get(..end).unwrap_or_default()
}

/// Returns the service worker's source.
fn worker_script(
    files: &BTreeMap<String, Vec<u8>>,
    (pack_name, json): &(String, Vec<u8>),
    pages: &BTreeMap<String, Vec<u8>>,
) -> String {
    let entry =
        |name: &str, bytes: &[u8], size: usize| format!("[{name:?}, {:?}, {size}", hash(bytes));
    let files: String = files
        .iter()
        .map(|(name, bytes)| format!("\n  {}],", entry(name, bytes, bytes.len())))
        .collect();
    // The pack is cached as separate pages, each with its style.
    let unpacked = pages.values().map(Vec::len).sum();
    let pages: String = pages
        .keys()
        .map(|name| format!("\n    {name:?},"))
        .collect();
    let packs = if pages.is_empty() {
        String::new()
    } else {
        format!(
            "\n  {}, [{pages}\n  ]],\n",
            entry(pack_name, json, unpacked)
        )
    };
    let filled = TEMPLATE
        .replace("/* paper */", PRINT_DIR)
        .replace("/* files */", &format!("{files}\n"))
        .replace("/* bundles */", &packs);
    let release_id: String = hash(filled.as_bytes()).chars().take(8).collect();
    filled.replace("/* edition */", &release_id)
}

/// Returns the first 16 hex digits of the SHA-256 hash. The worker computes the same for each
/// download.
fn hash(bytes: &[u8]) -> String {
    let digest = Sha256::digest(bytes);
    let digits = digest.iter().take(8).map(|byte| format!("{byte:02x}"));
    digits.collect()
}

/// Replaces the marker in every page with the offline `<meta>` tag.
fn insert_offline_meta(dir: &Path, megabytes: usize) -> Result<(), String> {
    let meta = format!("<meta name=\"{META_NAME}\" content=\"{megabytes}\" />");
    for (name, bytes) in read_site(dir)? {
        let is_page = name.is_empty() || name.ends_with('/') || name.ends_with(".html");
        let Some(text) = String::from_utf8(bytes).ok().filter(|_| is_page) else {
            continue;
        };
        let marked = text
            .split_once(MARKER)
            .and_then(|(before, rest)| Some((before, rest.split_once("-->")?.1)));
        if let Some((before, after)) = marked {
            let file = if name.ends_with(".html") {
                name
            } else {
                format!("{name}index.html")
            };
            write_file(dir, &file, format!("{before}{meta}{after}").as_bytes())?;
        }
    }
    Ok(())
}

fn write_file(dir: &Path, name: &str, bytes: &[u8]) -> Result<(), String> {
    fs::write(dir.join(name), bytes)
        .map_err(|error| format!("{name} could not be written: {error}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SITE: &[(&str, &str)] = &[
        ("index.html", "<head><!-- offline: here --></head>home"),
        ("404.html", "nothing here"),
        ("about/index.html", "about"),
        ("question/one/index.html", "one"),
        ("question/two/index.html", "two"),
        ("data/contents.json", "{}"),
        ("page-0123456789abcdef.css", "a {}"),
        ("sw.js", "of the edition before"),
        ("robots.txt", "for others"),
        ("about/index.html.br", "shorter"),
        ("card/about-0123456789abcdef.png", "for others"),
        (".nojekyll", ""),
    ];

    /// Returns the service worker generated for [`SITE`] with one file changed.
    fn build_worker(test: &str, changed: (&str, &str), mode: BuildMode) -> String {
        let dir = std::env::temp_dir().join(format!("offline-{}-{test}", std::process::id()));
        for (name, text) in SITE.iter().copied().chain([changed]) {
            let file = dir.join(name);
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, text).unwrap();
        }
        write(&dir, mode).unwrap();
        let home = fs::read_to_string(dir.join("index.html")).unwrap();
        assert_eq!(
            home.contains("<meta name=\"offline\" content=\"1\" />"),
            mode == BuildMode::Release
        );
        assert_eq!(home.contains("<!--"), mode == BuildMode::Dev, "{home}");
        let worker = fs::read_to_string(dir.join(WORKER)).unwrap();
        fs::remove_dir_all(dir).unwrap();
        worker
    }

    /// Returns the line for `name` in the worker's file list.
    fn entry_for<'a>(worker: &'a str, name: &str) -> Option<&'a str> {
        let prefix = format!("[\"{name}\", ");
        worker
            .lines()
            .map(str::trim)
            .find(|line| line.starts_with(&prefix))
    }

    fn release_id(worker: &str) -> &str {
        let line = worker
            .lines()
            .find(|line| line.starts_with("const EDITION"))
            .unwrap();
        line.split('"').nth(1).unwrap()
    }

    #[test]
    fn lists_every_cacheable_file() {
        let worker = build_worker("every", SITE[0], BuildMode::Release);
        for name in [
            "",
            "404.html",
            "about/",
            "data/contents.json",
            "page-0123456789abcdef.css",
        ] {
            assert!(
                entry_for(&worker, name).is_some(),
                "{name:?} is missing: {worker}"
            );
        }
        for page in ["question/one/", "question/two/"] {
            assert!(
                worker.contains(&format!("\n    \"{page}\",\n")),
                "{page}: {worker}"
            );
            assert_eq!(
                entry_for(&worker, page),
                None,
                "it is fetched with the others"
            );
        }
        assert!(worker.contains("[\"data/bundle-"), "{worker}");
    }

    #[test]
    fn omits_excluded_files() {
        let worker = build_worker("itself", SITE[0], BuildMode::Release);
        for name in [
            "sw.js",
            "robots.txt",
            ".nojekyll",
            "index.html",
            "about/index.html.br",
            "card/about-0123456789abcdef.png",
        ] {
            assert_eq!(entry_for(&worker, name), None, "{name}");
        }
    }

    #[test]
    fn not_found_page_has_markup_worker_expects() {
        let page = include_str!("not_found.html");
        assert!(page.contains("<title>Not found ·"));
        let (_, heading) = page.split_once("<h1>").unwrap();
        let (message, _) = heading.split_once("</p>").unwrap();
        assert!(message.contains("</h1>\n      <p>"), "{message}");
        let worker = build_worker("paper", SITE[0], BuildMode::Release);
        assert!(worker.contains("const PAPER = \"book/\";"));
    }

    #[test]
    fn lists_hash_and_length() {
        let worker = build_worker("hash", SITE[0], BuildMode::Release);
        // printf about | sha256sum
        let expected = "[\"about/\", \"a4262e1c9bcbc172\", 5],";
        assert_eq!(entry_for(&worker, "about/"), Some(expected));
    }

    #[test]
    fn changed_file_affects_only_its_entry_and_release_id() {
        let before = build_worker("before", SITE[0], BuildMode::Release);
        let same = build_worker("same", SITE[0], BuildMode::Release);
        let after = build_worker(
            "after",
            ("about/index.html", "otherwise"),
            BuildMode::Release,
        );
        assert_eq!(before, same);
        assert_ne!(release_id(&before), release_id(&after));
        let lines = |worker: &str| worker.lines().map(str::to_owned).collect::<Vec<_>>();
        let differing: Vec<_> = std::iter::zip(lines(&before), lines(&after))
            .filter(|(before, after)| before != after)
            .map(|(_, after)| after)
            .collect();
        assert_eq!(differing.len(), 2, "{differing:#?}");
    }

    #[test]
    fn pack_round_trips_and_shares_style() {
        let style = "<style>a{top:0}";
        let page = |text: &str| format!("<head>{style}</style></head>{text}").into_bytes();
        let pages = BTreeMap::from([
            ("question/a/".to_owned(), page("one")),
            ("question/b/".to_owned(), page("two")),
        ]);
        let (_, json) = pack_pages(&pages).unwrap();
        let texts: BTreeMap<String, String> = serde_json::from_slice(&json).unwrap();
        assert_eq!(texts[""], style);
        assert_eq!(String::from_utf8(json).unwrap().matches(style).count(), 1);
        for (name, bytes) in &pages {
            assert_eq!(
                texts[name].replacen(STYLE_PLACEHOLDER, style, 1).as_bytes(),
                bytes
            );
        }
    }

    #[test]
    fn changed_question_changes_release_id() {
        let before = build_worker("question", SITE[0], BuildMode::Release);
        let after = build_worker(
            "changed",
            ("question/two/index.html", "2"),
            BuildMode::Release,
        );
        assert_ne!(release_id(&before), release_id(&after));
        assert_eq!(entry_for(&before, "about/"), entry_for(&after, "about/"));
    }

    #[test]
    fn dev_worker_unregisters_itself() {
        let worker = build_worker("draft", SITE[0], BuildMode::Dev);
        assert!(worker.contains("unregister"), "{worker}");
        assert!(!worker.contains("about/"), "{worker}");
    }

    #[test]
    fn rejects_non_url_safe_file_name() {
        let dir = std::env::temp_dir().join(format!("offline-{}-name", std::process::id()));
        fs::create_dir_all(&dir).unwrap();
        fs::write(dir.join("a b.html"), "").unwrap();
        let error = write(&dir, BuildMode::Release).unwrap_err();
        fs::remove_dir_all(dir).unwrap();
        assert!(error.starts_with("a b.html has a name"), "{error}");
    }
}
