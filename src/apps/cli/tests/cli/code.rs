//! `lab code`, and the tests of the exercises' tests. `tests/exercises/` has the other solutions
//! and the bugs.

use std::fs;
use std::path::{Path, PathBuf};

use hb_exercises::{Counterexample, Exercise};
use serde::Deserialize;

use crate::helpers::{run_lab, stderr_text, temp_file};

/// Resolves a path from the repository's root.
fn path(relative: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..").join(relative)
}

/// Reads one of an exercise's files from its tests, or else from its content.
pub fn read(id: &str, name: &str) -> Option<String> {
    ["tests", "content"]
        .into_iter()
        .find_map(|root| fs::read_to_string(path(&format!("{root}/exercises/{id}/{name}"))).ok())
}

/// Returns whether a stage passes, and what the command prints.
pub fn run(id: &str, stage: &str, options: &[&str]) -> (bool, String) {
    let folder = path(&format!("content/exercises/{id}"));
    let output =
        run_lab(&[&["code", folder.to_str().unwrap(), "--stage", stage], options].concat());
    assert!(matches!(output.status.code(), Some(0 | 1)), "{output:?}");

    let text = format!("{}{}", String::from_utf8_lossy(&output.stdout), stderr_text(&output));
    (output.status.success(), text)
}

/// Like [`run`], for JavaScript source code.
pub fn run_js(id: &str, stage: &str, code: &str) -> (bool, String) {
    // Each test's thread has the test's name, so parallel tests write different files.
    let test_name = std::thread::current().name().unwrap().replace(':', "-");
    let file = temp_file(&format!("{test_name}.js"), code);
    run(id, stage, &["--js", file.to_str().unwrap()])
}

/// The contents of an exercise's `bugs.toml`.
#[derive(Deserialize)]
struct Bugs {
    bug: Vec<Bug>,
}

/// An edit to a solution that a stage has to catch.
#[derive(Deserialize)]
struct Bug {
    name: String,
    stage: String,
    file: String,
    /// Pairs of old and new text.
    replace: Vec<[String; 2]>,
    /// A phrase of the explanation that points toward the bug.
    expect: String,
}

/// Loads an exercise from `content/exercises/`.
pub fn load(id: &str) -> Exercise {
    let read =
        |name: &str| fs::read_to_string(path(&format!("content/exercises/{id}/{name}"))).ok();
    Exercise::load(&read).unwrap()
}

fn check_solutions(id: &str) {
    let exercise = load(id);
    for (index, stage) in exercise.stages.iter().enumerate() {
        let (passed, _) = run_js(id, &stage.id, exercise.starter(index));
        assert!(!passed, "the starter passes {}", stage.id);

        for code in [&stage.solution, &read(id, "other.js").unwrap()] {
            let (passed, output) = run_js(id, &stage.id, code);
            assert!(passed, "{output}\n{code}");
        }
    }
}

fn check_bugs(id: &str) {
    let Bugs { bug: bugs } = toml::from_str(&read(id, "bugs.toml").unwrap()).unwrap();
    assert!(bugs.len() >= 3);

    let problem = |Bug { name, stage, file, replace, expect }: Bug| {
        let code = replace.iter().fold(read(id, &file).unwrap(), |code, [old, new]| {
            assert_eq!(code.matches(old).count(), 1, "{name}: {old}");
            code.replace(old, new)
        });

        let (passed, output) = run_js(id, &stage, &code);
        assert!(passed || output.ends_with("The test fails here.\n"), "{name}: {output}");

        let explanation = Vec::from_iter(output.lines().take(3)).join(" ");
        (passed || !explanation.contains(&expect))
            .then(|| format!("{name}: expected “{expect}” in: {explanation}"))
    };

    let problems: Vec<_> = bugs.into_iter().filter_map(problem).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Returns the names of the folders in `content/exercises/`.
pub fn exercise_ids() -> Vec<String> {
    let entries = fs::read_dir(path("content/exercises")).unwrap();
    let folders = entries.map(Result::unwrap).filter(|entry| entry.path().is_dir());
    folders.map(|folder| folder.file_name().into_string().unwrap()).collect()
}

/// Defines a module of tests for each exercise.
macro_rules! exercises {
    ($($(#[$attribute:meta])* $name:ident),+) => {
        $(mod $name {
            #[test]
            $(#[$attribute])*
            fn starters_fail_and_two_solutions_pass() {
                super::check_solutions(&stringify!($name).replace('_', "-"));
            }

            #[test]
            $(#[$attribute])*
            fn planted_bugs_are_caught_and_explained() {
                super::check_bugs(&stringify!($name).replace('_', "-"));
            }

            #[test]
            #[ignore = "slow; run `make test-mutants`"]
            fn every_mutant_fails_or_is_harmless() {
                crate::mutants::check(&stringify!($name).replace('_', "-"));
            }
        })+

        #[test]
        fn every_exercise_is_listed() {
            assert_eq!(exercise_ids().len(), [$(stringify!($name)),+].len());
        }
    };
}

exercises!(
    echo,
    unique_ids,
    payment,
    #[ignore = "slow: make ci"]
    broadcast,
    #[ignore = "slow: make ci"]
    crdts,
    #[ignore = "slow: make ci"]
    register,
    #[ignore = "slow: make ci"]
    raft
);

#[test]
fn a_raft_that_reads_without_its_log_passes() {
    let (passed, output) = run_js("raft", "store", &read("raft", "read-index.js").unwrap());
    assert!(passed, "{output}");
}

#[test]
fn ordinary_javascript_works_as_it_does_elsewhere() {
    let code = "
        const sent = { type: 'copy', b: 0.12104317336343229, a: [1] };
        node.on('copy', ({ body }) => body);
        node.on('echo', async ({ body }) => {
          const isIntact = JSON.stringify(await node.rpc('n1', sent)) === JSON.stringify(sent);
          const [text] = structuredClone(new Set([await new Promise((resolve) => \
            setTimeout(resolve, 1, body.text))]));
          console.log('😀'[0], structuredClone(undefined), new Date());
          return { text: isIntact && text };
        });";

    let (passed, output) = run_js("echo", "reply", code);

    assert!(passed, "{output}");
}

#[test]
fn bad_code_gets_a_clear_error() {
    for (code, expected) in [
        ("\nlet a = ;", "Line 2: SyntaxError"),
        ("node.on('echo', async () => {\n await 0;\n missing();\n});", "Line 3: ReferenceError"),
        ("node.on('echo', () => {\n", "Line 1: SyntaxError"),
        ("node.disk.set('a', () => 1);", "a function can't be stored"),
        ("throw 'up'", "Uncaught up"),
        ("while (true) {}", "ran for too long"),
        ("while (true) try { await 0; } catch {}", "ran for too long"),
        ("const all = []; while (true) all.push(new Array(1e6).fill(1));", "ran out of memory"),
        ("const f = () => f() + 1; f();", "RangeError"),
        ("const f = () => { setTimeout(f, 1); setTimeout(f, 1); }; f();", "storm"),
        (
            "node.on('a', () => node.send('n1', { type: 'a' })); node.send('n1', { type: 'a' });",
            "storm",
        ),
        ("while (true) console.log(1);", "a loop that never waits"),
        ("node.send('n9', { type: 'a' });", "the nodes are n1"),
        ("node.send('n1', 'hello');", "needs a type"),
        ("node.on('echo', () => ({ text: new Set() }));", "use [...set]"),
        ("node.on('echo', () => 7);", "should return an object"),
        ("node.report(7);", "malformed"),
        ("globalThis.shared = 1;", "TypeError"),
        ("fetch('https://example.com');", "fetch is not defined"),
        ("", "no handler for \"echo\""),
    ] {
        let (passed, output) = run_js("echo", "reply", code);
        assert!(!passed && output.contains(expected), "{code}: {output}");
    }
}

#[test]
fn the_starters_in_other_languages_fail_in_the_same_run_as_javascript() {
    let python = path("src/apps/cli/starters/node.py");
    let script = path("content/exercises/broadcast/everyone.js");
    let rust = Path::new(env!("CARGO_BIN_EXE_lab")).with_file_name("examples/starter");
    assert!(rust.exists(), "run `cargo test` without `--test`, so that it builds the examples");
    let programs = [
        &["--", rust.to_str().unwrap()][..],
        &["--", "python3", python.to_str().unwrap()],
        &["--js", script.to_str().unwrap()],
    ];
    let file = temp_file("recording.json", "");

    let counterexamples = programs.map(|program| {
        let (passed, _) = run("broadcast", "everyone", program);
        assert!(passed, "{program:?}");

        let options = [&["--recording", file.to_str().unwrap()], program].concat();
        let (passed, _) = run("broadcast", "partitions", &options);
        assert!(!passed);
        serde_json::from_str::<Counterexample>(&fs::read_to_string(&file).unwrap()).unwrap()
    });

    assert!(counterexamples.iter().all(|found| *found == counterexamples[0]));
    // One broadcast, one loss, and the reads up to the node that lacks it.
    let recording = &counterexamples[0].recording;
    assert!(recording.is_valid() && recording.listed_events().count() <= 14, "{recording:?}");
}

#[test]
fn a_broken_program_gets_a_clear_error() {
    for (script, timeout, expected) in [
        ("exec sleep 60", "1", "didn’t answer in time"),
        ("true", "60", "exited"),
        ("yes hello", "60", "malformed"),
    ] {
        let options = ["--timeout", timeout, "--", "sh", "-c", script];
        let (passed, output) = run("echo", "reply", &options);
        assert!(!passed && output.contains(expected), "{script}: {output}");
    }
}
