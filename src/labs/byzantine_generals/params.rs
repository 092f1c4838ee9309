//! Typed parameters: the generals, the traitors, and what each traitor tells whom.

use std::ops::Range;

use serde::Serialize;

use hb_sim::{Choice, Config, Parameter, inherit_groups};

/// A general's ID. 0 is the commander, and the rest are lieutenants.
pub type General = u8;

/// The commander.
pub const P: General = 0;
/// The lieutenant who is always loyal.
pub const A: General = 1;
/// The first lieutenant who can be a traitor.
pub const B: General = 2;
/// The second lieutenant who can be a traitor.
pub const C: General = 3;

/// Returns a general's name: `p`, then `a` through `f`.
pub fn name(general: General) -> &'static str {
    let names = ["p", "a", "b", "c", "d", "e", "f"];
    names.get(usize::from(general)).copied().unwrap_or("?")
}

/// Returns the ID of the parameter that controls what traitor `from` tells `to`, such as `b-a`.
pub fn strategy_parameter_id(from: General, to: General) -> String {
    format!("{}-{}", name(from), name(to))
}

/// The value that the generals must agree on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum Order {
    /// Attack.
    Attack,
    /// Retreat. This is also the default for a missing message (section 3 of the paper).
    #[default]
    Retreat,
}

impl Order {
    /// Returns the opposite order.
    #[must_use]
    pub const fn opposite(self) -> Self {
        match self {
            Self::Attack => Self::Retreat,
            Self::Retreat => Self::Attack,
        }
    }

    /// Returns the order as a lowercase word.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Attack => "attack",
            Self::Retreat => "retreat",
        }
    }
}

/// How a traitor treats every message to one recipient. Variants are in the same order as the
/// parameter's options.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Strategy {
    /// Sends what a loyal general would send.
    #[default]
    Truth,
    /// Sends the opposite order.
    Opposite,
    /// Sends nothing.
    Silent,
}

/// How a lieutenant breaks a tie between the two orders.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tiebreaker {
    /// Retreats, as in the paper.
    #[default]
    Retreat,
    /// Attacks.
    Attack,
    /// Follows the order received directly from the commander.
    TrustCommander,
}

/// The parameters of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Params {
    /// The number of generals, including the commander (n in the paper).
    pub generals: General,
    /// The generals who are traitors.
    pub traitors: Vec<General>,
    /// The commander's intended order.
    pub order: Order,
    /// Whether messages are signed (SM) or oral (OM).
    pub signed: bool,
    /// The number of message rounds (m + 1 in the paper).
    pub rounds: usize,
    /// The tiebreaking rule.
    pub tiebreaker: Tiebreaker,
    /// The sender, recipient, and strategy for each link on which a traitor is not truthful.
    pub lies: Vec<(General, General, Strategy)>,
}

impl Params {
    /// Reads the parameters from `config`.
    pub fn from_config(config: &Config) -> Self {
        let generals: General = config.count("generals");
        let selected: &[General] = config.pick("traitors", &[&[B][..], &[P], &[P, B], &[B, C]]);
        let existing = selected
            .iter()
            .copied()
            .filter(|general| *general < generals);
        let traitors: Vec<General> = existing.collect();
        let mut lies = Vec::new();
        for &from in &traitors {
            for to in (A..generals).filter(|to| *to != from) {
                let strategies = [Strategy::Truth, Strategy::Opposite, Strategy::Silent];
                match config.pick(&strategy_parameter_id(from, to), &strategies) {
                    Strategy::Truth => {}
                    strategy => lies.push((from, to, strategy)),
                }
            }
        }
        Self {
            generals,
            traitors,
            order: config.pick("order", &[Order::Attack, Order::Retreat]),
            signed: config.is_on("signed"),
            rounds: config.count("rounds"),
            tiebreaker: config.pick(
                "doubt",
                &[
                    Tiebreaker::Retreat,
                    Tiebreaker::Attack,
                    Tiebreaker::TrustCommander,
                ],
            ),
            lies,
        }
    }

    /// Returns every general except the commander.
    pub const fn lieutenants(&self) -> Range<General> {
        A..self.generals
    }

    /// Returns `true` if `general` follows the algorithm.
    pub fn is_loyal(&self, general: General) -> bool {
        !self.traitors.contains(&general)
    }

    /// Returns the strategy that `from` uses with `to`.
    pub fn strategy(&self, from: General, to: General) -> Strategy {
        let lie = self.lies.iter().find(|lie| (lie.0, lie.1) == (from, to));
        lie.map_or(Strategy::Truth, |lie| lie.2)
    }

    /// Returns `true` if theorem 1 or 2 of the paper guarantees that no lie can succeed. Both
    /// require a tiebreaker that gives every lieutenant the same result.
    pub fn is_safe(&self) -> bool {
        let tolerated = self.rounds.saturating_sub(1);
        let has_enough_generals = self.signed || usize::from(self.generals) > 3 * tolerated;
        self.traitors.len() <= tolerated
            && has_enough_generals
            && self.tiebreaker != Tiebreaker::TrustCommander
    }

    /// With three generals, returns the run in which the other general is the traitor but a
    /// receives the same messages (figures 1 and 2 of the paper). There is no such run if the
    /// commander sends nothing to a, since that exposes the commander.
    pub fn indistinguishable_run(&self) -> Option<Self> {
        let (traitor, order, lie) = match (self.generals, self.traitors.as_slice()) {
            (3, [B]) => (P, self.order, (P, B, self.strategy(B, A))),
            (3, [P]) => {
                let (order, strategy) = match (self.strategy(P, A), self.strategy(P, B)) {
                    (Strategy::Silent, _) => return None,
                    (Strategy::Truth, strategy) => (self.order, strategy),
                    (Strategy::Opposite, Strategy::Truth) => {
                        (self.order.opposite(), Strategy::Opposite)
                    }
                    (Strategy::Opposite, Strategy::Opposite) => {
                        (self.order.opposite(), Strategy::Truth)
                    }
                    (Strategy::Opposite, Strategy::Silent) => {
                        (self.order.opposite(), Strategy::Silent)
                    }
                };
                (B, order, (B, A, strategy))
            }
            _ => return None,
        };
        Some(Self {
            traitors: vec![traitor],
            order,
            lies: vec![lie],
            ..self.clone()
        })
    }
}

/// All parameters. Options must be listed in the order that `Params::from_config` expects.
pub(super) const PARAMETERS: &[Parameter] = &inherit_groups([
    Parameter::count("generals", "Generals", (3, 7), 3)
        .group("Protocol")
        .help("Commander p plus the lieutenants, including traitors."),
    Parameter::choice("traitors", "Your role", TRAITORS, 0)
        .help("The traitors you control. The loyal generals don’t know who they are."),
    Parameter::switch("signed", "Signed messages", false)
        .help("Each general signs the orders it sends or relays. A loyal general’s signature can’t be forged."),
    Parameter::count("rounds", "Rounds", (1, 3), 2)
        .help("In round 1, p gives the order. In each later round, the lieutenants relay what they received. The protocol needs one more round than there are traitors. Without signatures, a third round is also another chance to lie: with four generals, it lets a single traitor win."),
    Parameter::choice("order", "Commander’s order", ORDERS, 0)
        .help("The order p gives when telling the truth."),
    Parameter::choice("doubt", "Tiebreaker", TIEBREAKERS, 0)
        .help("What a lieutenant does when both orders have equal support."),
    strategy_parameter("p-a", "p tells a").group("Messages from p"),
    strategy_parameter("p-b", "p tells b"),
    strategy_parameter("p-c", "p tells c"),
    strategy_parameter("p-d", "p tells d"),
    strategy_parameter("p-e", "p tells e"),
    strategy_parameter("p-f", "p tells f"),
    strategy_parameter("b-a", "b tells a").group("Messages from b"),
    strategy_parameter("b-c", "b tells c"),
    strategy_parameter("b-d", "b tells d"),
    strategy_parameter("b-e", "b tells e"),
    strategy_parameter("b-f", "b tells f"),
    strategy_parameter("c-a", "c tells a").group("Messages from c"),
    strategy_parameter("c-b", "c tells b"),
    strategy_parameter("c-d", "c tells d"),
    strategy_parameter("c-e", "c tells e"),
    strategy_parameter("c-f", "c tells f"),
]);

const TRAITORS: &[Choice] = &[
    Choice::new("b", "lieutenant b").help("The commander is loyal."),
    Choice::new("p", "commander p").help("All lieutenants are loyal."),
    Choice::new("p-and-b", "p and b").help("Two traitors who can sign for each other."),
    Choice::new("b-and-c", "b and c")
        .help("Two traitorous lieutenants. With three generals, there is no c."),
];

const ORDERS: &[Choice] = &[
    Choice::new("attack", "attack").help("Orders every lieutenant to attack."),
    Choice::new("retreat", "retreat").help("Orders every lieutenant to retreat."),
];

const TIEBREAKERS: &[Choice] = &[
    Choice::new("retreat", "retreat").help("The default in the original paper."),
    Choice::new("attack", "attack").help("The opposite default."),
    Choice::new("believe", "trust p")
        .help("Follows the order received directly from the commander."),
];

const STRATEGIES: &[Choice] = &[
    Choice::new("truth", "the truth").help("What a loyal general would say."),
    Choice::new("opposite", "the opposite").help("The opposite order, in every round."),
    Choice::new("nothing", "nothing")
        .help("Without signatures, a missing message counts as “retreat.”"),
];

const fn strategy_parameter(id: &'static str, label: &'static str) -> Parameter {
    Parameter::choice(id, label, STRATEGIES, 0)
        .help("Applies only to traitors. You can also select the message in the diagram.")
}
