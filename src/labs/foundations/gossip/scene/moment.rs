//! What is true at one moment of a run, and what the scene says about it.

use hb_sim::prose::format_thousands;
use hb_sim::{History, Micros};

use crate::gossip::protocol::{Node, Transfer};
use crate::gossip::world::{ROUND_DURATION, format_rounds};
use crate::gossip::{Epidemic, Gossip, GossipMode, NodeState, Round};

/// How long a round's calls stay on screen before those of the next one set out.
const LINGER: Micros = Micros::from_millis(450);

/// A run, as of one time.
pub(super) struct Moment<'a> {
    /// The whole run, including its future.
    pub epidemic: &'a Epidemic,
    /// The latest round that has ended.
    pub round: Round,
    /// Whether that was the last one.
    pub is_over: bool,
    /// How far the next round's calls have come, once they have set out.
    pub progress: Option<f64>,
}

impl<'a> Moment<'a> {
    /// Returns the state of the run at `at`, or at its end if that is sooner.
    pub fn new(history: &'a History<Gossip>, at: Micros) -> Self {
        let now = at.min(history.end());
        let world = history.world_at(now);
        let round_start = Micros(ROUND_DURATION.0 * u64::from(world.round().number));
        let departure = round_start.plus(LINGER);
        let is_calling = now > departure && !world.is_over();

        Self {
            epidemic: history.last().epidemic(),
            round: world.round(),
            is_over: world.is_over(),
            progress: is_calling.then(|| now.progress(departure, round_start.plus(ROUND_DURATION))),
        }
    }

    /// Returns a node's state after the latest round.
    pub const fn state(&self, node: &Node) -> NodeState {
        node.state_after(self.round.number)
    }

    /// Returns the number of nodes that have the update.
    pub const fn informed(&self) -> u32 {
        self.epidemic.params.nodes - self.round.susceptible
    }

    /// Iterates over the recorded transfers of a round.
    pub fn transfers(&self, round: u32) -> impl Iterator<Item = &Transfer> {
        self.epidemic.transfers.iter().filter(move |transfer| transfer.round == round)
    }

    /// Returns the sentence that explains the moment.
    pub fn callout(&self) -> String {
        let Round { number, susceptible, infective, newly_informed, .. } = self.round;
        let missing = match susceptible {
            1 => "1 node".to_owned(),
            count => format!("{} nodes", format_thousands(count.into())),
        };

        if number == 0 {
            "One node has the new version, v2.".to_owned()
        } else if susceptible == 0 {
            self.success()
        } else if self.is_over {
            "Gossip died out: senders quit after wasted calls.".to_owned()
        } else if self.round.ran_anti_entropy {
            format!("This sync still leaves {missing} on v1.")
        } else if infective == 0 {
            format!("Until the next sync, v1 remains on {missing}.")
        } else if self.round.stopped > 0 {
            "Nodes stop after calling peers that have v2.".to_owned()
        } else if self.round.deliveries > 2 * newly_informed {
            "Most calls now reach a node that has v2.".to_owned()
        } else if self.epidemic.params.mode == GossipMode::Pull {
            "Every node asks random peers for news.".to_owned()
        } else {
            "Nodes with v2 pass it to random peers.".to_owned()
        }
    }

    /// Says how every node got the update, without making luck look like a guarantee.
    fn success(&self) -> String {
        let params = self.epidemic.params;
        let last = self.epidemic.round(self.epidemic.last_informed_round());
        let rumor_had_died = self.epidemic.round(last.number.saturating_sub(1)).infective == 0;

        if rumor_had_died {
            "✓ A periodic sync repairs what gossip missed.".to_owned()
        } else if params.stop_after.is_some() && params.anti_entropy_interval.is_none() {
            "✓ All have v2 this time, but it isn’t guaranteed.".to_owned()
        } else {
            format!("✓ Random calls reach everyone in {}.", format_rounds(last.number))
        }
    }

    /// Returns the scene's text equivalent.
    pub fn description(&self) -> String {
        format!(
            "After {}, the new version has reached {} of {} nodes, and is still being spread by \
             {}. {}",
            format_rounds(self.round.number),
            format_thousands(self.informed().into()),
            format_thousands(self.epidemic.params.nodes.into()),
            format_thousands(self.round.infective.into()),
            self.callout().trim_start_matches(['✓', '✗', ' '])
        )
    }
}
