//! The lab's parameters.

use hb_sim::protocol::network;
use hb_sim::{Choice, Parameter};

pub(super) const PARAMETERS: &[Parameter] = &[
    Parameter::choice("way", "Protocol", PROTOCOLS, 0)
        .help("How the generals decide whether to attack."),
    Parameter::count("length", "Chain length", (1, 10), 3).help(
        "Number of messages: 1 is just the order, 2 adds an ack, and 3 adds an ack of the ack. With a secret threshold, this is the number of rounds.",
    ),
    Parameter::count("taken", "Final messages lost", (0, 10), 0)
        .help("Number of messages lost at the end of the chain. All of their messengers are captured."),
    Parameter::count("copies", "Messengers per message", (1, 10), 1)
        .help("Only one needs to get through."),
    Parameter::count("secret", "Secret threshold", (0, 10), 0)
        .zero_label("random")
        .help("A number from 1 to the number of rounds. The enemy doesn’t know it."),
    network::LOSS,
];

const PROTOCOLS: &[Choice] = &[
    Choice::new("chain", "acknowledgments")
        .help("Each message is acknowledged until the chain ends. A general attacks after receiving every expected message."),
    Choice::new("secret", "secret threshold")
        .help("Each round, the generals exchange their knowledge levels. A general attacks if their level reaches a secret threshold."),
];
