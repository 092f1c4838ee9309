//! The most that the main pages may download. A page over its budget fails `make test-release`, but
//! the site still builds, so that adding to the text never stops anyone from publishing it.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use hb_book::html;

/// The code that a page needs before its first control works.
#[derive(Clone, Copy)]
enum Code {
    /// The page bundle, with these chunks.
    Page(&'static [&'static str]),
    /// The labs bundle, with the chunk of the page's first lab and these chunks.
    Lab(&'static [&'static str]),
}

/// A page, and the limit on the compressed size of what it needs.
struct Budget<'a> {
    /// The page's directory in the site.
    page: &'a str,
    code: Code,
    kilobytes: usize,
}

/// What every page downloads.
const STYLES: [&str; 4] =
    ["style.css", "font-literata.woff2", "font-literata-italic.woff2", "font-book-sans.woff2"];

/// What a lesson needs.
const LESSON: Code = Code::Lab(&["lesson"]);
/// The limit for a lesson that isn't in [`BUDGETS`]. The largest use the service simulator.
const LESSON_KILOBYTES: usize = 1_075;

/// Each is up to about 3% over the size of a release build.
const BUDGETS: [Budget<'static>; 7] = [
    Budget { page: "", code: Code::Lab(&[]), kilobytes: 678 },
    Budget { page: "chapter/time-and-clocks", code: Code::Page(&[]), kilobytes: 757 },
    Budget { page: "questions", code: Code::Page(&["questions"]), kilobytes: 731 },
    Budget { page: "lesson/quorum", code: LESSON, kilobytes: 864 },
    // This lab has an SQL parser.
    Budget { page: "lesson/isolation", code: LESSON, kilobytes: 1_452 },
    Budget { page: "lab/quorum", code: Code::Lab(&["workbench"]), kilobytes: 1_300 },
    Budget { page: "design/ticket-sale", code: Code::Lab(&[]), kilobytes: 1_880 },
];

/// Like [`report`], but fails if a page is over its budget.
///
/// # Errors
///
/// Returns an error if a page is over its budget, or if one of its files can't be read.
pub fn check(dir: &Path) -> Result<()> {
    let too_large = report(dir)?;
    ensure!(
        too_large.is_empty(),
        "over budget: {}. Move code into a chunk, or raise the limit in {}.",
        too_large.join(", "),
        file!()
    );
    Ok(())
}

/// Prints the size of the main pages and of every lesson, and returns the paths of those that are
/// over their budgets.
///
/// # Errors
///
/// Returns an error if one of a page's files can't be read.
pub fn report(dir: &Path) -> Result<Vec<String>> {
    let downloads = Downloads::read(dir)?;

    let lessons = file_names(&dir.join("lesson"))?;
    let pages: Vec<_> = lessons.iter().map(|lesson| format!("lesson/{lesson}")).collect();
    let other_lessons = pages
        .iter()
        .filter(|&page| BUDGETS.iter().all(|budget| budget.page != page))
        .map(|page| Budget { page, code: LESSON, kilobytes: LESSON_KILOBYTES });

    downloads.report(BUDGETS.into_iter().chain(other_lessons))
}

/// The files of a built site that its pages can download.
struct Downloads<'a> {
    dir: &'a Path,
    /// The names of the files at the top level, by their names without the hash.
    files: BTreeMap<String, String>,
}

impl<'a> Downloads<'a> {
    fn read(dir: &'a Path) -> Result<Self> {
        let names = file_names(dir)?.into_iter();
        let files = names.filter_map(|name| Some((without_hash(&name)?, name))).collect();
        Ok(Self { dir, files })
    }

    /// Prints every page's size, and returns the paths of those that are over their budgets.
    fn report<'b>(&self, budgets: impl IntoIterator<Item = Budget<'b>>) -> Result<Vec<String>> {
        let mut too_large = Vec::new();
        for Budget { page, code, kilobytes } in budgets {
            let size = self.bytes(page, code)? / 1_000;
            if size > kilobytes {
                eprintln!("/{page}: {size} kB, which is over its budget of {kilobytes} kB");
                too_large.push(format!("/{page}"));
            } else {
                eprintln!("/{page}: {size} of {kilobytes} kB");
            }
        }
        Ok(too_large)
    }

    /// Returns the compressed size of a page and of every file that it needs.
    fn bytes(&self, page: &str, code: Code) -> Result<usize> {
        let text = fs::read_to_string(self.dir.join(page).join("index.html"))?;

        let bundle = match code {
            Code::Page(chunks) => self.bundle_files("page", chunks)?,
            Code::Lab(chunks) => {
                let labs = html::attributes(&text, ".lab-mount", "data-lab");
                let lab = labs.first().with_context(|| format!("/{page} has no lab"))?;
                self.bundle_files("labs", &[chunks, &[lab.as_str()]].concat())?
            }
        };

        let mut bytes = compressed_size(text.as_bytes());
        for name in STYLES.into_iter().chain(bundle.iter().map(String::as_str)) {
            bytes += compressed_size(&self.contents(name)?);
        }
        Ok(bytes)
    }

    /// Lists a bundle's main files, the files of some chunks, and the shared files that those need.
    fn bundle_files(&self, bundle: &str, chunks: &[&str]) -> Result<Vec<String>> {
        let script = format!("{bundle}.js");
        let groups = chunk_groups(&String::from_utf8(self.contents(&script)?)?)?;
        let shared = groups
            .iter()
            .filter(|(_, users)| users.iter().any(|user| chunks.contains(&user.as_str())))
            .map(|(group, _)| group.as_str());

        let mut files = vec![script, format!("{bundle}.wasm")];
        let needed = chunks.iter().copied().chain(shared);
        files.extend(needed.map(|chunk| format!("{bundle}-{chunk}.wasm")));
        Ok(files)
    }

    /// Reads a file, given its name without the hash.
    fn contents(&self, name: &str) -> Result<Vec<u8>> {
        let file = self.files.get(name).with_context(|| format!("the site has no {name}"))?;
        Ok(fs::read(self.dir.join(file))?)
    }
}

/// Returns the chunks that need each shared chunk, as the prerenderer lists them in a bundle's
/// script.
fn chunk_groups(script: &str) -> Result<BTreeMap<String, Vec<String>>> {
    let line = script.lines().find_map(|line| line.strip_prefix("const groups = "));
    let object = line.context("a bundle’s script doesn’t list its shared chunks")?;

    // JSON allows no trailing comma.
    Ok(serde_json::from_str(&object.trim_end_matches(';').replace(",}", "}"))?)
}

/// Returns the names of a directory's entries, in order.
fn file_names(dir: &Path) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(dir)? {
        names.push(entry?.file_name().to_string_lossy().into_owned());
    }
    names.sort();
    Ok(names)
}

/// Turns `labs-quorum-0123456789abcdef.wasm` into `labs-quorum.wasm`.
fn without_hash(name: &str) -> Option<String> {
    let (stem, extension) = name.rsplit_once('.')?;
    let (base, _hash) = stem.rsplit_once('-')?;
    Some(format!("{base}.{extension}"))
}

/// Returns the size with gzip's algorithm at its highest level.
fn compressed_size(contents: &[u8]) -> usize {
    miniz_oxide::deflate::compress_to_vec(contents, 9).len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shared_chunk_counts_only_toward_the_pages_that_need_it() -> Result<()> {
        let sh = xshell::Shell::new()?;
        let site = sh.create_temp_dir()?;
        sh.change_dir(site.path());
        for file in STYLES.into_iter().chain(["labs.wasm", "labs-raft.wasm", "labs-saga.wasm"]) {
            sh.write_file(file.replace('.', "-0123."), "")?;
        }
        for lab in ["raft", "saga"] {
            let page = format!("<div class=lab-mount data-lab={lab}></div>");
            sh.write_file(format!("{lab}/index.html"), page)?;
        }
        sh.write_file("labs-0123.js", r#"const groups = {"shared1": ["raft"],};"#)?;
        // Scrambled numbers compress poorly, so this file alone is over the budget.
        let numbers = (0..5_000_u32).map(|index| index.wrapping_mul(2_654_435_761).to_string());
        sh.write_file("labs-shared1-0123.wasm", String::from_iter(numbers))?;

        let downloads = Downloads::read(site.path())?;
        let budget = |page| Budget { page, code: Code::Lab(&[]), kilobytes: 10 };

        assert_eq!(downloads.report(["raft", "saga"].map(budget))?, ["/raft"]);
        Ok(())
    }
}
