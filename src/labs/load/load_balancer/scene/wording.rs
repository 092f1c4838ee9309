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

/// What the callout says.
pub(super) struct Remark {
    /// The index of the pool that it's about.
    pub pool: usize,
    /// The index of the server that it points at, if any.
    pub server: Option<usize>,
    pub text: String,
}

/// Chooses what to say: how one pool avoids the other's problem, or else the worse pool's problem,
/// or else how the last pool works.
pub(super) fn remark(pools: &[Pool<'_>]) -> Option<Remark> {
    let is_worse = |pool: &Pool<'_>| pools.iter().any(|other| pool.is_worse_than(other));
    let problems = pools.iter().enumerate().filter_map(|(index, pool)| {
        let (text, server) = problem(pool)?;
        Some((is_worse(pool), Remark { pool: index, server: Some(server), text }))
    });
    let worst = problems.max_by_key(|(is_worse, _)| *is_worse).map(|(_, remark)| remark);

    let Some(worst) = worst else {
        let last = pools.last()?;
        let text = rule(last, is_worse(last)).to_owned();
        return Some(Remark { pool: pools.len() - 1, server: None, text });
    };
    let other = pools.iter().enumerate().find(|(index, _)| *index != worst.pool);
    let remedy = other.filter(|(_, pool)| !is_worse(pool)).and_then(|(index, pool)| {
        let (text, server) = remedy(pool, pools.get(worst.pool)?, worst.server?)?;
        Some(Remark { pool: index, server, text })
    });
    remedy.or(Some(worst))
}

/// Explains how `pool` avoids the queue that `other` has at the server with this index.
fn remedy(pool: &Pool<'_>, other: &Pool<'_>, index: usize) -> Option<(String, Option<usize>)> {
    let server = pool.servers.get(index)?;
    let is_avoided = server.trouble.is_some() && !server.is_failing && server.instance.queued == 0;
    match (pool.policy, pool.report_age) {
        (Policy::LeastConnections, None) if is_avoided && !pool.has_drained() => Some((
            format!("Here, {} is skipped while it’s busy.", name(server).to_lowercase()),
            Some(index),
        )),
        (Policy::PowerOfChoices, Some(_)) if other.is_worse_than(pool) => {
            Some(("Small random samples break up the herd.".to_owned(), None))
        }
        _ => None,
    }
}

/// Explains what is wrong in a pool, and returns the index of the server where it shows.
fn problem(pool: &Pool<'_>) -> Option<(String, usize)> {
    let servers = || pool.servers.iter().enumerate();
    let failing = servers().find(|(_, server)| server.is_failing && pool.is_overused(server));
    if let Some((index, server)) = failing {
        return Some((format!("{} fails instantly, so it looks least busy.", name(server)), index));
    }

    let backed_up = servers().filter(|(_, server)| pool.is_backed_up(&server.instance));
    let favorites = backed_up.clone().filter(|(_, server)| pool.is_favorite(server));
    let favorite = favorites.max_by_key(|(_, server)| server.instance.queued);
    if let Some((index, _)) = favorite.filter(|_| pool.report_age.is_some()) {
        return Some(("This server looked least busy in the old report.".to_owned(), index));
    }

    if let Some((index, server)) = backed_up.max_by_key(|(_, server)| server.instance.queued) {
        let text = match (pool.policy, server.trouble) {
            (Policy::RoundRobin, Some(word)) => {
                format!("{} is {}, but it still gets its turn.", name(server), trouble(word))
            }
            (Policy::RoundRobin | Policy::Random, _) => {
                format!("{} ignores how long a queue is.", pool.name())
            }
            _ if pool.report_age.is_some() => "Old reports send requests in herds.".to_owned(),
            _ => "Requests arrive faster than they are served.".to_owned(),
        };
        return Some((text, index));
    }

    let (index, server) = servers().max_by_key(|(_, server)| server.longest_queue)?;
    (pool.has_drained() && server.longest_queue > 1).then(|| {
        (format!("Up to {} requests were stuck in this queue.", server.longest_queue), index)
    })
}

/// Says how a pool's policy works.
const fn rule(pool: &Pool<'_>, is_worse: bool) -> &'static str {
    match pool.policy {
        Policy::RoundRobin => "Round robin sends to each server in turn.",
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
