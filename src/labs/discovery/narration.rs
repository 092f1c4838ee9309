//! What happened, and what came of it, in sentences.

use super::departure::Departure;
use super::params::{CALLERS, Way};
use super::tally::Tally;
use super::world::{Discovery, Event, Step};
use hb_sim::prose::format_thousands;

/// `1 request is`, `1,550 requests are`.
pub(super) fn requests_are(count: u64) -> String {
    match count {
        1 => "1 request was".to_owned(),
        _ => format!("{} requests were", format_thousands(count)),
    }
}

/// What happened.
pub(super) fn sentence(departure: &Departure, event: &Event) -> String {
    let Event { step, tally } = event;
    match step {
        Step::Unlisted => unlisted(departure),
        Step::Stops => stops(departure, tally.cut_off),
        Step::Learns(place) => {
            let failed = match tally.failed() {
                0 => "none".to_owned(),
                count => count.to_string(),
            };
            format!(
                "Client {} refreshes its list and drops s3. So far, {failed} of its requests failed at s3.",
                place + 1
            )
        }
        Step::Second => format!("The registry is unchanged. So far, {}.", counted(tally)),
        Step::End => format!("Every client has dropped s3. In total, {}.", counted(tally)),
    }
}

/// What came of the run so far.
pub(super) fn outcome(world: &Discovery) -> String {
    let (tally, params) = (world.tally(), &world.departure().params);
    let lost = match (tally.lost(), tally.repeated) {
        (0, 0) => "No requests were lost".to_owned(),
        (0, repeated) => format!(
            "No requests were lost: the {} that failed succeeded on retry",
            format_thousands(repeated)
        ),
        (lost, 0) => format!("{} lost: {}", requests_are(lost), kinds(params.way, &tally)),
        (lost, repeated) => format!(
            "{} aborted and lost; the {} that s3 refused succeeded on retry",
            requests_are(lost),
            format_thousands(repeated)
        ),
    };
    let besides = match world.senders() {
        1 => " One client is still sending to s3.".to_owned(),
        senders @ 2.. => format!(" {senders} clients are still sending to s3."),
        0 if tally.failed() == 0 => " All clients have dropped s3.".to_owned(),
        0 if tally.lost() > 0 && params.way.is_planned() => format!(
            " A deploy of all {} instances would lose {}.",
            params.instances,
            format_thousands(tally.lost() * params.instances)
        ),
        0 => String::new(),
    };
    format!("{lost}.{besides}")
}

fn unlisted(departure: &Departure) -> String {
    let params = &departure.params;
    let how = match params.way {
        Way::ListFirst => "s3 deregisters".to_owned(),
        Way::ListLast => format!("s3 deregisters after a delay of {}", params.wait),
        Way::Killed => format!("s3’s lease expires {} after its last renewal", params.lease),
        Way::Hangs => {
            "The third consecutive health check fails, and the registry removes s3".to_owned()
        }
    };
    format!(
        "{how}. All {CALLERS} clients will see the change within {}.",
        params.fetch
    )
}

fn stops(departure: &Departure, cut_off: u64) -> String {
    let how = match departure.params.way {
        Way::ListFirst | Way::ListLast => "stops",
        Way::Killed => "is killed",
        Way::Hangs => "hangs",
    };
    let callers = departure.callers.iter();
    let unaware = callers.filter(|one| one.learns > departure.stops).count();
    format!(
        "s3 {how} while {unaware} of {CALLERS} clients still list it. {} aborted.",
        requests_are(cut_off)
    )
}

fn counted(tally: &Tally) -> String {
    format!(
        "s3 served {} and failed {}; {} lost",
        format_thousands(tally.answered),
        format_thousands(tally.failed()),
        requests_are(tally.lost())
    )
}

/// How requests have failed.
fn kinds(way: Way, tally: &Tally) -> String {
    let how = if way == Way::Hangs {
        "timed out"
    } else {
        "refused"
    };
    format!(
        "{} {how}, {} aborted",
        format_thousands(tally.in_vain),
        tally.cut_off
    )
}
