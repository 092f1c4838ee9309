//! Seeded random walks over each kind of page that has state.
//!
//! A walk uses the visible controls, repeats them, double-clicks, and goes Back. After each step,
//! nothing may have panicked. Every few steps, it reloads the page or leaves and returns, sometimes
//! before loading ends, and the page has to show the same thing. `screen.rs` lists the exceptions.
//!
//! `WALK_SEEDS` chooses the seeds, as in `7` or `0..20`. A failure prints its seed and its steps.

mod reader;
mod screen;
mod step;

use std::ops::Range;

use hb_labs::LABS;
use hb_theory::Random;

use crate::journeys::notebook::some_notebook;
use crate::support::session::{Session, browser};
use crate::support::site;
use reader::Reader;
use step::Chooser;

/// The seeds of `make ci`. An even seed walks on a laptop, and an odd one on a phone.
const DEFAULT_SEEDS: Range<u64> = 0..2;
/// How many times a walk checks that the page comes back the same.
const ROUNDS: usize = 5;
const STEPS_PER_ROUND: usize = 4;

/// The progress of a reader who has a study plan, flashcards that are due, and an interview.
const SOME_PROGRESS: &str = include_str!("../../progress-plan.json");

/// Where a walk takes place.
#[derive(Clone, Debug)]
struct Ground {
    /// The paths of the pages of one kind, relative to the site's root. The seed picks one.
    pages: Vec<String>,
    /// What the reader has saved before the walk.
    progress: Option<&'static str>,
}

impl Ground {
    fn page(path: &str) -> Self {
        Self { pages: vec![path.to_owned()], progress: None }
    }

    /// Returns the pages at `{section}/{id}/`.
    fn pages<'a>(section: &str, ids: impl IntoIterator<Item = &'a str>) -> Self {
        let pages = ids.into_iter().map(|id| format!("{section}/{id}/")).collect();
        Self { pages, progress: None }
    }

    fn cards(section: &str, cards: &[hb_book::PageCard]) -> Self {
        Self::pages(section, cards.iter().map(|card| card.slug.as_str()))
    }

    fn with_progress(self) -> Self {
        Self { progress: Some(SOME_PROGRESS), ..self }
    }

    fn with_notebook(self) -> Self {
        Self { progress: Some(some_notebook().leak()), ..self }
    }
}

/// Defines a test that walks on each ground.
macro_rules! walks {
    ($($name:ident: $ground:expr,)*) => {$(
        #[test]
        fn $name() {
            walk_with_each_seed(stringify!($name), &$ground);
        }
    )*};
}

walks! {
    home: Ground::page(""),
    chapter: Ground::pages("chapter", site::book().chapters.iter().map(|chapter| &*chapter.card.slug)),
    worked_design: Ground::cards("walkthrough", &site::book().contents.worked_designs),
    glossary: Ground::page("glossary/"),
    flagship_lab: Ground::pages("lab", ["quorum", "hash-ring", "clock-skew", "saga"]),
    lab: Ground::pages("lab", LABS.iter().map(|lab| lab.id)),
    lesson: Ground::cards("lesson", &site::book().contents.lessons),
    design: Ground::cards("design", &site::book().contents.designs),
    coding_exercise: Ground::cards("code", &site::book().contents.exercises),
    questions: Ground::page("questions/"),
    problems: Ground::page("problems/?chapter=replication"),
    short_check: Ground::page("check/"),
    practice: Ground::page("practice/").with_progress(),
    plan: Ground::page("plan/").with_progress(),
    flashcards: Ground::page("review/").with_progress(),
    question_drill: Ground::page("drill/"),
    mock_interview: Ground::page("interview/"),
    study_group: Ground::page("group/"),
    notebook: Ground::page("notebook/").with_notebook(),
    your_data: Ground::page("your-data/").with_progress(),
}

fn walk_with_each_seed(name: &'static str, ground: &Ground) {
    let has_failed = |seed: &u64| {
        let seed = *seed;
        let ground = ground.clone();
        let session = browser().with_script(reader::SCRIPTS);
        let run = || session.run_test(move |session| walk(session, name, ground, seed));
        std::panic::catch_unwind(run).is_err()
    };

    let failed: Vec<u64> = seeds().filter(has_failed).collect();
    assert!(
        failed.is_empty(),
        "seeds {failed:?} failed; to repeat one, run `WALK_SEEDS={} make browser FILTER=walk::{name}`",
        failed[0]
    );
}

fn seeds() -> Range<u64> {
    let Ok(text) = std::env::var("WALK_SEEDS") else { return DEFAULT_SEEDS };
    let number = |text: &str| text.parse::<u64>().expect("WALK_SEEDS should be like 7 or 0..20");
    match text.split_once("..") {
        Some((start, end)) => number(start)..number(end),
        None => number(&text)..number(&text) + 1,
    }
}

async fn walk(session: Session, name: &str, ground: Ground, seed: u64) {
    let (width, height) = if seed.is_multiple_of(2) { (1366, 650) } else { (390, 664) };
    session.set_viewport(width, height).await;

    // Each ground has its own stream, or they would all take their turns in the same order.
    let stream = name.bytes().map(u64::from).sum();
    let mut chooser = Chooser::new(Random::stream(seed, stream));
    let start = chooser.one_of(&ground.pages);
    eprintln!("\nSeed {seed}, at {width}×{height}: follow a link to /{start}");

    let mut reader = Reader::arrive(session, ground.progress).await;
    reader.follow(&start).await;
    let start_page = reader.page().await;

    let mut differences = 0;
    for _ in 0..ROUNDS {
        for _ in 0..STEPS_PER_ROUND {
            if reader.page().await != start_page && chooser.ends_detour() {
                eprintln!("    follow a link to /{start}");
                reader.follow(&start).await;
            }

            let step = chooser.step(&reader.controls().await);
            eprintln!("    {step}");
            reader.take(&step).await;
            assert_no_crash(&reader).await;
        }

        reader.dismiss().await;
        let way = chooser.way_to_return();
        let before = reader.screen().await;
        eprintln!("    return to /{}: {way:?}", reader.page().await);
        reader.come_back(way).await;
        assert_no_crash(&reader).await;

        // The rest of the walk is still valid, and may find more.
        if let Some(difference) = before.difference(&reader.screen().await) {
            eprintln!("    DIFFERENT: {difference}");
            differences += 1;
        }
    }
    assert!(differences == 0, "the page came back different {differences} times");
}

async fn assert_no_crash(reader: &Reader) {
    if let Some(crash) = reader.crash().await {
        panic!("{crash}");
    }
}
