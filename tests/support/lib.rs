//! Helpers shared by the test and benchmark binaries.

pub mod devtools;
pub mod schedules;

use std::path::Path;
use std::process::Command;

/// The repository root.
pub fn repo_root() -> &'static Path {
    let manifest_dir = Path::new(env!("CARGO_MANIFEST_DIR"));
    manifest_dir.parent().unwrap_or(manifest_dir)
}

/// `--no-sandbox` when running as root, where Chrome won't start without it.
pub fn sandbox_flag() -> Option<&'static str> {
    let id = Command::new("id").arg("-u").output().ok()?;
    (id.stdout.trim_ascii() == b"0").then_some("--no-sandbox")
}

/// Reads a lab's challenges and predictions.
///
/// # Panics
/// Panics if its file is invalid.
pub fn tasks(lab: &str) -> hb_sim::lesson::Tasks {
    let path = repo_root().join(format!("content/tasks/{lab}.toml"));
    hb_test_support::parse_tasks(&std::fs::read_to_string(path).unwrap_or_default())
}
