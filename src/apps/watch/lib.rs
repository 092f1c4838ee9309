//! Waits for source files to change, using the operating system's notifications.

use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver};
use std::time::Duration;

use anyhow::{Context as _, Result};
use notify::{Event, RecommendedWatcher, RecursiveMode, Watcher as _};

/// One save can be several events. It is considered complete after this long without another.
const QUIET_PERIOD: Duration = Duration::from_millis(30);

/// Watches files and directory trees until it is dropped.
#[derive(Debug)]
pub struct Watcher {
    changes: Receiver<notify::Result<Event>>,
    backend: RecommendedWatcher,
    paths: Vec<PathBuf>,
}

impl Watcher {
    /// Starts watching the files and directories called `names`, which are directly in `root`.
    ///
    /// # Errors
    /// Returns an error if `root` doesn't exist or the system can't watch it.
    pub fn new(root: &Path, names: &[&str]) -> Result<Self> {
        // macOS reports canonical paths.
        let root = root.canonicalize().with_context(|| failed(root))?;
        let paths: Vec<_> = names.iter().map(|name| root.join(name)).collect();

        let (sender, changes) = mpsc::channel();
        let watched = paths.clone();
        let forward = move |event: notify::Result<Event>| {
            if event.as_ref().map_or(true, |event| is_change(event, &watched)) {
                // Fails only while the watcher is being dropped.
                let _ = sender.send(event);
            }
        };
        let mut backend = notify::recommended_watcher(forward).with_context(|| failed(&root))?;

        // A watch on a file itself would end when an editor renames another file over it.
        backend.watch(&root, RecursiveMode::NonRecursive).with_context(|| failed(&root))?;
        for path in &paths {
            watch_tree(&mut backend, path)?;
        }
        Ok(Self { changes, backend, paths })
    }

    /// Blocks until something may have changed since the last call, or since watching began.
    ///
    /// # Errors
    /// Returns an error if the system can no longer report changes.
    pub fn wait(&mut self) -> Result<()> {
        let mut next = Some(self.changes.recv().context("the file watcher stopped")?);
        while let Some(change) = next {
            let event = change.context("the file watcher failed")?;

            // A watch ends with its directory, so one that is created again needs another.
            let is_affected = |path: &&PathBuf| event.need_rescan() || event.paths.contains(path);
            for path in self.paths.iter().filter(is_affected) {
                watch_tree(&mut self.backend, path)?;
            }
            next = self.changes.recv_timeout(QUIET_PERIOD).ok();
        }
        Ok(())
    }
}

/// Watches everything in `path`, if it is a directory.
fn watch_tree(backend: &mut RecommendedWatcher, path: &Path) -> Result<()> {
    if !path.is_dir() {
        return Ok(());
    }

    match backend.watch(path, RecursiveMode::Recursive) {
        // It was deleted in the meantime.
        Err(_) if !path.is_dir() => Ok(()),
        result => result.with_context(|| failed(path)),
    }
}

fn failed(path: &Path) -> String {
    format!("{} could not be watched", path.display())
}

/// Accesses don't count, or a build would trigger the next one by reading its sources.
fn is_change(event: &Event, watched: &[PathBuf]) -> bool {
    let is_watched = |path: &PathBuf| watched.iter().any(|prefix| path.starts_with(prefix));
    event.need_rescan() || (!event.kind.is_access() && event.paths.iter().any(is_watched))
}

#[cfg(test)]
mod tests {
    use std::fs;

    use notify::EventKind;
    use notify::event::{AccessKind, Flag, ModifyKind};

    use super::*;

    /// Only a failing test waits this long.
    const TIMEOUT: Duration = Duration::from_secs(20);

    #[test]
    fn reports_repeated_saves_by_rename() {
        let dir = xshell::Shell::new().unwrap().create_temp_dir().unwrap();
        let root = dir.path();
        fs::create_dir_all(root.join("src/nested")).unwrap();
        fs::write(root.join("index.html"), "old").unwrap();
        let watcher = Watcher::new(root, &["src", "index.html"]).unwrap();

        // Alternating keeps one save's extra events from passing for the next save's.
        for name in ["index.html", "src/nested/lib.rs"].repeat(3) {
            fs::write(root.join("draft"), "new").unwrap();
            fs::rename(root.join("draft"), root.join(name)).unwrap();

            let events = std::iter::from_fn(|| watcher.changes.recv_timeout(TIMEOUT).ok());
            let mut paths = events.flat_map(|event| event.unwrap().paths);
            assert!(paths.any(|path| path.ends_with(name)), "{name}");
        }
    }

    #[test]
    fn follows_a_directory_that_is_created_again() {
        let dir = xshell::Shell::new().unwrap().create_temp_dir().unwrap();
        let sources = dir.path().join("src");
        fs::create_dir(&sources).unwrap();
        let mut watcher = Watcher::new(dir.path(), &["src"]).unwrap();

        fs::remove_dir(&sources).unwrap();
        watcher.wait().unwrap();
        fs::create_dir(&sources).unwrap();
        watcher.wait().unwrap();
        fs::write(sources.join("lib.rs"), "new").unwrap();

        let events = std::iter::from_fn(|| watcher.changes.recv_timeout(TIMEOUT).ok());
        let mut paths = events.flat_map(|event| event.unwrap().paths);
        assert!(paths.any(|path| path.ends_with("lib.rs")));
    }

    #[test]
    fn ignores_accesses_and_other_paths_but_not_lost_events() {
        let watched = [PathBuf::from("/src")];
        let counts =
            |kind, path: &str| is_change(&Event::new(kind).add_path(path.into()), &watched);

        assert!(counts(EventKind::Modify(ModifyKind::Any), "/src/lib.rs"));
        assert!(!counts(EventKind::Modify(ModifyKind::Any), "/target"));
        assert!(!counts(EventKind::Access(AccessKind::Any), "/src/lib.rs"));
        assert!(is_change(&Event::new(EventKind::Other).set_flag(Flag::Rescan), &watched));
    }
}
