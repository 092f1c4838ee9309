//! The form in which the reader types a saga's steps.

use hb_lab_views::InputForm;
use hb_sim::prose::dollars;
use hb_sim::{Run, capitalize, cast};

use crate::saga::explanation::step_errors;
use crate::saga::model::params::{
    COMPENSATION_KEYS, CompensationBehavior, FailingService, Params, REJECTED_STEP, SAGA,
    STEP_KEYS, SagaKind, StepBehavior, has_typed_steps,
};
use crate::saga::model::step_text::{self, ListError, is_same_name};
use crate::saga::model::steps::Step;

/// The form.
pub const FORM: InputForm = InputForm {
    title: "Edit steps",
    label: "Write two to five steps, one on each line. Add an amount if the step charges one, as \
            in “Payment $120.”",
    note: "The last step can’t be undone, so put one after a charge. Afterward, select a service \
           in the picture to fail it, or to time out its refund.",
    text,
    apply,
};

/// Returns what the reader typed last, or else the steps that the run has.
fn text(run: &Run) -> String {
    if has_typed_steps(&run.config) {
        return run.config.input().to_owned();
    }

    let line = |step: &Step| match step.price {
        0 => capitalize(&step.service),
        price => format!("{} {}", capitalize(&step.service), dollars(price)),
    };
    Vec::from_iter(Params::new(&run.config).steps.iter().map(line)).join("\n")
}

/// Gives the run the typed steps. Each keeps its settings, even if it has moved.
fn apply(run: &Run, text: &str) -> Result<Run, String> {
    let input = Vec::from_iter(step_text::lines(text)).join("\n");
    if input.is_empty() {
        return Err(step_errors::describe(&ListError::StepCount(0)));
    }
    let mut edited = run.with_input(&input)?.with(SAGA, SagaKind::Custom);

    let before = Params::new(&run.config);
    let after = Params::new(&edited.config);
    let origins = origins(&before.steps, &after.steps);
    let origin = |index: usize| origins.get(index).copied().flatten();

    for (index, key) in STEP_KEYS.into_iter().enumerate() {
        let behavior = origin(index).and_then(|old| STEP_KEYS.get(old));
        edited =
            edited.with(key, behavior.map_or(StepBehavior::Succeeds, |old| run.config.get(*old)));
    }
    for (index, key) in COMPENSATION_KEYS.into_iter().enumerate() {
        let behavior = origin(index).and_then(|old| before.compensation_behaviors.get(old));
        edited = edited.with(key, behavior.copied().unwrap_or(CompensationBehavior::Succeeds));
    }
    let service = |index: usize| FailingService::of(cast::<u8>(index + 1));
    let is_failing = |old: &Option<usize>| old.map(service) == Some(run.config.get(REJECTED_STEP));
    let failing = origins.iter().position(is_failing);
    edited = edited.with(REJECTED_STEP, failing.map_or(FailingService::None, service));

    // An action is timed for one sequence of steps, and would hit something else in another.
    let is_same_sequence = origins.iter().copied().eq((0..before.steps.len()).map(Some));
    edited.actions = if is_same_sequence { run.actions.clone() } else { Vec::new() };
    edited.skipped.clear();
    Ok(edited)
}

/// Returns the index that each new step had among the old ones, or `None` if it was added.
///
/// A step is found by its name. Failing that, the one step that charges is still that step. Any
/// other is taken to be the renamed step in its place, and the place of the last step is the end.
fn origins(old: &[Step], new: &[Step]) -> Vec<Option<usize>> {
    let find = |steps: &[Step], step: &Step| {
        steps.iter().position(|other| is_same_name(&other.service, &step.service))
    };
    let old_last = old.len().saturating_sub(1);

    let renamed_charge = |steps: &[Step], others: &[Step]| {
        let (_, undoable) = steps.split_last()?;
        let mut charges = undoable.iter().enumerate().filter(|(_, step)| step.price > 0);
        let (index, step) = charges.next()?;
        (charges.next().is_none() && find(others, step).is_none()).then_some(index)
    };
    let (old_charge, new_charge) = renamed_charge(old, new).zip(renamed_charge(new, old)).unzip();

    let origin = |(index, step): (usize, &Step)| {
        if Some(index) == new_charge {
            return old_charge;
        }
        let is_last = index + 1 == new.len();
        let place = if is_last { Some(old_last) } else { (index < old_last).then_some(index) };
        let is_gone = |place: &usize| old.get(*place).is_some_and(|old| find(new, old).is_none());
        find(old, step).or_else(|| place.filter(is_gone).filter(|place| Some(*place) != old_charge))
    };
    new.iter().enumerate().map(origin).collect()
}

#[cfg(test)]
mod tests {
    use hb_sim::protocol::Cluster;
    use hb_sim::{ActionTarget, Micros, link};
    use hb_test_support::{accept, assert_scene_fits};

    use super::*;
    use crate::saga::views::scene;
    use crate::saga::{LAB, Saga};

    hb_test_support::lab_helpers!(Cluster<Saga>);

    const ORDER: &str = "Reserve stock\nFraud check\nCharge card $120\nShip";

    fn typed(link: &str, steps: &str) -> Run {
        apply(&parse_run(link), steps).unwrap()
    }

    fn headline(run: &Run) -> String {
        (LAB.engine.history)(run).explain(Micros::END).unwrap().headline
    }

    /// Returns the labels of the controls for steps and compensations.
    fn controls(run: &Run) -> Vec<String> {
        let named = LAB.parameters.iter().filter(|parameter| parameter.label_source.is_some());
        let shown = named.filter(|parameter| LAB.is_parameter_active(&run.config, parameter));
        shown.map(|parameter| parameter.label_in(&run.config)).collect()
    }

    #[test]
    fn an_own_refund_that_times_out_is_paid_twice_only_without_keys() {
        let lose_reply =
            |link| accept(&typed(link, ORDER), ActionTarget::Node(5), "Time out the refund");
        assert_eq!(
            headline(&lose_reply("at=end")),
            "Ship was rejected, so the saga ran 3 compensations, and Ana got $120 back. “Refund \
             $120” got no reply in time, and was sent again."
        );
        assert!(headline(&lose_reply("keys=off;at=end")).ends_with("and was sent again."));
        assert_eq!(LAB.engine.metric(&lose_reply("keys=off;at=end"), "net-charges"), Some(-120));
        assert!(
            headline(&lose_reply("retries=0;at=end"))
                .contains("got no reply to “refund $120” in time (the reply was lost)")
        );
    }

    #[test]
    fn the_controls_are_named_after_the_steps_and_list_only_those() {
        assert_eq!(
            controls(&parse_run("saga=booking")),
            ["Flight", "Hotel", "Car", "Undo flight", "Undo hotel"]
        );
        let own = typed("", "Pay $5\nShip");
        assert_eq!(controls(&own), ["Pay", "Ship", "Undo Pay"]);
        assert_eq!(REJECTED_STEP.display_in(&own.config, 2), "Ship");
    }

    #[test]
    fn any_name_survives_a_link_and_another_workflow() {
        let steps = "<img src=x onerror=f()>\nA;at=1&b#%41_… $1,200\n支払い | x";
        let run = typed("", steps);
        let shared = link::decode_strict(&LAB, &link::normalize(&link::encode(&run))).unwrap();
        assert_eq!(shared, run);

        let checkout = shared.with(SAGA, SagaKind::Checkout);
        assert_eq!(controls(&checkout)[0], "Inventory");
        assert_eq!(text(&checkout), steps);
        assert_eq!(checkout.with(SAGA, SagaKind::Custom), run);
    }

    #[test]
    fn a_refused_list_says_why_in_the_form_and_in_a_link() {
        let run = parse_run("");
        assert!(apply(&run, " \n").unwrap_err().starts_with("Write 2 to 5 steps"));
        assert!(apply(&run, "Pay\npay").unwrap_err().starts_with("Step 2 repeats the name “pay”"));

        let notices = link::decode(&LAB, "saga=custom;input=pay_0apay").notices;
        assert!(notices[0].0.contains("repeats the name"), "{notices:?}");
    }

    #[test]
    fn settings_follow_a_step_that_moves() {
        for failure in ["t3=rejects", "t3=succeeds;rejected-step=3"] {
            let start = format!("saga=checkout;c2=loses-reply;{failure};do=5ms:crash:n5");
            let moved = typed(&start, "Fraud\nInventory\nPayment $80\nShipping\nEmail");
            let params = Params::new(&moved.config);

            assert_eq!(params.compensation_behavior(2), Some(CompensationBehavior::Succeeds));
            assert_eq!(params.compensation_behavior(3), Some(CompensationBehavior::LosesReply));
            assert_eq!(Vec::from_iter((1..=5).filter(|step| params.is_fatal(*step))), [4]);
            assert_eq!(moved.actions, []);
        }
    }

    #[test]
    fn a_failing_refund_follows_the_charge_to_a_new_name_and_place() {
        let own = typed("saga=checkout;c2=fails", "Order\nStock\nCharge $80\nShip");
        let params = Params::new(&own.config);
        assert_eq!(params.compensation_behavior(2), Some(CompensationBehavior::Succeeds));
        assert_eq!(params.compensation_behavior(3), Some(CompensationBehavior::Fails));
    }

    #[test]
    fn a_new_name_or_amount_keeps_the_actions() {
        let run = typed("scenario=double-refund", "Stock\nPayment $7\nShip");
        assert_eq!(LAB.engine.metric(&run, "net-charges"), Some(-7));
    }

    #[test]
    fn the_longest_names_and_amounts_fit() {
        let line = |number| format!("{number}{} $99,999", "W".repeat(23));
        for count in 2..=5 {
            let steps = Vec::from_iter((1..=count).map(line)).join("\n");
            for style in ["orchestration", "choreography"] {
                for settings in [
                    "c1=loses-reply;c2=loses-reply;keys=off",
                    "c1=fails;do=600ms:repair:n3",
                    "t1=late;t2=hangs;deadline=500ms",
                    "second-order=5ms;stock=1;t3=succeeds",
                ] {
                    let run = parse_run(&format!("style={style};{settings}"));
                    let edited =
                        Run { actions: run.actions.clone(), ..apply(&run, &steps).unwrap() };
                    assert_scene_fits(&edited, scene::draw);
                }
            }
        }
    }
}
