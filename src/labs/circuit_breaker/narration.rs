//! What is said of a frame: why it was taken, and what has come of the run by then.

use super::breaker::{Count, State};
use super::frame::{Cause, Frame};
use super::params::{Fault, Params, SERVICES};
use hb_sim::prose::{capitalize, format_thousands};

/// What happened, with the values that the rule went by.
pub(super) fn sentence(params: &Params, frame: &Frame) -> String {
    match frame.cause {
        Cause::Trouble => match params.fault {
            Fault::Hangs => "Delivery hangs: it accepts calls but never responds.".to_owned(),
            Fault::Slow => format!("Delivery slows down: each call takes {}.", params.slow),
            Fault::Dead => {
                "Delivery goes down: every connection is refused immediately.".to_owned()
            }
        },
        Cause::Look(_) => look(frame),
        Cause::Full(place) => full(frame, place),
        Cause::Bulkhead => format!(
            "The bulkhead of {} is full: the next call is rejected, and its page is served without a date.",
            params.bulkhead
        ),
        Cause::Timeout => format!(
            "The first call times out after {}: product serves the page without a date.",
            params.timeout.unwrap_or_default()
        ),
        Cause::Judged(count) => judged(params, frame.state, count),
        Cause::Trials => format!(
            "A call arrives after the open duration: the breaker goes half-open and allows {}.",
            counted(params.breaker.map_or(0, |rules| rules.trials), "trial call")
        ),
        Cause::Well => "Delivery recovers.".to_owned(),
    }
}

/// What has come of the run.
pub(super) fn outcome(params: &Params, frame: &Frame) -> String {
    let pages = frame.pages;
    if frame.queued() > 0 {
        return stuck(frame);
    }
    let held = format!("Delivery ties up {} of product’s 100 workers", frame.held());
    let in_vain = format!("{} hit the timeout", counted(pages.timed_out, "page"));
    if frame.at > params.well_at && pages.lacking() > 0 {
        let needless = format_thousands(pages.needless.into());
        return format!("{in_vain}, and {needless} had no date even after delivery recovered.");
    }
    let refused = format_thousands(pages.refused.into());
    let lives = format!(
        "The store stays up: delivery ties up {} of 100 workers",
        frame.held()
    );
    match (pages.timed_out, pages.refused) {
        (0, 0) => format!("{held}. Pages that need no date are unaffected."),
        (0, _) => format!(
            "{lives}. {} skipped the date without waiting.",
            counted(pages.refused, "page")
        ),
        (_, 0) => format!("{lives}. {in_vain}."),
        _ => format!("{lives}. {in_vain}, and {refused} skipped the date without waiting."),
    }
}

/// How busy the three services are.
pub(super) fn look(frame: &Frame) -> String {
    let [web, product, delivery] = frame.busy.map(|busy| busy.all());
    format!(
        "Busy workers: {web} of 200 in web, {product} of 100 in product, and {delivery} of 50 in delivery. Served so far: {}, {} without a date.",
        counted(frame.pages.all(), "page"),
        format_thousands(frame.pages.lacking().into())
    )
}

fn stuck(frame: &Frame) -> String {
    let [web, product, _] = frame.busy;
    let queued = counted(frame.queued(), "page");
    match web.working + product.working == 0 {
        true => format!(
            "No page has been served since {}. Of {queued} queued, four in five need no delivery date.",
            frame.last_page.rounded()
        ),
        false => format!(
            "The worker pools are exhausted: {queued} queued, including ones that need no date."
        ),
    }
}

fn full(frame: &Frame, place: usize) -> String {
    let (Some(service), Some(busy)) = (SERVICES.get(place), frame.busy.get(place)) else {
        return String::new();
    };
    let behind = SERVICES
        .get(place + 1)
        .map_or("its database", |next| next.name);
    format!(
        "{} has no idle workers: {} of {} are blocked on {behind}. New requests have to queue.",
        capitalize(service.name),
        busy.waiting,
        service.workers
    )
}

fn judged(params: &Params, state: State, Count { failed, of }: Count) -> String {
    let Some(rules) = params.breaker else {
        return String::new();
    };
    let (calls, threshold) = (counted(of, "call"), rules.threshold);
    match state {
        State::Open => format!(
            "{failed} of {calls} failed, reaching the {threshold}% threshold: the breaker opens for {}.",
            rules.pause
        ),
        State::Closed | State::HalfOpen => format!(
            "{failed} of {calls} failed, below the {threshold}% threshold: the breaker closes and resets its counts."
        ),
    }
}

/// `1 page`, `1,200 pages`.
fn counted(count: u32, thing: &str) -> String {
    let ending = if count == 1 { "" } else { "s" };
    format!("{} {thing}{ending}", format_thousands(count.into()))
}
