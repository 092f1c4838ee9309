//! The lab's challenges and predictions.

use super::Metric;
use super::params::{self, PARAMETERS};
use hb_sim::{Challenge, Outcome, Prediction};

pub(super) const CHALLENGES: &[Challenge] = &[Challenge::new("half-with-a-zone-lost", "Headroom for a zone outage")
    .task("Provision the fewest redirect servers that keep peak utilization at or below 50% with one of three zones down. Don’t change any assumptions.")
    .start("scenario=zone")
    .hint("Two zones must provide twice the estimated capacity.")
    .solution("servers-per-zone=5")
    .lesson("The estimate called for five servers, and you provisioned fifteen. An estimate gives you the order of magnitude; headroom and fault tolerance determine the rest.")
    .check(check_zone_headroom)];

pub(super) const PREDICTIONS: &[Prediction] = &[
    Prediction::new("a-hundred-million-links", Metric::SecondLoadMachines.id())
        .question("A URL shortener gets 100 million new links per day, and peak traffic is five times the average. A database server handles 5,000 writes per second. How many servers do the writes need?")
        .run("links=100;at=0")
        .answers(&[(2, "2"), (16, "16"), (64, "64")])
        .explanation("A day is nearly 100,000 seconds. 100 million per day is 1,157 per second, or 5,787 at peak."),
    Prediction::new("the-smallest-call", Metric::SecondLoadMachines.id())
        .question("21.7 million video players save their progress every 30 s. A database server handles 5,000 writes per second. How many servers does this tiny call need?")
        .run("scenario=netflix;at=0")
        .answers(&[(2, "2"), (15, "15"), (145, "145")])
        .explanation("That’s 725,000 writes per second, 80 times the rate of playback starts."),
];

fn check_zone_headroom(outcome: &Outcome<'_>) -> Result<(), String> {
    let mut assumptions =
        PARAMETERS.iter().filter(|parameter| parameter.id != params::SERVERS_PER_ZONE.id);
    if let Some(changed) =
        assumptions.find(|parameter| outcome.value(*parameter) != parameter.default_value())
    {
        return Err(format!("Reset “{}” to its default.", changed.label));
    }
    match (
        i64::from(outcome.value(params::SERVERS_PER_ZONE)),
        outcome.metric(Metric::FailoverLoad)?,
    ) {
        (0, _) => Err("No servers are provisioned.".to_owned()),
        (_, load @ 51..) => Err(format!("With one zone down, load is {load}% of capacity.")),
        // Check whether the load would still be within the limit with one fewer server per zone.
        (per_zone, load) if load * per_zone <= 50 * (per_zone - 1) => {
            Err("Fewer servers would be enough.".to_owned())
        }
        _ => Ok(()),
    }
}
