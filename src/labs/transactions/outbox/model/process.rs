//! Processes that run code line by line and can be configured to crash after a line.

use super::events::{Ctx, Outbox};
use super::node::{
    BROKER, DATABASE, Message, NO_ORDER, Node, ORDERS, OrderId, Process, RELAY, Timer, backoff,
};
use super::note::{LineResult, Note};
use super::program::LineKind;
use hb_sim::Micros;
use hb_sim::protocol::faults;

/// How long a line waits for a response before its first retry.
const INITIAL_TIMEOUT: Micros = Micros::from_millis(50);
/// How long the relay sleeps when there is nothing to send, unless the database wakes it.
const POLL_INTERVAL: Micros = Micros::from_secs(1);
/// The delay between the end of one order and the arrival of the next.
const ORDER_INTERVAL: Micros = Micros::from_millis(20);

impl Outbox {
    /// Returns the kind of the process's current line.
    fn line_kind(&self, process: &Process, ctx: Ctx<'_, '_>) -> Option<LineKind> {
        let line = self.params.line(ctx.me(), process.line()?);
        line.map(|line| line.kind)
    }

    /// Starts a line, which either takes a fixed time or sends a request.
    pub(super) fn start_line(&self, node: &mut Node, line: u8, ctx: Ctx<'_, '_>) {
        let position = log_position(node);
        let Some(process) = node.process_mut() else {
            return;
        };

        process.go_to(line);
        match self.line_kind(process, ctx).and_then(LineKind::duration) {
            Some(time) => ctx.set_timer(Timer::Line, time),
            None => self.send_request(process, position, ctx),
        }

        if let Node::Orders { process, writes, .. } = node {
            writes.extend(match self.line_kind(process, ctx) {
                Some(LineKind::Commit) => Some(Message::Commit(process.order)),
                Some(LineKind::Send) => Some(Message::Publish(process.order)),
                _ => None,
            });
        }
    }

    /// Sends the request that the current line waits on and starts its timeout.
    fn send_request(&self, process: &Process, position: Option<u8>, ctx: Ctx<'_, '_>) {
        let order = process.order;
        match self.line_kind(process, ctx) {
            Some(LineKind::Commit) => ctx.send(DATABASE, Message::Commit(order)),
            // Only the relay fetches, and it always has a position.
            Some(LineKind::FetchNext) => {
                if let Some(position) = position {
                    ctx.send(DATABASE, Message::Next(position));
                }
            }
            Some(LineKind::MarkSent) => ctx.send(DATABASE, Message::Mark(order)),
            Some(LineKind::Publish) => ctx.send(BROKER, Message::Publish(order)),
            // The previous line made the first attempt, so only retries are sent here.
            Some(LineKind::Confirm) if process.attempt > 0 => {
                ctx.send(BROKER, Message::Publish(order));
            }
            _ => {}
        }

        let attempt = process.attempt;
        ctx.set_timer(Timer::Timeout(attempt), backoff(INITIAL_TIMEOUT, attempt));
    }

    /// Retries a request that timed out.
    pub(super) fn retry_request(&self, node: &mut Node, ctx: Ctx<'_, '_>) -> Note {
        let position = log_position(node);
        let Some(process) = node.process_mut() else {
            return Note::Ignored;
        };

        process.attempt = Timer::next_attempt(process.attempt);
        self.send_request(process, position, ctx);
        self.retry_note(process, ctx)
    }

    /// Describes a retry in terms of the displayed code. Waiting again would not help, so a missing
    /// confirmation resends the message. A commit with no response means the connection is lost,
    /// and its transaction with it.
    fn retry_note(&self, process: &Process, ctx: Ctx<'_, '_>) -> Note {
        let me = ctx.me();
        let Some(line) = process.line() else {
            return Note::Ignored;
        };

        match self.line_kind(process, ctx) {
            Some(LineKind::Commit) => Note::CommitTimedOut(me, line, process.order),
            Some(LineKind::Confirm) if process.attempt > 0 => Note::Retried(me, line - 1),
            _ => Note::Retried(me, line),
        }
    }

    /// Handles a response, which completes the line that is waiting for it.
    pub(super) fn on_response(
        &self,
        node: &mut Node,
        expected: &[LineKind],
        order: OrderId,
        ctx: Ctx<'_, '_>,
    ) -> Note {
        // The crash waits behind events that are already due, such as a second copy of a response.
        let Some(process) = node.process_mut().filter(|process| !process.is_crashing()) else {
            return Note::Ignored;
        };

        // A fetch learns its order from the response. Any other line already has one.
        let kind = self.line_kind(process, ctx);
        let is_fetch = kind == Some(LineKind::FetchNext);
        let is_waiting = kind.is_some_and(|kind| expected.contains(&kind));
        let is_for_process = is_fetch || order == process.order;
        if !is_waiting || !is_for_process {
            return Note::Ignored;
        }
        ctx.cancel_timer(Timer::Timeout(process.attempt));

        if is_fetch && order == NO_ORDER {
            process.reset();
            ctx.set_timer(Timer::Poll, POLL_INTERVAL);
            return Note::NothingToSend;
        }

        process.order = order;
        self.finish_line(node, ctx)
    }

    /// Abandons an order that the database rejected.
    pub(super) fn on_rejected(&self, node: &mut Node, order: OrderId, ctx: Ctx<'_, '_>) -> Note {
        let Some(process) = node.process_mut().filter(|process| process.order == order) else {
            return Note::Ignored;
        };

        ctx.cancel_timer(Timer::Timeout(process.attempt));
        process.reset();
        self.schedule_next_order(node, ORDER_INTERVAL, ctx);
        Note::GaveUp(order)
    }

    /// Applies the current line's effects, then starts the next line unless the process crashes
    /// here.
    pub(super) fn finish_line(&self, node: &mut Node, ctx: Ctx<'_, '_>) -> Note {
        let me = ctx.me();
        let Some(process) = node.process().cloned() else {
            return Note::Ignored;
        };
        let Some(line) = process.line() else {
            return Note::Ignored;
        };
        let result = self.apply_line(node, &process, ctx);

        if self.params.crash_line(me) == Some(line) && process.crashed_after().is_none() {
            self.crash(node, ctx);
        } else if line < self.params.last_line(me) {
            let next = self.next_line(line, result, ctx);
            self.start_line(node, next, ctx);
        } else {
            self.finish_order(node, ctx);
        }
        Note::LineFinished(me, line, process.order, result)
    }

    /// Crashes the process after its current line, and schedules its restart.
    fn crash(&self, node: &mut Node, ctx: Ctx<'_, '_>) {
        if let Some(process) = node.process_mut() {
            process.record_crash();
        }
        ctx.schedule_fault(&faults::CRASH, Micros::ZERO);
        ctx.schedule_fault(&faults::RESTART, self.params.downtime);
    }

    /// Moves on to the next order. The consumer instead waits for the broker's next delivery.
    fn finish_order(&self, node: &mut Node, ctx: Ctx<'_, '_>) {
        if let Some(process) = node.process_mut() {
            process.reset();
        }

        match ctx.me() {
            RELAY => self.start_line(node, self.params.first_line(RELAY), ctx),
            ORDERS => self.schedule_next_order(node, ORDER_INTERVAL, ctx),
            _ => {}
        }
    }

    /// Returns the next line to run, skipping those the consumer does not need.
    ///
    /// The consumer's code checks the inbox, creates the shipment, and commits, on consecutive
    /// lines. Without an inbox, it skips the check. For a duplicate, it skips the shipment.
    fn next_line(&self, line: u8, result: LineResult, ctx: Ctx<'_, '_>) -> u8 {
        let next = line + 1;
        let next_kind = self.params.line(ctx.me(), next).map(|line| line.kind);

        let skips_check = next_kind == Some(LineKind::CheckInbox) && !self.params.inbox;
        let skips_shipment = result == LineResult::InInbox(true);
        if skips_check || skips_shipment { next + 1 } else { next }
    }

    /// Applies a finished line's effects that are visible outside its transaction.
    fn apply_line(&self, node: &mut Node, process: &Process, ctx: Ctx<'_, '_>) -> LineResult {
        let order = process.order;
        match (self.line_kind(process, ctx), node) {
            (Some(LineKind::Send), _) => ctx.send(BROKER, Message::Publish(order)),
            (Some(LineKind::SavePosition | LineKind::MarkSent), Node::Relay { position, .. }) => {
                *position = position.saturating_add(1);
            }
            (Some(LineKind::CheckInbox), Node::Shipping { is_duplicate, shipments, .. }) => {
                *is_duplicate = shipments.contains_key(&order);
                return LineResult::InInbox(*is_duplicate);
            }
            (Some(LineKind::CommitLocal), Node::Shipping { is_duplicate, shipments, .. })
                if !*is_duplicate =>
            {
                let count = shipments.entry(order).or_default();
                *count = count.saturating_add(1);
                return LineResult::Shipments(*count);
            }
            (Some(LineKind::Acknowledge), Node::Shipping { offset, .. }) => {
                ctx.send(BROKER, Message::Acknowledge(*offset));
            }
            _ => {}
        }
        LineResult::Plain
    }

    /// Starts a node, or resumes it from its current state.
    pub(super) fn start_node(&self, node: &mut Node, ctx: Ctx<'_, '_>) -> Option<Note> {
        let me = ctx.me();

        // A process that kept its memory through a crash is still on a line. It runs that line
        // again from the first attempt, which is reported as a retry.
        if let Some(line) = node.process().and_then(Process::line) {
            self.start_line(node, line, ctx);
            return Some(self.retry_note(node.process()?, ctx));
        }

        match node {
            Node::Orders { received: 0, .. } => self.schedule_next_order(node, Micros::ZERO, ctx),
            Node::Orders { .. } => self.schedule_next_order(node, ORDER_INTERVAL, ctx),
            Node::Relay { .. } => {
                self.start_line(node, self.params.first_line(me), ctx);
                return Some(Note::PollStarted);
            }
            Node::Broker { .. } => return self.resume_delivery(node, ctx),
            Node::Database { .. } | Node::Shipping { .. } => {}
        }
        None
    }

    /// Schedules the next order, if any remain.
    pub(super) fn schedule_next_order(&self, node: &Node, delay: Micros, ctx: Ctx<'_, '_>) {
        if matches!(node, Node::Orders { received, .. } if *received < self.params.orders) {
            ctx.set_timer(Timer::Request, delay);
        }
    }

    /// Handles a new order.
    pub(super) fn on_order(&self, node: &mut Node, ctx: Ctx<'_, '_>) -> Note {
        let Node::Orders { process, received, .. } = node else {
            return Note::Ignored;
        };

        let order = received.saturating_add(1);
        *received = order;
        process.order = order;

        self.start_line(node, self.params.first_line(ORDERS), ctx);
        Note::OrderReceived(order)
    }

    /// Handles a message delivered by the broker.
    pub(super) fn on_delivery(
        &self,
        node: &mut Node,
        delivered_offset: u16,
        order: OrderId,
        ctx: Ctx<'_, '_>,
    ) -> Note {
        let Node::Shipping { process, offset, is_duplicate, .. } = node else {
            return Note::Ignored;
        };
        if process.is_busy() {
            return Note::ConsumerBusy;
        }

        // The first line only receives the message, so it's already finished.
        *offset = delivered_offset;
        *is_duplicate = false;
        process.order = order;
        process.go_to(self.params.first_line(ctx.me()));
        self.finish_line(node, ctx)
    }
}

/// Returns the relay's position in the database's log, or `None` for any other node.
pub(super) fn log_position(node: &Node) -> Option<u8> {
    match node {
        Node::Relay { position, .. } => Some(*position),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use crate::outbox::model::program::{CONSUMER, LineKind};

    /// `next_line` relies on this order.
    #[test]
    fn only_the_shipment_is_between_inbox_check_and_commit() {
        let kinds: Vec<_> = CONSUMER.iter().map(|line| line.kind).collect();
        let expected = [LineKind::CheckInbox, LineKind::Statement, LineKind::CommitLocal];

        assert!(kinds.windows(expected.len()).any(|window| window == expected));
    }
}
