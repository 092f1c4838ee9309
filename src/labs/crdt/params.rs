//! The lab's parameters.

use hb_sim::{Choice, Parameter};

pub(super) const PARAMETERS: &[Parameter] = &[
    Parameter::choice("counter", "Counter merge", COUNTERS, 1)
        .only_with("data", &["likes", "account"])
        .help("How a phone stores a like count or balance, and how it merges incoming state."),
    Parameter::choice("cart", "Cart type", CARTS, 1)
        .only_with("data", &["cart", "empty"])
        .help("How a phone stores the cart, and how it merges incoming state."),
    Parameter::choice("data", "Data", DATA, 0).help("The initial value on every phone."),
    Parameter::count("phones", "Phones", (2, 3), 2).help("Number of replicas."),
];

const COUNTERS: &[Choice] = &[
    Choice::new("later", "Last write wins").help("An LWW register, with perfectly synchronized clocks."),
    Choice::new("larger", "Max").help("Commutative, associative, and idempotent, but it loses increments."),
    Choice::new("add", "Sum").help("Not idempotent: anything both sides already know is counted twice."),
    Choice::new("increments", "Send increments")
        .help("Correct only if every message is delivered exactly once."),
    Choice::new("g-counter", "G-counter").help(
        "One entry per phone, merged by taking the max of each. It can’t decrement; if you try, the phone lowers its own entry.",
    ),
    Choice::new("pn-counter", "PN-counter").help("One G-counter for increments and one for decrements."),
    Choice::new("incoming", "Overwrite")
        .help("Takes the incoming value. Not commutative: two phones swap their counts."),
    Choice::new("average", "Average").help("Not associative: the result depends on which phones sync first."),
];

const CARTS: &[Choice] = &[
    Choice::new("lww", "LWW register")
        .help("The latest write replaces the whole cart, with perfectly synchronized clocks."),
    Choice::new("mv", "MV register (union)")
        .help("Keeps all concurrent versions of the cart and shows their union."),
    Choice::new("g-set", "G-set")
        .help("Merges by union. It can’t remove items; if you try, the phone drops the item from its own replica."),
    Choice::new("2p-set", "2P-set").help("Once an item is removed, it can never be added again."),
    Choice::new("or-set", "OR-set")
        .help("Each add gets a unique tag, and a remove deletes only the tags it has seen."),
];

const DATA: &[Choice] = &[
    Choice::new("likes", "10 likes").help("Six were recorded on n1 and four on n2."),
    Choice::new("account", "Account with €100")
        .help("A phone rejects any withdrawal larger than the balance it shows."),
    Choice::new("cart", "Cart with milk and eggs").help("Both items were added on n1."),
    Choice::new("empty", "Empty cart").help("No items have been added yet."),
];
