//! Benchmarks. They produce JSON and a table, and set no limits on the results.

use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};
use xshell::cmd;

use crate::bench_lab;
use crate::files::{self, target_dir};
use crate::process::{Background, free_port, run_silently, shell, step};
use crate::serve::Server;
use crate::setup::chrome::{self, Chrome};
use crate::setup::{tools, wasm};
use crate::site::{self, Profile};

/// Brotli's highest quality level.
const BROTLI_QUALITY: &str = "11";

/// The parts of the page benchmark that `ONLY` can name: sites, encodings, and measurements.
const PARTS: [&[&str]; 3] = [
    &["book", "mdbook", "vitepress"],
    &["gzip", "br"],
    &[
        "home", "clocks", "longest", "next", "figure", "slider", "saving", "steps", "cancel",
        "notebook",
    ],
];

/// The parts of the page benchmark that time what a reader does once a page has loaded.
const INTERACTIONS: &str = "book gzip saving steps cancel notebook";

/// Measures the simulations, and then each way to use them: the release site, the site of
/// `make serve`, and `lab`.
pub fn all() -> Result<()> {
    simulations()?;
    for profile in [Profile::Release, Profile::Local] {
        site::build(profile)?;
        pages(3, &profile.site_dir().to_string_lossy(), INTERACTIONS)?;
    }
    bench_lab::run()
}

/// Measures simulation throughput, natively and in WebAssembly, and the frame times of the labs.
fn simulations() -> Result<()> {
    let chrome = Chrome::find()?;
    let simpy = tools::simpy()?;
    site::build(Profile::Release)?;

    let sh = shell()?;
    chrome.export(&sh);
    let work = target_dir().join("bench");
    files::empty_dir(&work)?;

    let baseline = cmd!(sh, "python3 src/tools/bench/baseline.py").env("PYTHONPATH", simpy);
    let simpy_rate = step("Measuring SimPy", || Ok(baseline.read()?))?;
    let native = work.join("native.jsonl");
    step("Measuring natively", || {
        let run = cmd!(sh, "cargo run --locked --quiet --profile worker -p hb-bench");
        Ok(fs::write(&native, run.read()?)?)
    })?;
    step("Compiling the benchmark page", || build_page(&work))?;

    let page = Server::start(&work, 0)?;
    let site = Server::start(&Profile::Release.site_dir(), 0)?;
    let port = free_port(0)?;
    let driver = sh.cmd(&chrome.driver).arg(format!("--port={port}"));
    let _driver = Background::listening(driver, port)?;

    let urls = [&format!("http://127.0.0.1:{port}"), &page.url, &site.url];
    let report = cmd!(sh, "cargo test --locked --quiet --workspace --bench frame-times --")
        .args(urls)
        .arg(native)
        .arg(simpy_rate);
    step("Measuring in the browser", || Ok(report.run()?))
}

/// Builds the benchmark with the same optimizations as the site's worker.
fn build_page(dir: &Path) -> Result<()> {
    let sh = wasm::shell()?;
    let target = wasm::TARGET;
    let module = wasm::module("worker", "bench");
    let bindgen = site::native_tool("bindgen");
    let bound = dir.join("bench_bg.wasm");

    cmd!(sh, "cargo build --locked --profile worker --target {target} -p hb-bench").run()?;
    cmd!(sh, "{bindgen} --target web --out-dir {dir} {module}").run()?;
    cmd!(sh, "wasm-opt -O3 {bound} -o {bound}").run()?;
    Ok(sh.copy_file("src/tools/bench/index.html", dir)?)
}

/// Compares page load times with mdBook and VitePress; see docs/bench-pages.md.
///
/// Measures the site in `dist`, or a new release build if `dist` is empty. `only` names the
/// [`PARTS`] to run.
pub fn pages(runs: u16, dist: &str, only: &str) -> Result<()> {
    ensure!(runs > 0, "RUNS must be at least 1");
    let parts = select_parts(only)?;
    let chrome = chrome::browser()?;
    let lighthouse = tools::lighthouse()?;

    let book = if dist.is_empty() {
        site::build(Profile::Release)?;
        Profile::Release.site_dir()
    } else {
        files::root().join(dist)
    };
    ensure!(book.join("index.html").is_file(), "DIST must be a built site, not `{dist}`");

    let sh = shell()?;
    let work = target_dir().join("bench-pages");
    files::empty_dir(&work)?;
    // VitePress derives URLs from file paths, and symbolic links confuse it.
    let work = work.canonicalize()?;

    // A failed run must not leave older results that look like its own.
    let output = target_dir().join("bench-pages.json");
    sh.remove_path(&output)?;

    files::copy_dir(&book, &work.join("site/book"))?;
    cmd!(sh, "node src/tools/bench/pages/peers.mjs content {work}").run()?;

    // The report says which sites are missing, so a failure here is not fatal.
    for &name in &parts {
        let built = match name {
            "mdbook" => mdbook(&work),
            "vitepress" => vitepress(&work),
            _ => continue,
        };
        if let Err(error) = built {
            eprintln!("warning: skipping {name}: {error:#}");
            files::remove_dir(&work.join("site").join(name))?;
        }
    }

    let _servers = serve_compressed(&work, &parts)?;
    let runs = runs.to_string();
    let measure =
        cmd!(sh, "node src/tools/bench/pages/main.mjs {work} {lighthouse} {chrome} {runs}");
    Ok(measure.arg(output).args(parts).run()?)
}

/// Returns the parts that `only` names, and every part of each group that it doesn't mention.
fn select_parts(only: &str) -> Result<Vec<&'static str>> {
    let known = PARTS.concat();
    let named: Vec<&str> = only.split_whitespace().collect();
    for name in &named {
        ensure!(known.contains(name), "ONLY can't include `{name}`; use {}", known.join(", "));
    }

    let mut parts = Vec::new();
    for group in PARTS {
        let is_mentioned = group.iter().any(|part| named.contains(part));
        parts.extend(group.iter().copied().filter(|part| !is_mentioned || named.contains(part)));
    }
    Ok(parts)
}

/// Serves the sites and encodings in `parts`, and lists the URLs in `<work>/served`.
fn serve_compressed(work: &Path, parts: &[&str]) -> Result<Vec<Server>> {
    let sh = shell()?;
    let mut servers = Vec::new();
    let mut index = String::new();

    for site in sh.read_dir(work.join("site"))? {
        let name = site.file_name().unwrap_or_default().to_string_lossy();
        for (encoding, encodings) in [("gzip", "gzip"), ("br", "gzip,br")] {
            if !parts.contains(&&*name) || !parts.contains(&encoding) {
                continue;
            }

            let served = work.join(format!("served-{encoding}/{name}"));
            let compress = cmd!(sh, "node src/tools/bench/pages/compress.mjs {site} {served}");
            compress.arg(encodings).arg(BROTLI_QUALITY).run()?;

            let server = Server::start(&served, 0)?;
            index += &format!("{name} {encoding} {}\n", server.url);
            servers.push(server);
        }
    }

    ensure!(!servers.is_empty(), "none of the selected sites could be built");
    fs::write(work.join("served"), index)?;
    Ok(servers)
}

/// Builds the book's text with mdBook.
fn mdbook(work: &Path) -> Result<()> {
    let sh = shell()?;
    let mdbook = tools::mdbook()?;
    run_silently(cmd!(sh, "{mdbook} build {work}/mdbook -d {work}/site/mdbook"))
}

/// Builds the book's text with VitePress.
fn vitepress(work: &Path) -> Result<()> {
    let sh = shell()?;
    let modules = tools::vitepress()?.join("node_modules");

    // VitePress resolves its own package starting from the source directory.
    std::os::unix::fs::symlink(&modules, work.join("vitepress/node_modules"))?;
    run_silently(cmd!(
        sh,
        "{modules}/.bin/vitepress build {work}/vitepress --outDir {work}/site/vitepress"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_narrows_the_groups_that_it_mentions() {
        assert_eq!(select_parts("").unwrap(), PARTS.concat());
        assert_eq!(select_parts("home book").unwrap(), ["book", "gzip", "br", "home"]);
        assert!(select_parts("hom").is_err());
    }
}
