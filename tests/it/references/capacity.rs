//! Validates `capacity` against the estimates in the design interview chapter.

use hb_labs::capacity::{Capacity, LAB};
use hb_sim::{History, link};

use super::{expect_relative, ratio};

references! { LAB: url_shortener, instagram, whatsapp, uber, netflix }

/// Checks results, given as (name, the chapter's value, display text), and returns their text.
fn check<const N: usize>(run: &str, results: [(&str, f64, &str); N]) -> [String; N] {
    let history = History::<Capacity>::simulate(&link::decode_strict(&LAB, run).unwrap());
    results.map(|(name, expected, text)| {
        let measured = history.last().result(name).unwrap();
        expect_relative(name, measured.0, expected, 0.02);
        assert_eq!(measured.to_string(), text);
        measured.to_string()
    })
}

fn max_machines(run: &str) -> i64 {
    LAB.engine.metric(&link::decode_strict(&LAB, run).unwrap(), "max-machines").unwrap()
}

fn url_shortener() -> String {
    let [redirects, links, storage, _] = check(
        "scenario=shortener",
        [
            ("Redirects", 20_800.0, "20,833/s"),
            ("New links", 405.0, "405/s"),
            ("Storage", 20e12, "20 TB"),
            ("Storage growth", 3.5e9, "3.5 GB/day"),
        ],
    );
    let shards = max_machines("scenario=shortener");
    expect_relative("shards", ratio(shards, 1), 12.0, 0.02);
    format!("{redirects}; {links}; {storage}; {shards}")
}

fn instagram() -> String {
    let results = [
        ("Fan-out on write", 231e3, "231,481/s"),
        ("Fan-out on read", 11.6e6, "11.6 million/s"),
        ("Feed cache", 2e12, "2 TB"),
        ("Bill after a year", 1.7e6, "$1.68 million/month"),
    ];
    check("scenario=instagram", results).join("; ")
}

fn whatsapp() -> String {
    let [messages, undelivered] = check(
        "scenario=whatsapp",
        [("Messages", 1.16e6, "1.16 million/s"), ("Storage", 3.3e12, "3.33 TB")],
    );
    let [one_year] = check("scenario=whatsapp;retention=365", [("Storage", 36.5e15, "36.5 PB")]);
    let servers = max_machines("scenario=whatsapp");
    expect_relative("servers", ratio(servers, 1), 880.0, 0.02);
    format!("{messages}; {undelivered}; {one_year}; {servers}")
}

fn uber() -> String {
    let [trips, updates, memory, _] = check(
        "scenario=uber",
        [
            ("Trips", 463.0, "463/s"),
            ("Location updates", 500e3, "500,000/s"),
            ("Memory", 200e6, "200 MB"),
            ("Updates per trip", 1_080.0, "1,080"),
        ],
    );
    // This row has no tolerance: it must show the chapter's numbers.
    expect_eq!([&trips, &updates, &memory], ["463/s", "500,000/s", "200 MB"]);
    format!("{trips}; {updates}; {memory}")
}

fn netflix() -> String {
    let results = [
        ("Concurrency", 21.7e6, "21.7 million streams"),
        ("Video", 109e12 / 8.0, "109 Tb/s"),
        ("Progress saves", 725e3, "724,638/s"),
        ("Cloud egress", 19.4e9, "$19.4 billion in six months"),
    ];
    check("scenario=netflix", results).join("; ")
}

#[test]
fn losing_a_zone_overloads_the_other_two() {
    check(
        "scenario=zone",
        [("Load, all three zones", 0.69, "69%"), ("Load, one zone down", 1.04, "104%")],
    );
}
