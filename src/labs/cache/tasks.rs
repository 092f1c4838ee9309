//! Things to bring about, and questions about a run.

use super::params::Workload;
use super::shelf::Policy;
use super::{Metric, params};
use hb_sim::{Challenge, Outcome, Prediction};

pub(super) const CHALLENGES: &[Challenge] = &[
    Challenge::new("through-the-crawler", "Survive the scan")
        .task("With 10 slots, LFU gets 32 hits. Get LRU to match that by changing only the cache size.")
        .start("scenario=crawler")
        .hint("How many other keys are requested between two requests for the same hot key?")
        .solution("scenario=crawler;room=18")
        .check(through_the_crawler),
    Challenge::new("larger-and-worse", "Bigger cache, more misses")
        .task("FIFO misses 9 of these 12 requests. Make it miss 10 with a larger cache.")
        .start("scenario=anomaly")
        .hint("An extra slot changes the order in which keys are inserted.")
        .solution("scenario=anomaly;room=4")
        .check(larger_and_worse),
];

pub(super) const PREDICTIONS: &[Prediction] = &[
    Prediction::new("one-more-place", Metric::LeftHits.id())
        .question("A client loops over 11 keys seven times. With 10 slots, LRU misses all 77 requests. How many hits does it get with 11 slots?")
        .run("scenario=loop;room=11;at=0ms")
        .answers(&[
            (0, "Still none"),
            (7, "7: one per pass"),
            (66, "66: every request after the first pass"),
        ])
        .explanation("With 10 slots, LRU always evicts the key that’s needed next. With 11, it never evicts. A cache can be useless until the whole working set fits."),
    Prediction::new("fourth-place", Metric::LeftMisses.id())
        .question("With three slots, FIFO misses 9 of these 12 requests: 1 2 3 4 1 2 5 1 2 3 4 5. How many does it miss with four slots?")
        .run("scenario=anomaly;room=4;at=0ms")
        .answers(&[
            (7, "7"),
            (9, "9, the same as before"),
            (10, "10"),
        ])
        .explanation("With four slots, keys 1 and 2 are still cached when they’re requested again. That saves two misses, but they remain the oldest keys, so FIFO evicts them just before their next requests. With LRU, a larger cache never has more misses."),
];

fn through_the_crawler(run: &Outcome<'_>) -> Result<(), String> {
    let is_usual =
        run.value(params::ASKED) == Workload::Crawler && run.value(params::LEFT) == Policy::Lru;
    if !is_usual || !run.run.actions.is_empty() {
        return Err("Change only the cache size.".to_owned());
    }
    match run.metric(Metric::LeftHits)? {
        32.. => Ok(()),
        hits => Err(format!("LRU gets {hits} hits.")),
    }
}

fn larger_and_worse(run: &Outcome<'_>) -> Result<(), String> {
    let is_usual =
        run.value(params::ASKED) == Workload::Anomaly && run.value(params::LEFT) == Policy::Fifo;
    if !is_usual || !run.run.actions.is_empty() || run.value(params::ROOM) < 4 {
        return Err("Increase the cache size, and change nothing else.".to_owned());
    }
    match run.metric(Metric::LeftMisses)? {
        10.. => Ok(()),
        misses => Err(format!("FIFO misses {misses} requests.")),
    }
}
