//! The settings of the sandbox's traffic and faults.

use hb_service_sim::{Arrivals, Design, Distribution, Fault, FaultKind, Keys, Traffic, Workload};
use hb_theory::Micros;

use super::{SECOND, millis};
use crate::{
    MAX_INSTANCES,
    edit::{
        SettingId, display_name,
        form::{Form, Level},
        graph,
    },
    walk,
};

/// The number of evenly spaced start times to offer within a run.
const START_TIMES: u64 = 20;
/// The requests per second after a change from a pattern of arrivals that has no rate.
const INITIAL_RATE: f64 = 100.0;
/// The number of keys after a change from a pattern that has no fixed number.
const INITIAL_KEYS: u32 = 10_000;
/// The share of requests for the hot key, after a change to that pattern.
const INITIAL_HOT_SHARE: f64 = 0.3;
/// The bursts after a change to that pattern.
const INITIAL_BURSTS: Arrivals = Arrivals::Burst { size: 100, every: Some(SECOND) };
/// The closed loop after a change to that pattern.
const INITIAL_CLOSED_LOOP: Arrivals =
    Arrivals::Closed { users: 100, think: Distribution::Exponential(SECOND) };
/// The run's duration divided by the earliest time at which traffic can stop.
const EARLIEST_STOP_DIVISOR: u64 = 100;
/// The run's duration divided by the shortest duration of a fault.
const SHORTEST_FAULT_DIVISOR: u64 = 300;

/// Each kind of fault with its initial strength, and its name.
const FAULTS: [(FaultKind, &str); 20] = [
    (FaultKind::Crash, "Crash"),
    (FaultKind::Pause, "Pause"),
    (FaultKind::Stall, "Stall"),
    (FaultKind::Slow(10.0), "Slowdown"),
    (FaultKind::Delay(Micros::from_millis(100)), "Network delay"),
    (FaultKind::Partition, "Network partition"),
    (FaultKind::ErrorRate(0.5), "Errors"),
    (FaultKind::LostResponses(0.1), "Lost responses"),
    (FaultKind::LateResponses { share: 0.1, delay: SECOND }, "Late responses"),
    (FaultKind::Lag(SECOND), "Replication lag"),
    (FaultKind::Reorder(Micros::from_millis(300)), "Reordering"),
    (FaultKind::Flush, "Cache flush"),
    (FaultKind::Split, "Shard split"),
    (FaultKind::Move, "Shard move"),
    (FaultKind::Replay, "Log replay"),
    (FaultKind::Drain, "Drain from rotation"),
    (FaultKind::Restart, "Restart"),
    (FaultKind::Resume, "Resume"),
    (FaultKind::Heal, "Heal"),
    (FaultKind::Register, "Add to rotation"),
];

/// Declares the settings of the run as a whole.
pub(super) fn visit_run(form: &mut Form<'_>, design: &mut Design, workload: &mut Workload) {
    form.level = Level::More;
    form.number(
        SettingId::Duration,
        "How much time to simulate.",
        &mut workload.duration,
        millis(1_000, 300_000),
    );

    let mut zones = design.zones.unwrap_or(1);
    let changed = form.count(
        SettingId::Zones,
        "Each component’s instances are spread evenly across them.",
        &mut zones,
        1..=5,
    );
    if changed {
        design.zones = Some(zones);
    }
}

/// Declares the settings of a traffic source, in a run that stops at `end`.
pub(super) fn visit_traffic(
    form: &mut Form<'_>,
    design: &Design,
    end: Micros,
    traffic: &mut Traffic,
) {
    visit_arrivals(form, &mut traffic.arrivals);
    visit_keys(form, &mut traffic.keys);
    visit_mix(form, design, traffic);

    form.level = Level::More;
    let clients = design.clients.iter().map(|client| client.name.clone()).collect();
    let name = |client: &String| display_name(client);
    let help = "The client that sends these requests.";
    let changed = form.menu(SettingId::Client, help, &mut traffic.client, clients, &name);
    if changed {
        // The weights were for the previous client's endpoints.
        traffic.mix.clear();
    }

    visit_start(form, "When the requests begin.", &mut traffic.start, end);
    form.optional(
        SettingId::Stop,
        "Stop sending before the run ends.",
        &mut traffic.stop,
        Micros(end.0 / EARLIEST_STOP_DIVISOR)..=end,
    );
    form.optional(
        SettingId::Sessions,
        "Draw requests from this many returning users.",
        &mut traffic.sessions,
        1..=100_000,
    );
    form.number(
        SettingId::Priority,
        "Priority queues serve the highest first.",
        &mut traffic.priority,
        0..=5,
    );
}

/// Declares the weight of each of the client's endpoints, if it has several.
fn visit_mix(form: &mut Form<'_>, design: &Design, traffic: &mut Traffic) {
    let endpoints = graph::endpoints(design, &traffic.client);
    let names: Vec<_> = endpoints.iter().filter_map(|id| id.name(design)).collect();
    if names.len() < 2 {
        return;
    }

    for &name in &names {
        // An empty mix weights all endpoints equally. Any other gives omitted ones no requests.
        let default_weight = if traffic.mix.is_empty() { 1.0 } else { 0.0 };
        let mut weight = traffic.mix.get(name).copied().unwrap_or(default_weight);

        let changed = form.number(
            SettingId::Weight(name.to_owned()),
            "Its share of requests, relative to the other weights.",
            &mut weight,
            0.0..=100.0,
        );
        if changed {
            if traffic.mix.is_empty() {
                traffic.mix.extend(names.iter().map(|&name| (name.to_owned(), 1.0)));
            }
            traffic.mix.insert(name.to_owned(), weight);
        }
    }
}

/// Declares a start time, in a run that stops at `end`.
fn visit_start(form: &mut Form<'_>, help: &'static str, start: &mut Micros, end: Micros) {
    let spacing = end.0 / START_TIMES;
    let mut times: Vec<_> = (0..START_TIMES).map(|step| Micros(spacing * step)).collect();
    times.push(*start);
    times.sort_unstable();
    times.dedup();

    form.menu(SettingId::Start, help, start, times, &Micros::to_string);
}

fn visit_arrivals(form: &mut Form<'_>, arrivals: &mut Arrivals) {
    let rate = match *arrivals {
        Arrivals::Constant(rate) | Arrivals::Poisson(rate) | Arrivals::Ramp { to: rate, .. } => {
            rate
        }
        Arrivals::Burst { .. } | Arrivals::Closed { .. } => INITIAL_RATE,
    };
    let patterns = [
        (Arrivals::Poisson(rate), "Random"),
        (Arrivals::Constant(rate), "Evenly spaced"),
        (Arrivals::Ramp { from: 0.0, to: rate }, "Ramp"),
        (INITIAL_BURSTS, "Bursts"),
        (INITIAL_CLOSED_LOOP, "Closed loop"),
    ];
    form.variant(
        SettingId::Arrivals,
        "Only a closed loop slows down when the system does.",
        arrivals,
        &patterns,
    );

    match arrivals {
        Arrivals::Constant(rate) | Arrivals::Poisson(rate) => {
            form.number(SettingId::Rate, "Requests per second.", rate, 1.0..=20_000.0);
        }
        Arrivals::Ramp { from, to } => {
            form.number(
                SettingId::InitialRate,
                "Requests per second at the start.",
                from,
                0.0..=20_000.0,
            );
            form.number(
                SettingId::FinalRate,
                "Requests per second at the end.",
                to,
                0.0..=20_000.0,
            );
        }
        Arrivals::Burst { size, every } => {
            form.number(SettingId::BurstSize, "Requests that arrive together.", size, 1..=10_000);
            form.optional(
                SettingId::RepeatEvery,
                "The time between bursts.",
                every,
                millis(100, 60_000),
            );
        }
        Arrivals::Closed { users, think } => {
            form.number(
                SettingId::Users,
                "Each waits for a response before sending again.",
                users,
                1..=10_000,
            );
            form.time(SettingId::ThinkTime, "The wait before each request.", think);
        }
    }
}

fn visit_keys(form: &mut Form<'_>, pattern: &mut Keys) {
    let keys = match *pattern {
        Keys::Uniform(keys) | Keys::Zipf { keys, .. } | Keys::Hot { keys, .. } => keys,
        _ => INITIAL_KEYS,
    };
    let patterns = [
        (Keys::Sequential, "Always new"),
        (Keys::Session, "One per session"),
        (Keys::Uniform(keys), "Uniform"),
        (Keys::Zipf { keys, exponent: 1.0 }, "Zipf"),
        (Keys::Hot { keys, share: INITIAL_HOT_SHARE }, "One hot key"),
    ];
    form.variant(SettingId::Keys, "Popular keys help caches and hurt shards.", pattern, &patterns);

    if let Keys::Uniform(keys) | Keys::Zipf { keys, .. } | Keys::Hot { keys, .. } = pattern {
        form.number(
            SettingId::NumberOfKeys,
            "Fewer keys mean more hits and more conflicts.",
            keys,
            1..=1_000_000,
        );
    }
    if let Keys::Zipf { exponent, .. } = pattern {
        form.number(
            SettingId::Skew,
            "The Zipf exponent. At 0, all keys are equally popular.",
            exponent,
            0.0..=3.0,
        );
    }
    if let Keys::Hot { share, .. } = pattern {
        form.percent(SettingId::HotKeyShare, "The share of requests for that one key.", share);
    }
}

/// Declares the settings of a fault, in a run that stops at `end`.
pub(super) fn visit_fault(form: &mut Form<'_>, design: &Design, end: Micros, fault: &mut Fault) {
    visit_fault_kind(form, &mut fault.kind);
    visit_fault_target(form, design, fault);

    visit_start(form, "When it happens.", &mut fault.at, end);
    if fault.kind.recovery().is_some() {
        form.optional(
            SettingId::RecoverAfter,
            "Otherwise, it lasts until the run ends.",
            &mut fault.duration,
            Micros(end.0 / SHORTEST_FAULT_DIVISOR)..=end,
        );
    }
}

/// Declares what goes wrong, and how severely.
fn visit_fault_kind(form: &mut Form<'_>, kind: &mut FaultKind) {
    form.variant(SettingId::Fault, "What goes wrong.", kind, &FAULTS);

    match kind {
        FaultKind::Slow(factor) => {
            form.number(
                SettingId::SlowdownFactor,
                "How many times longer work takes.",
                factor,
                1.2..=100.0,
            );
        }
        FaultKind::Delay(delay) => {
            form.number(
                SettingId::Delay,
                "Added to each incoming request.",
                delay,
                millis(1, 10_000),
            );
        }
        FaultKind::ErrorRate(rate) => {
            form.percent(SettingId::ErrorRate, "The share of requests that fail.", rate);
        }
        FaultKind::LostResponses(share) => {
            form.percent(
                SettingId::ShareLost,
                "The work is done, but the caller sees a reset.",
                share,
            );
        }
        FaultKind::LateResponses { share, delay } => {
            form.percent(SettingId::ShareLate, "The share of responses that are delayed.", share);
            form.number(SettingId::Delay, "How late they are.", delay, millis(1, 10_000));
        }
        FaultKind::Lag(delay) | FaultKind::Reorder(delay) => {
            form.number(
                SettingId::Delay,
                "The longest that a write or a message is held back.",
                delay,
                millis(1, 10_000),
            );
        }
        _ => {}
    }
}

/// Declares the component, instance, and zone that a fault affects.
fn visit_fault_target(form: &mut Form<'_>, design: &Design, fault: &mut Fault) {
    let components = walk::components(design).map(|component| Some(component.name.to_owned()));
    let options = components.chain([None]).collect();
    let name = |component: &Option<String>| display_name(component.as_deref().unwrap_or("all"));
    let changed =
        form.menu(SettingId::Component, "Where it happens.", &mut fault.component, options, &name);
    if changed && fault.instance.is_some() {
        // The new component may have fewer instances, but it has a first one.
        fault.instance = fault.component.is_some().then_some(0);
    }

    // A fault that hits all components has no instances to choose from.
    let component =
        walk::components(design).find(|other| Some(other.name) == fault.component.as_deref());
    let instances = component.map_or(0, |component| component.instances().min(MAX_INSTANCES));
    let help = "A database’s first instance is its primary.";
    visit_one_or_all(form, SettingId::Instance, help, &mut fault.instance, instances);

    // A design without zones has none to choose from.
    let zones = design.zones.unwrap_or(0);
    visit_one_or_all(
        form,
        SettingId::Zone,
        "Only the instances in this zone.",
        &mut fault.zone,
        zones,
    );
}

/// Declares a choice of one of `count` things, shown as a number from 1, or `None` for all of them.
fn visit_one_or_all(
    form: &mut Form<'_>,
    id: SettingId,
    help: &'static str,
    index: &mut Option<usize>,
    count: usize,
) {
    let options = [None].into_iter().chain((0..count).map(Some)).collect();
    let name = |option: &Option<usize>| match option {
        Some(index) => (index + 1).to_string(),
        None => "All".to_owned(),
    };
    form.menu(id, help, index, options, &name);
}
