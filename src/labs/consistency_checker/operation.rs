//! The user-configured operations, and a bit set over them.

use super::params::{CLIENTS, END_MS, OperationKind, SLOTS, STEP_MS};
use hb_sim::{Config, MS};

/// A read or write as observed by its client. Writes to an object have unique values, so a read's
/// result identifies the write it observed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation {
    /// The slot index, from 0 to 7. Slots 0 and 1 are Ann's, 2 and 3 are Ben's, and so on.
    pub slot: usize,
    /// Whether the operation is a write.
    pub is_write: bool,
    /// The object: 0 for `x`, 1 for `y`.
    pub object: usize,
    /// The value written or read. Both objects start at 0.
    pub value: i64,
    /// The invocation time, in milliseconds.
    pub start: i64,
    /// The response time, in milliseconds.
    pub end: i64,
    /// The earliest invocation and latest response that fit on the client's timeline.
    pub bounds: (i64, i64),
}

impl Operation {
    /// Returns the configured operations, sorted by client and then by program order.
    pub fn from_config(config: &Config) -> Vec<Self> {
        let mut ops: Vec<Self> = Vec::new();
        for (slot, slot_params) in SLOTS.iter().enumerate() {
            let (object, read) = match config.get(slot_params.kind) {
                OperationKind::None => continue,
                OperationKind::WriteX => (0, None),
                OperationKind::WriteY => (1, None),
                OperationKind::ReadX0 => (0, Some(0)),
                OperationKind::ReadX1 => (0, Some(1)),
                OperationKind::ReadX2 => (0, Some(2)),
                OperationKind::ReadY0 => (1, Some(0)),
                OperationKind::ReadY1 => (1, Some(1)),
                OperationKind::ReadY2 => (1, Some(2)),
            };
            let is_write = read.is_none();
            let value = read.unwrap_or_else(|| 1 + max_written_value(&ops, object));
            let previous = ops.last().filter(|op| op.client() == slot / 2);
            let next_slot = SLOTS.get(slot + 1);
            let next_slot = next_slot
                .filter(|next| slot % 2 == 0 && config.get(next.kind) != OperationKind::None);
            let bounds = (
                previous.map_or(0, |op| op.end + STEP_MS),
                next_slot.map_or(END_MS, |next| {
                    END_MS - STEP_MS - config.get(next.duration).signed() / MS
                }),
            );
            let duration = config.get(slot_params.duration).signed() / MS;
            let start = (config.get(slot_params.start).signed() / MS)
                .min(bounds.1 - duration)
                .max(bounds.0);
            ops.push(Self {
                slot,
                is_write,
                object,
                value,
                start,
                end: start + duration,
                bounds,
            });
        }
        ops
    }

    /// Returns the index of the operation's client.
    pub fn client(&self) -> usize {
        self.slot / 2
    }

    /// Returns whether this is the write that `read` observed.
    pub fn is_read_by(&self, read: &Self) -> bool {
        self.is_write && !read.is_write && (self.object, self.value) == (read.object, read.value)
    }

    /// Returns whether this operation precedes `other` in program order.
    pub fn precedes_in_program_order(&self, other: &Self) -> bool {
        self.client() == other.client() && self.slot < other.slot
    }

    /// Formats the operation in the chapter's notation, as in `W(x,1)` or `R(y) = 0`.
    pub fn notation(&self) -> String {
        match self.is_write {
            true => format!("W({},{})", self.object_name(), self.value),
            false => format!("R({}) = {}", self.object_name(), self.value),
        }
    }

    /// Formats the operation with its client, as in `Ann’s W(x,1)`.
    pub fn name(&self) -> String {
        format!("{}’s {}", client_name(self.client()), self.notation())
    }

    /// Returns `x` or `y`.
    pub fn object_name(&self) -> char {
        if self.object == 0 { 'x' } else { 'y' }
    }
}

/// Returns the name of a client.
pub fn client_name(client: usize) -> &'static str {
    CLIENTS.get(client).copied().unwrap_or_default()
}

/// Returns the largest value written to `object`, or 0 if there are no writes.
pub fn max_written_value(ops: &[Operation], object: usize) -> i64 {
    let writes = ops.iter().filter(|op| op.is_write && op.object == object);
    writes.map(|op| op.value).max().unwrap_or(0)
}

/// A bit set of up to eight operation indices.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OpSet(pub u8);

impl OpSet {
    /// Returns the set of operations that satisfy `predicate`.
    pub fn matching(ops: &[Operation], predicate: impl Fn(&Operation) -> bool) -> Self {
        let selected = ops.iter().enumerate().filter(|(_, op)| predicate(op));
        selected.fold(Self(0), |set, (index, _)| set.with(index))
    }

    /// Returns whether the set contains `index`.
    pub fn contains(self, index: usize) -> bool {
        self.0 >> index & 1 == 1
    }

    /// Returns the set with `index` added.
    #[must_use]
    pub fn with(self, index: usize) -> Self {
        Self(self.0 | 1 << index)
    }

    /// Returns the indices in ascending order.
    pub fn indices(self) -> impl Iterator<Item = usize> + Clone {
        (0..SLOTS.len()).filter(move |index| self.contains(*index))
    }

    /// Returns the set plus the writes that its reads observed. Only such sets can be checked: a
    /// read without its write would be rejected through no fault of the store.
    #[must_use]
    pub fn with_sources(self, ops: &[Operation]) -> Self {
        let sources = Self::matching(ops, |op| {
            self.indices().any(|read| op.is_read_by(&ops[read]))
        });
        Self(self.0 | sources.0)
    }
}
