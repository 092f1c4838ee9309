//! The lab `outbox` as data: settings, scenarios, tasks, probes, and what it is checked against.

use super::protocol::Outbox;
use crate::sim::protocol::network;
use crate::sim::{
    Challenge, Choice, Lab, Outcome, Parameter, Prediction, Probe, Reference, Scenario, Symptom,
    in_groups,
};

/// The lab.
pub static LAB: Lab = Lab {
    question: "The order is committed. Will anybody ever hear of it?",
    parameters: PARAMETERS,
    knobs: &["line", "way", "inbox"],
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    ..Lab::of_protocol::<Outbox>(
        "outbox",
        "Outbox and inbox: one order, one message",
        "An order service commits an order and tells a broker. Let the process die after any of eight lines of code, and see which orders nobody hears of, which messages are about nothing, and what is shipped twice; then what an outbox, a log reader and an inbox change.",
    )
};

const WAYS: &[Choice] = &[
    Choice::new("database-first", "two writes, database first")
        .help("It commits the order, then sends the message."),
    Choice::new("broker-first", "two writes, broker first")
        .help("It sends the message, then commits the order."),
    Choice::new("outbox", "outbox and relay")
        .help("The message is a row in the same transaction; a relay sends it."),
    Choice::new("capture", "change data capture")
        .help("A connector reads the database’s log and sends what was committed."),
];

/// All parameters, in the order of the page.
const PARAMETERS: &[Parameter] = &in_groups([
    Parameter::choice("way", "How others hear of it", WAYS, 0)
        .help("What ties the order to its message.")
        .group("Orders"),
    Parameter::count("line", "It dies after line", (0, 8), 0)
        .zero("none")
        .help("The process that runs this line dies right after it, once.")
        .group("Crash"),
    Parameter::switch("inbox", "Inbox", false)
        .help("On: the consumer records each message in the transaction of its effect, and skips what it finds there.")
        .group("Consumer"),
    Parameter::count("consumer-line", "The consumer dies after line", (0, 6), 0)
        .zero("none")
        .help("The same for the consumer’s own six lines."),
    Parameter::time("down", "Up again after", (10, 1_000), 100, 10)
        .help("How long a process that died is away.")
        .group("Crash"),
    Parameter::count("orders", "Orders", (1, 4), 2)
        .help("How many orders come, one after the other.")
        .group("Orders"),
    Parameter::switch("refuses", "The first order is refused", false)
        .help("On: the database refuses it when it is to be committed, for it breaks a constraint."),
    network::LOSS,
]);

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("database-first", "Committed, and nobody hears of it")
        .run("line=4")
        .try_first("The process dies right after the commit: look what becomes of order 4711, and who notices. Then move the line."),
    Scenario::new("broker-first", "A message about nothing")
        .run("way=broker-first;line=4")
        .try_first("The other way round: look what is shipped, and what the database knows of it."),
    Scenario::new("refused", "Nobody dies, and it is wrong all the same")
        .run("way=broker-first;refuses=on")
        .try_first("The message is out when the database refuses the order: look at what shipping does."),
    Scenario::new("outbox", "An outbox, and two parcels")
        .run("way=outbox;line=7")
        .try_first("No order is lost any more. But the relay dies between sending and marking: count the parcels, then switch the inbox on."),
    Scenario::new("inbox", "Sent twice, shipped once")
        .run("way=outbox;line=7;inbox=on")
        .try_first("The same crash, and a consumer that remembers: look what it does with the second message."),
    Scenario::new("capture", "Read from the log")
        .run("way=capture;line=7")
        .try_first("The service writes its order and nothing else. Look who makes a message of it, and what is repeated after a crash."),
    Scenario::new("consumer", "The consumer dies before it says “done”")
        .run("way=outbox;consumer-line=5")
        .picture("consumer")
        .try_first("Each message is sent once, and one order is shipped twice: look at the consumer’s last two lines."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Lost message: an order of which nobody hears")
        .run("scenario=database-first")
        .seen("The process dies between the commit and the message."),
    Symptom::new("Duplicate message: a message is delivered twice, an order shipped twice")
        .run("scenario=outbox")
        .seen("The relay dies between sending a message and marking it as sent."),
];

/// All challenges.
const CHALLENGES: &[Challenge] = &[
    Challenge::new("lose-by-hand", "The gap between two writes")
        .task("The process dies after no line. Crash it by hand, so that an order is committed of which nobody will ever hear.")
        .from("scenario=database-first;line=none;at=0ms")
        .hint("The database has the order from 3.5 ms on. When does the message leave?")
        .solution("scenario=database-first;line=none;do=4ms:crash:n1;at=end")
        .judge(lose_by_hand),
    Challenge::new("twice-without-a-death", "Two parcels, and nobody died")
        .task("An outbox, no inbox, and no process dies. Have an order shipped twice by losing a single message.")
        .from("scenario=outbox;line=none;at=0ms")
        .hint("Which answer does the relay wait for before it marks the row?")
        .solution("scenario=outbox;line=none;do=17ms:drop:m9;at=end")
        .judge(twice_without_a_death),
];

/// All predictions.
const PREDICTIONS: &[Prediction] = &[
    Prediction::new("after-the-send", "shipments")
        .question("The database comes first. The process dies after line 6: the message has left, and nobody has confirmed it. Does shipping hear of order 4711?")
        .run("scenario=database-first;line=6;orders=1;at=5ms")
        .answers(&[
            (0, "No: whoever sent it is dead"),
            (1, "Yes: it is on its way, and arrives"),
        ])
        .why("A message on its way does not need its sender. Nobody could send it a second time, though: had the network lost it, the order would be lost as well."),
    Prediction::new("parcels-from-an-outbox", "shipments")
        .question("An outbox with a relay, one order, no inbox. The relay dies after line 7: the broker has the message, and the row is not marked yet. How many parcels leave?")
        .run("scenario=outbox;orders=1;at=20ms")
        .answers(&[(0, "None"), (1, "One"), (2, "Two")])
        .why("After its restart the relay finds the row unmarked and sends it again: it cannot know that it has. To the broker these are two messages. “At least once” means this."),
];

const PROBES: &[Probe] = &[
    Probe::new("lost", "Orders without a message")
        .help("Committed orders of which nobody will ever hear."),
    Probe::new("phantoms", "Messages without an order")
        .help("Orders that the broker tells of and the database does not know."),
    Probe::new("repeated", "Shipped twice").help("Orders with more than one shipment."),
    Probe::new("shipments", "Shipments")
        .help("How many shipments there are, of all orders together."),
    Probe::new("messages", "Messages in the topic")
        .help("How many messages the broker has stored."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("What becomes of an order when a service that writes to its database and to the broker dies after any of its lines")
        .source("Debezium documentation, Outbox Event Router")
        .published("without an outbox, a service's state and its events can disagree")
        .reached("database first: no message after two lines of eight; broker first: a message without an order after four")
        .tolerance("found"),
    Reference::new("What reaches the broker when the relay, or the connector that reads the log, dies after any of its lines")
        .source("Debezium documentation, exactly once delivery, 2025")
        .published("at least once: a crash may repeat a message and loses none")
        .reached("none lost; repeated after one line of eight, between sending and remembering")
        .tolerance("no exception"),
];

fn lose_by_hand(run: &Outcome<'_>) -> Result<(), String> {
    if run.value("line") != 0 {
        return Err("The process dies by the setting, not by your hand.".to_owned());
    }
    match run.number("lost") {
        0 => Err("Every committed order has its message, or will have it.".to_owned()),
        _ => Ok(()),
    }
}

fn twice_without_a_death(run: &Outcome<'_>) -> Result<(), String> {
    let dies = run.value("line") != 0
        || run.value("consumer-line") != 0
        || run.did("crash")
        || run.did("crash-keep");
    if dies {
        return Err("A process dies.".to_owned());
    }
    if run.value("loss") != 0 || run.run.actions.len() > 1 {
        return Err("It is to be a single lost message.".to_owned());
    }
    match run.number("repeated") {
        0 => Err("Every order is shipped once.".to_owned()),
        _ => Ok(()),
    }
}
