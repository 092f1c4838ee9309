//! What the reader can do to each selection.

use hb_lab_views::{Frame, Placement};
use hb_sim::protocol::{Cluster, Offers, faults};
use hb_sim::{ActionTarget, Micros, Offer, Run, World, offer};

use crate::saga::model::actions::{FAIL_UNDO, ORDER, REDRIVE, REJECT, REPAIR};
use crate::saga::model::node::{CLIENT, service_node, step_of};
use crate::saga::model::orders::{self, SagaStatus};
use crate::saga::model::params::{
    COMPENSATION_KEYS, CompensationBehavior, FailingService, Params, REJECTED_STEP, STEP_KEYS,
    SagaKind, StepBehavior,
};
use crate::saga::model::service::{Record, Service};
use crate::saga::model::{Operation, Saga};

const REPAIR_AND_RETRY: &str = "Repair and retry";
/// The ID of the offer that loses a compensation's reply.
const LOSE_REPLY_ID: &str = "lose-reply";

impl Offers for Saga {
    fn offers(world: &Cluster<Self>, run: &Run, selection: ActionTarget) -> Vec<Offer> {
        let node = match selection {
            ActionTarget::World => {
                let refusal =
                    Offer::refuse(&REDRIVE, "No running service has anything stuck to retry.");
                let rescue = rescue(world, run).unwrap_or(refusal);
                return vec![another_order(world), rescue.labeled(REPAIR_AND_RETRY)];
            }
            ActionTarget::Node(node) => node,
            _ => return offer::standard(run, selection),
        };

        let service = orders::services(world).find(|service| service_node(service.step) == node);
        let mut offers = match service {
            Some(service) => for_service(world, run, service),
            None if node == CLIENT => vec![another_order(world)],
            None => vec![Offer::act(&REDRIVE, selection)],
        };
        offers.extend(
            offer::standard(run, selection).into_iter().filter(|offer| faults::is_fault(offer.id)),
        );
        offers
    }
}

/// Replays a lesson or a figure with the selected service failing, or succeeding if it was failing.
pub(super) fn shortcut(frame: &Frame<'_, Cluster<Saga>>, target: ActionTarget) -> Option<Offer> {
    if frame.placement == Placement::Workbench {
        return None;
    }

    let step = step_of(target.node())?;
    let was_failing = frame.history.start().protocol().params().is_fatal(step);
    let label = if was_failing { "Restore the service" } else { "Fail the service" };
    Some(Offer::rerun(REJECTED_STEP.id(), label, toggle_failure(frame.run.clone(), step)))
}

fn another_order(world: &Cluster<Saga>) -> Offer {
    let is_booking = world.protocol().params().kind == SagaKind::Booking;
    let label = if is_booking { "Book another trip" } else { "Place another order" };
    Offer::act(&ORDER, ActionTarget::Node(CLIENT)).labeled(label)
}

/// Offers a retry at the first node that has given up on something.
fn manual_retry(world: &Cluster<Saga>) -> Option<Offer> {
    let mut retries = world.node_ids().map(|node| Offer::act(&REDRIVE, ActionTarget::Node(node)));
    retries.find(|retry| has_effect(world, retry))
}

fn has_effect(world: &Cluster<Saga>, offer: &Offer) -> bool {
    offer.action(world.now()).is_some_and(|action| world.can_apply(&action))
}

/// Offers what a stalled saga needs: the repair of a compensation, a manual retry, or both.
fn rescue(world: &Cluster<Saga>, run: &Run) -> Option<Offer> {
    let Some(service) = orders::services(world).find(|service| is_failing_to_undo(world, service))
    else {
        return manual_retry(world);
    };

    // While it has retries left, the next one succeeds by itself.
    Some(repair_and_retry(world, run, service).unwrap_or_else(|| repair(service)))
}

/// Returns whether a service has failed a compensation, and will until it's repaired.
fn is_failing_to_undo(world: &Cluster<Saga>, service: &Service) -> bool {
    service.cannot_compensate(world.protocol().params())
        && service.records.values().any(|record| record.undo_attempts > record.undone)
}

fn repair(service: &Service) -> Offer {
    Offer::act(&REPAIR, ActionTarget::Node(service_node(service.step)))
}

/// Takes both of an operator's steps, if a service's compensation is out of retries.
fn repair_and_retry(world: &Cluster<Saga>, run: &Run, service: &Service) -> Option<Offer> {
    let repair = repair(service);
    if !is_failing_to_undo(world, service) || !has_effect(world, &repair) {
        return None;
    }

    let at = world.now().next();
    let actions = [repair.action(at)?, manual_retry(world)?.action(at.next())?];
    let mut rescued = Run { cursor: Micros::END, ..run.clone() };
    let has_room = actions.into_iter().all(|action| rescued.add_action(action));
    let effect = offer::Effect::Continue(Box::new(rescued));
    has_room.then(|| Offer { id: REDRIVE.id, label: REPAIR_AND_RETRY.to_owned(), effect })
}

/// Returns the ways to get a service working again. `undo` is what its compensation is called.
fn repairs(world: &Cluster<Saga>, run: &Run, service: &Service, undo: &str) -> Vec<Offer> {
    if let Some(both) = repair_and_retry(world, run, service) {
        return vec![both, repair(service).labeled("Repair only")];
    }

    let params = world.protocol().params();
    let is_booking = params.kind == SagaKind::Booking;
    let label = match service.step_behavior(params) {
        StepBehavior::Succeeds => format!("Repair the {undo}"),
        StepBehavior::Rejects if is_booking && !service.cannot_compensate(params) => {
            "Restock".to_owned()
        }
        _ => REPAIR.label.to_owned(),
    };
    vec![repair(service).labeled(label)]
}

fn for_service(world: &Cluster<Saga>, run: &Run, service: &Service) -> Vec<Offer> {
    let params = world.protocol().params();
    let selection = ActionTarget::Node(service_node(service.step));
    let is_booking = params.kind == SagaKind::Booking;
    let undo = if service.price(params) > 0 { "refund" } else { "compensation" };

    let mut offers = repairs(world, run, service, undo);
    if service.is_repaired() {
        offers.extend(manual_retry(world));
    } else {
        offers.push(Offer::act(&REDRIVE, selection));
    }

    let reject = if is_booking { "Sell out" } else { REJECT.label };
    if is_ahead(world, service, |record| record.done > 0 || record.rejected) {
        offers.push(Offer::act(&REJECT, selection).labeled(reject));
    } else if !params.is_fatal(service.step) {
        let rerun = toggle_failure(run.clone(), service.step);
        offers.push(Offer::rerun(REJECTED_STEP.id(), format!("{reject} from the start"), rerun));
    }

    if service.can_break(Operation::Compensate, params) {
        let label = format!("Fail the {undo}");
        if is_ahead(world, service, |record| record.undone > 0) {
            offers.push(Offer::act(&FAIL_UNDO, selection).labeled(label));
        } else if service.compensations() > 0 {
            offers.extend(replay_failing_undo(run, service.step, format!("{label} in a replay")));
        } else {
            let reason = "It has had nothing to undo. Make a later step fail first.";
            offers.push(Offer::refuse(&FAIL_UNDO, reason).labeled(label));
        }
    }
    offers.extend(replay_losing_reply(run, service.step, undo));
    offers
}

/// Offers a replay in which a step's compensation fails.
fn replay_failing_undo(run: &Run, step: u8, label: String) -> Option<Offer> {
    let replay = with_compensation(run, step, CompensationBehavior::Fails)?;
    Some(Offer::rerun(FAIL_UNDO.id, label, replay))
}

/// Offers a replay in which a step is undone, but the reply is lost, so the sender times out.
/// `undo` is what its compensation is called.
fn replay_losing_reply(run: &Run, step: u8, undo: &str) -> Option<Offer> {
    let label = format!("Time out the {undo}");
    let params = Params::new(&run.config);
    let last = params.step_count();
    if step == last {
        let reason = "The last step is never undone. Use “Edit steps” to put one after it.";
        return Some(Offer {
            id: LOSE_REPLY_ID,
            ..Offer::refuse(&FAIL_UNDO, reason).labeled(label)
        });
    }

    // A step is undone only if it succeeds, and a later one doesn't.
    let mut replay = with_compensation(run, step, CompensationBehavior::LosesReply)?;
    let first_failure = (1..=last).find(|other| params.is_fatal(*other));
    let is_undone = first_failure.is_some_and(|failing| {
        // Nothing notices a hang in a choreography.
        let is_hung = params.step_behavior(failing) == Some(StepBehavior::Hangs);
        failing > step && !(is_hung && params.choreography)
    });
    if !is_undone {
        replay = with_failure(replay, FailingService::of(last));
    }

    (replay != *run).then(|| Offer::rerun(LOSE_REPLY_ID, label, replay))
}

/// Sets how a step's compensation behaves, and removes the actions that would override that.
fn with_compensation(run: &Run, step: u8, behavior: CompensationBehavior) -> Option<Run> {
    let key = *COMPENSATION_KEYS.get(usize::from(step).checked_sub(1)?)?;
    let service = ActionTarget::Node(service_node(step));

    let mut replay = run.with(key, behavior);
    replay
        .actions
        .retain(|action| action.on != service || ![REPAIR.id, FAIL_UNDO.id].contains(&action.kind));
    Some(replay)
}

/// Returns whether an unfinished order may still ask a service for an operation.
fn is_ahead(world: &Cluster<Saga>, service: &Service, has_run: fn(&Record) -> bool) -> bool {
    orders::placed_orders(world).into_iter().any(|order| {
        matches!(orders::status(world, order), SagaStatus::Running | SagaStatus::Stuck)
            && !service.records.get(&order).is_some_and(has_run)
    })
}

/// Returns a run in which a step is rejected, or succeeds if it was set to fail.
fn toggle_failure(run: Run, step: u8) -> Run {
    let was_failing = Params::new(&run.config).is_fatal(step);
    with_failure(run, if was_failing { FailingService::None } else { FailingService::of(step) })
}

/// Returns a run in which no step is set to fail but that of `service`.
fn with_failure(mut run: Run, service: FailingService) -> Run {
    // Another failure could stop the saga before it gets to this step.
    for key in STEP_KEYS {
        if run.config.get(key).is_fatal() {
            run = run.with(key, StepBehavior::Succeeds);
        }
    }
    run.with(REJECTED_STEP, service)
}

#[cfg(test)]
mod tests {
    use hb_lab_views::Context;
    use hb_sim::offer::Effect;
    use hb_test_support::{accept, assert_scene_fits, offers_at};

    use super::*;
    use crate::saga::LAB;
    use crate::saga::views::scene;

    hb_test_support::lab_helpers!(Cluster<Saga>);

    const FLIGHT: ActionTarget = ActionTarget::Node(3);
    const HOTEL: ActionTarget = ActionTarget::Node(4);

    fn callout(run: &Run) -> String {
        (LAB.engine.history)(run).explain(Micros::END).unwrap().callout.unwrap()
    }

    #[test]
    fn a_finished_refund_can_be_failed_and_then_repaired_in_one_step() {
        for scenario in ["no-car", "choreography"] {
            for (service, operator) in [(FLIGHT, FLIGHT), (HOTEL, ActionTarget::World)] {
                let finished = parse_run(&format!("scenario={scenario};at=end"));
                let stuck = accept(&finished, service, "Fail the refund in a replay");
                assert!(callout(&stuck).ends_with("needs a repair."));

                let rescued = accept(&stuck, operator, "Repair and retry");
                assert!(callout(&rescued).ends_with("was repaired, then retried by hand."));
                assert_eq!(LAB.engine.metric(&rescued, "net-charges"), Some(0));
                assert_scene_fits(&rescued, scene::draw);

                let stuck_again = accept(&rescued, service, "Fail the refund in a replay");
                assert!(callout(&stuck_again).ends_with("needs a repair."));
            }
        }
    }

    #[test]
    fn the_setting_shows_and_undoes_a_refund_that_fails_in_a_replay() {
        let start = parse_run("scenario=no-car;at=end");
        let run = accept(&start, HOTEL, "Fail the refund in a replay");
        let hotel = COMPENSATION_KEYS[1];

        assert_eq!(run.config.get(hotel), CompensationBehavior::Fails);
        assert!(run.with(hotel, CompensationBehavior::Succeeds).same_history(&start));
    }

    #[test]
    fn losing_a_refunds_reply_repeats_the_refund_from_any_run() {
        for settings in ["t3=rejects", "t3=succeeds", "t1=rejects", "rejected-step=2", "t3=hangs"] {
            for style in ["orchestration", "choreography"] {
                let start = parse_run(&format!("keys=off;style={style};{settings};at=end"));
                let run = accept(&start, HOTEL, "Time out the refund");
                assert!(callout(&run).starts_with("Double refund"), "{style} {settings}");
            }
        }
    }

    #[test]
    fn the_last_step_says_why_its_refund_cannot_time_out() {
        let offers = offers_at(&parse_run("at=end"), ActionTarget::Node(5));
        let offer = offers.iter().find(|offer| offer.id == LOSE_REPLY_ID).unwrap();
        assert!(matches!(&offer.effect, Effect::Refuse(reason) if reason.contains("Edit steps")));
    }

    #[test]
    fn a_repair_alone_leaves_a_refund_stuck() {
        for scenario in ["no-car", "choreography"] {
            let start = parse_run(&format!("scenario={scenario};at=20ms"));
            let repaired = accept(&accept(&start, HOTEL, "Fail the refund"), HOTEL, "Repair only");
            assert!(callout(&repaired).ends_with("needs a manual retry."));

            let retried = accept(&repaired, HOTEL, "Retry manually");
            assert_eq!(LAB.engine.metric(&retried, "net-charges"), Some(0));
            assert_eq!(accept(&repaired, ActionTarget::World, "Repair and retry"), retried);
        }
    }

    #[test]
    fn a_repair_before_the_last_retry_is_enough() {
        let retrying = parse_run("scenario=stuck-refund;at=150ms");
        let repaired = accept(&retrying, ActionTarget::World, "Repair and retry");
        assert_eq!(repaired.actions.len(), 1);
        assert_eq!(LAB.engine.metric(&repaired, "net-charges"), Some(0));
    }

    #[test]
    fn a_service_sells_out_at_the_playhead() {
        let run = accept(&parse_run("scenario=no-car;at=0ms"), HOTEL, "Sell out");
        assert_eq!(LAB.engine.answer(&run, "undone").unwrap(), "[1]");
    }

    #[test]
    fn a_committed_saga_can_be_replayed_but_has_no_refund_to_fail() {
        let offers = offers_at(&parse_run("scenario=no-car;t3=succeeds;at=end"), HOTEL);
        assert!(matches!(offers[0].effect, Effect::Rerun(_)));
        assert!(matches!(offers[1].effect, Effect::Refuse(_)));
    }

    /// Selects services in a run with no car, and returns the compensated steps.
    fn undone_after_selecting(steps: &[u8]) -> String {
        let start = Run::scenario(&LAB, "no-car").unwrap();
        let run = steps.iter().fold(start, |run, step| {
            let mut context = Context::simulate(&run);
            context.placement = Placement::Lesson;
            let offer =
                shortcut(&context.frame().unwrap(), ActionTarget::Node(service_node(*step)));
            let Effect::Rerun(run) = offer.unwrap().effect else { panic!("not a replay") };
            *run
        });
        LAB.engine.answer(&run, "undone").unwrap()
    }

    #[test]
    fn a_selection_in_the_workbench_opens_the_menu() {
        let context = Context::simulate(&Run::initial(&LAB));
        assert_eq!(shortcut(&context.frame().unwrap(), HOTEL), None);
    }

    #[test]
    fn only_the_last_selected_service_fails() {
        assert_eq!(undone_after_selecting(&[1, 2]), "[1]");
        assert_eq!(undone_after_selecting(&[1, 3]), "[2, 1]");
    }

    #[test]
    fn selecting_a_failing_service_makes_it_succeed() {
        assert_eq!(undone_after_selecting(&[3]), "[]");
        assert_eq!(undone_after_selecting(&[2, 2]), "[]");
    }
}
