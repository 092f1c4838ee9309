//! Reads a run: the clients' locks and requests at one moment, as they concern one account.
//!
//! A client that this account has accepted may start over for the sake of another account. Those
//! attempts never write to this one, so they are left out.

use hb_sim::protocol::{Cluster, Event, EventKind, NodeId};
use hb_sim::{History, Micros};

use crate::fencing::account::{Account, PerAccount, Snapshot, WriteResult};
use crate::fencing::client::C1_STEP_TIME;
use crate::fencing::protocol::{Message, Node};
use crate::fencing::{C1, C2, Fencing, Note, Params, report};

/// The shortest trip that counts as a delay, and not as ordinary latency.
const NOTABLE_DELAY: Micros = Micros::from_secs(1);

/// A grant of the lock.
#[derive(Clone, Copy, Debug)]
pub struct Lease {
    pub token: u32,
    pub expires_at: Micros,
    is_released: bool,
}

/// Whether a grant is still in force.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaseState {
    Held,
    Expired,
    Released,
}

impl Lease {
    /// Returns its state at a time that is no earlier than the events read so far.
    pub fn state(self, at: Micros) -> LeaseState {
        if self.is_released {
            LeaseState::Released
        } else if at < self.expires_at {
            LeaseState::Held
        } else {
            LeaseState::Expired
        }
    }
}

/// How far a client got with the account under one grant.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Access {
    /// It read this balance.
    Read(i64),
    /// The account rejected its read.
    ReadRejected,
    /// It sent a write.
    Write(Write, Fate),
}

/// A write of a new balance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Write {
    /// The read that it's based on.
    pub read: Snapshot,
    pub balance: i64,
    /// How long it has spent in the network, if that's unusually long.
    pub delay: Option<Micros>,
}

/// What has become of a write.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Fate {
    /// It has covered this share of its way.
    InFlight(f64),
    Lost,
    Accepted,
    Rejected(WriteResult),
}

/// An access, and the token that came with it.
#[derive(Clone, Copy, Debug)]
pub struct Attempt {
    pub token: u32,
    pub access: Access,
}

impl Attempt {
    /// Returns whether the account turned it away.
    pub const fn is_rejected(self) -> bool {
        matches!(self.access, Access::ReadRejected | Access::Write(_, Fate::Rejected(_)))
    }

    /// Returns the write, if the account accepted it.
    pub const fn accepted_write(self) -> Option<Write> {
        match self.access {
            Access::Write(write, Fate::Accepted) => Some(write),
            _ => None,
        }
    }
}

/// A client and what it has done so far.
#[derive(Clone, Debug, Default)]
pub struct Depositor {
    pub id: NodeId,
    pub lease: Option<Lease>,
    /// The Redis instances that granted its latest lock, as a bitset.
    pub instances: u8,
    /// The start and the end of its latest pause. Either can be in the future.
    pub pause: Option<[Micros; 2]>,
    /// Whether it has asked for the lock, and hasn't gotten it yet.
    pub is_waiting: bool,
    /// Whether it checked that its lock was valid before it wrote.
    pub checked_lock: bool,
    /// Its first attempt that was rejected, once it has made another.
    pub rejected: Option<Attempt>,
    pub latest: Option<Attempt>,
}

impl Depositor {
    /// Returns its write that the account accepted.
    pub fn deposit(&self) -> Option<Write> {
        self.latest?.accepted_write()
    }

    /// Returns its first attempt that the account rejected.
    pub fn rejection(&self) -> Option<Attempt> {
        self.rejected.or(self.latest.filter(|attempt| attempt.is_rejected()))
    }

    fn acquire(&mut self, token: u32, at: Micros, validity: Micros) {
        if self.deposit().is_some() {
            return;
        }
        self.is_waiting = false;

        let expires_at = at.plus(validity);
        self.lease = Some(Lease { token, expires_at, is_released: false });
    }

    fn release(&mut self, token: u32, at: Micros) {
        if let Some(lease) = self.lease.as_mut().filter(|lease| lease.token == token) {
            lease.is_released = lease.state(at) != LeaseState::Expired;
        }
    }

    /// Records the configured pause, which follows one ordinary step.
    fn plan_pause(&mut self, length: Option<Micros>, at: Micros) {
        let start = at.plus(C1_STEP_TIME);
        self.pause = length.map(|length| [start, start.plus(length)]).or(self.pause);
    }

    fn attempt(&mut self, attempt: Attempt) {
        if self.deposit().is_some() && attempt.accepted_write().is_none() {
            return;
        }
        if self.latest.is_some_and(|latest| latest.token != attempt.token) {
            self.rejected = self.rejection();
        }
        self.latest = Some(attempt);
    }
}

/// The two deposits at one time.
pub struct Moment {
    pub at: Micros,
    pub world: Cluster<Fencing>,
    pub clients: [Depositor; 2],
    /// The client whose write the account accepted last.
    pub last_writer: Option<NodeId>,
    /// The number of reads and writes that the account has rejected.
    pub rejections: usize,
}

impl Moment {
    /// Reads the run up to `at`.
    pub fn new(history: &History<Cluster<Fencing>>, at: Micros) -> Self {
        let at = at.min(history.end());
        let mut moment = Self {
            at,
            world: history.world_at(at),
            clients: [C1, C2].map(|id| Depositor { id, ..Depositor::default() }),
            last_writer: None,
            rejections: 0,
        };

        for entry in history.entries().iter().take(history.count_until(at)) {
            moment.record_lock(&entry.event, entry.at);
            if let Some((client, attempt)) = moment.finished_attempt(&entry.event, entry.at) {
                moment.record_attempt(client, attempt);
            }
        }
        moment.record_writes_in_flight();
        moment
    }

    /// Returns the run's parameters.
    pub fn params(&self) -> &Params {
        self.world.protocol().params()
    }

    /// Returns the account that the scene shows.
    pub fn account(&self) -> Option<&Account> {
        report::accounts(&self.world)?.get(self.params().shown_account as usize)
    }

    /// Returns the deposits that the account accepted and then lost, in euros.
    pub fn lost(&self) -> i64 {
        self.account().map_or(0, |account| account.expected_balance() - account.balance)
    }

    /// Returns the state of a client's latest grant.
    pub fn lease_state(&self, client: &Depositor) -> Option<LeaseState> {
        client.lease.map(|lease| lease.state(self.at))
    }

    /// Returns whether a client is frozen.
    pub fn is_paused(&self, client: &Depositor) -> bool {
        client.pause.is_some_and(|[start, end]| (start..end).contains(&self.at))
    }

    /// Returns the client whose current grant a Redis instance holds a key for.
    pub fn key_owner(&self, instance: NodeId) -> Option<&Depositor> {
        let member = self.world.members().get(usize::from(instance.checked_sub(1)?))?;
        let Node::Instance(redis) = &member.state else { return None };
        // An instance deletes an expired key only when its next request arrives.
        let (value, _) = redis.key.filter(|(_, until)| member.clock.reading(self.at) < *until)?;
        self.clients.iter().find(|client| client.lease.is_some_and(|lease| lease.token == value))
    }

    fn client_mut(&mut self, node: NodeId) -> Option<&mut Depositor> {
        self.clients.iter_mut().find(|client| client.id == node)
    }

    /// Picks the shown account's entry.
    fn shown<T: Copy>(&self, values: &PerAccount<Option<T>>) -> Option<T> {
        *values.get(self.params().shown_account as usize)?
    }

    /// Records what an event means for a client's lock or pause.
    fn record_lock(&mut self, event: &Event<Fencing>, at: Micros) {
        let ttl = self.params().ttl;
        let is_redlock = self.params().redlock;
        let node = match event.note {
            Some(
                Note::LockGranted(holder, _)
                | Note::LockReleased(holder, _)
                | Note::HolderRecovered(holder, _),
            ) => holder,
            _ => event.node,
        };
        let Some(client) = self.client_mut(node) else { return };

        match (&event.kind, &mut client.pause) {
            (EventKind::Paused, pause) => *pause = Some([at, Micros::END]),
            (EventKind::Resumed(_) | EventKind::Crashed { .. }, Some([_, end])) => {
                *end = at.min(*end);
            }
            _ => {}
        }

        match event.note {
            Some(Note::LockRequested | Note::RedlockRequested(_)) => {
                client.is_waiting = client.deposit().is_none();
            }
            Some(Note::LockGranted(_, token)) => client.acquire(token, at, ttl),
            Some(Note::HolderRecovered(_, token)) => {
                if let Some(lease) = client.lease.as_mut().filter(|lease| lease.token == token) {
                    lease.expires_at = at.plus(ttl);
                }
            }
            Some(Note::RedlockAcquired { value, grants, validity, pause }) => {
                client.instances = grants;
                client.acquire(value, at, Micros::from_signed(validity));
                client.plan_pause(pause, at);
            }
            Some(Note::LockAcquired(_, pause) | Note::ReadCompleted(_, pause)) => {
                client.plan_pause(pause, at);
            }
            Some(Note::WriteSent { validity, .. }) => client.checked_lock = validity.is_some(),
            Some(Note::LockReleased(_, token)) => client.release(token, at),
            Some(Note::UnlockSent(token, _)) if is_redlock => client.release(token, at),
            _ => {}
        }
    }

    /// Returns the sender and the result of a read or a write, if the event is its end.
    fn finished_attempt(&self, event: &Event<Fencing>, at: Micros) -> Option<(NodeId, Attempt)> {
        let (EventKind::Received(envelope) | EventKind::Lost(envelope, _)) = &event.kind else {
            return None;
        };
        let trip = at.minus(envelope.sent);

        let attempt = match (&envelope.message, &event.note) {
            (_, Some(Note::ReadServed(token, snapshots, _))) => {
                let read = self.shown(snapshots);
                let access = read.map_or(Access::ReadRejected, |read| Access::Read(read.balance));
                Attempt { token: *token, access }
            }
            (message, Some(Note::WriteProcessed(_, results))) => {
                let fate = match self.shown(results)? {
                    WriteResult::Accepted(_) => Fate::Accepted,
                    WriteResult::Duplicate(_) => return None,
                    rejection => Fate::Rejected(rejection),
                };
                self.write(message, trip, fate)?
            }
            (message, _) => self.write(message, trip, Fate::Lost)?,
        };
        Some((envelope.from, attempt))
    }

    fn record_attempt(&mut self, sender: NodeId, attempt: Attempt) {
        self.rejections += usize::from(attempt.is_rejected());
        if attempt.accepted_write().is_some() {
            self.last_writer = Some(sender);
        }
        if let Some(client) = self.client_mut(sender) {
            client.attempt(attempt);
        }
    }

    fn record_writes_in_flight(&mut self) {
        let writes = self.world.in_flight().filter_map(|(arrives_at, envelope)| {
            let fate = Fate::InFlight(self.at.progress(envelope.sent, arrives_at));
            let write = self.write(&envelope.message, self.at.minus(envelope.sent), fate)?;
            Some((envelope.from, write))
        });

        for (sender, attempt) in writes.collect::<Vec<_>>() {
            self.record_attempt(sender, attempt);
        }
    }

    /// Returns a message as an attempt, if it's a write to the shown account.
    fn write(&self, message: &Message, trip: Micros, fate: Fate) -> Option<Attempt> {
        let Message::Write(token, amount, reads) = message else { return None };
        let read = self.shown(reads)?;
        let delay = (trip >= NOTABLE_DELAY).then_some(trip);
        let write = Write { read, balance: read.balance.saturating_add(*amount), delay };
        Some(Attempt { token: *token, access: Access::Write(write, fate) })
    }
}
