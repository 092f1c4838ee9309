//! Lints and test suites. docs/testing.md describes what each one covers.

use std::path::Path;

use anyhow::{Result, ensure};
use xshell::cmd;

use crate::process::{shell, step};
use crate::release;
use crate::setup::{self, wasm};
use crate::site::{self, Profile};

/// The files that Prettier formats.
const PRETTIER_FILES: &str = "{src,style}/**/*.{css,js,jsx,cjs,mjs}";

/// Runs the native tests and the listings' tests, then the main user journeys in Chrome.
pub fn test() -> Result<()> {
    // Report a missing program now, not after the native tests.
    setup::system::chrome()?;
    setup::system::python()?;
    run_all(&[("Native tests", &|| unit(&[])), ("Listings", &listings), ("Journeys", &journeys)])
}

/// Runs what `make ci` adds to `make test`, on the same build.
pub fn ci(corpus_dir: Option<&Path>) -> Result<()> {
    let corpus = || match corpus_dir {
        Some(dir) => corpus(dir),
        None => {
            eprintln!("CORPUS is not set, so the reference corpus tests stay ignored.");
            Ok(())
        }
    };
    run_all(&[
        ("Reference corpus", &corpus),
        ("Formatting", &check_formatting),
        ("Clippy", &clippy),
        ("Rustdoc", &doc),
        ("Real web servers", &|| hosts(None)),
        ("Firefox", &|| firefox(Profile::Local)),
    ])
}

/// Builds the release and runs every browser test on it, to cover what LTO and `wasm-opt` produce.
pub fn release() -> Result<()> {
    setup::system::webkit()?;
    setup::system::firefox()?;
    release::build()?;

    let site_zip = release::dir().join("happens-before-site.zip");
    run_all(&[
        ("Real web servers", &|| hosts(Some(&site_zip))),
        ("Browser tests", &|| browser_tests(Profile::Release, &[])),
        ("Firefox", &|| firefox(Profile::Release)),
    ])
}

/// Runs every check, even after a failure, and then names the ones that failed.
fn run_all(checks: &[(&str, &dyn Fn() -> Result<()>)]) -> Result<()> {
    let mut failed = Vec::new();
    for (title, check) in checks {
        if let Err(error) = step(title, check) {
            eprintln!("error: {error:#}");
            failed.push(*title);
        }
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

/// Checks formatting, and runs Clippy for the native and WebAssembly targets.
pub fn lint() -> Result<()> {
    check_formatting()?;
    clippy()
}

fn check_formatting() -> Result<()> {
    require_component("rustfmt", "fmt")?;
    let sh = shell()?;
    let prettier = setup::tools::prettier()?;

    cmd!(sh, "cargo fmt --all --check").run()?;
    Ok(cmd!(sh, "{prettier} --check {PRETTIER_FILES}").run()?)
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
    let sh = shell()?;
    let doc = cmd!(sh, "cargo doc --locked --workspace --no-deps");
    Ok(doc.env("RUSTDOCFLAGS", "-D warnings").run()?)
}

/// Validates `content/` and prints statistics for each chapter.
pub fn content() -> Result<()> {
    site::build_native_tools(Profile::Dev)?;
    let prerender = site::native_tool("prerender");
    Ok(shell()?.cmd(prerender).arg("check").quiet().run()?)
}

/// Runs the native tests whose names match `filter`.
pub fn unit(filter: &[&str]) -> Result<()> {
    let sh = shell()?;
    let test = cmd!(sh, "cargo test --locked --workspace --no-fail-fast -- {filter...}");
    Ok(test.run()?)
}

/// Runs the tests of the Python listings in the chapters.
pub fn listings() -> Result<()> {
    setup::system::python()?;
    let sh = shell()?;
    let test = cmd!(sh, "python3 -B -m unittest discover -s tests/listings");
    Ok(test.env("PYTHONPATH", "content/listings").run()?)
}

/// Runs each coding exercise's tests on every mutant of its solutions.
pub fn mutants() -> Result<()> {
    let sh = shell()?;
    let test = cmd!(sh, "cargo test --locked --workspace --test cli -- --ignored every_mutant");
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
        cmd!(sh, "cargo test --locked --workspace --no-fail-fast -- --ignored --skip every_mutant");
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
        "cargo test --locked --workspace --test it -- fuzz:: --nocapture --test-threads=1"
    );
    Ok(test.env("FUZZ_SECONDS", seconds.to_string()).run()?)
}

/// Runs the browser tests that match `filter` on the local build, or the journeys if it is empty.
pub fn browser(filter: &[&str]) -> Result<()> {
    match filter {
        [] => journeys(),
        _ => browser_tests(Profile::Local, filter),
    }
}

/// Tests a zipped site, or else the local build, on third-party web servers.
pub fn hosts(zip: Option<&Path>) -> Result<()> {
    let sh = shell()?;
    sh.set_var("CHROME", setup::system::test_browser()?);
    sh.set_var("HB_NGINX", setup::tools::nginx()?);
    sh.set_var("HB_SERVE", setup::tools::serve()?);
    setup::system::python()?;

    let scratch = sh.create_temp_dir()?;
    if let Some(zip) = zip {
        ensure!(zip.is_file(), "{} does not exist; run `make release`", zip.display());
        let dir = scratch.path().join("hb");
        cmd!(sh, "python3 -m zipfile --extract {zip} {dir}").run()?;
        sh.set_var("HB_SITE", dir);
    } else {
        site::build(Profile::Local)?;
        sh.set_var("HB_SITE", Profile::Local.site_dir());
    }

    let test = cmd!(sh, "cargo test --locked --workspace --test browser -- --ignored hosts::");
    Ok(test.run()?)
}

/// Compares the `isolation` lab with a temporary PostgreSQL server on random schedules.
pub fn postgres(seed: u64) -> Result<()> {
    let sh = shell()?;
    sh.set_var("PG_BIN", setup::system::postgres()?);
    sh.set_var("SEED", seed.to_string());
    let test = cmd!(sh, "cargo test --locked --workspace --test postgres -- --nocapture");
    Ok(test.run()?)
}

/// Runs the smoke test in Firefox, which other targets report as ignored.
pub fn firefox(profile: Profile) -> Result<()> {
    site::build(profile)?;
    let sh = shell()?;
    sh.set_var("HB_GECKODRIVER", setup::tools::geckodriver()?);
    sh.set_var("HB_SITE", profile.site_dir());
    setup::system::firefox()?;

    let test = cmd!(sh, "cargo test --locked --workspace --test browser -- --ignored firefox::");
    Ok(test.run()?)
}

fn journeys() -> Result<()> {
    browser_tests(Profile::Local, &["journeys::"])
}

fn browser_tests(profile: Profile, filter: &[&str]) -> Result<()> {
    let chrome = setup::system::test_browser()?;
    let axe = setup::tools::axe()?;
    site::build(profile)?;

    let sh = shell()?;
    sh.set_var("CHROME", chrome);
    sh.set_var("HB_AXE", axe);
    sh.set_var("HB_SITE", profile.site_dir());
    let test = cmd!(sh, "cargo test --locked --workspace --test browser -- {filter...}");
    Ok(test.run()?)
}
