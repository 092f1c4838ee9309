//! When a meeting starts: in its group's time zone, as an instant, and on a reader's own clock.
//!
//! Days are counted from the Unix epoch, and instants are seconds since then.

use std::fmt;

use crate::time::{DAY_SECS, format_day, weekday};

const MINUTE_SECS: i64 = 60;
const HOUR_MINUTES: u16 = 60;
const NOON: u16 = 12;
/// How long a meeting stays the current one after it starts, even if the reader's day has ended.
const LONGEST_MEETING_SECS: i64 = 3 * 3_600;
/// No two clocks in the world are further apart than this.
const WIDEST_GAP_SECS: i64 = 2 * DAY_SECS;

/// Looks up how many seconds a time zone is ahead of UTC at an instant. Returns `None` for an
/// unknown zone.
pub type ZoneOffset = fn(&str, i64) -> Option<i64>;

/// The present, as one reader sees it.
#[derive(Clone, Debug)]
pub struct ReaderClock {
    /// The instant.
    pub now: i64,
    /// The reader's time zone, as in `Asia/Tokyo`.
    pub zone: String,
    /// The rules of every time zone.
    pub offset: ZoneOffset,
}

impl ReaderClock {
    /// Returns the reader's date.
    #[must_use]
    pub fn today(&self) -> i64 {
        self.wall_time(self.now).div_euclid(DAY_SECS)
    }

    /// Returns what the reader's clock shows at an instant, in seconds since its own 1970.
    fn wall_time(&self, instant: i64) -> i64 {
        instant + (self.offset)(&self.zone, instant).unwrap_or(0)
    }
}

/// A time on a wall clock, to the minute. It displays as in `18:30`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TimeOfDay {
    minutes: u16,
}

impl TimeOfDay {
    /// Parses `18:30`, as a time field has it, or `1830`, as a link does.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (hour, minute) = text.split_at_checked(2)?;
        let minute =
            Some(minute.strip_prefix(':').unwrap_or(minute)).filter(|rest| rest.len() == 2)?;

        let hour = hour.parse::<u16>().ok().filter(|hour| *hour < 2 * NOON)?;
        let minute = minute.parse::<u16>().ok().filter(|minute| *minute < HOUR_MINUTES)?;
        Some(Self { minutes: hour * HOUR_MINUTES + minute })
    }

    /// Formats it for a link, as in `1830`.
    pub(super) fn digits(self) -> String {
        self.to_string().replace(':', "")
    }

    /// Formats it as in `6:30 p.m.`
    fn twelve_hour(self) -> String {
        let hour = self.minutes / HOUR_MINUTES;
        let half = if hour < NOON { "a.m." } else { "p.m." };
        format!("{}:{:02} {half}", (hour + NOON - 1) % NOON + 1, self.minutes % HOUR_MINUTES)
    }
}

impl fmt::Display for TimeOfDay {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:02}:{:02}", self.minutes / HOUR_MINUTES, self.minutes % HOUR_MINUTES)
    }
}

/// A meeting's date and time. It displays as in
/// `Thursday, January 14, 2027, 6:30 p.m. New York time`.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Start {
    /// The date.
    pub day: i64,
    /// The time. Without one, the meeting is that whole day wherever the reader is.
    pub time: Option<TimeOfDay>,
    /// The group's time zone, as in `America/New_York`. If it's empty or unknown, every reader
    /// takes the time as their own.
    pub zone: String,
}

impl Start {
    /// Returns its date and time as seconds since its own clock's 1970.
    #[must_use]
    pub fn wall_time(&self) -> i64 {
        let minutes = self.time.map_or(0, |time| time.minutes);
        self.day * DAY_SECS + i64::from(minutes) * MINUTE_SECS
    }

    /// Returns its instant, if it has a time in a known zone.
    ///
    /// As in RFC 5545, section 3.3.5, a time that a change of the clocks skips or repeats has the
    /// offset from before the change.
    #[must_use]
    pub fn instant(&self, offset: ZoneOffset) -> Option<i64> {
        self.time?;
        let wall_time = self.wall_time();
        let before = offset(&self.zone, wall_time - DAY_SECS)?;
        let after = offset(&self.zone, wall_time + DAY_SECS)?;

        let applies = |ahead: i64| offset(&self.zone, wall_time - ahead) == Some(ahead);
        let has_changed = before != after && !applies(before) && applies(after);
        Some(wall_time - if has_changed { after } else { before })
    }

    /// Returns it as the reader's clock will show it.
    #[must_use]
    pub fn for_reader(&self, clock: &ReaderClock) -> Self {
        let Some(instant) = self.instant(clock.offset) else { return self.clone() };
        let wall_time = clock.wall_time(instant);
        let minutes = u16::try_from(wall_time.rem_euclid(DAY_SECS) / MINUTE_SECS).ok();
        Self {
            day: wall_time.div_euclid(DAY_SECS),
            time: minutes.map(|minutes| TimeOfDay { minutes }),
            zone: clock.zone.clone(),
        }
    }

    /// Returns whether it's in the past. A whole day is once it has ended.
    #[must_use]
    pub fn is_past(&self, clock: &ReaderClock) -> bool {
        self.seconds_since(clock) >= if self.time.is_some() { 0 } else { DAY_SECS }
    }

    /// Returns whether the reader has moved on from it: its day has ended for them, and it can no
    /// longer be under way.
    #[must_use]
    pub fn is_over(&self, clock: &ReaderClock) -> bool {
        self.seconds_since(clock) >= LONGEST_MEETING_SECS
            && self.for_reader(clock).day < clock.today()
    }

    /// Returns the seconds since it started, which are only approximate if they are days.
    fn seconds_since(&self, clock: &ReaderClock) -> i64 {
        // A lookup is slow in a browser, and most meetings are far enough away not to need one.
        let rough = clock.now - self.wall_time();
        if rough.abs() > WIDEST_GAP_SECS {
            return rough;
        }
        match self.instant(clock.offset) {
            Some(instant) => clock.now - instant,
            None => clock.wall_time(clock.now) - self.wall_time(),
        }
    }

    /// Names its zone after the city, as in `New York time`.
    #[must_use]
    pub fn zone_name(&self) -> String {
        match self.zone.rsplit_once('/') {
            None | Some(("Etc", _)) => self.zone.clone(),
            Some((_, city)) => format!("{} time", city.replace('_', " ")),
        }
    }

    /// Says how far off it is for the reader, as in `In 2 days.`
    #[must_use]
    pub fn countdown(&self, clock: &ReaderClock) -> String {
        match self.for_reader(clock).day - clock.today() {
            ..0 if self.is_over(clock) => "This meeting has passed.".to_owned(),
            ..0 => "It started before midnight.".to_owned(),
            0 => "Today.".to_owned(),
            1 => "Tomorrow.".to_owned(),
            days => format!("In {days} days."),
        }
    }

    /// Formats the reader's own date and time, and then the group's if they differ, as in
    /// `Friday, January 15, 2027, 8:30 a.m. your time (Thursday, 6:30 p.m. New York time)`.
    #[must_use]
    pub fn describe(&self, clock: &ReaderClock) -> String {
        let own = self.for_reader(clock);
        let Some(time) = self.time.filter(|_| own.wall_time() != self.wall_time()) else {
            return self.to_string();
        };

        let own = Self { zone: String::new(), ..own };
        let day =
            if own.day == self.day { String::new() } else { format!("{}, ", weekday(self.day)) };
        format!("{own} your time ({day}{} {})", time.twelve_hour(), self.zone_name())
    }

    /// Formats the reader's own date and time briefly, as in `Fri, January 15, 2027, 8:30 a.m.`
    #[must_use]
    pub fn describe_briefly(&self, clock: &ReaderClock) -> String {
        let own = self.for_reader(clock);
        let weekday: String = weekday(own.day).chars().take(3).collect();
        let time = own.time.map(|time| format!(", {}", time.twelve_hour()));
        format!("{weekday}, {}{}", format_day(own.day), time.unwrap_or_default())
    }
}

impl fmt::Display for Start {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}, {}", weekday(self.day), format_day(self.day))?;
        let Some(time) = self.time else { return Ok(()) };

        let text = format!(", {} {}", time.twelve_hour(), self.zone_name());
        formatter.write_str(text.trim_end())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::groups::testing::{NEW_YORK, TOKYO, clock, start};

    #[test]
    fn a_reader_sees_their_own_time_first() {
        let meeting = start("2027-01-14 18:30", NEW_YORK);
        let describe = |zone| meeting.describe(&clock("2027-01-01 00:00", zone));

        assert_eq!(describe(NEW_YORK), "Thursday, January 14, 2027, 6:30 p.m. New York time");
        assert_eq!(
            describe(TOKYO),
            "Friday, January 15, 2027, 8:30 a.m. your time (Thursday, 6:30 p.m. New York time)"
        );
        assert_eq!(
            describe("UTC"),
            "Thursday, January 14, 2027, 11:30 p.m. your time (6:30 p.m. New York time)"
        );
    }

    #[test]
    fn a_whole_day_or_a_time_without_a_known_zone_is_the_same_everywhere() {
        for (when, zone, expected) in [
            ("2027-01-14", NEW_YORK, ""),
            ("2027-01-14 12:00", "", ", 12:00 p.m."),
            ("2027-01-14 00:05", "", ", 12:05 a.m."),
            ("2027-01-14 18:30", "Eastern Standard Time", ", 6:30 p.m. Eastern Standard Time"),
        ] {
            let described = start(when, zone).describe(&clock("2027-01-01 00:00", TOKYO));
            assert_eq!(described, format!("Thursday, January 14, 2027{expected}"));
        }
    }

    #[test]
    fn today_follows_from_the_instant() {
        let meeting = start("2027-01-14 18:30", NEW_YORK);
        for (now, zone, expected) in [
            ("2027-01-13 08:25", TOKYO, "In 2 days."),
            ("2027-01-14 08:25", TOKYO, "Tomorrow."),
            ("2027-01-15 08:25", TOKYO, "Today."),
            ("2027-01-15 23:59", TOKYO, "Today."),
            ("2027-01-16 00:00", TOKYO, "This meeting has passed."),
            ("2027-01-15 00:10", "UTC", "It started before midnight."),
            ("2027-01-15 02:30", "UTC", "This meeting has passed."),
        ] {
            assert_eq!(meeting.countdown(&clock(now, zone)), expected, "{now} in {zone}");
        }
    }

    #[test]
    fn a_whole_day_is_past_only_once_it_has_ended() {
        let meeting = start("2027-01-14", "");
        assert!(!meeting.is_past(&clock("2027-01-14 23:59", TOKYO)));
        assert!(meeting.is_past(&clock("2027-01-15 00:00", TOKYO)));
    }

    #[test]
    fn parses_a_time_from_a_field_or_a_link() {
        assert_eq!(TimeOfDay::parse("0805").unwrap().to_string(), "08:05");
        assert_eq!(TimeOfDay::parse("23:59").unwrap().digits(), "2359");
        for invalid in ["", "18", "183", "2400", "18:60", "é:30"] {
            assert_eq!(TimeOfDay::parse(invalid), None, "{invalid}");
        }
    }
}
