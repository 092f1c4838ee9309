//! The wall clock. Browser only.
//!
//! Views that show dates or ages subscribe through [`local_time`] and [`age`]. The clock ticks on
//! the minute and whenever the reader returns to the page, since timers stall in the background.

use std::cell::Cell;
use std::time::Duration;

use gloo_events::EventListener;
use leptos::prelude::*;
use wasm_bindgen::JsCast;

use hb_study::groups::ReaderClock;
use hb_study::time::{LocalTime, format_age, format_iso_date};

const MINUTE_MS: u64 = 60_000;

/// The time of the last tick, and the triggers that views subscribe to.
struct Clock {
    last_tick: Cell<LocalTime>,
    minute: ArcTrigger,
    day: ArcTrigger,
}

thread_local! {
    static CLOCK: Clock = {
        on_resume(tick);
        schedule_tick();
        Clock {
            last_tick: Cell::new(local_time_untracked()),
            minute: ArcTrigger::new(),
            day: ArcTrigger::new(),
        }
    };
}

/// Returns the Unix time in milliseconds, without subscribing.
#[must_use]
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "a time before 1970 becomes 1970"
)]
pub fn now() -> u64 {
    js_sys::Date::now() as u64
}

/// Subscribes to changes of the calendar date and the review day.
pub fn track_day() {
    CLOCK.with(|clock| clock.day.track());
}

/// Returns the local time, and subscribes like [`track_day`].
#[must_use]
pub fn local_time() -> LocalTime {
    track_day();
    local_time_untracked()
}

/// Returns the local time without subscribing.
#[must_use]
#[expect(clippy::cast_possible_truncation, reason = "the offset is less than a day")]
pub fn local_time_untracked() -> LocalTime {
    LocalTime { now: now(), utc_offset: -(js_sys::Date::new_0().get_timezone_offset() as i32) }
}

/// Returns the current review day without subscribing. A finished answer is shown until it ends,
/// and then its question is asked again.
#[must_use]
pub fn review_day() -> i64 {
    local_time_untracked().today()
}

/// Returns today's date, as in `2027-01-14`, without subscribing.
#[must_use]
pub fn iso_date() -> String {
    let time = local_time_untracked();
    format_iso_date(time.now, time.utc_offset)
}

/// Returns the time for comparing with a meeting's, and subscribes to every tick.
#[must_use]
pub fn reader_clock() -> ReaderClock {
    CLOCK.with(|clock| clock.minute.track());
    reader_clock_untracked()
}

/// Like [`reader_clock`], without subscribing.
#[must_use]
pub fn reader_clock_untracked() -> ReaderClock {
    let zone = time_zone().unwrap_or_default();
    ReaderClock { now: (now() / 1_000).cast_signed(), zone, offset: zone_offset }
}

/// Returns the names of the time zones that the browser knows.
#[must_use]
pub fn time_zones() -> Vec<String> {
    let zones = js_sys::Intl::supported_values_of(js_sys::Intl::SupportedValuesKey::TimeZone);
    zones.iter().filter_map(|zone| zone.as_string()).collect()
}

/// Returns the reader's time zone, as in `America/New_York`, if the browser has a name for it.
fn time_zone() -> Option<String> {
    let options = js_sys::Intl::DateTimeFormat::default().resolved_options();
    js_sys::Reflect::get(&options, &"timeZone".into()).ok()?.as_string()
}

/// Returns how many seconds `zone` is ahead of UTC at a time in seconds since the Unix epoch, or
/// `None` if the browser doesn't know the zone.
fn zone_offset(zone: &str, at: i64) -> Option<i64> {
    let options = js_sys::Object::new();
    js_sys::Reflect::set(&options, &"timeZone".into(), &zone.into()).ok()?;
    js_sys::Reflect::set(&options, &"timeZoneName".into(), &"longOffset".into()).ok()?;

    // An unknown zone throws an exception, which the binding for this method wouldn't catch.
    let date = js_sys::Date::new(&(at as f64 * 1_000.0).into());
    let method = js_sys::Reflect::get(&date, &"toLocaleString".into()).ok()?;
    let text =
        method.dyn_ref::<js_sys::Function>()?.call2(&date, &"en-US".into(), &options).ok()?;
    parse_offset(&text.as_string()?)
}

/// Reads the offset, in seconds, from a time such as `1/14/2027, 6:30:00 PM GMT-05:00`.
fn parse_offset(time: &str) -> Option<i64> {
    let (_, offset) = time.rsplit_once("GMT")?;
    if offset.is_empty() {
        return Some(0);
    }

    let sign = if offset.starts_with('+') { 1 } else { -1 };
    let (hours, minutes) = offset.trim_start_matches(['+', '-', '−']).split_once(':')?;
    Some(sign * (hours.parse::<i64>().ok()? * 3_600 + minutes.parse::<i64>().ok()? * 60))
}

/// Describes a timestamp as in `3 hours ago`, and subscribes to every tick.
#[must_use]
pub fn age(timestamp: u64) -> String {
    CLOCK.with(|clock| clock.minute.track());
    format_age(timestamp, now())
}

/// Calls `callback` whenever the reader returns from another tab, another window, or the
/// back/forward cache, for the lifetime of the page.
pub(super) fn on_resume(callback: fn()) {
    for event in ["focus", "pageshow"] {
        EventListener::new(&window(), event, move |_| callback()).forget();
    }

    let if_visible = move |_: &web_sys::Event| {
        if !document().hidden() {
            callback();
        }
    };
    EventListener::new(&document(), "visibilitychange", if_visible).forget();
}

/// Notifies the subscribers of every tick and, if the day has changed, those of the day.
fn tick() {
    CLOCK.with(|clock| {
        let time = local_time_untracked();
        let previous = clock.last_tick.replace(time);

        clock.minute.notify();
        if (time.date(), time.today()) != (previous.date(), previous.today()) {
            clock.day.notify();
        }
    });
}

/// Ticks at the start of every minute from now on.
fn schedule_tick() {
    let on_minute = || {
        tick();
        schedule_tick();
    };
    set_timeout(on_minute, Duration::from_millis(MINUTE_MS - now() % MINUTE_MS));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_an_offset_on_either_side_of_utc() {
        for (name, seconds) in [
            ("GMT", Some(0)),
            ("GMT+05:45", Some(20_700)),
            ("GMT-03:30", Some(-12_600)),
            ("EST", None),
        ] {
            assert_eq!(parse_offset(&format!("1/14/2027, 6:30:00 PM {name}")), seconds, "{name}");
        }
    }
}
