//! Checks that keys in readers' saved progress still refer to the same content.

use hb_book::{CardFace, Markup};
use hb_design::DesignChallenge;

use crate::plan::BOOK;

/// Returns the design challenge with this ID.
pub fn challenge(id: &str) -> DesignChallenge {
    let path = hb_tests::repo_root().join(format!("content/design-challenges/{id}.toml"));
    DesignChallenge::from_toml(id, &std::fs::read_to_string(path).unwrap()).unwrap()
}

#[track_caller]
fn assert_mentions(markup: &Markup, words: &str) {
    assert!(markup.0.as_ref().is_some_and(|html| html.contains(words)), "{markup:?}");
}

#[test]
fn keys_that_were_once_positions_keep_their_questions() {
    let cards = hb_book::cards(&BOOK);
    let card = cards.iter().find(|card| card.name == "design/chat/follow-up-1").unwrap();
    let CardFace::Question { prompt, .. } = &card.face else { panic!("{card:?}") };
    assert_mentions(prompt, "a photo");

    let chat = BOOK.worked_designs.iter().find(|design| design.page.card.slug == "chat").unwrap();
    let script = &chat.interview;
    let point = script.levels.iter().flatten().find(|point| point.mark() == "level-1-2");
    assert_mentions(&point.unwrap().text, "several devices");
    let fact = script.clarifications.iter().find(|fact| fact.id == "4");
    assert_mentions(&fact.unwrap().exchange.prompt, "encryption");

    let item = challenge("chat").self_check.into_iter().find(|item| item.id == "1");
    assert!(item.unwrap().question.contains("catch up"));
}

/// Stages build on each other, so progress is the number that have been passed.
#[test]
fn new_stages_come_last() {
    for (id, published) in [
        ("chat", "store-and-forward at-least-once once-in-order"),
        ("multi-tenant-api", "noisy-neighbor slow-webhook import"),
        ("news-feed", "spike partial-failure celebrities"),
        ("payments", "peak flaky-bank crashes"),
        ("ride-hailing", "rush-hour failover stadium"),
        ("ticket-sale", "rush race failover"),
        ("url-shortener", "growth viral cache-outage"),
        ("video", "long-tail live takedown"),
    ] {
        let stages: Vec<_> = challenge(id).stages.into_iter().map(|stage| stage.id).collect();
        assert!(stages.join(" ").starts_with(published), "{id}: {stages:?}");
    }
}
