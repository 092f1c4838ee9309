//! What the scene says.

use hb_diagram::scene::Canvas;
use hb_service_views::format;
use hb_sim::Micros;

use super::pool::{Pool, Server, Trouble};
use crate::load_balancer::params::Policy;
use crate::load_balancer::world::SERVER;

/// Returns a server's name, as in the event log.
pub(super) fn name(server: &Server) -> String {
    format::instance(SERVER, Some(server.instance.node.instance))
}

/// Returns a word for what is wrong with a server.
pub(super) const fn trouble(trouble: Trouble) -> &'static str {
    match trouble {
        Trouble::Starting => "offline",
        Trouble::Warming => "cold",
        Trouble::Ejected => "ejected",
        Trouble::Fault(word) => word,
    }
}

/// Formats a latency, or a dash if there is none yet.
pub(super) fn latency(latency: Option<Micros>) -> String {
    latency.map_or_else(|| "–".to_owned(), format::duration)
}

/// Sums up what a pool's clients have seen, once they have seen anything.
pub(super) fn result(pool: &Pool<'_>, canvas: Canvas) -> Option<String> {
    if let Some(rate) = pool.error_rate() {
        return Some(format!("{} fail", format::percent(rate)));
    }
    let mean = format::duration(pool.results.latency.mean()?);
    Some(format!("{} {mean}", canvas.pick("average", "average latency")))
}

/// Explains the worse pool's problem, or else the other's, or else how the last pool works.
pub(super) fn explanation(pools: &[Pool<'_>]) -> Option<String> {
    let is_worse = |pool: &Pool<'_>| pools.iter().any(|other| pool.is_worse_than(other));
    let problems = pools.iter().filter_map(|pool| Some((is_worse(pool), problem(pool)?)));
    if let Some((_, problem)) = problems.max_by_key(|(is_worse, _)| *is_worse) {
        return Some(problem);
    }

    let last = pools.last()?;
    let skipped = last.servers.iter().find(|server| last.is_skipping(server));
    Some(match skipped {
        Some(server) => format!("{} is still busy, so requests go elsewhere.", name(server)),
        None => rule(last, is_worse(last)).to_owned(),
    })
}

/// Explains what is wrong in a pool, if anything is.
fn problem(pool: &Pool<'_>) -> Option<String> {
    let servers = pool.servers.iter();
    let failing = servers.clone().find(|server| server.is_failing && pool.is_overused(server));
    if let Some(server) = failing {
        return Some(format!("{} fails instantly, so it looks least busy.", name(server)));
    }

    let backed_up = servers.clone().filter(|server| pool.is_backed_up(&server.instance));
    let Some(server) = backed_up.max_by_key(|server| server.instance.queued) else {
        let longest = servers.map(|server| server.longest_queue).max()?;
        return (pool.has_drained() && longest > 1)
            .then(|| format!("Up to {longest} requests were stuck in one queue."));
    };

    Some(match (pool.policy, server.trouble) {
        (Policy::RoundRobin, Some(_)) => {
            format!("{} can’t keep up, but it still gets its turn.", name(server))
        }
        (Policy::RoundRobin | Policy::Random, _) => {
            format!("{} ignores how long a queue is.", pool.name())
        }
        _ if pool.report_age.is_some() => {
            "Requests follow an old report into the same queue.".to_owned()
        }
        _ => "Requests arrive faster than they are served.".to_owned(),
    })
}

/// Says how a pool's policy works.
const fn rule(pool: &Pool<'_>, is_worse: bool) -> &'static str {
    match pool.policy {
        Policy::RoundRobin => "Round robin gives each server a request in turn.",
        Policy::LeastConnections => "Least connections picks the least busy server.",
        Policy::PowerOfChoices if is_worse => "A small sample can miss an idle server.",
        Policy::PowerOfChoices => "Each request goes to the best of a random few.",
        Policy::Random => "Each request goes to a random server.",
        Policy::SharedQueue => "Requests wait in one queue for an idle server.",
    }
}

/// Returns the scene's text equivalent.
pub(super) fn description(pools: &[Pool<'_>]) -> String {
    let mut sentences = Vec::new();
    for pool in pools {
        let policy = pool.name().to_lowercase();
        sentences.push(format!("A load balancer uses {policy} for {} servers.", pool.size));
        if let Some(queue) = &pool.shared_queue {
            sentences.push(format!("Its queue holds {}.", queue.queued));
        }

        for server in &pool.servers {
            if let Some(word) = server.trouble.map(trouble) {
                sentences.push(format!("{} is {word}.", name(server)));
            }
            if server.instance.queued > 0 {
                sentences.push(format!("{} has {} queued.", name(server), server.instance.queued));
            }
        }

        if let Some(rate) = pool.error_rate() {
            sentences.push(format!("So far, {} of requests have failed.", format::percent(rate)));
        } else if let Some(mean) = pool.results.latency.mean() {
            sentences.push(format!("The average latency is {}.", format::duration(mean)));
        }
    }
    sentences.join(" ")
}
