//! Build, test, and setup tasks. Each make target runs `cargo xtask <target>`; `make help` lists
//! them.

#![expect(
    clippy::disallowed_types,
    reason = "tasks report wall-clock time and compare modification times"
)]

mod bench;
mod bench_lab;
mod bundles;
mod checks;
mod chunks;
mod compat;
mod files;
mod local_paths;
mod process;
mod release;
mod scripts;
mod serve;
mod setup;
mod site;
mod stills;

use std::env;
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context, Result, bail};

use serve::Audience;
use site::Profile;

fn main() -> ExitCode {
    let args: Vec<String> = env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    match run(&args) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(args: &[&str]) -> Result<()> {
    match *args {
        ["setup"] => setup::all(),
        ["serve", port, lan] => serve::serve(number("PORT", port)?, Audience::from_lan(lan)?),
        ["dev", port] => serve::dev(number("PORT", port)?),
        ["dist"] => site::build(Profile::Release),
        ["release"] => release::build(),
        ["trunk-hook"] => site::trunk_hook(),
        ["check"] => checks::content(),
        ["stills", lesson] => stills::render(lesson),
        ["test"] => checks::test(),
        ["ci"] => checks::ci(None),
        ["ci", corpus] => checks::ci(Some(Path::new(corpus))),
        ["test-release"] => checks::release(),
        ["test-hosts"] => checks::hosts(None),
        ["test-hosts", zip] => checks::hosts(Some(Path::new(zip))),
        ["test-postgres", seed] => checks::postgres(
            seed.parse()
                .with_context(|| format!("SEED must be a nonnegative integer, not `{seed}`"))?,
        ),
        ["test-firefox"] => checks::firefox(Profile::Local),
        ["test-experiments"] => checks::experiments(),
        ["test-listings"] => checks::listings(),
        ["test-mutants"] => checks::mutants(),
        ["fmt"] => checks::format(),
        ["lint"] => checks::lint(),
        ["doc"] => checks::doc(),
        ["unit", ref filter @ ..] => checks::unit(filter),
        ["browser", ref filter @ ..] => checks::browser(filter),
        ["corpus"] => bail!("run `make corpus CORPUS=<dir>`; docs/testing.md lists the files"),
        ["corpus", corpus] => checks::corpus(Path::new(corpus)),
        ["fuzz", minutes] => checks::fuzz(number("MINUTES", minutes)?),
        ["bench"] => bench::all(),
        ["bench-lab"] => bench_lab::run(),
        ["bench-pages", runs, dist, only] => bench::pages(number("RUNS", runs)?, dist, only),
        _ => bail!("unknown task `{}`; see `make help`", args.join(" ")),
    }
}

/// Parses the value of the make variable `name`.
fn number(name: &str, value: &str) -> Result<u16> {
    value.parse().with_context(|| format!("{name} must be a number from 0 to 65535, not `{value}`"))
}
