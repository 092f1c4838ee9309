//! Explains a stale read, using the trace of the write that it missed.
//!
//! As in the explanations, request A made the write, and request B made the read.

use hb_service_sim::{
    Cache, ComponentId, Invalidation, Operation, ReadRouting, Replication, WritePolicy, duration,
};
use hb_theory::Micros;

use super::{Cause, Traced, scene::ROOT};
use crate::{Action, CacheAction, Topic};

/// One of the caches that a read went through.
#[derive(Clone, Copy)]
struct CacheTier<'a> {
    id: ComponentId,
    cache: &'a Cache,
}

impl<'a> Traced<'a> {
    /// Explains why reads through `via`, the outermost cache or the store itself, lacked this
    /// request's write for longer than `limit`.
    pub(super) fn why_stale(
        self,
        store: ComponentId,
        via: ComponentId,
        limit: Micros,
    ) -> Option<Cause> {
        let scene = self.scene;
        let tiers = self.tiers(via);
        if let Some(cause) = self.stale_entry(&tiers, limit) {
            return Some(cause);
        }

        let config = scene.database(store)?;
        let bypassed_buffer = scene.buffer(store).filter(|&cache| cache != via);
        if let Some(cause) = bypassed_buffer.and_then(|id| scene.flush_delay(id, self.end(ROOT))) {
            return Some(cause.extend_root(", and request B didn’t read through that cache"));
        }

        let replicas_can_lag = config.replicas > 0 && config.replication == Replication::Async;
        if replicas_can_lag && config.read_from != ReadRouting::Primary {
            let subject = match tiers.last() {
                Some(innermost) => {
                    format!("{} had filled its entry from", scene.name(innermost.id))
                }
                None => "request B read from".to_owned(),
            };
            let clause = format!(
                "{subject} a replica of {} that hadn’t applied request A’s write yet",
                scene.name(store)
            );
            return Some(Cause::new(Topic::ReplicaLag, store, clause));
        }

        self.refill_race(&tiers, store)
    }

    /// Lists the chain of caches that starts at `via`, outermost first.
    fn tiers(self, via: ComponentId) -> Vec<CacheTier<'a>> {
        let scene = self.scene;
        let origin = |&id: &ComponentId| scene.cache(id).and_then(|_| scene.origin_of(id));

        let chain = std::iter::successors(Some(via), origin).take(scene.design.caches.len());
        chain.filter_map(|id| Some(CacheTier { id, cache: scene.cache(id)? })).collect()
    }

    /// Returns this request's last successful call to a component, other than a read.
    fn last_update(self, id: ComponentId) -> Option<usize> {
        self.spans().rfind(|&index| {
            let span = self.span(index);
            self.callee(index) == id
                && span.failure.is_none()
                && span.operation != Some(Operation::Read)
        })
    }

    /// Finds a cache whose settings let it serve the old value for longer than `limit`.
    fn stale_entry(self, tiers: &[CacheTier<'a>], limit: Micros) -> Option<Cause> {
        // A cache refills from the one behind it, so their lifetimes add up from the inside out.
        let mut inner_lifetime = Micros::ZERO;
        for &tier in tiers.iter().rev() {
            let CacheTier { id, cache } = tier;
            let name = self.scene.name(id);

            let Some(reason) = self.missed_invalidation(tier) else {
                let outlasts_limit = cache.ttl.is_none_or(|ttl| ttl.plus(inner_lifetime) > limit);
                if inner_lifetime > Micros::ZERO && outlasts_limit {
                    let clause = format!(
                        "{name} was invalidated, but then refilled from another cache that still \
                         held the old value"
                    );
                    return Some(Cause::new(Topic::Invalidation, id, clause));
                }
                continue;
            };

            let expiry = match longest_lifetime(cache) {
                None => "its entries never expire".to_owned(),
                Some(own) if own > limit && cache.stale_while_revalidate > Micros::ZERO => {
                    format!("with stale-while-revalidate, it can serve an entry for {own}")
                }
                Some(own) if own > limit => format!("it can serve an entry for {own}"),
                Some(own) if own.plus(inner_lifetime) > limit => format!(
                    "it refilled from another cache that still held the old value, so their TTLs \
                     add up to {}",
                    own.plus(inner_lifetime)
                ),
                Some(own) => {
                    inner_lifetime = inner_lifetime.plus(own);
                    continue;
                }
            };
            let clause = format!("{name} still had the old value: {reason}, and {expiry}");
            let cause = Cause::new(Topic::Invalidation, id, clause);

            // A TTL can be shortened, but only the writer can make a change visible at once.
            let needs_invalidation = self.last_update(id).is_none() && limit == Micros::ZERO;
            let writer = self.writer().filter(|_| needs_invalidation);

            // The TTLs of a chain of caches add up, so each gets less than an equal share.
            let ttl = Micros(limit.0 / (tiers.len() as u64 + 1));
            let expire = (id, Action::Cache(CacheAction::Expire(ttl)));
            return Some(cause.fixed_at(writer).or_try((ttl > Micros::ZERO).then_some(expire)));
        }
        None
    }

    /// Says why this request left the old value in a cache, or returns `None` if it removed it.
    fn missed_invalidation(self, CacheTier { id, cache }: CacheTier<'a>) -> Option<String> {
        let Some(operation) = self.last_update(id).and_then(|index| self.span(index).operation)
        else {
            return Some("request A’s write went around it without invalidating it".to_owned());
        };

        let never_invalidates =
            cache.writes == WritePolicy::CacheAside && cache.invalidation == Invalidation::None;
        if operation.is_write() && cache.local && cache.instances > 1 {
            let instances = cache.instances;
            Some(format!("request A’s write invalidated only one of its {instances} instances"))
        } else if operation.is_write() && never_invalidates {
            Some("its invalidation is off".to_owned())
        } else {
            None
        }
    }

    /// Explains how a read put the old value back into a cache that had been invalidated.
    fn refill_race(self, tiers: &[CacheTier<'a>], store: ComponentId) -> Option<Cause> {
        let scene = self.scene;
        let updated_at = |id| self.span(self.last_update(id)?).finished;
        let was_updated_before =
            |early, late| updated_at(early).is_some() && updated_at(early) < updated_at(late);

        let mut neighbors = tiers.iter().zip(tiers.iter().skip(1));
        let misordered = neighbors.find(|(outer, inner)| was_updated_before(outer.id, inner.id));
        if let Some((outer, inner)) = misordered {
            let clause = format!(
                "{} was purged before {}, so it refilled from there with the old value",
                scene.name(outer.id),
                scene.name(inner.id)
            );
            return Some(Cause::new(Topic::Invalidation, outer.id, clause).fixed_at(self.writer()));
        }

        // Blame the innermost cache that was invalidated but has no defense against a late fill.
        let unprotected = tiers.iter().rfind(|&&tier| {
            self.missed_invalidation(tier).is_none()
                && tier.cache.writes == WritePolicy::CacheAside
                && tier.cache.invalidation != Invalidation::Lease
        });
        let id = unprotected.or(tiers.first())?.id;
        let name = scene.name(id);

        if was_updated_before(id, store) {
            let clause = format!(
                "{name} was invalidated before the write was stored, so a read in between put \
                 the old value back"
            );
            return Some(Cause::new(Topic::Invalidation, id, clause).fixed_at(self.writer()));
        }

        let clause = format!(
            "{name} was invalidated, but a fetch that was already in flight put the old value back"
        );
        let cause = Cause::new(Topic::Invalidation, id, clause);
        Some(cause.try_at(id, Action::Cache(CacheAction::UseLeases)))
    }
}

/// Returns the longest that a cache can serve an entry, or `None` if its entries never expire.
fn longest_lifetime(cache: &Cache) -> Option<Micros> {
    let fresh = duration::scale(cache.ttl?, 1.0 + cache.ttl_jitter);
    Some(fresh.plus(cache.stale_while_revalidate))
}
