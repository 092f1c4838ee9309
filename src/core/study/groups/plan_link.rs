//! A plan as the fragment of a link, which a person can read and fix by hand.
//!
//! A course's link has only the differences from the book's course. The fields after a `week` are
//! those of a [`Meeting`], and apply to that week. The `link_text` module has the syntax.
//!
//! ```text
//! course=2/eight-weeks/5f3a9c/2027-01-14/time=1830/skip=clocks/week=sagas/assign=code:echo/end
//! meeting=2/77aa01/2027-01-14/from=eight-weeks:sagas/answer=gone-comment/end
//! ```
//!
//! Format 1 has fewer fields, and its single meeting has no ID but its date.

use super::link_text::{
    self, Fields, MAX_LISTED, Parts, append, escape, parse_id, short_id, store, unescape,
};
use super::schedule::{Dated, Move};
use super::{GroupPlan, Interval, Meeting, Program, Schedule, Start, TimeOfDay};
use crate::time::{format_iso_day, parse_iso_date};

/// The prefix of a URL fragment that encodes a single meeting.
pub const MEETING_PREFIX: &str = "meeting=";
/// The prefix of a URL fragment that encodes a course.
pub const COURSE_PREFIX: &str = "course=";

const RESEND: &str = "Ask the sender to resend it.";

impl GroupPlan {
    /// Parses a normalized URL fragment, with a warning for each problem in it. Returns `None` if
    /// it's neither kind of link.
    ///
    /// # Errors
    /// If the link is unusable, returns a user-facing message that explains why and what to do.
    #[must_use]
    pub fn parse(fragment: &str) -> Option<Result<(Self, Vec<String>), String>> {
        if let Some(text) = fragment.strip_prefix(COURSE_PREFIX) {
            return Some(parse_with(text, read_course));
        }
        Some(parse_with(fragment.strip_prefix(MEETING_PREFIX)?, read_single))
    }

    /// Returns the URL fragment of its link, without the `#`.
    #[must_use]
    pub fn fragment(&self) -> String {
        let start = self.start();
        let mut fields = Fields::default();
        fields.add_list("time", start.time.map(TimeOfDay::digits));
        fields.add("zone", &escape(&start.zone));
        fields.add("note", &escape(&self.note));
        self.lineage.write(&mut fields);

        let subject = format!("{}/{}", self.id, format_iso_day(start.day));
        match &self.program {
            Program::Course(schedule) => {
                schedule.write(&mut fields);
                COURSE_PREFIX.to_owned() + &fields.finish(&format!("{}/{subject}", schedule.course))
            }
            Program::Single(_, meeting) => {
                meeting.write(&mut fields);
                MEETING_PREFIX.to_owned() + &fields.finish(&subject)
            }
        }
    }

    /// Reads one field. `week` is the last week that the link has named.
    fn read(&mut self, name: &str, value: &str, week: Option<&str>) -> bool {
        if let (Some(week), Some(schedule)) = (week, self.schedule_mut()) {
            // An invalid week has its own warning, and its fields have nothing to apply to.
            let Some(week) = parse_id(week) else { return true };
            return schedule.changes.entry(week).or_default().read(name, value);
        }
        if let Some(is_valid) = self.lineage.read(name, value) {
            return is_valid;
        }

        let start = match &mut self.program {
            Program::Course(schedule) => &mut schedule.start,
            Program::Single(start, _) => start,
        };
        match name {
            "time" => store(&mut start.time, TimeOfDay::parse(value).map(Some)),
            "zone" => store(&mut start.zone, unescape(value)),
            "note" => store(&mut self.note, unescape(value)),
            _ => match &mut self.program {
                Program::Course(schedule) => schedule.read(name, value),
                Program::Single(_, meeting) => meeting.read(name, value),
            },
        }
    }
}

/// Parses a link whose parts before the fields are read by `read_subject`.
fn parse_with(
    text: &str,
    read_subject: fn(&mut Parts<'_>) -> Result<GroupPlan, &'static str>,
) -> Result<(GroupPlan, Vec<String>), String> {
    let mut parts = link_text::parts(text)?;
    let mut plan = read_subject(&mut parts)
        .map_err(|missing| format!("This link has no {missing} and may be truncated. {RESEND}"))?;

    let mut week: Option<String> = None;
    let damage = link_text::read_fields(parts, |name, value| {
        if name == "week" && plan.schedule().is_some() {
            week = Some(value.to_owned());
            return parse_id(value).is_some();
        }
        plan.read(name, value, week.as_deref())
    });

    let mut warnings = damage.warnings;
    if damage.is_truncated {
        let missing = match plan.start().time {
            None if plan.lineage.revision() == 0 => "the meeting time, and the leader’s changes,",
            _ => "some of the leader’s changes",
        };
        warnings.push(format!("This link is truncated, so {missing} may be missing. {RESEND}"));
    }

    // Every version of a group comes from its first, but a date isn't one group's alone.
    if plan.lineage.revision() > 0 || parse_iso_date(&plan.id).is_some() {
        plan.lineage.stamp_with_digest(short_id(plan.content().as_bytes()));
    }
    Ok((plan, warnings))
}

/// Reads a course's ID, its group's, and its start. An error names the one that is missing.
fn read_course(parts: &mut Parts<'_>) -> Result<GroupPlan, &'static str> {
    let course = parts.next().and_then(parse_id).ok_or("course")?;
    let id = parts.next().and_then(parse_id).ok_or("group ID")?;
    let day = parts.next().and_then(parse_iso_date).ok_or("start date")?;

    let schedule = Schedule::new(&course, Start { day, ..Start::default() }, Interval::default());
    Ok(GroupPlan::new(id, Program::Course(Box::new(schedule))))
}

/// Reads a single meeting's ID and date. An error names the one that is missing.
fn read_single(parts: &mut Parts<'_>) -> Result<GroupPlan, &'static str> {
    let id = parts.next().and_then(parse_id).ok_or("meeting date")?;
    let date = if parts.version == 1 { Some(id.as_str()) } else { parts.next() };
    let day = date.and_then(parse_iso_date).ok_or("meeting date")?;

    Ok(GroupPlan::single(id, Start { day, ..Start::default() }, Meeting::default()))
}

impl Schedule {
    /// Adds its fields to a link, after those that every plan has.
    fn write(&self, fields: &mut Fields) {
        let is_weekly = self.interval == Interval::OneWeek;
        fields.add("name", &escape(&self.name));
        fields.add_list("every", (!is_weekly).then_some(self.interval.weeks()));
        fields.add_list("held", self.held.iter().map(|held| self.format_held(held)));
        fields.add_list("break", &self.breaks);

        let moves = self.moves.iter().map(|(week, Move { day, time })| {
            format!("{week}:{}", format_day_and_time(*day, *time))
        });
        fields.add_list("move", moves);
        self.weeks.write(fields);

        for (week, changes) in &self.changes {
            let mut group = Fields::default();
            changes.write(&mut group);
            fields.add_group("week", week, &group);
        }
    }

    /// Reads a field that applies to the whole course. Returns `false` if any of it is invalid.
    fn read(&mut self, name: &str, value: &str) -> bool {
        let items = value.split(',');
        match name {
            "name" => store(&mut self.name, unescape(value)),
            "every" => {
                let is_named = |interval: &Interval| interval.weeks().to_string() == value;
                store(&mut self.interval, Interval::ALL.into_iter().find(is_named))
            }
            "held" => {
                let held = items.map(|item| self.parse_held(item)).collect();
                store(&mut self.held, held)
            }
            "break" => append(&mut self.breaks, items.map(parse_weeks), MAX_LISTED),
            "move" => store(&mut self.moves, items.map(parse_move).collect()),
            _ => self.weeks.read(name, value),
        }
    }

    /// Formats a past meeting as in `clocks:2027-01-14:1830`, and then its zone if that isn't the
    /// group's any more.
    fn format_held(&self, Dated { week, start }: &Dated) -> String {
        let text = format!("{week}:{}", format_day_and_time(start.day, start.time));
        if start.time.is_none() || start.zone == self.start.zone {
            return text;
        }
        format!("{text}:{}", escape(&start.zone))
    }

    fn parse_held(&self, text: &str) -> Option<Dated> {
        let mut parts = text.split(':');
        let week = parse_id(parts.next()?)?;
        let Move { day, time } = parse_day_and_time(&mut parts)?;
        let zone = parts.next().map_or_else(|| Some(self.start.zone.clone()), unescape)?;
        Some(Dated { week, start: Start { day, time, zone } })
    }
}

fn format_day_and_time(day: i64, time: Option<TimeOfDay>) -> String {
    let time = time.map(|time| format!(":{}", time.digits()));
    format_iso_day(day) + &time.unwrap_or_default()
}

fn parse_day_and_time<'a>(parts: &mut impl Iterator<Item = &'a str>) -> Option<Move> {
    let day = parse_iso_date(parts.next()?)?;
    let time = parts.next().map_or(Some(None), |digits| TimeOfDay::parse(digits).map(Some))?;
    Some(Move { day, time })
}

/// Parses a move and its weeks after the start, as in `2:2027-01-29:1900`.
fn parse_move(text: &str) -> Option<(i64, Move)> {
    let mut parts = text.split(':');
    Some((parse_weeks(parts.next()?)?, parse_day_and_time(&mut parts)?))
}

/// Parses a number of weeks that is small enough to count with.
fn parse_weeks(text: &str) -> Option<i64> {
    text.parse::<i32>().ok().map(i64::from)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::document::limits::is_url_text;
    use crate::groups::Demo;
    use crate::groups::testing::{plan, start};

    const COURSE: &str = "course=2/basics/5f3a9c/2027-01-28/time=1830/zone=utc/note=room.4/edit=4\
        /by=77aa01:1,3fa2c1:4/name=ours/every=2/held=c:2027-01-07:1800:cet,a:2027-01-14/break=2\
        /move=0:2027-01-29:1900/order=c,a,b,d/skip=a/week=b/assign=code:echo/minutes=intro:15/end";
    const MEETING: &str = "meeting=2/77aa01/2027-01-14/read=replication,caching/answer=gone-comment\
        /try=quorum;v=1;do=90ms:write:n2;at=end/try-title=ours/try-ask=why/try=saga/end";

    fn parse(fragment: &str) -> Result<(GroupPlan, Vec<String>), String> {
        GroupPlan::parse(fragment).unwrap()
    }

    #[test]
    fn links_round_trip() {
        for link in [COURSE, MEETING] {
            assert_eq!(plan(link).fragment(), link);
        }
    }

    #[test]
    fn a_link_of_format_1_is_the_same_plan_in_format_2() {
        for link in
            ["meeting=1/2027-01-14/title=a/edit=3/end", "course=1/a/b/2027-01-14/edit=1/end"]
        {
            assert_eq!(plan(&plan(link).fragment()), plan(link));
        }
        assert_eq!(plan("meeting=1/2027-01-14/end").meetings()[0].key, "2027-01-14");
    }

    #[test]
    fn free_text_round_trips_without_percent_escapes() {
        let mut demo = Demo::from_run("saga;note=Who%20pays%3F;at=1ms").unwrap();
        demo.answer = "Nobody; it’s 100% free/refunded.".to_owned();
        let meeting = Meeting {
            title: "Week 2: caches/queues_100% <b>".to_owned(),
            note: "Room 4.\nhttps://a.org/x?y=1+2;end".to_owned(),
            reading: Some("DDIA ch. 5, pages 151–167".to_owned()),
            own_questions: vec!["Why, exactly?".to_owned(), "A/B?".to_owned()],
            members: vec!["Zoë, Jr.".to_owned(), "Ben".to_owned()],
            demos: vec![demo],
            ..Meeting::default()
        };
        let plan =
            GroupPlan::single("a".to_owned(), start("2027-01-14 08:05", "GMT+05:45"), meeting);

        let text = plan.fragment();
        assert!(is_url_text(&text) && !text.contains(['%', '+', 'W']), "{text}");
        assert_eq!(parse(&text), Ok((plan, Vec::new())));
    }

    #[test]
    fn every_truncation_is_reported() {
        for link in [COURSE, MEETING] {
            for length in MEETING_PREFIX.len()..link.len() {
                let message = parse(&link[..length]).map_or_else(|error| error, |ok| ok.1.concat());
                assert!(message.contains("truncated"), "{}", &link[..length]);
            }
        }
    }

    #[test]
    fn says_what_is_missing() {
        for (link, expected) in [
            ("course=1/basics/5f3a9c/2027-0", "no start date"),
            ("meeting=1/2027-02-30/end", "no meeting date"),
            ("meeting=x/2027-01-14/end", "resend it"),
            ("meeting=3/whatever", "Reload the page"),
        ] {
            assert!(parse(link).unwrap_err().contains(expected), "{link}");
        }

        let (_, warnings) = parse("course=1/basics/5f3a9c/2027-01-28/time=18").unwrap();
        assert!(warnings[0].contains("the meeting time"), "{warnings:?}");
    }

    #[test]
    fn ignores_an_invalid_or_repeated_field_with_a_warning() {
        for (subject, ignored, rest) in [
            ("meeting=2/a/2027-01-14/design=chat", "design=feed", ""),
            ("meeting=2/a/2027-01-14/time=1830", "time=0900", ""),
            ("meeting=2/a/2027-01-14/members=ana,ben", "members=cy", ""),
            ("meeting=2/a/2027-01-14", "try=quorum;x=\"", ""),
            ("meeting=2/a/2027-01-14", "try-title=alone", ""),
            ("course=2/basics/a/2027-01-14", "every=0", ""),
            ("course=2/basics/a/2027-01-14", "move=1:2027-01-32", ""),
            ("course=2/basics/a/2027-01-14", "week=<b>", "/read=raft"),
        ] {
            let (plan, warnings) = parse(&format!("{subject}/{ignored}{rest}/end")).unwrap();

            assert_eq!(plan.fragment(), format!("{subject}/end"));
            assert_eq!(warnings, [format!("Ignored “{ignored}” because it isn’t valid here.")]);
        }
    }

    #[test]
    fn ignores_appended_parameters() {
        assert_eq!(parse(&format!("{MEETING};from=chat")), parse(MEETING));
    }
}
