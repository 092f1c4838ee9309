//! Validates `consistency-checker` against textbook examples, a brute-force implementation of the
//! definitions, and the linearizability checker in `hb_theory::histories`.

use hb_labs::consistency_checker::{Checker, LAB, Operation};
use hb_sim::prose::format_thousands;
use hb_sim::{Micros, Run};
use hb_theory::histories::{self, OperationResult, Register, SearchLimits, Verdict, register};

references! { LAB: textbook_examples, brute_force_verdicts }

/// The number of models that allow a run, from 1 (only PRAM) to 4 (linearizable).
fn models(run: &Run) -> i64 {
    LAB.engine.metric(run, "models").unwrap()
}

lab_helpers!(Checker);

fn textbook_examples() -> String {
    const VERDICTS: [&str; 5] = [
        "not PRAM",
        "PRAM but not causal",
        "causal but not sequential",
        "sequential",
        "linearizable",
    ];
    // Ann and Ben write x. Cleo reads Ben's value and then Ann's.
    let common = "ann2=none;ben2=write-x;cleo1=x2;cleo2=x1";
    let examples = [
        "ben1=none;dora1=x2;dora2=x1",
        "ben1=none;dora1=x1;dora2=x2",
        "ben1=x1;dora1=x1;dora2=x2",
    ];
    let counts = examples.map(|example| models(&parse_run(&format!("{common};{example}"))));
    assert_eq!(counts, [3, 2, 1]);
    counts
        .map(|count| VERDICTS[usize::try_from(count).unwrap()])
        .join("; ")
}

fn brute_force_verdicts() -> String {
    let (mut matching, mut total) = (0, 0);
    let mut check = |run: &Run| {
        let operations = Operation::from_config(&run.config);
        let models = models(run);
        assert_eq!(models == 4, is_linearizable(&operations), "{operations:?}");
        matching +=
            u64::from([4, 3, 2, 1].map(|level| models >= level) == by_definition(&operations));
        total += 1;
        assert_eq!(matching, total, "{operations:?}");
    };
    for_each_four_operation_history(&mut check);
    for_each_six_operation_history(&mut check);
    format!(
        "{} of {} histories match",
        format_thousands(matching),
        format_thousands(total)
    )
}

fn for_each_four_operation_history(mut visit: impl FnMut(&Run)) {
    const OPERATIONS: [&str; 7] = ["write-x", "write-y", "x0", "x1", "x2", "y0", "y1"];
    for (rest, slots) in [
        ("cleo1=none;cleo2=none", ["ann1", "ann2", "ben1", "ben2"]),
        (
            "ann2=none;cleo2=none;cleo1-at=70ms",
            ["ann1", "ben1", "ben2", "cleo1"],
        ),
    ] {
        let mut run = parse_run(rest);
        for number in 0..7_usize.pow(4) {
            for (slot, unit) in slots.iter().zip([1, 7, 49, 343]) {
                run.config
                    .set_text(slot, OPERATIONS[number / unit % 7])
                    .unwrap();
            }
            visit(&run);
        }
    }
}

fn for_each_six_operation_history(mut visit: impl FnMut(&Run)) {
    let mut run = parse_run("scenario=one-copy");
    for number in 0..200_i64 {
        for (bit, (slot, zero)) in [("ben1", 3), ("ann2", 6), ("cleo1", 6), ("cleo2", 3)]
            .iter()
            .enumerate()
        {
            run.config.set(slot, zero + (number >> bit & 1)).unwrap();
        }
        // Coprime strides produce many different overlaps between operations.
        for (slot, stride) in ["ann1", "ann2", "ben1", "ben2", "cleo1", "cleo2"]
            .iter()
            .zip([1, 3, 7, 11, 17, 23])
        {
            run.config
                .set(&format!("{slot}-at"), number * stride % 53 * 2_000)
                .unwrap();
        }
        visit(&run);
    }
}

/// Whether `is_valid` accepts any permutation that leaves the first `fixed` elements in place.
fn any_order(order: &mut [usize], fixed: usize, is_valid: &dyn Fn(&[usize]) -> bool) -> bool {
    if fixed == order.len() {
        return is_valid(order);
    }
    (fixed..order.len()).any(|next| {
        order.swap(fixed, next);
        let found = any_order(order, fixed + 1, is_valid);
        order.swap(fixed, next);
        found
    })
}

/// Whether the operations in `subset` have a legal order that respects `before`.
fn has_order(
    all: &[Operation],
    mut subset: Vec<usize>,
    before: &dyn Fn(usize, usize) -> bool,
) -> bool {
    any_order(&mut subset, 0, &|order| {
        let mut values = [0, 0];
        order.iter().enumerate().all(|(step, index)| {
            let operation = &all[*index];
            if operation.is_write {
                values[operation.object] = operation.value;
            }
            values[operation.object] == operation.value
                && !order[step..].iter().any(|later| before(*later, *index))
        })
    })
}

/// Evaluates the four definitions by brute force, strongest model first.
fn by_definition(all: &[Operation]) -> [bool; 4] {
    let indices = || 0..all.len();
    let program =
        |a: usize, b: usize| all[a].client() == all[b].client() && all[a].start < all[b].start;
    let reads_from = |a: usize, b: usize| {
        all[a].is_write
            && !all[b].is_write
            && all[a].object == all[b].object
            && all[a].value == all[b].value
    };
    let effects = |cause: usize| {
        let (mut found, mut stack) = (Vec::new(), vec![cause]);
        while let Some(a) = stack.pop() {
            let more =
                indices().filter(|b| !found.contains(b) && (program(a, *b) || reads_from(a, *b)));
            let more: Vec<usize> = more.collect();
            found.extend(&more);
            stack.extend(more);
        }
        found
    };
    let effects: Vec<Vec<usize>> = indices().map(effects).collect();
    let for_each_client = |before: &dyn Fn(usize, usize) -> bool| {
        (0..4).all(|client| {
            let seen =
                indices().filter(|index| all[*index].is_write || all[*index].client() == client);
            has_order(all, seen.collect(), before)
        })
    };
    [
        has_order(all, indices().collect(), &|a, b| all[a].end < all[b].start),
        has_order(all, indices().collect(), &program),
        for_each_client(&|a, b| effects[a].contains(&b)),
        for_each_client(&program),
    ]
}

/// The verdict of the checker behind `lab check-history`.
fn is_linearizable(all: &[Operation]) -> bool {
    let time = |millis: i64| Micros::from_signed(millis * 1_000);
    let operations = all.iter().map(|operation| {
        let (input, output) = match operation.is_write {
            true => (
                register::Input::Write(operation.value),
                register::Output::Written,
            ),
            false => (
                register::Input::Read,
                register::Output::Value(Some(operation.value)),
            ),
        };
        histories::Operation {
            process: u32::try_from(operation.client()).unwrap(),
            key: Some(operation.object_name().to_string()),
            call: time(operation.start),
            input,
            returned: Some(OperationResult {
                at: time(operation.end),
                output,
            }),
        }
    });
    let history = histories::History::new(operations.collect()).unwrap();
    let checked = histories::check(
        &Register { initial: Some(0) },
        &history,
        SearchLimits::default(),
    );
    matches!(checked.verdict, Verdict::Linearizable(_))
}

#[test]
fn allowed_history_counts_match_the_chapter() {
    let verdicts = (0..16).map(|answers| {
        let [ben, ann, first, second] = [3, 2, 1, 0].map(|bit| answers >> bit & 1);
        models(&parse_run(&format!(
            "ben1=x{ben};ann2=y{ann};cleo1=y{first};cleo2=x{second}"
        )))
    });
    let verdicts: Vec<i64> = verdicts.collect();
    let allowed =
        [4, 3, 2, 1].map(|level| verdicts.iter().filter(|count| **count >= level).count());
    assert_eq!(allowed, [2, 13, 14, 16]);
}
