//! The replication protocol. A request reads from as many replicas as its rule requires, and a
//! payment then writes to the same number. These are the two phases of a quorum register (Attiya,
//! Bar-Noy, and Dolev 1995). Reads skip the second phase, which is needed only when requests
//! overlap.

use super::account::{Account, PRICE};
use super::event::{ClientRequest, Envelope, Event, Message, Reply, Scheduled};
use super::params::{Params, QuorumRule, Site};
use hb_sim::{Micros, Queue};

/// The time of the first request.
const FIRST_REQUEST_AT: Micros = Micros::from_millis(10);
/// The local processing time of a request.
const PROCESSING_TIME: Micros = Micros::from_millis(2);
/// Slack added to the timeout, so that a reply taking exactly the timeout is on time even though
/// events are shifted by microseconds to keep them distinct.
const GRACE: Micros = Micros(100);

/// The simulation state.
#[derive(Clone, Debug)]
pub struct Bank {
    /// The run's parameters.
    pub params: Params,
    /// The replicas, in the order of [`Site::ALL`].
    pub replicas: [Account; 3],
    /// The state a single copy would have, including every payment made.
    pub ground_truth: Account,
    /// The requests so far. The last may still be pending.
    pub requests: Vec<ClientRequest>,
    /// Whether the partition has healed.
    pub is_healed: bool,
    /// The replication progress of the first payment.
    pub propagation: Option<Propagation>,
    round: Round,
    pub(super) queue: Queue<Scheduled>,
}

/// The progress of a payment toward all sites.
#[derive(Clone, Copy, Debug)]
pub struct Propagation {
    site: Site,
    /// When the first replica applied it.
    pub started_at: Micros,
    /// When the last replica received it.
    pub completed_at: Option<Micros>,
    received: [bool; 3],
}

/// The latest round of messages to the other sites.
#[derive(Clone, Copy, Debug, Default)]
struct Round {
    number: u8,
    /// The number of replies still needed.
    pending_replies: u8,
    /// Whether this is the write phase of a payment.
    is_write: bool,
    deadline: Micros,
}

impl Bank {
    pub(super) fn new(params: Params) -> Self {
        let mut queue = Queue::new();
        queue.schedule(FIRST_REQUEST_AT, Scheduled::Request);
        Self {
            params,
            replicas: [Account::default(); 3],
            ground_truth: Account::default(),
            requests: Vec::new(),
            is_healed: false,
            propagation: None,
            round: Round::default(),
            queue,
        }
    }

    pub(super) fn step(&mut self, scheduled: Scheduled) -> Option<Event> {
        match scheduled {
            Scheduled::Request => self.start_request(),
            Scheduled::Processed => self.on_processed(),
            Scheduled::Arrival(envelope) => Some(self.deliver(envelope)),
            Scheduled::Loss(envelope) => Some(Event::Lost(envelope)),
            Scheduled::QuorumReached if self.round.is_write => self.finish_request(Reply::Paid),
            Scheduled::QuorumReached => self.decide(),
            Scheduled::Timeout => self.on_timeout(),
            Scheduled::Heal => Some(self.heal()),
        }
    }

    fn quorum_rule(&self, request: &ClientRequest) -> QuorumRule {
        if request.is_payment {
            self.params.write_rule
        } else {
            self.params.read_rule
        }
    }

    fn schedule_after(&mut self, delay: Micros, scheduled: Scheduled) -> Micros {
        self.queue.schedule(self.queue.now().plus(delay), scheduled)
    }

    fn send(&mut self, envelope: Envelope) {
        let rtt = self.params.rtt.0;
        if self.is_healed || self.params.can_deliver(envelope.from, envelope.to) {
            self.schedule_after(Micros(rtt / 2), Scheduled::Arrival(envelope));
        } else {
            self.schedule_after(Micros(rtt / 4), Scheduled::Loss(envelope));
        }
    }

    fn broadcast(&mut self, from: Site, message: Message) {
        let round = self.round.number;
        for to in Site::ALL.into_iter().filter(|to| *to != from) {
            self.send(Envelope {
                from,
                to,
                round,
                message,
            });
        }
    }

    /// Sends `message` to both other sites and waits for `pending_replies` replies.
    fn start_round(&mut self, from: Site, message: Message, pending_replies: u8) {
        self.round = Round {
            number: self.round.number + 1,
            pending_replies,
            is_write: message != Message::Read,
            deadline: self.schedule_after(self.params.timeout.plus(GRACE), Scheduled::Timeout),
        };
        self.broadcast(from, message);
    }

    fn start_request(&mut self) -> Option<Event> {
        let (site, is_payment) = *self.params.script().get(self.requests.len())?;
        let request = ClientRequest {
            site,
            is_payment,
            started_at: self.queue.now(),
            response: None,
            observed_balance: 0,
            true_balance: 0,
            timed_out: false,
        };
        self.requests.push(request);
        self.schedule_after(PROCESSING_TIME, Scheduled::Processed);
        Some(Event::Requested(request))
    }

    fn on_processed(&mut self) -> Option<Event> {
        let request = *self.requests.last()?;
        let required = self.quorum_rule(&request).required_replies();
        if required == 0 {
            return self.decide();
        }
        self.start_round(request.site, Message::Read, required);
        Some(Event::ReadStarted(request.site, required))
    }

    /// Decides the request from the local replica, which now includes all replies received.
    fn decide(&mut self) -> Option<Event> {
        let request = self.requests.last_mut()?;
        request.observed_balance = self.replicas[request.site.index()].balance();
        request.true_balance = self.ground_truth.balance();
        let request = *request;
        if !request.is_payment {
            return self.finish_request(Reply::Balance);
        }
        if request.observed_balance < PRICE {
            return self.finish_request(Reply::Declined);
        }
        let account = self.pay(request.site);
        let required = self.quorum_rule(&request).required_replies();
        if required == 0 || request.timed_out {
            self.broadcast(request.site, Message::Replicate(account));
            return self.finish_request(Reply::Paid);
        }
        self.start_round(request.site, Message::Write(account), required);
        Some(Event::WriteStarted(
            request.site,
            request.observed_balance,
            required,
        ))
    }

    fn pay(&mut self, site: Site) -> Account {
        let started_at = self.queue.now();
        let received = Site::ALL.map(|other| other == site);
        self.propagation.get_or_insert(Propagation {
            site,
            started_at,
            completed_at: None,
            received,
        });
        self.ground_truth.pay(site, started_at);
        self.replicas[site.index()].pay(site, started_at);
        self.replicas[site.index()]
    }

    /// Links and delays are constant during a request, so only its first round can time out. A
    /// failed request has therefore written nothing.
    fn on_timeout(&mut self) -> Option<Event> {
        self.round.pending_replies = 0;
        let request = self.requests.last_mut()?;
        request.timed_out = true;
        let request = *request;
        match self.quorum_rule(&request) {
            QuorumRule::MajorityOrLocal => self.decide(),
            _ => self.finish_request(Reply::Error),
        }
    }

    fn finish_request(&mut self, reply: Reply) -> Option<Event> {
        let heals = self.params.heals && self.requests.len() == self.params.requests_before_heal();
        if heals {
            self.schedule_after(self.params.think_time, Scheduled::Heal);
        } else if self.requests.len() < self.params.script().len() {
            self.schedule_after(self.params.think_time, Scheduled::Request);
        }
        let request = self.requests.last_mut()?;
        let latency = Micros::from_millis(self.queue.now().minus(request.started_at).0 / 1_000);
        request.response = Some((latency, reply));
        Some(Event::Completed(*request))
    }

    fn deliver(&mut self, envelope: Envelope) -> Event {
        let Envelope {
            from,
            to,
            round,
            message,
        } = envelope;
        if let Message::ReadResponse(account)
        | Message::Write(account)
        | Message::Replicate(account) = message
        {
            self.merge_into(to, account);
        }
        let local = self.replicas[to.index()];
        let reply = |message| Envelope {
            from: to,
            to: from,
            round,
            message,
        };
        let is_awaited = round == self.round.number && self.round.pending_replies > 0;
        match message {
            Message::Read => self.send(reply(Message::ReadResponse(local))),
            Message::Write(_) => self.send(reply(Message::WriteAck)),
            Message::ReadResponse(_) | Message::WriteAck if is_awaited => {
                self.round.pending_replies -= 1;
                if self.round.pending_replies == 0 {
                    self.queue.cancel(self.round.deadline);
                    self.schedule_after(Micros::ZERO, Scheduled::QuorumReached);
                }
            }
            Message::ReadResponse(_) | Message::WriteAck | Message::Replicate(_) => {}
        }
        Event::Arrived(envelope, local.balance())
    }

    fn merge_into(&mut self, site: Site, account: Account) {
        self.replicas[site.index()].merge(account, self.params.merge_payments);
        if let Some(propagation) = self
            .propagation
            .as_mut()
            .filter(|propagation| account.includes_payment(propagation.site))
        {
            propagation.received[site.index()] = true;
            if propagation.received == [true; 3] {
                propagation.completed_at.get_or_insert(self.queue.now());
            }
        }
    }

    fn heal(&mut self) -> Event {
        self.is_healed = true;
        for site in Site::ALL {
            self.broadcast(site, Message::Replicate(self.replicas[site.index()]));
        }
        let one_way_delay = Micros(self.params.rtt.0 / 2);
        self.schedule_after(
            one_way_delay.plus(self.params.think_time),
            Scheduled::Request,
        );
        Event::Healed
    }
}
