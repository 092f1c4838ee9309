//! The sentences of the lab.

use super::hall::Request;
use super::params::{Params, Rule, server_name};
use super::script::Event;
use super::tally::Tally;
use hb_sim::prose::format_thousands;
use hb_sim::{Micros, capitalize};

/// What happened, with the values that the rules went by.
pub(super) fn sentence(params: &Params, event: &Event) -> String {
    match event {
        Event::Came(number, both) => {
            let placed = each(params, |hall| {
                placed(params, params.rules[hall], &both[hall])
            });
            format!("Request {number} arrives. {placed}")
        }
        Event::Answered {
            number,
            hall,
            request,
        } => format!(
            "{}: {} responds to request {number}{} after {}.",
            capitalize(params.rules[*hall].name()),
            server_name(request.server),
            if request.fails { " with an error" } else { "" },
            request.took().rounded()
        ),
        Event::Passed(length, both) => format!(
            "In the last {length}, {} requests arrived. {}",
            format_thousands(both[0].arrived),
            each(params, |hall| passed(&both[hall]))
        ),
    }
}

/// What came of the run so far.
pub(super) fn outcome(params: &Params, tallies: &[Tally; 2]) -> String {
    if tallies
        .iter()
        .all(|tally| tally.answered + tally.failed == 0)
    {
        return "No responses yet.".to_owned();
    }
    each(params, |hall| {
        let tally = &tallies[hall];
        let mean = match tally.mean() {
            Some(mean) => format!("mean latency {}", mean.rounded()),
            None => "no successful responses yet".to_owned(),
        };
        if tally.failed > 0 {
            format!(
                "{} of {} requests failed",
                format_thousands(tally.failed),
                format_thousands(tally.arrived)
            )
        } else if tally.open() > params.rate * 10 {
            // The mean knows nothing of those who still wait.
            format!(
                "{mean}, but {} still waiting",
                format_thousands(tally.open())
            )
        } else if tally.answered > 0 {
            format!("{mean}, max {}", tally.worst.rounded())
        } else {
            mean
        }
    })
}

/// Something of each hall, behind the name of its rule.
fn each(params: &Params, say: impl Fn(usize) -> String) -> String {
    let of = |hall: usize| format!("{}: {}.", capitalize(params.rules[hall].name()), say(hall));
    format!("{} {}", of(0), of(1))
}

fn placed(params: &Params, rule: Rule, request: &Request) -> String {
    let (server, seen) = (server_name(request.server), request.seen);
    match rule {
        Rule::Queue if request.begins > request.arrival => {
            "queued because all servers are busy".to_owned()
        }
        Rule::Queue => format!("sent to {server}, which is idle"),
        _ if params.reports > Micros::ZERO => {
            format!("sent to {server}, which last reported {seen} in flight")
        }
        _ => format!("sent to {server}, which has {seen} in flight"),
    }
}

fn passed(tally: &Tally) -> String {
    let mut text = format!("{} succeeded", format_thousands(tally.answered));
    if let Some(mean) = tally.mean() {
        text += &format!(" (mean latency {})", mean.rounded());
    }
    if tally.failed > 0 {
        text += &format!(", {} failed", format_thousands(tally.failed));
    }
    if let Some((server, got)) = (0..).zip(tally.got).max_by_key(|(_, got)| *got) {
        text += &format!("; {} got the most requests ({got})", server_name(server));
    }
    text
}
