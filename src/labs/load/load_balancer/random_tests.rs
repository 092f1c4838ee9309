//! Checks the picture and the outcome of random runs against the recordings.

use hb_service_sim::{Change, FaultKind, Scope};
use hb_service_views::ServiceWorld;
use hb_sim::Micros;
use hb_test_support::Sample;

use super::outcome::{Finding, Outcome};
use super::world::SERVER;
use super::{LoadBalancer, params, scene};

type Moment<'a> = Sample<'a, ServiceWorld<LoadBalancer>>;

hb_test_support::random_run_tests!(scene, check);

fn check(sample: &Moment<'_>) {
    let outcome = Outcome::at(sample.history, sample.at);

    every_fault_is_drawn(sample);
    the_cause_is_in_the_trace(sample, &outcome);
    if outcome.is_finished {
        every_request_is_accounted_for(sample, &outcome);
    }
}

fn every_fault_is_drawn(sample: &Moment<'_>) {
    let Sample { scene, world, at, .. } = sample;
    let words = ["crashed", "slow", "failing", "offline", "ejected", "unhealthy"];

    for node in world.recording().faults_at(*at).into_keys() {
        let server = format!("server/{}", node.instance);
        assert!(scene.text_of(&server).or(scene.text_of(&format!("left/{server}"))).is_some());

        let keys =
            [format!("{server}/name"), format!("left/{server}/name"), "left/troubles".into()];
        let labels = String::from_iter(keys.iter().filter_map(|key| scene.text_of(key)));
        assert!(words.iter().any(|word| labels.contains(word)), "{server} has only “{labels}”");
    }
}

fn the_cause_is_in_the_trace(sample: &Moment<'_>, outcome: &Outcome) {
    let recording = &sample.world.recordings()[outcome.pool];
    let has_had = |server: usize, is_cause: fn(Change) -> bool| {
        let mut events = recording.events_until(sample.at).iter();
        events.any(|event| event.node.instance == server && is_cause(event.change))
    };
    let has_crashed = |server| has_had(server, |change| change == Change::Fault(FaultKind::Crash));
    let has_erred =
        |server| has_had(server, |change| matches!(change, Change::Fault(FaultKind::ErrorRate(_))));

    let is_confirmed = match outcome.finding {
        Finding::Ejected { server } => {
            has_had(server, |change| matches!(change, Change::Ejected(_)))
        }
        Finding::SentToCrashed { server, .. } | Finding::LostInCrash { server } => {
            has_crashed(server)
        }
        Finding::AttractsErrors { server } | Finding::ReturnsErrors { server } => has_erred(server),
        Finding::SeveralFailed { ref crashed, ref erring } => {
            crashed.iter().copied().all(has_crashed) && erring.iter().copied().all(has_erred)
        }
        Finding::SlowServerKeepsTurn { server } | Finding::Skipped { server } => {
            has_had(server, |change| {
                matches!(change, Change::Fault(FaultKind::Slow(_) | FaultKind::Restart))
            })
        }
        Finding::Herd { .. } => sample.run.config.get(params::REPORTS) > Micros::ZERO,
        // These name no fault, so they must not stand in for one that has failed requests.
        Finding::QueueIgnored { .. }
        | Finding::Backlog { .. }
        | Finding::Drained { .. }
        | Finding::Routine { .. } => recording.until(Scope::Overall, sample.at).failed() == 0,
    };
    assert!(is_confirmed, "{outcome:?}");
}

fn every_request_is_accounted_for(sample: &Moment<'_>, outcome: &Outcome) {
    for (recording, result) in sample.world.recordings().iter().zip(&outcome.results) {
        let clients = recording.report.total(Scope::Overall);
        let servers = recording.report.total(recording.component(SERVER).unwrap());
        assert_eq!(result.in_flight as u64, clients.in_flight.last);
        assert_eq!(clients.failed(), servers.failed());

        let drained = recording.drained.as_ref().unwrap();
        assert_eq!(drained.succeeded + drained.failed(), clients.started);
    }
}
