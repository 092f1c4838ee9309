//! The paper's two interactive consistency conditions.

use hb_sim::{Property, Violation, violated};

use super::Generals;
use super::explanation::{describe_disagreement, describe_disobedience};
use super::params::P;

/// The ID of the invariant that loyal lieutenants agree (IC1).
pub(super) const AGREE: &str = "agree";
/// The ID of the invariant that a loyal commander is obeyed (IC2).
pub(super) const OBEY: &str = "obey";

/// The invariants that are checked after every step.
pub(super) const ALL: &[Property<Generals>] = &[
    Property::<Generals>::new(AGREE, "Loyal lieutenants agree")
        .description("All loyal lieutenants make the same decision.")
        .check(lieutenants_agree)
        .tested_when(
            |world| world.loyal_decisions().count() > 1,
            "Fewer than two loyal lieutenants have decided.",
        ),
    Property::<Generals>::new(OBEY, "A loyal commander is obeyed")
        .description("If the commander is loyal, every loyal lieutenant follows its order.")
        .check(commander_is_obeyed)
        .applies_when(|world| world.execution().params.is_loyal(P))
        .tested_when(
            |world| world.loyal_decisions().next().is_some(),
            "No loyal lieutenant has decided.",
        ),
];

fn lieutenants_agree(world: &Generals) -> Result<(), Violation> {
    let Some((first, second)) = world.disagreement() else { return Ok(()) };
    violated(describe_disagreement(&world.execution().params, first, second))
}

fn commander_is_obeyed(world: &Generals) -> Result<(), Violation> {
    let Some(decision) = world.disobedient_lieutenant() else { return Ok(()) };
    violated(describe_disobedience(&world.execution().params, decision))
}
