//! What the lab can be set to, and what a reader can do.

use crate::sim::protocol::{faults, network};
use crate::sim::{ActionKind, Choice, Parameter, Target, in_groups};

const PROTOCOLS: &[Choice] = &[
    Choice::new("presumed-abort", "two-phase, presumed abort")
        .help("Silence of the checkout’s log means “aborted”."),
    Choice::new("basic", "two-phase, basic")
        .help("Aborts are forced to disk and acknowledged like commits."),
    Choice::new("presumed-commit", "two-phase, presumed commit")
        .help("Commits need no acknowledgement; the participants are listed on disk first."),
    Choice::new("three-phase", "three-phase")
        .help("Before anybody commits, everybody knows that all voted yes; survivors decide."),
];

const NODES: &[Choice] = &[
    Choice::new("checkout", "checkout").help("It asks for the votes and decides."),
    Choice::new("inventory", "inventory").help("The first database."),
    Choice::new("payment", "payment").help("The second, if there are two."),
    Choice::new("shipping", "shipping").help("The third, if there are three."),
    Choice::new("loyalty", "loyalty").help("The fourth, if there are four."),
    Choice::new("invoicing", "invoicing").help("The fifth, if there are five."),
];

const REFUSERS: &[Choice] = &[
    Choice::new("nobody", "nobody").help("All vote yes."),
    Choice::new("inventory", "inventory").help("The lamp is sold out."),
    Choice::new("payment", "payment").help("The account is empty."),
    Choice::new("shipping", "shipping").help("There is no room for the parcel."),
];

const IN_DOUBT: &[Choice] = &[
    Choice::new("ask", "asks everybody").help("Whoever knows the outcome tells it."),
    Choice::new("checkout", "asks the checkout").help("The other databases are not asked."),
    Choice::new("abort", "rolls back").help("Forbidden, and tempting: no commit has come."),
    Choice::new("commit", "commits").help("Forbidden, and tempting: it did vote yes."),
];

/// All parameters, in the order of the page.
pub(super) const ALL: &[Parameter] = &in_groups([
    Parameter::choice("protocol", "Protocol", PROTOCOLS, 0)
        .help("How the databases come to one decision.")
        .group("Protocol"),
    Parameter::choice("who", "Who crashes", NODES, 0)
        .help("The node that goes down.")
        .up_to("databases")
        .group("Crash"),
    Parameter::time("moment", "Crash at", (0, 100), 0, 1)
        .zero("never")
        .help("When it goes down, before anything else that is due at that moment."),
    Parameter::time("back", "Up again at", (0, 2_000), 305, 5)
        .zero("never")
        .help("When it comes up again; a moment before the crash means never."),
    Parameter::switch("torn", "A record that was being written survives", true).help(
        "On: a record on its way to the disk at the crash is there afterwards. Off: it is not.",
    ),
    Parameter::count("databases", "Databases", (1, 5), 3)
        .help("How many databases the order changes.")
        .group("Order"),
    Parameter::choice("no", "Votes no", REFUSERS, 0)
        .help("The database that cannot commit its part.")
        .up_to("databases"),
    Parameter::count("readers", "Only read", (0, 5), 0).help(
        "So many databases, the last ones, have nothing to write and drop out after the vote.",
    ),
    Parameter::choice("doubt", "In doubt, a database", IN_DOUBT, 0)
        .help("What it does in two-phase commit when it has voted yes and hears nothing.")
        .group("Rules"),
    Parameter::switch("majority", "Only a majority decides", false)
        .help("In three-phase commit: a side with at most half of all nodes has to wait. This is no cure: two majorities, one after the other, can still decide differently."),
    Parameter::time("patience", "Patience", (10, 1_000), 100, 10)
        .help("How long a node waits for the next step before it does something about it."),
    Parameter::time("disk", "Forced write", (0, 50), 5, 1)
        .help("How long it takes until a record is safely on disk."),
    network::DELAY,
    network::LOSS,
]);

const ROLL_BACK: ActionKind = ActionKind::new("roll-back", "Roll back by hand", Target::Node)
    .help("Somebody ends a doubt at three in the morning, and guesses “abort”.");
const COMMIT: ActionKind = ActionKind::new("commit", "Commit by hand", Target::Node)
    .help("Somebody ends a doubt at three in the morning, and guesses “commit”.");

const SAY_NO: ActionKind = ActionKind::new("say-no", "Say no", Target::Node)
    .help("A database that has not voted yet rolls its part back; until then it may.");

/// What a reader can do: the lab's own, and all faults.
pub(super) const ACTIONS: &[ActionKind] = &faults::with::<23>(&[ROLL_BACK, COMMIT, SAY_NO]);
