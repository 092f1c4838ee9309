//! Declaration of the `quorum` lab: scenarios, metrics, and reference results.

use super::model::actions::{READ, READ_FROM, WRITE};
use super::model::{Quorum, params};
use super::views::menus;
use hb_sim::Control::Setting;
use hb_sim::protocol::faults;
use hb_sim::{
    ActionKind, Basis, Control, Lab, ParameterOverride, Reference, Scenario, Symptom, choices,
};

/// The `quorum` lab.
pub static LAB: Lab = Lab {
    version: 4,
    question: "The write was acknowledged. Can the next read still return the old value?",
    parameters: params::PARAMETERS,
    slowdown: 1_000,
    // Excludes "never", which would sit next to the shortest interval.
    inline_overrides: &[ParameterOverride::new(
        params::ANTI_ENTROPY,
        "Anti-entropy interval",
        (5_000, 1_000_000),
    )],
    key_parameters: &[params::N.id(), params::W.id(), params::R.id()],
    upper_bound: menus::upper_bound,
    option_label: menus::option_label,
    actions: ACTIONS,
    scenarios: SCENARIOS,
    initial_scenario: Some(INITIAL),
    symptoms: SYMPTOMS,
    references: REFERENCES,
    custom_batch: Some(super::views::custom_batch),
    ..Lab::for_protocol::<Quorum>(
        "quorum",
        "Quorums",
        "A write goes to N replicas and waits for W acks; a read waits for R responses. See which \
         reads are stale and why, how replicas get repaired, and how likely a stale read is.",
    )
};

choices! {
    /// The numbers measured from a completed run.
    pub enum Metric {
        /// Reads that returned the latest version acknowledged before they started, or a newer one.
        FreshReads = ("fresh-reads", "Fresh reads"),
        /// Reads that missed a version acknowledged before they started.
        StaleReads = ("stale-reads", "Stale reads"),
        /// The most versions by which any read trailed the latest write acknowledged before it
        /// started.
        VersionsBehind = ("versions-behind", "Versions behind"),
        /// Reads that returned an older version than a read that completed before they started.
        NonMonotonicReads = ("non-monotonic-reads", "Non-monotonic reads"),
        /// The version returned by the last completed read: 1 for the first write, and 0 for the
        /// initial price or no read.
        LastRead = ("last-read", "Last version read"),
        /// Writes that received W acks.
        AcknowledgedWrites = ("acknowledged-writes", "Acknowledged writes"),
        /// Latency of the first completed write, in microseconds.
        WriteLatencyUs = ("write-latency-us", "Write latency (µs)"),
        /// Latency of the first completed read, in microseconds.
        ReadLatencyUs = ("read-latency-us", "Read latency (µs)"),
        /// Read repair messages that reached a replica.
        Repairs = ("repairs", "Read repairs"),
        /// Writes that a fallback node stored on behalf of a replica.
        Hints = ("hints", "Hints"),
        /// Replicas missing the latest acknowledged version at the end of the run.
        StaleReplicas = ("stale-replicas", "Stale replicas"),
        /// Replicas that never received a message, for example because they were down.
        UnreachedReplicas = ("unreached-replicas", "Unreached replicas"),
        /// The fewest replicas that strict write and read quorums share: W + R − N, or 0 if they
        /// can miss each other. With regions, it follows from Ana’s and Ben’s levels.
        Overlap = ("overlap", "Quorum overlap"),
    }
}

/// The paper on probabilistically bounded staleness (PBS).
const PBS: &str = "Bailis et al. 2012 (VLDB 5(8))";

/// The known results that the lab is validated against.
const REFERENCES: &[Reference] = &[
    Reference::new(
        Basis::Published,
        "Fraction of reads that are fresh immediately after a write, N = 3, R = W = 1: SSDs, \
         spinning disks, long tail, one near",
    )
    .source(PBS)
    .expected("97.4%, 43.9%, 89.3%, 33%")
    .measured("97.4%, 43.7%, 89.3%, 33.4%")
    .tolerance("0.5 percentage points"),
    Reference::new(
        Basis::Published,
        "p99.9 read/write latency at R = W = 1: SSDs, spinning disks, long tail, one near (ms)",
    )
    .source(PBS)
    .expected("0.66/0.66, 0.66/10.99, 5.58/10.83, 3.4/55.1")
    .measured("0.66/0.66, 0.66/10.92, 5.63/10.76, 3.45/54.51")
    .tolerance("2% (5% for WAN writes)"),
    Reference::new(
        Basis::Analytic,
        "Probability that a read returns one of the last 2 or 3 versions, N = 3, R = W = 1",
    )
    .source(PBS)
    .expected("0.556, 0.704")
    .measured("0.556, 0.704")
    .tolerance("0.0005"),
    Reference::new(
        Basis::Internal,
        "A single run vs. the Monte Carlo trial with the same seed: latencies and whether the read \
         is stale",
    )
    .source("Bailis et al. 2012, section 4.1 (WARS)")
    .expected("stale if C + t + R < W for each of the first R replicas to respond")
    .measured(
        "latencies match in all 2,000 runs; staleness matches in all 955 where it was compared",
    )
    .tolerance("15 µs, the resolution of a run; closer races may differ"),
    Reference::new(
        Basis::Analytic,
        "Two reads concurrent with a write, N = 3, W = R = 2: is the history linearizable?",
    )
    .source("Attiya, Bar-Noy, and Dolev 1995, section 1: not without write-back; yes with it")
    .expected("no; yes")
    .measured("no; yes"),
];

/// The scenario the lab page opens with.
const INITIAL: &str = "unlucky";

/// All scenarios. The first is the default for links that don't name one.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("partial", "Smallest quorums").run("at=4ms").prompt(
        "The write is acknowledged, but the very next read misses it: check which replica \
         responded first.",
    ),
    Scenario::new("unlucky", "Unlucky timing")
        .run("n=5;w=2;r=2;unlucky=on;at=end")
        .prompt(
            "This is the worst timing. Change N, W, and R until Ben’s read is fresh. Select a \
             replica to crash it.",
        )
        .controls(&[Setting(params::N.id()), Setting(params::W.id()), Setting(params::R.id())]),
    Scenario::new("stale-read", "Stale read")
        .run("writes=2;write-interval=10ms;seed=8;at=22ms")
        .prompt(
            "$30 is acknowledged, but the next read still returns $25: check which replica \
             responded first. Then raise W and R.",
        )
        .controls(&[Setting(params::W.id()), Setting(params::R.id())]),
    Scenario::new("majority", "Majority quorums")
        .run("w=2;r=2;at=4ms")
        .prompt("Same latencies, but with W = R = 2: find the replica that’s in both quorums.")
        .controls(&[Setting(params::W.id()), Setting(params::R.id())]),
    Scenario::new("write-all", "Write all, read one")
        .run("w=3")
        .prompt(
            "Same latencies, but with W = 3 and R = 1: any one response is now fresh, but see how \
             long the write takes.",
        )
        .controls(&[Setting(params::W.id())]),
    Scenario::new("blocked", "One replica down")
        .run("w=3;do=0ms:crash-keep:n4,20ms:read:n2")
        .prompt(
            "A is down, so a write that needs all three replicas is never acknowledged: see what a \
             read returns in the meantime.",
        ),
    Scenario::new("unfinished-write", "Non-monotonic reads")
        .run(
            "w=2;r=2;model=uniform;jitter=0%;writes=2;write-interval=100ms;reads=0;\
             do=102ms:delay:n1-n5:200ms,102ms:delay:n1-n6:200ms,130ms:read:n2,\
             131ms:delay:n2-n6:60ms,180ms:read:n3,181ms:delay:n3-n4:60ms;at=205ms",
        )
        .prompt(
            "W + R > N and no node crashes: watch what the two readers see while the second write \
             is in flight.",
        )
        .controls(&[Setting(params::WRITE_BACK.id())]),
    Scenario::new("write-back", "Write-back reads")
        .run("scenario=unfinished-write;write-back=on")
        .prompt(
            "The same race, with write-back enabled: watch what the first reader does before \
             returning and what the second one sees.",
        )
        .controls(&[Setting(params::WRITE_BACK.id())]),
    // The partition names the side with the readers, B, and C, because X and Y exist only while
    // the quorum is sloppy.
    Scenario::new("sloppy", "Sloppy quorum")
        .run(
            "w=2;r=2;model=uniform;jitter=0%;reads=0;sloppy=on;fallback-timeout=30ms;\
             do=0ms:partition:n2.n3.n5.n6,80ms:read:n2,150ms:heal,230ms:read:n3;at=110ms",
        )
        .prompt(
            "A partition isolates the writer with A and two fallback nodes: watch which two nodes \
             ack the write, which two serve the read, and what happens when the partition heals.",
        )
        .controls(&[Setting(params::SLOPPY.id())]),
    Scenario::new("repair", "Read repair")
        .run("r=2;repair=on")
        .prompt(
            "A read with R = 2 finds a stale replica: see which reaches A first, the write or the \
             repair.",
        )
        .controls(&[Setting(params::REPAIR.id())]),
    Scenario::new("anti-entropy", "Anti-entropy")
        .run("w=2;model=uniform;reads=0;anti-entropy=50ms;do=0ms:cut:n1-n6")
        .prompt("The write never reaches C, and no client reads: watch how C catches up anyway.")
        .controls(&[Setting(params::ANTI_ENTROPY.id())]),
    Scenario::new("two-regions", "Two regions")
        .run("regions=2;at=end")
        .prompt(
            "LOCAL_QUORUM waits for only one region. Find levels that make Ben’s read fresh, \
             and see what they cost. Then fail a region.",
        )
        .controls(REGION_CONTROLS),
    Scenario::new("three-regions", "Three regions")
        .run("regions=3;write-level=quorum;read-level=quorum;at=end")
        .prompt(
            "QUORUM waits for five of nine replicas. Fail North, and have Ana write again. \
             Which levels still work?",
        )
        .controls(REGION_CONTROLS),
];

/// The main controls of the scenarios with regions.
const REGION_CONTROLS: &[Control] = &[
    Setting(params::WRITE_LEVEL.id()),
    Setting(params::READ_LEVEL.id()),
    Setting(params::READER_REGION.id()),
    Setting(params::REGIONS.id()),
    Setting(params::REGION_DELAY.id()),
];

/// The symptoms these scenarios demonstrate, indexed for search.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Stale read: a read returns old data")
        .run("scenario=stale-read")
        .observation("$30 is acknowledged, but the very next read returns $25."),
    Symptom::new("Data goes back in time: new, then old again")
        .run("scenario=unfinished-write")
        .observation("One reader gets the new value, and a later reader gets the old one."),
    Symptom::new("A LOCAL_QUORUM read misses a write from another region")
        .run("scenario=two-regions")
        .observation("$25 is acknowledged in East, but a read in West returns $20."),
];

// Action IDs have their own constants so that they can be used as patterns.
const CRASH: ActionKind =
    faults::CRASH.help("Crashes the node. Writes are kept only in memory, so it loses them.");

/// There is no clock skew. Quorums don't depend on clocks, and leaving them accurate lets the
/// operation log use them as true time.
const ACTIONS: &[ActionKind] =
    &faults::except::<22>(&[WRITE, READ, READ_FROM, CRASH], &[faults::CRASH, faults::SKEW]);
