//! Checks that posts reach their followers, whether they are pushed or pulled.

use std::collections::{BTreeMap, BTreeSet};

use hb_service_sim::{Audit, AuditedRead, RequestId};

use super::{
    diagnosis::{Cause, Inquiry, Problem},
    run::FinishedRun,
    table::{TableId, reads, writes},
};
use crate::{FanOut, Topic, text::count};

/// A way for a post to reach its followers, through a table that every feed reads.
#[derive(Clone, Copy)]
struct Route {
    table: TableId,
    /// How many keys a post must write: one if feeds pull it, or else one for each follower.
    copies_needed: usize,
}

impl Route {
    /// Returns whether a post wrote enough copies to reach its followers this way.
    fn carries(self, post: &Audit) -> bool {
        copies(post, self.table) >= self.copies_needed
    }
}

/// For a table and a post, the last feed that lacked the post for too long, and its read.
type StaleReads<'a> = BTreeMap<(TableId, RequestId), (&'a Audit, &'a AuditedRead)>;

impl<'a> FinishedRun<'a> {
    /// Finds the posts that no table delivered. `source` is the table that holds the posts.
    pub(super) fn undelivered(
        &self,
        posts: &[&'a Audit],
        source: TableId,
        rule: &FanOut,
    ) -> Vec<Problem<'a>> {
        let feeds = self.feeds(rule);
        let Some(&first_feed) = feeds.first() else {
            return Vec::new();
        };

        let tables: BTreeSet<_> = first_feed.reads.iter().map(TableId::of_read).collect();
        let routes: Vec<_> =
            tables.into_iter().filter_map(|table| route(table, &feeds, source, rule)).collect();
        // A route that some posts complete is one that the others meant to take.
        let intended = routes.iter().find(|route| posts.iter().any(|post| route.carries(post)));
        let stale_reads = stale_reads(&feeds, rule);

        let find_problem = |post: &'a Audit| {
            let mut last_problem = None;
            for route in routes.iter().filter(|route| route.carries(post)) {
                // One route without a problem is enough.
                let problem = self.bad_delivery(post, route.table, &stale_reads, rule)?;
                last_problem = Some(problem);
            }

            last_problem.or_else(|| match intended {
                Some(route) => Some(self.partial_push(post, route.table, rule)),
                None => Some(self.missing_route(post, first_feed, source, rule)),
            })
        };
        posts.iter().copied().filter(|post| post.succeeded()).filter_map(find_problem).collect()
    }

    /// Returns the requests that loaded a complete feed.
    fn feeds(&self, rule: &FanOut) -> Vec<&'a Audit> {
        let is_feed = |request: &&Audit| {
            let endpoint = &self.scene.info(request.client).endpoints[request.endpoint];
            *endpoint == rule.readers && request.succeeded() && !request.degraded
        };
        self.scene.audits.iter().filter(is_feed).collect()
    }

    /// Finds what kept a post from its followers, although it wrote enough copies to a table.
    fn bad_delivery(
        &self,
        post: &'a Audit,
        table: TableId,
        stale_reads: &StaleReads<'a>,
        rule: &FanOut,
    ) -> Option<Problem<'a>> {
        // A copy beyond the last follower's key is in a stranger's timeline. The conversion can't
        // fail, because the work limit keeps a run's writes far below `u32::MAX`.
        let keys = u32::try_from(copies(post, table).min(rule.followers)).ok();
        let missed_by_feed = || {
            let &(feed, read) = stale_reads.get(&(table, post.id))?;
            self.stale_read(feed, read, post.id, Some(rule.within))
        };

        self.bad_write(post, table, keys, Some(rule.within))
            .or_else(|| self.expiring_copy(post, table))
            .or_else(missed_by_feed)
    }

    /// Finds a post whose copies are in a table that doesn't keep its rows.
    fn expiring_copy(&self, post: &'a Audit, table: TableId) -> Option<Problem<'a>> {
        let config = self.scene.table(writes(post, table).next()?)?;
        let fate = match config.ttl {
            Some(ttl) => format!("expire after {ttl}"),
            None if config.job.is_some() => "are deleted by its job".to_owned(),
            None => return None,
        };

        let store = self.scene.name(table.store);
        let clause = format!(
            "this post was pushed to a table in {store} whose rows {fate}. \
             Nothing rebuilds them, so followers who come later never see it"
        );
        Some(Problem::new(&[post], Cause::new(Topic::FanOut, table.store, clause)))
    }

    /// Describes a post that wrote too few copies to the table that delivered other posts.
    fn partial_push(&self, post: &'a Audit, table: TableId, rule: &FanOut) -> Problem<'a> {
        let reached = match copies(post, table) {
            0 => "none".to_owned(),
            some => format!("only {some}"),
        };
        let clause = format!("this post reached {reached} of its {} followers", rule.followers);

        let cause = Cause::new(Topic::FanOut, table.store, clause);
        Problem::new(&[post], cause).then(Inquiry::Missing(table.store))
    }

    /// Describes a design in which no post can reach a feed.
    fn missing_route(
        &self,
        post: &'a Audit,
        feed: &'a Audit,
        source: TableId,
        rule: &FanOut,
    ) -> Problem<'a> {
        let followers = rule.followers;
        let written_keys: BTreeSet<_> = post.writes.iter().map(|write| write.key).collect();
        if written_keys.len() >= followers {
            let store = self.scene.name(post.writes[followers - 1].store);
            let clause = format!(
                "posts were pushed to a table in {store}, but this feed request never read that \
                 table"
            );
            let cause = Cause::new(Topic::FanOut, None, clause);
            return Problem::new(&[feed], cause).then(Inquiry::Writer);
        }

        let keys = count(rule.following, "key");
        let source = self.scene.name(source.store);
        let clause = format!(
            "this post wasn’t pushed to {followers} keys of any table that feeds read, and feeds \
             don’t pull {keys} from {source} either"
        );
        Problem::new(&[post], Cause::new(Topic::FanOut, None, clause)).then(Inquiry::Writer)
    }
}

/// Returns the route through a table, if every feed reads it.
fn route(table: TableId, feeds: &[&Audit], source: TableId, rule: &FanOut) -> Option<Route> {
    let fewest_reads = feeds.iter().map(|feed| reads(feed, table).count()).min()?;
    let is_pulled = table == source && fewest_reads >= rule.following;
    let copies_needed = if is_pulled { 1 } else { rule.followers };
    (fewest_reads > 0).then_some(Route { table, copies_needed })
}

/// Finds the reads that lacked a post for longer than the rule allows.
fn stale_reads<'a>(feeds: &[&'a Audit], rule: &FanOut) -> StaleReads<'a> {
    let mut stale = BTreeMap::new();
    for &feed in feeds {
        for read in feed.reads.iter().filter(|read| read.staleness > rule.within) {
            if let Some(post) = read.missed {
                stale.insert((TableId::of_read(read), post), (feed, read));
            }
        }
    }
    stale
}

/// Counts the different keys of a table that a post wrote.
fn copies(post: &Audit, table: TableId) -> usize {
    writes(post, table).map(|write| write.key).collect::<BTreeSet<_>>().len()
}
