//! A Rust toolchain that can compile to WebAssembly.
//!
//! Normally `rustup target add` is all it takes. Where rustup can't download anything, the fallback
//! is Debian's `rustc-web`, which ships the standard library's source but no WebAssembly build of
//! it. We build that once, into a sysroot in the tool cache.

use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use anyhow::{Result, ensure};
use xshell::{Shell, cmd};

use super::{cache_dir, cached, on_path, system, tools};
use crate::files::target_dir;
use crate::process::{self, run_silently};

/// The target triple of every WebAssembly build.
pub const TARGET: &str = "wasm32-unknown-unknown";

const DEBIAN_RUSTC: &str = "/usr/bin/rustc";
const DEBIAN_PACKAGES: &[&str] =
    &["rustc-web", "cargo-web", "rust-web-src", "rust-web-llvm", "rust-web-clippy", "lld-22"];

/// Makes sure that [`shell`] can compile to WebAssembly.
pub fn install() -> Result<()> {
    if has_target()? || fallback_sysroot().is_some() {
        return Ok(());
    }

    let sh = process::shell()?;
    if run_silently(cmd!(sh, "rustup target add {TARGET}")).is_ok() && has_target()? {
        return Ok(());
    }

    let reason = format!("`rustup target add {TARGET}` failed");
    ensure!(
        on_path("apt-get"),
        "{reason}; install Rust from https://rustup.rs and run that command"
    );
    if run_silently(cmd!(sh, "dpkg --status {DEBIAN_PACKAGES...}")).is_err() {
        let reason = format!("{reason}. The alternative is Debian's Rust compiler");
        system::apt_install(&reason, DEBIAN_PACKAGES)?;
    }
    cached(&sysroot_name(), build_sysroot).map(drop)
}

/// A shell in which Cargo can target WebAssembly, with the bundling tools on `PATH`.
pub fn shell() -> Result<Shell> {
    let sh = process::shell()?;
    let mut path = tools::bin_dirs();
    if !has_target()?
        && let Some(sysroot) = fallback_sysroot()
    {
        path.push(sysroot.join("bin"));
        sh.set_var("RUSTC", sysroot.join("bin/rustc"));
        sh.set_var("CARGO", sysroot.join("bin/cargo"));
        // Clippy's driver reads this.
        sh.set_var("SYSROOT", sysroot);
    }

    path.extend(env::split_paths(&env::var_os("PATH").unwrap_or_default()));
    sh.set_var("PATH", env::join_paths(path)?);
    sh.set_var("CARGO_TARGET_DIR", build_dir());
    Ok(sh)
}

/// The path of a compiled binary.
pub fn module(profile: &str, name: &str) -> PathBuf {
    let profile = if profile == "dev" { "debug" } else { profile };
    build_dir().join(format!("{TARGET}/{profile}/{name}.wasm"))
}

/// Returns Cargo's target directory for WebAssembly. It is separate from the native one, because
/// the two builds may use different compilers.
fn build_dir() -> PathBuf {
    target_dir().join("wasm")
}

/// Whether the default compiler has the WebAssembly standard library.
fn has_target() -> Result<bool> {
    let sh = process::shell()?;
    let dir = cmd!(sh, "rustc --print target-libdir --target {TARGET}").read()?;
    Ok(Path::new(&dir).is_dir())
}

/// Returns the sysroot for Debian's compiler, if it has been built.
fn fallback_sysroot() -> Option<PathBuf> {
    let sysroot = cache_dir().join(sysroot_name());
    sysroot.join(".installed").exists().then_some(sysroot)
}

/// Names the cache entry. It includes the compiler's version, so an upgrade triggers a rebuild.
fn sysroot_name() -> String {
    let output = Command::new(DEBIAN_RUSTC).arg("--version").output();
    let output = output.map(|output| output.stdout).unwrap_or_default();
    let version = String::from_utf8_lossy(&output);
    let version = version.split(' ').nth(1).unwrap_or_default();
    format!("wasm-sysroot-{version}")
}

/// Fills `sysroot` with a toolchain that is Debian's, plus the WebAssembly standard library.
fn build_sysroot(sysroot: &Path) -> Result<()> {
    build_standard_library(sysroot)?;
    link_host_toolchain(sysroot)
}

/// Compiles the standard library by building an empty crate, and copies it into `sysroot`.
fn build_standard_library(sysroot: &Path) -> Result<()> {
    let sh = process::shell()?;
    let scratch = sh.create_temp_dir()?;
    sh.change_dir(scratch.path());
    sh.write_file("src/lib.rs", "")?;
    sh.write_file(
        "Cargo.toml",
        "[workspace]\n[package]\nname = \"scratch\"\nedition = \"2024\"\n\
         [profile.release]\npanic = \"abort\"\n",
    )?;

    let build = cmd!(sh, "/usr/bin/cargo build --release --target {TARGET} --target-dir target")
        .arg("-Zbuild-std=std,panic_abort")
        .env("RUSTC", DEBIAN_RUSTC)
        .env("RUSTC_BOOTSTRAP", "1")
        // LTO needs the bitcode.
        .env("RUSTFLAGS", "-Cembed-bitcode=yes");
    run_silently(build)?;

    let lib = sh.create_dir(sysroot.join("lib/rustlib").join(TARGET).join("lib"))?;
    for file in sh.read_dir(format!("target/{TARGET}/release/deps"))? {
        let name = file.file_name().unwrap_or_default().to_string_lossy();
        if (name.ends_with(".rlib") || name.ends_with(".rmeta")) && !name.contains("scratch") {
            sh.copy_file(&file, &lib)?;
        }
    }
    Ok(())
}

/// Links the rest of Debian's toolchain into `sysroot`, with a `rustc` that uses that sysroot.
fn link_host_toolchain(sysroot: &Path) -> Result<()> {
    let sh = process::shell()?;
    let rustlib = sysroot.join("lib/rustlib");
    let host = cmd!(sh, "{DEBIAN_RUSTC} --print host-tuple").read()?;
    for name in [&host, "src", "etc"] {
        symlink(Path::new("/usr/lib/rustlib").join(name), rustlib.join(name))?;
    }

    let bin = sh.create_dir(sysroot.join("bin"))?;
    for name in ["cargo", "rustdoc", "cargo-clippy", "clippy-driver"] {
        symlink(Path::new("/usr/bin").join(name), bin.join(name))?;
    }

    let wrapper =
        format!("#!/bin/sh\nexec {DEBIAN_RUSTC} --sysroot \"{}\" \"$@\"\n", sysroot.display());
    fs::write(bin.join("rustc"), wrapper)?;
    Ok(fs::set_permissions(bin.join("rustc"), fs::Permissions::from_mode(0o755))?)
}
