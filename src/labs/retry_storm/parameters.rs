//! What the lab can be set to.

use crate::sim::{Choice, Parameter, Unit, in_groups, millis};

/// All parameters, in the order of the page.
pub(super) const ALL: &[Parameter] = &in_groups([
    Parameter::count("tries", "Tries per request", (1, 5), 3)
        .group("Clients")
        .help("1: nothing is repeated. Each layer that repeats tries so often."),
    Parameter::count("layers", "Layers that retry", (1, 3), 1)
        .help("An app, a gateway, a service: each repeats all that the one below it has tried."),
    Parameter::time("patience", "Clients wait for", (100, 5_000), 500, 100)
        .help("After so long without an answer an attempt is given up."),
    Parameter::stops("wait", "Wait before the first retry", Unit::Time, 0)
        .at(WAITS)
        .zero("none")
        .help("It doubles before each further one, up to 30 s."),
    Parameter::choice("jitter", "Jitter", JITTERS, 0)
        .help("How much of the wait is left to chance."),
    Parameter::number("budget", "Retry budget", Unit::Percent, (0, 100), 0, 5)
        .zero("no limit")
        .help("So many retries for 100 new requests, of all clients together; ten can be saved up."),
    Parameter::switch("throttle", "Clients hold back", false)
        .help("As soon as they want more than twice what is accepted, they refuse a part of their own requests."),
    Parameter::number("asked", "New requests each second", Unit::Count, (0, 2_000), 700, 50)
        .group("Service")
        .help("What customers ask for, without retries."),
    Parameter::number("can", "Requests it can do each second", Unit::Count, (50, 2_000), 1_000, 50)
        .help("First come, first served."),
    Parameter::stops("limit", "Places in its queue", Unit::Count, 0)
        .at(&[0, 50, 100, 250, 400, 500, 750, 1_000, 2_000, 5_000])
        .zero("no limit")
        .help("When they are taken, a request is refused at once."),
    Parameter::switch("skips", "Knows who has given up", false)
        .help("Requests that nobody waits for any more leave the queue without being done."),
    Parameter::number("failing", "Answers that are errors", Unit::Percent, (0, 100), 0, 5)
        .help("A request that has been done fails all the same."),
    Parameter::time("trouble", "Length of the trouble", (0, 10_000), 1_000, 100)
        .group("Trouble")
        .help("It begins after one ordinary second."),
    Parameter::choice("how", "In trouble the service", HOW, 0)
        .help("What a client hears of it."),
    Parameter::number("crowd", "Clients that come at once", Unit::Count, (0, 5_000), 0, 100)
        .help("They ask in the moment in which the trouble begins, besides all others."),
    Parameter::time("length", "Length of the run", (5_000, 60_000), 10_000, 1_000)
        .help("A storm that ends by itself may need a while."),
]);

const WAITS: &[i64] = &millis([0, 100, 200, 500, 1_000, 2_000, 5_000, 10_000]);

const JITTERS: &[Choice] = &[
    Choice::new("none", "none").help("Who failed together comes back together."),
    Choice::new("equal", "half of the wait").help("At least half of the wait, at most all of it."),
    Choice::new("full", "all of the wait").help("Anything from no wait to all of it."),
];

const HOW: &[Choice] = &[
    Choice::new("hangs", "stands still").help("It takes requests and answers none."),
    Choice::new("refuses", "refuses requests").help("Each fails at once."),
];
