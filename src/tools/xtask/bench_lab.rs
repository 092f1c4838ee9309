//! Times the `lab` command as the docs install it, outside the checkout.

use std::time::Instant;

use anyhow::{Result, ensure};
use xshell::cmd;

use crate::files::{root, target_dir};
use crate::process::{shell, step};

/// A small and a large input for each command. Files are in the folder that it runs in.
const COMMANDS: &[&str] = &[
    "list",
    "run quorum",
    "run quorum --runs 100000",
    "run raft --runs 2000",
    "run retry-storm --set length=60s --set rate=2000 --runs 10",
    "trace saga",
    "explore two-phase-commit",
    "explore raft --states 500000",
    "simulate ticket-sale.toml",
    "simulate ticket-sale.toml --runs 100",
    "grade url-shortener",
    "grade payments",
    "code echo --js crash.js",
    "code broadcast --stage everyone -- python3 node.py",
    "code raft --js store.js",
    "check-history short.log --model register",
    "check-history long.log --model register",
];

/// Installs `lab` under `target/`, and prints how long each command takes.
pub fn run() -> Result<()> {
    let sh = shell()?;
    let home = target_dir().join("bench-lab");
    let install =
        cmd!(sh, "cargo install --locked --profile worker --path src/apps/cli --root {home}");
    step("Installing lab", || Ok(install.run()?))?;

    for file in [
        "content/example-designs/ticket-sale.toml",
        "content/exercises/echo/crash.js",
        "content/exercises/raft/store.js",
        "src/apps/cli/starters/node.py",
    ] {
        sh.copy_file(root().join(file), &home)?;
    }
    sh.change_dir(&home);
    sh.write_file("short.log", history(100))?;
    sh.write_file("long.log", history(100_000))?;

    for arguments in COMMANDS {
        let start = Instant::now();
        let lab = sh.cmd(home.join("bin/lab")).args(arguments.split(' '));
        let output = lab.ignore_status().output()?;
        let seconds = start.elapsed().as_secs_f64();

        let error = String::from_utf8_lossy(&output.stderr);
        ensure!(output.status.success(), "`lab {arguments}` failed: {error}");
        eprintln!("{seconds:>8.3} s  lab {arguments}");
    }
    Ok(())
}

/// Returns a linearizable history in which each write overlaps another client's read of it.
fn history(operations: u32) -> String {
    let pair = |value| {
        format!(
            "0 :invoke :write {value}\n1 :invoke :read nil\n0 :ok :write {value}\n1 :ok :read {value}\n"
        )
    };
    (0..operations / 2).map(pair).collect()
}
