//! What the two shelves promise, whatever is asked for.

#![cfg(test)]

use proptest::prelude::*;

use super::{LAB, Policy, Shelf};
use hb_sim::link;

const ALL: [Policy; 6] = [
    Policy::Lru,
    Policy::Lfu,
    Policy::Fifo,
    Policy::Sieve,
    Policy::Clock,
    Policy::Belady,
];

fn check(run: &str, expected: (i64, i64)) {
    let played = link::decode_strict(&LAB, run).unwrap();
    let numbers = LAB.engine.metrics(&played, &["left-hits", "right-hits"]);
    let transcript = LAB.engine.transcript(&played);
    assert_eq!(
        numbers,
        [Some(expected.0), Some(expected.1)],
        "{run}\n{transcript}"
    );
}

#[test]
fn a_crawler_sweeps_lru_empty_unless_there_is_room_for_its_pages_as_well() {
    check("scenario=crawler", (8, 32));
    check("scenario=crawler;room=17", (8, 32));
    check("scenario=crawler;room=18", (32, 32));
}

#[test]
fn lfu_has_one_place_for_today_and_keeps_nine_for_yesterday() {
    check("scenario=yesterday", (53, 18));
}

#[test]
fn a_loop_of_one_book_too_many_never_hits_until_it_has_room() {
    check("scenario=loop;right=fifo", (0, 0));
    check("scenario=loop;right=fifo;room=11", (66, 66));
}

#[test]
fn the_shop_of_the_chapter_misses_as_its_table_says() {
    // 19 requests: 2 + 3 + 2 + 2 misses with LRU, 2 + 3 + 0 + 6 with LFU.
    check("scenario=shop", (10, 8));
}

#[test]
fn by_popularity_lru_is_some_way_from_who_knows_the_future() {
    check("scenario=popular", (37, 48));
    check("scenario=popular;right=sieve", (37, 40));
}

#[test]
fn a_sentence_says_who_goes_and_by_which_value() {
    let told = |run: &str| {
        LAB.engine
            .transcript(&link::decode_strict(&LAB, run).unwrap())
    };
    let shop = told("scenario=shop");
    let expected =
        "Request for rug: LRU evicts lamp (last used 3 requests ago); LFU evicts bowl (used once).";
    assert!(shop.contains(expected), "{shop}");
}

fn hits(policy: Policy, room: usize, requests: &[u32]) -> u32 {
    let mut shelf = Shelf::new(policy, room);
    for (place, key) in requests.iter().enumerate() {
        shelf.ask(*key, &requests[place + 1..]);
        assert!(shelf.books().len() <= room);
    }
    shelf.hits()
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn nobody_does_better_than_who_knows_the_future(
        requests in prop::collection::vec(0..12_u32, 0..80),
        room in 1..9_usize,
    ) {
        let limit = hits(Policy::Belady, room, &requests);
        for policy in ALL {
            prop_assert!(hits(policy, room, &requests) <= limit, "{policy:?}");
        }
    }

    #[test]
    fn with_lru_more_room_never_means_fewer_hits(
        requests in prop::collection::vec(0..12_u32, 0..80),
        room in 1..9_usize,
    ) {
        let hits = |room| hits(Policy::Lru, room, &requests);
        prop_assert!(hits(room) <= hits(room + 1));
    }
}
