//! The rules: requests arrive at random moments, wait in one queue, and are worked on.

use std::collections::VecDeque;

use super::params::Params;
use hb_sim::{Micros, Random};

/// A request, and what became of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// When it came.
    pub arrival: Micros,
    /// How long it is worked on, if it is.
    pub work: Micros,
    /// What became of it by the end of the run.
    pub fate: Fate,
    /// How many waited once it had come, itself among them if it did.
    pub queue: usize,
}

/// What became of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// It waits still.
    Waits,
    /// A worker took it at that moment.
    Begins(Micros),
    /// It was refused at that moment.
    Refused(Micros),
}

impl Request {
    /// When it left the queue; [`Micros::END`] if it never did.
    pub fn left(&self) -> Micros {
        match self.fate {
            Fate::Waits => Micros::END,
            Fate::Begins(at) | Fate::Refused(at) => at,
        }
    }

    /// When it was answered, if a worker took it.
    pub fn answered(&self) -> Option<Micros> {
        match self.fate {
            Fate::Begins(at) => Some(at.plus(self.work)),
            Fate::Waits | Fate::Refused(_) => None,
        }
    }

    /// Whether it waits in the queue at a moment.
    pub fn is_waiting(&self, at: Micros) -> bool {
        self.arrival <= at && at < self.left()
    }
}

/// All requests of a run, in the order in which they come.
pub fn requests(params: &Params, seed: u64) -> Vec<Request> {
    let arrivals = arrivals(params, seed);
    let mut line = Line {
        params,
        free: (0..params.workers.max(1)).map(|_| Micros::ZERO).collect(),
        waiting: VecDeque::new(),
        all: Vec::with_capacity(arrivals.len()),
    };
    let mut work = Random::stream(seed, 2);
    let mean = params.work();
    for arrival in arrivals {
        let length = match params.is_even {
            true => mean,
            false => work.exponential(mean),
        };
        line.take(arrival, length);
    }
    line.work_until(params.length);
    line.all
}

/// When requests come: independently of each other, and those of the burst at once.
fn arrivals(params: &Params, seed: u64) -> Vec<Micros> {
    let mut gaps = Random::stream(seed, 1);
    let gap = Micros(1_000_000 / params.load.max(1));
    let mut all = Vec::new();
    let mut at = Micros::ZERO;
    loop {
        at = at.plus(gaps.exponential(gap).max(Micros(1)));
        if at > params.length {
            break;
        }
        all.push(at);
    }
    let burst = params.burst_at();
    let place = all.partition_point(|at| *at < burst);
    all.splice(place..place, std::iter::repeat_n(burst, params.burst));
    all
}

/// The queue and its workers at a moment.
struct Line<'a> {
    params: &'a Params,
    /// When each worker has done what it took last.
    free: Vec<Micros>,
    /// Who waits, by its place among all, in the order in which they came.
    waiting: VecDeque<usize>,
    all: Vec<Request>,
}

impl Line<'_> {
    /// A request comes.
    fn take(&mut self, arrival: Micros, work: Micros) {
        // Before that, free workers have chosen among those who were there.
        self.work_until(arrival);
        self.waiting.push_back(self.all.len());
        self.all.push(Request {
            arrival,
            work,
            fate: Fate::Waits,
            queue: 0,
        });
        self.work_until(arrival);
        if self
            .params
            .limit
            .is_some_and(|limit| self.waiting.len() > limit)
        {
            let refused = match self.params.drops_oldest {
                true => self.waiting.pop_front(),
                false => self.waiting.pop_back(),
            };
            if let Some(request) = refused.and_then(|place| self.all.get_mut(place)) {
                request.fate = Fate::Refused(arrival);
            }
        }
        if let Some(request) = self.all.last_mut() {
            request.queue = self.waiting.len();
        }
    }

    /// Workers that are free by then take requests, as long as any wait.
    fn work_until(&mut self, at: Micros) {
        while let Some(free) = self.free.iter_mut().min().filter(|free| **free <= at) {
            let next = match self.params.last_first {
                true => self.waiting.pop_back(),
                false => self.waiting.pop_front(),
            };
            let Some(request) = next.and_then(|place| self.all.get_mut(place)) else {
                return;
            };
            let begin = request.arrival.max(*free);
            request.fate = Fate::Begins(begin);
            *free = begin.plus(request.work);
        }
    }
}
