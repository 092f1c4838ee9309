//! Representative pages, for tests that would be too slow on the whole site.

use hb_labs::LABS;
use hb_sim::Lab;

use crate::support::{lab, site};

/// The pages that are the only one of their kind, one lesson, one design challenge, one worked
/// design, and one experiment.
const SINGLETON_PAGES: [&str; 26] = [
    "/",
    "/glossary/",
    "/questions/",
    "/practice/",
    "/check/",
    "/problems/",
    "/plan/",
    "/review/",
    "/interview/",
    "/drill/",
    "/group/",
    "/paths/",
    "/cheat-sheets/",
    "/labs/",
    "/lesson/quorum/",
    "/code/",
    "/code/broadcast/",
    "/design/",
    "/design/sandbox/",
    "/design/ticket-sale/",
    "/walkthrough/ticket-sale/",
    "/experiment/postgres-standby/",
    "/notebook/",
    "/your-data/",
    "/offline/",
    "/about/",
];

/// Returns one page of each kind, including one question, one chapter, and one lab.
pub fn one_of_each() -> Vec<String> {
    let singletons = SINGLETON_PAGES.into_iter().map(str::to_owned);
    let samples = [site::chapter_path(), lab::page(lab::NAME)];
    singletons.chain(first_question()).chain(samples).collect()
}

fn first_question() -> Option<String> {
    let first = site::book().question_list.questions.first();
    first.map(|card| format!("/question/{}/", card.id))
}

/// Returns one page of each layout, for tests of what all pages share.
pub fn one_per_layout() -> [String; 4] {
    ["/".to_owned(), "/practice/".to_owned(), site::chapter_path(), lab::page(lab::NAME)]
}

/// Returns every fifth of some pages that share a template, or all of them if `EVERY_PAGE` is set.
pub fn sample<T>(all: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    all.into_iter().step_by(if std::env::var_os("EVERY_PAGE").is_some() { 1 } else { 5 })
}

/// Returns a sample of the labs, for tests of the workbench that they share.
pub fn labs() -> impl Iterator<Item = &'static Lab> {
    sample(LABS.iter().copied())
}

/// Returns one page of each kind, and a lab from each of the other topics.
pub fn pages() -> Vec<String> {
    let labs = ["hash-ring", "raft", "saga", "cache"].map(lab::page);
    one_of_each().into_iter().chain(labs).collect()
}

/// Returns the path of a lab's embed page.
pub fn embed(lab: &str) -> String {
    format!("/embed/{lab}/")
}

/// Returns the embed pages of the sampled labs.
pub fn embeds() -> Vec<String> {
    labs().map(|lab| embed(lab.id)).collect()
}
