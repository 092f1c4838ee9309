//! Checks the picture and the outcome of random runs against the recordings.

use hb_service_sim::Scope;
use hb_service_lab::ServiceWorld;
use hb_test_support::Sample;

use super::outcome::{Finding, Outcome};
use super::params::{self, Algorithm, Counting};
use super::world::selected;
use super::{RateLimiter, scene};

type World = ServiceWorld<RateLimiter>;

hb_test_support::random_run_tests!(scene, check);

fn check(sample: &Sample<'_, World>) {
    let outcome = Outcome::at(sample.history, sample.at);

    check_picture(sample);
    check_causes(sample, &outcome);
    check_safety(&outcome);
}

/// The final counts are the simulator's.
fn check_picture(sample: &Sample<'_, World>) {
    if sample.is_at_end() {
        let total = selected(sample.world).report.total(Scope::Overall);
        assert_eq!(sample.stat("Allowed").unwrap(), total.succeeded.to_string());
        assert_eq!(sample.stat("Rejected").unwrap(), total.failed().to_string());
    }
}

/// The drawn counts made the recorded decisions, and the finding agrees with them.
fn check_causes(sample: &Sample<'_, World>, outcome: &Outcome<'_>) {
    let state = &outcome.state;
    for request in &state.requests {
        let counted = &state.allowances[request.gateway].allowed_at;
        assert_eq!(counted.contains(&request.arrived), request.is_allowed);
    }

    let is_sticky = sample.world.params.config.get(params::STICKY);
    let is_over = state.peak.requests > state.limit;
    let is_confirmed = match outcome.finding {
        Finding::NoRequests => state.requests.is_empty(),
        Finding::SeparateCounts => is_over && !is_sticky && !state.has_one_gateway(),
        Finding::Reset { at, extra } => {
            is_over && at <= sample.at && (1..=state.limit).contains(&extra)
        }
        Finding::LowEstimate | Finding::SavedTokens => {
            is_over && state.peak.requests <= 2 * state.limit
        }
        Finding::OneShare => is_sticky && state.share < state.limit,
        Finding::OneGateway => is_sticky && !is_over,
        Finding::SmallBucket => state.allowances[0].size < state.limit,
        Finding::Routine => !is_over,
    };
    assert!(is_confirmed, "{:?}", outcome.finding);
}

/// Unless each of several gateways has the full limit, every algorithm keeps its bound.
fn check_safety(Outcome { state, .. }: &Outcome<'_>) {
    if state.has_one_gateway() || state.counting != Counting::Local {
        let is_exact = matches!(state.algorithm, Algorithm::SlidingLog | Algorithm::LeakyBucket);
        assert!(state.peak.requests <= if is_exact { state.limit } else { 2 * state.limit });
    }
}
