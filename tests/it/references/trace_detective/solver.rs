//! The chapter's comparisons as a procedure. It sees no more than the pictures show, so where it finds the
//! fault, a reader can.

use hb_labs::trace_detective::case::{Fault, SERVICES};
use hb_labs::trace_detective::evidence::{Look, Trace, millis};
use hb_labs::trace_detective::shop::{Call, Shop};

/// What the detective says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The place of the service in [`SERVICES`].
    pub service: usize,
    /// What is wrong there.
    pub fault: Fault,
    /// How long the looks took.
    pub minutes: u64,
}

/// Reads nine slow traces, then the split if these do not tell, then the logs.
pub fn solve(shop: &Shop) -> Finding {
    let slow: Vec<Trace> = (91..100).map(|percentile| shop.trace(percentile)).collect();
    let called = |service: &usize| slow.iter().map(|one| one.called(*service)).sum::<u32>();
    let service = (0..SERVICES.len()).max_by_key(called).unwrap_or_default();
    let split = Look::Split.minutes();
    let (fault, minutes) = by_traces(&slow, service)
        .map(|fault| (fault, 0))
        .or_else(|| Some((by_split(shop, service)?, split)))
        .unwrap_or_else(|| (by_logs(&slow, service), split + Look::Logs.minutes()));
    Finding {
        service,
        fault,
        minutes,
    }
}

fn by_traces(slow: &[Trace], service: usize) -> Option<Fault> {
    match slow.iter().map(|one| one.to(service).count()).max()? {
        ..=1 => None,
        2..=3 => Some(Fault::Retries),
        _ => Some(Fault::Chatty),
    }
}

fn by_split(shop: &Shop, service: usize) -> Option<Fault> {
    let split = shop.split();
    let ways = [
        (&split.versions[..], Fault::Version),
        (&split.regions[..], Fault::Packets),
        (&split.shards[service][..], Fault::HotKey),
    ];
    let found = ways.into_iter().find(|(groups, _)| one_differs(groups));
    found.map(|(_, fault)| fault)
}

/// Whether one group has five times the share of any other.
fn one_differs(groups: &[u32]) -> bool {
    let worst = groups.iter().max().copied().unwrap_or_default();
    groups.iter().filter(|share| **share * 5 > worst).count() == 1
}

fn by_logs(slow: &[Trace], service: usize) -> Fault {
    let lines: Vec<&Call> = slow
        .iter()
        .filter_map(|one| one.to(service).last())
        .collect();
    let mostly = |is_so: fn(&Call) -> bool| {
        lines.iter().filter(|line| is_so(line)).count() * 2 > lines.len()
    };
    if mostly(|line| line.missed) {
        Fault::Cache
    } else if mostly(|line| millis(line.ended - line.began) > 100) {
        Fault::Query
    } else if mostly(|line| line.ahead > 15) {
        Fault::Flood
    } else {
        Fault::Pauses
    }
}
