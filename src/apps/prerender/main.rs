//! The prerenderer's command line.

use std::path::Path;
use std::process::ExitCode;

use anyhow::anyhow;
use hb_prerender::offline::BuildMode;

const USAGE: &str = "usage: prerender site DIR | draft DIR [--watch] | stills LESSON DIR | check";

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let result = match args[..] {
        ["site", dir] => hb_prerender::write(Path::new(dir), BuildMode::Release),
        ["draft", dir] => hb_prerender::write(Path::new(dir), BuildMode::Dev),
        ["draft", dir, "--watch"] => hb_prerender::watch(Path::new(dir)),
        ["stills", slug, dir] => hb_prerender::write_stills(slug, Path::new(dir)),
        ["check"] => hb_prerender::check(),
        _ => Err(anyhow!(USAGE)),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error:#}");
            ExitCode::FAILURE
        }
    }
}
