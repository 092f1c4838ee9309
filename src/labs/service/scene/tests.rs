//! Tests of the shared parts, on one server that gets a request every 100 ms and takes 250 ms.

use hb_diagram::scene::{Canvas, Rect, Scene};
use hb_service_sim::{
    Arrivals, Call, Client, Design, Discipline, Distribution, Failure, Node, QueueConfig, Sampling,
    Service, Step, Traffic, Workload,
};
use hb_sim::Micros;

use super::{Instance, Snapshot, Stage, Station, sampling};
use crate::{Recording, Setup};

const LEAD: Micros = Micros::from_millis(100);

fn record(queue: QueueConfig, sampling: Sampling) -> Recording {
    let work = Step::Compute(Distribution::Constant(Micros::from_millis(250)));
    let design = Design {
        clients: vec![Client::new("client", vec![Step::Call(Call::to("server"))])],
        services: vec![Service { queue, ..Service::new("server", 1, 1, vec![work]) }],
        ..Design::default()
    };
    let traffic = Traffic::new("client", Arrivals::Constant(10.0));
    let workload = Workload::new(Micros::from_secs(2), vec![traffic]);
    Recording::new(Setup { design, workload, sampling, ..Setup::default() }, 1)
}

fn server_at(recording: &Recording, millis: u64) -> Instance {
    let component = recording.report.topology.component("server").unwrap();
    let snapshot = Snapshot::new(recording, Micros::from_millis(millis), LEAD);
    snapshot.instance(Node { component, instance: 0 })
}

fn stages(instance: &Instance) -> Vec<Stage> {
    instance.attempts.iter().map(|attempt| attempt.stage).collect()
}

fn station(abreast: usize) -> Station {
    let queue = Rect::new(20.0, 100.0, 80.0, 20.0);
    Station { key: "server".to_owned(), server: Rect::new(130.0, 90.0, 40.0, 40.0), queue, abreast }
}

#[test]
fn a_request_travels_waits_is_served_and_leaves() {
    let recording = record(QueueConfig::default(), Sampling::OneIn(1));
    assert_eq!(
        stages(&server_at(&recording, 275)),
        [Stage::Succeeded(0.25), Stage::Serving(0.1), Stage::Queued, Stage::Traveling(0.75)]
    );
}

#[test]
fn a_full_queue_drops_a_request() {
    let queue = QueueConfig { limit: Some(1), ..QueueConfig::default() };
    let server = server_at(&record(queue, Sampling::OneIn(1)), 225);
    assert!(stages(&server).contains(&Stage::Failed(Failure::QueueFull, 0.25)));
}

#[test]
fn a_lifo_queue_has_the_newest_request_at_its_head() {
    let queue = QueueConfig { discipline: Discipline::Lifo, ..QueueConfig::default() };
    let server = server_at(&record(queue, Sampling::OneIn(1)), 225);
    let requests: Vec<u64> = server.waiting().map(|attempt| attempt.request.0).collect();
    assert_eq!(requests, [2, 1]);
}

#[test]
fn statistics_stand_in_for_the_traces_of_a_large_run() {
    assert_eq!(sampling(100.0, Micros::from_secs(60)), Sampling::Off);

    for sampling in [Sampling::OneIn(1), Sampling::Off] {
        let server = server_at(&record(QueueConfig::default(), sampling), 2_000);
        assert_eq!((server.queued, server.busy), (12, 1));

        let mut scene = Scene::new(Canvas::Narrow, "");
        station(1).draw(&mut scene, &server, false);
        assert_eq!(scene.text_of("server/overflow").unwrap(), "+8");
        assert!(scene.layout_problems().is_empty());
    }
}

#[test]
fn a_limit_shortens_the_tube() {
    assert_eq!(station(1).limited_to(3).capacity(), 3);
    assert_eq!(station(1).limited_to(50).capacity(), 4);
    assert_eq!(station(2).limited_to(10).capacity(), 10);
}
