//! What has happened to the payment so far, read from the run.

use hb_sim::protocol::{Cluster, Envelope, EventKind};
use hb_sim::{History, Micros};

use crate::idempotency::note::Note;
use crate::idempotency::params::{Key, KeyPolicy, Params};
use crate::idempotency::protocol::{BANK, Message, PHONE, Payments, Response, Timer};
use crate::idempotency::report;

/// The share of the way that a lost message travels.
pub const LOST_AT: f64 = 0.8;

/// Where a message is.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Transit {
    /// It has covered this share of the way.
    InFlight(f64),
    Arrived,
    Lost,
}

/// One of the phone's requests, and what came back.
#[derive(Clone, Copy, Debug)]
pub struct Attempt {
    /// Its position, counting from 1.
    pub number: u8,
    pub request: Transit,
    pub response: Option<(Response, Transit)>,
    /// Whether the network delivered a second copy of the request.
    pub is_duplicated: bool,
    /// Whether the bank crashed after the request arrived.
    pub saw_crash: bool,
    /// Whether the phone retried before the response to this attempt arrived.
    pub has_timed_out: bool,
}

/// What the bank last made of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    /// It pays, because it doesn't recognize the request.
    Pay,
    /// It found the key.
    Replay,
    /// Another request holds the key.
    Wait,
    /// The key came with another amount.
    Mismatch,
    /// The key store is down.
    FailClosed,
}

/// Why the bank didn't recognize a request, if it was a repeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Miss {
    NoKey,
    NewKey,
    /// The key was deleted.
    Expired,
    /// A crash kept the key from being stored.
    Crash,
    /// The key store was down.
    Outage,
    /// The key wasn't stored yet.
    Race,
}

/// The state of the payment at one time.
pub struct Story {
    pub at: Micros,
    pub world: Cluster<Payments>,
    pub attempts: Vec<Attempt>,
    pub decision: Option<Decision>,
    /// Why the bank last made a payment that it had already made.
    pub repeat: Option<Miss>,
    /// The amount of the transfer that a crash rolled back.
    pub rolled_back: Option<i64>,
    /// Whether the bank has refused a request because the key store was down.
    pub has_failed_closed: bool,
    /// Why a lookup would miss the key now, given what became of the last write of it.
    key_fate: Miss,
    /// Why the bank started its latest payment.
    last_miss: Miss,
    has_paid: bool,
}

impl Story {
    /// Reads the run up to `at`.
    pub fn at(history: &History<Cluster<Payments>>, at: Micros) -> Self {
        let at = at.min(history.end());
        let world = history.world_at(at);

        // A request that waits for a paused bank is neither in flight nor received.
        let waiting = |number| Attempt {
            number,
            request: Transit::InFlight(1.0),
            response: None,
            is_duplicated: false,
            saw_crash: false,
            has_timed_out: false,
        };
        let count = report::phone(&world).map_or(0, |phone| phone.attempts);
        let mut story = Self {
            at,
            world: world.clone(),
            attempts: (1..=count).map(waiting).collect(),
            decision: None,
            repeat: None,
            rolled_back: None,
            has_failed_closed: false,
            key_fate: Miss::Race,
            last_miss: Miss::NoKey,
            has_paid: false,
        };

        for entry in history.entries().iter().take(history.count_until(at)) {
            match &entry.event.kind {
                EventKind::Received(envelope) => story.track(envelope, Transit::Arrived),
                EventKind::Lost(envelope, _) => story.track(envelope, Transit::Lost),
                EventKind::Crashed { .. } if entry.event.node == BANK => story.on_crash(),
                _ => {}
            }
            if let Some(note) = entry.event.note {
                story.on_note(note);
            }
        }
        for (due, envelope) in world.in_flight() {
            let reach = if envelope.lost.is_some() { LOST_AT } else { 1.0 };
            story.track(envelope, Transit::InFlight(reach * at.progress(envelope.sent, due)));
        }
        story
    }

    /// Returns the run's parameters.
    pub fn params(&self) -> &Params {
        self.world.protocol().params()
    }

    /// Returns how long the phone will still wait, if it has a retry left.
    pub fn time_to_retry(&self) -> Option<Micros> {
        let phone = self.world.members().get(usize::from(PHONE - 1))?;
        let (_, deadline) = phone.timers.iter().find(|(timer, _)| *timer == Timer::Timeout)?;
        let has_retry = self.attempts.len() < usize::from(self.params().max_attempts);
        has_retry.then(|| deadline.minus(self.at))
    }

    /// Returns each key that the bank has stored, and whether it has expired since.
    pub fn keys(&self) -> Vec<(Key, bool)> {
        let member = self.world.members().get(usize::from(BANK - 1));
        let Some((member, bank)) = member.zip(report::bank(&self.world)) else {
            return Vec::new();
        };
        let now = member.clock.reading(self.at);
        let is_expired = |key| self.world.protocol().find_key(bank, key, now).is_none();
        bank.keys.keys().map(|key| (*key, is_expired(*key))).collect()
    }

    /// Records where a message is. Of two copies, one that has arrived counts.
    fn track(&mut self, envelope: &Envelope<Payments>, transit: Transit) {
        let number = match envelope.message {
            Message::Pay(request) => request.attempt,
            Message::Response(number, _) => number,
        };
        let Some(attempt) = self.attempts.iter_mut().find(|attempt| attempt.number == number)
        else {
            return;
        };

        match (envelope.message, attempt.request, attempt.response) {
            (Message::Pay(_), Transit::Arrived, _) => {
                attempt.is_duplicated |= transit == Transit::Arrived;
            }
            (Message::Pay(_), ..) => attempt.request = transit,
            (Message::Response(..), _, Some((_, Transit::Arrived))) => {}
            (Message::Response(_, response), ..) => attempt.response = Some((response, transit)),
        }
    }

    fn on_request(&mut self, number: u8) {
        for earlier in self.attempts.iter_mut().filter(|attempt| attempt.number < number) {
            earlier.has_timed_out |= earlier.response.is_none();
        }
    }

    fn on_crash(&mut self) {
        for attempt in &mut self.attempts {
            attempt.saw_crash |= attempt.request == Transit::Arrived;
        }
        if self.has_paid && self.key_fate == Miss::Race {
            self.key_fate = Miss::Crash;
        }
    }

    fn on_note(&mut self, note: Note) {
        let has_new_keys = self.params().key_policy == KeyPolicy::PerAttempt;
        match note {
            Note::RequestSent(number, ..) => self.on_request(number),

            Note::PaymentStarted(_) => self.start_payment(Miss::NoKey),
            Note::FailedOpen(_) => self.start_payment(Miss::Outage),
            Note::KeyNotFound(_) if has_new_keys => self.start_payment(Miss::NewKey),
            Note::KeyNotFound(_) => self.start_payment(self.key_fate),

            Note::KeyFound(_) => self.decision = Some(Decision::Replay),
            Note::KeyInProgress(_) => self.decision = Some(Decision::Wait),
            Note::PayloadMismatch(..) => self.decision = Some(Decision::Mismatch),
            Note::FailedClosed(_) => {
                self.decision = Some(Decision::FailClosed);
                self.has_failed_closed = true;
            }

            Note::KeyStored(_) => self.key_fate = Miss::Expired,
            Note::KeyNotStored(_) => self.key_fate = Miss::Outage,
            Note::RolledBack(amount) => self.rolled_back = Some(amount),
            Note::Paid(..) => self.finish_payment(),
            Note::PaidAndStored(..) => {
                self.finish_payment();
                self.key_fate = Miss::Expired;
            }

            Note::ResponseReceived(_)
            | Note::DuplicateResponse
            | Note::GaveUp(_)
            | Note::LookupStarted(_)
            | Note::Resumed
            | Note::Ignored => {}
        }
    }

    fn start_payment(&mut self, miss: Miss) {
        self.decision = Some(Decision::Pay);
        self.last_miss = miss;
    }

    fn finish_payment(&mut self) {
        self.repeat = self.has_paid.then_some(self.last_miss);
        self.has_paid = true;
    }
}
