//! Tests for the `load-balancer`, `circuit-breaker`, and `rate-limiter` labs on a phone.

use crate::support::lab;
use crate::support::session::browser;

#[test]
fn changing_a_balancing_policy_changes_its_p99() {
    browser().run_test(|session| async move {
        session.set_viewport_width(360).await;
        lab::open_run(&session, "load-balancer", "scenario=slow-disk").await;
        session.wait_for_text(".scene-stats > :nth-child(2)", "900").await;
        session.set(".lab-key-controls [data-parameter=top]", "shared-queue").await;
        session.wait_for_text(".lab-outcome", "shared queue").await;
        session.wait_for_text(".scene-stats > :nth-child(2)", "300").await;
    });
}

#[test]
fn moving_the_bulkhead_stops_the_cascade() {
    browser().run_test(|session| async move {
        session.set_viewport_width(360).await;
        lab::open_run(&session, "circuit-breaker", "scenario=timeout").await;
        session.wait_for_text(".lab-outcome", "cascaded").await;
        session.set(".lab-key-controls [data-parameter=bulkhead]", "1").await;
        session.wait_for_text(".lab-outcome", "The store stays up").await;
    });
}

#[test]
fn moving_a_burst_off_the_boundary_halves_the_fixed_window_peak() {
    browser().run_test(|session| async move {
        session.set_viewport_width(360).await;
        lab::open_run(&session, "rate-limiter", "scenario=boundary").await;
        session.wait_for_text(".scene-stats > :nth-child(3)", "40").await;
        session.set("[data-parameter=start]", "0").await;
        session.wait_for_text(".scene-stats > :nth-child(3)", "20").await;
    });
}
