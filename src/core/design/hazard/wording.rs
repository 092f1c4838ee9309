//! Describes hazards to the reader.

use super::{
    Hazard, HazardKind,
    faults::{DURATION, REPLACEMENT, SHORT},
    outages::{LONG_OUTAGE, SLOWNESS},
    under_load::{JITTER, LATE_PERCENT, LATENESS, LOST_PERCENT, QUIET_KEYS},
};
use crate::{Tier, text, timers::LONGEST_TIMER};

/// The word that introduces the kinds of component in a description.
#[derive(Clone, Copy)]
enum Quantifier {
    Any,
    Each,
    Every,
}

impl Quantifier {
    const fn word(self) -> &'static str {
        match self {
            Self::Any => "any",
            Self::Each => "each",
            Self::Every => "every",
        }
    }

    /// Returns the word that joins the list that follows.
    const fn conjunction(self) -> &'static str {
        match self {
            Self::Any => "or",
            Self::Each | Self::Every => "and",
        }
    }
}

impl Hazard {
    /// Returns what a design must do, in a few words.
    pub fn label(&self) -> String {
        let targets = self.targets(Quantifier::Any);
        let event = match self.failure {
            HazardKind::Crash => format!("losing an instance of {targets}"),
            HazardKind::Zone => "losing a zone".to_owned(),
            HazardKind::Restart => format!("a restart of {targets}"),
            HazardKind::StalledReplication => "a crash while replicas lag".to_owned(),
            HazardKind::Outage => format!("an outage of {targets}"),
            HazardKind::RestartDuringOutage => format!("a restart during an outage of {targets}"),
            HazardKind::LostResponses => "lost responses".to_owned(),
            HazardKind::LateResponses => format!("late responses from {targets}"),
            HazardKind::UnevenDelays => "uneven network delays".to_owned(),
            HazardKind::Reordering => "reordered messages".to_owned(),
            HazardKind::Quiet => return "Stays fresh when caches evict nothing".to_owned(),
            HazardKind::Expiry => return "Stays correct after holds expire".to_owned(),
            HazardKind::SideEffects => return "Makes no stray writes or calls".to_owned(),
            HazardKind::Growth => return "Keeps working as data grows".to_owned(),
            HazardKind::Floods => return "Doesn’t flood a failing component".to_owned(),
            HazardKind::Slowness => return "Data survives a slow component".to_owned(),
            HazardKind::LongOutage => return "Accepted work survives a long outage".to_owned(),
            HazardKind::Failover => return "Accepted writes survive a failover".to_owned(),
            HazardKind::AbandonedClaims => {
                return "An abandoned request leaves nothing locked".to_owned();
            }
            HazardKind::FailedClaims => return "A failed request claims nothing".to_owned(),
            HazardKind::FailedUndos => return "Undo steps survive an outage".to_owned(),
            HazardKind::OutdatedCaches => return "Caches catch up with the data".to_owned(),
        };

        if self.data_only { format!("Data survives {event}") } else { format!("Survives {event}") }
    }

    /// Describes what the tests do.
    pub fn describe(&self) -> String {
        let event = self.describe_event();
        if self.data_only {
            format!(
                "{event} Here, requests may fail and work may be late, \
                 but the data must be right in the end."
            )
        } else {
            event
        }
    }

    fn describe_event(&self) -> String {
        let each = self.targets(Quantifier::Each);
        let every = self.targets(Quantifier::Every);
        let removal = format!(
            "Callers stop using a crashed instance after {DURATION}, \
             and a service’s is replaced after {REPLACEMENT}."
        );

        match self.failure {
            HazardKind::Crash => {
                format!("One instance of {each} crashes, one at a time. {removal}")
            }
            HazardKind::Zone => format!(
                "A zone goes down with a third of the instances of {every}, rounded up. {removal}"
            ),
            HazardKind::Restart => format!(
                "One instance of {each} is down for {DURATION}, one at a time. \
                 Only what was in memory is lost."
            ),
            HazardKind::StalledReplication => format!(
                "In {each} in turn, asynchronous replication stalls for {SHORT}, \
                 and then a primary crashes."
            ),
            HazardKind::Outage => format!("For {SHORT}, every call to {each} fails."),
            HazardKind::RestartDuringOutage => format!(
                "For {SHORT}, every call to {each} fails. \
                 Halfway through, all of your services restart."
            ),
            HazardKind::LostResponses => format!(
                "For {DURATION}, {every} loses {LOST_PERCENT}% of its responses \
                 after doing the work. The caller sees a connection reset."
            ),
            HazardKind::LateResponses => format!(
                "For {DURATION}, {LATE_PERCENT}% of the responses from {every} \
                 arrive {LATENESS} late."
            ),
            HazardKind::UnevenDelays => format!(
                "For {DURATION}, half of the responses from {every} arrive {JITTER} late. \
                 This tests for races, so percentage targets don’t apply."
            ),
            HazardKind::Reordering => format!(
                "For {DURATION}, queues and pub/sub hold each message for up to {JITTER}. \
                 A log’s partitions stay in order."
            ),
            HazardKind::Quiet => format!(
                "Traffic drops to a tenth and uses only {QUIET_KEYS} keys, so caches evict nothing."
            ),
            HazardKind::Expiry => format!(
                "Once every hold has expired and every job has run, \
                 new requests ask for the same keys. \
                 Longer timers are shortened to {LONGEST_TIMER}."
            ),
            HazardKind::SideEffects => {
                "Nothing fails, and each endpoint may write and call only what it needs to."
                    .to_owned()
            }
            HazardKind::Growth => {
                "One key gets enough requests to pass every stop-unless limit.".to_owned()
            }
            HazardKind::Floods => {
                format!("Calls to {each} fail briefly, and retries must back off.")
            }
            HazardKind::Slowness => format!(
                "For {LONG_OUTAGE}, {each} responds {SLOWNESS} late, or late enough for a hedge."
            ),
            HazardKind::LongOutage => format!("For {LONG_OUTAGE}, every call to {each} fails."),
            HazardKind::Failover => {
                "A database that has failover loses its primary while replicas lag.".to_owned()
            }
            HazardKind::AbandonedClaims => {
                "Services restart while requests are claiming keys, and users give up.".to_owned()
            }
            HazardKind::FailedClaims => {
                format!("Calls to {each} fail while requests are claiming keys, and users give up.")
            }
            HazardKind::FailedUndos => {
                "Services restart, and then the target of an undo step has an outage.".to_owned()
            }
            HazardKind::OutdatedCaches => {
                "Cached data changes, with and without a restart, and is read again.".to_owned()
            }
        }
    }

    /// Lists the targets, as in “any service or cache.”
    fn targets(&self, quantifier: Quantifier) -> String {
        if self.can_happen_anywhere() {
            return format!("{} component", quantifier.word());
        }

        let conjunction = quantifier.conjunction();
        let mut targets = Vec::new();

        if let Some(name) = &self.component {
            targets.push(text::component(name, self.tier.map_or("component", Tier::label)));
        }
        if !self.every.is_empty() {
            let tiers: Vec<_> = self.every.iter().map(|tier| tier.label()).collect();
            targets.push(format!("{} {}", quantifier.word(), text::list(&tiers, conjunction)));
        }

        text::list(&targets, conjunction)
    }
}
