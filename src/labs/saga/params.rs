//! Typed parameters: the saga's steps and the behavior of its services.

use serde::Serialize;

use hb_sim::protocol::network;
use hb_sim::{Choice, Config, ForcedValue, Micros, Parameter, inherit_groups};

/// A saga step: one service's transaction and its compensation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// The name of the service that runs the step.
    pub service: &'static str,
    /// The transaction's label, such as `charge €80`.
    pub action: &'static str,
    /// The compensation's label, such as `refund €80`.
    pub compensation: &'static str,
    /// The amount the step charges and its compensation refunds, in whole euros.
    pub price: i64,
}

const fn step(
    service: &'static str,
    action: &'static str,
    compensation: &'static str,
    price: i64,
) -> Step {
    Step {
        service,
        action,
        compensation,
        price,
    }
}

const BOOKING: &[Step] = &[
    step("flight", "book flight", "cancel flight", 400),
    step("hotel", "book hotel", "cancel hotel", 300),
    step("car", "rent car", "cancel car", 100),
];

const CHECKOUT: &[Step] = &[
    step("inventory", "reserve item", "release item", 0),
    step("payment", "charge €80", "refund €80", 80),
    step("shipping", "create shipment", "cancel shipment", 0),
];

const CUSTOM: &[Step] = &[
    step("alpha", "do step 1", "undo step 1", 100),
    step("beta", "do step 2", "undo step 2", 100),
    step("gamma", "do step 3", "undo step 3", 100),
    step("delta", "do step 4", "undo step 4", 100),
    step("epsilon", "do step 5", "undo step 5", 100),
];

/// How a service behaves when asked to run its transaction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum StepBehavior {
    /// Succeeds.
    #[default]
    Works,
    /// Rejects it permanently, as with a declined card or no available car.
    Refuses,
    /// Rejects the first order and accepts the rest.
    RefusesFirst,
    /// Does nothing and never responds.
    Hangs,
    /// Succeeds immediately but responds after the requester's timeout.
    Late,
    /// Fails transiently on the first attempt and succeeds on the next.
    FailsOnce,
}

impl StepBehavior {
    /// All variants, in display order.
    pub const ALL: [Self; 6] = [
        Self::Works,
        Self::Refuses,
        Self::RefusesFirst,
        Self::Hangs,
        Self::Late,
        Self::FailsOnce,
    ];
}

/// How a service behaves when asked to run its compensation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum CompensationBehavior {
    /// Succeeds.
    #[default]
    Works,
    /// Fails on the first attempt and succeeds on the next.
    FailsOnce,
    /// Fails on every attempt until the service is repaired.
    Fails,
}

impl CompensationBehavior {
    /// All variants, in display order.
    pub const ALL: [Self; 3] = [Self::Works, Self::FailsOnce, Self::Fails];
}

/// The lab's typed parameters.
#[derive(Clone, Debug, PartialEq)]
pub struct Params {
    /// The saga's two to five steps, starting with T1.
    pub steps: Vec<Step>,
    /// The behavior of each step.
    pub step_behaviors: Vec<StepBehavior>,
    /// The behavior of each compensation. The last step has none.
    pub compensation_behaviors: Vec<CompensationBehavior>,
    /// Whether services exchange events instead of using an orchestrator.
    pub choreography: bool,
    /// How long a sender waits for a response.
    pub timeout: Micros,
    /// The maximum number of retries after the first attempt.
    pub retries: u32,
    /// Whether services deduplicate requests by idempotency key.
    pub idempotency_keys: bool,
    /// Whether an unfinished saga's reservation is marked as pending.
    pub semantic_lock: bool,
    /// Whether a restarted orchestrator compensates unfinished sagas instead of resuming them.
    pub backward_recovery: bool,
    /// The number of seats or items the first service starts with.
    pub stock: i64,
    /// The delay between the first and second orders, or 0 for no second order.
    pub second_order_delay: Micros,
    /// How long an order may run before it is canceled, or 0 for no deadline (choreography only).
    pub deadline: Micros,
}

impl Params {
    /// Reads the parameters from `config`.
    pub fn new(config: &Config) -> Self {
        let steps: Vec<Step> = match config.choice("saga") {
            "checkout" => CHECKOUT.to_vec(),
            "custom" => {
                let steps = CUSTOM.iter().take(config.count("steps"));
                steps.copied().collect()
            }
            _ => BOOKING.to_vec(),
        };
        let rejected_step: usize = config.count("refuses");
        let step_behavior = |number: usize| match number == rejected_step {
            true => StepBehavior::Refuses,
            false => config.pick(&format!("t{number}"), &StepBehavior::ALL),
        };
        Self {
            step_behaviors: (1..=steps.len()).map(step_behavior).collect(),
            compensation_behaviors: (1..steps.len())
                .map(|number| config.pick(&format!("c{number}"), &CompensationBehavior::ALL))
                .collect(),
            steps,
            choreography: config.choice("style") == "choreography",
            timeout: config.time("timeout"),
            retries: config.count("retries"),
            idempotency_keys: config.is_on("keys"),
            semantic_lock: config.is_on("lock"),
            backward_recovery: config.choice("recovery") == "backward",
            stock: config.get("stock"),
            second_order_delay: config.time("second"),
            deadline: config.time("deadline"),
        }
    }

    /// Returns the number of steps.
    pub fn step_count(&self) -> u8 {
        u8::try_from(self.steps.len()).unwrap_or(u8::MAX)
    }

    /// Returns whether `step` is the last step, which has no compensation.
    pub fn is_last(&self, step: u8) -> bool {
        step == self.step_count()
    }

    /// Returns the step with the given 1-based number.
    pub fn step(&self, step: u8) -> Option<&Step> {
        self.steps.get(usize::from(step).checked_sub(1)?)
    }

    /// Returns the behavior of the given step.
    pub fn step_behavior(&self, step: u8) -> StepBehavior {
        let index = usize::from(step).checked_sub(1);
        index
            .and_then(|index| self.step_behaviors.get(index).copied())
            .unwrap_or_default()
    }

    /// Returns the behavior of the given step's compensation.
    pub fn compensation_behavior(&self, step: u8) -> CompensationBehavior {
        let index = usize::from(step).checked_sub(1);
        index
            .and_then(|index| self.compensation_behaviors.get(index).copied())
            .unwrap_or_default()
    }

    /// Returns the delay of a late response, which is 1.5 times the timeout.
    pub fn late_response_delay(&self) -> Micros {
        self.timeout.plus(Micros(self.timeout.0 / 2))
    }
}

/// Builds the parameter that controls how a step behaves.
const fn step_behavior(id: &'static str, label: &'static str, help: &'static str) -> Parameter {
    Parameter::choice(id, label, STEP_BEHAVIORS, 0)
        .help(help)
        .group("Steps")
}

/// Builds the parameter that controls how a compensation behaves.
const fn compensation_behavior(
    id: &'static str,
    label: &'static str,
    help: &'static str,
) -> Parameter {
    Parameter::choice(id, label, COMPENSATION_BEHAVIORS, 0)
        .help(help)
        .group("Compensations")
}

const STEP_BEHAVIORS: &[Choice] = &[
    Choice::new("works", "succeeds").help("The step takes effect and responds."),
    Choice::new("refuses", "is rejected")
        .help("A permanent failure, such as a declined card or a sold-out item."),
    Choice::new("refuses-first", "rejects order 1")
        .help("A permanent failure for the first order only."),
    Choice::new("hangs", "hangs").help("The step has no effect and never responds."),
    Choice::new("late", "responds late")
        .help("The step takes effect but responds after the timeout."),
    Choice::new("fails-once", "fails once")
        .help("The first attempt fails, and the retry succeeds."),
];

const COMPENSATION_BEHAVIORS: &[Choice] = &[
    Choice::new("works", "succeeds").help("The compensation takes effect and responds."),
    Choice::new("fails-once", "fails once")
        .help("The first attempt fails, and the retry succeeds."),
    Choice::new("fails", "always fails").help("Every attempt fails until you repair the service."),
];

/// All parameters, in display order.
pub(super) const PARAMETERS: &[Parameter] = &inherit_groups([
    Parameter::choice("saga", "Saga", SAGAS, 0)
        .help("The workflow to run.")
        .group("Saga"),
    Parameter::count("steps", "Custom saga steps", (2, 5), 4)
        .help("Number of steps in the custom saga."),
    Parameter::choice("style", "Coordination", STYLES, 0)
        .help("Whether an orchestrator or the services themselves drive the saga."),
    Parameter::time("second", "Second order delay", (0, 2_000), 0, 5)
        .zero_label("never")
        .help("Time between the client’s first and second orders."),
    Parameter::count("stock", "Stock", (1, 6), 5)
        .help("Number of seats or items the first service has available."),
    Parameter::count("refuses", "Rejected step", (0, 5), 0)
        .zero_label("none")
        .help("This step is permanently rejected, overriding its setting below.")
        .group("Steps"),
    step_behavior("t1", "Step T1", "How the first step behaves."),
    step_behavior("t2", "Step T2", "How the second step behaves."),
    step_behavior("t3", "Step T3", "How the third step behaves."),
    step_behavior("t4", "Step T4", "Applies only to a custom saga with a fourth step."),
    step_behavior("t5", "Step T5", "Applies only to a custom saga with a fifth step."),
    compensation_behavior("c1", "C1", "How the first step’s compensation behaves."),
    compensation_behavior("c2", "C2", "How the second step’s compensation behaves. The last step has none."),
    compensation_behavior("c3", "C3", "Applies only to a custom saga with more than three steps."),
    compensation_behavior("c4", "C4", "Applies only to a custom saga with five steps."),
    Parameter::switch("keys", "Idempotency keys", true)
        .help("When on, a service recognizes a duplicate request and returns its original response.")
        .group("Safeguards"),
    Parameter::switch("lock", "Semantic lock", false)
        .help("When on, the last item is marked pending while an unfinished order holds it, and other orders must retry."),
    Parameter::time("timeout", "Timeout", (5, 1_000), 100, 5)
        .help("How long a sender waits before it retries."),
    Parameter::count("retries", "Retries", (0, 6), 3)
        .help("Maximum number of retries. After that, a step is abandoned and a compensation is escalated to an operator."),
    Parameter::time("deadline", "Deadline", (0, 5_000), 0, 50)
        .zero_label("none")
        .help("Choreography only: how long an order can run before it is canceled."),
    Parameter::choice("recovery", "Crash recovery", RECOVERIES, 0)
        .help("What the orchestrator does with unfinished sagas after it restarts."),
    network::DELAY,
    network::JITTER,
    network::LOSS,
    network::DUPLICATES,
    network::REORDER,
]);

/// Returns the override that “Rejected step” applies to that step's behavior parameter.
pub(super) fn overruled(config: &Config, parameter: &str) -> Option<ForcedValue> {
    let step: i64 = parameter.strip_prefix('t')?.parse().ok()?;
    let reject_index = STEP_BEHAVIORS
        .iter()
        .position(|choice| choice.id == "refuses")?;
    (step > 0 && step == config.get("refuses")).then_some(ForcedValue {
        value: i64::try_from(reject_index).ok()?,
        by: "refuses",
    })
}

const SAGAS: &[Choice] = &[
    Choice::new("booking", "booking").help("Book a €400 flight, a €300 hotel, and a €100 car."),
    Choice::new("checkout", "checkout").help("Reserve an item, charge €80, and ship it."),
    Choice::new("custom", "custom").help("Two to five steps at €100 each."),
];

const STYLES: &[Choice] = &[
    Choice::new("orchestration", "orchestration")
        .help("An orchestrator calls the services in order and logs its progress."),
    Choice::new("choreography", "choreography")
        .help("Each service publishes an event that triggers the next one."),
];

const RECOVERIES: &[Choice] = &[
    Choice::new("forward", "forward")
        .help("Forward recovery: resume the saga from the last log entry."),
    Choice::new("backward", "backward").help("Backward recovery: compensate the completed steps."),
];
