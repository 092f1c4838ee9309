//! Integration tests that need no browser. They share one binary to save link time.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    reason = "tests fail by panicking"
)]

mod architecture;
mod book;
mod buttons;
mod causality;
mod components;
mod content;
mod design_pages;
mod editors;
mod fixes;
mod flashcards;
mod fuzz;
mod groups;
mod hub;
mod lab_flashcards;
mod labs;
mod lasting_actions;
mod learning_pages;
mod lessons;
mod logical_clocks;
mod mangled_links;
mod mock_interviews;
mod model_checking;
mod notebook;
mod outcomes;
mod own_content;
mod plan;
mod print_wording;
mod problems;
mod properties;
mod quorum;
mod references;
mod saved_keys;
mod saved_progress;
mod search;
mod service_labs;
mod sim;
mod style;
mod tasks;
mod tidy;
mod transcripts;
mod tutorial;
mod what_happened;
