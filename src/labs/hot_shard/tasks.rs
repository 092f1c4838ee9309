//! Things to bring about, and questions about a run.

use super::{Metric, params};
use hb_sim::{Challenge, Outcome, Prediction};

pub(super) const CHALLENGES: &[Challenge] = &[Challenge::new("liked-and-read", "Hot writes and hot reads")
    .task("One key gets 12,000 writes and 4,000 reads per second, and a shard can handle 3,000. Serve them all without throttling.")
    .start("scenario=readers;salt=1")
    .hint("One mitigation spreads the writes. Another absorbs the reads.")
    .solution("scenario=readers;salt=8;cache=1")
    .lesson("Salt for writes, cache for reads. Neither can do the other’s job, and the trade-off is that readers see a slightly stale total.")
    .follow_up("readers")
    .check(liked_and_read)];

pub(super) const PREDICTIONS: &[Prediction] = &[Prediction::new("twice-the-shards", Metric::FullestPercent.id())
    .question("One key gets 30% of reads. With 20 shards, the load on its shard is 134% of capacity. What is it with 40 shards?")
    .run("shards=40;at=0ms")
    .answers(&[(10, "10%, like every other shard"), (67, "67%: half as much"), (127, "127%")])
    .explanation("The key alone is 120% of a shard’s capacity, and it can’t be split. Only the 14% from other keys is halved.")];

fn liked_and_read(run: &Outcome<'_>) -> Result<(), String> {
    if [params::VIRAL, params::RATE, params::WRITES, params::LIMIT].map(|key| run.value(key))
        != [100, 16_000, 75, 3_000]
    {
        return Err("Don’t change the workload or the shard capacity.".to_owned());
    }
    match run.metric(Metric::Refused)? {
        0 => Ok(()),
        _ => Err(format!(
            "The hottest shard is at {}% of capacity.",
            run.metric(Metric::FullestPercent)?
        )),
    }
}
