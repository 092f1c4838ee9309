//! Tests that an import discards no writing without listing it first.

use proptest::prelude::*;

use crate::groups::GroupPlan;
use crate::groups::testing::plan;
use crate::interviews::attempt::BUILT_DESIGNS;
use crate::interviews::{AttemptId, Note};
use crate::saved::Writing;
use crate::{Document, parse_document};

const PROBLEM: &str = "chat";
const STAGE: &str = "echo/reply";
const EXERCISE: &str = "exercise/drift-budget";
const QUESTION: &str = "stale-read";
const DAY: &str = "2027-01-14";

fn attempt() -> AttemptId {
    AttemptId { problem: PROBLEM.into(), started_at: 1 }
}

/// A place to write. It's read as the pages read it, and not through the code under test.
#[derive(Clone, Debug)]
enum Place {
    Code,
    Design,
    Note(Note),
    Drawing,
    EditorDesign,
    Answer,
    Exercise,
    Course,
    Meeting,
}

impl Place {
    fn all() -> Vec<Self> {
        let notes = [Note::Api, Note::Amount("qps".into()), Note::FollowUp("why".into())];
        let others = [Self::Code, Self::Design, Self::Drawing, Self::EditorDesign, Self::Answer];
        [&notes.map(Self::Note)[..], &others, &[Self::Exercise, Self::Course, Self::Meeting]]
            .concat()
    }

    fn write(&self, doc: &Document, text: &str, now: u64) -> Document {
        let save_plan = |mut plan: GroupPlan| {
            text.clone_into(&mut plan.note);
            doc.save_group_plan(&plan, now)
        };
        match self {
            Self::Code => doc.save_code(STAGE, text, now),
            Self::Design => doc.save_design(PROBLEM, text, now),
            Self::Note(field) => doc.attempt(&attempt()).set_note(field, text, now),
            Self::Drawing => doc.attempt(&attempt()).save_drawing(text, now),
            Self::EditorDesign => BUILT_DESIGNS.set(doc, "chat/1", &text.to_owned(), now),
            Self::Answer => doc.set_my_answer(QUESTION, text, now),
            Self::Exercise => doc.save_exercise_answer(EXERCISE, text, now),
            Self::Course => save_plan(plan("course=1/a/b/2027-01-07/end")),
            Self::Meeting => save_plan(plan(&format!("meeting=1/{DAY}/end"))),
        }
    }

    fn read(&self, doc: &Document) -> String {
        match self {
            Self::Code => doc.code(STAGE).unwrap_or_default().into(),
            Self::Design => doc.design(PROBLEM).unwrap_or_default().into(),
            Self::Note(field) => doc.attempt(&attempt()).note(field).into(),
            Self::Drawing => doc.attempt(&attempt()).drawing().into(),
            Self::EditorDesign => doc.attempt(&attempt()).built_design().unwrap_or_default().into(),
            Self::Answer => doc.my_answer(QUESTION),
            Self::Exercise => doc.exercise_answer(EXERCISE).into(),
            Self::Course => doc.group_plan("b").map(|plan| plan.note).unwrap_or_default(),
            Self::Meeting => doc.group_plan(DAY).map(|plan| plan.note).unwrap_or_default(),
        }
    }

    fn writing(&self) -> Writing {
        match self {
            Self::Code => Writing::Code(STAGE.into()),
            Self::Design => Writing::Design(PROBLEM.into()),
            Self::Note(_) | Self::Drawing | Self::EditorDesign => Writing::Interview(attempt()),
            Self::Answer => Writing::Answer(QUESTION.into()),
            Self::Exercise => Writing::Exercise(EXERCISE.into()),
            Self::Course => Writing::Group("b".into()),
            Self::Meeting => Writing::Group(DAY.into()),
        }
    }
}

/// Generates a browser's progress from few texts and times, so that conflicts and ties are common.
fn progress() -> impl Strategy<Value = Document> {
    let edit = (prop::sample::select(Place::all()), "[a-c]?", 1..9_u64);
    prop::collection::vec(edit, 0..16).prop_map(|edits| {
        let start = Document::default().start_interview(PROBLEM, "mid", 45, 1);
        edits
            .iter()
            .fold(start, |doc, (place, text, now)| doc.merged(&place.write(&doc, text, *now)))
    })
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 2_000,
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn an_import_removes_no_writing_that_it_did_not_list(
        own in progress(), imported in progress(), choices: [bool; 7], now in 1..12_u64,
    ) {
        let conflicts = own.conflicts(&imported);
        let accepted = conflicts.iter().zip(choices).filter(|(_, is_accepted)| *is_accepted);
        let accepted: Vec<_> = accepted.map(|(conflict, _)| conflict.clone()).collect();

        let delta = parse_document(&own.import(&imported, &accepted, now).to_text()).document;
        let result = own.merged(&delta);

        for place in Place::all() {
            let kept = place.read(&result);
            match conflicts.iter().find(|conflict| conflict.writing == place.writing()) {
                Some(conflict) => {
                    let chosen = if accepted.contains(conflict) { &imported } else { &own };
                    // In one attempt, a field that only the other version has can stay.
                    let can_stay = matches!(conflict.writing, Writing::Interview(_))
                        && accepted.contains(conflict)
                        && place.read(chosen).is_empty();
                    prop_assert!(kept == place.read(chosen) || can_stay, "{place:?} has {kept}");

                    // These are the downloads.
                    prop_assert_eq!(place.read(&conflict.own.document), place.read(&own));
                    prop_assert_eq!(place.read(&conflict.imported.document), place.read(&imported));
                }
                None => {
                    for text in [place.read(&own), place.read(&imported)] {
                        prop_assert!(text.is_empty() || text == kept, "{place:?} lost {text}");
                    }
                }
            }
        }
    }

    #[test]
    fn an_import_that_loses_nothing_asks_nothing(own in progress()) {
        prop_assert_eq!(own.conflicts(&own), []);
        prop_assert_eq!(own.conflicts(&Document::default()), []);
        prop_assert_eq!(Document::default().conflicts(&own), []);
    }
}

#[test]
fn a_choice_does_not_apply_to_writing_that_has_changed_since() {
    let own = Document::default().save_code(STAGE, "shown", 1);
    let imported = Document::default().save_code(STAGE, "imported", 9);
    let accepted = own.conflicts(&imported);

    let own = own.merged(&own.save_code(STAGE, "edited in another tab", 2));
    let result = own.merged(&own.import(&imported, &accepted, 3));
    assert_eq!(result.code(STAGE), Some("edited in another tab"));
}

#[test]
fn a_recent_note_without_its_drawing_replaces_only_the_note() {
    let time = crate::time::LocalTime { now: super::NOW, utc_offset: 0 };
    let note = Place::Note(Note::Api);
    let started = Document::default().start_interview(PROBLEM, "mid", 45, 1);
    let imported =
        started.merged(&note.write(&started, "theirs", time.now)).since(time.today(), time);
    let own = started
        .merged(&note.write(&started, "mine", time.now + 1))
        .merged(&Place::Drawing.write(&started, "boxes", 2));

    let result = own.merged(&own.import(&imported, &own.conflicts(&imported), time.now));
    assert_eq!([note, Place::Drawing].map(|place| place.read(&result)), ["theirs", "boxes"]);
}

#[test]
fn merging_a_file_again_changes_nothing() {
    let write_everywhere = |text, now| {
        let started = Document::default().start_interview(PROBLEM, "mid", 45, 1);
        Place::all().iter().fold(started, |doc, place| doc.merged(&place.write(&doc, text, now)))
    };

    for (own_time, imported_time) in [(1, 5), (5, 1)] {
        let own = write_everywhere("mine", own_time);
        let imported = write_everywhere("theirs", imported_time);

        for accepted in [Vec::new(), own.conflicts(&imported)] {
            let once = own.merged(&own.import(&imported, &accepted, 10));
            let twice = once.merged(&once.import(&imported, &[], 20));

            assert_eq!(twice, once);
            assert_eq!(once.conflicts(&imported).is_empty(), !accepted.is_empty());
        }
    }
}

#[test]
fn both_versions_of_every_conflict_have_a_date() {
    for place in Place::all() {
        let started = Document::default().start_interview(PROBLEM, "mid", 45, 1);
        let own = started.merged(&place.write(&started, "mine", 5));
        let imported = started.merged(&place.write(&started, "theirs", 9));

        let conflict = own.conflicts(&imported).remove(0);
        let dates = [conflict.own.saved_at(), conflict.imported.saved_at()];
        assert_eq!(dates, [Some(5), Some(9)], "{place:?}");
    }
}
