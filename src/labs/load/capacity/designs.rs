//! Estimates for the five designs in the design interview chapter. Each design has at most four that size machines,
//! and a provisioned fleet serves the first of those.

use std::fmt;

use super::estimate::QuantityUnit::{Bitrate, Bytes, Dollars, Fraction, Plain, PricePerByte};
use super::estimate::{Estimate, Quantity, QuantityUnit, format_number};
use super::params;
use super::params::Design;
use hb_sim::{Config, Param};

const DAY: Quantity = Quantity(86_400.0, Plain(" s"));
const YEAR: Quantity = Quantity(365.0, Plain(" days"));
const RATE: QuantityUnit = Plain("/s");
const MILLION: f64 = 1e6;
const BILLION: f64 = 1e9;
/// Backup restore throughput, in bytes per second.
const RESTORE_RATE: f64 = 500e6;

/// A run's assumptions, read as quantities.
struct Assumptions<'a>(&'a Config);

impl Assumptions<'_> {
    fn get(&self, key: Param<u32>) -> f64 {
        self.0.get(key).into()
    }

    /// Reads a parameter and multiplies it by `scale`.
    fn amount(&self, key: Param<u32>, scale: f64, unit: QuantityUnit) -> Quantity {
        Quantity(self.get(key) * scale, unit)
    }

    /// Like `amount`, for a parameter that scales with the number of users.
    fn scaled_by_users(&self, key: Param<u32>, scale: f64, suffix: &'static str) -> Quantity {
        self.amount(key, scale * self.get(params::USERS) / 100.0, Plain(suffix))
    }

    /// Scales an average to its peak and sets the capacity per machine.
    fn at_peak(&self, average: Estimate, per_machine: Quantity) -> Estimate {
        match self.0.get(params::PEAK) {
            1 => average,
            _ => average.times(self.amount(params::PEAK, 1.0, Plain(" at peak"))),
        }
        .with_capacity(per_machine)
    }

    fn requests(&self) -> Quantity {
        self.amount(params::REQUESTS, 1.0, RATE)
    }

    fn operations(&self) -> Quantity {
        self.amount(params::OPERATIONS, 1_000.0, RATE)
    }

    fn memory(&self) -> Quantity {
        self.amount(params::MEMORY, BILLION, Bytes(""))
    }

    /// Returns the storage per machine, limited to what can be restored in the allowed time.
    fn disk(&self) -> Quantity {
        self.amount(params::RESTORE_TIME, 3_600.0 * RESTORE_RATE, Bytes(""))
    }

    fn link_capacity(&self, unit: QuantityUnit) -> Quantity {
        self.amount(params::BANDWIDTH, BILLION / 8.0, unit)
    }
}

/// The measure of a design's users that its estimates start from.
#[derive(Clone, Copy, Debug)]
pub struct Audience {
    /// How many there are.
    pub count: f64,
    /// What is counted, such as `phones`.
    pub unit: &'static str,
}

impl Audience {
    /// Reads it from a run's assumptions.
    pub fn new(config: &Config) -> Self {
        let (key, scale, unit) = match config.get(params::DESIGN) {
            Design::Shortener => (params::CLICKS, MILLION, "clicks per day"),
            Design::Instagram => (params::DAILY_USERS, MILLION, "daily users"),
            Design::Whatsapp => (params::PHONES, MILLION, "phones"),
            Design::Uber => (params::DRIVERS, 1_000.0, "drivers"),
            Design::Netflix => (params::HOURS, BILLION, "hours watched"),
        };
        Self { count: Assumptions(config).scaled_by_users(key, scale, "").0, unit }
    }
}

impl fmt::Display for Audience {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", format_number(self.count), self.unit)
    }
}

/// Returns a run's estimates in the order they are computed.
pub fn estimates(config: &Config) -> Vec<Estimate> {
    let assumptions = Assumptions(config);
    let mut rows = match config.get(params::DESIGN) {
        Design::Instagram => instagram(&assumptions),
        Design::Whatsapp => whatsapp(&assumptions),
        Design::Uber => uber(&assumptions),
        Design::Netflix => netflix(&assumptions),
        Design::Shortener => shortener(&assumptions),
    };
    let first = rows.iter().find(|estimate| estimate.is_sizing());
    if let Some((load, per_machine)) = first
        .and_then(|estimate| Some((estimate.result, estimate.per_machine?)))
        .filter(|_| config.get(params::SERVERS_PER_ZONE) > 0)
    {
        for (name, zones) in [(ALL_ZONES, 3.0), (ZONE_DOWN, 2.0)] {
            let servers = assumptions.amount(params::SERVERS_PER_ZONE, zones, Plain(" servers"));
            rows.push(
                Estimate::new(name, load)
                    .divided_by(servers)
                    .divided_by(per_machine)
                    .with_unit(Fraction("")),
            );
        }
    }
    rows
}

/// The name of the estimate for fleet utilization with all zones up.
pub const ALL_ZONES: &str = "Load, all three zones";
/// The name of the estimate for fleet utilization with one zone down.
pub const ZONE_DOWN: &str = "Load, one zone down";

fn shortener(assumptions: &Assumptions<'_>) -> Vec<Estimate> {
    let (clicks, links) = (
        assumptions.scaled_by_users(params::CLICKS, MILLION, "/day"),
        assumptions.scaled_by_users(params::LINKS, MILLION, "/day"),
    );
    let size = assumptions.amount(params::LINK_SIZE, 1.0, Bytes(""));
    let redirects = assumptions
        .at_peak(Estimate::new("Redirects", clicks).divided_by(DAY), assumptions.requests());
    let bandwidth = Estimate::new("Bandwidth", redirects.result)
        .times(size)
        .with_capacity(assumptions.link_capacity(Bytes("/s")));
    vec![
        redirects,
        assumptions
            .at_peak(Estimate::new("New links", links).divided_by(DAY), assumptions.requests()),
        Estimate::new(
            "Storage",
            assumptions.scaled_by_users(params::ACTIVE_LINKS, BILLION, " links"),
        )
        .times(size)
        .with_capacity(assumptions.disk()),
        bandwidth,
        Estimate::new("Storage growth", links).times(size).with_unit(Bytes("/day")),
    ]
}

fn instagram(assumptions: &Assumptions<'_>) -> Vec<Estimate> {
    let users = assumptions.scaled_by_users(params::DAILY_USERS, MILLION, " users");
    let daily = |per_user: f64| Quantity(users.0 * per_user, Plain("/day"));
    let (posts, feed_views) =
        (daily(assumptions.get(params::POSTS) / 100.0), daily(assumptions.get(params::FEED_VIEWS)));
    let fan_out = |name, events, suffix| {
        let average = Estimate::new(name, events).divided_by(DAY).times(assumptions.amount(
            params::FOLLOWS,
            1.0,
            Plain(suffix),
        ));
        assumptions.at_peak(average, assumptions.operations())
    };
    let (mut push, mut pull) = (
        fan_out("Fan-out on write", posts, " feeds"),
        fan_out("Fan-out on read", feed_views, " lists"),
    );
    push.is_rejected = posts.0 > feed_views.0;
    pull.is_rejected = !push.is_rejected;
    let celebrity = Estimate::new(
        "Celebrity post",
        assumptions.amount(params::CELEBRITY_FOLLOWERS, MILLION, Plain(" followers")),
    );
    let mut celebrity = celebrity
        .divided_by(Quantity(30.0, Plain(" s deadline")))
        .with_capacity(assumptions.operations());
    let feeds = Estimate::new("Feed cache", users)
        .times(Quantity(500.0, Plain(" IDs")))
        .times(Quantity(8.0, Bytes("")));
    let mut feeds = feeds.with_capacity(assumptions.memory());
    // Without fan-out on write, there is no feed cache and no celebrity fan-out.
    (celebrity.is_rejected, feeds.is_rejected) = (push.is_rejected, push.is_rejected);
    let photos = Estimate::new("Photos", posts)
        .times(assumptions.amount(params::PHOTO_SIZE, 1_000.0, Bytes("")))
        .with_unit(Bytes("/day"));
    let bill = Estimate::new("Bill after a year", photos.result)
        .times(YEAR)
        .times(Quantity(0.023 / BILLION, PricePerByte));
    vec![push, pull, celebrity, feeds, photos, bill.with_unit(Dollars("/month"))]
}

fn whatsapp(assumptions: &Assumptions<'_>) -> Vec<Estimate> {
    let (messages, size) = (
        assumptions.scaled_by_users(params::MESSAGES, BILLION, "/day"),
        assumptions.amount(params::MESSAGE_SIZE, 1.0, Bytes("")),
    );
    let average = Estimate::new("Messages", messages).divided_by(DAY).with_unit(RATE);
    // Little's law: backlog = arrival rate × time queued.
    let queued = Estimate::new("Undelivered", average.result)
        .times(assumptions.amount(params::OFFLINE, 0.01, Fraction("")))
        .times(assumptions.amount(params::QUEUE_TIME, 3_600.0, Plain(" s")))
        .with_unit(Plain(" messages"));
    let undelivered = Estimate::new("Storage", queued.result).times(size).with_unit(Bytes(""));
    let days = if assumptions.0.get(params::RETENTION) == 1 { " day" } else { " days" };
    let stored = match assumptions.0.get(params::RETENTION) {
        0 => undelivered,
        _ => Estimate::new("Storage", messages)
            .times(assumptions.amount(params::RETENTION, 1.0, Plain(days)))
            .times(size)
            .plus(undelivered.result),
    };
    let rate = assumptions.at_peak(average, assumptions.requests());
    let bandwidth = Estimate::new("Bandwidth", rate.result)
        .times(size)
        .with_capacity(assumptions.link_capacity(Bytes("/s")));
    let connections = Estimate::new(
        "Connections",
        assumptions.scaled_by_users(params::PHONES, MILLION, " phones"),
    )
    .times(Quantity(1.0, Plain(" each")));
    vec![
        rate,
        connections.with_capacity(assumptions.amount(params::CONNECTIONS, 1.0, Plain(""))),
        queued,
        stored.with_capacity(assumptions.disk()),
        bandwidth,
    ]
}

fn uber(assumptions: &Assumptions<'_>) -> Vec<Estimate> {
    let drivers = assumptions.scaled_by_users(params::DRIVERS, 1_000.0, " drivers");
    let updates = Estimate::new("Location updates", drivers).divided_by(assumptions.amount(
        params::UPDATE_INTERVAL,
        1.0,
        Plain(" s"),
    ));
    let updates = assumptions.at_peak(updates, assumptions.operations());
    let trips = assumptions.at_peak(
        Estimate::new("Trips", assumptions.scaled_by_users(params::TRIPS, MILLION, "/day"))
            .divided_by(DAY),
        assumptions.requests(),
    );
    let ratio = Estimate::new("Updates per trip", updates.result)
        .divided_by(trips.result)
        .with_unit(Plain(""));
    let memory = Estimate::new("Memory", drivers).times(assumptions.amount(
        params::LOCATION_SIZE,
        1.0,
        Bytes(""),
    ));
    vec![updates, trips, memory.with_capacity(assumptions.memory()), ratio]
}

fn netflix(assumptions: &Assumptions<'_>) -> Vec<Estimate> {
    let (hours, bitrate) = (
        assumptions.scaled_by_users(params::HOURS, BILLION, " hours"),
        assumptions.amount(params::BITRATE, MILLION / 8.0, Bitrate),
    );
    let streams = Estimate::new("Concurrency", hours)
        .divided_by(Quantity(4_416.0, Plain(" hours in six months")))
        .with_unit(Plain(" streams"));
    let periodic_rate = |name, seconds| {
        assumptions.at_peak(
            Estimate::new(name, streams.result).divided_by(seconds),
            assumptions.requests(),
        )
    };
    let video = assumptions.at_peak(
        Estimate::new("Video", streams.result).times(bitrate),
        assumptions.link_capacity(Bitrate),
    );
    let saves = periodic_rate(
        "Progress saves",
        assumptions.amount(params::SAVE_INTERVAL, 1.0, Plain(" s")),
    );
    let starts = periodic_rate(
        "Playback starts",
        assumptions.amount(params::SESSION_LENGTH, 60.0, Plain(" s")),
    );
    let hourly = Quantity(bitrate.0 * 3_600.0, Bytes(""));
    let bill = Estimate::new("Cloud egress", hours)
        .times(hourly)
        .times(Quantity(0.09 / BILLION, PricePerByte));
    vec![streams, video, saves, starts, bill.with_unit(Dollars(" in six months"))]
}
