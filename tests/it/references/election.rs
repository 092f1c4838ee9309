//! Validates `election` against known message counts and TLC's state count.

use std::collections::BTreeMap;

use hb_labs::election::{Election, LAB, cost};
use hb_sim::model_check::{CheckStatus, DynModelChecker as _, Limits, ModelChecker};
use hb_sim::protocol::Protocol as _;
use hb_sim::specs::{ChangRoberts, SPECS};
use hb_sim::{Action, Micros, Run};

use super::{expect_near, ratio};

references! { LAB: ring_messages, bully_messages, ring_state_space }

/// An election with no faults or jitter. The seed affects only the ring order.
fn run(nodes: i64, seed: u64, values: &[(&str, &str)]) -> Run {
    let mut run = Run::new(&LAB);
    run.actions.clear();
    run.seed = seed;
    run.cursor = Micros::END;
    for (parameter, value) in values.iter().chain(&[("jitter", "0%")]) {
        run.config.set_text(parameter, value).unwrap();
    }
    run.config.set("nodes", nodes).unwrap();
    run
}

fn election_messages(run: &Run) -> u32 {
    u32::try_from(LAB.engine.metric(run, "messages-to-decide").unwrap()).unwrap()
}

fn ring(nodes: i64, seed: u64, order: &str) -> Run {
    let values = [("algorithm", "ring"), ("leader", "none"), ("order", order)];
    run(nodes, seed, &values)
}

fn ring_messages() -> String {
    let means = [(3, 2), (4, 6), (5, 24), (6, 120)].map(|(nodes, orders)| {
        // Try seeds until every ring order has appeared.
        let mut messages = BTreeMap::new();
        let mut seeds = 0_u64..;
        while messages.len() < orders {
            let run = ring(nodes, seeds.next().unwrap(), "shuffled");
            let order = Election::with_seed(&run.config, run.seed).ring;
            messages.entry(order).or_insert_with(|| election_messages(&run));
        }

        let mean = ratio(messages.values().sum::<u32>(), u32::try_from(orders).unwrap());
        let expected = cost::ring_messages(u32::try_from(nodes).unwrap());
        expect_near(&format!("{nodes} nodes"), mean, expected.average, 1e-9);
        assert_eq!(messages.values().min(), Some(&expected.best));
        assert_eq!(messages.values().max(), Some(&expected.worst));
        format!("{mean:.2}")
    });

    let mut worst = 0;
    for n in 1..=16_u32 {
        assert_eq!(election_messages(&ring(n.into(), 1, "ascending")), 2 * n - 1);
        worst = election_messages(&ring(n.into(), 1, "descending"));
        expect_eq!(worst, n * (n + 1) / 2);
    }

    format!("{} on average; {worst} at worst for n = 16", means.join(", "))
}

/// The leader election chapter derives `above`² + n − 2, where `above` is the number of nodes that outrank the
/// lowest one to detect the crash.
fn bully_messages() -> String {
    let mut counts = BTreeMap::<i64, Vec<i64>>::new();
    for nodes in 2..=16 {
        let n = u32::try_from(nodes).unwrap();
        let crashed = u16::try_from(nodes).unwrap();
        for lowest in 1..crashed {
            let above = u32::from(crashed - lowest);
            let expected = cost::bully_messages(n, above);
            assert_eq!(above * above + n - 2, expected);

            let mut one_detects = run(nodes, 1, &[]);
            one_detects.add_action(Action::on_node(0, "crash", crashed));
            let mut many_detect = one_detects.clone();
            one_detects.add_action(Action::on_node(0, "miss", lowest));
            for node in lowest..crashed {
                many_detect.add_action(Action::on_node(0, "miss", node));
            }

            for run in [one_detects, many_detect] {
                let messages = LAB.engine.metric(&run, "messages").unwrap();
                assert_eq!(messages, i64::from(expected), "{nodes} nodes, p{lowest}");
                counts.entry(nodes).or_default().push(messages);
            }
        }
    }

    let best = counts[&16].iter().min().unwrap();
    let worst = counts[&16].iter().max().unwrap();
    expect_eq!((*best, *worst), (16 - 1, 16 * 16 - 16 - 1));
    format!("{best} at best and {worst} at worst for n = 16")
}

/// Sums the states over every set of initiators. TLC counts the initial state as depth 1.
fn ring_state_space() -> String {
    let spec = SPECS.iter().find(|lab| lab.id == "chang-roberts").unwrap();
    let mut states = 0;
    let mut depth = 0;
    for initiators in 0..8 {
        let mut run = Run::new(spec);
        run.config.set("initiators", initiators).unwrap();
        // Start after every node has initialized.
        run.cursor = Micros(100);
        let mut search = ModelChecker::<ChangRoberts>::new(&run, None, Limits::EXHAUSTIVE);
        while search.status() == CheckStatus::Searching {
            search.advance(10_000);
        }
        assert_eq!(search.status(), CheckStatus::Holds);
        states += search.states();
        depth = depth.max(search.depth() + 1);
    }
    assert_eq!((states, depth), (137, 10));
    format!("{states} states, depth {depth}")
}
