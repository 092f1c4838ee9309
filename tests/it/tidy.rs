//! Rules about the source tree that Cargo can't enforce.

use std::fs;
use std::path::{Path, PathBuf};

use cargo_metadata::MetadataCommand;
use hb_labs::LABS;
use hb_sim::Lab;
use walkdir::WalkDir;

/// Every Rust file under `dir`, with its contents.
fn sources(dir: &Path) -> impl Iterator<Item = (PathBuf, String)> {
    WalkDir::new(dir)
        .into_iter()
        .map(|entry| entry.unwrap().into_path())
        .filter(|path| path.extension().is_some_and(|ext| ext == "rs"))
        .map(|path| (path.clone(), fs::read_to_string(path).unwrap()))
}

/// The lab's directory, in whichever topic's crate it is.
fn lab_dir(lab: &Lab) -> PathBuf {
    let topics = fs::read_dir(hb_tests::repo_root().join("src/labs")).unwrap();
    let mut dirs = topics.map(|topic| topic.unwrap().path().join(lab.id.replace('-', "_")));
    dirs.find(|dir| dir.is_dir()).unwrap_or_else(|| panic!("{} has no directory", lab.id))
}

/// The folders of `src/`, lowest layer first.
const LAYERS: [&str; 5] = ["core", "labs", "ui", "apps", "tools"];

/// Returns the index in [`LAYERS`] of the crate in `dir`.
fn layer_of(dir: &Path) -> usize {
    let src = hb_tests::repo_root().join("src");
    let layer = LAYERS.iter().position(|layer| dir.parent() == Some(&src.join(layer)));
    layer.unwrap_or_else(|| panic!("move {} directly into one of {LAYERS:?}", dir.display()))
}

#[test]
fn no_crate_depends_on_a_higher_layer() {
    let workspace = MetadataCommand::new().no_deps().exec().unwrap();
    let packages = workspace.packages.iter().filter(|package| package.name != "hb-tests");

    for package in packages {
        let layer = layer_of(package.manifest_path.parent().unwrap().as_std_path());
        for dependency in &package.dependencies {
            let Some(dir) = &dependency.path else { continue };
            assert!(
                layer_of(dir.as_std_path()) <= layer,
                "{} depends on {}, which is in a higher layer",
                package.name,
                dependency.name
            );
        }
    }
}

#[test]
fn nothing_below_the_ui_depends_on_a_browser() {
    const BROWSER_CRATES: [&str; 5] = ["leptos", "web-sys", "js-sys", "wasm-bindgen", "gloo"];
    let workspace = MetadataCommand::new().no_deps().exec().unwrap();
    let layers = ["src/core", "src/labs"].map(|layer| hb_tests::repo_root().join(layer));

    let mut packages = workspace.packages;
    packages.retain(|package| layers.iter().any(|layer| package.manifest_path.starts_with(layer)));
    assert!(packages.iter().any(|package| package.name == "hb-labs-data"));

    for package in packages {
        for dependency in &package.dependencies {
            let needs_browser = BROWSER_CRATES.iter().any(|name| dependency.name.starts_with(name));
            assert!(!needs_browser, "{} depends on {}", package.name, dependency.name);
        }
    }
}

#[test]
fn a_crate_with_debug_assertions_has_them_turned_on() {
    let workspace = MetadataCommand::new().no_deps().exec().unwrap();
    let manifest = fs::read_to_string(hb_tests::repo_root().join("Cargo.toml")).unwrap();
    let has_assertion = |code: &str| {
        let mut lines = code.lines().map(str::trim_start);
        lines.any(|line| line.starts_with("debug_assert"))
    };

    for package in &workspace.packages {
        let dir = package.manifest_path.parent().unwrap().as_std_path();
        if !sources(dir).any(|(_, code)| has_assertion(&code)) {
            continue;
        }

        let is_on = manifest.lines().any(|line| {
            line.split([' ', '.']).next() == Some(package.name.as_str())
                && line.contains("debug-assertions = true")
        });
        assert!(is_on, "turn on debug assertions for {} in Cargo.toml", package.name);
    }
}

#[test]
fn every_file_has_a_module_comment() {
    for (path, text) in sources(&hb_tests::repo_root().join("src")) {
        assert!(text.starts_with("//! "), "{}", path.display());
    }
}

/// A line that doesn't fit stops rustfmt from formatting the code around it.
#[test]
fn no_line_is_far_too_long() {
    const MAX_COLUMNS: usize = 120;

    for (path, text) in sources(&hb_tests::repo_root().join("src")) {
        let long_line = text.lines().find(|line| line.chars().count() > MAX_COLUMNS);
        assert_eq!(long_line, None, "wrap this line of {}", path.display());
    }
}

/// Returns whether a line of code gives the number of one of this book's chapters.
fn has_chapter_number(line: &str) -> bool {
    const OTHER_BOOKS: [&str; 2] = ["Ongaro 2014", "Site Reliability Engineering"];
    if line.trim_start().starts_with("//") || OTHER_BOOKS.iter().any(|book| line.contains(book)) {
        return false;
    }

    let line = line.to_lowercase();
    line.split("chapter ").skip(1).any(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
}

/// The build checks the chapter numbers in `content/`, but it can't see those in code.
#[test]
fn no_string_has_a_chapter_number() {
    for (path, text) in sources(&hb_tests::repo_root().join("src")) {
        if path.ends_with("tests.rs") {
            continue;
        }

        let mut code = text.lines().take_while(|line| *line != "mod tests {");
        let line = code.find(|line| has_chapter_number(line));
        assert_eq!(line, None, "{}: name the chapter, or use its card's number", path.display());
    }
}

/// The folders of a large lab. Each may import only those before it.
const LAB_PARTS: [&str; 3] = ["model", "explanation", "views"];
/// The most files, not counting tests, that a lab can have without those folders.
const MAX_FLAT_FILES: usize = 12;

/// The files that a lab with those folders has.
const LARGE_LAB_FILES: [&str; 10] = [
    "declaration.rs",
    "model/mod.rs",
    "model/params.rs",
    "model/invariants.rs",
    "explanation/outcome.rs",
    "explanation/headline.rs",
    "views/mod.rs",
    "views/scene/mod.rs",
    "tests.rs",
    "random_tests.rs",
];
/// The files that a flat lab has.
pub const LAB_FILES: [&str; 9] = [
    "declaration.rs",
    "params.rs",
    "outcome.rs",
    "explanation.rs",
    "invariants.rs",
    "scene/mod.rs",
    "views.rs",
    "tests.rs",
    "random_tests.rs",
];
/// Other names for `moment.rs`, `outcome.rs`, and `metrics.rs`.
const SYNONYMS: [&str; 5] = ["story.rs", "state.rs", "scene/moment.rs", "report.rs", "summary.rs"];
/// Where each piece of code belongs: in a large lab, and then in a flat one. `search.rs` presents a
/// lab that isn't a protocol to the model checker.
const HOMES: [(&str, &[&str]); 8] = [
    ("Scenario::new(", &["declaration.rs"]),
    ("impl World for", &["world.rs"]),
    ("impl ServiceLab for", &["world.rs"]),
    ("impl Protocol for", &["model", "model.rs"]),
    ("impl Invariants for", &["model/invariants.rs", "invariants.rs", "search.rs"]),
    ("impl Narration for", &["explanation/narration.rs", "explanation.rs", "search.rs"]),
    ("impl Offers for", &["views/offers.rs", "views.rs", "search.rs"]),
    ("impl ProtocolLab for", &["metrics.rs", "declaration.rs", "search.rs"]),
];

fn is_test_file(path: &Path) -> bool {
    let name = path.file_name().unwrap().to_string_lossy();
    name.ends_with("tests.rs") || path.parent().unwrap().ends_with("tests")
}

#[test]
fn every_lab_has_the_standard_layout() {
    for lab in LABS {
        let dir = lab_dir(lab);
        let file_count = sources(&dir).filter(|(path, _)| !is_test_file(path)).count();
        let files: &[&str] =
            if file_count > MAX_FLAT_FILES { &LARGE_LAB_FILES } else { &LAB_FILES };
        for file in files {
            assert!(dir.join(file).exists(), "{} has no {file}; see docs/adding-a-lab.md", lab.id);
        }
        for (path, text) in sources(&dir) {
            let is_synonym = SYNONYMS.iter().any(|name| path.ends_with(name));
            assert!(!is_synonym, "rename {}; see docs/explanations.md", path.display());

            let file = path.strip_prefix(&dir).unwrap();
            for (code, homes) in HOMES.iter().filter(|(code, _)| text.contains(code)) {
                let is_home = homes.iter().any(|home| file.starts_with(home));
                assert!(is_home, "{}: move `{code}` to {}", path.display(), homes[0]);
            }
        }
    }
}

/// Returns the first line that refers to a later part of its lab, or to the lab's root. `file` is
/// relative to the lab's folder, as in `model/log.rs`. Comments and tests may refer to anything.
fn wrong_way_import<'a>(lab: &str, file: &Path, text: &'a str) -> Option<&'a str> {
    let part = LAB_PARTS.iter().position(|part| file.starts_with(part))?;
    let is_allowed =
        |path: &str| LAB_PARTS[..=part].iter().any(|part| path.starts_with(&format!("{part}::")));

    // This many `super`s would leave the part.
    let depth = file.components().count() - usize::from(file.ends_with("mod.rs"));
    let escape = "super::".repeat(depth);
    let prefix = format!("crate::{lab}::");

    let code = text.lines().take_while(|line| *line != "mod tests {");
    code.filter(|line| !line.trim_start().starts_with("//")).find(|line| {
        line.contains(&escape)
            || line.contains("use crate::{")
            || !line.split(&prefix).skip(1).all(is_allowed)
    })
}

#[test]
fn a_lab_s_parts_import_only_those_before_them() {
    for lab in LABS {
        let dir = lab_dir(lab);
        let name = lab.id.replace('-', "_");

        for (path, text) in sources(&dir).filter(|(path, _)| !is_test_file(path)) {
            let line = wrong_way_import(&name, path.strip_prefix(&dir).unwrap(), &text);
            assert_eq!(line, None, "{}: see docs/explanations.md", path.display());
        }
    }
}

#[test]
fn the_import_check_finds_planted_imports() {
    for (file, line, is_wrong) in [
        ("model/log.rs", "use super::server::Server;", false),
        ("model/log.rs", "use crate::raft::explanation::labels;", true),
        ("model/log.rs", "use super::super::views::scene;", true),
        ("model/mod.rs", "use super::LAB;", true),
        ("explanation/status.rs", "use crate::raft::model::Raft;", false),
        ("explanation/status.rs", "    crate::raft::views::scene::draw(frame)", true),
        ("views/scene/mod.rs", "use super::offers;", false),
        ("views/scene/mod.rs", "use crate::raft::{LAB, model::Raft};", true),
        ("world.rs", "use super::views::offers;", false),
    ] {
        let found = wrong_way_import("raft", Path::new(file), line);
        assert_eq!(found.is_some(), is_wrong, "{file}: {line}");
    }
}

#[test]
fn no_lab_imports_another() {
    for lab in LABS {
        let others = LABS.iter().filter(|other| other.id != lab.id);
        let imports: Vec<String> =
            others.map(|other| format!("crate::{}", other.id.replace('-', "_"))).collect();

        for (path, text) in sources(&lab_dir(lab)) {
            for import in &imports {
                assert!(
                    !text.contains(import),
                    "{} imports another lab; move shared code to its own module, or to a lower layer",
                    path.display()
                );
            }
        }
    }
}

#[test]
fn every_validation_table_is_tested() {
    for lab in LABS.iter().filter(|lab| !lab.references.is_empty()) {
        let file = format!("tests/it/references/{}.rs", lab.id.replace('-', "_"));
        let tests = fs::read_to_string(hb_tests::repo_root().join(&file)).unwrap();
        assert!(tests.contains("references! {"), "{file}");
    }
}

/// A folder's modules in ranks, lowest first. A module may import only those of a lower rank.
type Ranks = &'static [&'static [&'static str]];

/// Each folder whose modules are ranked, and its path in its crate.
const RANKED_FOLDERS: [(&str, &str, Ranks); 5] = [
    (
        "src/core/study",
        "crate::",
        &[
            &["time", "next"],
            &["document"],
            &["cards"],
            &["activity"],
            &["reading", "notebook", "interviews"],
            &["practice", "groups"],
            &["saved"],
        ],
    ),
    (
        "src/core/book/compile",
        "crate::compile::",
        &[
            &["markup", "input"],
            &["figures"],
            &["index"],
            &["render", "search_terms", "checks"],
            &["documents"],
        ],
    ),
    (
        "src/ui/components",
        "crate::",
        &[
            &["dom"],
            &["kit"],
            &["reactive"],
            &["site"],
            &["hydrate"],
            &["player"],
            &["draw"],
            &["widgets"],
            &["controls"],
            &["panels"],
            &["layout"],
            &["diagrams"],
        ],
    ),
    (
        "src/ui/pages",
        "crate::",
        &[
            &["shared"],
            &["saved", "reading", "notebook", "practice", "interviews", "groups"],
            &["frame", "home"],
            &["study"],
            &["app"],
        ],
    ),
    (
        "src/apps/prerender",
        "crate::",
        &[
            &["support", "curriculum"],
            &["content", "bundles", "previews"],
            &["shell"],
            &["exports"],
            &["site"],
            &["commands"],
        ],
    ),
];

/// Returns a module of the same rank or a higher one that a file imports. `file` is relative to the
/// ranked folder, whose path in its crate is `prefix`. Comments and tests may refer to anything.
fn import_out_of_rank(ranks: Ranks, prefix: &str, file: &Path, text: &str) -> Option<&'static str> {
    let own = file.iter().next()?.to_str()?.trim_end_matches(".rs");
    let rank = ranks.iter().position(|modules| modules.contains(&own))?;

    let lines = text.lines().take_while(|line| *line != "mod tests {");
    let code: String = lines.filter(|line| !line.trim_start().starts_with("//")).collect();

    // This many `super`s reach the folder.
    let depth = file.components().count() - usize::from(file.ends_with("mod.rs"));
    let roots = [prefix.to_owned(), "super::".repeat(depth)];
    let paths = roots.iter().flat_map(|root| code.split(root).skip(1));
    let imported: Vec<&str> = paths.flat_map(first_segments).collect();

    let forbidden = ranks[rank..].iter().flat_map(|modules| modules.iter().copied());
    forbidden.filter(|&module| module != own).find(|module| imported.contains(module))
}

/// Returns the first segment of the path that starts `code`, or of each path in a `{…}` list.
fn first_segments(code: &str) -> Vec<&str> {
    let paths = match code.strip_prefix('{') {
        Some(list) => list.split(';').next().unwrap().split(',').collect(),
        None => vec![code],
    };
    let is_separator = |character: char| !character.is_alphanumeric() && character != '_';
    paths.into_iter().filter_map(|path| path.trim().split(is_separator).next()).collect()
}

#[test]
fn modules_import_only_those_of_a_lower_rank() {
    for (folder, prefix, ranks) in RANKED_FOLDERS {
        let dir = hb_tests::repo_root().join(folder);
        for (path, text) in sources(&dir).filter(|(path, _)| !is_test_file(path)) {
            let file = path.strip_prefix(&dir).unwrap();
            let top = file.iter().next().unwrap().to_str().unwrap().trim_end_matches(".rs");
            let is_ranked = ranks.iter().any(|modules| modules.contains(&top));
            assert!(is_ranked || ["lib", "main", "mod"].contains(&top), "rank {folder}/{top}");

            let import = import_out_of_rank(ranks, prefix, file, &text);
            assert_eq!(import, None, "{}: see ARCHITECTURE.md", path.display());
        }
    }
}

#[test]
fn the_rank_check_finds_planted_imports() {
    const RANKS: Ranks = &[&["shared"], &["groups", "practice"], &["app"]];

    for (file, line, found) in [
        ("groups/editor.rs", "use crate::shared::form;", None),
        ("groups/editor.rs", "use crate::groups::state;", None),
        ("groups/editor.rs", "use super::practice;", None),
        ("groups/editor.rs", "use crate::practice::plan;", Some("practice")),
        ("groups/editor.rs", "use super::super::practice;", Some("practice")),
        ("groups/mod.rs", "use super::app::App;", Some("app")),
        ("shared/form.rs", "use crate::{Library,\n    groups::URL};", Some("groups")),
    ] {
        assert_eq!(import_out_of_rank(RANKS, "crate::", Path::new(file), line), found, "{line}");
    }
}
