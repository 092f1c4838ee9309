//! A cache with expiration, write policies, and stampede protection.

mod config;
pub mod eviction;
mod instance;

use std::{collections::BTreeMap, mem, sync::Arc};

use hb_theory::prose::format_thousands;
use hb_theory::{Micros, hashing::splitmix};

pub use self::config::*;
use self::instance::{Dirty, Entry, Instance};
use crate::{
    ComponentId, ComponentKind, Counter, Database, Edge, EdgeId, Error, Failure, FaultKind, Node,
    data::{Operation, Record, TableId, Written},
    duration,
    engine::{Builder, Component, Context, JobId, ORIGINS, Reply, Request, Response, wrap},
    error::Field,
    limits,
};

/// A read from the origin.
#[derive(Clone, Debug)]
struct Fetch {
    node: Node,
    key: u64,
    started: Micros,
    waiters: Vec<JobId>,
}

/// A dirty key's write to the origin, whether scheduled or in flight.
#[derive(Clone, Copy, Debug)]
struct WriteBack {
    node: Node,
    key: u64,
    delay: Micros,
    /// How many of the key's writes the call in flight includes.
    writes: usize,
}

/// The state of a [`Cache`] during a run.
#[derive(Clone, Debug)]
pub(crate) struct CacheState {
    id: ComponentId,
    config: Arc<Cache>,
    origin: EdgeId,
    instances: Vec<Instance>,
    /// The indexes of the instances that haven't been drained, in order.
    members: Vec<usize>,
    /// The fetches in flight, by token.
    fetches: BTreeMap<u64, Fetch>,
    /// The pending write-backs, by token.
    write_backs: BTreeMap<u64, WriteBack>,
    last_token: u64,
}

impl CacheState {
    /// Creates a cache, connects it to its origin, and loads its warm keys.
    ///
    /// # Errors
    ///
    /// Fails if the call to the origin is invalid or names the wrong kind of component.
    pub fn new(
        builder: &mut Builder,
        field: &Field,
        id: ComponentId,
        config: &Cache,
        databases: &[Database],
    ) -> Result<Self, Error> {
        let needs_database =
            config.warm_keys > 0 || matches!(config.writes, WritePolicy::WriteBehind(_));
        let origins: &[_] = if needs_database { &[ComponentKind::Database] } else { &ORIGINS };
        let origin = builder.connect(&field.key("origin"), id, None, &config.origin, origins)?;

        let mut cache = Self {
            id,
            config: Arc::new(config.clone()),
            origin,
            instances: vec![Instance::new(config); config.instances],
            members: (0..config.instances).collect(),
            fetches: BTreeMap::new(),
            write_backs: BTreeMap::new(),
            last_token: 0,
        };

        let Edge { to: store, endpoint: table, .. } = builder.topology.edges[origin.0];
        let store_name = &builder.topology.components[store.0].name;
        let database = databases.iter().find(|database| database.name == *store_name);
        if let Some(database) = database {
            cache.warm(&mut builder.cx, TableId::new(store, table), database);
        }
        Ok(cache)
    }

    /// Loads the keys below [`Cache::warm_keys`] into the instances that serve them.
    fn warm(&mut self, cx: &mut Context, table: TableId, database: &Database) {
        // The most popular keys go last, so that they aren't evicted.
        for key in (0..self.config.warm_keys).rev() {
            for index in 0..self.instances.len() {
                if self.config.local || index == self.owner(key) {
                    let cost = database.read_time.sample(cx.random(self.id));
                    let entry = self.entry(cx, Record::initial(table).into(), cost);
                    self.instances[index].insert(key, entry);
                }
            }
        }
    }

    /// Returns the instance for a key. As with consistent hashing, only a drained instance's keys
    /// move.
    fn owner(&self, key: u64) -> usize {
        let home = wrap(splitmix::mix(key), self.instances.len());
        if self.members.is_empty() || self.members.binary_search(&home).is_ok() {
            return home;
        }

        // A second, independent hash spreads those keys over the remaining members.
        self.members[wrap(splitmix::nth(key, 2), self.members.len())]
    }

    /// Creates an entry whose TTL starts now.
    fn entry(&self, cx: &mut Context, response: Response, cost: Micros) -> Entry {
        let jitter = self.config.ttl_jitter * (2.0 * cx.random(self.id).unit() - 1.0);
        let ttl = self.config.ttl.map_or(Micros::END, |ttl| duration::scale(ttl, 1.0 + jitter));
        Entry { response, expires: cx.now().plus(ttl), cost }
    }

    /// Caches a response that took `cost` to fetch.
    fn fill(&mut self, cx: &mut Context, node: Node, key: u64, response: Response, cost: Micros) {
        let entry = self.entry(cx, response, cost);
        let instance = &mut self.instances[node.instance];
        if !self.config.has_unordered_sets() && instance.has_newer(key, &entry, cx.now()) {
            return;
        }

        let evicted = instance.insert(key, entry);
        if evicted {
            cx.count(node, Counter::Evictions);
        }
    }

    /// Answers a read from memory if it can, and fetches the key if it is missing or expiring.
    fn read(&mut self, cx: &mut Context, job: JobId, node: Node, request: Request) {
        let instance = &mut self.instances[node.instance];
        let fetching = instance.leases.get(request.key).is_some();
        let usable =
            |entry: &Entry| cx.now() < entry.expires.plus(self.config.stale_while_revalidate);
        let found = instance.get(request.key);

        let Some(entry) = found.filter(usable) else {
            cx.count(node, Counter::Misses);
            if found.is_some() {
                cx.count(node, Counter::ExpiredMisses);
            }
            return self.fetch(cx, Some(job), node, request);
        };

        if cx.now() >= entry.expires {
            cx.count(node, Counter::ExpiredHits);
            if !fetching {
                self.fetch(cx, None, node, request);
            }
        } else if !(fetching && self.config.coalesce) && self.expires_early(cx, entry) {
            cx.count(node, Counter::EarlyRefreshes);
            return self.fetch(cx, Some(job), node, request);
        }

        cx.count(node, Counter::Hits);
        cx.respond(job, Ok(entry.response));
    }

    /// Draws whether to refresh an entry early, by the XFetch rule: `now − δ × β × ln(U) ≥ expiry`.
    fn expires_early(&self, cx: &mut Context, entry: Entry) -> bool {
        self.config.xfetch.is_some_and(|beta| {
            let factor = -beta * libm::log(1.0 - cx.random(self.id).unit());
            cx.now().plus(duration::scale(entry.cost, factor)) >= entry.expires
        })
    }

    /// Reads a key from the origin, or joins the fetch that holds its lease if misses coalesce.
    /// A background refresh has no `waiter`.
    fn fetch(&mut self, cx: &mut Context, waiter: Option<JobId>, node: Node, request: Request) {
        self.last_token += 1;
        let holder =
            *self.instances[node.instance].leases.entry(request.key).or_insert(self.last_token);
        if self.config.coalesce
            && let Some(fetch) = self.fetches.get_mut(&holder)
        {
            fetch.waiters.extend(waiter);
            return cx.count(node, Counter::Coalesced);
        }

        let waiters = Vec::from_iter(waiter);
        let fetch = Fetch { node, key: request.key, started: cx.now(), waiters };
        self.fetches.insert(self.last_token, fetch);

        let read = Request { operation: Operation::Read, ..request };
        cx.spawn(node, self.origin, None, read, self.last_token);
    }

    /// Caches the result of a fetch if that is still allowed, and resumes its waiters.
    fn fetched(&mut self, cx: &mut Context, token: u64, fetch: Fetch, reply: Reply) {
        let Fetch { node, key, started, waiters } = fetch;
        let leases = &mut self.instances[node.instance].leases;
        let has_lease = leases.get(key) == Some(&token);
        if has_lease {
            leases.remove(key);
        }

        let needs_lease = self.config.invalidation == Invalidation::Lease
            || self.config.writes != WritePolicy::CacheAside;
        if let Ok(response) = reply
            && !response.degraded
            && (has_lease || !needs_lease)
        {
            self.fill(cx, node, key, response, cx.now().minus(started));
        }

        // A write that was waiting for the current value starts over, now that it may be cached.
        for id in waiters {
            let is_write =
                cx.jobs.get(id).is_some_and(|job| job.request.operation != Operation::Read);
            match reply {
                Ok(response) if is_write && !response.degraded => self.worked(cx, id),
                _ => cx.respond(id, reply),
            }
        }
    }

    /// Applies a write in memory, and schedules a write-back if the key was clean.
    fn write_behind(
        &mut self,
        cx: &mut Context,
        node: Node,
        request: Request,
        current: Record,
        delay: Micros,
    ) -> Result<Record, Failure> {
        let instance = &mut self.instances[node.instance];
        let key = request.key;
        let record = match instance.writer.write(cx, &request, current)? {
            Written::Already(record) => return Ok(record),
            Written::New(record) => record,
        };

        let writes = 1 + instance.dirty.get(&key).map_or(0, |dirty| dirty.writes);
        if writes == 1 {
            self.last_token += 1;
            self.write_backs.insert(self.last_token, WriteBack { node, key, delay, writes: 0 });
            cx.set_timer(self.id, delay, self.last_token);
        }
        if writes.max(self.write_backs.len()) > limits::BACKLOG {
            cx.halt(format!(
                "{} has more than {} unsaved writes. Shorten its write-behind delay.",
                self.config.name,
                format_thousands(limits::BACKLOG as u64)
            ));
        }

        let write_back = Request {
            operation: Operation::WriteBack,
            record: Some(record),
            idempotency_key: None,
            effort: Request::FULL_EFFORT,
            ..request
        };
        instance.dirty.insert(key, Dirty { write_back, writes });
        instance.leases.remove(key);
        self.fill(cx, node, key, record.into(), Micros::ZERO);
        Ok(record)
    }

    /// Ends a write-back, and schedules another if the key is still dirty.
    fn written_back(&mut self, cx: &mut Context, token: u64, reply: Reply) {
        // A crash or a flush drops an instance's write-backs along with its dirty keys.
        let Some(write_back) = self.write_backs.get_mut(&token) else { return };
        let writes = mem::take(&mut write_back.writes);
        let WriteBack { node, key, delay, .. } = *write_back;

        let dirty = &mut self.instances[node.instance].dirty;
        let Some(Dirty { writes: unsaved, .. }) = dirty.get_mut(&key) else { return };
        if reply.is_ok_and(|response| !response.degraded) {
            *unsaved -= writes;
        }

        if *unsaved == 0 {
            dirty.remove(&key);
            self.write_backs.remove(&token);
        } else {
            cx.set_timer(self.id, delay, token);
        }
    }
}

impl Component for CacheState {
    fn route(&mut self, _cx: &mut Context, request: &Request) -> Option<usize> {
        Some(self.owner(if self.config.local { request.session } else { request.key }))
    }

    fn serve(&mut self, cx: &mut Context, job: JobId) {
        cx.work(job, &self.config.lookup_time);
    }

    fn worked(&mut self, cx: &mut Context, id: JobId) {
        let Some(job) = cx.jobs.get(id) else { return };
        let node = job.node;
        let request = job.request;
        cx.release(id);

        match (request.operation, self.config.writes) {
            (Operation::Read, _) => self.read(cx, id, node, request),
            (Operation::Purge, _) => {
                cx.charge_scan(self.instances.len());
                self.instances.iter_mut().for_each(|instance| instance.invalidate(request.key));
                cx.respond(id, Ok(Response::default()));
            }
            (_, WritePolicy::WriteBehind(delay)) => {
                match self.instances[node.instance].record(request.key) {
                    Some(current) => {
                        let result = self.write_behind(cx, node, request, current, delay);
                        cx.respond(id, result.map(Response::from));
                    }
                    None => self.fetch(cx, Some(id), node, request),
                }
            }
            _ => cx.call(id, self.origin, request),
        }
    }

    /// A write returned from the origin. Even one that failed may have been applied.
    fn returned(&mut self, cx: &mut Context, id: JobId, reply: Reply) {
        let Some(&job) = cx.jobs.get(id) else { return };
        let instance = &mut self.instances[job.node.instance];
        let key = job.request.key;

        match (self.config.writes, reply) {
            (WritePolicy::WriteThrough, Ok(response)) if !response.degraded => {
                instance.leases.remove(key);
                self.fill(cx, job.node, key, response, cx.now().minus(job.arrived));
            }
            (_, Ok(response)) if self.config.has_unordered_sets() && !response.degraded => {
                self.fill(cx, job.node, key, response, cx.now().minus(job.arrived));
            }
            (WritePolicy::CacheAside, _) if self.config.invalidation == Invalidation::None => {}
            _ => instance.invalidate(key),
        }
        cx.respond(id, reply);
    }

    fn completed(&mut self, cx: &mut Context, token: u64, reply: Reply) {
        if let Some(fetch) = self.fetches.remove(&token) {
            self.fetched(cx, token, fetch, reply);
        } else {
            self.written_back(cx, token, reply);
        }
    }

    fn timer(&mut self, cx: &mut Context, token: u64) {
        if let Some(WriteBack { node, key, writes, .. }) = self.write_backs.get_mut(&token)
            && let Some(dirty) = self.instances[node.instance].dirty.get(key)
        {
            *writes = dirty.writes;
            cx.spawn(*node, self.origin, None, dirty.write_back, token);
        }
    }

    fn fault(&mut self, cx: &mut Context, node: Node, kind: FaultKind) {
        if node.component != self.id {
            return;
        }

        match (kind, self.members.binary_search(&node.instance)) {
            (FaultKind::Drain, Ok(position)) => _ = self.members.remove(position),
            (FaultKind::Register, Err(position)) => self.members.insert(position, node.instance),
            (FaultKind::Crash | FaultKind::Flush, _) => {
                let empty = Instance::new(&self.config);
                let lost = mem::replace(&mut self.instances[node.instance], empty);
                for record in lost.dirty.values().filter_map(|dirty| dirty.write_back.record) {
                    cx.audit(|auditor, now| auditor.lose(now, self.id, record));
                }
                self.write_backs.retain(|_, write_back| write_back.node != node);
            }
            _ => {}
        }
    }

    fn clone_box(&self) -> Box<dyn Component> {
        Box::new(self.clone())
    }
}
