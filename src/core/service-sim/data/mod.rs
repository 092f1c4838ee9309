//! Versioned values, the operations on them, and the audit of what requests did with them.

mod anomalies;
mod auditor;
mod lineage;
mod staleness;

use std::num::NonZeroU32;

use hb_theory::hashing::splitmix;

pub(crate) use self::{auditor::Auditor, lineage::Lineage};
use crate::{
    ComponentId, Failure,
    engine::{Context, Request, Response},
    key_map::RecentMap,
    limits,
};

/// A table of a database. It's small because every request and response has room for one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct TableId {
    store: u8,
    /// The main table is 0.
    pub index: u8,
}

impl TableId {
    /// Identifies a table. Both numbers fit, given [`limits::COMPONENTS`] and [`limits::TABLES`].
    pub fn new(store: ComponentId, index: usize) -> Self {
        let store = u8::try_from(store.0).unwrap_or(u8::MAX);
        let index = u8::try_from(index).unwrap_or(u8::MAX);
        Self { store, index }
    }

    pub fn store(self) -> ComponentId {
        ComponentId(self.store.into())
    }

    /// Returns a hash that identifies one of this table's rows among all tables.
    pub fn row(self, key: u64) -> u64 {
        pair(key, u16::from_le_bytes([self.store, self.index]).into())
    }
}

/// Hashes two numbers into one.
pub(crate) fn pair(first: u64, second: u64) -> u64 {
    splitmix::nth(splitmix::mix(first), second)
}

/// One version of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Record {
    pub table: TableId,
    pub value: u32,
    /// Increases with every write in the run, so it's never reused after a failover.
    pub version: u32,
    /// A digest of the idempotency key of its write, if that had one.
    owner: Option<NonZeroU32>,
}

impl Record {
    /// Returns the state of a key that was never written.
    pub fn initial(table: TableId) -> Self {
        Self { table, value: 0, version: 0, owner: None }
    }

    /// Returns whether an attempt with the request's idempotency key wrote this version.
    pub fn is_owned_by(self, request: &Request) -> bool {
        self.owner.is_some() && self.owner == owner(request)
    }
}

/// Returns a digest of a request's idempotency key, if it has one.
fn owner(request: &Request) -> Option<NonZeroU32> {
    let key = request.idempotency_key?;

    // Setting the lowest bit makes every digest nonzero.
    NonZeroU32::new((splitmix::mix(key) >> 32) as u32 | 1)
}

impl From<Record> for Response {
    fn from(record: Record) -> Self {
        Self { record: Some(record), ..Self::default() }
    }
}

/// What a request asks of a cache, a database, or a broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Operation {
    /// Returns the value.
    Read,
    /// Stores one more than the value that the caller read.
    Write,
    /// The same, but only if the version that the caller read is current.
    ConditionalWrite,
    /// Atomically adds 1.
    Increment,
    /// Stores a message.
    Publish,
    /// Stores a record that a write-behind cache has already acknowledged.
    WriteBack,
    /// Subtracts what the request added. A service passes this on in place of its writes.
    Undo,
    /// Removes the key from all of a cache's instances.
    Purge,
}

impl Operation {
    /// Returns whether it adds to a value.
    pub const fn is_write(self) -> bool {
        matches!(self, Self::Write | Self::ConditionalWrite | Self::Increment)
    }
}

/// The result of a successful write.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Written {
    /// The store must save this record.
    New(Record),
    /// There is nothing to save, usually because an earlier attempt saved this record.
    Already(Record),
}

/// Executes writes, at most once for each idempotency key, row, and operation.
#[derive(Clone, Debug, Default)]
pub(crate) struct Writer {
    /// The result of each write that had an idempotency key.
    results: RecentMap<Record, { limits::HISTORY }>,
    /// How much each request has added to each row, which is what an undo subtracts.
    added: RecentMap<u32, { limits::HISTORY }>,
}

impl Writer {
    /// Works out what a request does to the `current` record.
    ///
    /// # Errors
    ///
    /// A conditional write fails with [`Failure::Conflict`] if what it read is no longer current,
    /// or with [`Failure::Exists`] if it read nothing and the key has a value.
    pub fn write(
        &mut self,
        cx: &mut Context,
        request: &Request,
        current: Record,
    ) -> Result<Written, Failure> {
        let WriteKeys { result_key, added_key } = WriteKeys::new(request, current.table);
        if let Some(&result) = result_key.and_then(|key| self.results.get(key)) {
            return Ok(Written::Already(result));
        }

        let read = request.record.filter(|read| read.table == current.table);
        let added = self.added.get(added_key).copied().unwrap_or(0);
        let value = match (request.operation, read) {
            (Operation::WriteBack, Some(saved)) if saved.version > current.version => {
                return Ok(Written::New(saved));
            }
            (Operation::ConditionalWrite, None) if current.value > 0 => {
                return Err(Failure::Exists);
            }
            (Operation::ConditionalWrite, Some(read)) if read != current => {
                return Err(Failure::Conflict);
            }
            (Operation::Write | Operation::ConditionalWrite, _) => {
                read.map_or(0, |read| read.value).saturating_add(1)
            }
            (Operation::Increment, _) => current.value.saturating_add(1),
            (Operation::Undo, _) if added > 0 => current.value.saturating_sub(added),
            _ => return Ok(Written::Already(current)),
        };

        cx.last_version = cx.last_version.saturating_add(1);
        let mut record = Record { value, version: cx.last_version, owner: None, ..current };
        if request.operation == Operation::Undo {
            self.added.remove(added_key);
        } else {
            record.owner = owner(request);
            self.added.insert(added_key, added + 1);
        }

        cx.audit(|auditor, now| auditor.write(now, request, current, record));
        if let Some(key) = result_key {
            self.results.insert(key, record);
        }
        Ok(Written::New(record))
    }

    /// Forgets a write that replaced `old` with `new`, because it was rolled back.
    pub fn forget(&mut self, request: &Request, old: Record, new: Record) {
        let WriteKeys { result_key, added_key } = WriteKeys::new(request, new.table);
        if let Some(key) = result_key {
            self.results.remove(key);
        }

        let added = self.added.remove(added_key).unwrap_or(0);
        self.added.insert(added_key, added.saturating_add(old.value).saturating_sub(new.value));
    }
}

/// Where a [`Writer`] remembers a write.
struct WriteKeys {
    /// Its key in [`Writer::results`], if it's idempotent.
    result_key: Option<u64>,
    /// Its key in [`Writer::added`].
    added_key: u64,
}

impl WriteKeys {
    fn new(request: &Request, table: TableId) -> Self {
        let row = table.row(request.key);
        let idempotency_key = request.idempotency_key.filter(|_| request.operation.is_write());
        Self {
            result_key: idempotency_key.map(|key| pair(pair(key, row), request.operation as u64)),
            added_key: pair(request.id.0, row),
        }
    }
}
