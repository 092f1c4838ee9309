//! Validates how often one general attacks alone in `two-generals`.

use hb_labs::two_generals::analysis::{self, Attackers};
use hb_labs::two_generals::{Generals, LAB};
use hb_sim::model_check::{CheckStatus, DynModelChecker as _, Limits};
use hb_sim::{Micros, Run, link};

use super::{expect_near, search_to_end};

references! { LAB: no_message_chain_is_safe, secret_threshold_risk }

fn no_message_chain_is_safe() -> String {
    let limits = Limits { crashes: 0, ..LAB.limits };
    let lengths = 1..=6;
    let mut violations = 0;
    for length in lengths.clone() {
        let mut run =
            link::decode_strict(&LAB, &format!("scenario=all-arrive;length={length}")).unwrap();
        run.cursor = Micros(10);
        if let CheckStatus::Violated(violation) = search_to_end::<Generals>(&run, limits).status() {
            // The shortest counterexample loses only the last message.
            assert_eq!(violation.steps, length, "{}", violation.description);
            violations += 1;
        }
    }
    expect_eq!(violations, lengths.clone().count());
    format!("found for {violations} of {} lengths", lengths.count())
}

fn secret_threshold_risk() -> String {
    const ROUNDS: usize = 10;
    let alone = [Attackers::OnlyA.into(), Attackers::OnlyB.into()];
    let attackers = |lost: usize, threshold: usize| {
        let text = format!("scenario=secret-threshold;lost={lost};secret={threshold}");
        (LAB.engine.history)(&link::decode_strict(&LAB, &text).unwrap()).fact("attacker").unwrap()
    };
    for threshold in 1..=ROUNDS {
        assert_eq!(
            attackers(0, threshold),
            Attackers::Both.into(),
            "no loss, threshold {threshold}"
        );
    }
    let failures = (0..ROUNDS).map(|delivered| {
        let failing: Vec<usize> = (1..=ROUNDS)
            .filter(|threshold| alone.contains(&attackers(ROUNDS - delivered, *threshold)))
            .collect();
        expect_eq!(failing, [delivered + 1]);
        failing.len()
    });
    format!("{} of {ROUNDS} thresholds at the worst cutoff", failures.max().unwrap())
}

/// The probabilities in the first chapter, for 30% message loss.
#[test]
fn lone_attack_rate_matches_the_formula() {
    const RUNS: u32 = 4_000;
    let cases = [(1, 1, 0.3), (3, 1, 0.027), (3, 2, 0.0263), (3, 3, 0.0256)];
    for (copies, length, expected) in cases {
        let formula = analysis::solo_attack_probability(0.3, copies, length);
        expect_near("formula", formula, expected, 5e-5);

        let mut run = Run::new(&LAB);
        run.cursor = Micros::END;
        for (parameter, value) in [("loss", 30), ("lost", 0)] {
            run.config.set(parameter, value).unwrap();
        }
        run.config.set("messengers", copies.into()).unwrap();
        run.config.set("length", length.into()).unwrap();

        let lone_attacks = (0..RUNS).filter(|seed| {
            run.seed = (*seed).into();
            LAB.engine.metric(&run, "alone") == Some(1)
        });
        let rate = f64::from(u32::try_from(lone_attacks.count()).unwrap()) / f64::from(RUNS);
        let standard_error = (formula * (1.0 - formula) / f64::from(RUNS)).sqrt();
        expect_near("lone attack rate", rate, formula, 3.0 * standard_error);
    }
}
