//! End-to-end tests for the `lab` binary.

#![allow(clippy::unwrap_used, clippy::panic, reason = "a test fails by panicking")]

mod helpers;

mod arguments;
mod built_in;
mod code;
mod explore;
mod grade;
mod histories;
mod javascript;
mod link;
mod mutants;
mod replays;
mod run;
mod show;
mod simulate;
mod trace;
