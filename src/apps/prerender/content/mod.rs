//! Builds the book, and renders the parts of it that need the labs or the simulators.

pub mod design_challenges;
pub mod exercises;
pub mod experiments;
pub mod figure_links;
pub mod home;
pub mod home_pictures;
mod home_stops;
pub mod hub;
pub mod lab_index;
pub mod labs;
pub mod lessons;
pub mod places;
pub mod tasks;
pub mod week_pictures;
pub mod worked_designs;

use anyhow::{Context as _, Result, bail};
use hb_book::{self as book, Book, Files};
use hb_labs::catalog::Labs;

use crate::support::files::source_path;

/// Reads the files in `content/`.
///
/// # Errors
/// Returns an error if one can't be read.
pub fn read_content() -> Result<Files> {
    Files::read(&source_path("content")).context("content/ could not be read")
}

/// Builds the book, including its design challenges. Nothing is simulated for the lessons or the
/// worked designs yet.
///
/// # Errors
/// Returns every error in the content.
pub fn build(files: &Files) -> Result<Book> {
    let (mut book, mut diagnostics) = book::build(files, &Labs);
    let (challenges, challenge_diagnostics) = design_challenges::parse(files);
    diagnostics.extend(challenge_diagnostics);
    diagnostics.extend(lessons::parse(&book).err().into_iter().flatten());
    diagnostics.extend(tasks::parse(&book).err().into_iter().flatten());
    for worked_design in &book.worked_designs {
        diagnostics.extend(worked_designs::validate(worked_design).err());
    }

    if !diagnostics.is_empty() {
        let lines: Vec<String> = diagnostics.iter().map(ToString::to_string).collect();
        bail!(
            "{}\nFound {} content error(s); no pages were written.",
            lines.join("\n"),
            diagnostics.len()
        );
    }

    design_challenges::add_pages(&mut book, &challenges, files)?;
    exercises::add_pages(&mut book, files)?;
    hub::add(&mut book);
    Ok(book)
}
