//! A cluster's pending events: queued, held, or waiting for a paused node.

use std::mem;

use super::cluster::Scheduled;
use super::node::Member;
use super::{NodeId, Protocol};
use crate::queue::{EventClass, Queue};
use hb_theory::time::Micros;

/// All pending events in a cluster.
#[derive(Clone, Debug)]
pub(super) struct Scheduler<P: Protocol> {
    pub(super) queue: Queue<Scheduled<P>>,
    /// The suspended events, while the cluster is on hold.
    pub(super) held: Option<HeldEvents<P>>,
    /// Events waiting for paused nodes.
    pub(super) waiting: Vec<WaitingEvent<P>>,
}

/// Events suspended by a hold.
#[derive(Clone, Debug)]
pub(super) struct HeldEvents<P: Protocol> {
    /// When the hold began. Time is frozen for held events, so their times are relative to this
    /// point.
    pub(super) since: Micros,
    pub(super) events: Vec<HeldEvent<P>>,
}

/// An event that a hold has suspended.
#[derive(Clone, Debug)]
pub(super) struct HeldEvent<P: Protocol> {
    /// When it would be due if the hold had taken no time.
    pub(super) at: Micros,
    pub(super) scheduled: Scheduled<P>,
    pub(super) class: EventClass,
}

/// An event that came due while its node was paused.
#[derive(Clone, Debug)]
pub(super) struct WaitingEvent<P: Protocol> {
    pub(super) node: NodeId,
    pub(super) scheduled: Scheduled<P>,
    pub(super) class: EventClass,
}

impl<P: Protocol> Scheduler<P> {
    pub(super) fn new() -> Self {
        Self { queue: Queue::new(), held: None, waiting: Vec::new() }
    }

    /// Returns the number of queued, held, and waiting events.
    pub(super) fn count(&self) -> usize {
        let held = self.held.as_ref().map_or(0, |held| held.events.len());
        self.queue.count() + held + self.waiting.len()
    }

    /// Returns how long the current hold has lasted.
    pub(super) fn hold_duration(&self) -> Micros {
        let held = self.held.as_ref();
        held.map_or(Micros::ZERO, |held| self.queue.now().minus(held.since))
    }

    /// Schedules an event, or suspends it during a hold. Returns its scheduled time.
    #[inline]
    pub(super) fn schedule(
        &mut self,
        at: Micros,
        event: Scheduled<P>,
        class: EventClass,
    ) -> Micros {
        let held_for = self.hold_duration();
        let Some(held) = &mut self.held else {
            return self.queue.schedule_as(at, event, class);
        };

        held.events.push(HeldEvent { at: at.minus(held_for), scheduled: event, class });
        at
    }

    /// Sets a node's timer, restarting it if it is already running.
    pub(super) fn set_timer(
        &mut self,
        node: NodeId,
        member: &mut Member<P>,
        timer: P::Timer,
        at: Micros,
        class: EventClass,
    ) {
        // Fast path: most handlers just postpone the most recently set timer.
        if let Some((name, due)) = member.timers.last_mut()
            && *name == timer
            && class == EventClass::Background
            && self.held.is_none()
        {
            let moved_to = self.queue.reschedule_background(*due, at, is_timer(node, timer));
            if let Some(at) = moved_to {
                *due = at;
                return;
            }
        }

        self.cancel_timer(node, member, timer);
        let at = self.schedule(at, Scheduled::Timer(node, timer), class);
        member.timers.push((timer, at));
    }

    /// Cancels a node's timer if it is running.
    pub(super) fn cancel_timer(&mut self, node: NodeId, member: &mut Member<P>, timer: P::Timer) {
        let mut timers = member.timers.iter();
        let Some(index) = timers.position(|(name, _)| *name == timer) else {
            return;
        };
        let (_, at) = member.timers.remove(index);

        let is_target = is_timer(node, timer);
        if let Some(held) = &mut self.held {
            held.events.retain(|event| !is_target(&event.scheduled));
        } else {
            self.queue.cancel_if(at, is_target);
        }
        self.waiting.retain(|event| !is_target(&event.scheduled));
    }

    /// Removes and returns the events waiting for a node, in arrival order.
    pub(super) fn take_waiting(&mut self, node: NodeId) -> Vec<WaitingEvent<P>> {
        let (taken, others) =
            mem::take(&mut self.waiting).into_iter().partition(|event| event.node == node);
        self.waiting = others;
        taken
    }
}

/// Returns a predicate that matches the given timer on the given node.
fn is_timer<P: Protocol>(node: NodeId, timer: P::Timer) -> impl Fn(&Scheduled<P>) -> bool + Copy {
    move |event| matches!(event, Scheduled::Timer(owner, name) if *owner == node && *name == timer)
}
