//! Operations as observed by clients, and histories of them.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::time::Micros;

/// The maximum number of operations in a history.
pub const MAX_OPERATIONS: usize = 100_000;

/// One operation on a shared object, from its call to its return.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Operation<I, O> {
    /// The client. It has at most one operation in progress, not counting those it has abandoned.
    pub process: u32,
    /// The key of the object, if there are several objects.
    pub key: Option<String>,
    /// The time of the call.
    pub call: Micros,
    /// The requested operation.
    pub input: I,
    /// The response, or `None` if there never was one. A pending operation may have taken effect at
    /// any time after its call, or not at all.
    pub returned: Option<OperationResult<O>>,
}

/// The response to an operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct OperationResult<O> {
    /// The time of the response, which is not before the call.
    pub at: Micros,
    /// The operation's output.
    pub output: O,
}

/// A list of up to [`MAX_OPERATIONS`] operations sorted by call time, in which each process runs
/// one operation at a time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct History<I, O> {
    operations: Vec<Operation<I, O>>,
}

impl<I, O> History<I, O> {
    /// Creates a history from operations in any order.
    ///
    /// # Errors
    /// Fails if there are too many operations, if one returns before its call, or if a process
    /// makes a call before or in the same microsecond as its previous operation returns.
    pub fn new(mut operations: Vec<Operation<I, O>>) -> Result<Self, HistoryError> {
        if operations.len() > MAX_OPERATIONS {
            return Err(HistoryError::TooManyOperations(operations.len()));
        }

        operations.sort_by_key(|operation| operation.call);
        let mut busy_until: BTreeMap<u32, Micros> = BTreeMap::new();
        for Operation { process, call, returned, .. } in &operations {
            if busy_until.get(process).is_some_and(|until| call <= until) {
                return Err(HistoryError::Overlap(*process, *call));
            }

            // A process may abandon a pending operation at any time after the call.
            let end = returned.as_ref().map_or(*call, |returned| returned.at);
            if end < *call {
                return Err(HistoryError::ReturnBeforeCall(*process, *call));
            }
            busy_until.insert(*process, end);
        }

        Ok(Self { operations })
    }

    /// Returns the operations in call order. Verdicts refer to indices in this slice.
    pub fn operations(&self) -> &[Operation<I, O>] {
        &self.operations
    }

    /// Keeps only the operations that satisfy `keep`, visiting them in call order.
    pub fn retain(&mut self, keep: impl FnMut(&Operation<I, O>) -> bool) {
        self.operations.retain(keep);
    }

    /// Returns all calls and returns in time order. Within a microsecond, calls come first: the
    /// true order is unknown, so operations that touch count as overlapping.
    pub fn events(&self) -> Vec<HistoryEvent> {
        let mut events = Vec::new();
        for (index, operation) in self.operations.iter().enumerate() {
            events.push((operation.call, HistoryEvent::Call(index)));
            if let Some(returned) = &operation.returned {
                events.push((returned.at, HistoryEvent::Return(index)));
            }
        }

        events.sort_unstable();
        events.into_iter().map(|(_, event)| event).collect()
    }
}

/// A call or a return, with the operation's index in its history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum HistoryEvent {
    /// A client invokes the operation.
    Call(usize),
    /// The operation returns.
    Return(usize),
}

/// The reason that a list of operations is not a valid history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HistoryError {
    /// The number of operations exceeds [`MAX_OPERATIONS`].
    #[error(
        "too many operations ({0}); the limit is {limit}, so check a smaller part of the history",
        limit = MAX_OPERATIONS
    )]
    TooManyOperations(usize),
    /// The operation that this process called at this time returns before its call.
    #[error(
        "the operation that process {0} invokes at {1} returns before it is invoked; a response \
         cannot precede its invocation"
    )]
    ReturnBeforeCall(u32, Micros),
    /// This process makes a call at this time, before its previous operation has returned.
    #[error(
        "process {0} invokes an operation at {1} before its previous one has returned; assign \
         concurrent operations to different processes"
    )]
    Overlap(u32, Micros),
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds an operation with no input or output.
    fn operation(process: u32, call: u64, returned: Option<u64>) -> Operation<(), ()> {
        Operation {
            process,
            key: None,
            call: Micros(call),
            input: (),
            returned: returned.map(|at| OperationResult { at: Micros(at), output: () }),
        }
    }

    fn check(operations: Vec<Operation<(), ()>>, expected: Option<HistoryError>) {
        assert_eq!(History::new(operations).err(), expected);
    }

    #[test]
    fn sorts_operations_by_call_time() {
        let history =
            History::new(vec![operation(1, 5, Some(6)), operation(2, 3, Some(9))]).unwrap();
        let calls: Vec<u64> =
            history.operations().iter().map(|operation| operation.call.0).collect();
        assert_eq!(calls, [3, 5]);
    }

    #[test]
    fn rejects_overlap_within_process() {
        check(
            vec![operation(1, 0, Some(5)), operation(1, 5, Some(6))],
            Some(HistoryError::Overlap(1, Micros(5))),
        );
        check(vec![operation(1, 0, Some(5)), operation(2, 3, Some(6))], None);
    }

    #[test]
    fn process_may_abandon_pending_operation() {
        check(vec![operation(1, 0, None), operation(1, 5, Some(6))], None);
    }

    #[test]
    fn rejects_return_before_call() {
        check(vec![operation(4, 7, Some(6))], Some(HistoryError::ReturnBeforeCall(4, Micros(7))));
    }

    #[test]
    fn enforces_operation_limit() {
        let call = |process| operation(process, 0, None);
        check((0..100_000).map(call).collect(), None);
        check((0..100_001).map(call).collect(), Some(HistoryError::TooManyOperations(100_001)));
    }
}
