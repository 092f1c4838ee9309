//! Checks that explanations blame the real bottleneck, on generated designs.

use std::collections::BTreeSet;

use hb_service_sim::{Arrivals, Design, Keys, Scope};
use hb_theory::{Micros, Random};

use super::{challenge, grade, variant};
use crate::{Check, DesignChallenge, Grade, walk};

/// Enough generated designs for each component to be the bottleneck in at least one.
const DESIGNS: usize = 60;

/// Generates a URL shortener. Its clicks can go through a queue, and its lookups through a cache
/// and another service.
fn generate(challenge: &DesignChallenge, random: &mut Random) -> Design {
    let mut pick = |options: &[&'static str]| {
        options[hb_theory::cast::<usize>(random.below(options.len() as u64))]
    };

    let lookup = pick(&["{ read = 'links' }", "{ read = 'cache' }", "{ call = 'lookup' }"]);
    let click = pick(&["{ increment = 'clicks' }", "{ publish = 'queue' }"]);
    let mut changes = format!(
        "services.web.endpoints.redirect.steps = [{lookup}, {click}]
        services.counter = {{ instances = 2, steps = [{{ increment = 'clicks' }}] }}
        services.lookup.steps = [{{ read = '{}' }}]
        brokers.queue.groups = [{{ consumer = 'counter', credits = 16 }}]
        caches.cache = {{ origin = 'links', capacity = {} }}",
        pick(&["links", "cache"]),
        pick(&["100", "20000"]),
    );

    for setting in [
        "services.web.instances",
        "services.lookup.instances",
        "databases.links.shards",
        "databases.clicks.shards",
    ] {
        changes += &format!("\n{setting} = {}", pick(&["1", "1", "2", "4", "8"]));
    }
    variant(challenge, None, &changes)
}

/// Doubles the instances of a service or a cache, or the shards of a database.
fn double(design: &mut Design, component: &str) {
    let services =
        design.services.iter_mut().map(|service| (&service.name, &mut service.instances));
    let caches = design.caches.iter_mut().map(|cache| (&cache.name, &mut cache.instances));
    let databases =
        design.databases.iter_mut().map(|database| (&database.name, &mut database.shards));

    let mut sizes = services.chain(caches).chain(databases);
    let (_, size) = sizes.find(|(name, _)| name.as_str() == component).unwrap();
    *size *= 2;
}

/// Returns the URL shortener with a short burst of redirects, and only their latency as a target.
fn overloaded_shortener() -> DesignChallenge {
    let mut challenge = challenge("url-shortener");
    let stage = &mut challenge.stages[0];
    stage.requirements.retain(|requirement| {
        matches!(requirement.check, Check::Latency { .. })
            && requirement.endpoint.as_deref() == Some("redirect")
    });
    stage.warmup = Micros::from_secs(1);

    stage.workload.traffic.truncate(1);
    let traffic = &mut stage.workload.traffic[0];
    traffic.arrivals = Arrivals::Poisson(1_600.0);
    traffic.stop = Some(Micros::from_secs(2));
    // Uniform keys leave no hot key, which capacity can't fix.
    traffic.keys = Keys::Uniform(2_000);

    // Without a timeout, latency shows all of the overload.
    for (call, _) in walk::all_calls_mut(&mut challenge.design) {
        call.timeout = None;
    }
    challenge
}

#[test]
#[ignore = "slow: make ci"]
fn adding_capacity_where_an_explanation_points_improves_the_measurement() {
    let challenge = overloaded_shortener();
    let p99 = |grade: &Grade| grade.report.total(Scope::Overall).latency.quantile(0.99).unwrap();
    let mut random = Random::from_seed(1);
    let mut blamed = BTreeSet::new();

    for _ in 0..DESIGNS {
        let mut design = generate(&challenge, &mut random);
        let before = grade(&challenge, 0, &design);
        let Some(evidence) = &before.verdicts[0].evidence else { continue };

        let culprit = evidence.component.clone().unwrap();
        double(&mut design, &culprit);
        let after = grade(&challenge, 0, &design);

        assert!(
            p99(&after) < p99(&before),
            "{} It stayed at {}: {design:#?}",
            evidence.explanation,
            p99(&after)
        );
        blamed.insert(culprit);
    }

    assert!(blamed.iter().eq(["clicks", "links", "lookup", "web"]), "{blamed:?}");
}
