//! A sharded database with single-leader replication.

mod config;
mod job;
mod placement;
mod shard;

use std::{collections::VecDeque, sync::Arc};

use hb_theory::prose::format_thousands;
use hb_theory::{Micros, cast};

pub use self::{config::*, placement::Placement};
use self::{job::JobState, shard::Shard};
use crate::{
    Change, ComponentId, ComponentKind, Counter, Error, Failure, FaultKind, Node, RequestId,
    data::{Operation, Record, TableId, Writer, Written},
    engine::{Builder, Component, Context, JobId, Reply, Request, TransactionTables, wrap},
    error::Field,
    key_map::{KeyMap, RecentMap},
    limits,
};

/// How long a connection takes to move a megabyte.
const TIME_PER_MEGABYTE: Micros = Micros::from_millis(10);

/// What a database does when one of its timers expires.
#[derive(Clone, Copy, Debug)]
enum Timer {
    /// Ends the oldest migration.
    Cutover,
    /// Runs a table's job. The main table, at index 0, has none.
    Scan { table: usize },
    /// Replicates a shard's writes, and replaces its failed instances.
    Maintain { shard: usize },
}

impl Timer {
    /// Encodes the timer for the engine. Shards count up from 0, and tables down from the top.
    const fn token(self) -> u64 {
        match self {
            Self::Cutover => u64::MAX,
            Self::Scan { table } => u64::MAX - table as u64,
            Self::Maintain { shard } => shard as u64,
        }
    }

    fn from_token(token: u64) -> Self {
        match usize::try_from(u64::MAX - token) {
            Ok(0) => Self::Cutover,
            Ok(table @ ..=limits::TABLES) => Self::Scan { table },
            _ => Self::Maintain { shard: cast::<usize>(token) },
        }
    }
}

/// A table's rows, as the primaries have them.
#[derive(Clone, Debug, Default)]
struct TableState {
    rows: KeyMap<Record>,
    ttl: Option<Micros>,
    /// With a TTL, the hold on each key.
    holds: KeyMap<Hold>,
    job: Option<JobState>,
}

/// The last write to a key in a table with a TTL.
#[derive(Clone, Copy, Debug)]
struct Hold {
    holder: RequestId,
    expires: Micros,
}

/// The state of a [`Database`] during a run.
#[derive(Clone, Debug)]
pub(crate) struct DatabaseState {
    id: ComponentId,
    config: Arc<Database>,
    /// The main table, then the others.
    tables: Vec<TableState>,
    writer: Writer,
    placement: Placement,
    shards: Vec<Shard>,
    /// Splits and moves in progress, oldest first.
    migrations: VecDeque<(usize, FaultKind)>,
    /// Until when each session reads from the primary.
    pinned_sessions: RecentMap<Micros, { limits::HISTORY }>,
}

impl DatabaseState {
    /// Creates an empty database, and connects its tables' jobs.
    ///
    /// # Errors
    ///
    /// Fails if a job's call is invalid or doesn't name a broker or a service.
    pub fn new(
        builder: &mut Builder,
        field: &Field,
        id: ComponentId,
        config: &Database,
    ) -> Result<Self, Error> {
        let commit_time = match config.replication {
            Replication::Sync => config.round_trip,
            Replication::Async => Micros::ZERO,
        };

        let mut tables = vec![TableState::default()];
        for (field, table) in field.key("tables").items(&config.tables) {
            let mut state = TableState { ttl: table.ttl, ..TableState::default() };
            if let Some(job) = &table.job {
                let callees = [ComponentKind::Broker, ComponentKind::Service];
                let endpoint = Some(tables.len());
                let edge =
                    builder.connect(&field.key("job.run"), id, endpoint, &job.run, &callees)?;
                let callee = &builder.topology.components[builder.topology.edges[edge.0].to.0];
                let is_relay = callee.kind == ComponentKind::Broker;
                state.job = Some(JobState::new(job, edge, is_relay, commit_time));
            }
            tables.push(state);
        }

        let shard_size = 1 + config.replicas;
        let shards = (0..config.shards)
            .map(|index| Shard::new(id, index * shard_size..(index + 1) * shard_size))
            .collect();
        Ok(Self {
            id,
            config: Arc::new(config.clone()),
            tables,
            writer: Writer::default(),
            placement: Placement::new(config),
            shards,
            migrations: VecDeque::new(),
            pinned_sessions: RecentMap::default(),
        })
    }

    fn shard_of(&self, node: Node) -> usize {
        node.instance / (1 + self.config.replicas)
    }

    /// Returns a key's value, as `node` has it.
    fn row(&self, now: Micros, node: Node, table: usize, key: u64) -> Record {
        let id = TableId::new(self.id, table);
        let table = &self.tables[table];

        let outdated = self.shards[self.shard_of(node)].outdated(node, id.row(key));
        let mut record = outdated.or(table.rows.get(key).copied()).unwrap_or(Record::initial(id));
        if table.holds.get(key).is_some_and(|hold| hold.expires <= now) {
            record.value = 0;
        }
        record
    }

    /// Runs a write and the rest of its transaction.
    fn commit(&mut self, cx: &mut Context, id: JobId) {
        let job = &cx.jobs[id];
        let request = job.request;
        let table = job.endpoint;
        let TransactionTables { insert, delete } = cx.transaction_of(job);
        // If the key moved while this write was queued, it's forwarded to the new shard.
        let index = self.placement.shard(request.key);

        // The writes of a transaction reach the replicas together.
        let mut lag = None;
        let (record, insert) = match self.write(cx, request, table, &mut lag) {
            Err(failure) => return cx.respond(id, Err(failure)),
            Ok(Written::New(record)) => (record, insert),
            Ok(Written::Already(record)) => (record, None),
        };
        for (table, operation) in [(insert, Operation::Increment), (delete, Operation::Undo)] {
            if let Some(table) = table {
                // Neither of these operations can fail.
                _ = self.write(cx, Request { operation, ..request }, table, &mut lag);
            }
        }

        if let Some(lag) = lag {
            cx.set_timer(self.id, lag, Timer::Maintain { shard: index }.token());
        }
        if self.shards[index].backlog() > limits::BACKLOG {
            cx.halt(format!(
                "a replica of {} is more than {} writes behind. \
                 Restart it sooner, or lower the load.",
                self.config.name,
                format_thousands(limits::BACKLOG as u64)
            ));
        }

        if let ReadRouting::PrimaryAfterWrite(time) = self.config.read_from {
            self.pinned_sessions.insert(request.session, cx.now().plus(time));
        }
        match self.config.replication {
            Replication::Async => cx.respond(id, Ok(record.into())),
            Replication::Sync => self.shards[index].respond_when_replicated(cx, id, record),
        }
    }

    /// Changes one row. If that needs replicating, it draws the `lag` unless there is one.
    fn write(
        &mut self,
        cx: &mut Context,
        request: Request,
        table: usize,
        lag: &mut Option<Micros>,
    ) -> Result<Written, Failure> {
        let Request { id, key, operation, .. } = request;
        let index = self.placement.shard(key);
        let old = self.row(cx.now(), self.shards[index].primary, table, key);
        let state = &mut self.tables[table];

        // A hold that has passed to another request isn't this one's to release.
        if operation == Operation::Undo
            && state.holds.get(key).is_some_and(|hold| hold.holder != id)
        {
            return Ok(Written::Already(old));
        }

        let written = self.writer.write(cx, &request, old)?;
        let Written::New(new) = written else { return Ok(written) };
        state.rows.insert(key, new);
        cx.audit(|auditor, now| auditor.save(now, new));
        if let Some(ttl) = state.ttl {
            state.holds.insert(key, Hold { holder: id, expires: cx.now().plus(ttl) });
        }
        if state.rows.len() > limits::KEYS {
            let name = &self.config.name;
            let limit = format_thousands(limits::KEYS as u64);
            cx.halt(format!("{name} holds more than {limit} keys. Write to fewer keys."));
        }

        match &mut state.job {
            Some(job) if operation == Operation::Undo => job.remove_all(cx, key, id),
            Some(job) => job.insert(cx, &request, new.version),
            None => {}
        }
        self.schedule_scan(cx, table);

        if self.config.replicas > 0 {
            let shard = &mut self.shards[index];
            let lag = *lag.get_or_insert_with(|| match self.config.replication {
                Replication::Sync => self.config.round_trip,
                Replication::Async => self.config.lag.sample(cx.random(self.id)).plus(shard.lag),
            });
            shard.append(cx.now().plus(lag), request, old);
        }
        Ok(written)
    }

    /// Sets the timer for a table's next scan, if its job has rows and no timer is set.
    fn schedule_scan(&mut self, cx: &mut Context, table: usize) {
        let Some(job) = &mut self.tables[table].job else { return };
        if job.len() > limits::BACKLOG {
            cx.halt(format!(
                "a job of {} is more than {} rows behind. Add capacity, or lower the load.",
                self.config.name,
                format_thousands(limits::BACKLOG as u64)
            ));
        }

        if job.len() > 0 && !job.is_scheduled {
            job.is_scheduled = true;
            cx.set_timer(self.id, job.every, Timer::Scan { table }.token());
        }
    }

    /// Fails over and replaces instances if it's time to, and replicates.
    fn maintain(&mut self, cx: &mut Context, index: usize) {
        if let Some(delay) = self.config.failover {
            self.watch_primary(cx, index, delay);
            let token = Timer::Maintain { shard: index }.token();
            self.shards[index].watch_replicas(cx, delay, self.config.rebuild_time, token);
        }
        self.shards[index].replicate(cx);
    }

    /// Fails over once a shard's primary has been down for `delay`.
    fn watch_primary(&mut self, cx: &mut Context, index: usize, delay: Micros) {
        let shard = &mut self.shards[index];
        if cx.is_up(shard.primary) {
            shard.failover_at = None;
            return;
        }

        let Some(failover_at) = shard.failover_at else {
            shard.failover_at = Some(cx.now().plus(delay));
            return cx.set_timer(self.id, delay, Timer::Maintain { shard: index }.token());
        };
        if cx.now() < failover_at {
            return;
        }

        let Some(lost) = shard.fail_over(cx) else { return };
        cx.emit(shard.primary, Change::Promoted);
        for (request, old) in lost {
            // A key that has moved to another shard keeps its write.
            if self.placement.shard(request.key) == index {
                self.roll_back(cx, &request, old);
            }
        }
    }

    /// Restores the record that a lost write replaced.
    fn roll_back(&mut self, cx: &mut Context, request: &Request, old: Record) {
        let table = usize::from(old.table.index);
        let state = &mut self.tables[table];
        let Some(new) = state.rows.insert(request.key, old) else { return };
        cx.audit(|auditor, now| auditor.roll_back(now, request, new));
        self.writer.forget(request, old, new);

        match &mut state.job {
            Some(job) if request.operation == Operation::Undo => {
                job.insert(cx, request, new.version);
            }
            Some(job) => job.roll_back(cx, request, new.version),
            None => {}
        }
        self.schedule_scan(cx, table);
    }

    /// Ends the oldest migration. Returns `None` if it's abandoned, because the primary is down, no
    /// recent request shows where to split, or there is no other shard.
    fn cut_over(&mut self, cx: &mut Context) -> Option<()> {
        let (from, kind) = self.migrations.pop_front()?;
        let source = Some(self.shards[from].primary).filter(|&node| cx.is_up(node))?;
        let start = if kind == FaultKind::Split { self.placement.median(from)? } else { 0 };
        let to = self.placement.migrate(from, start)?;
        cx.emit(source, Change::Migrated(self.shards[to].primary));
        Some(())
    }
}

impl Component for DatabaseState {
    fn route(&mut self, cx: &mut Context, request: &Request) -> Option<usize> {
        let shard = &self.shards[self.placement.route(request.key)];
        let needs_primary = request.operation != Operation::Read
            || self.config.read_from == ReadRouting::Primary
            || self.pinned_sessions.get(request.session).is_some_and(|&until| cx.now() < until);

        let node = if needs_primary {
            shard.primary
        } else {
            let replicas = shard.live_replicas(cx).count();
            let choice = wrap(cx.random(self.id).next_u64(), replicas.max(1));
            shard.live_replicas(cx).nth(choice).unwrap_or(shard.primary)
        };

        if request.key < self.config.watched_keys {
            cx.count(node, Counter::Watched);
        }
        Some(node.instance)
    }

    fn serve(&mut self, cx: &mut Context, id: JobId) {
        let Some(job) = cx.jobs.get(id) else { return };
        let megabytes = cx.call_of(job).and_then(|call| call.megabytes).unwrap_or(0);
        let extra = Micros(TIME_PER_MEGABYTE.0 * u64::from(megabytes));
        if job.request.operation != Operation::Read {
            return cx.transfer(id, &self.config.write_time, extra);
        }

        let record = self.row(cx.now(), job.node, job.endpoint, job.request.key);
        cx.count(job.node, Counter::Reads);
        cx.jobs[id].frame.response.record = Some(record);
        cx.transfer(id, &self.config.read_time, extra);
    }

    fn worked(&mut self, cx: &mut Context, id: JobId) {
        let Some(&job) = cx.jobs.get(id) else { return };
        if job.request.operation == Operation::Read {
            cx.respond(id, Ok(job.frame.response));
        } else if job.node == self.shards[self.shard_of(job.node)].primary {
            self.commit(cx, id);
        } else {
            // A primary that was replaced is fenced off.
            cx.respond(id, Err(Failure::Unavailable));
        }
    }

    fn completed(&mut self, cx: &mut Context, token: u64, reply: Reply) {
        let succeeded = reply.err().is_none_or(|failure| failure == Failure::Exists);
        let primary = |key| self.shards[self.placement.shard(key)].primary;
        for job in self.tables.iter_mut().filter_map(|table| table.job.as_mut()) {
            job.completed(cx, token, succeeded, primary);
        }
    }

    fn timer(&mut self, cx: &mut Context, token: u64) {
        match Timer::from_token(token) {
            Timer::Cutover => _ = self.cut_over(cx),
            Timer::Scan { table } => {
                if let Some(job) = &mut self.tables[table].job {
                    job.is_scheduled = false;
                    job.scan(cx, |key| self.shards[self.placement.shard(key)].primary);
                }
                self.schedule_scan(cx, table);
            }
            Timer::Maintain { shard } => self.maintain(cx, shard),
        }
    }

    fn fault(&mut self, cx: &mut Context, node: Node, kind: FaultKind) {
        if node.component != self.id {
            return;
        }

        let index = self.shard_of(node);
        match kind {
            FaultKind::Split | FaultKind::Move => {
                self.migrations.push_back((index, kind));
                cx.set_timer(self.id, self.config.migration_time, Timer::Cutover.token());
            }
            FaultKind::Lag(lag) => self.shards[index].lag = lag,
            _ => {}
        }
        self.maintain(cx, index);
    }

    fn clone_box(&self) -> Box<dyn Component> {
        Box::new(self.clone())
    }
}
