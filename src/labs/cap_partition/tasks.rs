//! Things to bring about, and questions about a run.

use crate::sim::{Challenge, Outcome, Prediction};

pub(super) const CHALLENGES: &[Challenge] = &[
    Challenge::new("right-in-the-cut", "The right balance, behind the cut")
        .task("East stays cut off from both others. Have North and East both shown a balance, and the right one.")
        .from("scenario=answer")
        .hint("East cannot learn of a change. What if there is none that it has not confirmed?")
        .solution("writes=all")
        .lesson("The theorem lets you choose who is refused, and not whether: now it is the one who wants to pay, on the larger side.")
        .beyond("refuse")
        .judge(right_in_the_cut),
    Challenge::new("no-cut-no-answer", "A partition without scissors")
        .task("Leave every link whole and both rules at two of three, and have all three phones get an error.")
        .from("scenario=whole")
        .hint("How does a site know that a link is cut?")
        .solution("scenario=whole;trip=120ms")
        .lesson("A site never sees a cut, only a reply that has not come in time. A slow network forces the same choice.")
        .judge(no_cut_no_answer),
];

pub(super) const PREDICTIONS: &[Prediction] = &[
    Prediction::new("one-link-cut", "errors")
        .question("Every request needs two of three sites. Only the link between West and East is cut. How many of the three phones get an error?")
        .run("scenario=one-link;at=10ms")
        .answers(&[(0, "None"), (1, "One: the smaller side"), (2, "Two: both ends of the link")])
        .why("There is no smaller side. West and East each make two with North, and North carries the payment from one majority to the other."),
    Prediction::new("after-the-merge", "east")
        .question("The account has $300. During the cut West pays $200, and East does too. Then the links heal, and the newer balance wins. What do the copies say?")
        .run("scenario=twice;at=10ms")
        .answers(&[(-100, "−$100: both payments"), (100, "$100: one payment"), (300, "$300: the two cancel out")])
        .why("Each side wrote its result, $100. Whichever is kept, the other payment is in no copy any more."),
];

fn right_in_the_cut(run: &Outcome<'_>) -> Result<(), String> {
    if run.choice("north-east") != "cut"
        || run.choice("west-east") != "cut"
        || run.value("heals") != 0
    {
        return Err("Both of East’s links are to stay cut.".to_owned());
    }
    if run.choice("west-north") != "whole" {
        return Err("The link between West and North is to stay whole.".to_owned());
    }
    match (run.number("shown"), run.number("wrong")) {
        (2.., 0) => Ok(()),
        (_, 0) => Err("A read ends in an error.".to_owned()),
        _ => Err("An answer goes by an old balance.".to_owned()),
    }
}

fn no_cut_no_answer(run: &Outcome<'_>) -> Result<(), String> {
    let are = |ids: &[&str], choice| ids.iter().all(|id| run.choice(id) == choice);
    if !are(&["west-north", "north-east", "west-east"], "whole")
        || !are(&["reads", "writes"], "majority")
    {
        return Err(
            "Every link is to be whole, and every request to need two of three.".to_owned(),
        );
    }
    match run.number("errors") {
        3.. => Ok(()),
        _ => Err("The replies still come in time.".to_owned()),
    }
}
