//! Declaration of the `hash-ring` lab: scenarios, metrics, and reference results.

use super::model::actions::{ADD, FAIL, RECOVER, REMOVE, RESIZE};
use super::model::membership::HashRing;
use super::model::names::server_name;
use super::model::params::{self, max_node_id};
use super::views::batch::BalanceBatch;
use hb_sim::Control::{Button, Setting};
use hb_sim::{ActionKind, Basis, Lab, Reference, Scenario, Symptom, choices};

/// The consistent hashing lab.
pub static LAB: Lab = Lab {
    question: "You add a server to the cluster. How many keys have to move?",
    version: 7,
    parameters: params::PARAMETERS,
    slowdown: 3,
    key_parameters: &[params::VNODES.id(), params::SCHEME.id()],
    actions: ACTIONS,
    scenarios: SCENARIOS,
    initial_scenario: Some("one-point"),
    symptoms: SYMPTOMS,
    references: REFERENCES,
    nodes: max_node_id,
    node_name: |_, id| format!("Server {}", server_name(id)),
    custom_batch: Some(|run| Box::new(BalanceBatch::new(run))),
    ..Lab::new::<HashRing>(
        "hash-ring",
        "Consistent hashing",
        "A hash ring maps keys to servers. Add, remove, fail, and resize servers to see which keys \
         move and how evenly they spread. Then compare modulo, rendezvous, jump, and bounded-load \
         hashing on the same keys.",
    )
};

choices! {
    /// The numbers measured from a completed run.
    pub enum Metric {
        /// Number of nodes at the end of the run, including failed ones.
        Nodes = ("nodes", "Servers"),
        /// Nodes that are up and have a nonzero weight.
        Serving = ("serving", "Serving servers"),
        /// Share of keys that changed owner. Measured over the hash space for the ring, and over
        /// the first 10,000 keys otherwise.
        MovedPermille = ("moved-permille", "Moved by last change (‰)"),
        /// Share of keys on the most loaded node. Measured over the hash space for the ring, and
        /// over the first 10,000 keys otherwise.
        LargestSharePermille = ("largest-share-permille", "Largest share owned (‰)"),
        /// Standard deviation of keys per node divided by the mean, over the first 10,000 keys.
        VariationPermille = ("variation-permille", "Variation (‰)"),
        /// Share of the hash space whose replicas are all on failed nodes. Ring only.
        UnavailablePermille = ("unavailable-permille", "Unavailable keys, ring only (‰)"),
        /// The busiest node’s share of requests. The part beyond the first 10,000 keys is
        /// estimated.
        HottestPermille = ("hottest-permille", "Busiest server’s share of requests (‰)"),
        /// Number of nodes that gave keys to the last changed node, or took keys from it. Keys that
        /// move between two other nodes aren’t counted.
        OtherServers = ("other-servers", "Servers trading keys with the changed one"),
        /// Number of points on the ring at the end of the run.
        Points = ("points", "Points on the ring"),
        /// Covers the ring, and any scheme with one replica. Otherwise, it’s undefined once enough
        /// servers are down to lose a key.
        LostPermille = ("lost-permille", "Keys with no live replica (‰)"),
    }
}

const REFERENCES: &[Reference] = &[
    Reference::new(
        Basis::Analytic,
        "Coefficient of variation of key shares across 1,000 nodes with 1, 10, 100, and 1,000 \
         virtual nodes each",
    )
    .source("Variance of uniform spacings: √((N−1)/(N·V+1))")
    .expected("0.999, 0.316, 0.100, 0.0316")
    .measured("0.9994, 0.3165, 0.0995, 0.0312")
    .tolerance("3%"),
    Reference::new(Basis::Analytic, "Keys moved when a node joins a 10-node ring")
        .source("Karger et al. 1997: 1/(N+1)")
        .expected("9.09%")
        .measured("9.07%")
        .tolerance("3% relative, mean of 200 rings"),
    Reference::new(Basis::Analytic, "Keys moved by the same join with modulo hashing")
        .source("Counting remainders: N/(N+1)")
        .expected("90.9%")
        .measured("91.0%")
        .tolerance("four standard errors over 10,000 keys"),
    Reference::new(
        Basis::Published,
        "Jump hash buckets for (10863919174838991, 11), (2, 100001), (42, 57), (3735883980, 666)",
    )
    .source("Test vectors from Guava and go-jump-consistent-hash, for Lamping and Veach 2014")
    .expected("6, 80343, 43, 361")
    .measured("6, 80343, 43, 361"),
    Reference::new(Basis::Analytic, "Maximum load with bounded loads")
        .source("Mirrokni, Thorup, and Zadimoghaddam 2016")
        .expected("⌈(1+ε)·keys/nodes⌉")
        .measured("exceeded in 0 of 6 placements")
        .tolerance("no exceptions"),
];

/// The scenarios. Links that name none start from the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("node-failure", "Server failure")
        .run("seed=1645;nodes=5;vnodes=3;do=1s:fail:n3")
        .prompt(
            "Server C is down, and its keys had to move. Select C to recover it, then fail a \
             different server.",
        ),
    // With this seed, the servers are far enough apart to label, and the scene's dozen keys move as
    // often as theory predicts, both on the ring and with hash mod N.
    Scenario::new("one-point", "One point per server")
        .run("seed=2278072771;nodes=3;vnodes=1;do=1s:add:100%")
        .prompt(
            "Server D just joined and took one arc from B. Add virtual nodes to even out the \
             load, then select a server to fail it.",
        )
        .controls(&[
            Setting(params::VNODES.id()),
            Setting(params::SCHEME.id()),
            Setting(params::NODES.id()),
            Setting(params::REPLICAS.id()),
            Button(ADD.id),
        ]),
    // With this seed, each join up to the eighth node moves about as many keys as theory predicts.
    Scenario::new("scale-out", "Scaling out")
        .run("seed=17034;nodes=3;vnodes=3;do=1s:add:100%")
        .prompt(
            "Server D just joined, with three points on the ring. Add another server, and compare \
             the ring with hash mod N.",
        )
        .controls(&[Button(ADD.id), Setting(params::SCHEME.id())]),
    // With this seed, rings are about as uneven as theory predicts, at both 1 and 100 points per
    // node.
    Scenario::new("join", "Adding a server")
        .run("seed=47;do=1s:add:100%")
        .prompt(
            "Server K joins a 10-server ring. See where its keys come from, then compare how many \
             keys move under the other schemes.",
        )
        .controls(&[Setting(params::SCHEME.id())]),
    Scenario::new("modulo", "Adding a server with modulo")
        .run("seed=47;scheme=modulo;do=1s:add:100%")
        .prompt(
            "The same server joins with the same keys, but placement is hash mod N. Notice how few \
             keys stay on their server.",
        )
        .controls(&[Setting(params::SCHEME.id())]),
    Scenario::new("no-virtual-nodes", "No virtual nodes")
        .run("seed=47;vnodes=1;replicas=1;do=1s:fail:n6")
        .prompt(
            "With one point per server, arc sizes vary widely. Find the largest arc and see which \
             server inherits its keys on failure.",
        )
        .controls(&[Setting(params::VNODES.id())]),
    Scenario::new("two-fail", "Two failures, two replicas")
        .run("seed=47;replicas=2;do=1s:fail:n3,2s:fail:n7")
        .prompt(
            "Each key has two replicas, and two of ten servers fail. Look for keys that had both \
             replicas on those two servers.",
        )
        .controls(&[Setting(params::REPLICAS.id())]),
    Scenario::new("jump-middle", "Server failure with jump hashing")
        .run("seed=47;scheme=jump;do=1s:fail:n10,2s:recover:n10,3s:fail:n3")
        .prompt(
            "Server J, the last server in the list, fails and recovers. Then C fails in the middle \
             of the list. Compare how many keys move.",
        )
        .controls(&[Setting(params::SCHEME.id())]),
    Scenario::new("bounded", "Bounded loads")
        .run("seed=47;scheme=bounded;vnodes=10;slack=10%;do=1s:fail:n3")
        .prompt(
            "There are few virtual nodes, but no server may exceed its fair share by more than \
             10%. Look up a few keys to find one that a full server passed on.",
        )
        .controls(&[Setting(params::SLACK.id())]),
    Scenario::new("hot-key", "Hot key")
        .run("seed=47;popularity=zipf-1.2;vnodes=1000")
        .prompt(
            "Keys are spread evenly, but requests aren’t. Find the server with the most popular \
             key and see whether virtual nodes help.",
        )
        .controls(&[Setting(params::VNODES.id())]),
    Scenario::new("weights", "Weighted servers")
        .run("seed=47;do=1s:weigh:n1:200%,2s:weigh:n2:0%,3s:remove:n2")
        .prompt(
            "Server A’s weight doubles. Later, B is drained and then removed. See how many keys \
             move on the final removal.",
        ),
];

/// The symptoms these scenarios demonstrate, for site search.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Cache misses after adding a server")
        .run("scenario=modulo")
        .observation("With hash mod N, nearly every key moves to a different server."),
    Symptom::new("Hot key: one server is overloaded")
        .run("scenario=hot-key")
        .observation("Keys are spread evenly, but requests aren’t."),
];

/// The user actions, in display order.
const ACTIONS: &[ActionKind] = &[ADD, REMOVE, FAIL, RECOVER, RESIZE];
