//! What the reader can do to each selection.

use hb_lab_views::{Frame, Placement};
use hb_sim::protocol::{Cluster, faults};
use hb_sim::{ActionTarget, Offer, Run, World, offer};

use super::declaration::{FAIL_UNDO, ORDER, REDRIVE, REJECT, REPAIR};
use super::orders::{self, SagaStatus};
use super::params::{FailingService, Params, REJECTED_STEP, STEP_KEYS, SagaKind, StepBehavior};
use super::protocol::{CLIENT, service_node, step_of};
use super::service::{Record, Service};
use super::{Operation, Saga};

/// Returns the offers for a selection, with the lab's own first.
pub(super) fn offers(world: &Cluster<Saga>, run: &Run, selection: ActionTarget) -> Vec<Offer> {
    let node = match selection {
        ActionTarget::World => {
            let refusal =
                Offer::refuse(&REDRIVE, "No running service has anything stuck to retry.");
            return vec![another_order(world), manual_retry(world).unwrap_or(refusal)];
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
    retries.find(|retry| retry.action(world.now()).is_some_and(|action| world.can_apply(&action)))
}

fn for_service(world: &Cluster<Saga>, run: &Run, service: &Service) -> Vec<Offer> {
    let params = world.protocol().params();
    let selection = ActionTarget::Node(service_node(service.step));
    let is_booking = params.kind == SagaKind::Booking;
    let undo = if service.price(params) > 0 { "refund" } else { "compensation" };

    let repair = match service.step_behavior(params) {
        StepBehavior::Succeeds => format!("Repair the {undo}"),
        StepBehavior::Rejects if is_booking && !service.cannot_compensate(params) => {
            "Restock".to_owned()
        }
        _ => REPAIR.label.to_owned(),
    };
    let mut offers = vec![Offer::act(&REPAIR, selection).labeled(repair)];
    if service.is_repaired() {
        offers.extend(manual_retry(world));
    }

    let reject = if is_booking { "Sell out" } else { REJECT.label };
    if is_ahead(world, service, |record| record.done > 0 || record.rejected) {
        offers.push(Offer::act(&REJECT, selection).labeled(reject));
    } else if !params.is_fatal(service.step) {
        let rerun = toggle_failure(run.clone(), service.step);
        offers.push(Offer::rerun(REJECTED_STEP.id(), format!("{reject} from the start"), rerun));
    }

    if service.can_break(Operation::Compensate, params) {
        let offer = if is_ahead(world, service, |record| record.undone > 0) {
            Offer::act(&FAIL_UNDO, selection)
        } else {
            Offer::refuse(&FAIL_UNDO, "It has nothing left to undo. Go back in the run first.")
        };
        offers.push(offer.labeled(format!("Fail the {undo}")));
    }
    offers
}

/// Returns whether an unfinished order may still ask a service for an operation.
fn is_ahead(world: &Cluster<Saga>, service: &Service, has_run: fn(&Record) -> bool) -> bool {
    orders::placed_orders(world).into_iter().any(|order| {
        matches!(orders::status(world, order), SagaStatus::Running | SagaStatus::Stuck)
            && !service.records.get(&order).is_some_and(has_run)
    })
}

/// Returns a run in which a step is rejected, or succeeds if it was set to fail.
fn toggle_failure(mut run: Run, step: u8) -> Run {
    let was_failing = Params::new(&run.config).is_fatal(step);

    // Another failure could stop the saga before it gets to this step.
    for key in STEP_KEYS {
        if run.config.get(key).is_fatal() {
            run = run.with(key, StepBehavior::Succeeds);
        }
    }
    run.with(
        REJECTED_STEP,
        if was_failing { FailingService::None } else { FailingService::of(step) },
    )
}

#[cfg(test)]
mod tests {
    use hb_lab_views::Context;
    use hb_sim::Micros;
    use hb_sim::offer::Effect;
    use hb_test_support::assert_scene_fits;

    use super::*;
    use crate::saga::{LAB, scene};

    hb_test_support::lab_helpers!(Cluster<Saga>);

    const FLIGHT: ActionTarget = ActionTarget::Node(3);
    const HOTEL: ActionTarget = ActionTarget::Node(4);

    /// Accepts the offer with this label at `at`, or at the end of the run if that comes first.
    fn choose(run: &mut Run, at: Micros, selection: ActionTarget, label: &str) {
        let history = (run.lab.engine.history)(run);
        let at = at.min(history.end());
        let offers = history.offers(run, at, selection);

        let offer = offers.iter().find(|offer| offer.label == label).unwrap();
        run.add_action(offer.action(at.next()).unwrap());
    }

    fn callout(run: &Run) -> String {
        (LAB.engine.history)(run).explain(Micros::END).unwrap().callout.unwrap()
    }

    /// With two selections and “go back,” this takes six taps.
    #[test]
    fn a_refund_fails_and_completes_after_a_repair() {
        for link in ["scenario=no-car", "scenario=choreography"] {
            for service in [FLIGHT, HOTEL] {
                let mut run = parse_run(link);
                let rewound = Micros(simulate(link).end().0 / 4).rounded();
                choose(&mut run, rewound, service, "Fail the refund");
                assert!(callout(&run).ends_with("needs a repair."));

                choose(&mut run, Micros::END, service, "Repair the refund");
                assert!(callout(&run).ends_with("needs a manual retry."));

                choose(&mut run, Micros::END, ActionTarget::World, "Retry manually");
                assert!(callout(&run).ends_with("was repaired, then retried by hand."));
                assert_eq!(LAB.engine.metric(&run, "net-charges"), Some(0));
                assert_scene_fits(&run, scene::draw);
            }
        }
    }

    #[test]
    fn a_service_sells_out_at_the_playhead() {
        let mut run = parse_run("scenario=no-car");
        choose(&mut run, Micros::ZERO, HOTEL, "Sell out");
        assert_eq!(callout(&run), "Hotel sold out, so earlier steps are undone.");
    }

    #[test]
    fn a_fault_that_comes_too_late_is_replayed_or_refused() {
        let run = parse_run("scenario=no-car");
        let offers = (LAB.engine.history)(&run).offers(&run, Micros::END, HOTEL);
        assert!(matches!(offers[0].effect, Effect::Rerun(_)));
        assert!(matches!(offers[1].effect, Effect::Refuse(_)));
    }

    /// Selects services in a run with no car, and returns the compensated steps as digits.
    fn undone_after_selecting(steps: &[u8]) -> i64 {
        let start = Run::scenario(&LAB, "no-car").unwrap();
        let run = steps.iter().fold(start, |run, step| {
            let mut context = Context::simulate(&run);
            context.placement = Placement::Lesson;
            let offer =
                shortcut(&context.frame().unwrap(), ActionTarget::Node(service_node(*step)));
            let Effect::Rerun(run) = offer.unwrap().effect else { panic!("not a replay") };
            *run
        });
        LAB.engine.metric(&run, "undone").unwrap()
    }

    #[test]
    fn a_selection_in_the_workbench_opens_the_menu() {
        let context = Context::simulate(&Run::initial(&LAB));
        assert_eq!(shortcut(&context.frame().unwrap(), HOTEL), None);
    }

    #[test]
    fn only_the_last_selected_service_fails() {
        assert_eq!(undone_after_selecting(&[1, 2]), 1);
        assert_eq!(undone_after_selecting(&[1, 3]), 21);
    }

    #[test]
    fn selecting_a_failing_service_makes_it_succeed() {
        assert_eq!(undone_after_selecting(&[3]), 0);
        assert_eq!(undone_after_selecting(&[2, 2]), 0);
    }
}
