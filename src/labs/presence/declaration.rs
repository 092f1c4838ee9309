//! The lab `presence` as data: scenarios, probes, and what it is checked against.

use super::setting::PARAMETERS;
use super::tasks::{CHALLENGES, PREDICTIONS};
use super::world::Presence;
use crate::sim::{Lab, Probe, Reference, Scenario, Symptom};

/// The lab.
pub static LAB: Lab = Lab {
    question: "The servers could log everybody in again in 50 seconds. Why do most of the dots stay grey?",
    parameters: PARAMETERS,
    slowed: 1,
    knobs: &["window", "timeout"],
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    ..Lab::of::<Presence>(
        "presence",
        "A hundred thousand green dots",
        "100,000 people are online, on four gateways. One crashes, and its phones all call again: spread them out until they get in. Then choose how long a silent phone counts as online.",
    )
};

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("at-once", "Everybody comes back at once")
        .picture("lamps")
        .try_first("25,000 phones call together, and after ten seconds nobody gets in any more: pull the handle to the right until all lamps are lit."),
    Scenario::new("five-seconds", "Jitter by the book")
        .picture("lamps")
        .run("window=5s")
        .try_first("The specification of WebSocket calls a random wait of up to 5 s reasonable: look how many more it lets in, and then switch on “Phones resume”, under “Coming back”."),
    Scenario::new("blink", "A million notices")
        .picture("lamps")
        .run("window=50s")
        .try_first("Everybody gets in, and each dot goes off and on again on 20 screens: under “The green dot”, let it stay green for 60 s."),
    // A seed under which the run ends with about as many ghosts as there are on average.
    Scenario::new("ghosts", "Six hundred ghosts")
        .run("crash=off;seed=3")
        .picture("silence")
        .try_first("Nothing crashes, and about 600 green dots belong to people who have gone: pull the timeout to the left, and look who pays for it."),
    Scenario::new("flicker", "Dots that flicker")
        .run("scenario=ghosts;timeout=35s")
        .picture("silence")
        .try_first("A short timeout leaves a third of the ghosts, and most tunnels turn a dot grey: under “The green dot”, send heartbeats more often."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Reconnect storm: after a server restart, clients cannot log in again")
        .run("scenario=five-seconds")
        .seen("The queue is longer than a client waits, so each login is done for one that has hung up."),
    Symptom::new("Users are shown as online although they have gone")
        .run("scenario=ghosts;picture=silence")
        .seen("Whoever vanishes without a logout stays green until the timeout is over."),
    Symptom::new("Online status flickers between online and offline")
        .run("scenario=flicker;picture=silence")
        .seen("The timeout is hardly longer than the interval, so one late heartbeat turns a dot grey."),
];

const PROBES: &[Probe] = &[
    Probe::new("back", "Back at the end (%)").help("Of the 25,000 phones of gateway D."),
    Probe::new("last", "The last is back after (s)")
        .help("120, the length of the run, if some are still out then."),
    Probe::new("wasted", "Logins for nothing").help("Their phones had given up."),
    Probe::new("notices", "Notices after the crash")
        .help("20 for each dot that turned grey, and 20 when it is green again."),
    Probe::new("ghosts", "Ghosts at the end").help("People who have gone and are shown as online."),
    Probe::new("flickers", "Grey by mistake (%)").help("Of the heartbeats that a tunnel held up."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("Ghosts on average with timeouts of 45, 75 and 195 s, and with 75 s and a dot that stays for 60 s more")
        .source("Little 1961, solved for these values")
        .published("300; 600; 1,800; 1,200")
        .reached("298; 595; 1,799; 1,198")
        .tolerance("3 %, over 40 runs"),
    Reference::new("First calls in the busiest second, with a random wait of up to 5, 50 and 100 s; without one, in the first tenth of a second")
        .source("Closed form for the mean: phones divided by the window")
        .published("5,000; 500; 250; 25,000")
        .reached("5,093; 556; 283; 25,000")
        .tolerance("four standard deviations of one second’s count: the busiest lies above the mean"),
    Reference::new("Phones that get in before the storm, with no random wait and with up to 5, 20 and 30 s")
        .source("Closed form for a fluid queue: phones × patience / (phones / capacity − window)")
        .published("5,000; 5,556; 8,333; 12,500")
        .reached("5,000; 5,548; 8,336; 12,517")
        .tolerance("2 %, over 10 runs"),
];
