//! Lints and test suites. docs/testing.md describes what each one covers.

use std::path::{Path, PathBuf};
use std::{env, thread};

use anyhow::{Context, Result, ensure};
use walkdir::WalkDir;
use xshell::{Shell, cmd};

use crate::files::root;
use crate::process::{shell, step};
use crate::setup::chrome::Chrome;
use crate::setup::servers::{self, Databases};
use crate::setup::{self, wasm};
use crate::site::{self, Profile};
use crate::{compat, local_paths, release};

/// The files that Prettier formats.
const PRETTIER_FILES: &str = "{src,style,tests/browser/walk}/**/*.{css,js,jsx,cjs,mjs}";

/// Part of the name of each ignored test that needs third-party data.
const CORPUS_TESTS: &str = "::corpus_";
/// Part of the name of each ignored test that only `make test-mutants` runs.
const MUTANT_TESTS: &str = "every_mutant_fails_or_is_harmless";
/// Skips the tests that have a target of their own. The other ignored tests are only slow.
const SKIP_OTHER_TARGETS: [&str; 4] = ["--skip", CORPUS_TESTS, "--skip", MUTANT_TESTS];
/// The seeds of the random runs that `make test-release` checks in each lab.
const RELEASE_SEEDS: &str = "0..30";
/// Part of the name of each browser test that takes random walks.
const WALKS: &str = "walk::";
/// Part of the name of each browser test that runs in WebKit.
const WEBKIT_TESTS: &str = "webkit";
/// The seeds of the random walks of `make test-release`. They include those of `make ci`.
const RELEASE_WALK_SEEDS: &str = "0..6";

/// The file that lists the browser tests of `make test`.
const QUICK_JOURNEYS: &str = "tests/browser/quick.txt";

const LEFT_TO_CI: &str = "the native tests marked as slow, the other journeys and page templates, \
    the random walks, the corpus, the lints, rustdoc, web servers, Firefox, and the experiments \
    (make ci)";
const LEFT_TO_RELEASE: &str = "the extended browser tests, WebKit, size budgets, and more random \
    runs and walks (make test-release)";
const LEFT_TO_OTHERS: &str =
    "PostgreSQL (make test-postgres) and the exercises' mutants (make test-mutants)";

/// Runs the suite for each commit: every crate, the content, and one journey for each feature.
///
/// Each check installs its own tools, so that a missing one fails no other check.
pub fn test() -> Result<()> {
    run_all(
        &[
            ("Native tests and content", &|| native_tests(&[])),
            ("Listings", &listings),
            ("One journey for each feature", &quick_journeys),
        ],
        &[LEFT_TO_CI, LEFT_TO_RELEASE, LEFT_TO_OTHERS],
    )
}

/// Runs what `make ci` adds to `make test`, on the same build.
pub fn ci(corpus_dir: Option<&Path>) -> Result<()> {
    let mut checks: Vec<Check<'_>> = vec![
        ("Formatting", &check_formatting),
        ("Clippy", &clippy),
        ("Browser compatibility", &compat::check),
        ("Rustdoc", &doc_after_clippy),
        ("Slow native tests", &slow_tests),
        ("Real web servers", &|| hosts(None)),
        ("Firefox", &|| firefox(Profile::Local)),
    ];
    let mut left_out = vec![LEFT_TO_RELEASE, LEFT_TO_OTHERS];

    if env::var("SKIP_EXPERIMENTS").is_ok_and(|value| value == "1") {
        left_out.push("the experiments, because SKIP_EXPERIMENTS is set");
    } else if cfg!(target_os = "linux") {
        checks.push(("Experiments", &experiments));
    } else {
        left_out.push("the experiments, whose test needs Linux");
    }

    let corpus_tests = corpus_dir.map(|dir| move || corpus(dir));
    match &corpus_tests {
        Some(corpus_tests) => checks.push(("Reference corpus", corpus_tests)),
        None => left_out.push("the reference corpus, because CORPUS is not set"),
    }

    // These failures are the hardest to repeat, so keep their messages at the end of the log.
    checks.push(("The other journeys, and random walks", &other_journeys_and_walks));
    run_all(&checks, &left_out)
}

/// Builds the release and runs every browser test on it, to cover what LTO and `wasm-opt` produce.
pub fn release() -> Result<()> {
    site::build(Profile::Release)?;

    let site_zip = release::dir().join("happens-before-site.zip");
    let chrome_tests = ["--skip", WALKS, "--skip", WEBKIT_TESTS];
    run_all(
        &[
            ("Release files", &release::build),
            ("Size budgets", &size_budgets),
            ("No local paths", &|| local_paths::check(&[Profile::Release.site_dir()])),
            ("Real web servers", &|| hosts(Some(&site_zip))),
            ("Browser tests", &|| browser_tests(Profile::Release, &chrome_tests)),
            ("WebKit", &webkit),
            ("Random walks", &release_walks),
            ("Firefox", &|| firefox(Profile::Release)),
            ("Random runs", &random_runs),
        ],
        &[LEFT_TO_OTHERS],
    )
}

fn webkit() -> Result<()> {
    setup::system::webkit()?;
    browser_tests(Profile::Release, &[WEBKIT_TESTS])
}

fn size_budgets() -> Result<()> {
    let sh = shell()?;
    let check = sh.cmd(site::native_tool("release")).arg("budget");
    Ok(check.arg(Profile::Release.site_dir()).quiet().run()?)
}

/// A check's title, and the function that runs it.
type Check<'a> = (&'a str, &'a dyn Fn() -> Result<()>);

/// Runs every check, even after a failure, and then lists the results and what was left out.
fn run_all(checks: &[Check<'_>], left_out: &[&str]) -> Result<()> {
    let mut failed = Vec::new();
    for (title, check) in checks {
        if let Err(error) = step(title, check) {
            eprintln!("error: {error:#}");
            failed.push(*title);
        }
    }

    eprintln!("\nSummary");
    for (title, _) in checks {
        let result = if failed.contains(title) { "FAILED" } else { "passed" };
        eprintln!("  {result}    {title}");
    }
    for description in left_out {
        eprintln!("  left out  {description}");
    }

    ensure!(failed.is_empty(), "failed: {}", failed.join(", "));
    Ok(())
}

/// Formats the Rust code, its `view!` macros, the CSS, and the JavaScript.
pub fn format() -> Result<()> {
    let sh = shell()?;
    let leptosfmt = setup::tools::leptosfmt()?;
    let prettier = setup::tools::prettier()?;

    cmd!(sh, "{leptosfmt} --quiet src").run()?;
    cmd!(sh, "cargo fmt --all").run()?;
    Ok(cmd!(sh, "{prettier} --write --log-level warn {PRETTIER_FILES}").run()?)
}

/// Checks formatting, runs Clippy for the native and WebAssembly targets, and checks the built
/// site against the oldest supported browsers.
pub fn lint() -> Result<()> {
    check_formatting()?;
    clippy()?;
    compat::check()
}

fn check_formatting() -> Result<()> {
    require_component("rustfmt", "fmt")?;
    let sh = shell()?;
    let prettier = setup::tools::prettier()?;

    cmd!(sh, "cargo fmt --all --check").run()?;
    check_view_formatting()?;
    Ok(cmd!(sh, "{prettier} --check {PRETTIER_FILES}").run()?)
}

/// Fails if [`format()`] would change a file that has a `view!` macro.
///
/// `leptosfmt --check` can't tell, because rustfmt changes some of what leptosfmt writes.
fn check_view_formatting() -> Result<()> {
    let sh = shell()?;
    let leptosfmt = setup::tools::leptosfmt()?;

    let mut unformatted = Vec::new();
    for entry in WalkDir::new(root().join("src")).sort_by_file_name() {
        let path = entry?.into_path();
        if path.extension().is_none_or(|extension| extension != "rs") {
            continue;
        }
        let source = sh.read_file(&path)?;
        if !source.contains("view!") {
            continue;
        }

        let with_views = cmd!(sh, "{leptosfmt} --quiet --stdin").stdin(&source).read()?;
        let formatted = cmd!(sh, "rustfmt").stdin(with_views).read()?;
        if formatted.trim_end() != source.trim_end() {
            unformatted.push(path.display().to_string());
        }
    }

    ensure!(unformatted.is_empty(), "run `make fmt` to format:\n{}", unformatted.join("\n"));
    Ok(())
}

fn clippy() -> Result<()> {
    require_component("clippy", "clippy")?;
    let sh = shell()?;

    // `--all-targets` skips the tests that plain `cargo test` must not run.
    for targets in ["--all-targets", "--test=browser", "--test=postgres"] {
        cmd!(sh, "cargo clippy --locked --workspace {targets} -- -D warnings").run()?;
    }

    wasm::install()?;
    let sh = wasm::shell()?;
    // In this profile, the site's build has already compiled the macros and the build scripts.
    let clippy = cmd!(sh, "cargo clippy --locked -p hb-web -p hb-bench --all-features");
    clippy.args(["--target", wasm::TARGET, "--profile", "local", "--", "-D", "warnings"]).run()?;
    Ok(())
}

/// Fails unless the rustup `component` that provides `cargo <subcommand>` is installed.
fn require_component(component: &str, subcommand: &str) -> Result<()> {
    let sh = shell()?;
    let is_installed = cmd!(sh, "cargo {subcommand} --version").output().is_ok();
    ensure!(is_installed, "{component} is not installed; run `rustup component add {component}`");
    Ok(())
}

/// Builds the API documentation, treating warnings as errors.
pub fn doc() -> Result<()> {
    build_docs(&shell()?)
}

/// Like [`doc`], but reuses the crates that [`clippy`] has checked, which takes the environment
/// of `cargo clippy`. If a later version's differs, Cargo only checks them again.
fn doc_after_clippy() -> Result<()> {
    let sh = shell()?;
    let sysroot = PathBuf::from(cmd!(sh, "rustc --print sysroot").read()?);
    sh.set_var("RUSTC_WORKSPACE_WRAPPER", sysroot.join("bin/clippy-driver"));
    sh.set_var("CLIPPY_ARGS", "-D__CLIPPY_HACKERY__warnings__CLIPPY_HACKERY__");
    build_docs(&sh)
}

fn build_docs(sh: &Shell) -> Result<()> {
    let doc = cmd!(sh, "cargo doc --locked --workspace --no-deps");
    Ok(doc.env("RUSTDOCFLAGS", "-D warnings").run()?)
}

/// Validates `content/` and prints statistics for each chapter.
pub fn content() -> Result<()> {
    site::build_native_tools(Profile::Dev)?;
    let prerender = site::native_tool("prerender");
    Ok(shell()?.cmd(prerender).arg("check").quiet().run()?)
}

/// Runs the native tests whose names match `filter`, including the slow ones.
pub fn unit(filter: &[&str]) -> Result<()> {
    native_tests(&[&["--include-ignored"], &SKIP_OTHER_TARGETS[..], filter].concat())
}

fn slow_tests() -> Result<()> {
    native_tests(&[&["--ignored"], &SKIP_OTHER_TARGETS[..]].concat())
}

fn native_tests(options: &[&str]) -> Result<()> {
    let sh = shell()?;
    let test = cmd!(sh, "cargo test --locked --workspace --no-fail-fast -- {options...}");
    Ok(test.run()?)
}

fn random_runs() -> Result<()> {
    let sh = shell()?;
    let test = cmd!(sh, "cargo test --locked --workspace --lib --no-fail-fast -- --ignored");
    Ok(test.arg("more_random_runs").env("RANDOM_RUNS", RELEASE_SEEDS).run()?)
}

/// Runs the tests of the Python listings in the chapters.
pub fn listings() -> Result<()> {
    setup::system::python()?;
    let sh = shell()?;
    let test = cmd!(sh, "python3 -B -m unittest discover -s tests/listings");
    Ok(test.env("PYTHONPATH", "content/listings").run()?)
}

/// Tests the experiments' runner, and then runs their pages on real servers.
pub fn experiments() -> Result<()> {
    ensure!(
        cfg!(target_os = "linux"),
        "this test finds stray processes in /proc, so it needs Linux"
    );
    setup::system::python()?;
    setup::system::process_tools()?;

    let sh = shell()?;
    let mut databases = Databases::new(&sh);
    databases.add_etcd()?;
    databases.add_postgres()?;
    databases.add_redis()?;

    cmd!(sh, "python3 -B -m unittest discover -s tests/experiments").run()?;
    Ok(cmd!(sh, "python3 -B tests/experiments/run.py").run()?)
}

/// Runs each coding exercise's tests on every mutant of its solutions.
pub fn mutants() -> Result<()> {
    let sh = shell()?;
    let test = cmd!(sh, "cargo test --locked --workspace --test cli -- --ignored {MUTANT_TESTS}");
    Ok(test.run()?)
}

/// Runs the tests that need third-party data, which are otherwise ignored.
pub fn corpus(dir: &Path) -> Result<()> {
    ensure!(
        dir.is_dir(),
        "the corpus directory {} does not exist; docs/testing.md lists the files it needs",
        dir.display()
    );

    let sh = shell()?;
    let test =
        cmd!(sh, "cargo test --locked --workspace --no-fail-fast -- --ignored {CORPUS_TESTS}");
    Ok(test.env("HB_CORPUS", dir.canonicalize()?).run()?)
}

/// Runs the fuzz tests, dividing the given time equally among them.
pub fn fuzz(minutes: u16) -> Result<()> {
    /// The number of tests in `tests/it/fuzz.rs` that use `FUZZ_SECONDS`.
    const FUZZ_TESTS: u32 = 4;

    let sh = shell()?;
    let seconds = u32::from(minutes) * 60 / FUZZ_TESTS;
    let test = cmd!(
        sh,
        "cargo test --locked --workspace --test it -- fuzz:: --include-ignored --nocapture --test-threads=1"
    );
    Ok(test.env("FUZZ_SECONDS", seconds.to_string()).run()?)
}

/// Runs the browser tests that match `filter` on the local build, or the journeys if it is empty.
pub fn browser(filter: &[&str]) -> Result<()> {
    match filter {
        [] => browser_tests(Profile::Local, &["journeys::"]),
        _ => browser_tests(Profile::Local, filter),
    }
}

/// Tests a zipped site, or else the local build, on third-party web servers.
pub fn hosts(zip: Option<&Path>) -> Result<()> {
    let sh = shell()?;
    Chrome::for_tests()?.export(&sh);
    sh.set_var("HB_NGINX", servers::nginx()?);
    sh.set_var("HB_SERVE", setup::tools::serve()?);
    setup::system::python()?;

    let scratch = sh.create_temp_dir()?;
    if let Some(zip) = zip {
        ensure!(zip.is_file(), "{} does not exist; run `make release`", zip.display());
        sh.set_var("HB_SITE", extract_site(zip, &scratch.path().join("hb"))?);
    } else {
        site::build(Profile::Local)?;
        sh.set_var("HB_SITE", Profile::Local.site_dir());
    }

    let test = cmd!(sh, "cargo test --locked --workspace --test browser -- --ignored hosts::");
    Ok(test.run()?)
}

/// Extracts an archive into `dir`, and returns the site, which may be in a folder.
fn extract_site(zip: &Path, dir: &Path) -> Result<PathBuf> {
    let sh = shell()?;
    cmd!(sh, "python3 -m zipfile --extract {zip} {dir}").run()?;

    let mut folders = [dir.to_owned()].into_iter().chain(sh.read_dir(dir)?);
    let site = folders.find(|folder| folder.join("index.html").exists());
    site.with_context(|| format!("{} has no index.html", zip.display()))
}

/// Compares the `isolation` lab with a temporary PostgreSQL server on random schedules.
pub fn postgres(seed: u64) -> Result<()> {
    let sh = shell()?;
    let mut databases = Databases::new(&sh);
    databases.add_postgres()?;

    sh.set_var("SEED", seed.to_string());
    let test = cmd!(sh, "cargo test --locked --workspace --test postgres -- --nocapture");
    Ok(test.run()?)
}

/// Runs the smoke test in Firefox, which other targets report as ignored.
pub fn firefox(profile: Profile) -> Result<()> {
    setup::system::firefox()?;
    site::build(profile)?;

    let sh = shell()?;
    sh.set_var("HB_GECKODRIVER", setup::tools::geckodriver()?);
    sh.set_var("HB_SITE", profile.site_dir());

    let test = cmd!(sh, "cargo test --locked --workspace --test browser -- --ignored firefox::");
    Ok(test.run()?)
}

fn quick_journeys() -> Result<()> {
    let sh = browser_test_shell(Profile::Local)?;
    let list = sh.read_file(QUICK_JOURNEYS)?;
    let names = Vec::from_iter(test_names(&list));

    // A filter that matches nothing would pass.
    let known = cmd!(sh, "cargo test --locked --workspace --test browser -- --list").read()?;
    for name in &names {
        let exists = known.contains(&format!("{name}: test"));
        ensure!(exists, "there is no test `{name}`; update {QUICK_JOURNEYS}");
    }
    Ok(cmd!(sh, "cargo test --locked --workspace --test browser -- {names...}").run()?)
}

fn other_journeys_and_walks() -> Result<()> {
    let list = shell()?.read_file(QUICK_JOURNEYS)?;
    let mut filter = vec!["journeys::", WALKS];
    filter.extend(test_names(&list).flat_map(|name| ["--skip", name]));
    browser_tests(Profile::Local, &filter)
}

fn test_names(list: &str) -> impl Iterator<Item = &str> {
    list.lines().filter(|line| !line.is_empty() && !line.starts_with('#'))
}

fn release_walks() -> Result<()> {
    let sh = browser_test_shell(Profile::Release)?;
    let test = cmd!(sh, "cargo test --locked --workspace --test browser -- {WALKS}");
    Ok(test.env("WALK_SEEDS", RELEASE_WALK_SEEDS).run()?)
}

fn browser_tests(profile: Profile, filter: &[&str]) -> Result<()> {
    let sh = browser_test_shell(profile)?;
    Ok(cmd!(sh, "cargo test --locked --workspace --test browser -- {filter...}").run()?)
}

/// Builds the site, and returns a shell in which the browser tests find it and their tools.
fn browser_test_shell(profile: Profile) -> Result<Shell> {
    let chrome = Chrome::for_tests()?;
    let axe = setup::tools::axe()?;
    site::build(profile)?;

    let sh = shell()?;
    chrome.export(&sh);
    sh.set_var("HB_AXE", axe);
    sh.set_var("HB_SITE", profile.site_dir());
    if profile == Profile::Local {
        sh.set_var("HB_SHARE_MODULES", "1");
        // A test often waits for an animation or a timer, so one more than the cores keeps them busy.
        if env::var_os("RUST_TEST_THREADS").is_none() {
            sh.set_var(
                "RUST_TEST_THREADS",
                (thread::available_parallelism()?.get() + 1).to_string(),
            );
        }
    }
    Ok(sh)
}
