//! Tests for using `lab` outside the checkout.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::helpers::{assert_rejected, run_stdout};

/// Returns a folder without the book's content.
fn own_folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::create_dir_all(&folder).unwrap();
    folder
}

fn stdout_in(folder: &Path, arguments: &[&str]) -> String {
    let mut lab = Command::new(env!("CARGO_BIN_EXE_lab"));
    let output = lab.current_dir(folder).args(arguments).output().unwrap();
    assert!(output.status.success(), "{arguments:?}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn a_challenge_is_graded_by_name_as_it_is_from_its_file() {
    let file =
        concat!(env!("CARGO_MANIFEST_DIR"), "/../../../content/design-challenges/ticket-sale.toml");
    let grade = |challenge| ["grade", challenge, "--stage=rush", "--seeds=7"];

    let by_name = stdout_in(&own_folder("own-design"), &grade("ticket-sale"));
    assert_eq!(by_name, run_stdout(&grade(file)));
}

#[test]
fn a_printed_starter_passes_beside_a_folder_with_the_exercises_name() {
    let folder = own_folder("own-code");
    fs::create_dir_all(folder.join("broadcast")).unwrap();
    fs::write(folder.join("broadcast/node.py"), run_stdout(&["starter", "python"])).unwrap();

    let arguments = ["code", "broadcast", "--stage=everyone", "--", "python3", "broadcast/node.py"];
    assert!(stdout_in(&folder, &arguments).starts_with("everyone: passed."));
}

#[test]
fn an_unknown_name_lists_the_known_ones() {
    assert_rejected(
        &["code", "paxos", "--js=-"],
        "unknown exercise “paxos”; choose from: broadcast, crdts, echo, payment, raft, register, \
         unique-ids",
    );
    assert_rejected(
        &["grade", "tickets"],
        "unknown challenge “tickets”; choose from: chat, multi-tenant-api, news-feed, payments, \
         ride-hailing, ticket-sale, url-shortener, video",
    );
}
