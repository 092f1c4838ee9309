//! The lab's settings.

use hb_sim::protocol::network;
use hb_sim::{Micros, Parameter, parameters};

parameters! {
    TIMEOUT: Micros = Parameter::time("timeout", "Timeout", (1, 100), 30, 1)
        .help("How long Ana waits for a reply before she retries.");
    DELAY: Micros = network::DELAY;
    LOSS: i64 = network::LOSS;
}
