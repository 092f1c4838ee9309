//! Validates `cap-partition` against the CAP theorem and the latency bound behind PACELC.

use hb_labs::cap_partition::account::{OPENING_BALANCE, PRICE};
use hb_labs::cap_partition::{Bank, ClientRequest, LAB, Reply, Site};
use hb_sim::{History, Micros, link};
use hb_theory::histories::register::{Input, Output};
use hb_theory::histories::{self, Operation, OperationResult, Register, SearchLimits, Verdict};

references! { LAB: cap_theorem, latency_bound, majority_latency }

const RULES: [&str; 4] = ["local", "best-effort", "majority", "all"];
const STATES: [&str; 4] = ["up", "down", "eastward", "westward"];

fn simulate(run: &str) -> Bank {
    History::<Bank>::simulate(&link::decode_strict(&LAB, run).unwrap()).last().clone()
}

/// Simulates `run` with every combination of read and write quorums.
fn with_all_quorums(run: &str) -> impl Iterator<Item = Bank> {
    let pairs = RULES.into_iter().flat_map(|reads| RULES.map(|writes| (reads, writes)));
    pairs.map(move |(reads, writes)| {
        simulate(&format!("{run};read-quorum={reads};write-quorum={writes}"))
    })
}

fn latency(request: &ClientRequest) -> Micros {
    request.response.unwrap().0
}

/// Runs the linearizability checker on the history that the clients observed.
fn is_linearizable(bank: &Bank) -> bool {
    let answered = bank.requests.iter().filter(|request| !request.has_reply(Reply::Error));
    let operations = answered.zip(0..).map(|(request, process)| {
        let (input, output) = if request.is_payment {
            (Input::Write(request.observed_balance - PRICE), Output::Written)
        } else {
            (Input::Read, Output::Value(Some(request.observed_balance)))
        };
        let at = request.started_at.plus(latency(request));
        Operation {
            process,
            key: None,
            call: request.started_at,
            input,
            returned: Some(OperationResult { at, output }),
        }
    });
    let history = histories::History::new(operations.collect()).unwrap();
    let register = Register { initial: Some(OPENING_BALANCE) };
    let checked = histories::check(&register, &history, SearchLimits::default());
    match checked.verdict {
        Verdict::Linearizable(_) => true,
        Verdict::NotLinearizable(_) => false,
        Verdict::Unknown(_) => panic!("the search reached its limit"),
    }
}

fn cap_theorem() -> String {
    let mut partitioned = 0;
    let mut counterexamples = 0;
    let mut connected_successes = 0;
    for network in 0..64 {
        let [wn, ne, we] = [1, 4, 16].map(|digit| STATES[network / digit % 4]);
        for bank in with_all_quorums(&format!("west-north={wn};north-east={ne};west-east={we}")) {
            let linearizable = is_linearizable(&bank);
            assert_eq!(
                linearizable,
                !bank.requests.iter().any(ClientRequest::is_wrong),
                "{bank:?}"
            );

            let available = !bank.requests.iter().any(|request| request.has_reply(Reply::Error));
            let passes = |from, to| bank.can_deliver(from, to);
            let via_north = passes(Site::West, Site::North) && passes(Site::North, Site::East);
            if passes(Site::West, Site::East) || via_north {
                connected_successes += usize::from(linearizable && available);
            } else {
                counterexamples += usize::from(linearizable && available);
                partitioned += 1;
            }
        }
    }

    expect_eq!((counterexamples, partitioned), (0, 384));
    assert!(connected_successes > 0, "no connected run is both available and linearizable");
    format!("{counterexamples} of {partitioned}")
}

fn latency_bound() -> String {
    let mut runs = 0;
    let mut fast = 0;
    let mut fast_and_correct = 0;
    for round_trip in (2..=100).step_by(2) {
        for bank in with_all_quorums(&format!(
            "scenario=no-partition;request-interval=0ms;rtt={round_trip}ms"
        )) {
            let payment = &bank.requests[0];
            let read = &bank.requests[1];
            assert!(payment.has_reply(Reply::Paid) && read.has_reply(Reply::Balance));
            if latency(payment).plus(latency(read)) < Micros(round_trip * 500) {
                fast += 1;
                fast_and_correct += usize::from(!read.is_wrong());
            }
            runs += 1;
        }
    }
    expect_eq!((fast_and_correct, runs), (0, 800));
    assert!(fast > 0, "no run is faster than one message delay");
    format!("{fast_and_correct} of {runs}")
}

fn majority_latency() -> String {
    let [_, at_60_ms, _] = [2, 60, 100].map(|round_trip| {
        let bank = simulate(&format!("scenario=no-partition;rtt={round_trip}ms"));
        let latencies: Vec<Micros> = bank.requests.iter().map(latency).collect();
        assert_eq!(
            latencies,
            [2 + 2 * round_trip, 2 + round_trip, 2 + round_trip].map(Micros::from_millis)
        );
        latencies
    });
    format!("{} ms; {} ms", at_60_ms[0].0 / 1_000, at_60_ms[1].0 / 1_000)
}
