//! The election protocol: node state, messages, timers, and event dispatch.

use serde::Serialize;

use super::bully::BullyNote;
use super::declaration::{LAB, SUSPECT_ACTION, WRITE_ACTION};
use super::lease::{LeaseGrants, LeaseHolder, LeaseNote};
use super::majority::VoteNote;
use super::narration::{ElectionReason, Note};
use super::outcome::Outcome;
use super::params::{Algorithm, Election, INITIAL_EPOCH};
use super::ring::{RingNote, Token, TokenKind};
use super::writes::VersionVector;
use super::{Metric, invariants, metrics, narration, offers};
use hb_sim::model_check::{Limits, StateBound};
use hb_sim::protocol::{Cluster, Context, Label, NodeId, Protocol};
use hb_sim::{
    Action, ActionTarget, Config, Explanation, Fact, History, Lab, Micros, Offer, Property, Run,
    cast,
};
use hb_theory::clocks::Clock;

/// Delay before the first detector suspects its leader, so that crashes at time zero happen first.
const INITIAL_SUSPICION_DELAY: Micros = Micros(100);

/// How many heartbeats a leader sends per leader timeout, so that one loss causes no election.
const HEARTBEATS_PER_TIMEOUT: u64 = 3;

/// The leader timeout divided by this is the most jitter added to it: 10%.
const LEADER_JITTER_DIVISOR: u64 = 10;

/// The state of one node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Node {
    /// The part that the node currently plays in the election.
    pub role: Role,
    /// The latest election seen: the election number on a ring, or the epoch with majority voting.
    pub epoch: u32,
    /// Majority: the candidate this node voted for in the current epoch.
    pub voted_for: Option<NodeId>,
    /// Majority: bitset of the nodes that voted for this one or, once it is leader, stored its
    /// latest write. Bit 0 is Node 1.
    pub acks: u64,
    /// Ring: the current successor.
    pub next: NodeId,
    /// The local value of `x`, or `None` until the node stores a write.
    pub value: Option<i64>,
    /// Whether this node's latest write has been acknowledged.
    pub is_write_acked: bool,
    /// The writes that preceded the local value of `x`.
    pub seen_writes: VersionVector,
    /// The per-node sequence number and value of this node's latest acknowledged write. It
    /// only serves to detect lost writes and doesn't affect the protocol.
    pub last_acked_write: Option<(u8, i64)>,
    /// Majority: whether this node was denied a vote in the current epoch.
    pub was_rejected: bool,
    /// Leases: the number of the latest lease request.
    pub lease_round: u32,
    /// Leases: the grants for the latest requests.
    pub lease_grants: LeaseGrants,
    /// Leases: whether this node's latest campaign outlasted a heartbeat interval.
    pub is_renewal_due: bool,
    /// Leases: the holder of the unexpired lease that this node granted, if any.
    pub lease_holder: Option<LeaseHolder>,
}

/// A node's role in the election.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Role {
    /// Considers itself leader.
    Leader,
    /// Follows the given leader.
    Follower(NodeId),
    /// Is a candidate waiting for responses.
    Candidate,
    /// Is waiting for other nodes to elect a leader.
    Waiting,
}

/// A message between nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Message {
    /// Bully: starts an election. Sent to higher IDs.
    Election,
    /// Bully: tells a lower ID that the sender is up and is taking over the election.
    Answer,
    /// Bully: announces the new leader to lower IDs.
    Coordinator,
    /// Ring: a circulating token.
    Ring(Token),
    /// Ring: acknowledges a token when ring repair is on.
    TokenAck(Token),
    /// Majority: requests a vote. Holds the epoch and the lease round.
    RequestVote(u32, u32),
    /// Majority: grants a vote and a lease. Holds the epoch and the lease round.
    Vote(u32, u32),
    /// Majority: a rejection, with the sender's current epoch.
    Reject(u32),
    /// Leases: denies a vote because the sender has granted a lease to another node.
    LeaseHeld,
    /// Majority: announces the leader of the given epoch.
    Leader(u32),
    /// Bully and majority: a heartbeat. Holds the epoch and the lease round.
    Heartbeat(u32, u32),
    /// Leases: grants a lease in reply to a heartbeat. Holds the epoch and the lease round.
    Grant(u32, u32),
    /// Replicates a write. Holds the leader's epoch, the value of `x`, and the writes that preceded
    /// it.
    Write(u32, i64, VersionVector),
    /// Majority: acknowledges a write. Holds the epoch, the value, and the write's sequence number.
    WriteAck(u32, i64, u8),
}

/// A node's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Timer {
    /// Bully: timeout for ANSWER.
    Answer,
    /// Bully: timeout for COORDINATOR.
    Coordinator,
    /// Majority: election timeout.
    Election,
    /// Timeout for the leader's heartbeat.
    LeaderTimeout,
    /// The leader's heartbeat interval.
    Heartbeat,
    /// Ring: timeout for the given node to acknowledge the token.
    TokenAck(NodeId, Token),
    /// Leases: expiry of the lease requested in the given round.
    Lease(u32),
    /// Makes the first detector suspect its leader.
    Suspect,
}

impl Election {
    /// Starts an election with the configured algorithm.
    fn start_election(&self, node: &mut Node, reason: ElectionReason, ctx: &mut Context<'_, Self>) {
        match self.algorithm {
            Algorithm::Bully => {
                let step = self.start_bully_election(node, ctx);
                ctx.note(BullyNote::Election(reason, step).into());
            }
            Algorithm::Ring => self.start_ring_election(node, reason, ctx),
            Algorithm::Majority => self.campaign(node, reason, ctx),
        }
    }

    /// Makes the node suspect, rightly or not, that its leader has failed.
    fn suspect_leader(&self, node: &mut Node, ctx: &mut Context<'_, Self>) {
        match node.role {
            Role::Leader => ctx.note(Note::AlreadyLeader),
            role if self.is_lease_bound(node) => ctx.note(LeaseNote::VoteDenied(role).into()),
            role => self.start_election(node, ElectionReason::LeaderSuspected(role), ctx),
        }
    }

    /// Makes the node leader.
    pub(super) fn become_leader(&self, node: &mut Node, ctx: &mut Context<'_, Self>) {
        node.role = Role::Leader;
        node.is_write_acked = true;
        ctx.cancel_timer(Timer::LeaderTimeout);
        self.schedule_heartbeat(ctx);
    }

    /// Makes the node a follower of `leader`.
    pub(super) fn become_follower(
        &self,
        node: &mut Node,
        leader: NodeId,
        ctx: &mut Context<'_, Self>,
    ) {
        node.role = Role::Follower(leader);
        ctx.cancel_timer(Timer::Heartbeat);
        self.cancel_leases(node, ctx);
        self.bind_lease(node, leader, ctx);
    }

    /// Schedules the next heartbeat, if heartbeats are enabled.
    pub(super) fn schedule_heartbeat(&self, ctx: &mut Context<'_, Self>) {
        if let Some(timeout) = self.leader_timeout {
            let interval = Micros((timeout.0 / HEARTBEATS_PER_TIMEOUT).max(1));
            ctx.set_timer(Timer::Heartbeat, interval);
        }
    }

    /// Restarts the leader timer, adding up to 10% jitter so that followers don't all time out at
    /// once.
    pub(super) fn reset_leader_timer(&self, ctx: &mut Context<'_, Self>) {
        if let Some(timeout) = self.leader_timeout {
            let jitter = ctx.random().below(timeout.0 / LEADER_JITTER_DIVISOR + 1);
            ctx.set_timer(Timer::LeaderTimeout, timeout.plus(Micros(jitter)));
        }
    }

    fn send_heartbeat(&self, node: &mut Node, ctx: &mut Context<'_, Self>) {
        if node.role != Role::Leader {
            return;
        }

        self.schedule_heartbeat(ctx);
        ctx.note(Note::HeartbeatSent);

        if self.algorithm == Algorithm::Ring {
            return self.forward(node, Token::new(TokenKind::Heartbeat, ctx.me(), node), ctx);
        }

        self.request_lease(node, ctx);
        for other in ctx.others() {
            ctx.send(other, Message::Heartbeat(node.epoch, node.lease_round));
        }
    }
}

impl Protocol for Election {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type Metric = Metric;

    const FACTS: &[Fact<Cluster<Self>>] = metrics::FACTS;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn new(config: &Config) -> Self {
        Self::from_config(config, 1)
    }

    fn with_seed(config: &Config, seed: u64) -> Self {
        Self::from_config(config, seed)
    }

    fn nodes(&self) -> Vec<Node> {
        (1..=self.node_count()).map(|node| self.initial_node(node)).collect()
    }

    fn on_start(&self, node: &mut Node, ctx: &mut Context<'_, Self>) {
        match node.role {
            Role::Leader if self.lease.is_some() && node.lease_round > 0 => {
                self.resign_after_restart(node, ctx);
            }
            Role::Leader => {
                self.schedule_heartbeat(ctx);
                self.request_lease(node, ctx);
            }
            Role::Follower(leader) => {
                self.bind_lease(node, leader, ctx);
                if self.first_detector == Some(ctx.me()) {
                    ctx.set_timer(Timer::Suspect, INITIAL_SUSPICION_DELAY);
                }
            }
            // A node that voted before crashing doesn't campaign on restart. There may already be a
            // leader, which a newer epoch would depose.
            Role::Candidate | Role::Waiting
                if self.algorithm == Algorithm::Majority
                    && self.leader_timeout.is_some()
                    && (node.voted_for.is_some() || node.lease_holder.is_some()) =>
            {
                node.role = Role::Waiting;
                self.reset_leader_timer(ctx);
                ctx.note(VoteNote::AwaitingLeader.into());
            }
            Role::Candidate | Role::Waiting => {
                self.start_election(node, ElectionReason::NoLeader, ctx);
            }
        }
    }

    fn on_message(
        &self,
        node: &mut Node,
        from: NodeId,
        message: Message,
        ctx: &mut Context<'_, Self>,
    ) {
        match message {
            Message::Election => self.on_election(node, from, ctx),
            Message::Answer => self.on_answer(node, from, ctx),
            Message::Coordinator => self.on_coordinator(node, from, ctx),
            Message::Ring(token) => self.on_token(node, from, token, ctx),
            Message::TokenAck(token) => {
                ctx.cancel_timer(Timer::TokenAck(from, token));
                ctx.note(RingNote::AckReceived(from).into());
            }
            Message::RequestVote(epoch, round) => {
                self.on_request_vote(node, from, epoch, round, ctx);
            }
            Message::Vote(epoch, round) => self.on_vote(node, from, epoch, round, ctx),
            Message::LeaseHeld => self.on_lease_held(node, from, ctx),
            Message::Reject(epoch) => self.on_reject(node, epoch, ctx),
            Message::Leader(epoch) => self.on_leader(node, from, epoch, ctx),
            Message::Heartbeat(epoch, round) if self.algorithm == Algorithm::Majority => {
                self.on_leader(node, from, epoch, ctx);
                self.grant_lease(node, from, round, ctx);
            }
            Message::Heartbeat(..) => self.on_heartbeat(node, from, ctx),
            Message::Grant(epoch, round) => self.on_grant(node, from, epoch, round, ctx),
            Message::Write(epoch, value, seen_writes) => {
                self.on_write(node, from, epoch, value, seen_writes, ctx);
            }
            Message::WriteAck(epoch, value, sequence) => {
                self.on_write_ack(node, from, epoch, value, sequence, ctx);
            }
        }
    }

    fn on_timer(&self, node: &mut Node, timer: Timer, ctx: &mut Context<'_, Self>) {
        match timer {
            Timer::Answer => {
                let step = self.declare_victory(node, ctx);
                ctx.note(BullyNote::Election(ElectionReason::NoAnswer, step).into());
            }
            Timer::Coordinator => self.start_election(node, ElectionReason::NoCoordinator, ctx),
            Timer::Election => {
                let reason = ElectionReason::TooFewVotes(node.acks.count_ones());
                self.start_election(node, reason, ctx);
            }
            Timer::LeaderTimeout => {
                node.lease_holder = None;
                let reason = ElectionReason::LeaderTimeout(node.role);
                self.start_election(node, reason, ctx);
            }
            Timer::Lease(_) => self.on_lease_expired(node, ctx),
            Timer::Suspect => self.suspect_leader(node, ctx),
            Timer::Heartbeat if node.role == Role::Candidate && self.lease.is_some() => {
                node.is_renewal_due = true;
                ctx.note(LeaseNote::RenewalDue.into());
            }
            Timer::Heartbeat => self.send_heartbeat(node, ctx),
            Timer::TokenAck(unresponsive, token) => {
                self.skip_successor(node, unresponsive, token, ctx);
            }
        }
    }

    fn on_action(&self, node: &mut Node, action: &Action, ctx: &mut Context<'_, Self>) {
        match action.kind {
            SUSPECT_ACTION => self.suspect_leader(node, ctx),
            WRITE_ACTION => self.write(node, action.amount, ctx),
            _ => {}
        }
    }

    fn on_crash(&self, node: &mut Node) {
        node.role = Role::Waiting;
        node.acks = 0;
        node.is_write_acked = true;

        // The lease holder is forgotten, so the node abstains for a full lease duration.
        node.lease_holder = self.lease.map(|_| LeaseHolder::Forgotten);

        if self.algorithm == Algorithm::Majority && !self.durable_votes {
            node.epoch = INITIAL_EPOCH;
            node.voted_for = None;
        }
    }

    fn label(&self, message: &Message) -> Label {
        match *message {
            Message::Election => Label::request("ELECTION"),
            Message::Answer => Label::reply("ANSWER"),
            Message::Coordinator => Label::request("COORDINATOR"),
            Message::Ring(token) => Label::request(token.to_string()),
            Message::TokenAck(_) => Label::reply("ACK"),
            Message::RequestVote(epoch, _) => Label::request(format!("CANDIDATE {epoch}")),
            Message::Vote(epoch, _) => Label::reply(format!("VOTE {epoch}")),
            Message::Reject(epoch) => Label::reply(format!("NO {epoch}")),
            Message::LeaseHeld => Label::reply("PROMISED"),
            Message::Leader(epoch) => Label::request(format!("LEADER {epoch}")),
            Message::Heartbeat(..) => Label::request("ALIVE"),
            Message::Grant(..) => Label::reply("LEASE"),
            Message::Write(_, value, _) => Label::request(format!("x = {value}")),
            Message::WriteAck(_, value, _) => Label::reply(format!("STORED {value}")),
        }
    }

    fn describe(&self, note: &Note) -> String {
        self.describe_note(*note)
    }

    fn is_milestone(&self, note: &Note) -> bool {
        note.is_leadership_change()
    }

    /// Nodes have numbers because the bully and ring algorithms compare them.
    fn name(&self, node: NodeId) -> String {
        format!("Node {node}")
    }

    fn timer_label(&self, timer: Timer) -> Option<String> {
        let label = match timer {
            Timer::Answer => "its response timer",
            Timer::Coordinator => "its COORDINATOR timer",
            Timer::Election => "its election timer",
            Timer::LeaderTimeout | Timer::Suspect => "its leader timer",
            Timer::Heartbeat => "its heartbeat timer",
            Timer::TokenAck(..) => "its ack timer",
            Timer::Lease(_) => "its lease",
        };
        Some(label.to_owned())
    }

    fn state_label(&self, node: &Node) -> Option<String> {
        Some(narration::state(self, node))
    }

    /// Heartbeats continue forever, and so can a candidate that never reaches a quorum.
    fn is_background_timer(&self, timer: Timer) -> bool {
        matches!(timer, Timer::Heartbeat | Timer::LeaderTimeout | Timer::Election | Timer::Lease(_))
    }

    /// Only node 1's clock can run slow.
    fn clock(&self, node: NodeId) -> Clock {
        const PPM_PER_PERCENT: i64 = 10_000;

        let drift_ppm = if node == 1 { -self.slowdown_percent * PPM_PER_PERCENT } else { 0 };
        Clock::new(0, drift_ppm)
    }

    fn min_duration(&self) -> Micros {
        self.settle_time()
    }

    /// Long enough to detect a failed leader and elect a new one.
    fn settle_time(&self) -> Micros {
        /// The time allowed for detecting the failure, in leader timeouts.
        const DETECTION_TIMEOUTS: u64 = 2;
        /// The time allowed for the election and its retries, in response timeouts.
        const ELECTION_TIMEOUTS: u64 = 10;

        if self.algorithm != Algorithm::Majority && self.leader_timeout.is_none() {
            return Micros::ZERO;
        }

        // Without heartbeats, only the user triggers detection, so it needs no time.
        let detection = self
            .leader_timeout
            .map_or(Micros::ZERO, |timeout| Micros(timeout.0.saturating_mul(DETECTION_TIMEOUTS)));
        let election = Micros(self.response_timeout.0.saturating_mul(ELECTION_TIMEOUTS));
        detection.plus(election)
    }

    /// Bounds epochs, which grow forever if nobody reaches a quorum, and lease rounds, which always
    /// do.
    fn search_bounds(start: &Cluster<Self>, _: &Limits) -> Vec<StateBound<Self>> {
        const MORE_ROUNDS: usize = 3;

        vec![
            StateBound::relative("epoch", start, MORE_ROUNDS, |cluster| {
                cluster.states().map(|node| node.epoch).max().map_or(0, cast)
            }),
            StateBound::relative("lease round", start, MORE_ROUNDS, |cluster| {
                cluster.states().map(|node| node.lease_round).max().map_or(0, cast)
            }),
        ]
    }

    fn offers(world: &Cluster<Self>, run: &Run, selection: ActionTarget) -> Vec<Offer> {
        offers::offers(world, run, selection)
    }

    fn properties() -> &'static [Property<Cluster<Self>>] {
        invariants::ALL
    }

    fn explain(history: &History<Cluster<Self>>, at: Micros) -> Option<Explanation> {
        Some(Outcome::at(history, at).explain(history.start().protocol()))
    }

    fn metric(history: &History<Cluster<Self>>, metric: Metric) -> Option<f64> {
        metrics::metric(history, metric)
    }
}
