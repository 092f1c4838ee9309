//! Property tests for `hb_theory::causality` on random computations: ordering, timestamps, and
//! cuts.

use std::collections::BTreeSet;

use proptest::prelude::*;
use proptest::sample::Index;

use hb_theory::causality::{
    CausalEdge, Computation, Event, EventId, HybridRule, LamportRule, MessageId, Relation,
    VectorRule, compare, timestamps,
};
use hb_theory::clocks::Reading;

/// A generated event: its process, the messages it receives, and whether it sends one.
type EventSpec = (Index, Vec<Index>, bool);

fn event_spec() -> impl Strategy<Value = EventSpec> {
    let received = prop_oneof![
        2 => Just(0_usize),
        3 => Just(1),
        1 => Just(2),
    ];
    (
        any::<Index>(),
        received.prop_flat_map(|number| prop::collection::vec(any::<Index>(), number)),
        any::<bool>(),
    )
}

/// Builds a computation one event at a time. Messages may be lost, duplicated, or reordered.
fn build_computation(processes: usize, specs: Vec<EventSpec>) -> Computation {
    let names = (0..processes).map(|number| format!("p{number}"));
    let mut events = Vec::new();
    let mut sent: Vec<MessageId> = Vec::new();
    for (number, (process, received, sends)) in (0..).zip(specs) {
        let mut receives: Vec<MessageId> = Vec::new();
        if !sent.is_empty() {
            receives.extend(received.iter().map(|index| sent[index.index(sent.len())]));
            receives.dedup();
        }
        let event = Event {
            process: process.index(processes),
            receives,
            sends: sends.then_some(MessageId(number)),
        };
        events.push(event);
        sent.extend(sends.then_some(MessageId(number)));
    }
    Computation::from_events(names, events).unwrap()
}

/// Returns whether every message received in a cut was also sent in it. The cut contains the first
/// `cut[p]` events of each process `p`.
fn is_consistent(computation: &Computation, cut: &[u32]) -> bool {
    let inside = |id: &EventId| {
        computation.local_index(*id).unwrap() < cut[computation.events()[id.0].process] as usize
    };
    computation
        .ids()
        .filter(inside)
        .flat_map(|id| &computation.events()[id.0].receives)
        .all(|message| inside(&computation.sender(*message).unwrap()))
}

fn computation() -> impl Strategy<Value = Computation> {
    let events = prop::collection::vec(event_spec(), 0..40);
    (1_usize..6, events).prop_map(|(processes, specs)| build_computation(processes, specs))
}

/// Returns the events reachable from `from` along process and message edges.
fn reachable(computation: &Computation, from: EventId) -> BTreeSet<EventId> {
    let mut visited = BTreeSet::new();
    let mut stack = vec![from];
    while let Some(at) = stack.pop() {
        let event = &computation.events()[at.0];
        let position = computation.local_index(at).unwrap();
        let next = computation.events_on(event.process).get(position + 1).copied();
        let received = computation.ids().filter(|id| {
            let receives = &computation.events()[id.0].receives;
            event.sends.is_some_and(|sent| receives.contains(&sent))
        });
        for to in received.chain(next) {
            if visited.insert(to) {
                stack.push(to);
            }
        }
    }
    visited
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 200,
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn vector_clocks_match_graph_reachability(computation in computation()) {
        let mut ordered = 0;
        for a in computation.ids() {
            let reachable = reachable(&computation, a);
            ordered += reachable.len() as u64;
            for b in computation.ids() {
                prop_assert_eq!(computation.happens_before(a, b), reachable.contains(&b));
            }
            prop_assert_eq!(computation.future(a), reachable.into_iter().collect::<Vec<_>>());
        }
        prop_assert_eq!(computation.pair_counts().ordered, ordered);
        let counts = compare(&computation, &timestamps(&computation, &VectorRule));
        let exact = (counts.agreeing, counts.recognized);
        let pairs = computation.pair_counts();
        prop_assert_eq!(exact, (pairs.ordered, pairs.concurrent));
    }

    #[test]
    fn relations_are_antisymmetric_and_transitive(computation in computation()) {
        let before = |a, b| computation.relation(a, b) == Some(Relation::Before);
        for a in computation.ids() {
            for b in computation.ids() {
                let inverse = match computation.relation(a, b).unwrap() {
                    Relation::Before => Relation::After,
                    Relation::After => Relation::Before,
                    same => same,
                };
                prop_assert_eq!(computation.relation(b, a), Some(inverse));
                for c in computation.ids().filter(|c| before(a, b) && before(b, *c)) {
                    prop_assert!(before(a, c));
                }
            }
        }
    }

    #[test]
    fn lamport_and_hybrid_clocks_respect_causality(
        computation in computation(),
        readings in prop::collection::vec(1_i64..20, 40),
    ) {
        let readings: Vec<Reading> = readings.into_iter().map(Reading).collect();
        let hybrid = HybridRule { readings: &readings, format_reading: |reading| reading.to_string() };
        let ordered = computation.pair_counts().ordered;
        let lamport = compare(&computation, &timestamps(&computation, &LamportRule));
        prop_assert_eq!(lamport.agreeing, ordered);
        let hybrid = compare(&computation, &timestamps(&computation, &hybrid));
        prop_assert_eq!(hybrid.agreeing, ordered);
    }

    #[test]
    fn paths_follow_processes_and_messages(computation in computation()) {
        for a in computation.ids() {
            for b in computation.ids() {
                let path = computation.path(a, b);
                prop_assert_eq!(path.is_some(), computation.happens_before(a, b));
                let mut at = a;
                for hop in path.iter().flatten() {
                    match hop.by {
                        CausalEdge::Process => prop_assert_eq!(computation.next(at), Some(hop.to)),
                        CausalEdge::Message(message) => {
                            prop_assert_eq!(computation.sender(message), Some(at));
                            prop_assert!(computation.receivers(message).contains(&hop.to));
                        }
                    }
                    at = hop.to;
                }
                prop_assert!(path.is_none() || at == b);
            }
        }
    }

    #[test]
    fn paths_are_shortest(computation in computation()) {
        let ids: Vec<EventId> = computation.ids().collect();
        let unreachable = ids.len() + 1;
        let mut distances = vec![vec![unreachable; ids.len()]; ids.len()];
        for a in &ids {
            let targets = computation.targets(*a).map(|(_, to)| to);
            for to in targets.chain(computation.next(*a)) {
                distances[a.0][to.0] = 1;
            }
        }
        for via in 0..ids.len() {
            for a in 0..ids.len() {
                for b in 0..ids.len() {
                    distances[a][b] = distances[a][b].min(distances[a][via] + distances[via][b]);
                }
            }
        }
        for a in &ids {
            for b in &ids {
                let shortest = Some(distances[a.0][b.0]).filter(|distances| *distances < unreachable);
                let path = computation.path(*a, *b);
                prop_assert_eq!(path.map(|path| path.len()), shortest);
            }
        }
    }

    #[test]
    fn vector_clock_is_minimal_consistent_cut(computation in computation()) {
        for id in computation.ids() {
            let cut = computation.vector(id).to_vec();
            prop_assert!(is_consistent(&computation, &cut));
            let process = computation.event(id).unwrap().process;
            for other in (0..cut.len()).filter(|other| *other != process && cut[*other] > 0) {
                let mut smaller = cut.clone();
                smaller[other] -= 1;
                prop_assert!(!is_consistent(&computation, &smaller));
            }
        }
    }

    #[test]
    fn cut_is_consistent_iff_causally_closed(
        computation in computation(),
        cut in prop::collection::vec(0_u32..12, 6),
    ) {
        let inside = |id: EventId| {
            let process = computation.event(id).unwrap().process;
            computation.local_index(id).unwrap() < usize::try_from(cut[process]).unwrap()
        };
        let closed = computation
            .ids()
            .filter(|id| inside(*id))
            .all(|id| computation.past(id).into_iter().all(inside));
        prop_assert_eq!(is_consistent(&computation, &cut), closed);
    }
}
