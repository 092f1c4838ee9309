//! All of the reader's progress, as records that are saved and merged one at a time.

mod answers;
pub(crate) mod limits;
mod read_log;
pub(crate) mod record;
pub(crate) mod table;

pub use answers::{Answer, Answers, Grade, Points};
pub use limits::{MAX_CODE_BYTES, MAX_DRAWING_BYTES, MAX_NOTE_LEN, MAX_TEXT_LEN};
pub use read_log::Reads;
pub use record::MAX_TIMESTAMP;
pub use table::Saved;

pub(crate) use answers::CARDS;
pub(crate) use table::{CURRENT, Table};

use std::collections::BTreeMap;
use std::fmt::{self, Write as _};
use std::hash::Hasher as _;
use std::ops::Bound;
use std::sync::Arc;

use read_log::ReadLog;
use record::Record;

/// The reader's saved progress, or a change to it (a delta). Each feature adds the methods for its
/// own tables.
#[derive(Default)]
pub struct Document {
    /// Keyed by `<table>/<ID>`.
    records: BTreeMap<String, Arc<Record>>,
    log: ReadLog,
}

impl Document {
    /// Returns the result of merging two documents.
    #[must_use]
    pub fn merged(&self, other: &Self) -> Self {
        let mut merged = self.clone();
        merged.merge(other);
        merged
    }

    /// Merges another document into this one. That costs only as much as the other has.
    pub fn merge(&mut self, other: &Self) {
        for (key, record) in other.records() {
            self.merge_record(key, record);
        }
    }

    /// Returns whether it has no records, not even deleted ones.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the number of records, including deleted ones.
    #[must_use]
    pub fn len(&self) -> usize {
        self.records().len()
    }

    /// Calls `read`, and returns which tables its result depends on.
    pub fn log_reads<T>(&self, read: impl FnOnce(&Self) -> T) -> (T, Reads) {
        let outer = self.log.replace(Reads::default());
        let result = read(self);
        (result, self.log.replace(outer))
    }

    /// Writes one record on each line. This form is quick to read back, and has no checks, so it's
    /// only for what a tab keeps or tells itself.
    #[must_use]
    pub fn to_lines(&self) -> String {
        let mut lines = String::new();
        for (key, record) in self.records() {
            let _ = writeln!(lines, "{key} {record}");
        }
        lines
    }

    /// Reads what [`Self::to_lines`] wrote.
    #[must_use]
    pub fn from_lines(lines: &str) -> Self {
        let parse = |line: &str| {
            let (key, record) = line.split_once(' ')?;
            Some(Self::of(key.to_owned(), Record::parse(record)?))
        };
        lines.split('\n').filter_map(parse).collect()
    }

    /// Iterates over the keys of its records, such as `lessons/raft`.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        self.records().map(|(key, _)| key)
    }

    /// Returns a document with only the record that has this key, if there is one.
    #[must_use]
    pub fn only(&self, key: &str) -> Self {
        let mut document = Self::default();
        if let Some(record) = self.get(key) {
            document.merge_record(key, record);
        }
        document
    }

    pub(crate) fn of(key: String, record: Record) -> Self {
        let mut document = Self::default();
        document.records.insert(key, Arc::new(record));
        document
    }

    /// Merges one record, and returns whether that changed anything.
    pub(crate) fn merge_record(&mut self, key: &str, theirs: &Arc<Record>) -> bool {
        let merged = match self.records.get(key) {
            None => Arc::clone(theirs),
            Some(ours) if ours == theirs => return false,
            Some(ours) => match answers::union(key, ours, theirs) {
                Some(union) if union == **ours => return false,
                Some(union) => Arc::new(union),
                None if theirs.supersedes(ours) => Arc::clone(theirs),
                None => return false,
            },
        };
        self.records.insert(key.to_owned(), merged);
        true
    }

    /// Returns the records that satisfy `predicate`.
    pub(crate) fn filter(&self, predicate: impl Fn(&str, &Record) -> bool) -> Self {
        let mut filtered = Self::default();
        for (key, record) in self.records().filter(|(key, record)| predicate(key, record)) {
            filtered.merge_record(key, record);
        }
        filtered
    }

    /// Returns the records of one table.
    pub(crate) fn filter_table(&self, table: &'static str) -> Self {
        let mut filtered = Self::default();
        for (id, record) in self.records_under(table, "") {
            filtered.merge_record(&child_key(table, id), record);
        }
        filtered
    }

    /// Returns a delta that writes each of `version`'s records again, so that it's the latest.
    #[must_use]
    pub fn overwrite(&self, version: &Self, now: u64) -> Self {
        let write = |(key, record): (&str, &Arc<Record>)| {
            let copy = Record::from_json(now, record.json().to_owned());
            table::succeed(self.get(key).map(Arc::as_ref), key.to_owned(), copy)
        };
        version.records().map(write).collect()
    }

    pub(crate) fn records(&self) -> impl ExactSizeIterator<Item = (&str, &Arc<Record>)> {
        self.log.add_everything();
        self.records.iter().map(|(key, record)| (key.as_str(), record))
    }

    pub(crate) fn get(&self, key: &str) -> Option<&Arc<Record>> {
        self.log.add_everything();
        self.records.get(key)
    }

    pub(crate) fn record(&self, table: &'static str, id: &str) -> Option<&Record> {
        self.log.add(table);
        self.records.get(&child_key(table, id)).map(Arc::as_ref)
    }

    /// Iterates over a table's records whose IDs start with `prefix`, by the rest of their IDs.
    pub(crate) fn records_under<'a>(
        &'a self,
        table: &'static str,
        prefix: &str,
    ) -> impl Iterator<Item = (&'a str, &'a Arc<Record>)> + use<'a> {
        self.log.add(table);
        let prefix = child_key(table, prefix);
        let from_prefix =
            self.records.range::<str, _>((Bound::Included(&*prefix), Bound::Unbounded));
        from_prefix.map_while(move |(key, record)| Some((key.strip_prefix(&prefix)?, record)))
    }
}

impl Clone for Document {
    fn clone(&self) -> Self {
        self.log.add_everything();
        Self { records: self.records.clone(), log: ReadLog::default() }
    }
}

impl PartialEq for Document {
    fn eq(&self, other: &Self) -> bool {
        self.records().eq(other.records())
    }
}

impl Eq for Document {}

impl fmt::Debug for Document {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_map().entries(self.records()).finish()
    }
}

/// Merges deltas into one.
impl FromIterator<Self> for Document {
    fn from_iter<I: IntoIterator<Item = Self>>(deltas: I) -> Self {
        let mut all = Self::default();
        for delta in deltas {
            all.merge(&delta);
        }
        all
    }
}

/// Joins the two parts of a key or an ID.
pub(crate) fn child_key(parent: &str, child: &str) -> String {
    [parent, child].join("/")
}

/// Splits a key into its table's name and its ID.
pub(crate) fn split_key(key: &str) -> (&str, &str) {
    key.split_once('/').unwrap_or((key, ""))
}

/// Returns the 64-bit FNV-1a hash of `bytes`.
pub(crate) fn hash(bytes: &[u8]) -> u64 {
    let mut hasher = fnv::FnvHasher::default();
    hasher.write(bytes);
    hasher.finish()
}
