//! Checks that a reader who finished an earlier version of the book loses nothing.
//!
//! `tests/progress-full.json` has every field of commit 67edd049's format, filled in with that
//! commit's content IDs. It must never be edited.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use hb_book::{RubricPoint, Segment};
use hb_sim::link;
use hb_study::groups::{GroupPlan, Relation};
use hb_study::interviews::{List, Note};
use hb_study::reading::parse_position;
use hb_study::time::LocalTime;
use hb_study::{Document, parse_document};

use crate::plan::BOOK;
use crate::saved_keys::challenge;
use hb_route::Activity;
use hb_study::groups::FullMeeting;
use hb_study::practice::Plan;

const TEXT: &str = include_str!("../progress-full.json");
/// Monday, January 4, 2027, a few days after it was saved.
const NOW: u64 = 1_799_053_200_000;

static SAVED: LazyLock<Document> = LazyLock::new(|| parse_document(TEXT).document);

/// Progress as readers have it, in format 1.
const SAMPLES: [&str; 4] = [
    TEXT,
    include_str!("../fixtures/progress-format-1.json"),
    include_str!("../fixtures/format-1/export.json"),
    include_str!("../progress-plan.json"),
];

#[test]
fn every_entry_becomes_a_record_that_survives_an_export() {
    for text in SAMPLES {
        let parsed = parse_document(text);
        assert_eq!(parsed.corruption, None);
        assert_eq!(parsed.document.keys().find(|key| key.starts_with("unknown/")), None);
        assert!(parse_document(&parsed.document.to_text()) == parsed);
    }
}

/// Returns the keys of a map of format 1, without those of flags that are clear.
fn old_keys(text: &str, map: &str) -> Vec<String> {
    let old: serde_json::Value = serde_json::from_str(text).unwrap();
    let entries = old[map].as_object().into_iter().flatten();
    entries.filter(|(_, entry)| entry["value"] != false).map(|(key, _)| key.clone()).collect()
}

/// Returns the key and the steps of everything that a plan or a course of format 1 called done.
fn done_in_format_1(text: &str) -> Vec<(String, Vec<String>)> {
    let mut done = Vec::new();
    for map in ["chapters", "sections", "designs", "interviews", "met"] {
        for key in old_keys(text, map) {
            let activity = match (map, &key.split('/').collect::<Vec<_>>()[..]) {
                ("chapters" | "sections", parts) => format!("read/{}", parts.join(".")),
                ("designs", [id]) | ("met", ["design", id, "0"]) => format!("build/{id}"),
                ("interviews", [problem, _, "finished"]) => format!("mock/{problem}"),
                ("met", ["task", task @ ..]) => task.join("/"),
                ("met", ["lesson", _]) => key.clone(),
                ("met", ["code", id, stage]) => {
                    done.push((format!("code/{id}"), vec![format!("{id}/{stage}")]));
                    continue;
                }
                _ => continue,
            };
            done.push((activity, Vec::new()));
        }
    }
    done
}

#[test]
fn whatever_was_done_in_format_1_is_done() {
    let mut kinds = BTreeSet::new();
    for text in SAMPLES {
        let doc = parse_document(text).document;
        for (key, steps) in done_in_format_1(text) {
            let activity = Activity::from_key(&key).unwrap();
            assert!(doc.is_done(&activity, &steps), "{key}");
            assert!(!Document::default().is_done(&activity, &steps), "{key}");
            kinds.insert(activity.kind);
        }
    }
    assert!(kinds.len() >= 9, "{kinds:?}");
}

/// Asserts that there are saved IDs, and that the book still has all of them.
#[track_caller]
fn assert_known<'a>(saved: impl Iterator<Item = &'a str>, known: impl IntoIterator<Item = String>) {
    let known = BTreeSet::from_iter(known);
    let (found, lost): (Vec<_>, Vec<_>) = saved.partition(|id| known.contains(*id));
    assert!(lost.is_empty() && !found.is_empty(), "lost {lost:?}");
}

/// Iterates over the IDs of a table's records.
fn ids(table: &'static str) -> impl Iterator<Item = &'static str> {
    SAVED.keys().filter_map(move |key| key.strip_prefix(table)?.strip_prefix('/'))
}

#[test]
fn reading_progress_has_its_chapters_and_sections() {
    let chapters = BOOK.chapters.iter().map(|chapter| chapter.card.slug.clone());
    assert_known(ids("chapters"), chapters);

    for key in ids("sections") {
        let (chapter, anchor) = key.split_once('/').unwrap();
        let section = BOOK.courses.card(&Activity::section(chapter, anchor));
        assert!(section.is_some_and(|section| SAVED.has_prepared(section)), "{key}");
    }

    for slug in ids("positions") {
        let chapter = BOOK.chapters.iter().find(|chapter| chapter.card.slug == slug).unwrap();
        let (anchor, _) = parse_position(SAVED.position(slug).unwrap().value);
        assert!(chapter.outline.iter().any(|heading| heading.id == anchor), "{slug}#{anchor}");
    }
}

#[test]
fn every_flashcard_is_still_in_the_deck() {
    assert_known(ids("cards"), hb_book::cards(&BOOK).into_iter().map(|card| card.name));
}

/// Returns whether the book has what a key of format 1's `met` marks as done.
fn has_activity(key: &str) -> bool {
    let is_assignable =
        |task: &str| BOOK.courses.activities.iter().any(|card| card.activity.key() == task);

    match key.split('/').collect::<Vec<_>>()[..] {
        ["task", task] => task == Activity::FLASHCARDS.key(),
        ["task", "answer", chapter] => is_assignable(&format!("read/{chapter}")),
        ["task", "mock", slug] => {
            BOOK.curriculum.worked_designs.iter().any(|mock| mock.slug == slug)
        }
        ["task", kind, id] => is_assignable(&format!("{kind}/{id}")),
        ["lesson", slug] => is_assignable(key) && SAVED.is_lesson_finished(slug),
        ["design", id, _] => (1..=challenge(id).stages.len()).contains(&SAVED.passed_stages(id)),
        ["code", exercise, stage] => {
            let path = format!("content/exercises/{exercise}/exercise.toml");
            let file = std::fs::read_to_string(hb_tests::repo_root().join(path)).unwrap();
            file.contains(&format!("\nid = \"{stage}\""))
        }
        [lab, id] => hb_tests::tasks(lab).challenges.iter().any(|task| task.id == id),
        _ => false,
    }
}

#[test]
fn everything_finished_still_exists() {
    let lost: Vec<_> = old_keys(TEXT, "met").into_iter().filter(|key| !has_activity(key)).collect();
    assert_eq!(lost, [""; 0]);
    assert!(ids("code").all(|stage| SAVED.has_passed_code(stage)));
}

#[test]
fn answers_have_their_predictions_and_self_checks() {
    for key in old_keys(TEXT, "answers").iter().map(String::as_str) {
        if let ["design", id, item] = key.split('/').collect::<Vec<_>>()[..] {
            assert!(challenge(id).self_check.iter().any(|check| check.id == item), "{key}");
            assert!(SAVED.is_self_checked(id, item), "{key}");
            continue;
        }

        let answer = SAVED.prediction_answer(key).unwrap();
        let offers_answer = |segment: &Segment| {
            let Segment::Predict(predict) = segment else { return false };
            predict.id == key && predict.options.iter().any(|option| option.value == answer)
        };
        let mut segments = BOOK.chapters.iter().flat_map(|chapter| &chapter.segments);
        assert!(segments.any(offers_answer), "{key}");
    }
}

#[test]
fn runs_and_designs_open() {
    for (lab, run) in SAVED.last_runs() {
        // A lab's model may change, but it must accept every setting and action.
        let mut notices = link::decode(hb_labs::lab(lab).unwrap(), run.value).notices;
        // The one exception was removed before the first release. Its run opens with a notice.
        notices.retain(|notice| !(lab == "retry-storm" && notice.0.contains("crash")));

        let is_intact = notices.iter().all(|notice| notice.0.contains("another version"));
        assert!(is_intact, "{lab}: {notices:?}");
    }

    for id in ids("designs") {
        hb_design::link::decode(SAVED.design(id).unwrap(), Some(&challenge(id))).unwrap();
    }
}

#[test]
fn the_study_plan_keeps_its_settings() {
    let goal = SAVED.goal().unwrap();
    assert_eq!((goal.day, goal.minutes), (hb_study::time::parse_iso_date("2027-03-01"), 60));
    assert_eq!((goal.level.as_str(), SAVED.level()), ("senior", Some("staff")));
    assert_eq!(SAVED.calendar_days().len(), 2);

    let time = LocalTime { now: NOW, utc_offset: 0 };
    assert!(Plan::new(&BOOK.contents, &BOOK.curriculum, &SAVED, time).is_some());
}

#[test]
fn interviews_have_their_questions_and_drawings() {
    for slug in ids("attempts").filter_map(|id| id.split('/').next()) {
        let design = BOOK.worked_designs.iter().find(|design| design.page.card.slug == slug);
        let script = &design.unwrap().interview;
        let attempt = SAVED.latest_attempt(slug).unwrap();
        let ids = |list| attempt.list(list).iter().map(String::as_str);

        assert!(SAVED.interview_finished_at(slug).is_some(), "{slug}");
        assert_known(ids(List::Asked), script.clarifications.iter().map(|fact| fact.id.clone()));
        assert_known(ids(List::Submitted), script.estimates.iter().map(|item| item.id.clone()));
        assert_known(ids(List::Covered), script.levels.iter().flatten().map(RubricPoint::mark));

        // These interviews had no list of what was asked, and showed the first three.
        let asked = script.questions_by_id(attempt.list(List::FollowUps));
        assert_eq!(asked, script.follow_ups[..3], "{slug}");
        for question in asked {
            assert_eq!(attempt.note(&Note::FollowUp(question.id)), "Retry.", "{slug}");
        }
    }

    assert!(SAVED.latest_attempt("chat").unwrap().drawing().contains("rectangle"));
    assert!(!SAVED.latest_attempt("chat").unwrap().damaged_drawing().is_empty());
}

fn old_text(map: &str, key: &str) -> String {
    let old: serde_json::Value = serde_json::from_str(TEXT).unwrap();
    old[map][key]["value"].as_str().unwrap().to_owned()
}

/// Opens a link, and checks that it's understood in full and agrees with the saved plan.
fn open_link(fragment: &str) -> Vec<FullMeeting> {
    let (plan, warnings) = GroupPlan::parse(&link::normalize(fragment)).unwrap().unwrap();
    assert_eq!(warnings, [""; 0]);
    assert_eq!(plan.check(&BOOK.courses), Ok(Vec::new()));

    let plan = plan.completed(&BOOK.courses);
    assert_eq!(SAVED.group_plan(&plan.id).unwrap().fragment(), plan.fragment());
    assert!(SAVED.relation_of(&plan) == Relation::Current && !SAVED.needs_new_link(&plan));

    let full_meetings = plan.full_meetings(&BOOK.courses);
    for assignment in
        full_meetings.iter().flat_map(|full_meeting| full_meeting.meeting.preparation())
    {
        assert!(BOOK.courses.card(&assignment).is_some(), "{assignment:?}");
    }
    full_meetings
}

#[test]
fn the_course_opens_with_its_dates_and_every_response() {
    let full_meetings = open_link(&format!("course={}", old_text("plan", "course")));
    assert_eq!(full_meetings.len(), 8);
    assert_eq!(
        Some(full_meetings[7].meeting.start.as_ref().unwrap().day),
        hb_study::time::parse_iso_date("2027-03-04")
    );

    let mut shown = Vec::new();
    for full_meeting in full_meetings {
        assert_eq!(full_meeting.agenda()[0].id, "demo.1");
        let participants = SAVED.participants(&full_meeting.meeting.key);
        assert_eq!(participants[0].name, "Ada");
        shown.extend(full_meeting.meeting.with_answered_questions(&participants).questions);
    }
    assert_known(SAVED.my_answered_questions().iter().map(String::as_str), shown);
}

#[test]
fn a_single_meeting_opens_with_its_designs() {
    let full_meetings = open_link(&format!("meeting={}", old_text("group", "2027-04-01")));
    assert!(
        SAVED.participants(&full_meetings[0].meeting.key)[0].designs.contains_key("ticket-sale")
    );
}
