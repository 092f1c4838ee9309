//! The write path: log shipping, acknowledgment, and failure recovery.

use std::sync::Arc;

use super::plan::{CommitLevel, Failure, INITIAL_LEADER, Node, Plan, Post, ReadRequest, Step};
use super::reads::Page;
use super::record::{Event, Outage, Stage, Write, WriteSet};
use crate::{Micros, Queue};

/// The time without a leader. Real systems take longer, but nothing here depends on the value.
const FAILOVER_DELAY: Micros = Micros::from_secs(1);
/// Events closer together than this were scheduled for the same time and spread out by the queue.
const TIE_WINDOW: Micros = Micros(100);

/// The servers and everything users have written and read.
#[derive(Clone, Debug)]
pub struct Store {
    /// The configuration and script.
    pub plan: Arc<Plan>,
    /// The initial leader's log.
    pub log: Vec<Write>,
    /// Every page served so far.
    pub pages: Vec<Page>,
    /// The failure, if one has occurred.
    pub outage: Option<Outage>,
    /// Whether the followers are partitioned from the leader.
    pub is_partitioned: bool,
    pub(super) queue: Queue<Scheduled>,
    /// The read that a follower is blocking, and the time it arrived.
    pub(super) blocked_read: Option<(ReadRequest, Micros)>,
    /// The number of leading pages whose server the load balancer has forgotten.
    pub(super) sticky_from: usize,
    /// The index of the next script step to schedule.
    next_step: usize,
    /// The time until which each worker of each follower is busy.
    busy_until: [[Micros; 2]; 2],
    /// The time at which the leader stops waiting for a follower.
    deadline: Option<Micros>,
}

/// A pending event in the store.
#[derive(Clone, Copy, Debug)]
pub enum Scheduled {
    /// A script step.
    Step(Step),
    /// A write reaches a stage on a server.
    Reach(usize, Node, Stage),
    /// A server confirms that a write has met the commit level.
    Ack(usize, Node),
    /// The leader stops waiting for confirmation of a write.
    Timeout(usize),
    /// A follower serves the read it was blocking.
    ServeRead,
    /// A server takes over as leader.
    Failover,
}

impl Store {
    /// Creates a store with the first step scheduled.
    pub(super) fn new(plan: Plan) -> Self {
        let mut store = Self {
            plan: Arc::new(plan),
            log: Vec::new(),
            pages: Vec::new(),
            outage: None,
            is_partitioned: false,
            queue: Queue::new(),
            blocked_read: None,
            sticky_from: 0,
            next_step: 0,
            busy_until: Default::default(),
            deadline: None,
        };
        store.schedule_next_step();
        store
    }

    /// Returns the leader that took over after a failure.
    pub fn new_leader(&self) -> Option<Node> {
        self.outage?.leader
    }

    /// Returns whether a server has failed and not come back.
    pub fn is_down(&self, node: Node) -> bool {
        self.outage.is_some_and(|outage| match outage.leader {
            Some(leader) => node == INITIAL_LEADER && node != leader,
            None => node == INITIAL_LEADER || outage.failure == Failure::PowerOutage,
        })
    }

    /// Returns whether the latest write can't be acknowledged until a follower confirms it.
    pub fn awaits_follower(&self) -> bool {
        let is_pending = self.log.last().is_some_and(|write| write.acked_at.is_none());
        is_pending && matches!(self.plan.level, CommitLevel::Remote(_))
    }

    /// Returns whether the leader will stop waiting for a follower at some point.
    pub fn has_deadline(&self) -> bool {
        self.deadline.is_some()
    }

    /// Returns the writes a server has, without those that a failure erased.
    pub fn surviving_writes(&self, node: Node) -> WriteSet {
        let min_stage = match self.outage.map(|outage| outage.failure) {
            Some(Failure::PowerOutage) => Stage::Disk,
            Some(_) if node == INITIAL_LEADER => Stage::Disk,
            _ => Stage::Memory,
        };
        WriteSet::matching(&self.log, &|write| {
            write.reached_at(node, min_stage).is_some() || self.was_resent(write, node)
        })
    }

    /// Returns whether a follower received a write from the leader that took over after a failure.
    pub fn was_resent(&self, write: &Write, node: Node) -> bool {
        let received_at = write.reached_at(node, Stage::Memory);
        self.outage.zip(received_at).is_some_and(|(outage, at)| at > outage.at)
    }

    /// Returns whether the current leader can't reach its followers. A partition isolates only the
    /// initial leader.
    fn is_leader_cut_off(&self) -> bool {
        self.is_partitioned && self.new_leader().is_none_or(|leader| leader == INITIAL_LEADER)
    }

    /// Returns the acknowledged writes that the new leader doesn't have.
    pub fn lost(&self) -> WriteSet {
        let acked = WriteSet::matching(&self.log, &|write| write.acked_at.is_some());
        let lost = |leader| acked.difference(self.surviving_writes(leader));
        self.new_leader().map(lost).unwrap_or_default()
    }

    /// Handles a scheduled event.
    pub(super) fn handle(&mut self, scheduled: Scheduled) -> Option<Event> {
        match scheduled {
            Scheduled::Step(step) => self.step(step),
            Scheduled::Reach(write, node, stage) => self.reach(write, node, stage),
            Scheduled::Ack(write, node) => {
                let follower = (node != INITIAL_LEADER).then_some(node);
                if follower.is_some() && self.is_partitioned {
                    return None;
                }
                self.acknowledge(write, follower)?;
                Some(Event::Acknowledged(write, self.plan.level))
            }
            Scheduled::Timeout(write) => {
                self.acknowledge(write, None)?;
                Some(Event::AckTimedOut(write))
            }
            Scheduled::ServeRead => {
                let (request, since) = self.blocked_read.take()?;
                Some(self.serve_read(request, request.routed_to, since))
            }
            Scheduled::Failover => self.fail_over(),
        }
    }

    pub(super) fn schedule_next_step(&mut self) {
        if let Some((delay, step)) = self.plan.script.get(self.next_step).copied() {
            self.next_step += 1;
            self.schedule_after(delay, Scheduled::Step(step));
        }
    }

    fn schedule_after(&mut self, delay: Micros, scheduled: Scheduled) -> Micros {
        self.queue.schedule(self.queue.now().plus(delay), scheduled)
    }

    /// Executes a step of the script. Returns `None` if the step is postponed.
    fn step(&mut self, step: Step) -> Option<Event> {
        let now = self.queue.now();
        // Simultaneous server events go first, so a read at the exact end of the lag sees the
        // write.
        let next = self.queue.next_at();
        if let Some(next) = next.filter(|next| next.minus(now) < TIE_WINDOW) {
            self.queue.schedule(next, Scheduled::Step(step));
            return None;
        }

        // A write, a read, or a failure schedules the next step only when it completes.
        let event = match step {
            Step::Post(post) => return Some(self.post(post)),
            Step::Read(request) => return Some(self.start_read(request)),
            Step::Fail(failure) => return Some(self.fail(failure)),
            Step::Backlog(entries) => self.add_backlog(entries),
            Step::Unpin => {
                self.sticky_from = self.pages.len();
                Event::Unpinned
            }
            Step::Partition => {
                self.is_partitioned = true;
                Event::Partitioned
            }
        };
        self.schedule_next_step();
        Some(event)
    }

    fn add_backlog(&mut self, entries: [u64; 2]) -> Event {
        for (follower, count) in entries.into_iter().enumerate() {
            let work = Micros(self.plan.followers[follower].apply.0 * count);
            let busy_until = &mut self.busy_until[follower][0];
            *busy_until = self.queue.now().max(*busy_until).plus(work);
        }
        Event::Backlog(entries)
    }

    fn post(&mut self, post: Post) -> Event {
        let index = self.log.len();
        let now = self.queue.now();
        self.log.push(Write {
            post,
            sent_at: now,
            prior_writes: self.written_by(post.author.name, post.topic),
            prior_reads: self.seen_by(post.author.name, post.topic),
            acked_at: None,
            acked_by: None,
            reached_at: [[Some(now), None, None], [None; 3], [None; 3]],
        });

        if self.plan.level == CommitLevel::Off {
            self.schedule_after(Micros::ZERO, Scheduled::Ack(index, INITIAL_LEADER));
        }
        self.schedule_after(self.plan.flush, Scheduled::Reach(index, INITIAL_LEADER, Stage::Disk));
        if let Some(timeout) = self.plan.timeout {
            self.deadline = Some(self.schedule_after(timeout, Scheduled::Timeout(index)));
        }
        Event::Posted(index)
    }

    /// Records that a write has reached a stage on a server, and schedules what follows.
    fn reach(&mut self, write: usize, node: Node, stage: Stage) -> Option<Event> {
        if self.is_leader_cut_off() && stage == Stage::Memory {
            return None;
        }

        let entry = self.log.get_mut(write)?;
        entry.reached_at[node][stage as usize] = Some(self.queue.now());
        let worker = usize::from(self.plan.parallel_apply && entry.post.second_worker);
        match node {
            INITIAL_LEADER => self.ship(write),
            _ => self.advance_follower(write, node, stage, worker),
        }

        // Labs with instant flushes aren't about durability, so report only the apply stage.
        let should_report = stage == Stage::Applied || self.plan.flush > Micros::ZERO;
        should_report.then_some(Event::Reached(write, node, stage))
    }

    /// Ships a write to the followers. As in PostgreSQL, only flushed entries are shipped.
    fn ship(&mut self, write: usize) {
        if self.plan.level == CommitLevel::Local {
            self.schedule_after(Micros::ZERO, Scheduled::Ack(write, INITIAL_LEADER));
        }
        for (node, delays) in (1..).zip(self.plan.followers) {
            self.schedule_after(delays.ship, Scheduled::Reach(write, node, Stage::Memory));
        }
    }

    fn advance_follower(&mut self, write: usize, node: Node, stage: Stage, worker: usize) {
        let delays = self.plan.followers[node - 1];
        if self.plan.level == CommitLevel::Remote(stage) {
            self.schedule_after(delays.ship, Scheduled::Ack(write, node));
        }

        match stage {
            Stage::Memory => {
                self.schedule_after(self.plan.flush, Scheduled::Reach(write, node, Stage::Disk));
            }
            Stage::Disk => {
                let busy_until = &mut self.busy_until[node - 1][worker];
                *busy_until = self.queue.now().max(*busy_until).plus(delays.apply);
                self.queue.schedule(*busy_until, Scheduled::Reach(write, node, Stage::Applied));
            }
            Stage::Applied => {
                if let Some((request, _)) = self.blocked_read
                    && self.awaited_write(request).is_none()
                {
                    self.schedule_after(Micros::ZERO, Scheduled::ServeRead);
                }
            }
        }
    }

    /// Acknowledges a write. Returns `None` if it was already acknowledged.
    fn acknowledge(&mut self, write: usize, acked_by: Option<Node>) -> Option<()> {
        let entry = self.log.get_mut(write).filter(|entry| entry.acked_at.is_none())?;
        entry.acked_at = Some(self.queue.now());
        entry.acked_by = acked_by;

        if let Some(deadline) = self.deadline.take() {
            self.queue.cancel(deadline);
        }
        self.schedule_next_step();
        Some(())
    }

    /// Drops the messages in flight and the failed servers' work, and schedules the failover.
    fn fail(&mut self, failure: Failure) -> Event {
        let survives = |scheduled: &Scheduled| match *scheduled {
            Scheduled::Reach(_, node, Stage::Disk | Stage::Applied) => {
                node != INITIAL_LEADER && failure != Failure::PowerOutage
            }
            _ => false,
        };
        let pending = Vec::from_iter(self.queue.iter().map(|(due, _)| due));
        for due in pending {
            self.queue.cancel_if(due, |scheduled| !survives(scheduled));
        }

        self.outage = Some(Outage { failure, at: self.queue.now(), leader: None });
        self.schedule_after(FAILOVER_DELAY, Scheduled::Failover);
        Event::Failed(failure)
    }

    fn fail_over(&mut self) -> Option<Event> {
        const FOLLOWER_A: Node = 1;
        const FOLLOWER_B: Node = 2;

        let only_on_b =
            self.surviving_writes(FOLLOWER_B).difference(self.surviving_writes(FOLLOWER_A));
        let most_up_to_date = if only_on_b.is_empty() { FOLLOWER_A } else { FOLLOWER_B };
        let leader = match self.outage?.failure {
            Failure::Restart => INITIAL_LEADER,
            Failure::Crash | Failure::PowerOutage => self.plan.successor.unwrap_or(most_up_to_date),
        };

        self.outage.as_mut()?.leader = Some(leader);
        self.resume_replication(leader);
        self.schedule_next_step();
        Some(Event::Promoted(leader, self.surviving_writes(leader), self.lost()))
    }

    /// Sends each follower the writes that it lacks, with its usual delay. A follower that is ahead
    /// of `leader` keeps its extra writes, because rewinding a log isn't modeled.
    fn resume_replication(&mut self, leader: Node) {
        let available = self.surviving_writes(leader);
        for (node, delays) in (1..).zip(self.plan.followers) {
            for write in available.difference(self.surviving_writes(node)).indices() {
                self.schedule_after(delays.ship, Scheduled::Reach(write, node, Stage::Memory));
            }
        }
    }
}
