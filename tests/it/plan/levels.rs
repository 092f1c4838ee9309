//! Tests that the plan and the drill meet a reader at their level.

use std::collections::BTreeMap;

use super::{
    BOOK, DAY_MS, MINUTE_MS, PACES, START, finish_day, goal, keys, plan, take_check, time, today,
};
use hb_book::Level;
use hb_route::ActivityKind;
use hb_study::practice::{CORE, Drilled, Plan, Task};
use hb_study::time::LocalTime;
use hb_study::{Document, Grade};

fn of_kind(plan: &Plan, kind: ActivityKind) -> Vec<&Task> {
    plan.tasks.iter().filter(|task| task.activity.kind == kind).collect()
}

fn minutes<'a>(tasks: impl IntoIterator<Item = &'a Task>) -> u16 {
    tasks.into_iter().map(|task| task.minutes).sum()
}

#[test]
fn three_of_a_staff_drills_five_questions_are_staff_level_until_those_run_out() {
    let cards = &BOOK.question_list.questions;
    let questions: Vec<_> =
        cards.iter().enumerate().filter(|(_, card)| card.suits(Level::Staff)).collect();
    let total = questions.iter().filter(|(_, card)| card.level == Level::Staff).count();

    for seed in 0..8 {
        let weak_topics = Vec::from_iter(CORE.iter().take(seed).map(|&chapter| chapter.to_owned()));
        let mut doc = Document::default();
        let mut left = total;

        while left > 0 {
            let reader = Drilled { level: Level::Staff, weak_topics: &weak_topics, doc: &doc };
            let order = reader.question_order(&questions, (seed + left) as u64);
            let asked: Vec<_> = order[..5].iter().map(|&index| &cards[index]).collect();

            let staff = asked.iter().filter(|card| card.level == Level::Staff).count();
            assert!(staff >= left.min(3), "seed {seed}, with {left} left");
            left -= staff;
            for card in asked {
                doc.merge(&doc.record_review(
                    &hb_book::question_key(&card.id),
                    Grade::Known,
                    START,
                ));
            }
        }
    }
}

#[test]
fn a_clean_check_leads_to_a_mock_each_week_and_little_reading() {
    for (level, pace) in
        ["senior", "staff"].into_iter().flat_map(|level| PACES.map(|pace| (level, pace)))
    {
        let plan = plan(&take_check(&goal(21, level, pace), &[]), 0);
        let case = format!("{level}, {pace} minutes");

        let mocks = of_kind(&plan, ActivityKind::MockInterview);
        let weeks = Vec::from_iter(mocks.iter().map(|mock| (mock.day - plan.today) / 7));
        assert_eq!(weeks, [0, 1, 2], "{case}");
        assert!(
            4 * minutes(of_kind(&plan, ActivityKind::Chapter)) <= minutes(&plan.tasks),
            "{case}"
        );
        assert!(of_kind(&plan, ActivityKind::Flashcards).is_empty(), "{case}");
    }
}

#[test]
fn a_staff_plan_has_hard_designs_and_every_topic_that_the_check_did_not_reach() {
    let doc = take_check(&goal(21, "staff", 30), &[]);
    let plan = plan(&doc, 0);
    let check = doc.check(&BOOK.curriculum.check).unwrap();

    let reached = |chapter: &str| check.answers.iter().any(|answer| answer.chapter == chapter);
    let unreached = BOOK
        .contents
        .interview
        .iter()
        .flatten()
        .map(String::as_str)
        .filter(|chapter| !reached(chapter));
    for chapter in unreached.chain(["consensus", "distributed-transactions"]) {
        assert!(keys(&plan.tasks).contains(&format!("answer/{chapter}")), "{chapter}");
    }

    assert!(plan.planned_designs.len() >= 4, "{:?}", plan.planned_designs);
    for design in &plan.planned_designs {
        let cards = &BOOK.curriculum.worked_designs;
        assert!(
            cards.iter().any(|card| card.slug == design.slug && card.is_hard),
            "{}",
            design.slug
        );
    }
}

#[test]
fn following_a_staff_plan_gives_three_different_mocks() {
    let mut doc = take_check(&goal(21, "staff", 30), &[]);
    let mut mocks = BTreeMap::new();
    for day in 0..21 {
        let tasks = today(&doc, day).into_iter();
        mocks.extend(
            tasks
                .filter(|task| task.activity.kind == ActivityKind::MockInterview)
                .map(|task| (task.title, day / 7)),
        );
        doc = finish_day(doc, day);
    }

    let mut weeks = Vec::from_iter(mocks.into_values());
    weeks.sort_unstable();
    assert_eq!(weeks, [0, 1, 2]);
}

#[test]
fn changing_the_level_changes_the_day() {
    let day = |level| keys(&today(&take_check(&goal(21, level, 30), &[]), 0));
    assert_ne!(day("senior"), day("staff"));
    assert_ne!(day("mid-level"), day("senior"));
}

#[test]
fn a_mid_level_plan_after_a_poor_check_starts_with_teaching_and_keeps_its_chapters() {
    let plan = plan(&take_check(&goal(21, "mid-level", 30), &CORE), 0);
    assert!(plan.tasks[..2].iter().all(|task| task.missed.is_some()));
    for chapter in CORE {
        assert!(
            of_kind(&plan, ActivityKind::Chapter).iter().any(|task| task.activity.id == chapter)
        );
    }
}

#[test]
fn a_reader_who_misses_nearly_everything_starts_with_the_first_chapter() {
    let topics = Vec::from_iter(BOOK.curriculum.check.iter().map(|topic| topic.chapter.as_str()));
    for pace in PACES {
        let plan = plan(&take_check(&goal(21, "mid-level", pace), &topics), 0);
        assert_eq!(plan.tasks[0].activity.id, BOOK.contents.chapters[0].slug, "{pace} minutes");
        assert!(plan.tasks.iter().any(|task| task.missed.is_some()), "{pace} minutes");
    }
}

#[test]
fn a_topic_that_only_the_same_days_flashcards_corrected_is_in_the_next_days_plan() {
    let topics = BOOK.curriculum.check[..12].iter().map(|topic| topic.chapter.as_str());
    for (chapter, level) in topics.zip(["mid-level", "senior", "staff"].into_iter().cycle()) {
        for pace in PACES {
            let mut doc = finish_day(take_check(&goal(21, level, pace), &[chapter]), 0);
            for miss in doc.misses(&BOOK.curriculum.catalog, time(0)) {
                doc.merge(&doc.record_review(
                    &miss.card.key,
                    Grade::Known,
                    time(0).now + MINUTE_MS,
                ));
            }

            assert_eq!(doc.weak_topics(&BOOK.curriculum.catalog, time(1)), [chapter]);
            let tasks = today(&doc, 1);
            let is_on_topic = |task: &Task| task.activity.id == chapter || task.missed.is_some();
            assert!(
                tasks.iter().any(is_on_topic),
                "{chapter}, {level}, {pace}: {:?}",
                keys(&tasks)
            );
        }
    }
}

#[test]
fn a_reading_is_planned_whole_or_not_at_all() {
    for (days, pace) in (2..30).step_by(3).flat_map(|days| PACES.map(|pace| (days, pace))) {
        let plan = plan(&goal(days, "senior", pace), 0);
        for task in &plan.tasks {
            let Some((name, count)) = task.title.split_once(", part 1 of ") else { continue };
            let last = format!("{name}, part {count} of {count}");
            assert!(
                plan.tasks.iter().any(|task| task.title == last),
                "{days} days of {pace}: {last}"
            );
        }
    }
}

#[test]
fn the_plans_day_ends_when_the_flashcards_day_does() {
    let doc = finish_day(take_check(&goal(21, "senior", 30), &["caching"]), 0);
    let first_day_at = |hours: u64| {
        let time = LocalTime { now: START + hours * DAY_MS / 24, utc_offset: 0 };
        let plan = Plan::new(&BOOK.contents, &BOOK.curriculum, &doc, time).unwrap();
        Vec::from_iter(plan.on(plan.today).map(Task::is_done))
    };

    // The plan starts at 9 a.m., so these are 1 a.m. and 5 a.m.
    assert!(!first_day_at(16).contains(&false));
    assert!(!first_day_at(20).contains(&true));
}
