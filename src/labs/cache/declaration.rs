//! The lab `cache` as data: settings, scenarios, probes, and what it is checked against.

use super::tasks::{CHALLENGES, PREDICTIONS};
use super::world::Cache;
use crate::sim::{ActionKind, Choice, Lab, Parameter, Probe, Reference, Scenario, Symptom, Target};

/// The lab.
pub static LAB: Lab = Lab {
    question: "The shelf is full. Which book should go, so that the next one asked for is there?",
    parameters: PARAMETERS,
    knobs: &["room", "left", "right"],
    slowed: 40,
    actions: ACTIONS,
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    // No policy keeps both promises, so a broken one is no bad news.
    at_stake: Some(&[]),
    ..Lab::of::<Cache>(
        "cache",
        "A cache: a shelf of ten books",
        "The same books are wanted at two shelves. Both are full, so for each new book another one has to go, and each shelf has its own rule for that. Look how often the book is there when somebody wants it.",
    )
};

const PARAMETERS: &[Parameter] = &[
    Parameter::count("room", "Places", (1, 20), 10)
        .help("How many books each of the shelves holds."),
    Parameter::choice("left", "Policy on the left", POLICIES, 0)
        .help("Who has to go there when another book comes."),
    Parameter::choice("right", "Policy on the right", POLICIES, 1)
        .help("Who has to go there when another book comes."),
    Parameter::choice("asked", "Who comes", ASKED, 0)
        .help("Which books are wanted, and in which order."),
];

const POLICIES: &[Choice] = &[
    Choice::new("lru", "LRU").help("The book goes that nobody has wanted for the longest time."),
    Choice::new("lfu", "LFU").help("The book goes that was wanted least often since it came."),
    Choice::new("fifo", "FIFO").help("The book goes that came first."),
    Choice::new("sieve", "SIEVE")
        .help("Who is wanted again gets a mark. A hand goes from the oldest book to the newest, wipes marks, and takes the first without one."),
    Choice::new("clock", "CLOCK")
        .help("Like SIEVE, but the hand goes from place to place, and meets new books on its way."),
    Choice::new("belady", "Belady (knows the future)")
        .help("The book goes that will be needed last. Nobody knows the future: this is the limit."),
];

const ASKED: &[Choice] = &[
    Choice::new("crawler", "readers and a crawler")
        .help("Eight books in turn; three times a crawler reads ten that nobody else wants."),
    Choice::new("yesterday", "today others than yesterday")
        .help("Nine books in turn, three times; then five others, eight times."),
    Choice::new("loop", "eleven books in turn").help("Eleven books in the same order, seven times."),
    Choice::new("popular", "by popularity")
        .help("80 requests for 50 books by Zipf’s law: book 1 most often, book 2 half as often, book 3 a third."),
    Choice::new("shop", "the shop of the chapter")
        .help("Lamp and desk, a crawler, lamp and desk again; then winter, with sledge and skates."),
    Choice::new("anomaly", "Belady’s twelve")
        .help("Twelve requests for five books: 1 2 3 4 1 2 5 1 2 3 4 5."),
];

const ACTIONS: &[ActionKind] = &[ActionKind::new("ask", "Want a book", Target::None)
    .help("You ask for a book yourself, at both shelves.")
    .by(Parameter::count("book", "Book", (1, 99), 1).help("its number"))];

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("crawler", "A crawler sweeps the shelf")
        .try_first("Readers want the books 1 to 8 all the time, and LRU has them hardly ever: look what the crawler leaves on each shelf, and then add places."),
    Scenario::new("yesterday", "Yesterday’s favourites")
        .run("asked=yesterday")
        .try_first("Nobody has wanted the books 1 to 9 since yesterday, and LFU keeps them: look how many places are left for today’s five."),
    Scenario::new("loop", "A loop of one book too many")
        .run("asked=loop;right=belady")
        .try_first("Eleven books in turn, ten places, and LRU never has the book that is wanted: add one place."),
    // A seed under which each policy has about as many hits as on average.
    Scenario::new("popular", "A few that everybody wants")
        .run("asked=popular;right=belady;seed=8")
        .try_first("Book 1 is wanted most, and most books seldom: look how far LRU is from who knows the future, and then try other policies."),
    Scenario::new("shop", "Lamp, desk and a winter")
        .run("asked=shop;room=3")
        .try_first("Three places: LRU loses lamp and desk to the crawler, and LFU has no place for the winter."),
    Scenario::new("anomaly", "More places, more misses")
        .run("asked=anomaly;left=fifo;right=lru;room=3")
        .try_first("With three places FIFO has the book three times: add a place, and count again."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Hit ratio drops while a crawler or a backup reads everything")
        .run("scenario=crawler")
        .seen("LRU throws out what readers want for pages that are read once."),
    Symptom::new("Cache has no hits although it is nearly large enough")
        .run("scenario=loop")
        .seen("Eleven keys in turn and ten places: each has gone just before it is wanted."),
];

const PROBES: &[Probe] = &[
    Probe::new("left-hits", "Hits at the left")
        .help("Requests that found their book on the left shelf."),
    Probe::new("left-misses", "Misses at the left").help("Requests that did not."),
    Probe::new("right-hits", "Hits at the right")
        .help("Requests that found their book on the right shelf."),
    Probe::new("right-misses", "Misses at the right").help("Requests that did not."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("Misses of FIFO for 1 2 3 4 1 2 5 1 2 3 4 5, with three and with four places")
        .source("Belady, Nelson and Shedler 1969")
        .published("9, 10"),
    Reference::new("Hits of LRU among 10,000 keys by Zipf’s law: exponent 0.8 and 100 places, exponent 1 and 100, exponent 1 and 1,000")
        .source("Che, Tung and Wang 2002, their approximation solved for these values")
        .published("15.7 %, 39.1 %, 67.6 %")
        .reached("15.5 %, 39.0 %, 67.6 %")
        .tolerance("0.3 points, over 100,000 requests"),
];
