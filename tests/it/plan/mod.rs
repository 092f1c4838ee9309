//! Tests the study plan and the mock interviews on the book's own content.

mod levels;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use hb_book::{Assessed, Book, Files, Level, METHOD_CHAPTER};
use hb_pages::frame::next_task::describe;
use hb_pages::practice::calendar;
use hb_pages::practice::check::FirstStep;
use hb_route::{Activity, ActivityKind};
use hb_study::next::Next;
use hb_study::practice::{CORE, FLASHCARD_MINUTES, Plan, Task, Upcoming, teach_all};
use hb_study::time::{LocalTime, format_iso_date};
use hb_study::{Document, Grade, Points, parse_document};

/// Monday, January 4, 2027, at 9 a.m.
const START: u64 = 1_799_053_200_000;
const DAY_MS: u64 = 86_400_000;
const MINUTE_MS: u64 = 60_000;
/// The minutes per day to test.
const PACES: [u16; 3] = [15, 30, 60];

/// The book with its curriculum, and everything that a course can assign.
pub static BOOK: LazyLock<Book> = LazyLock::new(|| {
    let files = Files::read(&hb_tests::repo_root().join("content")).unwrap();
    let mut book = hb_prerender::build(&files).unwrap();
    let lessons = hb_prerender::lessons::parse(&book).unwrap();
    hb_prerender::curriculum::add(&mut book, &lessons);
    book
});

fn goal(days: u64, level: &str, minutes: u16) -> Document {
    Document::default().set_goal(&format_iso_date(START + days * DAY_MS, 0), level, minutes, START)
}

/// Returns the time at 9:10 a.m. on a day of the plan.
fn time(day: u64) -> LocalTime {
    LocalTime { now: START + day * DAY_MS + 10 * MINUTE_MS, utc_offset: 0 }
}

fn plan(doc: &Document, day: u64) -> Plan {
    Plan::new(&BOOK.contents, &BOOK.curriculum, doc, time(day)).unwrap()
}

fn today(doc: &Document, day: u64) -> Vec<Task> {
    let plan = plan(doc, day);
    plan.on(plan.today).cloned().collect()
}

fn keys(tasks: &[Task]) -> Vec<String> {
    tasks.iter().map(|task| task.activity.key()).collect()
}

fn position(plan: &Plan, url: &str) -> Option<usize> {
    plan.tasks.iter().position(|task| task.url == url)
}

fn next(doc: &Document, url: &str) -> Option<Next> {
    Upcoming::new(&BOOK.contents, &BOOK.curriculum, doc, time(0)).next(url, &[])
}

/// Returns the progress after following a link to what is next.
fn move_on(doc: Document, next: &Next) -> Document {
    next.completions.iter().fold(doc, |doc, done| doc.merged(&doc.complete(done, time(0).now)))
}

/// Returns the progress after checking off everything on one day of the plan.
fn finish_day(mut doc: Document, day: u64) -> Document {
    for task in today(&doc, day) {
        doc = doc.merged(&doc.check_off(&task.activity, true, time(day).now));
    }
    doc
}

/// Returns the progress after a check in which the reader misses every question on these chapters.
fn take_check(doc: &Document, weak_chapters: &[&str]) -> Document {
    let topics = &BOOK.curriculum.check;
    let mut doc = doc.merged(&doc.start_check(topics, START));

    while let Some(card) = doc.check(topics).unwrap().remaining.first().cloned() {
        let topic = topics.iter().find(|topic| topic.cards.contains(&card)).unwrap();
        let is_weak = weak_chapters.contains(&topic.chapter.as_str());
        let grade = if is_weak { Grade::Missed } else { Grade::Known };
        doc = doc.merged(&doc.answer_check(&card, grade, START + MINUTE_MS));
    }
    doc
}

/// Returns the progress after missing a card on the first day, once the day has been planned.
fn miss(doc: &Document, card: &str) -> Document {
    doc.merged(&doc.record_review(card, Grade::Missed, START + 5 * MINUTE_MS))
}

/// Returns whether a task is a chapter's lesson or one of its sections.
fn teaches(task: &Task, chapter: &str) -> bool {
    let topic = BOOK.curriculum.topics.iter().find(|topic| topic.chapter == chapter).unwrap();
    task.url.starts_with(&format!("chapter/{chapter}/?"))
        || topic.lessons.iter().any(|lesson| task.url == format!("lesson/{}/", lesson.slug))
}

#[test]
fn readers_who_miss_different_questions_start_with_what_each_missed() {
    let mut first_tasks = BTreeSet::new();
    for topic in &BOOK.curriculum.check[..8] {
        for doc in [Document::default(), goal(21, "senior", 15), goal(7, "staff", 60)] {
            let doc = take_check(&doc, &[&topic.chapter]);
            let first = today(&doc, 0).remove(0);

            assert!(teaches(&first, &topic.chapter), "{}: {first:?}", topic.chapter);
            assert!(first.reason.starts_with("You missed the question about "), "{first:?}");
            first_tasks.insert(first.url);
        }
    }
    assert_eq!(first_tasks.len(), 8, "{first_tasks:?}");
}

/// Returns the progress after a check in which the reader misses every question.
fn fail_check() -> Document {
    let chapters: Vec<_> = BOOK.curriculum.check.iter().map(|topic| &*topic.chapter).collect();
    take_check(&Document::default(), &chapters)
}

#[test]
fn the_checks_result_starts_with_the_plans_first_task() {
    for doc in [fail_check(), take_check(&goal(7, "staff", 15), &CORE)] {
        let step = FirstStep::new(&BOOK.contents, &BOOK.curriculum, &doc, time(0)).unwrap();
        let first = today(&doc, 0).remove(0);

        assert_eq!(step.url, first.url);
        assert_eq!(step.advice, format!("Start with “{}.” {}", first.title, first.reason));
    }
}

#[test]
fn the_plan_says_when_due_cards_can_take_longer_than_their_time() {
    let warns = |doc: &Document| today(doc, 0).pop().unwrap().reason.contains("7 minutes");
    assert!(warns(&fail_check()));
    assert!(!warns(&take_check(&Document::default(), &["caching"])));
}

#[test]
fn two_weak_topics_both_start_on_the_first_day_and_are_asked_again_on_the_second() {
    let weak = ["replication", "retries-and-idempotency"];
    let doc = take_check(&Document::default(), &weak);

    let first_day = today(&doc, 0);
    for chapter in weak {
        assert!(first_day[..2].iter().any(|task| teaches(task, chapter)), "{first_day:#?}");
    }

    let second_day = today(&finish_day(doc, 0), 1);
    assert_eq!(second_day.last().unwrap().title, "4 cards are due");
    assert!(second_day.iter().all(|task| !keys(&first_day[..2]).contains(&task.activity.key())));
}

fn starting_with<'a>(plan: &'a Plan, key: &str) -> Vec<&'a Task> {
    plan.tasks.iter().filter(|task| task.activity.key().starts_with(key)).collect()
}

/// Returns the task that teaches the reader's only miss.
fn teaching(doc: &Document) -> Task {
    let misses = doc.misses(&BOOK.curriculum.catalog, time(0));
    teach_all(&BOOK.contents, &BOOK.curriculum, doc, &misses, time(0)).remove(0).task
}

#[test]
fn changing_the_daily_minutes_neither_loses_nor_invents_reading() {
    for key in ["design/url-shortener", "read/caching"] {
        let parts = |doc: &Document, minutes| -> Vec<Task> {
            let doc = doc.merged(&doc.set_goal("", "senior", minutes, START));
            starting_with(&plan(&doc, 0), key).into_iter().cloned().collect()
        };
        let check_off = |tasks: &[Task]| {
            let check = |doc: Document, task: &Task| {
                doc.merged(&doc.check_off(&task.activity, true, START))
            };
            tasks.iter().fold(Document::default(), check)
        };
        let short = parts(&Document::default(), 15);
        let long = parts(&Document::default(), 30);
        assert!(short[0].minutes < long[0].minutes, "{key}");

        assert!(!parts(&check_off(&short[..1]), 30)[0].is_done(), "{key}");
        assert!(parts(&check_off(&long[..1]), 15)[0].is_done(), "{key}");
        for minutes in [15, 120] {
            assert!(parts(&check_off(&long), minutes).iter().all(Task::is_done), "{key}");
        }
    }
}

#[test]
fn a_partial_answer_is_not_called_missed() {
    let points = Points { covered: 1, total: 4 };
    let doc =
        Document::default().record_points("design/payments/level-1", Grade::Missed, points, START);
    assert_eq!(teaching(&doc).reason, "You covered 1 of 4 key points on part of a mock interview.");

    let question = BOOK.chapters.iter().flat_map(|chapter| &chapter.questions).next().unwrap();
    let card = format!("question/{}", question.id);
    let doc = Document::default().record_points(&card, Grade::Missed, points, START);
    let expected = format!("You covered 1 of 4 key points on the “{}” question.", question.title);
    assert_eq!(teaching(&doc).reason, expected);
}

#[test]
fn a_section_for_a_miss_names_its_topic_and_the_miss_and_leads_back_to_practice() {
    let doc = goal(21, "senior", 30);
    let doc = doc.merged(&doc.record_review("term/hinted-handoff", Grade::Missed, START));
    let task = teaching(&doc);
    let link = describe(&next(&doc, &task.url).unwrap());

    let reason = link.reason.unwrap();
    assert!(reason.starts_with("Replication: you missed the definition of "), "{reason}");
    assert_eq!(link.practice_url.as_deref(), Some("practice/"));
    assert_eq!(task.to_suggestion(0).title, task.title);
}

#[test]
fn a_miss_never_costs_a_topic_its_drill() {
    for days in 2..=10 {
        let has_drill = |doc: &Document| !starting_with(&plan(doc, 0), "answer/caching").is_empty();
        let doc = goal(days, "senior", 30);
        assert!(has_drill(&take_check(&doc, &["caching"])) || !has_drill(&doc), "{days} days");
    }
}

#[test]
fn practice_from_before_a_miss_does_not_count_as_practice_on_it() {
    let topic = BOOK.curriculum.topics.iter().find(|topic| topic.chapter == "caching").unwrap();
    let solve = |doc: Document, now| {
        let answer =
            |doc: Document, key: &String| doc.merged(&doc.record_review(key, Grade::Known, now));
        topic.problems[..2].iter().fold(doc, answer)
    };
    let is_done = |doc: &Document| starting_with(&plan(doc, 0), "problems/caching")[0].is_done();

    let doc = take_check(&solve(Document::default(), START - DAY_MS), &["caching"]);
    assert!(!is_done(&doc));
    assert!(is_done(&solve(doc, time(0).now)));
}

#[test]
fn a_quiz_from_an_abandoned_check_leaves_today_alone_when_it_is_missed_in_its_chapter() {
    let topics = &BOOK.curriculum.check;
    let doc = goal(21, "senior", 30);
    let doc = doc.merged(&doc.start_check(topics, START));

    let later = miss(&doc, &topics[0].cards[0]);
    assert_eq!(keys(&today(&later, 0)[..1]), keys(&today(&doc, 0)[..1]));
}

#[test]
fn a_point_that_is_missed_again_after_its_section_is_taught_again() {
    let card = "term/hinted-handoff";
    let doc = miss(&Document::default(), card);
    let doc = doc.merged(&doc.check_off(&teaching(&doc).activity, true, time(0).now));
    assert!(teaching(&doc).is_done());

    let doc = doc.merged(&doc.record_review(card, Grade::Missed, time(0).now + MINUTE_MS));
    assert!(!teaching(&doc).is_done());
}

#[test]
fn a_missed_lab_problem_leads_to_the_lesson_of_its_lab() {
    for (_, card) in BOOK.curriculum.catalog.cards() {
        let Some((lab, _)) = card.key.strip_prefix("run/").and_then(|key| key.split_once('/'))
        else {
            continue;
        };
        let task = teaching(&miss(&Document::default(), &card.key));
        assert_eq!(task.url, format!("lesson/{lab}/"), "{}", card.key);
    }
}

#[test]
fn three_weeks_of_30_minutes_fit_the_design_that_needs_only_the_core() {
    let plan = plan(&goal(21, "senior", 30), 0);
    assert!(position(&plan, "walkthrough/news-feed/").is_some());
    assert!(plan.planned_designs.len() >= 3, "{:?}", plan.planned_designs);
}

#[test]
fn a_plan_starts_with_something_to_do_covers_the_core_and_ends_with_review() {
    for (days, minutes) in [(28, 15), (42, 15), (14, 30), (21, 30), (7, 60), (60, 60), (4, 120)] {
        let plan = plan(&goal(days, "senior", minutes), 0);
        let case = format!("{days} days of {minutes}");
        assert_eq!(plan.tasks[0].activity.kind, ActivityKind::Lesson, "{case}");

        let first_drill =
            plan.tasks.iter().find(|task| task.activity.kind == ActivityKind::Drill).unwrap();
        assert!(first_drill.day - plan.today <= i64::from(60 / minutes), "{case}");

        for chapter in CORE.into_iter().chain([METHOD_CHAPTER]) {
            let key = format!("read/{chapter}");
            assert!(
                plan.tasks.iter().any(|task| task.activity.key().starts_with(&key)),
                "{case}: {chapter}"
            );
        }
        for kind in [ActivityKind::Problems, ActivityKind::MockInterview] {
            assert!(plan.tasks.iter().any(|task| task.activity.kind == kind), "{case}: {kind:?}");
        }

        let last_day = plan.goal.day.unwrap() - 1;
        assert_eq!(plan.tasks.last().map(|task| task.day), Some(last_day), "{case}");
        let is_review = |task: &Task| {
            matches!(
                task.activity.kind,
                ActivityKind::FinalDrill | ActivityKind::Drill | ActivityKind::CheatSheets
            )
        };
        assert!(plan.on(last_day).all(is_review), "{case}");
    }
}

#[test]
fn only_a_mock_interview_makes_a_day_longer_than_the_reader_chose_and_it_says_so() {
    for (days, minutes) in [1, 2, 7, 21].into_iter().flat_map(|days| PACES.map(|pace| (days, pace)))
    {
        let mut doc = take_check(&goal(days, "senior", minutes), &CORE);

        for day in 0..days {
            let tasks = today(&doc, day);
            if tasks.iter().map(|task| task.minutes).sum::<u16>() > minutes {
                let [mock] = &tasks[..] else { panic!("{days} days of {minutes}: {tasks:#?}") };
                assert_eq!(mock.activity.kind, ActivityKind::MockInterview);
                assert!(mock.reason.starts_with("Longer than your 15 minutes"));
            }
            doc = finish_day(doc, day);
        }
    }
}

#[test]
fn everything_that_a_plan_can_assign_fits_in_15_minutes() {
    let undated = Document::default().set_goal("", "staff", 15, START);
    for task in plan(&undated, 0).tasks {
        assert!(
            task.minutes <= 15 || task.activity.kind == ActivityKind::MockInterview,
            "{task:?}"
        );
    }

    let catalog = &BOOK.curriculum.catalog;
    for section in &catalog.sections {
        let doc = miss(&goal(7, "staff", 15), &section.cards[0].key);
        let teachings = teach_all(
            &BOOK.contents,
            &BOOK.curriculum,
            &doc,
            &doc.misses(catalog, time(0)),
            time(0),
        );
        let [teaching] = &teachings[..] else { panic!("nothing teaches {section:?}") };

        if teaching.task.minutes > 15 {
            assert!(!keys(&plan(&doc, 1).tasks).contains(&teaching.task.activity.key()));
        }
    }
}

#[test]
fn a_pages_sections_match_its_outline() {
    let chapters = BOOK.curriculum.topics.iter().zip(&BOOK.chapters);
    let chapters = chapters.map(|(topic, page)| (&topic.sections, &page.outline, &page.segments));
    let designs = BOOK.curriculum.worked_designs.iter().zip(&BOOK.worked_designs);
    let designs =
        designs.map(|(card, design)| (&card.sections, &design.page.outline, &design.segments));

    for (sections, outline, segments) in chapters.chain(designs) {
        assert_eq!(sections.len(), outline.iter().filter(|heading| heading.is_section()).count());
        assert_eq!(sections.len(), segments.iter().filter(|part| part.starts_section()).count());
    }
}

#[test]
fn todays_tasks_hold_still_while_the_reader_works_and_misses() {
    for (days, minutes) in [2, 7, 21].into_iter().flat_map(|days| PACES.map(|pace| (days, pace))) {
        let mut doc = take_check(&goal(days, "senior", minutes), &["replication"]);
        let planned = today(&doc, 0);
        let sections = &BOOK.curriculum.catalog.sections;
        let mut terms = sections
            .iter()
            .flat_map(|section| &section.cards)
            .step_by(37)
            .filter(|card| card.key.starts_with("term/"));

        for task in &planned {
            doc = miss(&doc, &terms.next().unwrap().key);
            for old_miss in take_check(&Document::default(), &["replication"])
                .misses(&BOOK.curriculum.catalog, time(0))
            {
                doc = doc.merged(&doc.record_review(&old_miss.card.key, Grade::Known, time(0).now));
            }
            let link = next(&doc, &task.url).unwrap();
            doc = move_on(doc, &link);

            assert_eq!(keys(&today(&doc, 0)), keys(&planned), "{days} days of {minutes}");
        }
        assert!(today(&doc, 0).iter().all(Task::is_done), "{days} days of {minutes}");
    }
}

#[test]
fn a_miss_during_the_day_starts_the_next_one() {
    let doc = finish_day(miss(&goal(21, "senior", 30), "term/hinted-handoff"), 0);
    assert_eq!(today(&doc, 1)[0].url, "chapter/replication/?from=practice#repair");
}

#[test]
fn a_mock_interview_leaves_its_misses_to_the_debrief() {
    let debrief = "interview/?problem=payments#";
    for doc in [Document::default(), goal(21, "senior", 30)] {
        let missed = miss(&doc, "design/payments/level-1");
        assert_eq!(next(&missed, debrief), next(&doc, debrief));
    }
}

#[test]
fn after_a_practice_page_next_teaches_a_missed_point_with_or_without_a_plan() {
    let cards = || BOOK.curriculum.catalog.cards();
    let (section, card) = cards()
        .find(|(section, card)| {
            card.key.starts_with("design/") && section.chapter == "retries-and-idempotency"
        })
        .unwrap();

    for doc in [Document::default(), goal(21, "senior", 30)] {
        let doc = miss(&miss(&doc, &card.key), "design/payments/level-1");
        let link = describe(&next(&doc, "problems/#").unwrap());
        assert_eq!(link.label, "Next, because you missed part of a mock interview");
        let task = Task { url: link.url.clone(), ..today(&goal(21, "senior", 30), 0).remove(0) };
        assert!(teaches(&task, &section.chapter), "{link:?}");

        // Moving on from it finishes it.
        let after = next(&doc, &link.url).unwrap();
        let doc = move_on(doc, &after);
        let link = describe(&next(&doc, "problems/#").unwrap());
        assert_eq!(link.url, "walkthrough/payments/?from=practice#levels");
    }
}

#[test]
fn a_miss_leaves_the_next_chapter_alone_for_a_reader_without_a_plan() {
    let doc = miss(&Document::default(), "term/hinted-handoff");
    assert_eq!(next(&doc, "chapter/replication/#repair"), None);
}

#[test]
fn a_missed_written_problem_is_set_again_on_a_later_day() {
    let topic = BOOK.curriculum.topics.iter().find(|topic| topic.chapter == "consensus").unwrap();
    let key = topic.problems.last().unwrap();
    let retry = |doc: &Document, day| {
        today(doc, day).iter().find(|task| task.url.ends_with(key)).map(Task::is_done)
    };

    let doc = miss(&goal(21, "senior", 60), key);
    assert_eq!((retry(&doc, 0), retry(&doc, 1)), (None, Some(false)));
    let doc = doc.merged(&doc.record_review(key, Grade::Known, time(1).now));
    assert_eq!((retry(&doc, 1), retry(&doc, 2)), (Some(true), None));
}

#[test]
fn a_reading_resumes_where_the_reader_left_it() {
    for minutes in PACES {
        let doc = goal(42, "senior", minutes);
        let doc = doc.merged(&doc.set_position("replication", "conflicts~2", START));
        let plan = plan(&doc, 0);
        let resumed = plan.tasks.iter().filter(|task| task.url == "chapter/replication/#conflicts");
        assert_eq!(resumed.count(), 1, "{minutes} minutes");
    }
}

#[test]
fn a_mock_interview_is_on_a_common_problem_that_the_reader_has_not_read() {
    for (days, minutes) in [(10, 30), (21, 60), (60, 120)] {
        let doc = goal(days, "senior", minutes);
        let first = plan(&doc, 0);
        let mocks = |plan: &Plan| -> Vec<String> {
            let mocks =
                plan.tasks.iter().filter(|task| task.activity.kind == ActivityKind::MockInterview);
            mocks.map(|task| task.activity.id.clone()).collect()
        };
        assert_eq!(mocks(&first).last().unwrap(), "notifications");

        for slug in mocks(&first) {
            let is_on = |task: &&Task| task.activity.id == slug;
            assert_eq!(
                first.tasks.iter().find(is_on).unwrap().activity.kind,
                ActivityKind::MockInterview,
                "{slug}"
            );

            let doc = doc.merged(&doc.check_off(
                &Activity::new(ActivityKind::WorkedDesign, &slug),
                true,
                START,
            ));
            let later = mocks(&plan(&doc, 1));
            assert!(!later.is_empty() && !later.contains(&slug), "{slug}: {later:?}");
        }
    }
}

/// A plan as commit 786c721b saved it, on the day before [`START`].
const OLD_PLAN: &str = include_str!("../../progress-plan.json");

#[test]
fn a_plan_saved_by_an_earlier_version_keeps_its_tasks_swaps_and_calendar_and_still_merges() {
    let parsed = parse_document(OLD_PLAN);
    assert_eq!(parsed.corruption, None);
    let old = parsed.document;

    let new = finish_day(take_check(&old, &["retries-and-idempotency"]), 0);
    let merged = old.merged(&parse_document(&new.to_text()).document);
    assert_eq!(merged, new.merged(&old));

    for doc in [&old, &merged] {
        assert_eq!(doc.calendar_days(), BTreeSet::from([20_822, 20_823]));

        let plan = plan(doc, 1);
        assert_eq!((plan.level, plan.goal.minutes), (Level::Staff, 30));
        assert!(
            plan.tasks.iter().any(|task| task.activity.key().starts_with("design/key-value-store"))
        );

        // At 30 minutes a day, the readings are now in parts.
        for key in
            ["read/partitioning", "read/replication", "answer/caching", "build/url-shortener"]
        {
            let tasks: Vec<_> =
                plan.tasks.iter().filter(|task| task.activity.key().starts_with(key)).collect();
            assert!(!tasks.is_empty() && tasks.iter().all(|task| task.is_done()), "{key}");
        }
        assert!(doc.checked_at(&Activity::new(ActivityKind::MockInterview, "news-feed")).is_some());
    }
}

#[test]
fn answers_and_an_interview_saved_by_an_earlier_version_count_once() {
    let old = parse_document(OLD_PLAN).document;
    let misses = old.misses(&BOOK.curriculum.catalog, time(0));
    let missed: Vec<_> = misses.iter().map(|miss| miss.card.key.as_str()).collect();
    assert_eq!(missed, ["design/news-feed/level-1"]);
    assert_eq!(
        old.topic_tally(&BOOK.curriculum.catalog, "replication", time(0)).to_string(),
        "1 of 1 right"
    );
    let attempt = old.latest_attempt("news-feed").unwrap();
    assert!(attempt.is(hb_study::interviews::Flag::Graded));

    let grades = [(missed[0].to_owned(), Grade::Missed, None)];
    let regraded = old.merged(&attempt.grade(&grades, START));
    assert_eq!(regraded.review_history(missed[0]), old.review_history(missed[0]));
}

#[test]
fn an_omitted_design_has_no_room_or_waits_for_its_mock_interview() {
    let unlimited = plan(&Document::default().set_goal("", "senior", 60, START), 0);
    let has_mock = |slug: &str| keys(&unlimited.tasks).contains(&format!("mock/{slug}"));

    for (level, minutes) in [("mid-level", 60), ("senior", 60), ("staff", 120)] {
        for days in 4..=60 {
            let plan = plan(&goal(days, level, minutes), 0);
            let study_days = plan.today..plan.goal.day.unwrap() - 1;
            let lightest_day = study_days.map(|day| plan.minutes_on(day)).min().unwrap();

            // The final mock interview's design is neither.
            let problems = &BOOK.curriculum.worked_designs;
            assert_eq!(plan.planned_designs.len() + plan.omitted_designs.len() + 1, problems.len());
            for design in plan.omitted_designs.iter().filter(|design| !has_mock(&design.slug)) {
                let problem = problems.iter().find(|problem| problem.slug == design.slug).unwrap();
                let total = FLASHCARD_MINUTES + lightest_day + problem.minutes;
                assert!(total > minutes, "{days} days of {minutes}, {level}: {}", design.name);
            }
        }
    }
}

/// Returns the day and the URL of each task, apart from the flashcards.
fn days_and_urls(plan: &Plan) -> Vec<(i64, String)> {
    let tasks = plan.tasks.iter().filter(|task| task.activity.kind != ActivityKind::Flashcards);
    tasks.map(|task| (task.day, task.url.clone())).collect()
}

#[test]
fn a_swap_changes_one_task_and_lasts_until_the_interview() {
    let mut doc = goal(21, "senior", 60);
    let before = plan(&doc, 0);
    let added = before.omitted_designs.last().unwrap();
    let removed = before.planned_designs.first().unwrap();

    let mut expected = days_and_urls(&before);
    let index = position(&before, &format!("walkthrough/{}/", removed.slug)).unwrap();
    expected[index].1 = format!("walkthrough/{}/", added.slug);

    doc = doc.merged(&doc.swap_design(&added.slug, &removed.place, START));
    assert_eq!(plan(&doc, 0).omitted_designs.last().unwrap().slug, removed.slug);
    for day in 0..21 {
        let planned = days_and_urls(&plan(&doc, day));
        let remaining = |tasks: &[(i64, String)]| {
            let today = time(day).date();
            tasks.iter().filter(|(day, _)| *day >= today).cloned().collect::<Vec<_>>()
        };
        assert_eq!(remaining(&planned), remaining(&expected), "day {day}");
        doc = finish_day(doc, day);
    }
}

#[test]
fn flashcards_end_the_day_once_something_has_been_read() {
    let doc = goal(21, "senior", 60);
    let last_kind = |doc: &Document| today(doc, 0).last().unwrap().activity.kind;
    assert_ne!(last_kind(&doc), ActivityKind::Flashcards);
    assert_eq!(
        last_kind(&doc.merged(&doc.mark_chapter("crdts", true, START))),
        ActivityKind::Flashcards
    );
}

#[test]
fn a_later_problem_follows_what_it_needs() {
    let plan = plan(&Document::default().set_goal("", "foundation", 60, START), 0);
    assert_eq!((plan.level, plan.omitted_designs.len()), (Level::Mid, 0));
    assert_eq!(plan.tasks.last().unwrap().activity.kind, ActivityKind::CheatSheets);

    for design in &plan.planned_designs[1..] {
        let problem = BOOK.curriculum.worked_designs.iter().find(|other| other.slug == design.slug);
        let design_index = position(&plan, &format!("walkthrough/{}/", design.slug)).unwrap();
        for need in &problem.unwrap().needs {
            let key = format!("read/{need}");
            let index =
                plan.tasks.iter().rposition(|task| task.activity.key().starts_with(&key)).unwrap();
            assert!(index < design_index, "{}", design.slug);
        }
    }
}

#[test]
fn missed_days_drop_designs_but_keep_the_core() {
    let doc = goal(21, "senior", 60);
    let first = plan(&doc, 0);
    let late = plan(&doc, 14);

    assert!(late.omitted_designs.len() > first.omitted_designs.len());
    assert_eq!((late.tasks[0].day, &late.tasks[0].url), (late.today, &first.tasks[0].url));
    assert!(late.tasks.iter().any(|task| task.activity.kind == ActivityKind::MockInterview));
}

#[test]
fn following_the_next_link_does_every_task_in_order() {
    for minutes in PACES {
        let mut doc = goal(14, "senior", minutes);
        doc = doc.merged(&doc.mark_chapter("crdts", true, START));
        let first = plan(&doc, 0);

        for (index, task) in first.tasks.iter().enumerate() {
            let next = next(&doc, &task.url).unwrap();
            let link = describe(&next);

            let (label, url) = match first.tasks.get(index + 1) {
                Some(task) if task.day == first.today => ("Next in your plan", task.url.as_str()),
                Some(task) => ("That’s all for today. Next in your plan", task.url.as_str()),
                None => ("That’s all in your plan", "practice/"),
            };
            assert_eq!(link.label, format!("{label} (marks this as done)"));
            assert_eq!(link.url, url);
            doc = move_on(doc, &next);
        }

        assert!(plan(&doc, 0).tasks.iter().all(Task::is_done));
        assert!(doc.is_read("caching"), "{minutes} minutes");
    }
}

/// Exports the plan's calendar as its button does, some seconds after [`START`].
fn export(doc: &mut Document, seconds: u64) -> String {
    let now = START + seconds * 1_000;
    let plan = plan(doc, seconds * 1_000 / DAY_MS);
    let days = calendar::days(&plan, &doc.calendar_days());
    *doc = doc.merged(&doc.set_calendar_days(&days, now));
    calendar::to_ics(&plan, &days, "https://a.org/", now)
}

/// Returns the properties of each event in a calendar file.
fn events(text: &str) -> Vec<BTreeMap<&str, &str>> {
    let events = text.split("BEGIN:VEVENT").skip(1);
    events.map(|event| event.lines().filter_map(|line| line.split_once(':')).collect()).collect()
}

#[test]
fn a_shorter_plan_updates_its_events_and_cancels_the_rest() {
    let mut doc = goal(21, "senior", 60);
    let long = export(&mut doc, 0);
    let interview = format_iso_date(START + 7 * DAY_MS, 0);
    doc = doc.merged(&doc.set_goal(&interview, "senior", 60, START + 1));
    let short = export(&mut doc, 5);

    let count = events(&long).len();
    assert!(count > 14, "{long}");
    assert_eq!(events(&short).len(), count);
    let sequence = |event: &BTreeMap<&str, &str>| event["SEQUENCE"].parse::<i32>().unwrap();
    for (day, (old, new)) in events(&long).iter().zip(&events(&short)).enumerate() {
        assert_eq!(new["UID"], old["UID"]);
        assert!(sequence(new) > sequence(old) && new["DTSTAMP"] > old["DTSTAMP"], "{new:?}");
        assert_eq!(new["STATUS"], if day < 7 { "CONFIRMED" } else { "CANCELLED" });
    }

    // The reader may not have imported that file. Yesterday's event is left as it was.
    let tomorrow = export(&mut doc, DAY_MS / 1_000);
    assert_eq!(events(&tomorrow).len(), count - 1);
    assert!(tomorrow.contains("STATUS:CANCELLED"));
    assert!(!tomorrow.contains("UID:20270104"));
}

#[test]
fn the_calendar_has_an_event_for_each_day() {
    let text = export(&mut goal(7, "senior", 60), 0);
    assert!(text.split("\r\n").all(|line| !line.contains('\n')), "{text}");
    assert_eq!(text.lines().map(str::len).max(), Some(75), "{text}");
    let text = text.replace("\r\n ", "");
    assert_eq!(text.matches("BEGIN:VEVENT").count(), 7, "{text}");
    for expected in [
        "DTSTART;VALUE=DATE:20270104\r\n",
        "https://a.org/walkthrough/url-shortener/",
        "Queues\\, logs",
    ] {
        assert!(text.contains(expected), "{expected}: {text}");
    }
}

#[test]
fn every_mock_interview_has_model_answers_a_starting_design_and_flashcards() {
    let cards = hb_book::cards(&BOOK);
    for (problem, mock) in BOOK.curriculum.worked_designs.iter().zip(&BOOK.interviews) {
        let sections = [
            (&mock.requirements, "<li>"),
            (&mock.estimates, "<table"),
            (&mock.api, "<pre"),
            (&mock.design, "<svg"),
        ];
        for (markup, tag) in sections {
            assert!(
                markup.0.as_ref().is_some_and(|html| html.contains(tag)),
                "{}: {tag}",
                problem.slug
            );
        }
        assert!(mock.reasoning.len() >= 5, "{}", problem.slug);
        assert!(mock.reasoning.iter().all(|(_, text)| text.0.is_some()), "{}", problem.slug);
        let follow_up = Assessed::FollowUp(mock.script.follow_ups[2].id.clone());
        for part in [Assessed::Level(2), Assessed::Change, follow_up] {
            assert!(cards.iter().any(|card| card.name == part.card_key(&problem.slug)));
        }
    }
}

#[test]
fn a_mock_interview_keeps_the_reasoning_that_follows_a_figure() {
    let sections = BOOK.interviews.iter().flat_map(|mock| &mock.reasoning);
    let texts = sections.filter_map(|(heading, text)| Some((&heading.id, text.0.as_ref()?)));
    let matching = texts.filter(|(_, html)| html.contains("So we move the buckets to Redis"));
    assert_eq!(Vec::from_iter(matching.map(|(id, _)| id)), ["step-shared"]);
}
