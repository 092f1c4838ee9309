//! Typed parameters for a run.

use hb_sim::{Choice, Config, Parameter, Unit, inherit_groups};
use hb_theory::hashing::{Popularity, Scheme};

/// The maximum number of nodes, and therefore the highest node ID: `n200`.
pub const MAX_NODES: u16 = 200;
/// The number of node IDs available beyond the initial nodes.
const SPARE_IDS: u16 = 20;

/// The parameters of a run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Params {
    /// The initial number of nodes.
    pub nodes: u16,
    /// The number of ring points for a node with weight 100%.
    pub virtual_nodes: u32,
    /// The number of distinct nodes that store each key.
    pub replicas: usize,
    /// The number of keys.
    pub keys: u32,
    /// The scheme that maps keys to nodes.
    pub scheme: Scheme,
    /// How far a node may exceed its fair share (ε), in percent.
    pub slack: u32,
    /// The distribution of requests over keys.
    pub popularity: Popularity,
    /// The seed for ring points and key hashes.
    pub seed: u64,
}

impl Params {
    /// Reads the parameters from `config`.
    pub fn from_config(config: &Config, seed: u64) -> Self {
        let slack = config.count("slack");
        Self {
            nodes: initial_nodes(config),
            virtual_nodes: config.count("vnodes"),
            replicas: config.count("copies"),
            keys: config.count("keys"),
            scheme: parse_scheme(config.choice("scheme"), slack),
            slack,
            popularity: parse_popularity(config.choice("popularity")),
            seed,
        }
    }
}

/// Returns the initial number of nodes.
fn initial_nodes(config: &Config) -> u16 {
    config.count("nodes")
}

/// Returns the highest node ID allowed by `config`.
pub fn max_node_id(config: &Config) -> u16 {
    initial_nodes(config)
        .saturating_add(SPARE_IDS)
        .min(MAX_NODES)
}

/// Returns all schemes in display order.
pub fn schemes(slack: u32) -> [Scheme; 5] {
    [
        Scheme::Ring,
        Scheme::Modulo,
        Scheme::Rendezvous,
        Scheme::Jump,
        Scheme::Bounded { slack },
    ]
}

/// Returns the scheme's display name.
pub fn scheme_name(scheme: Scheme) -> &'static str {
    match scheme {
        Scheme::Ring => "ring",
        Scheme::Modulo => "modulo",
        Scheme::Rendezvous => "rendezvous",
        Scheme::Jump => "jump",
        Scheme::Bounded { .. } => "bounded loads",
    }
}

fn parse_scheme(id: &str, slack: u32) -> Scheme {
    match id {
        "modulo" => Scheme::Modulo,
        "rendezvous" => Scheme::Rendezvous,
        "jump" => Scheme::Jump,
        "bounded" => Scheme::Bounded { slack },
        _ => Scheme::Ring,
    }
}

fn parse_popularity(id: &str) -> Popularity {
    let exponent = match id {
        "zipf-0.6" => 0.6,
        "zipf-0.8" => 0.8,
        "zipf-0.99" => 0.99,
        "zipf-1.2" => 1.2,
        _ => return Popularity::Uniform,
    };
    Popularity::Zipf { exponent }
}

/// The parameters, in display order.
pub(super) const PARAMETERS: &[Parameter] = &inherit_groups([
    Parameter::choice("scheme", "Scheme", SCHEMES, 0)
        .help("How keys are mapped to nodes. The Schemes view compares all five on the same keys.")
        .group("Placement"),
    // Stops are denser at the low end, where a single node makes a difference.
    Parameter::stops("nodes", "Nodes", Unit::Count, 10)
        .with_stops(&[
            1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 14, 16, 20, 25, 30, 40, 50, 70, 100, 140, 200,
        ])
        .help("Number of nodes at the start of the run: n1, n2, …"),
    Parameter::stops("vnodes", "Virtual nodes", Unit::Count, 100)
        .with_stops(&[
            1, 2, 3, 5, 8, 10, 16, 20, 32, 50, 64, 100, 128, 150, 200, 256, 320, 500, 700, 1_000,
        ])
        .help("Points on the ring for each node with weight 100%."),
    Parameter::count("copies", "Replicas", (1, 5), 3)
        .help("Number of distinct nodes, going clockwise, that store each key. Ring only."),
    Parameter::number("slack", "Slack ε", Unit::Percent, (0, 200), 25, 5)
        .help("With bounded loads, how far a node may exceed its fair share of keys."),
    Parameter::stops("keys", "Keys", Unit::Count, 10_000)
        .with_stops(&[
            100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000, 500_000,
            1_000_000,
        ])
        .help("Number of keys to place and count.")
        .group("Keys"),
    Parameter::choice("popularity", "Key popularity", POPULARITIES, 0)
        .help("How skewed requests are across keys."),
]);

const SCHEMES: &[Choice] = &[
    Choice::new("ring", "Ring")
        .help("A key belongs to the first virtual node clockwise from its hash."),
    Choice::new("modulo", "Modulo")
        .help("A key belongs to the node at index hash mod N in the node list."),
    Choice::new("rendezvous", "Rendezvous")
        .help("Each node is scored by hashing it with the key. The highest score wins."),
    Choice::new("jump", "Jump")
        .help("Computes the node’s index with a few multiplications and no lookup table."),
    Choice::new("bounded", "Bounded loads")
        .help("A ring where a full node passes the key to the next node clockwise."),
];

const POPULARITIES: &[Choice] = &[
    Choice::new("uniform", "Uniform").help("Every key is requested equally often."),
    Choice::new("zipf-0.6", "Zipf 0.6")
        .help("Requests for the key at rank r are proportional to 1/r^0.6."),
    Choice::new("zipf-0.8", "Zipf 0.8")
        .help("Requests for the key at rank r are proportional to 1/r^0.8."),
    Choice::new("zipf-0.99", "Zipf 0.99").help("The default skew in the YCSB benchmark."),
    Choice::new("zipf-1.2", "Zipf 1.2")
        .help("Requests for the key at rank r are proportional to 1/r^1.2."),
];
