//! Random courses and edits in real time zones, against `chrono-tz` as an independent calculation.

use std::collections::BTreeMap;

use chrono::{
    DateTime, Datelike as _, NaiveDateTime, TimeDelta, TimeZone as _, Timelike as _, Utc,
};
use chrono_tz::Tz;

use super::{NOW, calendar, clock, courses, open};
use hb_study::groups::{
    Editor, GroupPlan, Interval, Program, ReaderClock, Rearrange, Schedule, Start, TimeOfDay,
};
use hb_study::time::DAY_SECS;
use hb_theory::Random;

/// Zones with daylight saving in either half of the year, at midnight, or of half an hour; with
/// offsets of half and quarter hours; and on both sides of the date line.
const ZONES: [&str; 12] = [
    "UTC",
    "America/New_York",
    "America/Los_Angeles",
    "America/St_Johns",
    "America/Santiago",
    "Europe/Berlin",
    "Asia/Kolkata",
    "Asia/Tokyo",
    "Australia/Lord_Howe",
    "Pacific/Chatham",
    "Pacific/Kiritimati",
    "Pacific/Pago_Pago",
];
/// Several are at hours that a change of the clocks skips or repeats.
const TIMES: [&str; 8] = ["", "00:00", "00:30", "01:30", "02:15", "02:50", "18:30", "23:45"];

const SEEDS: u64 = 150;
const EDITS: usize = 12;

fn pick<T: Clone>(random: &mut Random, items: &[T]) -> T {
    items[usize::try_from(random.below(items.len() as u64)).unwrap()].clone()
}

fn random_course(random: &mut Random) -> GroupPlan {
    let time = TimeOfDay::parse(pick(random, &TIMES));
    let zone = time.map(|_| pick(random, &ZONES).to_owned()).unwrap_or_default();

    // Clocks change on weekends, so half of the courses meet on Sundays.
    let monday = NOW / DAY_SECS + 7 * random.between(0, 45);
    let day = monday + if random.chance(50) { 6 } else { random.between(0, 5) };

    let schedule =
        Schedule::new("eight-weeks", Start { day, time, zone }, pick(random, &Interval::ALL));
    GroupPlan::new("5f3a9c".to_owned(), Program::Course(Box::new(schedule))).completed(courses())
}

/// Makes one of the edits that the page offers. Returns the week whose date it's meant to change.
fn edit(plan: &mut GroupPlan, random: &mut Random, clock: &ReaderClock) -> Option<String> {
    let week = pick(random, &plan.schedule()?.course_weeks);
    let time = TimeOfDay::parse(pick(random, &TIMES));
    let day = clock.today() + random.between(-10, 30);

    match random.below(8) {
        0 => plan.set_time(time, clock),
        1 => plan.set_zone(pick(random, &ZONES).to_owned(), clock),
        2 => plan.set_day(day, clock),
        3 => plan.schedule_mut()?.set_interval(pick(random, &Interval::ALL), clock),
        4 => {
            plan.schedule_mut()?.move_meeting(&week, day, time, clock);
            return Some(week);
        }
        5 => {
            let change = pick(random, &[Schedule::postponed, Schedule::unpostponed]);
            *plan.schedule_mut()? = change(plan.schedule()?, &week, clock)?;
            return Some(week);
        }
        _ => {
            let changes =
                [Rearrange::MoveUp, Rearrange::MoveDown, Rearrange::Remove, Rearrange::Restore];
            let change = pick(random, &changes);
            *plan.schedule_mut()? = plan.schedule()?.rearranged(change, &week, clock)?;
            return (change == Rearrange::Remove).then_some(week);
        }
    }
    None
}

/// Returns each week's start, without the zone of a whole day.
fn starts(plan: &GroupPlan) -> BTreeMap<String, Start> {
    let starts = plan.meetings().into_iter().map(|meeting| {
        let start = meeting.start.clone().unwrap();
        let zone = start.time.map(|_| start.zone.clone()).unwrap_or_default();
        (meeting.week().unwrap().to_owned(), Start { zone, ..start })
    });
    starts.collect()
}

/// Returns a start's instant as RFC 5545 defines it: a repeated time is the first, and a skipped one
/// has the offset from before the change.
fn expected_instant(start: &Start) -> Option<DateTime<Utc>> {
    start.time?;
    let zone: Tz = start.zone.parse().unwrap();
    let local: NaiveDateTime = DateTime::from_timestamp(start.wall_time(), 0)?.naive_utc();

    let gap = TimeDelta::hours(2);
    let before_gap = || Some(zone.from_local_datetime(&(local - gap)).earliest()? + gap);
    Some(zone.from_local_datetime(&local).earliest().or_else(before_gap)?.to_utc())
}

/// Asserts that the calendar file and a reader's page both have each meeting at its instant.
fn assert_instants_agree(plan: &GroupPlan, reader: &ReaderClock) {
    let calendar = calendar(plan);
    let zone: Tz = reader.zone.parse().unwrap();
    let today = DateTime::from_timestamp(reader.now, 0).unwrap().with_timezone(&zone).date_naive();

    for meeting in plan.meetings() {
        let id = format!("UID:meeting-{}@", meeting.key);
        let event = calendar.split("BEGIN:VEVENT").find(|event| event.contains(&id)).unwrap();
        let start = meeting.start.unwrap();
        let Some(instant) = expected_instant(&start) else {
            let date = hb_study::time::format_iso_day(start.day).replace('-', "");
            assert!(event.contains(&format!("DTSTART;VALUE=DATE:{date}\r")), "{event}");
            continue;
        };

        let date = instant.date_naive().to_string().replace('-', "");
        let in_file = format!("DTSTART:{date}T{:02}{:02}00Z", instant.hour(), instant.minute());
        assert!(event.contains(&in_file), "{in_file} for {start}: {event}");

        let own = instant.with_timezone(&zone);
        let (is_afternoon, hour) = own.hour12();
        let half = if is_afternoon { "p.m." } else { "a.m." };
        let on_page = format!(" {}, {}, {hour}:{:02} {half}", own.day(), own.year(), own.minute());
        assert!(start.describe(reader).contains(&on_page), "{on_page}: {}", start.describe(reader));

        assert_eq!(start.countdown(reader) == "Today.", own.date_naive() == today, "{start}");
        assert_eq!(start.is_past(reader), instant.timestamp() <= reader.now, "{start}");
    }
}

#[test]
fn the_page_and_the_calendar_agree_and_no_edit_moves_another_meeting_that_is_past() {
    let mut past_meetings = 0;
    for seed in 0..SEEDS {
        let random = &mut Random::from_seed(seed);
        let mut plan = random_course(random);
        let mut now = (plan.start().day - 7) * DAY_SECS;

        for step in 0..EDITS {
            now += random.between(0, 14 * DAY_SECS);
            let leader = clock(now, pick(random, &ZONES));
            let editor =
                Editor { last_edit: plan.lineage.last_edit().cloned(), unused_id: "a".into() };

            let mut intended = None;
            let edited =
                plan.edited(&editor, |plan| intended = edit(plan, random, &leader)).unwrap();
            let received = open(&edited.fragment());
            assert_eq!(starts(&received), starts(&edited), "seed {seed}, step {step}");

            for (week, start) in starts(&plan) {
                if start.is_past(&leader) && intended.as_ref() != Some(&week) {
                    past_meetings += 1;
                    let links = format!("{} became {}", plan.fragment(), received.fragment());
                    assert_eq!(
                        starts(&received).get(&week),
                        Some(&start),
                        "seed {seed}, {week}: {links}"
                    );
                }
            }
            assert_instants_agree(&received, &clock(now, pick(random, &ZONES)));
            plan = received;
        }
    }
    assert!(past_meetings > 1_000, "{past_meetings}");
}

#[test]
fn a_member_in_tokyo_sees_the_meeting_that_is_about_to_start() {
    let plan = open(
        "course=1/eight-weeks/a/2027-01-14/every=2/time=1830/zone=_41merica_2f_4eew_5f_59ork/end",
    );
    let instant = expected_instant(plan.start()).unwrap().timestamp();

    let member = clock(instant - 5 * 60, "Asia/Tokyo");
    let start = plan.current_meeting(&member).unwrap().start.unwrap();
    assert_eq!((&start, &*start.countdown(&member)), (plan.start(), "Today."));
}

#[test]
fn a_new_time_from_another_zone_keeps_the_groups_zone() {
    let traveling = clock(NOW, "America/Los_Angeles");
    for (fields, zone) in [
        ("/time=1830/zone=_41sia_2f_54okyo", "Asia/Tokyo"),
        ("/time=1830", ""),
        ("", "America/Los_Angeles"),
    ] {
        let mut plan = open(&format!("course=1/eight-weeks/a/2027-01-14{fields}/end"));
        plan.set_time(TimeOfDay::parse("19:00"), &traveling);
        assert_eq!(plan.start().zone, zone);
    }
}

#[test]
fn a_new_courses_link_is_short_in_every_zone() {
    for zone in chrono_tz::TZ_VARIANTS {
        let start = Start {
            day: NOW / DAY_SECS,
            time: TimeOfDay::parse("18:30"),
            zone: zone.name().into(),
        };
        let schedule = Schedule::new("reading-ddia", start, Interval::TwoWeeks);
        let plan = GroupPlan::new("5f3a9c".to_owned(), Program::Course(Box::new(schedule)));

        let link = format!("https://someone.github.io/happens-before/{}", plan.url());
        assert!(link.len() < 200, "{link}");
    }
}
