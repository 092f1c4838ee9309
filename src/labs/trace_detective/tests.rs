//! What holds for every case, and the runs of chapter 22.

use super::case::STOCK;
use super::evidence::Spans;
use super::{Case, Fault, Inquiry, LAB, SERVICES, Shop};
use hb_sim::World;

lab_helpers!(Inquiry);

#[test]
fn nothing_names_a_service_or_a_fault_before_the_reader_has() {
    for seed in 1..=30 {
        let history = simulate(&format!(
            "seed={seed};charts=on;split=on;logs=on;service=cart;accuse=on"
        ));
        let said = history.transcript() + &history.last().outcome().unwrap();
        let services = SERVICES.iter().map(|service| service.name);
        for name in services.chain(Fault::ALL.map(|fault| fault.words().0)) {
            assert!(!said.contains(name), "{said}");
        }
        assert_eq!(history.last().revealed(), None);
    }
}

#[test]
fn the_menus_name_services_and_faults_in_their_order() {
    let shown = |id, place| LAB.parameter(id).unwrap().display(place);
    for (place, service) in (1..).zip(SERVICES) {
        assert_eq!(shown("service", place), service.name);
    }
    for (place, fault) in (1..).zip(Fault::ALL) {
        assert_eq!(shown("fault", place), fault.words().0);
    }
}

#[test]
fn an_answer_is_right_only_if_both_of_its_parts_are() {
    for (answer, begins) in [
        (
            "service=stock;fault=hot-key",
            "Correct, in 2 min: a hot key in the stock service.",
        ),
        (
            "service=stock;fault=flood",
            "No, it was a hot key in the stock service.",
        ),
        (
            "service=stock;fault=hot-key;told=on",
            "As already revealed: a hot key in the stock service.",
        ),
        (
            "service=cart;fault=hot-key",
            "No, it was a hot key in the stock service.",
        ),
    ] {
        let history = simulate(&format!("scenario=pager;split=on;accuse=on;{answer}"));
        let said = history.last().outcome().unwrap();
        assert!(said.starts_with(begins), "{said}");
    }
}

#[test]
fn the_trace_of_the_chapter_has_a_call_of_465_ms_with_20_ms_of_work() {
    let trace = simulate("scenario=pager").last().trace();
    assert_eq!(
        (trace.called(STOCK), trace.spanned(STOCK, Spans::Work)),
        (465, 20)
    );
    assert_eq!(trace.to(STOCK).next().unwrap().ahead, 23);
}

#[test]
fn every_checkout_is_answered_and_its_calls_lie_within_its_time() {
    for (seed, fault) in (1..).zip(Fault::ALL) {
        let shop = Shop::of(
            Case {
                fault,
                ..Case::LAMP
            },
            seed,
        );
        assert!(shop.checkouts.iter().all(|one| one.took > 0));
        for call in &shop.calls {
            let one = shop.checkouts[call.checkout];
            let end = one.arrival + one.took;
            assert!(
                [
                    one.arrival,
                    call.sent,
                    call.arrived,
                    call.began,
                    call.ended,
                    end
                ]
                .is_sorted()
            );
        }
    }
}
