//! Sentences that describe traffic and faults.

use hb_service_sim::{Arrivals, Fault, FaultKind, Keys, Traffic, Workload};
use hb_theory::Micros;

use crate::{StageFault, Tier, text::grouped};

/// The shortest time that a description mentions.
const NOTICEABLE: Micros = Micros::from_millis(100);

/// Describes each traffic source. `key` is what a key stands for.
pub fn traffic(workload: &Workload, key: &str) -> impl Iterator<Item = String> {
    workload.traffic.iter().map(move |source| {
        let stop = source.stop.unwrap_or(workload.duration);
        // Sources are offset by milliseconds to provoke races, which is too fine to mention.
        let start = round_down_to_noticeable(source.start);
        let period = if start == Micros::ZERO {
            format!("for {stop}")
        } else {
            format!("between {start} and {stop}")
        };

        let keys = match source.keys {
            Keys::Zipf { .. } => format!(" Traffic per {key} is uneven."),
            Keys::Hot { share, .. } => format!(" One {key} gets {:.0}% of them.", share * 100.0),
            _ => String::new(),
        };

        let rate = arrivals(source.arrivals);
        format!("{rate} from {}{} {period}.{keys}", source.client, mix(source))
    })
}

/// Rounds a time down to a multiple of [`NOTICEABLE`].
fn round_down_to_noticeable(time: Micros) -> Micros {
    Micros(time.0 - time.0 % NOTICEABLE.0)
}

/// Describes how often requests arrive, as the start of a sentence.
fn arrivals(arrivals: Arrivals) -> String {
    match arrivals {
        Arrivals::Constant(rate) | Arrivals::Poisson(rate) => {
            format!("{} requests/s", format_rate(rate))
        }
        Arrivals::Ramp { from, to } => {
            format!("A ramp of {} to {} requests/s", format_rate(from), format_rate(to))
        }
        Arrivals::Burst { size, every: None } => {
            format!("One burst of {} requests", grouped(size.into()))
        }
        Arrivals::Burst { size, every: Some(every) } => {
            format!("{} requests every {every}", grouped(size.into()))
        }
        Arrivals::Closed { users, .. } => {
            format!("Up to {} requests at a time", grouped(users.into()))
        }
    }
}

/// Formats a whole number with thousands separators, and any other with one decimal place, or as
/// many as it takes to reach its first significant digit.
#[expect(clippy::cast_possible_truncation, reason = "both values are whole and in range")]
fn format_rate(rate: f64) -> String {
    let fits_u64 = (0.0..u64::MAX as f64).contains(&rate);
    if fits_u64 && rate.fract() == 0.0 {
        return grouped(rate as u64);
    }

    let decimals = (-rate.log10()).ceil().max(1.0) as usize;
    format!("{rate:.decimals$}")
}

/// Lists each endpoint's share of a source's requests, as in “ (25% buy, 75% view).”
fn mix(source: &Traffic) -> String {
    let total: f64 = source.mix.values().sum();
    let share = |(name, weight): (&String, &f64)| {
        if source.mix.len() == 1 {
            return name.clone();
        }
        let tenths_of_percent = (weight / total * 1e3).round();
        format!("{}% {name}", tenths_of_percent / 10.0)
    };

    let shares: Vec<_> = source.mix.iter().map(share).collect();
    if shares.is_empty() { String::new() } else { format!(" ({})", shares.join(", ")) }
}

/// Describes a fault in a challenge.
pub fn stage_fault(fault: &StageFault) -> String {
    let every = || format!("every {}", fault.every.map_or("component", Tier::label));
    let target = fault.component.clone().unwrap_or_else(every);
    let target = match (fault.instance_number.map(usize::from), fault.every) {
        (Some(1), Some(Tier::Database)) => format!("the primary of {target}"),
        (Some(_), _) => format!("one instance of {target}"),
        (None, _) => target,
    };

    let zone = fault.zone_number.map(|number| number.get() - 1);
    sentence(fault.at, &target, zone, fault.kind, fault.duration)
}

/// Describes a fault in the sandbox. Instances and zones count from 1.
pub fn fault(fault: &Fault) -> String {
    let name = fault.component.as_deref().unwrap_or("everything");
    let target = match fault.instance {
        Some(index) => format!("instance {} of {name}", index.saturating_add(1)),
        None => name.to_owned(),
    };
    sentence(fault.at, &target, fault.zone, fault.kind, fault.duration)
}

/// Says when a fault starts, what it does to `target`, and when it ends. `zone` counts from 0.
fn sentence(
    at: Micros,
    target: &str,
    zone: Option<usize>,
    kind: FaultKind,
    duration: Option<Micros>,
) -> String {
    let zone = zone.map(|zone| format!(" in zone {}", zone.saturating_add(1))).unwrap_or_default();
    let recovery = match duration {
        None => String::new(),
        Some(duration) if duration < NOTICEABLE => " It recovers right away.".to_owned(),
        Some(duration) => format!(" It recovers {duration} later."),
    };
    format!("At {at}, {target}{zone} {}.{recovery}", kind.describe())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn traffic_has_a_rate_a_mix_and_a_period() {
        let workload = "
            duration = '9s'

            [[traffic]]
            client = 'fans'
            arrivals.poisson = 2000
            start = '2s'
            mix = { view = 3, buy = 1 }";

        let text: String = traffic(&toml::from_str(workload).unwrap(), "seat").collect();

        assert_eq!(text, "2,000 requests/s from fans (25% buy, 75% view) between 2 s and 9 s.");
    }

    #[test]
    fn only_a_rate_of_zero_is_shown_as_zero() {
        let rates = [0.0, 0.04, 0.5, 12.34, 2_000.0];
        assert_eq!(rates.map(format_rate), ["0", "0.04", "0.5", "12.3", "2,000"]);
    }

    #[test]
    fn the_first_instance_of_a_database_is_its_primary() {
        let text =
            "at = '5s'\nduration = '2s'\nkind = 'crash'\nevery = 'database'\ninstance_number = 1";

        assert_eq!(
            stage_fault(&toml::from_str(text).unwrap()),
            "At 5 s, the primary of every database crashes. It recovers 2 s later."
        );
    }
}
