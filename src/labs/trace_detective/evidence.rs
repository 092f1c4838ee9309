//! What monitors show of the shop: one trace, charts by service, and the bad checkouts split by what is known of them.

use hb_theory::stats::quantile;
use serde::Serialize;

use super::case::{REGIONS, SERVICES, SHARDS};
use super::params;
use super::shop::{Call, Checkout, HOP, MS, RATE, SECONDS, Shop};
use hb_sim::{Param, choices};

/// A checkout that takes more milliseconds than this is late.
pub const LATE: u32 = 250;

/// A way of looking that takes time. Traces take none: they come with the alarm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Look {
    /// The metrics of each service.
    Charts,
    /// The bad checkouts by region, version and shard.
    Split,
    /// The lines that the services wrote.
    Logs,
}

impl Look {
    /// All of them, the quickest first.
    pub const ALL: [Self; 3] = [Self::Charts, Self::Split, Self::Logs];

    /// Returns the switch that opens this evidence.
    pub const fn key(self) -> Param<bool> {
        match self {
            Self::Charts => params::CHARTS,
            Self::Split => params::SPLIT,
            Self::Logs => params::LOGS,
        }
    }

    /// How many minutes it takes.
    pub const fn minutes(self) -> u64 {
        match self {
            Self::Charts => 1,
            Self::Split => 2,
            Self::Logs => 3,
        }
    }
}

choices! {
    /// When the tracing library begins a server's span.
    pub enum Spans {
        /// Queueing time appears as a gap before the span.
        Work = ("work", "when work starts"),
        /// Queueing time is included in the span.
        Arrival = ("arrival", "on arrival"),
    }
}

impl Spans {
    /// When the span of a call begins.
    pub const fn begin(self, call: &Call) -> u32 {
        match self {
            Self::Work => call.began,
            Self::Arrival => call.arrived,
        }
    }
}

/// One checkout with its calls.
#[derive(Clone, Debug)]
pub struct Trace {
    /// The checkout.
    pub checkout: Checkout,
    /// Its calls, in their order.
    pub calls: Vec<Call>,
}

impl Trace {
    /// Its calls to one service.
    pub fn to(&self, service: usize) -> impl Iterator<Item = &Call> {
        self.calls
            .iter()
            .filter(move |call| call.service == service)
    }

    /// The caller's time for a service, from the first call to the last answer, in milliseconds.
    pub fn called(&self, service: usize) -> u32 {
        let ends = self.to(service).next().zip(self.to(service).last());
        ends.map_or(0, |(first, last)| millis(last.ended + HOP - first.sent))
    }

    /// The service's own time, all its spans together, in milliseconds.
    pub fn spanned(&self, service: usize, spans: Spans) -> u32 {
        millis(
            self.to(service)
                .map(|call| call.ended - spans.begin(call))
                .sum(),
        )
    }

    /// The service for which `checkout` waited longest.
    pub fn longest(&self) -> usize {
        let all = 0..SERVICES.len();
        all.max_by_key(|service| self.called(*service))
            .unwrap_or_default()
    }
}

/// The metrics of one service, over all its shards.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chart {
    /// Calls a second.
    pub calls: u32,
    /// The 99th percentile of its spans, in milliseconds.
    pub slow: u32,
    /// How busy its workers are, in percent.
    pub busy: u32,
}

/// How many of 100 checkouts are late or fail, in each group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Split {
    /// By [`REGIONS`].
    pub regions: [u32; REGIONS.len()],
    /// The old version, and the new one.
    pub versions: [u32; 2],
    /// By the shards of each service.
    pub shards: [[u32; SHARDS]; SERVICES.len()],
}

impl Checkout {
    /// Whether it was answered, but too late.
    pub const fn is_late(&self) -> bool {
        !self.failed && self.took > LATE * MS
    }

    /// Whether it was late or failed.
    pub const fn is_bad(&self) -> bool {
        self.failed || self.is_late()
    }
}

impl Shop {
    /// The place of the checkout whose time is that percentile, from 1 to 100.
    pub fn place_of(&self, percentile: usize) -> usize {
        let rank = (self.by_time.len() * percentile / 100).saturating_sub(1);
        self.by_time.get(rank).copied().unwrap_or_default()
    }

    /// The trace of that checkout.
    pub fn trace(&self, percentile: usize) -> Trace {
        let place = self.place_of(percentile);
        let calls = self.calls.iter().filter(|call| call.checkout == place);
        Trace {
            checkout: self.checkouts[place],
            calls: calls.copied().collect(),
        }
    }

    /// The metrics of a service.
    pub fn chart(&self, service: usize, spans: Spans) -> Chart {
        let own = self.calls.iter().filter(|call| call.service == service);
        let mut times: Vec<u32> = own.map(|call| call.ended - spans.begin(call)).collect();
        times.sort_unstable();
        let (calls, worked) = self.load[service];
        let workers = SERVICES[service].workers * u32::try_from(SHARDS).unwrap_or(1);
        Chart {
            calls: calls / SECONDS,
            slow: quantile(&times, 0.99).map_or(0, millis),
            // Work that is left when the four seconds end has been counted as well.
            busy: percent(worked / MS, workers * SECONDS * 1_000).min(100),
        }
    }

    /// The bad checkouts by region, version and shard.
    pub fn split(&self) -> Split {
        use std::array::from_fn;
        let bad = |group: &dyn Fn(&Checkout) -> bool| self.share(group, Checkout::is_bad);
        Split {
            regions: from_fn(|region| bad(&|one| one.region == region)),
            versions: [false, true].map(|is_new| bad(&|one| one.is_new == is_new)),
            shards: from_fn(|service| from_fn(|shard| bad(&|one| one.shards[service] == shard))),
        }
    }

    /// How many of 100 checkouts are late, and how many fail.
    pub fn harm(&self) -> (u32, u32) {
        let late = self.share(&|_| true, Checkout::is_late);
        (late, self.share(&|_| true, |one| one.failed))
    }

    /// How many checkouts are late or fail in so many minutes.
    pub fn harmed_in(&self, minutes: u64) -> u64 {
        let (late, failed) = self.harm();
        minutes * u64::from((late + failed) * RATE * 60 / 100)
    }

    /// Of how many in 100 of a group something is true.
    fn share(&self, group: &dyn Fn(&Checkout) -> bool, is_so: fn(&Checkout) -> bool) -> u32 {
        let members = self.checkouts.iter().filter(|one| group(one));
        let count = |(part, all), one| (part + u32::from(is_so(one)), all + 1);
        let (part, all) = members.fold((0, 0), count);
        percent(part, all)
    }
}

/// Microseconds as the nearest milliseconds.
pub const fn millis(micros: u32) -> u32 {
    (micros + MS / 2) / MS
}

fn percent(part: u32, whole: u32) -> u32 {
    (part * 100 + whole / 2) / whole.max(1)
}
