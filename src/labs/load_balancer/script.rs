//! The events of a run: a short one request by request, a long one in stretches.

use serde::Serialize;

use super::hall::Request;
use super::params::Params;
use super::tally::Tally;
use hb_sim::Micros;

/// In so many stretches a long run is told.
const STRETCHES: u64 = 60;

/// What happened.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub enum Event {
    /// The request of that number came, and each balancer has placed it.
    Came(usize, [Request; 2]),
    /// A request was answered in one of the halls.
    Answered {
        /// Its number, from 1.
        number: usize,
        /// 0 for the upper hall, 1 for the lower.
        hall: usize,
        /// What became of it there.
        request: Request,
    },
    /// A stretch of that length is over, and this was counted in it in each hall.
    Passed(Micros, Box<[Tally; 2]>),
}

/// All events with their moments. Of two at one moment the one that stands first happens first.
pub(super) fn events(params: &Params, halls: &[Vec<Request>; 2]) -> Vec<(Micros, Event)> {
    if params.is_short() {
        one_by_one(halls)
    } else {
        in_stretches(params.length, halls)
    }
}

/// The mean time to an answer that a run in that hall ends with.
pub fn mean(params: &Params, requests: &[Request]) -> Option<Micros> {
    let mut tally = Tally::default();
    let events_only = |one: &&Request| params.is_short() || one.ends < params.length;
    requests
        .iter()
        .filter(events_only)
        .for_each(|one| tally.answer(one));
    tally.mean()
}

fn one_by_one([upper, lower]: &[Vec<Request>; 2]) -> Vec<(Micros, Event)> {
    let mut events = Vec::new();
    for (number, (upper, lower)) in (1..).zip(upper.iter().zip(lower)) {
        let both = [*upper, *lower];
        events.push((upper.arrival, Event::Came(number, both)));
        for (hall, request) in both.into_iter().enumerate() {
            events.push((
                request.ends,
                Event::Answered {
                    number,
                    hall,
                    request,
                },
            ));
        }
    }
    events
}

fn in_stretches(length: Micros, halls: &[Vec<Request>; 2]) -> Vec<(Micros, Event)> {
    let count = (length.0 / 1_000_000).clamp(1, STRETCHES);
    let stretch = Micros(length.0.div_ceil(count));
    let place = |at: Micros| usize::try_from(at.0 / stretch.0).unwrap_or(usize::MAX);
    let mut tallies: Vec<[Tally; 2]> = (0..count).map(|_| Default::default()).collect();
    for (hall, requests) in halls.iter().enumerate() {
        for request in requests {
            if let Some(both) = tallies.get_mut(place(request.arrival)) {
                both[hall].arrive(request);
            }
            if let Some(both) = tallies.get_mut(place(request.ends)) {
                both[hall].answer(request);
            }
        }
    }
    let passed = |(number, both)| {
        (
            Micros(stretch.0 * number),
            Event::Passed(stretch, Box::new(both)),
        )
    };
    (1..=count).zip(tallies).map(passed).collect()
}
