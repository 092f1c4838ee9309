//! Runs wasm-bindgen's library. Its own command also compiles a test runner, with a web server and
//! an HTTP client, and can't share dependencies with this workspace.

use std::path::PathBuf;

use anyhow::Result;
use clap::{Parser, ValueEnum};
use wasm_bindgen_cli_support::Bindgen;

/// Generates the JavaScript glue for a WebAssembly module.
#[derive(Parser)]
struct Arguments {
    /// The module, whose file name also names the output.
    module: PathBuf,
    /// Where to write the glue and the processed module.
    #[arg(long)]
    out_dir: PathBuf,
    /// The kind of script to write.
    #[arg(long)]
    target: Target,
    /// Keep the linker's exports, which the chunks of a split module import.
    #[arg(long)]
    keep_lld_exports: bool,
    /// Remove the functions' names.
    #[arg(long)]
    remove_name_section: bool,
}

#[derive(Clone, Copy, ValueEnum)]
enum Target {
    /// An ES module.
    Web,
    /// A classic script.
    NoModules,
}

fn main() -> Result<()> {
    let arguments = Arguments::parse();

    let mut bindgen = Bindgen::new();
    match arguments.target {
        Target::Web => bindgen.web(true)?,
        Target::NoModules => bindgen.no_modules(true)?,
    };

    bindgen
        .input_path(arguments.module)
        .typescript(false)
        .demangle(false)
        .omit_default_module_path(false)
        .keep_lld_exports(arguments.keep_lld_exports)
        .remove_name_section(arguments.remove_name_section)
        .remove_producers_section(true)
        .generate(arguments.out_dir)
}
