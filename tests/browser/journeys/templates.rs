//! The page checks, on one page of each template. The extended suite runs them on the other pages.

use crate::support::sweep::{self, PageCheck};
use crate::support::{sample_pages, site};

#[test]
fn the_lesson_template_passes_the_page_checks() {
    assert_pages_pass(vec!["/lesson/saga/".to_owned()]);
}

#[test]
fn every_template_passes_the_page_checks() {
    assert_pages_pass(sample_pages::one_of_each());
}

fn assert_pages_pass(pages: Vec<String>) {
    let mut findings = sweep::check(pages);
    // These two list every URL, and only a request to another site is a defect.
    findings.retain(|(check, _, url)| match check {
        PageCheck::Link => false,
        PageCheck::Request => !site::is_local(url),
        _ => true,
    });
    assert!(findings.is_empty(), "{findings:#?}");
}
