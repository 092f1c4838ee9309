//! The rules: who gets a request, and when it is answered.

use serde::Serialize;

use super::params::{Params, Rule};
use hb_sim::{Micros, Random};

/// How long a server that fails needs for its error.
const ERROR_TAKES: Micros = Micros::from_millis(1);
/// After so many errors in a row a server is ejected, as by Envoy's `consecutive_5xx`.
const ERRORS_IN_A_ROW: u64 = 5;
/// For so long, times the number of its ejections, as by Envoy's `base_ejection_time`.
const EJECTED_FOR: Micros = Micros::from_secs(30);

/// A request before any balancer has seen it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrival {
    /// When it comes.
    pub at: Micros,
    /// How long a healthy server needs for it.
    pub work: Micros,
}

/// What became of a request in one hall.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Request {
    /// When it came.
    pub arrival: Micros,
    /// When its server took it up.
    pub begins: Micros,
    /// When it was answered.
    pub ends: Micros,
    /// Who did it, from 0.
    pub server: u16,
    /// How many requests that server had open, as far as the balancer knew.
    pub seen: u32,
    /// Whether the answer was an error.
    pub fails: bool,
    /// Whether it was put into a queue while another server had nothing to do.
    pub is_misplaced: bool,
}

impl Request {
    /// The time from its arrival to its answer.
    pub fn took(&self) -> Micros {
        self.ends.minus(self.arrival)
    }
}

/// The requests of a run, which are the same for every rule.
pub fn arrivals(params: &Params, seed: u64) -> Vec<Arrival> {
    let (mut gaps, mut works) = (Random::stream(seed, 1), Random::stream(seed, 2));
    let rate = params.rate.max(1);
    let mut at = Micros::ZERO;
    let arrival = |number: u64| {
        let mut work = params.work;
        if params.is_regular {
            at = Micros(number * 1_000_000 / rate);
        } else {
            at = at.plus(gaps.exponential(Micros(1_000_000 / rate)));
            work = works.exponential(work).max(Micros(1));
        }
        Arrival { at, work }
    };
    (0..)
        .map(arrival)
        .take_while(|one| one.at < params.length)
        .collect()
}

/// What becomes of these requests under a rule, in the order in which they came.
pub fn serve(params: &Params, rule: Rule, arrivals: &[Arrival], seed: u64) -> Vec<Request> {
    let mut hall = Hall {
        params,
        rule,
        servers: vec![Server::default(); params.servers.into()],
        next_report: Micros::ZERO,
        turn: 0,
        random: Random::stream(seed, 3),
        errors: 0,
        ejected: (Micros::ZERO, Micros::ZERO),
    };
    arrivals.iter().map(|one| hall.take(*one)).collect()
}

/// A balancer and its servers.
struct Hall<'a> {
    params: &'a Params,
    rule: Rule,
    servers: Vec<Server>,
    /// From when on the balancer knows more than it does.
    next_report: Micros,
    /// Whose turn is next.
    turn: u16,
    random: Random,
    /// How many errors have counted against the last server, the only one that can fail.
    errors: u64,
    /// From when until when it is out.
    ejected: (Micros, Micros),
}

#[derive(Clone, Default)]
struct Server {
    /// When it will have done all that it has.
    free: Micros,
    /// When it answers each request that it has got.
    answers: Vec<Micros>,
    /// How many of them it had answered at the last report.
    answered: usize,
    /// How many it had open then: all that the balancer knows of it.
    seen: u32,
}

impl Hall<'_> {
    fn take(&mut self, arrival: Arrival) -> Request {
        let at = arrival.at;
        if at >= self.next_report {
            self.hear_reports(at);
        }
        let is_out = self.ejected.0 <= at && at < self.ejected.1;
        let listed = self.params.servers - u16::from(is_out);
        let server = self.choose(at, listed);
        self.turn = server + 1;
        let seen = self.seen(server);
        let is_last = server + 1 == self.params.servers;
        let fails = is_last && self.params.fails;
        let work = match (fails, is_last) {
            (true, _) => ERROR_TAKES,
            (false, true) => Micros(arrival.work.0 * self.params.slow),
            (false, false) => arrival.work,
        };
        let begins = self.free(server).max(at);
        let is_misplaced = begins > at && (0..listed).any(|other| self.free(other) <= at);
        let ends = begins.plus(work);
        self.hand_over(server, ends);
        if fails && self.params.ejects && at >= self.ejected.1 {
            self.count_error(ends);
        }
        Request {
            arrival: at,
            begins,
            ends,
            server,
            seen,
            fails,
            is_misplaced,
        }
    }

    /// Chooses among the first `listed` servers.
    fn choose(&mut self, at: Micros, listed: u16) -> u16 {
        let next = if self.turn < listed { self.turn } else { 0 };
        match self.rule {
            Rule::Turns => next,
            Rule::Fewest => self.least(next, listed, |server| server.seen.into()),
            Rule::Queue => self.least(next, listed, |server| server.free.0.max(at.0)),
            Rule::Random => self.draw(listed),
            Rule::Two => {
                let first = self.draw(listed);
                let second = (first + 1 + self.draw(listed - 1)) % listed;
                if self.seen(second) < self.seen(first) {
                    second
                } else {
                    first
                }
            }
        }
    }

    /// The one of the first `listed` servers that has the least of something. Of equals the first from `next` on is
    /// taken, so they take turns.
    fn least(&self, next: u16, listed: u16, of: impl Fn(&Server) -> u64) -> u16 {
        let (mut one, mut best) = (next, (next, u64::MAX));
        for _ in 0..listed {
            let has = of(&self.servers[usize::from(one)]);
            if has < best.1 {
                best = (one, has);
            }
            one = if one + 1 == listed { 0 } else { one + 1 };
        }
        best.0
    }

    fn draw(&mut self, bound: u16) -> u16 {
        u16::try_from(self.random.below(bound.into())).unwrap_or_default()
    }

    fn free(&self, server: u16) -> Micros {
        self.servers[usize::from(server)].free
    }

    /// Learns how many requests each server had open at the last report by that moment. All report at once:
    /// Mitzenmacher's periodic update (2000).
    fn hear_reports(&mut self, at: Micros) {
        let apart = self.params.reports;
        let report = at.0 - at.0.checked_rem(apart.0).unwrap_or(0);
        self.next_report = Micros(report).plus(apart);
        for server in &mut self.servers {
            let answers = &server.answers[..];
            while server.answered < answers.len() && answers[server.answered].0 <= report {
                server.answered += 1;
            }
            server.seen = u32::try_from(answers.len() - server.answered).unwrap_or(u32::MAX);
        }
    }

    fn seen(&self, server: u16) -> u32 {
        self.servers[usize::from(server)].seen
    }

    fn hand_over(&mut self, server: u16, ends: Micros) {
        let server = &mut self.servers[usize::from(server)];
        server.free = ends;
        server.answers.push(ends);
    }

    fn count_error(&mut self, at: Micros) {
        self.errors += 1;
        if self.errors.is_multiple_of(ERRORS_IN_A_ROW) {
            let times = self.errors / ERRORS_IN_A_ROW;
            self.ejected = (at, at.plus(Micros(EJECTED_FOR.0 * times)));
        }
    }
}
