//! The lab's world: a run computed up front and replayed at one round per second.

use std::sync::Arc;

use super::declaration::LAB;
use super::invariants;
use super::outcome::Outcome;
use super::params::Params;
use super::protocol::{Epidemic, Round};
use super::{Metric, offers};
use hb_sim::prose::{count_of, format_thousands};
use hb_sim::{
    ActionTarget, Config, EventClass, Explanation, History, Importance, Lab, Micros, Offer,
    Property, Queue, Run, World,
};
use hb_theory::stats::percent;

/// The length of a round. At one second, the clock shows the round number.
pub(super) const ROUND_DURATION: Micros = Micros::from_secs(1);

/// A simulated run, and how far it has been replayed.
#[derive(Clone, Debug)]
pub struct Gossip {
    epidemic: Arc<Epidemic>,
    round: Round,
    queue: Queue<()>,
}

/// What the rounds so far have cost.
#[derive(Clone, Copy, Debug)]
pub struct Traffic {
    /// The mean number of deliveries per node, in tenths.
    pub tenths_per_node: u32,
    /// The number of calls lost.
    pub lost: u32,
    /// Whether some calls delivered nothing, such as a lost call or a pull that found no news.
    pub has_empty_calls: bool,
}

impl Traffic {
    /// Formats the deliveries per node, such as `3.3`.
    pub fn per_node(self) -> String {
        format!("{}.{}", self.tenths_per_node / 10, self.tenths_per_node % 10)
    }

    /// Names what is counted. Empty calls aren't, so loss and pull would seem to save messages.
    pub const fn unit(self) -> &'static str {
        if self.lost == 0 && !self.has_empty_calls { "messages" } else { "deliveries" }
    }
}

impl Gossip {
    /// Returns the whole run, including future rounds.
    pub fn epidemic(&self) -> &Epidemic {
        &self.epidemic
    }

    /// Returns the most recent round.
    pub const fn round(&self) -> Round {
        self.round
    }

    /// Adds up the rounds that have been played.
    pub fn traffic(&self) -> Traffic {
        let nodes = self.epidemic.params.nodes;
        let past =
            self.epidemic.rounds.iter().take_while(|round| round.number <= self.round.number);
        let deliveries: u32 = past.clone().map(|round| round.deliveries).sum();
        Traffic {
            tenths_per_node: (deliveries * 10 + nodes / 2) / nodes,
            has_empty_calls: past.clone().any(|round| round.calls > round.deliveries),
            lost: past.map(|round| round.lost).sum(),
        }
    }

    /// Returns `true` if the last round has been played.
    pub fn is_over(&self) -> bool {
        self.round == self.epidemic.last_round()
    }
}

impl World for Gossip {
    type Scheduled = ();
    type Event = Round;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, seed: u64) -> Self {
        let epidemic = Epidemic::simulate(Params::from_config(config), seed);
        let mut queue = Queue::new();
        queue.schedule(ROUND_DURATION, ());
        Self { round: epidemic.round(0), epidemic: Arc::new(epidemic), queue }
    }

    fn queue(&self) -> &Queue<()> {
        &self.queue
    }

    fn queue_mut(&mut self) -> &mut Queue<()> {
        &mut self.queue
    }

    fn handle(&mut self, (): (), _class: EventClass) -> Option<Round> {
        self.round = self.epidemic.round(self.round.number + 1);
        if !self.is_over() {
            self.queue.schedule(self.queue.now().plus(ROUND_DURATION), ());
        }
        Some(self.round)
    }

    fn describe(&self, round: &Round) -> String {
        if round.calls == 0 {
            return format!("Round {}: no node spreads the update.", round.number);
        }

        let anti_entropy = if round.ran_anti_entropy { ", with anti-entropy" } else { "" };
        let calls = count_of(round.calls.into(), "call");
        let lost = match round.lost {
            0 => String::new(),
            lost => format!(", {} lost", format_thousands(lost.into())),
        };
        let informed = count_of(round.newly_informed.into(), "node");
        let get = if round.newly_informed == 1 { "gets" } else { "get" };
        let stopped = match round.stopped {
            0 => String::new(),
            1 => ", 1 stops".to_owned(),
            count => format!(", {} stop", format_thousands(count.into())),
        };
        let remaining = match round.susceptible {
            0 => "Every node has it".to_owned(),
            1 => "1 is still uninformed".to_owned(),
            count => format!("{} are still uninformed", format_thousands(count.into())),
        };

        format!(
            "Round {}{anti_entropy}: {calls}{lost}; {informed} {get} the update for the \
             first time{stopped}. {remaining}.",
            round.number
        )
    }

    fn importance(&self, round: &Round) -> Importance {
        let informed_last_node = round.susceptible == 0 && round.newly_informed > 0;
        let rumor_died_early = round.is_stalled() && round.stopped > 0;

        if round.calls == 0 {
            Importance::Routine
        } else if informed_last_node {
            Importance::Milestone
        } else if rumor_died_early {
            Importance::Setback
        } else {
            Importance::Normal
        }
    }

    fn explain(history: &History<Self>, at: Micros) -> Option<Explanation> {
        Some(Outcome::at(history, at).explain())
    }

    fn offers(&self, run: &Run, selection: ActionTarget) -> Vec<Offer> {
        offers::of(run, selection)
    }

    fn properties() -> &'static [Property<Self>] {
        invariants::ALL
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        let epidemic = history.last().epidemic();
        Some(match metric {
            Metric::Rounds => epidemic.last_informed_round() as f64,
            Metric::Missed => epidemic.last_round().susceptible as f64,
            Metric::MissedPercent => {
                percent(epidemic.last_round().susceptible.into(), epidemic.params.nodes.into())?
            }
            Metric::Messages => f64::from(history.last().traffic().tenths_per_node * 10),
        })
    }
}

/// Formats a number of rounds, such as `3 rounds`.
pub fn format_rounds(count: u32) -> String {
    count_of(count.into(), "round")
}
