//! The lab `crdt` as data: settings, actions, scenarios, probes, and what it is checked against.

use super::tasks::{CHALLENGES, PREDICTIONS};
use super::world::Crdt;
use crate::sim::{ActionKind, Choice, Lab, Parameter, Probe, Reference, Scenario, Symptom, Target};

/// The lab.
pub static LAB: Lab = Lab {
    question: "Two phones were edited while the line was cut. Which merge loses nothing, even if it runs twice?",
    parameters: PARAMETERS,
    knobs: &["counter", "cart"],
    actions: ACTIONS,
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    nodes: |config| config.count("phones"),
    ..Lab::of::<Crdt>(
        "crdt",
        "Two phones and a cut line",
        "Each phone takes edits without asking the other. Cut the line, edit on both sides, mend it, and let a message arrive twice: with a CRDT the phones agree, however the messages went.",
    )
};

/// The actions that put each item in.
pub(super) const PUT: [&str; 3] = ["put-milk", "put-eggs", "put-bread"];
/// Those that take it out.
pub(super) const TAKE: [&str; 3] = ["take-milk", "take-eggs", "take-bread"];

const PARAMETERS: &[Parameter] = &[
    Parameter::choice("counter", "Merge of counts", COUNTERS, 1)
        .only_with("data", &["likes", "account"])
        .help("What a phone keeps of likes or money, and does with what another sends."),
    Parameter::choice("cart", "The cart as", CARTS, 1)
        .only_with("data", &["cart", "empty"])
        .help("What a phone keeps of a cart, and does with what another sends."),
    Parameter::choice("data", "What is edited", DATA, 0).help("What all phones show at first."),
    Parameter::count("phones", "Phones", (2, 3), 2).help("How many have a copy."),
];

const COUNTERS: &[Choice] = &[
    Choice::new("later", "keep the later").help("A last-write-wins register, with perfect clocks."),
    Choice::new("larger", "keep the larger").help("Keeps all three laws, and loses counts."),
    Choice::new("add", "add them").help("Not idempotent: what both know is counted twice."),
    Choice::new("increments", "send increments")
        .help("Right as long as each message arrives exactly once."),
    Choice::new("g-counter", "an entry each (G-counter)").help(
        "The larger of each entry. It cannot count down: here a phone then lowers its own entry.",
    ),
    Choice::new("pn-counter", "two each (PN-counter)").help("One G-counter for up, one for down."),
    Choice::new("incoming", "take what comes in")
        .help("Not commutative: two phones swap their counts."),
    Choice::new("average", "take the average").help("Not associative: it matters who meets first."),
];

const CARTS: &[Choice] = &[
    Choice::new("lww", "LWW register")
        .help("The whole cart of the later edit, with perfect clocks."),
    Choice::new("mv", "MV register, united")
        .help("Carts that did not see each other are all kept, and shown as their union."),
    Choice::new("g-set", "G-set")
        .help("The union. It cannot remove: here a phone then drops the item from its own copy."),
    Choice::new("2p-set", "2P-set").help("What was removed once is out for ever."),
    Choice::new("or-set", "OR-set")
        .help("Each addition has a tag, and a removal takes the tags that it has seen."),
];

const DATA: &[Choice] = &[
    Choice::new("likes", "ten likes").help("Six of them were taken by n1, four by n2."),
    Choice::new("account", "an account with 100 €").help("No phone pays out more than it shows."),
    Choice::new("cart", "a cart with milk and eggs").help("Both were put in at n1."),
    Choice::new("empty", "an empty cart").help("Nobody has put anything in yet."),
];

const AMOUNT: Parameter = Parameter::count("amount", "Amount", (1, 100), 1).help("by how much");

const ACTIONS: &[ActionKind] = &[
    ActionKind::new("send", "Send", Target::Link)
        .help("One message gets through, even where the line is cut."),
    ActionKind::new("repeat", "Resend", Target::Link)
        .help("The last message that went this way arrives once more, as it was then."),
    ActionKind::new("line", "Cut or mend the line", Target::None)
        .help("On a whole line each edit is sent at once, and when it is mended all phones send."),
    ActionKind::new("add", "Count up", Target::Node)
        .help("More likes, or money is paid in.")
        .by(AMOUNT),
    ActionKind::new("subtract", "Count down", Target::Node)
        .help("Likes are taken back, or money is paid out.")
        .by(AMOUNT),
    put(0, "Put milk in"),
    put(1, "Put eggs in"),
    put(2, "Put bread in"),
    take(0, "Take the milk out"),
    take(1, "Take the eggs out"),
    take(2, "Take the bread out"),
];

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("likes", "Fifteen likes")
        .run("do=10ms:line,20ms:add:n1:3,30ms:add:n2:2,40ms:line")
        .try_first("Ten likes; while the line was cut, three more at n1 and two at n2: choose a merge that gives 15, even if you resend the last message."),
    Scenario::new("twice", "A message arrives twice")
        .run("counter=increments;do=10ms:line,20ms:add:n1:3,30ms:add:n2:2,40ms:line,50ms:repeat:n1-n2")
        .picture("steps")
        .try_first("Both had 15, until n1’s +3 came once more: try the same messages with an entry for each phone."),
    Scenario::new("relay", "Three phones, by way of each other")
        .run("counter=average;phones=3;do=10ms:line,20ms:add:n1:2,30ms:add:n3:8,40ms:send:n1-n2,50ms:send:n2-n3,60ms:send:n3-n1")
        .picture("steps")
        .try_first("n1 and n3 have heard of the same edits by different ways, and differ: find the merges for which the way does not matter."),
    Scenario::new("cart", "The eggs come back")
        .run("data=cart;do=10ms:line,20ms:take-eggs:n1,30ms:put-bread:n2,40ms:line")
        .try_first("n1 took the eggs out while n2 put bread in: find a type that keeps them out, and then put them in again."),
    Scenario::new("milk", "Milk comes and goes")
        .run("data=empty;cart=or-set;do=10ms:put-milk:n1,20ms:line,30ms:take-milk:n1,40ms:put-milk:n2")
        .try_first("n1 has taken the milk out, and n2 has put it in anew: hold n2’s tag against what n1 has seen, and then mend the line."),
    Scenario::new("account", "Right, and below zero")
        .run("data=account;counter=pn-counter;do=10ms:line,20ms:subtract:n1:80,30ms:subtract:n2:80,40ms:line")
        .try_first("Each phone saw 100 € and paid out 80: the PN-counter has lost nothing, and no merge brings the money back."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Counter is too low after two regions were cut off from each other")
        .run("scenario=likes")
        .seen("The merge keeps one side’s count, and the other side’s likes are gone."),
    Symptom::new("Deleted item is back in the cart after syncing")
        .run("scenario=cart")
        .seen("The union of two carts cannot tell removed from not yet added."),
    Symptom::new("Balance is negative although every withdrawal was checked")
        .run("scenario=account")
        .seen("Two copies each pay out 80 of the same 100 €."),
];

const PROBES: &[Probe] = &[
    Probe::new("at-n1", "Shown at n1")
        .help("The whole part of its number, or how many items its cart has."),
    Probe::new("at-n2", "Shown at n2").help("The same of n2."),
    Probe::new("with-milk", "Carts with milk").help("How many phones show milk."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("What an OR-set holds after the runs disjoint_merge, present_but_removed and no_dots_left, each written for a bug in a merge")
        .source("Basho, riak_dt, the tests of riak_dt_orswot")
        .published("the second element, nothing, nothing"),
    Reference::new("Runs in which two copies of a PN-counter, LWW register, MV register, 2P-set or OR-set have the same edits and differ")
        .source("Shapiro, Preguiça, Baquero and Zawirski 2011")
        .published("none")
        .reached("none of 20,736 for each type")
        .tolerance("equal, over all runs of four edits or messages among three phones"),
    Reference::new("A cart whose siblings are united, after an addition and a removal that did not see each other")
        .source("DeCandia and others 2007, section 4.4")
        .published("the addition is kept, the removed item can come back"),
];

const fn put(item: usize, label: &'static str) -> ActionKind {
    ActionKind::new(PUT[item], label, Target::Node)
        .help("It is added, also if it is there already.")
}

const fn take(item: usize, label: &'static str) -> ActionKind {
    ActionKind::new(TAKE[item], label, Target::Node).help("It is removed, if the phone shows it.")
}
