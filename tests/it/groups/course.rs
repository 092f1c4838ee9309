//! Tests the book's own courses, as a study group's link changes them.

use super::{NOW, calendar, clock, courses, open};
use hb_book::LiveScene;
use hb_route::ActivityKind;
use hb_sim::{Run, link};
use hb_study::Document;
use hb_study::groups::{Addition, Demo, FullMeeting, GroupPlan, Refusal, Slide, Subject};
use hb_study::time::parse_iso_date;

const START: &str = "course=1/eight-weeks/5f3a9c/2027-01-14";

fn demo(run: &str) -> Demo {
    Demo::from_run(run).unwrap()
}

/// Returns the plan in a link to the eight-week course that has these fields.
fn plan(fields: &str) -> GroupPlan {
    open(&format!("{START}{fields}/end"))
}

fn full_meetings(fields: &str) -> Vec<FullMeeting> {
    plan(fields).full_meetings(courses())
}

/// Returns every meeting of the book's own courses. One that a host adds can have any length.
fn all_full_meetings() -> Vec<FullMeeting> {
    let links = ["eight-weeks", "reading-ddia"].map(|id| format!("course=1/{id}/a/2027-01-14/end"));
    links.iter().flat_map(|link| open(link).full_meetings(courses())).collect()
}

#[test]
fn every_week_is_50_minutes_with_a_short_list_to_prepare() {
    for full_meeting in all_full_meetings() {
        let week = full_meeting.week.as_ref().unwrap();
        let title = &week.title;
        assert_eq!(
            full_meeting.agenda().iter().map(|item| item.minutes).sum::<u16>(),
            50,
            "{title}"
        );

        let activities = full_meeting.meeting.preparation_cards(courses());
        assert_eq!(activities.len(), week.prepare.len(), "{title}");
        assert!(activities.len() <= 5, "{title}");

        let minutes: u16 = activities.iter().map(|activity| activity.minutes).sum();
        if week.reading.is_empty() {
            assert!((45..=70).contains(&minutes), "{title} takes {minutes} minutes");

            // A chapter marks the end of its main text, but not of an assigned section.
            assert!(week.prepare.iter().all(|task| task.kind != ActivityKind::Section), "{title}");
        } else {
            // The other book's chapter is most of the work.
            assert!(minutes <= 20, "{title} takes {minutes} minutes");
        }
    }
}

/// Returns DDIA's week on replication, as a single meeting.
fn replication_alone() -> GroupPlan {
    open("meeting=2/alone/2027-01-14/from=reading-ddia:replication/end")
}

#[test]
fn the_same_edits_reach_the_link_of_a_course_and_of_a_single_meeting() {
    let course = open("course=1/reading-ddia/5f3a9c/2027-01-14/order=replication/end");
    for (mut plan, meeting_count) in [(course, 10), (replication_alone(), 1)] {
        let before = plan.full_meetings(courses()).remove(0);
        assert_eq!(before.reading(), "DDIA, “Replication.”");

        let meeting = plan.meeting_mut(&before.meeting.key).unwrap();
        meeting.reading = Some("DDIA ch. 5, pages 151–167".to_owned());
        meeting.own_questions.push("What’s our lag, in ms?".to_owned());
        meeting.unassign(&before.meeting.assigned()[0]);
        before.add_demo(meeting, demo("quorum;at=1ms"), Some("wrong-follower")).unwrap();

        let full_meetings = open(&plan.fragment()).full_meetings(courses());
        assert_eq!(full_meetings.len(), meeting_count);
        let after = &full_meetings[0];
        assert_eq!(after.reading(), "DDIA ch. 5, pages 151–167");
        assert_eq!(after.meeting.own_questions, ["What’s our lag, in ms?"]);
        assert_eq!(after.meeting.assigned(), before.meeting.assigned()[1..]);
        assert_eq!(after.agenda()[0].minutes, before.agenda()[0].minutes);

        let slides = after.slides(&[]);
        let mut shown: Vec<_> =
            slides.iter().filter_map(Slide::item).map(|item| &item.id).collect();
        shown.dedup();
        assert_eq!(
            shown,
            ["demo.1", "merge-the-likes", "missing-invoice", "who-accepts-writes", "ask.1"]
        );
    }
}

#[test]
fn a_meeting_can_lose_its_outside_reading() {
    let mut plan = replication_alone();
    plan.meeting_mut("alone").unwrap().reading = Some(String::new());
    assert_eq!(open(&plan.fragment()).full_meetings(courses())[0].reading(), "");
}

#[test]
fn every_offered_scenario_survives_a_link_and_opens_without_a_notice() {
    assert!(!courses().scenarios.is_empty());
    for scenario in &courses().scenarios {
        let run = &scenario.run;
        assert_eq!(
            open(&format!("meeting=1/2027-01-14/try={run}/end")).meetings()[0].demos[0].run(),
            run
        );

        let lab = hb_labs::lab(demo(run).lab()).unwrap();
        assert!(link::decode(lab, run).notices.is_empty(), "{run}");
    }
}

#[test]
fn links_from_before_meetings_had_templates_are_unchanged() {
    for (link, agenda) in [
        (
            "meeting=1/2027-01-14/time=1830/zone=_55_54_43/title=_43aches/note=room.4/read=caching\
             /answer=explain-the-ring/assign=code:echo/members=ana,ben/try=cache\
             /try=saga;ask=who.pays;at=1ms/design=chat/mock=chat/skip=demo.1/minutes=mock:20\
             /edit=3/end",
            "demo.2 discussion designs mock",
        ),
        (
            "course=1/eight-weeks/5f3a9c/2027-01-14/time=1830/edit=4/break=1/skip=clocks\
             /week=scaling/assign=crdts/try=quorum;at=1ms/skip=zone-fails/end",
            "one-more-ack unknown-order bad-script grow-the-shop demo.1",
        ),
    ] {
        let plan = open(link);
        assert_eq!(open(&plan.fragment()), plan);

        let items = plan.full_meetings(courses())[0].agenda();
        assert_eq!(Vec::from_iter(items.into_iter().map(|item| item.id)).join(" "), agenda);
    }
}

#[test]
fn a_link_changes_the_weeks_the_agenda_and_the_preparation() {
    let full_meetings = full_meetings(
        "/edit=5/order=sagas/skip=scaling/week=sagas/assign=crdts/try=quorum;at=1ms\
         /order=checkout-saga/skip=relay-crashes/minutes=checkout-saga:30",
    );
    assert_eq!(full_meetings.len(), 7);
    assert_eq!(full_meetings[1].meeting.title, "Clocks, order, and timeouts");

    let sagas = &full_meetings[0];
    let agenda = sagas.agenda();
    assert_eq!((agenda[0].id.as_str(), agenda[0].minutes), ("checkout-saga", 30));
    assert!(agenda.iter().all(|item| item.id != "relay-crashes"));
    assert_eq!(agenda.last().unwrap().id, "demo.1");

    let preparation = sagas.meeting.preparation_cards(courses());
    assert_eq!(preparation[1].activity.url(), "chapter/distributed-transactions/");
    assert!(preparation.iter().any(|card| card.activity.url() == "chapter/crdts/"));
}

#[test]
fn the_slides_ask_each_question_before_answering_it() {
    for full_meeting in all_full_meetings() {
        let mut slides = full_meeting.slides(&[]);
        slides.retain(|slide| !matches!(slide, Slide::Vote(..) | Slide::Change(..)));
        let [Slide::Title, items @ .., Slide::Closing] = slides.as_slice() else {
            panic!("the slides should open with the title and end with the next meeting");
        };

        assert_eq!(items.len(), 2 * full_meeting.agenda().len());
        for pair in items.chunks(2) {
            assert!(
                matches!(pair, [Slide::Ask(asked), Slide::Answer(answered)] if asked == answered)
            );
        }
    }
}

#[test]
fn a_demo_asks_its_follow_up_questions_only_in_votes() {
    let items =
        all_full_meetings().into_iter().flat_map(|full_meeting| full_meeting.week.unwrap().items);
    for demo in items.filter(|item| item.script.scene.is_some()) {
        let changes = demo.script.changes.iter().map(|change| &change.answer);
        for result in changes.chain([&demo.script.answer]) {
            assert!(!result.as_str().contains('?'), "{}: {result:?}", demo.id);
        }
    }
}

fn decode(scene: &LiveScene) -> Run {
    link::decode_strict(hb_labs::lab(&scene.lab).unwrap(), &scene.run).unwrap()
}

#[test]
fn a_vote_offers_choices_beside_its_own_setup_paused_before_the_outcome() {
    let slides: Vec<_> =
        all_full_meetings().iter().flat_map(|full_meeting| full_meeting.slides(&[])).collect();
    assert!(slides.iter().any(|slide| matches!(slide, Slide::Vote(..))));

    for pair in slides.windows(2) {
        let (item, round) = match pair {
            [Slide::Ask(prompt), _] => match &prompt.item.subject {
                Subject::Written(item) if item.script.scene.is_some() => {
                    (&prompt.item, item.script.first_round())
                }
                _ => continue,
            },
            [Slide::Vote(item, change), next] => {
                assert_eq!(*next, Slide::Change(item.clone(), change.clone()));
                (item, change.clone())
            }
            _ => continue,
        };

        let setup = decode(&round.scene.unwrap());
        let outcome = decode(&round.answer_scene.unwrap());
        assert!(setup.same_history(&outcome), "{}: the vote shows another run", item.id);
        assert!(setup.cursor < outcome.cursor, "{}: the vote shows the outcome", item.id);
        assert!(round.poll.unwrap().correct_choice().is_some(), "{}", item.id);
    }
}

#[test]
fn every_vote_has_its_own_notes() {
    for item in
        all_full_meetings().into_iter().flat_map(|full_meeting| full_meeting.week.unwrap().items)
    {
        let mut seen = Vec::new();
        for round in item.script.rounds() {
            assert!(!round.notes.is_empty() && !seen.contains(&round.notes), "{}", item.id);
            seen.push(round.notes);
        }
    }
}

#[test]
fn each_week_has_its_own_check_mark_for_what_to_install() {
    let installations: Vec<_> =
        full_meetings("").iter().filter_map(FullMeeting::installation).collect();
    let titles: Vec<_> = installations.iter().map(|installation| &installation.title).collect();
    assert_eq!(titles, ["Install Redis", "Install etcd", "Install Redis"]);

    let doc = Document::default().check_off(&installations[0].activity, true, 1);
    let done: Vec<_> = installations.iter().map(|each| doc.is_done(&each.activity, &[])).collect();
    assert_eq!(done, [true, false, false]);
}

#[test]
fn says_which_course_or_week_the_book_lacks() {
    assert!(plan("/skip=sag").check(courses()).unwrap()[0].contains("no week “sag”"));

    let (other, _) = GroupPlan::parse("course=1/other/5f3a9c/2027-01-14/end").unwrap().unwrap();
    assert!(other.check(courses()).unwrap_err().contains("no course “other”"));

    let alone = open("meeting=1/2027-01-14/from=eight-weeks:sag/end");
    assert!(alone.check(courses()).unwrap_err().contains("no meeting “sag”"));
}

#[test]
fn a_link_keeps_the_question_of_every_added_demo() {
    let mut plan = plan("");
    for run in ["saga;note=Who%20pays%3F;at=1ms", "quorum;note=Is%20it%20stale%3F;at=1ms"] {
        plan.meeting_mut("5f3a9c.scaling").unwrap().add(Addition::Demo(demo(run))).unwrap();
    }

    let demos = open(&plan.fragment()).meetings().remove(0).demos;
    assert_eq!(
        Vec::from_iter(demos.iter().map(|demo| &demo.question)),
        ["Who pays?", "Is it stale?"]
    );
}

#[test]
fn a_demo_is_added_once_and_at_the_end() {
    let mut plan = plan("/week=scaling/ask=why/mock=chat");
    let mut add = || {
        let before = plan.full_meetings(courses()).remove(0);
        before.add_demo(plan.meeting_mut(&before.meeting.key).unwrap(), demo("saga;at=1ms"), None)
    };
    assert_eq!([add(), add()], [Ok(()), Err(Refusal::Duplicate)]);

    let agenda = open(&plan.fragment()).full_meetings(courses())[0].agenda();
    assert_eq!(
        Vec::from_iter(agenda.iter().rev().take(3).map(|item| &item.id)),
        ["demo.1", "mock", "ask.1"]
    );
}

fn export(fields: &str) -> String {
    calendar(&plan(fields))
}

#[test]
fn the_calendar_has_every_meeting_in_utc() {
    let timed = export("/time=1930/zone=_41merica_2f_4eew_5f_59ork");
    assert_eq!(timed.matches("BEGIN:VEVENT").count(), 8);
    assert!(timed.contains("DTSTART:20270305T003000Z\r\nDURATION:PT50M"), "{timed}");
    assert!(timed.contains("DTSTAMP:20270111T090000Z") && !timed.contains("TZID"), "{timed}");

    assert!(export("").contains("DTSTART;VALUE=DATE:20270114\r\n"));
    assert!(export("/time=1830/zone=a_0d_0ab").contains("DTSTART:20270114T183000\r\n"));
}

#[test]
fn the_calendar_follows_daylight_saving_time() {
    let mut plan = plan("/time=0500/zone=_41merica_2f_4eew_5f_59ork");
    plan.set_day(parse_iso_date("2027-03-07").unwrap(), &clock(NOW, "UTC"));

    let text = calendar(&plan);
    for start in ["DTSTART:20270307T100000Z", "DTSTART:20270314T090000Z"] {
        assert!(text.contains(start), "{start}: {text}");
    }
}

#[test]
fn the_calendar_follows_the_interval_a_postponement_and_a_skipped_week() {
    let text = export("/every=2/edit=2/break=2/skip=clocks");
    let held = text.split("BEGIN:VEVENT").filter(|event| !event.contains("STATUS:CANCELLED"));
    let days = held.filter_map(|event| event.split_once("DTSTART;VALUE=DATE:")?.1.lines().next());

    assert_eq!(Vec::from_iter(days.take(3)), ["20270114", "20270204", "20270218"]);
}

#[test]
fn a_skipped_week_cancels_its_calendar_event() {
    let text = export("/edit=1/skip=sagas");
    let canceled: Vec<_> =
        text.split("BEGIN:VEVENT").filter(|event| event.contains("STATUS:CANCELLED")).collect();

    assert_eq!(canceled.len(), 1, "{text}");
    assert!(canceled[0].contains("UID:meeting-5f3a9c.sagas@happens-before"), "{text}");
    assert!(canceled[0].contains("SEQUENCE:1\r\n"), "{text}");
}

#[test]
fn a_moved_week_replaces_its_calendar_event() {
    let id = "UID:meeting-5f3a9c.sagas@happens-before";
    assert!(export("").contains(id));

    let moved = export("/edit=2/order=sagas");
    let event = moved.split("BEGIN:VEVENT").find(|event| event.contains(id)).unwrap();
    assert!(event.contains("SEQUENCE:2\r\nDTSTART;VALUE=DATE:20270114"), "{event}");
}

#[test]
fn a_postponement_updates_the_later_calendar_events() {
    let text = export("/edit=1/break=1");
    for (week, day) in [("scaling", "20270114"), ("clocks", "20270128"), ("design", "20270311")] {
        let id = format!("UID:meeting-5f3a9c.{week}@");
        let event = text.split("BEGIN:VEVENT").find(|event| event.contains(&id)).unwrap();
        assert!(event.contains(&format!("SEQUENCE:1\r\nDTSTART;VALUE=DATE:{day}")), "{event}");
    }
}

#[test]
fn a_link_to_the_earlier_course_keeps_its_dates_and_its_own_items() {
    let mut plan = plan(
        "/time=1830/edit=7/skip=clocks/week=replication/answer=explain-the-ring/assign=crdts.sets\
         /try=saga;at=1ms/order=demo.1,majority-write,job-finds-no-order,promote-follower,\
         east-cut-off,failed-write-appears,partition-plan/skip=east-cut-off\
         /minutes=partition-plan:30,promote-follower:12",
    );
    // A warning would keep the link from being saved.
    assert_eq!(plan.check(courses()), Ok(Vec::new()));

    let before = plan.full_meetings(courses());
    let ids: Vec<_> =
        before.iter().map(|full_meeting| &full_meeting.week.as_ref().unwrap().id).collect();
    assert_eq!(
        ids,
        ["scaling", "replication", "sharding", "consensus", "sagas", "resilience", "design"]
    );

    let week = &before[1];
    assert_eq!(
        week.meeting.start.as_ref().unwrap().to_string(),
        "Thursday, January 21, 2027, 6:30 p.m."
    );
    assert_eq!(week.agenda()[0].id, "demo.1");
    assert_eq!(week.item("partition-plan").unwrap().minutes, 30);
    for own in ["crdts.sets", "explain-the-ring"] {
        assert!(
            week.meeting.preparation_cards(courses()).iter().any(|task| task.activity.id == own)
        );
    }

    let outdated: Vec<_> = before.iter().filter_map(FullMeeting::describe_outdated_edits).collect();
    let expected = "Consistency and replication: removing “east-cut-off”; \
                    the position of “failed-write-appears”; the position of “job-finds-no-order”; \
                    12 min for “promote-follower”";
    assert_eq!(outdated, [expected]);

    plan.drop_outdated_edits(courses());
    let after = plan.full_meetings(courses());
    assert_eq!(after[1].describe_outdated_edits(), None);
    assert_eq!(after[1].agenda(), week.agenda());
}
