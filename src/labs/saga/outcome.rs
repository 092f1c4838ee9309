//! What came of an order, in one sentence and in the words of the picture.

use super::promises::services;
use super::protocol::{ORCHESTRATOR, Saga};
use super::report::{Cell, Flow, Standing, euros, flows, ledger};
use crate::sim::protocol::{Cluster, Status};
use crate::sim::{World, capital};

/// What has come of the order so far; of several orders how each stands.
pub(super) fn outcome(world: &Cluster<Saga>) -> String {
    let flows = flows(world);
    let [flow] = &flows[..] else {
        let each = flows.iter().map(|flow| {
            let is = if flow.outcome == "running" {
                "is under way"
            } else {
                flow.outcome
            };
            format!("order {} {is}", flow.saga)
        });
        return format!("{}.", capital(&each.collect::<Vec<_>>().join(", ")));
    };
    if let Some(twice) = twice(world, flow) {
        return twice;
    }
    match flow.outcome {
        "committed" => committed(world, flow),
        "compensated" => compensated(flow),
        "stuck" => stuck(world, flow),
        _ => under_way(world, flow),
    }
}

/// How far an order is that has not ended.
fn under_way(world: &Cluster<Saga>, flow: &Flow) -> String {
    let is_over = world.queue().next_at().is_none();
    let orchestrator = world.members().get(usize::from(ORCHESTRATOR) - 1);
    let is_down = !world.protocol().setting().choreography
        && orchestrator.is_some_and(|member| member.status == Status::Crashed);
    let done = named(flow, Cell::forth, |cell| cell.forward.0 == Standing::Done);
    let failed = named(flow, Cell::forth, |cell| cell.forward.0 == Standing::Failed);
    let is = if done.len() == 1 { "is" } else { "are" };
    match (&done.join(" and ")[..], failed.first()) {
        ("", Some(failed)) => format!("{failed} failed, and nothing is left of the order."),
        ("", None) if is_over => "Nobody has heard of the order, and nobody asks again.".to_owned(),
        ("", None) => "The order is on its way, and nothing is done yet.".to_owned(),
        (done, _) if is_down => format!("{done} {is} done, and the orchestrator is down."),
        (done, _) if is_over => format!("{done} {is} done, and nobody waits for the rest."),
        (done, Some(failed)) => format!("{failed} failed, and {done} {is} to be taken back."),
        (done, None) => format!("{done} {is} done, and the rest is to follow."),
    }
}

/// The broken promises that the outcome is about.
pub(super) fn tells_of(world: &Cluster<Saga>) -> &'static [&'static str] {
    match &flows(world)[..] {
        [flow] if twice(world, flow).is_some() => &["no-double-effect"],
        _ => &[],
    }
}

impl Cell {
    /// The transaction in words: `“rent car”`.
    fn forth(&self) -> String {
        format!("“{}”", self.does)
    }

    /// The compensation in words.
    fn back(&self) -> String {
        format!("“{}”", self.undoes.unwrap_or(self.does))
    }
}

/// The steps or compensations of which something holds.
fn named(flow: &Flow, name: fn(&Cell) -> String, holds: fn(&Cell) -> bool) -> Vec<String> {
    let cells = flow.cells.iter().filter(|cell| holds(cell));
    cells.map(name).collect()
}

/// What took effect more than once, and what that did to the money.
fn twice(world: &Cluster<Saga>, flow: &Flow) -> Option<String> {
    let twice = flow.cells.iter().find_map(|cell| match cell {
        Cell {
            backward: (_, 2..), ..
        } => Some(cell.back()),
        Cell {
            forward: (_, 2..), ..
        } => Some(cell.forth()),
        _ => None,
    })?;
    let books = ledger(world);
    let wrong = books
        .iter()
        .find(|holding| holding.balance != holding.right);
    let money = wrong.map_or_else(String::new, |holding| {
        format!(
            ": {} holds {} instead of {}",
            holding.service,
            euros(holding.balance),
            euros(holding.right)
        )
    });
    Some(format!("{twice} took effect twice{money}."))
}

fn committed(world: &Cluster<Saga>, flow: &Flow) -> String {
    let paid = ledger(world)
        .iter()
        .fold(0_i64, |sum, holding| sum.saturating_add(holding.balance));
    format!(
        "All {} steps are done, and the customer has paid {}.",
        flow.cells.len(),
        euros(paid)
    )
}

fn compensated(flow: &Flow) -> String {
    let failed = named(flow, Cell::forth, |cell| cell.forward.0 == Standing::Failed);
    let why = match failed.first() {
        Some(step) => format!("{step} failed"),
        None => "The order was given up".to_owned(),
    };
    let mut undone = named(flow, Cell::back, |cell| cell.backward.0 == Standing::Done);
    undone.reverse();
    match undone.is_empty() {
        true => format!("{why}, and there was nothing to take back."),
        false => format!(
            "{why}, so {} took back what was done.",
            undone.join(" and then ")
        ),
    }
}

fn stuck(world: &Cluster<Saga>, flow: &Flow) -> String {
    let mut cells = flow.cells.iter();
    let Some(cell) = cells.find(|cell| cell.backward.0 == Standing::Stuck) else {
        return "Something keeps failing, and people have to look at it.".to_owned();
    };
    let books = ledger(world);
    let mut books = books.iter();
    let holds = books.find(|holding| holding.service == cell.service && holding.balance > 0);
    let setting = world.protocol().setting();
    let is_its = |step| {
        setting
            .step(step)
            .is_some_and(|step| step.service == cell.service)
    };
    if services(world).any(|service| service.repaired && is_its(service.step)) {
        return format!(
            "{} is repaired, but {} was given up: somebody has to try it again.",
            cell.service,
            cell.back()
        );
    }
    match holds {
        Some(holding) => format!(
            "{} keeps failing: {} still has the customer’s {}.",
            cell.back(),
            cell.service,
            euros(holding.balance)
        ),
        None => format!(
            "{} keeps failing, and people have to look at it.",
            cell.back()
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::labs::saga::LAB;
    use crate::sim::{History, link};

    fn check(run: &str, expected: &str) {
        let run = link::exact(&LAB, run).unwrap();
        let history = History::<Cluster<Saga>>::of(&run);
        let said = outcome(&history.world_at(run.cursor));
        assert_eq!(said, expected);
    }

    #[test]
    fn the_way_back_is_as_long_as_the_way_to_the_step_that_refuses() {
        check(
            "scenario=refused;refuses=1",
            "“book flight” failed, and there was nothing to take back.",
        );
        check(
            "scenario=refused;refuses=2",
            "“book hotel” failed, so “cancel flight” took back what was done.",
        );
        check(
            "scenario=refused;refuses=3",
            "“rent car” failed, so “cancel hotel” and then “cancel flight” took back what was done.",
        );
        check(
            "scenario=refused;refuses=none",
            "All 3 steps are done, and the customer has paid 800 €.",
        );
    }

    #[test]
    fn the_outcome_names_the_money_that_is_in_the_wrong_place() {
        check(
            "scenario=double-refund",
            "“refund 80” took effect twice: payment holds −80 € instead of 0 €.",
        );
        check(
            "scenario=crash;keys=off",
            "“charge 80” took effect twice: payment holds 160 € instead of 80 €.",
        );
        check(
            "scenario=stuck-refund",
            "“refund 80” keeps failing: payment still has the customer’s 80 €.",
        );
    }

    #[test]
    fn a_repair_is_told_though_nothing_comes_of_it_by_itself() {
        check(
            "scenario=stuck-refund;do=600ms:repair:n4;at=end",
            "payment is repaired, but “refund 80” was given up: somebody has to try it again.",
        );
    }

    #[test]
    fn an_order_that_nobody_waits_for_is_said_to_be_one() {
        check(
            "scenario=silence",
            "“book flight” is done, and nobody waits for the rest.",
        );
        check(
            "t2=late;retries=0;t3=works",
            "The order was given up, so “cancel hotel” and then “cancel flight” took back what was done.",
        );
    }

    #[test]
    fn under_way_it_says_how_far_the_order_is() {
        check(
            "scenario=no-car;at=1ms",
            "The order is on its way, and nothing is done yet.",
        );
        check(
            "scenario=no-car;at=30ms",
            "“book flight” is done, and the rest is to follow.",
        );
        check(
            "scenario=no-car;do=0ms:crash:n2",
            "Nobody has heard of the order, and nobody asks again.",
        );
    }

    #[test]
    fn of_several_orders_it_says_how_each_stands() {
        check(
            "scenario=last-item",
            "Order 1 compensated, order 2 compensated.",
        );
    }
}
