//! Client logic. Each client coordinates its own operations (Dynamo 2007, section 4.5).

use std::collections::BTreeMap;

use super::Quorum;
use super::message::{Message, Note, Timer};
use super::nodes::{
    Client, Operation, PendingOperation, Phase, READER, READER_2, Response, WRITER,
};
use hb_sim::protocol::{Context, NodeId};
use hb_sim::{Micros, cast};
use hb_theory::clocks::Reading;

/// The start time of the first scripted write.
pub(super) const START: Micros = Micros::from_millis(1);

/// What started a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Origin {
    /// The run's script, which notifies the readers once the write completes.
    Script,
    /// A user action.
    User,
}

impl Quorum {
    /// Schedules the next scripted write, which fires immediately if its start time has passed.
    pub(super) fn schedule_next_write(&self, client: &Client, ctx: &mut Context<'_, Self>) {
        let params = &self.params;
        if ctx.me() != WRITER || client.scripted_writes >= params.writes {
            return;
        }

        let offset = params.write_interval.signed().saturating_mul(client.scripted_writes.into());
        let at = Reading::perfect(START).plus(offset);
        ctx.set_timer(Timer::Script, Micros::from_signed(at.since(ctx.now())));
    }

    /// Starts a write of the next version.
    pub(super) fn write(&self, client: &mut Client, origin: Origin, ctx: &mut Context<'_, Self>) {
        client.version = client.version.saturating_add(1);
        let version = client.version;
        let abandoned = begin_operation(client, Some(version), ctx);
        client.pending = Some(PendingOperation {
            phase: Phase::Acks(version),
            is_scripted: origin == Origin::Script,
            responses: Vec::new(),
        });

        let op = client.op();
        for (_, node) in self.replicas() {
            ctx.send(node, Message::Write { op, version });
        }
        self.start_timers(ctx);
        ctx.note(Note::WriteStarted(version, abandoned));
    }

    /// Starts a read.
    pub(super) fn read(&self, client: &mut Client, ctx: &mut Context<'_, Self>) {
        let abandoned = begin_operation(client, None, ctx);
        client.pending = Some(PendingOperation {
            phase: Phase::Responses,
            is_scripted: false,
            responses: Vec::new(),
        });

        let op = client.op();
        for (_, node) in self.replicas() {
            ctx.send(node, Message::Read { op });
        }
        self.start_timers(ctx);
        ctx.note(Note::ReadStarted(abandoned));
    }

    /// Starts the fallback and operation timers, if they are enabled.
    fn start_timers(&self, ctx: &mut Context<'_, Self>) {
        if self.params.sloppy {
            ctx.set_timer(Timer::Fallback, self.params.fallback_timeout);
        }
        if let Some(timeout) = self.params.timeout {
            ctx.set_timer(Timer::Timeout, timeout);
        }
    }

    /// Routes a message that a client received to its handler.
    pub(super) fn on_client_message(
        &self,
        client: &mut Client,
        from: NodeId,
        message: Message,
        ctx: &mut Context<'_, Self>,
    ) {
        match message {
            Message::WriteCompleted { .. } => self.read(client, ctx),
            Message::Ack { op, replica } => self.on_ack(client, op, replica, from, ctx),
            Message::ReadResponse { op, replica, version } => {
                let response = Response { replica, version, from };
                self.on_read_response(client, op, response, ctx);
            }
            Message::WriteBackAck { op, replica } => {
                self.on_write_back_ack(client, op, replica, ctx);
            }
            // The other messages are sent only to replicas and spares.
            _ => ctx.note(Note::Late),
        }
    }

    /// Counts an ack, and completes the write once it has W of them.
    fn on_ack(
        &self,
        client: &mut Client,
        op: u32,
        replica: u8,
        from: NodeId,
        ctx: &mut Context<'_, Self>,
    ) {
        let current_op = client.op();
        let Some(PendingOperation { phase: Phase::Acks(version), is_scripted, responses }) =
            client.pending.as_mut().filter(|_| op == current_op)
        else {
            return ctx.note(Note::Late);
        };
        let version = *version;
        let is_scripted = *is_scripted;

        record_response(responses, Response { replica, version, from });
        if responses.len() < usize::from(self.params.w) {
            let count = cast::<u8>(responses.len());
            return ctx.note(Note::AckCounted(count));
        }

        finish_operation(client, version, ctx);
        if is_scripted {
            for reader in [READER, READER_2].into_iter().take(usize::from(self.params.readers)) {
                ctx.send(reader, Message::WriteCompleted { version });
            }
        }
        ctx.note(Note::Written(version));
    }

    /// Counts a read response toward the read quorum, or toward the write-back that follows it.
    fn on_read_response(
        &self,
        client: &mut Client,
        op: u32,
        response: Response,
        ctx: &mut Context<'_, Self>,
    ) {
        let current_op = client.op();
        let params = &self.params;
        match client.pending.as_mut().filter(|_| op == current_op) {
            Some(PendingOperation { phase: Phase::Responses, responses, .. }) => {
                record_response(responses, response);
                if responses.len() < usize::from(params.r) {
                    let count = cast::<u8>(responses.len());
                    return ctx.note(Note::ResponseCounted(count));
                }
                self.complete_read(client, ctx);
            }
            Some(PendingOperation { phase: Phase::WriteBack(version, up_to_date), .. }) => {
                // As in `record_response`, a spare counts for only one replica.
                let is_counted = up_to_date.values().any(|node| *node == response.from);
                if response.version >= *version && !is_counted {
                    up_to_date.entry(response.replica).or_insert(response.from);
                }
                self.try_complete_write_back(client, ctx);
            }
            _ => self.on_late_response(client, op, response, ctx),
        }
    }

    /// Handles a read that has R responses: returns the newest version, or starts writing it back.
    fn complete_read(&self, client: &mut Client, ctx: &mut Context<'_, Self>) {
        let op = client.op();
        let Some(pending) = client.pending.as_mut() else {
            return;
        };

        // Version 0 means that there is no value. R is at least 1, so there is always a response.
        let newest = pending.responses.iter().map(|response| response.version).max().unwrap_or(0);
        let (up_to_date, stale): (Vec<Response>, Vec<Response>) =
            pending.responses.iter().copied().partition(|response| response.version >= newest);

        // With write-back, a read returns a version only once W replicas have it, so that no later
        // read quorum that overlaps them can miss it.
        if self.params.write_back && newest > 0 {
            let up_to_date: BTreeMap<u8, NodeId> =
                up_to_date.into_iter().map(|response| (response.replica, response.from)).collect();
            if up_to_date.len() < usize::from(self.params.w) {
                for (replica, node) in self.replicas() {
                    if !up_to_date.contains_key(&replica) {
                        ctx.send(node, Message::WriteBack { op, version: newest });
                    }
                }

                let count = cast::<u8>(up_to_date.len());
                pending.phase = Phase::WriteBack(newest, up_to_date);
                return ctx.note(Note::WriteBackStarted(newest, count));
            }
        }

        let mut repaired = 0;
        if self.params.read_repair {
            for response in stale.iter().filter(|response| !self.is_spare(response.from)) {
                ctx.send(response.from, Message::Repair { version: newest });
                repaired += 1;
            }
        }

        finish_operation(client, newest, ctx);
        ctx.note(Note::ReadCompleted(newest, repaired));
    }

    /// Records that a replica has the version being written back.
    fn on_write_back_ack(
        &self,
        client: &mut Client,
        op: u32,
        replica: u8,
        ctx: &mut Context<'_, Self>,
    ) {
        let current_op = client.op();
        match client.pending.as_mut().filter(|_| op == current_op) {
            Some(PendingOperation { phase: Phase::WriteBack(_, up_to_date), .. }) => {
                up_to_date.entry(replica).or_insert_with(|| self.replica_node(replica));
                self.try_complete_write_back(client, ctx);
            }
            _ => ctx.note(Note::Late),
        }
    }

    /// Completes the read once W replicas have the version being written back.
    fn try_complete_write_back(&self, client: &mut Client, ctx: &mut Context<'_, Self>) {
        let Some(PendingOperation { phase: Phase::WriteBack(version, up_to_date), .. }) =
            &client.pending
        else {
            return;
        };
        if up_to_date.len() < usize::from(self.params.w) {
            let count = cast::<u8>(up_to_date.len());
            return ctx.note(Note::AckCounted(count));
        }

        let version = *version;
        finish_operation(client, version, ctx);
        ctx.note(Note::ReadCompleted(version, 0));
    }

    /// Handles a response to a completed read, which can still trigger read repair.
    fn on_late_response(
        &self,
        client: &Client,
        op: u32,
        Response { version, from, .. }: Response,
        ctx: &mut Context<'_, Self>,
    ) {
        let index = usize::try_from(op).ok().and_then(|index| index.checked_sub(1));
        let returned = index
            .and_then(|index| client.log.get(index))
            .filter(|operation| !operation.is_write && operation.returned_at.is_some())
            .map(|operation| operation.version);

        let note = match returned {
            None => Note::Late,
            Some(returned) if version > returned => Note::LateAndNewer(version),
            Some(returned) => {
                let needs_repair = self.params.read_repair
                    && version < returned
                    && self.replica_number(from).is_some();
                if needs_repair {
                    ctx.send(from, Message::Repair { version: returned });
                }
                Note::LateAndOlder(version, needs_repair)
            }
        };
        ctx.note(note);
    }

    /// Sends the request to spares in place of the replicas that have not responded in time.
    pub(super) fn on_fallback_timeout(&self, client: &Client, ctx: &mut Context<'_, Self>) {
        let op = client.op();
        let Some(pending) = &client.pending else {
            return ctx.note(Note::AllResponded);
        };

        let has_responded =
            |replica: u8| pending.responses.iter().any(|response| response.replica == replica);
        let missing: Vec<u8> = self
            .replicas()
            .map(|(replica, _)| replica)
            .filter(|replica| !has_responded(*replica))
            .collect();

        let spares: Vec<NodeId> = self.spares().collect();
        let fallback_request = |replica: u8| match pending.phase {
            Phase::Acks(version) => Some(Message::Hint { op, replica, version }),
            Phase::Responses => Some(Message::FallbackRead { op, replica }),
            Phase::WriteBack(..) => None,
        };

        // A spare may hold hints for several replicas, but it counts toward a quorum only once.
        for (replica, spare) in missing.iter().zip(spares.iter().cycle()) {
            if let Some(message) = fallback_request(*replica) {
                ctx.send(*spare, message);
            }
        }

        ctx.note(if missing.is_empty() { Note::AllResponded } else { Note::FellBack(missing) });
    }

    /// Gives up on the pending operation, and logs the responses that it had.
    pub(super) fn on_timeout(&self, client: &mut Client, ctx: &mut Context<'_, Self>) {
        let Some(pending) = client.pending.take() else {
            return;
        };
        ctx.cancel_timer(Timer::Fallback);

        let is_write = matches!(pending.phase, Phase::Acks(_));
        ctx.note(Note::TimedOut(is_write));
        if let Some(operation) = client.log.last_mut() {
            operation.timed_out = true;
            operation.quorum = pending.responses;
        }
    }
}

/// Records a response, unless its replica or its sender is already counted. A quorum consists of
/// distinct nodes, and one spare can respond for several replicas.
fn record_response(responses: &mut Vec<Response>, response: Response) {
    let is_counted = responses
        .iter()
        .any(|counted| counted.replica == response.replica || counted.from == response.from);
    if !is_counted {
        responses.push(response);
    }
}

/// Appends an operation to the client's log: a write of the version `written`, or else a read.
/// Returns `true` if this abandons a pending operation.
fn begin_operation(
    client: &mut Client,
    written: Option<u32>,
    ctx: &mut Context<'_, Quorum>,
) -> bool {
    let abandoned = client.pending.take().is_some();
    ctx.cancel_timer(Timer::Fallback);
    ctx.cancel_timer(Timer::Timeout);

    client.log.push(Operation {
        is_write: written.is_some(),
        // A read gets its version when it completes.
        version: written.unwrap_or(0),
        invoked_at: ctx.now(),
        returned_at: None,
        timed_out: false,
        quorum: Vec::new(),
    });
    abandoned
}

/// Completes the pending operation with the version that was written or read.
fn finish_operation(client: &mut Client, version: u32, ctx: &mut Context<'_, Quorum>) {
    ctx.cancel_timer(Timer::Fallback);
    ctx.cancel_timer(Timer::Timeout);

    let pending = client.pending.take();
    if let (Some(pending), Some(operation)) = (pending, client.log.last_mut()) {
        operation.version = version;
        operation.returned_at = Some(ctx.now());
        operation.quorum = pending.responses;
    }
}
