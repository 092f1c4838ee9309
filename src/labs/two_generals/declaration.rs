//! The lab `two-generals` as data: settings, scenarios, tasks, probes, and what it is checked against.

use super::protocol::Generals;
use super::report;
use crate::sim::protocol::network;
use crate::sim::{
    Challenge, Choice, Lab, Outcome, Parameter, Prediction, Probe, Reference, Scenario, Symptom,
};

/// The lab.
pub static LAB: Lab = Lab {
    question: "How many acknowledgements does it take until both are sure?",
    parameters: PARAMETERS,
    knobs: &["length", "taken", "copies"],
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    ..Lab::of_protocol::<Generals>(
        "two-generals",
        "Two generals",
        "A orders an attack at dawn, and B is to join; whoever attacks alone is lost. Every messenger between them may be caught. Add acknowledgements, send more messengers, draw a secret number, and see who is left in doubt.",
    )
};

const PARAMETERS: &[Parameter] = &[
    Parameter::choice("way", "They rely on", WAYS, 0)
        .help("How the two decide whether to attack."),
    Parameter::count("length", "Messages in the chain", (1, 10), 3).help(
        "1: the order alone; 2: with its acknowledgement; 3: with the acknowledgement of that. With a secret number: how many rounds.",
    ),
    Parameter::count("taken", "Last messages taken away", (0, 10), 0)
        .help("So many messages at the end of the chain are caught, with all their messengers."),
    Parameter::count("copies", "Messengers for each message", (1, 10), 1)
        .help("One that gets through is enough."),
    Parameter::count("secret", "Secret number", (0, 10), 0)
        .zero("by chance")
        .help("From 1 to the number of rounds. The enemy does not know it."),
    network::LOSS,
];

const WAYS: &[Choice] = &[
    Choice::new("chain", "acknowledgements")
        .help("Each message is answered until the chain has its length; who has all that are due attacks."),
    Choice::new("secret", "a secret number")
        .help("For some rounds both report how much they know; who knows more than a secret number attacks."),
];

const SYMPTOMS: &[Symptom] =
    &[
        Symptom::new("No answer: was the request lost, or only its acknowledgement?")
            .run("scenario=last-messenger")
            .seen("Whoever sent the last message cannot tell whether it arrived."),
    ];

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("last-messenger", "The last messenger is caught")
        .run("taken=1")
        .try_first("Three messages, the third is caught, and A attacks alone: look what A could have noticed. Then make the chain longer."),
    Scenario::new("all-arrive", "Nobody is caught")
        .try_first("Both attack: look who still does not know that. Then take the last messenger away."),
    Scenario::new("one-more", "One more acknowledgement")
        .run("length=4;taken=1")
        .try_first("With a fourth message it is B who attacks alone: look whose doubt the acknowledgement has taken, and whose it is now."),
    Scenario::new("ten-messengers", "Ten messengers and no answer")
        .run("length=1;copies=10;loss=30%")
        .try_first("Of every ten messengers three are caught, and one is enough: make many runs and look how often A is alone. Then add an acknowledgement."),
    Scenario::new("secret-number", "A secret number")
        .run("way=secret;length=10;taken=6;secret=5")
        .try_first("The enemy lets four messengers through and catches all others: A reaches level 5, B level 4, and the number is 5. Try any other number."),
];

/// All challenges.
const CHALLENGES: &[Challenge] = &[
    Challenge::new("hand-over-the-doubt", "Let it be the other one")
        .task("The last messenger is caught, and A attacks alone. Have B attack alone instead, with the last message still caught.")
        .from("scenario=last-messenger")
        .hint("Who sends the last message attacks whatever becomes of it.")
        .solution("scenario=last-messenger;length=4")
        .judge(hand_over_the_doubt),
    Challenge::new("one-in-a-thousand", "Less than one in a thousand")
        .task("Of all messengers 30 % are caught. With at most eight messengers in all, and both attacking if none is caught, bring the chance that one attacks alone below 1 in 1,000.")
        .from("scenario=ten-messengers;copies=2;length=4")
        .hint("Does an acknowledgement lower the risk, or a second messenger?")
        .solution("scenario=ten-messengers;copies=6;length=1")
        .judge(one_in_a_thousand),
];

/// All predictions.
const PREDICTIONS: &[Prediction] = &[
    Prediction::new("fourth-message", "who")
        .question("Three messages were not enough: the third was caught, and A attacked alone. Now there is a fourth, B’s answer to the third, and it is caught. Who attacks?")
        .run("scenario=one-more;at=25ms")
        .answers(&[
            (0, "Nobody: without the fourth message the attack is off"),
            (1, "A alone, as before"),
            (2, "B alone"),
            (3, "Both: by now each knows enough"),
        ])
        .why("B sends the last message and has none to wait for. A waits for it in vain. The acknowledgement has moved the doubt to the other hill."),
    Prediction::new("number-four", "who")
        .question("A secret number from 1 to 10. The enemy lets four messengers through, each with the answer to the one before; they lift A to level 5 and B to level 4. The number is 4. Who attacks?")
        .run("scenario=secret-number;secret=4;at=75ms")
        .answers(&[
            (0, "Nobody"),
            (1, "A alone, whose level is higher"),
            (3, "Both"),
        ])
        .why("Each attacks whose level is at least the number, and 4 is reached by both. Only 5 lies between the two levels, and the enemy does not know the number."),
];

const PROBES: &[Probe] = &[
    Probe::new("alone", "One attacks alone")
        .help("1 if exactly one of the two attacks; the mean over many runs is the risk."),
    Probe::new("both", "Both attack").help("1 if both attack."),
    Probe::new("who", "Who attacks").help("0: nobody; 1: A alone; 2: B alone; 3: both."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("Chains of one to six messages: whether the search finds a run in which one general attacks alone")
        .source("Gray 1978, section 5.8.3.3.1; Lynch 1996, theorem 5.1")
        .published("no protocol excludes it")
        .reached("found for each")
        .tolerance("no exception"),
    Reference::new("Chance that one attacks alone against an enemy who lets the messengers of some answers through, with a secret number drawn from 1 to 10")
        .source("Varghese and Lynch 1996, as told in Lynch 1996, section 5.2")
        .published("at most 1 in 10 rounds, whatever the enemy does")
        .reached("one number in ten for each plan"),
];

fn hand_over_the_doubt(outcome: &Outcome<'_>) -> Result<(), String> {
    if !outcome.run.actions.is_empty() || outcome.value("taken") != 1 || outcome.value("way") != 0 {
        return Err("Only the last message of a chain is to be caught.".to_owned());
    }
    match outcome.number("who") {
        2 => Ok(()),
        1 => Err("It is still A who attacks alone.".to_owned()),
        _ => Err("Nobody attacks alone.".to_owned()),
    }
}

fn one_in_a_thousand(outcome: &Outcome<'_>) -> Result<(), String> {
    let small = |parameter| u8::try_from(outcome.value(parameter)).unwrap_or(u8::MAX);
    let (copies, length) = (small("copies"), small("length"));
    if outcome.value("loss") != 30 || outcome.value("way") != 0 || outcome.value("taken") != 0 {
        return Err("It is a chain of messages, and 30 % of all messengers are caught.".to_owned());
    }
    let messengers = copies.saturating_mul(length);
    if messengers > 8 {
        return Err(format!("That takes {messengers} messengers."));
    }
    let risk = report::alone(0.3, copies, length);
    if risk < 0.001 {
        return Ok(());
    }
    Err(format!(
        "One attacks alone in {:.1} of 1,000 runs.",
        risk * 1_000.0
    ))
}
