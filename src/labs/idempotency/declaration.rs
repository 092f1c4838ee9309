//! The lab `idempotency` as data: settings, scenarios, probes, and what it is checked against.

use super::protocol::Payments;
use super::tasks::{CHALLENGES, PREDICTIONS};
use crate::sim::protocol::network;
use crate::sim::{Choice, Lab, Parameter, Probe, Reference, Scenario, Symptom, in_groups};

/// The lab.
pub static LAB: Lab = Lab {
    question: "No answer came. Is it safe to pay again?",
    parameters: PARAMETERS,
    knobs: &["key"],
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    ..Lab::of_protocol::<Payments>(
        "idempotency",
        "Idempotency keys: paid once, asked twice",
        "Ada pays 30 €, the bank’s answer gets lost, and her phone asks again. Look at her account, without a key and with one; then let the bank crash halfway, two requests meet, or the keys be out of reach.",
    )
};

const KEYS: &[Choice] = &[
    Choice::new("none", "none")
        .help("The bank cannot tell a second request from a second payment."),
    Choice::new("payment", "one for the payment").help(
        "The phone makes it before it asks for the first time, and sends it with every attempt.",
    ),
    Choice::new("attempt", "new for each attempt").help("The phone makes one whenever it asks."),
];

const STORES: &[Choice] = &[
    Choice::new("together", "with the balance")
        .help("One transaction moves the money and stores the key."),
    Choice::new("after", "apart, after the payment")
        .help("It moves the money, then writes the key to a store of its own."),
    Choice::new("before", "apart, before the payment")
        .help("It writes the key to a store of its own, then moves the money."),
];

/// All parameters, in the order of the page.
const PARAMETERS: &[Parameter] = &in_groups([
    Parameter::choice("key", "Idempotency key", KEYS, 0)
        .help("What the phone sends along so that the bank can tell “again” from “another”.")
        .group("Phone"),
    Parameter::count("lost", "Answers that get lost", (0, 5), 1)
        .help("So many answers of the bank never arrive, from the first attempt’s on."),
    Parameter::time("patience", "Asks again after", (5, 1_000), 200, 5)
        .help("How long the phone waits for an answer."),
    Parameter::count("attempts", "Attempts at most", (1, 5), 3)
        .help("Then the phone gives up."),
    Parameter::switch("other-amount", "Then asks for 50 €", false)
        .help("A bug: from the second attempt on the phone asks for another amount."),
    Parameter::choice("store", "Keys are stored", STORES, 0)
        .help("Where the bank writes down the keys that it has seen, and when.")
        .group("Bank"),
    Parameter::switch("crash", "Crash halfway", false).help(
        "On: the bank crashes once in the middle of the first payment, between its two writes if there are two, and is back after 100 ms.",
    ),
    Parameter::switch("compares", "Compares requests", true)
        .help("On: it refuses a key that comes back with another amount. Off: it repeats the old answer."),
    Parameter::time("kept", "Keys are kept for", (0, 1_000), 0, 10)
        .zero("ever")
        .help("After that the bank has forgotten them."),
    Parameter::time("outage", "Keys out of reach for", (0, 1_000), 0, 10)
        .zero("never")
        .help("So long, from the beginning, a store of its own does not answer. Keys beside the balance are always there."),
    Parameter::switch("blindly", "Pays without looking", false)
        .help("On: while the keys are out of reach it pays all the same. Off: it refuses, and the phone asks again."),
    network::LOSS,
]);

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("lost-answer", "The answer gets lost")
        .try_first("Ada wanted to pay 30 €: look at what she has left, and then give the payment a key."),
    Scenario::new("new-key", "A new key for each attempt")
        .run("key=attempt")
        .try_first("There are keys, and Ada pays twice all the same: look at what the second request says."),
    Scenario::new("halfway", "A crash between paying and remembering")
        .run("key=payment;store=after;crash=on;lost=0")
        .try_first("The money has moved, and the bank crashes before it stores the key: look what it knows when the phone asks again, and then store the key elsewhere."),
    Scenario::new("nothing-paid", "“Done”, and Ben has nothing")
        .run("key=payment;store=before;crash=on;lost=0")
        .try_first("This bank stores the key first: look at what the phone says, and at the account."),
    Scenario::new("at-once", "The second request comes too early")
        .run("key=payment;store=after;patience=15ms;attempts=2;lost=0")
        .try_first("The phone asks again while the bank is still at work: look what each request finds when it looks for the key."),
    Scenario::new("other-amount", "The same key, another amount")
        .run("key=payment;other-amount=on")
        .try_first("The second request has the same key and asks for 50 €: look at what the bank makes of it, and then have it compare nothing."),
    Scenario::new("out-of-reach", "The keys are out of reach")
        .run("key=payment;store=after;outage=300ms;blindly=on")
        .try_first("For 300 ms the bank cannot look for keys, and pays all the same: look at the account, and then have it refuse."),
    Scenario::new("forgotten", "A key that was forgotten")
        .run("key=payment;kept=100ms")
        .try_first("The bank keeps keys for 100 ms, and the phone asks again after 200 ms: how long would be long enough?"),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Paid or charged twice after a timeout: the answer got lost, and the request was sent again")
        .run("scenario=lost-answer")
        .seen(
            "The bank’s answer is lost, the phone asks again, and the money moves a second time.",
        ),
    Symptom::new("Idempotency key does not help: the same payment twice, with a key")
        .run("scenario=halfway")
        .seen("The bank crashes after the money has moved and before the key is stored."),
];

const PROBES: &[Probe] = &[
    Probe::new("payments", "Payments").help("How often the bank has moved the money."),
    Probe::new("balance", "Ada’s account (€)").help("What is left of 100 €."),
    Probe::new("twice", "Paid more than once")
        .help("1 if the money has moved more than once; the mean over many runs is the risk."),
    Probe::new("untrue", "“Done”, and it is not")
        .help("1 if the phone says that money is paid which is not."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("A payment with a key, stored with the balance, whose bank crashes at any of 250 moments or whose second request comes at any of 60")
        .source("IETF draft-ietf-httpapi-idempotency-key-header-09, section 2.6")
        .published("a retry gets the answer of a request that was carried out once")
        .reached("paid once, and answered so, in all 310 runs; twice or never for a part of them with the key stored apart")
        .tolerance("no exception"),
    Reference::new("The same key with another amount")
        .source("IETF draft-ietf-httpapi-idempotency-key-header-09, section 2.7")
        .published("refused, with status 422")
        .reached("refused, and nothing moves"),
];
