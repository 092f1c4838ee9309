//! Compiles the lab from docs/adding-a-lab.md, and checks that the tutorial lists it as it is.

pub mod ping;

use std::collections::BTreeMap;
use std::fs;

use hb_diagram::scene::Canvas;
use hb_lab_views::{Body, Context};
use hb_sim::{ActionTarget, link};
use walkdir::WalkDir;

use crate::tidy::LAB_FILES;

/// Returns the text of each of the lab's files, by its path in the lab's folder.
fn files() -> BTreeMap<String, String> {
    let dir = hb_tests::repo_root().join("tests/it/tutorial/ping");
    let paths = WalkDir::new(&dir).into_iter().map(|entry| entry.unwrap().into_path());

    let mut files = BTreeMap::new();
    for path in paths.filter(|path| path.extension().is_some_and(|extension| extension == "rs")) {
        let name = path.strip_prefix(&dir).unwrap().to_str().unwrap().replace('\\', "/");
        files.insert(name, fs::read_to_string(path).unwrap());
    }
    files
}

#[test]
fn every_listing_matches_its_compiled_file() {
    let tutorial = fs::read_to_string(hb_tests::repo_root().join("docs/adding-a-lab.md")).unwrap();
    let files = files();

    for (name, code) in &files {
        let listing = format!("`{name}`:\n\n```rust\n{code}```\n");
        assert!(tutorial.contains(&listing), "copy ping/{name} to docs/adding-a-lab.md");
    }
    assert_eq!(tutorial.matches("```rust").count(), files.len(), "a listing isn't compiled");
}

#[test]
fn the_lab_has_the_standard_layout() {
    let files = files();
    for name in LAB_FILES {
        assert!(files.contains_key(name), "the tutorial's lab has no {name}");
    }
}

#[test]
fn nodes_and_messages_can_be_selected() {
    let run = link::decode_strict(&ping::LAB, "at=5ms").unwrap();
    let Body::Picture(draw) = &ping::views().all[0].body else { panic!("it has no scene") };
    let scene = draw.call(&Context::simulate(&run), Canvas::Wide).unwrap();

    for subject in [ActionTarget::Node(1), ActionTarget::Node(2), ActionTarget::Message(1)] {
        assert!(scene.targets().iter().any(|target| target.subject == subject), "{subject:?}");
    }
}
