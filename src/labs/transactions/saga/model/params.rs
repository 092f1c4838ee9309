//! Typed parameters: the saga's steps and the behavior of its services.

use serde::Serialize;

use hb_sim::protocol::network;
use hb_sim::{
    Choice, Config, ForcedValue, Micros, Param, ParamValue, Parameter, capitalize, cast, choices,
    parameters,
};

use super::step_text;
use super::steps::{self, BOOKING, CHECKOUT, CUSTOM, Step};

/// The step whose service has limited stock, and therefore holds the semantic lock.
pub const STOCK_STEP: u8 = 1;

/// The lab's typed parameters.
#[derive(Clone, Debug, PartialEq)]
pub struct Params {
    /// The workflow that the steps come from.
    pub kind: SagaKind,
    /// The saga's two to five steps, in order.
    pub steps: Vec<Step>,
    /// Whether the reader typed those steps.
    pub has_own_steps: bool,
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
    /// The delay between the first and second orders, if a second order is scheduled.
    pub second_order_delay: Option<Micros>,
    /// How long an order may run before it is canceled, if there is a limit (choreography only).
    pub deadline: Option<Micros>,
}

impl Params {
    /// Reads the parameters from `config`.
    pub fn new(config: &Config) -> Self {
        let kind = config.get(SAGA);
        let steps = configured_steps(config);

        let rejected_step = config.get(REJECTED_STEP) as usize;
        let step_behavior = |number: usize| {
            if number == rejected_step {
                StepBehavior::Rejects
            } else {
                config.get(STEP_KEYS[number - 1])
            }
        };
        let compensation_behavior = |number: usize| config.get(COMPENSATION_KEYS[number - 1]);

        Self {
            kind,
            step_behaviors: (1..=steps.len()).map(step_behavior).collect(),
            compensation_behaviors: (1..steps.len()).map(compensation_behavior).collect(),
            steps,
            has_own_steps: kind == SagaKind::Custom && has_typed_steps(config),
            choreography: config.get(STYLE) == Coordination::Choreography,
            timeout: config.get(TIMEOUT),
            retries: config.get(RETRIES),
            idempotency_keys: config.get(KEYS),
            semantic_lock: config.get(LOCK),
            backward_recovery: config.get(RECOVERY) == Recovery::Backward,
            stock: config.get(STOCK),
            second_order_delay: unless_zero(config.get(SECOND_ORDER)),
            deadline: unless_zero(config.get(DEADLINE)),
        }
    }

    /// Returns the display name of the node that accepts orders.
    pub const fn coordinator_name(&self) -> &'static str {
        if self.choreography { "order service" } else { "orchestrator" }
    }

    /// Returns the number of steps, which is also the number of the last one.
    pub fn step_count(&self) -> u8 {
        cast::<u8>(self.steps.len())
    }

    /// Returns whether `step` is the last step, which has no compensation.
    pub fn is_last(&self, step: u8) -> bool {
        step == self.step_count()
    }

    /// Returns the step with the given 1-based number.
    pub fn step(&self, step: u8) -> Option<&Step> {
        self.steps.get(usize::from(step).checked_sub(1)?)
    }

    /// Returns the behavior of a step's transaction, or `None` if there is no such step.
    pub fn step_behavior(&self, step: u8) -> Option<StepBehavior> {
        self.step_behaviors.get(usize::from(step).checked_sub(1)?).copied()
    }

    /// Returns whether a step is set to keep the first order from getting past it.
    pub fn is_fatal(&self, step: u8) -> bool {
        self.step_behavior(step).is_some_and(StepBehavior::is_fatal)
    }

    /// Returns the behavior of a step's compensation, or `None` if it has no compensation.
    pub fn compensation_behavior(&self, step: u8) -> Option<CompensationBehavior> {
        self.compensation_behaviors.get(usize::from(step).checked_sub(1)?).copied()
    }

    /// Returns the delay of a late response, which is 1.5 times the timeout.
    pub fn late_response_delay(&self) -> Micros {
        self.timeout.plus(Micros(self.timeout.0 / 2))
    }
}

/// Interprets a duration whose slider turns it off at zero.
fn unless_zero(duration: Micros) -> Option<Micros> {
    (duration != Micros::ZERO).then_some(duration)
}

/// Returns the steps of the chosen workflow. Typed steps take the place of a custom saga's.
fn configured_steps(config: &Config) -> Vec<Step> {
    match config.get(SAGA) {
        SagaKind::Booking => BOOKING.to_vec(),
        SagaKind::Checkout => CHECKOUT.to_vec(),
        // The lab's `validate_input` has already rejected text that doesn't parse.
        SagaKind::Custom if has_typed_steps(config) => {
            steps::from_typed(&step_text::parse(config.input()).unwrap_or_default())
        }
        SagaKind::Custom => CUSTOM.iter().take(config.get(STEPS)).cloned().collect(),
    }
}

/// Returns whether the reader has typed steps. They are kept while another workflow is chosen.
pub(crate) fn has_typed_steps(config: &Config) -> bool {
    !config.input().trim().is_empty()
}

/// Returns the name of the service that runs the step with a 1-based number, if there is one.
fn service_name(config: &Config, number: usize) -> Option<String> {
    let step = configured_steps(config).into_iter().nth(number.checked_sub(1)?)?;
    Some(step.service.into_owned())
}

/// Builds the parameter that controls how the step with this 1-based number behaves.
const fn step_parameter<const NUMBER: usize>(id: &'static str, label: &'static str) -> Parameter {
    Parameter::choice(id, label, StepBehavior::Succeeds.as_default())
        .help("How this step behaves.")
        .group("Steps")
        .only_when(|config| NUMBER <= configured_steps(config).len())
        .labeled_by(|config| Some(capitalize(&service_name(config, NUMBER)?)))
}

/// Builds the parameter that controls how that step's compensation behaves.
const fn compensation_parameter<const NUMBER: usize>(
    id: &'static str,
    label: &'static str,
) -> Parameter {
    Parameter::choice(id, label, CompensationBehavior::Succeeds.as_default())
        .help(
            "How this step’s compensation behaves. One that times out takes effect, but its \
            reply is lost. The last step has none.",
        )
        .group("Compensations")
        .only_when(|config| NUMBER < configured_steps(config).len())
        .labeled_by(|config| Some(format!("Undo {}", service_name(config, NUMBER)?)))
}

parameters! {
    SAGA: SagaKind = Parameter::choice("saga", "Saga", SagaKind::Booking.as_default())
        .help("The workflow to run.")
        .group("Saga");
    STEPS: usize = Parameter::count("steps", "Custom saga steps", (2, 5), 4)
        .help("Number of steps in the custom saga.")
        .only_when(|config| config.get(SAGA) == SagaKind::Custom && !has_typed_steps(config));
    STYLE: Coordination =
        Parameter::choice("style", "Coordination", Coordination::Orchestration.as_default())
            .help("Whether an orchestrator or the services themselves drive the saga.");
    SECOND_ORDER: Micros = Parameter::time("second-order", "Second order delay", (0, 2_000), 0, 5)
        .unlimited_label("never")
        .help("Time between Ana’s first and second orders.");
    STOCK: i64 = Parameter::count("stock", "Stock", (1, 6), 5)
        .help("Number of seats or items the first service has available.");

    REJECTED_STEP: FailingService =
        Parameter::choice("rejected-step", "Failing service", FailingService::None.as_default())
            .help("This service rejects its step, overriding that step’s setting below.")
            .values_named_by(|config, value| service_name(config, usize::try_from(value).ok()?))
            .group("Steps");
    T1: StepBehavior = step_parameter::<1>("t1", "Step 1");
    T2: StepBehavior = step_parameter::<2>("t2", "Step 2");
    T3: StepBehavior = step_parameter::<3>("t3", "Step 3");
    T4: StepBehavior = step_parameter::<4>("t4", "Step 4");
    T5: StepBehavior = step_parameter::<5>("t5", "Step 5");

    C1: CompensationBehavior = compensation_parameter::<1>("c1", "Undo step 1");
    C2: CompensationBehavior = compensation_parameter::<2>("c2", "Undo step 2");
    C3: CompensationBehavior = compensation_parameter::<3>("c3", "Undo step 3");
    C4: CompensationBehavior = compensation_parameter::<4>("c4", "Undo step 4");

    KEYS: bool = Parameter::switch("keys", "Idempotency keys", true)
        .unsafe_when(&["off"])
        .help("When on, a service keeps a record for each key. It returns its original response \
            to a duplicate, undoes only a step that ran, and rejects a step that arrives after \
            its compensation.")
        .group("Safeguards");
    LOCK: bool = Parameter::switch("lock", "Semantic lock", false)
        .help("When on, the last item is marked pending while an unfinished order holds it, and \
            other orders must retry.");
    TIMEOUT: Micros = Parameter::time("timeout", "Timeout", (5, 1_000), 100, 5)
        .help("How long a sender waits before it retries.");
    RETRIES: u32 = Parameter::count("retries", "Retries", (0, 6), 3)
        .help("Maximum number of retries. After that, a step is abandoned and a compensation is \
            escalated to an operator.");
    DEADLINE: Micros = Parameter::time("deadline", "Deadline", (0, 5_000), 0, 50)
        .unlimited_label("none")
        .help("Choreography only: how long an order can run before it is canceled. The time \
            starts over if the order service restarts.");
    RECOVERY: Recovery =
        Parameter::choice("recovery", "Crash recovery", Recovery::Forward.as_default())
            .help("What the orchestrator does with unfinished sagas after it restarts.");

    DELAY: Micros = network::DELAY;
    JITTER: i64 = network::JITTER;
    LOSS: i64 = network::LOSS;
    DUPLICATES: i64 = network::DUPLICATES;
    REORDER: bool = network::REORDER;
}

choices! {
    /// How a service behaves when asked to run its transaction.
    #[derive(Serialize)]
    pub enum StepBehavior {
        /// The step takes effect and responds.
        Succeeds = ("succeeds", "succeeds"),
        /// A permanent failure, such as a declined card or a sold-out item.
        Rejects = ("rejects", "is rejected"),
        /// A permanent failure for the first order only.
        RejectsFirst = ("rejects-first", "rejects order 1"),
        /// The step has no effect and never responds.
        Hangs = ("hangs", "hangs"),
        /// The step takes effect but responds after the timeout.
        Late = ("late", "responds late"),
        /// The first attempt fails, and the retry succeeds.
        FailsOnce = ("fails-once", "fails once"),
    }

    /// How a service behaves when asked to run its compensation.
    #[derive(Serialize)]
    pub enum CompensationBehavior {
        /// The compensation takes effect and responds.
        Succeeds = ("succeeds", "succeeds"),
        /// The first attempt fails, and the retry succeeds.
        FailsOnce = ("fails-once", "fails once"),
        /// Every attempt fails until you repair the service.
        Fails = ("fails", "always fails"),
        /// The compensation takes effect, but the network loses its reply, so the sender times
        /// out. In a choreography, that reply is the acknowledgment.
        LosesReply = ("loses-reply", "times out"),
    }

    /// The service that rejects its step. Each one's position is the number of that step.
    pub enum FailingService {
        /// Every step follows its own setting.
        None = ("0", "none"),
        /// The first step is rejected.
        First = ("1", "step 1"),
        /// The second step is rejected.
        Second = ("2", "step 2"),
        /// The third step is rejected.
        Third = ("3", "step 3"),
        /// The fourth step is rejected.
        Fourth = ("4", "step 4"),
        /// The fifth step is rejected.
        Fifth = ("5", "step 5"),
    }

    /// The options for “Saga”.
    pub enum SagaKind {
        /// Book a $400 flight, a $300 hotel, and a $100 car.
        Booking = ("booking", "booking"),
        /// Reserve an item, charge $80, and ship it.
        Checkout = ("checkout", "checkout"),
        /// The steps that you type with “Edit steps,” or else two to five at $100 each.
        Custom = ("custom", "custom"),
    }

    /// The options for “Coordination”.
    pub enum Coordination {
        /// An orchestrator calls the services in order and logs its progress.
        Orchestration = ("orchestration", "orchestration"),
        /// Each service publishes an event that triggers the next one.
        Choreography = ("choreography", "choreography"),
    }

    /// The options for “Crash recovery”.
    pub enum Recovery {
        /// Forward recovery: resume the saga from the last log entry.
        Forward = ("forward", "forward"),
        /// Backward recovery: compensate the completed steps.
        Backward = ("backward", "backward"),
    }
}

impl FailingService {
    /// Returns the service that runs a step.
    pub const fn of(step: u8) -> Self {
        match step {
            1 => Self::First,
            2 => Self::Second,
            3 => Self::Third,
            4 => Self::Fourth,
            5 => Self::Fifth,
            _ => Self::None,
        }
    }
}

impl StepBehavior {
    /// Returns whether the first order can never get past the step.
    pub const fn is_fatal(self) -> bool {
        matches!(self, Self::Rejects | Self::RejectsFirst | Self::Hangs)
    }
}

/// Leaves out the options of “Failing service” for steps that this saga doesn't have.
pub(crate) fn option_label(
    config: &Config,
    parameter: &Parameter,
    option: &Choice,
) -> Option<&'static str> {
    let is_missing = parameter.id == REJECTED_STEP.id()
        && option.id.parse().is_ok_and(|step: usize| step > configured_steps(config).len());
    (!is_missing).then_some(option.label)
}

/// Returns the override that “Failing service” applies to that step's behavior parameter.
pub(crate) fn forced_value(config: &Config, parameter: &Parameter) -> Option<ForcedValue> {
    let rejected = STEP_KEYS.get((config.get(REJECTED_STEP) as usize).checked_sub(1)?)?;
    (parameter.id == rejected.id).then_some(ForcedValue {
        value: StepBehavior::Rejects.into_raw(),
        by: REJECTED_STEP.untyped(),
    })
}

/// The parameters that control each step's behavior, in step order.
pub(crate) const STEP_KEYS: [Param<StepBehavior>; 5] = [T1, T2, T3, T4, T5];
/// The parameters that control each compensation's behavior, in step order.
pub(crate) const COMPENSATION_KEYS: [Param<CompensationBehavior>; 4] = [C1, C2, C3, C4];
