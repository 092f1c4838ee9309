//! Properties that hold for every run, for any parameters and actions.

mod clocks;
mod links;
mod protocols;
mod runs;

use hb_sim::{Format, Micros, first_divergence};
use proptest::prelude::*;
use proptest::sample::Index;

use runs::any_run;

proptest! {
    // Use few cases, because large hash rings are slow to build in debug builds, and one run in a
    // few hundred is a message storm that takes minutes.
    #![proptest_config(ProptestConfig {
        cases: 40,
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn simulation_and_export_are_deterministic(run in any_run()) {
        let engine = &run.lab.engine;
        for format in Format::ALL {
            prop_assert!(
                (engine.export)(&run, format) == (engine.export)(&run.clone(), format),
                "{}",
                format.id()
            );
        }

        let ids: Vec<&str> = run.lab.metrics.iter().map(|metric| metric.id).collect();
        let values = (engine.exact_metrics)(&run, &ids);
        prop_assert_eq!(values.len(), ids.len());
        prop_assert_eq!(values, (engine.exact_metrics)(&run, &ids));
        prop_assert_eq!(engine.metric(&run, "nonsense"), None);
        prop_assert_eq!((engine.violations)(&run), (engine.violations)(&run));
    }

    #[test]
    fn events_are_ordered_and_described(run in any_run(), index in any::<Index>()) {
        let history = (run.lab.engine.history)(&run);
        let times: Vec<Micros> =
            (0..history.event_count()).map(|index| history.event_time(index).unwrap()).collect();
        prop_assert!(times.is_sorted_by(|a, b| a < b));
        prop_assert!(times.last().is_none_or(|last| *last <= history.end()));
        prop_assert_eq!(
            (history.event_time(history.event_count()), history.describe(history.event_count())),
            (None, None)
        );
        prop_assert_eq!(history.end(), (run.lab.engine.end)(&run));

        if !times.is_empty() {
            let index = index.index(times.len());
            prop_assert!(!history.describe(index).unwrap().is_empty());
            prop_assert_eq!(history.count_until(times[index]), index + 1);
            history.messages_at(times[index]);
        }

        prop_assert_eq!(
            first_divergence(history.as_ref(), (run.lab.engine.history)(&run).as_ref()),
            None
        );
    }

    #[test]
    fn later_actions_do_not_affect_earlier_events(run in any_run(), index in any::<Index>()) {
        let original = (run.lab.engine.history)(&run);
        let at = Micros(index.index(usize::try_from(original.end().0).unwrap() + 1) as u64);
        let forked = (run.lab.engine.history)(&run.fork(at));
        let difference = first_divergence(original.as_ref(), forked.as_ref());

        // The fork may end earlier, because background events alone don't keep a run going.
        let compared_until = at.min(forked.end());
        prop_assert!(
            difference.is_none_or(|difference| difference.at > compared_until),
            "{difference:?}, forked at {at}"
        );
    }
}
