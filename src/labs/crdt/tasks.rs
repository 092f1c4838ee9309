//! Things to bring about, and questions about a run.

use super::state::Edit;
use super::world::{Crdt, Deed};
use crate::sim::{Challenge, History, Outcome, Prediction, Run};

pub(super) const CHALLENGES: &[Challenge] = &[Challenge::new("milk-that-stays", "Milk that stays")
    .task("The cart is an OR-set. Have milk on both phones in the end, although the last that anybody did with it was to take it out.")
    .from("scenario=milk;do=10ms:put-milk:n1")
    .hint("A removal takes only the tags that its phone has seen.")
    .solution("scenario=milk;do=10ms:put-milk:n1,20ms:line,30ms:put-milk:n2,40ms:take-milk:n1,50ms:line")
    .lesson("An OR-set does not ask which edit was later, but which had seen which. That settles each item by itself, and no rule about the whole.")
    .beyond("account")
    .judge(milk_that_stays)];

pub(super) const PREDICTIONS: &[Prediction] = &[
    Prediction::new("adding-up", "at-n1")
        .question("Of ten likes n1 has made 13 and n2 has made 12. The line is mended, and each adds the other’s count to its own. What does n1 show?")
        .run("scenario=likes;counter=add;at=35ms")
        .answers(&[(13, "13"), (15, "15"), (25, "25")])
        .why("Both counts hold the first ten likes, and a plain number does not say which of its likes the other side has already."),
    Prediction::new("eggs-again", "at-n1")
        .question("A 2P-set holds milk and eggs. n1 takes the eggs out, and then puts eggs in again. The line is whole. How many items does n1 show?")
        .run("scenario=cart;cart=2p-set;do=10ms:take-eggs:n1,20ms:put-eggs:n1;at=5ms")
        .answers(&[(1, "One: milk"), (2, "Two: milk and eggs")])
        .why("The eggs are in the set of what was removed, which only grows. It cannot say which addition it meant."),
];

fn milk_that_stays(run: &Outcome<'_>) -> Result<(), String> {
    let missing = if run.choice("cart") != "or-set" {
        "The cart is to be an OR-set."
    } else if !ends_with_milk_taken(run.run) {
        "The last edit of the milk is to take it out, on a phone that shows it."
    } else if run.number("with-milk") < run.value("phones") {
        "Not every phone shows milk."
    } else {
        return Ok(());
    };
    Err(missing.to_owned())
}

/// Whether the last edit of the milk took it out. One that a phone refused is no edit.
pub(super) fn ends_with_milk_taken(run: &Run) -> bool {
    let history = History::<Crdt>::of(run);
    let mut latest_first = history.entries().iter().rev();
    let is_taken = latest_first.find_map(|entry| match entry.event.deed {
        Deed::Edited(_, Edit::Take(0), _) => Some(true),
        Deed::Edited(_, Edit::Put(0), _) => Some(false),
        _ => None,
    });
    is_taken == Some(true)
}
